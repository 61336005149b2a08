//! Delays actions so that concurrent ones happen in the order of a recording.
//!
//! An action that is too early waits, at most for [`PATIENCE`]. Then it happens, and the comparison shows the difference. Only
//! the writes of a controller over a slow link, and the replication of long logs, wait without a limit.

use std::collections::BTreeMap;

use models::consensus::raft::member::Role as RaftRole;
use models::consensus::raft::rules::PreVote;
use models::message::zookeeper::{Request, Write};
use models::message::{Msg, RequestedState};
use models::metadata::{BrokerState, LogRecord};
use models::state::broker::Stage;
use models::state::kraft::Controller;
use models::state::replica::{Leading, Role};
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, ControllerEpoch, ControllerId, Node, Partition};
use models::terms::members::NodeId as Member;
use models::terms::{Lane, Timer};
use models::{Kafka, World};
use sim_cluster::state::{is_working, life, links, log, next_message, replica, tree};
use sim_core::{Action, Instant, Span, Timed};
use sim_tools::ids::{LeaderEpoch, NodeId};

use super::build::Blueprint;
use super::state_change::shown;
use super::zookeeper;
use crate::Hints;
use crate::hints::Copying;

/// The maximum delay of an action. The ISR check of a leader may wait until the next check.
const PATIENCE: Span = Span::from_s(3);
/// The time from the last fetch of a long log until the follower is in the ISR.
const LAST_COPIES: Span = Span::from_ms(300);
/// The interval at which a delayed action is checked again.
const CHECK_AGAIN: Span = Span::from_ms(20);

/// The order of the recording, and the actions that wait for others.
#[derive(Debug)]
pub(super) struct Delays {
    /// The random choices of the recording.
    pub(super) hints: Hints,
    /// Whether each broker is fenced, by the metadata log.
    fenced: BTreeMap<BrokerId, bool>,
    /// The time since which each action waits. A record of the controller clears it.
    waiting: BTreeMap<Action<Kafka>, Instant>,
    /// The epoch of the last controller with ZooKeeper.
    controller_epoch: ControllerEpoch,
}

/// The state before an action.
#[derive(Clone, Copy)]
pub(super) struct Moment<'a, 'm> {
    pub(super) timed: &'a Timed<'m, Kafka>,
    pub(super) blueprint: &'a Blueprint,
}

impl<'a, 'm> Moment<'a, 'm> {
    pub(super) fn world(self) -> &'a World<'m> {
        &self.timed.world
    }

    /// Returns true if this timer fires within this time.
    fn is_due(self, node: Node, timer: Timer, within: Span) -> bool {
        self.timed
            .deadline(node, timer)
            .is_some_and(|at| at <= self.timed.now() + within)
    }
}

impl Delays {
    /// Returns the delays at the beginning of a recording.
    pub(super) fn new(hints: Hints) -> Self {
        Self {
            hints,
            fenced: BTreeMap::new(),
            waiting: BTreeMap::new(),
            controller_epoch: ControllerEpoch::default(),
        }
    }

    /// Returns brokers that start together in the order in which they register.
    pub(super) fn start_order(&mut self, together: Vec<BrokerId>) -> Vec<BrokerId> {
        let mut left = together;
        let mut order = Vec::new();
        while let Some(first) = self.hints.first_to_register(&left).or_else(|| left.first().copied()) {
            left.retain(|id| *id != first);
            order.push(first);
        }
        order
    }

    /// Returns how long this action waits, or `None` if it can happen now.
    pub(super) fn delay(&mut self, at: &Moment<'_, '_>, action: &Action<Kafka>) -> Option<Span> {
        if self.writes_later(at, action) || self.copies_later(at, action) {
            return Some(CHECK_AGAIN);
        }
        let waits = match action {
            Action::Fire(Node::Controller | Node::Voter(_), Timer::Session(id)) => self.expires_later(at, *id),
            Action::Fire(Node::Voter(id), Timer::Election(_) | Timer::FetchTimeout) => self.stands_later(at, *id),
            Action::Deliver(Slot::Queue(Node::Voter(id), Node::Voter(_), _)) => self.loses_election(at, *id),
            Action::Deliver(lane @ Slot::Queue(Node::Broker(id), Node::Controller | Node::Voter(_), Lane::Control)) => {
                self.is_unfenced_later(at, *id, *lane)
            }
            Action::Deliver(Slot::Queue(Node::Broker(follower), Node::Broker(leader), Lane::Fetch(partition))) => {
                self.joins_later(at, *follower, *leader, *partition)
            }
            Action::Deliver(Slot::Queue(Node::Broker(id), Node::ZooKeeper, Lane::Session)) => {
                self.is_elected_later(at, *id)
            }
            Action::Fire(Node::Broker(leader), Timer::Lag(partition, follower)) => {
                self.lags_later(at, *leader, *partition, *follower)
            }
            Action::Fire(Node::Broker(leader), Timer::IsrCheck) => {
                let mut hosted = at.blueprint.config().hosted(*leader);
                hosted.any(|partition| self.leave_later(at, *leader, partition))
            }
            _ => false,
        };
        if !waits {
            return None;
        }
        if !self.waiting.contains_key(action) {
            self.hints.count();
            self.waiting.insert(action.clone(), at.timed.now());
        }
        let next_check = match action {
            Action::Fire(Node::Voter(_), Timer::Election(_) | Timer::FetchTimeout) => Span::ZERO,
            _ => at.blueprint.config().times.isr_check,
        };
        (at.timed.now() < self.waiting[action] + PATIENCE.max(next_check)).then_some(CHECK_AGAIN)
    }

