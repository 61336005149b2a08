//! The state of a broker: its process and disk, its metadata, and the controller that it follows.

use alloc::boxed::Box;

use serde::{Deserialize, Serialize};
use sim_core::Timers;

use super::directories::LogDirectories;
use super::host::Host;
use crate::message::zk_control::Sender;
use crate::metadata::Cluster;
use crate::rules::Rules;
use crate::terms::ids::{BrokerEpoch, ControllerEpoch, Directory};
use crate::terms::{Disk, Timer};

/// The state of a broker's process and disk, without its logs.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Life {
    /// The lifecycle stage.
    pub stage: Stage,
    /// The current or last broker epoch.
    pub epoch: BrokerEpoch,
    /// `.kafka_cleanshutdown`: the broker epoch that ended with a clean shutdown. While a broker registers, its stage has the marker.
    pub clean_marker: Option<BrokerEpoch>,
    /// `directory.id`. Formatting the disk creates a new one.
    pub directory: Directory,
    /// The state of the disk.
    pub disk: Disk,
    /// Whether the last process halted because of a partition's log.
    pub gave_up: bool,
    /// Timers for registration and heartbeats.
    pub timers: Timers<Timer>,
    /// The installed release.
    pub host: Host,
    /// The log directories. `None` stands for one that works, with `directory` and `clean_marker`.
    pub directories: Option<Box<LogDirectories>>,
}

/// The lifecycle stage of a broker.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Stage {
    /// The process is down.
    #[default]
    Down,
    /// The broker is registering. Contains the previous broker epoch if it ended with a clean shutdown.
    Registering(Option<BrokerEpoch>),
    /// The broker has metadata, has loaded its logs, and requests to be unfenced.
    Loaded,
    /// The broker is unfenced.
    Serving,
    /// The broker is in controlled shutdown.
    Stopping,
    /// The broker is in controlled shutdown with ZooKeeper. Contains the number of remaining attempts.
    Leaving(u8),
}

impl Life {
    /// Whether the process is running.
    pub fn is_up(&self) -> bool {
        self.stage != Stage::Down
    }

    /// The log directories. The first call creates so many.
    pub(crate) fn directories_mut(&mut self, count: u8) -> &mut LogDirectories {
        let (first, marker) = (self.directory, self.clean_marker);
        self.directories
            .get_or_insert_with(|| Box::new(LogDirectories::new(count, first, marker)))
    }

    /// Whether the next process would end by itself, as the last one did.
    pub(crate) fn would_fail_again(&self) -> bool {
        self.host.would_fail_again() || self.directories.as_ref().is_some_and(|own| own.would_fail_again)
    }
}

/// The metadata that a broker has applied.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Image(pub Cluster);

/// Registration of a broker, and the newest controller epoch that it has seen. Requests from controllers are validated with them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct ControllerFence {
    /// Last registration that ZooKeeper has confirmed.
    pub epoch: BrokerEpoch,
    /// Highest controller epoch that the broker has seen (`ReplicaManager.controllerEpoch`).
    pub controller_epoch: ControllerEpoch,
}

impl ControllerFence {
    /// Whether the broker accepts requests of this sender. Kafka: `KafkaApis.isBrokerEpochStale`,
    /// `ReplicaManager.controllerEpoch`.
    pub(crate) fn accepts(&mut self, rules: Rules<'_>, sender: &Sender) -> bool {
        let stale_life = sender.broker_epoch.is_some_and(|epoch| epoch < self.epoch);
        let stale_controller = sender.epoch < self.controller_epoch && rules.control_controller_epoch().is_on();
        if (stale_life && rules.control_broker_epoch().is_on()) || stale_controller {
            return false;
        }
        self.controller_epoch = self.controller_epoch.max(sender.epoch);
        true
    }
}
