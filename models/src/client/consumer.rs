//! A consumer of one partition: its position, and the reset if the position is out of range. Kafka: `FetchCollector`.

use sim_core::Since;

use super::ClientSide;
use crate::Context;
use crate::config::{ClientKind, Reset};
use crate::fact::Fact;
use crate::library::subscription::{Validation, validate};
use crate::message::{EpochEnd, Visible};
use crate::state::client::Work;
use crate::terms::ids::{BrokerId, LeaderEpoch, Offset};
use crate::terms::{Code, Timer};

/// Starts a poll.
pub fn on_poll(mut at: ClientSide<'_>, cx: &mut Context<'_>) {
    let partition = cx.config().target(at.me);
    let Work::Consumer(consuming) = &mut at.client.work else {
        return;
    };
    if !consuming.is_idle() {
        return;
    }
    consuming.busy = true;
    match at.current_leader() {
        Some((leader, epoch)) => at.request(cx, partition, leader, epoch),
        None => at.ask(cx, partition),
    }
}

/// Handles a fetch response.
///
/// Differs from Kafka: in every release, a plain `Consumer` returns from a follower to the leader after an error such
/// as `NOT_LEADER_OR_FOLLOWER`. Before 3.3.2, the Java client stayed for up to five minutes (KAFKA-14379).
pub fn on_fetch_response(
    mut at: ClientSide<'_>,
    cx: &mut Context<'_>,
    from: BrokerId,
    offset: Offset,
    result: &Result<Visible, Code>,
    leader: Option<(BrokerId, LeaderEpoch)>,
) {
    let Work::Consumer(consuming) = &mut at.client.work else {
        return;
    };
    if at.client.waits_for != Some(from) || consuming.position != offset {
        return;
    }
    at.client.waits_for = None;
    at.client.timers.cancel(Timer::Request);
    consuming.abandon();
    match result {
        Ok(Visible {
            preferred: Some(preferred),
            ..
        }) => {
            consuming.preferred = Some(*preferred);
            cx.arm(&mut at.client.timers, Timer::ReadReplica, Since::Now);
        }
        Ok(visible) => at.take_records(cx, from, offset, visible),
        Err(Code::OffsetOutOfRange) => at.out_of_range(cx, from),
        // The broker has not received this epoch yet. The next poll retries. Kafka:
        // `FetchCollector.handleInitializeErrors`.
        Err(Code::UnknownLeaderEpoch) => {}
        Err(_) => {
            if !at.is_told(leader) {
                at.client.leader = None;
            }
            at.read_from_leader();
        }
    }
}

/// Returns to the leader when the preferred read replica expires. Kafka: `SubscriptionState.preferredReadReplica`,
/// `metadata.max.age.ms`.
pub fn on_read_replica_expired(mut at: ClientSide<'_>, _cx: &mut Context<'_>) {
    at.read_from_leader();
}

