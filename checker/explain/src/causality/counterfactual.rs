//! Counterfactual reruns of a trace: without one decision, with messages delivered before a fault, or under other
//! rules. Decisions that no longer fit are skipped. Then faults end, and the world runs until it is quiescent or
//! repeats itself.

use std::collections::BTreeSet;
use std::fmt::Write;

use checker::properties::shared::ledger;
use checker::quiescence::{Alone, Ending, Order, let_alone};
use checker::watch::{Checked, Violation, Watch};
use models::config::Config;
use models::state::slots::{Slot, Value};
use models::world::settle::settled;
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Enabled, Recorded, Scratch};

use super::cause::{connection, step_words};
use super::judge::Judge;
use super::text::wrapped;
use super::{Explanation, Finding, Loss, LostMessage};
use crate::narrate::{Names, ReplayedTrace, in_flight};

/// Maximum column of the outcome in a table. Longer changes are wrapped.
const OUTCOME_AT: usize = 64;

/// The number of steps in the longest cycle at the end of a trace.
const CYCLE_MAX: usize = 1_000;

/// The reruns of a table take about so many steps together. A longer trace gets rows only for its last faults and its last steps.
const RERUN_STEPS: usize = 200_000;

/// A table has rows for at least so many faults, and so many other steps.
const CHANGED_STEPS_MIN: usize = 4;

/// Other rules for the same decisions.
#[derive(Clone, Debug)]
pub struct AlternativeRules<'c> {
    /// Name of the rules.
    pub name: String,
    /// The same scenario under these rules.
    pub config: &'c Config,
    /// Initial slot values.
    pub initial: Vec<Value>,
}

impl<'c> AlternativeRules<'c> {
    /// Creates rules whose scenario starts from the settled state.
    pub fn settled(name: impl Into<String>, config: &'c Config) -> Self {
        Self {
            name: name.into(),
            config,
            initial: settled(config).into_values(),
        }
    }
}

/// One change to the trace.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum TraceChange {
    /// All messages in flight arrive before this step.
    ArrivesBefore(usize),
    /// This message arrives before the step that lost it.
    Delivered(LostMessage),
    /// This step is skipped. A delivery or a timer happens at the end instead, if it still can.
    Without(usize),
    /// All steps run under the rules with this name.
    Under(String),
}

/// Outcome of a rerun.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// The same property fails about the same object.
    Same,
    /// Another property, or the same one about another object, fails first.
    Other(Finding),
    /// No property fails.
    Holds,
    /// No property fails, but the record was never promised.
    NeverPromised,
    /// The world never becomes quiescent. No property has failed so far.
    Unsettled,
}

/// One row of the table.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Counterfactual {
    pub change: TraceChange,
    pub outcome: Outcome,
    /// Steps of the trace that no longer fitted and were skipped.
    pub skipped: Vec<usize>,
    /// All decisions of the rerun, in order. They replay from the same initial state as a trace of their own.
    pub decisions: Vec<Decision<Kafka>>,
}