    /// Notes a record of the controller.
    pub(super) fn written(&mut self, record: &LogRecord) {
        self.waiting.clear();
        match record {
            LogRecord::RegisterBroker(id, _) => {
                self.fenced.insert(*id, true);
            }
            LogRecord::BrokerChange(id, _, BrokerState::Fenced) => {
                if self.fenced.insert(*id, true) == Some(false) {
                    self.hints.first_to_expire(&[*id]);
                }
            }
            LogRecord::BrokerChange(id, _, BrokerState::Unfenced) => {
                if self.fenced.insert(*id, false) == Some(true) {
                    self.hints.first_to_unfence(&[*id]);
                }
            }
            LogRecord::BrokerChange(_, _, BrokerState::ShuttingDown | BrokerState::Controlling) => {}
            LogRecord::Topic(_) | LogRecord::RemoveTopic(_) => {}
            LogRecord::Config(..) | LogRecord::ClearElr(_) => {}
            LogRecord::Partition(..) | LogRecord::PartitionChange(..) | LogRecord::Directories(..) => {}
        }
    }

    /// Returns true if the session of another broker expires first in the recording, and is about to expire too.
    ///
    /// The order depends on the phases of the heartbeats. 4.x checks sessions four times per session timeout, in the order of a
    /// hash table.
    fn expires_later(&self, at: &Moment<'_, '_>, id: BrokerId) -> bool {
        let times = &at.blueprint.config().times;
        let window = times.heartbeat + Span::from_us(times.session.as_us() / 4);
        let Some((keeper, Controller { cluster, timers, .. })) = controller(at.world()) else {
            return false;
        };
        let alive = |id: &BrokerId| cluster.is_live(*id);
        let soon = |id: &BrokerId| {
            let session = Timer::Session(*id);
            alive(id) && timers.is_armed(session) && at.is_due(keeper, session, window)
        };
        let among: Vec<NodeId> = at.blueprint.config().broker_ids().filter(soon).collect();
        among.contains(&id) && self.hints.next_to_expire(&among).is_some_and(|first| first != id)
    }

    /// Notes the new leader of the quorum, or the new controller with ZooKeeper.
    pub(super) fn leads(&mut self, id: NodeId) {
        self.hints.next_controller(&[id]);
        self.waiting.clear();
    }

    /// Returns true if a controller is a candidate in an epoch that the recording skips. Its requests wait for its next attempt.
    fn loses_election(&self, at: &Moment<'_, '_>, id: ControllerId) -> bool {
        let member = at.blueprint.config().roster().controller(id);
        let Value::RaftManager(manager) = at.world().get(Slot::RaftManager(member)) else {
            return false;
        };
        let epoch = manager.member.epoch().0.into();
        matches!(manager.member.role, RaftRole::Candidate { .. }) && self.hints.wins_next_election(NodeId(id.0), epoch)
    }

    /// Returns true if another controller is elected in the recording.
    ///
    /// With pre-votes the last candidate is elected, because the others grant their votes only after their own fetch timeout.
    fn stands_later(&self, at: &Moment<'_, '_>, id: ControllerId) -> bool {
        let roster = at.blueprint.config().roster();
        let manager = |member: Member| match at.world().get(Slot::RaftManager(member)) {
            Value::RaftManager(manager) => manager,
            other => panic!("the slot of a member holds {other:?}"),
        };
        let could = |member: Member| manager(member).member.is_up() && !manager(member).timers.is_frozen();
        let votes = |id: Member| roster.is_voter(&manager(id).log, manager(id).member.key(id));
        let standing = roster
            .controllers()
            .filter(|(member, _)| could(*member) && votes(*member));
        let standing: Vec<(Member, ControllerId)> = standing.collect();
        let among: Vec<NodeId> = standing.iter().map(|(_, id)| NodeId(id.0)).collect();
        let own = NodeId(id.0);
        let Some(next) = self.hints.next_to_control(&among) else {
            return false;
        };
        let follows = |member: &Member| matches!(manager(*member).member.role, RaftRole::Follower(_));
        let mut others = standing
            .iter()
            .filter(|(_, other)| *other != id)
            .map(|(member, _)| member);
        match &manager(roster.controller(id)).member.role {
            _ if roster.raft.rules.pre_vote == PreVote::Off => next != own,
            RaftRole::Unattached | RaftRole::Resigned => next != own,
            RaftRole::Follower(_) => next == own && others.any(follows),
            RaftRole::Down | RaftRole::Prospective { .. } | RaftRole::Candidate { .. } | RaftRole::Leader(_) => false,
        }
    }

