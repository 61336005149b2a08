//! A broker of a timed run as the host of a coordinator. It collects the effects, and the cluster performs them afterwards.

use std::collections::BTreeMap;

use models::coordinator::{RequestId, TopicPartition, group, txn};
use models::hosting::runtime::{Host, Record, Stored};
use models::replication::Leadership;
use models::state::coordinator::{HostedGroup, HostedTransaction};
use models::terms::ids::{BrokerId, Offset, Partition};
use sim_core::{Instant, Span};
use sim_formats::names;
use sim_formats::names::responded;

use super::{Call, Place, Reply, Sender};
use crate::Cluster;
use crate::driver::Guide;
use crate::state::image;

/// Number of producer ids that a broker reserves at once.
const BLOCK: i64 = 1_000;

/// The blocks of producer ids that the controller has given to brokers. Kafka: `ProducerIdManager`.
#[derive(Clone, Debug, Default)]
pub(crate) struct ProducerIds {
    next: BTreeMap<BrokerId, i64>,
    blocks: i64,
}

impl ProducerIds {
    /// Returns the next producer id of a broker, from its block or from the next free one.
    fn peek(&self, broker: BrokerId) -> i64 {
        let known = self.next.get(&broker).copied();
        known.filter(|id| id % BLOCK != 0).unwrap_or(self.blocks * BLOCK)
    }

    /// Returns the next producer id of a broker, and uses it up.
    pub(crate) fn take(&mut self, broker: BrokerId) -> i64 {
        let id = self.peek(broker);
        self.blocks += i64::from(id % BLOCK == 0);
        self.next.insert(broker, id + 1);
        id
    }

    /// Drops the rest of a broker's block, because its process has ended.
    pub(super) fn release(&mut self, broker: BrokerId) {
        self.next.remove(&broker);
    }
}

/// An order of a coordinator to its broker.
pub(crate) enum Effect {
    Append(Record<String, String>),
    Respond(RequestId, Reply),
    /// Sends the marker of a transactional id to the leader of a partition.
    Mark(String, Place, txn::Marker),
    TakeProducerId,
}

/// The replica of a coordinator during one input.
pub(crate) struct CoordinatorHost<'a, 'c, G> {
    cluster: &'a Cluster<'c, G>,
    place: Place,
    /// The number of records in the appends among `effects`.
    appended: usize,
    pub(super) effects: Vec<Effect>,
}

impl<'a, 'c, G> CoordinatorHost<'a, 'c, G> {
    pub(super) fn new(cluster: &'a Cluster<'c, G>, place: Place) -> Self {
        Self {
            cluster,
            place,
            appended: 0,
            effects: Vec::new(),
        }
    }
}

impl<'c, G: Guide<'c>> Host for CoordinatorHost<'_, 'c, G> {
    type Group = String;
    type Transaction = String;

    fn now(&self) -> Instant {
        self.cluster.now()
    }

    fn leadership(&self) -> Option<Leadership> {
        self.cluster.leadership(self.place)
    }

    fn stored(&self) -> Stored<String, String> {
        self.cluster.records_at(self.place).cloned().collect()
    }

    fn append(&mut self, record: Record<String, String>) -> Offset {
        self.appended += match &record {
            Record::Group(_, entries) => entries.len(),
            Record::Transaction(..) => 1,
        };
        self.effects.push(Effect::Append(record));
        let log = self.cluster.log(self.place.0, self.place.1);
        log.expect("a coordinator has a replica").end().plus(self.appended)
    }

    fn group_config(&self) -> group::Config {
        self.cluster.group_config()
    }

    fn transaction_config(&self) -> txn::Config {
        self.cluster.transaction_config()
    }

    fn partition_count(&self, topic: &str) -> u32 {
        self.cluster.partition_count(topic)
    }

    fn partition(&self, name: &TopicPartition) -> Option<Partition> {
        let planned = names::partition(self.cluster.timed.world.config(), &responded(name));
        planned.filter(|_| self.cluster.has_topic(&name.topic))
    }

