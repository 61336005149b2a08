//! What is left to search after known bugs and allowed losses. It keeps all faults, and all promises of Kafka.

use checker::explore::{Found, Plan, RunOutcome};
use checker::properties::{no_acked_loss, no_committed_loss};
use models::config::TimeModel;
use sim_explorer::{Options, explore_with};
use sim_formats::build::{ClusterSetup, build};
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::schema::Scenario;

use crate::diagnosis::case::{Case, checking, property_names};
use crate::diagnosis::gaps::Gap;
use crate::diagnosis::judge::{Judged, TRIES_MAX};
use crate::diagnosis::known::{Known, KnownKind};
use crate::diagnosis::mark::marks_in;
use crate::diagnosis::ranking::identify_quickly;

/// The property that exempts each single record whose loss Kafka allows.
pub const NO_PROMISED_LOSS: &str = "no-promised-loss";

/// A scenario in which a search does not report again what it has met.
#[derive(Clone, Debug)]
pub struct Remaining {
    /// It has the fixes of the known bugs so far.
    pub scenario: Scenario,
    /// The known bugs without a fix. A run that meets one of them ends there, and the others go on.
    unfixed: Vec<&'static Known>,
}

impl Remaining {
    pub fn of(scenario: &Scenario) -> Self {
        Self {
            scenario: scenario.clone(),
            unfixed: Vec::new(),
        }
    }

    /// Builds the cluster.
    ///
    /// # Panics
    /// If that is not possible, although a search has run in it.
    pub fn built(&self) -> ClusterSetup {
        build(&self.scenario, Some(TimeModel::Free)).expect("the same cluster was built with other switches")
    }

    /// Gets past a violation. Returns false if it is unknown, or if there is no further way past it.
    pub fn pass(&mut self, judged: &Judged) -> bool {
        let Some(known) = judged.known else { return false };
        let fixed = changed(&self.scenario, &known.fix());
        let mut names = property_names(&self.built());
        let counts_allowed = |name: &&str| [no_acked_loss::ABOUT.name, no_committed_loss::ABOUT.name].contains(name);
        let is_allowed_loss = known.kind == KnownKind::Accepted && judged.case.premise().is_some();
        if fixed != self.scenario {
            self.scenario = fixed;
        } else if is_allowed_loss && names.iter().any(counts_allowed) {
            names.retain(|name| !counts_allowed(name) && *name != NO_PROMISED_LOSS);
            names.push(NO_PROMISED_LOSS);
            self.scenario = checking(&self.scenario, &names);
        } else if self.unfixed.contains(&known) {
            return false;
        } else {
            self.unfixed.push(known);
        }
        true
    }

    /// Whether a run in the cluster `built` has ended at one of the known bugs without a fix.
    pub(crate) fn ends_at_known(&self, built: &ClusterSetup, found: &Found) -> bool {
        let candidates = || {
            self.unfixed
                .iter()
                .filter(|known| known.is_about(found.violation.property))
        };
        if candidates().next().is_none() {
            return false;
        }
        let marks = marks_in(built, found);
        // Shrinking is too slow for each run, and is needed only if other faults have blurred the marks.
        candidates().any(|known| known.has_marks(&marks)) || {
            let mut case = Case::new(&self.scenario, found.clone());
            case.shrink(TRIES_MAX, &|| false);
            identify_quickly(&case).is_some_and(|known| self.unfixed.contains(&known))
        }
    }

    /// Explores a seed in the cluster `built`, whose plan this is.
    pub fn explore(&self, built: &ClusterSetup, plan: &Plan<'_>, seed: u64, options: Options<'_>) -> RunOutcome {
        let options = Options {
            is_ignored: &|found| self.ends_at_known(built, found),
            ..options
        };
        explore_with(&built.config, plan, seed, options)
    }

    /// Returns the runs that a search has not followed to their end.
    pub(crate) fn gaps(&self) -> impl Iterator<Item = Gap> {
        self.unfixed.iter().map(|known| Gap::EndedRuns(&known.name))
    }
}
