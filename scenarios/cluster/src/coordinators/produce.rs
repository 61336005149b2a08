//! The leader's side of a producer's writes: it asks the coordinator of the transaction (KIP-890), checks epochs and sequence
//! numbers, and appends. Kafka: `ReplicaManager.handleProduceAppend`, `AddPartitionsToTxnManager`.

use models::config::TRANSACTION_STATE;
use models::coordinator::txn::Version;
use models::coordinator::{CoordinatorError, RequestId, group, txn};
use models::decisions::producers;
use models::message::{Relayed, Sequence};
use models::terms::Code;
use models::terms::ids::RecordId;
use sim_formats::internal_topics::RELAY;

use super::calls::{Call, Produce, Reply, Sender, TransactionalCommit, Unverified, Verification};
use super::context::CoordinatorContext;
use super::serve::{check_leader, refusal};
use super::shards::Coordinators;
use crate::context::Core;
use crate::metadata::partition_for;
use crate::records::external_batch::BatchKind;
use crate::state::{Place, image, leadership, log_end, replica_log};

impl Coordinators {
    /// Handles the batch of a transaction. Returns the response, unless it waits.
    pub(super) fn serve_batch(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        attempt: RequestId,
        batch: Produce,
    ) -> Option<Reply> {
        let core = context.core();
        let known = core.producers(place).entry(batch.producer.id);
        let may_ask = verifies(core, batch.version)
            && leadership(core.world(), place).is_some()
            && !has_record(core, place, batch.record)
            && batch.producer.epoch >= known.epoch;
        let asks = producers::needs_verification(&known, batch.producer.epoch, batch.version);
        if !may_ask || asks == Ok(false) {
            return self.append_transactional(context, place, attempt, &batch);
        }
        if let Some(header) = core.records.producer_header(batch.record) {
            core.producers(place).start_verification(header.id, header.numbered);
        }
        match asks {
            Ok(_) => self.verify(context, place, attempt, Unverified::Batch(batch)),
            Err(code) => refusal(Err(code)),
        }
    }

    /// Handles the offsets of a transaction. Returns the response, unless it waits.
    pub(super) fn serve_offsets(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        attempt: RequestId,
        offsets: TransactionalCommit,
    ) -> Option<Reply> {
        if verifies(context.core(), offsets.version) && self.at(place).is_some() {
            return self.verify(context, place, attempt, Unverified::Offsets(offsets));
        }
        let request = group::Request::Commit(offsets.commit);
        self.serve_group(context, place, attempt, &offsets.group, request)
    }

    /// Asks the coordinator whether the transaction has this partition, or adds it. Returns a refusal if there is no coordinator.
    fn verify(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        attempt: RequestId,
        write: Unverified,
    ) -> Option<Reply> {
        let world = context.world();
        let (id, producer, version) = write.transaction();
        let home = partition_for(world, TRANSACTION_STATE, id);
        let Some(coordinator) = home.and_then(|home| Some((image(world, place.0).partition(home)?.leader?, home)))
        else {
            return refusal(Err(Code::NotEnoughReplicas));
        };
        let name = world.config().topic_partition(place.1);
        let request = match (version, &write) {
            (Version::One, _) => txn::Request::Verify(producer, name),
            (Version::Two, Unverified::Batch(batch)) => {
                txn::Request::Add(producer, batch.others.iter().cloned().chain([name]).collect())
            }
            (Version::Two, Unverified::Offsets(_)) => txn::Request::Add(producer, [name].into()),
        };
        let sender = Sender::Broker(place, id.clone());
        let call = Call::Verify(Verification {
            write,
            attempt,
            since: log_end(world, place),
            request,
        });
        self.request_once(context, sender, coordinator, call);
        None
    }

    /// Performs a write that the coordinator has confirmed, unless a marker has ended its transaction meanwhile.
    pub(super) fn on_verification_response(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        asked: &Verification,
        reply: Reply,
    ) {
        let (_, producer, version) = asked.write.transaction();
        let producers = context.core().producers(place);
        let has_ended = producers.has_ended(producer.id, producer.epoch, asked.since, version);
        drop(producers);
        let response = match (&reply, &asked.write) {
            (Reply::Transaction(Ok(_)), _) if has_ended => refusal(Err(Code::InvalidTxnState)),
            (Reply::Transaction(Ok(_)), Unverified::Batch(batch)) => {
                self.append_transactional(context, place, asked.attempt, batch)
            }
            (Reply::Transaction(Ok(_)), Unverified::Offsets(offsets)) => {
                let request = group::Request::Commit(offsets.commit.clone());
                self.serve_group(context, place, asked.attempt, &offsets.group, request)
            }
            (Reply::Transaction(Err(CoordinatorError::InvalidProducerIdMapping)), _) => Some(reply),
            (Reply::Transaction(Err(error)), _) => refusal(Err(producers::unverified(*error, version))),
            (Reply::Group(_) | Reply::Appended(_) | Reply::Read(_) | Reply::Relayed(_), _)
            | (Reply::Loading | Reply::Missing, _) => refusal(Err(Code::NotEnoughReplicas)),
        };
        if let Some(response) = response {
            self.requests.respond(context, asked.attempt, response);
        }
    }

    /// Appends the batch of a transaction, unless a later epoch has fenced its producer. A repeated one is in the log already.
    fn append_transactional(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        attempt: RequestId,
        batch: &Produce,
    ) -> Option<Reply> {
        let core = context.core();
        if core.records.external(batch.record).is_some() {
            return Some(self.append_external(context, place, batch.record));
        }
        let known = core.producers(place).entry(batch.producer.id);
        let admitted = check_leader(core.world(), place).and_then(|()| {
            if has_record(core, place, batch.record) {
                Ok(())
            } else {
                known.check_record(batch.producer.epoch).map_err(producers::code)
            }
        });
        if admitted.is_ok() {
            let offset = self.append_once(context, place, batch.record);
            self.requests.respond_when_replicated(attempt, offset);
        }
        refusal(admitted)
    }

    /// Passes the batch of an external client to its replica, with its place among the batches of its producer.
    pub(super) fn append_external(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        first: RecordId,
    ) -> Reply {
        let core = context.core();
        let batch = core.records.external(first).expect("the batch has arrived");
        let (mut sequence, mut original) = (Sequence::Next, None);
        if let Some(header) = batch.producer_header()
            && leadership(core.world(), place).is_some()
        {
            let producers = core.producers(place);
            let known = producers.entry(header.id);
            if header.kind == BatchKind::Idempotent && known.begins.is_some() && known.epoch == header.numbered.epoch {
                return Reply::Appended(Err(Code::InvalidTxnState));
            }
            (sequence, original) = producers.check_sequence(header.id, header.numbered);
        }
        // A duplicate gets the ids of its original, so that the leader responds with the offset of that one.
        let first = original.unwrap_or(first);
        let request = Relayed::Produce {
            first,
            count: batch.count,
            acks: batch.acks,
            sequence,
        };
        self.relay(context, RELAY, place, request);
        Reply::Relayed(first)
    }
}

/// Returns true if a leader asks the coordinator before the first write of a transaction. With version 2 it must add its partition.
fn verifies(core: &Core<'_>, version: Version) -> bool {
    version == Version::Two || core.settings.rules().txn_verification.is_on()
}

/// Returns true if a replica has the record of a simulated producer, which keeps its id in a retry.
fn has_record(core: &Core<'_>, (id, partition): Place, record: RecordId) -> bool {
    core.records.external(record).is_none()
        && replica_log(core.world(), id, partition).is_some_and(|log| log.base_of(record).is_some())
}
