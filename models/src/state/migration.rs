//! The state of a migration from ZooKeeper to KRaft: brokers, the driver, its nodes in ZooKeeper, and the status of the whole.

use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use super::broker::{Image, Life};
use crate::config::Config;
use crate::message::migration::{DriverRequest, LogPosition, MigrationZnode, TopicWrite};
use crate::metadata::Cluster;
use crate::terms::ids::{BrokerId, Brokers, ControllerEpoch, LeaderEpoch, Partition, TopicId};
use crate::terms::migration::{Mode, QuorumEpoch, Step};

/// The two kinds of controllers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum ControllerKind {
    /// The controller on a broker.
    #[default]
    ZooKeeper,
    /// The active controller of the quorum.
    Kraft,
}

/// The state of a broker in a migrating cluster, besides that of a broker with ZooKeeper.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct MigratingBroker {
    /// The mode in its properties file.
    pub configured: Mode,
    /// The mode of its current or last process.
    pub mode: Mode,
    /// Its registration with the quorum, which has a broker epoch of its own. Kafka: `BrokerLifecycleManager`.
    pub lifecycle: Life,
    /// In hybrid mode: its own registration, which is all that it needs of the metadata log.
    pub(crate) registration: Image,
    /// The quorum whose metadata log is on its disk, as [`MigrationStatus::formats`] counts them.
    pub metadata_log: Option<u32>,
    /// The controller whose `UpdateMetadata` request it has applied last.
    pub controller: (ControllerKind, ControllerEpoch),
    /// The highest controller epoch of such a request from a KRaft controller. Only properties read it.
    pub kraft_epoch: Option<ControllerEpoch>,
}

/// The state of the migration in the metadata log. Kafka: `ZkMigrationState`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum MigrationState {
    /// The metadata has not been copied from ZooKeeper.
    #[default]
    PreMigration,
    /// The controller has the metadata, and writes its changes to ZooKeeper.
    Migration,
    /// The controller has left ZooKeeper for good.
    PostMigration,
}

/// The current work of the driver. Kafka: `MigrationDriverState`, with a state of its own for each request that an event waits for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum DriverState {
    /// The controller is down, or has nothing to migrate.
    #[default]
    Inactive,
    /// It reads `/migration`.
    Recovering,
    /// It is inactive until the next failover, because the metadata has been copied but `/migration` does not say so.
    WithoutOffset,
    /// It waits for the registrations of all brokers.
    Waiting,
    /// It claims `/controller`.
    Claiming,
    /// It learns the version of `/migration`.
    Fencing,
    /// It copies the topics into the metadata log, and writes the offset to `/migration`.
    Copying,
    /// It makes ZooKeeper equal to its metadata.
    Synchronizing,
    /// It writes each batch to ZooKeeper, and then sends it to the hybrid brokers.
    DualWrite,
}

impl fmt::Display for DriverState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Inactive | Self::Recovering => "INACTIVE",
            Self::WithoutOffset => "INACTIVE (/migration has no offset)",
            Self::Waiting => "WAIT_FOR_BROKERS",
            Self::Claiming | Self::Fencing => "BECOME_CONTROLLER",
            Self::Copying => "ZK_MIGRATION",
            Self::Synchronizing => "SYNC_KRAFT_TO_ZK",
            Self::DualWrite => "DUAL_WRITE",
        })
    }
}

/// The committed metadata at one position of the log.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub(crate) struct MetadataImage {
    pub(crate) cluster: Cluster,
    pub(crate) hybrid: Brokers,
    pub(crate) position: LogPosition,
}

/// The part of the metadata log that only a migration has.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct MigrationRecords {
    pub state: MigrationState,
    /// The brokers whose registration has `isMigratingZkBroker`, ascending.
    pub hybrid: Brokers,
    /// The end of the log, in the epoch of the current or last leader.
    pub end: LogPosition,
}

/// The memory of a driver. A failover loses it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct DriverMemory {
    pub state: DriverState,
    /// Whether a write has failed.
    pub has_failed: bool,
    /// The request that ZooKeeper has not responded to.
    pub(crate) in_flight: Option<DriverRequest>,
    /// `/migration` as this driver has last read or written it.
    pub(crate) znode: MigrationZnode,
    /// The value that its claim gave `/controller_epoch`.
    pub(crate) controller_epoch: ControllerEpoch,
    /// While it waits: the brokers that ZooKeeper has.
    pub(crate) required: Brokers,
    /// The image that it has handled last, followed by one for each later batch.
    pub(crate) images: Vec<MetadataImage>,
    /// The remaining writes of the current batch or synchronization.
    pub(crate) writes: Vec<TopicWrite>,
}

