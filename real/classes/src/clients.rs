//! The producers and consumers of a run. Each has one request in flight, and may send it to any broker.

use models::config::{ClientKind, Config, ProducerConfig, Reset, Wants};
use models::fact::Fact;
use models::terms::ids::{BrokerId, ClientId, LeaderEpoch, Offset, Partition, RecordId, TopicId};
use models::terms::{Acks, Records};

use crate::cluster::{Call, CallStage};

/// The errors after which a producer sends its batch again. Kafka: `RetriableException`.
pub(crate) const RETRIABLE: [&str; 7] = [
    "NOT_LEADER_OR_FOLLOWER",
    "LEADER_NOT_AVAILABLE",
    "UNKNOWN_TOPIC_OR_PARTITION",
    "REQUEST_TIMED_OUT",
    "NOT_ENOUGH_REPLICAS",
    "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
    "KAFKA_STORAGE_ERROR",
];

#[derive(Clone, Debug)]
pub(crate) struct Client {
    pub(crate) partition: Partition,
    pub(crate) is_waiting: bool,
    /// Whether a broker that still has a deleted topic of this name may handle its request. Such a response promises nothing.
    pub(crate) may_ask_deleted_topic: bool,
    pub(crate) work: Work,
}

/// The replica that has responded.
#[derive(Clone, Copy)]
pub(crate) struct Source {
    pub(crate) from: BrokerId,
    pub(crate) topic: TopicId,
    pub(crate) log_start: Offset,
}

#[derive(Clone, Debug)]
pub(crate) enum Work {
    Producer(Producer),
    Consumer(Consumer),
}

#[derive(Clone, Debug)]
pub(crate) struct Producer {
    config: ProducerConfig,
    /// The first record of the current or next batch.
    next: u32,
    batches_left: u32,
    /// The number of times that the current batch was sent.
    pub(crate) attempts: u16,
    sequence: Option<Sequence>,
}

/// The numbers of an idempotent producer's next batch (KIP-98).
#[derive(Clone, Copy, Debug)]
struct Sequence {
    id: u16,
    epoch: u16,
    first: u32,
}

#[derive(Clone, Debug)]
pub(crate) struct Consumer {
    wants: Wants,
    reset: Reset,
    has_failed: bool,
    position: Offset,
    /// The largest leader epoch that it has seen in a broker's metadata.
    epoch: LeaderEpoch,
    /// The largest end offset that it has received.
    end: Offset,
}

impl Client {
    pub(crate) fn new(config: &Config, id: ClientId) -> Self {
        let work = match &config.clients[usize::from(id.0)].kind {
            ClientKind::Producer(producer) => Work::Producer(Producer {
                config: producer.clone(),
                next: config.records_of(id).start,
                batches_left: producer.batches,
                attempts: 0,
                sequence: config.idempotent.contains(&id).then_some(Sequence {
                    id: id.0,
                    epoch: 0,
                    first: 0,
                }),
            }),
            ClientKind::Consumer(consumer) => Work::Consumer(Consumer {
                wants: consumer.wants,
                reset: consumer.reset,
                has_failed: false,
                position: Offset::ZERO,
                epoch: LeaderEpoch(0),
                end: Offset::ZERO,
            }),
        };
        Self {
            partition: config.target(id),
            is_waiting: false,
            may_ask_deleted_topic: false,
            work,
        }
    }

    pub(crate) fn can_send(&self) -> bool {
        !self.is_waiting
            && match &self.work {
                Work::Producer(producer) => producer.batches_left > 0,
                Work::Consumer(consumer) => !consumer.has_failed,
            }
    }

    /// Returns the batch that a producer has sent, or is going to send, with its `acks`.
    pub(crate) fn batch(&self) -> Option<(Records, Acks)> {
        match &self.work {
            Work::Producer(producer) if producer.batches_left > 0 => Some((producer.records(), producer.config.acks)),
            Work::Producer(_) | Work::Consumer(_) => None,
        }
    }

    /// Returns true if a producer has a batch that it must send again.
    pub(crate) fn must_retry(&self) -> bool {
        !self.is_waiting && matches!(&self.work, Work::Producer(producer) if producer.attempts > 0)
    }

