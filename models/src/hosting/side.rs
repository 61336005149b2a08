//! The slots of a coordinator, as the host of its runtime.

use alloc::boxed::Box;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use sim_core::Instant;

use super::runtime::{Host, Record, Runtime, Stored};
use crate::Context;
use crate::coordinator::{RequestId, TopicPartition, group, txn};
use crate::message::Msg;
use crate::message::coordination::{Call, Marking, Turn};
use crate::replication::{Leadership, PartitionSide};
use crate::state::broker::Image;
use crate::state::coordinator::{Caller, Coordinator, HostedGroup, HostedTransaction};
use crate::state::log::Log;
use crate::state::replica::Replica;
use crate::state::{Slot, Value};
use crate::terms::{Batch, BrokerId, ClientId, GroupIndex, Header, Mark, Node, Offset, Partition, TransactionIndex};

/// The number of a request from a closed connection. Its response is dropped.
pub(super) const OVERDUE: RequestId = RequestId(u64::MAX);

/// Each coordinator epoch has its own block of producer ids. Idempotent producers have the ids below the first block.
const BLOCK: i64 = 1 << 16;

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// A partition of an internal topic on one broker, with its coordinator.
    pub struct CoordinatorSide(me: BrokerId, partition: Partition) {
        image: read Image(me),
        replica: write Replica(me, partition),
        log: write Log(me, partition),
        coordinator: write Coordinator(me, partition),
    }
}

/// Whether a timer fires in any run, or only as a fault.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cost {
    /// It needs no fault.
    Free,
    /// It spends an `expiry`.
    Expiry,
}

/// The replica of a coordinator during one step.
pub(super) struct Step<'a, 's> {
    at: PartitionSide<'a>,
    pub(super) cx: &'a mut Context<'s>,
    /// The constant time of a search. Only the check of the retention has another one.
    pub(super) now: Instant,
}

/// A coordinator in slots during one step.
pub(super) type InSlots<'a, 's> = Runtime<'a, Step<'a, 's>>;

impl CoordinatorSide<'_> {
    pub(super) fn runtime<'a, 's>(&'a mut self, cx: &'a mut Context<'s>) -> InSlots<'a, 's> {
        let at = PartitionSide {
            me: self.me,
            partition: self.partition,
            image: self.image,
            replica: self.replica,
            log: self.log,
        };
        let (state, now): (&mut Coordinator, _) = (self.coordinator, Instant::ZERO);
        let host = Step { at, cx, now };
        Runtime { state, host }
    }
}

impl Host for Step<'_, '_> {
    type Group = GroupIndex;
    type Transaction = TransactionIndex;

    const HAS_CLOCK: bool = false;

    fn now(&self) -> Instant {
        self.now
    }

    fn leadership(&self) -> Option<Leadership> {
        self.at.leadership(self.cx)
    }

    /// All groups and transactional ids of the partition are loaded, also those without entries.
    fn stored(&self) -> Stored<GroupIndex, TransactionIndex> {
        let (coordination, log) = (self.cx.config().coordination(), &self.at.log);
        let is_loaded =
            |batch: &&Batch| coordination.rules.load_whole_log.is_on() || batch.end() <= log.high_watermark();
        let groups = coordination.groups_in(self.at.partition);
        let ids = coordination.transactions_in(self.at.partition);
        let empty = groups
            .map(|index| Record::Group(index, Vec::new()))
            .chain(ids.map(|id| Record::Transaction(id, None)));
        let batches = log.journal().readable().iter().filter(is_loaded);
        empty.chain(batches.filter_map(record)).collect()
    }

    fn append(&mut self, record: Record<GroupIndex, TransactionIndex>) -> Offset {
        let header = match record {
            Record::Group(index, entries) => Header::Group(index, entries),
            Record::Transaction(id, entry) => Header::Transaction(id, entry),
        };
        self.at.append_own(self.cx, header)
    }

    fn group_config(&self) -> group::Config {
        self.cx.config().coordination().of_groups()
    }

