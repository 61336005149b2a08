//! The leader of a partition with transactions: it asks the coordinator before a transaction's first batch, and appends markers.
//!
//! Kafka: `ReplicaManager.handleProduceAppend`, `AddPartitionsToTxnManager`, `KafkaApis.handleWriteTxnMarkersRequest`.
//!
//! Differs from Kafka: in a search, a leader handles the next batch of an `Idempotent` or `Transactional` client before
//! it has responded to the last. Kafka handles one request of a connection at a time.

use alloc::boxed::Box;
use alloc::vec::Vec;
use core::mem;

use sim_core::Arrival;

use crate::Context;
use crate::coordinator::txn::{Response, Version};
use crate::decisions::producers::{self, ProducerState};
use crate::message::Msg;
use crate::message::coordination::{Call, Marking, Verification};
use crate::replication::{PartitionSide, on_idempotent_produce};
use crate::state::broker::Image;
use crate::state::coordinator::Purgatory;
use crate::state::log::Log;
use crate::state::replica::Replica;
use crate::state::slots::{Slot, Value};
use crate::terms::ids::{BrokerId, ClientId, Node, Partition, RecordId};
use crate::terms::{Code, Header, Stamp};

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// A partition with transactions on one broker, with the requests that wait there.
    pub struct PurgatorySide(me: BrokerId, partition: Partition) {
        image: read Image(me),
        replica: write Replica(me, partition),
        log: write Log(me, partition),
        purgatory: write Purgatory(me, partition),
    }
}

/// Handles a batch of a transaction. Without an open transaction in the log, the coordinator is asked first (KIP-890).
pub fn on_batch(mut at: PurgatorySide<'_>, cx: &mut Context<'_>, client: ClientId, record: RecordId, stamp: Stamp) {
    let coordination = cx.config().coordination();
    let is_second = coordination.version() == Version::Two;
    let asks = is_second || coordination.rules.txn_verification.is_on();
    let Some(epoch) = at.replicated().leads_in().filter(|_| asks) else {
        return on_idempotent_produce(&mut at.replicated(), cx, client, record, stamp);
    };
    let workload = coordination.producers[&client].transactions.as_ref();
    let batch = Verification {
        id: workload.expect("only a transactional producer sends such batches").id,
        client,
        partition: at.partition,
        record,
        stamp,
        since: (epoch, at.log.end()),
    };
    let known = at.producer(stamp).entry;
    let home = at.image.0.partition(coordination.transaction(batch.id).home);
    let needed = producers::needs_verification(&known, stamp.producer.epoch, coordination.version());
    match (needed, home.and_then(|state| state.leader)) {
        (Err(code), _) => cx.reply(Node::Client(client), refusal(batch, code)),
        (Ok(false), _) => on_idempotent_produce(&mut at.replicated(), cx, client, record, stamp),
        (Ok(true), Some(coordinator)) => {
            at.purgatory.batches.push((coordinator, batch));
            cx.send(Node::Broker(coordinator), Msg::Call(Box::new(Call::Verify(batch))));
        }
        (Ok(true), None) => cx.reply(Node::Client(client), refusal(batch, Code::NotEnoughReplicas)),
    }
}

/// Appends a batch that the coordinator has confirmed, unless a marker has ended its transaction meanwhile.
pub fn on_verified(
    mut at: PurgatorySide<'_>,
    cx: &mut Context<'_>,
    from: BrokerId,
    batch: Verification,
    result: Response,
) {
    let Some(place) = at.purgatory.batches.iter().position(|own| *own == (from, batch)) else {
        return;
    };
    at.purgatory.batches.remove(place);
    let version = cx.config().coordination().version();
    let code = match result {
        Ok(_) if has_ended(&at.producer(batch.stamp), batch, version) => Code::InvalidTxnState,
        Ok(_) => return on_idempotent_produce(&mut at.replicated(), cx, batch.client, batch.record, batch.stamp),
        Err(error) => producers::unverified(error, version),
    };
    cx.send(Node::Client(batch.client), refusal(batch, code));
}

