//! A producer that numbers its batches, with several in flight or in transactions. Kafka: `Sender`, `TransactionManager`.
//!
//! Differs from Kafka: each batch of an `Idempotent` or `Transactional` client has one record, and only the batches of
//! a transaction can reach `delivery.timeout.ms`. In Kafka, any batch can.

use alloc::boxed::Box;
use alloc::vec::Vec;
use core::mem;

use sim_core::Span;

use crate::Context;
use crate::config::Config;
use crate::config::coordination::Workload;
use crate::coordinator::TxnResult;
use crate::coordinator::txn::{Producer, Response};
use crate::fact::{Ending, Fact, Progress};
use crate::message::Msg;
use crate::message::coordination::Call;
use crate::state::application::{Attempt, Network, Numbering, TxnRequest, Unacked};
use crate::terms::ids::{BrokerId, ClientId, Node, Offset, RecordId};
use crate::terms::{Acks, Code, Stamp};

/// `transaction.timeout.ms`. Without a clock its length has no effect.
const TIMEOUT: Span = Span::from_s(60);

/// Returns true if the producer may take its next record. A batch that is not in flight holds the later ones back.
pub(super) fn may_send(config: &Config, me: ClientId, own: &Numbering) -> bool {
    let has_room = own.batches.len() < usize::from(config.coordination().producers[&me].in_flight);
    let is_free = !own.failed && own.request.is_none() && awaited(own).count() == own.batches.len();
    has_room && is_free && (own.taken as usize) < config.records_of(me).len()
}

pub(super) fn may_give_up(config: &Config, me: ClientId, own: &Numbering) -> bool {
    workload(config, me).is_some() && own.request.is_none() && !own.batches.is_empty()
}

/// Returns the broker of each batch in flight.
pub(super) fn awaited(own: &Numbering) -> impl Iterator<Item = BrokerId> + '_ {
    own.batches.iter().filter_map(|batch| match batch.attempt {
        Attempt::Sent(broker, _) => Some(broker),
        Attempt::New | Attempt::Failed => None,
    })
}

/// Initializes the first producer of each transactional id before a run. Later ones fence it during the run.
pub(super) fn start(own: &mut Numbering, cx: &Context<'_>, me: ClientId) {
    let id = |client: ClientId| workload(cx.config(), client).map(|workload| workload.id);
    let mut producers = cx.config().coordination().producers.keys();
    if own.producer.is_none() && producers.find(|other| id(**other) == id(me)) == Some(&me) {
        own.request = Some(TxnRequest::Init);
    }
}

/// Takes the next record of the workload. A producer without an id asks for one instead.
pub(super) fn take(own: &mut Numbering, cx: &Context<'_>, me: ClientId) {
    let config = cx.config();
    if !may_send(config, me, own) {
        return;
    }
    if own.producer.is_none() {
        own.request = Some(TxnRequest::Init);
        return;
    }
    let partitions = &config.coordination().producers[&me].partitions;
    let partition = partitions[own.taken as usize % partitions.len()];
    let sequence = own.take_sequence(partition);
    own.batches.push(Unacked {
        partition,
        record: RecordId(config.records_of(me).start + own.taken),
        sequence,
        attempt: Attempt::New,
    });
    own.taken += 1;
    if workload(config, me).is_some() {
        own.request = own.enlist(partition, config.coordination().version());
    }
}

/// Sends the request to the coordinator, or else the batches that are due. Kafka: `RecordAccumulator.drain`.
pub(super) fn send(own: &mut Numbering, network: &mut Network, cx: &mut Context<'_>, me: ClientId) {
    if let Some(request) = own.request {
        return ask_coordinator(own, network, cx, me, request);
    }
    let Some(producer) = own.producer else { return };
    for at in 0..own.batches.len() {
        let batch = own.batches[at];
        let mut earlier = own
            .batches
            .iter()
            .filter(|other| other.partition == batch.partition && other.sequence < batch.sequence);
        let is_due = match batch.attempt {
            Attempt::New => earlier.all(|other| matches!(other.attempt, Attempt::Sent(..))),
            Attempt::Failed => earlier.next().is_none(),
            Attempt::Sent(..) => false,
        };
        if is_due && let Some((leader, _)) = network.leader(batch.partition) {
            own.batches[at].attempt = Attempt::Sent(leader, producer.epoch);
            let stamp = Stamp {
                producer,
                sequence: batch.sequence,
                transactional: workload(cx.config(), me).is_some(),
            };
            let call = Call::Produce(batch.partition, batch.record, stamp);
            cx.send(Node::Broker(leader), Msg::Call(Box::new(call)));
        }
    }
}

