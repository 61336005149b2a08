//! The events with which the JVM responds to an order. `|` begins an event, and spaces separate its words.

use std::ops::Range;
use std::str::{FromStr, Split};

use models::fact::Stored;
use models::metadata::{BrokerState, PartitionState, Recovery};
use models::terms::ids::{BrokerId, Brokers, ClientId, LeaderEpoch, Node, Offset, Partition, PartitionEpoch, RecordId};
use models::terms::{TopicSettings, UncleanElection};

use crate::Error;
use crate::action::{Api, Link, Timer};
use crate::cluster::{
    ArmedTimer, Call, CallStage, Ending, FetchPosition, Follower, Leadership, Message, PartitionFields, PendingId,
    Replica, Stage,
};
use crate::disks::Segment;

/// One change in the JVM. A list has commas between its items, and is `-` if it has none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// `call ID STAGE FROM TO API FIELD=VALUE...`: a call has begun, or has reached another stage.
    Call(PendingId, Call),
    /// `timer ID BROKER KIND [DETAIL]`. A timer in the background only cleans up, or runs periodically.
    Timer(PendingId, ArmedTimer),
    /// `done ID`: a call or a timer is over.
    Done(PendingId),
    /// `process BROKER STAGE EPOCH APPLIED`, with the number of applied batches of metadata.
    Process {
        broker: BrokerId,
        stage: Stage,
        epoch: Option<u32>,
        applied: u32,
    },
    /// `ended BROKER HOW`
    Ended(BrokerId, Ending),
    /// `records BROKER PARTITION OFFSET:RECORD:EPOCH,...`: all records in the segments of a replica.
    Records(BrokerId, Partition, Vec<Stored>),
    /// `replica BROKER PARTITION ROLE ...`, with the fields of [`Replica`], or `none`.
    Replica(BrokerId, Partition, Option<Replica>),
    /// `replica BROKER PARTITION offline`
    ReplicaOffline(BrokerId, Partition),
    /// `segments BROKER PARTITION BASE:BATCH:BATCH,...`
    Segments(BrokerId, Partition, Vec<Segment>),
    /// `offline PARTITION BROKERS`: the replicas that the controller knows to be in an offline log directory.
    KnownOffline(Partition, Brokers),
    /// `registration BROKER EPOCH STATE`
    Registration(BrokerId, u32, BrokerState),
    /// `settings PARTITION MIN_ISR UNCLEAN`
    Settings(Partition, TopicSettings),
    /// `decision PARTITION ...`, with the fields of [`PartitionState`].
    Decision(Partition, PartitionState),
    /// `metadata COUNT`: the number of batches in the metadata log.
    Metadata(u32),
    /// `sessions BROKERS ORPHANED`. The registered process of an orphaned session is not running.
    Sessions { all: Brokers, orphaned: Brokers },
    /// `result ERROR`: the controller's response to an operator.
    Result(Option<String>),
    /// `stalled METHOD`
    Stalled(String),
    /// `continued`: the stalled thread has ended its step.
    Continued,
    /// `defect NAME`: the run has reached the place of a known defect, with or without its fix.
    Defect(String),
    /// `exception TYPE PLACE TEXT`: Kafka has logged an exception that is no error of the protocol, or has not handled one.
    Exception { kind: String, text: String },
    /// `frame TEXT`: one of Kafka's stack frames of the exception before it.
    Frame(String),
    /// `log TEXT`: a line of Kafka's own log.
    Log(String),
    /// `unfit BUG REASON`: the fix of a known bug cannot be attached to this Kafka.
    Unfit { bug: String, reason: String },
    /// `deleted PARTITION`: the controller has deleted its topic. No later event shows a replica of that topic.
    Deleted(Partition),
    /// `copy BROKER PARTITION START END`: the offsets of a replica's copy in another log directory, or `none`.
    Copy(BrokerId, Partition, Option<Range<Offset>>),
}

