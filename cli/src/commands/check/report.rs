//! Prints the answer of `sim check`: bounds, explored states, the verdict of each property, and the reached witnesses.

use checker::narrate::{Layout, ReplayedTrace, page};
use checker::properties::applies::summary;
use checker::watch::Violation;
use checker::witness;
use models::config::ClientKind;
use models::rules::{Features, Truncation};
use models::settle::settled;
use serde::Serialize;
use serde_json::{Value, json};
use sim_core::Budget;
use sim_core::trace::Decision;
use sim_formats::build::ClusterSetup;
use sim_formats::build::uncounted_losses;
use sim_formats::scenario::schema::Scenario;
use sim_search::engine::{SearchVerdict, Stopped};
use sim_search::search::Traces;
use sim_text::input::quote::quoted;

use super::engine::SearchOutcome;
use super::reductions::FIRST;
use super::state_graph::LivenessCheck;
use crate::args::Check;
use crate::commands::search_report::{
    print_explored, print_properties, print_wrapped, properties_json, verdict_word, witnesses_json,
};
use crate::exit::CallError;
use crate::exit::Exit;
use crate::expected::ExpectedVerdict;
use crate::output::Output;
use crate::output::{Tone, counted, grouped};
use crate::report::{Report, sparse};

/// Maximum steps of a counterexample that fit on the first screen.
const STEPS_SHOWN: usize = 12;

impl Report for CheckReport<'_> {
    const SCHEMA: &'static str = "sim.check/1";

    fn text(&self, out: &mut Output) {
        writeln!(out, "bounds     {}{}", Bounds::of(self).text(), self.settings);
        print_extent(out, self);
        verdict(out, self);
        print_witnesses(out, self);
        print_expectation(out, self.args, self);
        if self.args.coverage {
            coverage(out, self);
        }
        if let Some(found) = &self.found {
            counterexample(out, self, found);
        }
    }

    fn json(&self) -> Value {
        let (report, found) = (&self.answer.report, self.found.as_ref());
        let json = json!({
            "verdict": if self.built.checks_nothing() { "not-applicable" } else { verdict_word(&report.verdict) },
            "hollow": matches!(report.verdict, SearchVerdict::Holds) && !self.missing.is_empty(),
            "distinct_states": report.states,
            "transitions": report.transitions,
            "depth": report.depth(),
            "properties": properties_json(report),
            "not_applicable": self.built.not_applicable,
            "not_counted": uncounted_losses(&self.scenario).filter(|_| found.is_none()),
            "witnesses": witnesses_json(report),
            "bounds": Bounds::of(self),
            // Both numbers are whole and small, so the quotient is the same on every machine.
            "expected_omissions": report.expected_omissions_ppt() as f64 / 1e12,
            "property": found.map(|found| found.violation.property),
            "steps": found.map(|found| found.decisions.len()),
            "circle": match self.answer.ends {
                LivenessCheck::Cycle(steps) => Some(steps),
                LivenessCheck::NotJudged | LivenessCheck::QuiescentOnly | LivenessCheck::TooLarge | LivenessCheck::Everywhere => None,
            },
            "trace": found.and_then(|found| found.path.as_deref().ok()),
        });
        sparse(&["not_applicable", "not_counted"], json)
    }
}

fn print_extent(out: &mut Output, searched: &CheckReport<'_>) {
    let report = &searched.answer.report;
    print_explored(out, report);
    let widest = searched.answer.values.first();
    let widest = widest.map(|(slot, count)| format!("{} ({slot})", grouped(*count)));
    let widest = widest.unwrap_or_else(|| "none".to_owned());
    let reductions = match &searched.answer.reductions[..] {
        [] => "none".to_owned(),
        some => some.join(", "),
    };
    if let Some(note) = &searched.answer.reductions_note {
        print_wrapped(out, "           ", &format!("reductions {reductions} ({note})"));
        writeln!(out, "           most values of one slot: {widest}");
    } else {
        writeln!(
            out,
            "           reductions {reductions}   most values of one slot: {widest}"
        );
    }
    if !report.exact {
        writeln!(
            out,
            "           64-bit fingerprints: {} states missed by collisions on average (--exact compares whole states)",
            omissions(report.expected_omissions_ppt())
        );
    }
}

/// Formats the expected number of omitted states, given in units of 10^-12.
fn omissions(ppt: u64) -> String {
    match ppt {
        0 => "less than 10^-12".to_owned(),
        few if few < 1_000_000_000_000 => {
            let digits = few.ilog10();
            format!("about {} * 10^-{}", few / 10_u64.pow(digits), 12 - digits)
        }
        many => format!("about {}", grouped(many / 1_000_000_000_000)),
    }
}

