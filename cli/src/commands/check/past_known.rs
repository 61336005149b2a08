//! Names the known defect of a violation, and goes on past it with a bounded search.

use checker::explore::Found;
use checker::shrink::Minimal;
use serde_json::{Value, json};
use sim_diagnosis::case::Case;
use sim_diagnosis::gaps::Gap;
use sim_diagnosis::known::identify;
use sim_diagnosis::search::{Coverage, Effort, Judged, search_from};
use sim_formats::scenario::schema::Scenario;
use sim_search::engine::SearchVerdict;
use sim_search::search::Traces;

use super::outcome::{Counterexample, Cycles, SearchOutcome};
use crate::commands::Call;
use crate::commands::known::SavedViolation;
use crate::commands::search_report::gap_json;
use crate::commands::search_report::{print_gaps, print_wrapped};
use crate::exit::CallError;
use crate::process::output::{Output, grouped};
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
    coverage: Option<Coverage>,
    /// The fixes with which it has run, as `--set` takes them.
    fixes: Vec<String>,
    /// What it has given up, and what it has not exercised.
    gaps: Vec<Gap>,
    /// Whether the search has gone on, because the scenario does not expect the known defect.
    pub has_gone_on: bool,
}

impl PastKnown {
    /// Looks for the signature of the violation, and searches on unless the scenario expects it. An unknown violation then takes the
    /// place of `found`, and of the verdict.
    pub fn search(
        call: &mut Call<'_>,
        (scenario, name): (&Scenario, &str),
        (found, answer): (&mut Counterexample, &mut SearchOutcome),
        is_expected: bool,
    ) -> Result<Self, CallError> {
        let first = judged(&found.case);
        let Some(next) = first.next_scenario(scenario) else {
            return Ok(Self::default());
        };
        let mut past = Self {
            violations: vec![SavedViolation::at(&first, scenario, found.path.clone())],
            has_gone_on: !is_expected,
            ..Self::default()
        };
        if is_expected {
            return Ok(past);
        }
        let searched = search_from(next, scenario, EFFORT)?;
        past.coverage = searched.coverage;
        past.gaps = [first.gaps(scenario), searched.gaps].concat();
        let known = [&first]
            .into_iter()
            .chain(&searched.violations)
            .filter_map(|judged| judged.known);
        past.fixes = known.flat_map(|known| known.missing_fixes(scenario)).collect();
        for later in &searched.violations {
            let saved = SavedViolation::save(call, (later, scenario), 0, &format!("{name}-{}", later.name()))?;
            if later.known.is_none() {
                (found.case, found.path) = (later.case.clone(), saved.trace.clone());
                replace_verdict(answer, &later.case.found);
            }
            past.violations.push(saved);
        }
        past.violations.sort_by_key(|violation| violation.known.is_some());
        Ok(past)
    }

    pub fn print(&self, out: &mut Output) {
        for violation in &self.violations {
            violation.print(out, violation.label(), "");
        }
        let text = match self.coverage {
            None => return,
            Some(Coverage::AllStates(states)) => {
                format!("none of all {} states has another violation", grouped(states))
            }
            Some(Coverage::Events(events)) => format!("undecided: {} events show no other violation", grouped(events)),
        };
        let text = match self.fixes.join(" --set ") {
            none if none.is_empty() => text,
            fixes => format!("with `--set {fixes}`, {text}"),
        };
        print_wrapped(out, "besides    ", &text);
        print_gaps(out, &self.gaps);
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

/// Judges the first violation. Its trace is the shortest one, or shrunk already.
fn judged(case: &Case) -> Judged {
    Judged {
        case: case.clone(),
        known: identify(case),
        steps_before: case.found.decisions.len(),
        minimal: Minimal::Unknown,
    }
}

fn replace_verdict(answer: &mut SearchOutcome, found: &Found) {
    let (property, trace) = (found.violation.property, found.decisions.clone());
    answer.count_violation(property);
    answer.report.verdict = SearchVerdict::Violated { property, trace };
    (answer.traces, answer.cycles) = (Traces::AsFound, Cycles::NotSearched);
}
