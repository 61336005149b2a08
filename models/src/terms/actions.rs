//! Names of timers, moments, marks, local inputs, and events of the environment.

use core::fmt;

use serde::{Deserialize, Serialize};

use super::disks::{DirectoryChange, DirectoryIndex, DiskEvent, FileFault};
use super::ids::{
    BrokerEpoch, BrokerId, ClientId, ControllerId, GroupIndex, LeaderEpoch, Node, Partition, RecordId, ServerId,
    TopicIndex, TransactionIndex, in_trace,
};
use super::members::{Epoch, NodeId, Waiting};
use super::migration::MigrationTimer;
use super::threads::Thread;
use super::tiered::TierTimer;
use super::{Lane, PartitionResult, TopicSettings};

/// How a process ends.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum End {
    /// Killed. The page cache survives.
    Kill,
    /// Power loss of the host. Each file keeps a prefix at or beyond its last flush.
    Power,
    /// Clean shutdown. All logs are flushed, and the clean shutdown marker is written.
    Clean,
    /// Halted by itself because of one of its partitions. The page cache survives.
    Exit,
}

/// Events of the environment.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Event {
    /// Starts the broker process.
    Start(#[serde(with = "in_trace")] BrokerId),
    /// Requests a controlled shutdown of the broker.
    Stop(#[serde(with = "in_trace")] BrokerId),
    /// Kills the broker process.
    Kill(#[serde(with = "in_trace")] BrokerId),
    /// Cuts the power of the broker's host.
    Power(#[serde(with = "in_trace")] BrokerId),
    /// Cuts the power of all hosts at the same moment.
    PowerAll,
    /// Kills the broker process if it runs, and empties and formats its data folder.
    Wipe(#[serde(with = "in_trace")] BrokerId),
    /// Suspends the broker process.
    Pause(#[serde(with = "in_trace")] BrokerId),
    /// Resumes the broker process.
    Resume(#[serde(with = "in_trace")] BrokerId),
    /// Stalls the broker's disk.
    Stall(#[serde(with = "in_trace")] BrokerId),
    /// Ends the stall of the broker's disk.
    Unstall(#[serde(with = "in_trace")] BrokerId),
    /// Fails all log directories of the broker, which halts.
    FailDisk(#[serde(with = "in_trace")] BrokerId),
    /// Fills all log directories of the broker, which halts.
    FillDisk(#[serde(with = "in_trace")] BrokerId),
    /// Cuts the link between two nodes in both directions.
    Cut(Node, Node),
    /// Cuts the link from the first node to the second.
    CutOneWay(Node, Node),
    /// Restores the link between two nodes.
    Heal(Node, Node),
    /// Breaks the connection of this lane.
    Reset(Node, Node, Lane),
    /// Breaks the connection of this lane. The message at its head still arrives.
    Late(Node, Node, Lane),
    /// Delivers all metadata batches in flight to this broker, and applies them at once.
    Merge(#[serde(with = "in_trace")] BrokerId),
    /// Stops one server of the ZooKeeper ensemble. The number counts the servers that are down afterwards.
    KillServer(u8),
    /// Starts one server of the ZooKeeper ensemble. The number counts the servers that are down afterwards.
    StartServer(u8),
    /// Kills this server of the ZooKeeper ensemble.
    KillZooKeeper(ServerId),
    /// Cuts the power of its host.
    PowerZooKeeper(ServerId),
    /// Starts this server of the ZooKeeper ensemble.
    StartZooKeeper(ServerId),
    /// Starts a dedicated controller.
    StartController(ControllerId),
    /// Kills a dedicated controller.
    KillController(ControllerId),
    /// Cuts the power of its host.
    PowerController(ControllerId),
    /// Kills a dedicated controller if it runs, and empties and formats its data folder.
    WipeController(ControllerId),
    /// Shuts a controller down cleanly. A leader of the quorum resigns first.
    StopController(ControllerId),
    /// Suspends a controller.
    PauseController(ControllerId),
    ResumeController(ControllerId),
    /// Replaces a prefix of this controller's or broker's metadata log by a snapshot.
    Snapshot(Node),
    /// Prepares a replica that a running cluster got room for. Earlier faults do not affect it.
    AddReplica(BrokerId, Partition),
    /// Prepares a client that a running cluster got room for. Earlier faults do not affect it.
    AddClient(ClientId),
    /// Prepares a broker that a running cluster got room for. Earlier faults do not affect it.
    AddBroker(BrokerId),
    /// Changes a file or a log directory of the broker.
    Disk(#[serde(with = "in_trace")] BrokerId, DiskEvent),
    /// Cuts the power of all hosts in the rack of this node.
    PowerRack(Node),
    /// Ends all processes in the rack of this node, and empties their data folders.
    WipeRack(Node),
    /// Cuts all links between the rack of this node and the other servers.
    CutRack(Node),
    /// Restores those links.
    HealRack(Node),
    /// Kills a running broker, and makes a change that needs its files to be closed. The kill is part of that fault.
    KillAndDisk(#[serde(with = "in_trace")] BrokerId, DiskEvent),
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Start(broker) => write!(f, "start broker {broker}"),
            Self::Stop(broker) => write!(f, "stop broker {broker} (clean)"),
            Self::Kill(broker) => write!(f, "kill broker {broker}"),
            Self::Power(broker) => write!(f, "power loss at broker {broker}"),
            Self::PowerAll => f.write_str("power loss at all brokers"),
            Self::Wipe(broker) => write!(f, "wipe broker {broker}"),
            Self::Pause(broker) => write!(f, "pause broker {broker}"),
            Self::Resume(broker) => write!(f, "resume broker {broker}"),
            Self::Stall(broker) => write!(f, "the disk of broker {broker} stalls"),
            Self::Unstall(broker) => write!(f, "the disk of broker {broker} works again"),
            Self::FailDisk(broker) => write!(f, "the disk of broker {broker} fails"),
            Self::FillDisk(broker) => write!(f, "the disk of broker {broker} is full"),
            Self::Cut(a, b) => write!(f, "cut {a} -- {b}"),
            Self::CutOneWay(from, to) => write!(f, "cut {from} -> {to}"),
            Self::Heal(a, b) => write!(f, "heal {a} -- {b}"),
            Self::Reset(from, to, lane) => write!(f, "reset {from} -> {to} {lane}"),
            Self::Late(from, to, lane) => write!(f, "late {from} -> {to} {lane}"),
            Self::Merge(broker) => write!(f, "deliver all metadata to broker {broker}"),
            Self::KillServer(down) => write!(f, "kill a zookeeper server ({down} down)"),
            Self::StartServer(down) => write!(f, "start a zookeeper server ({down} down)"),
            Self::KillZooKeeper(id) => write!(f, "kill zookeeper server {id}"),
            Self::PowerZooKeeper(id) => write!(f, "power loss at zookeeper server {id}"),
            Self::StartZooKeeper(id) => write!(f, "start zookeeper server {id}"),
            Self::StartController(id) => write!(f, "start controller {id}"),
            Self::KillController(id) => write!(f, "kill controller {id}"),
            Self::PowerController(id) => write!(f, "power loss at controller {id}"),
            Self::WipeController(id) => write!(f, "wipe controller {id}"),
            Self::StopController(id) => write!(f, "stop controller {id} (clean)"),
            Self::PauseController(id) => write!(f, "pause controller {id}"),
            Self::ResumeController(id) => write!(f, "resume controller {id}"),
            Self::Snapshot(node) => write!(f, "snapshot of the metadata log at {node}"),
            Self::AddReplica(broker, partition) => write!(f, "make room for {partition} on broker {broker}"),
            Self::AddClient(client) => write!(f, "make room for client {client}"),
            Self::AddBroker(broker) => write!(f, "make room for broker {broker}"),
            Self::Disk(broker, event) => write!(f, "{event} at broker {broker}"),
            Self::KillAndDisk(broker, event) => write!(f, "{event} at broker {broker}, which ends"),
            Self::PowerRack(node) => write!(f, "power loss in the rack of {node}"),
            Self::WipeRack(node) => write!(f, "wipe the rack of {node}"),
            Self::CutRack(node) => write!(f, "cut off the rack of {node}"),
            Self::HealRack(node) => write!(f, "heal the rack of {node}"),
        }
    }
}

/// Names of timers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// The broker's session times out at the controller.
    Session(#[serde(with = "in_trace")] BrokerId),
    /// The controller checks for leaders other than the preferred ones.
    Balance,
    /// A broker retries its registration, heartbeat or shutdown request.
    Retry,
    /// A broker sends its next heartbeat.
    Heartbeat,
    /// A follower has been behind for `replica.lag.time.max.ms`.
    Lag(Partition, #[serde(with = "in_trace")] BrokerId),
    /// A follower's delayed fetch times out.
    FetchWait(Partition, #[serde(with = "in_trace")] BrokerId),
    /// A follower retries after an error.
    FetchBackoff(Partition),
    /// A broker writes the high watermark to its file.
    Checkpoint(Partition),
    /// A delayed read takes its records (before KAFKA-9835).
    Slice(Partition, ClientId),
    /// A produce request times out at the leader.
    ProduceWait(Partition, ClientId),
    /// A client's request times out.
    Request,
    /// A client retries.
    ClientRetry,
    /// A client's batch reaches `delivery.timeout.ms`.
    Delivery,
    /// A consumer's preferred read replica expires. The consumer returns to the leader.
    ReadReplica,
    /// With a clock: a broker checks for lagging members of the ISRs that it leads.
    IsrCheck,
    /// A leader sends an ISR proposal, a moment after the decision (before KAFKA-15221).
    Propose(Partition),
    /// Announces ISR changes that leaders wrote into ZooKeeper.
    IsrNotice,
    /// A broker retries its controlled shutdown request.
    Leave,
    /// A process halts.
    Halt,
    /// A process halts, because this partition's log is longer than its leader's log.
    Exit(Partition),
    /// With ZooKeeper and without a clock: a leader retries refused ISR expansions.
    LookAgain(Partition),
    /// An election times out at a controller. With a clock, the number selects the timeout.
    Election(u8),
    /// A member of the quorum has not fetched successfully from its leader within the fetch timeout.
    FetchTimeout,
    /// The leader of the quorum has not received fetches from a majority within the check-quorum timeout.
    CheckQuorum,
    /// Delayed fetches of the metadata log time out at the leader.
    QuorumWait,
    /// Requests that reached an inactive controller are sent again.
    Channel,
    /// The active controller writes a no-op record (KIP-835).
    Idle,
    /// With a clock: a client retries. The number counts how many times the backoff has doubled (KIP-580).
    Backoff(u8),
    /// With a clock: a client's metadata reaches `metadata.max.age.ms`.
    MetadataAge,
    /// With ZooKeeper: the first preferred leader check, soon after the controller's election.
    FirstBalance,
    /// A ZooKeeper server has flushed the history of its leader (`epoch_after_history` off).
    Flush,
    /// A timer of the coordinator on this partition.
    Coordinator(Partition, CoordinatorTimer),
    /// An application asks this broker for the leader or the coordinator that it needs.
    Lookup(#[serde(with = "in_trace")] BrokerId),
    /// A timer of a producer with the rules of a library, for the batch with this first record.
    Batch(BatchTimer, RecordId),
    /// A broker responds to the produce request of this client, because each of its partitions has a result.
    Respond(ClientId),
    /// A thread continues its work on a replica, for the broker with this id.
    Continue(Partition, Thread, #[serde(with = "in_trace")] BrokerId),
    /// A timer of tiered storage.
    Tier(Partition, TierTimer),
    /// A timer of a migrating broker's registration with the quorum.
    Migration(MigrationTimer),
    /// The controller handles a registration whose levels it has read before (before KAFKA-18844).
    Registration,
    /// A broker copies the next batches of a replica that moves to another log directory.
    CopyLog(Partition),
    /// An aggressive unclean recovery stops waiting for further responses.
    UncleanRecovery(Partition),
    /// With a clock: a KRaft controller looks for partitions without a leader that allow an unclean election.
    UncleanScan,
}

/// Names of the timers that a producer has for a batch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum BatchTimer {
    /// `linger.ms`
    Linger,
    /// `retry.backoff.ms`, doubled so many times.
    Backoff(u8),
    /// `request.timeout.ms` of the request that begins with the batch.
    Request,
    /// `delivery.timeout.ms`
    Delivery,
    /// `max.block.ms` of a record that waits for metadata.
    Blocked,
    /// `sticky.partitioning.linger.ms` of the partition that the record has drawn.
    Sticky,
}

impl fmt::Display for BatchTimer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Linger => "linger ends",
            Self::Backoff(_) => "backoff ends",
            Self::Request => "request timed out",
            Self::Delivery => "delivery timed out",
            Self::Blocked => "no metadata in time",
            Self::Sticky => "sticky partition ends",
        })
    }
}

/// Names of the timers of a coordinator.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum CoordinatorTimer {
    /// `group.initial.rebalance.delay.ms` ends.
    InitialDelay(GroupIndex),
    /// A session of this client ends. The number selects one of its member ids.
    Session(ClientId, u8),
    /// `offsets.retention.minutes` has passed since the commits of a group.
    Retention(GroupIndex),
    /// A transaction reaches `transaction.timeout.ms`.
    Timeout(TransactionIndex),
    /// The markers that have failed are sent again.
    Markers(TransactionIndex),
    /// The rebalance timeout of a group ends, while it waits only for members that have stopped.
    Rebalance(GroupIndex),
    /// A transactional id reaches `transactional.id.expiration.ms`.
    Expiry(TransactionIndex),
    /// The coordinator has read its log.
    Load,
}

impl fmt::Display for CoordinatorTimer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::InitialDelay(group) => write!(f, "initial delay of {group} ends"),
            Self::Session(client, nth) => write!(f, "session {nth} of client {client} ends"),
            Self::Retention(group) => write!(f, "offsets of {group} expire"),
            Self::Timeout(id) => write!(f, "transaction of {id} times out"),
            Self::Markers(id) => write!(f, "send the markers of {id} again"),
            Self::Rebalance(group) => write!(f, "rebalance of {group} times out"),
            Self::Expiry(id) => write!(f, "{id} expires"),
            Self::Load => f.write_str("load the coordinator"),
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Session(broker) => write!(f, "session of broker {broker} ends"),
            Self::Balance | Self::FirstBalance => f.write_str("balance leaders"),
            Self::Retry => f.write_str("try again"),
            Self::Heartbeat => f.write_str("heartbeat"),
            Self::Lag(partition, broker) => write!(f, "broker {broker} lags {partition}"),
            Self::FetchWait(partition, broker) => write!(f, "fetch of broker {broker} waited long enough {partition}"),
            Self::FetchBackoff(partition) => write!(f, "fetch again {partition}"),
            Self::Checkpoint(partition) => write!(f, "high watermark to its file {partition}"),
            Self::ProduceWait(partition, client) => write!(f, "produce of client {client} timed out {partition}"),
            Self::Request => f.write_str("request timed out"),
            Self::ClientRetry => f.write_str("retry"),
            Self::Slice(partition, client) => write!(f, "take the records that client {client} reads {partition}"),
            Self::Delivery => f.write_str("delivery timed out"),
            Self::ReadReplica => f.write_str("preferred read replica too old"),
            Self::IsrCheck => f.write_str("look for lagging replicas"),
            Self::Propose(partition) => write!(f, "write the proposal {partition}"),
            Self::IsrNotice => f.write_str("notify of ISR changes"),
            Self::Leave => f.write_str("ask again to leave"),
            Self::Halt => f.write_str("halt"),
            Self::Exit(partition) => write!(f, "halt over {partition}"),
            Self::LookAgain(partition) => write!(f, "look again who may enter the ISR {partition}"),
            Self::Election(_) => f.write_str("election timeout"),
            Self::FetchTimeout => f.write_str("fetch timeout"),
            Self::CheckQuorum => f.write_str("check-quorum timeout"),
            Self::QuorumWait => f.write_str("answer the fetches that wait"),
            Self::Channel => f.write_str("ask the controller again"),
            Self::Registration => f.write_str("handle the next registration"),
            Self::UncleanRecovery(partition) => write!(f, "unclean recovery times out {partition}"),
            Self::UncleanScan => f.write_str("look for unclean elections"),
            Self::CopyLog(partition) => write!(f, "copy to the other log directory {partition}"),
            Self::Idle => f.write_str("write an idle record"),
            Self::Backoff(_) => f.write_str("retry"),
            Self::MetadataAge => f.write_str("metadata too old"),
            Self::Flush => f.write_str("flush"),
            Self::Coordinator(partition, timer) => write!(f, "{timer} {partition}"),
            Self::Lookup(broker) => write!(f, "ask broker {broker} for a leader"),
            Self::Batch(timer, first) => write!(f, "{timer} {first}"),
            Self::Migration(timer) => write!(f, "{timer}"),
            Self::Respond(client) => write!(f, "respond to client {client}"),
            Self::Continue(partition, thread, peer) => write!(f, "continue the {thread} for broker {peer} {partition}"),
            Self::Tier(partition, timer) => write!(f, "{timer} {partition}"),
        }
    }
}

/// Names of moments from which a timer may run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Moment {
    /// The last fetch of a follower.
    LastFetch(Partition, BrokerId),
    /// The last time when a follower was caught up.
    CaughtUp(Partition, BrokerId),
    /// The time when this controller became active.
    Active,
    /// The time since which this controller has had a partition without a leader.
    Leaderless,
}

impl fmt::Display for Moment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::LastFetch(partition, broker) => write!(f, "last fetch of broker {broker} {partition}"),
            Self::CaughtUp(partition, broker) => write!(f, "broker {broker} caught up {partition}"),
            Self::Active => f.write_str("controller active"),
            Self::Leaderless => f.write_str("a partition has no leader"),
        }
    }
}

/// Inputs from the environment, or from an earlier step of the same action.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Local {
    /// Starts the process.
    Start,
    /// Requests a controlled shutdown.
    Stop,
    /// Ends the process.
    End(End),
    /// Ends one replica with its process.
    EndReplica(End, Partition),
    /// Lets this partition react to new metadata that has no record of it, such as the state of another broker.
    Publish(Partition),
    /// Changes the state of the disk.
    Disk(Disk),
    /// Empties the data folder.
    Wipe,
    /// Empties the log of this partition.
    WipeReplica(Partition),
    /// Removes all lagging members from the ISR of this partition.
    CheckIsr(Partition),
    /// With ZooKeeper: the broker has a new session. Its own controller may run for election.
    Session,
    /// With ZooKeeper: the session of this registration has expired.
    Expired(BrokerEpoch),
    /// With ZooKeeper: the broker has reconnected.
    Reconnected,
    /// With individually simulated ZooKeeper servers: the broker receives the disconnect of this lane.
    LossNoticed(Lane),
    /// With ZooKeeper: resets the process's controller epoch and its own controller.
    EndController,
    /// With ZooKeeper: the metadata has changed. Retries refused ISR expansions.
    Told(Partition),
    /// With ZooKeeper: the controller may have changed. Sends an unanswered ISR proposal again.
    AskAgain(Partition),
    /// The number of ZooKeeper servers that are down.
    Servers(u8),
    /// The ZooKeeper ensemble has a majority again.
    Majority,
    /// With a quorum: starts the process and its member of the quorum.
    StartMember,
    /// With a quorum: ends the process and its member of the quorum.
    EndMember(End),
    /// With a quorum: empties the data folder.
    WipeMember,
    /// With a quorum: the request reached an inactive controller.
    Refused,
    /// With a quorum: the controller is active, and handles the requests that arrived early.
    Claimed,
    /// With a quorum: snapshots the metadata log of the process.
    Snapshot,
    /// Lets the coordinator or the purgatory of this partition follow its replica and the metadata.
    Follow(Partition),
    /// The requests of this partition to that broker get no response.
    Unanswered(Partition, BrokerId),
    /// Drops the responses of this partition to a broker whose connection is closed.
    Abandoned(Partition, BrokerId),
    /// Gives an application the leader of a partition.
    Lookup(ClientId, Partition),
    /// The markers of this coordinator to that broker may have found its failed log directory.
    StorageFailed(Partition, BrokerId),
    /// The controller in the process of this broker does not support a finalized level.
    Unsupported,
    /// With a quorum: the last process has used the broker epochs up to this one.
    UsedEpochs(BrokerEpoch),
    /// Applies new metadata that has a record of this partition. Kafka: `ReplicaManager.applyDelta`.
    PublishChange(Partition),
    /// Applies the new settings of a topic, after the partitions of the same metadata. Kafka: `DynamicConfigPublisher`.
    PublishSettings(TopicIndex, TopicSettings),
    /// Drops the delayed fetch that the previous process of this follower has left at its leader.
    FollowerRestarted(Partition, BrokerId),
    /// A single controller sends the metadata to this broker, which is not registered yet.
    FetchMetadata(BrokerId),
    /// Applies the snapshot with which a single controller accepts a registration.
    PublishSnapshot(Partition),
    /// Applies a fault to the folder of a replica.
    FileFault(Partition, FileFault),
    /// Changes a log directory.
    Directory(DirectoryIndex, DirectoryChange),
    /// Applies that change to one replica.
    DirectoryAtReplica(Partition, DirectoryIndex, DirectoryChange),
    /// A starting broker opens its log directories.
    OpenDirectories,
    /// It checks and loads the log of one replica.
    LoadLog(Partition),
    /// It has loaded all logs, and halts if it lacks a directory that it needs.
    LogsLoaded,
    /// Finds the log directory of a replica, and reports it.
    PlaceLog(Partition),
}

impl fmt::Display for Local {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self:?}")
    }
}

