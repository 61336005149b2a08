//! The process around a [`Consumer`]: its connections, its application and its log.

use std::collections::{BTreeMap, BTreeSet};

use models::coordinator::TopicPartition as Requested;
use models::coordinator::group::{Membership, Request};
use models::library::consumer::{Consumer, Delivery, Found, Host, Leader, Notice, Purpose, Query, Question};
use models::terms::Code;
use models::terms::ids::{Offset, RecordId};
use sim_core::Instant;
use sim_core::words::{joined, plural};
use sim_formats::names;
use sim_formats::names::responded;
use sim_tools::command::tools::admin::Position;
use sim_tools::groups::Protocol;
use sim_tools::ids::TopicPartition;

use super::registry::{Applications, ConsumerProcess, Received, reached_coordinator};
use crate::context::Context;
use crate::coordinators;
use crate::coordinators::{Call, CoordinatorContext, Coordinators, Retries, Sender, TIMEOUT};
use crate::exchanges::READS;
use crate::files::{corruption_error, is_damaged};
use crate::metadata::{leader_at, partition_count};
use crate::state::{broker_in_turn, serves};

/// The process of a consumer in its cluster, during one call of its library.
pub(super) struct ConsumerHost<'h, 'c> {
    pub(super) applications: &'h mut Applications,
    pub(super) coordinators: &'h mut Coordinators,
    pub(super) context: &'h mut dyn CoordinatorContext<'c>,
    pub(super) process: &'h mut ConsumerProcess,
}

impl ConsumerHost<'_, '_> {
    /// Adds a line about this consumer to the journal.
    pub(super) fn log(&mut self, text: &str) {
        let line = format!("consumer {}: {text}", self.process.settings.client);
        self.context.note(line);
    }

    /// Lets the consumer poll, and adds a line about its records: `reads 3 records of t-0, 1 record of t-2`.
    pub(super) fn poll(&mut self, consumer: &mut Consumer) {
        let known = self.process.received.len();
        consumer.poll(self);
        let mut counts: BTreeMap<&TopicPartition, usize> = BTreeMap::new();
        for record in &self.process.received[known..] {
            *counts.entry(&record.partition).or_default() += 1;
        }
        if !counts.is_empty() {
            let text = |(partition, count)| format!("{count} {} of {partition}", plural(count, "record", "records"));
            let line = format!("{READS} {}", joined(counts.into_iter().map(text), ", "));
            self.log(&line);
        }
    }

    /// Notes a call of the application, if a caller collects them.
    pub(super) fn call_back(&mut self, text: String) {
        if let Some(callbacks) = &mut self.applications.callbacks {
            callbacks.push((self.process.settings.client.clone(), text));
        }
    }

    /// Notes the committed offset that a new owner has found, unless the replication of a commit is open.
    fn note_beginning(&mut self, partition: &Requested, stored: Option<i64>, first: Offset) {
        let group = &self.process.settings.group;
        let shown = responded(partition);
        let world = self.context.world();
        if !self.coordinators.has_unconfirmed(world, group) {
            let current = self.coordinators.committed(world, group).get(&shown).copied();
            self.context.ledger_mut().found(group, partition, stored, current);
        }
        let files = self.context.files();
        let log_start = files.offset_at(self.context.world(), &shown, Position::Start);
        if stored.is_none() && Some(first.0.into()) > log_start {
            self.log(&format!(
                "has no offset for {partition}, and skips the records before {first}"
            ));
        }
    }
}

impl Host for ConsumerHost<'_, '_> {
    fn now(&self) -> Instant {
        self.context.now()
    }

    fn partition_count(&self, topic: &str) -> u32 {
        partition_count(self.context.world(), topic)
    }

    fn find_coordinator(&mut self) -> bool {
        let sender = Sender::Client(self.process.number);
        let requests = self.coordinators.requests_mut();
        let found = requests.find_leader(self.context.core(), sender, self.process.home);
        match found {
            Ok(broker) => {
                let last = self.process.coordinator.replace(broker);
                if last.is_some_and(|last| last != broker) {
                    self.log(&format!("finds its coordinator on broker {broker}"));
                }
            }
            Err(at) => self.applications.next = self.applications.next.min(Some(at)),
        }
        found.is_ok()
    }

    fn reaches_coordinator(&self) -> bool {
        reached_coordinator(self.context.world(), self.coordinators, self.process).is_some()
    }

    fn draw_id(&mut self) -> String {
        let settings = &self.process.settings;
        let group = self.coordinators.current_group(self.context.world(), &settings.group);
        let membership = group.map(|group| &group.membership);
        let is_upgraded = matches!(membership, Some(Membership::Consumer(group)) if !group.members.is_empty());
        self.applications.ids += 1;
        let number = self.applications.ids;
        let rank = self
            .context
            .choices_mut()
            .member_rank(&settings.group, &settings.client);
        if settings.protocol == Protocol::Classic && !is_upgraded {
            uuid(number, rank)
        } else {
            base64(number, rank.unwrap_or(number))
        }
    }

