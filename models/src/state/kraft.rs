//! The state of a KRaft controller.

use alloc::vec::Vec;

use serde::{Deserialize, Serialize};
use sim_core::Timers;

use super::controlled_shutdowns::ControlledShutdowns;
use super::missed_heartbeats::MissedHeartbeats;
use crate::config::Config;
use crate::levels::Levels;
use crate::message::log_info::LogInfo;
use crate::message::upgrade::RegisterBroker;
use crate::metadata::Cluster;
use crate::terms::Timer;
use crate::terms::ids::{BrokerEpoch, BrokerId, LeaderEpoch, Partition};

/// State of the controller.
///
/// Differs from Kafka: a single KRaft controller commits instantly and never fails, so use three to study the failure
/// of a controller. It hides each run in which a decision is reverted or a request reaches a former controller. The
/// verdict names this assumption.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Controller {
    /// Metadata, including the latest decisions.
    pub cluster: Cluster,
    /// Broker sessions and periodic tasks.
    pub timers: Timers<Timer>,
    /// Brokers whose heartbeats do not arrive. Without a clock, their sessions can end without spending budget.
    pub silent: MissedHeartbeats,
    /// With a clock: controlled shutdowns that other brokers have not confirmed yet.
    pub departures: ControlledShutdowns,
    /// Registrations in the event queue, each with the levels at its arrival (before KAFKA-18844).
    pub registrations: Vec<(BrokerId, RegisterBroker, Levels)>,
    /// The former members of each ELR that a change of settings has cleared, ascending and with repetitions. Kafka leaves them in
    /// its index `brokersToElrs`.
    pub stale_elr_index: Vec<(BrokerId, Partition)>,
    /// The requests of the unclean recoveries in progress, ascending.
    pub log_queries: Vec<LogQuery>,
}

/// A `GetReplicaLogInfo` request, with the epochs at the time when it was sent.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct LogQuery {
    pub(crate) partition: Partition,
    pub(crate) broker: BrokerId,
    pub(crate) broker_epoch: BrokerEpoch,
    pub(crate) leader_epoch: LeaderEpoch,
    pub(crate) response: Option<LogInfo>,
}

impl Controller {
    /// Returns the controller of an empty cluster.
    pub fn new(config: &Config) -> Self {
        Self {
            cluster: Cluster::empty(config),
            registrations: Vec::new(),
            stale_elr_index: Vec::new(),
            log_queries: Vec::new(),
            timers: Timers::default(),
            silent: MissedHeartbeats::default(),
            departures: ControlledShutdowns::default(),
        }
    }
}
