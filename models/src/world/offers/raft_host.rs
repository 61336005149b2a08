//! Actions of a KRaft quorum: elections, faults of controllers, and the connections between members.

use sim_core::{Action, Hold, Input, Offer, Op};

use super::parts::{Offers, cost_of_start, environment, fire_sessions, firing, ordered};
use crate::Kafka;
use crate::config::{Config, TimeModel};
use crate::consensus::raft::member::{Contact, Following, Role};
use crate::message::Msg;
use crate::message::raft::{Msg as RaftMsg, Notice};
use crate::state::kraft::Controller;
use crate::state::raft_host::{QuorumController, RaftManager};
use crate::state::slots::{Slot, lanes, outbound};
use crate::terms::faults::Fault;
use crate::terms::ids::{BrokerId, ControllerId, Node};
use crate::terms::members::NodeId;
use crate::terms::{End, Event, Lane, Local, Mark, Timer};

/// Elections, and the process of a dedicated controller.
pub(super) fn of_manager(config: &Config, id: NodeId, manager: &RaftManager, out: &mut Offers<'_>) {
    let roster = config.roster();
    let node = roster.node(id);
    for timer in manager.timers.ready() {
        out.push(match timer {
            // This end includes the broker of the process, so `upgrade` offers it.
            Timer::Halt if manager.host.is_unsupported => continue,
            // The controlled shutdown ends: there is a new leader, or the timeout has expired.
            Timer::Leave | Timer::Halt => end_member(config, Offer::new(Action::Fire(node, *timer)), id, End::Clean),
            timer => firing(node, *timer),
        });
    }
    if config.pace == TimeModel::Free && !manager.timers.is_frozen() {
        of_elections(config, id, manager, out);
    }
    of_log(config, id, manager, out);
    if let (Node::Voter(controller), None) = (node, roster.broker(id)) {
        of_process(config, controller, manager, out);
    }
}

/// Election timeouts without a clock. They are free for a voter without a leader, but only a few times.
/// They are also free for a prospective candidate that returns to its known leader after unanswered pre-vote requests.
/// All others spend an `expiry` fault, because the leader is alive.
///
/// Differs from Kafka: in a search, a voter gets three free election timeouts after a start or the loss of its leader.
/// Further ones count against the budget `expiry`, whereas Kafka tries for ever. A run can therefore end without an
/// active controller, and its liveness is then not judged.
fn of_elections(config: &Config, id: NodeId, manager: &RaftManager, out: &mut Offers<'_>) {
    let roster = config.roster();
    let (voters, own) = (roster.voters(&manager.log), manager.member.key(id));
    let raft = manager.raft_config(config);
    if !voters.iter().any(|voter| raft.rules.is_same(voter, own)) {
        return;
    }
    let fired = |timer| Offer::new(Action::Fire(roster.node(id), timer)).step(roster.node(id), Input::Fired(timer));
    match &manager.member.role {
        Role::Down => {}
        Role::Leader(_) if voters.iter().any(|voter| voter.id != id) && raft.rules.check_quorum.is_on() => {
            out.push(fired(Timer::CheckQuorum).spending(Fault::Expiry));
        }
        Role::Leader(_) => {}
        Role::Follower(Following {
            contact: Contact::Ended,
            ..
        }) => out.push(fired(Timer::Election(0))),
        Role::Prospective { .. } if manager.leader().is_some() => out.push(fired(Timer::Election(0))),
        Role::Unattached | Role::Prospective { .. } | Role::Candidate { .. } | Role::Follower(_) | Role::Resigned => {
            let offer = fired(Timer::Election(0));
            out.push(if manager.is_patient() {
                offer
            } else {
                offer.spending(Fault::Expiry)
            });
        }
    }
}

/// Offers a snapshot if it would cover more than the last one.
fn of_log(config: &Config, id: NodeId, manager: &RaftManager, out: &mut Offers<'_>) {
    let log = &manager.log;
    let runs = manager.member.is_up() && !manager.timers.is_frozen();
    if runs && log.snapshot_end(&config.roster().raft.rules) > log.start() {
        let node = config.roster().node(id);
        let making = Action::Environment(Event::Snapshot(node));
        out.add(making, Some(Fault::Snapshot), |offer| {
            offer.step(node, Input::Local(Local::Snapshot))
        });
    }
}

