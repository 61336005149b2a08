//! `sim explore` on whole servers: one run for each seed, until an outcome decides the exit code.

use std::time::Instant;

use real::Kafka;
use real::servers::answer::{Criteria, extent, kinds_of_exceptions, unchecked};
use real::servers::saved::SavedStorms;
use real::servers::{Outcome, Played, Servers, Setup};
use scenarios::diagnosis::answer::Exit;
use sim_formats::scenario::load::to_ron;
use sim_formats::scenario::schema::Scenario;

use crate::args::Explore;
use crate::call::Call;
use crate::exit::CommandResult;
use crate::expected::of_flags;
use crate::process::interrupt;
use crate::servers::report::{EXCEPTION, ServersReport, kind};
use crate::servers::{ORIGIN, refuse, replay_command, start};
use crate::settings::Source;

/// The default number of seeds. Each takes some seconds.
const RUNS: u64 = 20;
/// Each JVM needs a gigabyte.
const JOBS_MAX: u64 = 4;

/// Searches a scenario.
pub fn run(call: &mut Call<'_>, args: &Explore, scenario: &Scenario, kafka: &Kafka) -> CommandResult {
    refuse((!args.property.is_empty()).then_some("--property"))?;
    let setup = Setup::new(scenario, kafka)?;
    if !setup.takes_storms(kafka) {
        setup.check_faults()?;
    }
    let runs_max = match (args.budget, call.settings.source("runs")) {
        (Some(_), _) => u64::MAX,
        (None, Source::Default) => RUNS,
        (None, _) => call.settings.number("runs"),
    };
    let jobs = (call.settings.jobs() as u64).min(JOBS_MAX).min(runs_max);
    let jvms = (0..jobs)
        .map(|_| start(call, kafka, None))
        .collect::<Result<Vec<_>, _>>()?;
    let criteria = Criteria::new(scenario, &of_flags(scenario, args.fail_on, args.expect));
    let began = Instant::now();
    let mut runs: Vec<Played> = Vec::new();
    let mut seeds = (0..runs_max).map(|index| args.seed.wrapping_add(index)).peekable();
    let mut failure = None;
    'search: while seeds.peek().is_some()
        && (runs.is_empty() || args.budget.is_none_or(|budget| began.elapsed() < budget))
    {
        for result in round(&jvms, &setup, &mut seeds) {
            let Ok(played) = result.map_err(|error| failure = Some(error)) else {
                break 'search;
            };
            announce(call, &setup, &played, &criteria);
            let decides = played.outcomes.iter().any(|it| criteria.counts(it) && it.bug.is_none());
            runs.push(played);
            if decides && !args.keep_going {
                break 'search;
            }
        }
    }
    let is_interrupted = interrupt::is_requested();
    if runs.is_empty() {
        return failure
            .filter(|_| !is_interrupted)
            .map_or(Ok(Exit::Interrupted), |error| Err(error.into()));
    }
    let shrinker = (failure.is_none() && !args.no_shrink).then_some(&jvms[0]);
    let mut report = report(call, args, &setup, &runs, shrinker, failure.is_some());
    report.runs = runs;
    if let Some(error) = failure {
        let why = if is_interrupted {
            "interrupted".to_owned()
        } else {
            error.message
        };
        report.rows.push(("stopped", why));
    }
    call.answer(&report, report.exit.unless_interrupted(interrupt::is_requested()))
}

/// Names the result of a seed, and saves its finding at once, because further seeds and the shrinking can take hours.
fn announce(call: &mut Call<'_>, setup: &Setup, run: &Played, criteria: &Criteria) {
    let saved = run.outcomes.first().map(|_| {
        let (name, ending, text) = file_of(setup, run, criteria.worst(run));
        call.out.files.keep_until_end(call.settings.out(), &name, ending, &text)
    });
    let result = run.outcomes.first().map_or("clean", |outcome| &outcome.text);
    call.out.hint(format_args!("seed {}: {result}", run.journal.seed));
    saved.iter().for_each(|sentence| call.out.hint(sentence));
}

