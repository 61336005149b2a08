//! Lets a cut link or a stalled disk last until a follower leaves the ISR, or a write times out.
//!
//! Without a clock, these timeouts fire only by the fault `expiry`. So the searches here have that fault in place of a cut link or a
//! stalled disk, and put the cause back into the run that they find.

use models::settle::settled;

use models::config::Config;
use models::state::Slot;
use models::terms::{BatchTimer, Event, Fault, Lane, Node, Timer};
use models::{Kafka, World, authority};
use sim_core::chooser::ChoiceEnumerator;
use sim_core::trace::{Decision, perform};
use sim_core::{Action, Candidate, Enabled, Scratch};
use sim_explorer::Options;

use super::{ALLOWABLE, EVENTS, Survey};
use crate::answer::{Harm, Outcome};
use crate::gaps::CAUSES_OF_LAG;

/// With three replicas, the leader is then alone in the ISR.
const TIMEOUTS_MAX: usize = 2;
/// A write and two changes of the ISR take fewer steps. Clients that poll would go on for ever.
const STEPS_OF_LAGS_MAX: usize = 100;

impl Survey<'_> {
    /// Adds the harms to records that need such a timeout, unless there is a loss without one. No run has an omitted action.
    pub fn try_timeouts(&mut self, is_omitted: fn(&Action<Kafka>) -> bool) {
        let listed = self.scenario().faults.listed();
        let causes: Vec<Fault> = listed
            .filter(|(fault, _)| CAUSES_OF_LAG.contains(fault))
            .flat_map(|(fault, number)| vec![fault; number.into()])
            .collect();
        // A stalled disk comes last in the list, and is used first, because a cut link can also end a session.
        for first in (0..causes.len()).rev().take(TIMEOUTS_MAX) {
            if self.loss().is_none() {
                self.try_timeouts_from(&causes[first..], is_omitted);
            }
        }
    }

    fn try_timeouts_from(&mut self, causes: &[Fault], is_omitted: fn(&Action<Kafka>) -> bool) {
        let mut traded = self.scenario().clone();
        for cause in causes {
            *traded.faults.number_mut(*cause).expect("it is listed") -= 1;
            traded.faults.expiry = traded.faults.expiry.saturating_add(1);
        }
        let judge = self.judge.for_scenario(&traded);
        let mut survey = Survey::new(judge, self.catalogue, self.seed).asking(self.also_asked);
        survey.try_steps_of_bugs();
        let is_found = |harm| {
            self.outcomes
                .iter()
                .any(|outcome| outcome.harm == harm && outcome.further_crashes == 0)
        };
        let open = self.applicable(|name| ALLOWABLE.contains(&name) && !is_found(Harm::of(name)));
        // A retry duplicates or reorders a record, and a smaller ISR loses it.
        let (of_retries, of_lags) = open
            .iter()
            .partition(|name| matches!(Harm::of(name), Harm::Duplicated | Harm::Reordered));
        survey.watch_after_lags(of_lags, causes.len());
        survey.watch_after_lags(of_retries, 0);
        survey
            .outcomes
            .retain(|outcome| outcome.harm <= Harm::ReadThenGone && outcome.further_crashes == 0);
        for found in &survey.outcomes {
            let mut decisions = found.case.iter().flat_map(|case| &case.found.decisions);
            if decisions.any(|decision| is_omitted(&decision.action)) {
                continue;
            }
            if let Some(outcome) = self.with_causes(found, causes) {
                self.keep(outcome);
            }
        }
    }

    /// Runs a short search in which no session of a running broker times out. It begins after so many followers have lagged.
    fn watch_after_lags(&mut self, properties: Vec<&'static str>, lags: usize) {
        let seed = self.seed;
        let judge = self.judge;
        self.search_with(properties, &|remaining, built| {
            let options = Options {
                start: &steps_of_lags(&built.config, lags),
                may_inject: |action| !matches!(action, Action::Fire(_, Timer::Session(_))),
                ..judge.exploring(3 * EVENTS)
            };
            remaining.explore(built, &built.plan(), seed, options).found
        });
    }

    /// Returns the same outcome with one of these faults around each timeout, if no other timeout exceeds the fault budget.
    fn with_causes(&self, found: &Outcome, causes: &[Fault]) -> Option<Outcome> {
        let case = found.case.as_ref()?;
        let built = case.built();
        let mut world = settled(&built.config);
        let mut scenario = case.scenario.clone();
        let mut decisions = Vec::new();
        let mut caused: u8 = 0;
        for decision in &case.found.decisions {
            let cause = causes.get(usize::from(caused));
            let events = cause.and_then(|cause| begin_and_end(*cause, &world, &decision.action));
            perform(&mut world, decision, &mut Scratch::default()).ok()?;
            let Some((cause, events)) = cause.zip(events) else {
                decisions.push(decision.clone());
                continue;
            };
            let [begin, end] = events.map(|event| Decision {
                action: Action::Environment(event),
                choices: Default::default(),
            });
            decisions.extend([begin, decision.clone(), end]);
            *scenario.faults.number_mut(*cause)? += 1;
            caused += 1;
        }
        let whole = case.repeated_with(&scenario, &decisions)?;
        let mut outcome = Outcome {
            cause: found.cause.clone(),
            is_asked: found.is_asked,
            needs_guide: found.needs_guide,
            ..Outcome::of(&self.judge.judge_whole(&whole), self.catalogue)
        };
        outcome.faults.expiry = outcome.faults.expiry.checked_sub(caused)?;
        let has_all_causes = outcome.fault_count() == found.fault_count();
        (has_all_causes && outcome.faults.expiry <= self.scenario().faults.expiry).then_some(outcome)
    }
}

