//! The facts about a cluster that its files and the output of its tools show. `None` means that no input shows one.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use models::levels::{Levels, Release};
use models::state::migration::MigrationState;
use models::terms::migration::Mode;
use sim_core::words::labelled_list;

/// Everything that the inputs of a plan show.
#[derive(Clone, Debug, Default)]
pub struct Evidence {
    pub(super) nodes: BTreeMap<u32, Member>,
    /// The release of the nodes that have none of their own.
    pub(super) usual_release: Option<Release>,
    /// The releases of the nodes that have described the features.
    pub(super) responding: BTreeSet<Release>,
    pub(super) levels: Option<Levels>,
    pub(super) quorum: Quorum,
    pub(super) znodes: Znodes,
    pub(super) migration_state: Option<MigrationState>,
    /// The partitions with a replica outside the ISR.
    pub(super) under_replicated: Vec<String>,
    pub(super) assumed: Vec<String>,
    /// Finalized features that Apache Kafka does not have.
    pub(super) foreign_features: BTreeSet<String>,
}

/// A node.
#[derive(Clone, Debug, Default)]
pub(super) struct Member {
    pub is_broker: bool,
    pub is_controller: bool,
    pub is_fenced: bool,
    pub has_replicas: bool,
    pub release: Option<Release>,
    /// An input that shows the mode also has all `settings` of the node.
    pub mode: Option<Mode>,
    pub settings: BTreeMap<String, String>,
    /// Whether the settings are from a file. A scenario has no listeners and addresses.
    pub has_file: bool,
}

/// The state of the KRaft quorum.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Quorum {
    pub leader: Option<u32>,
    /// The highest epoch in any input.
    pub epoch: Option<i64>,
    pub high_watermark: Option<i64>,
    /// Only a scenario shows that its quorum is down.
    pub is_stopped: bool,
}

/// The nodes in ZooKeeper that a migration depends on.
#[derive(Clone, Debug, Default)]
pub(super) struct Znodes {
    /// `/migration`.
    pub progress: Option<Progress>,
    /// Whether `/migration` has a position from a later epoch than that of its writer, and so from another quorum.
    pub is_inherited: bool,
    /// Whether a KRaft controller has `/controller`.
    pub is_claimed: Option<bool>,
    pub controller_epoch: Option<i64>,
    /// `/brokers/ids`.
    pub brokers: Option<BTreeSet<u32>>,
}

/// How much of the metadata log ZooKeeper has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Progress {
    /// `/migration` does not exist, or has no offset.
    NotCopied,
    /// The offset of the last record.
    Written(i64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Broker,
    Controller,
}

/// Some nodes of one role. No ids stand for all nodes of a role that the input does not name.
pub(super) struct Selection {
    pub role: Role,
    pub ids: Vec<u32>,
}

/// Writes `brokers 1 and 2`.
impl fmt::Display for Selection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let noun = match self.role {
            Role::Broker => "broker",
            Role::Controller => "controller",
        };
        if self.ids.is_empty() {
            write!(f, "the {noun}s")
        } else {
            f.write_str(&labelled_list(noun, &self.ids))
        }
    }
}

impl Member {
    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.settings.get(name).map(String::as_str)
    }
}

impl Evidence {
    /// Sets the release of the nodes whose files name none.
    pub fn set_usual_release(&mut self, release: Release) {
        self.usual_release = Some(release);
    }

    /// Sets the release of a node, whatever its file says. Returns false if no input has the node.
    pub fn set_release(&mut self, id: u32, release: Release) -> bool {
        self.nodes
            .get_mut(&id)
            .map(|node| node.release = Some(release))
            .is_some()
    }

    pub(super) fn node(&mut self, id: u32) -> &mut Member {
        self.nodes.entry(id).or_default()
    }

    pub(super) fn members(&self, role: Role) -> impl Iterator<Item = (u32, &Member)> {
        let has_role = move |(_, node): &(u32, &Member)| match role {
            Role::Broker => node.is_broker,
            Role::Controller => node.is_controller,
        };
        self.nodes.iter().map(|(id, node)| (*id, node)).filter(has_role)
    }

    /// Returns the nodes that fit. The active controller is the last one, so that a rolling restart has one failover.
    pub(super) fn named(&self, role: Role, fits: impl Fn(&Member) -> bool) -> Selection {
        let mut ids: Vec<u32> = self
            .members(role)
            .filter(|(_, node)| fits(node))
            .map(|(id, _)| id)
            .collect();
        ids.sort_by_key(|id| Some(*id) == self.quorum.leader);
        Selection { role, ids }
    }

    /// Like [`Self::named`], but `None` if no node fits. The list is empty if no node has the role and an unnamed one fits.
    pub(super) fn select(&self, role: Role, fits: impl Fn(&Member) -> bool) -> Option<Selection> {
        let selection = self.named(role, &fits);
        let fits_unnamed = self.members(role).next().is_none() && fits(&Member::default());
        (fits_unnamed || !selection.ids.is_empty()).then_some(selection)
    }

    pub(super) fn in_mode(&self, role: Role, mode: Mode) -> Option<Selection> {
        self.select(role, |node| node.mode == Some(mode))
    }

    pub(super) fn not_in_mode(&self, role: Role, mode: Mode) -> Option<Selection> {
        self.select(role, |node| node.mode != Some(mode))
    }

    pub(super) fn release(&self, node: &Member) -> Option<Release> {
        node.release.or(self.usual_release)
    }

    /// Returns all releases that some node runs.
    pub(super) fn releases(&self) -> BTreeSet<Release> {
        let named = self.nodes.values().filter_map(|node| self.release(node));
        let unnamed = self
            .usual_release
            .filter(|_| self.members(Role::Broker).next().is_none());
        named.chain(unnamed).chain(self.responding.iter().copied()).collect()
    }

    /// Returns the values that the nodes of a role have for a setting.
    pub(super) fn values<'e>(&'e self, role: Role, name: &str, default: &'e str) -> BTreeSet<&'e str> {
        self.members(role)
            .filter_map(|(_, node)| node.get(name).or(node.mode.map(|_| default)))
            .collect()
    }
}
