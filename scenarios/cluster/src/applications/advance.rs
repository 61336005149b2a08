//! Lets consumers and coordinators do the work that is due, and changes the processes of consumers. No time passes.

use models::coordinator::group::{Commit, Committed, Request};
use models::library::consumer::{Consumer, Fatal, Host, POLL};
use sim_core::Span;
use sim_formats::names::requested;
use sim_tools::command::steps::ConsumerChange;
use sim_tools::ids::TopicPartition;

use super::consumer::ConsumerHost;
use super::context::ClientRuntime;
use super::registry::{ConsumerProcess, Running};
use crate::coordinators::{Call, ClientNotice, Retries, Sender, TIMEOUT};
use crate::metadata::partition_of_group;

impl<'c> ClientRuntime<'_, 'c> {
    /// Does everything that is due at coordinators and consumers.
    pub(crate) fn advance(&mut self) {
        self.advance_coordinators();
        self.advance_consumers();
        self.advance_coordinators();
    }

    /// Makes up for the heartbeats of a time that was skipped, and does the work that is due after it.
    pub(crate) fn on_time_skipped(&mut self, skipped: Span) {
        self.coordinators.extend_sessions(self.context.world(), skipped);
        self.skip_heartbeats(skipped);
        self.advance();
    }

    /// Adds a group to those that clients have used.
    pub(crate) fn use_group(&mut self, name: &str) {
        if self.coordinators.use_group(self.context.world(), name) {
            self.wake_consumers();
        }
    }

    /// Sends a request of a tool, which repeats it until its timeout.
    pub(crate) fn ask_group(&mut self, group: &str, request: Request) {
        self.use_group(group);
        if let Some(home) = partition_of_group(self.context.world(), group) {
            let now = self.context.now();
            let call = Call::Group(group.to_owned(), request);
            let retries = Retries::Until(now + TIMEOUT);
            self.coordinators.request(now, Sender::Tool, home, call, retries);
        }
    }

    /// Commits offsets of a group without members, as a tool does.
    pub(crate) fn store_offsets(&mut self, group: &str, offsets: impl IntoIterator<Item = (TopicPartition, i64)>) {
        let entry = |(partition, offset)| (requested(&partition), Committed::at(offset));
        let commit = Commit {
            offsets: offsets.into_iter().map(entry).collect(),
            ..Commit::default()
        };
        if !commit.offsets.is_empty() {
            self.ask_group(group, Request::Commit(commit));
        }
    }

    /// Changes the process of a consumer. Returns false if there is none with this name.
    pub(crate) fn change_consumer(&mut self, name: &str, change: ConsumerChange) -> bool {
        self.wake_consumers();
        let Some(mut running) = self.applications.consumers.remove(name) else {
            return self.applications.failures.contains_key(name);
        };
        if !running.process.is_paused {
            running.consumer.renew_offsets(&mut self.host(&mut running.process));
        }
        match change {
            ConsumerChange::Close => running.consumer.close(&mut self.host(&mut running.process)),
            ConsumerChange::Kill => {
                // Each request that can leave the process now still does.
                self.advance_coordinators();
                self.coordinators
                    .requests_mut()
                    .drop_unsent(&Sender::Client(running.process.number));
            }
            ConsumerChange::Pause | ConsumerChange::Resume => {
                running.process.is_paused = change == ConsumerChange::Pause;
                let group = &running.process.settings.group;
                let known = self.coordinators.current_group(self.context.world(), group);
                if let Some(known) = known.filter(|_| !running.process.is_paused) {
                    self.context
                        .ledger_mut()
                        .resumed(group, &running.consumer, &known.membership);
                }
                self.applications.consumers.insert(name.to_owned(), running);
            }
        }
        true
    }

    /// Lets the application of a consumer take this many records and then stop polling, while heartbeats continue. `None` lifts the
    /// limit. Returns false if there is no consumer with this name.
    pub(crate) fn limit_consumer(&mut self, name: &str, records: Option<u32>) -> bool {
        self.wake_consumers();
        let consumer = self.applications.consumers.get_mut(name);
        consumer
            .map(|running| running.consumer.records_left = records)
            .is_some()
    }

    /// Deletes the offsets of all groups for a deleted topic. Its consumers ask for metadata at once.
    pub(crate) fn on_topic_deleted(&mut self, topic: &str) {
        self.coordinators.on_topic_deleted(self.context, topic);
        self.context.ledger_mut().forget_topic(topic);
        for Running { consumer, .. } in self.applications.consumers.values_mut() {
            consumer.drop_topic(topic);
            consumer.next_metadata = self.context.now();
        }
        self.wake_consumers();
    }

    /// Lets the consumers work at once, if there are groups.
    pub(super) fn wake_consumers(&mut self) {
        self.applications.next = self.coordinators.group_names().next().map(|_| self.context.now());
    }

    /// Returns the number of a new client. `subject` is its group or its `transactional.id`.
    pub(super) fn new_client(&mut self, name: &str, subject: &str) -> u32 {
        let number = self.applications.next_number();
        self.coordinators
            .requests_mut()
            .name_sender(Sender::Client(number), name, subject);
        number
    }

    /// Applies `work` to each consumer that is not suspended.
    pub(super) fn for_each_consumer(&mut self, mut work: impl FnMut(&str, &mut Consumer, &mut ConsumerHost<'_, 'c>)) {
        let mut consumers = std::mem::take(&mut self.applications.consumers);
        for (name, running) in consumers.iter_mut().filter(|(_, running)| !running.process.is_paused) {
            work(name, &mut running.consumer, &mut self.host(&mut running.process));
        }
        self.applications.consumers = consumers;
    }

    fn host<'h>(&'h mut self, process: &'h mut ConsumerProcess) -> ConsumerHost<'h, 'c> {
        ConsumerHost {
            applications: self.applications,
            coordinators: self.coordinators,
            context: self.context,
            process,
        }
    }

    fn advance_coordinators(&mut self) {
        let notices = self.coordinators.advance(self.context);
        self.deliver(notices);
    }

    fn deliver(&mut self, notices: Vec<ClientNotice>) {
        for notice in notices {
            match notice {
                ClientNotice::Response {
                    client,
                    number,
                    call,
                    reply,
                } => {
                    self.applications
                        .on_response(self.context.core_mut(), client, number, *call, reply);
                }
                ClientNotice::OffsetsInDoubt(group) => self.applications.commit_again(&group),
            }
        }
    }

    /// Does everything that is due at the consumers.
    fn advance_consumers(&mut self) {
        let now = self.context.now();
        if self.applications.next.is_none_or(|next| now < next) {
            return;
        }
        self.applications.next = Some(now + POLL);
        let notices = self.coordinators.check_retention(self.context);
        self.deliver(notices);
        self.for_each_consumer(|_, consumer, host| {
            if consumer.polls() {
                host.process.last_poll = now;
            }
            consumer.converse(host);
        });
        self.for_each_consumer(|_, consumer, host| host.poll(consumer));
        self.end_failed_consumers();
        let timers = self
            .applications
            .running()
            .flat_map(|running| running.consumer.timers());
        self.applications.next = timers.filter(|at| *at > now).chain(self.applications.next).min();
    }

    /// Closes the consumers that an error has ended.
    fn end_failed_consumers(&mut self) {
        let all = self.applications.consumers.iter();
        let failures = all.filter_map(|(name, Running { consumer, process })| {
            let failure = consumer.failure?;
            let detailed = process.corruption.clone().filter(|_| failure == Fatal::Corrupt);
            Some((name.clone(), detailed.unwrap_or_else(|| failure.to_string())))
        });
        for (name, error) in failures.collect::<Vec<_>>() {
            if let Some(mut ended) = self.applications.consumers.remove(&name) {
                let mut host = self.host(&mut ended.process);
                host.log(&format!("ends with {error}"));
                host.call_back(format!("fails {error}"));
                ended.consumer.abandon(&mut host);
                self.applications
                    .last_received
                    .insert(name.clone(), ended.process.received);
            }
            self.applications.failures.insert(name, error);
        }
    }

    /// Makes up for the heartbeats that consumers have not sent during a skipped time.
    fn skip_heartbeats(&mut self, skipped: Span) {
        self.for_each_consumer(|_, consumer, host| {
            if host.reaches_coordinator() {
                consumer.last_contact += skipped;
            }
        });
    }
}
