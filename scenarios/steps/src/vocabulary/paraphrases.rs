//! Other ways to say the sentences of the vocabulary. `paraphrases.txt` has a template and its meaning in each line.

use std::sync::LazyLock;

use crate::grammar::{Captures, Template};
use crate::pattern::Aspect;

/// How the words of a paraphrase differ from its meaning. The word before a colon says it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Likeness {
    Same,
    Adds(Aspect),
    /// The meaning is one way to do what the words say. That is enough for a step, but an expectation is inconclusive.
    Rough,
}

impl Likeness {
    pub(crate) fn split(meaning: &str) -> (Self, &str) {
        match meaning.split_once(": ") {
            Some(("newly", rest)) => (Self::Adds(Aspect::New), rest),
            Some(("throughout", rest)) => (Self::Adds(Aspect::Lasting), rest),
            Some(("repeatedly", rest)) => (Self::Adds(Aspect::Repeated), rest),
            Some(("roughly", rest)) => (Self::Rough, rest),
            Some(_) | None => (Self::Same, meaning),
        }
    }
}

/// Returns each template with the words that it stands for. Those in brackets are left out if their slot is empty.
pub fn all() -> impl Iterator<Item = (&'static str, &'static str)> {
    include_str!("paraphrases.txt")
        .lines()
        .filter_map(|line| line.split_once(" => "))
}

pub(crate) fn templates() -> &'static [(Template, &'static str)] {
    static TEMPLATES: LazyLock<Vec<(Template, &str)>> = LazyLock::new(|| {
        all()
            .map(|(template, meaning)| (Template::new(template), meaning))
            .collect()
    });
    &TEMPLATES
}

/// Returns the meaning of a paraphrase with the contents of its slots. Without records, it is about the last one.
pub(crate) fn filled(meaning: &str, captures: &Captures<'_>) -> String {
    let last = captures.story.last_record;
    let of_slot = |slot: &str| match (captures.text(slot), slot) {
        (None, "records") => Some(if last == 0 { "m1" } else { "the record" }.to_owned()),
        (None, "next") => Some(format!("m{}", last + 1)),
        (None, "consumer") => captures.text("client").or(Some("the consumer".to_owned())),
        (text, _) => text,
    };
    let fill = |part: &str| -> Option<String> {
        let pieces = part.split(['{', '}']).enumerate();
        pieces
            .map(|(at, piece)| {
                if at % 2 == 0 {
                    Some(piece.to_owned())
                } else {
                    of_slot(piece)
                }
            })
            .collect()
    };
    meaning.split(['[', ']']).filter_map(fill).collect()
}
