//! Decides whether feature levels may change. Kafka: `FeatureControlManager.updateFeatures`.

use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use super::feature::{Feature, Levels, Range};
use super::metadata_version;
use super::release::Release;
use crate::terms::ids::{BrokerId, ControllerId};

/// The first release whose leader can turn listed voters into voters that can change.
const UPGRADES_KRAFT_VERSION: Release = Release::new(4, 1);

/// The direction that an operator allows. Kafka: `FeatureUpdate.UpgradeType`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum UpdateKind {
    Upgrade,
    Downgrade,
    /// `downgrade --unsafe`. It allows nothing more, because no release implements it (KAFKA-13896).
    UnsafeDowngrade,
}

/// The nodes that have to support a new level.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Members {
    /// The controller that decides, whose own release is always checked.
    pub active: (ControllerId, Release),
    /// All registered brokers, also those that are fenced or gone for good.
    pub brokers: Vec<(BrokerId, Release)>,
    /// All registered controllers, also those that no longer vote.
    pub controllers: Vec<(ControllerId, Release)>,
    /// The controllers in `controller.quorum.voters`.
    pub listed_voters: Vec<ControllerId>,
}

/// A node in a refusal.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Member {
    ActiveController(ControllerId),
    Broker(BrokerId),
    Controller(ControllerId),
}

/// Why a level cannot change.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reason {
    /// The level is outside the range of this node.
    Unsupported(Member, Range),
    /// This listed voter has no registration.
    NotRegistered(ControllerId),
    /// An upgrade names a lower level.
    NotAnUpgrade,
    /// A downgrade names a higher level.
    NotADowngrade,
    /// A metadata version between the new level and this current one has changed the records.
    RecordsChanged(u16, UpdateKind),
    /// `kraft.version` never falls.
    Permanent,
    /// The level needs at least this metadata version.
    NeedsMetadataVersion(u16),
    /// A voter has not sent its range and its directory id to the leader.
    VoterUnknown,
}

/// A refused update. It is displayed as the message of Kafka 4.3.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Refusal {
    pub feature: Feature,
    pub level: u16,
    pub reason: Reason,
}

/// Returns the updates that `kafka-features --release-version` requests for a metadata version.
pub fn updates_of_release(metadata_version: u16, kind: UpdateKind) -> Vec<(Feature, u16)> {
    let all = Feature::ALL
        .into_iter()
        .map(|feature| (feature, feature.default_level(metadata_version)));
    all.filter(|(_, level)| *level > 0 || kind != UpdateKind::Upgrade)
        .collect()
}

/// Returns the levels after these updates.
///
/// # Errors
/// The first update that the controller refuses. No level changes then.
pub fn check_update(
    levels: &Levels,
    members: &Members,
    updates: &[(Feature, u16)],
    kind: UpdateKind,
) -> Result<Levels, Refusal> {
    let proposed = updates
        .iter()
        .fold(*levels, |all, (feature, level)| all.with(*feature, *level));
    for &(feature, level) in updates {
        let refusal = |reason| Refusal { feature, level, reason };
        members.check_support(levels, feature, level).map_err(refusal)?;
        check_direction(feature, levels.get(feature), level, kind).map_err(refusal)?;
        let required = feature.required_metadata_version(level);
        if proposed.get(Feature::Metadata) < required {
            return Err(refusal(Reason::NeedsMetadataVersion(required)));
        }
    }
    // Earlier controllers accept the update, but their quorum does not act on it.
    if members.active.1 < UPGRADES_KRAFT_VERSION {
        return Ok(proposed.with(Feature::Kraft, levels.get(Feature::Kraft)));
    }
    let level = proposed.get(Feature::Kraft);
    let has_old_voter = members
        .controllers
        .iter()
        .any(|(id, release)| *id != members.active.0 && *release < UPGRADES_KRAFT_VERSION);
    if level > levels.get(Feature::Kraft) && has_old_voter {
        return Err(Refusal {
            feature: Feature::Kraft,
            level,
            reason: Reason::VoterUnknown,
        });
    }
    Ok(proposed)
}

