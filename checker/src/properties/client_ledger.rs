//! The facts about the clients of a play, which live beside the world and its ledger.

use std::collections::{BTreeMap, BTreeSet};

use models::coordinator::group::{self, Entry, Membership, Offsets};
use models::coordinator::{Partitions, TopicPartition, TxnResult};
use models::decisions::producers::{decided, last_stable_offset};
use models::library::consumer::{Consumer, Notice};
use models::state::log::Log;
use models::terms::Batch;
use models::terms::ids::{Offset, RecordId};

use super::{exactly_once, group_owns_once, rebalance_ends, transaction_ends};
use crate::clients::{Clients, Group, GroupOffset, TransactionResult, TransactionalRecord, VanishedRecord};
use crate::witness::Reached;

/// The coordinators and the leaders of a quiescent cluster.
pub trait Observed {
    /// Returns the groups whose coordinators work and have replicated their logs. A deleted group has no state.
    fn groups(&self) -> Vec<(&str, Option<&group::Group>)>;

    /// Returns false if the coordinator of a group cannot store an assignment, because its partition has too few replicas in sync.
    fn can_rebalance(&self, group: &str) -> bool;

    /// Returns the number of a topic's partitions that the metadata of all members of a group has.
    fn known_partitions(&self, group: &str, topic: &str) -> u32;

    /// Returns a partition, if its leader works and consumers can read its whole log.
    fn readable(&self, partition: &TopicPartition) -> Option<Readable<'_>>;

    /// Returns true if a coordinator may end the open transaction of this producer id in a partition.
    fn may_end(&self, producer: i64, partition: &TopicPartition) -> bool;
}

/// A partition at its leader.
pub struct Readable<'a> {
    pub log: &'a Log,
    /// The records of clients that no compaction has removed.
    pub records: Vec<(Offset, RecordId)>,
    /// The records and the markers of transactions, with their headers.
    pub transactions: Vec<Batch>,
}

/// The promises to groups and transactional producers, and the records that they have read and written.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    groups: BTreeMap<String, History>,
    written: BTreeMap<RecordId, Written>,
    /// The acknowledged end of each transaction.
    results: BTreeMap<u32, TransactionResult>,
}

/// The facts about a group over all its coordinators.
#[derive(Clone, Debug, Default)]
struct History {
    /// The offsets after all entries that were replicated.
    acked: Offsets,
    readings: BTreeMap<TopicPartition, Reading>,
    /// Partitions whose new owner has not found the last acknowledged offset.
    misplaced: BTreeMap<TopicPartition, GroupOffset>,
    /// Partitions that a resumed consumer has processed together with a newer owner.
    shared: Vec<(String, [String; 2])>,
}

/// The records of a partition that a group has read.
#[derive(Clone, Debug, Default)]
struct Reading {
    /// The offset at which the group has begun.
    first: Option<Offset>,
    /// With their offsets. Includes the records of aborted transactions.
    records: BTreeMap<RecordId, Offset>,
    /// How many records its members have received.
    received: u64,
    /// How many times a member has read a record again.
    repeated: u64,
}

#[derive(Clone, Debug)]
struct Written {
    transaction: u32,
    partition: TopicPartition,
    value: String,
    /// The offset that its leader has acknowledged.
    offset: Option<Offset>,
}

impl Ledger {
    /// Notes entries of a group that are replicated.
    pub fn replicated(&mut self, group: &str, entries: &[Entry]) {
        let acked = &mut self.history(group).acked;
        entries.iter().for_each(|entry| acked.replay(entry));
    }

    /// Notes where a member begins to read, and the records that it reads.
    pub fn noticed(&mut self, group: &str, notice: &Notice) {
        let readings = &mut self.history(group).readings;
        if let Notice::Begins { partition, first, .. } = notice {
            readings
                .entry(partition.clone())
                .or_default()
                .first
                .get_or_insert(*first);
        } else if let Notice::Read(partition, records) = notice {
            let reading = readings.entry(partition.clone()).or_default();
            for record in records {
                let is_repeated = reading.records.insert(record.id, record.offset).is_some();
                reading.repeated += u64::from(is_repeated && !record.is_hidden);
                reading.received += u64::from(!record.is_hidden);
            }
        }
    }

    /// Notes the offset that the new owner of a partition has got. `current` is the one that its coordinator has now.
    pub fn found(&mut self, group: &str, partition: &TopicPartition, stored: Option<i64>, current: Option<i64>) {
        let history = self.history(group);
        let acked = offset(&history.acked, partition);
        // A suspended consumer may read a response from before the last commit.
        if acked.is_some() && acked != stored && acked != current {
            history.misplaced.entry(partition.clone()).or_insert(GroupOffset {
                partition: partition.to_string(),
                acked,
                committed: stored,
                end: stored.unwrap_or_default(),
            });
        }
    }

