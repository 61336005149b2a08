//! Repeats a search for a loss with the smaller fault budgets that a question includes.
//!
//! A search that is limited in events spreads them over all faults of its budget, so it can miss a loss that it finds with fewer
//! faults. Each smaller budget is searched with the same seed as if the user had asked about it. One more fault then hides no loss.

use std::cmp::Reverse;
use std::sync::atomic::Ordering;

use checker::properties::Harm;
use models::terms::faults::Fault;
use sim_formats::scenario::schema::{Faults, Scenario};

use super::{RaceGoal, Races, Survey};
use crate::diagnosis::small::fault_count;
use crate::diagnosis::within_reach::bugs_within_reach;

/// The faults of the largest budget that is searched on its own. Few known losses need more.
const FAULTS_MAX: usize = 4;
/// These limits cover all parts of a budget of four faults, unless ZooKeeper makes their races long.
const BUDGETS_MAX: usize = 30;
const EVENTS_MAX: u64 = 8_000_000;

impl Survey<'_> {
    /// Searches the smaller budgets, unless nothing in the rounds of the whole budget or in the catalogue suggests a loss.
    pub(crate) fn search_smaller_budgets(&mut self, races: &Races<'_>) {
        if self.loss().is_some() || !races.suspect_loss() && bugs_within_reach(self.scenario()).is_empty() {
            return;
        }
        let covered = usize::from(self.bound.faults_with_delay);
        self.in_smaller_budgets(&|smaller| {
            if fault_count(&smaller.scenario().faults) > covered {
                smaller.search_with_few_delays(|harm| harm == Harm::Lost);
            }
            let mut races = smaller.begin_races(RaceGoal::MainLoss, races.jobs, races.is_stopped);
            smaller.resume_races(&mut races, u64::MAX);
        });
    }

    /// Runs a search for each smaller budget until there is a loss, and adds the losses that it finds.
    pub(super) fn in_smaller_budgets(&mut self, search: &dyn Fn(&mut Survey<'_>)) {
        let events_max = self.events.load(Ordering::Relaxed) + EVENTS_MAX;
        for faults in smaller_budgets(&self.scenario().faults) {
            if self.loss().is_some() || self.events.load(Ordering::Relaxed) > events_max || (self.judge.is_stopped)() {
                return;
            }
            let scenario = Scenario {
                faults,
                ..self.scenario().clone()
            };
            let mut smaller = self.of(&scenario).asking(self.also_asked);
            search(&mut smaller);
            for loss in smaller.outcomes.into_iter().filter(|outcome| outcome.is_loss()) {
                self.keep(loss);
            }
        }
    }
}

/// Returns the budgets that lack at least one of these faults. Each further kind thins a search out, so those with few kinds come first.
fn smaller_budgets(whole: &Faults) -> Vec<Faults> {
    let mut all = vec![Faults::default()];
    for (fault, number) in whole.listed() {
        for part in all.clone() {
            let room = FAULTS_MAX - fault_count(&part);
            let numbers = (1..=number).take(room);
            all.extend(numbers.map(|number| with_number(part.clone(), whole, fault, number)));
        }
    }
    all.retain(|part| (1..fault_count(whole)).contains(&fault_count(part)));
    all.sort_by_key(|part| (part.listed().count(), Reverse(fault_count(part))));
    all.truncate(BUDGETS_MAX);
    all
}

/// Allows so many faults of a kind. As with `--faults admin=2`, the commands are the first ones of the whole budget.
fn with_number(mut part: Faults, whole: &Faults, fault: Fault, number: u8) -> Faults {
    match part.number_mut(fault) {
        Some(field) => *field = number,
        None => part.admin = whole.admin[..usize::from(number)].to_vec(),
    }
    part
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_smaller_budget_comes_once_and_those_with_one_kind_come_first() {
        let budget = |kill, cut| Faults {
            kill,
            cut,
            ..Faults::default()
        };
        let expected = [budget(2, 0), budget(1, 0), budget(0, 1), budget(1, 1)];
        assert_eq!(smaller_budgets(&budget(2, 1)), expected);
        assert_eq!(smaller_budgets(&budget(1, 0)), []);
    }
}
