//! The state of Kafka's processes and of the messages between them, as the events of the JVM describe it.

use std::collections::{BTreeMap, BTreeSet};

use models::config::Config;
use models::fact::Stored;
use models::metadata::{BrokerState, PartitionState};
use models::terms::TopicSettings;
use models::terms::disks::{DiskEvent, FileFault, Position, TextFault};
use models::terms::ids::{BrokerId, Brokers, LeaderEpoch, Node, Offset, Partition, PartitionEpoch};

use crate::action::{Action, Batches, Link, Timer};
use crate::disks::Disks;

/// The number by which an order names a call or a timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PendingId(pub u32);

/// All that is known of a run's processes.
#[derive(Clone, Debug, Default)]
pub struct Cluster {
    pub brokers: BTreeMap<BrokerId, Broker>,
    /// The controller's state of each partition. That of a deleted topic has no replicas.
    pub partitions: BTreeMap<Partition, PartitionState>,
    /// The settings of each partition's topic, at the controller.
    pub settings: BTreeMap<Partition, TopicSettings>,
    /// The replicas that the controller knows to be in an offline log directory.
    pub offline: BTreeMap<Partition, Brokers>,
    /// The number of batches in the metadata log.
    pub batches: u32,
    pub calls: BTreeMap<PendingId, Call>,
    pub timers: BTreeMap<PendingId, ArmedTimer>,
    /// The directions in which no message arrives.
    pub cuts: BTreeSet<(Node, Node)>,
    pub race: Option<Race>,
    /// The call that has overtaken the older ones of its link.
    overtaking: Option<PendingId>,
}

/// A broker with its disk, and with the controller's view of it.
#[derive(Clone, Debug, Default)]
pub struct Broker {
    pub stage: Stage,
    /// How its last process has ended.
    pub ending: Option<Ending>,
    /// The number of its processes so far.
    pub life: u32,
    /// The broker epoch of the running process, once that is registered.
    pub epoch: Option<u32>,
    /// The number of batches of metadata that it has applied.
    pub applied: u32,
    /// The number of batches that existed when it started. Its first delta has at least these.
    pub backlog: u32,
    pub is_paused: bool,
    /// The broker epoch and the state in the controller's metadata.
    pub registration: Option<(u32, BrokerState)>,
    pub session: Session,
    /// The replicas that the running process has loaded.
    pub replicas: BTreeMap<Partition, Replica>,
    /// The replicas that the running process has taken offline with their directory.
    pub offline: BTreeSet<Partition>,
    /// The records with a valid checksum in its segments, whether or not it is running.
    pub records: BTreeMap<Partition, Vec<Stored>>,
    pub disks: Disks,
    /// The log end offsets of the copies that it is making in other log directories.
    pub copies: BTreeMap<Partition, Offset>,
}

/// The stage of a broker's process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Stage {
    #[default]
    Down,
    /// It has no metadata yet.
    Starting,
    /// It has loaded its logs, and may fetch, but accepts no connections.
    Loaded,
    Serving,
    /// It serves, but is in a controlled shutdown.
    Stopping,
}

/// The end of a broker's process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Ending {
    Exited,
    Killed,
    /// Kafka has ended its own process.
    Halted,
}

/// The session of a broker at the controller.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Session {
    #[default]
    None,
    Live,
    /// The process that has registered is not running, so the session is certain to end.
    Orphaned,
}

/// A loaded replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replica {
    /// The leader in its metadata.
    pub leader: Option<BrokerId>,
    pub leader_epoch: LeaderEpoch,
    pub partition_epoch: PartitionEpoch,
    pub start: Offset,
    pub high_watermark: Offset,
    pub end: Offset,
    /// `min.insync.replicas` of its log.
    pub min_isr: u8,
    /// The leader epochs in its cache, with their first offsets.
    pub epochs: Vec<(LeaderEpoch, Offset)>,
    pub leadership: Option<Leadership>,
}

/// The state of a replica that acts as the leader. Its lists are in ascending order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leadership {
    pub isr: Brokers,
    /// The ISR with the followers that it has proposed.
    pub maximal_isr: Brokers,
    /// The ISR whose confirmation it waits for. Without one, the list is empty.
    pub proposal: Brokers,
    pub followers: Vec<Follower>,
}

/// A leader's view of another replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Follower {
    pub id: BrokerId,
    /// The offset of its last fetch.
    pub end: Option<Offset>,
    /// Whether it has been at the leader's log end within `replica.lag.time.max.ms`.
    pub was_caught_up: bool,
    /// The broker epoch of its last fetch.
    pub broker_epoch: Option<u32>,
}

/// A request, with its response if there is one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    pub link: Link,
    pub stage: CallStage,
    pub request: Message,
    pub response: Message,
    /// Whether the process that has responded has ended since.
    pub is_orphaned: bool,
}

