//! What the user has asked of long runs.

use std::sync::Arc;

use sim_cluster::random_faults::FaultKind;
use sim_formats::scenario::schema::Scenario;
use sim_text::input::time_span::TimeSpan;

use crate::diagnosis::answer::Expected;

/// Changes a drawn scenario as the user has asked. It returns false if that is not possible.
pub type Adjust = Arc<dyn Fn(&mut Scenario) -> bool + Send + Sync>;

/// A question for long runs.
#[derive(Clone)]
#[non_exhaustive]
pub struct LongRuns {
    /// Each seed runs on each of them. Of a drawn cluster, they give only the release.
    pub scenarios: Vec<Scenario>,
    /// `None` unless each seed draws its cluster.
    pub draws: Option<Adjust>,
    /// The virtual time of each run.
    pub lasts: TimeSpan,
    /// The records that the producers write in a second.
    pub rate: Option<u32>,
    /// The mean time between two faults.
    pub every: Option<TimeSpan>,
    /// The kinds of faults, each with the number that may be in effect together. By default, those of the scenario, or else drawn ones.
    pub at_once: Vec<(FaultKind, u8)>,
    pub expected: Expected,
    pub first_seed: u64,
    /// The number of seeds.
    pub seeds: u64,
    /// The number of threads. It affects only the speed.
    pub jobs: usize,
    /// The part of the runs that this call makes, and the number of parts.
    pub shard: (u64, u64),
    /// Whether the runs go on after damage that fails the answer.
    pub keeps_going: bool,
    /// Whether a failure is moved to a new cluster, and loses the faults that it does not need.
    pub shrinks: bool,
}

impl LongRuns {
    /// Asks for one run of a scenario. Its producers ignore their `records`.
    pub fn new(scenario: Scenario, lasts: TimeSpan) -> Self {
        Self {
            expected: Expected::of(&scenario, None, None),
            scenarios: vec![scenario],
            draws: None,
            lasts,
            rate: None,
            every: None,
            at_once: Vec::new(),
            first_seed: 0,
            seeds: 1,
            jobs: 1,
            shard: (0, 1),
            keeps_going: false,
            shrinks: true,
        }
    }

    pub(super) fn has_one_run(&self) -> bool {
        self.seeds == 1 && self.scenarios.len() == 1
    }

    /// Returns the seed and the scenario of the run with this number.
    pub(super) fn run_at(&self, number: u64) -> (u64, &Scenario) {
        let count = self.scenarios.len() as u64;
        (
            self.first_seed.wrapping_add(number / count),
            &self.scenarios[(number % count) as usize],
        )
    }
}
