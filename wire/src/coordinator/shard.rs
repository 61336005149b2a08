//! Runs [`models::hosting::runtime`] on each leader of an internal topic, with the wall clock and the store of records.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use kafka_protocol::ResponseError;
use models::coordinator::{RequestId, TopicPartition, group, txn};
use models::hosting::runtime::{self, Host, Record, Runtime};
use models::message::{Acks, Msg};
use models::replication::Leadership;
use models::state::coordinator::{Alarm, Coordinator, HostedGroup, HostedTransaction};
use models::state::log::Log;
use models::terms::ids::{BrokerId, Offset, Partition};
use sim_cluster::admin::Admin;
use sim_cluster::outside::OFFSETS_TOPIC;

use super::markers::MarkerWrite;
use super::{COMPACT_FROM, Place, undeleted};
use crate::edge::Edge;
use crate::simulation::Ticket;
use crate::store::Stored;

/// `offsets.retention.check.interval.ms`
const RETENTION_CHECK: Duration = Duration::from_secs(600);

/// The coordinator on one replica.
pub(super) struct Shard {
    pub(super) state: Coordinator<String, String>,
    work: Work,
}

/// The part of a coordinator that only this host has.
struct Work {
    /// The end of the log after the last append. Another one shows that the replica has had another role meanwhile.
    end: Offset,
    markers: Vec<(String, Partition, MarkerWrite)>,
    /// The batch with the result of a compaction.
    compaction: Option<Ticket>,
    retention_check: Instant,
}

/// The replica of a coordinator during one input.
pub(super) struct CoordinatorHost<'e> {
    edge: &'e mut Edge,
    place: Place,
    now: Instant,
    work: &'e mut Work,
}

impl Edge {
    /// Loads a partition at its leader, unless that has happened. The whole log must be committed first.
    pub(super) fn load(&mut self, place: Place, now: Instant) -> Result<(), ResponseError> {
        let log = self.simulation.leaders_log(place);
        let log = log.ok_or(ResponseError::NotCoordinator)?;
        if self.coordinators.shards.contains_key(&place) {
            return Ok(());
        }
        if log.high_watermark() < log.end() {
            return Err(ResponseError::CoordinatorLoadInProgress);
        }
        let work = Work {
            end: log.end(),
            markers: Vec::new(),
            compaction: None,
            retention_check: now + RETENTION_CHECK,
        };
        let state = Coordinator::default();
        self.coordinators.shards.insert(place, Shard { state, work });
        self.coordinate(place, now, |runtime| runtime.follow());
        Ok(())
    }

    /// Loads all partitions of an internal topic that a broker leads.
    pub(super) fn load_all(&mut self, broker: BrokerId, topic: &str, now: Instant) -> Result<(), ResponseError> {
        let led = self.simulation.led(broker, topic).into_iter();
        led.map(|place| self.load(place, now)).fold(Ok(()), Result::and)
    }

    /// Loads the partition that stores a group or a `transactional.id`, if this broker leads it.
    pub(super) fn load_for(
        &mut self,
        broker: BrokerId,
        (topic, key): (&str, &str),
        now: Instant,
    ) -> Result<Place, ResponseError> {
        let found = self.simulation.partition_for(broker, topic, key);
        let place = (broker, found.ok_or(ResponseError::NotCoordinator)?.1);
        self.load(place, now).map(|()| place)
    }

    /// Gives a loaded coordinator an input.
    pub(super) fn coordinate<T>(
        &mut self,
        place: Place,
        now: Instant,
        input: impl FnOnce(&mut Runtime<'_, CoordinatorHost<'_>>) -> T,
    ) -> T {
        let mut shard = self
            .coordinators
            .shards
            .remove(&place)
            .expect("the partition is loaded");
        let host = CoordinatorHost {
            edge: self,
            place,
            now,
            work: &mut shard.work,
        };
        let state = &mut shard.state;
        let result = input(&mut Runtime { state, host });
        self.coordinators.shards.insert(place, shard);
        result
    }

