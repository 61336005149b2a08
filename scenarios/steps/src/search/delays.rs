//! Limits a search to the runs with few delays, as `sim_explorer::search_with_few_delays` defines them.

use models::Kafka;
use sim_core::Action;
use sim_explorer::Urgency;

use super::goal::Permit;

/// The delays of a run so far.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub(super) struct Delays {
    pub(super) count: usize,
    /// The connections that are held back until the cluster is quiet.
    held: Vec<Action<Kafka>>,
}

impl Delays {
    /// Returns the delays after an action that overtakes these prompt ones. The action of a line can come at any time.
    pub(super) fn after(&self, action: &Action<Kafka>, permit: Permit, overtaken: &[Action<Kafka>]) -> Self {
        let mut later = self.clone();
        if permit == Permit::Harmless {
            later.count += overtaken.len();
            later.held.extend_from_slice(overtaken);
            later.held.retain(|held| held != action);
        }
        later
    }

    pub(super) fn is_prompt(&self, action: &Action<Kafka>) -> bool {
        Urgency::of(action) == Urgency::AtOnce && !self.held.contains(action)
    }
}
