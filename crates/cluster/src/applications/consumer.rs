//! The process around a [`Consumer`]: its connections, its application and its log.

use std::collections::{BTreeMap, BTreeSet};

use models::coordinator::TopicPartition as Requested;
use models::coordinator::group::{Membership, Request};
use models::library::consumer::{Consumer, Delivery, Found, Host, Leader, Notice, Purpose, Query, Question};
use models::terms::ids::{BrokerId, Offset, Partition, RecordId};
use sim_core::Instant;
use sim_formats::names::{self, responded};
use sim_tools::command::tools::admin::Position;
use sim_tools::groups::Protocol;
use sim_tools::tools::TopicPartition;

use super::{ConsumerSettings, Hosted, TIMEOUT};
use crate::Cluster;
use crate::coordinators::{Call, Sender, Tries};
use crate::driver::Guide;

/// A record that a consumer has read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Received {
    pub partition: TopicPartition,
    pub offset: i64,
    pub key: Option<String>,
    pub value: String,
}

#[derive(Clone, Debug)]
pub(super) struct Process {
    /// Unique among all clients of the run.
    pub(super) number: u32,
    pub(super) settings: ConsumerSettings,
    /// The partition of `__consumer_offsets` with its group.
    pub(super) home: Partition,
    /// The last coordinator that it has found.
    pub(super) coordinator: Option<BrokerId>,
    /// The number of its requests for metadata.
    pub(super) lookups: usize,
    pub(super) is_paused: bool,
    pub(super) received: Vec<Received>,
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns a record with its key and its value.
    pub(crate) fn content_at(&self, partition: TopicPartition, offset: Offset, record: RecordId) -> Received {
        Received {
            partition,
            offset: offset.0.into(),
            key: self.clients.key(record).map(str::to_owned),
            value: self.text(record),
        }
    }
}

impl<'c, G: Guide<'c>> Hosted<'_, 'c, G, Process> {
    /// Adds a line about this consumer to the journal.
    pub(super) fn log(&mut self, text: &str) {
        let line = format!("consumer {}: {text}", self.process.settings.client);
        self.cluster.guide.noted(self.cluster.timed.now(), line);
    }

    /// Lets the consumer poll, and adds a line about its records: `reads 3 records of t-0, 1 record of t-2`.
    pub(super) fn poll(&mut self, consumer: &mut Consumer) {
        let known = self.process.received.len();
        consumer.poll(self);
        let mut counts: BTreeMap<&TopicPartition, usize> = BTreeMap::new();
        for record in &self.process.received[known..] {
            *counts.entry(&record.partition).or_default() += 1;
        }
        let count = |(partition, count): (&&TopicPartition, &usize)| match count {
            1 => format!("1 record of {partition}"),
            _ => format!("{count} records of {partition}"),
        };
        let counts: Vec<String> = counts.iter().map(count).collect();
        if !counts.is_empty() {
            self.log(&format!("reads {}", counts.join(", ")));
        }
    }

    /// Notes a call of the application, if a caller collects them.
    pub(super) fn call_back(&mut self, text: String) {
        if let Some(callbacks) = &mut self.cluster.applications.callbacks {
            callbacks.push((self.process.settings.client.clone(), text));
        }
    }

    /// Notes the committed offset that a new owner has found, unless the replication of a commit is open.
    fn note_beginning(&mut self, partition: &Requested, stored: Option<i64>, first: Offset) {
        let (cluster, group, shown) = (&mut *self.cluster, &self.process.settings.group, responded(partition));
        if !cluster.has_unconfirmed(group) {
            let current = cluster.committed(group).get(&shown).copied();
            cluster.applications.ledger.found(group, partition, stored, current);
        }
        if stored.is_none() && Some(first.0.into()) > cluster.offset_at(&shown, Position::Start) {
            self.log(&format!(
                "has no offset for {partition}, and skips the records before {first}"
            ));
        }
    }
}

impl<'c, G: Guide<'c>> Host for Hosted<'_, 'c, G, Process> {
    fn now(&self) -> Instant {
        self.cluster.now()
    }

    fn partition_count(&self, topic: &str) -> u32 {
        self.cluster.partition_count(topic)
    }

