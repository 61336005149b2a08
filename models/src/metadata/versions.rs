//! The part of the metadata that upgrades change: finalized levels, and the releases in registrations.

use alloc::collections::{BTreeMap, BTreeSet};
use core::fmt;

use serde::{Deserialize, Serialize};

use crate::levels::{Feature, Release};
use crate::terms::ids::{BrokerEpoch, BrokerId, ControllerId, Directory};

/// The differences from the releases and levels with which the run began.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Versions {
    pub levels: BTreeMap<Feature, u16>,
    /// The release in the last registration of a broker. It stands for the supported ranges.
    pub brokers: BTreeMap<BrokerId, Release>,
    /// The same for controllers. `None` after an operator has removed the registration.
    pub controllers: BTreeMap<ControllerId, Option<Release>>,
    /// The release of the last active controller.
    pub active: Option<Release>,
    /// In a cluster that began below 3.7-IV2: the brokers whose registration has directories.
    pub with_directories: BTreeSet<BrokerId>,
    /// The registrations that an operator has removed, until their brokers register again.
    pub unregistered: BTreeMap<BrokerId, (BrokerEpoch, Directory)>,
}

/// A metadata record that changes [`Versions`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum UpgradeRecord {
    /// `FeatureLevelRecord`
    Level(Feature, u16),
    /// The ranges in a `RegisterBrokerRecord`.
    BrokerRelease(BrokerId, Release),
    /// The directories in a `RegisterBrokerRecord`.
    Directories(BrokerId),
    /// `UnregisterBrokerRecord`
    UnregisterBroker(BrokerId, BrokerEpoch, Directory),
    /// `RegisterControllerRecord`, or its removal.
    Controller(ControllerId, Option<Release>),
    /// A controller of another release than the last one is active.
    ///
    /// Differs from Kafka: the metadata log has an extra record when a controller of another release becomes active. It
    /// says by which release's rules the controller decides.
    Activation(Release),
}

impl Versions {
    pub(super) fn apply(&mut self, record: UpgradeRecord) {
        match record {
            UpgradeRecord::Level(feature, level) => {
                self.levels.insert(feature, level);
            }
            UpgradeRecord::BrokerRelease(id, release) => {
                self.brokers.insert(id, release);
            }
            UpgradeRecord::Directories(id) => {
                self.with_directories.insert(id);
            }
            UpgradeRecord::UnregisterBroker(id, epoch, directory) => {
                self.unregistered.insert(id, (epoch, directory));
            }
            UpgradeRecord::Controller(id, release) => {
                self.controllers.insert(id, release);
            }
            UpgradeRecord::Activation(release) => self.active = Some(release),
        }
    }
}

impl fmt::Display for UpgradeRecord {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Level(feature, level) => write!(f, "{feature}={}", feature.level_name(*level)),
            Self::BrokerRelease(id, release) => write!(f, "broker {id} has release {release}"),
            Self::Directories(id) => write!(f, "broker {id} has registered its directories"),
            Self::UnregisterBroker(id, ..) => write!(f, "broker {id} is unregistered"),
            Self::Controller(id, Some(release)) => write!(f, "controller {id} has release {release}"),
            Self::Controller(id, None) => write!(f, "controller {id} is unregistered"),
            Self::Activation(release) => write!(f, "the active controller has release {release}"),
        }
    }
}
