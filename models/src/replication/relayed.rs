//! Passes the requests of clients outside the simulation to the handlers of a partition.

use super::leader::produce;
use super::reads::read_at_most;
use super::{PartitionSide, on_list_offsets, on_validate};
use crate::Context;
use crate::fact::Fact;
use crate::message::{Msg, Relayed, Sequence};
use crate::state::log::Log;
use crate::state::replica::Role;
use crate::state::tiered::RemoteStore;
use crate::terms::ids::{ClientId, Node, RecordId};
use crate::terms::{Code, Timer};

/// Handles a request that `relay` passes on. The response goes to `relay`. A suspended broker ignores the request.
pub fn on_relayed(at: PartitionSide<'_>, cx: &mut Context<'_>, relay: ClientId, request: Relayed) {
    serve(at, None, cx, relay, request);
}

/// Like [`on_relayed`], with the remote store of a tiered partition.
pub(super) fn serve(
    mut at: PartitionSide<'_>,
    store: Option<&RemoteStore>,
    cx: &mut Context<'_>,
    relay: ClientId,
    request: Relayed,
) {
    if at.replica.timers.is_frozen() {
        return;
    }
    let own = at.replica.leader_epoch;
    match request {
        Relayed::Produce {
            first,
            count,
            acks,
            sequence,
        } => {
            let stored = |log: &Log| match sequence {
                Sequence::Next => Ok(None),
                Sequence::Repeated => Ok(log.base_of(first)),
                Sequence::OutOfOrder => Err(Code::OutOfOrderSequence),
                Sequence::Fenced => Err(Code::InvalidProducerEpoch),
            };
            produce(
                &mut at,
                cx,
                relay,
                (&Relayed::records(first, count), None, acks),
                stored,
            );
            // Each request has its own timeout: `Relayed::Expire`.
            at.replica.timers.cancel(Timer::ProduceWait(at.partition, relay));
        }
        Relayed::Expire(first) => expire(at, cx, relay, first),
        Relayed::Read {
            epoch,
            from,
            records_max,
        } => read_at_most(&at, store, cx, relay, (epoch, from), records_max),
        Relayed::EndOffset(epoch) => on_list_offsets(at, cx, relay, epoch.unwrap_or(own)),
        Relayed::EpochEnd { epoch, asked } => on_validate(at, cx, relay, epoch.unwrap_or(own), asked),
        Relayed::Forget(below) => {
            let below = at.log.forget_below(below);
            cx.announce(Fact::Forgotten(at.partition, below));
        }
    }
}

/// Responds to the oldest request with this batch that waits for followers. Kafka: `DelayedProduce.onExpiration`.
fn expire(at: PartitionSide<'_>, cx: &mut Context<'_>, relay: ClientId, first: RecordId) {
    let Role::Leader(leading) = &mut at.replica.role else {
        return;
    };
    let mut waiting = leading.waiting.iter();
    let Some(place) = waiting.position(|one| (one.client, one.first) == (relay, first)) else {
        return;
    };
    leading.waiting.remove(place);
    let response = Msg::Produced {
        partition: at.partition,
        first,
        result: Err(Code::RequestTimedOut),
        leader: None,
    };
    cx.send(Node::Client(relay), response);
}
