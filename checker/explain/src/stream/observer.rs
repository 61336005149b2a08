//! The values of a stream for one state or one step at a time, for a search that tries many steps from the same state.
//!
//! A [`Recorder`](crate::stream::Recorder) follows a single run, and is too large to copy for each state.

use std::collections::BTreeMap;

use checker::damage::{Flaws, is_cut_off};
use checker::losses::can_read;
use checker::properties::shared::ledger;
use models::fact::Fact as Announced;
use models::message::Msg;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Node, Offset, Partition, RecordId};
use models::{Kafka, World};
use sim_core::{Action, Input, Offer, Op, Scratch};

use crate::steps::{LogState, ProcessState, ReplicaRole, ReplicaState};
use crate::stream::api_names::Names;
use crate::stream::facts::Facts;
use crate::stream::flights::{Requests, message};
use crate::stream::scope::Scope;
use crate::stream::states;
use crate::stream::step::{ControlPlane, Decision, Fact, Log, Message, MessageId};

/// The little that the values of a step need from the steps before it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    requests: Requests,
    /// The place of each record that was committed or acknowledged.
    promised: BTreeMap<RecordId, Promise>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Promise {
    partition: Partition,
    offset: Offset,
    is_committed: bool,
}

/// One state of a cluster.
#[derive(Clone, Copy)]
pub struct View<'v, 'c> {
    pub world: &'v World<'c>,
    pub history: &'v History,
    /// All partitions of the cluster.
    pub partitions: &'v [Partition],
    /// Returns the name of a record.
    pub value: &'v dyn Fn(RecordId) -> String,
}

/// One step that has been performed.
#[derive(Clone, Copy)]
pub struct Observed<'v, 'c> {
    pub before: View<'v, 'c>,
    pub after: View<'v, 'c>,
    pub offer: &'v Offer<Kafka>,
    pub scratch: &'v Scratch<Kafka>,
}

/// A message of the model on its connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Packet<'m> {
    pub queue: Slot,
    pub msg: &'m Msg,
}

impl History {
    /// Returns the history after a step, unless the step leaves it as it is. `world` is the state after the step.
    pub fn after(&self, world: &World<'_>, scratch: &Scratch<Kafka>) -> Option<Self> {
        let mut next = None;
        for (slot, op) in &scratch.ops {
            match (slot, op) {
                (Slot::Queue(from, to, _), Op::Push(msg)) if Requests::keeps(msg) => {
                    let value = |_| String::new();
                    let names = Names::new(Scope::new(world, &[], &value), None);
                    let api = names.content(*from, *to, msg).api;
                    next.get_or_insert_with(|| self.clone()).requests.note(*from, *to, api);
                }
                (_, Op::Record(_, fact @ (Announced::Committed { .. } | Announced::Acked { .. }))) => {
                    next.get_or_insert_with(|| self.clone()).note_promises(fact);
                }
                _ => {}
            }
        }
        next.filter(|next| next != self)
    }

    fn note_promises(&mut self, fact: &Announced) {
        let promise = |partition: &Partition, offset, is_committed| Promise {
            partition: *partition,
            offset,
            is_committed,
        };
        match fact {
            Announced::Committed { partition, records, .. } => {
                for stored in records {
                    let known = self.promised.entry(stored.record);
                    known.or_insert(promise(partition, stored.offset, true)).is_committed = true;
                }
            }
            Announced::Acked {
                partition,
                base,
                records,
                ..
            } => {
                for (at, record) in records.iter().enumerate() {
                    let known = self.promised.entry(*record);
                    known.or_insert(promise(partition, base.plus(at), false));
                }
            }
            _ => {}
        }
    }
}

impl<'v, 'c> View<'v, 'c> {
    /// Returns the controller's state of a partition, if it exists.
    pub fn decision(&self, partition: Partition) -> Option<Decision> {
        states::decision(self.world, partition)
    }

    pub fn control_plane(&self) -> ControlPlane {
        states::control_plane(self.world)
    }

    pub fn process(&self, broker: BrokerId) -> Option<ProcessState> {
        match self.get(Slot::Life(broker))? {
            Value::Life(life) => Some(ProcessState::of(life)),
            _ => None,
        }
    }

    pub fn replica(&self, broker: BrokerId, partition: Partition) -> Option<ReplicaState> {
        match self.get(Slot::Replica(broker, partition))? {
            Value::Replica(replica) => Some(ReplicaState::of(replica)),
            _ => None,
        }
    }

    /// Returns a log with all its intact local records in `appended`.
    pub fn log(&self, broker: BrokerId, partition: Partition) -> Option<Log> {
        match self.get(Slot::Log(broker, partition))? {
            Value::Log(log) => {
                let (mut state, flaws) = (LogState::of(log, Offset::ZERO), Flaws::of(log, usize::MAX));
                let ledger = ledger(self.world.get(Slot::Ledger));
                let is_intact = |offset| !flaws.hides(offset) && !is_cut_off(ledger, partition, log, offset);
                state.records.retain(|stored| is_intact(stored.offset));
                Some(states::log_since(self.scope(), &LogState::default(), &state))
            }
            _ => None,
        }
    }

