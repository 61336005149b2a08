//! The ledger: acknowledged, committed and read records, which properties check. No handler reads it. Its sets are
//! bounded.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use super::cluster_ledger::{ClusterLedger, Commits};
pub use super::excuses::Excuse;
use super::excuses::{Decision, Failures};
use super::log::Log;
use super::sums::{CommittedSum, Derived};
use crate::config::Config;
use crate::fact::{Fact, Stored};
use crate::terms::{Acks, BrokerId, Brokers, Choice, LeaderEpoch, Node, Offset, Partition, RecordId, TopicId};

/// The copies behind a promise, and the disks that have lost theirs.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Copies {
    /// The number of copies. The loss counts as declared when this many disks have lost the record.
    pub promised: u8,
    /// Brokers with one of these copies whose disks lost it in a power loss or a wipe, and that have not fetched it again.
    pub lost_by: Brokers,
}

impl Copies {
    /// Copies without any loss.
    fn new(promised: u8) -> Self {
        Self {
            promised,
            lost_by: Brokers::new(),
        }
    }

    /// Whether enough disks have lost the record to end the promise.
    pub fn are_lost(&self) -> bool {
        self.lost_by.len() >= usize::from(self.promised)
    }
}

/// A record that must not be lost.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Promise {
    pub record: RecordId,
    /// The copies behind the promise.
    pub copies: Copies,
}

impl Promise {
    /// Whether the promise still holds, because enough disks have kept the record.
    pub fn holds(&self) -> bool {
        !self.copies.are_lost()
    }
}

/// A committed record.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Commitment {
    /// The record as in the leader's log.
    pub stored: Stored,
    /// The copies that `min.insync.replicas` guaranteed at the commit, capped at the replicas that the leader counted.
    pub copies: Copies,
}

/// The promises about one partition.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Promises {
    /// By offset, the first record that a leader committed there, even if it was already replaced. A record whose loss
    /// is declared is replaced by the next one.
    pub committed: BTreeMap<Offset, Commitment>,
    /// Records that a disk lost before their commit. Such a disk does not count as a copy.
    pub lost_early: BTreeSet<(Offset, RecordId, BrokerId)>,
    /// Offsets at which a record was replaced. Some logs may still have the earlier one.
    pub gave_way: BTreeSet<Offset>,
    /// Records acknowledged under acks=all, by offset.
    pub acked: BTreeMap<Offset, Promise>,
    /// Records acknowledged under `acks=1`, by offset. They may be lost.
    pub acked_alone: BTreeMap<Offset, RecordId>,
    /// Records that consumers have received, by offset.
    pub read: BTreeMap<Offset, RecordId>,
    /// The largest high watermark that consumers have received.
    pub shown_end: Offset,
    /// The largest leader epoch in which a broker became leader, and that broker.
    pub led: Option<(LeaderEpoch, BrokerId)>,
    /// The controller's latest decision about the leader.
    pub decided: Option<(LeaderEpoch, Option<BrokerId>)>,
    /// Replicas that may be elected cleanly.
    pub electable: Brokers,
    /// The least clean election so far. [`Ledger::excuse`] says which records it may have cost.
    pub unclean: Choice,
    /// The current topic id. Promises about earlier topics of this name have ended.
    pub topic: TopicId,
    /// Committed records of earlier topics. Their acknowledgements may still be in flight.
    pub buried: BTreeSet<RecordId>,
    /// The offset below which an operator has deleted records. Promises about them have ended.
    pub purged: Offset,
    /// A shortcut for [`Self::are_all_in`]. It is public only because a literal with `..Default::default()` needs that.
    #[doc(hidden)]
    #[serde(skip)]
    pub sum: Derived<CommittedSum>,
}

/// The promises about all partitions.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Ledger {
    partitions: Vec<Promises>,
    /// Brokers that lost data and have not registered again.
    lossy: BTreeSet<BrokerId>,
    remarks: ClusterLedger,
}

