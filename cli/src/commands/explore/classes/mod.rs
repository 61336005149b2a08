//! `sim explore --kafka`: searches Kafka's own classes in place of the model, and saves the steps of each violation.

mod gaps;
mod report;
mod servers;
mod session;

use checker::properties::no_acked_loss;
use real::Kafka;
use real::classes::{Duration, OLDEST};
use real::servers::{DEFAULT_SCENARIO, storms};
use scenarios::builtin::FOR_KAFKA_CLASSES;
use scenarios::diagnosis::answer::{Claim, Exit, Expected};
use scenarios::diagnosis::case::{checking, property_names};
use scenarios::diagnosis::judge::Judge;
use scenarios::diagnosis::known;
use scenarios::diagnosis::survey::Survey;
use sim_classes::search::{Corpus, Plan, Searched, search};
use sim_classes::setup::Setup;
use sim_classes::{Error, FailureKind};
use sim_formats::build::names;
use sim_formats::scenario::load::load;
use sim_formats::scenario::schema::{FailOn, Scenario};

use super::limits::apply_flags;
use super::rules::changes;
use crate::args::Explore;
use crate::call::Call;
use crate::exit::{CallError, CommandResult};
use crate::expected::of_flags;
use crate::process::interrupt;
use crate::servers::is_needed;
use crate::settings::{Source, Timing};
use crate::{classes, input, overrides};
use report::ClassesReport;
use session::Session;

/// The default number of runs, and the time that they take one JVM.
const RUNS: u64 = 3_000;
const SHORT_SECONDS: u64 = 90;
/// Each JVM needs half a gigabyte, and a round of the search has no work for more of them.
const JOBS_MAX: usize = 12;

/// Searches the classes of the release with this name.
pub fn run(call: &mut Call<'_>, args: &Explore, name: &str) -> CommandResult {
    apply_flags(call, args)?;
    call.out.is_for_servers = args.servers;
    let default = if args.servers {
        DEFAULT_SCENARIO
    } else {
        FOR_KAFKA_CLASSES
    };
    let scenario = scenario(call, args, default)?;
    let kafka = classes::find_for(call, name, args.servers)?;
    if args.scenario.is_none() && (args.servers || kafka.release() < OLDEST) {
        let fits = |it: &Scenario| real::servers::Setup::new(it, &kafka).is_ok_and(|it| it.takes_storms(&kafka));
        let scenario = match self::scenario(call, args, storms::SCENARIO) {
            Ok(scenario) if scenario.faults.storm > 0 || args.faults.is_empty() && fits(&scenario) => scenario,
            _ => self::scenario(call, args, DEFAULT_SCENARIO)?,
        };
        servers::run(call, args, &scenario, &kafka)
    } else if args.servers || args.scenario.is_some() && is_needed(call, &scenario, &kafka) {
        servers::run(call, args, &scenario, &kafka)
    } else {
        search_classes(call, args, scenario, kafka)
    }
}

