//! A broker of a timed run as the host of a coordinator. It collects the effects, and the cluster performs them afterwards.

use models::coordinator::{RequestId, TopicPartition, group, txn};
use models::hosting::runtime::{Host, Record, Stored};
use models::replication::Leadership;
use models::state::coordinator::{HostedGroup, HostedTransaction};
use models::terms::ids::{BrokerId, Offset, Partition};
use sim_core::{Instant, Span};
use sim_formats::names;
use sim_formats::names::responded;

use super::calls::Reply;
use super::shards::Coordinators;
use crate::context::Context;
use crate::metadata::{has_topic, partition_count};
use crate::state::{Place, coordinator_role, image, is_early_coordinator, replica_log};

/// An order of a coordinator to its broker.
pub(crate) enum Effect {
    Append(Record<String, String>),
    Respond(RequestId, Reply),
    /// Sends the marker of a transactional id to the leader of a partition.
    Mark(String, Place, txn::Marker),
    TakeProducerId,
}

/// The replica of a coordinator during one input.
pub(super) struct CoordinatorHost<'a, 'c> {
    coordinators: &'a Coordinators,
    context: &'a dyn Context<'c>,
    place: Place,
    /// The number of records in the appends among `effects`.
    appended: usize,
    pub(super) effects: Vec<Effect>,
}

impl<'a, 'c> CoordinatorHost<'a, 'c> {
    pub(super) fn new(coordinators: &'a Coordinators, context: &'a dyn Context<'c>, place: Place) -> Self {
        Self {
            coordinators,
            context,
            place,
            appended: 0,
            effects: Vec::new(),
        }
    }
}

impl Host for CoordinatorHost<'_, '_> {
    type Group = String;
    type Transaction = String;

    fn now(&self) -> Instant {
        self.coordinators.now(self.context.core())
    }

    fn leadership(&self) -> Option<Leadership> {
        coordinator_role(self.context.world(), self.place)
    }

    fn stored(&self) -> Stored<String, String> {
        self.coordinators
            .records_at(self.context.world(), self.place)
            .cloned()
            .collect()
    }

    fn append(&mut self, record: Record<String, String>) -> Offset {
        // A broker that is not registered yet has no followers, so this append is never complete.
        if is_early_coordinator(self.context.world(), self.place) {
            return Offset(u32::MAX);
        }

        self.appended += match &record {
            Record::Group(_, entries) => entries.len(),
            Record::Transaction(..) => 1,
        };
        self.effects.push(Effect::Append(record));
        let log = replica_log(self.context.world(), self.place.0, self.place.1);
        log.expect("a coordinator has a replica").end().plus(self.appended)
    }

    fn group_config(&self) -> group::Config {
        self.context.settings().group_config()
    }

    fn transaction_config(&self) -> txn::Config {
        self.context.settings().transaction_config()
    }

    fn partition_count(&self, topic: &str) -> u32 {
        partition_count(self.context.world(), topic)
    }

    fn partition(&self, name: &TopicPartition) -> Option<Partition> {
        let planned = names::partition(self.context.world().config(), &responded(name));
        planned.filter(|_| has_topic(self.context.world(), &name.topic))
    }

    fn next_producer_id(&self, _: &String) -> i64 {
        self.coordinators.producer_ids.peek(self.place.0)
    }

    fn take_producer_id(&mut self) {
        self.effects.push(Effect::TakeProducerId);
    }

    /// Kafka: `TransactionStateManager`.
    ///
    /// Differs from Kafka: the periodic checks for expired transactions count from the first request to a coordinator.
    /// In Kafka they count from the start of the broker.
    fn checked_at(&self, timer: txn::Timer, due: Instant) -> Instant {
        let configured = match timer {
            txn::Timer::Timeout => self.context.settings().timeout_check_interval(),
            txn::Timer::Expiry => self.context.settings().millis(
                "transaction.remove.expired.transaction.cleanup.interval.ms",
                Span::from_s(3_600),
            ),
        };
        let first = self.coordinators.first_check.unwrap_or_default();
        let interval = configured.max(Span::from_ms(1));
        let chosen = self.context.choices().timeout_check(self.place.0, due, interval);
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
        let known = image(self.context.world(), self.place.0).partition(partition);
        let leader = known.map_or(Some(self.place.0), |state| state.leader)?;
        // The port of a broker that is not registered yet is closed, also to its own coordinator.
        if leader == self.place.0 && is_early_coordinator(self.context.world(), self.place) {
            return None;
        }
        self.effects.push(Effect::Mark(id.clone(), (leader, partition), marker));
        Some(leader)
    }
}
