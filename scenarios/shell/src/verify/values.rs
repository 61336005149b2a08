//! Compares cells and words by their meaning. Ids, hosts and times are random, and some lists have no order.

use std::collections::{BTreeMap, BTreeSet};

use crate::programs::is_among;

/// Cells with the id of a topic or a cluster.
const LASTING_IDS: [&str; 3] = ["TopicId", "ClusterId", "topic_id"];
const MEMBER: &str = "CONSUMER-ID";
/// Cells whose values differ in each cluster.
const RANDOM: &str =
    "HOST COORDINATOR (ID) crc CreateTime LogAppendTime timestamp avg_throughput producerId ProducerId Epoch";
/// Cells with a list in any order.
const SETS: &str = "Isr isr Elr LastKnownElr AddingReplicas RemovingReplicas Configs synonyms";
/// The `server.properties` of Kafka's archive repeats this default, and so tables show it as a setting of each topic.
const REPEATED_DEFAULT: &str = "segment.bytes=1073741824";

/// The ids of the simulator, by the ids that stand for them in the notes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ids {
    lasting: BTreeMap<String, String>,
    /// Members get their partitions in the order of their random ids, so these pairs hold only within one output.
    members: BTreeMap<String, String>,
}

impl Ids {
    pub(crate) fn begin_output(&mut self) {
        self.members.clear();
    }

    /// Returns true if a cell of the notes can stand for one of the simulator.
    pub(crate) fn fits(&self, name: &str, shown: &str, own: &str) -> bool {
        let pairs = match name {
            _ if is_wildcard(shown) => return true,
            _ if is_absent(shown) || is_absent(own) => return same_cell(name, shown, own),
            MEMBER => &self.members,
            _ if LASTING_IDS.contains(&name) => &self.lasting,
            _ => return same_cell(name, shown, own),
        };
        match pairs.get(shown) {
            Some(paired) => paired == own,
            // An id that the author has shortened may stand for several.
            None => shown.contains("..") || !pairs.values().any(|paired| paired == own),
        }
    }

    /// Pairs two ids. It replaces an earlier pair, so that a changed id is a difference only once.
    pub(crate) fn pair(&mut self, name: &str, shown: &str, own: &str) {
        let pairs = match name {
            _ if is_wildcard(shown) || is_absent(shown) || is_absent(own) || shown.contains("..") => return,
            MEMBER => &mut self.members,
            _ if LASTING_IDS.contains(&name) => &mut self.lasting,
            _ => return,
        };
        pairs.retain(|_, paired| paired != own);
        pairs.insert(shown.to_owned(), own.to_owned());
    }
}

fn is_absent(value: &str) -> bool {
    value.is_empty() || value == "-"
}

/// Returns true for a value that the author has replaced, such as `...`, `xxx` or `<id>`.
fn is_wildcard(value: &str) -> bool {
    let is_filler = value.len() > 2 && value.chars().all(|sign| ".…xX*".contains(sign));
    is_filler || (value.starts_with('<') && value.ends_with('>'))
}

fn same_cell(name: &str, shown: &str, own: &str) -> bool {
    let is_leaderless = |value: &str| ["none", "-1"].contains(&value);
    match name {
        _ if is_among(RANDOM, name) => is_absent(shown) == is_absent(own),
        _ if is_among(SETS, name) => set(shown) == set(own) || same_word(shown, own),
        "Leader" if is_leaderless(shown) => is_leaderless(own),
        _ => same_word(shown, own),
    }
}

/// Returns the members of a list, without the settings that come from the properties file of a broker.
fn set(list: &str) -> BTreeSet<&str> {
    let members = list.split(',').map(str::trim);
    let is_static = |member: &str| member == REPEATED_DEFAULT || member.starts_with("STATIC_BROKER_CONFIG:");
    members
        .filter(|member| !member.is_empty() && !is_static(member))
        .collect()
}

/// Returns true if the words of a sentence agree. `...` stands for any number of words.
pub(crate) fn same_words(shown: &[String], own: &[String]) -> bool {
    let all = |shown: &[String], own: &[String]| shown.iter().zip(own).all(|(shown, own)| same_word(shown, own));
    let is_gap = |word: &String| ["...", "…"].contains(&word.as_str());
    let parts: Vec<&[String]> = shown.split(is_gap).collect();
    let [first, middle @ .., last] = &parts[..] else {
        return shown.len() == own.len() && all(shown, own);
    };
    if own.len() < first.len() + last.len() || !all(first, own) || !all(last, &own[own.len() - last.len()..]) {
        return false;
    }
    let mut rest = &own[first.len()..own.len() - last.len()];
    middle.iter().filter(|part| !part.is_empty()).all(|part| {
        let found = rest.windows(part.len()).position(|window| all(part, window));
        found.inspect(|at| rest = &rest[at + part.len()..]).is_some()
    })
}

fn same_word(shown: &str, own: &str) -> bool {
    let beginning = shown.strip_suffix("...").or_else(|| shown.strip_suffix('…'));
    shown == own
        || beginning.is_some_and(|beginning| own.starts_with(beginning))
        || random_kind(shown).is_some_and(|kind| random_kind(own) == Some(kind))
}

/// Returns true if the words of two records agree. Only the time that a formatter adds is random.
pub(crate) fn same_record(shown: &[String], own: &[String]) -> bool {
    let is_time = |word: &str| word.starts_with("CreateTime:") || word.starts_with("LogAppendTime:");
    let same = |(shown, own): (&String, &String)| shown == own || (is_time(shown) && is_time(own));
    shown.len() == own.len() && shown.iter().zip(own).all(same)
}

/// Returns true for the group that a console consumer names with a random number.
pub(crate) fn is_private_group(word: &str) -> bool {
    word.strip_prefix("console-consumer-").is_some_and(is_number)
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|sign| sign.is_ascii_digit())
}

/// Returns the kind of a word that differs in each cluster.
fn random_kind(word: &str) -> Option<&'static str> {
    let word = word.trim_matches(['(', ')', '[', ']', '\'', '"', '.', ':']);
    let lengths: Vec<usize> = word.rsplit('-').take(4).map(str::len).collect();
    let has = |test: fn(&u8) -> bool| word.bytes().any(|sign| test(&sign));
    let is_base64 = word.len() == 22
        && word
            .bytes()
            .all(|sign| sign.is_ascii_alphanumeric() || b"_-".contains(&sign));
    let is_address =
        word.starts_with('/') && word.len() > 3 && word[1..].bytes().all(|sign| b"0123456789.:".contains(&sign));
    let has_port = word
        .split_once(':')
        .is_some_and(|(_, port)| is_number(port) && port.len() > 3);
    match word {
        _ if lengths == [12, 4, 4, 4] => Some("member"),
        _ if is_private_group(word) => Some("group"),
        _ if is_base64 && has(u8::is_ascii_uppercase) && has(u8::is_ascii_lowercase) => Some("id"),
        _ if is_address || has_port => Some("host"),
        _ => None,
    }
}
