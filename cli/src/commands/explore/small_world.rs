//! Searches the small world of a catalogued bug that the runs have missed.

use std::fmt::{self, Display, Formatter};
use std::ops::ControlFlow;
use std::time::Duration;

use checker::explore::Found;
use models::config::TimeModel;
use scenarios::bugs::search::search;
use scenarios::bugs::small::SmallWorld;
use scenarios::bugs::trial::{TrialError, TrialLimits};
use scenarios::bugs::{Bug, embedded_bug};
use sim_formats::build::build;
use sim_formats::expect::Verdict;
use sim_formats::scenario::schema::Scenario;
use sim_search::engine::SearchVerdict;

use super::{Call, RuleSet};
use crate::args::Explore;
use crate::exit::{CallError, Exit};
use crate::process::interrupt;
use crate::process::output::grouped;
use crate::process::progress::Progress;

/// Maximum number of states. It is enough for most bugs that the runs miss, and takes less than a minute.
const STATES_MAX: u64 = 20_000_000;

/// The result of a search.
pub struct SmallWorldSearch {
    /// Number of distinct states.
    pub states: u64,
    /// Whether the search has seen all states.
    pub is_complete: bool,
    /// The violation with its world.
    pub found: Option<(Scenario, Found)>,
}

/// Prints the result as a sentence.
impl Display for SmallWorldSearch {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let states = grouped(self.states);
        match (&self.found, self.is_complete) {
            (Some(_), _) => write!(
                f,
                "No run found it, but a search of a smaller scenario did, after {states} states."
            ),
            (None, true) => write!(
                f,
                "A search of a smaller scenario found nothing in all its {states} states."
            ),
            (None, false) => write!(f, "A search of a smaller scenario found nothing in {states} states."),
        }
    }
}

/// Returns the bug to search if no run violates a property. It needs the faults of the catalogue.
pub fn bug_to_search(args: &Explore, set: &RuleSet) -> Option<Bug> {
    let should_violate = set.expected.judge(Verdict::NoneFound) == Exit::Inconclusive;
    let is_whole = args.shard.is_none() && args.faults.is_empty();
    if !should_violate || !is_whole {
        return None;
    }
    embedded_bug(&set.scenario.name).filter(|bug| bug.name == set.scenario.name)
}

/// Searches the small world of a bug until `end`. Returns `None` if it was interrupted.
pub fn search_small_world(
    call: &Call<'_>,
    (bug, set): (&Bug, &RuleSet),
    end: Option<Duration>,
    progress: &mut Progress,
) -> Result<Option<SmallWorldSearch>, CallError> {
    let refused = |problem: sim_formats::build::Refusal| CallError(vec![*problem]);
    let world = SmallWorld::of(bug).map_err(refused)?.world(&set.scenario);
    let built = build(&world, Some(TimeModel::Free)).map_err(refused)?;
    let limits = TrialLimits {
        check_states: STATES_MAX.min(call.settings.number("max-states")),
        ..crate::trials::limits(&call.settings)
    };
    let report = search(&built, &limits, "search", &mut |_, states| {
        progress.tick(|_| {
            format!(
                "{}: searching a smaller scenario, {} states",
                set.label,
                grouped(states)
            )
        });
        match end {
            Some(end) if progress.elapsed() >= end => ControlFlow::Break(()),
            _ => interrupt::flow(),
        }
    });
    let report = match report {
        Ok(report) => report,
        Err(TrialError::Interrupted) => return Ok(None),
        Err(TrialError::Refused(problem)) => return Err(refused(problem)),
        Err(TrialError::Trouble(trouble)) => return Err(CallError::io(trouble.to_string())),
    };
    let found = match &report.verdict {
        SearchVerdict::Violated { trace, .. } => built.violation_of(trace),
        SearchVerdict::Holds | SearchVerdict::Inconclusive(_) => None,
    };
    Ok(Some(SmallWorldSearch {
        states: report.states,
        is_complete: matches!(report.verdict, SearchVerdict::Holds),
        found: found.map(|found| (world, found)),
    }))
}
