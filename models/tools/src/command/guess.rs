//! Guesses the id of a node from the number in a name, for nodes whose names the deployment does not have.

use crate::ids::NodeId;

/// Words for processes of a cluster, as they stand in names of containers, hosts and folders.
const PROCESSES: [&str; 14] = [
    "kafka",
    "broker",
    "server",
    "node",
    "controller",
    "kraft",
    "data",
    "log",
    "logs",
    "instance",
    "브로커",
    "카프카",
    "서버",
    "노드",
];

/// Short names of containers.
const SHORT: [&str; 4] = ["k", "b", "n", "kfk"];

/// The kind of node that a name speaks of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Broker,
    Controller,
    Any,
}

impl Role {
    pub(super) fn of(text: &str) -> Self {
        let text = text.to_lowercase();
        match (
            text.contains("broker") || text.contains("브로커"),
            text.contains("controller"),
        ) {
            (true, false) => Self::Broker,
            (false, true) => Self::Controller,
            (true, true) | (false, false) => Self::Any,
        }
    }
}

/// Returns the node whose id is at the end of a name, such as `kafka2`, `broker-2` or `server/kafka-server2/config`. A name
/// without a word for a process, such as `orders-2`, means no node.
pub(super) fn numbered(text: &str, is_possible: &dyn Fn(NodeId, Role) -> bool) -> Option<NodeId> {
    let separates = |letter: char| !letter.is_alphanumeric() && !"-_.".contains(letter);
    text.split(separates).rev().find_map(|part| {
        let part = part.strip_suffix(".properties").unwrap_or(part);
        let words: Vec<&str> = part.split(['-', '_']).collect();
        let attached = words.iter().filter_map(|word| id_behind_letters(word));
        let first = words
            .iter()
            .position(|word| is_process(word))
            .map_or(words.len(), |at| at + 1);
        let separate = words[first..].iter().filter_map(|word| word.parse().ok());
        let role = Role::of(part);
        attached.chain(separate).map(NodeId).find(|id| is_possible(*id, role))
    })
}

/// Returns true if the id directly follows a word for a process, as in `kafka2` and `broker-2`, but not in `kafka-ui-2`.
pub(super) fn is_plain(text: &str, id: NodeId) -> bool {
    let words: Vec<&str> = text.split(|letter: char| !letter.is_alphanumeric()).collect();
    let is_attached = words.iter().any(|word| id_behind_letters(word) == Some(id.0));
    is_attached
        || words
            .windows(2)
            .any(|pair| is_process(pair[0]) && pair[1].parse() == Ok(id.0))
}

fn is_process(word: &str) -> bool {
    let word = word.to_lowercase();
    SHORT.contains(&word.as_str()) || PROCESSES.iter().any(|known| word.ends_with(known))
}

/// Returns 2 for `server2`. Returns `None` for a version such as `kafka3.8.0`.
fn id_behind_letters(word: &str) -> Option<u32> {
    let letters = word.trim_end_matches(|letter: char| letter.is_ascii_digit());
    (letters.len() < word.len() && is_process(letters)).then(|| word[letters.len()..].parse().ok())?
}

/// Returns the only number in a text that is a possible id.
pub(super) fn only_id(text: &str, is_possible: &dyn Fn(NodeId) -> bool) -> Option<NodeId> {
    let numbers = text.split(|letter: char| !letter.is_ascii_digit());
    let mut ids = numbers
        .filter_map(|number| number.parse().ok().map(NodeId))
        .filter(|id| is_possible(*id));
    ids.next().filter(|_| ids.next().is_none())
}
