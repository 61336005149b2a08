//! The one budget of all searches for the causes of a trace. It counts steps and never time, so each machine gives the same answer.

use checker::explore::Found;
use models::config::TimeModel;
use sim_explorer::{Exact, explore_whole, search_exactly};
use sim_formats::build::{ClusterSetup, build};
use sim_formats::scenario::schema::Scenario;

use crate::diagnosis::judge::{Judge, Judged};
use crate::diagnosis::remaining::Remaining;
use crate::diagnosis::search::{Coverage, Effort};

/// Maximum replays in a round of shrinking a violation that a search has found.
const TRIES_MAX: u64 = 1_000;
/// Shrinking and identifying such a violation counts as so many events.
const SHRINK_EVENTS: u64 = 5_000;

/// The effort that the searches have not spent yet.
pub(super) struct Budget {
    pub left: Effort,
}

impl Budget {
    /// Runs the explorer for at most so many events. Returns how many it has taken, and its violation.
    pub(super) fn explore(&mut self, built: &ClusterSetup, events: u64) -> (u64, Option<Found>) {
        let explored = explore_whole(&built.plan(), self.left.seed, events.min(self.left.events));
        self.left.events = self.left.events.saturating_sub(explored.events);
        (explored.events, explored.found)
    }

    /// Searches a scenario with the explorer and then symbolically, and changes it to go on past each known violation that does not count.
    /// Returns the coverage of the last round, or the first violation that counts or is unknown.
    pub(super) fn search(
        &mut self,
        scenario: &mut Scenario,
        events: u64,
        work: u64,
        counts: &dyn Fn(&Judged) -> bool,
    ) -> Result<Coverage, Box<Judged>> {
        let original = scenario.clone();
        let judge = Judge {
            tries_max: TRIES_MAX,
            ..Judge::of(&original)
        };
        let mut remaining = Remaining::of(scenario);
        loop {
            let built = build(scenario, Some(TimeModel::Free)).ok();
            let Some(built) = built.filter(|built| built.question().property_count() > 0) else {
                return Ok(Coverage::Events(0));
            };
            let options = judge.exploring(events.min(self.left.events));
            let explored = remaining.explore(&built, &built.plan(), self.left.seed, options);
            self.left.events = self.left.events.saturating_sub(explored.events);
            let found = match explored
                .found
                .map_or_else(|| self.search_exactly(&built, work), Exact::Violated)
            {
                Exact::Holds(states) => return Ok(Coverage::AllStates(states)),
                Exact::Violated(found) if !remaining.ends_at_known(&built, &found) => found,
                Exact::Violated(_) | Exact::Undecided => return Ok(Coverage::Events(explored.events)),
            };
            self.left.events = self.left.events.saturating_sub(SHRINK_EVENTS);
            let judged = judge.judge(found, scenario);
            if counts(&judged) || !remaining.pass(&judged) {
                return Err(Box::new(judged));
            }
            scenario.clone_from(&remaining.scenario);
        }
    }

    /// Runs the symbolic search. All of its work counts as spent, even if it ends earlier.
    pub(super) fn search_exactly(&mut self, built: &ClusterSetup, work: u64) -> Exact {
        let work = work.min(self.left.work);
        self.left.work -= work;
        search_exactly(&built.plan(), work)
    }
}