fn of_process(config: &Config, id: ControllerId, manager: &RaftManager, out: &mut Offers<'_>) {
    let member = config.roster().controller(id);
    let wiping = Action::Environment(Event::WipeController(id));
    if !manager.member.is_up() {
        let start = Action::Environment(Event::StartController(id));
        out.add(start, cost_of_start(&manager.host), |offer| {
            start_member(config, offer, member)
        });
        return out.add(wiping, Some(Fault::Wipe), |offer| wipe(offer, id));
    }
    for (event, how, fault) in [
        (Event::KillController(id), End::Kill, Fault::Kill),
        (Event::PowerController(id), End::Power, Fault::Power),
    ] {
        out.add(Action::Environment(event), Some(fault), |offer| {
            end_member(config, offer, member, how)
        });
    }
    out.add(wiping, Some(Fault::Wipe), |offer| destroy(config, offer, id));
    let resigns =
        config.pace == TimeModel::Clock && manager.member.leads() && config.roster().voters(&manager.log).len() > 1;
    let stop = Action::Environment(Event::StopController(id));
    out.add(stop, Some(Fault::Stop), |offer| {
        if resigns {
            offer.step(Node::Voter(id), Input::Local(Local::Stop))
        } else {
            end_member(config, offer, member, End::Clean)
        }
    });
    let (event, fault, timers, traffic) = if manager.timers.is_frozen() {
        (Event::ResumeController(id), None, Mark::Thaw, Op::Release(Hold::Pause))
    } else {
        (
            Event::PauseController(id),
            Some(Fault::Pause),
            Mark::Freeze,
            Op::Hold(Hold::Pause),
        )
    };
    out.add(Action::Environment(event), fault, |offer| {
        suspend_member(config, offer, member, timers, &traffic)
    });
}

/// Ends the process of a dedicated controller, and empties its data folder.
pub(super) fn destroy(config: &Config, offer: Offer<Kafka>, id: ControllerId) -> Offer<Kafka> {
    wipe(end_member(config, offer, config.roster().controller(id), End::Kill), id)
}

fn wipe(offer: Offer<Kafka>, id: ControllerId) -> Offer<Kafka> {
    offer.step(Node::Voter(id), Input::Local(Local::WipeMember))
}

/// Timers of the active controller: sessions, leader balance and idle records.
pub(super) fn of_controller(config: &Config, id: NodeId, controller: &QuorumController, out: &mut Offers<'_>) {
    let Controller { timers, silent, .. } = &controller.controller;
    fire_sessions(config, config.roster().node(id), timers.ready(), silent, out);
}

/// Commands of an operator.
pub(super) fn of_committed(config: &Config, out: &mut Offers<'_>) {
    let orders = config.admin.iter().filter(|command| command.is_for_controller());
    if !config.admin.is_empty() && out.takes(Fault::Admin) {
        for command in orders {
            let action = Action::Command(Node::Controller, command.clone());
            let complete = |_| ordered(config, Node::Controller, command);
            out.add(action, Some(Fault::Admin), complete);
        }
    }
}

/// Starts a process's member of the quorum.
pub(super) fn start_member(config: &Config, offer: Offer<Kafka>, member: NodeId) -> Offer<Kafka> {
    let node = config.roster().node(member);
    let inbound = lanes(config).into_iter().filter(|(_, to, _)| *to == node);
    let listen = |offer: Offer<Kafka>, (from, to, lane)| offer.op(Slot::Queue(from, to, lane), Op::Listen);
    let offer = match node {
        Node::Voter(_) => inbound.fold(offer, listen),
        _ => offer,
    };
    offer.step(node, Input::Local(Local::StartMember))
}

/// Ends a process's member of the quorum. Brokers get a disconnect from a controller. Members of the quorum rely on
/// their timeouts.
pub(super) fn end_member(config: &Config, offer: Offer<Kafka>, member: NodeId, how: End) -> Offer<Kafka> {
    let roster = config.roster();
    let node = roster.node(member);
    let mut offer = offer;
    if let Node::Voter(_) = node {
        for (from, to, lane) in lanes(config) {
            let slot = Slot::Queue(from, to, lane);
            if from == node {
                let told = matches!(lane, Lane::Control | Lane::Alter(_));
                offer = offer.op(slot, if told { Op::Break } else { Op::Drop });
            }
            if to == node {
                offer = offer.op(slot, Op::Refuse);
            }
        }
    }
    // A pause holds a broker's own requests, and ends with its process.
    for slot in roster
        .broker(member)
        .into_iter()
        .flat_map(|broker| outbound(config, broker))
    {
        offer = offer.op(slot, Op::Release(Hold::Pause));
    }
    for other in roster.members().filter(|other| *other != member) {
        offer = offer.op(Slot::RaftManager(other), Op::Mark(Mark::Dead(member)));
    }
    let offer = offer.step(node, Input::Local(Local::EndMember(how)));
    match node {
        Node::Voter(_) => offer.step(node, Input::Local(Local::EndController)),
        _ => offer,
    }
}