    /// Notes a consumer that continues after a pause. It processes its partitions until its next request, even if they have new owners.
    pub fn resumed(&mut self, group: &str, consumer: &Consumer, membership: &Membership) {
        let own: Partitions = consumer.offsets().map(|(partition, _)| partition.clone()).collect();
        let members = membership.members().into_iter();
        for (_, other, partitions) in members.filter(|(id, ..)| **id != consumer.member.id) {
            let both = group_owns_once::shared((&consumer.settings.member.client.id, &own), (&other.id, partitions));
            self.history(group).shared.extend(both);
        }
    }

    /// Notes a record that a producer sends in the transaction with this number.
    pub fn wrote(&mut self, transaction: u32, record: RecordId, partition: TopicPartition, value: &str) {
        let written = Written {
            transaction,
            partition,
            value: value.to_owned(),
            offset: None,
        };
        self.written.insert(record, written);
    }

    /// Notes the offset that a leader has acknowledged for such a record.
    pub fn acknowledged(&mut self, record: RecordId, offset: Offset) {
        self.written.entry(record).and_modify(|own| own.offset = Some(offset));
    }

    /// Notes the acknowledged end of a transaction.
    pub fn ended(&mut self, transaction: u32, outcome: TxnResult) {
        let result = match outcome {
            TxnResult::Commit => TransactionResult::Committed,
            TxnResult::Abort => TransactionResult::Aborted,
        };
        self.results.insert(transaction, result);
    }

    /// Clears the records that a group has read, because its offsets were moved or deleted on purpose.
    pub fn forget_readings(&mut self, group: &str) {
        self.history(group).readings.clear();
    }

    /// Clears the records that groups have read of a deleted topic.
    pub fn forget_topic(&mut self, topic: &str) {
        for history in self.groups.values_mut() {
            history.readings.retain(|partition, _| partition.topic != topic);
        }
    }

    /// Drops the facts about the deleted records of a partition, so that a long run has bounded memory.
    pub fn forget_below(&mut self, partition: &TopicPartition, start: Offset) {
        for history in self.groups.values_mut() {
            if let Some(reading) = history.readings.get_mut(partition) {
                reading.records.retain(|_, offset| *offset >= start);
                reading.first = reading.first.max(Some(start));
            }
        }

        let is_deleted =
            |written: &Written| written.partition == *partition && written.offset.is_some_and(|offset| offset < start);
        self.written.retain(|_, written| !is_deleted(written));
        let remaining: BTreeSet<u32> = self.written.values().map(|written| written.transaction).collect();
        self.results.retain(|transaction, _| remaining.contains(transaction));
    }

    /// Returns the number of records that the members of all groups have received.
    pub fn received(&self) -> u64 {
        let readings = self.groups.values().flat_map(|history| history.readings.values());
        readings.map(|reading| reading.received).sum()
    }

    /// Returns the coverage goals that groups and transactions have reached.
    pub fn reached(&self) -> Reached {
        let has_offset = self.groups.values().any(|history| !history.acked.committed.is_empty());
        let has_commit = self
            .results
            .values()
            .any(|result| *result == TransactionResult::Committed);
        let goals = [
            ("record-read", self.received() > 0),
            ("offset-committed", has_offset),
            ("transaction-committed", has_commit),
        ];
        let mut reached = Reached::default();
        goals
            .iter()
            .filter(|(_, is_reached)| *is_reached)
            .for_each(|(name, _)| reached.add(name));
        reached
    }

    /// Returns the groups that have read records again, with the number of these reads.
    pub fn repeated_reads(&self) -> Vec<(String, u64)> {
        let count = |own: &History| own.readings.values().map(|reading| reading.repeated).sum();
        let repeated = self.groups.iter().map(|(group, own)| (group.clone(), count(own)));
        repeated.filter(|(_, count)| *count > 0).collect()
    }

    /// Returns true if a record belongs to a transaction whose commit was acknowledged.
    pub fn is_committed(&self, record: RecordId) -> bool {
        let result = self
            .written
            .get(&record)
            .and_then(|own| self.results.get(&own.transaction));
        result == Some(&TransactionResult::Committed)
    }

