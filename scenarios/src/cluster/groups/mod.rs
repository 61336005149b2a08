//! Runs the consumers of [`models::library::consumer`] under virtual time. They talk to the coordinators of `super::coordinators`.
//!
//! | module | job |
//! |---|---|
//! | `settings`, `properties` | the settings of consumers and coordinators |
//! | `advance` | the work that is due, and the way of requests and responses |
//! | `host` | the connections and the application of a consumer |
//! | `acked` | the offsets that coordinators have acknowledged |
//! | `view` | the groups for tools and properties |
//!
//! Differs from Kafka: a consumer reads records from the log of the current leader, without a request.

mod acked;
mod advance;
mod host;
mod properties;
mod settings;
mod view;

use std::collections::{BTreeMap, BTreeSet};

use checker::clients::GroupOffset;
use models::coordinator;
use models::coordinator::group::Offsets;
use models::library::consumer::{Consumer, Delivery, Purpose};
use models::terms::ids::{BrokerId, Partition, RecordId};
use sim_core::{Instant, Span};

use super::Cluster;
use super::coordinators::{Number, Sender};
use super::driver::{Goal, Guide};
use super::execute::NotModelled;
use crate::tools::TopicPartition;

pub use crate::scenario::event::ConsumerChange;
pub use settings::ConsumerSettings;

use acked::Unconfirmed;
use host::ConsumerHost;

/// How long a consumer or a tool waits for a commit (`default.api.timeout.ms`).
const COMMIT_TIMEOUT: Span = Span::from_s(60);

/// Returns a partition as requests to a coordinator name it.
pub(super) fn requested(partition: &TopicPartition) -> coordinator::TopicPartition {
    coordinator::TopicPartition::new(&partition.topic, partition.partition.0.cast_signed())
}

/// Returns a partition in the response of a coordinator as tools name it.
pub(super) fn responded(partition: &coordinator::TopicPartition) -> TopicPartition {
    TopicPartition::new(&partition.topic, partition.partition.cast_unsigned())
}

/// A record that a consumer has read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Received {
    pub partition: TopicPartition,
    pub offset: i64,
    pub key: Option<String>,
    pub value: String,
}

/// A consumer in its process.
#[derive(Clone, Debug)]
struct Running {
    consumer: Consumer,
    process: Process,
}

#[derive(Clone, Debug)]
struct Process {
    /// Unique among all consumers of the run.
    number: u32,
    settings: ConsumerSettings,
    /// The partition of `__consumer_offsets` with its group.
    home: Partition,
    /// The last coordinator that it has found.
    coordinator: Option<BrokerId>,
    is_paused: bool,
    received: Vec<Received>,
}

/// The observations about a group over all its coordinators.
#[derive(Clone, Debug, Default)]
struct Observed {
    /// Whether it has had a coordinator.
    was_loaded: bool,
    /// The offsets after all entries that were replicated.
    acked: Offsets,
    /// The last line about its members in the journal.
    summary: String,
}

/// The records of a partition that a group has read.
#[derive(Clone, Debug, Default)]
pub(super) struct Reading {
    /// The offset at which the group has begun.
    pub(super) first: i64,
    pub(super) records: BTreeSet<RecordId>,
    /// How many times a member has read a record again.
    pub(super) repeated: u64,
}

