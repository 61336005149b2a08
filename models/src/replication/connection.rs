//! Produce requests with several partitions. A broker responds once, when all partitions have a result, and reads no further request
//! of the connection until then. Kafka: `KafkaApis.handleProduceRequest`, `DelayedProduce`, `KafkaChannel.mute`.

use alloc::boxed::Box;
use core::mem;

use sim_core::{Arrival, Hold, Op};

use super::PartitionSide;
use super::leader::produce;
use crate::Context;
use crate::decisions::producers;
use crate::message::Msg;
use crate::message::producing::{PartitionBatch, Response};
use crate::state::log::Log;
use crate::state::replica::Role;
use crate::state::sender::Connection;
use crate::state::slots::{Slot, Value};
use crate::terms::ids::{BrokerId, ClientId, Node};
use crate::terms::{Acks, Header, Lane, Timer};

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// The connection of one producer in a broker.
    pub struct ConnectionSide(me: BrokerId, client: ClientId) {
        connection: write Connection(me, client),
    }
}

/// Begins a request. The next steps of the action append its batches.
pub fn on_request(at: ConnectionSide<'_>, cx: &mut Context<'_>, acks: Acks, batches: &[PartitionBatch]) {
    if acks != Acks::None && cx.arrival() == Arrival::InOrder {
        let awaited = batches.iter().map(|batch| (batch.partition, batch.records[0], None));
        at.connection.batches = awaited.collect();
        cx.order(at.requests(), Op::Hold(Hold::Busy));
    }
}

/// Appends one batch of a request, unless the state of its producer refuses it or has it already.
pub fn on_append(
    mut at: PartitionSide<'_>,
    cx: &mut Context<'_>,
    client: ClientId,
    acks: Acks,
    batch: &PartitionBatch,
) {
    if let (Role::Leader(leading), Arrival::InOrder) = (&mut at.replica.role, cx.arrival()) {
        // An earlier batch that still waits belongs to a closed connection.
        leading.waiting.retain(|waiting| waiting.client != client);
        at.replica.timers.cancel(Timer::ProduceWait(at.partition, client));
    }
    let (config, me) = (cx.config(), at.me);
    let stored = |log: &Log| match batch.stamp.filter(|_| config.rules(me).producer_state().is_on()) {
        Some(stamp) => {
            let rules = &config.senders[&client].rules;
            producers::admit_several(log.batches(), log.start(), (stamp, batch.records.len()), rules)
        }
        None => Ok(None),
    };
    let header = batch.stamp.map(|stamp| Box::new(Header::Data(stamp)));
    produce(&mut at, cx, client, (&batch.records, header, acks), stored);
}

/// Responds if the request is complete, and continues to read from the connection.
pub fn on_respond(at: ConnectionSide<'_>, cx: &mut Context<'_>) {
    if at.connection.is_complete() {
        let batches = mem::take(&mut at.connection.batches).into_iter();
        let response = Response::Produced(batches.filter_map(|(.., result)| result).collect());
        cx.send(Node::Client(at.client), Msg::Response(Box::new(response)));
        cx.order(at.requests(), Op::Release(Hold::Busy));
    }
}

/// Drops the request of a closed connection. Its batches stay in their logs.
pub fn on_closed(at: ConnectionSide<'_>, _cx: &mut Context<'_>) {
    at.connection.batches.clear();
}

impl ConnectionSide<'_> {
    fn requests(&self) -> Slot {
        Slot::Queue(Node::Client(self.client), Node::Broker(self.me), Lane::Client)
    }
}
