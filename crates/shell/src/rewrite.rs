//! Replaces aliases, `systemctl`, `ssh` and `xargs` by the commands that they stand for.

use sim_text::input::quote::quoted;

use super::Place;
use super::budget::STEP;
use super::script::{Flow, Script, refused};

impl Script<'_> {
    /// Runs an alias with these arguments. Returns false if the name is none. Within its own text, the name is no alias.
    pub(super) fn call_alias(&mut self, name: &str, args: &[String]) -> Flow<bool> {
        let Some(text) = self.shell.aliases.remove(name) else {
            return Ok(false);
        };
        let args: Vec<String> = args.iter().map(|word| quoted(word)).collect();
        let result = self.run(&format!("{text} {}", args.join(" ")));
        self.shell.aliases.insert(name.to_owned(), text);
        result.map(|()| true)
    }

    /// Runs a program that runs other commands. Returns false if it is none.
    pub(super) fn launch(&mut self, name: &str, args: &[String], comment: &str) -> Flow<bool> {
        match name {
            "ssh" => self.ssh(args)?,
            "xargs" => self.xargs(args, comment)?,
            "pkill" | "killall" => self.signal_matching(args)?,
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// `ssh user@kafka2 COMMAND` runs a command on the host of a broker. Without a command, it opens a shell there.
    fn ssh(&mut self, mut args: &[String]) -> Flow<()> {
        while let [flag, rest @ ..] = args
            && flag.starts_with('-')
        {
            let has_value = ["-i", "-p", "-l", "-o"].contains(&flag.as_str());
            args = rest.get(usize::from(has_value)..).unwrap_or_default();
        }
        let (login, command) = args
            .split_first()
            .ok_or_else(|| refused("ssh names no host".to_owned()))?;
        let host = login.rsplit('@').next().unwrap_or(login);
        self.container = self.shell.nodes.broker(host).map(|broker| Place {
            name: host.to_owned(),
            broker,
            is_container: false,
        });
        if command.is_empty() {
            self.shell.inside.push(self.container.clone());
            return Ok(());
        }
        self.run_script(&command.join(" "), Vec::new())
    }

    /// `xargs COMMAND` appends the words of its input. `-n 1` and `-I {}` run the command for each word or line.
    fn xargs(&mut self, mut args: &[String], comment: &str) -> Flow<()> {
        let (mut mark, mut most) = (None, usize::MAX);
        while let [flag, rest @ ..] = args
            && flag.starts_with('-')
        {
            args = rest;
            if flag == "-r" {
                continue;
            }
            let (name, mut value) = flag.split_at_checked(2).unwrap_or_default();
            if let ("", [next, rest @ ..]) = (value, args) {
                (value, args) = (next, rest);
            }
            match (name, value.parse()) {
                ("-I", _) => mark = Some(value),
                ("-n", Ok(count @ 1..)) => most = count,
                _ => return Err(refused(format!("xargs {flag} is not modelled: -n and -I are"))),
            }
        }
        let text = self.read_all().unwrap_or_default();
        let program = if args.is_empty() { &["echo".to_owned()] } else { args };
        self.budget.scan(&text).map_err(refused)?;
        if let Some(mark) = mark {
            return text.lines().try_for_each(|line| {
                self.budget.spend(STEP).map_err(refused)?;
                let with_line = |word: &String| self.budget.replace(word, mark, line.trim(), usize::MAX);
                let words: Result<Vec<String>, String> = program.iter().map(with_line).collect();
                self.program(words.map_err(refused)?, comment)
            });
        }
        let count = text.split_whitespace().count();
        self.budget.words(count).map_err(refused)?;
        self.budget.spend(count * 32).map_err(refused)?;
        let words: Vec<String> = text.split_whitespace().map(str::to_owned).collect();
        words.chunks(most).try_for_each(|more| {
            self.budget.spend(STEP).map_err(refused)?;
            self.program([program, more].concat(), comment)
        })
    }

    /// Converts `systemctl stop kafka2` and `service kafka2 stop` to the command for containers. Other units are not in the cluster.
    pub(super) fn service(&self, words: &[String]) -> Flow<Option<Vec<String>>> {
        let plain: Vec<&str> = words
            .iter()
            .map(String::as_str)
            .filter(|word| !word.starts_with('-'))
            .collect();
        let (["systemctl", verb, unit] | ["service", unit, verb]) = plain[..] else {
            return Ok(None);
        };
        let unit = unit.trim_end_matches(".service");
        if !["start", "stop", "restart", "kill", "status", "is-active"].contains(&verb) || !unit.contains("kafka") {
            return Ok(None);
        }
        let nodes = &self.shell.nodes;
        let broker = nodes.node(unit).or(self.local_broker());
        match (verb, broker) {
            ("status" | "is-active", Some(id)) => {
                let words = ["docker", "inspect", "-f", "{{.State.Status}}", &format!("kafka{id}")];
                Ok(Some(words.map(str::to_owned).into()))
            }
            (_, Some(id)) => Ok(Some(
                ["docker", "compose", verb, &format!("kafka{id}")]
                    .map(str::to_owned)
                    .into(),
            )),
            (_, None) => Err(refused(format!(
                "`{unit}` names no broker: write `systemctl {verb} kafka1`"
            ))),
        }
    }
}
