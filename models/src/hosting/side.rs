//! The slots of a coordinator, as the host of its runtime.

use alloc::boxed::Box;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use sim_core::{Arrival, Instant};

use super::runtime::{Host, Record, Runtime, Stored};
use crate::Context;
use crate::config::Creation;
use crate::coordinator::{RequestId, TopicPartition, group, txn};
use crate::decisions::producers::{self, ProducerState};
use crate::message::Msg;
use crate::message::coordination::{Call, Marking, Turn};
use crate::replication::{Leadership, PartitionSide};
use crate::state::broker::Image;
use crate::state::coordinator::{Caller, Coordinator, HostedGroup, HostedTransaction};
use crate::state::log::Log;
use crate::state::replica::Replica;
use crate::state::slots::{Slot, Value};
use crate::terms::ids::{BrokerId, ClientId, GroupIndex, Node, Offset, Partition, TransactionIndex};
use crate::terms::{Batch, Header, Mark};

/// The number of a request from a closed connection. Its response is dropped.
pub(super) const OVERDUE: RequestId = RequestId(u64::MAX);

/// Each coordinator epoch has its own block of producer ids. Idempotent producers have the ids below the first block.
const BLOCK: i64 = 1 << 16;

/// The first version of `JoinGroup` with instance ids (KIP-345).
const STATIC_JOIN_VERSION: i16 = 5;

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
    pub(super) writer: Writer,
    /// The number of batches at the end of the log that a load leaves out.
    unread: usize,
}

/// The origin of the entries that a group appends next.
#[derive(Clone, Copy)]
pub(super) enum Writer {
    Coordinator,
    /// They are offsets in the transaction of this producer.
    Producer(txn::Producer),
    /// They stand for the marker at the end of the log.
    Marker,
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
        let host = Step {
            at,
            cx,
            now,
            writer: Writer::Coordinator,
            unread: 0,
        };
        Runtime { state, host }
    }
}

impl Step<'_, '_> {
    pub(super) fn end(&self) -> Offset {
        self.at.log.end()
    }

    pub(super) fn high_watermark(&self) -> Offset {
        self.at.log.high_watermark()
    }

    /// Whether the metadata names this broker as the transaction coordinator, although its new process is not registered yet.
    ///
    /// Kafka: `BrokerMetadataPublisher.onMetadataUpdate` calls `TransactionCoordinator.onElection` while the port is closed.
    pub(super) fn is_early(&self) -> bool {
        let at = &self.at;
        at.image.0.broker(at.me).is_none()
            && self.leader_of(at.partition) == Some(at.me)
            && self.cx.config().loads_early(at.partition)
    }

    pub(super) fn producer(&self, id: i64) -> ProducerState {
        producers::states(self.at.log.batches()).remove(&id).unwrap_or_default()
    }

    /// Returns the leader of a partition in this broker's metadata.
    pub(super) fn leader_of(&self, partition: Partition) -> Option<BrokerId> {
        self.at.image.0.partition(partition)?.leader
    }

    /// Chooses how much of a log of groups fits into `offsets.load.buffer.size`. The next load reads no more.
    pub(super) fn choose_buffer(&mut self) {
        let batches = self.at.log.batches().len();
        if batches > 1
            && self
                .cx
                .config()
                .coordination()
                .groups_in(self.at.partition)
                .next()
                .is_some()
        {
            self.unread = self.cx.choose("batches after the first buffer", batches as u32) as usize;
        }
    }

    /// Sends the response of a group coordinator, unless the connection of the request is closed.
    pub(super) fn respond(&mut self, request: RequestId, response: group::Response) {
        if let Some((client, turn)) = connection(request) {
            let call = Call::GroupResponse(turn, response);
            self.cx.send(Node::Client(client), Msg::Call(Box::new(call)));
        }
    }

    /// Returns false if a response has a field that the version of its request lacks, and that must not be left out.
    fn can_encode(&self, client: ClientId, response: &group::Response) -> bool {
        let (group::Response::Joined(joined), coordination) = (response, self.cx.config().coordination()) else {
            return true;
        };
        let version = coordination.members[&client].join_version;
        coordination.rules.instance_ignorable.is_on()
            || version.is_none_or(|version| version >= STATIC_JOIN_VERSION)
            || joined.members.values().all(|(instance, _)| instance.is_none())
    }

    /// Returns the entry that earlier producers of a transactional id have left.
    fn first_entry(&self, id: TransactionIndex) -> Option<txn::Metadata> {
        let mut entry = txn::Metadata::default();
        entry.producer = txn::Producer {
            id: BLOCK * BLOCK + i64::from(id.0),
            epoch: self.cx.config().coordination().first_epochs.get(&id)?.checked_sub(1)?,
        };
        Some(entry)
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
        // No follower can fetch through a closed port, so no append would be complete.
        let early = || Leadership {
            epoch: self.at.replica.leader_epoch,
            accepts_writes: false,
            high_watermark: self.high_watermark(),
        };
        self.at.leadership(self.cx).or_else(|| self.is_early().then(early))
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
            .chain(ids.map(|id| Record::Transaction(id, self.first_entry(id))));
        let readable = log.journal().readable();
        let batches = readable[..readable.len().saturating_sub(self.unread)]
            .iter()
            .filter(is_loaded);
        let mut stored: Stored<_, _> = empty.chain(batches.clone().filter_map(transaction_record)).collect();
        for (index, entries) in &mut stored.groups {
            entries.extend(group_entries(batches.clone(), *index));
        }
        stored
    }

