//! Fails the batches that have reached `delivery.timeout.ms`. Kafka: `Sender.sendProducerData`.
//!
//! Differs from Kafka: a `KafkaProducer` misses the delivery timeout of a batch only if it is idempotent, and that batch is in
//! flight behind a younger one. The Java client also misses it without idempotence, and until its next poll, for example during
//! a pause of its process. This hides the runs of `kafka-14397` that need no retry.

use super::turn::Turn;
use crate::config::sender::Library;
use crate::rules::coordination::MissedDeadline;
use crate::state::sender::Batch;
use crate::terms::ids::RecordId;

impl Turn<'_, '_> {
    /// Fails a batch, unless the producer overlooks it. It then stays in flight without a timer.
    pub(super) fn on_delivery_timeout(&mut self, first: RecordId) {
        let is_it = |batch: &Batch| batch.first() == first;
        if !self
            .own
            .in_flight()
            .any(|batch| is_it(batch) && self.is_overlooked(batch))
        {
            return self.expire(first);
        }
        let in_flight = self.own.requests.values_mut().flatten().flatten();
        in_flight
            .filter(|batch| is_it(batch))
            .for_each(|batch| batch.expired = true);
    }

    /// Fails the overdue batches that the producer no longer overlooks.
    pub(super) fn expire_overdue(&mut self) {
        while let Some(first) = self.next_noticed() {
            self.expire(first);
        }
    }

    fn next_noticed(&self) -> Option<RecordId> {
        // After a refused connection, an overdue batch is the first of its queue.
        let mut queued = self.own.queues.values().filter_map(|queue| queue.front());
        let is_noticed = |batch: &&Batch| batch.is_overdue() && !self.is_overlooked(batch);
        let in_flight = self.own.in_flight().find(is_noticed);
        in_flight
            .or_else(|| queued.find(|batch| batch.is_overdue()))
            .map(Batch::first)
    }

    /// Returns true if a batch in flight is a retry that was sent after a younger batch of its partition.
    ///
    /// Kafka: `Sender.getExpiredInflightBatches` reads them in the order of sending, and stops at the first one that has time left.
    fn is_overlooked(&self, batch: &Batch) -> bool {
        let can_miss =
            self.settings.library == Library::Java && self.config.rules.missed_deadline != MissedDeadline::Never;
        if !can_miss || !batch.tracked || batch.attempts == 0 {
            return false;
        }
        // The requests to former leaders were sent before those to the current one.
        let leader = self.own.metadata.leaders.get(&batch.partition);
        let connections = self.own.requests.iter();
        let former = connections
            .filter(|(broker, _)| Some(*broker) != leader)
            .map(|(_, sent)| sent);
        let current = leader.and_then(|leader| self.own.requests.get(leader));
        let sent = former.chain(current).flatten().flatten();
        let mut before = sent.take_while(|other| other.first() != batch.first());
        before.any(|other| other.partition == batch.partition && other.first() > batch.first() && !other.expired)
    }

    /// Fails a batch wherever it is. A batch in flight keeps its place until its request ends.
    fn expire(&mut self, first: RecordId) {
        let is_it = |batch: &Batch| batch.first() == first;
        let mut queues = self.own.queues.iter();
        let queued = queues.find_map(|(partition, queue)| Some((*partition, queue.iter().position(is_it)?)));
        let mut in_flight = self.own.requests.values_mut().flatten().flatten();
        let batch = match (queued, in_flight.find(|batch| is_it(batch))) {
            (Some((partition, at)), _) => self.dequeue(partition, at),
            (None, Some(batch)) => {
                (batch.expired, batch.tracked) = (true, false);
                batch.clone()
            }
            (None, None) => {
                let at = self.own.stranded.iter().position(is_it);
                self.own
                    .stranded
                    .remove(at.expect("a batch with a timer has no result"))
            }
        };
        self.note_expired(&batch);
        self.give_up(&batch, None);
    }
}
