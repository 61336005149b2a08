//! A client of the ensemble. It connects to one server after another, writes, and reads the tree. ZooKeeper: `ClientCnxn`.
//!
//! The model has a single client. This is enough, because ZooKeeper's guarantees are per client and every server can serve it.

use sim_core::{Action, Input, Offer, Offers, Op};

pub use super::session::Place;
use super::{Client, ClientSide, Command, Config, Context, Fact, Zab};
use crate::consensus::net::{Fault, Kind, Mark, Slot};
use crate::message::zab::{Content, Msg, Txn};
use crate::terms::members::{Lane, NodeId};

/// Offers the actions of the client. It can write while an earlier write is in flight. Moving to another server drops all requests in
/// flight, except those that the previous server has already forwarded.
pub(super) fn of_client(config: &Config, client: &Client, out: &mut Offers<'_, Zab>) {
    let me = NodeId::CLIENT;
    let ordered = |command| Offer::new(Action::Command(me, command)).step(me, Input::Commanded(command));
    let at = client.place.server();
    for next in config.nodes().iter().filter(|id| Some(*id) != at) {
        let offer = ordered(Command::Go(next));
        out.push(match at {
            None => offer,
            Some(last) => offer
                .spending(Fault::Of(Kind::Reset))
                .op(Slot::Queue(me, last, Lane::Ask), Op::Drop)
                .op(Slot::Queue(last, me, Lane::Answer), Op::Drop)
                .op(Slot::Member(last), Op::Mark(Mark::Gone(me))),
        });
    }
    if let Place::Served(_) = client.place {
        out.push(ordered(Command::Read));
    }
    if let Place::Served(_) | Place::Reading(_) = client.place {
        for number in 1..=config.faults.all_entries() {
            out.push(ordered(Command::Write(number)).spending(Fault::Write(number)));
        }
    }
}

/// Connects to a server, and sends the last zxid that it has seen.
pub fn on_connect_to(at: ClientSide<'_>, cx: &mut Context<'_>, server: NodeId) {
    at.client.place = Place::Asking(server);
    cx.send(server, Msg::Connect(at.client.seen));
}

pub fn on_read(at: ClientSide<'_>, cx: &mut Context<'_>) {
    if let Place::Served(server) = at.client.place {
        at.client.place = Place::Reading(server);
        cx.send(server, Msg::Read);
    }
}

pub fn on_write(at: ClientSide<'_>, cx: &mut Context<'_>, content: Content) {
    if let Some(server) = at.client.place.server() {
        cx.send(server, Msg::Write(content));
    }
}

/// Handles a response with the tree.
pub fn on_read_response(at: ClientSide<'_>, cx: &mut Context<'_>, from: NodeId, tree: &[Txn]) {
    at.client.place = Place::Served(from);
    at.client.see(tree);
    cx.announce(Fact::Shown(tree.to_vec()));
}

/// Handles the response to a write.
pub fn on_written(at: ClientSide<'_>, cx: &mut Context<'_>, content: &Content, tree: &[Txn]) {
    at.client.see(tree);
    cx.announce(Fact::Answered(content.clone(), tree.to_vec()));
}

/// Handles a closed or refused connection. The outcome of writes in flight stays unknown.
pub fn on_closed(at: ClientSide<'_>, server: NodeId) {
    at.client.lose(server);
}