impl Event {
    /// Returns true if a timer can have another effect after it than before.
    pub(crate) fn is_change(&self) -> bool {
        !matches!(
            self,
            Self::Call(..)
                | Self::Timer(..)
                | Self::Done(_)
                | Self::Defect(_)
                | Self::Exception { .. }
                | Self::Frame(_)
                | Self::Log(_)
                | Self::Unfit { .. }
        )
    }
}

/// Parses the response to an order.
pub(crate) fn parse(line: &str) -> Result<Vec<Event>, Error> {
    let events = line.split('|').skip(1);
    events
        .map(|text| {
            Words(text.split(' '))
                .event()
                .ok_or_else(|| Error::Garbled(text.to_owned()))
        })
        .collect()
}

struct Words<'l>(Split<'l, char>);

impl<'l> Words<'l> {
    fn event(&mut self) -> Option<Event> {
        Some(match self.word()? {
            "call" => Event::Call(self.id()?, self.call()?),
            "timer" => self.timer()?,
            "done" => Event::Done(self.id()?),
            "process" => Event::Process {
                broker: self.broker()?,
                stage: self.one_of(&[
                    ("starting", Stage::Starting),
                    ("loaded", Stage::Loaded),
                    ("serving", Stage::Serving),
                    ("stopping", Stage::Stopping),
                ])?,
                epoch: self.word()?.parse().ok(),
                applied: self.number()?,
            },
            "ended" => Event::Ended(
                self.broker()?,
                self.one_of(&[
                    ("exited", Ending::Exited),
                    ("killed", Ending::Killed),
                    ("halted", Ending::Halted),
                ])?,
            ),
            "records" => Event::Records(self.broker()?, self.partition()?, list(self.word()?, stored)?),
            "replica" => self.replica()?,
            "segments" => Event::Segments(self.broker()?, self.partition()?, list(self.word()?, segment)?),
            "offline" => Event::KnownOffline(self.partition()?, self.brokers()?),
            "registration" => Event::Registration(
                self.broker()?,
                self.number()?,
                self.one_of(&[
                    ("fenced", BrokerState::Fenced),
                    ("unfenced", BrokerState::Unfenced),
                    ("stopping", BrokerState::ShuttingDown),
                ])?,
            ),
            "settings" => Event::Settings(
                self.partition()?,
                TopicSettings {
                    min_isr: self.number()?,
                    unclean: self.one_of(&[("0", UncleanElection::Refused), ("1", UncleanElection::Allowed)])?,
                },
            ),
            "decision" => Event::Decision(self.partition()?, self.decision()?),
            "metadata" => Event::Metadata(self.number()?),
            "sessions" => Event::Sessions {
                all: self.brokers()?,
                orphaned: self.brokers()?,
            },
            "result" => Event::Result(Some(self.word()?).filter(|error| *error != "NONE").map(str::to_owned)),
            "stalled" => Event::Stalled(self.word()?.to_owned()),
            "continued" => Event::Continued,
            "deleted" => Event::Deleted(self.partition()?),
            "copy" => Event::Copy(self.broker()?, self.partition()?, self.offsets()),
            name => self.remark(name)?,
        })
    }

    /// Parses an event that changes no state.
    fn remark(&mut self, name: &str) -> Option<Event> {
        Some(match name {
            "defect" => Event::Defect(self.word()?.to_owned()),
            "exception" => Event::Exception {
                kind: format!("{} in {}", self.word()?, self.word()?),
                text: self.rest(),
            },
            "frame" => Event::Frame(self.rest()),
            "log" => Event::Log(self.rest()),
            "unfit" => Event::Unfit {
                bug: self.word()?.to_owned(),
                reason: self.rest(),
            },
            _ => return None,
        })
    }

    fn offsets(&mut self) -> Option<Range<Offset>> {
        Some(Offset(self.number()?)..Offset(self.number()?))
    }

    fn rest(&mut self) -> String {
        self.0.by_ref().collect::<Vec<_>>().join(" ")
    }