/// All groups and consumers of a cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Groups {
    groups: BTreeMap<String, Observed>,
    /// The consumers by a name that is unique among them.
    consumers: BTreeMap<String, Running>,
    /// The errors that have ended consumers, by name.
    failures: BTreeMap<String, String>,
    /// The calls of rebalance listeners that were not taken yet, with the clients. `None` if they are not collected.
    callbacks: Option<Vec<(String, String)>>,
    /// The purpose of each request of a consumer that has no result.
    purposes: BTreeMap<Number, Purpose>,
    unconfirmed: Vec<Unconfirmed>,
    /// The records that each group has read, by partition.
    readings: BTreeMap<String, BTreeMap<TopicPartition, Reading>>,
    /// Partitions whose new owner has not found the last acknowledged offset, by group.
    misplaced: BTreeMap<String, Vec<GroupOffset>>,
    /// Partitions that a resumed consumer processes together with a newer owner, by group.
    shared: BTreeMap<String, Vec<(String, [String; 2])>>,
    /// The time at which the groups are looked at again.
    next_check: Instant,
    /// The time of the next check of the retention.
    next_retention: Instant,
    /// The next change that needs no request: an expiry, or new metadata for a leader.
    next_change: Option<Instant>,
    /// Numbers of consumers, member ids and refused commits so far.
    started: u32,
    ids: u32,
    refused: u64,
}

impl Groups {
    /// Returns the next time at which a group or a consumer has something to do. `None` without groups.
    pub(super) fn next(&self) -> Option<Instant> {
        (!self.groups.is_empty()).then_some(self.next_check)
    }

