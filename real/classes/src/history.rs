//! What a run has done, as a search and a finding keep it.

use std::collections::{BTreeMap, BTreeSet};

use checker::losses::Premise;
use checker::watch::Violation;
use models::message::Command;
use scenarios::diagnosis::mark::Mark;
use sim_formats::build::commands;
use sim_formats::scenario::schema::Faults;

use crate::action::{Action, Cost, Setting};
use crate::exceptions::is_known;
use crate::setup::Setup;

/// What a run has done so far.
#[derive(Clone, Debug, Default)]
pub struct History {
    /// The steps. Those of [`Action::Settle`] are not listed one by one.
    pub actions: Vec<Action>,
    /// The number of all steps.
    pub steps: u64,
    /// The orders that the JVM has got.
    pub orders: Vec<String>,
    /// The faults that it has spent, in order.
    pub spent: Vec<Cost>,
    /// The commands that the controller has accepted.
    pub accepted: BTreeSet<Command>,
    /// The settings that it has changed.
    pub changed: BTreeSet<Setting>,
    /// The known defects whose places it has reached.
    pub defects: BTreeSet<String>,
    /// What its disks have done, as the signatures of limits name it.
    pub(crate) marks_of_disks: BTreeSet<Mark>,
    /// The first text of each kind of exception that Kafka has logged or not handled.
    pub exceptions: BTreeMap<String, String>,
    /// The first violation.
    pub violation: Option<Violation>,
    /// Why Kafka may lose the record of that violation.
    pub premise: Option<Premise>,
    /// Whether that record was deleted before the replica that now leads has fetched it.
    pub(crate) is_skipped_by_leader: bool,
    /// The known bugs whose fixes do not fit this Kafka, each with the reason.
    pub unfit_fixes: BTreeMap<String, String>,
    /// A hash of all events.
    pub digest: u64,
}

impl History {
    /// Returns the kinds of its exceptions, without those that releases are known to log without any harm.
    pub(crate) fn unexpected_exceptions(&self) -> impl Iterator<Item = &String> {
        self.exceptions.keys().filter(|kind| !is_known(kind))
    }

    /// Returns the faults and the commands that it has spent, as a fault budget.
    pub(crate) fn faults(&self, setup: &Setup) -> Faults {
        let mut faults = Faults::default();
        let mut given: Vec<Command> = self.actions.iter().filter_map(Action::command).collect();
        for listed in &setup.scenario().faults.admin {
            let meant = commands(setup.config(), listed);
            if let Some(at) = given.iter().position(|command| meant.contains(command)) {
                given.remove(at);
                faults.admin.push(listed.clone());
            }
        }
        for cost in &self.spent {
            let number = match cost {
                Cost::Fault(fault) => faults.number_mut(*fault),
                Cost::Race => Some(&mut faults.race),
                Cost::Free => None,
            };
            number.into_iter().for_each(|number| *number = number.saturating_add(1));
        }
        faults
    }

    /// Returns the mark by which the list of accepted risks names the excuse for its violation.
    pub(crate) fn accepted_risk(&self) -> Option<Mark> {
        if self.is_skipped_by_leader {
            return Some(Mark::SkippedByLeader);
        }
        Mark::of_premise(self.premise?)
    }
}
