//! The state of a partition in the form of a recording.

use models::metadata;
use sim_formats::recording::PartitionState;
use sim_tools::ids::{Leader, LeaderEpoch, TopicPartition};

/// A new state of a partition, as brokers report it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateChange {
    pub partition: TopicPartition,
    /// Leader, epoch and ISR.
    pub state: PartitionState,
}

/// Converts the state of a partition to a recorded one.
pub(super) fn shown(state: &metadata::PartitionState) -> PartitionState {
    PartitionState {
        leader: Leader(state.leader),
        epoch: LeaderEpoch(state.leader_epoch.signed()),
        isr: state.isr.iter().copied().collect(),
    }
}
