//! Starts, changes and ends the consumers of a cluster, and lets them commit on request.

use std::collections::BTreeSet;

use models::library::consumer::{Consumer, Delivery};
use sim_formats::names::{requested, responded};
use sim_tools::tools::TopicPartition;

use super::consumer::Process;
use super::{ConsumerChange, ConsumerSettings, Hosted, Received, Running, TIMEOUT};
use crate::Cluster;
use crate::coordinators::Sender;
use crate::driver::{Goal, Guide};
use crate::execute::NotModelled;

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Starts a consumer. `name` is unique among the running consumers.
    ///
    /// # Errors
    /// If the cluster has no `__consumer_offsets`, its release lacks a feature, or a topic does not exist.
    pub fn start_consumer(&mut self, name: &str, settings: ConsumerSettings) -> Result<(), NotModelled> {
        if self.applications.consumers.contains_key(name) {
            return Err(NotModelled(format!("the consumer {name} runs already")));
        }
        let effective = self.effective_settings(&settings)?;
        if let Some(topic) = settings.topics.iter().find(|topic| !self.has_topic(topic)) {
            return Err(NotModelled(format!("there is no topic {topic}")));
        }
        self.create_offsets_topic()?;
        self.use_group(&settings.group);
        let process = Process {
            number: self.new_client(&settings.client, &settings.group),
            home: self.partition_of_group(&settings.group).expect("the topic was created"),
            coordinator: None,
            lookups: 0,
            is_paused: false,
            received: Vec::new(),
            settings,
        };
        let consumer = Consumer::new(effective, self.now());
        self.applications.failures.remove(name);
        self.applications
            .consumers
            .insert(name.to_owned(), Running { consumer, process });
        Ok(())
    }

    /// Changes the process of a consumer. Returns false if there is none with this name.
    pub fn change_consumer(&mut self, name: &str, change: ConsumerChange) -> bool {
        self.wake_consumers();
        let Some(mut one) = self.applications.consumers.remove(name) else {
            return self.applications.failures.contains_key(name);
        };
        if !one.process.is_paused {
            one.consumer.renew_offsets(&mut self.host(&mut one.process));
        }
        match change {
            ConsumerChange::Close => one.consumer.close(&mut self.host(&mut one.process)),
            ConsumerChange::Kill => self.drop_unsent(&Sender::Client(one.process.number)),
            ConsumerChange::Pause | ConsumerChange::Resume => {
                one.process.is_paused = change == ConsumerChange::Pause;
                let group = &one.process.settings.group;
                if let Some(known) = self.current_group(group).filter(|_| !one.process.is_paused).cloned() {
                    self.applications
                        .ledger
                        .resumed(group, &one.consumer, &known.membership);
                }
                self.applications.consumers.insert(name.to_owned(), one);
            }
        }
        true
    }

    /// Lets the application of a consumer take this many records and then stop polling, while heartbeats continue. `None` lifts the
    /// limit. Returns false if there is no consumer with this name.
    pub fn limit_consumer(&mut self, name: &str, records: Option<u32>) -> bool {
        self.wake_consumers();
        let consumer = self.applications.consumers.get_mut(name);
        consumer.map(|one| one.consumer.records_left = records).is_some()
    }

    /// Returns the names of all consumers.
    pub fn consumers(&self) -> impl Iterator<Item = &str> {
        self.applications.consumers.keys().map(String::as_str)
    }

    /// Returns the error that has ended a consumer, such as `FENCED_INSTANCE_ID` or `NoOffsetForPartitionException`.
    pub fn failure_of(&self, consumer: &str) -> Option<&str> {
        self.applications.failures.get(consumer).map(String::as_str)
    }

    /// Returns the group of a consumer.
    pub fn group_of(&self, consumer: &str) -> Option<&str> {
        let consumer = self.applications.consumers.get(consumer)?;
        Some(&consumer.process.settings.group)
    }

    /// Returns the partitions that a consumer owns.
    pub fn partitions_of(&self, consumer: &str) -> BTreeSet<TopicPartition> {
        let consumer = self.applications.consumers.get(consumer).into_iter();
        consumer
            .flat_map(|one| &one.consumer.member.owned)
            .map(responded)
            .collect()
    }

    /// Returns the records that the consumers have read since the last call, with the names of the consumers.
    pub fn received(&mut self) -> Vec<(String, Received)> {
        let all = self.applications.consumers.iter_mut();
        let received = all.flat_map(|(name, consumer)| {
            let records = std::mem::take(&mut consumer.process.received);
            records.into_iter().map(|record| (name.clone(), record))
        });
        received.collect()
    }

    /// Returns the records that one consumer has read since the last call.
    pub fn received_by(&mut self, name: &str) -> Vec<Received> {
        let consumer = self.applications.consumers.get_mut(name);
        consumer
            .map(|one| std::mem::take(&mut one.process.received))
            .unwrap_or_default()
    }

    /// Returns the calls of rebalance listeners and the errors of consumers, each with its client: `revoked t-0 t-1`, `fails X`.
    /// They are collected after the first call.
    pub fn callbacks(&mut self) -> &[(String, String)] {
        self.applications.callbacks.get_or_insert_default()
    }

    /// Lets all running consumers read and commit their positions, and waits for the responses. Returns false if a commit fails.
    pub fn commit_all(&mut self) -> bool {
        self.wake_consumers();
        self.advance_clients();
        self.wait_for_writes();
        self.commit_with(|_, consumer, host| consumer.commit_positions(host, Delivery::Repeated))
    }

    /// Commits these offsets of a consumer, and waits for the response. Returns false if the commit fails.
    pub fn commit_offsets(&mut self, consumer: &str, offsets: Vec<(TopicPartition, i64)>) -> bool {
        let offsets = || {
            offsets
                .iter()
                .map(|(partition, offset)| (requested(partition), *offset))
        };
        self.applications.consumers.contains_key(consumer)
            && self.commit_with(|name, own, host| {
                if name == consumer {
                    own.commit(host, offsets().collect(), Delivery::Repeated);
                }
            })
    }

    /// Lets each running consumer commit, and waits for the responses.
    fn commit_with(&mut self, commit: impl Fn(&str, &mut Consumer, &mut Hosted<'_, 'c, G, Process>)) -> bool {
        let end = self.timed.now() + TIMEOUT;
        self.wake_consumers();
        self.advance_clients();
        let refused = self.applications.refused;
        self.for_each_consumer(commit);
        self.run(end, &Goal::GroupsWritten) && refused == self.applications.refused
    }

    /// Applies `work` to each consumer that is not suspended.
    pub(super) fn for_each_consumer(
        &mut self,
        mut work: impl FnMut(&str, &mut Consumer, &mut Hosted<'_, 'c, G, Process>),
    ) {
        let mut consumers = std::mem::take(&mut self.applications.consumers);
        for (name, one) in consumers.iter_mut().filter(|(_, one)| !one.process.is_paused) {
            work(name, &mut one.consumer, &mut self.host(&mut one.process));
        }
        self.applications.consumers = consumers;
    }

    /// Waits until everything is written to `__consumer_offsets`. Returns false if that takes too long.
    pub(crate) fn wait_for_writes(&mut self) -> bool {
        self.wake_consumers();
        self.run(self.timed.now() + TIMEOUT, &Goal::GroupsWritten)
    }
}
