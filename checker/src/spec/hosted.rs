//! A small cluster as a system. It has the handlers of `sim check`, but fewer interleavings.
//!
//! A model selects the actions that are its steps. All other messages and timers follow at once.

use std::fmt::{self, Display, Formatter};
use std::sync::Arc;

use models::config::coordination::{Coordinated, NumberingConfig, Workload};
use models::config::{Config, Coordination, PartitionConfig, TopicConfig};
use models::message::coordination::Call;
use models::message::{Command, Msg};
use models::rules::coordination::Rules;
use models::rules::{Features, Switch};
use models::settle::settled;
use models::state::ledger::Ledger;
use models::state::slots::{Slot, Value};
use models::terms::faults::Faults;
use models::terms::ids::{BrokerId, ClientId, Node, Partition, TopicIndex};
use models::terms::{Lane, Timer};
use models::{Kafka, World};
use sim_core::chooser::Odometer;
use sim_core::{Action, Enabled, Property, Scratch, register};

use super::Guard;
use crate::properties::shared;
use crate::system::{Findings, Steps, System};
use crate::watch::Watch;

/// The partition that the producer writes to.
pub(super) const DATA: Partition = Partition(0);
/// The leader of [`DATA`].
pub(super) const LEADER: BrokerId = BrokerId(2);
pub(super) const PRODUCER: Node = Node::Client(ClientId(0));

/// The cluster, and the remaining faults.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State {
    /// The number of its configuration.
    plan: u8,
    values: Vec<Arc<Value>>,
    left: Vec<u8>,
}

/// An action of the cluster, with its description.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Step {
    pub action: Action<Kafka>,
    choices: Vec<u32>,
    text: String,
}

impl Display for Step {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

/// A step that a model adds, and the place of its kind in [`Hosted::budget`] if it has a limit.
pub(super) struct Disturbance(pub(super) Action<Kafka>, pub(super) String, pub(super) Option<usize>);

/// A model that runs on a small cluster.
pub(super) trait Hosted {
    /// Number of configurations. A search starts in each of them.
    const PLANS: u8 = 1;

    fn config(&self, plan: u8) -> Config;

    /// Returns the number of faults of each kind.
    fn budget(&self) -> Vec<u8>;

    /// Describes an action without a fault, if it is a step. By default these are the next record, and the arrivals of requests.
    fn describe(&self, world: &World<'_>, action: &Action<Kafka>, _left: &[u8]) -> Option<String> {
        match (action, message(world, action).filter(|call| call.is_request())) {
            (Action::DeliverOverdue(_), Some(call)) => Some(format!("{call} arrives from a closed connection")),
            (_, Some(call)) => Some(format!("{call} arrives")),
            (Action::Command(_, Command::SendNext), None) => Some("the producer sends its next record".to_owned()),
            (_, None) => None,
        }
    }

    /// Returns the faults and commands that the model has. Those that the cluster does not offer are left out.
    fn disturbances(&self, world: &World<'_>) -> Vec<Disturbance>;

    /// Returns the names of the properties, and those of the witnesses.
    fn claims(&self) -> (Vec<&'static str>, Vec<&'static str>);

    fn judge_step(&self, before: &World<'_>, action: &Action<Kafka>, after: &World<'_>, found: &mut Findings);
}

/// Returns a cluster whose producer numbers its batches.
pub(super) fn cluster(
    brokers: u8,
    records: u8,
    rules: Rules,
    (in_flight, transactions): (u8, Option<Workload>),
) -> Config {
    let mut config = Config::small(Features::KRAFT_4_4, brokers, records.into());
    config.topics[0].settings.min_isr = 1;
    config.partitions = vec![PartitionConfig::new(TopicIndex(0), 0, [LEADER].into_iter().collect())];
    config.faults = Faults::unlimited();
    let producer = NumberingConfig {
        partitions: vec![DATA],
        in_flight,
        transactions,
    };
    config.coordination = Some(Coordination {
        producers: [(ClientId(0), producer)].into(),
        ..Coordination::new(rules)
    });
    config
}

/// Adds an internal topic with one partition, and returns this name as one that it stores. Its leader can change if it `moves`.
pub(super) fn add_home(config: &mut Config, topic: &str, name: &str, moves: bool) -> Coordinated {
    let replicas: &[u32] = if moves { &[1, 3] } else { &[1] };
    config.topics.push(TopicConfig {
        name: topic.to_owned(),
        ..config.topics[0].clone()
    });
    let (name, home) = (name.to_owned(), Partition(config.partitions.len() as u16));
    let replicas = replicas.iter().copied().map(BrokerId).collect();
    config.partitions.push(PartitionConfig::new(TopicIndex(1), 0, replicas));
    Coordinated { name, home }
}

/// Returns the leader of the last partition, which [`add_home`] has added.
pub(super) fn coordinator(world: &World<'_>) -> (BrokerId, Partition) {
    let home = Partition(world.config().partitions.len() as u16 - 1);
    let leader = ledger(world).promises(home).decided.and_then(|(_, leader)| leader);
    (leader.expect("a replica is in sync after each step"), home)
}

/// Returns the end of the session of the coordinator's broker.
pub(super) fn change(world: &World<'_>, kind: usize) -> Disturbance {
    let expiry = Action::Fire(Node::Controller, Timer::Session(coordinator(world).0));
    Disturbance(expiry, "another broker becomes the coordinator".into(), Some(kind))
}

pub(super) fn violates<P: Property<Kafka> + 'static>(world: &World<'_>) -> bool {
    Watch::new(world, &[register::<Kafka, P>()], &[]).of(world).is_some()
}

pub(super) fn switch(guard: Guard) -> Switch {
    match guard {
        Guard::On => Switch::On,
        Guard::Off => Switch::Off,
    }
}

pub(super) fn ledger<'w>(world: &'w World<'_>) -> &'w Ledger {
    shared::ledger(world.get(Slot::Ledger))
}

/// Returns the message that arrives with this action, if it is on the connection of a client or on that for markers.
pub(super) fn message<'w>(world: &'w World<'_>, action: &Action<Kafka>) -> Option<&'w Call> {
    let (Action::Deliver(slot) | Action::DeliverOverdue(slot)) = action else {
        return None;
    };
    let (Slot::Queue(_, _, Lane::Client | Lane::Markers), Value::Queue(queue)) = (slot, world.get(*slot)) else {
        return None;
    };
    let next = match action {
        Action::DeliverOverdue(_) => queue.overdue(),
        _ => queue.head()?.ok(),
    };
    match next? {
        Msg::Call(call) => Some(call),
        _ => None,
    }
}

/// Implements [`System`] for a type that converts into a [`Hosted`] model.
macro_rules! system {
    ($outer:ty as $model:ty) => {
        impl $crate::System for $outer {
            type State = $crate::spec::hosted::State;
            type Action = $crate::spec::hosted::Step;

            fn initial(&self) -> Vec<Self::State> {
                $crate::spec::hosted::initial(&<$model>::from(*self))
            }

            fn successors(&self, state: &Self::State, steps: &mut $crate::Steps<Self>) {
                $crate::spec::hosted::successors(&<$model>::from(*self), state, steps);
            }

            fn properties(&self) -> Vec<&'static str> {
                <$model>::from(*self).claims().0
            }

            fn witnesses(&self) -> Vec<&'static str> {
                <$model>::from(*self).claims().1
            }
        }
    };
}
pub(super) use system;

