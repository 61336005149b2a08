//! The answer of `sim explore --kafka`. Its JSON has the keys of a search of the model.

use scenarios::diagnosis::answer::Exit;
use scenarios::diagnosis::answer::text::{Line, under};
use scenarios::diagnosis::answer::{self, Answer, Expected, Extent, Verdict, phrases};
use serde_json::{Value, json};
use sim_classes::finding::{Control, Finding};
use sim_classes::search::Outcome;
use sim_classes::setup::Setup;
use sim_classes::steps::ask_model;
use sim_core::words::{counted, grouped};
use sim_formats::scenario::schema::{FailOn, Scenario};
use sim_text::input::quote::quoted;

use super::gaps::{self, Gap};
use super::session::{Results, Saved};
use crate::answers::known::SavedViolation;
use crate::answers::outcomes;
use crate::args::Explore;
use crate::classes::in_model_json;
use crate::process::output::Output;
use crate::report::{Report, each, sparse};

pub struct ClassesReport<'r> {
    pub args: &'r Explore,
    pub setup: &'r Setup,
    pub version: &'r str,
    pub outcome: &'r Outcome,
    pub results: &'r Results,
    pub expected: &'r Expected,
    /// The scenario without the properties that the search has added.
    pub scenario: &'r Scenario,
    pub answer: Answer,
    pub is_timed: bool,
}

