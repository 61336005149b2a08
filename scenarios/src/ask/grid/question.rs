//! What the user has asked of a grid.

use sim_cluster::random_faults::FaultKind;
use sim_core::words::joined;
use sim_formats::scenario::schema::Scenario;
use sim_text::input::time_span::TimeSpan;

/// The most rows of a comparison.
pub const ROWS_MAX: usize = 256;

/// The most runs of all rows together. The durations of each run are kept for the quantiles.
pub const RUNS_MAX: u64 = 1_000_000;

/// The scenario of one row.
#[derive(Clone, Debug)]
pub struct Variant {
    /// Each varied key, with its value in this row. All rows have the same keys.
    pub values: Vec<(String, String)>,
    pub scenario: Scenario,
}

impl Variant {
    /// Returns the values as in `acks=1 partitions=10`, or the name of the scenario if nothing is varied.
    pub fn name(&self) -> String {
        if self.values.is_empty() {
            return self.scenario.name.clone();
        }
        joined(self.values.iter().map(|(key, value)| format!("{key}={value}")), " ")
    }
}

/// The faults of a long run. [`LongRuns`](crate::ask::long::LongRuns) describes the fields.
#[derive(Clone, Debug)]
pub struct RandomFaults {
    pub lasts: TimeSpan,
    pub every: Option<TimeSpan>,
    pub at_once: Vec<(FaultKind, u8)>,
}

/// A question for a grid.
#[derive(Clone, Debug)]
pub struct Grid {
    /// There must be at least one.
    pub variants: Vec<Variant>,
    /// Whether the producers are those of [`add_producers`](super::add_producers).
    pub has_added_producers: bool,
    /// The records that the producers write in a second.
    pub rate: Option<u32>,
    /// `None` unless each run is a long run.
    pub random_faults: Option<RandomFaults>,
    pub first_seed: u64,
    /// The number of seeds. Each of them runs in each row.
    pub seeds: u64,
    /// The number of threads. It affects only the speed.
    pub jobs: usize,
}