    /// Returns the end of the order for its next request, to a broker with this leader epoch.
    pub(crate) fn send(&mut self, epoch: LeaderEpoch) -> String {
        self.is_waiting = true;
        match &mut self.work {
            Work::Producer(producer) => producer.send(),
            Work::Consumer(consumer) => {
                consumer.epoch = consumer.epoch.max(epoch);
                match consumer.wants {
                    Wants::Records => format!("fetch {} {}", consumer.position, consumer.epoch.0),
                    Wants::EndOffset => format!("end {}", consumer.epoch.0),
                }
            }
        }
    }

    /// Begins anew, because its topic is deleted.
    pub(crate) fn forget_topic(&mut self) {
        self.may_ask_deleted_topic = true;
        if let Work::Consumer(consumer) = &mut self.work {
            consumer.position = Offset::ZERO;
            consumer.end = Offset::ZERO;
            consumer.epoch = LeaderEpoch(0);
        }
    }

    /// Handles the end of its call, in whichever stage that was.
    pub(crate) fn receive(&mut self, call: &Call, source: Source) -> Option<Fact> {
        self.is_waiting = false;
        match &mut self.work {
            Work::Producer(producer) => producer.receive(call).filter(|_| !self.may_ask_deleted_topic),
            Work::Consumer(consumer) if call.stage == CallStage::Response && !self.may_ask_deleted_topic => {
                consumer.receive(call, self.partition, source)
            }
            Work::Consumer(_) => None,
        }
    }
}

impl Producer {
    fn records(&self) -> Records {
        let count = u32::from(self.config.batch_records);
        (self.next..self.next + count).map(RecordId).collect()
    }

    fn send(&mut self) -> String {
        self.attempts += 1;
        let acks = match self.config.acks {
            Acks::None => 0,
            Acks::Leader => 1,
            Acks::All => -1,
        };
        let sequence = match self.sequence {
            Some(Sequence { id, epoch, first }) => format!("{id} {epoch} {first}"),
            None => "-1 -1 -1".to_owned(),
        };
        format!("produce {acks} {} {} {sequence}", self.next, self.config.batch_records)
    }

    fn receive(&mut self, call: &Call) -> Option<Fact> {
        let records = self.records();
        let base = call.response.offset.filter(|_| call.response.error.is_none());
        if let Some(base) = base {
            self.finish_batch(true);
            return Some(Fact::Acked {
                partition: self.config.partition,
                acks: self.config.acks,
                base,
                records,
            });
        }
        let is_retriable = call
            .response
            .error
            .as_deref()
            .is_none_or(|error| RETRIABLE.contains(&error));
        if !is_retriable || self.config.acks == Acks::None || self.attempts > u16::from(self.config.retries) {
            self.finish_batch(false);
        }
        None
    }

    fn finish_batch(&mut self, is_stored: bool) {
        let count = u32::from(self.config.batch_records);
        (self.next, self.batches_left, self.attempts) = (self.next + count, self.batches_left - 1, 0);
        if let Some(sequence) = &mut self.sequence {
            // Kafka's producer does not know whether a failed batch was stored, so it begins a new epoch (KIP-360).
            (sequence.epoch, sequence.first) = if is_stored {
                (sequence.epoch, sequence.first + count)
            } else {
                (sequence.epoch + 1, 0)
            };
        }
    }
}

impl Consumer {
    fn receive(&mut self, call: &Call, partition: Partition, source: Source) -> Option<Fact> {
        let Source { from, topic, log_start } = source;
        if self.wants == Wants::EndOffset {
            let (end, before) = (call.response.offset?, self.end);
            self.end = before.max(end);
            return Some(Fact::EndTold { partition, end, before });
        }
        let fields = call.response.partitions.first()?;
        let position = self.position;
        match fields.error.as_deref() {
            None => {
                // A response begins with the whole batch of the fetch offset.
                let records = fields.records.iter().filter(|stored| stored.offset >= position);
                self.position = records.clone().next_back().map_or(position, |last| last.offset.plus(1));
                Some(Fact::Delivered {
                    partition,
                    topic,
                    from,
                    records: records.map(|stored| (stored.offset, stored.record)).collect(),
                    end: fields.high_watermark?,
                    shown: Offset::ZERO,
                })
            }
            Some("OFFSET_OUT_OF_RANGE") => {
                self.has_failed = self.reset == Reset::Fail;
                self.position = log_start;
                // Records below the log start are gone for a reason that other properties judge.
                (position > log_start).then_some(Fact::StartedOver {
                    partition,
                    from,
                    position,
                })
            }
            Some(_) => None,
        }
    }
}
