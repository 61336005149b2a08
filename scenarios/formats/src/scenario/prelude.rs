//! The steps that have happened before a search begins.

use models::Kafka;
use sim_core::trace::Decision;

use super::faults::Faults;

/// A run that a search continues. No file has one, because a trace begins with its steps instead.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prelude {
    pub decisions: Vec<Decision<Kafka>>,
    /// The faults and the commands of these decisions.
    pub faults: Faults,
}

impl Prelude {
    pub fn new(decisions: Vec<Decision<Kafka>>, faults: Faults) -> Self {
        Self { decisions, faults }
    }
}
