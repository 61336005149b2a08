//! Describes groups and transactions for the properties of clients, and checks these properties.

use std::collections::{BTreeMap, BTreeSet};

use checker::clients::{Clients, Group, GroupOffset, TransactionResult, TransactionalRecord};
use checker::losses::Missing;
use checker::watch::Violation;
use models::terms::ids::{Offset, Partition, RecordId};

use super::Cluster;
use super::coordinators::TRANSACTION_STATE;
use super::driver::Guide;
use super::journal::Journal;
use super::names::name;
use super::operator::GROUP_OFFSETS;
use super::transactions::{Mark, Producer};
use crate::command::tools::admin::Position;
use crate::losses::{Loss, losses};
use crate::tools::TopicPartition;
use crate::tools::transactions::TxnResult;

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns all groups and the records of all transactions. Leaves out partitions without a leader, and those whose high watermark
    /// cannot advance, because consumers get the last records only later.
    fn clients_state(&self) -> Clients {
        let groups = self.group_names();
        let is_readable = |group: &&String| {
            self.partition_of_group(group)
                .is_some_and(|place| self.is_all_readable(place))
        };
        Clients {
            groups: groups
                .iter()
                .filter(is_readable)
                .map(|group| self.group_state(group))
                .collect(),
            records: self.transactional_records(),
            hanging: self.hanging_partitions(),
        }
    }

    /// Returns true if consumers can read the whole log of a partition.
    pub(super) fn is_all_readable(&self, partition: Partition) -> bool {
        let leader = self.working_leader(partition);
        let log = leader.and_then(|leader| self.log(leader, partition));
        log.is_some_and(|log| log.high_watermark() == log.end())
    }

    fn group_state(&self, group: &str) -> Group {
        let committed = self.committed(group);
        let acked = self.acked_offsets(group);
        let partitions: BTreeSet<&TopicPartition> = acked.keys().chain(committed.keys()).collect();
        let offset = |partition: &TopicPartition| {
            self.leader_of(partition)
                .filter(|(_, place)| self.is_all_readable(*place))?;
            Some(GroupOffset {
                partition: partition.to_string(),
                acked: acked.get(partition).copied(),
                committed: committed.get(partition).copied(),
                end: self.offset_at(partition, Position::End)?,
            })
        };
        Group {
            name: group.to_owned(),
            skipped: self.skipped(group, &committed),
            unowned: self.unowned(group),
            shared: self.shared(group),
            offsets: self
                .misplaced(group)
                .chain(partitions.into_iter().filter_map(offset))
                .collect(),
        }
    }

    /// Returns the partitions with records below the committed offset that no member has read.
    fn skipped(&self, group: &str, committed: &BTreeMap<TopicPartition, i64>) -> Vec<(String, u64)> {
        let skipped = self.readings(group).filter_map(|(partition, reading)| {
            let end = *committed.get(partition)?;
            let (leader, place) = self.leader_of(partition)?;
            let is_skipped = |(offset, record): &(Offset, RecordId)| {
                i64::from(offset.0) < end && !reading.records.contains(record) && !self.clients.is_marker(*record)
            };
            let records = self.readable(leader, place, Offset(reading.first as u32));
            let count = records.iter().filter(|record| is_skipped(record)).count() as u64;
            (count > 0).then(|| (partition.to_string(), count))
        });
        skipped.collect()
    }

    /// Returns the records of all transactions. Leaves out partitions with an open transaction, because consumers do not get the records
    /// behind it yet.
    fn transactional_records(&self) -> Vec<TransactionalRecord> {
        let config = self.timed.world.config();
        let written = &self.transactions.written;
        let is_stable = |place: &Partition| self.is_all_readable(*place) && self.first_open(*place).is_none();
        let stable = self.transactions.partitions().into_iter().filter(is_stable);
        let counts: BTreeMap<Partition, _> = stable.map(|place| (place, self.visible_records(place))).collect();
        let state = written.iter().filter_map(|record| {
            let visible = counts.get(&record.partition)?;
            // Records below the start of the log were deleted on purpose, or by the retention.
            let start = self.offset_at(&name(config, record.partition), Position::Start);
            if record.offset.is_some() && record.offset < start {
                return None;
            }
            Some(TransactionalRecord {
                value: record.value.clone(),
                partition: name(config, record.partition).to_string(),
                transaction: record.transaction,
                result: record.result.map(|outcome| match outcome {
                    TxnResult::Commit => TransactionResult::Committed,
                    TxnResult::Abort => TransactionResult::Aborted,
                }),
                visible: visible.get(&(record.producer, record.sequence)).copied().unwrap_or(0),
            })
        });
        state.collect()
    }

    /// Returns true if consumers expect a record after its acknowledgement: it belongs to no transaction, or to a committed one.
    fn is_expected(&self, record: RecordId) -> bool {
        match self.clients.marked(record) {
            None => true,
            Some(Mark::Ended(..)) => false,
            Some(Mark::Written(producer, sequence, _)) => {
                let mut written = self.transactions.written.iter();
                let own = written.find(|known| (known.producer, known.sequence) == (producer, sequence));
                own.is_some_and(|known| known.result == Some(TxnResult::Commit))
            }
        }
    }

    /// Returns how many times a consumer with `read_committed` finds each record of a transaction.
    fn visible_records(&self, place: Partition) -> BTreeMap<(Producer, u32), usize> {
        let partition = name(self.timed.world.config(), place);
        let visible = self.committed_offsets(&partition);
        let mut counts = BTreeMap::new();
        for (offset, record) in self.records_of(&partition) {
            if let Some(Mark::Written(producer, sequence, _)) = self.clients.marked(record)
                && visible.contains(&offset)
            {
                *counts.entry((producer, sequence)).or_default() += 1;
            }
        }
        counts
    }
}