    fn next_producer_id(&self, _: &String) -> i64 {
        self.cluster.coordinators.producer_ids.peek(self.place.0)
    }

    fn take_producer_id(&mut self) {
        self.effects.push(Effect::TakeProducerId);
    }

    /// Kafka: `TransactionStateManager`.
    fn checked_at(&self, timer: txn::Timer, due: Instant) -> Instant {
        let configured = match timer {
            txn::Timer::Timeout => self.cluster.timeout_check_interval(),
            txn::Timer::Expiry => self.cluster.millis(
                "transaction.remove.expired.transaction.cleanup.interval.ms",
                Span::from_s(3_600),
            ),
        };
        let first = self.cluster.coordinators.first_check.unwrap_or_default();
        let interval = configured.max(Span::from_ms(1));
        let chosen = self.cluster.guide.timeout_check(self.place.0, due, interval);
        let periodic = first + interval * due.saturating_since(first).as_us().div_ceil(interval.as_us());
        chosen.filter(|_| timer == txn::Timer::Timeout).unwrap_or(periodic)
    }

    fn respond_for_group(&mut self, _: &mut HostedGroup, request: RequestId, response: group::Response) {
        self.effects.push(Effect::Respond(request, Reply::Group(response)));
    }

    fn respond_for_transaction(&mut self, _: &mut HostedTransaction, request: RequestId, response: txn::Response) {
        self.effects
            .push(Effect::Respond(request, Reply::Transaction(response)));
    }

    /// A marker for a deleted topic goes to the coordinator's own broker, which confirms it.
    fn send_marker(&mut self, id: &String, partition: Partition, marker: txn::Marker) -> Option<BrokerId> {
        let known = image(&self.cluster.timed.world, self.place.0).partition(partition);
        let leader = known.map_or(Some(self.place.0), |state| state.leader)?;
        self.effects.push(Effect::Mark(id.clone(), (leader, partition), marker));
        Some(leader)
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    pub(super) fn perform_effects(&mut self, place: Place, effects: Vec<Effect>) {
        for effect in effects {
            match effect {
                Effect::Append(record) => self.append_entries(place, record),
                Effect::Respond(request, reply) => self.respond(request, reply),
                Effect::Mark(id, leader, marker) => {
                    let epoch = self.leadership(place).map_or(0, |own| own.epoch.0.into());
                    self.request_once(Sender::Broker(place, id), leader, Call::Mark(marker, epoch));
                }
                Effect::TakeProducerId => drop(self.coordinators.producer_ids.take(place.0)),
            }
        }
    }

    /// Returns the batches that a coordinator loads from a replica.
    pub(crate) fn records_at(&self, (id, home): Place) -> impl Iterator<Item = &Record<String, String>> {
        let log = self.log(id, home).into_iter();
        let records = log.flat_map(|log| log.records(log.start(), log.end()));
        records.filter_map(|(_, record, _)| self.coordinators.stored.get(&record))
    }

    /// Returns the settings of all transaction coordinators.
    pub fn transaction_config(&self) -> txn::Config {
        let today = txn::Config::default();
        txn::Config {
            timeout_max: self.millis("transaction.max.timeout.ms", today.timeout_max),
            expiration: self.millis("transactional.id.expiration.ms", today.expiration),
            fence_epochs: if self.version() == (4, 0) {
                2
            } else {
                today.fence_epochs
            },
            keeps_start: self.version() < (4, 0),
            ..today
        }
    }

    /// Returns the interval at which a coordinator aborts the transactions that have timed out.
    pub(crate) fn timeout_check_interval(&self) -> Span {
        let default = Span::from_s(if self.version() >= (2, 5) { 10 } else { 60 });
        self.millis("transaction.abort.timed.out.transaction.cleanup.interval.ms", default)
    }
}
