//! Saves and prints judged violations, for `sim explore`, `sim check` and `sim sweep`.

use scenarios::diagnosis::judge::Judged;
use scenarios::diagnosis::known::{Known, kind_text};
use serde_json::{Value, json};
use sim_formats::scenario::schema::Scenario;

use super::search_report::print_wrapped;
use crate::call::Call;
use crate::exit::CallError;
use crate::process::output::Output;
use crate::traces;

/// The indentation of the details of a violation.
const INDENT: &str = "           ";

/// A judged violation whose trace is saved.
pub struct SavedViolation {
    pub known: Option<&'static Known>,
    pub property: &'static str,
    pub reason: String,
    pub steps: usize,
    /// The switches that the trace has beyond those of the call, as `--set` takes them.
    pub fixes: Vec<String>,
    pub trace: Option<String>,
}

impl SavedViolation {
    /// Saves the trace of a violation that a search of the scenario `original` has met.
    pub fn save(
        call: &mut Call<'_>,
        (judged, original): (&Judged, &Scenario),
        seed: u64,
        file: &str,
    ) -> Result<Self, CallError> {
        let trace = traces::record(&judged.case.scenario, seed, &judged.case.found)?;
        let switches = judged.case.scenario.switches.iter();
        let added = switches.filter(|(name, value)| original.switches.get(*name) != Some(value));
        Ok(Self {
            known: judged.known,
            property: judged.case.property(),
            reason: judged.case.found.violation.failure.reason.clone(),
            steps: judged.case.found.decisions.len(),
            fixes: added.map(|(name, value)| format!("{name}={value}")).collect(),
            trace: traces::keep(call, &trace, file),
        })
    }

    /// Prints it below a label. `extent` says how often it was met, and begins with a space or is empty.
    pub fn print(&self, out: &mut Output, label: &str, extent: &str) {
        let (property, reason) = (self.property, &self.reason);
        let text = match self.known {
            Some(known) => format!("{} ({}){extent}: {}", known.name, kind_text(known), known.title),
            None => format!("{property} (no known defect){extent}: {reason}"),
        };
        print_wrapped(out, &format!("{label:<0$}", INDENT.len()), &text);
        if !self.fixes.is_empty() {
            writeln!(out, "{INDENT}fixes  {}", self.fixes.join(" "));
        }
        if let Some(known) = self.known {
            writeln!(out, "{INDENT}page   {}", known.page);
        }
        if let Some(trace) = &self.trace {
            writeln!(out, "{INDENT}trace  {trace}");
        }
    }

    /// Returns the label for a list in which unknown violations and known ones stand together.
    pub fn label(&self) -> &'static str {
        if self.known.is_some() { "known" } else { "unknown" }
    }

    /// Returns its JSON, with these further keys.
    ///
    /// # JSON: Violations
    ///
    /// `sim explore`, `sim check` and `sim sweep` list `violations`, the unknown ones first. Each has these keys.
    ///
    /// - `known`: The known bug or accepted risk that explains it (see `docs/checking.md`). Its `kind` is `defect` or `accepted`.
    /// - `property`, `reason`: The violated property, and how it is violated.
    /// - `steps`, `trace`: The length of its trace, and the path of that file.
    /// - `switches`: Any fixes that were turned on to reach the violation.
    pub fn json<const N: usize>(&self, further: [(&str, Value); N]) -> Value {
        let mut json = json!({
            "known": self.known,
            "property": self.property,
            "reason": self.reason,
            "steps": self.steps,
            "switches": self.fixes,
            "trace": self.trace,
        });
        for (key, value) in further {
            json[key] = value;
        }
        json
    }
}
