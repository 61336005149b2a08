//! Actions of ZooKeeper, and the follow-up steps of its responses and of `UpdateMetadata` requests.

use sim_core::{Action, Hold, Input, Offer, Op};

use super::parts::{Offers, environment, fire, fire_sessions, firing, ordered};
use crate::Kafka;
use crate::config::{Config, TimeModel};
use crate::control::zookeeper::ensemble;
use crate::message::Command;
use crate::message::zk_control::{MetadataReason, UpdateMetadata};
use crate::message::zookeeper::ZkResponse;
use crate::state::ensemble::ZkServer;
use crate::state::slots::{Slot, lanes};
use crate::state::zookeeper::ZooKeeper;
use crate::terms::faults::Fault;
use crate::terms::ids::{BrokerId, Node, ServerId};
use crate::terms::{Control, End, Event, Lane, Local, Mark, Timer};

/// Actions of an ideal ZooKeeper: session timeouts, server faults, and commands of an operator.
pub(super) fn of_tree(config: &Config, tree: &ZooKeeper, out: &mut Offers<'_>) {
    if let (Control::ZooKeeper { ensemble }, None) = (config.control, &config.ensemble) {
        fire_sessions(config, Node::ZooKeeper, tree.timers.ready(), &tree.silent, out);
        let mut add = |event, fault| out.add(Action::Environment(event), fault, |_| server(config, tree, event));
        if tree.servers_down < ensemble {
            add(Event::KillServer(tree.servers_down + 1), Some(Fault::Kill));
        }
        if tree.servers_down > 0 {
            add(Event::StartServer(tree.servers_down - 1), None);
        }
    }
    let orders = config
        .admin
        .iter()
        .filter(|command| command.is_for_controller() && !matches!(command, Command::Migration(_)));
    if !config.admin.is_empty() && out.takes(Fault::Admin) {
        for command in orders {
            let action = Action::Command(Node::Controller, command.clone());
            let complete = |_| ordered(config, Node::Controller, command);
            out.add(action, Some(Fault::Admin), complete);
        }
    }
}

/// Stops or starts one server. Without a majority, requests wait and no session expires.
fn server(config: &Config, tree: &ZooKeeper, event: Event) -> Offer<Kafka> {
    let down = match event {
        Event::KillServer(down) | Event::StartServer(down) => down,
        event => panic!("not about a server of the ensemble: {event}"),
    };
    let (had, has) = (config.has_majority(tree.servers_down), config.has_majority(down));
    let mut offer = environment(event);
    let traffic = match (had, has) {
        (true, false) => Some((Mark::Freeze, Op::Hold(Hold::Pause))),
        (false, true) => Some((Mark::Thaw, Op::Release(Hold::Pause))),
        (true, true) | (false, false) => None,
    };
    offer = offer.step(Node::ZooKeeper, Input::Local(Local::Servers(down)));
    let Some((timers, traffic)) = traffic else { return offer };
    offer = offer.op(Slot::ZooKeeper, Op::Mark(timers));
    for (from, to, lane) in lanes(config).into_iter().filter(|(_, to, _)| *to == Node::ZooKeeper) {
        offer = offer.op(Slot::Queue(from, to, lane), traffic.clone());
    }
    if has {
        offer = offer.step(Node::ZooKeeper, Input::Local(Local::Majority));
    }
    offer
}

/// Actions of an individually simulated server: elections, faults, and session timeouts if it leads.
pub(super) fn of_server(config: &Config, id: ServerId, server: &ZkServer, out: &mut Offers<'_>) {
    let me = Node::Server(id);
    if !server.member.is_up() {
        let start = Action::Environment(Event::StartZooKeeper(id));
        return out.add(start, None, |_| start_server(config, id));
    }
    match config.pace {
        TimeModel::Clock => fire(me, server.timers.ready(), out),
        TimeModel::Free => {
            out.extend(election(config, id, server));
            if server.timers.is_armed(Timer::Flush) {
                out.push(firing(me, Timer::Flush));
            }
        }
    }
    if server.leads() {
        fire_sessions(config, me, server.tree.timers.ready(), &server.silent, out);
    }
    for (event, how, fault) in [
        (Event::KillZooKeeper(id), End::Kill, Fault::Kill),
        (Event::PowerZooKeeper(id), End::Power, Fault::Power),
    ] {
        out.add(Action::Environment(event), Some(fault), |offer| {
            end_server(config, offer, id, how)
        });
    }
}

/// Election timeouts without a clock. They are free for a server without a leader, but only a few times. All others
/// spend an `expiry` fault, because the leader is alive.
fn election(config: &Config, id: ServerId, server: &ZkServer) -> Option<Offer<Kafka>> {
    let timer = Timer::Election(0);
    let has_peers = config.ensemble().servers > 1;
    let waits = server.timers.is_armed(timer) && server.is_patient();
    let offer = firing(Node::Server(id), timer);
    if waits {
        Some(offer)
    } else {
        has_peers.then(|| offer.spending(Fault::Expiry))
    }
}

/// Breaks a connection between two servers, or between a server and a client. Messages in flight are lost, and both
/// ends get a disconnect.
pub(super) fn of_connection(config: &Config, (from, to, lane): (Node, Node, Lane), out: &mut Offers<'_>) {
    let reset = Action::Environment(Event::Reset(from, to, lane));
    out.add(reset, Some(Fault::Reset), |offer| {
        broken(config, offer, (from, to, lane))
    });
}

