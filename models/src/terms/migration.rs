//! Words of the migration from ZooKeeper to KRaft (KIP-866): modes, phases, and the steps of an operator.

use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use super::ids::BrokerId;

/// How a node is configured. A process keeps the mode with which it has started.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Mode {
    /// A broker with `zookeeper.connect` alone.
    #[default]
    ZooKeeper,
    /// A broker or a controller with `zookeeper.metadata.migration.enable=true`.
    Hybrid,
    /// A broker or a controller with `process.roles`, and without ZooKeeper.
    Kraft,
}

impl Mode {
    pub const fn name(self) -> &'static str {
        match self {
            Self::ZooKeeper => "zk",
            Self::Hybrid => "hybrid",
            Self::Kraft => "kraft",
        }
    }

    /// Returns the mode with this name.
    pub fn parse(name: &str) -> Option<Self> {
        [Self::ZooKeeper, Self::Hybrid, Self::Kraft]
            .into_iter()
            .find(|mode| mode.name() == name)
    }
}

impl fmt::Display for Mode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::ZooKeeper => "ZooKeeper mode",
            Self::Hybrid => "hybrid mode",
            Self::Kraft => "KRaft mode",
        })
    }
}

/// The epoch of the leader of the KRaft quorum.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct QuorumEpoch(pub u32);

/// A step of an operator. The steps need not follow Kafka's guide.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub enum Step {
    /// Starts the controllers. If they run already, the quorum gets a new leader.
    StartQuorum,
    /// Stops all controllers.
    StopQuorum,
    /// Stops all controllers, and replaces their metadata log by an empty one.
    FormatQuorum,
    /// Restarts the controllers without `zookeeper.metadata.migration.enable`.
    Finalize,
    /// Edits the properties file of a broker or of the controllers. Their next start reads it.
    Configure { node: BrokerId, mode: Mode },
    /// Edits that file, and restarts the node. A broker has a controlled shutdown.
    RestartAs { node: BrokerId, mode: Mode },
    /// Deletes `/controller` in ZooKeeper.
    DeleteController,
    /// Deletes `/migration` in ZooKeeper.
    DeleteMigration,
    /// Sets `/controller_epoch` in ZooKeeper.
    SetControllerEpoch(u32),
    /// Waits until the driver has written all committed metadata to ZooKeeper (`ZkWriteBehindLag` is 0).
    AwaitDualWrite,
    /// Waits until each partition has a leader, and all its replicas are in sync.
    AwaitIsr,
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::StartQuorum => f.write_str("start the quorum"),
            Self::StopQuorum => f.write_str("stop the quorum"),
            Self::FormatQuorum => f.write_str("format the quorum"),
            Self::Finalize => f.write_str("restart the quorum without the migration setting"),
            Self::Configure { node, mode } => write!(f, "configure node {node} for {mode}"),
            Self::RestartAs { node, mode } => write!(f, "restart node {node} in {mode}"),
            Self::DeleteController => f.write_str("delete /controller"),
            Self::DeleteMigration => f.write_str("delete /migration"),
            Self::SetControllerEpoch(epoch) => write!(f, "set /controller_epoch to {epoch}"),
            Self::AwaitDualWrite => f.write_str("confirm that ZooKeeper has all metadata"),
            Self::AwaitIsr => f.write_str("confirm that all replicas are in sync"),
        }
    }
}

/// A command that only a migrating cluster has.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum MigrationCommand {
    /// A step of a script or of the shell.
    Typed(Step),
    /// The next one of the steps that a search takes in their order.
    Planned(Step),
    /// Another controller becomes the leader of the quorum.
    FailOver,
}

impl MigrationCommand {
    /// Returns the step that has the effect of this command.
    pub fn step(self) -> Step {
        match self {
            Self::Typed(step) | Self::Planned(step) => step,
            Self::FailOver => Step::StartQuorum,
        }
    }
}

impl fmt::Display for MigrationCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Typed(step) | Self::Planned(step) => write!(f, "{step}"),
            Self::FailOver => f.write_str("the quorum elects another leader"),
        }
    }
}

/// The timers of a broker's registration with the quorum. They run beside those of its ZooKeeper session.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum MigrationTimer {
    /// The broker repeats its last request.
    Retry,
    /// The broker sends its next heartbeat.
    Heartbeat,
    /// With a clock: the broker no longer waits for the quorum to permit its shutdown.
    Shutdown,
}

impl fmt::Display for MigrationTimer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Retry => "ask the quorum again",
            Self::Heartbeat => "heartbeat to the quorum",
            Self::Shutdown => "controlled shutdown timed out",
        })
    }
}

/// The last section of Kafka's guide that an operator has completed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Phase {
    /// The quorum is formatted, but has never run.
    #[default]
    ZooKeeper,
    /// The quorum runs, and waits for the brokers.
    Provisioned,
    /// All brokers are in hybrid mode, and the KRaft controller is in charge.
    DualWrite,
    /// All brokers are in KRaft mode. The controller still writes to ZooKeeper.
    KraftBrokers,
    /// The controller no longer writes to ZooKeeper.
    Finalized,
    /// The cluster has returned from `DualWrite` to ZooKeeper, and the quorum is formatted anew.
    RolledBack,
}

impl Phase {
    /// Returns the steps that lead a cluster with ZooKeeper to this phase.
    pub fn steps(self, brokers: &[BrokerId]) -> Vec<Step> {
        let roll = |mode| brokers.iter().map(move |&node| Step::RestartAs { node, mode });
        let after = |earlier: Self| earlier.steps(brokers).into_iter();
        match self {
            Self::ZooKeeper => Vec::new(),
            Self::Provisioned => [Step::StartQuorum].into(),
            Self::DualWrite => after(Self::Provisioned).chain(roll(Mode::Hybrid)).collect(),
            Self::KraftBrokers => after(Self::DualWrite).chain(roll(Mode::Kraft)).collect(),
            Self::Finalized => after(Self::KraftBrokers).chain([Step::Finalize]).collect(),
            Self::RolledBack => after(Self::DualWrite)
                .chain([Step::FormatQuorum, Step::DeleteController, Step::DeleteMigration])
                .chain(roll(Mode::ZooKeeper))
                .collect(),
        }
    }
}
