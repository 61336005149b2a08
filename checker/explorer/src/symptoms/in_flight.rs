//! The messages and timers that wait after a move, and what they say against the present state.

use std::mem::{Discriminant, discriminant};

use models::message::{FetchResult, Fetched, Msg, raft};
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::ids::Node;
use models::terms::{Lane, Timer};
use sim_core::Action;

use super::state::{Age, Key, State};
use crate::simulation::{ActionId, Simulation};

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Waiting {
    Timer(Discriminant<Timer>),
    /// A request that is handled after its connection has closed.
    Overdue,
    Disconnect,
    Metadata,
    /// A request of ZooKeeper's controller, with the age of its leader epoch.
    LeaderAndIsr(Option<Age>),
    StopReplica,
    FromZooKeeper,
    ToControlPlane,
    IsrProposal,
    /// The partition has changed since the proposal.
    OldIsrProposal,
    IsrAccepted,
    IsrRefused,
    Fetch(Option<Age>),
    /// The follower has truncated its log below the offset of its fetch.
    FetchBeyondEnd,
    Records(Option<Age>),
    /// The leader no longer has the records of its response, or their topic was deleted.
    RecordsThatAreGone,
    OtherFetchResponse,
    Quorum(Discriminant<raft::Msg>),
    Other(Discriminant<Msg>),
}

/// All that waits.
#[derive(Default)]
pub struct InFlight {
    /// With the sender and the receiver. A timer has its node as both.
    of_links: Vec<([Node; 2], Key)>,
    /// The timers of each node, and its messages from and to the control plane.
    of_nodes: Vec<(Node, Key)>,
}

impl InFlight {
    /// Replaces the lists by those of this state.
    pub fn read(&mut self, state: &State<'_>, simulation: &Simulation<'_>, held: &[ActionId]) {
        self.of_links.clear();
        self.of_nodes.clear();
        for free in simulation.free_actions() {
            match (simulation.action(free.id), &state.world.values()[free.place]) {
                (&Action::Deliver(Slot::Queue(from, to, lane)), Value::Queue(queue)) => {
                    let head = queue.messages().first();
                    let waiting = head.map_or(Waiting::Disconnect, |head| of_message(state, from, lane, head));
                    self.add(from, to, waiting);
                }
                (&Action::DeliverOverdue(Slot::Queue(from, to, lane)), Value::Queue(queue)) => {
                    self.add(from, to, Waiting::Overdue);
                    if let Some(late) = queue.overdue() {
                        self.add(from, to, of_message(state, from, lane, late));
                    }
                }
                (Action::Fire(node, timer), _) if held.contains(&free.id) => {
                    // The end of a session concerns its broker.
                    let node = if let Timer::Session(id) = timer {
                        Node::Broker(*id)
                    } else {
                        *node
                    };
                    self.add(node, node, Waiting::Timer(discriminant(timer)));
                }
                _ => {}
            }
        }
    }

    fn add(&mut self, from: Node, to: Node, waiting: Waiting) {
        let key = Key::of(waiting);
        self.of_links.push(([from, to], key));
        let node = match waiting {
            Waiting::Timer(_) | Waiting::Metadata | Waiting::LeaderAndIsr(_) | Waiting::StopReplica => to,
            Waiting::FromZooKeeper | Waiting::IsrAccepted | Waiting::IsrRefused => to,
            Waiting::ToControlPlane | Waiting::IsrProposal | Waiting::OldIsrProposal => from,
            Waiting::Overdue if matches!(to, Node::Controller | Node::ZooKeeper) => from,
            _ => return,
        };
        self.of_nodes.push((node, key));
    }

    pub fn at(&self, node: Node) -> impl Iterator<Item = &Key> {
        self.of_nodes
            .iter()
            .filter(move |(at, _)| *at == node)
            .map(|(_, key)| key)
    }

    pub fn between(&self, sender: Node, receiver: Node) -> impl Iterator<Item = &Key> {
        self.of_links
            .iter()
            .filter(move |(link, _)| *link == [sender, receiver])
            .map(|(_, key)| key)
    }
}

fn of_message(state: &State<'_>, from: Node, lane: Lane, message: &Msg) -> Waiting {
    match message {
        Msg::Fetch(fetch) if fetch.partition == state.partition => {
            if state.log(from).is_some_and(|log| fetch.from > log.end()) {
                Waiting::FetchBeyondEnd
            } else {
                Waiting::Fetch(fetch.epoch.and_then(|epoch| state.age(epoch)))
            }
        }
        Msg::Fetched(fetched) if fetched.partition == state.partition => {
            of_fetch_response(state, fetched, state.log(from))
        }
        Msg::AlterPartition(proposal) if proposal.partition == state.partition => {
            if state
                .current
                .is_some_and(|current| current.partition_epoch == proposal.partition_epoch)
            {
                Waiting::IsrProposal
            } else {
                Waiting::OldIsrProposal
            }
        }
        Msg::Altered(response) if response.result.is_ok() => Waiting::IsrAccepted,
        Msg::Altered(_) => Waiting::IsrRefused,
        Msg::LeaderAndIsr(request) if request.partition == state.partition => {
            Waiting::LeaderAndIsr(state.age(request.state.leader_epoch))
        }
        Msg::StopReplica(_) => Waiting::StopReplica,
        Msg::Raft(message) => Waiting::Quorum(discriminant(message)),
        _ if from == Node::ZooKeeper => Waiting::FromZooKeeper,
        _ if matches!(lane, Lane::Metadata | Lane::Channel) => Waiting::Metadata,
        _ if matches!(lane, Lane::Control | Lane::Session) && matches!(from, Node::Broker(_)) => {
            Waiting::ToControlPlane
        }
        _ => Waiting::Other(discriminant(message)),
    }
}

fn of_fetch_response(state: &State<'_>, response: &Fetched, leader_log: Option<&Log>) -> Waiting {
    let FetchResult::Records { batches, .. } = &response.result else {
        return Waiting::OtherFetchResponse;
    };
    let is_kept = |batch| leader_log.is_some_and(|log| log.batches().contains(batch));
    match batches.is_empty() {
        true => Waiting::OtherFetchResponse,
        false if !batches.iter().all(is_kept) || response.topic != state.metadata.topic_id(state.topic()) => {
            Waiting::RecordsThatAreGone
        }
        false => Waiting::Records(response.epoch.and_then(|epoch| state.age(epoch))),
    }
}
