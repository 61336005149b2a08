//! The content of a log line, and the process that has written it.

use std::sync::LazyLock;

use aho_corasick::AhoCorasick;
use models::metadata::PartitionChange;
use models::terms::ids::{BrokerId, Brokers};
use sim_tools::ids::TopicId;

use super::words::broker;
use crate::evidence::{Phase, ProcessEvent, ReplicaEvent, Trim};
use crate::record::{Epochs, Record};

/// The content of a log line.
#[derive(Debug)]
pub(super) enum LogEvent<'l> {
    /// The line has only the id of its process.
    Identity,
    /// An observation of the replica of a partition.
    Replica(&'l str, ReplicaEvent),
    /// The topic id of a partition that the broker starts to host.
    Topic(&'l str, TopicId),
    /// The state of a partition, in whole or in part.
    State(PartitionName<'l>, Epochs, Box<PartitionChange>),
    /// The leader of the partition has this ISR at this partition epoch. The line has no leader epoch.
    IsrUpdated(&'l str, Brokers, u32),
    /// The next leader epoch of the partition starts with an unclean election.
    Recovering(&'l str),
    Life(ProcessEvent),
    /// The broker epoch with which this process has registered.
    Registered(i64),
    /// A record that a controller replays, with the broker epoch that it names.
    Replayed(Record, i64),
    /// The controller fences this broker because its session has timed out.
    Expired(BrokerId),
    /// The controller allows this broker to shut down.
    Released(BrokerId),
    ControllerStarts,
    Release(&'l str),
    Cluster(&'l str),
    /// The time in UTC at which the line was written.
    Now(i64),
    /// A line in the list of settings that a process logs at its start, and after each dynamic change.
    Setting(LoggedSetting),
    Phase(Phase),
    /// The message of an error.
    Error(&'l str),
    /// An exception with its message, in a stack trace.
    Exception(&'l str),
    /// The process gives up. The value is true if the line says that this ends its start.
    Fatal(bool),
    /// The process has a new state in the quorum, with this leader and these voters.
    Quorum(Option<BrokerId>, Option<Brokers>),
    /// A heartbeat has reached no controller.
    WithoutController,
    /// This process accepts no connection.
    Refused(BrokerId),
    /// The active controller has found the metadata log empty.
    EmptyMetadata,
    ZooKeeper,
    /// The controller with ZooKeeper begins to delete these topics (true), or finds them created. Commas separate them.
    Deleting(&'l str, bool),
    /// The start offset of a partition rises.
    Trimmed(&'l str, u64, Trim),
    /// The broker puts aside the log of a partition, with its topic id and its end offset.
    Stray(&'l str, Option<TopicId>, u64),
}

#[derive(Clone, Copy, Debug)]
pub(super) enum LoggedSetting {
    /// The first line of the list, which alone has a time.
    Heading,
    NodeId(BrokerId),
    IsController(bool),
    MinIsr(usize),
    Unclean(bool),
}

/// The name of a partition in a line.
#[derive(Debug)]
pub(super) enum PartitionName<'l> {
    Named(&'l str, Option<TopicId>),
    Id(TopicId, u32),
}

/// The parts of a line.
#[derive(Clone, Copy)]
pub(super) struct Line<'l> {
    pub whole: &'l str,
    /// The text before and after the words that identify its kind.
    pub before: &'l str,
    pub rest: &'l str,
}

/// The words before the id of the process that has written a line.
const IDS: [&str; 14] = [
    "[Broker id=",
    " broker=",
    "[BrokerServer id=",
    "[BrokerLifecycleManager id=",
    "[ReplicaFetcherManager on broker ",
    "[ReplicaFetcher replicaId=",
    "[QuorumController id=",
    "[ControllerServer id=",
    "[RaftManager id=",
    "[KafkaRaftServer nodeId=",
    "[NodeToControllerChannelManager id=",
    "[SharedServer id=",
    "[KafkaServer id=",
    "[Controller id=",
];

static ID_SEARCH: LazyLock<AhoCorasick> = LazyLock::new(|| AhoCorasick::new(IDS).expect("the words are few and short"));

/// Returns the process that has written a line, if the line has its id.
pub(super) fn writer(line: &str) -> Option<BrokerId> {
    ID_SEARCH
        .find_iter(line)
        .find_map(|found| broker(&line[found.end()..], ""))
}

pub(super) fn one(said: LogEvent<'_>) -> Option<Vec<LogEvent<'_>>> {
    Some(vec![said])
}