    fn send(&mut self, purpose: Purpose, request: Request, delivery: Delivery) {
        let retries = match delivery {
            Delivery::Once => Retries::Once,
            Delivery::Repeated => Retries::Until(self.now() + TIMEOUT),
        };
        let sender = Sender::Client(self.process.number);
        let call = Call::Group(self.process.settings.group.clone(), request);
        let number = self
            .coordinators
            .request(self.context.now(), sender, self.process.home, call, retries);
        self.applications.purposes.insert(number, purpose);
    }

    /// Differs from Kafka: in a timed run, a member of a group gets a broker's metadata instantly. A real consumer
    /// needs a request.
    fn look_up(&mut self, topics: &BTreeSet<String>) -> Vec<(Requested, Leader)> {
        let world = self.context.world();
        let asked = broker_in_turn(world, self.process.lookups);
        self.process.lookups += 1;
        let config = world.config();
        let partitions = topics.iter().flat_map(|topic| names::partitions(config, topic));
        let leader = |one| Some((config.topic_partition(one), leader_at(world, asked?, one)?));
        partitions.filter_map(leader).collect()
    }

    fn ask_leader(&mut self, name: &Requested, question: Question) -> bool {
        let (isolation, library) = (self.process.settings.isolation, self.process.settings.library);
        let Some(partition) = names::partition(self.context.world().config(), &responded(name)) else {
            return false;
        };
        let place = (question.broker, partition);
        let (core, mut is_empty) = (self.context.core(), false);
        if let (Query::Records(from), true) = (question.query, serves(core.world(), question.broker)) {
            match coordinators::serve_read(self.context, place, question, (isolation, library)) {
                Found::Records(records) => is_empty = records.is_empty(),
                Found::Error(Code::CorruptMessage, _) => {
                    self.process.corruption = Some(corruption_error(core.world(), place, from, library));
                }
                Found::Error(..) | Found::Offset(_) | Found::EpochEnd(_) => {}
            }
        }
        if !is_empty {
            let call = Call::Read(name.clone(), question, (isolation, library));
            self.coordinators
                .request_once(self.context, Sender::Client(self.process.number), place, call);
        }
        !is_empty
    }

    fn notice(&mut self, notice: Notice) {
        self.context.ledger_mut().noticed(&self.process.settings.group, &notice);
        match notice {
            Notice::Listener(verb, partitions) => self.call_back(format!("{verb} {}", joined(partitions, " "))),
            Notice::SessionOver => self.log("loses its partitions, because its session is over without a coordinator"),
            Notice::PollOver => self.log("leaves, because it has not polled in time"),
            Notice::Reset { partition, from, to } => {
                self.log(&format!(
                    "offset {from} of {partition} is out of range, continues at {to}"
                ));
            }
            Notice::CommitFailed => self.applications.refused += 1,
            Notice::Truncated { partition, from, to } => {
                self.log(&format!(
                    "the log of {partition} is truncated below offset {from}, continues at {to}"
                ));
            }
            Notice::Begins {
                partition,
                stored,
                first,
            } => self.note_beginning(&partition, stored, first),
            Notice::Read(partition, records) => {
                let shown = records.iter().filter(|record| !record.is_hidden);
                let received =
                    shown.map(|one| received_record(self.context, responded(&partition), one.offset, one.id));
                self.process.received.extend(received);
            }
        }
    }
}

/// Returns a record with its key and its value.
pub(crate) fn received_record(
    context: &dyn Context<'_>,
    partition: TopicPartition,
    offset: Offset,
    record: RecordId,
) -> Received {
    let mut value = context.record_value(record);
    // The model does not know which byte has changed.
    if is_damaged(context.world(), &partition, offset) {
        value.pop();
        value.push(char::REPLACEMENT_CHARACTER);
    }
    Received {
        partition,
        offset: offset.0.into(),
        key: context.records().key(record).map(str::to_owned),
        value,
    }
}

/// Returns the random part of a member id in a consumer group: 16 bytes in base 64. Ids are in the order of their ranks.
fn base64(number: u32, rank: u32) -> String {
    let mixed = u128::from(number).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835);
    let letter = |number: u128| char::from(b'A' + (number % 26) as u8);
    let first = [letter(u128::from(rank) / 26), letter(rank.into())];
    let rest = (0..20).map(|at| letter(mixed >> (6 * at)));
    first.into_iter().chain(rest).collect()
}

/// Returns the random part of a member id in a classic group. Ids with ranks are in their order.
fn uuid(number: u32, rank: Option<u32>) -> String {
    let mixed = u64::from(number).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    let first = rank.unwrap_or(number.wrapping_mul(0x0d35_79b1));
    let rest = mixed >> 16;
    format!(
        "{first:08x}-{:04x}-4{:03x}-9{:03x}-{rest:012x}",
        mixed & 0xffff,
        mixed >> 20 & 0xfff,
        mixed >> 32 & 0xfff
    )
}
