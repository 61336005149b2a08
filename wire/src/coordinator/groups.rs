//! Hosts the handlers of `models::coordinator::group` on the leaders of `__consumer_offsets`.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use std::time::{Duration, Instant};

use kafka_protocol::ResponseError;
use models::coordinator::RequestId;
use models::coordinator::group::{Config, Context, Effect, Entry, Group, Input, Offsets, Request, Response, Timer};
use models::coordinator::txn::Marker;
use models::message::Msg;
use models::state::log::Log;
use models::terms::ids::{BrokerId, Offset};
use scenarios::cluster::admin::Admin;
use scenarios::cluster::outside::OFFSETS_TOPIC;
use scenarios::tools::edition::Release;
use scenarios::view::edition;

use super::{APPEND_TIMEOUT, COMPACT_FROM, Pending, Place, undeleted};
use crate::edge::Edge;
use crate::simulation::{Simulation, Ticket};
use crate::store::Stored;

/// `offsets.retention.check.interval.ms`
const RETENTION_CHECK: Duration = Duration::from_secs(600);

/// The groups of all coordinators.
pub(crate) struct Coordinators {
    config: Config,
    has_consumer_groups: bool,
    shards: BTreeMap<Place, Shard>,
    pending: BTreeMap<RequestId, Pending<Response>>,
}

/// The groups of one partition at one broker. Kafka: `GroupCoordinatorShard`.
struct Shard {
    groups: BTreeMap<String, Group>,
    timers: BTreeMap<(String, Timer), Instant>,
    appends: VecDeque<Append>,
    /// The end of the log at the time of loading. Requests are refused until it is committed.
    loaded: Offset,
    /// The end of the log after the last append.
    end: Offset,
    retention_check: Instant,
}

/// A batch that waits for its replication.
struct Append {
    /// `None` for the result of a compaction.
    group: Option<String>,
    ticket: Ticket,
    deadline: Instant,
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

    /// Returns the first time after `now` at which a timer fires.
    pub(crate) fn next(&self, now: Instant) -> Option<Instant> {
        let timers = self.shards.values().flat_map(|shard| shard.timers.values().copied());
        timers.filter(|at| *at > now).min()
    }

    /// Returns the groups that exist, each with its coordinator.
    pub(crate) fn groups(&self) -> impl Iterator<Item = (BrokerId, &String, &Group)> {
        let shards = self.shards.iter();
        let all =
            shards.flat_map(|((broker, _), shard)| shard.groups.iter().map(|(name, group)| (*broker, name, group)));
        all.filter(|(.., group)| group.membership.phase().is_some())
    }
}