fn search_classes(call: &mut Call<'_>, args: &Explore, scenario: Scenario, kafka: Kafka) -> CommandResult {
    let mut setup = classes::setup(call, &scenario, &kafka)?;
    let expected = of_flags(&scenario, args.fail_on, args.expect);
    // A question about certain settings, faults or properties is not answered by other clusters.
    let draws_clusters =
        args.scenario.is_none() && call.settings.overrides.is_empty() && scenario == built_in(FOR_KAFKA_CLASSES)?;
    let fails_on_allowed_loss = expected.fail_on == FailOn::Any && matches!(expected.claim, Claim::Holds | Claim::Lost);
    if fails_on_allowed_loss && !draws_clusters && !setup.built().checks_nothing() {
        setup = classes::setup(call, &checking(&scenario, &with_all_losses(&setup)?), &kafka)?;
    }
    let compiled = classes::prepare(call, &kafka)?;
    let mut plan = plan(call, args, &setup, &expected);
    plan.draws_clusters = draws_clusters;
    let jobs = call.settings.jobs().min(JOBS_MAX);
    let is_short = match args.budget {
        Some(budget) => budget.as_secs() <= SHORT_SECONDS,
        None => plan.runs / jobs as u64 <= RUNS,
    };
    let duration = if is_short { Duration::Seconds } else { Duration::Minutes };
    let start = |_| {
        compiled
            .start(duration)
            .map(|harness| harness.until(interrupt::is_requested))
    };
    let mut harnesses = (0..jobs).map(start).collect::<Result<Vec<_>, _>>()?;

    let mut session = Session::new(call, args, kafka.version());
    let mut outcome = search(&setup, &mut harnesses, &plan, &mut session);
    match &outcome.failure {
        // Ctrl-C also ends the JVMs.
        _ if interrupt::is_requested() => outcome.failure = Some(Error::Stopped),
        Some(Error::Jvm(failure, Some(_))) if failure.kind != FailureKind::Misfit => {}
        Some(error) if outcome.runs == 0 => return Err(error.clone().into()),
        Some(_) | None => {}
    }
    let mut harness = match harnesses.into_iter().next().filter(|_| outcome.failure.is_none()) {
        Some(harness) => harness.until(|| false),
        None => compiled.start(Duration::Seconds)?,
    };
    let results = session.finish(&mut outcome, &mut harness)?;
    let searched = Searched {
        scenario: &scenario,
        setup: &setup,
        outcome: &outcome,
        findings: Vec::from_iter(results.saved.iter().map(|saved| (&saved.finding, saved.file.clone()))),
    };
    let report = ClassesReport {
        args,
        setup: &setup,
        version: kafka.version(),
        outcome: &outcome,
        results: &results,
        expected: &expected,
        scenario: &scenario,
        answer: searched.answer(&expected),
        is_timed: call.settings.timing == Timing::Shown,
    };
    Ok(print(call, &report))
}

fn print(call: &mut Call<'_>, report: &ClassesReport<'_>) -> Exit {
    let exit = report.exit();
    crate::report::print(call.out, report, Some(exit));
    match &report.outcome.failure {
        Some(Error::Jvm(failure, _)) if report.has_endless_step() => call.out.hint(classes::place_of(failure)),
        Some(Error::Stopped) | None => {}
        Some(error) => call.out.problems(&CallError::from(error.clone()).0),
    }
    exit
}

fn built_in((name, text): (&str, &str)) -> Result<Scenario, CallError> {
    Ok(load(name, text.as_bytes(), &names())?.scenario)
}

fn scenario(call: &mut Call<'_>, args: &Explore, default: (&str, &str)) -> Result<Scenario, CallError> {
    let scenario = match args.scenario.as_deref() {
        Some(given) => input::scenario(given, &call.settings, changes(args), call.out)?,
        None => input::apply_overrides(built_in(default)?, default.0, &call.settings, changes(args), call.out)?,
    };
    overrides::applicable(&scenario, &args.property, models::config::TimeModel::Free)?;
    Ok(scenario)
}

/// Returns the properties of a setup, and the one about the losses that the settings allow.
fn with_all_losses(setup: &Setup) -> Result<Vec<&'static str>, CallError> {
    let open = Survey::new(Judge::of(setup.scenario()), 0).open_properties();
    if open.contains(&"no-sent-loss") {
        let refusal = CallError::usage("real Kafka classes cannot watch the records of acks=0");
        return Err(refusal.help("without --kafka, the model shows their loss; --fail-on bug accepts it"));
    }
    let mut names = property_names(setup.built());
    names.extend(open.into_iter().filter(|name| *name == no_acked_loss::ABOUT.name));
    Ok(names)
}

fn plan(call: &Call<'_>, args: &Explore, setup: &Setup, expected: &Expected) -> Plan {
    let runs = match (args.budget, call.settings.source("runs")) {
        _ if setup.built().checks_nothing() => 0,
        (Some(_), _) => u64::MAX,
        (None, Source::Default) => RUNS,
        (None, _) => call.settings.number("runs"),
    };
    let of_release = known::catalogue()
        .iter()
        .filter(|bug| bug.is_in_release(setup.scenario()));

    let mut plan = Plan {
        seed: args.seed,
        runs,
        asks_model: true,
        fixed_later: of_release.filter(|bug| !bug.is_listed).collect(),
        stored: Corpus::stored().ways_for(setup),
        keeps_going: args.keep_going,
        skips_shrinking: args.no_shrink,
        is_gate: expected.depends_on_cause(),
        ends_at_any: expected.claim == Claim::SomeViolation,
        ..Plan::default()
    };
    if let Claim::Violates(property) = &expected.claim {
        plan.expected = Some(property.clone());
    }
    plan
}