/// With a clock, a connection of a server can also break while it is idle, because its pings time out.
pub(super) fn timed_out(config: &Config, connection: (Node, Node, Lane)) -> Option<Offer<Kafka>> {
    let (from, to, lane) = connection;
    let has_server = [from, to].iter().any(|node| matches!(node, Node::Server(_)));
    let is_possible = config.pace == TimeModel::Clock && has_server && lanes(config).contains(&connection);
    is_possible.then(|| broken(config, environment(Event::Reset(from, to, lane)), connection))
}

fn broken(config: &Config, reset: Offer<Kafka>, (from, to, lane): (Node, Node, Lane)) -> Offer<Kafka> {
    let between = lanes(config).into_iter();
    let between = between.filter(|(a, b, _)| [(from, to), (to, from)].contains(&(*a, *b)));
    let mut offer = between.fold(reset, |offer, (a, b, lane)| offer.op(Slot::Queue(a, b, lane), Op::Drop));
    for (me, other) in [(from, to), (to, from)] {
        offer = match (me, other) {
            (Node::Server(server), Node::Broker(id)) => offer.op(
                Slot::ZkServer(server),
                Op::Mark(Mark::Gone(ensemble::client(config, id))),
            ),
            _ => offer.step(me, Input::Disconnected(Slot::Queue(other, me, lane))),
        };
    }
    offer
}

fn start_server(config: &Config, id: ServerId) -> Offer<Kafka> {
    let me = Node::Server(id);
    let inbound = lanes(config).into_iter().filter(|(_, to, _)| *to == me);
    let offer = inbound.fold(environment(Event::StartZooKeeper(id)), |offer, (from, to, lane)| {
        offer.op(Slot::Queue(from, to, lane), Op::Listen)
    });
    offer.step(me, Input::Local(Local::StartMember))
}

/// Ends a server. All other servers and all brokers get a disconnect. A broker without a connection to this server
/// ignores it.
fn end_server(config: &Config, offer: Offer<Kafka>, id: ServerId, how: End) -> Offer<Kafka> {
    let me = Node::Server(id);
    let mut offer = offer;
    for (from, to, lane) in lanes(config) {
        if from == me {
            offer = offer.op(Slot::Queue(from, to, lane), Op::Drop);
        } else if to == me {
            offer = offer.op(Slot::Queue(from, to, lane), Op::Refuse);
        }
    }
    offer = offer.step(me, Input::Local(Local::EndMember(how)));
    let servers = config.servers().filter(|other| *other != id);
    let told = servers.map(|other| (Node::Server(other), Lane::Answer));
    let told = told.chain(config.broker_ids().map(|client| (Node::Broker(client), Lane::Session)));
    told.fold(offer, |offer, (node, lane)| {
        offer.step(node, Input::Disconnected(Slot::Queue(me, node, lane)))
    })
}

/// With an individually simulated ensemble: ends the ZooKeeper client of a broker's process.
pub(super) fn without_client(config: &Config, offer: Offer<Kafka>, id: BrokerId) -> Offer<Kafka> {
    if config.ensemble.is_none() {
        return offer;
    }
    let gone = Op::Mark(Mark::Gone(ensemble::client(config, id)));
    let offer = offer.op(Slot::ZkSession(id), gone.clone());
    let between_servers = lanes(config)
        .into_iter()
        .filter(|(from, to, _)| matches!((from, to), (Node::Server(_), Node::Server(_))));
    let offer = between_servers.fold(offer, |offer, (from, to, lane)| {
        offer.op(Slot::Queue(from, to, lane), gone.clone())
    });
    config
        .servers()
        .fold(offer, |offer, server| offer.op(Slot::ZkServer(server), gone.clone()))
}

/// Adds the follow-up steps of a ZooKeeper response.
pub(super) fn answered(config: &Config, offer: Offer<Kafka>, id: BrokerId, answer: &ZkResponse) -> Offer<Kafka> {
    let me = Node::Broker(id);
    match answer {
        ZkResponse::Connected(_) => {
            let kraft = config.migration.as_ref().map(|_| Node::Controller);
            let controllers = config.broker_ids().map(Node::Broker).chain(kraft);
            let offer = controllers.fold(offer, |offer, from| {
                offer.op(Slot::Queue(from, me, Lane::Channel), Op::Listen)
            });
            let offer = offer.step(me, Input::Local(Local::Session));
            config.hosted(id).fold(offer, |offer, partition| {
                offer.step(me, Input::Local(Local::AskAgain(partition)))
            })
        }
        ZkResponse::Expired(epoch) => offer.step(me, Input::Local(Local::Expired(*epoch))),
        ZkResponse::NodeExists
        | ZkResponse::Elected(..)
        | ZkResponse::NotElected
        | ZkResponse::Fired(_)
        | ZkResponse::Brokers(_) => offer,
        ZkResponse::IsrChanges(_)
        | ZkResponse::LogDirEvents(_)
        | ZkResponse::State(..)
        | ZkResponse::Done(_)
        | ZkResponse::ControllerMoved
        | ZkResponse::Config(..) => offer,
    }
}

/// Adds the follow-up steps of new metadata: retries refused ISR expansions, and sends a pending proposal to a new
/// controller.
pub(super) fn told(config: &Config, offer: Offer<Kafka>, id: BrokerId, request: &UpdateMetadata) -> Offer<Kafka> {
    let me = Node::Broker(id);
    let local = |partition| match request.occasion {
        MetadataReason::Beginning => Local::AskAgain(partition),
        MetadataReason::Change => Local::Told(partition),
    };
    let only_retries = request.occasion == MetadataReason::Change;
    if config.pace == TimeModel::Clock && only_retries && !config.rules(id).removed_leader_stops().is_on() {
        return offer;
    }
    config
        .hosted(id)
        .fold(offer, |offer, partition| offer.step(me, Input::Local(local(partition))))
}
