//! The state of all coordinators, and the queries that read it.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use models::World;
use models::coordinator::group::Entry;
use models::coordinator::txn;
use models::hosting::runtime::Record;
use models::state::coordinator::{ClockedTimer, Coordinator, Owner};
use models::terms::ids::{BrokerId, LeaderEpoch, Node, Offset, Partition, RecordId};
use sim_core::Instant;
use sim_formats::internal_topics::TRANSACTIONS;

use super::calls::{Call, RequestNumber, Retries, Sender};
use super::producer_ids::ProducerIds;
use super::requests::Requests;
use crate::context::Core;
use crate::metadata::working_leader;
use crate::state::{Place, client_named, client_state, replica_log, serves};

/// The coordinator on one replica. Groups and transactional ids have their names.
pub type Shard = Coordinator<String, String>;

/// A batch of a group that no coordinator has seen replicated.
#[derive(Clone, Debug)]
pub(super) struct Unconfirmed {
    pub(super) home: Partition,
    pub(super) base: Offset,
    pub(super) first: RecordId,
    pub(super) group: String,
    pub(super) entries: Vec<Entry>,
}

/// The part of the coordinators' state that only a cluster with real clients has.
#[derive(Clone, Debug, Default)]
pub(super) struct ExternalState {
    /// The time of day of the clients, counted from 1970.
    pub(super) clock: Instant,
    pub(super) snapshots: BTreeMap<Place, Snapshot>,
    /// The number of partitions in the configuration when the homes were looked for.
    pub(super) known_partitions: usize,
}

/// The last snapshot of a leader.
#[derive(Clone, Debug)]
pub(super) struct Snapshot {
    pub(super) epoch: LeaderEpoch,
    pub(super) offsets: Range<Offset>,
}

/// A timeout after which a coordinator removes members of a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberTimeout {
    Session,
    Rebalance,
}

/// The coordinators of a cluster, and the requests to them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Coordinators {
    /// The number of records that were left after the last collection of their contents.
    pub(super) collected: usize,
    /// The partitions of the internal topics that clients have used.
    pub(super) homes: BTreeSet<Partition>,
    /// The replicas of these partitions that have the role of a leader.
    pub(super) shards: BTreeMap<Place, Shard>,
    /// Those that have handled a request after the controller has replaced them.
    pub(super) deposed: BTreeSet<Place>,
    /// The content of the batches of coordinators, by their first records.
    pub(super) stored: BTreeMap<RecordId, Record<String, String>>,
    /// The groups and the transactional ids that clients have used, each with whether it has had a coordinator.
    pub(super) groups: BTreeMap<String, bool>,
    pub(super) ids: BTreeMap<String, bool>,
    /// The last line about the members of each group in the journal.
    pub(super) summaries: BTreeMap<String, String>,
    pub(super) last_timeouts: BTreeMap<String, (Instant, MemberTimeout)>,
    /// The records that `kafka-transactions abort` has aborted.
    pub(crate) aborted_by_operator: BTreeSet<RecordId>,
    pub(super) unconfirmed: Vec<Unconfirmed>,
    /// The time of the next check of the retention of offsets.
    pub(super) next_retention: Instant,
    pub(super) requests: Requests,
    pub(super) producer_ids: ProducerIds,
    /// The time from which the periodic checks of transactions count.
    pub(super) first_check: Option<Instant>,
    /// `None` in a cluster without external clients.
    pub(super) external: Option<ExternalState>,
    /// Whether a replica, a process or a request has changed since the last look.
    pub(super) is_dirty: bool,
    /// The next time at which a request or a timer is due.
    pub(super) next: Option<Instant>,
}

impl Coordinators {
    /// Returns the next time at which a request or a timer is due.
    pub(crate) fn next_due(&self) -> Option<Instant> {
        self.next
    }

    pub(crate) fn last_timeout(&self, group: &str) -> Option<(Instant, MemberTimeout)> {
        self.last_timeouts.get(group).copied()
    }

    /// Returns the time of the coordinators. Real clients have their own clocks, so their timeouts do not follow the virtual time.
    pub(super) fn now(&self, core: &Core<'_>) -> Instant {
        self.external.as_ref().map_or(core.now(), |external| external.clock)
    }

    /// Returns the coordinator on a replica, if that has the role of a leader.
    pub(crate) fn at(&self, place: Place) -> Option<&Shard> {
        self.shards.get(&place)
    }

    /// Returns all entries that coordinators of transactions have written.
    pub(crate) fn states(&self) -> impl Iterator<Item = (&String, &txn::Metadata)> {
        self.stored.values().filter_map(|record| match record {
            Record::Transaction(id, entry) => Some((id, entry.as_ref()?)),
            Record::Group(..) => None,
        })
    }

    /// Returns the groups that clients have used.
    pub(crate) fn group_names(&self) -> impl Iterator<Item = &String> {
        self.groups.keys()
    }

