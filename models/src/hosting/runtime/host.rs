//! The part of a broker that a coordinator uses: its replica, its settings, its clock and its connections.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use sim_core::Instant;

use crate::coordinator::{RequestId, TopicPartition, group, txn};
use crate::replication::Leadership;
use crate::state::coordinator::{HostedGroup, HostedTransaction};
use crate::terms::ids::{BrokerId, Offset, Partition};

/// One batch of a coordinator's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Record<G, T> {
    Group(G, Vec<group::Entry>),
    /// `None` deletes the transactional id.
    Transaction(T, Option<txn::Metadata>),
}

/// The content of a coordinator's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stored<G, T> {
    /// All entries of each group, oldest first.
    pub groups: BTreeMap<G, Vec<group::Entry>>,
    /// The last entry of each transactional id.
    pub transactions: BTreeMap<T, Option<txn::Metadata>>,
}

impl<G: Ord, T: Ord> FromIterator<Record<G, T>> for Stored<G, T> {
    fn from_iter<I: IntoIterator<Item = Record<G, T>>>(records: I) -> Self {
        let (mut groups, mut transactions) = (BTreeMap::<G, Vec<_>>::new(), BTreeMap::new());
        for record in records {
            match record {
                Record::Group(name, entries) => groups.entry(name).or_default().extend(entries),
                Record::Transaction(id, entry) => drop(transactions.insert(id, entry)),
            }
        }
        Self { groups, transactions }
    }
}

/// The broker of a coordinator, with its replica of one partition of an internal topic.
pub trait Host {
    /// Identifies a `group.id`.
    type Group: Ord + Clone;
    /// Identifies a `transactional.id`.
    type Transaction: Ord + Clone;

    /// Whether timers have deadlines. Without a clock, a search decides when they fire.
    const HAS_CLOCK: bool = true;

    /// Returns the time for timers and for the timestamps of entries.
    fn now(&self) -> Instant;

    /// Returns the state of the replica, if it has the role of a leader.
    fn leadership(&self) -> Option<Leadership>;

    /// Reads the log of the replica.
    fn stored(&self) -> Stored<Self::Group, Self::Transaction>;

    /// Appends a batch to the log of the replica, and returns its end offset.
    fn append(&mut self, record: Record<Self::Group, Self::Transaction>) -> Offset;

    fn group_config(&self) -> group::Config;

    fn transaction_config(&self) -> txn::Config;

    /// Returns the number of partitions of a topic, or 0 if it does not exist.
    fn partition_count(&self, topic: &str) -> u32;

    /// Returns the partition with this name, if it exists.
    fn partition(&self, name: &TopicPartition) -> Option<Partition>;

    /// Returns the producer id that a transactional id would get next.
    fn next_producer_id(&self, id: &Self::Transaction) -> i64;

    /// Uses up [`Host::next_producer_id`].
    fn take_producer_id(&mut self);

    /// Returns the time of the periodic check that fires a timer of a transactional id.
    fn checked_at(&self, _timer: txn::Timer, due: Instant) -> Instant {
        due
    }

    /// Sends the response to a request for a group. A request that has timed out gets a second one, which the host drops.
    fn respond_for_group(&mut self, own: &mut HostedGroup, request: RequestId, response: group::Response);

    /// Sends the response to a request for a transactional id that has waited for an append.
    fn respond_for_transaction(&mut self, own: &mut HostedTransaction, request: RequestId, response: txn::Response);

    /// Sends a marker to the leader of a partition, and returns that broker. `None` if the metadata has no leader.
    fn send_marker(&mut self, id: &Self::Transaction, partition: Partition, marker: txn::Marker) -> Option<BrokerId>;

    /// Observes that the coordinator drops these groups.
    fn resigned(&mut self, _groups: &BTreeMap<Self::Group, HostedGroup>) {}
}