impl ClassesReport<'_> {
    pub fn exit(&self) -> Exit {
        self.answer.exit()
    }

    pub fn has_endless_step(&self) -> bool {
        self.findings()
            .any(|finding| finding.violation.property == answer::STEP_ENDS)
    }

    fn findings(&self) -> impl Iterator<Item = &Finding> {
        self.results.saved.iter().map(|saved| &saved.finding)
    }

    /// Returns the findings other than exceptions.
    fn violations(&self) -> impl Iterator<Item = &Saved> {
        self.results
            .saved
            .iter()
            .filter(|saved| saved.finding.exception().is_none())
    }

    fn gaps(&self) -> Vec<Gap> {
        let mut gaps = gaps::of_search(self.scenario, self.setup, self.outcome);
        gaps.extend(self.findings().filter_map(gaps::of_finding));
        gaps
    }

    fn saved_as(&self, outcome: &answer::Outcome) -> &Saved {
        let is_it =
            |saved: &&Saved| saved.file == outcome.trace && saved.finding.violation.failure.reason == outcome.reason;
        self.results
            .saved
            .iter()
            .find(is_it)
            .expect("each outcome is made from a finding")
    }

    /// Returns what the nearest release does with the steps of a new finding.
    fn control(&self, finding: &Finding) -> Option<String> {
        let release = self
            .results
            .release
            .as_ref()
            .filter(|_| finding.known.is_none() && finding.allowed().is_none())?;
        let version = &release.version;
        Some(match (finding.control, &release.harness) {
            (Some(control), _) => control.conclusion(version),
            (None, Some(Err(why))) => format!("it is unknown whether {version} has it, too: {why}"),
            (None, _) => format!("it is unknown whether {version} has it, too"),
        })
    }

    /// Returns the lines of a search of the model, with what differs for Kafka's classes.
    fn answer_lines(&self) -> Vec<Line> {
        let mut answer = self.answer.clone();
        let head = answer.head().map(|head| self.saved_as(head));
        if let Some(head) = head.filter(|_| self.outcome.drawn_clusters > 0) {
            answer.scenario = head.finding.setup.scenario().clone();
        }
        let switches = phrases::switches(self.scenario);
        let settings = phrases::settings(&answer.scenario).join(", ");
        let classes = format!("real classes of Kafka {}{switches}, {settings}", self.version);
        let mut lines = answer.lines_about(classes, Vec::from_iter(answer.new_bugs_line()));
        // The row `gate` has a more exact reason for passing.
        let is_gate = self.expected.fail_on == FailOn::New && self.exit() == Exit::Expected;
        lines.retain(|line| match line {
            Line::Whole("replay", _) => false,
            Line::Prose("exit code", _) => !is_gate,
            _ => true,
        });
        let cluster = lines
            .iter()
            .position(|line| matches!(line, Line::Prose("cluster", _)))
            .expect("each answer has it");
        lines.splice(cluster..cluster, self.decisive_lines(head));
        // Beside a new finding, it does not matter what else the search would have covered.
        let has_new = self.findings().any(Finding::is_unexplained)
            && (self.outcome.has_ended_early || self.outcome.failure.is_some());
        let gaps = self
            .gaps()
            .into_iter()
            .filter(|gap| !has_new || ["fix", "guess", "unshrunk"].contains(&gap.kind));
        lines.extend(under("however", gaps::in_lines(gaps), Line::Prose));
        if !has_new && answer.watched.is_empty() && !answer.outcomes.iter().any(answer::Outcome::is_loss) {
            let text = "losses and duplicates that the settings allow: name their properties with --property";
            lines.push(Line::Prose("unchecked", text.to_owned()));
        }
        lines.extend(head.into_iter().flat_map(|head| self.closing_lines(head)));
        lines
    }

    /// Returns the lines that decide the exit code together with the verdict.
    fn decisive_lines(&self, head: Option<&Saved>) -> Vec<Line> {
        let mut lines = Vec::new();
        for saved in &self.results.saved {
            let Some(control) = self.control(&saved.finding) else {
                continue;
            };
            if head.is_some_and(|head| std::ptr::eq(head, saved)) {
                lines.insert(0, Line::Prose("control", control));
            } else {
                lines.push(Line::Prose("control", format!("{}: {control}", saved.finding.name())));
            }
        }
        if head.is_some() && !(self.has_endless_step() && self.exit() == Exit::Unexpected) {
            lines.extend(self.outcome.breakdown().map(|text| Line::Prose("stopped", text)));
        }
        let last_run = |file| Line::Whole("last run", format!("{file}, which another JVM has taken to its end"));
        lines.extend(self.results.last_steps.iter().map(last_run));
        if self.expected.fail_on == FailOn::New && head.is_some() && self.exit() == Exit::Expected {
            lines.push(Line::Prose(
                "gate",
                "passed: each finding is allowed, known, or also in the release".to_owned(),
            ));
        }
        lines
    }

    fn closing_lines(&self, saved: &Saved) -> Vec<Line> {
        let finding = &saved.finding;
        let mut lines = vec![Line::Prose(
            "found",
            format!("in run {}: {}", grouped(finding.run), finding.violation.failure.reason),
        )];
        let is_of_change = matches!(finding.control, Some(Control::Passes | Control::Differs));
        if !is_of_change && self.outcome.failure.is_none() {
            let in_model = saved.run.as_ref().and_then(ask_model);
            lines.extend(in_model.map(|model| Line::Prose("model", model.to_string())));
        }
        let kafka = quoted(self.args.kafka.as_deref().unwrap_or(self.version));
        if let Some(file) = &saved.file {
            let command = format!("sim replay {} --kafka {kafka}", quoted(file));
            lines.push(Line::Whole("replay", command));
        }
        lines
    }

    fn violation(&self, saved: &Saved) -> Value {
        let finding = &saved.finding;
        let added = finding.setup.fixes().difference(self.setup.fixes());
        let violation = SavedViolation {
            known: finding.known,
            property: finding.violation.property,
            reason: finding.violation.failure.reason.clone(),
            steps: finding.history.actions.len(),
            fixes: added.map(|defect| format!("fix:{defect}")).collect(),
            trace: saved.file.clone(),
        };
        let control = self.control(finding).zip(self.results.release.as_ref()).map(|(text, release)| {
            json!({ "release": release.version, "has_it": finding.control.map(|control| control == Control::HasItToo), "text": text })
        });
        let in_model = saved.run.as_ref().and_then(ask_model);
        violation.json([
            ("seeds", 1.into()),
            ("first_seed", self.args.seed.into()),
            ("run", finding.run.into()),
            ("model", in_model.as_ref().map(in_model_json).into()),
            ("control", control.into()),
        ])
    }

    fn milliseconds(&self) -> Option<u64> {
        self.is_timed.then_some(self.results.elapsed.as_millis() as u64)
    }
}

