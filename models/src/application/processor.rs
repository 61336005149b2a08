//! A member that writes its results and its offsets in one transaction after each poll with records (KIP-447).
//!
//! Differs from Kafka: in a search, a transactional member of a group has one thread. It therefore takes part in a
//! rebalance only between two transactions.

use alloc::vec;

use super::{member, producer};
use crate::Context;
use crate::config::Config;
use crate::coordinator::group::{Commit, Committed, Response, Sender};
use crate::coordinator::txn::Version;
use crate::coordinator::{CoordinatorError, TxnResult};
use crate::fact::{Fact, Polled, Progress};
use crate::message::Msg;
use crate::message::coordination::Call;
use crate::state::application::{Network, Position, Processing, Processor, Task, TxnRequest};
use crate::terms::ids::{BrokerId, ClientId};

/// Returns true if the next request is one of the member.
pub(super) fn is_polling(own: &Processor) -> bool {
    own.transaction.is_none() && own.numbering.request.is_none()
}

pub(super) fn may_poll(config: &Config, me: ClientId, own: &Processor) -> bool {
    is_polling(own) && producer::may_send(config, me, &own.numbering) && member::may_poll(config, &own.subscriber)
}

pub(super) fn may_heartbeat(own: &Processor) -> bool {
    is_polling(own) && member::may_heartbeat(&own.subscriber)
}

/// Moves the open transaction on, and sends the request that is due.
pub(super) fn send(own: &mut Processor, network: &mut Network, cx: &mut Context<'_>, me: ClientId) {
    if own.numbering.failed && !own.subscriber.has_stopped() {
        own.transaction = None;
        member::stop(&mut own.subscriber, network, cx, me);
    }
    // A producer that has not been the first one of its transactional id fences the others before its member joins.
    if own.subscriber.started && own.numbering.producer.is_none() {
        producer::take(&mut own.numbering, cx, me);
    }
    own.transaction = own
        .transaction
        .and_then(|(polled, stage)| Some((polled, advance(own, cx, me, polled, stage)?)));
    match own.transaction {
        None if is_polling(own) => member::send(&mut own.subscriber, network, cx, me),
        Some((polled, Processing::Offsets)) if own.numbering.request.is_none() => commit(own, network, cx, me, polled),
        Some(_) | None => producer::send(&mut own.numbering, network, cx, me),
    }
}

pub(super) fn receive(
    own: &mut Processor,
    network: &mut Network,
    cx: &mut Context<'_>,
    (me, from): (ClientId, BrokerId),
    msg: &Msg,
) {
    if is_polling(own) {
        let asked = own.subscriber.task;
        member::receive(&mut own.subscriber, network, cx, (me, from), msg);
        if let (Some(Task::Read(partition, from)), Some(Task::Commit(_, end))) = (asked, own.subscriber.task) {
            let polled = Polled { partition, from, end };
            (own.subscriber.task, own.transaction) = (None, Some((polled, Processing::Records)));
            cx.announce(Fact::Progress(Progress::Processing(own.numbering.ended, polled)));
        }
    } else if let (Some((polled, Processing::Offsets)), None, Msg::Call(call)) =
        (own.transaction, own.numbering.request, msg)
        && let Call::GroupResponse(turn, response) = &**call
        && network.takes(from, *turn)
    {
        on_committed(own, network, cx, (me, polled), response);
    } else if own.numbering.request.is_some() || matches!(msg, Msg::Produced { .. }) {
        producer::receive(&mut own.numbering, network, cx, (me, from), msg);
    }
}

/// Returns the next stage of the open transaction. `None` if it has ended.
fn advance(
    own: &mut Processor,
    cx: &mut Context<'_>,
    me: ClientId,
    polled: Polled,
    stage: Processing,
) -> Option<Processing> {
    let (config, numbering) = (cx.config(), &mut own.numbering);
    let coordination = config.coordination();
    match (stage, numbering.request) {
        (_, Some(TxnRequest::Abandon)) => Some(Processing::End(TxnResult::Abort)),
        (Processing::Records, None) if numbering.batches.is_empty() => {
            if !producer::has_taken_all(config, me, numbering) {
                producer::take(numbering, cx, me);
                return Some(stage);
            }
            // `AddOffsetsToTxn`. With version 2 the group coordinator adds its partition.
            if coordination.version() == Version::One {
                numbering.request = Some(TxnRequest::Add(coordination.home_of(me)));
            }
            Some(Processing::Offsets)
        }
        (Processing::End(TxnResult::Commit), None) => {
            let group = coordination.members[&me].group;
            cx.announce(Fact::Progress(Progress::OffsetCommitted(
                group,
                polled.partition,
                polled.end,
            )));
            None
        }
        // The member returns to the committed offset.
        (Processing::End(TxnResult::Abort), None | Some(TxnRequest::Init)) => {
            let position = own.subscriber.positions.entry(polled.partition);
            position.and_modify(|position| *position = Position::Unknown);
            None
        }
        (Processing::Records | Processing::Offsets | Processing::End(_), _) => Some(stage),
    }
}

/// Sends `TxnOffsetCommit`, unless it is in flight.
fn commit(own: &Processor, network: &mut Network, cx: &mut Context<'_>, me: ClientId, polled: Polled) {
    let (config, coordination) = (cx.config(), cx.config().coordination());
    let Some(producer) = own.numbering.producer.filter(|_| network.asked.is_none()) else {
        return;
    };
    let Some((broker, _)) = network.leader(coordination.home_of(me)) else {
        return;
    };
    let commit = Commit {
        sender: if coordination.rules.txn_offset_fencing.is_on() {
            own.subscriber.member.sender(&config.member_settings(me))
        } else {
            Sender::default()
        },
        producer: Some(producer.id),
        offsets: vec![(
            config.topic_partition(polled.partition),
            Committed::at(polled.end.0.into()),
        )],
    };
    let group = coordination.members[&me].group;
    network.call(cx, broker, |turn| {
        Call::CommitInTransaction(group, turn, producer, commit)
    });
}

/// Ends the transaction, or repeats the commit of its offsets. Kafka: `TxnOffsetCommitHandler`.
fn on_committed(
    own: &mut Processor,
    network: &mut Network,
    cx: &mut Context<'_>,
    (me, polled): (ClientId, Polled),
    response: &Response,
) {
    use CoordinatorError as E;
    let config = cx.config();
    match response {
        Response::Refused(E::ConcurrentTransactions) => {}
        Response::Refused(E::NotCoordinator | E::CoordinatorNotAvailable) => {
            network.leaders.remove(&config.coordination().home_of(me));
            member::lose(&mut own.subscriber, network, config, me, false);
        }
        // The member learns from its next heartbeat whether it is still in the group.
        Response::Refused(_) => {
            own.subscriber.heartbeat_due = true;
            producer::abandon(&mut own.numbering, cx, None);
        }
        _ => own.transaction = Some((polled, Processing::End(producer::end(&mut own.numbering, cx, me)))),
    }
}
