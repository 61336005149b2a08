//! Dispatches inputs that only occur with individually simulated ZooKeeper servers.

use sim_core::Input;

use super::groups::{
    between_replicas, from_client, from_controller, of_quorum, of_zk_controller, to_client, to_controller,
};
use super::unhandled::unexpected;
use crate::control::zookeeper::ensemble::{ServerSide, SessionSide, server, session};
use crate::message::Msg;
use crate::state::broker::Life;
use crate::state::ensemble::ZkSession;
use crate::state::slots::{Slot, Value};
use crate::terms::ids::{BrokerId, Node, ServerId};
use crate::terms::{Lane, Local};
use crate::{Kafka, Stage};

sim_core::footprint! { Kafka, Slot, Value;
    /// The ZooKeeper client of a broker, with its process. After a clean shutdown, the client remains to close its session.
    pub struct ClientInProcess(me: BrokerId) {
        session: write ZkSession(me),
        life: read Life(me),
    }
}

impl<'a> ClientInProcess<'a> {
    fn client(self) -> SessionSide<'a> {
        let Self { me, session, .. } = self;
        SessionSide { me, session }
    }
}

/// Dispatches an input of a ZooKeeper server.
pub(super) fn at_server(me: ServerId, input: &Input<Kafka>, stage: &mut Stage<'_>) {
    match input {
        Input::Received { from, msg, .. } => match msg {
            Msg::Zab(msg) => stage.run::<ServerSide>((me,), |at, cx| server::on_message(at, cx, *from, msg)),
            Msg::ZkTouch(id, epoch) => {
                stage.run::<ServerSide>((me,), |at, cx| server::on_session_touch(at, cx, *id, *epoch));
            }
            to_controller!() | from_controller!() | Msg::AlterPartition(_) | Msg::Altered(_) | between_replicas!() => {
                unexpected(*from, msg)
            }
            from_client!() | to_client!() | of_zk_controller!() | Msg::Zk(..) | Msg::ZkAnswer(_) => {
                unexpected(*from, msg)
            }
            Msg::ZkReply(..) | of_quorum!() | Msg::Call(_) => unexpected(*from, msg),
        },
        Input::Fired(timer) => stage.run::<ServerSide>((me,), |at, cx| server::on_timer(at, cx, *timer)),
        Input::Disconnected(Slot::Queue(Node::Server(peer), ..)) => {
            stage.run::<ServerSide>((me,), |at, cx| server::on_lost(at, cx, *peer));
        }
        Input::Disconnected(lane) => unexpected(Node::Server(me), lane),
        Input::Local(Local::StartMember) => stage.run::<ServerSide>((me,), server::on_start),
        Input::Local(Local::EndMember(end)) => {
            stage.run::<ServerSide>((me,), |at, cx| server::on_end(at, cx, *end));
        }
        Input::Local(local) => unexpected(Node::Server(me), local),
        Input::Commanded(command) => unexpected(Node::Server(me), command),
    }
}

/// Passes a broker's request to the ZooKeeper client in its process.
pub(super) fn asked(from: Node, msg: &Msg, stage: &mut Stage<'_>) {
    let Node::Broker(id) = from else {
        return unexpected(from, msg);
    };
    stage.run::<ClientInProcess>((id,), |at, cx| {
        if at.life.is_up() {
            session::on_request(at.client(), cx, msg);
        } else {
            session::on_last_request(at.client(), cx, msg);
        }
    });
}

/// Dispatches a message from a server to a broker's ZooKeeper client.
pub(super) fn at_client(me: BrokerId, from: ServerId, msg: &Msg, stage: &mut Stage<'_>) {
    match msg {
        Msg::Zab(msg) => stage.run::<SessionSide>((me,), |at, cx| session::on_message(at, cx, from, msg)),
        Msg::ZkReply(zxid, msg) => stage.run::<SessionSide>((me,), |at, cx| session::on_reply(at, cx, *zxid, msg)),
        to_controller!() | from_controller!() | Msg::AlterPartition(_) | Msg::Altered(_) | between_replicas!() => {
            unexpected(Node::Server(from), msg)
        }
        from_client!() | to_client!() | of_zk_controller!() | Msg::Zk(..) | Msg::ZkAnswer(_) => {
            unexpected(Node::Server(from), msg)
        }
        Msg::ZkTouch(..) | of_quorum!() | Msg::Call(_) => unexpected(Node::Server(from), msg),
    }
}

/// Handles a disconnect or a refused connection of a broker's ZooKeeper client.
pub(super) fn lost(me: BrokerId, server: ServerId, stage: &mut Stage<'_>) {
    stage.run::<SessionSide>((me,), |at, cx| session::on_closed(at, cx, server));
}

/// Handles a disconnect that the broker has received from its ZooKeeper client.
pub(super) fn loss_noticed(me: BrokerId, lane: Lane, stage: &mut Stage<'_>) {
    stage.run::<SessionSide>((me,), |at, cx| session::on_disconnect_received(at, cx, lane));
}

/// Connects to the next server.
pub(super) fn retry(me: BrokerId, stage: &mut Stage<'_>) {
    stage.run::<ClientInProcess>((me,), |at, cx| {
        if at.life.is_up() {
            session::on_retry(at.client(), cx);
        } else {
            session::on_retry_after_exit(at.client());
        }
    });
}
