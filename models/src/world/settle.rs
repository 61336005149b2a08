//! The settled cluster: the quiescent state after a cold start with default choices. These steps are not part of a
//! trace.

use alloc::vec::Vec;

use sim_core::trace::Decision;
use sim_core::{Action, Enabled, Input, Offer, Recorded, Scratch};

use super::start_state::{self, Preparation};
use crate::config::Config;
use crate::config::roster::Roster;
use crate::message::Command;
use crate::state::slots::{Slot, Value};
use crate::terms::Event;
use crate::terms::faults::{Fault, Faults};
use crate::terms::ids::{Node, TopicIndex};
use crate::{Kafka, World};

/// Upper bound of the actions that a scenario of the permitted size needs to settle.
const STEPS_MAX: usize = 2_000_000;

/// Returns a cluster with unfenced brokers, its initial topics, and clients with current metadata. Runs without a
/// clock. A [prelude](crate::config::Prelude) follows, and may leave messages in flight.
pub fn settled(config: &Config) -> World<'_> {
    after_prelude(config).0
}

/// A decision of a prelude, with the fault that it would have spent.
pub type Performed = (Decision<Kafka>, Option<Fault>);

/// Returns the [settled] cluster, and the decisions of its prelude.
///
/// A search with the fix of a defect has other rules than the prelude had, so a decision that is not possible is skipped.
pub fn after_prelude(config: &Config) -> (World<'_>, Vec<Performed>) {
    let mut world = cold_start(config);
    let (mut performed, mut scratch) = (Vec::new(), Scratch::default());
    let budget = world.index(Slot::Faults);
    for decision in &config.prelude.decisions {
        world.set(budget, Value::Faults(Faults::unlimited()));
        if let Some(offer) = world.find(&decision.action) {
            world.apply(&offer, &mut Recorded::new(&decision.choices), &mut scratch);
            performed.push((Decision::performed(&decision.action, &scratch), offer.spends));
        }
        world.set(budget, Value::Faults(config.faults.clone()));
    }
    (world, performed)
}

fn cold_start(config: &Config) -> World<'_> {
    let mut start = Start::new(World::new(config));
    for (_, id) in config.quorum.iter().flat_map(Roster::separate) {
        start.perform(&Action::Environment(Event::StartController(id)));
    }
    for id in config.broker_ids() {
        start.perform(&Action::Environment(Event::Start(id)));
        // Controllers that are also brokers need each other to elect a leader.
        if !config.has_quorum() {
            start.settle();
        }
    }
    start.settle();
    for (index, topic) in config.topics.iter().enumerate() {
        if topic.exists {
            let create = Command::CreateTopic(TopicIndex(index as u16));
            start.perform(&Action::Command(Node::Controller, create));
            start.settle();
        }
    }
    for id in config.client_ids() {
        start.perform(&Action::Command(Node::Client(id), Command::Refresh));
        start.settle();
    }
    start_state::prepare(&mut start);
    start.world
}

/// A cluster that starts, with the actions that are possible in it.
struct Start<'c> {
    world: World<'c>,
    enabled: Enabled<Kafka>,
    scratch: Scratch<Kafka>,
}

impl<'c> Start<'c> {
    fn new(world: World<'c>) -> Self {
        Self {
            enabled: Enabled::new(&world),
            world,
            scratch: Scratch::default(),
        }
    }

    /// Performs one possible or scripted action with harmless choices. The fault budget stays whole.
    fn perform(&mut self, action: &Action<Kafka>) {
        let offer = self.world.find(action);
        let mut offer = offer.expect("a settling cluster can be started, given topics and asked");
        offer.spends = None;
        self.world.apply_default(&offer, &mut self.scratch);
        self.enabled.update(&self.world, &self.scratch.written);
    }
}

impl Preparation for Start<'_> {
    fn world(&self) -> &World<'_> {
        &self.world
    }

    fn set_values(&mut self, values: Vec<Value>) {
        self.world.set_values(values);
        self.enabled = Enabled::new(&self.world);
    }

    fn perform(&mut self, offer: &Offer<Kafka>) {
        self.world.apply_default(offer, &mut self.scratch);
        self.enabled.update(&self.world, &self.scratch.written);
    }

    fn settle(&mut self) {
        settle_listed(&mut self.world, &mut self.enabled, &mut self.scratch);
    }
}

/// Delivers all messages and fires all free timers until the cluster is quiescent. Deliveries come first, in canonical
/// order.
pub fn settle(world: &mut World<'_>, scratch: &mut Scratch<Kafka>) {
    let mut enabled = Enabled::new(world);
    settle_listed(world, &mut enabled, scratch);
}

fn settle_listed(world: &mut World<'_>, enabled: &mut Enabled<Kafka>, scratch: &mut Scratch<Kafka>) {
    for _ in 0..STEPS_MAX {
        let free = enabled.candidates().filter(|next| next.spends.is_none());
        let Some(next) = first(free, |next| &next.action) else {
            return;
        };
        let offer = world.find(&next.action).expect("a listed action is possible");
        world.apply_default(&offer, scratch);
        enabled.update(world, &scratch.written);
    }
    panic!("the cluster does not settle: something happens again and again");
}

/// The next action that needs no command and no fault: a delivery, or else a free timer.
pub fn next_harmless(offers: &[Offer<Kafka>]) -> Option<&Offer<Kafka>> {
    let free = |offer: &&Offer<Kafka>| offer.spends.is_none() && !offer.steps.iter().any(|(_, i)| commanded(i));
    first(offers.iter().filter(free), |offer| &offer.action)
}

/// The first delivery, or else the first timer.
fn first<'c, T: 'c>(all: impl Iterator<Item = &'c T> + Clone, action: impl Fn(&T) -> &Action<Kafka>) -> Option<&'c T> {
    let (mut deliveries, mut timers) = (all.clone(), all);
    deliveries
        .find(|next| matches!(action(next), Action::Deliver(_) | Action::DeliverOverdue(_)))
        .or_else(|| timers.find(|next| matches!(action(next), Action::Fire(..))))
}

/// Whether an offer happens without a command or a new fault. A run is quiescent when there is no such offer.
pub fn goes_on(offer: &Offer<Kafka>) -> bool {
    offer.spends.is_none() && needs_nobody(&offer.action)
}

/// Whether an action needs no operator, client or new fault. Includes the end of a lasting fault.
pub fn needs_nobody(action: &Action<Kafka>) -> bool {
    matches!(
        action,
        Action::Deliver(_) | Action::DeliverOverdue(_) | Action::Fire(..)
    ) || ends_a_fault(action)
}

/// Whether an action ends a lasting fault: a cut, a pause or a stall.
pub fn ends_a_fault(action: &Action<Kafka>) -> bool {
    let Action::Environment(event) = action else {
        return false;
    };
    matches!(
        event,
        Event::Resume(_) | Event::Unstall(_) | Event::Heal(..) | Event::HealRack(_) | Event::ResumeController(_)
    )
}

fn commanded(input: &Input<Kafka>) -> bool {
    matches!(input, Input::Commanded(_))
}
