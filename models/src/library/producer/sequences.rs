//! The sequence numbers and the epoch of an idempotent producer (KIP-98, KIP-360). Kafka: `TransactionManager`.

use alloc::vec::Vec;
use core::mem;

use super::turn::Turn;
use crate::coordinator::txn::Producer;
use crate::state::sender::{Batch, Sender, Sequences};
use crate::terms::ids::Partition;
use crate::terms::{Code, Stamp};

/// The distance between the producer ids of one client. The first ids of all clients are below it.
const PRODUCER_ID_STRIDE: i64 = 1 << 24;

impl Sender {
    /// Returns the stamps of the numbered batches of a partition without a result. Kafka: `inflightBatchesBySequence`.
    fn tracked(&self, partition: Partition) -> impl Iterator<Item = Stamp> + '_ {
        let queued = self.queues.get(&partition).into_iter().flatten();
        let all = self.in_flight().chain(queued.take_while(|batch| batch.stamp.is_some()));
        all.filter(move |batch| batch.partition == partition && batch.tracked)
            .filter_map(|batch| batch.stamp)
    }

    fn tracked_mut(&mut self, partition: Partition) -> impl Iterator<Item = &mut Batch> {
        let in_flight = self.requests.values_mut().flatten().flatten();
        let all = in_flight.chain(self.queues.get_mut(&partition).into_iter().flatten());
        all.filter(move |batch| batch.partition == partition && batch.tracked)
    }

    fn has_tracked(&self, partition: Partition) -> bool {
        self.tracked(partition).next().is_some()
    }

    fn sequences_of(&self, partition: Partition) -> Sequences {
        self.sequences.get(&partition).copied().unwrap_or_default()
    }

    /// Returns the next id of a producer that has used all its epochs. Kafka: `TransactionManager.resetIdempotentProducerId`.
    ///
    /// Differs from Kafka: an idempotent `KafkaProducer` that has used all its epochs gets its next producer id at once. The
    /// Java client asks a broker, which only delays the next batch.
    fn take_new_id(&mut self, exhausted: Producer) -> Producer {
        let mut sequences = mem::take(&mut self.sequences);
        sequences.retain(|partition, _| self.has_tracked(*partition));
        self.sequences = sequences;
        Producer {
            id: exhausted.id + PRODUCER_ID_STRIDE,
            epoch: 0,
        }
    }

    /// Numbers the batches of a partition from 0 on. Kafka: `TxnPartitionEntry.startSequencesAtBeginning`.
    fn renumber(&mut self, partition: Partition, producer: Producer) {
        let mut batches: Vec<&mut Batch> = self.tracked_mut(partition).collect();
        batches.sort_by_key(|batch| batch.stamp);
        let mut sequences = Sequences {
            epoch: producer.epoch,
            ..Sequences::default()
        };
        for batch in batches {
            give_number(batch, producer, &mut sequences);
            batch.renumbered = true;
        }
        self.sequences.insert(partition, sequences);
    }
}

impl Turn<'_, '_> {
    /// Returns true if the first batch of a queue may be sent. A retry waits for the results of all earlier batches. A new batch waits
    /// for those of an earlier epoch, and for those behind an expired one. Kafka: `shouldStopDrainBatchesForPartition`.
    pub(super) fn is_in_sequence(&self, batch: &Batch) -> bool {
        let (partition, sequences) = (batch.partition, self.own.sequences_of(batch.partition));
        match (self.own.producer, batch.stamp) {
            (None, _) => true,
            (Some(_), Some(own)) => self
                .own
                .tracked(partition)
                .min()
                .is_none_or(|first| first.sequence == own.sequence),
            (Some(producer), None) => {
                sequences.unresolved.is_none()
                    && (sequences.epoch == producer.epoch || !self.own.has_tracked(partition))
            }
        }
    }

    /// Gives a batch the next numbers of its partition, unless it has some.
    pub(super) fn number(&mut self, batch: &mut Batch) {
        let Some(producer) = self.own.producer.filter(|_| batch.stamp.is_none()) else {
            return;
        };
        if self.own.sequences_of(batch.partition).epoch != producer.epoch {
            self.own.renumber(batch.partition, producer);
        }
        give_number(batch, producer, self.own.sequences.entry(batch.partition).or_default());
    }

    /// Frees the numbers of a batch that no broker has received. If a later batch has the next ones, it keeps them as a retry does.
    pub(super) fn take_number_back(&mut self, batch: &mut Batch) {
        let Some(stamp) = batch.stamp.filter(|_| batch.attempts == 0) else {
            return;
        };
        match self.own.sequences.get_mut(&batch.partition) {
            Some(own) if (own.epoch, own.next) == (stamp.producer.epoch, end(batch, stamp)) => {
                (own.next, batch.stamp, batch.tracked) = (stamp.sequence, None, false);
            }
            Some(_) | None => batch.attempts = 1,
        }
    }

