//! Sends produce requests, and handles their responses, their timeouts and the end of connections. Kafka: `Sender`, `NetworkClient`.

use alloc::boxed::Box;
use alloc::collections::{BTreeSet, VecDeque};
use alloc::vec::Vec;

use sim_core::{Op, Since};

use super::turn::Turn;
use crate::fact::Fact;
use crate::message::Msg;
use crate::message::producing::{PartitionBatch, Request};
use crate::rules::coordination::MissedDeadline;
use crate::state::sender::Batch;
use crate::state::slots::Slot;
use crate::terms::ids::{BrokerId, Node, Offset, RecordId};
use crate::terms::{Acks, BatchTimer, Code, Lane, Mark, PartitionResult, Timer};

/// The backoff has reached any maximum after so many attempts.
const DOUBLINGS_MAX: u8 = 16;

impl Turn<'_, '_> {
    /// Sends requests to each leader while a batch is ready and the connection has room.
    pub(super) fn send_requests(&mut self) {
        let leaders = self
            .own
            .queues
            .keys()
            .filter_map(|own| self.own.metadata.leaders.get(own));
        for broker in leaders.copied().collect::<BTreeSet<BrokerId>>() {
            while (self.own.requests.get(&broker).map_or(0, VecDeque::len) as u32) < self.settings.in_flight {
                let batches = self.drain(broker);
                if batches.is_empty() {
                    break;
                }
                self.send(broker, batches);
            }
        }
    }

    fn send(&mut self, broker: BrokerId, batches: Vec<Batch>) {
        let part = |batch: &Batch| PartitionBatch {
            partition: batch.partition,
            records: batch.records.clone(),
            stamp: batch.stamp,
        };
        let request = Request::Produce(self.settings.acks, batches.iter().map(part).collect());
        self.cx.send(Node::Broker(broker), Msg::Request(Box::new(request)));
        if self.settings.acks == Acks::None {
            return batches.iter().for_each(|batch| self.give_up(batch, None));
        }
        self.arm(Timer::Batch(BatchTimer::Request, batches[0].first()));
        self.own.requests.entry(broker).or_default().push_back(batches);
    }

    /// Removes the oldest request to a broker.
    fn end_request(&mut self, broker: BrokerId) -> Option<Vec<Batch>> {
        let batches = self.own.requests.get_mut(&broker)?.pop_front()?;
        self.own.requests.retain(|_, sent| !sent.is_empty());
        self.timers
            .cancel(Timer::Batch(BatchTimer::Request, batches[0].first()));
        Some(batches)
    }

    /// Handles the response to the oldest request of a connection. Kafka: `Sender.completeBatch`.
    pub(super) fn on_produce_response(&mut self, from: BrokerId, results: &[PartitionResult]) {
        let batches = self
            .end_request(from)
            .expect("a closed connection delivers no response");
        self.note_connected(from);
        for (batch, own) in batches.into_iter().zip(results) {
            assert_eq!(
                batch.first(),
                own.first,
                "a broker responds in the order of the requests"
            );
            match own.result {
                Ok(base) => self.on_acknowledged(batch, base),
                Err(code) => {
                    let has_new_leader = self.on_error(own, code);
                    self.on_failed(batch, code, has_new_leader);
                }
            }
        }
    }

    fn on_acknowledged(&mut self, batch: Batch, base: Offset) {
        self.note_acknowledged(&batch);
        if batch.has_result() {
            return self.note_late(&batch);
        }
        self.timers.cancel(Timer::Batch(BatchTimer::Delivery, batch.first()));
        self.cx.announce(Fact::Acked {
            partition: batch.partition,
            acks: self.settings.acks,
            base,
            records: batch.records,
        });
    }