impl Ledger {
    /// A ledger without promises.
    pub fn new(config: &Config) -> Self {
        let mut ledger = Self::default();
        ledger.widen(config);
        ledger.remarks.can_lose_data = config.can_lose_data();
        ledger
    }

    /// Adds the partitions that a larger configuration appends.
    pub(crate) fn widen(&mut self, config: &Config) {
        self.partitions.resize_with(config.partitions.len(), Promises::empty);
    }

    /// The promises about a partition.
    pub fn promises(&self, partition: Partition) -> &Promises {
        &self.partitions[usize::from(partition.0)]
    }

    /// Whether this broker lost data and has not registered again.
    pub fn is_lossy(&self, broker: BrokerId) -> bool {
        self.lossy.contains(&broker)
    }

    /// Returns the premise under which Kafka may lose this record. `None` if the record must be kept, or was never committed.
    pub fn excuse(&self, partition: Partition, offset: Offset, record: RecordId) -> Option<Excuse> {
        let none = Failures::default();
        let failures = self.remarks.failures.get(&partition).unwrap_or(&none);
        failures.excuse(self.promises(partition), offset, record)
    }

    /// Whether the loss of a record at this offset is declared: it has an [excuse](Self::excuse), or an operator deleted it. Also
    /// true if another record has replaced it.
    pub fn loss_is_declared(&self, partition: Partition, offset: Offset) -> bool {
        let promises = self.promises(partition);
        let current = promises.committed_at(offset);
        offset < promises.purged
            || promises.gave_way.contains(&offset)
            || current.is_some_and(|stored| self.excuse(partition, offset, stored.record).is_some())
    }

    /// Whether a fact is about a topic that was deleted meanwhile.
    pub fn is_outdated(&self, fact: &Fact) -> bool {
        let topic = fact.topic();
        topic.is_some_and(|(partition, topic)| topic < self.promises(partition).topic)
    }

    /// With ZooKeeper: whether a broker may have an outdated view of live brokers until the next change. Liveness
    /// properties do not apply then.
    pub fn is_told_late(&self) -> bool {
        self.remarks.told_late
    }

    /// The commits of offsets and of transactions.
    pub fn commits(&self) -> &Commits {
        &self.remarks.commits
    }

    /// Records a fact.
    pub fn record(&mut self, node: Node, fact: &Fact) {
        if self.is_outdated(fact) {
            return self.bury(fact);
        }
        match fact {
            Fact::Decided {
                partition,
                leader,
                epoch,
                electable,
                choice,
                ..
            } => {
                self.decide(*partition, electable, leader.map(|leader| (leader, *epoch, *choice)));
                let promises = self.of(*partition);
                promises.decided = Some((*epoch, *leader));
                promises.unclean = promises.unclean.max(*choice);
            }
            Fact::Assigned { partition, electable } => self.decide(*partition, electable, None),
            Fact::Registered(broker, _) => self.register(*broker),
            Fact::Led { partition, epoch, .. } => self.lead(node, *partition, *epoch),
            Fact::Crashed => self.crash(node),
            Fact::Committed {
                partition,
                epoch,
                records,
                quorum,
                min_isr,
                ..
            } => self.with_failures(*partition, |failures, promises| {
                // Before 3.7, a leader also commits below the minimum. It then refuses to acknowledge with `acks=all`.
                let promised = (*min_isr).min(quorum.len() as u8);
                for stored in records {
                    failures.commit(promises, (*epoch, quorum), *stored, promised);
                }
            }),
            Fact::Acked {
                partition,
                acks,
                base,
                records,
            } => self.of(*partition).acknowledged(*acks, *base, records),
            Fact::Delivered {
                partition,
                records,
                end,
                ..
            } => {
                let promises = self.of(*partition);
                for (offset, record) in records {
                    promises.compare(*offset, *record);
                    promises.read.insert(*offset, *record);
                }
                promises.shown_end = promises.shown_end.max(*end);
            }
            Fact::Lost { partition, records, .. } => self.lose(node, *partition, records),
            Fact::Deleted(partition) => {
                self.remarks.failures.remove(partition);
                self.of(*partition).bury();
            }
            Fact::Wrote(_) | Fact::Promised { .. } | Fact::GaveUp { .. } => {}
            Fact::Skipped { .. } | Fact::EndTold { .. } | Fact::StartedOver { .. } | Fact::TookLate { .. } => {}
            Fact::Truncated { .. } | Fact::IsrProposed { .. } | Fact::Ordered(_) => {}
            Fact::ToldLate => self.remarks.told_late = true,
            Fact::Purged { partition, below, .. } => self.of(*partition).purge(*below),
            Fact::Forgotten(partition, below) => self.with_failures(*partition, |failures, promises| {
                failures.forget(promises.purged.min(*below));
                promises.forget(*below);
            }),
            Fact::Progress(progress) => self.remarks.commits.record(node, *progress),
            Fact::Ended | Fact::Upgrade(_) | Fact::Tier(..) | Fact::Dropped(_) | Fact::WrittenBy { .. } => {}
        }
    }