/// Suspends or resumes a process's member of the quorum.
pub(super) fn suspend_member(
    config: &Config,
    offer: Offer<Kafka>,
    member: NodeId,
    timers: Mark,
    traffic: &Op<Kafka>,
) -> Offer<Kafka> {
    let roster = config.roster();
    let node = roster.node(member);
    let mut offer = offer.op(Slot::RaftManager(member), Op::Mark(timers));
    if let Node::Voter(_) = node {
        offer = offer.op(Slot::QuorumController(member), Op::Mark(timers));
        for (from, to, lane) in lanes(config).into_iter().filter(|(_, to, _)| *to == node) {
            offer = offer.op(Slot::Queue(from, to, lane), traffic.clone());
        }
    }
    if let Some(broker) = roster.broker(member) {
        for slot in outbound(config, broker) {
            offer = offer.op(slot, traffic.clone());
        }
    }
    offer
}

/// Without a clock: marks two members as unreachable for each other after a link cut, so that a follower may look for
/// another leader.
pub(super) fn apart(config: &Config, offer: Offer<Kafka>, from: Node, to: Node) -> Offer<Kafka> {
    let Some(roster) = config.quorum.as_ref().filter(|_| config.pace == TimeModel::Free) else {
        return offer;
    };
    let (Some(a), Some(b)) = (roster.member(from), roster.member(to)) else {
        return offer;
    };
    offer
        .op(Slot::RaftManager(a), Op::Mark(Mark::Apart(b)))
        .op(Slot::RaftManager(b), Op::Mark(Mark::Apart(a)))
}

/// Adds the follow-up steps of a message. A new active controller handles requests that arrived early. A broker with a
/// rejected request retries after a backoff.
pub(super) fn besides(config: &Config, offer: &mut Offer<Kafka>, to: Node, msg: &Msg) {
    match (to, msg) {
        (Node::Voter(_), Msg::Raft(raft)) if matches!(**raft, RaftMsg::Notice(Notice::Leads(_))) => {
            offer.steps.push((to, Input::Local(Local::Claimed)));
        }
        (Node::Broker(id), Msg::NotController(_)) => offer.change(|offer| refused(config, offer, id)),
        (Node::Broker(id), Msg::NewController) => {
            let ask_again = |partition| (to, Input::Local(Local::AskAgain(partition)));
            offer.steps.extend(config.hosted(id).map(ask_again));
        }
        _ => {}
    }
}

/// Adds the step in which a broker handles a rejected request.
pub(super) fn refused(config: &Config, offer: Offer<Kafka>, id: BrokerId) -> Offer<Kafka> {
    let roster = config.roster();
    offer.step(roster.node(roster.host(id)), Input::Local(Local::Refused))
}

/// Faults of a connection between two members of the quorum.
pub(super) fn of_connection(config: &Config, (from, to, lane): (Node, Node, Lane), out: &mut Offers<'_>) {
    let roster = config.roster();
    let (slot, back) = (Slot::Queue(from, to, lane), Slot::Queue(to, from, Lane::Answer));
    let (Some(asking), Some(asked)) = (roster.member(from), roster.member(to)) else {
        panic!("only members of the quorum have a lane `{lane}`");
    };
    // Only the requester gets the disconnect. The other side drops its delayed responses.
    let broken = |offer: Offer<Kafka>| {
        offer
            .op(slot, Op::Drop)
            .op(back, Op::Break)
            .op(Slot::RaftManager(asked), Op::Mark(Mark::Gone(asking)))
    };
    out.push(broken(environment(Event::Reset(from, to, lane))).spending(Fault::Reset));
    let late = environment(Event::Late(from, to, lane)).op(slot, Op::Outlive);
    out.push(broken(late).spending(Fault::Late));
}
