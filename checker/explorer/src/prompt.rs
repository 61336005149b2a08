//! Runs a cluster in which nothing is late: each message arrives at once, and then each timer fires.

use checker::watch::{Violation, Watch};
use models::terms::ids::Node;
use models::terms::{Event, Timer};
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Enabled, Recorded, Scratch};

/// After so many deliveries in a row, two nodes answer each other for ever.
const DELIVERIES_MAX: usize = 2_000;

/// When an action that spends no fault happens in a run without delays.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Urgency {
    /// A message arrives, or a thread goes on.
    AtOnce,
    /// A timer fires when no message is under way.
    AfterMessages,
    /// A restart, a repair, the end of a session and the next request of a client can come early or late, and neither is a delay.
    Anytime,
    /// Metadata piles up only behind a delay.
    Merge,
}

impl Urgency {
    pub fn of(action: &Action<Kafka>) -> Self {
        match action {
            Action::Deliver(_) | Action::Fire(_, Timer::Continue(..) | Timer::Propose(_) | Timer::Respond(_)) => {
                Self::AtOnce
            }
            Action::Fire(Node::Client(_), Timer::Lookup(_) | Timer::Heartbeat | Timer::Halt)
            | Action::Fire(_, Timer::Session(_)) => Self::Anytime,
            Action::Fire(..) => Self::AfterMessages,
            Action::Environment(Event::Merge(_)) => Self::Merge,
            Action::DeliverOverdue(_) | Action::Command(..) | Action::Environment(_) => Self::Anytime,
        }
    }
}

/// A run in progress. It ends at the first violation of its watch.
pub(crate) struct PromptRun<'c> {
    pub world: World<'c>,
    pub violation: Option<Violation>,
    pub decisions: Vec<Decision<Kafka>>,
    watch: Option<&'c Watch>,
    enabled: Enabled<Kafka>,
    scratch: Scratch<Kafka>,
}

impl<'c> PromptRun<'c> {
    pub(crate) fn new(world: World<'c>, watch: Option<&'c Watch>) -> Self {
        Self {
            enabled: Enabled::new(&world),
            world,
            violation: None,
            decisions: Vec::new(),
            watch,
            scratch: Scratch::default(),
        }
    }

    /// Performs an action if it is possible.
    pub(crate) fn perform(&mut self, action: &Action<Kafka>, choices: &[u32]) {
        if self.violation.is_none()
            && let Some(offer) = self.world.find(action)
        {
            self.world.apply(&offer, &mut Recorded::new(choices), &mut self.scratch);
            self.decisions.push(Decision::performed(action, &self.scratch));
            self.enabled.update(&self.world, &self.scratch.written);
            self.violation = self.watch.and_then(|watch| watch.after(&self.world, &self.scratch));
        }
    }

    /// Returns the possible actions that spend no fault.
    pub(crate) fn free_actions(&self) -> impl Iterator<Item = &Action<Kafka>> {
        let free = self.enabled.candidates().filter(|candidate| candidate.spends.is_none());
        free.map(|candidate| &candidate.action)
    }

    /// Returns the timers that fire only as a fault.
    pub(crate) fn timeouts(&self) -> Vec<Action<Kafka>> {
        let costly = self.enabled.candidates().filter(|candidate| candidate.spends.is_some());
        let actions = costly.map(|candidate| &candidate.action);
        actions
            .filter(|action| matches!(action, Action::Fire(..)))
            .cloned()
            .collect()
    }

    /// Performs the selected actions. A retry against a dead broker never ends, so all but deliveries take turns for some rounds.
    pub(crate) fn settle(&mut self, rounds: usize, is_due: &dyn Fn(&Action<Kafka>) -> bool) {
        self.deliver(is_due);
        for _ in 0..rounds {
            let waiting: Vec<Action<Kafka>> = self.free_actions().filter(|action| is_due(action)).cloned().collect();
            for action in &waiting {
                // A session that was about to end costs a fault once its broker is back.
                if self.free_actions().any(|free| free == action) {
                    self.perform(action, &[]);
                    self.deliver(is_due);
                }
            }
        }
    }

    fn deliver(&mut self, is_due: &dyn Fn(&Action<Kafka>) -> bool) {
        for _ in 0..DELIVERIES_MAX {
            let next = self
                .free_actions()
                .find(|action| Urgency::of(action) == Urgency::AtOnce && is_due(action));
            let (Some(next), None) = (next.cloned(), &self.violation) else {
                return;
            };
            self.perform(&next, &[]);
        }
    }
}
