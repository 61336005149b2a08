//! Takes the id of a broker's process from the output in notes, so that a later `kill` finds that broker.

use std::collections::BTreeSet;

use sim_tools::command::Nodes;

use super::notes::{EnteredCommand, Position};
use super::script::Script;

const LISTERS: [&str; 6] = ["ps", "jps", "pgrep", "netstat", "ss", "lsof"];

impl Script<'_> {
    /// Pairs the two ids if a command has listed one process of the cluster, and the notes show one, too.
    pub(super) fn pair_shown_process(&mut self, entered: &EnteredCommand) {
        let passage = entered
            .shown()
            .iter()
            .find(|passage| passage.position != Position::Comments);
        let lists = || entered.script().split_whitespace().any(|word| LISTERS.contains(&word));
        let Some(passage) = passage.filter(|_| lists()) else {
            return;
        };
        let shown: BTreeSet<u32> = passage.lines.iter().filter_map(|line| process(&line.text)).collect();
        let printed = self.printed.iter().flat_map(|(_, text)| text.lines());
        let own: BTreeSet<u32> = printed.filter_map(process).collect();
        let mut nodes = self.shell.nodes.all().iter().copied();
        let node = nodes.find(|node| own.contains(&Nodes::process_id(*node)));
        if let (1, 1, Some(node), Some(shown)) = (own.len(), shown.len(), node, shown.first()) {
            self.shell.nodes.set_process(*shown, node);
        }
    }
}

/// Returns the id of a JVM in a line of one of these programs.
fn process(line: &str) -> Option<u32> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let behind_name = line
        .split_once("pid=")
        .and_then(|(_, rest)| rest.split([',', ')']).next());
    let of_socket = behind_name.or_else(|| words.iter().find_map(|word| word.strip_suffix("/java")));
    let is_broker = words
        .iter()
        .any(|word| *word == "Kafka" || word.ends_with("java") || *word == "kafka.Kafka");
    match of_socket {
        Some(id) => id.parse().ok(),
        None if words.contains(&"grep") || !(is_broker || words.len() == 1) => None,
        None => words.iter().take(2).find_map(|word| word.parse().ok()),
    }
}
