//! A producer with one request in flight: batches, retries, timeouts and metadata refreshes. Kafka: `Sender`.

use sim_core::Since;

use super::ClientSide;
use crate::Context;
use crate::config::{ClientKind, TimeModel};
use crate::fact::Fact;
use crate::message::{InitialMetadata, Msg};
use crate::state::client::{Sending, Work};
use crate::terms::ids::{BrokerId, LeaderEpoch, Node, Offset, RecordId};
use crate::terms::{Acks, Code, Records, Timer};

/// Sends the next batch of the workload.
pub fn on_send_next(at: ClientSide<'_>, cx: &mut Context<'_>) {
    let ClientKind::Producer(producer) = &cx.config().clients[usize::from(at.me.0)].kind else {
        return;
    };
    let Work::Producer { left, sending: None } = &mut at.client.work else {
        return;
    };
    if *left == 0 {
        return;
    }
    let batch = producer.batches - *left;
    *left -= 1;
    let first = cx.config().records_of(at.me).start + batch * u32::from(producer.batch_records);
    let records = (0..u32::from(producer.batch_records))
        .map(|at| RecordId(first + at))
        .collect();
    let sending = Sending {
        partition: producer.partition,
        records,
        acks: producer.acks,
        retries: producer.retries,
        failures: 0,
        error: None,
    };
    take(at, cx, sending);
}

/// Sends the records of a command. With `InitialMetadata::Fresh` the client first drops its metadata.
pub fn on_send(at: ClientSide<'_>, cx: &mut Context<'_>, sending: Sending, knowledge: InitialMetadata) {
    if knowledge == InitialMetadata::Fresh {
        (at.client.leader, at.client.seen, at.client.outdated) = (None, None, false);
    }
    if at.client.is_idle() {
        take(at, cx, sending);
    }
}

/// Handles a produce response.
pub fn on_produce_response(
    mut at: ClientSide<'_>,
    cx: &mut Context<'_>,
    from: BrokerId,
    first: RecordId,
    result: Result<Offset, Code>,
    leader: Option<(BrokerId, LeaderEpoch)>,
) {
    let Work::Producer {
        sending: Some(sending), ..
    } = &at.client.work
    else {
        return;
    };
    if at.client.waits_for != Some(from) || sending.records[0] != first {
        return;
    }
    at.client.waits_for = None;
    match result {
        Ok(base) => {
            cx.announce(Fact::Acked {
                partition: sending.partition,
                acks: sending.acks,
                base,
                records: sending.records.clone(),
            });
            at.finish();
        }
        Err(code) if at.is_told(leader) => {
            if at.may_retry(cx, Some(code)) {
                at.send_to_leader(cx);
            }
        }
        Err(code) => {
            if matches!(
                code,
                Code::NotLeaderOrFollower | Code::LeaderNotAvailable | Code::UnknownTopicOrPartition
            ) {
                at.client.leader = None;
            }
            at.batch_failed(cx, Some(code));
        }
    }
}

/// Handles a request timeout: the client closes the connection and retries.
pub fn on_request_timeout(mut at: ClientSide<'_>, cx: &mut Context<'_>) {
    at.client.timers.cancel(Timer::Request);
    at.client.waits_for = None;
    at.client.leader = None;
    at.read_from_leader();
    at.failed(cx, Some(Code::RequestTimedOut));
}

/// Retries after the backoff. A metadata request that is still in flight has timed out.
pub fn on_retry(mut at: ClientSide<'_>, cx: &mut Context<'_>) {
    at.client
        .timers
        .cancel_where(|timer| matches!(timer, Timer::ClientRetry | Timer::Backoff(_)));
    if at.client.leader.is_none() {
        at.client.waits_for = None;
    }
    if at.client.waits_for.is_some() {
        return;
    }
    if at.client.is_idle() {
        return;
    }
    at.send_to_leader(cx);
}

/// Fails the batch after `delivery.timeout.ms`.
pub fn on_delivery_timeout(mut at: ClientSide<'_>, cx: &mut Context<'_>) {
    at.client.timers.cancel(Timer::Delivery);
    at.give_up(cx, None);
}

