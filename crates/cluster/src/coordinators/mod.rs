//! Runs [`models::hosting::runtime`] under virtual time, on each replica of an internal topic that takes itself for the leader.
//!
//! A broker that has not learned of its successor still coordinates, and clients reach it until it fails them.
//!
//! | module | job |
//! |---|---|
//! | `topics` | the internal topics, and the clients of the model that carry their batches |
//! | `host` | a broker as the host of a runtime |
//! | `groups` | the groups at their current coordinators, and the retention of offsets |
//! | `calls` | the senders, the contents and the results of requests |
//! | `requests` | requests in flight, with lookups, timeouts and retries |
//! | `exchanges` | the requests and responses as the trace of a play shows them |
//! | `serve`, `reads` | the broker's side of each request |
//! | `batches` | writes records into the log of a leader |
//!
//! Differs from Kafka: these requests have a constant latency. A trace has them between its steps.

mod batches;
mod calls;
mod exchanges;
mod groups;
mod host;
mod reads;
mod requests;
mod serve;
mod topics;

use std::collections::{BTreeMap, BTreeSet};

use models::coordinator::txn;
use models::hosting::runtime::{Record, Runtime};
use models::replication::Leadership;
use models::state::coordinator::{Alarm, Coordinator, Owner};
use models::state::slots::Slot;
use models::terms::Disk;
use models::terms::ids::{BrokerId, Node, Partition, RecordId};
use sim_core::{Instant, Span};
use sim_formats::internal_topics::{GROUP_OFFSETS, TRANSACTION_STATE, TRANSACTIONS};

use super::Cluster;
use super::driver::Guide;
use super::state::{has_ended, is_working};
use super::view::controlled;

pub(crate) use batches::Mark;
pub(super) use calls::{Call, Produce, Reply, Sender};
pub use exchanges::{Exchange, RequestKind, Responded};
use host::{CoordinatorHost, ProducerIds};
use requests::Requests;
pub(super) use requests::{Number, Tries};

/// A broker, and a partition that it has a replica of.
pub(super) type Place = (BrokerId, Partition);

/// The coordinator on one replica. Groups and transactional ids have their names.
pub(super) type Shard = Coordinator<String, String>;

/// The coordinators of a cluster, and the requests to them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Coordinators {
    /// The partitions of the internal topics that clients have used.
    homes: BTreeSet<Partition>,
    /// The replicas of these partitions that have the role of a leader.
    shards: BTreeMap<Place, Shard>,
    /// Those that have handled a request after the controller has replaced them.
    deposed: BTreeSet<Place>,
    /// The content of the batches of coordinators, by their first records.
    stored: BTreeMap<RecordId, Record<String, String>>,
    /// The groups and the transactional ids that clients have used, each with whether it has had a coordinator.
    pub(super) groups: BTreeMap<String, bool>,
    pub(super) ids: BTreeMap<String, bool>,
    /// The last line about the members of each group in the journal.
    summaries: BTreeMap<String, String>,
    unconfirmed: Vec<groups::Unconfirmed>,
    /// The time of the next check of the retention of offsets.
    next_retention: Instant,
    requests: Requests,
    /// The name of each client, with its group or its `transactional.id`.
    names: BTreeMap<Sender, (String, String)>,
    pub(super) producer_ids: ProducerIds,
    /// The time from which the periodic checks of transactions count.
    first_check: Option<Instant>,
    /// Whether a replica, a process or a request has changed since the last look.
    has_news: bool,
    /// The next time at which a request or a timer is due.
    next: Option<Instant>,
}

impl Coordinators {
    pub(super) fn next(&self) -> Option<Instant> {
        self.next
    }

    /// Returns the coordinator on a replica, if that has the role of a leader.
    pub(super) fn at(&self, place: Place) -> Option<&Shard> {
        self.shards.get(&place)
    }