    /// Keeps the committed records of a deleted topic.
    fn bury(&mut self, fact: &Fact) {
        if let Fact::Committed { partition, records, .. } = fact {
            let records = records.iter().map(|stored| stored.record);
            self.of(*partition).buried.extend(records);
        }
    }

    fn lose(&mut self, node: Node, partition: Partition, records: &[Stored]) {
        let Node::Broker(broker) = node else { return };
        self.lossy.insert(broker);
        self.with_failures(partition, |failures, promises| {
            for stored in records {
                failures.lose(promises, broker, *stored);
            }
        });
    }

    fn crash(&mut self, node: Node) {
        let Node::Broker(broker) = node else { return };
        for partition in (0..self.partitions.len()).map(|number| Partition(number as u16)) {
            self.with_failures(partition, |failures, promises| failures.crash(promises, broker));
        }
    }

    fn register(&mut self, broker: BrokerId) {
        if self.lossy.remove(&broker) {
            self.remarks.failures.retain(|_, failures| {
                failures.register(broker);
                *failures != Failures::default()
            });
        }
    }

    fn decide(&mut self, partition: Partition, electable: &Brokers, election: Option<(BrokerId, LeaderEpoch, Choice)>) {
        let lossy = core::mem::take(&mut self.lossy);
        let decision = Decision {
            electable,
            election,
            lossy: &lossy,
            can_lose_data: self.remarks.can_lose_data,
        };
        self.with_failures(partition, |failures, promises| failures.decide(promises, &decision));
        self.lossy = lossy;
    }

    fn lead(&mut self, node: Node, partition: Partition, epoch: LeaderEpoch) {
        let Node::Broker(broker) = node else { return };
        self.with_failures(partition, |failures, promises| {
            failures.lead(promises, broker);
            if promises.led.is_none_or(|(known, _)| known <= epoch) {
                promises.led = Some((epoch, broker));
            }
        });
    }

    /// Changes a partition together with its failures. A partition without any has no entry, so that equal states compare equal.
    fn with_failures(&mut self, partition: Partition, change: impl FnOnce(&mut Failures, &mut Promises)) {
        let mut failures = self.remarks.failures.remove(&partition).unwrap_or_default();
        change(&mut failures, self.of(partition));
        if failures != Failures::default() {
            self.remarks.failures.insert(partition, failures);
        }
    }

    fn of(&mut self, partition: Partition) -> &mut Promises {
        &mut self.partitions[usize::from(partition.0)]
    }
}

impl Promises {
    /// No promises, with a sum that follows each commit. `Default` has no sum, because a literal can bring its own records.
    fn empty() -> Self {
        Self {
            sum: CommittedSum::empty(),
            ..Self::default()
        }
    }

    /// Records a successful produce response.
    fn acknowledged(&mut self, acks: Acks, base: Offset, records: &[RecordId]) {
        for (at, record) in records.iter().enumerate() {
            if !self.buried.contains(record) {
                self.answered(acks, base.plus(at), *record);
            }
        }
    }