    /// Returns the broker that leads a partition both in the controller's metadata and by its own.
    pub fn leader(&self, partition: Partition) -> Option<BrokerId> {
        let leader = self.decision(partition)?.leader?;
        matches!(self.replica(leader, partition)?.role, ReplicaRole::Leader(_)).then_some(leader)
    }

    /// Returns true if a high watermark has ever passed the record with this name.
    pub fn is_committed(&self, name: &str) -> bool {
        self.promise(name).is_some_and(|(_, promise)| promise.is_committed)
    }

    /// Returns true if a record was committed or acknowledged, and its partition has a leader that cannot serve it.
    pub fn is_lost(&self, name: &str) -> bool {
        let is_missing = |(record, Promise { partition, offset, .. }): (RecordId, Promise)| {
            let Value::Log(log) = self.get(Slot::Log(self.leader(partition)?, partition))? else {
                return None;
            };
            Some(!can_read(self.world, partition, log, offset, record))
        };
        self.promise(name).and_then(is_missing).unwrap_or(false)
    }

    /// Returns true if a record was committed or acknowledged, and no replica could serve it any more.
    pub fn is_destroyed(&self, name: &str) -> bool {
        self.promise(name)
            .is_some_and(|(record, Promise { partition, offset, .. })| {
                let hosts = &self.world.config().placed(partition).hosts;
                !hosts.iter().any(|id| match self.get(Slot::Log(*id, partition)) {
                    Some(Value::Log(log)) => can_read(self.world, partition, log, offset, record),
                    _ => false,
                })
            })
    }

    /// Describes a message with the names of the newest release. Returns `None` while it waits in its own process.
    pub fn message(&self, packet: Packet<'_>) -> Option<Message> {
        let names = Names::new(self.scope(), None);
        let id = MessageId::default();
        message(&names, &self.history.requests, id, packet.queue, packet.msg)
    }

    fn promise(&self, name: &str) -> Option<(RecordId, Promise)> {
        let mut all = self.history.promised.iter();
        all.find_map(|(record, promise)| ((self.value)(*record) == name).then_some((*record, *promise)))
    }

    fn get(&self, slot: Slot) -> Option<&'v Value> {
        self.world.has(slot).then(|| self.world.get(slot))
    }

    fn scope(&self) -> Scope<'v, 'c> {
        Scope::new(self.world, self.partitions, self.value)
    }
}

impl<'v> Observed<'v, '_> {
    pub fn action(&self) -> &'v Action<Kafka> {
        &self.offer.action
    }

    /// Returns the messages that arrive.
    pub fn received(&self) -> impl Iterator<Item = Packet<'v>> + use<'v> {
        let is_delivery = |(_, op): &&(Slot, Op<Kafka>)| matches!(op, Op::Pop | Op::PopOverdue);
        let queues = self.offer.ops.iter().filter(is_delivery).map(|(queue, _)| *queue);
        let messages = self.offer.steps.iter().filter_map(|(_, input)| match input {
            Input::Received { msg, .. } => Some(msg),
            Input::Disconnected(_) | Input::Fired(_) | Input::Commanded(_) | Input::Local(_) => None,
        });
        queues.zip(messages).map(|(queue, msg)| Packet { queue, msg })
    }

    /// Returns the messages that are sent, also into closed connections.
    pub fn sent(&self) -> impl Iterator<Item = Packet<'v>> + use<'v> {
        self.scratch.ops.iter().filter_map(|(queue, op)| match op {
            Op::Push(msg) => Some(Packet { queue: *queue, msg }),
            _ => None,
        })
    }

    /// Returns the messages that were in flight, and that will never arrive.
    pub fn dropped(&self) -> Vec<Packet<'v>> {
        let mut dropped = Vec::new();
        for (slot, op) in &self.scratch.ops {
            if let Op::Break | Op::Drop | Op::Reset | Op::Refuse = op
                && let Some(Value::Queue(queue)) = self.before.get(*slot)
            {
                let outlives = self.scratch.ops.contains(&(*slot, Op::Outlive));
                let lost = queue.messages().iter().skip(usize::from(outlives));
                dropped.extend(lost.map(|msg| Packet { queue: *slot, msg }));
            }
        }
        dropped
    }

    /// Returns the node that learns in this step that a connection is closed, and the other end of that connection.
    pub fn disconnected(&self) -> Option<(Node, Node)> {
        match (self.action(), self.offer.steps.first()?) {
            (Action::Deliver(_), (node, Input::Disconnected(Slot::Queue(from, to, _)))) => {
                Some((*node, if node == from { *to } else { *from }))
            }
            _ => None,
        }
    }

    /// Returns the facts of the step, without those about records that an earlier step has offered or lost.
    pub fn facts(&self) -> Vec<Fact> {
        if !self.scratch.ops.iter().any(|(_, op)| matches!(op, Op::Record(..))) {
            return Vec::new();
        }
        let mut facts = Facts::new(self.before.world).of(self.after.scope(), self.scratch, self.action());
        facts.retain(|fact| !matches!(fact, Fact::Offered { .. } | Fact::Lost { .. }));
        facts
    }
}
