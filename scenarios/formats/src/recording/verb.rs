//! Parses the changes of processes, disks and links in a recording (`==`).

use sim_tools::command::Command;
use sim_tools::command::process::{LinkChange, ProcessChange, ProcessCommand};
use sim_tools::deployment::Process;
use sim_tools::ids::{NodeId, list};

use super::Content;

/// The verbs that are followed by a list of processes.
const CHANGES: [(&str, ProcessChange); 7] = [
    ("start ", ProcessChange::Start),
    ("stop ", ProcessChange::Stop),
    ("kill -9 ", ProcessChange::Kill),
    ("power ", ProcessChange::PowerLoss),
    ("pause ", ProcessChange::Pause),
    ("resume ", ProcessChange::Resume),
    ("wipe ", ProcessChange::Wipe),
];

/// Parses the text after `== `. The error describes the part that cannot be parsed.
pub(super) fn parse(text: &str) -> Result<Content, String> {
    let content = match text.strip_prefix("relabel ") {
        Some(rest) => relabel(rest),
        None if text == "end" => Some(Content::End),
        None => change(text)
            .or_else(|| link(text))
            .or_else(|| of_shell(text))
            .map(Content::Process),
    };
    content.ok_or_else(|| format!("`{text}` is not a verb of a transcript"))
}

/// `2 one->other`
fn relabel(text: &str) -> Option<Content> {
    let (node, ids) = text.split_once(' ')?;
    let (from, to) = ids.split_once("->")?;
    Some(Content::Relabel {
        node: node.parse().ok()?,
        from: from.to_owned(),
        to: to.to_owned(),
    })
}

/// `stop 1,2`, `start zookeeper 2,3`
fn change(text: &str) -> Option<ProcessCommand> {
    let mut verbs = CHANGES.iter();
    let (ids, change) = verbs.find_map(|(verb, change)| Some((text.strip_prefix(verb)?, *change)))?;
    let processes: Vec<Process> = match ids.strip_prefix("zookeeper ") {
        Some(numbers) => list(numbers)?.into_iter().map(Process::ZooKeeper).collect(),
        None => list(ids)?,
    };
    (!processes.is_empty()).then_some(ProcessCommand::Change(change, processes, Vec::new()))
}

/// `cut 1--2`, `cut 1->2`, `heal 1--2`, `slow 1--2 1.50`
fn link(text: &str) -> Option<ProcessCommand> {
    let (change, ends, sign) = match text.split(' ').collect::<Vec<_>>()[..] {
        ["cut", ends] if ends.contains("->") => (LinkChange::CutOneWay, ends, "->"),
        ["cut", ends] => (LinkChange::Cut, ends, "--"),
        ["heal", ends] => (LinkChange::Heal, ends, "--"),
        ["slow", ends, by] => (LinkChange::Slow(super::value::seconds(by)?), ends, "--"),
        _ => return None,
    };
    let (from, to) = ends.split_once(sign)?;
    Some(ProcessCommand::Link(
        change,
        from.parse().ok()?,
        to.parse::<NodeId>().ok()?,
    ))
}

/// `store down`, `upgrade 2 4.1`, `delete /controller`: the verbs that have the arguments of the shell's commands.
fn of_shell(text: &str) -> Option<ProcessCommand> {
    let typed = match text.split_once(' ')? {
        ("store", health) => format!(".store {health}"),
        ("upgrade", rest) => format!(".upgrade kafka{rest}"),
        ("delete" | "set", _) => format!("zookeeper-shell localhost:2181 {text}"),
        _ => return None,
    };
    match typed.parse::<Command>() {
        Ok(Command::Process(command)) => Some(command),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_verb_of_the_format_is_the_command_that_people_type() {
        for (verb, typed) in [
            ("start 1,2", "docker compose start kafka1 kafka2"),
            ("start zookeeper 2,3", "docker compose start zookeeper2 zookeeper3"),
            ("kill -9 zk2", "docker compose kill zookeeper2"),
            ("power 1,2", ".power kafka1 kafka2"),
            ("wipe 2", ".disk wipe kafka2"),
            ("store down", ".store down"),
            ("upgrade 2 4.1", ".upgrade kafka2 4.1"),
            ("upgrade 2 hybrid", ".upgrade kafka2 hybrid"),
            ("delete /migration", "zookeeper-shell localhost:2181 delete /migration"),
            ("store up", ".store up"),
            ("cut 1--10", ".cut kafka1 kafka10"),
            ("cut 1->10", ".cut kafka1 kafka10 one-way"),
            ("heal 1--10", ".heal kafka1 kafka10"),
            ("slow 1--10 1.50", ".slow kafka1 kafka10 1500ms"),
        ] {
            let Ok(Content::Process(command)) = parse(verb) else {
                panic!("{verb}")
            };
            assert_eq!(command.to_string(), typed);
        }
        let (node, from, to) = (NodeId(2), "one".to_owned(), "other".to_owned());
        assert_eq!(parse("relabel 2 one->other"), Ok(Content::Relabel { node, from, to }));
        assert_eq!(parse("end"), Ok(Content::End));
        for wrong in [
            "kill 1",
            "stop",
            "relabel 2 one",
            "slow 1--10",
            "explode 1",
            "store full",
            "upgrade 2",
        ] {
            assert!(parse(wrong).is_err(), "{wrong}");
        }
    }
}
