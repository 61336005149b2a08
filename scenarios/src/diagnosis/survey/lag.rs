//! Searches whether the faults lose a record once the followers lag, as they do in every real cluster.

use checker::properties::Harm;
use models::terms::Lane;
use sim_explorer::Delay;
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::schema::Scenario;

use super::races::can_allow_loss;
use super::{RaceLength, Survey};
use crate::diagnosis::answer::{Cause, Outcome};
use crate::diagnosis::remaining::Remaining;

/// The search goes on past two races that need other late messages.
const SEARCHES_MAX: usize = 3;

impl Survey<'_> {
    /// Adds a loss that needs only lag beside the faults, unless there is a loss without lag.
    ///
    /// A follower lags if it leaves the ISR by a timeout. Those timeouts are not simply added to the fault budget, because narrow races
    /// would then lose a record in every release.
    pub(crate) fn search_with_lagging_followers(&mut self) {
        self.search_for_loss_by_lag();
        // That search brings its own timeouts, so the budgets that differ only in them have the same runs.
        self.in_smaller_budgets(&|smaller| {
            if smaller.scenario().faults.expiry == 0 {
                smaller.search_for_loss_by_lag();
            }
        });
    }

    fn search_for_loss_by_lag(&mut self) {
        let scenario = self.scenario();
        let config = Remaining::of(scenario).built().config;
        let replicas = config.partitions.iter().map(|placed| placed.assignment.len()).max();
        let followers = replicas.unwrap_or(1).saturating_sub(1) as u8;
        let is_open = self.loss().is_none() && self.asks_about(Harm::Lost) && !scenario.followers_keep_up;
        if !is_open || scenario.faults.expiry >= followers || !can_allow_loss(&config) {
            return;
        }

        self.has_searched_lag = true;
        let mut lagging = scenario.clone();
        lagging.faults.expiry = followers;
        if let Some(loss) = self.loss_by_lag(lagging) {
            self.keep(Outcome { is_asked: true, ..loss });
        }
    }

    /// Returns a loss in which only fetches are late. A race that needs other late messages is often found first, and would hide that
    /// loss, so the search then repeats with the fix for that race.
    fn loss_by_lag(&self, mut lagging: Scenario) -> Option<Outcome> {
        for _ in 0..SEARCHES_MAX {
            let mut survey = self.of(&lagging);
            survey.search_for_narrow_loss(RaceLength::SHORT);
            let loss = survey.loss()?.clone();
            if loss.cause.is_allowed() || loss.delays.iter().flatten().all(is_fetch) {
                return Some(loss);
            }
            let Cause::Bug { known, .. } = loss.cause else { break };
            lagging = changed(&lagging, &known.fix());
        }
        None
    }

    /// Marks an outcome whose run has more timeouts than the fault budget. Its late fetches are then that lag, and no race.
    pub(super) fn note_lag(&self, outcome: &mut Outcome) {
        outcome.needs_lag = outcome.is_loss() && outcome.faults.expiry > self.scenario().faults.expiry;
        if let Some(delays) = outcome.delays.as_mut().filter(|_| outcome.needs_lag) {
            delays.retain(|delay| !is_fetch(delay));
        }
    }
}

fn is_fetch(delay: &Delay) -> bool {
    matches!(delay, Delay::Connection(Lane::Fetch(_), ..))
}