impl Report for ClassesReport<'_> {
    const SCHEMA: &'static str = "sim.explore/2";

    fn verdict(&self) -> Option<Verdict> {
        Some(self.answer.verdict())
    }

    fn text(&self, out: &mut Output) {
        let outcome = self.outcome;
        outcomes::print(out, &self.answer_lines());
        out.note(format_args!(
            "{}, {} features, digest {:016x}",
            counted(outcome.steps, "step"),
            grouped(outcome.features),
            outcome.digest
        ));
        if let Some(milliseconds) = self.milliseconds() {
            let speed = grouped(outcome.steps * 1000 / milliseconds.max(1));
            writeln!(
                out,
                "Time (differs from run to run): {milliseconds} ms, {speed} steps/s."
            );
        }
    }

    /// # JSON: sim.explore/2
    ///
    /// With `--kafka`, there is one result. The `trace` of a violation is a steps file, and `run` is the number of the run that has
    /// found it. Its `switches` are `fix:NAME` for each known bug that had to be fixed. A gap can have the kind `exception`, `guess`,
    /// `unshrunk` or `fix`. The `property` of a step that never ends is `step-ends`.
    /// Its `model` says whether the model has the violation, too: the `outcome` is `found`, `impossible` or `not-found`, `known` is the
    /// name of the bug that explains it there, and `text` has the answer in words.
    /// For a new violation of a build, `control` says whether the nearest `release` `has_it`, too, and has that as `text`.
    ///
    /// - `kafka`: The version whose classes have run.
    /// - `clusters`: The number of clusters, with those that the seed has drawn.
    /// - `exceptions`: The exceptions of real Kafka classes, in the form of `violations`.
    /// - `stopped`: Why the search has broken off, if it has.
    /// - `digest`: A hash of all events of all runs. It does not depend on `--jobs`.
    ///
    /// As for the model, the answer has `scenario`, `results`, `runs`, `events` and `timing` with its `milliseconds`. The result has
    /// `rule_set`, `answer`, `expected`, `seed`, `property`, `steps`, `steps_before`, `trace`, `known`, `violations`,
    /// `hollow`, `not_applicable`, `outcomes`, and `gaps` with `kind`, `name` and `text`.
    fn json(&self) -> Value {
        let first = self.violations().next();
        let exceptions = self
            .results
            .saved
            .iter()
            .filter(|saved| saved.finding.exception().is_some());
        let hollow = match &self.answer.extent {
            Extent::Inconclusive(_, why) => Some(why),
            _ => None,
        };
        let result = json!({
            "rule_set": self.setup.scenario().preset,
            "answer": self.answer.verdict().to_string(),
            "expected": self.exit() == Exit::Expected,
            "seed": first.map(|_| self.args.seed),
            "property": first.map(|saved| saved.finding.violation.property),
            "steps": first.map(|saved| saved.finding.history.actions.len()),
            "steps_before": first.map(|saved| saved.finding.steps_before),
            "trace": first.and_then(|saved| saved.file.as_deref()),
            "known": first.and_then(|saved| saved.finding.known),
            "violations": each(self.violations(), |saved| self.violation(saved)),
            "exceptions": each(exceptions, |saved| self.violation(saved)),
            "hollow": hollow,
            "gaps": each(self.gaps(), |gap| json!({ "kind": gap.kind, "name": gap.name, "text": gap.text })),
            "not_applicable": self.setup.built().not_applicable,
            "outcomes": outcomes::json(&self.answer.outcomes),
        });
        let optional = ["known", "violations", "exceptions", "hollow", "gaps", "not_applicable"];
        let json = json!({
            "scenario": self.setup.scenario().name,
            "kafka": self.version,
            "results": [sparse(&optional, result)],
            "runs": self.outcome.runs,
            "clusters": self.outcome.drawn_clusters + 1,
            "stopped": self.outcome.breakdown(),
            "events": self.outcome.steps,
            "digest": format!("{:016x}", self.outcome.digest),
            "timing": self.milliseconds().map(|milliseconds| json!({ "milliseconds": milliseconds })),
        });
        sparse(&["timing", "stopped"], json)
    }
}