/// Reruns the trace with a change to each fault and each contributing step, in order, and then under the other rules.
pub fn counterfactuals(
    replayed: &ReplayedTrace<'_>,
    explanation: &Explanation,
    alternatives: &[AlternativeRules<'_>],
    judge: &Judge,
) -> Vec<Counterfactual> {
    let most = (RERUN_STEPS / replayed.last().max(1)).max(CHANGED_STEPS_MIN);
    let faults = replayed.steps().iter().rev().filter(|step| step.is_fault());
    let faults: BTreeSet<usize> = faults.map(|step| step.number).take(most).collect();
    let contributing: BTreeSet<usize> = explanation.slice.iter().rev().take(most).copied().collect();
    let mut rows = Vec::new();
    for step in faults.union(&contributing) {
        let lost = explanation.lost_messages.iter().filter(|lost| lost.lost == *step);
        rows.extend(lost.copied().map(TraceChange::Delivered));
        if faults.contains(step) {
            rows.push(TraceChange::ArrivesBefore(*step));
        }
        rows.push(TraceChange::Without(*step));
    }
    let own = rows.into_iter().map(|change| {
        let rerun = Rerun::new(replayed.config(), replayed.initial(), judge);
        rerun.row(replayed, explanation, change)
    });
    let others = alternatives
        .iter()
        .map(|alternative| under(replayed, explanation, alternative, judge));
    own.chain(others).collect()
}

/// Reruns the same decisions under other rules.
pub fn under(
    replayed: &ReplayedTrace<'_>,
    explanation: &Explanation,
    alternative: &AlternativeRules<'_>,
    judge: &Judge,
) -> Counterfactual {
    let rerun = Rerun::new(alternative.config, &alternative.initial, judge);
    rerun.row(replayed, explanation, TraceChange::Under(alternative.name.clone()))
}

/// A replay that skips decisions that no longer fit.
struct Rerun<'c> {
    world: World<'c>,
    scratch: Scratch<Kafka>,
    watch: Watch,
    checked: Checked,
    found: Option<Violation>,
    skipped: Vec<usize>,
    decisions: Vec<Decision<Kafka>>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ReplayResult {
    /// A property failed.
    ToFailure,
    /// The replay reached its end.
    ToEnd(Ending),
}

impl<'c> Rerun<'c> {
    fn new(config: &'c Config, initial: &[Value], judge: &Judge) -> Self {
        let mut world = World::new(config);
        world.set_values(initial.to_vec());
        let (watch, scratch) = judge.seated(&world);
        Self {
            world,
            scratch,
            watch,
            checked: Checked::default(),
            found: None,
            skipped: Vec::new(),
            decisions: Vec::new(),
        }
    }

    fn row(mut self, replayed: &ReplayedTrace<'_>, explanation: &Explanation, change: TraceChange) -> Counterfactual {
        let came = self.play(replayed, &change);
        match came {
            ReplayResult::ToEnd(Ending::Rest) => self.found = self.watch.in_the_end(&self.world),
            ReplayResult::ToEnd(Ending::Circle | Ending::Open) => self.found = self.watch.for_good(&self.world),
            ReplayResult::ToFailure => {}
        }
        let outcome = match (self.found.as_ref().map(Finding::from), came) {
            (Some(found), _) if found == explanation.finding => Outcome::Same,
            (Some(found), _) => Outcome::Other(found),
            (None, ReplayResult::ToEnd(Ending::Circle | Ending::Open)) => Outcome::Unsettled,
            (None, ReplayResult::ToEnd(Ending::Rest) | ReplayResult::ToFailure) => match &explanation.loss {
                Some(loss) if !is_promised(&self.world, loss) => Outcome::NeverPromised,
                Some(_) | None => Outcome::Holds,
            },
        };
        Counterfactual {
            change,
            outcome,
            skipped: self.skipped,
            decisions: self.decisions,
        }
    }

    /// Replays all decisions with the change, then runs the world to its end, unless the last decision closes a cycle.
    /// Stops at the first failure.
    fn play(&mut self, replayed: &ReplayedTrace<'_>, change: &TraceChange) -> ReplayResult {
        let mut passed = Vec::new();
        for (at, decision) in replayed.decisions().iter().enumerate() {
            let number = at + 1;
            if *change == TraceChange::ArrivesBefore(number) {
                let came = self.let_alone(Order::UnderFaults);
                if came != ReplayResult::ToEnd(Ending::Rest) {
                    return came;
                }
            }
            if let TraceChange::Delivered(message) = change
                && message.lost == number
                && self.delivering_fails(message.queue)
            {
                return ReplayResult::ToFailure;
            }
            if *change == TraceChange::Without(number) {
                continue;
            }
            let Some(offer) = self.world.find(&decision.action) else {
                self.skipped.push(number);
                continue;
            };
            if number + CYCLE_MAX > replayed.last() && !self.watch.ends.is_empty() {
                passed.push(self.world.fingerprint());
            }
            self.world
                .apply(&offer, &mut Recorded::new(&decision.choices), &mut self.scratch);
            self.decisions
                .push(Decision::performed(&decision.action, &self.scratch));
            if self.fails() {
                return ReplayResult::ToFailure;
            }
        }
        // The trace ends in a cycle that can repeat forever. Liveness is judged there as in a quiescent world.
        // A cycle that only the change has made may be unfair, such as one retry of a request.
        let has_same_cycle =
            self.skipped.is_empty() && passed.contains(&self.world.fingerprint()) && ends_in_a_cycle(replayed);
        if has_same_cycle && !has_further_delivery(&self.world, &replayed.world_after(replayed.decisions().len())) {
            return ReplayResult::ToEnd(Ending::Rest);
        }
        self.let_alone(Order::Canonical)
    }

    /// Delivers all messages in flight on one queue. Returns whether that violates a property.
    fn delivering_fails(&mut self, queue: Slot) -> bool {
        for _ in 0..in_flight(self.world.get(queue)) {
            if let Some(offer) = self.world.find(&Action::Deliver(queue)) {
                self.world.apply_default(&offer, &mut self.scratch);
                self.decisions.push(Decision::performed(&offer.action, &self.scratch));
                if self.fails() {
                    return true;
                }
            }
        }
        false
    }

    fn let_alone(&mut self, order: Order<'_>) -> ReplayResult {
        let Self {
            world,
            scratch,
            watch,
            checked,
            found,
            decisions,
            ..
        } = self;
        let ending = let_alone(world, scratch, order, |world, scratch, action| {
            decisions.push(Decision::performed(action, scratch));
            *found = watch.all_new(world, scratch, checked).into_iter().next();
            match found {
                Some(_) => Alone::Ends,
                None => Alone::GoesOn,
            }
        });
        match found {
            Some(_) => ReplayResult::ToFailure,
            None => ReplayResult::ToEnd(ending),
        }
    }

    fn fails(&mut self) -> bool {
        let violations = self.watch.all_new(&self.world, &self.scratch, &mut self.checked);
        self.found = violations.into_iter().next();
        self.found.is_some()
    }
}

fn ends_in_a_cycle(replayed: &ReplayedTrace<'_>) -> bool {
    let steps = replayed.decisions().len();
    let last = replayed.world_after(steps).fingerprint();
    (steps.saturating_sub(CYCLE_MAX)..steps)
        .rev()
        .any(|after| replayed.world_after(after).fingerprint() == last)
}

/// Whether a change has left a message to deliver that the trace does not have. A cycle that ignores it is unfair.
fn has_further_delivery(changed: &World<'_>, original: &World<'_>) -> bool {
    let enabled = Enabled::new(changed);
    let mut actions = enabled.candidates().map(|candidate| &candidate.action);
    actions.any(|action| matches!(action, Action::Deliver(_)) && original.find(action).is_none())
}

fn is_promised(world: &World<'_>, loss: &Loss) -> bool {
    let known = ledger(world.get(Slot::Ledger)).promises(loss.partition);
    let acked = known.acked.values().any(|promise| promise.record == loss.record);
    acked || (loss.acked.is_none() && known.committed.values().any(|known| known.stored.record == loss.record))
}

impl TraceChange {
    /// Describes the change.
    pub fn text(&self, replayed: &ReplayedTrace<'_>) -> String {
        let words = |step: &usize| step_words(replayed, *step);
        match self {
            Self::ArrivesBefore(step) => format!("all messages in flight arrive before step {step}: {}", words(step)),
            Self::Delivered(LostMessage { sent, lost, queue }) => {
                let of = format!(
                    "the message of step {sent} ({})",
                    connection(Names::new(replayed.config()), *queue)
                );
                format!("{of} arrives before step {lost}")
            }
            Self::Without(step) if happens_by_itself(replayed, *step) => format!("step {step} later: {}", words(step)),
            Self::Without(step) => format!("without step {step}: {}", words(step)),
            Self::Under(rules) => format!("same steps under {rules}"),
        }
    }
}

/// A delivery or a timer can only be delayed. It happens at the end, if it still can.
fn happens_by_itself(replayed: &ReplayedTrace<'_>, step: usize) -> bool {
    replayed.step(step).is_some_and(|step| {
        matches!(
            step.action,
            Action::Deliver(_) | Action::DeliverOverdue(_) | Action::Fire(..)
        )
    })
}

impl Outcome {
    /// Whether any property fails.
    pub fn is_failure(&self) -> bool {
        matches!(self, Self::Same | Self::Other(_))
    }

    /// Describes the outcome, in the words for a lost record if the explanation is about one.
    pub fn text(&self, explanation: &Explanation) -> String {
        match (self, &explanation.loss) {
            (Self::Same, Some(_)) => "still lost".into(),
            (Self::Same, None) => "still broken".into(),
            (Self::Holds, Some(_)) => "nothing lost".into(),
            (Self::Holds, None) => "holds".into(),
            (Self::NeverPromised, _) => "never committed".into(),
            (Self::Other(found), _) => format!("{} ({})", found.property, found.about),
            (Self::Unsettled, _) => "inconclusive".into(),
        }
    }
}

/// Returns the table below an explanation.
pub fn table(replayed: &ReplayedTrace<'_>, explanation: &Explanation, rows: &[Counterfactual]) -> String {
    let lines: Vec<_> = rows
        .iter()
        .map(|row| (row.change.text(replayed), row.outcome.text(explanation)))
        .collect();
    let longest = lines
        .iter()
        .map(|(what, _)| what.chars().count() + 5)
        .max()
        .unwrap_or(0);
    let column = longest.clamp(40, OUTCOME_AT);
    let mut text = String::new();
    let _ = writeln!(text, " {:<width$}outcome", "change", width = column - 1);
    for (what, outcome) in lines {
        let mut what = wrapped(&what, column - 5).into_iter();
        let _ = writeln!(
            text,
            "   {:<width$}{outcome}",
            what.next().unwrap_or_default(),
            width = column - 3
        );
        for more in what {
            let _ = writeln!(text, "     {more}");
        }
    }
    text
}