fn verdict(out: &mut Output, searched: &CheckReport<'_>) {
    let report = &searched.answer.report;
    let (tone, text) = match &report.verdict {
        _ if searched.built.checks_nothing() => (Tone::Open, "NOT APPLICABLE: no property was checked".to_owned()),
        SearchVerdict::Holds if !searched.missing.is_empty() => {
            let never = match searched.missing.len() {
                1 => "1 witness".to_owned(),
                several => format!("{several} witnesses"),
            };
            (Tone::Open, format!("HOLDS (hollow: {never} never reached)"))
        }
        SearchVerdict::Holds => (Tone::Good, "HOLDS within these bounds".to_owned()),
        SearchVerdict::Violated { property, trace } => {
            let shortest = match searched.answer.ends {
                LivenessCheck::Cycle(steps) => format!(", the last {steps} in an endless loop"),
                _ if searched.answer.traces == Traces::Shortest => ", the fewest possible".to_owned(),
                _ => String::new(),
            };
            let shortened = searched.found.as_ref().filter(|_| searched.answer.has_steps_at_once());
            let steps = shortened.map_or(trace.len(), |found| found.decisions.len());
            let steps = counted(steps, "step");
            (Tone::Bad, format!("VIOLATED: {property}, in {steps}{shortest}"))
        }
        SearchVerdict::Inconclusive(stopped) => {
            let deepest = report.complete_to.map_or("none".to_owned(), |depth| depth.to_string());
            let (states, frontier) = (grouped(report.states), grouped(report.frontier));
            let why = match stopped {
                Stopped::MaxStates => " (--max-states)",
                Stopped::MaxDepth => " (--max-depth)",
                Stopped::MaxMemory => " (--max-mem)",
                Stopped::Interrupted => "",
            };
            let text =
                format!("stopped at {states} states{why}, frontier {frontier}, deepest level complete {deepest}");
            (Tone::Open, format!("INCONCLUSIVE: {text}"))
        }
    };
    let text = out.paint(tone, &text);
    writeln!(out, "verdict    {text}");
    if matches!(report.verdict, SearchVerdict::Holds) && searched.answer.reductions.contains(&FIRST) {
        out.line("           for one order of the steps that no property observes (--reduce eager covers all)");
    }
    print_properties(out, report);
    print_liveness(out, searched);
    if !searched.built.not_applicable.is_empty() {
        print_wrapped(out, "           ", &summary(&searched.built.not_applicable));
    }
    if let (None, Some(sentence)) = (&searched.found, uncounted_losses(&searched.scenario)) {
        writeln!(out, "           {sentence}");
    }
}

/// Prints where liveness properties were judged.
fn print_liveness(out: &mut Output, searched: &CheckReport<'_>) {
    let ends = &searched.built.liveness;
    let names: Vec<&str> = ends.iter().map(|property| property.name).collect();
    let names = names.join(", ");
    match searched.answer.ends {
        _ if ends.is_empty() => {}
        LivenessCheck::NotJudged => writeln!(
            out,
            "           not checked: {names} (liveness properties need --search bfs)"
        ),
        LivenessCheck::TooLarge => writeln!(
            out,
            "           checked in quiescent states, not in cycles (too many states for --max-mem): {names}"
        ),
        LivenessCheck::Everywhere => writeln!(
            out,
            "           checked in quiescent states and in fair cycles: {names}"
        ),
        LivenessCheck::QuiescentOnly | LivenessCheck::Cycle(_) => {}
    }
}

/// Explains how the verdict relates to the claim, if that is not obvious.
fn print_expectation(out: &mut Output, args: &Check, searched: &CheckReport<'_>) {
    if searched.exit == Exit::Unexpected {
        let claim = searched.expected.claim();
        writeln!(out, "           NOT expected: the expected result is {claim}");
    }
    let rules = models::rules::preset(&searched.scenario.preset).map(|preset| preset.features.truncation);
    let holds = matches!(searched.answer.report.verdict, SearchVerdict::Holds);
    if args.scenario.is_none() && args.faults.is_empty() && holds && rules == Some(Truncation::HighWatermark) {
        out.line("\nThese rules lose records only in a larger cluster: a loss needs three brokers and two kills.\n");
        let preset = &searched.scenario.preset;
        writeln!(out, "  see a loss  sim explore tour --preset {preset}");
    }
}

fn print_witnesses(out: &mut Output, searched: &CheckReport<'_>) {
    let never: Vec<&str> = searched.answer.report.unreached().collect();
    let all = witness::ALL.len();
    let names = witness::ALL
        .iter()
        .map(|(name, _)| *name)
        .filter(|name| !never.contains(name));
    let names: Vec<String> = names.map(|name| format!("\"{}\"", name.replace('-', " "))).collect();
    let list = if names.is_empty() {
        String::new()
    } else {
        format!(": {}", names.join(", "))
    };
    let text = format!("{} of {all} witnesses{list}", all - never.len());
    print_wrapped(out, "reached    ", &text);
    if !searched.missing.is_empty() {
        writeln!(
            out,
            "           required, but not reached: {}",
            searched.missing.join(", ")
        );
    }
}

