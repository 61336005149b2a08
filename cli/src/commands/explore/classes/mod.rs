//! `sim explore --kafka`: searches Kafka's own classes in place of the model, and saves the steps of each violation.

mod report;

use std::ops::ControlFlow;

use real::classes::Duration;
use sim_classes::finding::Finding;
use sim_classes::follow::ways_to_rare_states;
use sim_classes::harness::Harness;
use sim_classes::run::{Cost, Run};
use sim_classes::search::{Corpus, Outcome, Plan, search};
use sim_classes::setup::Setup;
use sim_diagnosis::answer::{self, Cause, Threshold, timed};
use sim_diagnosis::case::{checking, property_names};
use sim_diagnosis::judge::Judge;
use sim_diagnosis::remaining::NO_PROMISED_LOSS;
use sim_diagnosis::survey::Survey;
use sim_formats::build::names;
use sim_formats::scenario::load::load;
use sim_formats::scenario::schema::{Expectation, FailOn, Scenario};

use super::limits::apply_flags;
use super::rules::changes;
use crate::args::Explore;
use crate::call::Call;
use crate::exit::{CallError, CommandResult, Exit};
use crate::expected::{ExpectedVerdict, threshold};
use crate::process::interrupt;
use crate::process::output::grouped;
use crate::process::progress::Progress;
use crate::settings::Source;
use crate::{classes, input, overrides, traces};
use report::{ClassesReport, READ_LOSS, Saved};

/// The default number of runs, and the time that they take one JVM.
const RUNS: u64 = 3_000;
const SHORT_SECONDS: u64 = 90;
/// Each JVM needs half a gigabyte, and a round of the search has no work for more of them.
const JOBS_MAX: usize = 12;

/// Searches the classes of the release with this name.
pub fn run(call: &mut Call<'_>, args: &Explore, name: &str) -> CommandResult {
    apply_flags(call, args)?;
    let scenario = scenario(call, args)?;
    let kafka = classes::find(call, name)?;
    let mut setup = classes::setup(call, &scenario, &kafka)?;
    let threshold = threshold(&scenario, args.fail_on, args.expect);
    if let Some(threshold) = &threshold {
        setup = classes::setup(call, &watching(&setup, threshold)?, &kafka)?;
    }
    let compiled = classes::prepare(call, &kafka)?;
    let expected = ExpectedVerdict::of(&scenario, args.expect);
    let mut plan = plan(call, args, &setup, &expected);
    if threshold.is_some() {
        plan.ends_at_any = false;
        plan.expected = None;
        // The search takes an allowed duplicate for an unknown violation, and a loss may come after it.
        plan.keeps_going = true;
    }
    let jobs = call.settings.jobs().min(JOBS_MAX);
    let is_short = match args.budget {
        Some(budget) => budget.as_secs() <= SHORT_SECONDS,
        None => plan.runs / jobs as u64 <= RUNS,
    };
    let duration = if is_short { Duration::Seconds } else { Duration::Minutes };
    let mut harnesses = (0..jobs)
        .map(|_| compiled.start(duration))
        .collect::<Result<Vec<_>, _>>()?;
    plan.proposals = ways_to_rare_states(&setup, &mut harnesses[0], args.seed, plan.proposals_wanted())?;

    let mut progress = Progress::new(call.settings.verbosity);
    let mut so_far = Outcome::default();
    let searched = search(&setup, &mut harnesses, &plan, &mut |outcome| {
        let (runs, steps) = (grouped(outcome.runs), grouped(outcome.steps));
        progress.tick(|_| format!("{runs} runs, {steps} steps, {} findings", outcome.findings.len()));
        so_far.clone_from(outcome);
        match args.budget {
            Some(budget) if progress.elapsed() >= budget => ControlFlow::Break(()),
            Some(_) | None => interrupt::flow(),
        }
    });
    let elapsed = progress.elapsed();
    drop(progress);
    // Ctrl-C also ends the JVMs, so the steps of the findings so far need a new one.
    let (outcome, mut harness) = match interrupt::is_requested() {
        true => (searched.unwrap_or(so_far), compiled.start(Duration::Seconds)?),
        false => (searched?, harnesses.swap_remove(0)),
    };
    let saved = save(call, (&setup, kafka.version(), &mut harness), &outcome, args.seed)?;
    let report = ClassesReport::new(args, (&setup, kafka.version()), (&outcome, saved), &expected);
    let report = report.timed(&call.settings, elapsed).asked(&scenario, threshold);
    let exit = if interrupt::is_requested() {
        Exit::Interrupted
    } else {
        report.exit()
    };
    let missing = report.unsaved().cloned();
    let exit = traces::exit_with(missing.as_ref(), exit);
    crate::report::print(call.out, &report, Some(exit));
    if let Some(Err(refusal)) = missing {
        call.out.problems(&refusal.0);
    }
    Ok(exit)
}

