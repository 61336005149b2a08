//! Offsets in transactions at a group coordinator in slots. Its partition checks commits and markers as any other leader does.
//!
//! Kafka: `CoordinatorRuntime.scheduleTransactionalWriteOperation` and `scheduleTransactionCompletion`.

use alloc::boxed::Box;
use alloc::vec::Vec;
use core::mem;

use super::groups;
use super::leader::{self, PurgatorySide};
use super::side::{CoordinatorSide, InSlots, OVERDUE, Writer, request_id};
use crate::Context;
use crate::coordinator::group::{Commit, Input, Request, Response};
use crate::coordinator::txn::{self, Producer, Version};
use crate::coordinator::{CoordinatorError, RequestId};
use crate::message::Msg;
use crate::message::coordination::{Call, Marking, Turn, Verification};
use crate::state::coordinator::HeldCommit;
use crate::terms::ids::{BrokerId, ClientId, GroupIndex, Node, RecordId};
use crate::terms::{Code, Stamp};

/// Handles `TxnOffsetCommit`. Without an open transaction in the log, the transaction coordinator is asked first (KIP-890).
pub(super) fn on_commit(
    own: &mut InSlots<'_, '_>,
    group: GroupIndex,
    (client, turn): (ClientId, Turn),
    (producer, commit): (Producer, Commit),
) {
    let (request, coordination) = (
        request_id(own.host.cx, client, turn),
        own.host.cx.config().coordination(),
    );
    let Some(epoch) = own.state.epoch else {
        return refuse(own, request, CoordinatorError::NotCoordinator);
    };
    let is_second = coordination.version() == Version::Two;
    let known = own.host.producer(producer.id).entry;
    if is_second && known.begins.is_some() && known.epoch < producer.epoch {
        return refuse(own, request, CoordinatorError::ConcurrentTransactions);
    }
    if known.begins.is_some() || !(is_second || coordination.rules.txn_verification.is_on()) {
        return write(own, group, request, (producer, commit));
    }
    let workload = coordination.producers[&client].transactions.as_ref();
    let question = Verification {
        id: workload.expect("only a transactional producer sends such commits").id,
        client,
        partition: coordination.group(group).home,
        record: RecordId::labelled("offset"),
        stamp: Stamp {
            producer,
            sequence: 0,
            transactional: true,
        },
        since: (epoch, own.host.end()),
    };
    let Some(broker) = own.host.leader_of(coordination.transaction(question.id).home) else {
        return refuse(own, request, CoordinatorError::CoordinatorNotAvailable);
    };
    own.state.slot.commits.push(HeldCommit {
        asked: (broker, question),
        group,
        request,
        commit,
    });
    own.host
        .cx
        .send(Node::Broker(broker), Msg::Call(Box::new(Call::Verify(question))));
}

/// Writes a commit that the transaction coordinator has confirmed, unless a marker has ended its transaction meanwhile.
pub(super) fn on_verified(own: &mut InSlots<'_, '_>, asked: (BrokerId, Verification), result: txn::Response) {
    use CoordinatorError as E;
    let Some(place) = own.state.slot.commits.iter().position(|held| held.asked == asked) else {
        return;
    };
    let HeldCommit {
        group, request, commit, ..
    } = own.state.slot.commits.remove(place);
    let (producer, version) = (asked.1.stamp.producer, own.host.cx.config().coordination().version());
    let error = match result {
        Ok(_) if leader::has_ended(&own.host.producer(producer.id), asked.1, version) => E::InvalidTxnState,
        Ok(_) => return write(own, group, request, (producer, commit)),
        Err(E::NotCoordinator) => E::CoordinatorNotAvailable,
        Err(error) => error,
    };
    refuse(own, request, error);
}

/// Appends a marker, and ends the offsets of its transaction when it is replicated.
pub fn on_marker(mut at: CoordinatorSide<'_>, cx: &mut Context<'_>, from: BrokerId, marking: Marking) {
    if at.coordinator.slot.loading {
        return cx.reply(
            Node::Broker(from),
            leader::marked(marking, Err(Code::NotLeaderOrFollower)),
        );
    }
    let before = at.log.end();
    leader::on_marker(at.partition_side(), cx, from, marking);
    if at.log.end() > before {
        let (own, marker) = (&mut at.runtime(cx), marking.marker);
        own.host.writer = Writer::Marker;
        for group in own.groups_of_producer(marker.producer.id) {
            let request = Request::EndTransaction(marker.producer.id, marker.outcome);
            own.to_group(&group, Input::Request(OVERDUE, request));
        }
        own.host.writer = Writer::Coordinator;
        groups::catch_up(own);
    }
}

/// Refuses the commits that wait for a transaction coordinator on this broker, because the connection is closed or refused.
pub fn on_request_failed(mut at: CoordinatorSide<'_>, cx: &mut Context<'_>, coordinator: BrokerId) {
    refuse_held(&mut at.runtime(cx), CoordinatorError::CoordinatorNotAvailable, |own| {
        own == coordinator
    });
}

/// Drops the responses to the markers of a broker, because its connection is closed.
pub fn on_abandoned(mut at: CoordinatorSide<'_>, coordinator: BrokerId) {
    leader::on_abandoned(at.partition_side(), coordinator);
}

/// Responds to the replicated markers. A broker that no longer coordinates refuses all requests that wait.
pub(super) fn on_replica_changed(mut at: CoordinatorSide<'_>, cx: &mut Context<'_>) {
    leader::on_replica_changed(at.partition_side(), cx);
    if at.coordinator.epoch.is_none() {
        refuse_held(&mut at.runtime(cx), CoordinatorError::NotCoordinator, |_| true);
    }
}

fn write(own: &mut InSlots<'_, '_>, group: GroupIndex, request: RequestId, (producer, commit): (Producer, Commit)) {
    own.host.writer = Writer::Producer(producer);
    let admitted = own.host.producer(producer.id).entry.check_record(producer.epoch);
    let result = admitted.and_then(|()| own.ask_group(&group, request, Request::Commit(commit)));
    own.host.writer = Writer::Coordinator;
    if let Err(error) = result {
        refuse(own, request, error);
    }
}

fn refuse_held(own: &mut InSlots<'_, '_>, error: CoordinatorError, waits_for: impl Fn(BrokerId) -> bool) {
    let held = mem::take(&mut own.state.slot.commits).into_iter();
    let refused: Vec<_>;
    (refused, own.state.slot.commits) = held.partition(|held| waits_for(held.asked.0));
    for held in refused {
        refuse(own, held.request, error);
    }
}

fn refuse(own: &mut InSlots<'_, '_>, request: RequestId, error: CoordinatorError) {
    own.host.respond(request, Response::Refused(error));
}

impl CoordinatorSide<'_> {
    fn partition_side(&mut self) -> PurgatorySide<'_> {
        PurgatorySide {
            me: self.me,
            partition: self.partition,
            image: self.image,
            replica: self.replica,
            log: self.log,
            purgatory: &mut self.coordinator.slot.purgatory,
        }
    }
}
