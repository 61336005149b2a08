//! Passes the requests of real clients to the coordinators of groups.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::{Duration, Instant};

use kafka_protocol::ResponseError;
use models::coordinator::RequestId;
use models::coordinator::group::{Config, Group, Input, Request, Response};
use models::coordinator::txn::{Marker, Metadata};
use models::terms::ids::BrokerId;
use sim_cluster::outside::OFFSETS_TOPIC;
use sim_cluster::view::edition;
use sim_tools::tools::release::Release;

use super::shard::Shard;
use super::{Pending, Place};
use crate::edge::Edge;
use crate::simulation::Simulation;

/// The coordinators of all brokers, and the requests that wait for groups.
pub(crate) struct Coordinators {
    pub(super) config: Config,
    has_consumer_groups: bool,
    pub(super) shards: BTreeMap<Place, Shard>,
    pub(super) pending: BTreeMap<RequestId, Pending<Response>>,
}

impl Coordinators {
    pub(crate) fn new(simulation: &Simulation) -> Self {
        Self {
            config: simulation.cluster().group_config(),
            has_consumer_groups: edition(simulation.cluster().built()).release() >= Release::V4_0,
            shards: BTreeMap::new(),
            pending: BTreeMap::new(),
        }
    }

    /// Returns true if this release has the consumer protocol (KIP-848).
    pub(crate) fn has_consumer_groups(&self) -> bool {
        self.has_consumer_groups
    }

    /// Returns the groups that exist, each with its coordinator.
    pub(crate) fn groups(&self) -> impl Iterator<Item = (BrokerId, &String, &Group)> {
        let all = self.shards.iter().flat_map(|((broker, _), shard)| {
            let groups = shard.state.groups.iter();
            groups.map(|(name, own)| (*broker, name, &own.group))
        });
        all.filter(|(.., group)| group.membership.phase().is_some())
    }

    /// Returns the transactions of a coordinator.
    pub(crate) fn transactions_of(&self, broker: BrokerId) -> impl Iterator<Item = (&String, &Metadata)> {
        let own = self.shards.iter().filter(move |((at, _), _)| *at == broker);
        let all = own.flat_map(|(_, shard)| &shard.state.transactions);
        all.filter_map(|(id, own)| Some((id, own.transaction.metadata.as_ref()?)))
    }
}

impl Edge {
    /// Returns the first time after `now` at which a timer of a coordinator is due.
    pub(crate) fn next_of_coordinators(&self, now: Instant) -> Option<Instant> {
        let (today, shards) = (self.calendar.at(now), self.coordinators.shards.values());
        let deadlines = shards.flat_map(|shard| shard.state.deadlines.values());
        let next = deadlines.filter(|at| **at > today).min()?;
        Some(now + Duration::from_micros(next.saturating_since(today).as_us()))
    }

    /// Returns a group at its coordinator, if that has any state for it.
    pub(crate) fn group(
        &mut self,
        broker: BrokerId,
        group: &str,
        now: Instant,
    ) -> Result<Option<&Group>, ResponseError> {
        let place = self.load_for(broker, (OFFSETS_TOPIC, group), now)?;
        let known = self.coordinators.shards[&place].state.groups.get(group);
        Ok(known.map(|own| &own.group))
    }

    /// Passes a request to the coordinator of a group.
    pub(crate) fn ask_group(
        &mut self,
        broker: BrokerId,
        group: &str,
        request: Request,
        now: Instant,
    ) -> Result<Pending<Response>, ResponseError> {
        let place = self.load_for(broker, (OFFSETS_TOPIC, group), now)?;
        Ok(self.ask(place, group, request, now))
    }

    fn ask(&mut self, place: Place, group: &str, request: Request, now: Instant) -> Pending<Response> {
        let (id, pending) = (RequestId(self.new_id()), Pending::default());
        self.coordinators.pending.insert(id, Rc::clone(&pending));
        if let Err(error) = self.coordinate(place, now, |runtime| runtime.ask_group(&group.to_owned(), id, request)) {
            self.coordinators.pending.remove(&id);
            pending.get_or_init(|| Response::Refused(error));
        }
        pending
    }

    /// Passes a marker to the groups of a partition that may have offsets of its transaction.
    pub(super) fn end_pending_offsets(
        &mut self,
        place: Place,
        Marker { producer, outcome }: Marker,
        now: Instant,
    ) -> Result<Vec<Pending<Response>>, ResponseError> {
        self.load(place, now)?;
        let names = self.coordinate(place, now, |runtime| runtime.groups_of_producer(producer.id));
        let end = |name: &String| self.ask(place, name, Request::EndTransaction(producer.id, outcome), now);
        Ok(names.iter().map(end).collect())
    }

    /// Loads all partitions that a broker leads.
    pub(crate) fn load_groups(&mut self, broker: BrokerId, now: Instant) -> Result<(), ResponseError> {
        self.load_all(broker, OFFSETS_TOPIC, now)
    }

    /// Deletes the offsets of all groups for a topic.
    pub(crate) fn delete_offsets_of(&mut self, topic: &str, now: Instant) {
        let input = Input::TopicDeleted(topic.to_owned());
        for place in self.coordinators.shards.keys().copied().collect::<Vec<_>>() {
            self.coordinate(place, now, |runtime| runtime.to_all_groups(&input));
        }
    }
}
