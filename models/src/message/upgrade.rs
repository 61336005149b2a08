//! Commands and messages of upgrades.

use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use super::raft::VoterKey;
use crate::levels::{Feature, Release, UpdateKind};
use crate::terms::ids::{BrokerEpoch, BrokerId, ControllerId, Directory, Node, TopicIndex};
use crate::terms::{Code, Lane};

/// A command of an operator during an upgrade.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum UpgradeCommand {
    /// Installs a release on a node, and shuts its process down. The next start runs this release.
    RestartAs(Node, Release),
    /// `kafka-features upgrade`, `downgrade` or `disable`.
    UpdateFeatures(UpdateFeatures),
    /// `kafka-cluster unregister`
    UnregisterBroker(BrokerId),
    /// `kafka-cluster unregister-controller`
    UnregisterController(ControllerId),
    /// Ends a controller, and formats a new disk for it with `kafka-storage format --standalone`.
    FormatStandalone(ControllerId),
}

/// `UpdateFeaturesRequest`
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct UpdateFeatures {
    pub updates: Vec<(Feature, u16)>,
    pub kind: UpdateKind,
    /// The topics that have their `min.insync.replicas` from the files of the brokers, each with that value. The metadata
    /// of the model has only effective values, so the controller cannot derive this.
    pub inherited_min_isr: Vec<(TopicIndex, u8)>,
}

impl UpdateFeatures {
    /// Returns true if the request names a level of this feature above 0.
    pub fn enables(&self, feature: Feature) -> bool {
        self.updates
            .iter()
            .any(|(named, level)| *named == feature && *level > 0)
    }
}

impl UpgradeCommand {
    /// Returns true if the command acts on the host of a node. The others are requests to the active controller.
    pub(crate) fn is_for_host(&self) -> bool {
        matches!(self, Self::RestartAs(..) | Self::FormatStandalone(_))
    }
}

/// `BrokerRegistrationRequest`. The release stands for the supported ranges.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct RegisterBroker {
    pub epoch: BrokerEpoch,
    /// The broker epoch that ended with a clean shutdown.
    pub previous: Option<BrokerEpoch>,
    pub directory: Directory,
    pub release: Release,
}

/// A message that only clusters in an upgrade send.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum UpgradeMsg {
    /// A broker registers with another release than its first one.
    Register(RegisterBroker),
    /// The same process registers again, to name its directories.
    Amend(BrokerEpoch),
    /// The broker does not support the finalized level of this feature.
    Unsupported(Feature),
    /// `ControllerRegistrationRequest`
    RegisterController(ControllerId, Release),
    /// `RemoveRaftVoterRequest` of a controller with auto-join, for the voter with its earlier disk.
    RemoveVoter(VoterKey),
    /// `AddRaftVoterRequest` of a controller with auto-join, for itself.
    AddVoter(VoterKey),
}

impl UpgradeMsg {
    pub(crate) fn lane(self) -> Lane {
        match self {
            Self::Register(_) | Self::Amend(_) | Self::Unsupported(_) => Lane::Control,
            Self::RegisterController(..) | Self::RemoveVoter(_) | Self::AddVoter(_) => Lane::Ask,
        }
    }

    pub fn is_request(self) -> bool {
        !matches!(self, Self::Unsupported(_))
    }

    /// Returns Kafka's name of the API.
    pub fn api(self) -> &'static str {
        match self {
            Self::Register(_) | Self::Amend(_) | Self::Unsupported(_) => "BrokerRegistration",
            Self::RegisterController(..) => "ControllerRegistration",
            Self::RemoveVoter(_) => "RemoveRaftVoter",
            Self::AddVoter(_) => "AddRaftVoter",
        }
    }
}

impl fmt::Display for UpgradeCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::RestartAs(node, release) => write!(f, "restart {node} with release {release}"),
            Self::UpdateFeatures(UpdateFeatures { updates, kind, .. }) => {
                f.write_str(if *kind == UpdateKind::Upgrade {
                    "upgrade to"
                } else {
                    "downgrade to"
                })?;
                updates
                    .iter()
                    .try_for_each(|(feature, level)| write!(f, " {feature}={}", feature.level_name(*level)))
            }
            Self::UnregisterBroker(id) => write!(f, "unregister broker {id}"),
            Self::UnregisterController(id) => write!(f, "unregister controller {id}"),
            Self::FormatStandalone(id) => write!(f, "format controller {id} with --standalone"),
        }
    }
}

impl fmt::Display for UpgradeMsg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Register(request) => write!(f, "Register {} with release {}", request.epoch, request.release),
            Self::Amend(epoch) => write!(f, "Register {epoch} again, with directories"),
            Self::Unsupported(feature) => write!(f, "{} of {feature}", Code::UnsupportedVersion),
            Self::RegisterController(_, release) => write!(f, "{} with release {release}", self.api()),
            Self::RemoveVoter(key) | Self::AddVoter(key) => write!(f, "{} on {}", self.api(), key.directory),
        }
    }
}
