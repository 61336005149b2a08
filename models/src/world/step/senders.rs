//! Dispatches the inputs of producers with the rules of a library, and those of their connections in brokers.

use sim_core::Input;

use crate::broker::{self, ImageSide};
use crate::client::ClientSide;
use crate::config::Config;
use crate::library::producer;
use crate::message::producing::Request;
use crate::replication::PartitionSide;
use crate::replication::connection::{self, ConnectionSide};
use crate::state::client::Work;
use crate::state::slots::Slot;
use crate::terms::Timer;
use crate::terms::ids::{BrokerId, ClientId, Node};
use crate::{Kafka, Stage};

/// Dispatches an input that only worlds with such producers have, except a request. Returns false for all others.
pub(super) fn step(config: &Config, node: Node, input: &Input<Kafka>, stage: &mut Stage<'_>) -> bool {
    match (node, input) {
        (Node::Client(me), _) if config.senders.contains_key(&me) => {
            stage.run::<ClientSide>((me,), |at, cx| match &mut at.client.work {
                Work::Sender(own) => producer::on_input((own, &mut at.client.timers), cx, me, input),
                other => panic!("client {me} has the rules of a library, but {other:?}"),
            });
        }
        (Node::Broker(me), Input::Fired(Timer::Respond(client))) => {
            stage.run::<ConnectionSide>((me, *client), connection::on_respond);
        }
        (Node::Broker(me), Input::Disconnected(Slot::Queue(Node::Client(client), ..)))
            if config.senders.contains_key(client) =>
        {
            stage.run::<ConnectionSide>((me, *client), connection::on_closed);
        }
        _ => return false,
    }
    true
}

/// Dispatches a request, or one of its batches.
pub(super) fn requested(me: BrokerId, client: ClientId, request: &Request, stage: &mut Stage<'_>) {
    match request {
        Request::Produce(acks, batches) => {
            stage.run::<ConnectionSide>((me, client), |at, cx| connection::on_request(at, cx, *acks, batches));
        }
        Request::Append(acks, batch) => stage.run::<PartitionSide>((me, batch.partition), |at, cx| {
            connection::on_append(at, cx, client, *acks, batch);
        }),
        Request::Metadata(topic) => {
            stage.run::<ImageSide>((me,), |at, cx| broker::on_topic_metadata(at, cx, client, *topic));
        }
    }
}