    /// Retries or fails a batch. With a new leader it needs no backoff (KIP-951). Kafka: `Sender.canRetry`.
    fn on_failed(&mut self, mut batch: Batch, code: Code, has_new_leader: bool) {
        if batch.has_result() {
            return self.note_late(&batch);
        }
        if batch.is_overdue() && self.config.rules.missed_deadline != MissedDeadline::Renumbers {
            self.note_expired(&batch);
            return self.give_up(&batch, Some(code));
        }
        let is_limited = self.settings.retries < u8::MAX;
        let has_retries = !is_limited || batch.attempts < self.settings.retries;
        // Kafka takes an overdue batch for a refused one, although the log may have it and the batches behind it (KAFKA-14397).
        if batch.is_overdue() || !has_retries || !self.can_retry(&batch, code) {
            self.note_failed(&batch, code, has_retries);
            return self.give_up(&batch, Some(code));
        }
        if self.is_stranded(&batch) {
            return self.own.stranded.push(batch);
        }
        let doubled = if self.has_clock() { batch.attempts } else { 0 };
        batch.pause = (!has_new_leader).then_some(BatchTimer::Backoff(doubled.min(DOUBLINGS_MAX)));
        batch.attempts = if is_limited { batch.attempts } else { doubled }.saturating_add(1);
        batch.error = self.has_clock().then_some(code);
        if let Some(pause) = batch.pause {
            let (shortest, longest) = self.settings.retry_backoff().with_jitter(doubled);
            let timer = Timer::Batch(pause, batch.first());
            self.cx.arm(self.timers, timer, Since::NowFor(shortest, longest));
        }
        self.enqueue_again(batch);
    }

    pub(super) fn give_up(&mut self, batch: &Batch, code: Option<Code>) {
        self.timers.cancel(Timer::Batch(BatchTimer::Delivery, batch.first()));
        self.cx.announce(Fact::GaveUp {
            first: batch.first(),
            rest: batch.records[1..].into(),
            code,
            last: batch.error.filter(|_| code.is_none()),
        });
    }

    /// Closes the connection of a request. The broker may still read one request from its socket.
    pub(super) fn on_request_timeout(&mut self, first: RecordId) {
        let mut connections = self.own.requests.iter();
        let found = connections.find(|(_, sent)| sent.iter().any(|batches| batches[0].first() == first));
        let broker = *found.expect("a request with a timer is in flight").0;
        let (there, back) = self.queues_of(broker);
        for op in [Op::Outlive, Op::Reset, Op::Open] {
            self.cx.order(there, op);
        }
        self.cx.order(back, Op::Drop);
        self.cx.mark(back, Mark::Unused);
        self.cx.mark(Slot::Connection(broker, self.me), Mark::Ended);
        self.fail_requests(broker, Code::RequestTimedOut);
        // The connection is in its reconnect backoff when the producer asks for metadata.
        if self.has_clock() {
            self.note_unreachable(broker);
        }
    }

    pub(super) fn on_disconnect(&mut self, broker: BrokerId) {
        self.fail_requests(broker, Code::NetworkException);
    }

    fn fail_requests(&mut self, broker: BrokerId, code: Code) {
        self.forget(broker);
        while let Some(batches) = self.end_request(broker) {
            batches.into_iter().for_each(|batch| self.on_failed(batch, code, false));
        }
    }

    /// Takes back the requests to a broker that is down. Kafka connects before it drains, so they count as no attempt.
    pub(super) fn on_refused(&mut self, broker: BrokerId) {
        self.cx.order(self.queues_of(broker).0, Op::Drop);
        self.note_unreachable(broker);
        self.forget(broker);
        self.back_off_after_refusal();
        let mut batches = Vec::new();
        while let Some(request) = self.end_request(broker) {
            batches.extend(request.into_iter().filter(|batch| !batch.has_result()));
        }
        for mut batch in batches.into_iter().rev() {
            self.take_number_back(&mut batch);
            self.enqueue_again(batch);
        }
    }

    /// Returns the queues to a broker and from it.
    fn queues_of(&self, broker: BrokerId) -> (Slot, Slot) {
        let (me, broker) = (Node::Client(self.me), Node::Broker(broker));
        (
            Slot::Queue(me, broker, Lane::Client),
            Slot::Queue(broker, me, Lane::Client),
        )
    }
}