    fn call(&mut self) -> Option<Call> {
        let stage = self.one_of(&[
            ("REQUEST", CallStage::Request),
            ("HANDLED", CallStage::Handled),
            ("PARKED", CallStage::Parked),
            ("RESPONSE", CallStage::Response),
            ("LATE", CallStage::Late),
            ("CLOSED", CallStage::Closed),
        ])?;
        let (from, to, name) = (self.node()?, self.node()?, self.word()?);
        let api = Api::ALL.into_iter().find(|api| api.name() == name)?;
        let (mut request, mut response) = (Message::default(), Message::default());
        let message = match stage {
            CallStage::Response => &mut response,
            _ => &mut request,
        };
        for field in self.0.by_ref() {
            add_field(message, field.split_once('=')?)?;
        }
        Some(Call {
            link: Link { from, to, api },
            stage,
            request,
            response,
            is_orphaned: false,
        })
    }

    fn timer(&mut self) -> Option<Event> {
        let (id, broker, kind) = (self.id()?, self.broker()?, self.word()?);
        let timer = match kind {
            "heartbeat" => Timer::Heartbeat,
            "backoff" => Timer::Backoff(self.broker()?),
            "exit" => Timer::Exit,
            "task" | "background" => Timer::Task(self.word()?.into()),
            _ => return None,
        };
        let armed = ArmedTimer {
            broker,
            timer,
            is_background: kind == "background",
        };
        Some(Event::Timer(id, armed))
    }

    fn replica(&mut self) -> Option<Event> {
        let (id, partition) = (self.broker()?, self.partition()?);
        Some(match self.word()? {
            "none" => Event::Replica(id, partition, None),
            "offline" => Event::ReplicaOffline(id, partition),
            role => Event::Replica(id, partition, Some(self.loaded_replica(role)?)),
        })
    }

    fn loaded_replica(&mut self, role: &str) -> Option<Replica> {
        Some(Replica {
            leader: self.word()?.parse().ok().map(BrokerId),
            leader_epoch: LeaderEpoch(self.number_or_zero()?),
            partition_epoch: PartitionEpoch(self.number_or_zero()?),
            start: Offset(self.number()?),
            high_watermark: Offset(self.number()?),
            end: Offset(self.number()?),
            min_isr: self.number()?,
            epochs: list(self.word()?, |entry| {
                let (epoch, start) = entry.split_once(':')?;
                Some((LeaderEpoch(epoch.parse().ok()?), Offset(start.parse().ok()?)))
            })?,
            leadership: match role {
                "leader" => Some(self.leadership()?),
                _ => None,
            },
        })
    }

    fn leadership(&mut self) -> Option<Leadership> {
        Some(Leadership {
            isr: self.brokers()?,
            maximal_isr: self.brokers()?,
            proposal: self.brokers()?,
            followers: list(self.word()?, |follower| {
                let mut parts = Words(follower.split(':'));
                Some(Follower {
                    id: parts.broker()?,
                    end: parts.word()?.parse().ok().map(Offset),
                    was_caught_up: parts.word()? == "1",
                    broker_epoch: parts.word()?.parse().ok(),
                })
            })?,
        })
    }

    fn decision(&mut self) -> Option<PartitionState> {
        Some(PartitionState {
            leader: self.word()?.parse().ok().map(BrokerId),
            leader_epoch: LeaderEpoch(self.number()?),
            partition_epoch: PartitionEpoch(self.number()?),
            replicas: self.brokers()?,
            adding: self.brokers()?,
            removing: self.brokers()?,
            isr: self.brokers()?,
            elr: self.brokers()?,
            last_known_elr: self.brokers()?,
            recovery: self.one_of(&[("0", Recovery::Recovered), ("1", Recovery::Recovering)])?,
        })
    }

