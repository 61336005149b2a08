//! Searches the runs with few delays, which have the usual losses, and counts the delays of any loss.

use checker::properties::Harm;
use checker::properties::{self, no_acked_loss, no_committed_loss};
use models::terms::ids::Node;
use models::terms::{Event, Lane};
use sim_core::Action;
use sim_explorer::{Delay, DelayTrial, Hit, Levels, search_with_few_delays};

use super::Survey;
use crate::diagnosis::answer::Outcome;
use crate::diagnosis::case::{Case, checking};
use crate::diagnosis::gaps::Gap;
use crate::diagnosis::judge::Judged;
use crate::diagnosis::kinds::{Kind, led_by_controller, simplest};
use crate::diagnosis::remaining::{NO_PROMISED_LOSS, Remaining};

/// The work for each number of delays. It takes some tenths of a second, and covers two crashes of three brokers with a delay.
pub(super) const WORK: u64 = 1_400_000;
/// The properties that one record can violate. A loss gets the first one that it violates.
const HARMS: [&str; 6] = [
    no_committed_loss::ABOUT.name,
    no_acked_loss::ABOUT.name,
    NO_PROMISED_LOSS,
    "no-read-loss",
    "no-duplicate",
    "no-duplicate-idempotent",
];

impl Survey<'_> {
    /// Searches all runs with one record and at most one delay, as far as that is quick.
    pub fn search_with_few_delays(&mut self, is_wanted: impl Fn(Harm) -> bool) {
        self.has_searched_few_delays = true;
        self.search_with_few_delays_for(is_wanted, (WORK, Levels::Exhaustible));
    }

    pub(super) fn search_with_few_delays_for(&mut self, is_wanted: impl Fn(Harm) -> bool, work: (u64, Levels)) {
        self.exhaust_few_delays(&is_wanted, work);
        let config = Remaining::of(self.scenario()).built().config;
        let has_simpler = config.partitions.len() > 1 || config.has_quorum() || config.ensemble.is_some();
        if has_simpler && self.loss().is_none() && usize::from(self.bound.faults_with_delay) < self.failures(1) {
            let simplest = simplest(self.scenario(), &config);
            self.in_clusters(simplest, &|simple| simple.exhaust_few_delays(&is_wanted, work));
        }
        if is_wanted(Harm::Lost) && self.loss().is_none_or(|loss| loss.fault_count() > 1) {
            self.in_clusters(led_by_controller(self.scenario(), &config), &|other| {
                other.exhaust_few_delays(&|harm| harm == Harm::Lost, work)
            });
        }
    }

    /// Further partitions, controllers and consumers multiply the runs, so a search comes deeper without them. Its traces are repeated
    /// in the whole cluster if their steps fit there.
    pub(super) fn in_clusters(&mut self, kinds: Vec<Kind>, search: &dyn Fn(&mut Survey<'_>)) {
        let scenario = self.scenario();
        for kind in kinds {
            if kind.scenario == *scenario {
                return search(self);
            }
            let mut simple = self.of(&kind.scenario);
            search(&mut simple);
            for found in simple.outcomes {
                let Some(case) = &found.case else { continue };
                if self.outcomes.iter().all(|earlier| {
                    !earlier.is_like(&found)
                        || earlier.further_crashes > 0
                        || earlier.fault_count() > found.fault_count()
                }) {
                    let judged = self
                        .judge
                        .judge_whole(kind.lift(case, scenario).as_ref().unwrap_or(case));
                    let mut outcome = Outcome::of(&judged);
                    outcome.delays = found.delays;
                    outcome.cause = found.cause;
                    self.add_with(&judged, outcome);
                }
            }
        }
    }

    fn exhaust_few_delays(&mut self, is_wanted: &dyn Fn(Harm) -> bool, work: (u64, Levels)) {
        let applicable = self.applicable(|name| HARMS.contains(&name) && is_wanted(Harm::of(name)));
        let names: Vec<&str> = HARMS.into_iter().filter(|name| applicable.contains(name)).collect();
        if names.is_empty() {
            return;
        }
        let checks: Vec<_> = names.iter().filter_map(|name| properties::find(name)?.states).collect();
        let config = Remaining::of(&checking(self.scenario(), &names)).built().config;
        let bounded = search_with_few_delays(&config, &checks, work, self.judge.is_stopped);
        self.count(bounded.events);
        if bounded.has_returning_record {
            self.gaps.insert(Gap::ReturningRecord);
        } else if names.contains(&no_acked_loss::ABOUT.name) {
            self.bound = bounded.bound;
        }
        for Hit { found, delay } in bounded.hits {
            let (judged, outcome) = self.judged_with(self.case_of(found, self.scenario()), Vec::from_iter(delay));
            self.add_with(&judged, outcome);
        }
    }

    /// Shrinks a loss only as far as it needs no further delay.
    fn judged_with(&self, mut case: Case, delays: Vec<Delay>) -> (Judged, Outcome) {
        let config = case.built().config;

        let is_loss = Harm::of(case.property()) == Harm::Lost;
        let trial = DelayTrial::new(&config, &case.found)
            .filter(|trial| is_loss && trial.loses_with(&case.found.decisions, &delays));
        let steps_before = case.found.decisions.len();
        let minimal = case.shrink_keeping(self.judge.tries_max, self.judge.is_stopped, &|found| {
            trial
                .as_ref()
                .is_none_or(|trial| trial.loses_with(&found.decisions, &delays))
        });
        case.make_room_for_timeouts(self.scenario().faults.expiry);
        let judged = Judged {
            steps_before,
            minimal,
            ..self.judge.judge_whole(&case)
        };
        let mut outcome = Outcome::of(&judged);
        if is_loss {
            outcome.delays = Some(without_stalls(delays, &case));
        }
        (judged, outcome)
    }

    /// Returns the same loss with the delays that it needs.
    pub(super) fn with_fewest_delays(&self, loss: &Outcome) -> Option<Outcome> {
        let case = loss.case.as_ref()?;
        let config = case.built().config;
        let (delays, other_run) =
            DelayTrial::new(&config, &case.found)?.needed(&case.found.decisions, self.judge.is_stopped)?;
        let Some(found) = other_run else {
            return Some(Outcome {
                delays: Some(without_stalls(delays, case)),
                ..loss.clone()
            });
        };
        let (_, other) = self.judged_with(self.case_of(found, &case.scenario), delays);
        let has_no_other_fault = other
            .faults
            .listed()
            .all(|(fault, number)| number <= loss.faults.number(fault));
        (other.is_like(loss) && has_no_other_fault).then_some(Outcome {
            further_crashes: loss.further_crashes,
            is_asked: loss.is_asked,
            ..other
        })
    }
}

/// Removes the fetches to and from the brokers whose disk stalls in a run. The stall holds them up, so they need no delay of their own.
fn without_stalls(mut delays: Vec<Delay>, case: &Case) -> Vec<Delay> {
    for decision in &case.found.decisions {
        if let Action::Environment(Event::Stall(broker)) = decision.action {
            let stalled = Node::Broker(broker);
            delays.retain(|delay| !matches!(*delay, Delay::Connection(Lane::Fetch(_), one, other) if one == stalled || other == stalled));
        }
    }
    delays
}