fn take(mut at: ClientSide<'_>, cx: &mut Context<'_>, sending: Sending) {
    if let Work::Producer { sending: hand, .. } = &mut at.client.work {
        *hand = Some(sending);
    }
    if cx.config().pace == TimeModel::Clock {
        cx.arm(&mut at.client.timers, Timer::Delivery, Since::Now);
    }
    at.send_to_leader(cx);
}

impl ClientSide<'_> {
    /// Sends the current batch to the leader, or requests metadata if the leader is unknown.
    fn send_to_leader(&mut self, cx: &mut Context<'_>) {
        match self.current_leader() {
            Some((leader, _)) => self.send_batch(cx, leader),
            None => {
                let partition = self.partition(cx.config());
                self.ask(cx, partition);
            }
        }
    }

    pub(super) fn send_batch(&mut self, cx: &mut Context<'_>, leader: BrokerId) {
        let Work::Producer {
            sending: Some(sending), ..
        } = &self.client.work
        else {
            return;
        };
        let (partition, records, acks) = (sending.partition, sending.records.clone(), sending.acks);
        let first = records[0];
        cx.send(
            Node::Broker(leader),
            Msg::Produce {
                partition,
                records,
                acks,
            },
        );
        if acks == Acks::None {
            let (rest, code, last) = (Records::new(), None, None);
            cx.announce(Fact::GaveUp {
                first,
                rest,
                code,
                last,
            });
            return self.finish();
        }
        self.client.waits_for = Some(leader);
        cx.arm(&mut self.client.timers, Timer::Request, Since::Now);
    }

    pub(super) fn batch_failed(&mut self, cx: &mut Context<'_>, code: Option<Code>) {
        if self.may_retry(cx, code) {
            self.back_off(cx);
        }
    }

    /// Whether the current batch may be retried after an error. If not, it fails. With a clock and `u8::MAX` retries,
    /// only `delivery.timeout.ms` ends it, as with Kafka's default.
    fn may_retry(&mut self, cx: &mut Context<'_>, code: Option<Code>) -> bool {
        self.client.timers.cancel(Timer::Request);
        let Work::Producer {
            sending: Some(sending), ..
        } = &mut self.client.work
        else {
            return false;
        };
        if sending.retries == 0 {
            self.give_up(cx, code);
            return false;
        }
        if cx.config().pace == TimeModel::Free || sending.retries < u8::MAX {
            sending.retries -= 1;
        }
        if cx.config().pace == TimeModel::Clock {
            sending.error = code;
        }
        true
    }

    /// Retries the batch after a backoff. With a clock, the backoff grows. Kafka: `RecordAccumulator.shouldBackoff`.
    fn back_off(&mut self, cx: &mut Context<'_>) {
        let grows = cx.config().pace == TimeModel::Clock && cx.config().client_rules().growing_backoff().is_on();
        match &mut self.client.work {
            Work::Producer {
                sending: Some(sending), ..
            } if grows => {
                let pause = Timer::Backoff(sending.failures);
                sending.failures = sending.failures.saturating_add(1);
                cx.arm(&mut self.client.timers, pause, Since::Now);
            }
            Work::Producer { .. } | Work::Consumer(_) | Work::Relay(_) | Work::Application(_) | Work::Sender(_) => {
                self.later(cx)
            }
        }
    }

    fn give_up(&mut self, cx: &mut Context<'_>, code: Option<Code>) {
        if let Work::Producer {
            sending: Some(sending), ..
        } = &self.client.work
        {
            cx.announce(Fact::GaveUp {
                first: sending.records[0],
                rest: Records::new(),
                code,
                last: sending.error.filter(|_| code.is_none()),
            });
        }
        self.client.waits_for = None;
        self.finish();
    }

    fn finish(&mut self) {
        self.client.timers.cancel_where(|timer| timer != Timer::MetadataAge);
        if let Work::Producer { sending, .. } = &mut self.client.work {
            *sending = None;
        }
    }
}