    fn word(&mut self) -> Option<&'l str> {
        self.0.next()
    }

    fn number<N: FromStr>(&mut self) -> Option<N> {
        self.word()?.parse().ok()
    }

    /// A replica has the epoch -1 while a stalled thread is creating it.
    fn number_or_zero(&mut self) -> Option<u32> {
        Some(self.word()?.parse().unwrap_or(0))
    }

    fn one_of<T: Copy>(&mut self, values: &[(&str, T)]) -> Option<T> {
        let word = self.word()?;
        values.iter().find(|(name, _)| *name == word).map(|(_, value)| *value)
    }

    fn id(&mut self) -> Option<PendingId> {
        self.number().map(PendingId)
    }

    fn broker(&mut self) -> Option<BrokerId> {
        self.number().map(BrokerId)
    }

    fn partition(&mut self) -> Option<Partition> {
        self.number().map(Partition)
    }

    fn brokers(&mut self) -> Option<Brokers> {
        self.word().map(brokers)
    }

    fn node(&mut self) -> Option<Node> {
        Some(match self.word()? {
            "controller" => Node::Controller,
            word => match word.strip_prefix('c') {
                Some(index) => Node::Client(ClientId(index.parse().ok()?)),
                None => Node::Broker(BrokerId(word.parse().ok()?)),
            },
        })
    }
}

/// Leaves out -1, which Kafka 4.1 can store as a last known leader.
fn brokers(text: &str) -> Brokers {
    text.split(',').filter_map(|id| id.parse().ok()).map(BrokerId).collect()
}

fn list<T>(text: &str, item: impl Fn(&str) -> Option<T>) -> Option<Vec<T>> {
    text.split(',').filter(|part| *part != "-").map(item).collect()
}

fn stored(text: &str) -> Option<Stored> {
    let mut parts = Words(text.split(':'));
    Some(Stored {
        offset: Offset(parts.number()?),
        record: RecordId(parts.number()?),
        epoch: LeaderEpoch(parts.number_or_zero()?),
    })
}

fn segment(text: &str) -> Option<Segment> {
    let mut offsets = text.split(':').map(|number| number.parse().ok().map(Offset));
    Some(Segment {
        base: offsets.next()??,
        batches: offsets.collect::<Option<_>>()?,
    })
}

fn fetch_position(text: &str) -> Option<FetchPosition> {
    let mut parts = Words(text.split(':'));
    Some(FetchPosition {
        partition: parts.partition()?,
        offset: Offset(parts.number()?),
        epoch: LeaderEpoch(parts.number_or_zero()?),
    })
}

/// Adds a field to the last partition of a message, or to the message itself before the first one.
fn add_field(message: &mut Message, (name, value): (&str, &str)) -> Option<()> {
    let number = || value.parse::<u32>().ok();
    match (name, message.partitions.last_mut()) {
        ("partition", _) => message.partitions.push(PartitionFields {
            partition: Partition(value.parse().ok()?),
            ..PartitionFields::default()
        }),
        ("error", None) => message.error = Some(value.to_owned()),
        ("offset", None) => message.offset = number().map(Offset),
        ("broker_epoch", None) => message.broker_epoch = number(),
        ("wants", None) => (message.wants_shutdown, message.wants_fence) = (value == "shutdown", value == "fence"),
        ("session", _) => message.session = list(value, fetch_position)?,
        ("error", Some(part)) => part.error = Some(value.to_owned()),
        ("offset", Some(part)) => part.offset = number().map(Offset),
        ("epoch", Some(part)) => part.epoch = value.parse().ok().map(LeaderEpoch),
        ("partition_epoch", Some(part)) => part.partition_epoch = value.parse().ok().map(PartitionEpoch),
        ("high_watermark", Some(part)) => part.high_watermark = number().map(Offset),
        ("end_offset", Some(part)) => part.diverging_end = number().map(Offset),
        ("isr", Some(part)) => part.isr = brokers(value),
        ("records", Some(part)) => part.records = list(value, stored)?,
        _ => return None,
    }
    Some(())
}
