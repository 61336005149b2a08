//! Dispatches inputs that only occur with a KRaft quorum.

use sim_core::Input;

use super::unhandled::{Nothing, unexpected};
use crate::broker::{self, LifeSide};
use crate::config::Config;
use crate::control::raft_host::{
    self, ActiveSide, ObserverSide, Part, QuorumControllerSide, VoterSide, controller, manager,
};
use crate::message::raft::Msg as RaftMsg;
use crate::message::upgrade::UpgradeCommand;
use crate::message::{Command, Msg};
use crate::replication::{PartitionSide, on_alter_lane_lost};
use crate::state::slots::Slot;
use crate::terms::ids::{BrokerId, Node};
use crate::terms::members::NodeId;
use crate::terms::{Lane, Local, Timer};
use crate::{Context, Stage};

/// Runs a handler for a process's member of the quorum.
fn at_member(config: &Config, id: NodeId, stage: &mut Stage<'_>, handler: impl FnOnce(Part<'_>, &mut Context<'_>)) {
    if config.roster().is_controller(id) {
        stage.run::<VoterSide>((id,), |at, cx| handler(at.into(), cx));
    } else {
        stage.run::<ObserverSide>((id,), |at, cx| handler(at.into(), cx));
    }
}

/// Dispatches an input of a controller.
pub(super) fn at_voter(config: &Config, me: NodeId, input: &Input<crate::Kafka>, stage: &mut Stage<'_>) {
    match input {
        Input::Received { from, msg, .. } => received(config, me, *from, msg, stage),
        Input::Fired(
            timer @ (Timer::Session(_) | Timer::Balance | Timer::UncleanScan | Timer::Idle | Timer::Registration),
        ) => {
            stage.run::<ActiveSide>((me,), |at, cx| controller::on_timer(at, cx, *timer));
        }
        Input::Fired(timer) => fired(config, me, *timer, stage),
        Input::Commanded(Command::Upgrade(UpgradeCommand::RestartAs(_, release))) => {
            at_member(config, me, stage, |mut at, cx| at.install(cx, *release));
        }
        Input::Commanded(Command::Upgrade(UpgradeCommand::FormatStandalone(_))) => {
            at_member(config, me, stage, |mut at, cx| at.format_standalone(cx));
        }
        Input::Commanded(command) => stage.run::<ActiveSide>((me,), |at, cx| controller::on_command(at, cx, command)),
        Input::Local(what) => local(config, me, *what, stage),
        Input::Disconnected(Slot::Queue(from, to, Lane::Ask | Lane::Answer)) => {
            lost(config, me, (*from, *to), stage);
        }
        // Controllers ignore disconnects from brokers; sessions end by timeout.
        Input::Disconnected(_) => stage.run::<Nothing>((), |_, _| {}),
    }
}

fn received(config: &Config, me: NodeId, from: Node, msg: &Msg, stage: &mut Stage<'_>) {
    match (from, msg) {
        (_, Msg::Raft(raft)) => match &**raft {
            RaftMsg::Notice(notice) => {
                stage.run::<QuorumControllerSide>((me,), |at, cx| controller::on_notice(at, cx, notice));
            }
            raft => said(config, me, from, raft, stage),
        },
        (Node::Voter(id), Msg::Upgrade(request)) => {
            stage.run::<ActiveSide>((me,), |mut at, cx| at.on_member_request(cx, id, *request));
        }
        (Node::Broker(id), Msg::Forwarded(request)) => {
            stage.run::<ActiveSide>((me,), |at, cx| controller::on_request(at, cx, id, request));
        }
        (Node::Broker(id), msg) => at_member(config, me, stage, |at, cx| raft_host::on_forward(at, cx, id, msg)),
        (from, msg) => unexpected(from, msg),
    }
}

/// Dispatches a message between members of the quorum.
fn said(config: &Config, me: NodeId, from: Node, msg: &RaftMsg, stage: &mut Stage<'_>) {
    let member = config
        .roster()
        .member(from)
        .expect("only members of the quorum say such things");
    at_member(config, me, stage, |at, cx| manager::on_message(at, cx, member, msg));
}

/// Dispatches a message to a broker: its own requests to forward, changes of the controller, and Raft messages. Returns
/// false if the message has the same handler as with a single controller.
pub(super) fn at_broker(config: &Config, me: BrokerId, from: Node, msg: &Msg, stage: &mut Stage<'_>) -> bool {
    let host = config.roster().host(me);
    match msg {
        Msg::Raft(raft) => said(config, host, from, raft, stage),
        Msg::Register { .. }
        | Msg::Heartbeat(..)
        | Msg::AlterPartition(_)
        | Msg::AssignDirectory { .. }
        | Msg::OnlineDirectories(..) => {
            at_member(config, host, stage, |at, cx| raft_host::on_forward(at, cx, me, msg));
        }
        Msg::Upgrade(request) if request.is_request() => {
            at_member(config, host, stage, |at, cx| raft_host::on_forward(at, cx, me, msg));
        }
        Msg::NewController | Msg::NotController(None) => stage.run::<LifeSide>((me,), broker::on_control_lost),
        Msg::NotController(Some(partition)) => {
            stage.run::<PartitionSide>((me, *partition), on_alter_lane_lost);
        }
        _ => return false,
    }
    true
}

/// Dispatches a timer of a process's member of the quorum.
pub(super) fn fired(config: &Config, me: NodeId, timer: Timer, stage: &mut Stage<'_>) {
    match (timer, config.roster().broker(me)) {
        (Timer::Channel, Some(id)) => at_member(config, me, stage, |at, cx| raft_host::on_channel(at, cx, id)),
        (timer, _) => at_member(config, me, stage, |at, cx| raft_host::on_timer(at, cx, timer)),
    }
}

/// Dispatches a local input of a process's member of the quorum.
pub(super) fn local(config: &Config, me: NodeId, local: Local, stage: &mut Stage<'_>) {
    match (local, config.roster().broker(me)) {
        (Local::StartMember, _) => at_member(config, me, stage, manager::on_start),
        (Local::UsedEpochs(epoch), _) => at_member(config, me, stage, |at, _| at.manager.lives = epoch),
        (Local::Stop, _) => at_member(config, me, stage, manager::on_stop),
        (Local::EndMember(end), _) => at_member(config, me, stage, |at, cx| manager::on_end(at, cx, end)),
        (Local::WipeMember, _) => at_member(config, me, stage, manager::on_wipe),
        (Local::Snapshot, _) => at_member(config, me, stage, manager::on_snapshot_due),
        (Local::Refused, Some(id)) => at_member(config, me, stage, |at, cx| raft_host::on_refused(at, cx, id)),
        (Local::EndController, _) => stage.run::<QuorumControllerSide>((me,), controller::on_end),
        (Local::Claimed, _) => stage.run::<ActiveSide>((me,), controller::on_queued_requests),
        (local, _) => unexpected(config.roster().node(me), &local),
    }
}

/// Handles a disconnect from another member of the quorum.
pub(super) fn lost(config: &Config, me: NodeId, (from, to): (Node, Node), stage: &mut Stage<'_>) {
    let roster = config.roster();
    let peer = if roster.node(me) == from { to } else { from };
    let peer = roster
        .member(peer)
        .expect("the lanes of the quorum are between members");
    at_member(config, me, stage, |at, cx| manager::on_connection_lost(at, cx, peer));
}