/// Returns steps in which a leader gets a record, and no follower fetches until so many have lagged. Random runs rarely wait that long.
fn steps_of_lags(config: &Config, lags: usize) -> Vec<Decision<Kafka>> {
    let mut world = settled(config);
    let mut scratch = Scratch::default();
    let mut steps: Vec<Decision<Kafka>> = Vec::new();
    while lags > 0 && steps.len() < STEPS_OF_LAGS_MAX {
        let fired = steps
            .iter()
            .filter(|step| matches!(step.action, Action::Fire(_, Timer::Lag(..))));
        let needs_lag = fired.count() < lags;
        let rank = |candidate: &Candidate<Kafka>| match candidate.action {
            Action::Deliver(Slot::Queue(_, _, Lane::Fetch(_))) => None,
            Action::Fire(_, Timer::Lag(..)) => needs_lag.then_some(1),
            Action::Deliver(_) | Action::Fire(..) => candidate.spends.is_none().then_some(0),
            Action::Command(Node::Client(_), _) => needs_lag.then_some(2),
            _ => None,
        };
        let enabled = Enabled::new(&world);
        let ranked = enabled
            .candidates()
            .filter_map(|candidate| Some((rank(candidate)?, candidate)));
        let Some(offer) = ranked
            .min_by_key(|(rank, _)| *rank)
            .and_then(|(_, next)| world.find(&next.action))
        else {
            break;
        };
        world.apply(&offer, &mut ChoiceEnumerator::default(), &mut scratch);
        steps.push(Decision::performed(&offer.action, &scratch));
    }
    steps
}

/// Returns the events with which a fault begins and ends, if the action is a timeout that it can cause.
fn begin_and_end(cause: Fault, world: &World<'_>, action: &Action<Kafka>) -> Option<[Event; 2]> {
    let stall = |broker| [Event::Stall(broker), Event::Unstall(broker)];
    match (cause, action) {
        (Fault::SlowDisk, Action::Fire(_, Timer::Lag(_, follower))) => Some(stall(*follower)),
        (
            Fault::SlowDisk,
            Action::Fire(Node::Client(client), Timer::Request | Timer::Batch(BatchTimer::Request, _)),
        ) => {
            let partition = world.config().target(*client);
            authority(world).partition(partition)?.leader.map(stall)
        }
        (_, &Action::Fire(leader, Timer::Lag(_, follower))) => {
            let follower = Node::Broker(follower);
            let [low, high] = [leader.min(follower), leader.max(follower)];
            let cut = if cause == Fault::Cut {
                Event::Cut(low, high)
            } else {
                Event::CutOneWay(follower, leader)
            };
            Some([cut, Event::Heal(low, high)])
        }
        _ => None,
    }
}
