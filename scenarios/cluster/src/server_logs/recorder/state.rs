//! The state that the logs have described last, with which the recorder compares the world.

use std::collections::BTreeMap;

use models::coordinator::group::Phase;
use models::metadata::Cluster;
use models::state::broker::Stage;
use models::terms::disks::DirectoryIndex;
use models::terms::ids::{BrokerId, Brokers, LeaderEpoch, Partition};

use crate::server_logs::event::{Entries, Entry, Event};

/// Follows a run, and keeps the events that its processes log.
#[derive(Clone, Debug, Default)]
pub struct Recorder {
    pub(crate) entries: Entries,
    /// The time of the current step, in milliseconds since 1970.
    pub(super) time: i64,
    pub(super) brokers: BTreeMap<BrokerId, Broker>,
    pub(super) members: BTreeMap<BrokerId, Member>,
    /// The committed metadata.
    pub(super) metadata: Cluster,
    /// The last active controller. With ZooKeeper, the current one.
    pub(super) controller: Option<BrokerId>,
    pub(super) groups: BTreeMap<(BrokerId, Partition), BTreeMap<String, Group>>,
    /// Whether the next input of a coordinator is the request of a member.
    pub(super) is_request: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Broker {
    pub(super) stage: Stage,
    /// Whether its last process has ended with a clean shutdown.
    pub(super) was_clean: bool,
    pub(super) image: Cluster,
    /// The log directories whose failure its process has logged.
    pub(super) offline: Vec<DirectoryIndex>,
    /// The logs on its disk, with their roles in the running process.
    pub(super) replicas: BTreeMap<Partition, Option<Role>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Role {
    pub(super) leader: Option<BrokerId>,
    pub(super) epoch: LeaderEpoch,
    /// The ISR of a leader that waits for the response to a proposal.
    pub(super) proposed_from: Option<Brokers>,
}

/// A controller in the quorum.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Member {
    pub(super) is_up: bool,
    pub(super) leader: Option<BrokerId>,
    pub(super) epoch: u32,
    /// The epoch in which it is the active controller.
    pub(super) active: Option<u32>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Group {
    pub(super) phase: Phase,
    pub(super) generation: i32,
    /// The ids of the members, in order.
    pub(super) members: Vec<String>,
}

impl Recorder {
    pub(super) fn log(&mut self, node: BrokerId, event: Event) {
        let time = self.time;
        self.entries.push(Entry { time, node, event });
    }

    pub(super) fn broker(&mut self, id: BrokerId) -> &mut Broker {
        self.brokers.entry(id).or_default()
    }
}
