//! The state of a client: its metadata, and the progress of its workload.

use alloc::boxed::Box;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};
use sim_core::Timers;

use super::application::Application;
use super::sender::Sender;
use crate::config::{ClientKind, Config, Wants};
use crate::message::{Command, Msg};
use crate::terms::ids::{BrokerId, Brokers, ClientId, LeaderEpoch, Offset, Partition, RecordId, TopicId};
use crate::terms::{Acks, Code, Records, Timer};

/// The first producer id of a workload. Brokers give lower ones to the producers of commands.
const WORKLOAD_IDS: i64 = 1_000_000;

/// The state of a client.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Client {
    /// The leader and its epoch, according to the client's metadata.
    pub leader: Option<(BrokerId, LeaderEpoch)>,
    /// The topic id and the largest leader epoch that the client has received. Kept when `leader` is reset. Kafka:
    /// `Metadata.lastSeenLeaderEpochs`.
    pub seen: Option<(TopicId, LeaderEpoch)>,
    /// With a clock: whether the metadata is older than `metadata.max.age.ms`. The client then refreshes it before its
    /// next request.
    pub outdated: bool,
    /// The broker with the client's request in flight.
    pub waits_for: Option<BrokerId>,
    /// Without a clock: brokers that refused a metadata request of the current search for the leader. The client tries
    /// the others first.
    pub unreachable: Brokers,
    /// The workload.
    pub work: Work,
    /// Request, delivery and retry timers.
    pub timers: Timers<Timer>,
}

/// The workload of a client, with its progress.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Work {
    /// Sends batches.
    Producer {
        /// Remaining batches of its workload.
        left: u32,
        /// The current batch.
        sending: Option<Sending>,
    },
    /// Reads records.
    Consumer(Consuming),
    /// Passes on the requests of clients outside the simulation.
    Relay(Box<Relay>),
    /// Is a member of a group, or numbers its batches.
    Application(Box<Application>),
    /// Sends records with the rules of a library.
    Sender(Box<Sender>),
}

/// The state of a client that passes on requests.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Relay {
    /// The batches without a response, oldest first.
    pub batches: Vec<InFlight>,
    /// The last arrival: a response, or none after a disconnect.
    pub response: Option<Msg>,
}

/// A batch that a relay has passed on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct InFlight {
    pub to: BrokerId,
    pub first: RecordId,
    /// The number of records.
    pub count: u32,
    /// The `acks` setting.
    pub acks: Acks,
}

impl Default for Work {
    fn default() -> Self {
        Self::Producer { left: 0, sending: None }
    }
}

impl Client {
    /// A client at the start of its workload.
    pub fn new(config: &Config, id: ClientId) -> Self {
        let work = match &config.clients[usize::from(id.0)].kind {
            ClientKind::Producer(producer) if config.senders.contains_key(&id) => {
                let is_idempotent = config.senders[&id].settings.idempotent;
                let id = is_idempotent.then_some(WORKLOAD_IDS + i64::from(id.0));
                let topic = config.placed(producer.partition).topic;
                Work::Sender(Box::new(Sender::new(topic, producer.batches, id)))
            }
            ClientKind::Producer(producer) => Work::Producer {
                left: producer.batches,
                sending: None,
            },
            ClientKind::Consumer(_) => Work::Consumer(Consuming::default()),
        };
        Self {
            work: Application::new(config, id).map_or(work, |own| Work::Application(Box::new(own))),
            ..Self::default()
        }
    }

    /// Whether no batch or fetch is in progress.
    pub fn is_idle(&self) -> bool {
        match &self.work {
            Work::Producer { sending, .. } => sending.is_none(),
            Work::Consumer(consuming) => consuming.is_idle(),
            Work::Relay(relay) => relay.batches.is_empty(),
            Work::Application(own) => own.is_idle(),
            Work::Sender(own) => own.is_idle(),
        }
    }

    /// The next command of the workload, when actions are explored.
    pub fn next_command(&self) -> Option<Command> {
        match &self.work {
            Work::Producer { left: 0, .. }
            | Work::Producer { sending: Some(_), .. }
            | Work::Relay(_)
            | Work::Application(_) => None,
            Work::Producer { .. } => Some(Command::SendNext),
            Work::Sender(own) => (own.left > 0).then_some(Command::SendNext),
            Work::Consumer(consuming) => consuming.is_idle().then_some(Command::Poll),
        }
    }
}

/// The current batch of a producer.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Sending {
    pub partition: Partition,
    pub records: Records,
    /// The `acks` setting.
    pub acks: Acks,
    /// Remaining retries.
    pub retries: u8,
    /// With a clock: the number of failed attempts.
    pub failures: u8,
    /// With a clock: the last error.
    pub error: Option<Code>,
}

/// The state of a consumer.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Consuming {
    /// The offset of the next record to read.
    pub position: Offset,
    /// Whether a poll is in progress.
    pub busy: bool,
    /// The leader epoch of the last record read. Includes the record itself, unless a validation has changed the
    /// position.
    pub last: Option<(Option<RecordId>, LeaderEpoch)>,
    /// The leader epoch in which the position was last validated (KIP-320).
    pub validated: LeaderEpoch,
    /// The largest end offset that the consumer has received from `ListOffsets`.
    pub end: Offset,
    /// The replica that the consumer reads from instead of the leader (`preferredReadReplica`, KIP-392).
    pub preferred: Option<BrokerId>,
    /// The largest high watermark that the consumer has received, with its leader epoch. Only kept if followers serve
    /// consumers.
    pub shown: Option<(LeaderEpoch, Offset)>,
}

impl Consuming {
    /// Whether no poll is in progress.
    pub fn is_idle(&self) -> bool {
        !self.busy
    }

    /// The next request: for the end offset, for a validation of the position, or for records.
    pub(crate) fn request(&mut self, config: &Config, me: ClientId, partition: Partition, current: LeaderEpoch) -> Msg {
        self.busy = true;
        let ClientKind::Consumer(consumer) = &config.clients[usize::from(me.0)].kind else {
            panic!("a client's work is of its kind")
        };
        match (consumer.wants, self.last) {
            (Wants::EndOffset, _) => Msg::AskEnd { partition, current },
            (Wants::Records, Some((_, epoch)))
                if self.validated < current && config.client_rules().consumer_epoch().is_on() =>
            {
                Msg::Validate {
                    partition,
                    current,
                    epoch,
                }
            }
            (Wants::Records, _) => Msg::Read {
                partition,
                epoch: Some(current),
                from: self.position,
            },
        }
    }

    /// The broker that gets the request. Only fetches go to the preferred read replica. Kafka:
    /// `AbstractFetch.selectReadReplica`.
    pub(crate) fn asks(&self, msg: &Msg, leader: BrokerId) -> BrokerId {
        match msg {
            Msg::Read { .. } => self.preferred.unwrap_or(leader),
            _ => leader,
        }
    }

    /// Records a received high watermark. Returns the largest earlier one of this leader epoch.
    pub(crate) fn show(&mut self, epoch: LeaderEpoch, end: Offset) -> Offset {
        let before = self.shown.filter(|(known, _)| *known == epoch);
        let before = before.map_or(Offset::ZERO, |(_, end)| end);
        self.shown = Some((epoch, before.max(end)));
        before
    }

    pub(crate) fn abandon(&mut self) {
        self.busy = false;
    }

    /// Resets the position.
    ///
    /// Differs from Kafka: a plain `Consumer` with `reset: Latest` starts again at the beginning of the log. A real
    /// consumer starts at the end.
    pub(crate) fn start_over(&mut self) {
        self.position = Offset::ZERO;
        self.last = None;
    }
}
