//! The configuration of a migration from ZooKeeper to KRaft.

use alloc::vec::Vec;

use sim_core::Span;

use crate::terms::ids::BrokerId;
use crate::terms::migration::{QuorumEpoch, Step};

/// The quorum that a cluster with ZooKeeper migrates to, and the steps of its operator.
#[derive(Clone, Debug)]
pub struct MigrationConfig {
    /// The `node.id` of the controller. It stands in `/controller` and in requests, where a broker's id stood before.
    pub controller: BrokerId,
    /// The epoch of the first leader of the quorum.
    pub first_epoch: QuorumEpoch,
    /// The steps before the start of a run.
    pub done: Vec<Step>,
    /// Without a clock: the steps that happen in this order, each at any moment.
    pub steps: Vec<Step>,
    /// Without a clock: how often the quorum may get another leader.
    pub failovers: u8,
    /// `broker.session.timeout.ms`.
    pub session: Span,
    /// `broker.heartbeat.interval.ms`.
    pub heartbeat: Span,
}
