//! An exact search over sets of states. It omits no state and compares no fingerprints, and its time follows the size of a decision
//! diagram instead of the number of states.
//!
//! | file | job |
//! |---|---|
//! | `source` | what the search needs from a world |
//! | `diagram`, `paths` | sets of states, and their members |
//! | `labels` | the values of the slots of a level, and their changes |
//! | `actions` | what actions can do on an edge |
//! | `saturation`, `open_node` | all successors of a set |
//! | `run`, `limits` | the loop over fault budgets, and its end |
//! | `phases` | the loop for a world whose actions change from phase to phase |
//! | `properties`, `trace` | violations, and the runs to them |
//! | `cycles` | fair cycles in which a liveness property fails |
//! | `tables`, `cells` | hash tables |
//!
//! [`Interned::search_symbolically`](crate::interned::Interned::search_symbolically) runs it on any model. The model only proposes an
//! order of its slots, which changes the time and the memory, but no result.

mod actions;
mod cells;
mod cycles;
mod diagram;
mod labels;
pub mod limits;
mod open_node;
mod paths;
pub mod phases;
mod properties;
pub mod run;
mod saturation;
pub mod source;
mod tables;
mod trace;

use sim_core::Model;
use sim_core::trace::Decision;

use crate::engine::SearchVerdict;

/// The bounds of a symbolic search.
#[derive(Clone, Default, Debug)]
pub struct SymbolicOptions {
    /// Maximum estimated memory of the search in bytes.
    pub max_memory: Option<u64>,
    /// Maximum [`work`](limits::SymbolicProgress::work). A search that reaches it ends with [`MaxStates`](crate::engine::Stopped::MaxStates).
    pub max_work: Option<u64>,
    /// State properties whose violation is reported, but does not end the search.
    pub tolerated: Vec<&'static str>,
}

/// The result of a symbolic search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SymbolicReport<M: Model> {
    /// The trace of a violation is not the shortest one.
    pub verdict: SearchVerdict<Decision<M>>,
    /// Number of distinct states that were reached.
    pub states: u128,
    /// Number of nodes in the diagram of these states.
    pub nodes: u64,
    /// Number of edges in that diagram.
    pub edges: u64,
    /// The witnesses that were reached.
    pub reached: Vec<&'static str>,
    /// A run to a violation of each tolerated property that has one. Empty if the verdict is a violation.
    pub tolerated: Vec<(&'static str, Vec<Decision<M>>)>,
    /// The values of the fault budget in whose states no property is violated. The states of the budgets before each are among them.
    pub decided: Vec<M::Value>,
    /// See [`SymbolicProgress::work`](limits::SymbolicProgress::work).
    pub work: u64,
    /// The largest estimated memory in bytes.
    pub memory: u64,
}

/// The result of the search for fair cycles in which a liveness property never holds.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FairCycles<M: Model> {
    /// There is no such cycle.
    None,
    /// The search of the states has not ended with a verdict that holds, too many states may be on a cycle, or the watcher has ended
    /// the search.
    Undecided,
    /// The last `length` steps of the trace are such a cycle.
    Found {
        property: &'static str,
        trace: Vec<Decision<M>>,
        length: usize,
    },
}