pub(super) fn receive(
    own: &mut Numbering,
    network: &mut Network,
    cx: &mut Context<'_>,
    (me, from): (ClientId, BrokerId),
    msg: &Msg,
) {
    if let Msg::Call(call) = msg
        && let Call::TransactionResponse(turn, response) = **call
        && network.takes(from, turn)
    {
        return on_coordinator(own, network, cx, me, response);
    }
    let Msg::Produced { first, result, .. } = msg else {
        return;
    };
    let is_asked =
        |batch: &Unacked| batch.record == *first && matches!(batch.attempt, Attempt::Sent(to, _) if to == from);
    match (own.batches.iter().position(is_asked), *result) {
        (Some(at), Ok(base)) => on_acknowledged(own, cx, me, at, base),
        (Some(at), Err(code)) => on_refused(own, network, cx, (me, at), code),
        (None, _) => {}
    }
}

/// Fails the attempts of the batches in flight to a broker.
pub(super) fn lose(own: &mut Numbering, broker: BrokerId) {
    for batch in &mut own.batches {
        if matches!(batch.attempt, Attempt::Sent(to, _) if to == broker) {
            batch.attempt = Attempt::Failed;
        }
    }
}

/// Drops the batches of the open transaction, and aborts it.
pub(super) fn abandon(own: &mut Numbering, cx: &mut Context<'_>, code: Option<Code>) {
    for batch in mem::take(&mut own.batches) {
        let (first, rest, last) = (batch.record, Default::default(), None);
        cx.announce(Fact::GaveUp {
            first,
            rest,
            code,
            last,
        });
    }
    own.request = Some(TxnRequest::Abandon);
}

fn on_acknowledged(own: &mut Numbering, cx: &mut Context<'_>, me: ClientId, at: usize, base: Offset) {
    let batch = if cx.config().coordination().rules.renumber_in_order.is_on() {
        own.batches.remove(at)
    } else {
        remove_from_heap(&mut own.batches, at)
    };
    cx.announce(Fact::Acked {
        partition: batch.partition,
        acks: Acks::All,
        base,
        records: [batch.record].into_iter().collect(),
    });
    let sequences = own.sequences.entry(batch.partition).or_default();
    sequences.acked = sequences.acked.max(batch.sequence + 1);
    if has_taken_all(cx.config(), me, own) && !cx.config().coordination().is_processor(me) {
        end(own, cx, me);
    }
}

/// Returns true if the producer has taken the last record of its open transaction.
pub(super) fn has_taken_all(config: &Config, me: ClientId, own: &Numbering) -> bool {
    workload(config, me).is_some_and(|workload| own.taken == workload.records * (u32::from(own.ended) + 1))
}

/// Requests the end that the workload plans for the open transaction, and returns it.
pub(super) fn end(own: &mut Numbering, cx: &mut Context<'_>, me: ClientId) -> TxnResult {
    let workload = workload(cx.config(), me).expect("only a transactional producer has transactions");
    let outcome = workload.ends[usize::from(own.ended)];
    own.request = Some(TxnRequest::End(outcome));
    if outcome == TxnResult::Commit {
        cx.announce(Fact::Progress(Progress::Commit(own.ended, Ending::Requested)));
    }
    outcome
}

/// Removes a batch as Java's `PriorityQueue` does: the last batch of its partition takes its place, and sinks or rises.
fn remove_from_heap(batches: &mut Vec<Unacked>, at: usize) -> Unacked {
    let partition = batches[at].partition;
    let mut heap: Vec<usize> = (0..batches.len())
        .filter(|at| batches[*at].partition == partition)
        .collect();
    let last = heap.pop().expect("the partition has this batch");
    batches.swap(at, last);
    let removed = batches.remove(last);
    let mut place = heap.partition_point(|own| *own < at);
    while place < heap.len() {
        let sequence = |place: &usize| batches[heap[*place]].sequence;
        let children = (2 * place + 1..heap.len()).take(2);
        let lower = children
            .min_by_key(sequence)
            .filter(|child| sequence(child) < sequence(&place));
        let higher = place
            .checked_sub(1)
            .map(|own| own / 2)
            .filter(|parent| sequence(parent) > sequence(&place));
        let Some(next) = lower.or(higher) else { break };
        batches.swap(heap[place], heap[next]);
        place = next;
    }
    removed
}

