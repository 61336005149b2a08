//! The events that processes log, and the bounded list that keeps them.

use std::collections::VecDeque;
use std::sync::Arc;

use models::metadata::{BrokerState, PartitionState};
use models::terms::TopicSettings;
use models::terms::disks::{DirectoryIndex, DiskEffect};
use models::terms::ids::{BrokerEpoch, BrokerId, Brokers, LeaderEpoch, Offset, Partition, PartitionEpoch, TopicIndex};

const CHUNK_ENTRIES: usize = 256;
const CHUNKS_MAX: usize = 200;

/// An event with the process that logs it.
#[derive(Clone, Debug)]
pub(crate) struct Entry {
    /// Milliseconds since 1970.
    pub(crate) time: i64,
    pub(crate) node: BrokerId,
    pub(crate) event: Event,
}

#[derive(Clone, Debug)]
pub(crate) enum Event {
    Broker(BrokerEvent),
    Replica(Partition, ReplicaEvent),
    Kraft(KraftEvent),
    /// An event of the controller with this epoch.
    ZooKeeper(u32, ZooKeeperEvent),
    /// An event of the ZooKeeper servers, about the node of the entry.
    Server(ServerEvent),
    /// An event of a group in this partition of `__consumer_offsets`.
    Group(Partition, String, GroupEvent),
}

#[derive(Clone, Debug)]
pub(crate) enum BrokerEvent {
    /// The process starts, and finds logs on its disk.
    Started {
        logs: usize,
        was_clean: bool,
    },
    Registered(BrokerEpoch),
    Serving,
    Stopping,
    Stopped,
    DirectoryFailed,
    /// The process goes on without this directory.
    DirectoryOffline(DirectoryIndex),
    /// The process halts because of the log of a partition.
    Halted,
}

#[derive(Clone, Debug)]
pub(crate) enum ReplicaEvent {
    Created,
    Loaded {
        start: Offset,
        end: Offset,
    },
    RoleTaken(Box<RoleChange>),
    /// New metadata has the same leader epoch. It has the high watermark of a leader.
    RoleKept(Box<PartitionState>, Option<Offset>),
    Shrinking(Box<Shrink>),
    IsrUpdated {
        isr: Brokers,
        version: PartitionEpoch,
        is_under_min_isr: bool,
    },
    Truncated {
        leader: Option<BrokerId>,
        to: Offset,
        high_watermark: Offset,
    },
    /// A request has deleted the records below this offset.
    Purged(Offset),
    /// A clean shutdown closes the log at this end offset.
    Closed(Offset),
    Deleted,
    /// The broker has changed the files. The offset is that of the first record which they have lost.
    Disk(DiskEffect, Option<Offset>),
}

/// A replica becomes leader or follower.
#[derive(Clone, Debug)]
pub(crate) struct RoleChange {
    pub(crate) state: PartitionState,
    pub(crate) end: Offset,
    pub(crate) high_watermark: Offset,
    /// `None` for the first role of a process.
    pub(crate) previous: Option<(Option<BrokerId>, LeaderEpoch)>,
}

/// A leader proposes a smaller ISR.
#[derive(Clone, Debug)]
pub(crate) struct Shrink {
    pub(crate) from: Brokers,
    pub(crate) to: Brokers,
    pub(crate) high_watermark: Offset,
    pub(crate) end: Offset,
    /// The removed replicas with their last known end offsets.
    pub(crate) lagging: Vec<(BrokerId, Option<Offset>)>,
}

#[derive(Clone, Debug)]
pub(crate) enum KraftEvent {
    Started,
    Stopped,
    /// A member of the quorum follows this leader, leads, or has no leader.
    Quorum {
        epoch: u32,
        leader: Option<BrokerId>,
    },
    Activated(u32),
    Renounced(u32),
    Registered {
        broker: BrokerId,
        epoch: BrokerEpoch,
        is_first: bool,
    },
    SessionExpired(BrokerId, BrokerEpoch),
    /// An unfenced broker without leaderships may shut down at once.
    Released(BrokerId),
    BrokerChanged(BrokerId, BrokerEpoch, BrokerState),
    TopicCreated(TopicIndex),
    TopicRemoved(TopicIndex),
    /// The settings before and after.
    Configured(TopicIndex, TopicSettings, TopicSettings),
    PartitionCreated(Partition, Box<PartitionState>),
    /// The states before and after.
    PartitionChanged(Partition, Box<[PartitionState; 2]>),
}

#[derive(Clone, Debug)]
pub(crate) enum ZooKeeperEvent {
    Elected,
    Resigned,
    BrokersChanged {
        added: Brokers,
        deleted: Brokers,
        live: Brokers,
    },
    PartitionCreated(Partition, Box<PartitionState>),
    /// The states before and after.
    PartitionChanged(Partition, Box<[PartitionState; 2]>),
}

#[derive(Clone, Debug)]
pub(crate) enum ServerEvent {
    Started,
    SessionExpired(BrokerEpoch),
}

#[derive(Clone, Debug)]
pub(crate) enum GroupEvent {
    /// A new coordinator has loaded this generation.
    Loaded(i32),
    Member {
        id: String,
        change: MemberChange,
        is_classic: bool,
    },
    /// A classic group begins to rebalance from this generation, maybe because of a member.
    Rebalancing(i32, Option<(String, MemberChange)>),
    /// A classic group has a new generation with this number of members.
    Stabilized(i32, usize),
    Assigned {
        generation: i32,
        leader: String,
        members: usize,
    },
    /// A group with the consumer protocol has a new epoch.
    Bumped(i32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MemberChange {
    Joined,
    Left,
    Expired,
}

/// The latest entries. Copies share their chunks, because a shell saves the cluster before each command.
#[derive(Clone, Debug, Default)]
pub(crate) struct Entries {
    chunks: VecDeque<Arc<Vec<Entry>>>,
    has_dropped: bool,
}

impl Entries {
    pub(crate) fn push(&mut self, entry: Entry) {
        match self.chunks.back_mut().filter(|last| last.len() < CHUNK_ENTRIES) {
            Some(last) => Arc::make_mut(last).push(entry),
            None => self.chunks.push_back(Arc::new(vec![entry])),
        }
        if self.chunks.len() > CHUNKS_MAX {
            self.chunks.pop_front();
            self.has_dropped = true;
        }
    }

    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = &Entry> {
        self.chunks.iter().flat_map(|chunk| chunk.iter())
    }

    /// Returns the time of the oldest entry, if earlier ones were dropped.
    pub(crate) fn kept_since(&self) -> Option<i64> {
        self.iter().next().filter(|_| self.has_dropped).map(|entry| entry.time)
    }
}
