//! A row of the tables of sentences.

use crate::grammar::Captures;
use crate::pattern::Clause;

pub(crate) type Meaning = fn(&Captures<'_>) -> Vec<Clause>;

/// A form of a clause.
pub struct Sentence {
    /// Its words, with `{slots}`, `(one|other)` and `[optional]` parts.
    pub template: &'static str,
    pub example: &'static str,
    /// What the example does not show.
    pub remark: &'static str,
    pub(crate) meaning: Meaning,
}

pub(super) fn one(pattern: impl Into<Clause>) -> Vec<Clause> {
    vec![pattern.into()]
}

pub(super) fn each_record<P: Into<Clause>>(words: &Captures<'_>, pattern: impl Fn(String) -> P) -> Vec<Clause> {
    let records = words.list("records").into_iter();
    records.map(|record| pattern(record).into()).collect()
}
