//! Puts the run that a search has continued in front of what the search finds.

use models::Kafka;
use models::config::TimeModel;
use models::world::settle::after_prelude;
use sim_core::trace::Decision;

use super::{Refusal, build};
use crate::scenario::schema::Scenario;

impl Scenario {
    /// Returns a run of this scenario with the prelude as its first steps, and the scenario that it then belongs to.
    ///
    /// # Errors
    /// Fails if the scenario has a prelude, and cannot be simulated.
    pub fn with_whole_run(&self, run: &[Decision<Kafka>]) -> Result<(Scenario, Vec<Decision<Kafka>>), Refusal> {
        let (mut scenario, mut decisions) = (self.before_prelude(), Vec::new());
        if self.prelude.is_some() {
            for (decision, fault) in after_prelude(&build(self, Some(TimeModel::Free))?.config).1 {
                let number = fault.and_then(|fault| scenario.faults.number_mut(fault));
                number.into_iter().for_each(|number| *number = number.saturating_add(1));
                decisions.push(decision);
            }
        }
        decisions.extend_from_slice(run);
        Ok((scenario, decisions))
    }
}