/// The active controller's process, with its driver. Kafka: `KRaftMigrationDriver`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct MigrationDriver {
    /// The mode in the properties files of the controllers.
    pub configured: Mode,
    /// The mode of the active controller. `None` while the quorum is down.
    pub mode: Option<Mode>,
    pub log: MigrationRecords,
    pub memory: DriverMemory,
    /// KRaft brokers whose registration was refused because it came before the copy.
    pub(crate) refused: Brokers,
}

impl MigrationDriver {
    /// Returns a formatted quorum whose first leader will have this epoch.
    pub(crate) fn new(first_epoch: QuorumEpoch) -> Self {
        let mut log = MigrationRecords::default();
        log.end.epoch = QuorumEpoch(first_epoch.0.saturating_sub(1));
        Self {
            configured: Mode::Hybrid,
            mode: None,
            log,
            memory: DriverMemory::default(),
            refused: Brokers::new(),
        }
    }
}

/// The nodes that a migration adds to ZooKeeper.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct MigrationNodes {
    /// `/migration`.
    pub migration: Option<MigrationZnode>,
    /// `kraftControllerEpoch` in `/controller`, while a KRaft controller has that node.
    pub claimed_in: Option<QuorumEpoch>,
    /// The last response to a driver that waits for brokers.
    pub(crate) reported: Option<Brokers>,
}

/// The cluster as its operator and the properties see it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct MigrationStatus {
    /// The controller in charge: KRaft from the copy on, and ZooKeeper again when a broker wins an election.
    pub ruler: ControllerKind,
    /// The metadata of that controller.
    pub cluster: Cluster,
    /// The state in the metadata log.
    pub state: MigrationState,
    /// Whether the quorum runs.
    pub has_quorum: bool,
    /// Whether the driver has written all committed metadata to ZooKeeper.
    pub is_written: bool,
    /// How often the quorum was formatted anew.
    pub formats: u32,
    /// The brokers whose current or last process is in KRaft mode.
    pub kraft_brokers: BTreeSet<BrokerId>,
    /// Each leader that ZooKeeper has stored, or that a controller has sent to that broker, with its leader epoch.
    pub leaders: BTreeSet<(Partition, TopicId, LeaderEpoch, BrokerId)>,
    /// The replicas in the ISRs that ZooKeeper has.
    pub electable_in_tree: BTreeSet<(Partition, TopicId, BrokerId)>,
    /// The number of planned steps that have happened.
    pub steps_done: u16,
    /// The number of failovers that have happened.
    pub failovers: u32,
    /// The broker whose restart the operator waits for, and whether its next process has started.
    pub restarting: Option<(BrokerId, bool)>,
}

impl MigrationStatus {
    pub(crate) fn new(config: &Config) -> Self {
        Self {
            cluster: Cluster::empty(config),
            ..Self::default()
        }
    }

    /// Returns the first planned step that has not happened.
    pub fn next_step(&self, config: &Config) -> Option<Step> {
        let steps = &config.migration.as_ref()?.steps;
        steps.get(usize::from(self.steps_done)).copied()
    }

    /// Whether the operator has to wait before this step.
    pub fn delays(&self, step: Step) -> bool {
        let mut states = self.cluster.partitions().map(|(_, state)| state);
        self.restarting.is_some()
            || (step == Step::AwaitDualWrite && !self.is_written)
            || (step == Step::AwaitIsr
                && states.any(|state| state.leader.is_none() || state.isr.len() < state.replicas.len()))
    }

    /// Whether Kafka's guide lets an operator stop the quorum and return to the metadata in ZooKeeper.
    pub fn permits_rollback(&self) -> bool {
        self.ruler == ControllerKind::Kraft
            && self.state != MigrationState::PostMigration
            && self.kraft_brokers.is_empty()
    }

    /// Adds those leaders of this metadata that can learn of their election.
    pub(crate) fn note_leaders(&mut self, config: &Config, cluster: &Cluster, can_learn: impl Fn(BrokerId) -> bool) {
        for (partition, state) in cluster.partitions() {
            if let Some(leader) = state.leader.filter(|id| can_learn(*id)) {
                let topic = cluster.topic_id(config.placed(partition).topic);
                self.leaders.insert((partition, topic, state.leader_epoch, leader));
            }
        }
    }
}
