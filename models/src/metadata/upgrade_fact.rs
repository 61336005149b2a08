//! The changes of the metadata during an upgrade that properties judge.

use core::fmt;

use serde::{Deserialize, Serialize};

use super::versions::UpgradeRecord;
use crate::terms::ids::{BrokerId, ControllerId, TopicIndex};

/// An event of an upgrade.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum UpgradeFact {
    /// The controller wrote a record.
    Wrote(UpgradeRecord),
    /// The controller has replaced the registration of a running broker.
    Amended {
        broker: BrokerId,
        is_newly_fenced: bool,
        has_new_epoch: bool,
    },
    /// A change of levels has changed `min.insync.replicas` of a topic.
    MinIsrChanged { topic: TopicIndex, from: u8, to: u8 },
    /// A controller has added itself to the voters. It `was_removed` if it was a voter with the same disk before.
    Joined {
        controller: ControllerId,
        was_removed: bool,
    },
}

impl fmt::Display for UpgradeFact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Wrote(record) => write!(f, "{record}"),
            Self::Amended { broker, .. } => write!(f, "broker {broker} has registered again"),
            Self::MinIsrChanged { topic, from, to } => write!(f, "{topic} min.insync.replicas {from} -> {to}"),
            Self::Joined { controller, .. } => write!(f, "controller {controller} has added itself to the voters"),
        }
    }
}
