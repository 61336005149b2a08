//! Actions of producers with the rules of a library, and the steps of their requests in a broker.

use alloc::boxed::Box;

use sim_core::{Arrival, Input, Offer};

use super::parts::{Offers, fire};
use crate::Kafka;
use crate::config::Config;
use crate::library::producer;
use crate::message::Msg;
use crate::message::producing::Request;
use crate::state::sender::{Connection, Sender};
use crate::terms::Timer;
use crate::terms::ids::{BrokerId, ClientId, Node};

pub(super) fn of_timers(config: &Config, me: Node, (own, armed): (&Sender, &[Timer]), out: &mut Offers<'_>) {
    for timer in armed
        .iter()
        .filter(|timer| producer::is_next(own, config.pace, **timer))
    {
        fire(me, &[*timer], out);
    }
}

pub(super) fn of_connection((id, client): (BrokerId, ClientId), connection: &Connection, out: &mut Offers<'_>) {
    if connection.is_complete() {
        fire(Node::Broker(id), &[Timer::Respond(client)], out);
    }
}

/// Adds a step for each batch of a produce request, and one that responds if no batch waits for followers.
pub(super) fn with_batches(
    mut offer: Offer<Kafka>,
    (from, to): (Node, Node),
    msg: &Msg,
    arrival: Arrival,
) -> Offer<Kafka> {
    if let (Node::Client(client), Msg::Request(request)) = (from, msg)
        && let Request::Produce(acks, batches) = &**request
    {
        for batch in batches {
            let msg = Msg::Request(Box::new(Request::Append(*acks, batch.clone())));
            offer = offer.step(to, Input::Received { from, msg, arrival });
        }
        offer = offer.step(to, Input::Fired(Timer::Respond(client)));
    }
    offer
}