    fn transaction_config(&self) -> txn::Config {
        self.cx.config().coordination().of_transactions()
    }

    fn partition_count(&self, topic: &str) -> u32 {
        self.cx.config().partition_count(topic)
    }

    fn partition(&self, name: &TopicPartition) -> Option<Partition> {
        Some(self.cx.config().partition_named(name))
    }

    fn next_producer_id(&self, id: &TransactionIndex) -> i64 {
        BLOCK * (i64::from(self.at.replica.leader_epoch.0) + 1) + i64::from(id.0)
    }

    fn take_producer_id(&mut self) {}

    fn respond_for_group(&mut self, own: &mut HostedGroup, request: RequestId, response: group::Response) {
        if request != OVERDUE {
            let (client, turn) = (ClientId((request.0 >> 8) as u16), Turn(request.0 as u8));
            note_response(own, client, &response);
            let call = Call::GroupResponse(turn, response);
            self.cx.send(Node::Client(client), Msg::Call(Box::new(call)));
        }
    }

    fn respond_for_transaction(&mut self, own: &mut HostedTransaction, _: RequestId, response: txn::Response) {
        respond(self.cx, own.caller.take(), response);
    }

    fn send_marker(&mut self, id: &TransactionIndex, partition: Partition, marker: txn::Marker) -> Option<BrokerId> {
        let leader = self.at.image.0.partition(partition)?.leader?;
        let marking = Marking {
            id: *id,
            partition,
            marker,
            coordinator: self.at.replica.leader_epoch,
        };
        self.cx
            .send(Node::Broker(leader), Msg::Call(Box::new(Call::Mark(marking))));
        Some(leader)
    }

    /// The next heartbeat of each member gets `NOT_COORDINATOR`.
    fn resigned(&mut self, groups: &BTreeMap<GroupIndex, HostedGroup>) {
        let clients = groups.values().flat_map(|own| &own.clients);
        for (client, _) in clients.filter(|(_, contact)| contact.steady.is_some()) {
            self.cx.mark(Slot::Client(*client), Mark::HeartbeatDue);
        }
    }
}

/// Returns the number from which [`Host::respond_for_group`] finds the connection of a request.
pub(super) fn request_id(client: ClientId, turn: Turn) -> RequestId {
    RequestId(u64::from(client.0) << 8 | u64::from(turn.0))
}

/// Returns the content of a batch of a coordinator.
fn record(batch: &Batch) -> Option<Record<GroupIndex, TransactionIndex>> {
    match batch.header.as_deref()? {
        Header::Group(index, entries) => Some(Record::Group(*index, entries.clone())),
        Header::Transaction(id, entry) => Some(Record::Transaction(*id, entry.clone())),
        Header::Data(_) | Header::Marker(..) => None,
    }
}

/// Sends the response of a transaction coordinator, unless the connection of the request is closed.
pub(super) fn respond(cx: &mut Context<'_>, caller: Option<Caller>, response: txn::Response) {
    let (to, call) = match caller {
        Some(Caller::Client(client, turn)) => (Node::Client(client), Call::TransactionResponse(turn, response)),
        Some(Caller::Leader(leader, batch)) => (Node::Broker(leader), Call::Verified(batch, response)),
        None => return,
    };
    cx.send(to, Msg::Call(Box::new(call)));
}

/// Notes the generation that the client's heartbeats have after this response.
fn note_response(hosted: &mut HostedGroup, client: ClientId, response: &group::Response) {
    use group::Response;
    let Some(contact) = hosted.clients.get_mut(&client) else {
        return;
    };
    let generation = hosted.group.membership.member_generation(&contact.id);
    contact.steady = match response {
        Response::Reconciled(reconciled) => Some(reconciled.epoch),
        // The generation of a member that has gone meanwhile does not matter.
        Response::Synced(_) => Some(generation.unwrap_or(0)),
        Response::Done => contact.steady.or(generation),
        Response::Refused(_) | Response::MemberIdRequired(_) | Response::Joined(_) | Response::Fetched(_) => return,
    };
}
