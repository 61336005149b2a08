//! What a search is asked, and what it returns.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;

use checker::witness::Reached;
use models::message::Command;
use scenarios::diagnosis::known::Known;

use crate::Error;
use crate::action::{Action, Cost, Setting};
use crate::finding::Finding;
use crate::harness::Harness;
use crate::run::History;

/// The extent of a search.
#[derive(Clone, Debug, Default)]
pub struct Plan {
    pub seed: u64,
    pub runs: u64,
    /// Whether it goes on after an unknown violation, without that property.
    pub keeps_going: bool,
    /// Whether its findings stay as they were found. The names of their known defects are then guesses.
    pub skips_shrinking: bool,
    /// A violation of this property ends the search, even if it is a known defect.
    pub expected: Option<String>,
    /// Whether any violation ends it.
    pub ends_at_any: bool,
    /// Whether a new exception ends it, too, and a violation that the settings allow does not.
    pub is_gate: bool,
    /// Whether some runs begin with the steps to the rare states of the model.
    pub asks_model: bool,
    /// Whether most runs are in clusters that the seed draws.
    pub draws_clusters: bool,
    /// The bugs of the release that a later one has fixed.
    pub fixed_later: Vec<&'static Known>,
    /// The ways of a [`Corpus`](super::Corpus) that fit the scenario.
    pub stored: Vec<Vec<Action>>,
}

/// The command that runs a search.
pub trait Caller {
    /// Decides after each round whether the search goes on.
    fn progress(&mut self, outcome: &Outcome) -> ControlFlow<()>;

    /// Gets each finding at once, before it is shrunk.
    ///
    /// # Errors
    /// If the JVM fails.
    fn found(&mut self, _finding: &Finding, _harness: &mut Harness) -> Result<(), Error> {
        Ok(())
    }

    /// Returns a JVM with the release from which the searched Kafka was changed, if there is one.
    fn release(&mut self) -> Option<&mut Harness> {
        None
    }
}

impl<F: FnMut(&Outcome) -> ControlFlow<()>> Caller for F {
    fn progress(&mut self, outcome: &Outcome) -> ControlFlow<()> {
        self(outcome)
    }
}

/// What a search has done so far.
#[derive(Clone, Default)]
pub struct Outcome {
    pub runs: u64,
    pub steps: u64,
    /// The number of features that it has found.
    pub features: usize,
    /// A hash of the events of all runs.
    pub digest: u64,
    pub drawn_clusters: u64,
    /// The first violation or exception of each kind.
    pub findings: Vec<Finding>,
    /// Whether its last finding has ended it.
    pub has_ended_early: bool,
    /// The error that has ended it.
    pub failure: Option<Error>,
    pub reached: Reached,
    /// The kinds of faults that have happened.
    pub spent: BTreeSet<Cost>,
    /// The commands that the controller has accepted.
    pub accepted: BTreeSet<Command>,
    /// The settings that it has changed.
    pub changed: BTreeSet<Setting>,
    /// The properties that it has stopped checking, each after the finding with this name.
    pub given_up: Vec<(&'static str, String)>,
    /// The known bugs whose fixes do not fit this Kafka, each with the reason.
    pub unfit_fixes: BTreeMap<String, String>,
}

impl Outcome {
    pub(super) fn count(&mut self, history: &History, reached: Reached) {
        self.runs += 1;
        self.steps += history.steps;
        self.digest = self.digest.rotate_left(5) ^ history.digest;
        self.reached.0 |= reached.0;
        self.spent.extend(&history.spent);
        self.accepted.extend(history.accepted.iter().cloned());
        self.changed.extend(history.changed.iter().cloned());
        self.unfit_fixes.extend(history.unfit_fixes.clone());
    }
}
