//! Suggests the valid name for a misspelt word. Callers pass the valid names.

use sim_core::words::truncated_list;

use crate::input::messages as say;
use crate::input::text::Text;

/// Common mistakes that edit distance does not find, with the intended names.
const SLIPS: [(&str, &str); 10] = [
    ("min.isr", "min.insync.replicas"),
    ("min_isr", "min.insync.replicas"),
    ("min.insync", "min.insync.replicas"),
    ("unclean.leader.election", "unclean.leader.election.enable"),
    ("topic.replication", "replication"),
    ("replication-factor", "replication"),
    ("-1", "All"),
    ("1", "One"),
    ("0", "None"),
    ("--alert", "--alter"),
];

/// Maximum number of names in a message.
const NAMES_SHOWN: usize = 12;

/// Maximum length of a word to compare. Longer words are not misspelt names, and comparing them costs time and memory.
const WORD_LEN_MAX: usize = 100;

/// Returns the valid name that the user probably meant: the same name in another case, a common mistake, or the nearest
/// name. The edit distance is at most a third of the word's length. Of equally near names, returns the first.
pub fn did_you_mean<'a>(word: &str, valid: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let valid: Vec<&str> = valid.into_iter().collect();
    if word.len() > WORD_LEN_MAX {
        return None;
    }
    let slip = SLIPS
        .iter()
        .filter(|(slip, _)| *slip == word)
        .find_map(|(_, meant)| valid.iter().find(|v| *v == meant));
    if let Some(name) = valid.iter().find(|name| name.eq_ignore_ascii_case(word)).or(slip) {
        return Some(name);
    }
    let distance = |name: &&str| strsim::damerau_levenshtein(word, name);
    let nearest = valid.iter().min_by_key(|name| distance(name))?;
    (distance(nearest) * 3 <= word.chars().count()).then_some(nearest)
}

/// The message for a word that is not a valid name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownName {
    /// Describes the problem.
    pub message: Text,
    /// Suggests a name, or where to find all names.
    pub help: Text,
}

/// Where the message says to find all valid names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Listing<'a> {
    /// In the output of `sim list` with this word.
    Command(&'a str),
    /// In the message itself, after this word.
    Here(&'a str),
}

/// Returns the message for an invalid name in a scenario or in a flag. Returns `None` if the name is valid. `what` is the
/// kind of name: "preset".
pub fn unknown_name(what: &str, listing: Listing<'_>, word: &str, valid: &[&str]) -> Option<UnknownName> {
    if valid.contains(&word) {
        return None;
    }
    let message = say::NAME_UNKNOWN.with(&[("what", &what), ("word", &word)]);
    let names = truncated_list(valid, NAMES_SHOWN);
    let help = match (did_you_mean(word, valid.iter().copied()), listing) {
        (Some(name), Listing::Command(list)) => {
            say::HELP_MEANT_LIST.with(&[("name", &name), ("list", &list), ("what", &list)])
        }
        (None, Listing::Command(list)) => say::HELP_LIST.with(&[("list", &list), ("what", &list)]),
        (Some(name), Listing::Here(_)) => say::HELP_MEANT.with(&[("name", &name)]),
        (None, Listing::Here(list)) => say::HELP_NAMES.with(&[("what", &list), ("names", &names)]),
    };
    Some(UnknownName { message, help })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(word: &str, valid: &[&str], expected: Option<&str>) {
        assert_eq!(did_you_mean(word, valid.iter().copied()), expected, "{word}");
    }

    #[test]
    fn a_name_within_a_third_of_the_words_length_is_meant() {
        check("Stp", &["Start", "Stop"], Some("Stop"));
        check("scrpt", &["script", "start"], Some("script"));
        check("Sp", &["Stop"], None);
        check("kraft-9.9", &["zk-3.9", "kraft-3.9", "kraft-3.8"], Some("kraft-3.9"));
        check("elephant", &["script"], None);
        check("", &["script"], None);
        check("x", &[], None);
    }

    #[test]
    fn case_alone_is_always_forgiven() {
        check("STOP", &["Stop"], Some("Stop"));
        check("all", &["All", "One", "None"], Some("All"));
    }

    #[test]
    fn known_slips_win_over_distance_and_only_where_they_are_valid() {
        check(
            "min.isr",
            &["min.insync.replicas", "segment.ms"],
            Some("min.insync.replicas"),
        );
        check(
            "unclean.leader.election",
            &["unclean.leader.election.enable"],
            Some("unclean.leader.election.enable"),
        );
        check("topic.replication", &["name", "replication"], Some("replication"));
        check("-1", &["All", "One", "None"], Some("All"));
        check("--alert", &["--alter", "--all"], Some("--alter"));
        check("-1", &["Stop"], None);
    }
}
