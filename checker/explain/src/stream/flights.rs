//! Follows each message from the action that sends it to the one that delivers or drops it.

use std::collections::{BTreeMap, VecDeque};

use models::Kafka;
use models::message::Msg;
use models::message::coordination::Call;
use models::state::slots::{Slot, Value};
use models::terms::Lane;
use models::terms::ids::Node;
use sim_core::{Model, Op};

use crate::stream::api_names::{AS_REQUESTED, End, Names};
use crate::stream::step::{Cause, Message, MessageId, Party, Step};

/// The messages in flight on the connections of the recorded partitions.
#[derive(Clone, Debug, Default)]
pub(crate) struct Flights {
    queues: BTreeMap<Slot, Followed>,
    sent: Sent,
}

/// The messages so far.
#[derive(Clone, Debug, Default)]
struct Sent {
    next_id: MessageId,
    requests: Requests,
}

/// The name of each client's last request to a coordinator, because the response has none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Requests(BTreeMap<(Node, Node), String>);

impl Requests {
    pub(crate) fn keeps(msg: &Msg) -> bool {
        matches!(msg, Msg::Call(call) if matches!(**call, Call::Group(..) | Call::Transaction(..) | Call::CommitInTransaction(..)))
    }

    pub(crate) fn note(&mut self, from: Node, to: Node, api: String) {
        self.0.insert((from, to), api);
    }
}

/// A copy of a queue, and the id of each message in it. Messages about other partitions have none.
#[derive(Clone, Debug)]
struct Followed {
    copy: Value,
    ids: VecDeque<Option<MessageId>>,
    overdue: VecDeque<Option<MessageId>>,
}

impl Flights {
    /// Follows a queue from now on, and adds the messages in it to a step.
    pub(crate) fn adopt(&mut self, names: &Names<'_, '_>, slot: Slot, step: &mut Step) {
        let (Slot::Queue(_, _, lane), copy @ Value::Queue(queue)) = (slot, names.scope.world.get(slot)) else {
            return;
        };
        let is_of_other_partition = matches!(lane, Lane::Fetch(of) | Lane::Alter(of) if !names.scope.has(of));
        if is_of_other_partition || self.queues.contains_key(&slot) {
            return;
        }
        let messages = queue.messages().iter();
        let followed = Followed {
            ids: messages
                .map(|msg| send(&mut self.sent, names, slot, msg, step))
                .collect(),
            overdue: queue.overdue().map(|_| None).into_iter().collect(),
            copy: copy.clone(),
        };
        self.queues.insert(slot, followed);
    }

    /// Adds the messages that an operation sends, delivers or drops to its step.
    pub(crate) fn follow(&mut self, names: &Names<'_, '_>, slot: Slot, op: &Op<Kafka>, step: &mut Step) {
        let Some(queue) = self.queues.get_mut(&slot) else {
            return;
        };
        let length_before = length(&queue.copy);
        Kafka::operate(&mut queue.copy, op);
        let mut dropped = VecDeque::new();
        let mut delivered = None;
        match op {
            Op::Push(msg) if length(&queue.copy) > length_before => {
                queue.ids.push_back(send(&mut self.sent, names, slot, msg, step));
            }
            Op::Push(Msg::CloseChannel) => dropped.append(&mut queue.ids),
            // The receiver is down, or the connection is closed.
            Op::Push(msg) => dropped.push_back(send(&mut self.sent, names, slot, msg, step)),
            Op::Pop => delivered = queue.ids.pop_front().flatten(),
            Op::PopOverdue => delivered = queue.overdue.pop_front().flatten(),
            Op::Outlive => queue.overdue.extend(queue.ids.pop_front()),
            // The sender retries, so the receiver gets the same message twice.
            Op::Repeat => queue.overdue.extend(queue.ids.front().copied()),
            Op::Keep => dropped.append(&mut queue.overdue),
            Op::Refuse => dropped.extend(queue.ids.drain(..).chain(queue.overdue.drain(..))),
            Op::Break | Op::Drop | Op::Reset => dropped.append(&mut queue.ids),
            Op::Open | Op::Acknowledge | Op::Learn | Op::Listen | Op::Hold(_) | Op::Release(_) => {}
            Op::Spend(_) | Op::Record(..) | Op::Mark(_) => {}
        }
        step.dropped.extend(dropped.into_iter().flatten());
        match (delivered, &step.cause) {
            (Some(id), Cause::Network) => step.cause = Cause::Delivered(id),
            // One action can deliver several batches of metadata.
            (Some(id), _) => step.also_delivered.push(id),
            (None, _) => {}
        }
    }
}

/// Adds a message to a step, unless it is about a partition that is not recorded.
fn send(sent: &mut Sent, names: &Names<'_, '_>, slot: Slot, msg: &Msg, step: &mut Step) -> Option<MessageId> {
    // The members of a quorum or of an ensemble share one row, and a broker copies the metadata log without any effect.
    if matches!(msg, Msg::Raft(_) | Msg::Zab(_) | Msg::ZkTouch(..)) {
        return None;
    }
    let id = sent.next_id;
    let message = message(names, &sent.requests, id, slot, msg)?;
    sent.next_id.0 += 1;
    if Requests::keeps(msg) {
        let (from, to, _) = message.connection;
        sent.requests.note(from, to, message.api.clone());
    }
    step.sent.push(message);
    Some(id)
}

/// Describes a message, unless it waits in its own process or is about a partition that is not recorded.
pub(crate) fn message(
    names: &Names<'_, '_>,
    requests: &Requests,
    id: MessageId,
    slot: Slot,
    msg: &Msg,
) -> Option<Message> {
    let Slot::Queue(from, to, lane) = slot else { return None };
    let (scope, content) = (names.scope, names.content(from, to, msg));
    // With a quorum, a request first waits in its own process, and then travels to the active controller.
    let is_waiting = to == Node::Controller && scope.config().has_quorum();
    if is_waiting || content.partition.is_some_and(|partition| !scope.has(partition)) {
        return None;
    }
    let controller = content.controller;
    let party = |node: Node, end: End| match node {
        Node::Broker(_) if controller == Some(end) => Party::Controller,
        _ => scope.party(node),
    };
    let api = match requests.0.get(&(to, from)) {
        Some(requested) if content.api == AS_REQUESTED => requested.clone(),
        Some(_) | None => content.api,
    };
    let records = content.records.iter();
    Some(Message {
        id,
        from: party(from, End::Sender),
        to: party(to, End::Receiver),
        partition: content.partition.map(|partition| scope.name(partition)),
        records: records
            .map(|(record, epoch)| ((scope.value)(*record), *epoch))
            .collect(),
        response: content.is_response,
        is_background: content.is_background,
        connection: (from, to, lane),
        api,
        fields: content.fields,
    })
}

fn length(queue: &Value) -> usize {
    match queue {
        Value::Queue(queue) => queue.len(),
        other => panic!("the slot of a queue holds {other:?}"),
    }
}