/// Runs the next seed in each JVM.
fn round(jvms: &[Servers], setup: &Setup, seeds: &mut dyn Iterator<Item = u64>) -> Vec<Result<Played, real::Error>> {
    std::thread::scope(|scope| {
        let threads: Vec<_> = jvms
            .iter()
            .zip(seeds)
            .map(|(jvm, seed)| scope.spawn(move || jvm.explore(setup, seed)))
            .collect();
        threads
            .into_iter()
            .map(|thread| thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
            .collect()
    })
}

/// Shows the worst outcome, and saves the script of the first run with each kind of outcome.
fn report(
    call: &mut Call<'_>,
    args: &Explore,
    setup: &Setup,
    runs: &[Played],
    shrinker: Option<&Servers>,
    has_failed: bool,
) -> ServersReport {
    let criteria = Criteria::new(setup.scenario(), &of_flags(setup.scenario(), args.fail_on, args.expect));
    let ended = |answer| {
        if has_failed {
            criteria.ended_early(answer)
        } else {
            answer
        }
    };
    let found = criteria.kinds_of_outcomes(runs);
    let mut report = match found.first() {
        Some(&(outcome, run)) => {
            // Storms take a minute to shrink, which a search that passes does not need.
            let shrinker = shrinker.filter(|_| run.storms.is_none() || criteria.counts(outcome));
            shrinker.inspect(|_| call.out.hint(format_args!("shrinking seed {}", run.journal.seed)));
            let mut shortest = shrinker.map_or_else(|| run.clone(), |jvm| jvm.shrink(setup, run.clone(), outcome));
            if run.storms.is_some() {
                shortest.unchecked = unchecked(setup, runs);
            }
            let (file, command) = save(call, args, setup, &shortest, criteria.worst(&shortest)).unzip();
            let answer = ended(criteria.answer(&shortest));
            let mut report = ServersReport::of_script(shortest, &answer, &criteria);
            report.rows.retain(|(label, _)| *label != EXCEPTION);
            report.saved = file;
            report.is_brief = run.storms.is_some();
            report
                .rows
                .extend(command.map(|command| ("replay", format!("{command} --log"))));
            report
        }
        None => {
            let (answer, unchecked) = criteria.answer_of_clean_search(setup, runs);
            ServersReport::of_clean_search(runs, unchecked, &ended(answer))
        }
    };
    for (outcome, run) in found
        .iter()
        .skip(1)
        .filter(|(_, run)| run.journal.seed != found[0].1.journal.seed)
    {
        let text = match save(call, args, setup, run, criteria.worst(run)) {
            Some((_, command)) => format!("{}: {command}", kind(outcome)),
            None => format!("{}, with seed {}", kind(outcome), run.journal.seed),
        };
        report.rows.push(("also", text));
    }
    let exceptions = kinds_of_exceptions(runs);
    for (exception, run) in &exceptions {
        let text = format!("in seed {}, {}", run.journal.seed, exception.text);
        report.rows.push((EXCEPTION, text));
    }
    if let Some((_, run)) = exceptions.first().filter(|_| found.is_empty()) {
        let saved = save(call, args, setup, run, None);
        report.rows.extend(saved.map(|(_, command)| ("replay", command)));
    }
    add_extent(&mut report, runs);
    report
}

/// Says how far the search has looked.
fn add_extent(report: &mut ServersReport, runs: &[Played]) {
    let harmed = runs.iter().filter(|run| !run.outcomes.is_empty()).count();
    let is_new = |it: &Outcome| it.allowed.is_none() && it.bug.is_none();
    let new = runs.iter().filter(|run| run.outcomes.iter().any(is_new)).count();
    let records: u64 = runs.iter().map(|run| run.acknowledged).sum();
    let found = format!("{harmed} with a finding, {new} of them new. {records} records were acknowledged");
    let searched = format!("{}, {found}. A random search is not a proof", extent(runs));
    report.rows.push(("searched", searched));
    if harmed == 0 {
        report.rows.push((
            "more",
            "so few runs miss most races. Without --kafka, the model tries far more orders".to_owned(),
        ));
    }
}

/// Saves a run. Returns the file, and the command that repeats the run.
fn save(
    call: &mut Call<'_>,
    args: &Explore,
    setup: &Setup,
    run: &Played,
    finding: Option<&Outcome>,
) -> Option<(String, String)> {
    let (name, ending, text) = file_of(setup, run, finding);
    let file = call.keep(&name, ending, &text)?;
    let command = replay_command(&file, args.kafka.as_deref().unwrap_or_default(), run.journal.seed);
    Some((file, command))
}

/// Returns the name, the extension and the text of the file for a run.
fn file_of(setup: &Setup, run: &Played, finding: Option<&Outcome>) -> (String, &'static str, String) {
    let scenario = Scenario {
        script: run.script.clone(),
        clock: None,
        ..setup.scenario().clone()
    };
    let (version, seed) = (&setup.version, run.journal.seed);
    let (text, ending) = match &run.storms {
        Some(storms) => (
            SavedStorms::text(version, &scenario, run, storms, finding),
            ".storms.ron",
        ),
        None => (format!("{ORIGIN}{version}, seed {seed}\n{}", to_ron(&scenario)), ".ron"),
    };
    (format!("{}-{seed}", scenario.name), ending, text)
}