    /// Whether a log has every committed record, and so every record that clients have seen. If false, the caller has
    /// to check each record.
    pub fn are_all_in(&self, log: &Log) -> bool {
        let known = self.sum.0;
        // The tasks of tiered storage can raise the log start offset without a reason.
        let hides_records = log.local_segments().is_some() && log.start() > self.purged;
        known.is_plain && !hides_records && log.sum(known.start, known.end) == Some(known.sum)
    }

    /// Marks the sum as unusable if a client saw another record than the committed one.
    fn compare(&mut self, offset: Offset, record: RecordId) {
        let agrees = self.committed_at(offset).is_some_and(|stored| stored.record == record);
        self.sum.0.is_plain &= agrees;
    }

    /// The committed record at this offset.
    pub fn committed_at(&self, offset: Offset) -> Option<&Stored> {
        self.committed.get(&offset).map(|known| &known.stored)
    }

    /// Ends all promises, because the topic is deleted.
    fn bury(&mut self) {
        let mut buried = core::mem::take(&mut self.buried);
        buried.extend(self.committed.values().map(|known| known.stored.record));
        *self = Self {
            topic: TopicId(self.topic.0 + 1),
            buried,
            ..Self::empty()
        };
    }

    /// Ends the promises about deleted records. Committed records stay, because they show how far the log has reached.
    fn purge(&mut self, below: Offset) {
        self.purged = self.purged.max(below);
        self.acked.retain(|offset, _| *offset >= below);
        self.acked_alone.retain(|offset, _| *offset >= below);
    }

    /// Drops all entries about deleted records below an offset.
    fn forget(&mut self, offset: Offset) {
        let below = offset.min(self.purged);
        let kept = self.committed.split_off(&below);
        for Commitment { stored, .. } in core::mem::replace(&mut self.committed, kept).values() {
            self.sum.0.forget(stored.offset, stored.record, stored.epoch);
        }
        self.read = self.read.split_off(&below);
        self.gave_way = self.gave_way.split_off(&below);
        self.lost_early.retain(|(offset, ..)| *offset >= below);
    }

    /// Records the first commit of a record, in place of any other one at its offset.
    pub(super) fn insert_commitment(&mut self, stored: Stored, copies: Copies) {
        self.committed.insert(stored.offset, Commitment { stored, copies });
        self.sum.0.commit(stored.offset, stored.record, stored.epoch);
    }

    /// Records the acknowledgement of one record.
    fn answered(&mut self, acks: Acks, offset: Offset, record: RecordId) {
        if offset < self.purged {
            return;
        }
        match acks {
            Acks::All => self.acknowledge(offset, record),
            Acks::Leader => {
                self.acked_alone.insert(offset, record);
            }
            Acks::None => {}
        }
    }