    /// Returns the next time at which a settled group changes by itself.
    pub(super) fn next_change(&self) -> Option<Instant> {
        self.next_change
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Starts a consumer. `name` is unique among the running consumers.
    ///
    /// # Errors
    /// If the cluster has no `__consumer_offsets`, its release lacks a feature, or a topic does not exist.
    pub fn start_consumer(&mut self, name: &str, settings: ConsumerSettings) -> Result<(), NotModelled> {
        if self.groups.consumers.contains_key(name) {
            return Err(NotModelled(format!("the consumer {name} runs already")));
        }
        let effective = self.effective_settings(&settings)?;
        if let Some(topic) = settings.topics.iter().find(|topic| !self.has_topic(topic)) {
            return Err(NotModelled(format!("there is no topic {topic}")));
        }
        self.create_offsets_topic()?;
        let now = self.timed.now();
        self.groups.started += 1;
        self.use_group(&settings.group);
        self.name_sender(Sender::Consumer(self.groups.started), &settings.client, &settings.group);
        let process = Process {
            number: self.groups.started,
            home: self.partition_of_group(&settings.group).expect("the topic was created"),
            coordinator: None,
            is_paused: false,
            received: Vec::new(),
            settings,
        };
        let consumer = Consumer::new(effective, now);
        self.groups.failures.remove(name);
        self.groups
            .consumers
            .insert(name.to_owned(), Running { consumer, process });
        self.groups.next_check = now;
        Ok(())
    }

    /// Changes the process of a consumer. Returns false if there is none with this name.
    pub fn change_consumer(&mut self, name: &str, change: ConsumerChange) -> bool {
        self.groups.next_check = self.timed.now();
        let Some(mut one) = self.groups.consumers.remove(name) else {
            return self.groups.failures.contains_key(name);
        };
        if !one.process.is_paused {
            one.consumer.renew_offsets(&mut one.process.host(self));
        }
        match change {
            ConsumerChange::Close => one.consumer.close(&mut one.process.host(self)),
            ConsumerChange::Kill => self.drop_unsent(&Sender::Consumer(one.process.number)),
            ConsumerChange::Pause | ConsumerChange::Resume => {
                one.process.is_paused = change == ConsumerChange::Pause;
                if !one.process.is_paused {
                    self.note_shared(&one);
                }
                self.groups.consumers.insert(name.to_owned(), one);
            }
        }
        true
    }

    /// Lets the application of a consumer take this many records and then stop polling, while heartbeats continue. `None` lifts the
    /// limit. Returns false if there is no consumer with this name.
    pub fn limit_consumer(&mut self, name: &str, records: Option<u32>) -> bool {
        self.groups.next_check = self.timed.now();
        let consumer = self.groups.consumers.get_mut(name);
        consumer.map(|one| one.consumer.records_left = records).is_some()
    }

    /// Returns the names of all consumers.
    pub fn consumers(&self) -> impl Iterator<Item = &str> {
        self.groups.consumers.keys().map(String::as_str)
    }

    /// Returns the error that has ended a consumer, such as `FENCED_INSTANCE_ID` or `NoOffsetForPartitionException`.
    pub fn failure_of(&self, consumer: &str) -> Option<&str> {
        self.groups.failures.get(consumer).map(String::as_str)
    }

    /// Returns the group of a consumer.
    pub fn group_of(&self, consumer: &str) -> Option<&str> {
        let consumer = self.groups.consumers.get(consumer)?;
        Some(&consumer.process.settings.group)
    }

    /// Returns the partitions that a consumer owns.
    pub fn partitions_of(&self, consumer: &str) -> BTreeSet<TopicPartition> {
        let consumer = self.groups.consumers.get(consumer).into_iter();
        consumer
            .flat_map(|one| &one.consumer.member.owned)
            .map(responded)
            .collect()
    }

    /// Returns the records that the consumers have read since the last call, with the names of the consumers.
    pub fn received(&mut self) -> Vec<(String, Received)> {
        let all = self.groups.consumers.iter_mut();
        let received = all.flat_map(|(name, consumer)| {
            let records = std::mem::take(&mut consumer.process.received);
            records.into_iter().map(|record| (name.clone(), record))
        });
        received.collect()
    }

    /// Returns the records that one consumer has read since the last call.
    pub(crate) fn received_by(&mut self, name: &str) -> Vec<Received> {
        let consumer = self.groups.consumers.get_mut(name);
        consumer
            .map(|one| std::mem::take(&mut one.process.received))
            .unwrap_or_default()
    }

    /// Returns the calls of rebalance listeners and the errors of consumers, each with its client: `revoked t-0 t-1`, `fails X`.
    /// They are collected after the first call.
    pub(crate) fn callbacks(&mut self) -> &[(String, String)] {
        self.groups.callbacks.get_or_insert_default()
    }

    /// Lets all running consumers commit their positions, and waits for the responses. Returns false if a commit fails.
    pub fn commit_all(&mut self) -> bool {
        self.commit_with(|_, consumer, host| consumer.commit_positions(host, Delivery::Repeated))
    }

    /// Commits these offsets of a consumer, and waits for the response. Returns false if the commit fails.
    pub fn commit_offsets(&mut self, consumer: &str, offsets: Vec<(TopicPartition, i64)>) -> bool {
        let offsets = || {
            offsets
                .iter()
                .map(|(partition, offset)| (requested(partition), *offset))
        };
        self.groups.consumers.contains_key(consumer)
            && self.commit_with(|name, own, host| {
                if name == consumer {
                    own.commit(host, offsets().collect(), Delivery::Repeated);
                }
            })
    }

    /// Lets each running consumer commit, and waits for the responses.
    fn commit_with(&mut self, commit: impl Fn(&str, &mut Consumer, &mut ConsumerHost<'_, 'c, G>)) -> bool {
        let end = self.timed.now() + COMMIT_TIMEOUT;
        self.groups.next_check = self.timed.now();
        self.advance_clients();
        let refused = self.groups.refused;
        self.for_each_consumer(commit);
        self.run(end, &Goal::GroupsWritten) && refused == self.groups.refused
    }

    /// Applies `work` to each consumer that is not suspended.
    fn for_each_consumer(&mut self, mut work: impl FnMut(&str, &mut Consumer, &mut ConsumerHost<'_, 'c, G>)) {
        let mut consumers = std::mem::take(&mut self.groups.consumers);
        for (name, one) in consumers.iter_mut().filter(|(_, one)| !one.process.is_paused) {
            work(name, &mut one.consumer, &mut one.process.host(self));
        }
        self.groups.consumers = consumers;
    }

    /// Waits until everything is written to `__consumer_offsets`. Returns false if that takes too long.
    pub(super) fn wait_for_writes(&mut self) -> bool {
        self.groups.next_check = self.timed.now();
        self.run(self.timed.now() + COMMIT_TIMEOUT, &Goal::GroupsWritten)
    }
}
