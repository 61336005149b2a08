//! Client requests at a server: connections, reads, and writes that go to the leader. ZooKeeper: `ZooKeeperServer`,
//! `FollowerRequestProcessor`, `LearnerHandler`.

use super::connections::Connection;
use super::member::{Phase, Role, Stage};
use super::{Context, Side, broadcast};
use crate::message::zab::{Content, Msg, Zxid, last};
use crate::terms::members::NodeId;

/// Handles a connection request. ZooKeeper: `ZooKeeperServer.processConnectRequest`, `LearnerZooKeeperServer.revalidateSession`.
pub fn on_connect(at: Side<'_>, cx: &mut Context<'_>, client: NodeId, seen: Zxid) {
    let is_behind = seen > last(at.log.tree());
    if is_behind && cx.config().rules.seen_zxid_checked.is_on() {
        return cx.send(client, Msg::Closed);
    }
    match at.member.role {
        Role::Leading(ref leading) if leading.stage == Stage::Established => {
            at.member.service.own(client, at.me);
            at.member.service.connect(client, Connection::Open);
            cx.send(client, Msg::Tree(at.log.tree().to_vec()));
        }
        // Differs from Kafka: a ZooKeeper server serves clients as soon as it has the leader's history, so it may
        // return an older tree. A real server waits for `UPTODATE`.
        Role::Following {
            leader,
            phase: Phase::Broadcast,
        } => {
            at.member.service.connect(client, Connection::Asked);
            cx.send(leader, Msg::Revalidate(client));
        }
        Role::Leading(_) | Role::Following { .. } | Role::Looking { .. } | Role::Down => {
            cx.send(client, Msg::Closed);
        }
    }
}

/// Moves the client's session to the server that asks for it. ZooKeeper: `SessionTracker.setOwner`.
pub fn on_revalidate(at: Side<'_>, cx: &mut Context<'_>, from: NodeId, client: NodeId) {
    if let Role::Leading(leading) = &at.member.role
        && leading.synced.contains(from)
    {
        at.member.service.own(client, from);
        cx.send(from, Msg::Validated(client));
    }
}

/// Opens the connection after the leader has confirmed the session.
pub fn on_validation_response(at: Side<'_>, cx: &mut Context<'_>, from: NodeId, client: NodeId) {
    let follows = matches!(at.member.role, Role::Following { leader, .. } if leader == from);
    if follows && at.member.service.connection(client) == Some(Connection::Asked) {
        at.member.service.connect(client, Connection::Open);
        cx.send(client, Msg::Tree(at.log.tree().to_vec()));
    }
}

/// Returns the tree as applied on this server, which may be behind.
pub fn on_read(at: Side<'_>, cx: &mut Context<'_>, client: NodeId) {
    match at.member.service.connection(client) {
        Some(Connection::Open) => cx.send(client, Msg::Tree(at.log.tree().to_vec())),
        Some(Connection::Asked) | None => cx.send(client, Msg::Closed),
    }
}

/// Handles a client's write. The leader proposes it, a follower forwards it.
pub fn on_request(at: Side<'_>, cx: &mut Context<'_>, client: NodeId, content: &Content) {
    let leader = match &at.member.role {
        Role::Leading(_) => Some(at.me),
        Role::Following { leader, .. } => Some(*leader),
        Role::Looking { .. } | Role::Down => None,
    };
    match leader.filter(|_| at.member.service.connection(client) == Some(Connection::Open)) {
        None => cx.send(client, Msg::Closed),
        Some(leader) => {
            at.member.service.waiting.push((client, content.clone()));
            if leader == at.me {
                broadcast::on_write(at, cx, content.clone());
            } else {
                cx.send(leader, Msg::Request(client, content.clone()));
            }
        }
    }
}

/// Proposes a write that a follower forwarded. Ignores it if the client has connected to another server since. ZooKeeper:
/// `SessionTracker.checkSession`, `SessionMovedException`.
///
/// Differs from Kafka: a write that ZooKeeper rejects for coming through the wrong server leaves no transaction. A real
/// leader creates an error transaction, to bring the rejection to the follower.
pub fn on_forwarded(at: Side<'_>, cx: &mut Context<'_>, from: NodeId, client: NodeId, content: &Content) {
    let Role::Leading(leading) = &at.member.role else {
        return;
    };
    let has_moved = !at.member.service.is_owned(client, from) && cx.config().rules.session_owner_checked.is_on();
    if leading.synced.contains(from) && !has_moved {
        broadcast::on_write(at, cx, content.clone());
    }
}

impl Side<'_> {
    /// Responds to clients whose writes were applied from position `from` on. ZooKeeper: `FinalRequestProcessor`.
    pub(super) fn answer(&mut self, cx: &mut Context<'_>, from: u32) {
        let waiting = &mut self.member.service.waiting;
        for (at, txn) in self.log.tree().iter().enumerate().skip(from as usize) {
            if let Some(place) = waiting.iter().position(|(_, content)| *content == txn.content) {
                let (client, content) = waiting.remove(place);
                cx.send(client, Msg::Written(content, self.log.tree()[..=at].to_vec()));
            }
        }
    }
}
