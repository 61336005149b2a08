//! Liveness of a quorum with a connected majority: again and again there is a leader, and every leader reaches a
//! majority. The search proceeds in rounds. A round is a timeout or a fault with all its consequences, because timeouts
//! are far longer than round trips.

use models::consensus::net::{Layer, LinkHealing, Links, Slot};
use models::consensus::raft::member::Role;
use models::consensus::raft::settle::{goes_on, settled};
use models::consensus::raft::{Config, Raft, Timer, Value, World};
use models::terms::members::{Epoch, NodeId};
use sim_core::{Action, Model, Offer, Op, Scratch};
use sim_search::search::liveness::{Goal, Graph};
use sim_search::{Steps, System};

use super::answer::Answer;

/// Name of the liveness property.
pub const LEADER_RETURNS: &str = "leader-returns";

/// Runs that reach this epoch are not followed any further and count as successful.
const EPOCH_MAX: Epoch = Epoch(3);
/// Upper bound for the number of actions that follow from one timeout.
const ROUND_MAX: usize = 10_000;

/// The quorum as a system whose steps are rounds.
struct Rounds<'c> {
    settled: World<'c>,
}

impl<'c> Rounds<'c> {
    fn world(&self, state: &[Value]) -> World<'c> {
        let mut world = self.settled.clone();
        world.set_values(state.to_vec());
        world
    }

    /// Drops messages on links that stay cut for good, so that equivalent states compare equal.
    fn forget(world: &mut World<'_>) {
        if world.config().healing == LinkHealing::Possible {
            return;
        }
        let mut values = world.values().to_vec();
        let queues = values.iter_mut().filter(|value| Raft::suspended(value));
        queues.for_each(|queue| Raft::operate(queue, &Op::Drop));
        world.set_values(values);
    }

    /// Performs all pending free actions in canonical order.
    fn rest(world: &mut World<'_>, scratch: &mut Scratch<Raft>) {
        let mut offers: Vec<Offer<Raft>> = Vec::new();
        for _ in 0..ROUND_MAX {
            world.enabled(&mut offers);
            let Some(next) = offers.iter().find(|offer| goes_on(offer)) else {
                return Self::forget(world);
            };
            world.apply_default(next, scratch);
        }
        panic!("a round does not end: messages beget messages");
    }
}

fn member(world: &World<'_>, id: NodeId) -> models::consensus::raft::member::Member {
    match world.get(Slot::Member(id)) {
        Value::Member(member) => member.clone(),
        other => panic!("the slot of a member holds {other:?}"),
    }
}

fn is_far(world: &World<'_>) -> bool {
    let nodes = world.config().nodes();
    nodes.iter().any(|id| member(world, id).epoch() >= EPOCH_MAX)
}

/// Whether there is a leader and every leader can communicate with a majority.
fn is_led(world: &World<'_>) -> bool {
    let Value::Links(links) = world.get(Slot::Links) else {
        panic!("the slot of the links holds something else")
    };
    let nodes = world.config().nodes();
    let leads = |id: &NodeId| matches!(member(world, *id).role, Role::Leader(_));
    let mut leaders = nodes.iter().filter(leads).peekable();
    leaders.peek().is_some() && leaders.all(|id| 2 * reached(world, links, id) > nodes.len())
}

/// Returns the number of members that can communicate with this one, including itself.
fn reached(world: &World<'_>, links: &Links, id: NodeId) -> usize {
    let talks = |other: &NodeId| {
        *other == id || (member(world, *other).is_up() && !links.is_cut(id, *other) && !links.is_cut(*other, id))
    };
    world.config().nodes().iter().filter(talks).count()
}

impl System for Rounds<'_> {
    type State = Vec<Value>;
    type Action = Round;

    fn initial(&self) -> Vec<Vec<Value>> {
        vec![self.settled.values().to_vec()]
    }

    fn successors(&self, state: &Vec<Value>, steps: &mut Steps<Self>) {
        let world = self.world(state);
        if is_far(&world) {
            return;
        }
        let (mut offers, mut scratch) = (Vec::new(), Scratch::default());
        world.enabled(&mut offers);
        for offer in &offers {
            let mut next = world.clone();
            next.apply_default(offer, &mut scratch);
            Self::rest(&mut next, &mut scratch);
            steps.add(Round(offer.action.clone()), next.into_values());
        }
    }
}

/// First action of a round.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Round(Action<Raft>);

impl std::fmt::Display for Round {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}", self.0)
    }
}

impl Round {
    /// Returns the timer that must fire eventually if it stays enabled. Faults are optional.
    fn owed(&self) -> Option<(NodeId, Timer)> {
        match self.0 {
            Action::Fire(id, timer) => Some((id, timer)),
            Action::Deliver(_) | Action::DeliverOverdue(_) | Action::Command(..) | Action::Environment(_) => None,
        }
    }
}

/// Searches for a fair run of a metadata quorum that from some point on has no leader, or one that cannot reach a
/// majority.
pub fn of_raft(config: &Config, max_states: u64) -> Answer {
    assert!(
        config.controllers == Layer::Absent,
        "rounds are searched without controllers"
    );
    let rounds = Rounds {
        settled: settled(config),
    };
    let max_states = usize::try_from(max_states).unwrap_or(usize::MAX);
    let Ok(graph) = Graph::explore(&rounds, max_states) else {
        return Answer {
            found: None,
            shortest_steps: None,
            distinct_states: max_states as u64,
            is_complete: false,
        };
    };
    let good = |state: &Vec<Value>| {
        let world = rounds.world(state);
        is_far(&world) || is_led(&world)
    };
    let lasso = graph.violation(&Goal::AlwaysEventually(&good), &Round::owed);
    Answer {
        found: lasso.as_ref().map(|_| LEADER_RETURNS),
        shortest_steps: lasso.map(|lasso| lasso.stem.len()),
        distinct_states: graph.states() as u64,
        is_complete: true,
    }
}
