//! The requests of a consumer to its coordinator: it joins, sends heartbeats and leaves.

use models::coordinator::CoordinatorError;
use models::coordinator::group::member::Stage;
use models::coordinator::group::{Membership, Phase, Response};
use sim_core::Span;

use super::{Consumer, Groups, Purpose};
use crate::cluster::Cluster;
use crate::cluster::coordinators::Tries;
use crate::cluster::driver::Guide;
use crate::groups::{Library, Protocol};

impl Groups {
    fn call_back(&mut self, consumer: &Consumer, text: String) {
        if let Some(callbacks) = &mut self.callbacks {
            callbacks.push((consumer.settings.client.clone(), text));
        }
    }

    /// Notes the partitions that a consumer has lost, revoked or got since the last time. Kafka: `ConsumerRebalanceListener`.
    pub(super) fn announce(&mut self, consumer: &mut Consumer) {
        if consumer.announced == consumer.member.owned {
            return;
        }
        let before = std::mem::replace(&mut consumer.announced, consumer.member.owned.clone());
        let gone = if consumer.member.generation.is_some() {
            "revoked"
        } else {
            "lost"
        };
        for (verb, from, without) in [
            (gone, &before, &consumer.announced),
            ("assigned", &consumer.announced, &before),
        ] {
            let partitions: Vec<String> = from.difference(without).map(ToString::to_string).collect();
            if !partitions.is_empty() {
                self.call_back(consumer, format!("{verb} {}", partitions.join(" ")));
            }
        }
    }

    /// Returns the random part of a member id in a consumer group: 16 bytes in base 64. Ids are in the order of their creation, unless
    /// `rank` is given.
    fn new_base64(&mut self, rank: Option<u32>) -> String {
        self.ids += 1;
        let mixed = u128::from(self.ids).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835);
        let letter = |number: u128| char::from(b'A' + (number % 26) as u8);
        let number = u128::from(rank.unwrap_or(self.ids));
        let first = [letter(number / 26), letter(number)];
        let rest = (0..20).map(|at| letter(mixed >> (6 * at)));
        first.into_iter().chain(rest).collect()
    }

    /// Returns the random part of a member id in a classic group.
    fn new_uuid(&mut self) -> String {
        self.ids += 1;
        let mixed = u64::from(self.ids).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let (first, rest) = (self.ids.wrapping_mul(0x0d35_79b1), mixed >> 16);
        format!(
            "{first:08x}-{:04x}-4{:03x}-9{:03x}-{rest:012x}",
            mixed & 0xffff,
            mixed >> 20 & 0xfff,
            mixed >> 32 & 0xfff
        )
    }
}

impl Consumer {
    /// Returns true if its application calls `poll`.
    pub(super) fn polls(&self) -> bool {
        self.records_left != Some(0)
    }