    /// Compares the facts with the state of a cluster. Leaves out the partitions that consumers can read to their end only later.
    pub fn clients(&self, cluster: &impl Observed) -> Clients {
        let (empty, mut clients) = (History::default(), Clients::default());
        for (name, state) in cluster.groups() {
            let history = self.groups.get(name).unwrap_or(&empty);
            clients.groups.push(history.group(name, state, cluster));
        }
        let mut stable = BTreeMap::new();
        for partition in self.written.values().map(|own| &own.partition).collect::<BTreeSet<_>>() {
            let Some(Readable { log, transactions, .. }) = cluster.readable(partition) else {
                continue;
            };
            let hanging = transaction_ends::hanging(&transactions, |producer| cluster.may_end(producer, partition));
            clients
                .hanging
                .extend(hanging.map(|producer| (partition.to_string(), producer as u32)));
            if last_stable_offset(&transactions, log.end()) == log.end() {
                stable.insert(
                    partition,
                    (log.start(), exactly_once::visible(&decided(&transactions, log.end()))),
                );
            }
        }
        clients.records.extend(self.written.iter().filter_map(|(record, own)| {
            let (start, visible) = stable.get(&own.partition)?;
            // Records below the start of the log were deleted on purpose, or by the retention.
            own.offset
                .is_none_or(|offset| offset >= *start)
                .then(|| TransactionalRecord {
                    value: own.value.clone(),
                    partition: own.partition.to_string(),
                    transaction: own.transaction,
                    result: self.results.get(&own.transaction).copied(),
                    visible: visible.get(record).copied().unwrap_or(0),
                })
        }));
        clients
    }

    fn history(&mut self, group: &str) -> &mut History {
        self.groups.entry(group.to_owned()).or_default()
    }
}

impl History {
    /// Returns the first record of each partition that the group has read, and that the leader no longer has.
    fn vanished(&self, cluster: &impl Observed) -> impl Iterator<Item = VanishedRecord> {
        self.readings.iter().filter_map(|(partition, reading)| {
            let log = cluster.readable(partition)?.log;
            let is_gone = |(record, offset): &(&RecordId, &Offset)| {
                **offset >= log.start().max(log.local_base())
                    && log.at(**offset).is_none_or(|(found, _)| found != **record)
            };
            let (record, offset) = reading.records.iter().find(is_gone)?;
            Some(VanishedRecord {
                record: *record,
                partition: partition.to_string(),
                offset: *offset,
            })
        })
    }

    fn group(&self, name: &str, state: Option<&group::Group>, cluster: &impl Observed) -> Group {
        let mut group = Group {
            name: name.to_owned(),
            unowned: Vec::from_iter(state.and_then(|state| unowned(name, &state.membership, cluster))),
            shared: self.shared.clone(),
            offsets: self.misplaced.values().cloned().collect(),
            skipped: Vec::new(),
            vanished: self.vanished(cluster).collect(),
        };
        let stored = state.into_iter().flat_map(|own| own.offsets.committed.keys());
        for partition in stored.chain(self.acked.committed.keys()).collect::<BTreeSet<_>>() {
            let Some(Readable { log, records, .. }) = cluster.readable(partition) else {
                continue;
            };
            let committed = state.and_then(|own| offset(&own.offsets, partition));
            group.offsets.push(GroupOffset {
                partition: partition.to_string(),
                acked: offset(&self.acked, partition),
                committed,
                end: log.high_watermark().0.into(),
            });
            let is_skipped = |(at, record): &&(Offset, RecordId)| {
                let reading = self.readings.get(partition).filter(|_| Some(at.0.into()) < committed);
                reading.is_some_and(|read| read.first <= Some(*at) && !read.records.contains_key(record))
            };
            let count = records.iter().filter(is_skipped).count() as u64;
            group
                .skipped
                .extend((count > 0).then(|| (partition.to_string(), count)));
        }
        group
    }
}

fn offset(offsets: &Offsets, partition: &TopicPartition) -> Option<i64> {
    offsets.committed.get(partition).map(|committed| committed.offset)
}

fn unowned(name: &str, membership: &Membership, cluster: &impl Observed) -> Option<String> {
    if !cluster.can_rebalance(name) {
        return None;
    }
    let subscribed = membership.topics().into_iter().flatten().flat_map(|topic| {
        let numbers = 0..cluster.known_partitions(name, topic).cast_signed();
        numbers.map(move |number| TopicPartition::new(topic, number))
    });
    let members = membership.members();
    rebalance_ends::unowned(
        subscribed,
        members.iter().flat_map(|(.., partitions)| partitions.iter().cloned()),
    )
}
