//! The requests and the clock of real clients, as inputs of the coordinators and leaders.

use std::collections::BTreeSet;

use models::World;
use models::coordinator::{Partitions, group, txn};
use models::hosting::runtime::Record;
use models::state::slots::Value;
use models::terms::ids::RecordId;
use serde::{Deserialize, Serialize};
use sim_core::Instant;

use super::calls::{Call, Produce, RequestNumber, Sender, TransactionalCommit};
use super::context::CoordinatorContext;
use super::shards::{Coordinators, ExternalState, Shard};
use crate::context::Core;
use crate::external::is_internal;
use crate::records::external_batch::ExternalBatch;
use crate::state::{Place, leadership, log_end};

/// The number of records from which the contents of deleted ones are dropped.
const COLLECT_FROM: usize = 10_000;

/// The request of a real client to one replica. Sessions store these values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ExternalRequest {
    /// A request for the group with this id.
    Group(String, group::Request),
    /// A request for a `transactional.id`.
    Transaction(String, txn::Request),
    CommitOffsets(TransactionalCommit),
    /// A batch, with its transaction if it has one.
    Produce(ExternalBatch, Option<BatchTransaction>),
    /// `WriteTxnMarkers` of an operator, with the epoch of the coordinator.
    Marker(txn::Marker, i32),
}

/// The transaction of a `Produce` request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BatchTransaction {
    /// `transactional.id`
    pub id: String,
    pub version: txn::Version,
    /// All partitions of the request.
    pub partitions: Partitions,
}

impl Coordinators {
    /// Prepares for real clients. Their producer ids begin at this block.
    pub(crate) fn admit_external_clients(&mut self, first_block: u32) {
        self.external = Some(ExternalState::default());
        self.producer_ids.skip_to(first_block);
    }

    /// Sets the time of the real clients. It never goes back.
    pub(crate) fn set_clock(&mut self, context: &mut dyn CoordinatorContext<'_>, time: Instant) {
        let Some(external) = &mut self.external else {
            return;
        };
        external.clock = external.clock.max(time);
        let is_due = self.deadlines(context.world()).any(|at| at <= time);
        self.is_dirty |= is_due;
        // The notices are for simulated consumers.
        drop(self.check_retention(context));
        self.collect_garbage(context.core_mut());
    }

    /// Passes a request to a replica. Its result is among the external replies, now or later.
    pub(crate) fn accept(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        request: ExternalRequest,
    ) -> RequestNumber {
        self.use_all_homes(context.world());
        let call = match request {
            ExternalRequest::Group(name, request) => Call::Group(name, request),
            ExternalRequest::Transaction(id, request) => Call::Transaction(id, request),
            ExternalRequest::CommitOffsets(offsets) => Call::CommitOffsets(offsets),
            ExternalRequest::Marker(marker, epoch) => Call::Mark(marker, epoch),
            ExternalRequest::Produce(batch, transaction) => {
                let (record, producer) = (batch.first, batch.producer);
                context.records_mut().add_external(batch);
                let Some((transaction, producer)) = transaction.zip(producer) else {
                    let number = self.requests.next_number();
                    let reply = self.append_external(context, place, record);
                    self.requests.reply_to_external(number, reply);
                    return number;
                };
                Call::Produce(Produce {
                    id: transaction.id,
                    producer: txn::Producer {
                        id: producer.id,
                        epoch: producer.epoch,
                    },
                    version: transaction.version,
                    record,
                    others: transaction.partitions,
                })
            }
        };
        self.request_once(context, Sender::External, place, call)
    }

    /// Returns true if a new leader refuses real clients with `COORDINATOR_LOAD_IN_PROGRESS`. It loads when its log is replicated.
    pub(crate) fn is_loading(&self, world: &World<'_>, place: Place) -> bool {
        self.external.is_some()
            && self.at(place).is_none()
            && leadership(world, place).is_some_and(|leadership| leadership.high_watermark < log_end(world, place))
    }

    /// Returns the coordinators on all replicas that take themselves for leaders.
    pub(crate) fn all(&self) -> impl Iterator<Item = (Place, &Shard)> {
        self.shards.iter().map(|(place, shard)| (*place, shard))
    }

    /// Returns the content of the batch of a coordinator that begins with this record.
    pub(crate) fn stored(&self, first: RecordId) -> Option<&Record<String, String>> {
        self.stored.get(&first)
    }

    /// Lets the leaders of all partitions of the internal topics coordinate, because a marker may reach any of them.
    fn use_all_homes(&mut self, world: &World<'_>) {
        let config = world.config();
        let Some(external) = &mut self.external else {
            return;
        };
        let known = std::mem::replace(&mut external.known_partitions, config.partitions.len());
        for partition in config.all_partitions().skip(known) {
            if is_internal(&config.topic_of(partition).name) {
                self.use_home(partition);
            }
        }
    }

    /// Drops the contents of the records that no log has, each time that their number has doubled.
    pub(crate) fn collect_garbage(&mut self, core: &mut Core<'_>) {
        if core.records.entry_count() < COLLECT_FROM.max(2 * self.collected) {
            return;
        }
        let mut kept: BTreeSet<RecordId> = self.requests.batches().collect();
        for value in core.world().values() {
            let Value::Log(log) = value else { continue };
            for batch in log.batches() {
                let is_external = batch
                    .records
                    .first()
                    .is_some_and(|first| core.records.external(*first).is_some());
                kept.extend(batch.records.iter().take(if is_external { 1 } else { usize::MAX }));
            }
        }
        core.records.retain(&kept);
        self.stored.retain(|first, _| kept.contains(first));
        self.collected = core.records.entry_count();
    }
}