fn check_direction(feature: Feature, current: u16, level: u16, kind: UpdateKind) -> Result<(), Reason> {
    if level < current && kind == UpdateKind::Upgrade {
        Err(Reason::NotAnUpgrade)
    } else if level > current && kind != UpdateKind::Upgrade {
        Err(Reason::NotADowngrade)
    } else if feature == Feature::Metadata && level < metadata_version::lowest_reachable(current) {
        Err(Reason::RecordsChanged(current, kind))
    } else if feature == Feature::Kraft && level < current {
        Err(Reason::Permanent)
    } else {
        Ok(())
    }
}

impl Members {
    /// Kafka: `FeatureControlManager.reasonNotSupported`.
    fn check_support(&self, levels: &Levels, feature: Feature, level: u16) -> Result<(), Reason> {
        let check = |member, release: Release| {
            let range = release.range(feature).unwrap_or_default();
            range
                .contains(level)
                .then_some(())
                .ok_or(Reason::Unsupported(member, range))
        };
        let (active, release) = self.active;
        check(Member::ActiveController(active), release)?;
        for (id, release) in &self.brokers {
            check(Member::Broker(*id), *release)?;
        }
        // Without registrations, the active controller cannot check the releases of the others.
        if levels.get(Feature::Metadata) < metadata_version::CONTROLLER_REGISTRATION {
            return Ok(());
        }
        for (id, release) in self.controllers.iter().filter(|(id, _)| *id != active) {
            check(Member::Controller(*id), *release)?;
        }
        let is_missing = |id: &&ControllerId| **id != active && self.controllers.iter().all(|(known, _)| known != *id);
        self.listed_voters
            .iter()
            .find(is_missing)
            .map_or(Ok(()), |id| Err(Reason::NotRegistered(*id)))
    }
}

impl fmt::Display for Member {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ActiveController(id) => write!(f, "Local controller {id}"),
            Self::Broker(id) => write!(f, "Broker {id}"),
            Self::Controller(id) => write!(f, "Controller {id}"),
        }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { feature, level, reason } = *self;
        match reason {
            Reason::RecordsChanged(current, _) => {
                write!(f, "Unsupported {feature} downgrade from {current} to {level}. ")?
            }
            Reason::VoterUnknown => write!(f, "Invalid upgrade of {feature} to KRAFT_VERSION_{level} ")?,
            _ => write!(f, "Invalid update version {level} for feature {feature}. ")?,
        }
        match reason {
            Reason::Unsupported(member, Range { max: 0, .. }) => write!(f, "{member} does not support this feature."),
            Reason::Unsupported(member, range) => write!(f, "{member} only supports versions {range}"),
            Reason::NotRegistered(id) => write!(
                f,
                "controller {id} has not registered, and may not support this feature"
            ),
            Reason::NotAnUpgrade => f.write_str(
                "Can't downgrade the version of this feature without setting the upgrade type to either safe or \
                 unsafe downgrade.",
            ),
            Reason::NotADowngrade => f.write_str("Can't downgrade to a newer version."),
            Reason::RecordsChanged(_, UpdateKind::UnsafeDowngrade) => {
                f.write_str("Unsafe metadata downgrade is not supported in this version.")
            }
            Reason::RecordsChanged(..) => {
                f.write_str("Refusing to perform the requested downgrade because it might delete metadata information.")
            }
            Reason::Permanent => f.write_str("Can't downgrade the version of this feature."),
            Reason::NeedsMetadataVersion(required) => write!(
                f,
                "{feature} could not be set to {level} because it depends on metadata.version level {required}"
            ),
            Reason::VoterUnknown => f.write_str("because not all of the voters support it"),
        }
    }
}

impl core::error::Error for Refusal {}