    pub(super) fn awaits(&self, purpose: Purpose) -> bool {
        self.awaited.contains(&purpose)
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Lets a consumer read its responses, and send the requests that are due.
    pub(super) fn converse(&mut self, consumer: &mut Consumer) {
        let now = self.timed.now();
        for (purpose, response) in self.groups.responses.remove(&consumer.number).unwrap_or_default() {
            self.take_response(consumer, purpose, response);
        }
        if let Stage::Failed(error) = consumer.member.stage {
            consumer.failure = Some(error.to_string());
        }
        if consumer.failure.is_some() {
            return;
        }
        self.check_session(consumer);
        if !consumer.polls() {
            return self.stay_without_polls(consumer);
        }
        consumer.last_poll = now;
        self.refresh_metadata(consumer);
        self.release(consumer);
        let is_due = consumer.member.stage != Stage::Stable || now >= consumer.next_heartbeat;
        if is_due && !consumer.awaits(Purpose::Membership) && self.finds_coordinator(consumer) {
            let needs_id = consumer.member.id.is_empty();
            let uuid = if needs_id {
                self.draw_id(consumer)
            } else {
                String::new()
            };
            if let Some(request) = consumer.member.request(&consumer.requests, || uuid) {
                self.release(consumer);
                self.send_for(consumer, Purpose::Membership, request, Tries::Once);
            }
        }
        self.fetch_offsets(consumer);
    }

    fn take_response(&mut self, consumer: &mut Consumer, purpose: Purpose, response: Response) {
        if let Some(at) = consumer.awaited.iter().position(|awaited| *awaited == purpose) {
            consumer.awaited.remove(at);
        }
        if matches!(purpose, Purpose::Membership | Purpose::Background) {
            let interval = match &response {
                Response::Reconciled(reconciled) => reconciled.interval,
                Response::Refused(CoordinatorError::NotCoordinator | CoordinatorError::CoordinatorNotAvailable) => {
                    Span::ZERO
                }
                _ => consumer.settings.times.heartbeat,
            };
            if !matches!(response, Response::Refused(_)) {
                consumer.last_contact = self.timed.now();
            }
            consumer.next_heartbeat = self.timed.now() + interval.max(Span::from_ms(1));
        }
        match (purpose, response) {
            (Purpose::Membership, response) => {
                let mut count = |topic: &str| match (consumer.metadata.get(topic), self.partition_count(topic)) {
                    (Some(known), _) => *known,
                    (None, 0) => 0,
                    (None, count) => *consumer.metadata.entry(topic.to_owned()).or_insert(count),
                };
                consumer.member.receive(response, &consumer.requests, &mut count);
            }
            (Purpose::Background, Response::Reconciled(reconciled)) => {
                consumer.member.generation = Some(reconciled.epoch)
            }
            (Purpose::Background, Response::Refused(error)) => consumer.member.refused(error, &consumer.requests),
            (Purpose::Fetch, Response::Fetched(fetched)) => self.acquire(consumer, fetched),
            // The next automatic commit has all positions.
            (Purpose::Commit, Response::Refused(_)) => consumer.committed.clear(),
            (Purpose::Background | Purpose::Fetch | Purpose::Commit | Purpose::Leave, _) => {}
        }
    }

    /// A classic member of librdkafka gives up its id and its partitions when it has had no coordinator for a whole session. The Java
    /// client keeps them. librdkafka: `rd_kafka_cgrp_session_timeout_check`.
    fn check_session(&mut self, consumer: &mut Consumer) {
        let (now, own) = (self.timed.now(), &consumer.settings);
        let checks = (own.library, own.protocol) == (Library::Librdkafka, Protocol::Classic);
        let is_over = now.saturating_since(consumer.last_contact) >= consumer.requests.session;
        let is_alone = || self.known_coordinator(consumer).is_none_or(|(id, _)| !self.serves(id));
        if checks && is_over && consumer.member.stage == Stage::Stable && is_alone() {
            let text = format!(
                "consumer {}: loses its partitions, because its session is over without a coordinator",
                own.client
            );
            self.guide.noted(now, text);
            consumer
                .member
                .refused(CoordinatorError::UnknownMemberId, &consumer.requests);
        }
    }

    /// Sends heartbeats but joins no rebalance, and leaves after `max.poll.interval.ms`. Kafka: `AbstractCoordinator.HeartbeatThread`.
    fn stay_without_polls(&mut self, consumer: &mut Consumer) {
        let now = self.timed.now();
        if consumer.member.generation.is_none() || !consumer.awaited.is_empty() {
            return;
        }
        if now.saturating_since(consumer.last_poll) >= consumer.settings.times.rebalance {
            let text = format!(
                "consumer {}: leaves, because it has not polled in time",
                consumer.settings.client
            );
            self.guide.noted(now, text);
            return self.leave(consumer);
        }
        if now >= consumer.next_heartbeat && self.finds_coordinator(consumer) {
            let mut stable = consumer.member.clone();
            stable.stage = Stage::Stable;
            if let Some(request) = stable.request(&consumer.requests, String::new) {
                self.send_for(consumer, Purpose::Background, request, Tries::Once);
            }
        }
    }

    /// A leader joins again when new metadata has other partitions. Kafka: `ConsumerCoordinator.rejoinNeededOrPending`.
    ///
    /// Differs from Kafka: a consumer also refreshes its metadata when the leader of a partition changes.
    fn refresh_metadata(&self, consumer: &mut Consumer) {
        let (now, age) = (self.timed.now(), consumer.settings.metadata_age.max(Span::from_ms(1)));
        if now >= consumer.next_metadata {
            let periods = now.saturating_since(consumer.next_metadata).as_us() / age.as_us() + 1;
            consumer.next_metadata += age * periods;
            let counts = consumer
                .settings
                .topics
                .iter()
                .map(|topic| (topic.clone(), self.partition_count(topic)));
            consumer.metadata = counts.filter(|(_, count)| *count > 0).collect();
        }
        let count = |topic: &str| {
            consumer
                .metadata
                .get(topic)
                .copied()
                .unwrap_or_else(|| self.partition_count(topic))
        };
        if consumer.member.has_divided_other_topics(&count) {
            consumer.member.stage = Stage::Joining;
        }
    }

    fn draw_id(&mut self, consumer: &Consumer) -> String {
        let group = &consumer.settings.group;
        let membership = self.current_group(group).map(|own| &own.membership);
        let is_upgraded = matches!(membership, Some(Membership::Consumer(group)) if !group.members.is_empty());
        if consumer.settings.protocol == Protocol::Classic && !is_upgraded {
            return self.groups.new_uuid();
        }
        let rank = self.guide.member_rank(group, &consumer.settings.client);
        self.groups.new_base64(rank)
    }

    /// Commits, if commits are automatic, and leaves the group.
    pub(super) fn close(&mut self, consumer: &mut Consumer) {
        if consumer.settings.auto_commit.is_some() {
            self.commit_positions(consumer, self.synchronously());
        }
        self.leave(consumer);
    }

    fn leave(&mut self, consumer: &mut Consumer) {
        if let Some(request) = consumer.member.leave(&consumer.requests) {
            self.send_for(consumer, Purpose::Leave, request, self.synchronously());
        }
    }

    /// Closes the consumers that an error has ended.
    pub(super) fn end_failed_consumers(&mut self) {
        let failures = self
            .groups
            .consumers
            .iter()
            .filter_map(|(name, one)| Some((name.clone(), one.failure.clone()?)));
        for (name, error) in failures.collect::<Vec<_>>() {
            if let Some(mut consumer) = self.groups.consumers.remove(&name) {
                let text = format!("consumer {}: ends with {error}", consumer.settings.client);
                self.guide.noted(self.timed.now(), text);
                self.groups.call_back(&consumer, format!("fails {error}"));
                self.groups.announce(&mut consumer);
                if !matches!(consumer.member.stage, Stage::Failed(_)) {
                    self.leave(&mut consumer);
                }
            }
            self.groups.failures.insert(name, error);
        }
    }

    /// Returns true if a running consumer has offsets to commit, or its next request changes something.
    pub(super) fn has_news(&self, consumer: &Consumer) -> bool {
        let member = &consumer.member;
        if self.groups.responses.contains_key(&consumer.number) {
            return true;
        }
        if !consumer.polls() || consumer.awaits(Purpose::Membership) {
            return false;
        }
        let place = self.known_coordinator(consumer).filter(|(id, _)| self.serves(*id));
        let known = place.and_then(|place| self.coordinators.at(place)?.groups.get(&consumer.settings.group));
        let is_current = match known.map(|own| &own.group.membership) {
            None | Some(Membership::Absent) => false,
            Some(Membership::Classic(group)) => group.phase == Phase::Stable && group.members.contains_key(&member.id),
            Some(Membership::Consumer(group)) => {
                let has_topics = group
                    .topics
                    .iter()
                    .all(|(topic, count)| self.partition_count(topic) == *count);
                let own = group.members.get(&member.id);
                let has_target = own.is_some_and(|own| own.has_reached(group.epoch) && own.assigned == member.owned);
                has_target && (has_topics || consumer.settings.protocol == Protocol::Classic)
            }
        };
        let commits = consumer.settings.auto_commit.is_some() && consumer.positions != consumer.committed;
        member.stage != Stage::Stable || !is_current || commits
    }
}
