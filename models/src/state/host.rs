//! The program that an operator has installed on the host of a node.

use serde::{Deserialize, Serialize};

use crate::levels::Release;
use crate::terms::ids::BrokerEpoch;

/// The program of a node, and its effects that outlast a process. A run without upgrades keeps the default.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Host {
    /// The release of the next process, unless it is the one with which the run began.
    pub installed: Option<Release>,
    /// The same for the current or last process.
    pub running: Option<Release>,
    /// Whether that process ends, or has ended, because it does not support a finalized level.
    pub is_unsupported: bool,
    /// Of a controller: the flag with which its disk was last formatted.
    pub format: Format,
    /// Of a controller: whether it has seen a record of an upgrade. Until then it need not search its log for one.
    pub(crate) has_seen_upgrade: bool,
    /// Of a broker: the epoch that the controller may give it for a second registration of the same process.
    pub(crate) reserved_epoch: Option<BrokerEpoch>,
    /// Of a broker: whether it waits for that registration.
    pub(crate) is_amending: bool,
}

/// The voters that the disk of a controller names after `kafka-storage format`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Format {
    /// Those of the configuration.
    #[default]
    AsConfigured,
    /// `--no-initial-controllers`, in a cluster that began with listed voters.
    Observer,
    /// `--standalone`: only the node itself.
    Standalone,
}

impl Host {
    /// Begins a process with the installed release.
    pub(crate) fn start(&mut self) {
        *self = Self {
            installed: self.installed,
            running: self.installed,
            format: self.format,
            ..Self::default()
        };
    }

    /// Returns true if the next process would end as the last one did.
    pub(crate) fn would_fail_again(&self) -> bool {
        self.is_unsupported && self.installed == self.running
    }
}
