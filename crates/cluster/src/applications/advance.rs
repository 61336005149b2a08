//! Lets consumers do the work that is due, and finds the time in which they have none.

use models::coordinator::group::{Input, Timer};
use models::library::consumer::{Consumer, Host, POLL};
use models::state::coordinator::Alarm;
use sim_core::{Instant, Span};
use sim_formats::build::NEVER;
use sim_formats::names::responded;

use super::Running;
use super::consumer::Process;
use crate::Cluster;
use crate::coordinators::{Place, Sender};
use crate::driver::Guide;

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Does everything that is due at the consumers.
    pub(crate) fn advance_consumers(&mut self) {
        let now = self.timed.now();
        if self.applications.next.is_none_or(|next| now < next) {
            return;
        }
        self.applications.next = Some(now + POLL);
        self.check_retention();
        self.for_each_consumer(|_, consumer, host| consumer.converse(host));
        self.for_each_consumer(|_, consumer, host| host.poll(consumer));
        self.end_failed_consumers();
        let timers = self.running().flat_map(|one| one.consumer.timers());
        self.applications.next = timers.filter(|at| *at > now).chain(self.applications.next).min();
    }

    /// Lets the consumers work at once, if there are groups.
    pub(crate) fn wake_consumers(&mut self) {
        self.applications.next = (!self.coordinators.groups.is_empty()).then_some(self.timed.now());
    }

    /// Returns the consumers that are not suspended.
    fn running(&self) -> impl Iterator<Item = &Running> {
        self.applications
            .consumers
            .values()
            .filter(|one| !one.process.is_paused)
    }

    /// Closes the consumers that an error has ended.
    fn end_failed_consumers(&mut self) {
        let all = self.applications.consumers.iter();
        let failures = all.filter_map(|(name, one)| Some((name.clone(), one.consumer.failure?)));
        for (name, error) in failures.collect::<Vec<_>>() {
            if let Some(Running {
                mut consumer,
                mut process,
            }) = self.applications.consumers.remove(&name)
            {
                let mut host = self.host(&mut process);
                host.log(&format!("ends with {error}"));
                host.call_back(format!("fails {error}"));
                consumer.abandon(&mut host);
            }
            self.applications.failures.insert(name, error.to_string());
        }
    }

    /// Lets the consumers of a group commit all their positions, because its coordinator may have lost offsets.
    pub(crate) fn commit_again(&mut self, group: &str) {
        let all = self.applications.consumers.values_mut();
        all.filter(|one| one.process.settings.group == group)
            .for_each(|one| one.consumer.commit_again());
    }

    /// Returns the next time at which a settled group changes by itself: offsets expire, or a consumer replaces outdated metadata.
    pub(crate) fn next_of_groups(&self) -> Option<Instant> {
        let is_stale = |one: &&Consumer| {
            let has_moved = |partition| {
                let current = self.leader_of(&responded(partition));
                current.is_some_and(|(id, _)| one.leader(partition).is_none_or(|(known, _)| known != id))
            };
            let mut counts = one.metadata.iter();
            counts.any(|(topic, count)| self.partition_count(topic) != *count) || one.member.owned.iter().any(has_moved)
        };
        let stale = self.running().map(|one| &one.consumer).filter(is_stale);
        let next = stale.map(|one| one.next_metadata).chain(self.next_expiry());
        next.min().filter(|at| *at > self.timed.now())
    }

    /// Returns the coordinator that a consumer has found. It may be deposed.
    fn known_coordinator(&self, process: &Process) -> Option<Place> {
        let broker = self.known_leader(Sender::Client(process.number), process.home)?;
        Some((broker, process.home))
    }

    /// Returns that coordinator, if its broker serves.
    pub(super) fn reached_coordinator(&self, process: &Process) -> Option<Place> {
        self.known_coordinator(process).filter(|(id, _)| self.serves(*id))
    }

    /// Makes up for the heartbeats that consumers have not sent during a skipped time.
    pub(crate) fn skip_heartbeats(&mut self, skipped: Span) {
        self.for_each_consumer(|_, consumer, host| {
            if host.reaches_coordinator() {
                consumer.last_contact += skipped;
            }
        });
    }

    /// Returns true if no group changes, all consumers have committed what they have read, and no client waits for a response.
    /// Coordinators that cannot write do not count.
    pub(crate) fn are_groups_settled(&self) -> bool {
        let ends = |place: Place, alarm: &Alarm<String, String>, at: Instant| match alarm {
            Alarm::Group(_, Timer::Session(member)) => {
                let mut own = self.running().filter(|one| one.consumer.member.id == *member);
                !own.any(|one| self.known_coordinator(&one.process) == Some(place))
            }
            // A rebalance whose delay never ends is no change that comes.
            Alarm::Group(..) => at < Instant::ZERO + NEVER,
            Alarm::Append(..) | Alarm::Transaction(..) | Alarm::Markers(_) => false,
        };
        let changes = |name: &String| {
            let home = self.partition_of_group(name).filter(|home| self.is_writable(*home));
            home.zip(self.coordinator_of(name)).is_some_and(|(home, id)| {
                self.coordinators.at((id, home)).is_none_or(|shard| {
                    let mut timers = shard.deadlines.iter();
                    !shard.writes.is_empty() || timers.any(|(alarm, at)| ends((id, home), alarm, *at))
                })
            })
        };
        !self.awaits_a_response()
            && !self.running().any(|one| self.has_news(one))
            && !self.coordinators.groups.keys().any(changes)
    }

    /// Returns true if a running consumer has work for a coordinator that can write, or waits for a leader that it will find.
    fn has_news(&self, Running { consumer, process }: &Running) -> bool {
        let place = self.reached_coordinator(process);
        let known = place.and_then(|place| self.coordinators.at(place)?.groups.get(&process.settings.group));
        let known = known.map(|own| &own.group.membership);
        let mut leaders = consumer
            .awaited_partitions()
            .filter_map(|one| self.leader_of(&responded(one)));
        self.is_writable(process.home) && consumer.has_news(known, |topic| self.partition_count(topic))
            || leaders
                .any(|place| self.serves(place.0) && self.leadership(place).is_some() && self.is_all_readable(place.1))
    }

    /// Deletes the offsets of all groups for a deleted topic. Its consumers ask for metadata at once.
    pub(crate) fn forget_topic(&mut self, topic: &str) {
        let input = Input::TopicDeleted(topic.to_owned());
        for place in self.serving_places() {
            self.coordinate(place, |runtime| runtime.to_all_groups(&input));
        }
        self.applications.ledger.forget_topic(topic);
        for Running { consumer, .. } in self.applications.consumers.values_mut() {
            consumer.drop_topic(topic);
            consumer.next_metadata = self.timed.now();
        }
        self.wake_consumers();
    }

    /// Returns true if a running consumer of a group subscribes to a topic.
    pub(crate) fn has_subscriber(&self, group: &str, topic: &str) -> bool {
        let mut all = self.applications.consumers.values().map(|one| &one.process.settings);
        all.any(|settings| settings.group == group && settings.topics.iter().any(|own| own == topic))
    }
}
