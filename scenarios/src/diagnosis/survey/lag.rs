//! Searches whether the faults lose a record once the followers lag, as they do in every real cluster.

use checker::properties::Harm;
use models::terms::{Lane, Timer};
use sim_explorer::Delay;
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::schema::Scenario;

use super::races::can_allow_loss;
use super::{RaceLength, Survey};
use crate::diagnosis::answer::{Cause, Outcome};
use crate::diagnosis::remaining::Remaining;
use crate::diagnosis::within_reach::bugs_within_reach;

/// The limit for all short searches of one fault budget.
const SEARCHES_MAX: u64 = 30;
/// The loss of the last replica in the ISR needs only lag, although a search often meets it in a run with other late messages too.
const LAST_REPLICA_LOSS: &str = "kip-966";
/// After so many such runs, the search gives up on a plainer one.
const RUNS_WITH_OTHER_DELAYS_MAX: usize = 3;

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
        if let Some(loss) = self.loss_by_lag(lagging, followers) {
            self.keep(Outcome { is_asked: true, ..loss });
        }
    }

    /// Returns a loss in which only fetches and heartbeats are late. A race that needs other late messages is often found first, and
    /// would hide that loss, so the search then repeats with the fix for that race.
    fn loss_by_lag(&self, mut lagging: Scenario, followers: u8) -> Option<Outcome> {
        // With each further follower, fewer runs drop all of them from the ISR. A loss that the catalogue predicts gets all searches.
        let is_predicted = bugs_within_reach(&lagging).contains(&LAST_REPLICA_LOSS);
        let mut empty_searches_left = if is_predicted { SEARCHES_MAX } else { followers.into() };
        let mut with_other_delays = Vec::new();
        for search in 0..SEARCHES_MAX {
            if empty_searches_left == 0 || with_other_delays.len() == RUNS_WITH_OTHER_DELAYS_MAX {
                break;
            }
            let mut survey = self.of(&lagging);
            survey.seed = self.seed.wrapping_add(search << 32);
            survey.search_for_narrow_loss(RaceLength::SHORT);
            let Some(loss) = survey.loss().cloned() else {
                empty_searches_left -= 1;
                continue;
            };
            if loss.cause.is_allowed() || loss.delays.iter().flatten().all(is_lag) {
                return Some(loss);
            }
            match loss.cause {
                Cause::Bug { known, .. } if known.name == LAST_REPLICA_LOSS => with_other_delays.push(loss),
                Cause::Bug { known, .. } => {
                    let fixed = changed(&lagging, &known.fix());
                    // A bug without a fix would be found again and again.
                    empty_searches_left -= u64::from(fixed == lagging);
                    lagging = fixed;
                }
                _ => break,
            }
        }
        with_other_delays
            .into_iter()
            .min_by_key(|loss| loss.delays.as_ref().map(Vec::len))
    }

    /// Marks an outcome whose run has more timeouts than the fault budget. Its late fetches and heartbeats are then that lag, and no race.
    pub(super) fn note_lag(&self, outcome: &mut Outcome) {
        outcome.needs_lag = outcome.is_loss() && outcome.faults.expiry > self.scenario().faults.expiry;
        if let Some(delays) = outcome.delays.as_mut().filter(|_| outcome.needs_lag) {
            delays.retain(|delay| !is_lag(delay));
        }
    }
}

/// Whether this delay is one by which a follower leaves the ISR: it does not fetch in time, or its session ends.
fn is_lag(delay: &Delay) -> bool {
    matches!(
        delay,
        Delay::Connection(Lane::Fetch(_) | Lane::Control | Lane::Session, ..) | Delay::Timer(_, Timer::Heartbeat)
    )
}