impl<'c> Cluster<'c, Journal<'c, '_>> {
    /// Returns the acknowledged records that consumers cannot read in this state. Leaves out the records of coordinators, and
    /// those of transactions without an acknowledged commit.
    pub fn losses(&self) -> Vec<Loss> {
        let config = self.timed.world.config();
        let is_internal = |missing: &Missing| {
            let topic = &config.topic_of(missing.partition).name;
            [GROUP_OFFSETS, TRANSACTION_STATE].contains(&topic.as_str())
        };
        let mut missing = self.guide.acknowledged.missing(&self.timed.world);
        missing.retain(|one| !is_internal(one) && self.is_expected(one.record));
        let partitions: BTreeSet<Partition> = missing.iter().map(|one| one.partition).collect();
        for partition in partitions {
            let replaced = self.replaced(partition);
            missing.retain(|one| one.partition != partition || !replaced.contains(&one.record));
        }
        losses(config, missing, |record| self.text(record))
    }

    /// Returns the acknowledged records that a compaction may remove, because their key has a newer one.
    fn replaced(&self, partition: Partition) -> BTreeSet<RecordId> {
        let (mut newest, mut replaced) = (BTreeMap::new(), BTreeSet::new());
        if self.log_settings_of(partition).compacts {
            for record in self.guide.acknowledged.records(partition) {
                let older = self.clients.key(record).and_then(|key| newest.insert(key, record));
                replaced.extend(older);
            }
        }
        replaced
    }

    /// Checks the properties of clients. The cluster must be quiescent.
    pub(crate) fn check_clients(&mut self) {
        let built = self.guide.built.clone();
        let properties = &built.client_properties;
        if properties.is_empty() {
            return;
        }
        let clients = self.clients_state();
        for property in properties {
            if let Err(failure) = (property.check)(&clients) {
                let property = property.name;
                self.guide
                    .violated(&self.timed.world, self.timed.now(), Violation { property, failure });
            }
        }
    }
}
