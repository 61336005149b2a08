//! The settings of a producer with the rules of a library, and the defaults of the Java client and of librdkafka.

use sim_core::Span;

use super::Backoff;
use crate::rules::coordination::Rules;
use crate::terms::ids::Partition;
use crate::terms::{Acks, BatchTimer};

/// A client waits this much longer than `request.timeout.ms`, so that the response of a broker to its own timeout arrives first.
pub const RESPONSE_MARGIN: Span = Span::from_ms(200);

/// A client library.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Library {
    /// A request has a batch of each partition that its broker leads. A failed batch returns to the front of its queue.
    Java,
    /// A request has one batch. A failed batch returns to its old place in the queue. librdkafka: `rd_kafka_ProduceRequest`.
    Librdkafka,
}

/// How long records without a key go to one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stickiness {
    /// Each record goes to the next partition, from the first one on (`RoundRobinPartitioner`).
    RoundRobin,
    /// The same from a random partition on (the Java client up to 2.3).
    None,
    /// Until their batch is full or sent (KIP-480).
    Batch,
    /// For `batch.size` bytes and up to the end of that batch. Partitions with long queues are drawn less often (KIP-794).
    Bytes,
    /// For `sticky.partitioning.linger.ms` (librdkafka). With zero, each record has a draw.
    Time(Span),
}

/// The properties of a producer. Kafka: `ProducerConfig`; librdkafka: `CONFIGURATION.md`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    pub library: Library,
    pub acks: Acks,
    /// `enable.idempotence`
    pub idempotent: bool,
    /// `retries`. `u8::MAX` is no limit.
    pub retries: u8,
    /// `max.in.flight.requests.per.connection`
    pub in_flight: u32,
    /// `batch.size`
    pub batch_bytes: u32,
    /// `batch.num.messages`
    pub batch_records: u32,
    /// `max.request.size`
    pub request_bytes: u32,
    pub stickiness: Stickiness,
    /// `linger.ms`
    pub linger: Span,
    /// `request.timeout.ms`
    pub request: Span,
    /// `delivery.timeout.ms`
    pub delivery: Span,
    /// `max.block.ms`. librdkafka has none: its records wait for metadata until their delivery timeout.
    pub block: Option<Span>,
    /// `retry.backoff.ms`
    pub backoff: Span,
    /// `retry.backoff.max.ms` (KIP-580)
    pub backoff_max: Span,
    /// `reconnect.backoff.ms` and `reconnect.backoff.max.ms`
    pub reconnect: Backoff,
    /// `metadata.max.age.ms`, or `topic.metadata.refresh.interval.ms` of librdkafka.
    pub metadata_age: Span,
}

/// A producer with the rules of a library.
#[derive(Clone, Debug)]
pub struct SenderConfig {
    pub settings: Settings,
    /// The rules of numbered batches, in the producer and in its leaders.
    pub rules: Rules,
    /// The partition of its workload, unless the partitioner selects one for each record.
    pub partition: Option<Partition>,
    /// The number of records of its workload that its application sends at once.
    pub burst: u32,
}

impl Settings {
    /// Returns the defaults of the Java client of a release.
    ///
    /// Differs from Kafka: a `KafkaProducer` of a release before 2.1 has a delivery timeout of two minutes. The Java client of those
    /// releases fails a batch that has waited for `request.timeout.ms`, so its records fail sooner in a long outage.
    pub fn java(release: (u32, u32)) -> Self {
        let since = |first| release >= first;
        Self {
            library: Library::Java,
            // KIP-679
            acks: if since((3, 0)) { Acks::All } else { Acks::Leader },
            idempotent: since((3, 0)),
            // KIP-91
            retries: if since((2, 1)) { u8::MAX } else { 0 },
            in_flight: 5,
            batch_bytes: 16_384,
            batch_records: u32::MAX,
            request_bytes: 1_048_576,
            stickiness: match release {
                _ if since((3, 3)) => Stickiness::Bytes,
                _ if since((2, 4)) => Stickiness::Batch,
                _ => Stickiness::None,
            },
            // KIP-1030
            linger: Span::from_ms(if since((4, 0)) { 5 } else { 0 }),
            request: Span::from_s(30),
            delivery: Span::from_s(120),
            block: Some(Span::from_s(60)),
            backoff: Span::from_ms(100),
            backoff_max: Span::from_ms(if since((3, 7)) { 1_000 } else { 100 }),
            // KIP-144
            reconnect: Backoff {
                first: Span::from_ms(50),
                max: Span::from_ms(if since((0, 11)) { 1_000 } else { 50 }),
            },
            metadata_age: Span::from_s(300),
        }
    }

    /// Returns the defaults of librdkafka 2.
    pub fn librdkafka() -> Self {
        Self {
            library: Library::Librdkafka,
            idempotent: false,
            in_flight: 1_000_000,
            batch_bytes: 1_000_000,
            batch_records: 10_000,
            stickiness: Stickiness::Time(Span::from_ms(10)),
            delivery: Span::from_s(300),
            block: None,
            ..Self::java((4, 0))
        }
    }

    /// Returns the pause before the retry of a batch, or before the next metadata request.
    pub(crate) fn retry_backoff(&self) -> Backoff {
        Backoff {
            first: self.backoff,
            max: self.backoff_max.max(self.backoff),
        }
    }

    /// Returns the length of a timer.
    pub(crate) fn span(&self, timer: BatchTimer) -> Span {
        match (timer, self.stickiness) {
            (BatchTimer::Linger, _) => self.linger,
            (BatchTimer::Backoff(doubled), _) => self.retry_backoff().after(doubled),
            (BatchTimer::Request, _) => self.request + RESPONSE_MARGIN,
            (BatchTimer::Delivery, _) => self.delivery,
            (BatchTimer::Blocked, _) => self.block.unwrap_or(self.delivery),
            (BatchTimer::Sticky, Stickiness::Time(span)) => span,
            (BatchTimer::Sticky, _) => Span::ZERO,
        }
    }
}
