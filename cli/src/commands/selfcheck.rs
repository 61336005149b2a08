//! `sim selfcheck`: repeats the same seeds, also in reverse order and on several threads, and compares the digests.

use checker::explore::{OnViolation, Plan, RunOutcome, Runner, SamplerKind};
use models::Kafka;
use models::config::TimeModel;
use scenarios::builtin;
use scenarios::diagnosis::answer::Exit;
use serde::Serialize;
use serde_json::{Value, json};
use sim_cluster::play::{Options, Until, play};
use sim_core::trace::Decision;
use sim_core::words::grouped;
use sim_core::{Digest, content};
use sim_formats::build::build;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::RULES_REVISION;
use sim_text::input::diagnostic::{Diagnostic, Kind};

use super::Call;
use crate::args::Selfcheck;
use crate::exit::{CallError, CommandResult};
use crate::process::jobs::in_parallel;
use crate::process::output::Output;
use crate::process::progress::Progress;
use crate::process::{crash, interrupt};
use crate::report::Report;

/// Maximum steps of a run. All kinds of events occur within them.
const STEPS_MAX: usize = 1_000;

/// Number of seeds that a thread takes at once.
const SHARE: usize = 2;

/// The result for one scenario.
#[derive(Serialize)]
struct ScenarioCheck {
    scenario: String,
    kind: &'static str,
    seeds: u64,
    events: u64,
    digest: Digest,
}

/// The digest of one run and its number of events.
type RunSummary = (Digest, u64);

/// Runs everything several times and compares.
pub fn run(call: &mut Call<'_>, args: &Selfcheck) -> CommandResult {
    call.settings.flag("jobs", args.jobs);
    if args.break_a_rule {
        crash::working_on("selfcheck".to_owned());
        panic!("broken on purpose by --break-a-rule");
    }
    let seeds = args.seeds;
    let mut progress = Progress::new(call.settings.verbosity);
    let mut rows = Vec::new();
    for set in builtin::tour() {
        progress.tick(|_| format!("{}: {seeds} seeds", set.name));
        rows.push(check_sampled(call, set.name, &set.scenario, seeds)?);
    }
    for builtin in builtin::ALL {
        let scenario = builtin.scenario();
        if !scenario.script.is_empty() {
            progress.tick(|_| format!("{}: {seeds} seeds", scenario.name));
            rows.push(check_script(&scenario, seeds)?);
        }
        if interrupt::is_requested() {
            return Ok(Exit::Interrupted);
        }
    }
    drop(progress);
    call.answer(&SelfcheckReport { seeds, rows }, Exit::Expected)
}

/// The results of all scenarios.
struct SelfcheckReport {
    seeds: u64,
    rows: Vec<ScenarioCheck>,
}

impl SelfcheckReport {
    fn fingerprint(&self) -> Digest {
        let digests: Vec<String> = self.rows.iter().map(|row| row.digest.to_string()).collect();
        content(&digests, &mut Vec::new())
    }
}

impl Report for SelfcheckReport {
    const SCHEMA: &'static str = "sim.selfcheck/1";

    fn text(&self, out: &mut Output) {
        writeln!(
            out,
            "sim {}, rules revision {RULES_REVISION}",
            env!("CARGO_PKG_VERSION")
        );
        let rows = self.rows.iter().map(|row| {
            let (name, seeds) = (format!("  {}", row.scenario), format!("{} seeds", row.seeds));
            let events = format!("{:>9} events", grouped(row.events));
            vec![name, row.kind.to_owned(), seeds, events, row.digest.to_string()]
        });
        out.columns(&rows.collect::<Vec<_>>());
        out.line(
            "Each seed ran twice with one thread, in reverse order, and with several threads. All results are equal.",
        );
        writeln!(out, "fingerprint {}", self.fingerprint());
    }

    /// # JSON: sim.selfcheck/1
    ///
    /// The answer of `sim selfcheck`.
    ///
    /// - `version`, `rules_revision`: The version of `sim`, and the revision of the model's rules.
    /// - `seeds`, `rows`: The number of seeds, and the `digest` of the runs of each scenario.
    /// - `fingerprint`: One digest of all rows, to compare between machines.
    fn json(&self) -> Value {
        json!({
            "version": env!("CARGO_PKG_VERSION"),
            "rules_revision": RULES_REVISION,
            "seeds": self.seeds,
            "rows": self.rows,
            "fingerprint": self.fingerprint(),
        })
    }
}

