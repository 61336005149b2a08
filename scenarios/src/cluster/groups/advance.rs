//! Lets consumers do what is due, checks the retention of offsets, and sends the requests of tools to groups.

use models::coordinator::CoordinatorError;
use models::coordinator::group::member::Stage;
use models::coordinator::group::{Commit, Committed, Group, Input, Membership, Phase, Request, Response, Timer};
use models::library::consumer::{Consumer, Host, POLL, Purpose};
use models::state::coordinator::{Alarm, Owner};
use models::terms::ids::BrokerId;
use sim_core::{Instant, Span};

use super::{COMMIT_TIMEOUT, Process, Running, requested};
use crate::cluster::Cluster;
use crate::cluster::build::NEVER;
use crate::cluster::coordinators::{Call, Number, Place, Reply, Sender, Tries};
use crate::cluster::driver::Guide;
use crate::groups::Protocol;
use crate::tools::TopicPartition;

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Does everything that is due at the consumers.
    pub(in crate::cluster) fn advance_groups(&mut self) {
        if self.groups.next().is_none_or(|next| self.timed.now() < next) {
            return;
        }
        self.groups.next_check = self.timed.now() + POLL;
        self.check_retention();
        self.for_each_consumer(|_, consumer, host| consumer.converse(host));
        self.for_each_consumer(|_, consumer, host| host.poll(consumer));
        self.end_failed_consumers();
        self.plan_groups();
    }

    /// Returns the consumers that are not suspended.
    fn running(&self) -> impl Iterator<Item = &Running> {
        self.groups.consumers.values().filter(|one| !one.process.is_paused)
    }

    /// Closes the consumers that an error has ended.
    fn end_failed_consumers(&mut self) {
        let all = self.groups.consumers.iter();
        let failures = all.filter_map(|(name, one)| Some((name.clone(), one.consumer.failure?)));
        for (name, error) in failures.collect::<Vec<_>>() {
            if let Some(Running {
                mut consumer,
                mut process,
            }) = self.groups.consumers.remove(&name)
            {
                let mut host = process.host(self);
                host.log(&format!("ends with {error}"));
                host.call_back(format!("fails {error}"));
                consumer.abandon(&mut host);
            }
            self.groups.failures.insert(name, error.to_string());
        }
    }

    /// Lets the consumers of a group commit all their positions, because its coordinator may have lost offsets.
    fn commit_again(&mut self, group: &str) {
        let all = self.groups.consumers.values_mut();
        all.filter(|one| one.process.settings.group == group)
            .for_each(|one| one.consumer.commit_again());
    }

    /// Sets the times of the next check and of the next change.
    fn plan_groups(&mut self) {
        let (now, config) = (self.timed.now(), self.group_config());
        let consumers = || self.running().map(|one| &one.consumer);
        let heartbeats = consumers().map(|one| one.next_heartbeat).filter(|at| *at > now);
        let next_check = heartbeats.fold(self.groups.next_check, Instant::min);
        let groups = self.all_current().flat_map(|(_, shard)| shard.groups.values());
        let earliest = groups.filter_map(|own| own.group.next_expiry(&config)).min();
        let expiry = earliest.map(|at| next_multiple(at.max(self.groups.next_retention), self.retention_check()));
        let is_stale = |one: &&Consumer| {
            let mut known = one.metadata.iter();
            known.any(|(topic, count)| self.partition_count(topic) != *count)
        };
        let refreshes = consumers().filter(is_stale).map(|one| one.next_metadata);
        let next_change = refreshes.chain(expiry).min();
        (self.groups.next_check, self.groups.next_change) = (next_check, next_change);
    }

    /// Returns the broker that the controller has chosen to coordinate a group. `None` while it does not work.
    pub(in crate::cluster) fn coordinator_of(&self, group: &str) -> Option<BrokerId> {
        self.working_leader(self.partition_of_group(group)?)
    }

    /// Returns a group as that broker has it.
    pub(super) fn current_group(&self, name: &str) -> Option<&Group> {
        let shard = self.current(self.partition_of_group(name)?)?;
        Some(&shard.groups.get(name)?.group)
    }

    /// Notes that a replica has loaded the groups of its partition.
    pub(in crate::cluster) fn groups_loaded(&mut self, (broker, home): Place) {
        let mut names: Vec<String> = self.groups.groups.keys().cloned().collect();
        names.retain(|name| self.partition_of_group(name) == Some(home));
        for name in names {
            let known = self.groups.groups.entry(name.clone()).or_default();
            if std::mem::replace(&mut known.was_loaded, true) {
                let text = format!("group {name}: broker {broker} coordinates it now");
                self.guide.noted(self.timed.now(), text);
                self.commit_again(&name);
            }
        }
    }

    /// Adds a group to those that clients have used.
    pub(in crate::cluster) fn use_group(&mut self, name: &str) {
        let Some(home) = self.partition_of_group(name) else {
            return;
        };
        self.use_home(home);
        let is_loaded = self.current(home).is_some();
        self.groups.groups.entry(name.to_owned()).or_default().was_loaded |= is_loaded;
        self.groups.next_check = self.timed.now();
    }

    /// Returns the coordinator that a consumer has found. It may be deposed.
    fn known_coordinator(&self, process: &Process) -> Option<Place> {
        let broker = self.known_leader(Sender::Consumer(process.number), process.home)?;
        Some((broker, process.home))
    }

    /// Returns that coordinator, if its broker serves.
    pub(super) fn reached_coordinator(&self, process: &Process) -> Option<Place> {
        self.known_coordinator(process).filter(|(id, _)| self.serves(*id))
    }

    /// Makes up for the heartbeats that consumers have not sent during a skipped time.
    pub(in crate::cluster) fn skip_heartbeats(&mut self, skipped: Span) {
        self.for_each_consumer(|_, consumer, host| {
            if host.reaches_coordinator() {
                consumer.last_contact += skipped;
            }
        });
    }

    /// Gives a consumer the result of a request. It treats a failed connection like the loss of its coordinator.
    pub(in crate::cluster) fn consumer_gets(&mut self, consumer: u32, number: Number, reply: Reply) {
        let groups = &mut self.groups;
        let response = match reply {
            Reply::Group(response) => response,
            Reply::Missing => Response::Refused(CoordinatorError::NotCoordinator),
            other @ (Reply::Transaction(_) | Reply::Appended(_)) => unreachable!("a consumer gets {other:?}"),
        };
        let purpose = groups.purposes.remove(&number).expect("each request has a purpose");
        groups.refused += u64::from(purpose == Purpose::Commit && response != Response::Done);
        if let Some(one) = groups.consumers.values_mut().find(|one| one.process.number == consumer) {
            one.consumer.deliver(purpose, response);
        }
        groups.next_check = self.timed.now();
    }

    /// Sends a request of a tool, which repeats it until its timeout.
    fn ask_group(&mut self, group: &str, request: Request) {
        self.use_group(group);
        if let Some(home) = self.partition_of_group(group) {
            let tries = Tries::Until(self.timed.now() + COMMIT_TIMEOUT);
            self.request(Sender::Tool, home, Call::Group(group.to_owned(), request), tries);
        }
    }

    fn check_retention(&mut self) {
        let now = self.timed.now();
        if now < self.groups.next_retention {
            return;
        }
        self.groups.next_retention = next_multiple(now + Span::from_us(1), self.retention_check());
        // After skipped time, the last check is in the past.
        let checked = |at: Instant| at + self.retention_check() <= self.groups.next_retention;
        let config = self.group_config();
        let is_due = |group: &Group| !group.is_writing() && group.next_expiry(&config).is_some_and(checked);
        let serving = self.all_current().filter(|((id, _), _)| self.serves(*id));
        let due = serving.flat_map(|(place, shard)| {
            // Differs from Kafka: it also deletes an empty group whose first member has got its id and is about to join.
            let is_joined = move |name: &String, group: &Group| {
                let mut alarms = shard.deadlines.keys();
                group.membership.members().is_empty()
                    && alarms.any(|one| matches!(one, Alarm::Group(own, _) if own == name))
            };
            let groups = shard.groups.iter();
            let due = groups.filter(move |(name, own)| is_due(&own.group) && !is_joined(name, &own.group));
            due.map(move |(name, _)| (place, name.clone()))
        });
        for (place, name) in due.collect::<Vec<_>>() {
            let has_offsets = !self.committed(&name).is_empty();
            self.coordinate(place, |runtime| runtime.to_group(&name, Input::RetentionChecked));
            let membership = self.current_group(&name).map(|group| &group.membership);
            let is_empty = membership.is_none_or(|own| own.members().is_empty());
            let text = match membership.and_then(|own| own.phase()) {
                Some(_) => "some of its offsets have expired",
                None if has_offsets => "its offsets have expired",
                None => "deleted, because it has no members and no offsets",
            };
            self.guide.noted(now, format!("group {name}: {text}"));
            if is_empty {
                self.forget_readings(&name);
            }
            self.commit_again(&name);
        }
    }

    /// Returns true if no group changes, all consumers have committed what they have read, and no client waits for a response.
    /// Coordinators that cannot write do not count.
    pub(in crate::cluster) fn are_groups_settled(&self) -> bool {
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
            && !self
                .running()
                .any(|one| self.is_writable(one.process.home) && self.has_news(one))
            && !self.groups.groups.keys().any(changes)
    }

    /// Returns true if a running consumer has offsets to commit, or its next request changes something.
    fn has_news(&self, Running { consumer, process }: &Running) -> bool {
        if consumer.has_responses() {
            return true;
        }
        if !consumer.polls() || consumer.awaits(Purpose::Membership) {
            return false;
        }
        let (member, place) = (&consumer.member, self.reached_coordinator(process));
        let known = place.and_then(|place| self.coordinators.at(place)?.groups.get(&process.settings.group));
        let is_current = match known.map(|own| &own.group.membership) {
            None | Some(Membership::Absent) => false,
            Some(Membership::Classic(group)) => group.phase == Phase::Stable && group.members.contains_key(&member.id),
            Some(Membership::Consumer(group)) => {
                let mut topics = group.topics.iter();
                let has_topics = topics.all(|(topic, count)| self.partition_count(topic) == *count);
                let own = group.members.get(&member.id);
                let has_target = own.is_some_and(|own| own.has_reached(group.epoch) && own.assigned == member.owned);
                has_target && (has_topics || process.settings.protocol == Protocol::Classic)
            }
        };
        member.stage != Stage::Stable || !is_current || consumer.will_commit()
    }

    /// Returns true if tools and commits have their results, and the current coordinators wait for no append of a group.
    pub(in crate::cluster) fn are_groups_written(&self) -> bool {
        let mut writes = self.all_current().flat_map(|(_, shard)| &shard.writes);
        !self.has_request(|_, call, tries| matches!(call, Call::Group(..)) && tries != Tries::Once)
            && !writes.any(|(_, owner)| matches!(owner, Owner::Group(_)))
    }

    /// Commits offsets of a group without members, as a tool does. `None` deletes an offset.
    pub(in crate::cluster) fn store_offsets(
        &mut self,
        group: &str,
        offsets: impl IntoIterator<Item = (TopicPartition, Option<i64>)>,
    ) {
        let (mut commit, mut deleted) = (Commit::default(), Vec::new());
        for (partition, offset) in offsets {
            match offset {
                Some(offset) => commit.offsets.push((requested(&partition), Committed::at(offset))),
                None => deleted.push(requested(&partition)),
            }
        }
        if !commit.offsets.is_empty() {
            self.ask_group(group, Request::Commit(commit));
        }
        if !deleted.is_empty() {
            self.ask_group(group, Request::DeleteOffsets(deleted.into_iter().collect()));
        }
    }

    /// Deletes a group without members, and its offsets.
    pub(in crate::cluster) fn forget_group(&mut self, name: &str) {
        self.forget_readings(name);
        self.ask_group(name, Request::Delete);
    }

    /// Deletes the offsets of all groups for a deleted topic. Its consumers ask for metadata at once.
    pub(in crate::cluster) fn forget_topic(&mut self, topic: &str) {
        let (now, input) = (self.timed.now(), Input::TopicDeleted(topic.to_owned()));
        for place in self.serving_places() {
            self.coordinate(place, |runtime| runtime.to_all_groups(&input));
        }
        for readings in self.groups.readings.values_mut() {
            readings.retain(|partition, _| partition.topic != topic);
        }
        for Running { consumer, .. } in self.groups.consumers.values_mut() {
            consumer.drop_topic(topic);
            consumer.next_metadata = now;
        }
        self.groups.next_check = now;
    }
}

/// Returns the first multiple of `interval` that is not before `time`.
fn next_multiple(time: Instant, interval: Span) -> Instant {
    Instant::ZERO + interval * time.as_us().div_ceil(interval.as_us())
}