/// Why a broker's heartbeats do not reach the controller.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Silence {
    /// No heartbeat has arrived since the process ended, or since another cause was resolved.
    Missed,
    /// The link is cut.
    Cut,
    /// The process is suspended.
    Pause,
}

impl fmt::Display for Silence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Missed => "missed",
            Self::Cut => "cut",
            Self::Pause => "pause",
        })
    }
}

/// Small state changes that are specific to this model.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Mark {
    /// Freezes the timers of a suspended process.
    Freeze,
    /// Resumes the timers.
    Thaw,
    /// Without a clock: heartbeats of this broker no longer reach the controller, so its session may expire.
    Silence(BrokerId, Silence),
    /// This cause no longer keeps the broker's heartbeats away.
    Unsilence(BrokerId, Silence),
    /// Cuts the link in this direction.
    Close(Node, Node),
    /// Restores the link in this direction.
    Heal(Node, Node),
    /// With a quorum: the connection that this member had opened is closed.
    Gone(NodeId),
    /// With a quorum: the process of this member has ended.
    Dead(NodeId),
    /// With a quorum, without a clock: this member is unreachable.
    Apart(NodeId),
    /// With a quorum: drops in-flight responses that a receiver in this epoch ignores.
    Outdated(Epoch, Waiting),
    /// With a quorum, without a clock: another controller has received a heartbeat of this broker.
    Heard(BrokerId),
    /// With a clock: the first broker has applied the metadata records of the second broker's shutdown.
    Applied(BrokerId, BrokerId),
    /// Removes the traces of faults from a log or a queue that was never used.
    Unused,
    /// Drops the state of a coordinator, a purgatory or a connection, because it has ended.
    Ended,
    /// An application learns the leader of a partition.
    Leader(Partition, BrokerId, LeaderEpoch),
    /// The next heartbeat of a member would change something.
    HeartbeatDue,
    /// Without a clock: this member has stopped, so a timeout removes it without a fault.
    Stopped(ClientId),
    /// Gives a connection the result of one batch of its request.
    Produced(PartitionResult),
    /// A tiered replica has something new to read in the metadata of its remote log.
    RemoteMetadata,
}

