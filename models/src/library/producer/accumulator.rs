//! Collects records in batches, and takes the batches of the next request from their queues. Kafka: `RecordAccumulator`.

use alloc::collections::VecDeque;
use alloc::vec::Vec;

use sim_core::Span;

use super::turn::Turn;
use crate::config::sender::Library;
use crate::message::producing::{Record, Then};
use crate::state::sender::Batch;
use crate::terms::ids::{BrokerId, Partition, RecordId};
use crate::terms::{BatchTimer, Timer};

/// `DefaultRecordBatch.RECORD_BATCH_OVERHEAD`
const HEADER_BYTES: u32 = 61;

impl Turn<'_, '_> {
    /// Appends a record to the last batch of a partition, or to a new one. Returns the bytes that the queue has gained.
    pub(super) fn append(&mut self, partition: Partition, record: Record) -> u32 {
        let has_room = self.has_room(partition, record);
        let queue = self.own.queues.entry(partition).or_default();
        match queue.back_mut() {
            Some(last) if has_room => {
                let bytes = bytes_in(last, record);
                last.records.push(record.id);
                last.bytes += bytes;
                return bytes;
            }
            Some(last) => {
                last.closed = true;
                if let Some(linger) = last.pause.take_if(|pause| *pause == BatchTimer::Linger) {
                    self.timers.cancel(Timer::Batch(linger, last.first()));
                }
            }
            None => {}
        }
        let bytes = HEADER_BYTES.saturating_add(record.bytes);
        let is_full = bytes >= self.settings.batch_bytes || self.settings.batch_records == 1;
        let lingers = self.settings.linger > Span::ZERO && self.own.then == Then::Wait && !is_full;
        let pause = lingers.then_some(BatchTimer::Linger);
        queue.push_back(Batch {
            partition,
            records: [record.id].into_iter().collect(),
            bytes,
            closed: false,
            pause,
            attempts: 0,
            error: None,
            stamp: None,
            renumbered: false,
            tracked: false,
            expired: false,
        });
        for timer in pause.into_iter().chain([BatchTimer::Delivery]) {
            self.arm(Timer::Batch(timer, record.id));
        }
        bytes
    }

    /// Returns true if the last batch of a partition takes this record. Kafka: `MemoryRecordsBuilder.hasRoomFor`.
    pub(super) fn has_room(&self, partition: Partition, record: Record) -> bool {
        let fits = |last: &Batch| last.bytes.saturating_add(bytes_in(last, record)) <= self.settings.batch_bytes;
        let last = self.own.queues.get(&partition).and_then(VecDeque::back);
        last.is_some_and(|last| !self.is_full(last) && fits(last))
    }

    pub(super) fn is_full(&self, batch: &Batch) -> bool {
        let settings = self.settings;
        batch.closed || batch.bytes >= settings.batch_bytes || batch.records.len() as u32 >= settings.batch_records
    }

    /// Ends the linger or the backoff of a batch.
    pub(super) fn end_pause(&mut self, first: RecordId) {
        let mut queued = self.own.queues.values_mut().flatten();
        if let Some(batch) = queued.find(|batch| batch.first() == first) {
            batch.pause = None;
        }
    }

    /// Returns the batches of the next request to a broker, if one of them is ready. Those that linger go along.
    ///
    /// Kafka: `ready`, `drainBatchesForOneNode`.
    pub(super) fn drain(&mut self, broker: BrokerId) -> Vec<Batch> {
        let is_led = |batch: &&Batch| self.own.metadata.leaders.get(&batch.partition) == Some(&broker);
        let heads = self.own.queues.values().filter_map(VecDeque::front).filter(is_led);
        let mut heads: Vec<&Batch> = heads.filter(|batch| self.may_send(batch)).collect();
        let is_ready = |batch: &&Batch| batch.pause.is_none() || self.is_full(batch) || self.own.then != Then::Wait;
        let Some(oldest) = heads.iter().copied().filter(is_ready).map(Batch::first).min() else {
            return Vec::new();
        };
        let mut room = match self.settings.library {
            Library::Java => self.settings.request_bytes,
            Library::Librdkafka => 0,
        };
        // Differs from Kafka: if the batches of a `KafkaProducer` do not fit into one request, the oldest has
        // precedence. In the Java client, the partitions take turns.
        heads.sort_by_key(|batch| batch.first() != oldest);
        heads.retain(|batch| {
            let fits = batch.first() == oldest || batch.bytes <= room;
            room = room.saturating_sub(batch.bytes);
            fits
        });
        let mut partitions: Vec<Partition> = heads.iter().map(|batch| batch.partition).collect();
        partitions.sort_unstable();
        partitions.into_iter().map(|partition| self.take(partition)).collect()
    }

    /// Returns false during a backoff. With one request in flight, a partition also waits for the response of its former leader.
    fn may_send(&self, batch: &Batch) -> bool {
        let is_in_flight = || self.own.in_flight().any(|other| other.partition == batch.partition);
        let is_muted = self.settings.in_flight == 1 && is_in_flight();
        !matches!(batch.pause, Some(BatchTimer::Backoff(_))) && !is_muted && self.is_in_sequence(batch)
    }

    fn take(&mut self, partition: Partition) -> Batch {
        let mut batch = self.dequeue(partition, 0);
        self.number(&mut batch);
        (batch.closed, batch.renumbered) = (true, false);
        batch
    }

    /// Removes the batch at a place of a queue, and cancels its pause.
    pub(super) fn dequeue(&mut self, partition: Partition, at: usize) -> Batch {
        let queue = self.own.queues.get_mut(&partition);
        let mut batch = queue
            .and_then(|queue| queue.remove(at))
            .expect("the caller has found it");
        if self.own.queues[&partition].is_empty() {
            self.own.queues.remove(&partition);
        }
        if let Some(pause) = batch.pause.take() {
            self.timers.cancel(Timer::Batch(pause, batch.first()));
        }
        batch
    }

    /// Returns a batch to its queue. Without idempotence, the Java client puts it before all others, also before earlier batches
    /// that have failed with it. Kafka: `reenqueue`; librdkafka: `rd_kafka_retry_msgq`.
    pub(super) fn enqueue_again(&mut self, batch: Batch) {
        let keeps_order = self.own.producer.is_some() || self.settings.library == Library::Librdkafka;
        let queue = self.own.queues.entry(batch.partition).or_default();
        let earlier = queue
            .iter()
            .take_while(|other| keeps_order && other.first() < batch.first());
        queue.insert(earlier.count(), batch);
    }
}

/// Returns the bytes of a record behind those of a batch. Its offset in the batch has a variable length.
fn bytes_in(batch: &Batch, record: Record) -> u32 {
    let place = batch.records.len();
    record.bytes + u32::from(place >= 1 << 6) + u32::from(place >= 1 << 13)
}
