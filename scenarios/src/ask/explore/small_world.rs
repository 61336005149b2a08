//! Searches the small world of a catalogued bug that the runs have missed.

use std::fmt::{self, Display, Formatter};

use checker::explore::{Found, Plan};
use models::config::TimeModel;
use sim_core::words::grouped;
use sim_formats::build::{Refusal, build};
use sim_formats::scenario::schema::Scenario;
use sim_search::engine::SearchVerdict;
use sim_text::input::diagnostic::{Diagnostic, Kind};

use crate::ask::host::Progress;
use crate::ask::search::Search;
use crate::ask::{Question, Strategy};
use crate::bugs::small::SmallWorld;
use crate::bugs::trial::{TrialError, TrialLimits};
use crate::bugs::{self, Bug, embedded_bug};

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

impl SmallWorldSearch {
    pub(super) fn has_found(&self) -> bool {
        self.found.is_some()
    }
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

/// Returns the bug to search if no run violates a property, with the limits of that search.
pub(super) fn bug_to_search(question: &Question, plan: &Plan<'_>) -> Option<(Bug, TrialLimits)> {
    let is_searched_by_stages = question.has_stages() && question.sampling.strategy == Strategy::SingleRuns;
    if !question.expected.expects_violation() || plan.runs == 0 || is_searched_by_stages {
        return None;
    }
    let name = &question.scenario.name;
    let limits = TrialLimits {
        check_states: STATES_MAX.min(question.exhaustive.bounds.max_states.unwrap_or(u64::MAX)),
        ..question.sampling.small_world?
    };
    Some((embedded_bug(name).filter(|bug| bug.name == *name)?, limits))
}

/// Searches the small world of a bug. Returns `None` if the host has ended that.
pub(super) fn search(search: &Search<'_>, bug: &Bug, limits: TrialLimits) -> Result<Option<SmallWorldSearch>, Refusal> {
    let world = SmallWorld::of(bug)?.world(&search.question.scenario);
    let built = build(&world, Some(TimeModel::Free))?;
    let host = search.host;
    let mut on_progress = |_, states| host.progress(Progress::SmallWorld(states)).map_break(drop);
    let report = match bugs::search::search(&built, &limits, "search", &mut on_progress) {
        Ok(report) => report,
        Err(TrialError::Interrupted) => return Ok(None),
        Err(TrialError::Refused(problem)) => return Err(problem),
        Err(TrialError::Trouble(trouble)) => return Err(Box::new(Diagnostic::error(Kind::Io, trouble.to_string()))),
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
