//! Dispatches each input to its handler, with the slots that the handler uses.

use sim_core::Input;

use super::{ClientSide, Command, Context, Side, Stages, Timer, Zab, broadcast, client, election, process, service};
use crate::consensus::net::{Local, Slot};
use crate::message::zab::{Content, Msg};
use crate::terms::members::NodeId;

/// Declares the slots of a step, or runs the step.
pub fn step(me: NodeId, input: &Input<Zab>, stage: &mut Stages<'_>) {
    match input {
        Input::Received { from, msg, .. } => received(me, *from, msg, stage),
        Input::Disconnected(Slot::Queue(NodeId::CLIENT, server, _)) => {
            stage.run::<ClientSide>((), |at, _| client::on_closed(at, *server));
        }
        Input::Disconnected(Slot::Queue(peer, ..)) => {
            stage.run::<Side>((me,), |at, _| election::on_peer_closed(at, *peer))
        }
        Input::Disconnected(slot) => panic!("{slot} is no connection"),
        Input::Fired(Timer::Election) => stage.run::<Side>((me,), election::on_election),
        Input::Fired(Timer::Flush) => stage.run::<Side>((me,), broadcast::on_flush),
        Input::Commanded(Command::Go(server)) => {
            stage.run::<ClientSide>((), |at, cx| client::on_connect_to(at, cx, *server))
        }
        Input::Commanded(Command::Read) => stage.run::<ClientSide>((), client::on_read),
        Input::Commanded(Command::Write(number)) if me == NodeId::CLIENT => {
            stage.run::<ClientSide>((), |at, cx| client::on_write(at, cx, Content::Number(*number)));
        }
        Input::Commanded(Command::Write(number)) => {
            stage.run::<Side>((me,), |at, cx| broadcast::on_write(at, cx, Content::Number(*number)));
        }
        Input::Local(Local::Start) => stage.run::<Side>((me,), |at, _| process::on_start(at)),
        Input::Local(Local::End(end)) => stage.run::<Side>((me,), |at, cx| process::on_end(at, cx, *end)),
        Input::Local(Local::Wipe) => stage.run::<Side>((me,), process::on_wipe),
        Input::Local(local @ (Local::EndController | Local::Snapshot | Local::Fail)) => {
            panic!("an ensemble has no such step: {local}")
        }
    }
}

fn received(me: NodeId, from: NodeId, msg: &Msg, stage: &mut Stages<'_>) {
    match msg {
        Msg::Tree(tree) => stage.run::<ClientSide>((), |at, cx| client::on_read_response(at, cx, from, tree)),
        Msg::Written(content, tree) => {
            stage.run::<ClientSide>((), |at, cx| client::on_written(at, cx, content, tree));
        }
        Msg::Closed => stage.run::<ClientSide>((), |at, _| client::on_closed(at, from)),
        msg => stage.run::<Side>((me,), |at, cx| at_server(at, cx, from, msg)),
    }
}

/// Handles a message to a server.
pub fn at_server(at: Side<'_>, cx: &mut Context<'_>, from: NodeId, msg: &Msg) {
    match msg {
        Msg::Vote(tip) => election::on_vote(at, cx, from, *tip),
        Msg::Lead(leader) => election::on_leader_found(at, cx, *leader),
        Msg::Info(accepted) => election::on_follower_info(at, cx, from, *accepted),
        Msg::NewEpoch(epoch) => election::on_new_epoch(at, cx, from, *epoch),
        Msg::AckEpoch(epoch, tip) => election::on_ack_epoch(at, cx, from, *epoch, *tip),
        Msg::Sync(epoch, history) => election::on_sync(at, cx, from, *epoch, history),
        Msg::Synced(epoch, end) => broadcast::on_new_leader_ack(at, cx, from, *epoch, *end),
        Msg::Proposal(position, txn) => broadcast::on_proposal(at, cx, from, *position, txn),
        Msg::Ack(epoch, end) => broadcast::on_ack(at, cx, from, *epoch, *end),
        Msg::Commit(epoch, end) => broadcast::on_commit(at, cx, from, *epoch, *end),
        Msg::Bye => election::on_peer_closed(at, from),
        Msg::Connect(seen) => service::on_connect(at, cx, from, *seen),
        Msg::Read => service::on_read(at, cx, from),
        Msg::Write(content) => service::on_request(at, cx, from, content),
        Msg::Request(client, content) => service::on_forwarded(at, cx, from, *client, content),
        Msg::Revalidate(client) => service::on_revalidate(at, cx, from, *client),
        Msg::Validated(client) => service::on_validation_response(at, cx, from, *client),
        Msg::Moved(_) | Msg::Tree(_) | Msg::Written(..) | Msg::Closed => panic!("a server is not told: {msg}"),
    }
}