/// Runs the seeds of a scenario twice in order, once in reverse order, and once on several threads.
fn check_sampled(call: &Call<'_>, name: &str, scenario: &Scenario, seeds: u64) -> Result<ScenarioCheck, CallError> {
    let built = build(scenario, Some(TimeModel::Free))?;
    let plan = Plan {
        sampler: SamplerKind::Swarm,
        runs: seeds,
        steps_max: STEPS_MAX,
        on_violation: OnViolation::KeepGoing,
        ..built.plan()
    };
    crash::working_on(format!("{}, release {name}", scenario.name));
    let forward: Vec<u64> = (0..seeds).collect();
    let backward: Vec<u64> = (0..seeds).rev().collect();
    let first = in_order(&plan, &forward);
    let mut reversed = in_order(&plan, &backward);
    reversed.reverse();
    let again = in_order(&plan, &forward);
    let shares: Vec<&[u64]> = forward.chunks(SHARE).collect();
    let threads = in_parallel(&shares, call.settings.jobs().max(2), |seeds| in_order(&plan, seeds));
    let threads = threads.into_iter().flatten().flatten().collect();
    for (how, other) in [
        ("a second time", again),
        ("in reverse order", reversed),
        ("with several threads", threads),
    ] {
        compare(name, how, &first, &other)?;
    }
    Ok(summary(name, "sampled", &first))
}

fn in_order(plan: &Plan<'_>, seeds: &[u64]) -> Vec<RunSummary> {
    let config = plan.config.clone();
    let mut runner = Runner::new(&config, plan);
    seeds.iter().map(|seed| summarize_run(&runner.run(*seed, 0))).collect()
}

/// Returns a digest of the states, the events and the violation of a run.
fn summarize_run(outcome: &RunOutcome) -> RunSummary {
    let states: Vec<u64> = outcome.states.iter().flatten().copied().collect();
    let found = outcome.found.as_ref().map(|found| {
        let violation = &found.violation;
        (violation.property, &violation.failure.reason, texts(&found.decisions))
    });
    let all = (states, outcome.events, outcome.fired, outcome.reached.0, found);
    (content(&all, &mut Vec::new()), outcome.events)
}

fn texts(decisions: &[Decision<Kafka>]) -> Vec<String> {
    let text = |decision: &Decision<Kafka>| format!("{} {:?}", decision.action, decision.choices);
    decisions.iter().map(text).collect()
}

/// Plays a scripted scenario twice for each seed.
fn check_script(scenario: &Scenario, seeds: u64) -> Result<ScenarioCheck, CallError> {
    crash::working_on(format!("{}, release {}", scenario.name, scenario.preset));
    let once = |seed| -> Result<RunSummary, CallError> {
        let options = Options {
            seed,
            until: Until::Quiet,
        };
        let played = play(scenario, &options, None)?;
        let digest = content(&(texts(&played.decisions), played.time.as_us()), &mut Vec::new());
        Ok((digest, played.decisions.len() as u64))
    };
    let first: Vec<RunSummary> = (0..seeds).map(once).collect::<Result<_, _>>()?;
    let mut reversed: Vec<RunSummary> = (0..seeds).rev().map(once).collect::<Result<_, _>>()?;
    reversed.reverse();
    compare(&scenario.name, "a second time", &first, &reversed)?;
    Ok(summary(&scenario.name, "played", &first))
}

fn compare(name: &str, how: &str, first: &[RunSummary], other: &[RunSummary]) -> Result<(), CallError> {
    match first.iter().zip(other).position(|(one, other)| one != other) {
        None => Ok(()),
        Some(seed) => {
            let sentence = format!("{name}, seed {seed}: the run {how} differs from the first run");
            Err(Diagnostic::error(Kind::Internal, sentence).into())
        }
    }
}

fn summary(name: &str, kind: &'static str, runs: &[RunSummary]) -> ScenarioCheck {
    let digests: Vec<String> = runs.iter().map(|(digest, _)| digest.to_string()).collect();
    ScenarioCheck {
        scenario: name.to_owned(),
        kind,
        seeds: runs.len() as u64,
        events: runs.iter().map(|(_, events)| events).sum(),
        digest: content(&digests, &mut Vec::new()),
    }
}