    fn append(&mut self, record: Record<GroupIndex, TransactionIndex>) -> Offset {
        // Only a coordinator that loads early or does not unload gets here on a follower. Its append is never complete.
        if self.at.leads_in().is_none() {
            return Offset(u32::MAX);
        }
        let waits = matches!(record, Record::Group(..)) || self.cx.config().coordination().rules.txn_replicated.is_on();
        let header = match (record, self.writer) {
            (Record::Group(..), Writer::Marker) => return self.end(),
            (Record::Group(index, entries), Writer::Producer(producer)) => Header::Offsets(index, entries, producer),
            (Record::Group(index, entries), Writer::Coordinator) => Header::Group(index, entries),
            (Record::Transaction(id, entry), _) => Header::Transaction(id, entry),
        };
        let end = self.at.append_own(self.cx, header);
        if waits { end } else { Offset::ZERO }
    }

    fn group_config(&self) -> group::Config {
        self.cx.config().coordination().of_groups()
    }

    fn transaction_config(&self) -> txn::Config {
        self.cx.config().coordination().of_transactions()
    }

    fn partition_count(&self, topic: &str) -> u32 {
        let config = self.cx.config();
        let exists = |own: &Partition| {
            config.placed(*own).birth == Creation::WithTopic || self.at.image.0.partition(*own).is_some()
        };
        let own = config
            .all_partitions()
            .filter(|own| config.topic_of(*own).name == topic);
        own.filter(exists).count() as u32
    }

    fn partition(&self, name: &TopicPartition) -> Option<Partition> {
        Some(self.cx.config().partition_named(name))
    }

    fn next_producer_id(&self, id: &TransactionIndex) -> i64 {
        // Each entry of this epoch may have used an id.
        let is_own = |batch: &Batch| matches!(batch.header.as_deref(), Some(Header::Transaction(own, _)) if own == id);
        let used = self
            .at
            .log
            .batches()
            .iter()
            .filter(|batch| is_own(batch) && batch.epoch == self.at.replica.leader_epoch);
        BLOCK * (i64::from(self.at.replica.leader_epoch.0) + 1) + ((used.count() as i64) << 8) + i64::from(id.0)
    }

    fn take_producer_id(&mut self) {}

    fn respond_for_group(&mut self, own: &mut HostedGroup, request: RequestId, response: group::Response) {
        if let Some((client, _)) = connection(request)
            && self.can_encode(client, &response)
        {
            note_response(own, client, &response);
            self.respond(request, response);
        }
    }

    fn respond_for_transaction(&mut self, own: &mut HostedTransaction, _: RequestId, response: txn::Response) {
        respond(self.cx, own.caller.take(), response);
    }

    fn send_marker(&mut self, id: &TransactionIndex, partition: Partition, marker: txn::Marker) -> Option<BrokerId> {
        let leader = self.leader_of(partition)?;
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
pub(super) fn request_id(cx: &Context<'_>, client: ClientId, turn: Turn) -> RequestId {
    match cx.arrival() {
        Arrival::InOrder => RequestId(u64::from(client.0) << u32::BITS | u64::from(turn.0)),
        Arrival::Overdue => OVERDUE,
    }
}

fn connection(request: RequestId) -> Option<(ClientId, Turn)> {
    (request != OVERDUE).then_some((ClientId((request.0 >> u32::BITS) as u16), Turn(request.0 as u32)))
}

fn transaction_record(batch: &Batch) -> Option<Record<GroupIndex, TransactionIndex>> {
    match batch.header.as_deref()? {
        Header::Transaction(id, entry) => Some(Record::Transaction(*id, entry.clone())),
        Header::Data(_) | Header::Marker(..) | Header::Group(..) | Header::Offsets(..) => None,
    }
}

/// Returns the entries of a group in these batches. A marker concerns all groups.
pub(super) fn group_entries<'b>(batches: impl Iterator<Item = &'b Batch>, index: GroupIndex) -> Vec<group::Entry> {
    let mut all = Vec::new();
    for header in batches.filter_map(|batch| batch.header.as_deref()) {
        match header {
            Header::Group(own, entries) | Header::Offsets(own, entries, _) if *own == index => {
                all.extend_from_slice(entries)
            }
            Header::Marker(marker, _) => all.push(group::Entry::Marker(marker.producer.id, marker.outcome)),
            Header::Data(_) | Header::Group(..) | Header::Offsets(..) | Header::Transaction(..) => {}
        }
    }
    all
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