impl Call {
    /// Returns the step that brings it to its next stage.
    pub(crate) fn next_step(&self) -> Option<Action> {
        match self.stage {
            CallStage::Request => Some(Action::Request(self.link)),
            CallStage::Late => Some(Action::LateRequest(self.link)),
            CallStage::Response | CallStage::Closed => Some(Action::Response(self.link)),
            CallStage::Parked => Some(Action::Timeout(self.link)),
            CallStage::Handled => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CallStage {
    Request,
    /// The request is in flight, but its connection has broken.
    Late,
    /// A thread of the target has the request.
    Handled,
    /// The request waits in a purgatory.
    Parked,
    Response,
    /// The connection has broken, and the sender has yet to detect that.
    Closed,
}

/// The main fields of a request or a response.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Message {
    pub error: Option<String>,
    /// The offset in the response to `Produce` or `ListOffsets`.
    pub offset: Option<Offset>,
    /// The broker epoch of a follower.
    pub broker_epoch: Option<u32>,
    /// Whether a heartbeat asks for a controlled shutdown.
    pub wants_shutdown: bool,
    /// Whether a heartbeat asks to stay fenced.
    pub wants_fence: bool,
    /// All partitions that a follower's fetch is about, including those that it omits.
    pub session: Vec<FetchPosition>,
    /// A fetch session omits the partitions for which nothing has changed.
    pub partitions: Vec<PartitionFields>,
}

/// The offset and the leader epoch with which a follower fetches a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FetchPosition {
    pub partition: Partition,
    pub offset: Offset,
    pub epoch: LeaderEpoch,
}

/// The fields of one partition in `Fetch` or `AlterPartition`, or in their responses.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartitionFields {
    pub partition: Partition,
    pub error: Option<String>,
    pub offset: Option<Offset>,
    pub epoch: Option<LeaderEpoch>,
    pub partition_epoch: Option<PartitionEpoch>,
    pub high_watermark: Option<Offset>,
    /// The end of the epoch at which the follower's log diverges.
    pub diverging_end: Option<Offset>,
    pub isr: Brokers,
    pub records: Vec<Stored>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ArmedTimer {
    pub broker: BrokerId,
    pub timer: Timer,
    /// Whether it only cleans up, or runs periodically.
    pub is_background: bool,
}

/// A race between two threads of a broker.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Race {
    /// Its next thread is going to stall at the lock with this number.
    Armed(BrokerId, u32),
    Stalled {
        broker: BrokerId,
        /// The method of Kafka in which the thread is.
        method: String,
        /// Whether it is the only thread that applies metadata.
        applies_metadata: bool,
    },
}

impl Cluster {
    /// Returns the brokers of a configuration, before the first event.
    pub(crate) fn new(config: &Config) -> Self {
        Self {
            brokers: config.broker_ids().map(|id| (id, Broker::default())).collect(),
            ..Self::default()
        }
    }

    pub fn broker(&self, id: BrokerId) -> &Broker {
        &self.brokers[&id]
    }

    pub fn replica(&self, id: BrokerId, partition: Partition) -> Option<&Replica> {
        self.broker(id).replicas.get(&partition)
    }

    pub fn records(&self, id: BrokerId, partition: Partition) -> &[Stored] {
        self.broker(id).records.get(&partition).map_or(&[], Vec::as_slice)
    }

    /// Returns all replicas that act as leaders, whatever the controller has decided.
    pub fn leaders(&self) -> impl Iterator<Item = (BrokerId, Partition, &Replica, &Leadership)> {
        self.brokers.iter().flat_map(|(id, broker)| {
            let replicas = broker.replicas.iter();
            replicas.filter_map(|(partition, replica)| Some((*id, *partition, replica, replica.leadership.as_ref()?)))
        })
    }

    /// Returns the oldest call of a link that is in one of these stages.
    pub fn oldest(&self, link: Link, stages: &[CallStage]) -> Option<(PendingId, &Call)> {
        let overtaking = self.overtaking.and_then(|id| self.calls.get_key_value(&id));
        let mut calls = overtaking.into_iter().chain(&self.calls);
        let found = calls.find(|(_, call)| call.link == link && stages.contains(&call.stage));
        found.map(|(id, call)| (*id, call))
    }

    /// Returns the call that an action is going to be about.
    pub(crate) fn call_of(&self, action: &Action) -> Option<(PendingId, &Call)> {
        let (link, stages) = link_and_stages(action)?;
        self.oldest(link, stages)
    }

    /// Returns the calls of a link, in the order in which they were sent.
    pub(crate) fn calls_of(&self, link: Link) -> impl DoubleEndedIterator<Item = (PendingId, &Call)> {
        let calls = self.calls.iter().filter(move |(_, call)| call.link == link);
        calls.map(|(id, call)| (*id, call))
    }