    /// Returns all entries that coordinators of transactions have written.
    pub(super) fn states(&self) -> impl Iterator<Item = (&String, &txn::Metadata)> {
        self.stored.values().filter_map(|record| match record {
            Record::Transaction(id, entry) => Some((id, entry.as_ref()?)),
            Record::Group(..) => None,
        })
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Lets the leaders of a partition of an internal topic coordinate from now on.
    pub(super) fn use_home(&mut self, home: Partition) {
        self.coordinators.has_news |= self.coordinators.homes.insert(home);
    }

    /// Returns true if a broker handles requests and timers now.
    pub(super) fn serves(&self, id: BrokerId) -> bool {
        is_working(&self.timed.world, id) && self.life(id).disk != Disk::Stalled
    }

    pub(super) fn leadership(&self, (id, partition): Place) -> Option<Leadership> {
        Leadership::of(&self.timed.world, id, partition)
    }

    /// Returns true if the controller has not chosen this replica as the leader.
    fn is_deposed(&self, (id, partition): Place) -> bool {
        let state = controlled(&self.timed.world).partition(partition);
        state.and_then(|state| state.leader) != Some(id)
    }

    /// Returns the coordinator on the leader that the controller has chosen, if that works and has loaded its log.
    pub(super) fn current(&self, home: Partition) -> Option<&Shard> {
        self.coordinators.at((self.working_leader(home)?, home))
    }

    /// Returns the coordinators of [`Self::current`] with their places.
    pub(super) fn all_current(&self) -> impl Iterator<Item = (Place, &Shard)> {
        let all = self.coordinators.shards.iter().map(|(place, shard)| (*place, shard));
        all.filter(|((id, home), _)| self.working_leader(*home) == Some(*id))
    }

    /// Returns the places of all coordinators whose brokers serve, including deposed ones.
    pub(super) fn serving_places(&self) -> Vec<Place> {
        let places = self.coordinators.shards.keys().copied();
        places.filter(|(id, _)| self.serves(*id)).collect()
    }

    /// Returns true if the leader of a partition accepts writes, or will as soon as it learns of its role.
    pub(super) fn is_writable(&self, partition: Partition) -> bool {
        let leader = self.working_leader(partition).filter(|id| self.serves(*id));
        leader.is_some_and(|id| self.leadership((id, partition)).is_none_or(|own| own.accepts_writes))
    }

    /// Gives the coordinator on a replica an input, and performs the effects.
    pub(super) fn coordinate<T>(
        &mut self,
        place: Place,
        input: impl FnOnce(&mut Runtime<'_, CoordinatorHost<'_, 'c, G>>) -> T,
    ) -> T {
        let mut state = self.coordinators.shards.remove(&place).unwrap_or_default();
        let mut runtime = Runtime {
            state: &mut state,
            host: CoordinatorHost::new(self, place),
        };
        let result = input(&mut runtime);
        let effects = runtime.host.effects;
        match state.epoch {
            Some(_) => drop(self.coordinators.shards.insert(place, state)),
            None => drop(self.coordinators.deposed.remove(&place)),
        }
        self.coordinators.has_news |= !effects.is_empty();
        self.perform_effects(place, effects);
        result
    }

    /// Notes the slots that the last action has touched. A process that ends loses its coordinators and its connections at once.
    pub(super) fn note_for_coordinators(&mut self) {
        for at in 0..self.timed.scratch.touched.len() {
            let own = &mut self.coordinators;
            match self.timed.world.slots()[self.timed.scratch.touched[at]] {
                Slot::Life(id) if has_ended(&self.timed.world, id) => {
                    own.shards.retain(|(broker, _), _| *broker != id);
                    own.deposed.retain(|(broker, _)| *broker != id);
                    own.producer_ids.release(id);
                    own.has_news = true;
                    self.break_connections(id);
                }
                Slot::Life(_) | Slot::Image(_) | Slot::Links => own.has_news = true,
                Slot::Replica(_, partition) | Slot::Log(_, partition) => {
                    own.has_news |= own.homes.contains(&partition) || own.requests.concern(partition);
                }
                _ => {}
            }
        }
    }

    /// Follows the replicas, moves the requests on, and fires the timers that are due.
    pub(super) fn advance_coordinators(&mut self) {
        let now = self.timed.now();
        if self.coordinators.homes.is_empty() {
            return;
        }
        while std::mem::take(&mut self.coordinators.has_news) || self.coordinators.next.is_some_and(|at| at <= now) {
            self.follow_replicas();
            self.advance_requests();
            for place in self.serving_places() {
                self.fire_timers(place);
            }
            let shards = self.coordinators.shards.iter().filter(|((id, _), _)| self.serves(*id));
            let timers = shards.flat_map(|(_, shard)| shard.deadlines.values().copied());
            self.coordinators.next = timers.chain(self.next_of_requests()).filter(|at| *at > now).min();
        }
    }

    fn follow_replicas(&mut self) {
        for home in self.coordinators.homes.clone() {
            for id in self.timed.world.config().placed(home).hosts.clone() {
                let place = (id, home);
                let was_loaded = self.coordinators.shards.contains_key(&place);
                if !self.serves(id) || !was_loaded && self.leadership(place).is_none() {
                    continue;
                }
                self.coordinate(place, |runtime| runtime.follow());
                if !was_loaded {
                    self.note_loaded(place);
                }
                self.note_replicated(place);
            }
        }
    }

    /// Notes the groups and the transactional ids that a replica has taken over from another coordinator.
    fn note_loaded(&mut self, (broker, home): Place) {
        let own = |topic, all: &BTreeMap<String, bool>| -> Vec<String> {
            let names = all.keys().filter(|name| self.partition_for(topic, name) == Some(home));
            names.cloned().collect()
        };
        let (groups, ids) = (
            own(GROUP_OFFSETS, &self.coordinators.groups),
            own(TRANSACTION_STATE, &self.coordinators.ids),
        );
        let (now, text) = (self.timed.now(), format!("broker {broker} coordinates it now"));
        for name in groups {
            if self.coordinators.groups.insert(name.clone(), true) == Some(true) {
                self.guide.noted(now, format!("group {name}: {text}"));
                self.commit_again(&name);
            }
        }
        for id in ids {
            if self.coordinators.ids.insert(id.clone(), true) == Some(true) {
                self.guide.noted(now, format!("transactional.id={id}: {text}"));
            }
        }
    }

    /// Returns true if tools, commits and fetches have their results, and the current coordinators wait for no append of a group.
    pub(super) fn are_groups_written(&self) -> bool {
        let is_awaited = |_: &Sender, call: &Call, tries| match call {
            Call::Read(_, question, _) => self.serves(question.broker),
            _ => matches!(call, Call::Group(..)) && tries != Tries::Once,
        };
        let mut writes = self.all_current().flat_map(|(_, shard)| &shard.writes);
        !self.has_request(is_awaited) && !writes.any(|(_, owner)| matches!(owner, Owner::Group(_)))
    }

    /// Returns true if the current coordinators wait only for markers in partitions without leaders.
    pub(super) fn are_transactions_written(&self) -> bool {
        let mut shards = self.all_current().filter(|(_, shard)| !shard.transactions.is_empty());
        let is_acknowledged = matches!(self.writer(TRANSACTIONS), Some(Node::Client(id)) if self.client(id).is_idle());
        is_acknowledged
            && shards.all(|(_, shard)| {
                let mut markers = shard.transactions.values().flat_map(|own| own.markers.keys());
                shard.writes.is_empty() && markers.all(|partition| self.working_leader(*partition).is_none())
            })
    }

    /// Returns true if all records of a transactional producer have their results.
    pub(super) fn is_flushed(&self, client: u32) -> bool {
        !self.has_request(|sender, call, _| *sender == Sender::Client(client) && matches!(call, Call::Produce(_)))
    }

    fn fire_timers(&mut self, place: Place) {
        let now = self.timed.now();
        let is_due = |shard: &Shard| shard.deadlines.values().any(|at| *at <= now);
        while self.coordinators.at(place).is_some_and(is_due) {
            self.coordinators.has_news = true;
            if let Some(Alarm::Transaction(id, timer)) = self.coordinate(place, |runtime| runtime.fire(|_| true)) {
                let text = match timer {
                    _ if self.is_deposed(place) => continue,
                    txn::Timer::Timeout => "its transaction has timed out",
                    txn::Timer::Expiry => "expired, because it was not used",
                };
                self.guide.noted(now, format!("transactional.id={id}: {text}"));
            }
        }
    }

    /// Returns the next time at which a transaction times out, or a `transactional.id` expires.
    pub(super) fn next_of_transactions(&self) -> Option<Instant> {
        let shards = self.coordinators.shards.iter().filter(|((id, _), _)| self.serves(*id));
        let deadlines = shards.flat_map(|(_, shard)| &shard.deadlines);
        let own = deadlines.filter(|(alarm, _)| matches!(alarm, Alarm::Transaction(..)));
        own.map(|(_, at)| *at).min()
    }

    /// Makes up for the heartbeats of a time that was skipped, and does the work that is due after it.
    pub(super) fn skip_for_coordinators(&mut self, skipped: Span) {
        for place in self.serving_places() {
            let shard = self.coordinators.shards.get_mut(&place);
            shard.into_iter().for_each(|shard| shard.extend_sessions(skipped));
        }
        self.skip_heartbeats(skipped);
        self.advance_clients();
    }

    /// Does everything that is due at coordinators and consumers.
    pub(super) fn advance_clients(&mut self) {
        self.advance_coordinators();
        self.advance_consumers();
        self.advance_coordinators();
    }
}