    pub(crate) fn requests(&self) -> &Requests {
        &self.requests
    }

    pub(crate) fn requests_mut(&mut self) -> &mut Requests {
        &mut self.requests
    }

    /// Sends a request to the leader of a partition. The sender gets exactly one result.
    pub(crate) fn request(
        &mut self,
        now: Instant,
        sender: Sender,
        partition: Partition,
        call: Call,
        retries: Retries,
    ) -> RequestNumber {
        if matches!(call, Call::Group(..) | Call::Transaction(..)) {
            self.use_home(partition);
        }
        self.is_dirty = true;
        self.requests.add(now, sender, partition, call, retries)
    }

    /// Lets the leaders of a partition of an internal topic coordinate from now on.
    pub(crate) fn use_home(&mut self, home: Partition) {
        self.is_dirty |= self.homes.insert(home);
    }

    /// Adds a `transactional.id` to those that clients have used. `is_loaded` is true if its coordinator works already.
    pub(crate) fn use_transactional_id(&mut self, id: &str, is_loaded: bool) {
        self.ids.entry(id.to_owned()).or_insert(is_loaded);
    }

    /// Returns a new producer id from the block of a broker.
    pub(crate) fn take_producer_id(&mut self, broker: BrokerId) -> i64 {
        self.producer_ids.take(broker)
    }

    /// Returns the coordinator on the leader that the controller has chosen, if that works and has loaded its log.
    pub(crate) fn current(&self, world: &World<'_>, home: Partition) -> Option<&Shard> {
        self.at((working_leader(world, home)?, home))
    }

    /// Returns the coordinators of [`Self::current`] with their places.
    pub(super) fn all_current(&self, world: &World<'_>) -> impl Iterator<Item = (Place, &Shard)> {
        let all = self.shards.iter().map(|(place, shard)| (*place, shard));
        all.filter(|((id, home), _)| working_leader(world, *home) == Some(*id))
    }

    /// Returns the places of all coordinators whose brokers serve, including deposed ones.
    pub(super) fn serving_places(&self, world: &World<'_>) -> Vec<Place> {
        let places = self.shards.keys().copied();
        places.filter(|(id, _)| serves(world, *id)).collect()
    }

    /// Returns the batches that a coordinator loads from a replica.
    pub(super) fn records_at(
        &self,
        world: &World<'_>,
        (id, home): Place,
    ) -> impl Iterator<Item = &Record<String, String>> {
        let log = replica_log(world, id, home).into_iter();
        let records = log.flat_map(|log| log.records(log.start(), log.end()));
        records.filter_map(|(_, record, _)| self.stored.get(&record))
    }

    /// Returns true if tools, commits and fetches have their results, and the current coordinators wait for no append of a group.
    pub(crate) fn are_groups_written(&self, world: &World<'_>) -> bool {
        let is_awaited = |_: &Sender, call: &Call, retries| match call {
            Call::Read(_, question, _) => serves(world, question.broker),
            _ => matches!(call, Call::Group(..)) && retries != Retries::Once,
        };
        let mut writes = self.all_current(world).flat_map(|(_, shard)| &shard.writes);
        !self.requests.has_request(is_awaited) && !writes.any(|(_, owner)| matches!(owner, Owner::Group(_)))
    }

    /// Returns true if the current coordinators wait only for markers in partitions without leaders.
    pub(crate) fn are_transactions_written(&self, world: &World<'_>) -> bool {
        let mut shards = self
            .all_current(world)
            .filter(|(_, shard)| !shard.transactions.is_empty());
        let is_acknowledged =
            matches!(client_named(world, TRANSACTIONS), Some(Node::Client(id)) if client_state(world, id).is_idle());
        is_acknowledged
            && shards.all(|(_, shard)| {
                let mut markers = shard.transactions.values().flat_map(|hosted| hosted.markers.keys());
                shard.writes.is_empty() && markers.all(|partition| working_leader(world, *partition).is_none())
            })
    }

    /// Returns the next time at which a transaction times out, or a `transactional.id` expires.
    pub(crate) fn next_transaction_deadline(&self, world: &World<'_>) -> Option<Instant> {
        let shards = self.shards.iter().filter(|((id, _), _)| serves(world, *id));
        let deadlines = shards.flat_map(|(_, shard)| &shard.deadlines);
        let of_transactions = deadlines.filter(|(alarm, _)| matches!(alarm, ClockedTimer::Transaction(..)));
        of_transactions.map(|(_, at)| *at).min()
    }

    /// Returns true if all records of a transactional producer have their results.
    pub(crate) fn is_flushed(&self, client: u32) -> bool {
        !self
            .requests
            .has_request(|sender, call, _| *sender == Sender::Client(client) && matches!(call, Call::Produce(_)))
    }
}
