//! The releases and the feature levels with which a run begins, and the rules of each release that a node can get.

use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::levels::gates::{ByGates, by_gates, open_gates};
use crate::levels::{Feature, Levels, Release};
use crate::rules::{Features, Switch, preset};
use crate::terms::ids::{BrokerId, ControllerId, TopicIndex};

/// The start of an upgrade. The state of a run holds only the differences from it.
#[derive(Clone, Debug)]
pub struct Releases {
    /// The release of the controllers, and of each broker that `brokers` lacks.
    pub release: Release,
    pub brokers: BTreeMap<BrokerId, Release>,
    /// The finalized levels.
    pub levels: Levels,
    /// The id of a controller without a quorum.
    pub single_controller: ControllerId,
    /// `controller.quorum.auto.join.enable`
    pub auto_join: Switch,
    /// `follower.fetch.last.tiered.offset.enable`
    pub last_tiered_offset: Switch,
    /// `min.insync.replicas` in the files of the controllers.
    pub controller_min_isr: u8,
    /// The topics that have another value from the files of the brokers, each with that value.
    pub inherited_min_isr: Vec<(TopicIndex, u8)>,
    /// By the place of the release in [`Release::ALL`].
    rules: Arc<[ByGates]>,
}

impl Releases {
    /// Returns a new cluster of one release. `program` returns the switches of each release.
    pub fn new(release: Release, mut program: impl FnMut(Release) -> Features) -> Self {
        let rules = Release::ALL.into_iter().map(|release| {
            let mut features = program(release);
            // A preset says whether a new cluster has ELR. Here the level decides that.
            if release.range(Feature::Elr).is_some() {
                features.elr = Switch::On;
            }
            by_gates(features)
        });
        Self {
            release,
            brokers: BTreeMap::new(),
            levels: release.default_levels(),
            single_controller: ControllerId::default(),
            auto_join: Switch::Off,
            last_tiered_offset: Switch::Off,
            controller_min_isr: 1,
            inherited_min_isr: Vec::new(),
            rules: rules.collect(),
        }
    }

    /// Returns the first release of a broker.
    pub fn of_broker(&self, id: BrokerId) -> Release {
        self.brokers.get(&id).copied().unwrap_or(self.release)
    }

    /// Returns the rules of a node of this release that has applied these levels.
    pub fn rules(&self, release: Release, levels: &Levels) -> &Features {
        let at = Release::ALL.iter().rposition(|known| *known <= release);
        &self.rules[at.unwrap_or(0)][open_gates(levels)]
    }
}

/// A new cluster of the newest release.
impl Default for Releases {
    fn default() -> Self {
        Self::new(Release::NEWEST, |release| {
            preset(&release.preset()).expect("each release has a preset").features
        })
    }
}
