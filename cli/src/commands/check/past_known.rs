//! Names the known defect of a violation, and goes on past it with a bounded search.

use checker::explore::Found;
use checker::shrink::Minimal;
use serde_json::{Value, json};
use sim_diagnosis::case::Case;
use sim_diagnosis::known::identify;
use sim_diagnosis::search::{Coverage, Effort, Judged, search_from};
use sim_formats::scenario::schema::Scenario;
use sim_search::engine::SearchVerdict;
use sim_search::search::Traces;

use super::outcome::{Counterexample, Cycles, SearchOutcome};
use crate::commands::Call;
use crate::commands::known::SavedViolation;
use crate::commands::search_report::print_wrapped;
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
            coverage: None,
            has_gone_on: !is_expected,
        };
        if is_expected {
            return Ok(past);
        }
        let searched = search_from(next, scenario, EFFORT)?;
        past.coverage = searched.coverage;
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
        let avoided = |violation: &SavedViolation| match violation.known?.settings_to_avoid().join(" --set ") {
            none if none.is_empty() => Some(format!("without {}", violation.property)),
            settings => Some(format!("with `--set {settings}`")),
        };
        let rules = self
            .violations
            .iter()
            .filter_map(avoided)
            .collect::<Vec<_>>()
            .join(", ");
        print_wrapped(out, "past it    ", &format!("{rules}, {text}"));
    }

    /// # JSON: sim.check/1
    ///
    /// `known` has these keys.
    ///
    /// - `violations`: See `docs/json.md#violations`.
    /// - `others`: Whether other violations remain after the known ones: `none`, `undecided`, or null if no such search ended
    ///   cleanly.
    pub fn json(&self) -> Value {
        if self.violations.is_empty() {
            return Value::Null;
        }
        let others = self.coverage.map(|coverage| match coverage {
            Coverage::AllStates(_) => "none",
            Coverage::Events(_) => "undecided",
        });
        json!({ "violations": each(&self.violations, |violation| violation.json([])), "others": others })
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
