//! The bounds of a search, and the worlds that it accepts.

use std::ops::ControlFlow;
use std::time::Duration;

use super::checkpoint::{Checkpointing, SearchError};
use super::report::SearchReport;
use crate::search::{OnViolation, Progress};

/// A breadth-first search with its bounds.
#[derive(Clone, Debug)]
pub struct BfsOptions {
    /// Number of threads. Results are the same for any number.
    pub threads: usize,
    /// The search stops after the first round with this many states.
    pub max_states: Option<u64>,
    /// Maximum number of steps from the initial states.
    pub max_depth: Option<usize>,
    /// Maximum memory for known states, parents and states to expand, in bytes.
    pub max_memory: Option<u64>,
    /// Whether to continue after a violation.
    pub on_violation: OnViolation,
    /// Whether to compare whole states.
    pub exact: bool,
    /// The file of the search.
    pub checkpoint: Option<Checkpointing>,
    /// The processes that share the search. `None`: this one alone.
    pub processes: Option<Processes>,
}

/// The processes of one search. Each runs the same build with the same world and the same bounds, except for its number.
#[derive(Clone, Debug)]
pub struct Processes {
    /// The address of each process, such as `10.0.0.2:7000`. There are at most 16.
    pub addresses: Vec<String>,
    /// The number of this process, counted from 0.
    pub own: usize,
    /// Full description of the search. Processes with another one are refused.
    pub search: String,
    /// Processes with another password are refused. It can be empty.
    pub password: String,
    /// Maximum time until all processes have started.
    pub patience: Duration,
    /// The search ends if another process sends no heartbeat for this long. It must not be zero.
    pub silence_max: Duration,
    /// Levels with fewer states are searched by each process alone, because that is faster.
    pub shared_min: u64,
}

impl Default for BfsOptions {
    fn default() -> Self {
        Self {
            threads: 1,
            max_states: None,
            max_depth: None,
            max_memory: None,
            on_violation: OnViolation::Stop,
            exact: false,
            checkpoint: None,
            processes: None,
        }
    }
}

/// A world that [`BfsOptions::run`] can search.
pub trait Space {
    /// A step of a trace.
    type Action;

    /// Searches the world within these bounds, and reports progress to `watch`.
    ///
    /// # Errors
    /// Same as [`BfsOptions::run`].
    fn search(
        &self,
        bounds: &BfsOptions,
        watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
    ) -> Result<SearchReport<Self::Action>, SearchError>;
}

impl BfsOptions {
    /// Searches a world, and reports progress to `watch`. If `watch` breaks, the search ends and reports what it has found.
    ///
    /// # Errors
    /// Fails if a temporary file cannot be written, or if the search cannot continue from its checkpoint.
    pub fn run<S: Space>(
        &self,
        space: &S,
        watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
    ) -> Result<SearchReport<S::Action>, SearchError> {
        space.search(self, watch)
    }
}
