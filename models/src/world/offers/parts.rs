//! Parts of offers: commands, timers, and marks of broker sessions.

use sim_core::{Action, Input, Offer, Op, SmallVec};

use crate::Kafka;
use crate::config::{Config, TimeModel};
use crate::message::Command;
use crate::state::host::Host;
use crate::state::missed_heartbeats::MissedHeartbeats;
use crate::state::slots::Slot;
use crate::terms::faults::Fault;
use crate::terms::ids::Node;
use crate::terms::tiered::TierTimer;
use crate::terms::{BatchTimer, Control, Event, Mark, Timer};

pub(super) type Offers<'a> = sim_core::Offers<'a, Kafka>;

pub(super) fn environment(event: Event) -> Offer<Kafka> {
    Offer::new(Action::Environment(event))
}

/// A command to a node. A command to the controller goes to every controller of a quorum, or to every broker with
/// ZooKeeper. Only the active controller executes it.
pub(super) fn ordered(config: &Config, node: Node, command: &Command) -> Offer<Kafka> {
    let offer = Offer::new(Action::Command(node, command.clone()));
    if let Command::Relay(_, to, ..) = command {
        let nodes = [node, Node::Broker(*to)].into_iter();
        return nodes.fold(offer, |offer, node| offer.step(node, Input::Commanded(command.clone())));
    }
    match (node, config.control) {
        (Node::Controller, Control::Quorum) => config.roster().controllers().fold(offer, |offer, (_, id)| {
            offer.step(Node::Voter(id), Input::Commanded(command.clone()))
        }),
        (Node::Controller, Control::ZooKeeper { .. }) => {
            let kraft = config.migration.as_ref().map(|_| Node::Controller);
            let nodes = config.broker_ids().map(Node::Broker).chain(kraft);
            nodes.fold(offer, |offer, node| offer.step(node, Input::Commanded(command.clone())))
        }
        (node, _) => offer.step(node, Input::Commanded(command.clone())),
    }
}

/// The slots that track whose heartbeats do not arrive.
fn keepers(config: &Config) -> SmallVec<Slot, 1> {
    match config.control {
        Control::Kraft => [Slot::Controller].into_iter().collect(),
        Control::ZooKeeper { .. } if config.ensemble.is_some() => config.servers().map(Slot::ZkServer).collect(),
        Control::ZooKeeper { .. } if config.migration.is_some() => {
            [Slot::ZooKeeper, Slot::Controller].into_iter().collect()
        }
        Control::ZooKeeper { .. } => [Slot::ZooKeeper].into_iter().collect(),
        Control::Quorum => config
            .roster()
            .controllers()
            .map(|(id, _)| Slot::QuorumController(id))
            .collect(),
    }
}

/// Applies `mark` to every slot that tracks broker sessions.
pub(super) fn to_keepers(config: &Config, offer: Offer<Kafka>, mark: Mark) -> Offer<Kafka> {
    let keepers = keepers(config).into_iter();
    keepers.fold(offer, |offer, keeper| offer.op(keeper, Op::Mark(mark)))
}

pub(super) fn fire(node: Node, timers: &[Timer], out: &mut Offers<'_>) {
    for timer in timers {
        add_timer(node, *timer, cost(*timer), out);
    }
}

#[inline]
fn add_timer(node: Node, timer: Timer, spends: Option<Fault>, out: &mut Offers<'_>) {
    out.add_in_place(Action::Fire(node, timer), spends, |offer| {
        offer.steps.push((node, Input::Fired(timer)));
    });
}

pub(super) fn firing(node: Node, timer: Timer) -> Offer<Kafka> {
    let mut offer = Offer::new(Action::Fire(node, timer)).step(node, Input::Fired(timer));
    offer.spends = cost(timer);
    offer
}

/// Returns the fault that a timer spends when it fires.
pub(super) fn cost(timer: Timer) -> Option<Fault> {
    match timer {
        Timer::Lag(..) | Timer::Request | Timer::ProduceWait(..) | Timer::ReadReplica => Some(Fault::Expiry),
        Timer::Session(_) | Timer::Balance | Timer::FirstBalance | Timer::Retry | Timer::Heartbeat => None,
        Timer::FetchWait(..) | Timer::FetchBackoff(_) | Timer::Checkpoint(_) | Timer::Slice(..) => None,
        Timer::ClientRetry | Timer::Delivery | Timer::IsrCheck | Timer::Propose(_) => None,
        Timer::IsrNotice | Timer::Leave | Timer::Halt | Timer::Exit(_) | Timer::LookAgain(_) => None,
        Timer::Election(_) | Timer::FetchTimeout | Timer::CheckQuorum | Timer::QuorumWait | Timer::Channel => None,
        Timer::Idle | Timer::Backoff(_) | Timer::MetadataAge | Timer::Flush | Timer::Registration => None,
        Timer::Coordinator(..) | Timer::Lookup(_) | Timer::Respond(_) | Timer::Migration(_) => None,
        Timer::Tier(_, TierTimer::Age) => Some(Fault::Expiry),
        Timer::Tier(_, TierTimer::Fail(_)) => Some(Fault::Store),
        Timer::Tier(..) | Timer::Continue(..) | Timer::CopyLog(_) | Timer::UncleanRecovery(_) | Timer::UncleanScan => {
            None
        }
        Timer::Batch(BatchTimer::Request | BatchTimer::Delivery | BatchTimer::Blocked, _) => Some(Fault::Expiry),
        Timer::Batch(BatchTimer::Linger | BatchTimer::Backoff(_) | BatchTimer::Sticky, _) => None,
    }
}

/// Session timeouts. Without a clock they are free for an unreachable broker. For any other broker they spend an
/// `expiry` fault.
pub(super) fn fire_sessions(
    config: &Config,
    keeper: Node,
    timers: &[Timer],
    silent: &MissedHeartbeats,
    out: &mut Offers<'_>,
) {
    for timer in timers {
        let spends = match timer {
            Timer::Session(id) if config.pace == TimeModel::Free && !silent.concern(*id) => Some(Fault::Expiry),
            timer => cost(*timer),
        };
        add_timer(keeper, *timer, spends, out);
    }
}

/// A start that ends the process again spends a `kill`, because a search could otherwise repeat it forever.
pub(super) fn cost_of_start(host: &Host) -> Option<Fault> {
    host.would_fail_again().then_some(Fault::Kill)
}
