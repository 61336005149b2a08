//! Finds a counter that has reached its limit, so that a long run can stop before the counter would overflow.

use alloc::format;
use alloc::string::String;
use core::fmt;

use sim_core::words::grouped;

use crate::state::log::Log;
use crate::state::slots::Value;
use crate::terms::ids::COUNTER_MAX;

/// A counter that grows with the length of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counter {
    Offset,
    /// The number of records that all clients have written.
    Records,
    LeaderEpoch,
    PartitionEpoch,
    BrokerEpoch,
    ControllerEpoch,
    /// The epoch of the KRaft quorum.
    QuorumEpoch,
    MetadataOffset,
    /// The number of transactions in ZooKeeper's log. Its epoch rises more slowly.
    ZooKeeperTransactions,
}

impl Counter {
    /// Returns a counter in the value of a slot that has reached [`COUNTER_MAX`].
    #[inline]
    pub fn exhausted_in(value: &Value) -> Option<Self> {
        match value {
            Value::Log(log) => Self::Offset
                .at(log.end().0)
                .or_else(|| Self::Records.at(last_record(log)?)),
            Value::Replica(replica) => Self::LeaderEpoch
                .at(replica.leader_epoch.0)
                .or(Self::PartitionEpoch.at(replica.partition_epoch.0)),
            Value::Life(life) => Self::BrokerEpoch.at(life.epoch.0),
            Value::ZooKeeper(tree) => Self::ControllerEpoch.at(tree.controller_epoch.0),
            Value::RaftManager(manager) => Self::QuorumEpoch
                .at(manager.member.epoch().0)
                .or(Self::MetadataOffset.at(manager.log.end().0)),
            Value::ZkServer(server) => Self::ZooKeeperTransactions.at(server.log.end()),
            _ => None,
        }
    }

    /// Returns the reason why a run stops at this counter.
    pub fn reached_limit(self) -> String {
        format!("{self} has reached its limit of {}", grouped(COUNTER_MAX))
    }

    fn at(self, count: u32) -> Option<Self> {
        (count >= COUNTER_MAX).then_some(self)
    }
}

/// Returns the number of the last record of a log, if a client has written it.
fn last_record(log: &Log) -> Option<u32> {
    let record = log.batches().last()?.records.last()?;
    record.is_of_client().then_some(record.0)
}

impl fmt::Display for Counter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Offset => "the end offset of a partition",
            Self::Records => "the number of records",
            Self::LeaderEpoch => "a leader epoch",
            Self::PartitionEpoch => "a partition epoch",
            Self::BrokerEpoch => "a broker epoch",
            Self::ControllerEpoch => "the controller epoch",
            Self::QuorumEpoch => "the epoch of the controller quorum",
            Self::MetadataOffset => "the end offset of the metadata log",
            Self::ZooKeeperTransactions => "the number of ZooKeeper transactions",
        })
    }
}