/// Returns true if a marker has ended the transaction of a batch since its leader asked the coordinator.
pub(super) fn has_ended(producer: &ProducerState, batch: Verification, version: Version) -> bool {
    producer.has_ended(batch.stamp.producer.epoch, batch.since.1, version)
}

/// Appends a marker. The response waits for the high watermark.
pub fn on_marker(mut at: PurgatorySide<'_>, cx: &mut Context<'_>, from: BrokerId, marking: Marking) {
    let (marker, coordinator, rules) = (marking.marker, marking.coordinator, &cx.config().coordination().rules);
    let accepted = at.replicated().accepts_writes(cx);
    if let Err(code) = accepted.and_then(|()| producers::admit_marker(at.log.batches(), marker, coordinator, rules)) {
        return cx.reply(Node::Broker(from), marked(marking, Err(code)));
    }
    let end = at.replicated().append_own(cx, Header::Marker(marker, coordinator));
    if cx.arrival() == Arrival::InOrder {
        at.purgatory.markers.push((from, marking, end));
    }
    on_replica_changed(at, cx);
}

/// Responds to the markers below the high watermark. A replica that no longer leads refuses all requests that wait.
pub fn on_replica_changed(mut at: PurgatorySide<'_>, cx: &mut Context<'_>) {
    let leads = at.replicated().leads_in().is_some();
    for (from, marking, end) in mem::take(&mut at.purgatory.markers) {
        match (leads, at.replicated().has_replicated(cx, end)) {
            (false, _) => cx.send(Node::Broker(from), marked(marking, Err(Code::NotLeaderOrFollower))),
            (true, true) => cx.send(Node::Broker(from), marked(marking, Ok(()))),
            (true, false) => at.purgatory.markers.push((from, marking, end)),
        }
    }
    if !leads {
        refuse_batches(at.purgatory, cx, Code::NotLeaderOrFollower, |_| true);
    }
}

/// Refuses the batches that wait for a coordinator on this broker, because the connection is closed or refused.
pub fn on_request_failed(at: PurgatorySide<'_>, cx: &mut Context<'_>, coordinator: BrokerId) {
    refuse_batches(at.purgatory, cx, Code::NotEnoughReplicas, |own| own == coordinator);
}

/// Drops the responses to the markers of a broker, because its connection is closed.
pub fn on_abandoned(at: PurgatorySide<'_>, coordinator: BrokerId) {
    at.purgatory.markers.retain(|(from, ..)| *from != coordinator);
}

fn refuse_batches(purgatory: &mut Purgatory, cx: &mut Context<'_>, code: Code, waits_for: impl Fn(BrokerId) -> bool) {
    let batches = mem::take(&mut purgatory.batches).into_iter();
    let refused: Vec<_>;
    (refused, purgatory.batches) = batches.partition(|(coordinator, _)| waits_for(*coordinator));
    for (_, batch) in refused {
        cx.send(Node::Client(batch.client), refusal(batch, code));
    }
}

fn refusal(batch: Verification, code: Code) -> Msg {
    Msg::Produced {
        partition: batch.partition,
        first: batch.record,
        result: Err(code),
        leader: None,
    }
}

pub(super) fn marked(marking: Marking, result: Result<(), Code>) -> Msg {
    Msg::Call(Box::new(Call::Marked(marking, result)))
}

impl PurgatorySide<'_> {
    fn replicated(&mut self) -> PartitionSide<'_> {
        PartitionSide {
            me: self.me,
            partition: self.partition,
            image: self.image,
            replica: self.replica,
            log: self.log,
        }
    }

    fn producer(&self, stamp: Stamp) -> ProducerState {
        let mut states = producers::states(self.log.batches());
        states.remove(&stamp.producer.id).unwrap_or_default()
    }
}