    /// Kafka: `handleCompletedBatch`.
    pub(super) fn note_acknowledged(&mut self, batch: &Batch) {
        if let (Some(stamp), Some(own)) = (batch.stamp, self.own.sequences.get_mut(&batch.partition)) {
            own.acked = own.acked.max(end(batch, stamp));
        }
    }

    /// Handles the end of the request of an expired batch. Before KAFKA-13794, it removes the batch of a later epoch that has its
    /// sequence number from the tracked ones.
    pub(super) fn note_late(&mut self, late: &Batch) {
        let sequence = |batch: &Batch| batch.stamp.map(|stamp| stamp.sequence);
        if !self.config.rules.inflight_by_epoch.is_on() {
            let mistaken = self.own.tracked_mut(late.partition);
            mistaken.for_each(|batch| batch.tracked = batch.is_overdue() || sequence(batch) != sequence(late));
        }
    }

    /// Returns true if the retry of a batch throws an exception, because its partition has no tracked batch. Kafka:
    /// `RecordAccumulator.insertInSequenceOrder`.
    pub(super) fn is_stranded(&self, batch: &Batch) -> bool {
        batch.stamp.is_some() && !batch.tracked && !self.own.has_tracked(batch.partition)
    }

    /// Returns true if a batch is sent again after this error. A gap that no earlier batch explains requires the next epoch.
    ///
    /// Kafka: `canRetry`.
    pub(super) fn can_retry(&mut self, batch: &Batch, code: Code) -> bool {
        let own = self.own.sequences_of(batch.partition);
        let needs_epoch = match (code, batch.stamp) {
            (Code::UnknownProducerId, Some(_)) => !batch.renumbered,
            (Code::OutOfOrderSequence, Some(stamp)) => match own.unresolved {
                Some(next) => stamp.sequence == next,
                None => !batch.renumbered && stamp.sequence == own.acked,
            },
            _ => return code.is_retriable(),
        };
        self.to_renumber.extend(needs_epoch.then_some(batch.partition));
        true
    }

    /// Kafka: `handleFailedBatch`.
    pub(super) fn note_failed(&mut self, batch: &Batch, code: Code, has_retries: bool) {
        match code {
            _ if batch.stamp.is_none() => {}
            Code::UnknownProducerId => _ = self.own.sequences.remove(&batch.partition),
            _ if code == Code::OutOfOrderSequence || has_retries => _ = self.to_renumber.insert(batch.partition),
            _ => {}
        }
    }

    /// Kafka: `markSequenceUnresolved`.
    pub(super) fn note_expired(&mut self, batch: &Batch) {
        if let Some(stamp) = batch.stamp.filter(|_| batch.attempts > 0) {
            let own = self.own.sequences.entry(batch.partition).or_default();
            own.unresolved = own.unresolved.max(Some(end(batch, stamp)));
        }
    }

    /// Raises the epoch if an error requires it, or if no later batch has shown that the log has an expired one.
    ///
    /// Kafka: `maybeResolveSequences`, `bumpIdempotentProducerEpoch`.
    pub(super) fn resolve_sequences(&mut self) {
        let unresolved = self.own.sequences.iter().filter(|(_, own)| own.unresolved.is_some());
        let drained = unresolved.map(|(partition, _)| *partition);
        let drained: Vec<Partition> = drained.filter(|own| !self.own.has_tracked(*own)).collect();
        for partition in drained {
            let own = self.own.sequences.entry(partition).or_default();
            own.unresolved = None;
            self.to_renumber.extend((own.acked != own.next).then_some(partition));
        }
        let Some(producer) = self.own.producer.filter(|_| !self.to_renumber.is_empty()) else {
            return;
        };

        let next = match producer.epoch.checked_add(1) {
            Some(epoch) => Producer { epoch, ..producer },
            None => self.own.take_new_id(producer),
        };
        self.own.producer = Some(next);
        for partition in mem::take(&mut self.to_renumber) {
            self.own.renumber(partition, next);
        }
    }
}

fn give_number(batch: &mut Batch, producer: Producer, sequences: &mut Sequences) {
    let stamp = Stamp {
        producer,
        sequence: sequences.next,
        transactional: false,
    };
    (batch.stamp, batch.tracked, sequences.next) = (Some(stamp), true, end(batch, stamp));
}

/// Returns the sequence number after the last record of a batch.
fn end(batch: &Batch, stamp: Stamp) -> i32 {
    stamp.sequence + batch.records.len() as i32
}

#[cfg(test)]
mod tests {
    use super::{Partition, Producer, Sender, Sequences};
    use crate::terms::ids::TopicIndex;

    #[test]
    fn a_new_producer_id_starts_its_sequences_again() {
        let mut sender = Sender::new(TopicIndex(0), 0, Some(7));
        let idle = Sequences {
            next: 5,
            ..Sequences::default()
        };
        sender.sequences.insert(Partition(0), idle);

        let next = sender.take_new_id(Producer { id: 7, epoch: i16::MAX });
        assert!(next.id > 7 && next.epoch == 0);
        assert_eq!(sender.sequences_of(Partition(0)).next, 0);
    }
}
