//! Names the known defect of a violation, and goes on past it with a bounded search.

use checker::explore::Found;
use serde_json::{Value, json};
use sim_diagnosis::gaps::Gap;
use sim_diagnosis::judge::{Judge, Judged};
use sim_diagnosis::remaining::Remaining;
use sim_diagnosis::search::{Coverage, Effort, Searched, search_from};
use sim_search::engine::SearchVerdict;
use sim_search::search::Traces;

use super::counterexample::shortened;
use super::outcome::{Counterexample, Cycles, SearchOutcome};
use super::symbolic;
use crate::answers::known::SavedViolation;
use crate::answers::search_report::gap_json;
use crate::answers::search_report::print_wrapped;
use crate::commands::Call;
use crate::exit::CallError;
use crate::process::output::Output;
use crate::report::each;

/// The bounds of each search past a known defect. It takes some seconds.
const EFFORT: Effort = Effort {
    events: 300_000,
    work: 20_000_000,
    seed: 0,
};

/// The violations of a scenario whose first one is known.
#[derive(Default)]
pub struct PastKnown {
    /// An unknown violation comes first.
    violations: Vec<SavedViolation>,
    /// The coverage of the last search, if that has run and found nothing.
    pub coverage: Option<Coverage>,
    /// The fixes with which it has run, as `--set` takes them.
    fixes: Vec<String>,
    /// What it has not exercised.
    pub gaps: Vec<Gap>,
    /// All violations in the order of their discovery, each with the path of its trace.
    pub judged: Vec<(Judged, Option<String>)>,
    /// Whether the search has gone on, because the scenario does not expect the known defect.
    pub has_gone_on: bool,
}

/// How far a search goes on after a known defect.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Continuation {
    /// The scenario expects the violation.
    None,
    Bounded,
    /// The exit code depends on whether there is another violation.
    Exhaustive,
}

impl PastKnown {
    /// Looks for the signature of the violation, and searches on. An unknown violation then takes the place of `found`, and of the verdict.
    pub fn search(
        call: &mut Call<'_>,
        judge: Judge<'_>,
        name: &str,
        (found, answer): (&mut Counterexample, &mut SearchOutcome),
        continuation: Continuation,
    ) -> Result<Self, CallError> {
        let scenario = judge.original;
        // The trace is the shortest one, or shrunk already.
        let first = judge.judge_whole(&found.case);
        let mut past = Self {
            judged: vec![(first.clone(), found.path.clone().ok())],
            ..Self::default()
        };
        let mut remaining = Remaining::of(scenario);
        if !remaining.pass(&first) {
            return Ok(past);
        }
        past.violations
            .push(SavedViolation::at(&first, scenario, found.path.clone()));
        past.has_gone_on = continuation != Continuation::None;
        if !past.has_gone_on {
            return Ok(past);
        }
        let effort = match continuation {
            Continuation::Exhaustive => Effort { work: 0, ..EFFORT },
            Continuation::None | Continuation::Bounded => EFFORT,
        };
        let mut searched = search_from(&mut remaining, judge, effort)?;
        if continuation == Continuation::Exhaustive {
            search_all_states(call, judge, &mut remaining, &mut searched)?;
        }
        past.coverage = searched.coverage;
        past.gaps = searched.gaps;
        let known = [&first]
            .into_iter()
            .chain(&searched.violations)
            .filter_map(|judged| judged.known);
        past.fixes = known.flat_map(|known| known.missing_fixes(scenario)).collect();
        for later in searched.violations {
            let saved = SavedViolation::save(call, (&later, scenario), 0, &format!("{name}-{}", later.name()))?;
            if later.known.is_none() {
                (found.case, found.path) = (later.case.clone(), saved.trace.clone());
                replace_verdict(answer, &later.case.found);
            }
            past.judged.push((later, saved.trace.clone().ok()));
            past.violations.push(saved);
        }
        past.violations.sort_by_key(|violation| violation.known.is_some());
        Ok(past)
    }

    /// Prints the violated properties behind the outcomes.
    pub fn print(&self, out: &mut Output) {
        for violation in &self.violations {
            violation.print(out, violation.label(), "");
        }
        if !self.fixes.is_empty() {
            print_wrapped(
                out,
                "went on    ",
                &format!("with `--set {}`", self.fixes.join(" --set ")),
            );
        }
    }

    /// # JSON: sim.check/1
    ///
    /// `known` has these keys.
    ///
    /// - `violations`: See `docs/json.md#violations`.
    /// - `others`: Whether other violations remain after the known ones: `none`, `undecided`, or null if no such search ended
    ///   cleanly.
    /// - `fixes`, `gaps`: The switches of that search, and its `docs/json.md#gaps`.
    pub fn json(&self) -> Value {
        if self.violations.is_empty() {
            return Value::Null;
        }
        let others = self.coverage.map(|coverage| match coverage {
            Coverage::AllStates(_) => "none",
            Coverage::Events(_) => "undecided",
        });
        json!({ "violations": each(&self.violations, |violation| violation.json([])), "others": others, "fixes": self.fixes, "gaps": each(&self.gaps, gap_json) })
    }
}

/// Searches what remains without a bound on its work. A bug without a fix prevents that, because each search would end at it.
fn search_all_states(
    call: &mut Call<'_>,
    judge: Judge<'_>,
    remaining: &mut Remaining,
    searched: &mut Searched,
) -> Result<(), CallError> {
    while matches!(searched.coverage, Some(Coverage::Events(_))) && !searched.is_reduced() {
        let built = remaining.built();
        let outcome = symbolic::search(call, &built.question(), &[], &[], &mut || None)?;
        let found = match (&outcome.report.verdict, outcome.cycles) {
            (SearchVerdict::Violated { trace, .. }, Cycles::Found(_)) => {
                built.violation_of(trace).expect("a search replays its own trace")
            }
            (SearchVerdict::Violated { trace, .. }, _) => shortened(call, &built, trace),
            (SearchVerdict::Inconclusive(_), _) | (_, Cycles::Undecided) => break,
            (SearchVerdict::Holds, _) => {
                searched.coverage = Some(Coverage::AllStates(outcome.states()));
                break;
            }
        };
        let judged = judge.judge(found, &remaining.scenario);
        if !remaining.pass(&judged) {
            searched.coverage = None;
        }
        searched.gaps.extend(remaining.gaps());
        searched.violations.push(judged);
    }
    Ok(())
}

fn replace_verdict(answer: &mut SearchOutcome, found: &Found) {
    let (property, trace) = (found.violation.property, found.decisions.clone());
    answer.count_violation(property);
    answer.report.verdict = SearchVerdict::Violated { property, trace };
    (answer.traces, answer.cycles) = (Traces::AsFound, Cycles::NotSearched);
}