impl Edge {
    /// Calls a handler with the context of a broker.
    fn in_context<T>(&self, broker: BrokerId, now: Instant, handler: impl FnOnce(&Context<'_>) -> T) -> T {
        let simulation = &self.simulation;
        handler(&Context {
            config: &self.coordinators.config,
            now: self.calendar.at(now),
            partition_count: &|topic| simulation.partitions(simulation.image(broker), topic).count() as u32,
        })
    }

    /// Loads the partition of a group, if this broker leads it.
    fn coordinate(&mut self, broker: BrokerId, group: &str, now: Instant) -> Result<Place, ResponseError> {
        let found = self.simulation.partition_for(broker, OFFSETS_TOPIC, group);
        let (_, partition) = found.ok_or(ResponseError::NotCoordinator)?;
        self.load((broker, partition), now).map(|()| (broker, partition))
    }

    /// Returns a group at its coordinator, if that has any state for it.
    pub(crate) fn group(
        &mut self,
        broker: BrokerId,
        group: &str,
        now: Instant,
    ) -> Result<Option<&Group>, ResponseError> {
        let place = self.coordinate(broker, group, now)?;
        Ok(self.coordinators.shards[&place].groups.get(group))
    }

    /// Passes a request to the coordinator of a group.
    pub(crate) fn ask_group(
        &mut self,
        broker: BrokerId,
        group: &str,
        request: Request,
        now: Instant,
    ) -> Result<Pending<Response>, ResponseError> {
        let place = self.coordinate(broker, group, now)?;
        Ok(self.ask(place, group, request, now))
    }

    fn ask(&mut self, place: Place, group: &str, request: Request, now: Instant) -> Pending<Response> {
        let (id, pending) = (RequestId(self.new_id()), Pending::default());
        self.coordinators.pending.insert(id, Rc::clone(&pending));
        self.input(place, group, Input::Request(id, request), now);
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
        let groups = self.shard(place).groups.iter();
        let concerned =
            groups.filter(|(_, group)| group.is_writing() || group.offsets.pending.contains_key(&producer.id));
        let names: Vec<String> = concerned.map(|(name, _)| name.clone()).collect();
        let end = |name: &String| self.ask(place, name, Request::EndTransaction(producer.id, outcome), now);
        Ok(names.iter().map(end).collect())
    }

    /// Loads all partitions that a broker leads.
    pub(crate) fn load_groups(&mut self, broker: BrokerId, now: Instant) -> Result<(), ResponseError> {
        let led = self.simulation.led(broker, OFFSETS_TOPIC).into_iter();
        led.map(|place| self.load(place, now)).fold(Ok(()), Result::and)
    }

    /// Deletes the offsets of all groups for a topic.
    pub(crate) fn delete_offsets_of(&mut self, topic: &str, now: Instant) {
        let places: Vec<Place> = self.coordinators.shards.keys().copied().collect();
        for place in places {
            self.input_to_all(place, &Input::TopicDeleted(topic.to_owned()), now);
        }
    }

    pub(super) fn advance_groups(&mut self, now: Instant) {
        let places: Vec<Place> = self.coordinators.shards.keys().copied().collect();
        for place @ (broker, partition) in places {
            let end = self.simulation.log(broker, partition).map(Log::end);
            let is_current =
                self.simulation.leads(broker, partition) && end == Some(self.coordinators.shards[&place].end);
            if !is_current || self.simulation.works(broker) && !self.advance_shard(place, now) {
                self.input_to_all(place, &Input::Resigned, now);
                self.coordinators.shards.remove(&place);
            }
        }
    }

    /// Returns false if an append has failed.
    fn advance_shard(&mut self, place: Place, now: Instant) -> bool {
        while let Some(append) = self.shard(place).appends.front() {
            let base = match append.ticket.get() {
                None if now < append.deadline => break,
                Some(Msg::Produced { result: Ok(base), .. }) => *base,
                None | Some(_) => return false,
            };
            match self.shard(place).appends.pop_front().and_then(|append| append.group) {
                Some(group) => self.input(place, &group, Input::Appended, now),
                None => drop(
                    self.simulation
                        .administer(Admin::DeleteRecords(place.0, place.1, Some(base))),
                ),
            }
        }
        loop {
            let timers = &mut self.shard(place).timers;
            let due = timers.iter().filter(|(_, at)| **at <= now).min_by_key(|(_, at)| **at);
            let Some(key) = due.map(|(key, _)| key.clone()) else {
                break;
            };
            timers.remove(&key);
            self.input(place, &key.0, Input::Fired(key.1), now);
        }
        if now >= self.shard(place).retention_check {
            self.shard(place).retention_check = now + RETENTION_CHECK;
            self.input_to_all(place, &Input::RetentionChecked, now);
        }
        self.compact(place, now);
        true
    }

    fn shard(&mut self, place: Place) -> &mut Shard {
        self.coordinators
            .shards
            .get_mut(&place)
            .expect("the partition is loaded")
    }

    /// Returns the entries of each group in the log of a replica.
    fn entries<'e>(&'e self, log: &'e Log) -> BTreeMap<&'e String, Vec<&'e Entry>> {
        let mut entries: BTreeMap<&String, Vec<&Entry>> = BTreeMap::new();
        for batch in undeleted(log) {
            if let Some(Stored::Entries(stored)) = self.store.get(batch) {
                stored
                    .iter()
                    .for_each(|(group, entry)| entries.entry(group).or_default().push(entry));
            }
        }
        entries
    }

