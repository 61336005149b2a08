//! The ZooKeeper client of a broker. It tracks the current server, the last zxid it has seen, and requests that wait for a connection.
//! Kafka: `ZooKeeperClient`; ZooKeeper: `ClientCnxn`.

use alloc::boxed::Box;

use sim_core::{Effects, Model, Op, Since};

use super::{client, node};
use crate::consensus::net;
use crate::consensus::zab::client::Place;
use crate::consensus::zab::{self, Zab};
use crate::message::Msg;
use crate::message::zab::{Content, Msg as ZabMsg, Zxid};
use crate::message::zookeeper::Order;
use crate::state::ensemble::ZkSession;
use crate::state::slots::{Slot, Value, lanes};
use crate::terms::ids::{BrokerId, Node, ServerId};
use crate::terms::members::NodeId;
use crate::terms::{Lane, Timer};
use crate::{Context, Kafka};

sim_core::footprint! { crate::Kafka, Slot, Value;
    pub struct SessionSide(me: BrokerId) {
        session: write ZkSession(me),
    }
}

/// Handles a request by the broker.
pub fn on_request(mut at: SessionSide<'_>, cx: &mut Context<'_>, msg: &Msg) {
    let order = match msg {
        Msg::Zk(epoch, request) => Order::Request(at.me, *epoch, (**request).clone()),
        Msg::AlterPartition(alter) => Order::Isr(at.me, (**alter).clone()),
        msg => panic!("ZooKeeper is not asked for this: {msg}"),
    };
    if at.session.unnoticed.contains(&msg.lane()) {
        // The broker resends this request when it receives the disconnect.
        return;
    }
    match at.session.client.place {
        Place::Served(_) | Place::Reading(_) => at.write(cx, order),
        // Drops the request. The broker resends it after it receives the disconnect.
        Place::Asking(_) | Place::Nowhere if at.session.has_lost => {}
        Place::Asking(_) => at.session.waiting.push(order),
        Place::Nowhere => {
            at.session.waiting.push(order);
            if !at.session.timers.is_armed(Timer::Channel) {
                at.go(cx);
            }
        }
    }
}

/// Handles an accepted or refused connection.
pub fn on_message(mut at: SessionSide<'_>, cx: &mut Context<'_>, from: ServerId, msg: &ZabMsg) {
    match msg {
        ZabMsg::Tree(tree) => {
            assert_eq!(
                at.session.client.place.server(),
                Some(NodeId(from.0)),
                "a server accepts only the connection that the client has opened"
            );
            at.run(cx, |side, inner| {
                zab::client::on_read_response(side, inner, NodeId(from.0), tree)
            });
            at.served(cx);
        }
        ZabMsg::Closed => on_closed(at, cx, from),
        msg => panic!("a client is not told: {msg}"),
    }
}

/// Passes a response or a watch event on to the broker.
pub fn on_reply(at: SessionSide<'_>, cx: &mut Context<'_>, zxid: Zxid, msg: &Msg) {
    at.session.client.seen = at.session.client.seen.max(zxid);
    let queue = Kafka::queue(Node::ZooKeeper, Node::Broker(at.me), msg);
    cx.order(queue, Op::Push(msg.clone()));
}

/// Handles a lost or refused connection, and waits before it tries the next server.
pub fn on_closed(at: SessionSide<'_>, cx: &mut Context<'_>, from: ServerId) {
    let before = at.session.client.place;
    let side = zab::ClientSide {
        client: &mut at.session.client,
    };
    zab::client::on_closed(side, NodeId(from.0));
    if at.session.client.place == before {
        return;
    }
    if matches!(before, Place::Served(_) | Place::Reading(_)) {
        at.session.has_lost = true;
        at.session.waiting.clear();
    }
    cx.arm(&mut at.session.timers, Timer::Channel, Since::Now);
}

/// The broker has received the disconnect of this lane, and resends its requests.
pub fn on_disconnect_received(at: SessionSide<'_>, _: &mut Context<'_>, lane: Lane) {
    at.session.unnoticed.retain(|other| *other != lane);
}

/// Tries the next server.
pub fn on_retry(mut at: SessionSide<'_>, cx: &mut Context<'_>) {
    at.session.timers.cancel(Timer::Channel);
    at.go(cx);
}

/// Handles a request of a broker that has exited, which closes its session. Without a connection, the session is left to expire.
///
/// A client that is closing opens no connection, so the next process of the broker cannot take a server's response to it for its own.
/// ZooKeeper: `ClientCnxn.SendThread.run`.
pub(crate) fn on_last_request(at: SessionSide<'_>, cx: &mut Context<'_>, msg: &Msg) {
    if at.session.client.place != Place::Nowhere {
        on_request(at, cx, msg);
    }
}

/// Gives up the next attempt to connect, because the broker has exited.
pub(crate) fn on_retry_after_exit(at: SessionSide<'_>) {
    at.session.timers.cancel(Timer::Channel);
}

impl SessionSide<'_> {
    fn go(&mut self, cx: &mut Context<'_>) {
        let servers = cx.config().ensemble().servers;
        // Spreads the first connections of the brokers over the servers.
        let last = match self.session.last {
            0 => (self.me.0 % u32::from(servers)) as u8,
            last => last,
        };
        self.session.last = last % servers + 1;
        let next = NodeId(self.session.last);
        self.run(cx, |side, inner| zab::client::on_connect_to(side, inner, next));
    }

    fn write(&mut self, cx: &mut Context<'_>, order: Order) {
        let content = Content::Order(Box::new(order));
        self.run(cx, |side, inner| zab::client::on_write(side, inner, content));
    }

    /// Handles a new connection. After a lost one, the broker receives a disconnect and resends its pending requests.
    fn served(&mut self, cx: &mut Context<'_>) {
        if !core::mem::take(&mut self.session.has_lost) {
            let waiting = core::mem::take(&mut self.session.waiting);
            return waiting.into_iter().for_each(|order| self.write(cx, order));
        }
        let to_broker = |(from, to, _): &(Node, Node, _)| (*from, *to) == (Node::ZooKeeper, Node::Broker(self.me));
        for (from, to, lane) in lanes(cx.config()).into_iter().filter(to_broker) {
            cx.order(Slot::Queue(from, to, lane), Op::Break);
            if !self.session.unnoticed.contains(&lane) {
                self.session.unnoticed.push(lane);
            }
        }
    }

    /// Runs a handler of the `zab` model for this client.
    fn run(&mut self, cx: &mut Context<'_>, handler: impl FnOnce(zab::ClientSide<'_>, &mut zab::Context<'_>)) {
        let side = zab::ClientSide {
            client: &mut self.session.client,
        };
        let me = client(cx.config(), self.me);
        let Effects { ops, .. } = cx.within::<Zab>(me, cx.config().ensemble(), |inner| handler(side, inner));
        for (slot, op) in ops {
            match (slot, op) {
                (net::Slot::Queue(_, to, _), Op::Push(msg)) => {
                    let (server, msg) = (node(cx.config(), to), Msg::Zab(Box::new(msg)));
                    cx.order(Kafka::queue(Node::Broker(self.me), server, &msg), Op::Push(msg));
                }
                // Ignores the client's facts, because the `zab` model checks them.
                (net::Slot::Ledger, Op::Record(..)) => {}
                (slot, op) => panic!("a client orders nothing else: {op} on {slot}"),
            }
        }
    }
}
