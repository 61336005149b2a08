//! Names the known bug of a violation, and goes on past it with a bounded search.

use checker::explore::Found;
use sim_formats::build::Refusal;
use sim_search::engine::SearchVerdict;
use sim_search::search::Traces;

use super::{Cycles, SearchOutcome, symbolic};
use crate::ask::search::Search;
use crate::diagnosis::answer::Outcome;
use crate::diagnosis::case::{Case, shortened};
use crate::diagnosis::gaps::Gap;
use crate::diagnosis::judge::Judged;
use crate::diagnosis::remaining::Remaining;
use crate::diagnosis::search::{Coverage, Effort, Searched, search_from};

/// The bounds of each search past a known bug. It takes some seconds.
const EFFORT: Effort = Effort {
    events: 300_000,
    work: 20_000_000,
    seed: 0,
};

/// The violation of a search, and those behind it if it is a known bug.
#[derive(Default)]
pub struct PastKnown {
    /// In the order of their discovery. Only the last one can be unknown.
    pub violations: Vec<Judged>,
    /// The property of the first one that the question accepts.
    pub(super) accepted: Option<&'static str>,
    /// Whether the first one is a bug past which a search can go on.
    pub can_go_on: bool,
    /// The coverage of the last search, if that has run and found nothing.
    pub coverage: Option<Coverage>,
    /// The fixes with which it has run, as `--set` takes them.
    pub fixes: Vec<String>,
    /// What it has not exercised.
    pub gaps: Vec<Gap>,
}

impl PastKnown {
    /// Judges the violation of a search, and searches on. An unknown violation then takes its place in the verdict.
    pub(super) fn search(search: &Search<'_>, outcome: &mut SearchOutcome) -> Result<Self, Refusal> {
        let (question, scenario) = (search.question, &search.question.scenario);
        let Some(found) = outcome.shorten(search) else {
            return Ok(Self::default());
        };
        outcome.count_violation(found.violation.property);
        // The trace is the shortest one, or shrunk already.
        let first = search.judge.judge_whole(&Case::new(scenario, found));
        let mut remaining = Remaining::of(scenario);
        let mut past = Self {
            can_go_on: remaining.pass(&first),
            violations: vec![first.clone()],
            ..Self::default()
        };
        // One step can violate two properties, and the engine and the replay may each name another.
        if let SearchVerdict::Violated { property, .. } = outcome.report.verdict {
            let mut violated = [first.case.property(), property].into_iter();
            past.accepted = violated.find(|property| question.expected.accepts(property));
        }
        if !past.can_go_on || past.accepted.is_some() {
            return Ok(past);
        }
        // If the user accepts the bug, the exit code depends on whether there is another violation.
        let needs_proof = question.exhaustive.is_unbounded() && question.expected.accepts_outcome(&Outcome::of(&first));
        let effort = if needs_proof {
            Effort { work: 0, ..EFFORT }
        } else {
            EFFORT
        };
        let mut searched = search_from(&mut remaining, search.judge, effort)?;
        if needs_proof {
            search_all_states(search, &mut remaining, &mut searched)?;
        }
        if let Some(unknown) = searched.unknown() {
            replace_verdict(outcome, &unknown.case.found);
        }
        past.coverage = searched.coverage;
        past.gaps = searched.gaps;
        past.violations.extend(searched.violations);
        let known = past.violations.iter().filter_map(|judged| judged.known);
        past.fixes = known.flat_map(|known| known.missing_fixes(scenario)).collect();
        Ok(past)
    }

    /// Returns the position of the violation that the verdict has: an unknown one, or else the first.
    pub fn decisive(&self) -> Option<usize> {
        let last = self.violations.last()?;
        Some(if last.known.is_none() {
            self.violations.len() - 1
        } else {
            0
        })
    }
}

/// Searches what remains without a bound on its work. A bug without a fix prevents that, because each search would end at it.
fn search_all_states(search: &Search<'_>, remaining: &mut Remaining, searched: &mut Searched) -> Result<(), Refusal> {
    while matches!(searched.coverage, Some(Coverage::Events(_))) && !searched.is_reduced() {
        let built = remaining.built();
        let outcome = symbolic::search(search, &built.question(), &[], &[], None, &mut || {
            std::ops::ControlFlow::Continue(())
        })?;
        let found = match (&outcome.report.verdict, outcome.cycles) {
            (SearchVerdict::Violated { trace, .. }, Cycles::Found(_)) => {
                built.violation_of(trace).expect("a search replays its own trace")
            }
            (SearchVerdict::Violated { trace, .. }, _) => shortened(&built, trace, search.question.tries_max),
            (SearchVerdict::Inconclusive(_), _) | (_, Cycles::Undecided) => break,
            (SearchVerdict::Holds, _) => {
                searched.coverage = Some(Coverage::AllStates(outcome.states()));
                break;
            }
        };
        let judged = search.judge.judge(found, &remaining.scenario);
        if !remaining.pass(&judged) {
            searched.coverage = None;
        }
        searched.gaps.extend(remaining.gaps());
        searched.violations.push(judged);
    }
    Ok(())
}

fn replace_verdict(outcome: &mut SearchOutcome, found: &Found) {
    let (property, trace) = (found.violation.property, found.decisions.clone());
    outcome.count_violation(property);
    outcome.report.verdict = SearchVerdict::Violated { property, trace };
    outcome.traces = Traces::AsFound;
    outcome.cycles = Cycles::NotSearched;
}
