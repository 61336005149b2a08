//! The limits of a trial, and the ways in which it ends early.

use std::ops::ControlFlow;

use checker::explore::SamplerKind;
use sim_formats::build::Refusal;
use sim_search::engine::SearchError;

#[derive(Clone, Copy, Debug)]
pub struct TrialLimits {
    /// Number of series, each with its own seeds.
    pub seeds: u64,
    /// Maximum number of events in a series.
    pub events: u64,
    /// Maximum number of steps in a run.
    pub steps: usize,
    /// Sampling strategy.
    pub sampler: SamplerKind,
    /// Maximum number of states in each exhaustive search. The search still finishes the round that exceeds it.
    pub check_states: u64,
    /// States that each exhaustive search stores.
    pub check_reduction: Reduction,
    /// Memory limit of each exhaustive search, in bytes.
    pub check_memory: u64,
    /// Maximum number of events in all control runs together.
    pub control_events: u64,
    /// Number of threads. It affects only the speed.
    pub jobs: usize,
}

/// States that an exhaustive search stores.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reduction {
    /// All states.
    None,
    /// No states before steps that commute with all others, where the scenario has such steps.
    Eager,
    /// The default search of `sim check`. A trial runs it beside `Eager`.
    Symbolic,
}

/// Reason why a trial did not finish.
#[derive(Debug)]
pub enum TrialError {
    /// The caller interrupted it.
    Interrupted,
    /// The scenario cannot be simulated.
    Refused(Refusal),
    /// The search could not write to disk.
    Trouble(SearchError),
}

/// Progress callback. It gets the current phase with its number of events or states, and can interrupt the trial.
pub type ProgressCallback<'w> = dyn FnMut(&'static str, u64) -> ControlFlow<()> + Send + 'w;

impl Default for TrialLimits {
    fn default() -> Self {
        Self {
            seeds: 100,
            events: 200_000,
            steps: 1_000,
            // It finds the deep bugs of the catalogue with the fewest events.
            sampler: SamplerKind::Pct,
            check_states: 3_000_000,
            check_reduction: Reduction::Eager,
            // It is fixed, so that larger machines give the same tables.
            check_memory: 4 << 30,
            control_events: 1_000_000,
            jobs: 1,
        }
    }
}