impl ClientSide<'_> {
    fn take_records(&mut self, cx: &mut Context<'_>, from: BrokerId, offset: Offset, visible: &Visible) {
        let partition = cx.config().target(self.me);
        let Work::Consumer(consuming) = &mut self.client.work else {
            return;
        };
        let (records, end) = (visible.records.clone(), visible.end);
        if let (Some((Some(known), _)), Some(found)) = (consuming.last, visible.before)
            && known != found
            && !records.is_empty()
        {
            cx.announce(Fact::Skipped {
                partition,
                at: offset,
                known,
                found,
            });
        }
        if let Some((last, record)) = records.last() {
            consuming.position = last.plus(1);
            // Without epochs in the batches there is no position to validate later.
            consuming.last = visible.last_epoch.map(|epoch| (Some(*record), epoch));
        } else {
            // The consumer asked for the start of a log whose first records were deleted.
            consuming.position = consuming.position.max(visible.start);
        }
        let shown = match self.client.leader {
            Some((_, epoch)) if !cx.config().nearby(self.me).is_empty() => consuming.show(epoch, end),
            Some(_) | None => Offset::ZERO,
        };
        cx.announce(Fact::Delivered {
            partition,
            topic: visible.topic,
            from,
            records,
            end,
            shown,
        });
    }

    /// Handles a position that is out of range. A follower may only lag behind, so the consumer first returns to the
    /// leader. Kafka: `FetchCollector.handleInitializeErrors`.
    ///
    /// Differs from Kafka: after an offset out of range, a plain `Consumer` reads from the start of the log to find its
    /// end. A real consumer sends a `ListOffsets` request.
    fn out_of_range(&mut self, cx: &mut Context<'_>, from: BrokerId) {
        let partition = cx.config().target(self.me);
        let ClientKind::Consumer(consumer) = &cx.config().clients[usize::from(self.me.0)].kind else {
            return;
        };
        if self.read_from_leader() && cx.config().client_rules().out_of_range_asks_leader().is_on() {
            return;
        }
        let Work::Consumer(consuming) = &mut self.client.work else {
            return;
        };
        let position = consuming.position;
        match consumer.reset {
            Reset::Earliest | Reset::Latest => consuming.start_over(),
            Reset::Fail => consuming.busy = true,
        }
        cx.announce(Fact::StartedOver {
            partition,
            from,
            position,
        });
    }

    /// Returns to the leader. Returns whether the consumer had a preferred read replica. Kafka:
    /// `clearPreferredReadReplica`.
    pub(super) fn read_from_leader(&mut self) -> bool {
        self.client.timers.cancel(Timer::ReadReplica);
        match &mut self.client.work {
            Work::Consumer(consuming) => consuming.preferred.take().is_some(),
            Work::Producer { .. } | Work::Relay(_) | Work::Application(_) | Work::Sender(_) => false,
        }
    }
}

/// Handles the response to a position validation. Kafka: `OffsetFetcher.validateOffsetsAsync`,
/// `SubscriptionState.maybeCompleteValidation`.
///
/// Differs from Kafka: a plain `Consumer` without a reset policy stops at a truncation without an error. The Java
/// client throws `LogTruncationException`.
pub fn on_validation_response(
    at: ClientSide<'_>,
    cx: &mut Context<'_>,
    from: BrokerId,
    asked: LeaderEpoch,
    result: Result<EpochEnd, Code>,
) {
    let Some((_, current)) = at.client.leader else { return };
    let ClientKind::Consumer(consumer) = &cx.config().clients[usize::from(at.me.0)].kind else {
        return;
    };
    let Work::Consumer(consuming) = &mut at.client.work else {
        return;
    };
    let answers = consuming.last.is_some_and(|(_, epoch)| epoch == asked);
    if at.client.waits_for != Some(from) || !answers {
        return;
    }
    at.client.waits_for = None;
    at.client.timers.cancel(Timer::Request);
    consuming.abandon();
    let Ok(end) = result else {
        at.client.leader = None;
        return;
    };
    consuming.validated = current;
    match (validate(consuming.position, end), consumer.reset) {
        (Validation::Valid, _) => {}
        (_, Reset::Fail) => consuming.busy = true,
        (Validation::Truncated(end, epoch), Reset::Earliest | Reset::Latest) => {
            consuming.position = end;
            consuming.last = epoch.map(|epoch| (None, epoch));
        }
        (Validation::Unknown, Reset::Earliest | Reset::Latest) => consuming.start_over(),
    }
}

/// Handles the response to an end offset request. Kafka: `KafkaConsumer.endOffsets`.
pub fn on_list_offsets_response(
    at: ClientSide<'_>,
    cx: &mut Context<'_>,
    from: BrokerId,
    result: Result<Offset, Code>,
) {
    let partition = cx.config().target(at.me);
    let Work::Consumer(consuming) = &mut at.client.work else {
        return;
    };
    if at.client.waits_for != Some(from) {
        return;
    }
    at.client.waits_for = None;
    at.client.timers.cancel(Timer::Request);
    consuming.abandon();
    match result {
        Ok(end) => {
            cx.announce(Fact::EndTold {
                partition,
                end,
                before: consuming.end,
            });
            consuming.end = consuming.end.max(end);
        }
        // The next poll asks the same leader again.
        Err(Code::OffsetNotAvailable) => {}
        Err(_) => at.client.leader = None,
    }
}