    /// Reads the groups of a partition from its leader's log, unless that has happened. Kafka: `CoordinatorRuntime`.
    fn load(&mut self, place: Place, now: Instant) -> Result<(), ResponseError> {
        let log = self
            .simulation
            .leaders_log(place)
            .ok_or(ResponseError::NotCoordinator)?;
        let (committed, end) = (log.high_watermark(), log.end());
        if !self.coordinators.shards.contains_key(&place) {
            let load = |(name, entries): (&String, Vec<&Entry>)| {
                let loaded = self.in_context(place.0, now, |context| Group::load(entries, context));
                (name.clone(), loaded)
            };
            let groups: Vec<(String, (Group, Vec<Effect>))> = self.entries(log).into_iter().map(load).collect();
            let shard = Shard {
                groups: BTreeMap::new(),
                timers: BTreeMap::new(),
                appends: VecDeque::new(),
                loaded: end,
                end,
                retention_check: now + RETENTION_CHECK,
            };
            self.coordinators.shards.insert(place, shard);
            for (name, (group, effects)) in groups {
                self.finish(place, (&name, group), effects, now);
            }
        }
        match committed < self.shard(place).loaded {
            true => Err(ResponseError::CoordinatorLoadInProgress),
            false => Ok(()),
        }
    }

    fn input_to_all(&mut self, place: Place, input: &Input, now: Instant) {
        let names: Vec<String> = self.shard(place).groups.keys().cloned().collect();
        for name in names {
            self.input(place, &name, input.clone(), now);
        }
    }

    fn input(&mut self, place: Place, name: &str, input: Input, now: Instant) {
        let mut group = self.shard(place).groups.remove(name).unwrap_or_default();
        let effects = self.in_context(place.0, now, |context| group.handle(input, context));
        self.finish(place, (name, group), effects, now);
    }

    /// Stores a group after a handler, and performs its effects.
    fn finish(&mut self, place: Place, (name, group): (&str, Group), effects: Vec<Effect>, now: Instant) {
        if group != Group::default() {
            self.shard(place).groups.insert(name.to_owned(), group);
        }
        for effect in effects {
            match effect {
                Effect::Respond(id, response) => {
                    if let Some(pending) = self.coordinators.pending.remove(&id) {
                        pending.get_or_init(|| response);
                    }
                }
                Effect::SetTimer(timer, span) => {
                    let at = now + Duration::from_micros(span.as_us());
                    self.shard(place).timers.insert((name.to_owned(), timer), at);
                }
                Effect::CancelTimer(timer) => drop(self.shard(place).timers.remove(&(name.to_owned(), timer))),
                Effect::Append(entries) => {
                    let entries = entries.into_iter().map(|entry| (name.to_owned(), entry));
                    self.append(place, Some(name.to_owned()), entries.collect(), now);
                }
            }
        }
    }

    /// Writes entries to the log with `acks=all`.
    fn append(&mut self, place: Place, group: Option<String>, entries: Vec<(String, Entry)>, now: Instant) {
        let ticket = self.write(place, Stored::Entries(entries));
        let end = self.simulation.log(place.0, place.1).map(Log::end);
        let shard = self.shard(place);
        shard.end = end.unwrap_or(shard.end);
        shard.appends.push_back(Append {
            group,
            ticket,
            deadline: now + APPEND_TIMEOUT,
        });
    }

    /// Appends the last entry of each key to a long log. The records before it are deleted when it is replicated.
    ///
    /// Differs from Kafka: its log cleaner rewrites the segments of each replica.
    fn compact(&mut self, place: Place, now: Instant) {
        let is_writing = !self.shard(place).appends.is_empty();
        let log = self.simulation.log(place.0, place.1);
        let Some(log) = log.filter(|log| !is_writing && undeleted(log).len() >= COMPACT_FROM) else {
            return;
        };
        let mut kept = Vec::new();
        for (name, entries) in self.entries(log) {
            let Some(group) = self.coordinators.shards[&place].groups.get(name) else {
                continue;
            };
            let members = entries.into_iter().rfind(|entry| matches!(entry, Entry::Group(_)));
            let all = members.cloned().into_iter().chain(offset_entries(&group.offsets));
            kept.extend(all.map(|entry| (name.clone(), entry)));
        }
        self.append(place, None, kept, now);
    }
}

/// Returns the entries from which a coordinator loads these offsets.
fn offset_entries(offsets: &Offsets) -> impl Iterator<Item = Entry> {
    let committed = offsets.committed.iter();
    let committed = committed.map(|(partition, offset)| Entry::Offset(partition.clone(), Some(offset.clone())));
    let pending = offsets.pending.iter().flat_map(|(producer, offsets)| {
        let current = offsets.iter();
        current
            .filter_map(|(partition, offset)| Some(Entry::PendingOffset(*producer, partition.clone(), offset.clone()?)))
    });
    committed.chain(pending)
}
