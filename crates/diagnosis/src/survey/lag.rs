//! Lets a cut link or a stalled disk last until a follower leaves the ISR.
//!
//! Without a clock, `replica.lag.time.max.ms` expires only by the fault `expiry`. So these searches have that fault in place of a
//! cut link or a stalled disk, and put the cause back into the run that they find.

use checker::properties::no_acked_loss;
use models::Kafka;
use models::terms::{BrokerId, Event, Fault, Node, Timer};
use sim_core::Action;
use sim_core::trace::Decision;
use sim_explorer::Options;

use super::{EVENTS, Survey};
use crate::answer::Outcome;
use crate::gaps::CAUSES_OF_LAG;
use crate::judge::Judge;

/// With three replicas, the leader is then alone in the ISR.
const LAGGING_MAX: usize = 2;

impl Survey<'_> {
    /// Adds a loss that needs a lagging follower, unless there is a loss without one.
    pub fn try_lagging_followers(&mut self) {
        let listed = self.scenario().faults.listed();
        let causes: Vec<Fault> = listed
            .filter(|(fault, _)| CAUSES_OF_LAG.contains(fault))
            .flat_map(|(fault, number)| vec![fault; number.into()])
            .collect();
        // A stalled disk comes last in the list, and is used first, because a cut link can also end a session.
        for first in (0..causes.len()).rev().take(LAGGING_MAX) {
            if self.loss().is_none() {
                self.try_lag_from(&causes[first..]);
            }
        }
    }

    fn try_lag_from(&mut self, causes: &[Fault]) {
        let mut traded = self.scenario().clone();
        for cause in causes {
            *traded.faults.number_mut(*cause).expect("it is listed") -= 1;
            traded.faults.expiry = traded.faults.expiry.saturating_add(1);
        }
        let judge = Judge {
            original: &traded,
            ..self.judge
        };
        let mut survey = Survey::new(judge, self.catalogue, self.seed);
        survey.try_steps_of_bugs();
        let options = Options {
            events: Some(3 * EVENTS),
            may_inject: |action| !matches!(action, Action::Fire(..)) || lagging(action).is_some(),
            is_stopped: judge.is_stopped,
            ..Options::default()
        };
        let losses = self.applicable(|name| name == no_acked_loss::ABOUT.name);
        survey.watch_with(losses, &|remaining, built| {
            remaining.explore(built, &built.plan(), self.seed, options).found
        });
        for loss in survey.outcomes.iter().filter(|outcome| outcome.is_loss()) {
            if let Some(outcome) = self.with_causes(loss, causes) {
                self.keep(outcome);
            }
        }
    }

    /// Returns the same loss with one of these faults around each lag, if no other timeout exceeds the fault budget.
    fn with_causes(&self, loss: &Outcome, causes: &[Fault]) -> Option<Outcome> {
        let case = loss.case.as_ref()?;
        let mut scenario = case.scenario.clone();
        let mut decisions = Vec::new();
        let mut caused: u8 = 0;
        for decision in &case.found.decisions {
            let Some(((leader, follower), cause)) = lagging(&decision.action).zip(causes.get(usize::from(caused)))
            else {
                decisions.push(decision.clone());
                continue;
            };
            let [begin, end] = begin_and_end(*cause, leader, follower).map(|event| Decision {
                action: Action::Environment(event),
                choices: Default::default(),
            });
            decisions.extend([begin, decision.clone(), end]);
            *scenario.faults.number_mut(*cause)? += 1;
            caused += 1;
        }
        let whole = case.repeated_with(&scenario, &decisions)?;
        let mut outcome = Outcome {
            cause: loss.cause.clone(),
            is_asked: loss.is_asked,
            needs_guide: loss.needs_guide,
            ..Outcome::of(&self.judge.judge_whole(&whole), self.catalogue)
        };
        outcome.faults.expiry = outcome.faults.expiry.checked_sub(caused)?;
        let has_all_causes = outcome.fault_count() == loss.fault_count();
        (has_all_causes && outcome.faults.expiry <= self.scenario().faults.expiry).then_some(outcome)
    }
}

/// Returns the leader and the follower if this step is the timeout of a lagging follower.
fn lagging(action: &Action<Kafka>) -> Option<(BrokerId, BrokerId)> {
    match *action {
        Action::Fire(Node::Broker(leader), Timer::Lag(_, follower)) => Some((leader, follower)),
        _ => None,
    }
}

fn begin_and_end(cause: Fault, leader: BrokerId, follower: BrokerId) -> [Event; 2] {
    let [low, high] = [leader.min(follower), leader.max(follower)].map(Node::Broker);
    match cause {
        Fault::Cut => [Event::Cut(low, high), Event::Heal(low, high)],
        Fault::CutOneWay => [
            Event::CutOneWay(Node::Broker(follower), Node::Broker(leader)),
            Event::Heal(low, high),
        ],
        _ => [Event::Stall(follower), Event::Unstall(follower)],
    }
}
