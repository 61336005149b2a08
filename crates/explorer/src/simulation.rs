//! A world that can be saved and restored cheaply. It checks the properties after each action, and records its decisions.

use std::borrow::Cow;
use std::rc::Rc;

use checker::explore::Plan;
use checker::watch::{Checked, Violation, Watch};
use checker::witness::Reached;
use indexmap::IndexSet;
use models::config::Config;
use models::settle::{ends_a_fault, settled};
use models::state::slots::{Slot, Value};
use models::terms::{Event, Fault, Faults, Timer};
use models::{Kafka, World};
use rustc_hash::FxBuildHasher;
use sim_core::trace::Decision;
use sim_core::{Action, Enabled, Offer, Offers, Recorded, Scratch, SmallVec};

use crate::random::Random;

/// The number of an action, in the order in which the simulation has met them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ActionId(u32);

impl ActionId {
    pub fn index(self) -> usize {
        self.0 as usize
    }
}

/// The kinds of actions that spend no fault.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Class {
    Delivery,
    /// Delivers a request after its connection has closed.
    Overdue,
    /// Delivers all waiting metadata of a broker as one batch.
    Merge,
    Timer,
    /// Ends a cut, a pause or a stall.
    Repair,
    /// Starts a process that is down.
    Start,
    /// A client sends or polls.
    Client,
}

impl Class {
    fn of(action: &Action<Kafka>) -> Self {
        match action {
            // A thread goes on as promptly as a message arrives, and takes several steps in a row.
            Action::Deliver(_) | Action::Fire(_, Timer::Continue(..) | Timer::Tier(..)) => Self::Delivery,
            Action::DeliverOverdue(_) => Self::Overdue,
            Action::Fire(..) => Self::Timer,
            Action::Command(..) => Self::Client,
            Action::Environment(Event::Merge(_)) => Self::Merge,
            Action::Environment(_) if ends_a_fault(action) => Self::Repair,
            Action::Environment(_) => Self::Start,
        }
    }

    /// Whether a fair run must perform such an action in the end.
    pub fn is_inevitable(self) -> bool {
        matches!(self, Self::Delivery | Self::Overdue | Self::Timer | Self::Repair)
    }
}

/// A possible action that spends no fault.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FreeAction {
    pub id: ActionId,
    pub class: Class,
    /// The index of the slot that offers it.
    pub place: usize,
}

/// An action with the answers to its choices.
#[derive(Clone)]
pub struct Step {
    action: ActionId,
    choices: SmallVec<[u32; 1]>,
}

/// A state. It shares the values of unchanged slots with the state before it.
#[derive(Clone)]
pub struct Snapshot {
    values: Vec<Rc<Value>>,
    budget: Faults,
}

pub struct Simulation<'c> {
    /// Its own fault budget is empty, because listing all possible faults after each action would take most of the time.
    pub world: World<'c>,
    pub watch: Watch,
    /// The faults that are left.
    pub budget: Faults,
    /// The steps since the last restore, unless the caller has taken them.
    pub steps: Vec<Step>,
    /// The first violation since the last restore.
    pub violation: Option<Violation>,
    pub events: u64,
    pub reached: Reached,
    /// The kinds of faults that have happened, one bit each.
    pub fired: u32,
    enabled: Enabled<Kafka>,
    /// The actions of `enabled`, by slot.
    free: Vec<Vec<FreeAction>>,
    actions: IndexSet<Action<Kafka>, FxBuildHasher>,
    /// The values at the last snapshot or restore, and whether each slot was written since then.
    shared: Vec<(Rc<Value>, bool)>,
    scratch: Scratch<Kafka>,
    checked: Checked,
    buffer: Option<Offer<Kafka>>,
}

impl<'c> Simulation<'c> {
    /// Starts with the settled cluster after the steps of `start`, which spend a part of the budget.
    pub fn new(config: &'c Config, plan: &Plan<'_>, mut budget: Faults, start: &[Decision<Kafka>]) -> Self {
        let mut world = settled(config);
        let mut scratch = Scratch::watching(plan.step_properties.to_vec());
        for decision in start {
            let offer = world.find(&decision.action).expect("the caller has taken these steps");
            world.apply(&offer, &mut Recorded::new(&decision.choices), &mut scratch);
            if let Some(fault) = offer.spends {
                budget.spend(fault);
            }
        }
        world.set(world.index(Slot::Faults), Value::Faults(Faults::default()));
        let watch = Watch::new(&world, plan.properties, plan.step_properties).ending(plan.liveness);
        let shared = world.values().iter().map(|value| (Rc::new(value.clone()), false));
        let mut simulation = Self {
            violation: watch.of(&world),
            watch,
            budget,
            steps: Vec::new(),
            events: 0,
            reached: Reached::default(),
            fired: 0,
            enabled: Enabled::new(&world),
            free: vec![Vec::new(); world.slots().len()],
            actions: IndexSet::default(),
            shared: shared.collect(),
            scratch,
            checked: Checked::default(),
            buffer: None,
            world,
        };
        simulation.list_renewed();
        simulation
    }

