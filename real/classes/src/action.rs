//! The steps of a run of Kafka's classes. They name no number of the JVM, so they keep their meaning if other steps are removed.

use std::sync::Arc;

use models::message::Command;
use models::terms::disks::{DirectoryIndex, DiskEvent, LogCommand};
use models::terms::faults::Fault;
use models::terms::ids::{BrokerId, ClientId, Node, Offset, Partition};
use serde::{Deserialize, Serialize};
use sim_formats::build::{MIN_ISR, UNCLEAN};
use sim_formats::scenario::event::AdminCommand;

/// A kind of request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Api {
    Produce,
    Fetch,
    ListOffsets,
    AlterPartition,
    AssignReplicasToDirs,
    BrokerRegistration,
    BrokerHeartbeat,
}

/// What a step takes from the budget.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cost {
    Free,
    Fault(Fault),
    /// A race at a lock, which the model does not have.
    Race,
}

impl Api {
    pub const ALL: [Self; 7] = [
        Self::Produce,
        Self::Fetch,
        Self::ListOffsets,
        Self::AlterPartition,
        Self::AssignReplicasToDirs,
        Self::BrokerRegistration,
        Self::BrokerHeartbeat,
    ];

    /// Returns its name in Kafka's protocol.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Produce => "Produce",
            Self::Fetch => "Fetch",
            Self::ListOffsets => "ListOffsets",
            Self::AlterPartition => "AlterPartition",
            Self::AssignReplicasToDirs => "AssignReplicasToDirs",
            Self::BrokerRegistration => "BrokerRegistration",
            Self::BrokerHeartbeat => "BrokerHeartbeat",
        }
    }
}

/// The requests of one kind from one node to another, and their responses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Link {
    pub from: Node,
    pub to: Node,
    pub api: Api,
}

impl Link {
    /// Returns the link of a broker's requests to the controller.
    pub(crate) fn to_controller(id: BrokerId, api: Api) -> Self {
        Self {
            from: Node::Broker(id),
            to: Node::Controller,
            api,
        }
    }

    /// Returns the connection on which a follower fetches from its leader.
    pub fn fetch(follower: BrokerId, leader: BrokerId) -> Self {
        Self {
            from: Node::Broker(follower),
            to: Node::Broker(leader),
            api: Api::Fetch,
        }
    }
}

/// A new value for a dynamic setting that no property reads.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Setting {
    /// Without a topic, it is a setting of all brokers.
    pub topic: Option<Arc<str>>,
    pub name: Arc<str>,
    pub value: Arc<str>,
}

impl Setting {
    pub fn of_brokers(name: &str, value: &str) -> Self {
        Self {
            topic: None,
            name: name.into(),
            value: value.into(),
        }
    }

    /// Returns the change of a command, unless the model has a [`Command`] for it.
    pub(crate) fn of_command(command: &AdminCommand) -> Option<Self> {
        match command {
            AdminCommand::AlterConfig { topic, key, value } if key != MIN_ISR && key != UNCLEAN => Some(Self {
                topic: Some(topic.as_str().into()),
                ..Self::of_brokers(key, &value.to_string())
            }),
            _ => None,
        }
    }
}

/// A timeout or a task of a broker.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// The lifecycle manager sends its next heartbeat or registration.
    Heartbeat,
    /// The fetcher for this leader ends its backoff.
    Backoff(BrokerId),
    /// The process ends after its controlled shutdown.
    Exit,
    /// A task of Kafka's scheduler, such as `highwatermark-checkpoint`.
    Task(Arc<str>),
}

/// A periodic task of the controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum ControllerTask {
    ElectPreferred,
    ElectUnclean,
}

/// The batches of the metadata log that a broker applies as one delta.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Batches {
    /// The next ones. For a new process, all that existed at its start count as the first.
    Next(u32),
    All,
}

