//! Replaces aliases and `systemctl` by the commands that they stand for.

use super::script::{Flow, Script, refused};
use crate::scenario::shell::quoted;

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
        if !["start", "stop", "restart", "kill", "status"].contains(&verb) || !unit.contains("kafka") {
            return Ok(None);
        }
        let nodes = &self.shell.nodes;
        let broker = nodes.node(unit).or(self.container.as_ref().map(|(_, broker)| *broker));
        match (verb, broker) {
            ("status", _) => Err(refused(format!(
                "{} status is not modelled: `jps` lists the running brokers",
                plain[0]
            ))),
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