    pub fn action(&self, id: ActionId) -> &Action<Kafka> {
        &self.actions[id.index()]
    }

    /// Returns all possible actions that spend no fault, in canonical order.
    pub fn free_actions(&self) -> impl Iterator<Item = FreeAction> {
        self.enabled.busy().flat_map(|place| self.free[place].iter().copied())
    }

    /// Returns those of one slot.
    pub fn free_actions_of(&self, place: usize) -> &[FreeAction] {
        &self.free[place]
    }

    pub fn perform(&mut self, free: FreeAction, random: &mut Random) {
        let offer = self
            .world
            .listed(free.place, &self.actions[free.id.index()], &mut self.buffer);
        self.world.apply(offer, random, &mut self.scratch);
        self.record(free.id);
    }

    /// Returns the value from which a slot offers its faults. The budget itself offers a power loss of all hosts.
    pub fn offering_value(&self, place: usize) -> Cow<'_, Value> {
        match &self.world.values()[place] {
            Value::Faults(_) => Cow::Owned(Value::Faults(self.budget.clone())),
            value => Cow::Borrowed(value),
        }
    }

    /// Performs a fault or an operator's command that this slot offers. Returns false, and records nothing, if a command had no effect.
    pub fn inject(&mut self, place: usize, action: &Action<Kafka>, random: &mut Random) -> bool {
        let (slot, value) = (self.world.slots()[place], self.offering_value(place));
        let mut offer =
            Offers::find(self.world.config(), slot, value.as_ref(), action).expect("the slot has listed this action");
        let fault = offer.spends.take().expect("the action is a fault");
        let before = (fault == Fault::Admin).then(|| value.into_owned());
        self.world.apply(&offer, random, &mut self.scratch);
        let has_left_others =
            self.scratch.ops.is_empty() && self.scratch.written.iter().all(|written| *written == place);
        if has_left_others && before.is_some_and(|before| before == self.world.values()[place]) {
            return false;
        }
        self.budget.spend(fault);
        self.fired |= 1 << fault as u32;
        let id = number(&mut self.actions, action);
        self.record(id);
        true
    }

    fn record(&mut self, action: ActionId) {
        let choices = self.scratch.choices.iter().map(|choice| choice.taken).collect();
        self.steps.push(Step { action, choices });
        self.events += 1;
        self.reached.note(self.world.config(), &self.scratch);
        self.scratch
            .written
            .iter()
            .for_each(|place| self.shared[*place].1 = true);
        if self.violation.is_none() {
            self.violation = self.watch.first_new(&self.world, &self.scratch, &mut self.checked);
        }
        self.enabled.update(&self.world, &self.scratch.written);
        self.list_renewed();
    }

    fn list_renewed(&mut self) {
        for &place in self.enabled.renewed() {
            self.free[place].clear();
            self.free[place].extend(self.enabled.of(place).iter().map(|candidate| FreeAction {
                id: number(&mut self.actions, &candidate.action),
                class: Class::of(&candidate.action),
                place,
            }));
        }
    }

    pub fn snapshot(&mut self) -> Snapshot {
        for ((shared, is_written), value) in self.shared.iter_mut().zip(self.world.values()) {
            if std::mem::take(is_written) && **shared != *value {
                *shared = Rc::new(value.clone());
            }
        }
        Snapshot {
            values: self.shared.iter().map(|(shared, _)| Rc::clone(shared)).collect(),
            budget: self.budget.clone(),
        }
    }

    pub fn restore(&mut self, snapshot: &Snapshot) {
        let mut changed = Vec::new();
        for (place, ((shared, is_written), wanted)) in self.shared.iter_mut().zip(&snapshot.values).enumerate() {
            if std::mem::take(is_written) || !Rc::ptr_eq(shared, wanted) {
                *shared = Rc::clone(wanted);
                self.world.set(place, Value::clone(wanted));
                changed.push(place);
            }
        }
        (self.budget, self.checked) = (snapshot.budget.clone(), Checked::default());
        self.steps.clear();
        self.violation = None;
        self.enabled.update(&self.world, &changed);
        self.list_renewed();
    }

    /// Returns a step as a trace stores it.
    pub fn decision(&self, step: &Step) -> Decision<Kafka> {
        let length = step
            .choices
            .iter()
            .rposition(|choice| *choice != 0)
            .map_or(0, |last| last + 1);
        Decision {
            action: self.action(step.action).clone(),
            choices: step.choices[..length].to_vec(),
        }
    }
}

fn number(actions: &mut IndexSet<Action<Kafka>, FxBuildHasher>, action: &Action<Kafka>) -> ActionId {
    let known = actions.get_index_of(action);
    ActionId(known.unwrap_or_else(|| actions.insert_full(action.clone()).0) as u32)
}
