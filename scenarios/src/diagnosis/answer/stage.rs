//! The stages of a search, and the events that each has used.

use std::collections::BTreeMap;

/// A part of the search of `sim explore`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SearchStage {
    FewDelays,
    Proof,
    Races,
    Seeds,
    Explain,
}

/// The events of each stage that has run.
pub type StageEvents = BTreeMap<SearchStage, u64>;

impl SearchStage {
    pub fn name(self) -> &'static str {
        match self {
            Self::FewDelays => "few-delays",
            Self::Proof => "proof",
            Self::Races => "races",
            Self::Seeds => "seeds",
            Self::Explain => "explain",
        }
    }
}