    /// The acknowledgement promises as many copies as the commit. Losses since the commit count, too.
    fn acknowledge(&mut self, offset: Offset, record: RecordId) {
        let known = self
            .committed
            .get(&offset)
            .filter(|known| known.stored.record == record);
        let copies = known.map_or_else(|| Copies::new(1), |known| known.copies.clone());
        self.compare(offset, record);
        self.acked.insert(offset, Promise { record, copies });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::Features;
    use crate::terms::ClientId;

    const P: Partition = Partition(0);
    const M1: Stored = stored(0, 1);
    const M2: Stored = stored(0, 2);

    const fn stored(offset: u32, record: u32) -> Stored {
        Stored {
            offset: Offset(offset),
            record: RecordId(record),
            epoch: LeaderEpoch(0),
        }
    }

    fn ledger() -> Ledger {
        Ledger::new(&Config::small(Features::KRAFT_4_3, 3, 1))
    }

    fn broker(id: u32) -> Node {
        Node::Broker(BrokerId(id))
    }

    fn committed(stored: Stored, quorum: &[u32], min_isr: u8) -> Fact {
        Fact::Committed {
            partition: P,
            topic: TopicId(0),
            epoch: stored.epoch,
            isr: quorum.len() as u8,
            min_isr,
            quorum: quorum.iter().map(|id| BrokerId(*id)).collect(),
            high_watermark: stored.offset.plus(1),
            records: [stored].into_iter().collect(),
        }
    }

    fn acked(stored: Stored) -> Fact {
        Fact::Acked {
            partition: P,
            acks: Acks::All,
            base: stored.offset,
            records: [stored.record].into_iter().collect(),
        }
    }

    fn lost(records: &[Stored]) -> Fact {
        Fact::Lost {
            partition: P,
            from: Offset::ZERO,
            records: records.iter().copied().collect(),
        }
    }

    fn told(facts: &[(Node, Fact)]) -> Ledger {
        let mut ledger = ledger();
        let electable = (1..=3).map(BrokerId).collect();
        ledger.record(
            Node::Controller,
            &Fact::Assigned {
                partition: P,
                electable,
            },
        );
        facts.iter().for_each(|(node, fact)| ledger.record(*node, fact));
        ledger
    }

    #[test]
    fn a_commit_promises_no_more_copies_than_replicas_were_counted() {
        let ledger = told(&[(broker(1), committed(M1, &[1], 2)), (broker(1), lost(&[M1]))]);
        assert!(ledger.loss_is_declared(P, Offset::ZERO));
    }

    #[test]
    fn a_commit_and_its_answer_promise_the_copies_that_were_in_force() {
        let client = Node::Client(ClientId(0));
        // The initial value is 2. Here an operator has set it to 3 or 1.
        for (min_isr, declared) in [(3, false), (1, true)] {
            let mut ledger = told(&[(broker(1), committed(M1, &[1, 2, 3], min_isr)), (client, acked(M1))]);
            ledger.record(broker(1), &lost(&[M1]));
            assert_eq!(ledger.loss_is_declared(P, Offset::ZERO), declared);
            assert_eq!(!ledger.promises(P).acked[&Offset::ZERO].holds(), declared);
        }
    }

    #[test]
    fn a_disk_that_never_had_the_record_has_not_lost_it() {
        let facts = [
            (broker(1), committed(M1, &[1, 2], 2)),
            (broker(1), lost(&[M1])),
            (broker(3), lost(&[])),
            (broker(2), lost(&[M2])),
        ];
        let ledger = told(&facts);
        assert!(!ledger.loss_is_declared(P, Offset::ZERO));
        assert!(ledger.is_lossy(BrokerId(3)), "nobody knows what it had");
    }

    #[test]
    fn a_copy_that_was_lost_before_the_commit_is_no_copy() {
        let facts = [(broker(2), lost(&[M1])), (broker(1), committed(M1, &[1, 2], 2))];
        let mut ledger = told(&facts);
        assert!(!ledger.loss_is_declared(P, Offset::ZERO));
        ledger.record(broker(1), &lost(&[M1]));
        assert!(ledger.loss_is_declared(P, Offset::ZERO));
    }

    #[test]
    fn an_older_epoch_that_is_led_late_hides_no_newer_one() {
        let led = |epoch| Fact::Led {
            partition: P,
            topic: TopicId(0),
            epoch: LeaderEpoch(epoch),
        };
        let ledger = told(&[(broker(2), led(2)), (broker(1), led(1))]);
        assert_eq!(ledger.promises(P).led, Some((LeaderEpoch(2), BrokerId(2))));
    }

    #[test]
    fn a_record_whose_loss_is_declared_gives_way_to_the_next_and_no_other_does() {
        let commits = |stored| (broker(1), committed(stored, &[1, 2], 2));
        let mut ledger = told(&[commits(M1), commits(M2)]);
        assert_eq!(ledger.promises(P).committed_at(Offset::ZERO), Some(&M1));
        ledger.record(broker(1), &lost(&[M1]));
        ledger.record(broker(2), &lost(&[M1]));
        let (node, again) = commits(M2);
        ledger.record(node, &again);
        let promises = ledger.promises(P);
        assert_eq!(promises.committed_at(Offset::ZERO), Some(&M2));
        assert!(!promises.committed[&Offset::ZERO].copies.are_lost());
        assert!(
            ledger.loss_is_declared(P, Offset::ZERO),
            "a third broker may still have m1"
        );
    }
}
