//! The data of an answer of `sim check` with its saved traces, for its text and its JSON.

use models::terms::faults::Fault;
use scenarios::ask::{Checked, Findings, Question};
use scenarios::diagnosis::answer::text::Line;
use scenarios::diagnosis::answer::{Answer, Exit};
use serde::Serialize;
use sim_core::Budget;
use sim_text::renamed::current_name;

use crate::answers::known::SavedViolation;
use crate::answers::outcomes;
use crate::args::Check;
use crate::call::Call;
use crate::exit::CallError;
use crate::subject::Subject;
use crate::traces;

/// The word of `--faults` for kills that spare the controllers of a quorum and the servers of ZooKeeper.
pub const BROKER_KILL: &str = "broker-kill";

/// A search with the data for its report.
pub struct CheckReport<'b> {
    pub args: &'b Check,
    /// The changes of the command line, each behind a comma.
    pub settings: String,
    pub subject: &'b Subject<'b>,
    pub question: &'b Question,
    pub answer: &'b Answer,
    pub checked: &'b Checked,
    pub files: &'b Files,
    pub again: Line,
    pub exit: Exit,
}

/// The saved traces of a search.
pub struct Files {
    /// That of the counterexample, or else that of a loss that the selected properties allow.
    pub decisive: Option<String>,
    /// The violations of a search that has begun with a known bug. An unknown one comes first.
    pub past_known: Vec<SavedViolation>,
}

impl Files {
    /// Saves each violation and each outcome. `name` is the base name of the files.
    pub fn save(call: &mut Call<'_>, findings: &mut Findings<Checked>, name: &str) -> Result<Self, CallError> {
        let (answer, past) = (&mut findings.answer, &findings.details.past_known);
        let mut violations = Vec::new();
        for judged in &past.violations {
            let file = if violations.is_empty() {
                name.to_owned()
            } else {
                format!("{name}-{}", judged.name())
            };
            violations.push(SavedViolation::save(call, (judged, &answer.scenario), 0, &file)?);
        }
        let mut decisive = past.decisive().and_then(|position| violations[position].trace.clone());
        let mut saved: Vec<_> = (past.violations.iter().zip(&violations))
            .filter_map(|(judged, saved)| Some((&judged.case, saved.trace.as_deref()?)))
            .collect();
        if let Some(loss) = &findings.details.unchecked_loss {
            let file = match loss.premise {
                Some(_) => format!("{name}-accepted-loss"),
                None => format!("{name}-loss"),
            };
            let trace = traces::record(&loss.case.scenario, 0, &loss.case.found)?;
            decisive = traces::keep(call, &trace, &file);
            saved.extend(decisive.as_deref().map(|path| (&loss.case, path)));
        }
        outcomes::save(call, answer, &saved, name, 0)?;
        violations.sort_by_key(|violation| violation.known.is_some());
        let past_known = if past.can_go_on { violations } else { Vec::new() };
        Ok(Self { decisive, past_known })
    }
}

/// The bounds of the search.
#[derive(Serialize)]
pub struct Bounds<'s> {
    preset: &'s str,
    brokers: usize,
    partitions: usize,
    records: u64,
    faults: serde_json::Map<String, serde_json::Value>,
    max_depth: Option<usize>,
    max_states: Option<u64>,
    reductions: &'s [&'static str],
}

impl<'s> Bounds<'s> {
    pub fn of(searched: &'s CheckReport<'_>) -> Self {
        let config = &searched.checked.built.config;
        let records = config.client_ids().map(|id| config.records_of(id).len() as u64);
        let name = |fault: Fault| match fault {
            Fault::Kill if searched.question.exhaustive.kills_only_brokers => BROKER_KILL.to_owned(),
            _ => fault.name().to_owned(),
        };
        let faults = config.faults.iter().filter_map(|(fault, budget)| match budget {
            Budget::Left(0) => None,
            Budget::Left(left) => Some((name(fault), left.into())),
            Budget::Unlimited => Some((name(fault), serde_json::Value::Null)),
        });
        Bounds {
            preset: &searched.subject.scenario.preset,
            brokers: config.brokers.len(),
            partitions: config.partitions.len(),
            records: records.sum(),
            faults: faults.collect(),
            max_depth: searched.question.exhaustive.bounds.max_depth,
            max_states: searched.checked.outcome.max_states,
            reductions: &searched.checked.outcome.reductions,
        }
    }

    pub fn text(&self) -> String {
        let mut parts = vec![format!("brokers {}", self.brokers)];
        if self.partitions > 1 {
            parts.push(format!("partitions {}", self.partitions));
        }
        parts.push(format!("records {}", self.records));
        parts.extend(
            self.faults
                .iter()
                .map(|(fault, left)| format!("{}<={left}", current_name(fault))),
        );
        if ["kill", BROKER_KILL, "power"]
            .iter()
            .any(|kind| self.faults.contains_key(*kind))
        {
            parts.push("restart after each".to_owned());
        }
        parts.extend(self.max_depth.map(|depth| format!("depth<={depth}")));
        format!("{}   release {}", parts.join(", "), self.preset)
    }
}
