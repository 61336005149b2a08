//! Dispatches the inputs that a migrating cluster handles differently from a cluster with ZooKeeper.

use sim_core::Input;

use super::unhandled::{Nothing, unexpected};
use crate::control::{kraft, zookeeper};
use crate::message::migration::MigrationMsg;
use crate::message::zookeeper::ZkResponse;
use crate::message::{Command, Msg};
use crate::migration::{self, ModeSide, ProcessSide, QuorumSide, TreeSide, broker, quorum, replica, znodes};
use crate::state::controlled_shutdowns::Read;
use crate::state::slots::Slot;
use crate::terms::ids::{BrokerId, ControllerEpoch, Node};
use crate::terms::migration::{Mode, Step};
use crate::terms::{Lane, Local, Timer};
use crate::{Context, Kafka, Stage};

/// Dispatches an input. Returns false if the migration does not change its handler.
pub(super) fn step(node: Node, input: &Input<Kafka>, stage: &mut Stage<'_>) -> bool {
    match (node, input) {
        (Node::Controller, Input::Local(Local::Reconnected)) => stage.run::<Nothing>((), |_, _| {}),
        (Node::Controller, _) => stage.run::<QuorumSide>((), |at, cx| at_controller(at, cx, input)),
        (Node::ZooKeeper, Input::Received { .. } | Input::Commanded(_) | Input::Fired(Timer::Session(_))) => {
            stage.run::<TreeSide>((), |at, cx| at_zookeeper(at, cx, input));
        }
        (Node::Broker(me), Input::Received { msg, .. }) => return received(me, msg, stage),
        (Node::Broker(me), _) => return at_broker(me, input, stage),
        _ => return false,
    }
    true
}

fn at_controller(at: QuorumSide<'_>, cx: &mut Context<'_>, input: &Input<Kafka>) {
    match input {
        Input::Received {
            from,
            msg: Msg::Migration(msg),
            ..
        } => match (from, &**msg) {
            (Node::ZooKeeper, MigrationMsg::Response(response)) => migration::on_response(at, cx, response),
            (Node::Broker(id), MigrationMsg::Register(epoch, directory)) => {
                quorum::on_register(at, cx, *id, Mode::Hybrid, *epoch, *directory);
            }
            _ => unexpected(*from, msg),
        },
        Input::Received {
            from: Node::Broker(id),
            msg,
            ..
        } => asked_at_controller(at, cx, *id, msg),
        Input::Received { from, msg, .. } => unexpected(*from, msg),
        Input::Fired(Timer::Session(id)) => quorum::on_event(at, cx, |at, cx| kraft::on_session_end(at, cx, *id)),
        Input::Fired(Timer::Balance) => quorum::on_event(at, cx, kraft::on_balance),
        Input::Fired(timer) => unexpected(Node::Controller, timer),
        Input::Commanded(Command::Migration(command)) => quorum::on_step(at, cx, *command),
        Input::Commanded(command) => quorum::on_command(at, cx, command),
        Input::Disconnected(Slot::Queue(Node::ZooKeeper, ..)) => migration::on_connection_lost(at, cx),
        // The sessions of brokers end by timeout.
        Input::Disconnected(_) => {}
        Input::Local(local) => unexpected(Node::Controller, local),
    }
}

fn asked_at_controller(at: QuorumSide<'_>, cx: &mut Context<'_>, id: BrokerId, msg: &Msg) {
    if let Msg::Register { epoch, directory, .. } = msg {
        return quorum::on_register(at, cx, id, Mode::Kraft, *epoch, *directory);
    }
    quorum::on_event(at, cx, |at, cx| match msg {
        Msg::Heartbeat(..) | Msg::AlterPartition(_) | Msg::AssignDirectory { .. } => {
            kraft::on_request(at, cx, id, msg, Read::default());
        }
        _ => unexpected(Node::Broker(id), msg),
    });
}

fn at_zookeeper(at: TreeSide<'_>, cx: &mut Context<'_>, input: &Input<Kafka>) {
    match input {
        Input::Received {
            from: Node::Broker(id),
            msg,
            ..
        } => znodes::on_event(at, cx, |at, cx| match msg {
            Msg::Zk(epoch, request) => zookeeper::on_request(at, cx, *id, *epoch, request),
            Msg::AlterPartition(alter) => zookeeper::on_isr_write(at, cx, *id, alter),
            _ => unexpected(Node::Broker(*id), msg),
        }),
        Input::Received {
            from,
            msg: Msg::Migration(msg),
            ..
        } => match &**msg {
            MigrationMsg::Request(request) => znodes::on_request(at, cx, request),
            _ => unexpected(*from, msg),
        },
        Input::Fired(Timer::Session(id)) => znodes::on_event(at, cx, |at, cx| zookeeper::on_session_end(at, cx, *id)),
        Input::Commanded(Command::Migration(command)) => match command.step() {
            Step::DeleteController => znodes::on_delete_controller(at, cx),
            Step::DeleteMigration => at.nodes.migration = None,
            Step::SetControllerEpoch(epoch) => at.tree.controller_epoch = ControllerEpoch(epoch),
            step => unexpected(Node::ZooKeeper, &step),
        },
        _ => unexpected(Node::ZooKeeper, &format_args!("{input:?}")),
    }
}

