//! A client that stands for all clients outside the simulation, and announces the responses that they get.

use alloc::boxed::Box;

use super::ClientSide;
use crate::Context;
use crate::fact::Fact;
use crate::message::{Msg, Relayed};
use crate::state::client::{InFlight, Relay, Work};
use crate::terms::Acks;
use crate::terms::ids::{BrokerId, Offset};

/// Notes a request that goes to a broker. The first one turns the client into a relay.
pub fn on_relay(at: ClientSide<'_>, to: BrokerId, request: Relayed) {
    if !matches!(at.client.work, Work::Relay(_)) {
        at.client.timers.cancel_where(|_| true);
        (at.client.leader, at.client.waits_for) = (None, None);
        at.client.work = Work::Relay(Box::default());
    }
    if let (Work::Relay(relay), Relayed::Produce { first, count, acks, .. }) = (&mut at.client.work, request)
        && acks != Acks::None
    {
        relay.batches.push(InFlight { to, first, count, acks });
    }
}

impl Relay {
    /// Announces the records that a response acknowledges or delivers.
    pub(crate) fn receive(&mut self, cx: &mut Context<'_>, from: BrokerId, response: &Msg) {
        if let Msg::Produced {
            partition,
            first,
            result,
            ..
        } = response
            && let Some(place) = self
                .batches
                .iter()
                .position(|one| (one.to, one.first) == (from, *first))
        {
            let batch = self.batches.remove(place);
            if let Ok(base) = result {
                cx.announce(Fact::Acked {
                    partition: *partition,
                    acks: batch.acks,
                    base: *base,
                    records: Relayed::records(batch.first, batch.count),
                });
            }
        }
        if let Msg::ReadAnswer {
            partition,
            result: Ok(visible),
            ..
        } = response
            && !visible.records.is_empty()
        {
            cx.announce(Fact::Delivered {
                partition: *partition,
                topic: visible.topic,
                from,
                records: visible.records.clone(),
                end: visible.end,
                shown: Offset::ZERO,
            });
        }
        self.response = Some(response.clone());
    }

    /// Drops the batches that were in flight to a broker.
    pub(crate) fn disconnect(&mut self, from: BrokerId) {
        self.batches.retain(|batch| batch.to != from);
        self.response = None;
    }
}
