//! The lines of a file after they have been read.

use crate::grammar::Story;

/// A step or an expectation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// Its number in the list, or its place if the list has no numbers. An expectation has none.
    pub number: Option<u32>,
    /// Its sentence.
    pub text: String,
    /// Its standard form, if that differs from its sentence.
    pub standard: Option<String>,
    /// Its line in the file, from 1.
    pub row: u32,
    /// The comment at the end of that line.
    pub comment: Option<String>,
    /// The nearest sentence that the model has, if this line cannot be given its exact meaning.
    pub nearest: Option<String>,
}

/// The expectation that a line cannot happen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Denial {
    /// The index of that line.
    pub(crate) line: usize,
    /// Whether its request must get an error.
    pub(crate) is_refusal: bool,
    pub(crate) error: Option<String>,
    pub(crate) text: String,
}

impl Line {
    /// Whether it has a word that the parser skips, such as "still".
    pub(crate) fn says(&self, wanted: &str) -> bool {
        let mut words = self.text.split(|letter: char| !letter.is_alphabetic());
        words.any(|word| word.eq_ignore_ascii_case(wanted))
    }

    /// Returns `line 6`, or `the expectation`.
    pub fn name(&self) -> String {
        self.number
            .map_or_else(|| "the expectation".to_owned(), |number| format!("line {number}"))
    }
}

/// The steps and expectations of a file.
#[derive(Default)]
pub(crate) struct ReadLines {
    pub(crate) story: Story,
    pub(crate) lines: Vec<Line>,
    pub(crate) denial: Option<Denial>,
    /// The records whose lines have their own `acks`, each with that value.
    pub(crate) acks: Vec<(String, String)>,
    /// The other settings in lines, each with its row.
    pub(crate) settings: Vec<(Row, String)>,
}

/// A line of the file that is neither empty nor a comment.
#[derive(Clone, Debug)]
pub(crate) struct Row {
    pub(crate) number: u32,
    pub(crate) text: String,
    pub(crate) comment: Option<String>,
}
