//! Runs `zookeeper-shell` and `zkCli` without a command behind the address. Their commands then follow as input or as lines.

use super::script::{Flow, Script, refused};

/// Commands of ZooKeeper's shell that have no arguments.
const WITHOUT_PATH: [&str; 4] = ["help", "dump", "version", "whoami"];

impl Script<'_> {
    /// Runs each line of the input as a command. Returns false for other programs, and for a call with a command.
    pub(super) fn zookeeper_session(&mut self, name: &str, args: &[String]) -> Flow<bool> {
        let is_address = match args {
            [] => name == "zkCli",
            [address] => !address.starts_with('-') && !WITHOUT_PATH.contains(&address.as_str()),
            [flag, _] => flag == "-server",
            _ => false,
        };
        if !["zookeeper-shell", "zkCli"].contains(&name) || !is_address {
            return Ok(false);
        }
        let with_command = |line: &str| {
            let words = args.iter().map(String::as_str).chain(line.split_whitespace());
            [name].into_iter().chain(words).map(str::to_owned).collect::<Vec<_>>()
        };
        let Some(input) = self.read_all() else {
            // A request shows whether ZooKeeper responds. The next lines, such as `ls /brokers/ids`, run on their own.
            self.output_of(&format!("{name} localhost ls /brokers/ids"))?;
            return Ok(true);
        };
        for line in input.lines().map(str::trim).take_while(|line| *line != "quit") {
            // A command without a path would be taken for an address again.
            match line.split_whitespace().count() {
                0 => {}
                1 => return Err(refused(format!("`{line}` of {name} is not modelled: ls and get are"))),
                _ => self.program(with_command(line), "")?,
            }
        }
        Ok(true)
    }
}
