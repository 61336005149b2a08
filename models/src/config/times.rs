//! The timeouts and intervals of a cluster and of its plain clients.

use alloc::collections::BTreeMap;

use sim_core::{Latency, Span};

use super::costs::WorkCosts;
use crate::terms::ids::ClientId;

/// Timeouts and intervals.
#[derive(Clone, Debug)]
pub struct Times {
    /// `broker.session.timeout.ms`.
    pub session: Span,
    /// `broker.heartbeat.interval.ms`, or the interval of the pings to ZooKeeper.
    pub heartbeat: Span,
    /// The time after which a heartbeat or a registration without a response fails.
    pub heartbeat_timeout: Span,
    /// The pause after a heartbeat or a registration has failed.
    pub heartbeat_backoff: Backoff,
    /// `controller.socket.timeout.ms`: the timeout of a broker's other requests to the controller.
    pub controller_request: Span,
    /// ZooKeeper's `tickTime`. A session ends at the first tick after its timeout.
    pub zookeeper_tick: Span,
    /// `controller.quorum.fetch.timeout.ms`.
    pub quorum_fetch: Span,
    /// `controller.quorum.election.timeout.ms`.
    pub quorum_election: Span,
    /// Whether the leader of the quorum tells waiting fetches of a new high watermark at once (KIP-1166).
    pub announces_commits: bool,
    /// `replica.lag.time.max.ms`.
    pub lag: Span,
    /// The interval at which a leader looks for followers that lag.
    pub isr_check: Span,
    /// `replica.fetch.wait.max.ms`.
    pub fetch_wait: Span,
    /// `replica.fetch.backoff.ms`.
    pub fetch_backoff: Span,
    /// `replica.high.watermark.checkpoint.interval.ms`.
    pub checkpoint: Span,
    /// The producer's `request.timeout.ms`.
    pub request: Span,
    /// The producer's `delivery.timeout.ms`.
    pub delivery: Span,
    /// The producer's `retry.backoff.ms`.
    pub retry: Span,
    /// The producer's `retry.backoff.max.ms`.
    pub retry_max: Span,
    /// `metadata.max.age.ms`: the interval of metadata refreshes, and the lifetime of a preferred read replica.
    pub metadata_age: Span,
    /// `leader.imbalance.check.interval.seconds`.
    pub balance: Span,
    /// `unclean.leader.election.interval.ms`.
    pub unclean_scan: Span,
    /// `controlled.shutdown.retry.backoff.ms`, only with ZooKeeper.
    pub shutdown_retry: Span,
    /// Delay between a leader's ISR change in ZooKeeper and its notification (Kafka: 5 s, checked every 2.5 s).
    pub isr_notice: Span,
    /// `remote.log.manager.task.interval.ms`.
    pub remote_tasks: Span,
    /// The time that work takes. Handlers take none, so the driver of a timed run makes their inputs wait.
    pub costs: WorkCosts,
    /// Network latency between two nodes.
    ///
    /// Differs from Kafka: all connections have the same distribution of latencies, unless a script slows a link down.
    /// A search has no latencies, so it is not affected.
    pub latency: Latency,
    /// Producers with other timeouts than `request` and `delivery`.
    pub producers: BTreeMap<ClientId, ProducerTimes>,
}

/// A pause that doubles with each failure. Kafka: `ExponentialBackoff`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Backoff {
    pub first: Span,
    pub max: Span,
}

impl Backoff {
    /// Returns a pause that does not grow.
    pub const fn fixed(span: Span) -> Self {
        Self { first: span, max: span }
    }

    /// Returns the pause after so many earlier failures.
    pub fn after(self, failures: u8) -> Span {
        Span::from_us(self.first.as_us().saturating_mul(1 << failures.min(16))).min(self.max)
    }

    /// Returns the shortest and the longest pause of a Java client, which adds a jitter of 20 % to a backoff that can grow.
    pub fn with_jitter(self, failures: u8) -> (Span, Span) {
        if self.max <= self.first {
            return (self.first, self.first);
        }
        let span = self.after(failures);
        let jitter = Span::from_us(span.as_us() / 5);
        (span.saturating_sub(jitter), span + jitter)
    }
}

/// The timeouts of one producer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ProducerTimes {
    /// Its `request.timeout.ms`.
    pub request: Span,
    /// Its `delivery.timeout.ms`.
    pub delivery: Span,
}

impl Times {
    /// The retry backoff of a plain producer or consumer after this number of doublings (KIP-580).
    ///
    /// Differs from Kafka: the retry backoff of a plain `Producer` or `Consumer` is exact. Kafka adds a random jitter of up to
    /// 20 %, and so does a `KafkaProducer`. A search has no clock, so it is not affected.
    pub(crate) fn backoff(&self, doubled: u8) -> Span {
        let backoff = Backoff {
            first: self.retry,
            max: self.retry_max,
        };
        backoff.after(doubled)
    }

    /// The timeouts of a producer.
    pub(crate) fn of_producer(&self, client: ClientId) -> ProducerTimes {
        let usual = ProducerTimes {
            request: self.request,
            delivery: self.delivery,
        };
        self.producers.get(&client).copied().unwrap_or(usual)
    }
}

impl Default for Times {
    fn default() -> Self {
        Self {
            session: Span::from_ms(9_000),
            heartbeat: Span::from_ms(2_000),
            heartbeat_timeout: Span::from_ms(2_000),
            heartbeat_backoff: Backoff::fixed(Span::from_ms(2_000)),
            controller_request: Span::from_s(30),
            zookeeper_tick: Span::from_s(2),
            quorum_fetch: Span::from_s(2),
            quorum_election: Span::from_s(1),
            announces_commits: true,
            lag: Span::from_ms(30_000),
            isr_check: Span::from_ms(15_000),
            fetch_wait: Span::from_ms(500),
            fetch_backoff: Span::from_ms(1_000),
            checkpoint: Span::from_ms(5_000),
            request: Span::from_ms(5_000),
            delivery: Span::from_ms(10_000),
            retry: Span::from_ms(100),
            retry_max: Span::from_ms(1_000),
            metadata_age: Span::from_s(300),
            balance: Span::from_s(300),
            unclean_scan: Span::from_s(300),
            shutdown_retry: Span::from_ms(5_000),
            isr_notice: Span::from_ms(5_000),
            remote_tasks: Span::from_s(30),
            costs: WorkCosts::default(),
            latency: Latency::fixed(500),
            producers: BTreeMap::new(),
        }
    }
}
