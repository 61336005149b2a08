//! Searches of the two quorum models: their properties, the bounds within which they hold, and the rules that they
//! need.
//!
//! | module | job |
//! |---|---|
//! | [`raft`], [`zab`] | properties and witnesses of the metadata quorum, of the ZooKeeper ensemble |
//! | [`rule_tests`] | each rule, with a world in which a property fails without it |
//! | `liveness` | liveness of the metadata quorum |
//! | `model` | one search, and its counterexample in words |
//! | `sampling` | random runs |

mod answer;
mod checks;
mod liveness;
mod model;
pub mod raft;
pub mod rule_tests;
mod sampling;
pub mod zab;

pub use model::{QuorumModel, Searched, Step};
pub use sampling::{Draw, Sampled};

/// Granularity of the steps of a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Granularity {
    /// Every message is delivered in a step of its own.
    Fine,
    /// A request, its immediate response and the effects of both are one step.
    RoundTrips,
}

/// Whether a search merges states that differ only by a swap of two interchangeable voters.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Voters {
    /// These states count separately.
    Apart,
    /// These states count as one.
    Alike,
}

/// Reductions of the state space.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Reduced {
    /// Granularity of the steps.
    pub grain: Granularity,
    /// Treatment of interchangeable voters.
    pub voters: Voters,
}

impl From<Granularity> for Reduced {
    fn from(grain: Granularity) -> Self {
        let voters = Voters::Apart;
        Self { grain, voters }
    }
}