impl fmt::Display for Mark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Freeze => f.write_str("freeze"),
            Self::Thaw => f.write_str("thaw"),
            Self::Silence(broker, Silence::Missed) => write!(f, "no longer hears broker {broker}"),
            Self::Silence(broker, why) => write!(f, "no longer hears broker {broker} ({why})"),
            Self::Unsilence(broker, why) => write!(f, "may hear broker {broker} again ({why})"),
            Self::Close(from, to) => write!(f, "closed {from} -> {to}"),
            Self::Heal(from, to) => write!(f, "opened {from} -> {to}"),
            Self::Gone(id) => write!(f, "the connection of {id} is gone"),
            Self::Dead(id) => write!(f, "{id} is dead"),
            Self::Apart(id) => write!(f, "{id} cannot be heard"),
            Self::Outdated(epoch, _) => write!(f, "the receiver is in epoch {epoch} of the quorum"),
            Self::Heard(id) => write!(f, "broker {id} was heard elsewhere"),
            Self::Applied(id, leaving) => write!(f, "broker {id} knows that broker {leaving} shuts down"),
            Self::Unused => f.write_str("unused"),
            Self::Ended => f.write_str("ended"),
            Self::Leader(partition, leader, epoch) => write!(f, "leader of {partition} is {leader} {epoch}"),
            Self::HeartbeatDue => f.write_str("heartbeat due"),
            Self::Stopped(client) => write!(f, "client {client} has stopped"),
            Self::Produced(result) => write!(f, "has the result {result}"),
            Self::RemoteMetadata => f.write_str("has new remote log metadata"),
        }
    }
}

/// The state of a disk.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Disk {
    /// The disk works.
    #[default]
    Healthy,
    /// The disk stalls. All requests that need the log wait.
    Stalled,
    /// The only log directory has failed. The broker needs a new disk.
    Failed,
}
