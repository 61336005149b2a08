//! Actions on the host of a node: a restart with another release, a format, and the end of an unsupported controller.

use sim_core::{Action, Input, Offer};

use super::parts::Offers;
use super::{broker, raft_host};
use crate::Kafka;
use crate::config::Config;
use crate::message::Command;
use crate::message::upgrade::UpgradeCommand;
use crate::state::raft_host::RaftManager;
use crate::terms::faults::Fault;
use crate::terms::ids::Node;
use crate::terms::members::NodeId;
use crate::terms::{End, Local, Timer};

/// Offers the commands of the budget that act on a host. They are possible in each state of its process.
pub(super) fn of_operator(config: &Config, out: &mut Offers<'_>) {
    let offers = config.admin.iter().filter_map(|command| on_host(config, command));
    out.extend(offers.map(|offer| offer.spending(Fault::Admin)));
}

/// Returns the offer of a command that acts on a host of this cluster.
pub(super) fn on_host(config: &Config, command: &Command) -> Option<Offer<Kafka>> {
    let node = match command {
        Command::Upgrade(UpgradeCommand::RestartAs(node, _)) => *node,
        Command::Upgrade(UpgradeCommand::FormatStandalone(id)) => Node::Voter(*id),
        _ => return None,
    };
    let offer = Offer::new(Action::Command(Node::Controller, command.clone()));
    let commanded = |offer: Offer<Kafka>, node| offer.step(node, Input::Commanded(command.clone()));
    match (node, &config.quorum) {
        (Node::Voter(_), Some(roster)) => Some(commanded(end_process(config, offer, roster.member(node)?), node)),
        _ if config.has_zookeeper() || config.nodes().all(|known| known != node) => None,
        (Node::Broker(_), roster) => {
            let process = roster
                .as_ref()
                .map_or_else(|| alloc::vec![node], |roster| roster.process(node));
            Some(
                process
                    .into_iter()
                    .fold(offer, commanded)
                    .step(node, Input::Local(Local::Stop)),
            )
        }
        (Node::Controller, _) => Some(commanded(offer, node)),
        (Node::Voter(_) | Node::Client(_) | Node::ZooKeeper | Node::Server(_), _) => None,
    }
}

/// Offers the end of a controller that has met an unsupported level.
pub(super) fn of_manager(config: &Config, id: NodeId, manager: &RaftManager, out: &mut Offers<'_>) {
    if manager.host.is_unsupported && manager.timers.ready().contains(&Timer::Halt) {
        let mut halt = Offer::new(Action::Fire(config.roster().node(id), Timer::Halt));
        if let Some(broker) = config.roster().broker(id) {
            halt = halt.step(Node::Broker(broker), Input::Local(Local::Unsupported));
        }
        out.push(end_process(config, halt, id));
    }
}

/// Ends a controller at once. A broker in its process gets no controlled shutdown.
fn end_process(config: &Config, offer: Offer<Kafka>, member: NodeId) -> Offer<Kafka> {
    match config.roster().broker(member) {
        Some(id) => broker::end(config, offer, id, End::Kill),
        None => raft_host::end_member(config, offer, member, End::Clean),
    }
}
