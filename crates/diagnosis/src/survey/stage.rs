//! The stages of a search, and the events that each has used.

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;

use super::Survey;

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

impl Survey<'_> {
    /// Runs a turn of a stage. The outcomes and the events of `turn` are attributed to that stage.
    pub fn during<T>(&mut self, stage: SearchStage, turn: impl FnOnce(&mut Self) -> T) -> T {
        self.stage = Some(stage);
        let result = turn(self);
        *self.stage_events.entry(stage).or_default() += self.events.swap(0, Ordering::Relaxed);
        result
    }

    pub fn stage_events(&self) -> &StageEvents {
        &self.stage_events
    }

    /// Adds events to the turn that is running.
    pub fn count(&self, events: u64) {
        self.events.fetch_add(events, Ordering::Relaxed);
    }
}