/// One step. If several messages or timers fit, it is about the oldest.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Action {
    /// A request arrives.
    Request(Link),
    /// A request arrives after its connection has broken.
    LateRequest(Link),
    /// A response arrives, or the sender of the request detects that its connection has broken.
    Response(Link),
    /// A request that waits in a purgatory times out.
    Timeout(Link),
    /// A connection breaks, and its message is lost.
    Reset(Link),
    /// A connection breaks, but its request can still arrive.
    Late(Link),
    /// The call of a link at this position, from 0, counts as its oldest one. It has a connection of its own, like the fetch of
    /// another fetcher thread or a late request.
    Overtake(Link, usize),
    Metadata(BrokerId, Batches),
    Fire(BrokerId, Timer),
    SessionEnds(BrokerId),
    /// `replica.lag.time.max.ms` has passed for one follower, and its leader checks the ISR.
    Lag {
        leader: BrokerId,
        partition: Partition,
        follower: BrokerId,
    },
    Controller(ControllerTask),
    Kill(BrokerId),
    /// Each log of the broker loses at most this number of unflushed records. The broker may be down already.
    Power(BrokerId, u32),
    /// Like [`Action::Power`], with one number for each partition of the cluster.
    PowerLogs(BrokerId, Vec<u32>),
    PowerAll(u32),
    /// The next power loss keeps the files of the segments that it empties, so it can leave a gap (the finding `segment-gap`).
    KeepSegments(BrokerId, Partition),
    Wipe(BrokerId),
    /// A fault of files or of a log directory, or its end. Only a batch can be damaged while its broker runs.
    Disk(BrokerId, DiskEvent),
    /// A log begins a new segment.
    Roll(BrokerId, Partition),
    /// A controlled shutdown begins.
    Stop(BrokerId),
    Start(BrokerId),
    Pause(BrokerId),
    Resume(BrokerId),
    Cut(Node, Node),
    CutOneWay(Node, Node),
    Heal(Node, Node),
    /// A client sends its next request to this broker.
    Send(ClientId, BrokerId),
    /// A command of an operator. `DeleteRecords` goes to the leader that the controller has elected.
    Command(Command),
    /// `DeleteRecords` of an operator with outdated metadata: it goes to this broker, whichever the controller has elected.
    DeleteAt(BrokerId, Partition, Option<Offset>),
    /// The next thread of the broker is going to stall at its lock with this number, from 1.
    Stall(BrokerId, u32),
    /// The stalled thread runs to the end of its step.
    Continue(BrokerId),
    /// All faults end, and the cluster runs until it is at rest. Then the properties of liveness are checked.
    Settle,
    /// An operator moves a replica to another log directory of its broker.
    Move(BrokerId, Partition, DirectoryIndex),
    Set(Setting),
}

impl Action {
    pub fn lag(leader: BrokerId, partition: Partition, follower: BrokerId) -> Self {
        Self::Lag {
            leader,
            partition,
            follower,
        }
    }

    /// Returns the command of a fault budget that it spends.
    pub(crate) fn command(&self) -> Option<Command> {
        match self {
            Self::Command(command) => Some(command.clone()),
            Self::Move(_, partition, directory) => Some(Command::Log(*partition, LogCommand::Move(*directory))),
            _ => None,
        }
    }

    /// Returns the nearest step that a search would take by itself, so that its findings need no other steps.
    pub(crate) fn offered_by_search(self) -> Option<Self> {
        match self {
            Self::Overtake(..) | Self::DeleteAt(..) | Self::KeepSegments(..) => None,
            Self::PowerLogs(id, records) => Some(Self::Power(id, records.into_iter().max()?)),
            action => Some(action),
        }
    }

    /// Returns true for a timeout or a task that needs no fault of its own to fire again and again.
    pub(crate) fn is_timer(&self) -> bool {
        matches!(
            self,
            Self::Fire(..) | Self::Timeout(_) | Self::Controller(_) | Self::Lag { .. }
        )
    }
}