    fn find_coordinator(&mut self) -> bool {
        let found = self
            .cluster
            .find_leader(Sender::Client(self.process.number), self.process.home);
        match found {
            Ok(broker)
                if self
                    .process
                    .coordinator
                    .replace(broker)
                    .is_none_or(|last| last == broker) => {}
            Ok(broker) => self.log(&format!("finds its coordinator on broker {broker}")),
            Err(at) => self.cluster.applications.next = self.cluster.applications.next.min(Some(at)),
        }
        found.is_ok()
    }

    fn reaches_coordinator(&self) -> bool {
        self.cluster.reached_coordinator(self.process).is_some()
    }

    fn draw_id(&mut self) -> String {
        let (cluster, settings) = (&mut *self.cluster, &self.process.settings);
        let membership = cluster.current_group(&settings.group).map(|own| &own.membership);
        let is_upgraded = matches!(membership, Some(Membership::Consumer(group)) if !group.members.is_empty());
        cluster.applications.ids += 1;
        let number = cluster.applications.ids;
        let rank = cluster.guide.member_rank(&settings.group, &settings.client);
        match settings.protocol == Protocol::Classic && !is_upgraded {
            true => uuid(number, rank),
            false => base64(number, rank.unwrap_or(number)),
        }
    }

    fn send(&mut self, purpose: Purpose, request: Request, delivery: Delivery) {
        let tries = match delivery {
            Delivery::Once => Tries::Once,
            Delivery::Repeated => Tries::Until(self.now() + TIMEOUT),
        };
        let (sender, call) = (
            Sender::Client(self.process.number),
            Call::Group(self.process.settings.group.clone(), request),
        );
        let number = self.cluster.request(sender, self.process.home, call, tries);
        self.cluster.applications.purposes.insert(number, purpose);
    }

    fn look_up(&mut self, topics: &BTreeSet<String>) -> Vec<(Requested, Leader)> {
        let asked = self.cluster.broker_in_turn(self.process.lookups);
        self.process.lookups += 1;
        let config = self.cluster.timed.world.config();
        let known = topics.iter().filter_map(|topic| names::topic(config, topic));
        let partitions = known.flat_map(|topic| config.partitions_of(topic));
        let leader = |one| Some((config.topic_partition(one), self.cluster.leader_at(asked?, one)?));
        partitions.filter_map(leader).collect()
    }

    fn ask_leader(&mut self, name: &Requested, question: Question) -> bool {
        let (cluster, isolation) = (&mut *self.cluster, self.process.settings.isolation);
        let Some(partition) = names::partition(cluster.timed.world.config(), &responded(name)) else {
            return false;
        };
        let place = (question.broker, partition);
        let is_empty = matches!(question.query, Query::Records(_))
            && cluster.serves(question.broker)
            && cluster.serve_read(place, question, isolation) == Found::Records(Vec::new());
        if !is_empty {
            let call = Call::Read(name.clone(), question, isolation);
            cluster.request_once(Sender::Client(self.process.number), place, call);
        }
        !is_empty
    }

    fn notice(&mut self, notice: Notice) {
        self.cluster
            .applications
            .ledger
            .noticed(&self.process.settings.group, &notice);
        match notice {
            Notice::Listener(verb, partitions) => {
                let partitions: Vec<String> = partitions.iter().map(ToString::to_string).collect();
                self.call_back(format!("{verb} {}", partitions.join(" ")));
            }
            Notice::SessionOver => self.log("loses its partitions, because its session is over without a coordinator"),
            Notice::PollOver => self.log("leaves, because it has not polled in time"),
            Notice::Reset { partition, from, to } => {
                self.log(&format!(
                    "offset {from} of {partition} is out of range, continues at {to}"
                ));
            }
            Notice::CommitFailed => self.cluster.applications.refused += 1,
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
                let received = shown.map(|one| self.cluster.content_at(responded(&partition), one.offset, one.id));
                self.process.received.extend(received);
            }
        }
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
    let (first, rest) = (rank.unwrap_or(number.wrapping_mul(0x0d35_79b1)), mixed >> 16);
    format!(
        "{first:08x}-{:04x}-4{:03x}-9{:03x}-{rest:012x}",
        mixed & 0xffff,
        mixed >> 20 & 0xfff,
        mixed >> 32 & 0xfff
    )
}