fn scenario(call: &mut Call<'_>, args: &Explore) -> Result<Scenario, CallError> {
    let scenario = match args.scenario.as_deref() {
        Some(given) => input::scenario(given, &call.settings, changes(args), call.out)?,
        None => {
            let (name, text) = scenarios::builtin::FOR_KAFKA_CLASSES;
            let default = load(name, text.as_bytes(), &names())?.scenario;
            input::apply_overrides(default, name, &call.settings, changes(args), call.out)?
        }
    };
    overrides::applicable(&scenario, &args.property, models::config::TimeModel::Free)?;
    Ok(scenario)
}

/// Returns the scenario with the further properties that a threshold needs.
fn watching(setup: &Setup, threshold: &Threshold) -> Result<Scenario, CallError> {
    let scenario = setup.scenario();
    let mut names = property_names(setup.built());
    names.extend(setup.not_checked());
    if threshold.fail_on == FailOn::Any {
        let open = Survey::new(Judge::of(scenario), scenarios::catalogued, 0).open_properties();
        if open.contains(&"no-sent-loss") {
            let refusal = CallError::usage("--fail-on any cannot watch the records of acks=0 in Kafka's classes");
            return Err(refusal.help("without --kafka, the model shows their loss"));
        }
        names.extend(open.into_iter().filter(|name| *name != READ_LOSS));
    }
    // After an allowed loss, the search gives up its property. This one still shows any other loss.
    if names
        .iter()
        .any(|name| ["no-committed-loss", "no-acked-loss"].contains(name))
        && !names.contains(&NO_PROMISED_LOSS)
    {
        names.push(NO_PROMISED_LOSS);
    }
    Ok(checking(scenario, &names))
}

/// Takes the steps of a finding again, for its faults and for the premise of a loss.
fn outcome_of(finding: &Finding, setup: &Setup, harness: &mut Harness) -> Result<answer::Outcome, CallError> {
    let setup = setup.with_fixes(finding.fixes.clone());
    let mut run = Run::start(&setup, harness)?;
    for action in &finding.actions {
        run.take(action)?;
    }
    let violation = &finding.violation;
    let mut cause = timed::allowed(setup.scenario(), violation, run.premise(violation))
        .unwrap_or_else(|| Cause::of_known(finding.known, scenarios::catalogued));
    if let Cause::Allowed { risk, .. } = &mut cause {
        *risk = finding
            .known
            .filter(|known| known.kind != sim_diagnosis::known::KnownKind::Defect);
    }
    let failure = &violation.failure;
    let mut outcome = answer::Outcome::new(violation.property, &failure.about, &failure.reason, cause);
    for cost in &run.history().spent {
        if let Cost::Fault(fault) = cost
            && let Some(number) = outcome.faults.number_mut(*fault)
        {
            *number += 1;
        }
    }
    let is_given = |command: &&_| {
        let commands = sim_formats::build::commands(setup.config(), command);
        commands.iter().any(|given| run.history().accepted.contains(given))
    };
    outcome.faults.admin = setup.scenario().faults.admin.iter().filter(is_given).cloned().collect();
    Ok(outcome)
}

fn plan(call: &Call<'_>, args: &Explore, setup: &Setup, expected: &ExpectedVerdict) -> Plan {
    let mut plan = Plan::default();
    plan.seed = args.seed;
    plan.runs = match (args.budget, call.settings.source("runs")) {
        _ if setup.built().checks_nothing() => 0,
        (Some(_), _) => u64::MAX,
        (None, Source::Default) => RUNS,
        (None, _) => call.settings.number("runs"),
    };
    plan.stored = Corpus::stored().ways_for(setup);
    plan.keeps_going = args.keep_going;
    plan.skips_shrinking = args.no_shrink;
    plan.ends_at_any = *expected == ExpectedVerdict::SomeViolation;
    if let ExpectedVerdict::Claim(Expectation::Violates(property)) = expected {
        plan.expected = Some(property.clone());
    }
    plan
}

/// Saves the steps of each finding. Returns the unknown ones first.
fn save<'o>(
    call: &mut Call<'_>,
    (setup, version, harness): (&Setup, &str, &mut Harness),
    outcome: &'o Outcome,
    seed: u64,
) -> Result<Vec<Saved<'o>>, CallError> {
    let mut saved = Vec::new();
    for (run, finding) in &outcome.findings {
        let written = sim_classes::steps::write(finding, setup, version, harness)?;
        let name = format!("{}-{seed}-{}", setup.scenario().name, finding.name());
        let folder = call.settings.out().to_owned();
        saved.push(Saved {
            run: *run,
            finding,
            outcome: outcome_of(finding, setup, harness)?,
            file: traces::keep_steps(&written.text, &folder, &name, call.out),
            in_model: sim_classes::steps::ask_model(&written.run),
        });
    }
    saved.sort_by_key(|own| own.finding.known.is_some());
    Ok(saved)
}
