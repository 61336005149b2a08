//! Prints the answer of `sim explore --for` as text or JSON.

use std::time::Duration;

use scenarios::ask::long::{Finding, LongFindings};
use scenarios::diagnosis::answer::Verdict;
use scenarios::diagnosis::answer::text::Line;
use serde_json::{Map, Value, json};
use sim_core::words::grouped;
use sim_text::input::quote::quoted;

use super::report::run_command;
use super::row::SavedPlay;
use crate::answers::outcomes::{self, Again};
use crate::args::Explore;
use crate::process::output::{Output, Verbosity};
use crate::report::{Report, each, sparse};
use crate::settings::{Settings, Timing};

pub(super) struct LongReport<'r> {
    pub args: &'r Explore,
    pub settings: &'r Settings,
    pub findings: &'r LongFindings,
    /// The short scenario of the failure.
    pub script: Option<SavedPlay>,
    /// The path of the trace of a single run without damage.
    pub clean_trace: Option<String>,
    pub elapsed: Duration,
}

impl LongReport<'_> {
    /// Returns the command that repeats the run of a seed. Unless it accepts the same damage, a run would end earlier.
    fn again(&self, seed: u64) -> String {
        let args = self.args;
        let needs_acceptance = self.needs_acceptance(seed);
        let fail_on = if needs_acceptance { args.fail_on } else { None };
        let again = Again::new("explore", args.scenario.as_deref(), self.settings)
            .each("for", args.lasts)
            .each("rate", args.rate)
            .each("every", args.every)
            .list("at-once", &args.at_once)
            .list("faults", &args.faults)
            .each("property", &args.property)
            .choice("expect", args.expect)
            .choice("fail-on", fail_on)
            .switch("keep-going", args.keep_going && needs_acceptance)
            .switch("no-shrink", args.no_shrink)
            .each("seed", [seed]);
        outcomes::label_and_text(again.line()).1
    }

    /// Whether a run has damage behind its first one.
    fn needs_acceptance(&self, seed: u64) -> bool {
        self.findings
            .runs
            .iter()
            .any(|run| run.seed == seed && run.damage.len() > 1)
    }

    fn milliseconds(&self) -> Option<u64> {
        (self.settings.timing == Timing::Shown).then_some(self.elapsed.as_millis() as u64)
    }
}

impl Report for LongReport<'_> {
    const SCHEMA: &'static str = "sim.long-runs/1";

    fn verdict(&self) -> Option<Verdict> {
        Some(self.findings.answer.verdict())
    }

    fn text(&self, out: &mut Output) {
        let again = |seed| self.again(seed);
        let script = self.script.as_ref().and_then(run_command);
        let run_it = script.map(|command| Line::Whole("run it", command));
        let draw = |path: &String| Line::Whole("draw it", format!("sim report {}", quoted(path)));
        let closing = run_it.or(self.clean_trace.as_ref().map(draw));
        outcomes::print(out, &self.findings.lines(&again, closing.into_iter().collect()));
        if out.verbosity >= Verbosity::Verbose {
            out.line("");
            outcomes::print(out, &self.findings.detail_lines(&again));
        }
        if let Some(milliseconds) = self.milliseconds() {
            let speed = grouped(self.findings.coverage.time.as_us() / 1_000 / milliseconds.max(1));
            writeln!(
                out,
                "Time (differs from run to run): {milliseconds} ms, {speed} times real time."
            );
        }
    }

    /// # JSON: sim.long-runs/1
    ///
    /// The answer of `sim explore --for`.
    ///
    /// - `answer`, `outcomes`: The word of the verdict, and the damage that decides it. See `docs/json.md#outcomes`.
    /// - `runs`, `seconds`, `events`: The number of runs, their virtual time, and their steps.
    /// - `acknowledged`, `read`: The records that producers got a successful response for, and those that consumers have received.
    /// - `faults`: The number of faults of each kind.
    /// - `reached`: The number of runs that have reached each coverage goal.
    /// - `findings`: The first run with each `kind` of damage, with its `seed`, the `seconds` in that run, the violated `property`, and
    ///   the number of `runs` with this kind. `shortened` says whether a new cluster has repeated it.
    /// - `file`, `play_seed`: The saved scenario of the failure, and the seed with which `sim run` repeats it.
    /// - `trace`: For a single run without damage, the file from which `sim report` draws it.
    /// - `timing`: With `--timing`, the `milliseconds` of the search.
    /// - `stopped`: `interrupted`, after Ctrl-C or SIGTERM.
    fn json(&self) -> Value {
        let LongFindings {
            answer,
            coverage,
            runs,
            findings,
            ..
        } = self.findings;
        let finding = |finding: &Finding| {
            json!({
                "kind": finding.kind(),
                "seed": finding.seed,
                "seconds": finding.time.as_us() / 1_000_000,
                "property": finding.reproduction.violation.property,
                "runs": runs.iter().filter(|run| run.damage.contains(&finding.kind())).count(),
                "shortened": finding.reproduction.is_shortened,
            })
        };
        let reached: Map<String, Value> = coverage
            .reached
            .iter()
            .map(|(goal, runs)| ((*goal).to_owned(), json!(runs)))
            .collect();
        let json = json!({
            "answer": answer.verdict().word(),
            "outcomes": outcomes::json(&answer.outcomes),
            "runs": coverage.runs,
            "seconds": coverage.time.as_us() / 1_000_000,
            "events": coverage.steps,
            "acknowledged": coverage.tally.acknowledged,
            "read": coverage.tally.read,
            "faults": coverage.faults,
            "reached": reached,
            "findings": each(findings, finding),
            "file": self.script.as_ref().and_then(|script| script.file.as_deref()),
            "play_seed": self.script.as_ref().map(|script| script.seed),
            "trace": self.clean_trace,
            "timing": self.milliseconds().map(|milliseconds| json!({ "milliseconds": milliseconds })),
            "stopped": answer.is_interrupted.then_some("interrupted"),
        });
        sparse(&["file", "play_seed", "trace", "timing", "stopped"], json)
    }
}