    /// Follows the replica of a coordinator, and does its work that is due. `checks` lets the timers of transactions fire.
    pub(super) fn advance_shard(&mut self, place: Place, checks: bool, now: Instant) {
        if self.simulation.leaders_log(place).map(Log::end) != Some(self.work(place).end) {
            self.coordinate(place, now, |runtime| runtime.resign());
            self.coordinators.shards.remove(&place);
            return;
        }
        if !self.simulation.works(place.0) {
            return;
        }
        self.coordinate(place, now, |runtime| {
            runtime.follow();
            while let Some(alarm) = runtime.fire(|alarm| checks || !matches!(alarm, Alarm::Transaction(..))) {
                if let Alarm::Transaction(id, txn::Timer::Timeout) = alarm {
                    let note = format!("transactional.id={id}: its transaction has timed out");
                    runtime.host.edge.notes.push(note);
                }
            }
            if now >= runtime.host.work.retention_check {
                runtime.host.work.retention_check = now + RETENTION_CHECK;
                runtime.to_all_groups(&group::Input::RetentionChecked);
            }
            runtime.catch_up();
            runtime.host.compact();
        });
        self.advance_markers(place, now);
    }

    fn advance_markers(&mut self, place: Place, now: Instant) {
        for (id, partition, mut write) in std::mem::take(&mut self.work(place).markers) {
            match write.poll(self, place, now) {
                None => self.work(place).markers.push((id, partition, write)),
                Some(Ok(())) => self.coordinate(place, now, |runtime| {
                    runtime.marked(&id, (partition, write.partition), (write.marker, place.0), Ok(()));
                    runtime.catch_up();
                }),
                Some(Err(error)) => self.warn(format!(
                    "transactional.id={id}: {} refuses its marker with {error}, so the transaction does not end",
                    write.partition
                )),
            }
        }
    }

    fn work(&mut self, place: Place) -> &mut Work {
        let shard = self.coordinators.shards.get_mut(&place);
        &mut shard.expect("the partition is loaded").work
    }
}

impl CoordinatorHost<'_> {
    /// Writes a batch. If the store is full, the log does not get the expected end, and the coordinator resigns.
    fn write(&mut self, stored: Stored) -> Ticket {
        self.work.end = self.work.end.plus(stored.count() as usize);
        // A leader refuses `acks=all` with too few replicas, but the entry of a timer waits in the log.
        let accepts = self.leadership().is_some_and(|own| own.accepts_writes);
        let acks = if accepts { Acks::All } else { Acks::None };
        self.edge.write(self.place, stored, acks)
    }

    /// Appends the last entry of each key to a long log. The records before it are deleted when it is replicated.
    ///
    /// Differs from Kafka: its log cleaner rewrites the segments of each replica.
    fn compact(&mut self) {
        let (simulation, (broker, partition)) = (&mut self.edge.simulation, self.place);
        if let Some(ticket) = self.work.compaction.take_if(|ticket| ticket.get().is_some())
            && let Some(Msg::Produced { result: Ok(base), .. }) = ticket.get()
        {
            let _ = simulation.administer(Admin::DeleteRecords(broker, partition, Some(*base)));
        }
        let log = simulation.log(broker, partition);
        let is_long = log.is_some_and(|log| undeleted(log).len() >= COMPACT_FROM);
        let has_groups = simulation.config().topic_of(partition).name == OFFSETS_TOPIC;
        if !is_long || self.work.compaction.is_some() || self.leadership().is_none_or(|own| !own.accepts_writes) {
            return;
        }
        let runtime::Stored { groups, transactions } = self.stored();
        let named = |(name, entries): (String, Vec<group::Entry>)| {
            let kept = compacted(entries).into_iter();
            kept.map(move |entry| (name.clone(), entry))
        };
        let stored = match has_groups {
            true => Stored::Entries(groups.into_iter().flat_map(named).collect()),
            false => Stored::States(transactions.into_iter().filter(|(_, last)| last.is_some()).collect()),
        };
        self.work.compaction = Some(self.write(stored));
    }
}