    /// Returns true if another broker creates the znode of the controller first in the recording.
    fn is_elected_later(&self, at: &Moment<'_, '_>, id: BrokerId) -> bool {
        if !zookeeper::is_elected_next(at.world(), id) {
            return false;
        }
        let among = zookeeper::candidates(at.world(), at.blueprint);
        let next = self.hints.next_to_control(&among);
        next.is_some_and(|next| next != id) || self.misses_a_leader(at)
    }

    /// Returns true if a dead leader still has a session that ended before the next controller was elected in the recording.
    fn misses_a_leader(&self, at: &Moment<'_, '_>) -> bool {
        let Some(tree) = tree(at.world()) else {
            return false;
        };
        let lingers = |id: BrokerId| {
            let life = life(at.world(), id);
            life.stage == Stage::Down && tree.is_session(id, life.epoch)
        };
        let is_gone_next = |partition| {
            let next = self.hints.next_state(&at.blueprint.name(partition));
            next.is_some_and(|next| next.leader.0.is_none())
        };
        let mut led = tree.cluster.partitions();
        led.any(|(partition, state)| state.leader.is_some_and(lingers) && is_gone_next(partition))
    }

    /// Returns true if a controller with a slow link to ZooKeeper writes the state of a partition earlier than in the recording.
    ///
    /// Kafka's controller reads several znodes before each write. The model does not have these reads.
    fn writes_later(&self, at: &Moment<'_, '_>, action: &Action<Kafka>) -> bool {
        let Action::Deliver(lane @ Slot::Queue(_, Node::ZooKeeper, Lane::Session)) = action else {
            return false;
        };
        let by = at.timed.detour(*lane);
        let Some(Msg::Zk(_, request)) = next_message(at.world(), *lane).filter(|_| by > Span::ZERO) else {
            return false;
        };
        let known = Span::from_us((at.timed.now() + by).as_us());
        let Request::Multi { writes, .. } = &**request else {
            return false;
        };
        writes.iter().any(|write| match write {
            Write::State(stored) => {
                let partition = at.blueprint.name(stored.partition);
                !self.hints.is_shown_by(known, &partition, &shown(&stored.state))
            }
            _ => false,
        })
    }

    /// Notes the new controller with ZooKeeper.
    pub(super) fn elected(&mut self, world: &World<'_>) {
        let Some(tree) = tree(world) else { return };
        if let Some(id) = tree.controller
            && tree.controller_epoch > self.controller_epoch
        {
            self.controller_epoch = tree.controller_epoch;
            self.leads(id);
        }
    }

    /// Returns true if another broker that waits too is unfenced first in the recording.
    fn is_unfenced_later(&self, at: &Moment<'_, '_>, id: BrokerId, lane: Slot) -> bool {
        let asks = |msg: &Msg| matches!(msg, Msg::Heartbeat(_, RequestedState::Serve));
        let asks = |msg: &Msg| asks(msg) || matches!(msg, Msg::Forwarded(request) if asks(request));
        if !next_message(at.world(), lane).is_some_and(asks) || !waits_for_unfencing(at.world(), id) {
            return false;
        }
        let all = at.blueprint.config().broker_ids();
        let among: Vec<NodeId> = all.filter(|id| waits_for_unfencing(at.world(), *id)).collect();
        self.hints.next_to_unfence(&among).is_some_and(|first| first != id)
    }

    /// Returns true if this fetch may add its follower to the ISR, and another one was added first in the recording.
    fn joins_later(&self, at: &Moment<'_, '_>, follower: BrokerId, leader: BrokerId, partition: Partition) -> bool {
        let Some(leading) = leading(at.world(), leader, partition) else {
            return false;
        };
        if leading.isr.contains(&follower) {
            return false;
        }
        let Some(next) = self.hints.next_state(&at.blueprint.name(partition)) else {
            return false;
        };
        let can_join = |id: &BrokerId| !leading.isr.contains(id) && *id != leader && is_working(at.world(), *id);
        !next.isr.contains(&follower) && next.isr.iter().any(can_join)
    }

