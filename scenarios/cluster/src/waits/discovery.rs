//! The time until a broker learns what the model tells it at once.

use std::collections::BTreeMap;

use models::Kafka;
use models::message::Msg;
use models::message::raft::Msg as RaftMsg;
use models::message::zookeeper::Request;
use models::state::broker::Stage;
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, Node};
use models::terms::{Control, Lane, Timer};
use sim_core::{Action, Instant, Span, Stream};

use super::due::Due;
use crate::peers::known_controller;
use crate::state::{life, next_message};

/// The longest time that a fetch of the metadata log waits at the leader.
const QUORUM_FETCH_WAIT: Span = Span::from_ms(500);

/// `controller.quorum.request.timeout.ms`
const QUORUM_REQUEST: Span = Span::from_s(2);

/// ZooKeeper's client sleeps up to this long before it connects again, and this long after it has tried all servers.
const ZOOKEEPER_SLEEP: Span = Span::from_s(1);

/// `resumed` has the time at which each broker has last resumed after a pause.
pub(super) fn delay(
    due: Due<'_, '_>,
    action: &Action<Kafka>,
    resumed: &BTreeMap<BrokerId, Instant>,
    random: &mut Stream,
) -> Span {
    let Action::Deliver(lane @ Slot::Queue(from, to, kind)) = *action else {
        return Span::ZERO;
    };
    let world = &due.timed.world;
    match (from, to, next_message(world, lane)) {
        (_, Node::Broker(id), Some(Msg::Metadata(_) | Msg::Snapshot(_))) => of_commit(due, id),
        (Node::Voter(_), Node::Broker(id), Some(Msg::Raft(msg)))
            if kind == Lane::Ask && matches!(**msg, RaftMsg::Begin(_)) =>
        {
            of_new_leader(due, id, from, random)
        }
        (Node::Broker(id), Node::ZooKeeper, Some(Msg::Zk(_, request)))
            if **request == Request::Connect && life(world, id).stage == Stage::Loaded =>
        {
            // Behind a cut link, the client has long been trying to connect.
            let has_resumed = resumed
                .get(&id)
                .is_some_and(|at| due.timed.now() < *at + ZOOKEEPER_SLEEP);
            if has_resumed {
                of_expired_session(world.config().control, random)
            } else {
                Span::ZERO
            }
        }
        _ => Span::ZERO,
    }
}

/// Before KIP-1166, a waiting fetch learns that a record is committed only with the next record, which is usually the idle one.
fn of_commit(due: Due<'_, '_>, id: BrokerId) -> Span {
    let world = &due.timed.world;
    let Some(roster) = world.config().quorum.as_ref() else {
        return Span::ZERO;
    };
    let is_late = !world.config().times.announces_commits && roster.controllers().count() > 1;
    let leader = known_controller(world, id).filter(|leader| is_late && roster.combined_broker(*leader) != Some(id));
    let next_record = leader.and_then(|leader| due.timed.deadline(leader, Timer::Idle));
    let wait = next_record.map_or(Span::ZERO, |at| at.saturating_since(due.timed.now()));
    // The messages behind the one that has waited come with the same response.
    if wait + Span::from_ms(5) >= QUORUM_FETCH_WAIT {
        return Span::ZERO;
    }
    wait
}

/// A broker asks random voters for the leader, and each request to the former leader waits for its timeout if that hangs. Until the
/// election is over, the broker asks again and again, so it is waiting for that one by then. Kafka: `pollFollowerAsObserver`.
fn of_new_leader(due: Due<'_, '_>, id: BrokerId, leader: Node, random: &mut Stream) -> Span {
    let world = &due.timed.world;
    let former = known_controller(world, id).filter(|former| *former != leader);
    if former.is_none_or(|former| due.peers.silence(world, id, former).is_none()) {
        return Span::ZERO;
    }
    let voters = world.config().roster().controllers().count().max(2) as u64;
    let mut wait = Span::from_us(random.below(QUORUM_REQUEST.as_us()));
    while random.below(voters) == 0 {
        wait += QUORUM_REQUEST;
    }
    wait
}

/// A broker learns that its session has expired only on a new connection. ZooKeeper: `ClientCnxn.startConnect`, `StaticHostProvider`.
fn of_expired_session(control: Control, random: &mut Stream) -> Span {
    let sleep = Span::from_us(random.below(ZOOKEEPER_SLEEP.as_us()));
    if matches!(control, Control::ZooKeeper { ensemble: 1 }) {
        return sleep + ZOOKEEPER_SLEEP;
    }
    sleep
}