fn at_broker(me: BrokerId, input: &Input<Kafka>, stage: &mut Stage<'_>) -> bool {
    let key = (me,);
    match input {
        Input::Local(Local::Start) => stage.run::<ProcessSide>(key, broker::on_start),
        Input::Local(Local::Stop) => stage.run::<ProcessSide>(key, broker::on_stop),
        Input::Local(Local::Wipe) => stage.run::<ProcessSide>(key, broker::on_wipe),
        Input::Local(Local::End(end)) => stage.run::<ProcessSide>(key, |at, cx| broker::on_end(at, cx, *end)),
        Input::Local(Local::Publish(partition)) => stage.run::<ModeSide>((me, *partition), replica::on_publish),
        Input::Local(Local::PublishChange(partition)) => {
            stage.run::<ModeSide>((me, *partition), replica::on_publish_change);
        }
        Input::Fired(Timer::Heartbeat) => stage.run::<ProcessSide>(key, broker::on_heartbeat_due),
        Input::Fired(Timer::Migration(timer)) => {
            stage.run::<ProcessSide>(key, |at, cx| broker::on_timer(at, cx, *timer))
        }
        Input::Disconnected(Slot::Queue(Node::ZooKeeper, _, Lane::Session)) => {
            stage.run::<ProcessSide>(key, broker::on_zk_lost)
        }
        Input::Disconnected(Slot::Queue(Node::Controller, _, Lane::Control)) => {
            stage.run::<ProcessSide>(key, |mut at, cx| at.with_lifecycle(cx, crate::broker::on_control_lost));
        }
        Input::Commanded(Command::Migration(command)) => stage.run::<ProcessSide>(key, |at, cx| match command.step() {
            Step::Configure { mode, .. } => at.broker.configured = mode,
            Step::RestartAs { mode, .. } => broker::on_restart(at, cx, mode),
            step => unexpected(Node::Broker(me), &step),
        }),
        _ => return false,
    }
    true
}

fn received(me: BrokerId, msg: &Msg, stage: &mut Stage<'_>) -> bool {
    let key = (me,);
    match msg {
        Msg::DuplicateRegistration => {
            stage.run::<ProcessSide>(key, |mut at, cx| at.with_lifecycle(cx, crate::broker::on_duplicate));
        }
        Msg::HeartbeatAnswer(epoch, standing) => stage.run::<ProcessSide>(key, |mut at, cx| {
            at.with_lifecycle(cx, |at, cx| {
                crate::broker::on_heartbeat_response(at, cx, *epoch, *standing)
            });
        }),
        Msg::Snapshot(cluster) => stage.run::<ProcessSide>(key, |at, cx| broker::on_snapshot(at, cx, cluster)),
        Msg::Metadata(records) => stage.run::<ProcessSide>(key, |at, cx| broker::on_metadata(at, cx, records)),
        Msg::ZkAnswer(response) if is_for_broker(response) => {
            stage.run::<ProcessSide>(key, |at, cx| broker::on_zk_response(at, cx, response));
        }
        Msg::UpdateMetadata(request) => {
            stage.run::<ProcessSide>(key, |at, cx| broker::on_update_metadata(at, cx, request))
        }
        Msg::LeaderAndIsr(request) => {
            stage.run::<ModeSide>((me, request.partition), |at, cx| {
                replica::on_leader_and_isr(at, cx, request)
            });
        }
        Msg::StopReplica(request) => {
            stage.run::<ModeSide>((me, request.partition), |at, cx| {
                replica::on_stop_replica(at, cx, request)
            });
        }
        Msg::Migration(inner) => match **inner {
            MigrationMsg::Full(sender, partition, named) => {
                stage.run::<ModeSide>((me, partition), |at, cx| {
                    replica::on_full_request(at, cx, sender, named)
                });
            }
            _ => unexpected(Node::Broker(me), msg),
        },
        _ => return false,
    }
    true
}

/// Whether a response is for the broker itself. All others are for the controller on it.
fn is_for_broker(response: &ZkResponse) -> bool {
    matches!(
        response,
        ZkResponse::Connected(_) | ZkResponse::NodeExists | ZkResponse::Expired(_) | ZkResponse::Config(..)
    )
}
