//! Typed access to the slots that symptoms read, and the comparisons that all symptoms share.

use std::cmp::Ordering;

use models::metadata::{Cluster, PartitionState};
use models::state::broker::Life;
use models::state::client::Client;
use models::state::ledger::Ledger;
use models::state::log::Log;
use models::state::replica::Replica;
use models::state::slots::{Slot, Value};
use models::terms::{BrokerId, ClientId, LeaderEpoch, Offset, Partition, TopicIndex};
use models::{World, authority};
use sim_core::SmallVec;

/// The symptoms of one node or relation.
pub struct Symptoms<T>(SmallVec<[T; 12]>);

impl<T> Symptoms<T> {
    pub fn new() -> Self {
        Self(SmallVec::new())
    }

    pub fn add(&mut self, symptom: T) {
        self.0.push(symptom);
    }

    pub fn add_if(&mut self, condition: bool, symptom: T) {
        // Not `extend`, which is a call even for a symptom that is absent, as most are.
        if condition {
            self.add(symptom);
        }
    }

    pub fn add_some<V>(&mut self, value: Option<V>, symptom: impl FnOnce(V) -> T) {
        if let Some(value) = value {
            self.add(symptom(value));
        }
    }

    /// Adds a symptom with the order of two values, unless they are equal.
    pub fn add_order<V: Ord>(&mut self, one: V, other: V, symptom: impl FnOnce(Ordering) -> T) {
        self.add_some(Some(one.cmp(&other)).filter(|order| order.is_ne()), symptom);
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.0.iter()
    }
}

impl<T> IntoIterator for Symptoms<T> {
    type Item = T;
    type IntoIter = <SmallVec<[T; 12]> as IntoIterator>::IntoIter;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter()
    }
}

/// How far an epoch is from the current one.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Age {
    Previous,
    Older,
}

impl Age {
    /// Returns `None` if the epochs are equal.
    pub fn of(epoch: u16, current: u16) -> Option<Self> {
        match epoch.abs_diff(current) {
            0 => None,
            1 => Some(Self::Previous),
            _ => Some(Self::Older),
        }
    }
}

/// How a log differs from another one.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum LogDifference {
    Shorter,
    Longer,
    Diverged,
}

impl LogDifference {
    /// Compares the entries of two logs. Returns `None` if they are equal.
    pub fn of<T: PartialEq>(one: &[T], other: &[T]) -> Option<Self> {
        match one.len().cmp(&other.len()) {
            _ if one.iter().zip(other).any(|(own, other)| own != other) => Some(Self::Diverged),
            Ordering::Less => Some(Self::Shorter),
            Ordering::Greater => Some(Self::Longer),
            Ordering::Equal => None,
        }
    }
}

/// A world, seen from one partition.
pub struct State<'w> {
    pub world: &'w World<'w>,
    pub partition: Partition,
    /// The metadata of the controller or of ZooKeeper, with which nodes are compared.
    pub metadata: &'w Cluster,
    /// The partition in that metadata. `None` while its topic does not exist.
    pub current: Option<&'w PartitionState>,
    pub ledger: &'w Ledger,
    /// The offset after the last committed record.
    pub committed: Offset,
}

impl<'w> State<'w> {
    pub fn new(world: &'w World<'w>, partition: Partition) -> Self {
        let Value::Ledger(ledger) = world.get(Slot::Ledger) else {
            panic!("the slot of the ledger has a ledger")
        };
        let has_partition = !world.config().partitions.is_empty();
        let last = has_partition.then(|| ledger.promises(partition).committed.keys().next_back());
        Self {
            world,
            partition,
            metadata: authority(world),
            current: has_partition.then(|| authority(world).partition(partition)).flatten(),
            ledger,
            committed: last.flatten().map_or(Offset(0), |last| Offset(last.0 + 1)),
        }
    }

    pub fn topic(&self) -> TopicIndex {
        self.world.config().placed(self.partition).topic
    }

    /// Returns the age of a leader epoch of the partition. `None` for the current one.
    pub fn age(&self, epoch: LeaderEpoch) -> Option<Age> {
        Age::of(epoch.0, self.current?.leader_epoch.0)
    }

    /// Returns the value of a slot, if the scenario has it.
    pub fn slot(&self, slot: Slot) -> Option<&'w Value> {
        self.world.has(slot).then(|| self.world.get(slot))
    }

    pub fn life(&self, id: BrokerId) -> &'w Life {
        let Value::Life(life) = self.world.get(Slot::Life(id)) else {
            panic!("each broker has a process")
        };
        life
    }

    /// Returns the replica of the partition on a broker, and its log. `None` if the broker can never have one.
    pub fn replica(&self, id: BrokerId) -> Option<(&'w Replica, &'w Log)> {
        match (
            self.slot(Slot::Replica(id, self.partition))?,
            self.world.get(Slot::Log(id, self.partition)),
        ) {
            (Value::Replica(replica), Value::Log(log)) => Some((replica, log)),
            _ => None,
        }
    }

    pub fn client(&self, id: ClientId) -> &'w Client {
        let Value::Client(client) = self.world.get(Slot::Client(id)) else {
            panic!("each client has a slot")
        };
        client
    }
}
