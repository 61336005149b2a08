//! The answer of `sim explore --kafka`. Its JSON has the keys of a search of the model.

use std::time::Duration;

use models::terms::Fault;
use serde_json::{Value, json};
use sim_classes::finding::Finding;
use sim_classes::run::Cost;
use sim_classes::search::Outcome;
use sim_classes::setup::Setup;
use sim_classes::steps::InModel;
use sim_diagnosis::answer::text::{Line, Search};
use sim_diagnosis::answer::{self, Answer, Extent, Harm, Threshold, phrases};
use sim_diagnosis::case::property_names;
use sim_diagnosis::known::unexplained_omissions;
use sim_formats::build::uncounted_losses;
use sim_formats::expect::Verdict;
use sim_formats::scenario::schema::{FailOn, Scenario};
use sim_text::input::quote::quoted;

use crate::args::Explore;
use crate::classes::in_model_json;
use crate::commands::known::SavedViolation;
use crate::commands::outcomes;
use crate::commands::witnesses::required_witnesses;
use crate::exit::{CallError, Exit};
use crate::expected::{ExpectedVerdict, exit_of};
use crate::process::output::{Output, counted, grouped};
use crate::report::{Report, each, sparse};
use crate::settings::{Settings, Timing};

/// Kafka's classes cannot tell whether the settings allow a violation of this property.
pub const READ_LOSS: &str = "no-read-loss";

/// A finding with the file of its steps.
pub struct Saved<'s> {
    /// The number of the run that has found it, from 1.
    pub run: u64,
    pub finding: &'s Finding,
    pub outcome: answer::Outcome,
    pub file: Result<String, CallError>,
    pub in_model: Option<InModel>,
}

pub struct ClassesReport<'r> {
    args: &'r Explore,
    setup: &'r Setup,
    version: &'r str,
    outcome: &'r Outcome,
    saved: Vec<Saved<'r>>,
    expected: &'r ExpectedVerdict,
    /// The scenario without the properties that the threshold has added.
    scenario: &'r Scenario,
    threshold: Option<Threshold>,
    milliseconds: Option<u64>,
}

/// Something that the search does not cover.
struct Gap {
    kind: &'static str,
    name: String,
    text: String,
}

impl<'r> ClassesReport<'r> {
    pub fn new(
        args: &'r Explore,
        (setup, version): (&'r Setup, &'r str),
        (outcome, saved): (&'r Outcome, Vec<Saved<'r>>),
        expected: &'r ExpectedVerdict,
    ) -> Self {
        Self {
            args,
            setup,
            version,
            outcome,
            saved,
            expected,
            scenario: setup.scenario(),
            threshold: None,
            milliseconds: None,
        }
    }

    /// Adds the time of the search, if the call asks for it.
    pub fn timed(mut self, settings: &Settings, elapsed: Duration) -> Self {
        self.milliseconds = (settings.timing == Timing::Shown).then_some(elapsed.as_millis() as u64);
        self
    }

    /// Adds the question of the call.
    pub fn asked(self, scenario: &'r Scenario, threshold: Option<Threshold>) -> Self {
        Self {
            scenario,
            threshold,
            ..self
        }
    }

    pub fn exit(&self) -> Exit {
        if let Some(threshold) = &self.threshold {
            return exit_of(threshold.judge(&self.answer()));
        }
        let judge = |saved: &Saved<'_>| self.expected.judge(Verdict::Violated(saved.finding.violation.property));
        match self.saved.iter().map(judge).min_by_key(|exit| *exit != Exit::Expected) {
            Some(exit) => exit,
            None if self.hollow().is_some() => self.expected.judge(Verdict::Inconclusive),
            None => self.expected.judge(Verdict::NoneFound),
        }
    }

    /// Returns the first file that could not be written.
    pub fn unsaved(&self) -> Option<&Result<String, CallError>> {
        self.saved.iter().map(|saved| &saved.file).find(|file| file.is_err())
    }

    /// Returns why the absence of a violation says nothing.
    fn hollow(&self) -> Option<String> {
        let (scenario, built, outcome) = (self.setup.scenario(), self.setup.built(), self.outcome);
        let mut missing = required_witnesses(scenario, built);
        missing.retain(|name| !outcome.reached.has(name));
        let has_budget = scenario.faults != Default::default();
        match outcome.exceptions.keys().next() {
            _ if !self.saved.is_empty() => None,
            _ if built.checks_nothing() => Some("no property applies to this scenario".to_owned()),
            _ if !missing.is_empty() => Some(format!("no run reaches {}", missing.join(", "))),
            _ if has_budget && outcome.spent.is_empty() => Some("no fault of the budget ever happens".to_owned()),
            Some(kind) => Some(format!("Kafka's classes have thrown {kind}")),
            None => None,
        }
    }