pub(super) fn initial<H: Hosted>(model: &H) -> Vec<State> {
    let state = |plan| State {
        plan,
        values: settled(&model.config(plan))
            .into_values()
            .into_iter()
            .map(Arc::new)
            .collect(),
        left: model.budget(),
    };
    (0..H::PLANS).map(state).collect()
}

pub(super) fn successors<H: Hosted, S: System<State = State, Action = Step>>(
    model: &H,
    state: &State,
    steps: &mut Steps<S>,
) {
    let config = model.config(state.plan);
    let mut world = World::new(&config);
    world.set_values(state.values.iter().map(|value| Value::clone(value)).collect());
    let mut add = |action: Action<Kafka>, text: String, left: Vec<u8>| {
        let Some(offer) = world.find(&action) else { return };
        let mut odometer = Odometer::default();
        loop {
            let (mut next, mut scratch) = (world.clone(), Scratch::default());
            next.apply(&offer, &mut odometer, &mut scratch);
            let choices = scratch.choices.iter().map(|choice| choice.taken).collect();
            continue_at_once(model, &mut next, &left);
            let share = |(new, old): (&Value, &Arc<Value>)| match **old == *new {
                true => Arc::clone(old),
                false => Arc::new(new.clone()),
            };
            let mut values: Vec<_> = next.values().iter().zip(&state.values).map(share).collect();
            if let Some(at) = unread_log(&world) {
                values[at] = Arc::clone(&state.values[at]);
            }
            let after = State {
                plan: state.plan,
                values,
                left: left.clone(),
            };
            if after != *state {
                let step = Step {
                    action: action.clone(),
                    choices,
                    text: text.clone(),
                };
                model.judge_step(&world, &action, &next, steps.add(step, after));
            }
            if !odometer.advance() {
                return;
            }
        }
    };
    for action in free(&world, &Enabled::new(&world)) {
        if let Some(text) = model.describe(&world, &action, &state.left) {
            add(action, text, state.left.clone());
        }
    }
    for Disturbance(action, text, kind) in model.disturbances(&world) {
        let mut left = state.left.clone();
        match kind.map(|kind| &mut left[kind]) {
            Some(0) => continue,
            Some(number) => *number -= 1,
            None => {}
        }
        add(action, text, left);
    }
}

/// Returns the place of the log of a coordinator that has no successor. States leave its entries out, so that equal groups are equal.
fn unread_log(world: &World<'_>) -> Option<usize> {
    let config = world.config();
    let home = config
        .all_partitions()
        .find(|own| config.coordination().is_home(*own))?;
    match config.placed(home).hosts[..] {
        [only] => Some(world.index(Slot::Log(only, home))),
        _ => None,
    }
}

/// Delivers the messages and fires the timers that are no steps of the model.
fn continue_at_once(model: &impl Hosted, world: &mut World<'_>, left: &[u8]) {
    let (mut enabled, mut scratch) = (Enabled::new(world), Scratch::default());
    loop {
        let mut actions = free(world, &enabled);
        actions.retain(|action| match action {
            // A producer looks for a leader again when its topic exists.
            Action::Fire(_, Timer::Lookup(_)) => ledger(world).promises(DATA).decided.is_some(),
            Action::Deliver(_) | Action::Fire(..) => model.describe(world, action, left).is_none(),
            Action::DeliverOverdue(_) | Action::Command(..) | Action::Environment(_) => false,
        });
        let delivery = actions.iter().find(|action| matches!(action, Action::Deliver(_)));
        let Some(offer) = delivery.or(actions.first()).and_then(|action| world.find(action)) else {
            return;
        };
        world.apply_default(&offer, &mut scratch);
        enabled.update(world, &scratch.touched);
    }
}

/// Returns the actions that need no fault.
fn free(world: &World<'_>, enabled: &Enabled<Kafka>) -> Vec<Action<Kafka>> {
    let mut candidates = Vec::new();
    enabled.affordable(world, &mut candidates);
    let free = candidates.into_iter().filter(|candidate| candidate.spends.is_none());
    free.map(|candidate| candidate.action.clone()).collect()
}