impl Host for CoordinatorHost<'_> {
    type Group = String;
    type Transaction = String;

    fn now(&self) -> sim_core::Instant {
        self.edge.calendar.at(self.now)
    }

    fn leadership(&self) -> Option<Leadership> {
        Leadership::of(self.edge.simulation.cluster().world(), self.place.0, self.place.1)
    }

    fn stored(&self) -> runtime::Stored<String, String> {
        let log = self.edge.simulation.log(self.place.0, self.place.1);
        let mut records = Vec::new();
        for batch in log.map(undeleted).unwrap_or_default() {
            match self.edge.store.get(batch) {
                Some(Stored::Entries(entries)) => {
                    let own = entries.iter().cloned();
                    records.extend(own.map(|(name, entry)| Record::Group(name, vec![entry])));
                }
                Some(Stored::States(states)) => {
                    records.extend(states.iter().cloned().map(|(id, entry)| Record::Transaction(id, entry)));
                }
                Some(Stored::Batch(_)) | None => {}
            }
        }
        records.into_iter().collect()
    }

    fn append(&mut self, record: Record<String, String>) -> Offset {
        self.write(match record {
            Record::Group(name, entries) => {
                Stored::Entries(entries.into_iter().map(|entry| (name.clone(), entry)).collect())
            }
            Record::Transaction(id, entry) => Stored::States(vec![(id, entry)]),
        });
        self.work.end
    }

    fn group_config(&self) -> group::Config {
        self.edge.coordinators.config
    }

    fn transaction_config(&self) -> txn::Config {
        self.edge.transactions.config
    }

    fn partition_count(&self, topic: &str) -> u32 {
        let simulation = &self.edge.simulation;
        simulation.partitions(simulation.image(self.place.0), topic).count() as u32
    }

    fn partition(&self, name: &TopicPartition) -> Option<Partition> {
        let simulation = &self.edge.simulation;
        simulation
            .partition(simulation.controlled(), &name.topic, name.partition)
            .ok()
    }

    fn next_producer_id(&self, _: &String) -> i64 {
        self.edge.transactions.next_producer_id
    }

    fn take_producer_id(&mut self) {
        self.edge.transactions.take_producer_id();
    }

    fn respond_for_group(&mut self, _: &mut HostedGroup, request: RequestId, response: group::Response) {
        if let Some(pending) = self.edge.coordinators.pending.remove(&request) {
            pending.get_or_init(|| response);
        }
    }

    fn respond_for_transaction(&mut self, _: &mut HostedTransaction, request: RequestId, response: txn::Response) {
        if let Some(pending) = self.edge.transactions.pending.remove(&request) {
            pending.get_or_init(|| response);
        }
    }

    /// A [`MarkerWrite`] finds the leader and retries by itself, so the coordinator's own broker stands for the receiver.
    fn send_marker(&mut self, id: &String, partition: Partition, marker: txn::Marker) -> Option<BrokerId> {
        let name = self.edge.simulation.config().topic_partition(partition);
        let write = MarkerWrite::new(name, marker, self.now);
        self.work.markers.push((id.clone(), partition, write));
        Some(self.place.0)
    }

    fn resigned(&mut self, _: &BTreeMap<String, HostedGroup>) {
        self.work.markers.clear();
    }
}

/// Returns the fewest entries from which a coordinator loads the same group.
fn compacted(entries: Vec<group::Entry>) -> Vec<group::Entry> {
    use group::{Entry, Membership};
    let mut offsets = group::Offsets::default();
    entries.iter().for_each(|entry| offsets.replay(entry));
    let last = entries.into_iter().rfind(|entry| matches!(entry, Entry::Group(_)));
    let members = last.filter(|entry| *entry != Entry::Group(Membership::Absent));
    let committed = offsets.committed.into_iter();
    let committed = committed.map(|(partition, offset)| Entry::Offset(partition, Some(offset)));
    let pending = offsets.pending.into_iter().flat_map(|(producer, own)| {
        let current = own.into_iter();
        current.filter_map(move |(partition, offset)| Some(Entry::PendingOffset(producer, partition, offset?)))
    });
    members.into_iter().chain(committed).chain(pending).collect()
}
