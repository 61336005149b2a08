//! A run as plain data over time, for a page that draws any of its moments. Recording changes nothing in the run.

mod record;
mod track;

use std::collections::BTreeMap;

use checker::losses::{LostCopy, Reason};
use serde::Serialize;
use sim_explain::stream::availability::Stall;

pub(crate) use record::{Recorder, record_name};
pub use track::Track;

/// Number of records at the end of a log that a timeline has, and of the lost records of a partition.
const RECORDS_MAX: usize = 10;

/// Number of partitions whose logs a timeline has.
const LOGS_MAX: usize = 200;

/// The states of a cluster. Times are virtual milliseconds since its start. Topics of coordinators are left out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Timeline {
    /// The first moment.
    pub begin: u64,
    /// The last moment.
    pub end: u64,
    /// The brokers, and the separate controllers of a quorum, by id.
    pub nodes: BTreeMap<u32, Track<NodeState>>,
    /// The links that drop packets in at least one direction.
    pub cuts: Track<Vec<Link>>,
    pub has_zookeeper: bool,
    /// Whether the controller quorum, or the ZooKeeper ensemble, has a majority.
    pub has_majority: Track<bool>,
    /// The partitions, in the order of their creation.
    pub partitions: Vec<PartitionFilm>,
    /// The acknowledged records that are gone.
    pub losses: Track<Vec<Gone>>,
    /// The consumer groups.
    pub groups: Track<Vec<Group>>,
    /// The transactions whose coordinators work.
    pub transactions: Track<Vec<Transaction>>,
}

/// The ids of two nodes. `None` is a control plane without nodes: a single controller, or ZooKeeper.
pub type Link = (u32, Option<u32>);

/// The state of a broker or a controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NodeState {
    pub process: Process,
    /// False for a separate controller.
    pub is_broker: bool,
    /// Whether the controller counts it as live.
    pub is_live: bool,
    /// Whether its disk stalls.
    pub is_stalled: bool,
}

/// The state of a process, or the way in which it has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Process {
    /// It serves.
    Up,
    /// It runs, and does not serve yet.
    Starting,
    /// It shuts down.
    Stopping,
    /// It is suspended.
    Paused,
    /// It has shut down cleanly.
    Stopped,
    /// It was killed.
    Killed,
    /// Its host has lost power.
    PoweredOff,
    /// It is down, and its disk is empty.
    Wiped,
    /// It is down for another reason.
    Down,
}

impl Process {
    /// Returns true if the process has ended.
    pub fn has_ended(self) -> bool {
        !matches!(self, Self::Up | Self::Starting | Self::Stopping | Self::Paused)
    }
}

/// A partition over time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct PartitionFilm {
    /// Such as `orders-0`.
    pub name: String,
    /// `None` while the partition does not exist.
    pub state: Track<Option<PartitionState>>,
    /// The log of each replica, by broker.
    pub logs: BTreeMap<u32, Track<LogEnd>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PartitionState {
    /// The leader, if it works.
    pub leader: Option<u32>,
    /// The leader in the metadata. It may be down.
    pub elected: Option<u32>,
    /// The kind of the latest election.
    pub election: Election,
    pub replicas: Vec<u32>,
    /// The in-sync replicas.
    pub isr: Vec<u32>,
    /// The eligible leader replicas.
    pub elr: Vec<u32>,
    /// `min.insync.replicas`
    pub min_isr: usize,
    /// Whether it accepts writes with `acks=all`.
    pub is_writable: bool,
    /// The member of the ISR that such writes wait for, if it cannot fetch.
    pub stall: Option<Stall>,
}

/// The kind of an election.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Election {
    /// Of an in-sync or eligible replica.
    #[default]
    Clean,
    /// Of the last known leader.
    LastKnown,
    /// Of any replica.
    Unclean,
}

/// The last records of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LogEnd {
    /// The log start offset.
    pub start: u32,
    /// The high watermark.
    pub committed: u32,
    /// Offsets and shortened values. The marker of a transaction is `COMMIT` or `ABORT`.
    pub records: Vec<(u32, String)>,
}

/// Acknowledged records of a partition that are gone for one reason.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Gone {
    pub partition: String,
    /// The number of records.
    pub count: usize,
    /// Whether the settings promised to keep them.
    pub is_promised: bool,
    /// Offsets and shortened values of the last ones.
    pub records: Vec<(u32, String)>,
    #[serde(skip)]
    pub reason: Option<Reason>,
    /// The fate of each copy of the last one.
    #[serde(skip)]
    pub copies: Vec<LostCopy>,
}

/// A consumer group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Group {
    /// `group.id`
    pub name: String,
    /// Such as `Stable`.
    pub state: String,
    /// The `client.id` of each member.
    pub members: Vec<String>,
    /// Each partition with its committed offset and its lag, if they are known.
    pub partitions: Vec<(String, Option<i64>, Option<i64>)>,
}

/// A `transactional.id`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Transaction {
    pub id: String,
    /// Such as `Ongoing`.
    pub state: &'static str,
    /// The broker that coordinates it.
    pub coordinator: u32,
}

impl Timeline {
    /// Drops the moments before a time.
    pub fn forget_before(&mut self, time: u64) {
        self.begin = self.begin.max(time);
        self.nodes.values_mut().for_each(|node| node.forget_before(time));
        for partition in &mut self.partitions {
            partition.state.forget_before(time);
            partition.logs.values_mut().for_each(|log| log.forget_before(time));
        }
        self.cuts.forget_before(time);
        self.has_majority.forget_before(time);
        self.losses.forget_before(time);
        self.groups.forget_before(time);
        self.transactions.forget_before(time);
    }
}

/// Returns the beginning of a long value.
pub fn shortened(value: &str) -> String {
    const LETTERS_MAX: usize = 16;
    match value.char_indices().nth(LETTERS_MAX) {
        Some((end, _)) => format!("{}…", &value[..end]),
        None => value.to_owned(),
    }
}