fn coverage(out: &mut Output, searched: &CheckReport<'_>) {
    for (at, (kind, count)) in searched.answer.report.kinds.iter().enumerate() {
        let heading = if at == 0 { "taken" } else { "" };
        let count = if *count == 0 {
            "never".to_owned()
        } else {
            grouped(*count)
        };
        writeln!(out, "{heading:<11}{kind:<24}{count}");
    }
    let reads = searched.built.config.reads.bits();
    for (at, (name, source, _)) in Features::TABLE.iter().enumerate() {
        let heading = if at == 0 { "switches" } else { "" };
        let read = if reads & (1 << at) == 0 { "never read" } else { "read" };
        writeln!(out, "{heading:<11}{name:<24}{read:<12}{source}");
    }
    for (at, (slot, count)) in searched.answer.values.iter().enumerate() {
        let heading = if at == 0 { "values" } else { "" };
        writeln!(out, "{heading:<11}{:<40}{}", slot.to_string(), grouped(*count));
    }
}

fn counterexample(out: &mut Output, searched: &CheckReport<'_>, found: &Counterexample) {
    let config = &searched.built.config;
    let initial = settled(config).into_values();
    let replayed_trace = ReplayedTrace::of(config, &initial, &found.decisions).expect("a search replays its own trace");
    out.line("");
    let from = (replayed_trace.last() + 1).saturating_sub(STEPS_SHOWN).max(1);
    if from > 1 {
        writeln!(out, "    ({} before)", counted(from as u64 - 1, "step"));
    }
    out.text(page(&replayed_trace, from, replayed_trace.last(), Layout::default()));
    writeln!(out, "      {}", found.violation.failure.reason);
    let Ok(path) = &found.path else { return };
    let trace = quoted(path);
    writeln!(out, "\n  see it      sim replay {trace} --diff");
    writeln!(out, "  why         sim explain {trace}");
}

/// The bounds of the search.
#[derive(Serialize)]
struct Bounds<'s> {
    preset: &'s str,
    brokers: usize,
    partitions: usize,
    records: u64,
    faults: serde_json::Map<String, serde_json::Value>,
    max_depth: Option<usize>,
    max_states: u64,
    reductions: &'s [&'static str],
}

impl<'s> Bounds<'s> {
    fn of(searched: &'s CheckReport<'_>) -> Self {
        let config = &searched.built.config;
        let records = config.clients.iter().map(|client| match &client.kind {
            ClientKind::Producer(producer) => u64::from(producer.batches) * u64::from(producer.batch_records),
            ClientKind::Consumer(_) => 0,
        });
        let faults = config.faults.iter().filter_map(|(fault, budget)| match budget {
            Budget::Left(0) => None,
            Budget::Left(left) => Some((fault.name().to_owned(), left.into())),
            Budget::Unlimited => Some((fault.name().to_owned(), serde_json::Value::Null)),
        });
        Bounds {
            preset: &searched.scenario.preset,
            brokers: config.brokers.len(),
            partitions: config.partitions.len(),
            records: records.sum(),
            faults: faults.collect(),
            max_depth: searched.answer.max_depth,
            max_states: searched.answer.max_states,
            reductions: &searched.answer.reductions,
        }
    }

    fn text(&self) -> String {
        let mut parts = vec![format!("brokers {}", self.brokers)];
        if self.partitions > 1 {
            parts.push(format!("partitions {}", self.partitions));
        }
        parts.push(format!("records {}", self.records));
        parts.extend(self.faults.iter().map(|(fault, left)| format!("{fault}<={left}")));
        if self.faults.contains_key("kill") || self.faults.contains_key("power") {
            parts.push("restart after each".to_owned());
        }
        parts.extend(self.max_depth.map(|depth| format!("depth<={depth}")));
        format!("{}   rules {}", parts.join(", "), self.preset)
    }
}

/// A search with the data for its report.
pub(super) struct CheckReport<'b> {
    pub(super) args: &'b Check,
    /// The changes of the command line, each behind a comma.
    pub(super) settings: String,
    pub(super) scenario: Scenario,
    pub(super) built: &'b ClusterSetup,
    pub(super) answer: SearchOutcome,
    /// The claimed verdict.
    pub(super) expected: ExpectedVerdict,
    /// Witnesses that the scenario demands and the search did not reach.
    pub(super) missing: Vec<String>,
    /// The first violation with its saved trace.
    pub(super) found: Option<Counterexample>,
    pub(super) exit: Exit,
}

/// A violation with its trace.
pub(super) struct Counterexample {
    pub(super) violation: Violation,
    pub(super) decisions: Vec<Decision<models::Kafka>>,
    pub(super) path: Result<String, CallError>,
}
