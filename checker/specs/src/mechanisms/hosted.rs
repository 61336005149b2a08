//! A small cluster as a system. It has the handlers of `sim check`, but fewer interleavings.
//!
//! A model selects the actions that are its steps. All other messages and timers follow at once.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt::{self, Debug, Display, Formatter};
use std::sync::Arc;

use checker::properties::shared;
use checker::watch::Watch;
use models::config::coordination::{Coordinated, Coordination, NumberingConfig, Workload};
use models::config::{Config, PartitionConfig, TopicConfig};
use models::message::coordination::Call;
use models::message::{Command, Msg};
use models::rules::coordination::Rules;
use models::rules::{Features, Switch};
use models::state::ledger::Ledger;
use models::state::slots::{Slot, Value};
use models::terms::faults::Faults;
use models::terms::ids::{BrokerId, ClientId, Node, Partition, TopicIndex};
use models::terms::{Lane, Timer};
use models::world::settle::settled;
use models::{Kafka, World};
use sim_core::{Action, ChoiceEnumerator, Enabled, Offer, Property, Scratch, Shared, register};
use sim_search::{Findings, Steps, System};

use crate::Guard;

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
    changed: Changed,
    left: Vec<u8>,
}

/// The values that differ from those at the start, by the index of their slot.
type Changed = BTreeMap<usize, Arc<Value>>;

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
pub(super) struct ExtraStep(pub(super) Action<Kafka>, pub(super) String, pub(super) Option<usize>);