    fn gaps(&self) -> Vec<Gap> {
        let (scenario, outcome) = (self.scenario, self.outcome);
        let gap = |kind, name: &dyn ToString, text| Gap {
            kind,
            name: name.to_string(),
            text,
        };
        let faults = scenario.faults.listed().filter(|(fault, _)| *fault != Fault::Admin);
        let faults = faults.map(|(fault, _)| (Cost::Fault(fault), fault.name()));
        let faults = faults.chain((scenario.faults.race > 0).then_some((Cost::Race, "race")));
        let unused = faults.filter(|(cost, _)| !outcome.spent.contains(cost));
        let mut gaps: Vec<Gap> = unused
            .map(|(_, name)| gap("fault", &name, format!("the fault {name} never happened")))
            .collect();
        for command in self
            .setup
            .config()
            .admin
            .iter()
            .filter(|own| !outcome.accepted.contains(own))
        {
            gaps.push(gap(
                "command",
                command,
                format!("the command `{command}` never succeeded"),
            ));
        }
        for (property, finding) in &outcome.given_up {
            let text = format!("after {finding}, the search went on without {property}");
            gaps.push(gap("without-property", property, text));
        }
        for (run, finding) in outcome.guesses.iter().map(|at| &outcome.findings[*at]) {
            let name = finding.name();
            let text = format!("run {run} was not shrunk, so its cause {name} is a guess, and may be an unknown one");
            gaps.push(gap("guess", &name, text));
        }
        for property in self.setup.not_checked() {
            let text = format!("{property} is not checked, because the consumer is not Kafka's");
            gaps.push(gap("omitted", property, text));
        }
        let watches_reads = property_names(self.setup.built()).contains(&"reads-stable");
        if watches_reads && self.threshold.iter().any(|threshold| threshold.fail_on == FailOn::Any) {
            let text = "a record that is read and then gone is not watched if the settings allow that";
            gaps.push(gap("omitted", &READ_LOSS, text.to_owned()));
        }
        for property in unexplained_omissions(scenario) {
            let text = sim_diagnosis::gaps::Gap::Omitted(property.to_owned()).to_string();
            gaps.push(gap("omitted", &property, text));
        }
        for (kind, text) in &outcome.exceptions {
            gaps.push(gap(
                "exception",
                kind,
                format!("Kafka's classes have thrown {kind}: {text}"),
            ));
        }
        gaps
    }

    fn answer(&self) -> Answer {
        let with_file = |saved: &Saved<'_>| answer::Outcome {
            trace: saved.file.clone().ok(),
            ..saved.outcome.clone()
        };
        let is_expected = self.threshold.is_none() && self.expected.judge(Verdict::NoneFound) != Exit::Expected;
        let has_ended =
            is_expected || !self.args.keep_going && self.saved.iter().any(|saved| saved.finding.known.is_none());
        let extent = match self.hollow() {
            Some(why) => Extent::Inconclusive(why),
            None if has_ended && self.threshold.is_none() && !self.saved.is_empty() => Extent::FirstViolation,
            None => Extent::Sample(counted(self.outcome.runs, "run")),
        };
        let mut answer = Answer::new(self.scenario, self.saved.iter().map(with_file).collect(), extent);
        answer.violated = self
            .saved
            .first()
            .map(|saved| saved.finding.violation.property.to_owned());
        // The other properties exempt the losses that Kafka allows, so they do not rule a loss out.
        answer.watched.extend(
            property_names(self.setup.built())
                .contains(&"no-acked-loss")
                .then_some(Harm::Lost),
        );
        answer
    }

    /// Returns the lines of a search of the model, with what differs for Kafka's classes.
    fn answer_lines(&self) -> Vec<Line> {
        let answer = self.answer();
        let mut lines = answer.lines(Search::Explore, scenarios::catalogued, Vec::new());
        lines.retain(|line| !matches!(line, Line::Whole("see it", _)));
        for line in &mut lines {
            if let Line::Prose("cluster", text) = line {
                let model = format!("model of {}", phrases::release(self.scenario, scenarios::catalogued));
                let switches = self
                    .scenario
                    .switches
                    .iter()
                    .map(|(switch, value)| format!(", {switch}={value}"));
                *text = text.replace(
                    &model,
                    &format!("the classes of Kafka {}{}", self.version, switches.collect::<String>()),
                );
            }
        }
        let labels = std::iter::once("gaps").chain(std::iter::repeat(""));
        lines.extend(labels.zip(self.gaps()).map(|(label, gap)| Line::Prose(label, gap.text)));
        if answer.watched.is_empty() && !answer.outcomes.iter().any(answer::Outcome::is_loss) {
            let text = "losses and duplicates that the settings allow: --fail-on any watches them";
            lines.push(Line::Prose("unchecked", text.to_owned()));
        }
        lines.extend(self.threshold.as_ref().and_then(|threshold| threshold.line(&answer)));
        let head = answer.head(Search::Explore);
        if let Some(saved) = self
            .saved
            .iter()
            .find(|saved| head.is_some_and(|head| head.trace == saved.file.clone().ok()))
        {
            lines.push(Line::Prose(
                "found",
                format!("in run {}: {}", grouped(saved.run), saved.outcome.reason),
            ));
            lines.extend(
                saved
                    .in_model
                    .iter()
                    .map(|model| Line::Prose("model", model.to_string())),
            );
            let kafka = quoted(self.args.kafka.as_deref().unwrap_or(self.version));
            lines.extend(
                saved
                    .file
                    .iter()
                    .map(|file| Line::Whole("see it", format!("sim replay {} --kafka {kafka}", quoted(file)))),
            );
        }
        lines
    }

    fn violation(&self, saved: &Saved<'_>) -> SavedViolation {
        let finding = saved.finding;
        let added = finding.fixes.iter().filter(|own| !self.setup.fixes().contains(*own));
        SavedViolation {
            known: finding.known,
            property: finding.violation.property,
            reason: finding.violation.failure.reason.clone(),
            steps: finding.actions.len(),
            fixes: added.map(|defect| format!("fix:{defect}")).collect(),
            trace: saved.file.clone(),
        }
    }
}