    /// Returns true if a follower outside the ISR replicates a long log faster than in the recording.
    fn copies_later(&self, at: &Moment<'_, '_>, action: &Action<Kafka>) -> bool {
        let Action::Deliver(lane @ Slot::Queue(Node::Broker(follower), Node::Broker(leader), Lane::Fetch(partition))) =
            action
        else {
            return false;
        };
        if !at.blueprint.is_long(*partition) {
            return false;
        }
        let Some(Msg::Fetch(fetch)) = next_message(at.world(), *lane) else {
            return false;
        };
        let replica = replica(at.world(), *leader, *partition);
        let Role::Leader(leading) = &replica.role else {
            return false;
        };
        if leading.isr.contains(follower) {
            return false;
        }
        let epoch = LeaderEpoch(replica.leader_epoch.signed());
        let name = at.blueprint.name(*partition);
        match self.hints.copying(&name, epoch, *follower) {
            Some(Copying::Until(joined)) => Span::from_us((at.timed.now() + LAST_COPIES).as_us()) < joined,
            Some(Copying::UpTo(end)) => {
                let log = log(at.world(), *leader, *partition);
                fetch.from < log.end() && i64::from(fetch.from.0) >= end.0
            }
            None => false,
        }
    }

    /// Returns the replicas that the next state of the recording removes from the ISR.
    fn leaving(&self, at: &Moment<'_, '_>, leading: &Leading, partition: Partition) -> Vec<BrokerId> {
        let Some(next) = self.hints.next_state(&at.blueprint.name(partition)) else {
            return Vec::new();
        };
        let leaves = |id: &BrokerId| !next.isr.contains(id);
        leading.isr.iter().copied().filter(leaves).collect()
    }

    /// Returns true if this follower lags, and another one left the ISR first in the recording.
    fn lags_later(&self, at: &Moment<'_, '_>, leader: BrokerId, partition: Partition, follower: BrokerId) -> bool {
        let Some(leading) = leading(at.world(), leader, partition) else {
            return false;
        };
        let leaving = self.leaving(at, leading, partition);
        leading.isr.contains(&follower) && !leaving.is_empty() && !leaving.contains(&follower)
    }

    /// Returns true if the replicas that the ISR check removed in the recording are about to lag, but do not yet.
    fn leave_later(&self, at: &Moment<'_, '_>, leader: BrokerId, partition: Partition) -> bool {
        let replica = replica(at.world(), leader, partition);
        let Role::Leader(leading) = &replica.role else {
            return false;
        };
        let lags = |id: &BrokerId| leading.peer(*id).is_some_and(|peer| peer.lagging);
        let leaving = self.leaving(at, leading, partition);
        let next_check = at.blueprint.config().times.isr_check;
        let soon = |id: &BrokerId| {
            let lag = Timer::Lag(partition, *id);
            replica.timers.is_armed(lag) && at.is_due(Node::Broker(leader), lag, next_check)
        };
        leaving.iter().any(|id| !lags(id))
            && leaving.iter().all(|id| lags(id) || soon(id))
            && leading.isr.iter().all(|id| !lags(id) || leaving.contains(id))
    }
}

fn waits_for_unfencing(world: &World<'_>, id: BrokerId) -> bool {
    let Some((keeper, controller)) = controller(world) else {
        return false;
    };
    let known = controller.cluster.broker(id).copied();
    let cut = links(world).is_cut(Node::Broker(id), keeper);
    let life = life(world, id);
    let serves = matches!(life.stage, Stage::Loaded | Stage::Serving) && !life.timers.is_frozen();
    known.is_some_and(|known| known.is_fenced() && known.epoch == life.epoch) && serves && !cut
}

/// Returns the active controller and its state.
fn controller<'w>(world: &'w World<'_>) -> Option<(Node, &'w Controller)> {
    let Some(roster) = &world.config().quorum else {
        return match world.get(Slot::Controller) {
            Value::Controller(controller) => Some((Node::Controller, controller)),
            other => panic!("the slot of the controller holds {other:?}"),
        };
    };
    let active = |id: Member| match world.get(Slot::QuorumController(id)) {
        Value::QuorumController(controller) => Some((controller.active?, id, &controller.controller)),
        other => panic!("the slot of a controller holds {other:?}"),
    };
    let newest = roster
        .controllers()
        .filter_map(|(id, _)| active(id))
        .max_by_key(|(epoch, id, _)| (*epoch, *id));
    newest.map(|(_, id, controller)| (roster.node(id), controller))
}

fn leading<'w>(world: &'w World<'_>, id: BrokerId, partition: Partition) -> Option<&'w Leading> {
    match &replica(world, id, partition).role {
        Role::Leader(leading) => Some(leading),
        Role::Follower(_) | Role::Offline => None,
    }
}
