//! The standard form of a line: each paraphrase is replaced by its sentence, and each name or pronoun by its node or record.

use crate::grammar::{Adverb, words};

/// Returns the meaning of a paraphrase with the words that have stood inside it, such as "not".
pub(crate) fn with_adverbs(sentence: &str, adverbs: &[Adverb]) -> String {
    adverbs.iter().rev().fold(sentence.to_owned(), |sentence, adverb| {
        let word = match adverb {
            Adverb::Idle => return sentence,
            Adverb::Immediately => return sentence + " immediately",
            Adverb::Together => return sentence + " at the same time",
            Adverb::Not => "not",
            Adverb::Never => "never",
            Adverb::Always => "always",
            Adverb::Sometimes => "sometimes",
        };
        match sentence.split_once(" is ") {
            Some((subject, rest)) => format!("{subject} is {word} {rest}"),
            None => format!("{word}: {sentence}"),
        }
    })
}

/// Whether two sentences differ in more than their articles and their punctuation.
pub(crate) fn differs(one: &str, other: &str) -> bool {
    let stems = |text| {
        let all = words(text).into_iter().map(|word| word.stem);
        Vec::from_iter(all.filter(|stem| ![",", ".", ";", "and", "broker"].contains(&stem.as_str())))
    };
    stems(one) != stems(other)
}
