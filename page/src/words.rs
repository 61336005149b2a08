//! Sentences in English and Korean.

use std::fmt::Display;

use scenarios::lab::Words;
use sim_core::words::{joined, plural, prose_list};

/// Formats a text in both languages.
macro_rules! say {
    ($en:literal, $ko:literal) => {
        scenarios::lab::Words {
            en: format!($en),
            ko: format!($ko),
        }
    };
}
pub(crate) use say;

/// Number of items that a list names.
const NAMES_MAX: usize = 4;

/// Returns a text that is the same in both languages, such as a command or a message of the simulator.
pub fn verbatim(text: impl Display) -> Words {
    say!("{text}", "{text}")
}

/// Lists items: `1, 2 and 3`. A long list ends with the number of the others.
pub fn listed(items: &[impl Display]) -> Words {
    let (named, others) = items.split_at(items.len().min(NAMES_MAX));
    let with_commas = joined(named, ", ");
    match others.len() {
        0 => Words {
            en: prose_list(named, "and"),
            ko: with_commas,
        },
        more => say!("{with_commas} and {more} more", "{with_commas} 외 {more}개"),
    }
}

/// Returns `broker 3` or `brokers 1 and 2`.
pub fn brokers(ids: &[u32]) -> Words {
    let (Words { en, ko }, ending) = (listed(ids), plural(ids.len(), "", "s"));
    say!("broker{ending} {en}", "브로커 {ko}")
}

/// Adds the Korean particle of a subject. It depends on the last sound, which is that of a digit after most names.
pub fn subject(noun: impl Display) -> String {
    let noun = noun.to_string();
    let has_consonant = match noun.chars().last() {
        Some(syllable @ '가'..='힣') => (u32::from(syllable) - u32::from('가')) % 28 != 0,
        last => last.is_some_and(|digit| "013678".contains(digit)),
    };
    noun + if has_consonant { "이" } else { "가" }
}

/// Returns the name of a preset for people: `Kafka 3.9 (ZooKeeper)`.
pub fn release(preset: &str) -> String {
    match preset.split_once('-') {
        Some(("kraft", version)) => format!("Kafka {version}"),
        Some(("zk", version)) => format!("Kafka {version} (ZooKeeper)"),
        _ => preset.to_owned(),
    }
}

/// Begins the English text with a capital letter.
pub fn capitalized(words: Words) -> Words {
    let mut letters = words.en.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    Words {
        en: first.chain(letters).collect(),
        ko: words.ko,
    }
}

/// Makes a sentence of each clause, and joins them.
pub fn sentences(clauses: Vec<Words>) -> Words {
    let with_stop = |Words { en, ko }| say!("{en}.", "{ko}.");
    join(clauses.into_iter().map(capitalized).map(with_stop), " ")
}

/// Joins texts in each language.
pub fn join(parts: impl IntoIterator<Item = Words>, separator: &str) -> Words {
    let (en, ko): (Vec<String>, Vec<String>) = parts.into_iter().map(|part| (part.en, part.ko)).unzip();
    Words {
        en: en.join(separator),
        ko: ko.join(separator),
    }
}