/// Retries a batch, or aborts its transaction. Kafka: `TransactionManager.canRetry`.
fn on_refused(
    own: &mut Numbering,
    network: &mut Network,
    cx: &mut Context<'_>,
    (me, at): (ClientId, usize),
    code: Code,
) {
    let batch = own.batches[at];
    own.batches[at].attempt = Attempt::Failed;
    match code {
        Code::NotLeaderOrFollower | Code::UnknownTopicOrPartition => {
            network.leaders.remove(&batch.partition);
        }
        _ if code.fails_transaction() && workload(cx.config(), me).is_some() => abandon(own, cx, Some(code)),
        Code::OutOfOrderSequence | Code::UnknownProducerId => {
            let is_current =
                matches!(batch.attempt, Attempt::Sent(_, epoch) if own.producer.is_some_and(|own| own.epoch == epoch));
            // Kafka responds in the order of the requests, so the result of each batch in flight may come before this error.
            let is_in_flight =
                |other: &Unacked| other.partition == batch.partition && matches!(other.attempt, Attempt::Sent(..));
            let is_last = !own.batches.iter().any(is_in_flight);
            // The failure of an earlier batch explains the error of all but the next one.
            if is_current && is_last && own.sequences[&batch.partition].acked == batch.sequence {
                renumber(own);
            }
        }
        _ => {}
    }
}

/// Raises the epoch of an idempotent producer, and numbers its batches again (KIP-360).
///
/// Differs from Kafka: when an `Idempotent` client raises its epoch (KIP-360), it renumbers the batches of all
/// partitions immediately. The Java client first waits for the batches of the other partitions.
fn renumber(own: &mut Numbering) {
    own.producer = own
        .producer
        .map(|Producer { id, epoch }| Producer { id, epoch: epoch + 1 });
    own.sequences.clear();
    for batch in &mut own.batches {
        let sequences = own.sequences.entry(batch.partition).or_default();
        batch.sequence = sequences.next;
        sequences.next += 1;
    }
}

fn ask_coordinator(own: &Numbering, network: &mut Network, cx: &mut Context<'_>, me: ClientId, request: TxnRequest) {
    let (config, coordination) = (cx.config(), cx.config().coordination());
    let Some(workload) = workload(config, me).filter(|_| network.asked.is_none()) else {
        return;
    };
    let Some((broker, _)) = network.leader(coordination.transaction(workload.id).home) else {
        return;
    };
    let request = own.to_coordinator(request, (coordination.version(), TIMEOUT), |one| {
        config.topic_partition(one)
    });
    network.call(cx, broker, |turn| Call::Transaction(workload.id, turn, request));
}

fn on_coordinator(own: &mut Numbering, network: &mut Network, cx: &mut Context<'_>, me: ClientId, response: Response) {
    let coordination = cx.config().coordination();
    let workload = workload(cx.config(), me).expect("only a transactional producer has a coordinator");
    let producer = match response {
        Ok(producer) => producer,
        Err(error) if error.misses_coordinator() => {
            network.leaders.remove(&coordination.transaction(workload.id).home);
            return;
        }
        Err(error) if error.is_retriable() => return,
        Err(_) => {
            abandon(own, cx, Some(Code::InvalidProducerEpoch));
            (own.request, own.failed) = (None, true);
            return;
        }
    };
    let Some(request) = own.request.take() else {
        return own.continue_as(producer);
    };
    let next = own.confirm(request, producer, coordination.version());
    if matches!(request, TxnRequest::Init | TxnRequest::Add(_)) {
        return;
    }
    if request == TxnRequest::End(TxnResult::Commit) {
        cx.announce(Fact::Progress(Progress::Commit(own.ended, Ending::Confirmed)));
    }
    own.ended += 1;
    own.taken = workload.records * u32::from(own.ended);
    own.request = next.filter(|_| usize::from(own.ended) < workload.ends.len());
}

fn workload(config: &Config, me: ClientId) -> Option<&Workload> {
    config.coordination().producers[&me].transactions.as_ref()
}