impl Report for ClassesReport<'_> {
    const SCHEMA: &'static str = "sim.explore/1";

    fn text(&self, out: &mut Output) {
        let outcome = self.outcome;
        outcomes::print(out, &self.answer_lines());
        out.note(format_args!(
            "{}, {} features, digest {:016x}",
            counted(outcome.steps, "step"),
            grouped(outcome.features),
            outcome.digest
        ));
        if let Some(milliseconds) = self.milliseconds {
            let speed = grouped(outcome.steps * 1000 / milliseconds.max(1));
            writeln!(
                out,
                "Time (differs from run to run): {milliseconds} ms, {speed} steps/s."
            );
        }
    }

    /// # JSON: sim.explore/1
    ///
    /// With `--kafka`, there is one result. The `trace` of a violation is a file of steps, and `run` is the number of the run that has
    /// found it. Its `switches` are `fix:NAME` for each known bug that had to be fixed. A gap can have the kind `exception` or `guess`.
    /// Its `model` says whether the model has the violation, too: the `outcome` is `found`, `impossible` or `not-found`, `known` is the
    /// name of the bug that explains it there, and `text` has the answer in words.
    ///
    /// - `kafka`: The version whose classes have run.
    /// - `digest`: A hash of all events of all runs. It does not depend on `--jobs`.
    ///
    /// As for the model, the answer has `scenario`, `results`, `runs`, `events` and `timing` with its `milliseconds`. The result has
    /// `rule_set`, `verdict`, `expected`, `seed`, `property`, `steps`, `steps_before`, `trace`, `token`, `known`, `violations`,
    /// `hollow`, `not_applicable`, `not_counted`, `outcomes`, and `gaps` with `kind`, `name` and `text`.
    fn json(&self) -> Value {
        let first = self.saved.first();
        let violation = |saved: &Saved<'_>| {
            let further = [
                ("seeds", 1.into()),
                ("first_seed", self.args.seed.into()),
                ("run", saved.run.into()),
                ("model", saved.in_model.as_ref().map(in_model_json).into()),
            ];
            self.violation(saved).json(further)
        };
        let result = json!({
            "rule_set": self.setup.scenario().preset,
            "verdict": match (first, self.hollow()) {
                (Some(_), _) => "violated",
                (None, _) if self.setup.built().checks_nothing() => "not-applicable",
                (None, Some(_)) => "inconclusive",
                (None, None) => "none-found",
            },
            "expected": self.exit() == Exit::Expected,
            "seed": first.map(|_| self.args.seed),
            "property": first.map(|saved| saved.finding.violation.property),
            "steps": first.map(|saved| saved.finding.actions.len()),
            "steps_before": first.map(|saved| saved.finding.steps_before),
            "trace": first.and_then(|saved| saved.file.as_deref().ok()),
            "token": null,
            "known": first.and_then(|saved| saved.finding.known),
            "violations": each(&self.saved, violation),
            "hollow": self.hollow(),
            "gaps": each(self.gaps(), |gap| json!({ "kind": gap.kind, "name": gap.name, "text": gap.text })),
            "not_applicable": self.setup.built().not_applicable,
            "not_counted": uncounted_losses(self.setup.scenario()).filter(|_| first.is_none()),
            "outcomes": outcomes::json(&self.answer().outcomes),
        });
        let optional = ["known", "violations", "hollow", "gaps", "not_applicable", "not_counted"];
        let json = json!({
            "scenario": self.setup.scenario().name,
            "kafka": self.version,
            "results": [sparse(&optional, result)],
            "runs": self.outcome.runs,
            "events": self.outcome.steps,
            "digest": format!("{:016x}", self.outcome.digest),
            "timing": self.milliseconds.map(|milliseconds| json!({ "milliseconds": milliseconds })),
        });
        sparse(&["timing"], json)
    }
}
