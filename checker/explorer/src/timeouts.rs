//! The timeouts that a cut link, a stalled disk or a pause causes: a follower leaves the ISR, or a write times out.
//!
//! Without a clock, the model charges each timeout to the fault `expiry`. A search lets one with a cause fire for free, and the
//! scenario of its trace gets room for it. So the rules of the model, and all stored traces, stay as they are.

use models::config::{ClientKind, Config};
use models::state::slots::{Slot, Value};
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, Node};
use models::terms::{Acks, BatchTimer, Disk, Event, Timer};
use models::world::settle::settled;
use models::world::{authority_of, authority_slot};
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Recorded, Scratch};

/// The faults that keep a follower from fetching, while its session goes on.
pub const CAUSES_OF_TIMEOUTS: [Fault; 5] = [
    Fault::Cut,
    Fault::CutOneWay,
    Fault::SlowDisk,
    Fault::Pause,
    Fault::RackCut,
];

/// What a message can wait for.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Obstacle {
    StalledDisk(BrokerId),
    CutLink(BrokerId, BrokerId),
    Paused(BrokerId),
}

/// The timeouts of a run.
#[derive(Clone, Copy, Debug, Default)]
pub struct Timeouts {
    pub caused: u8,
    pub spurious: u8,
}

type Slots<'s, 'v> = &'s dyn Fn(Slot) -> &'v Value;

impl Obstacle {
    /// Returns those that can cause a timeout in some state. Any other action has none.
    pub(crate) fn all(config: &Config, action: &Action<Kafka>) -> Vec<Self> {
        let brokers = match *action {
            Action::Fire(Node::Broker(leader), Timer::Lag(_, follower)) => vec![follower, leader],
            Action::Fire(
                Node::Client(client),
                Timer::Request | Timer::Batch(BatchTimer::Request | BatchTimer::Delivery, _),
            ) => config.placed(config.target(client)).hosts.to_vec(),
            _ => return Vec::new(),
        };
        let mut all: Vec<Self> = brokers.iter().copied().map(Self::StalledDisk).collect();
        for (position, one) in brokers.iter().enumerate() {
            all.extend(brokers[position + 1..].iter().map(|other| Self::CutLink(*one, *other)));
        }
        // The timers of a paused broker stand still.
        let others = brokers
            .iter()
            .filter(|id| !matches!(action, Action::Fire(Node::Broker(owner), _) if owner == *id));
        all.extend(others.copied().map(Self::Paused));
        all
    }

    /// Returns the slot that offers its fault, and knows whether it lasts.
    pub(crate) fn slot(self) -> Slot {
        match self {
            Self::StalledDisk(broker) | Self::Paused(broker) => Slot::Life(broker),
            Self::CutLink(..) => Slot::Links,
        }
    }

    pub(crate) fn faults(self) -> Vec<(Fault, Event)> {
        match self {
            Self::Paused(broker) => vec![(Fault::Pause, Event::Pause(broker))],
            Self::StalledDisk(broker) => vec![(Fault::SlowDisk, Event::Stall(broker))],
            Self::CutLink(one, other) => {
                let [low, high] = [one.min(other), one.max(other)].map(Node::Broker);
                vec![
                    (Fault::Cut, Event::Cut(low, high)),
                    (Fault::CutOneWay, Event::CutOneWay(high, low)),
                    (Fault::CutOneWay, Event::CutOneWay(low, high)),
                ]
            }
        }
    }

    pub(crate) fn lasts(self, slots: Slots<'_, '_>) -> bool {
        match (self, slots(self.slot())) {
            (Self::StalledDisk(_), Value::Life(life)) => life.is_up() && life.disk == Disk::Stalled,
            (Self::Paused(_), Value::Life(life)) => life.is_up() && life.timers.is_frozen(),
            (Self::CutLink(one, other), Value::Links(links)) => {
                let [one, other] = [one, other].map(Node::Broker);
                links.is_cut(one, other) || links.is_cut(other, one)
            }
            _ => false,
        }
    }

    /// Whether it would hold up what a timer waits for. For the timer of a client, this reads the controller's metadata.
    pub(crate) fn is_in_way_of(self, config: &Config, timeout: &Action<Kafka>, slots: Slots<'_, '_>) -> bool {
        let Action::Fire(Node::Client(client), _) = *timeout else {
            return true;
        };
        let ClientKind::Producer(producer) = &config.clients[usize::from(client.0)].kind else {
            return false;
        };
        let Some(state) =
            authority_of(slots(authority_slot(config))).and_then(|metadata| metadata.partition(producer.partition))
        else {
            return false;
        };
        let leads = |broker| state.leader == Some(broker);
        let is_awaited = |broker| leads(broker) || producer.acks == Acks::All && state.isr.contains(&broker);
        match self {
            Self::StalledDisk(broker) | Self::Paused(broker) => is_awaited(broker),
            Self::CutLink(one, other) => (leads(one) || leads(other)) && is_awaited(one) && is_awaited(other),
        }
    }
}

pub(crate) fn is_caused(config: &Config, timeout: &Action<Kafka>, slots: Slots<'_, '_>) -> bool {
    let mut obstacles = Obstacle::all(config, timeout).into_iter();
    obstacles.any(|obstacle| obstacle.lasts(slots) && obstacle.is_in_way_of(config, timeout, slots))
}

pub(crate) fn is_of_write(timeout: &Action<Kafka>) -> bool {
    matches!(timeout, Action::Fire(Node::Client(_), _))
}

/// Whether the fault budget of a cluster has a cause of timeouts.
pub fn can_cause_timeouts(config: &Config) -> bool {
    CAUSES_OF_TIMEOUTS
        .iter()
        .any(|fault| config.faults.left(*fault).allows())
}

/// Returns the settled cluster, in which any run can be repeated whatever it spends.
pub(crate) fn without_budget(config: &Config) -> World<'_> {
    let mut world = settled(config);
    world.set(world.index(Slot::Faults), Value::Faults(Faults::unlimited()));
    world
}

impl Timeouts {
    pub fn of(config: &Config, decisions: &[Decision<Kafka>]) -> Self {
        let mut world = without_budget(config);
        let mut scratch = Scratch::default();
        let mut timeouts = Self::default();
        for decision in decisions {
            let Some(offer) = world.find(&decision.action) else {
                break;
            };
            if offer.spends == Some(Fault::Expiry) {
                let has_cause = is_caused(config, &offer.action, &|slot| world.get(slot));
                let count = if has_cause {
                    &mut timeouts.caused
                } else {
                    &mut timeouts.spurious
                };
                *count = count.saturating_add(1);
            }
            world.apply(&offer, &mut Recorded::new(&decision.choices), &mut scratch);
        }
        timeouts
    }
}
