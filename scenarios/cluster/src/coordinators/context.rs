//! The access that coordinators get to their cluster, besides their own state.

use models::Kafka;
use sim_core::Action;

use super::shards::Coordinators;
use crate::context::Context;
use crate::files::Files;

/// The brokers on which coordinators run.
pub(crate) trait CoordinatorContext<'c>: Context<'c> {
    fn files(&self) -> &Files;

    /// Performs an action now. All parts follow each step, so the caller passes itself in.
    fn perform(&mut self, coordinators: &mut Coordinators, action: &Action<Kafka>) -> bool;
}