/// A model that runs on a small cluster.
pub(super) trait Hosted: Debug {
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
    fn disturbances(&self, world: &World<'_>) -> Vec<ExtraStep>;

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
pub(super) fn change(world: &World<'_>, kind: usize) -> ExtraStep {
    let expiry = Action::Fire(Node::Controller, Timer::Session(coordinator(world).0));
    ExtraStep(expiry, "another broker becomes the coordinator".into(), Some(kind))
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
        impl checker::System for $outer {
            type State = $crate::mechanisms::hosted::State;
            type Action = $crate::mechanisms::hosted::Step;

            fn initial(&self) -> Vec<Self::State> {
                $crate::mechanisms::hosted::initial(&<$model>::from(*self))
            }

            fn successors(&self, state: &Self::State, steps: &mut checker::Steps<Self>) {
                $crate::mechanisms::hosted::successors(&<$model>::from(*self), state, steps);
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
        changed: Changed::new(),
        left: model.budget(),
    };
    (0..H::PLANS).map(state).collect()
}

pub(super) fn successors<H: Hosted, S: System<State = State, Action = Step>>(
    model: &H,
    state: &State,
    steps: &mut Steps<S>,
) {
    thread_local! {
        /// A system has only its bounds, so each thread keeps the worlds of each model and plan.
        static WORLDS: RefCell<BTreeMap<(String, u8), Box<Worlds>>> = RefCell::default();
    }
    let key = (format!("{model:?}"), state.plan);
    let kept = WORLDS.with_borrow_mut(|all| all.remove(&key));
    let mut worlds = kept.unwrap_or_else(|| Box::new(Worlds::new(model.config(state.plan))));
    worlds.load(&state.changed);
    let described = |action: &Action<Kafka>| {
        Some(ExtraStep(
            action.clone(),
            model.describe(&worlds.before, action, &state.left)?,
            None,
        ))
    };
    let ordinary: Vec<ExtraStep> = free(&worlds.enabled).filter_map(described).collect();
    for ExtraStep(action, text, kind) in ordinary.into_iter().chain(model.disturbances(&worlds.before)) {
        let mut left = state.left.clone();
        match kind.map(|kind| &mut left[kind]) {
            Some(0) => continue,
            Some(number) => *number -= 1,
            None => {}
        }
        let Some(offer) = worlds.before.find(&action) else {
            continue;
        };
        let mut enumerator = ChoiceEnumerator::default();
        loop {
            let (choices, places) = worlds.perform(model, &offer, &mut enumerator, &left);
            let (plan, changed, left) = (state.plan, worlds.changed(&places), left.clone());
            let after = State { plan, changed, left };
            if after != *state {
                let (own, text) = (action.clone(), text.clone());
                let found = steps.add(
                    Step {
                        action: own,
                        choices,
                        text,
                    },
                    after,
                );
                model.judge_step(&worlds.before, &action, &worlds.after, found);
            }
            worlds.restore(&places);
            if !enumerator.advance() {
                break;
            }
        }
    }
    WORLDS.with_borrow_mut(|all| all.insert(key, worlds));
}

/// The cluster before and after a step. Only the slots that differ are copied for the next step or state.
struct Worlds {
    start: Vec<Value>,
    loaded: Changed,
    before: World<'static>,
    after: World<'static>,
    /// The actions of `after`.
    enabled: Enabled<Kafka>,
    scratch: Scratch<Kafka>,
}

impl Worlds {
    fn new(config: Config) -> Self {
        let start = settled(&config).into_values();
        let mut before = World::sharing(Shared::Counted(Arc::new(config)));
        before.set_values(start.clone());
        Self {
            start,
            loaded: Changed::new(),
            after: before.clone(),
            enabled: Enabled::new(&before),
            before,
            scratch: Scratch::default(),
        }
    }

    fn load(&mut self, changed: &Changed) {
        let differs = |at: &usize| self.loaded.get(at) != changed.get(at);
        let new = changed.keys().filter(|at| !self.loaded.contains_key(at));
        let places: Vec<usize> = self.loaded.keys().chain(new).copied().filter(differs).collect();
        for at in &places {
            self.before
                .set(*at, changed.get(at).map_or(&self.start[*at], |value| value).clone());
        }
        self.loaded.clone_from(changed);
        self.restore(&places);
    }

    fn restore(&mut self, places: &[usize]) {
        for at in places {
            self.after.set(*at, self.before.values()[*at].clone());
        }
        self.enabled.update(&self.after, places);
    }

    /// Performs a step, and then the actions that are no steps of the model. Returns its choices, and the slots that have changed.
    fn perform(
        &mut self,
        model: &impl Hosted,
        offer: &Offer<Kafka>,
        enumerator: &mut ChoiceEnumerator,
        left: &[u8],
    ) -> (Vec<u32>, Vec<usize>) {
        self.after.apply(offer, enumerator, &mut self.scratch);
        let choices = self.scratch.choices.iter().map(|choice| choice.taken).collect();
        let mut places = Vec::new();
        loop {
            self.enabled.update(&self.after, &self.scratch.touched);
            places.extend_from_slice(&self.scratch.touched);
            let Some(next) = at_once(model, &self.after, &self.enabled, left) else {
                break;
            };
            self.after.apply_default(&next, &mut self.scratch);
        }
        places.sort_unstable();
        places.dedup();
        places.retain(|at| self.after.values()[*at] != self.before.values()[*at]);
        (choices, places)
    }

    /// Returns the values after a step that has changed these slots.
    fn changed(&self, places: &[usize]) -> Changed {
        let (mut changed, unread) = (self.loaded.clone(), unread_log(&self.after));
        for at in places.iter().copied().filter(|at| Some(*at) != unread) {
            match &self.after.values()[at] {
                value if *value == self.start[at] => changed.remove(&at),
                value => changed.insert(at, Arc::new(value.clone())),
            };
        }
        changed
    }
}

/// Returns the place of the log of a coordinator that has no successor. States leave its entries out, so that equal groups are equal.
fn unread_log(world: &World<'_>) -> Option<usize> {
    let config = world.config();
    let coordination = config.coordination.as_ref()?;
    let home = config.all_partitions().find(|own| coordination.is_home(*own))?;
    match config.placed(home).hosts[..] {
        [only] => Some(world.index(Slot::Log(only, home))),
        _ => None,
    }
}

/// Returns the next delivery, or else the next timer, that is no step of the model.
fn at_once(model: &impl Hosted, world: &World<'_>, enabled: &Enabled<Kafka>, left: &[u8]) -> Option<Offer<Kafka>> {
    let follows = |action: &&Action<Kafka>| match action {
        // A producer looks for a leader again when its topic exists.
        Action::Fire(_, Timer::Lookup(_)) => ledger(world).promises(DATA).decided.is_some(),
        _ => model.describe(world, action, left).is_none(),
    };
    let deliveries = free(enabled).filter(|action| matches!(action, Action::Deliver(_)));
    let timers = free(enabled).filter(|action| matches!(action, Action::Fire(..)));
    world.find(deliveries.chain(timers).find(follows)?)
}

/// Returns the actions that need no fault.
fn free(enabled: &Enabled<Kafka>) -> impl Iterator<Item = &Action<Kafka>> {
    let free = enabled.candidates().filter(|candidate| candidate.spends.is_none());
    free.map(|candidate| &candidate.action)
}