    /// Returns true if a thread of this broker has stalled.
    pub(crate) fn has_stalled(&self, id: BrokerId) -> bool {
        matches!(self.race, Some(Race::Stalled { broker, .. }) if broker == id)
    }

    pub(crate) fn is_deleted(&self, partition: Partition) -> bool {
        self.partitions
            .get(&partition)
            .is_some_and(|state| state.replicas.is_empty())
    }

    pub(crate) fn has_had_disk_fault(&self) -> bool {
        self.brokers.values().any(|broker| broker.disks.has_had_fault)
    }

    /// Returns the number of batches that a broker applies, if it can.
    pub(crate) fn batches_of(&self, id: BrokerId, batches: Batches) -> Option<u32> {
        let broker = self.broker(id);
        let is_busy = matches!(self.race, Some(Race::Stalled { broker, applies_metadata: true, .. }) if broker == id);
        let behind = self.batches - broker.applied;
        let count = match batches {
            Batches::All => behind,
            Batches::Next(count) => count.saturating_add(broker.backlog.saturating_sub(broker.applied + 1)),
        };
        let arrives = self.arrives(Node::Controller, Node::Broker(id));
        (arrives && !is_busy && (1..=behind).contains(&count)).then_some(count)
    }

    pub(crate) fn arrives(&self, from: Node, to: Node) -> bool {
        !self.is_paused(to) && !self.cuts.contains(&(from, to))
    }

    pub(crate) fn is_paused(&self, node: Node) -> bool {
        matches!(node, Node::Broker(id) if self.broker(id).is_paused)
    }

    pub(crate) fn broker_mut(&mut self, id: BrokerId) -> &mut Broker {
        self.brokers.get_mut(&id).expect("the JVM has the brokers of the setup")
    }

    pub(crate) fn overtake(&mut self, link: Link, position: usize) {
        let id = self.calls_of(link).nth(position).map(|(id, _)| id);
        self.overtaking = id;
    }
}

impl Broker {
    pub fn is_up(&self) -> bool {
        self.stage != Stage::Down
    }

    /// Returns true if it accepts connections.
    pub fn is_serving(&self) -> bool {
        matches!(self.stage, Stage::Serving | Stage::Stopping)
    }

    /// Returns true if the controller lets it lead and join an ISR.
    pub(crate) fn is_active(&self) -> bool {
        matches!(self.registration, Some((_, BrokerState::Unfenced)))
    }

    pub fn is_fenced(&self) -> bool {
        matches!(self.registration, None | Some((_, BrokerState::Fenced)))
    }

    /// Returns true if the controller has given it another broker epoch since an earlier state.
    pub fn has_registered_since(&self, earlier: &Self) -> bool {
        self.registration.map(|(epoch, _)| epoch) != earlier.registration.map(|(epoch, _)| epoch)
    }

    /// Returns the event with an offset for its position. `None` if it finds nothing to act on.
    pub(crate) fn locate(&self, event: DiskEvent) -> Option<DiskEvent> {
        let DiskEvent::Replica(partition, fault) = event else {
            return Some(event);
        };
        let last_record = self.records.get(&partition)?.last();
        let end = Position::At(last_record.map_or(Offset::ZERO, |last| last.offset.plus(1)));
        let located = match self.disks.locate(partition, fault)? {
            FileFault::EpochFile(TextFault::WrongNumber(Position::Last)) => {
                FileFault::EpochFile(TextFault::WrongNumber(end))
            }
            FileFault::WrongCheckpoint(file, Position::Last) => FileFault::WrongCheckpoint(file, end),
            located => located,
        };
        Some(DiskEvent::Replica(partition, located))
    }
}

impl Leadership {
    /// Returns the followers outside the maximal ISR that were caught up within `replica.lag.time.max.ms`.
    pub(crate) fn caught_up_outsiders(&self) -> impl Iterator<Item = &Follower> {
        self.followers
            .iter()
            .filter(|follower| follower.was_caught_up && !self.maximal_isr.contains(&follower.id))
    }

    pub fn follower(&self, id: BrokerId) -> Option<&Follower> {
        self.followers.iter().find(|follower| follower.id == id)
    }
}

/// Returns the connection of a step, and the stages of the calls that the step can take.
pub(crate) fn link_and_stages(action: &Action) -> Option<(Link, &'static [CallStage])> {
    use CallStage::{Closed, Handled, Late, Parked, Request, Response};
    match *action {
        Action::Request(link) | Action::Late(link) => Some((link, &[Request])),
        Action::LateRequest(link) => Some((link, &[Late])),
        Action::Response(link) => Some((link, &[Response, Closed])),
        Action::Timeout(link) => Some((link, &[Parked])),
        // In these stages, a connection has something to lose.
        Action::Reset(link) => Some((link, &[Request, Handled, Parked, Response])),
        _ => None,
    }
}
