//! Selects the partition of each record. Kafka: `BuiltInPartitioner`, `StickyPartitionCache`; librdkafka: `rd_kafka_msg_partitioner`.

use alloc::collections::VecDeque;
use alloc::vec::Vec;
use core::{iter, mem};

use sim_core::Span;

use super::turn::Turn;
use crate::config::sender::Stickiness;
use crate::fact::Fact;
use crate::message::producing::{Record, Target};
use crate::terms::ids::Partition;
use crate::terms::{BatchTimer, Timer};

/// The label of the draw of a partition. Its first alternative is the partition after the last one.
pub const DRAW: &str = "partition of records without a key";

impl Turn<'_, '_> {
    /// Appends the records in their order, up to the first one that needs the missing partitions of the topic.
    pub(super) fn place_records(&mut self) {
        let lacks_partitions = self.own.metadata.partitions.is_empty();
        let waits = |record: &Record| lacks_partitions && !matches!(record.target, Target::Partition(_));
        let mut records = mem::take(&mut self.own.unplaced);
        self.own.unplaced = records.split_off(records.iter().position(waits).unwrap_or(records.len()));
        for record in records {
            self.timers.cancel(Timer::Batch(BatchTimer::Blocked, record.id));
            let partitions = &self.own.metadata.partitions;
            match record.target {
                Target::Partition(partition) => _ = self.append(partition, record),
                Target::Hash(hash) => _ = self.append(partitions[hash as usize % partitions.len()], record),
                Target::Any => self.append_without_key(record),
            }
        }
        let blocked = self.own.unplaced.first();
        let timer = blocked.map(|record| Timer::Batch(BatchTimer::Blocked, record.id));
        if let Some(timer) = timer.filter(|timer| !self.timers.is_armed(*timer)) {
            self.arm(timer);
        }
    }

    /// Fails the records that wait for metadata.
    ///
    /// Differs from Kafka: all records of a `KafkaProducer` that wait for metadata fail together. In the Java client,
    /// each call of `send` blocks for `max.block.ms`.
    pub(super) fn on_blocked(&mut self) {
        let mut ids = mem::take(&mut self.own.unplaced).into_iter().map(|record| record.id);
        if let Some(first) = ids.next() {
            self.cx.announce(Fact::GaveUp {
                first,
                rest: ids.collect(),
                code: None,
                last: None,
            });
        }
    }

    fn append_without_key(&mut self, record: Record) {
        let kept = self
            .own
            .sticky
            .partition
            .filter(|partition| self.stays(*partition, record));
        let partition = kept.unwrap_or_else(|| self.draw(record));
        let bytes = self.append(partition, record);
        if self.settings.stickiness == Stickiness::Bytes {
            self.own.sticky.bytes = self.own.sticky.bytes.saturating_add(bytes);
            // A later record may find the batch in flight, so its state now decides.
            if !self.has_bytes_left(partition) {
                self.own.sticky.partition = None;
            }
        }
    }

    /// Returns true if this record goes to the partition of the last one.
    fn stays(&self, partition: Partition, record: Record) -> bool {
        match self.settings.stickiness {
            Stickiness::RoundRobin | Stickiness::None => false,
            Stickiness::Batch => self.has_room(partition, record),
            Stickiness::Bytes => {
                let is_spent = self.own.sticky.bytes >= self.settings.batch_bytes;
                self.has_bytes_left(partition) && (!is_spent || self.has_room(partition, record))
            }
            Stickiness::Time(span) => span > Span::ZERO && self.own.metadata.leaders.contains_key(&partition),
        }
    }

    /// Returns true below `batch.size` bytes, and below twice as many while a batch is open. Kafka: `updatePartitionInfo`.
    fn has_bytes_left(&self, partition: Partition) -> bool {
        let (bytes, size) = (self.own.sticky.bytes, self.settings.batch_bytes);
        let last = self.own.queues.get(&partition).and_then(VecDeque::back);
        bytes < size || bytes / 2 < size && last.is_some_and(|batch| !self.is_full(batch))
    }

    /// Selects the next partition among those with a leader, or among all if none has one.
    ///
    /// Differs from Kafka: the sticky partitioner (KIP-794) chooses its next partition only when the next record
    /// arrives. It weighs partitions by the length of their queues from its first choice on.
    fn draw(&mut self, record: Record) -> Partition {
        let (metadata, sticky) = (&self.own.metadata, &self.own.sticky);
        let mut candidates = metadata.partitions.clone();
        candidates.rotate_left(sticky.next as usize % metadata.partitions.len());
        if candidates
            .iter()
            .any(|partition| metadata.leaders.contains_key(partition))
        {
            candidates.retain(|partition| metadata.leaders.contains_key(partition));
        }
        match self.settings.stickiness {
            Stickiness::None if sticky.partition.is_none() => {}
            Stickiness::RoundRobin | Stickiness::None => candidates.truncate(1),
            Stickiness::Batch if candidates.len() > 1 => candidates.retain(|other| Some(*other) != sticky.partition),
            Stickiness::Batch | Stickiness::Time(_) => {}
            Stickiness::Bytes => candidates = self.weighted(&candidates),
        }
        let partition = candidates[self.cx.choose(DRAW, candidates.len() as u32) as usize];
        let next = self.cx.config().placed(partition).number + 1;
        let sticky = &mut self.own.sticky;
        (sticky.partition, sticky.bytes, sticky.next) = (Some(partition), 0, next);
        if matches!(self.settings.stickiness, Stickiness::Time(span) if span > Span::ZERO) {
            self.timers
                .cancel_where(|timer| matches!(timer, Timer::Batch(BatchTimer::Sticky, _)));
            self.arm(Timer::Batch(BatchTimer::Sticky, record.id));
        }
        partition
    }

    /// Repeats a partition for each batch that its queue has less than the longest one. Kafka: `updatePartitionLoadStats`.
    fn weighted(&self, partitions: &[Partition]) -> Vec<Partition> {
        let queued = |partition: &Partition| self.own.queues.get(partition).map_or(0, VecDeque::len);
        let longest = partitions.iter().map(queued).max().unwrap_or(0);
        let copies = |partition: &Partition| iter::repeat_n(*partition, longest + 1 - queued(partition));
        partitions.iter().flat_map(copies).collect()
    }
}
