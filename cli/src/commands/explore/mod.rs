//! `sim explore`: runs many seeds between some short searches, and saves a trace for each outcome. If the runs miss a
//! catalogued bug, searches its small world.

mod classes;
mod control_plane;
mod control_plane_brokers;
mod control_plane_report;
mod findings;
mod groups;
mod limits;
mod parts;
mod report;
mod row;
mod rules;
mod session;
mod small_world;
mod survey;

use std::fmt::Display;
use std::sync::Once;
use std::time::{Duration, Instant};

use checker::explore::{FromState, OnViolation, Part, Plan, Run, Source, Tried, explore_source};
use models::config::TimeModel;
use models::settle::settled;
use sim_cluster::play::Script;
use sim_diagnosis::answer::{Harm, Outcome};
use sim_diagnosis::judge::{Judge, Judged};
use sim_diagnosis::survey::{Proof, Survey};
use sim_diagnosis::triage::{Strategy, Triage, TriageLog};
use sim_explorer::Explorer;
use sim_formats::build::{ClusterSetup, build};
use sim_formats::expect::Verdict;
use sim_text::input::diagnostic::Diagnostic;

use super::Call;
use crate::exit::{CallError, CommandResult, Exit};
use crate::parts::Parts;
use crate::process::interrupt::TIME_TO_SHRINK;
use crate::process::output::{Verbosity, grouped, to_stderr};
use crate::process::progress::Progress;
use crate::process::{crash, interrupt};
use crate::{input, traces};

use row::Row;
use rules::RuleSet;

use crate::args::Explore;
use limits::apply_flags;
use limits::{STEPS_MAX, is_default_search, refuse_explorer, sampler, seeds, uses_explorer};
use rules::TOUR;

/// Explores one scenario, or the tour.
pub fn run(call: &mut Call<'_>, args: &Explore) -> CommandResult {
    if let Some(name) = &args.kafka {
        return classes::run(call, args, name);
    }
    if let Some(name) = &args.control_plane {
        refuse_explorer(args, "--control-plane")?;
        return control_plane::run(call, args, name);
    }
    if let Some(given) = args
        .scenario
        .as_deref()
        .filter(|given| crate::traces::is_session(given))
    {
        return session::run(call, args, given);
    }
    // The tour answers within seconds, so the warnings about its settings can stand below the verdict.
    let is_quick = rules::is_tour(args) && args.budget.is_none();
    call.out.deferred = is_quick.then(Vec::new);
    let sets = prepare(call, args)?;
    let (exit, rows) = answer(call, args, sets, &mut Runs::Sampled)?;
    let warnings = call.out.deferred.take().unwrap_or_default();
    call.out.problems(&warnings);
    if let Some(file) = &args.save {
        parts::save(file, args, &rows, exit == Exit::Interrupted)?;
    }
    Ok(exit)
}

/// Prints the answer for the runs of all parts.
pub fn merge(call: &mut Call<'_>, args: &Explore, parts: Parts) -> CommandResult {
    let mut saved = parts::SavedRuns::of(parts)?;
    let sets = prepare(call, args)?;
    answer(call, args, sets, &mut Runs::Saved(&mut saved)).map(|(exit, _)| exit)
}

/// The source of the runs.
enum Runs<'p> {
    /// They run now.
    Sampled,
    /// They are in files.
    Saved(&'p mut parts::SavedRuns),
}

/// Applies the flags, and returns the sets of rules to explore.
fn prepare(call: &mut Call<'_>, args: &Explore) -> Result<Vec<RuleSet>, CallError> {
    apply_flags(call, args)?;
    rules::of(call, args)
}

/// Explores all sets of rules, and prints the answer.
fn answer(
    call: &mut Call<'_>,
    args: &Explore,
    sets: Vec<RuleSet>,
    runs: &mut Runs<'_>,
) -> Result<(Exit, Vec<Row>), CallError> {
    let mut progress = Progress::new(call.settings.verbosity);
    let mut rows = Vec::new();
    for set in sets {
        if interrupt::is_requested() {
            break;
        }
        rows.push(row(call, args, set, runs, &mut progress)?);
    }
    let elapsed = progress.elapsed();
    drop(progress);
    let exit = match interrupt::is_requested() {
        true => Exit::Interrupted,
        false => Exit::worst(rows.iter().map(|row| row.exit)),
    };
    let kept = || rows.iter().filter_map(|row| Some(&row.lost.as_ref()?.trace));
    let missing = kept().find(|trace| trace.is_err());
    let exit = traces::exit_with(missing, exit);
    let settings = &call.settings;
    let sampled = report::ExploreReport {
        args,
        settings,
        rows: &rows,
        elapsed,
    };
    crate::report::print(call.out, &sampled, Some(exit));
    if let Some(Err(refusal)) = missing {
        call.out.problems(&refusal.0);
    }
    Ok((exit, rows))
}

/// Builds the cluster of a set of rules, and notes that its search begins.
fn begin(call: &mut Call<'_>, args: &Explore, set: &RuleSet) -> Result<ClusterSetup, CallError> {
    let pace = if set.has_script() {
        refuse_explorer(args, "a script")?;
        TimeModel::Clock
    } else {
        TimeModel::Free
    };
    let given = args.scenario.as_deref().unwrap_or(TOUR);
    let built = build(&set.scenario, Some(pace)).map_err(|problem| input::with_position(*problem, given))?;
    crash::working_on(format!("{}, rules {}", set.scenario.name, set.label));
    call.out
        .note(format_args!("exploring {} under {}", set.scenario.name, set.label));
    Ok(built)
}

/// Explores one set of rules.
fn row(
    call: &mut Call<'_>,
    args: &Explore,
    set: RuleSet,
    runs: &mut Runs<'_>,
    progress: &mut Progress,
) -> Result<Row, CallError> {
    let built = begin(call, args, &set)?;
    let deadline = args
        .budget
        .and_then(|budget| Instant::now().checked_add(budget / set.of));
    let is_late = |by: Duration| interrupt::is_requested() || deadline.is_some_and(|deadline| deadline.elapsed() > by);
    let judge = Judge {
        original: &set.scenario,
        tries_max: call.settings.number("max-tries"),
        bytes_max: u64::MAX,
        is_stopped: &|| is_late(TIME_TO_SHRINK),
        catalogue: set.threshold.as_ref().map(|_| scenarios::catalogued as _),
    };
    let is_default = is_default_search(&call.settings, args, &set.scenario);
    let is_tour = rules::is_tour(args);
    let announcer = Announcer::new(call, is_default && (!is_tour || args.budget.is_some()));
    let also_asked = rules::asked_by_flags(&call.settings, args);
    let mut survey =
        (!set.has_script()).then(|| Survey::new(judge, scenarios::catalogued, args.seed).asking(also_asked));
    let announce = |survey: &Survey<'_>| announcer.announce_loss_of(survey);
    let proof = survey
        .as_mut()
        .filter(|_| is_default)
        .and_then(|survey| survey::before_seeds(survey, &set, &announce));
    let mut plan = plan(call, args, &set, &built);
    if proof.is_some() {
        plan.runs = 0;
    }
    let seeds = Seeds {
        set: &set,
        built: &built,
        plan: &plan,
        judge,
        deadline,
        announcer: &announcer,
        proof: proof.as_ref(),
    };
    let (mut row, runs) = run_seeds(call, args, &seeds, runs, progress)?;
    if let Some(survey) = &mut survey {
        // Without a violation, a scenario that expects one gets its other outcomes after all.
        let is_watched = is_default && set.expected.judge(Verdict::NoneFound) == Exit::Expected;
        let repeats_first = !is_watched && row.tried.first.is_none();
        survey::after_seeds(survey, &row, &plan, &runs[..row.tried.runs as usize], repeats_first);
        if is_default {
            survey.reduce_faults();
        }
        if is_watched {
            survey::add_missed_violation(call, survey, &mut row, args.seed)?;
        }
    }
    row.judge(runs, args.save.is_some());
    let answer = match &survey {
        Some(survey) => survey.answer(
            row.extent(),
            &proof.map_or_else(|| survey.open_properties(), |proof| proof.watched),
        ),
        None => survey::answer_of_plays(&row),
    };
    let adviser = survey.as_ref().filter(|_| is_default && set.of == 1);
    survey::conclude(call, &mut row, answer, adviser, args.seed)?;
    Ok(row)
}

/// Names the first loss on stderr, because a long search goes on after it.
struct Announcer(Option<Once>);

impl Announcer {
    fn new(call: &Call<'_>, is_long: bool) -> Self {
        Self((is_long && call.settings.verbosity != Verbosity::Quiet).then(Once::new))
    }

    fn announce_loss_of(&self, survey: &Survey<'_>) {
        if let Some(loss) = survey.loss() {
            self.announce(|| loss.clone());
        }
    }

    fn announce(&self, loss: impl FnOnce() -> Outcome) {
        if let Some(once) = &self.0 {
            once.call_once(|| to_stderr(format_args!("found so far: {}\n", loss().possibility())));
        }
    }
}

/// The seeds of one set of rules.
struct Seeds<'s> {
    set: &'s RuleSet,
    built: &'s ClusterSetup,
    plan: &'s Plan<'s>,
    judge: Judge<'s>,
    deadline: Option<Instant>,
    announcer: &'s Announcer,
    proof: Option<&'s Proof>,
}

/// Runs the seeds, and saves their violations.
fn run_seeds(
    call: &mut Call<'_>,
    args: &Explore,
    seeds: &Seeds<'_>,
    runs: &mut Runs<'_>,
    progress: &mut Progress,
) -> Result<(Row, Vec<Run>), CallError> {
    let Seeds {
        set,
        built,
        plan,
        judge,
        deadline,
        announcer,
        proof,
    } = *seeds;
    let script = set
        .has_script()
        .then(|| Script::new(&set.scenario, plan.sampler, args.seed));
    let script = script.transpose().map_err(|problem| script_error(args, *problem))?;
    let is_stopped = || interrupt::is_requested() || deadline.is_some_and(|deadline| Instant::now() >= deadline);
    // A call that accepts any outcome does not wait for one violation. If it has a time limit, a known defect must not end it.
    let is_hunt = args.budget.is_some() && set.expected.is_any();
    let is_expected = |property: &str| !is_hunt && set.expected.judge(Verdict::Violated(property)) == Exit::Expected;
    let is_explored = uses_explorer(&call.settings, args, &set.scenario);
    let announce = |judged: &Judged| {
        if judged.known.is_some() && Harm::of(judged.case.property()) == Harm::Lost {
            announcer.announce(|| Outcome::of(judged, scenarios::catalogued));
        }
    };
    // A signature describes a shrunk trace without a clock.
    let triage = (script.is_none() && !args.no_shrink).then(|| Triage {
        judge,
        plan,
        strategy: if is_explored {
            Strategy::Explorer
        } else {
            Strategy::Sampler
        },
        announce: &announce,
        is_expected: &is_expected,
        is_stopped: &is_stopped,
        log: TriageLog::default(),
    });
    let start;
    let source: &dyn Source = match (&script, &triage) {
        (Some(script), _) => script,
        (None, Some(triage)) => triage,
        (None, None) if is_explored => &Explorer::new(plan, &is_stopped),
        (None, None) => {
            start = settled(&built.config).into_values();
            &FromState(plan, &start)
        }
    };
    let (part, searched) = sample_or_search(call, args, seeds, (source, triage.as_ref()), runs, progress)?;
    let tried = Tried::of(plan, &part);
    let last_place = part.runs[..tried.runs as usize].last().map_or(0, |run| run.at);
    let groups = triage.map(|triage| triage.groups(last_place)).unwrap_or_default();
    let mut row = Row::new(set.clone(), built, tried, is_explored, proof);
    (row.groups, row.lost) = groups::save(call, set, args.seed, groups)?;
    row.searched = searched;
    save_findings(call, args, &mut row, judge, script.as_ref(), &part.runs)?;
    Ok((row, part.runs))
}

/// Saves the first violation unless it is in a group, and the notable plays of a script.
fn save_findings(
    call: &mut Call<'_>,
    args: &Explore,
    row: &mut Row,
    judge: Judge<'_>,
    script: Option<&Script<'_>>,
    runs: &[Run],
) -> Result<(), CallError> {
    let set = &row.set;
    let file = |word: &dyn Display| format!("{}-{word}", set.file);
    let of_search = row.searched.as_ref().and_then(|all| all.found.as_ref());
    let has_unknown_group = row.groups.iter().any(|group| group.first.known.is_none());
    let first = match (&row.tried.first, script, of_search) {
        _ if has_unknown_group => None,
        (Some((seed, _)), Some(script), _) => Some(findings::play(call, args, script, &file(seed), *seed)?),
        (Some((seed, found)), None, _) => Some(findings::run(call, args, judge, (&file(seed), Some(*seed)), found)?),
        (None, _, Some((world, found))) => Some(findings::run(
            call,
            args,
            Judge {
                original: world,
                ..judge
            },
            (&file(&"check"), None),
            found,
        )?),
        (None, _, None) => None,
    };
    row.lost = first.or(row.lost.take());
    if let Some(script) = script {
        row.notable = findings::save_notable(call, script, &set.file, args.seed, &runs[..row.tried.runs as usize]);
    }
    Ok(())
}

/// Refuses a script that cannot have its faults. It is an error of the call if they come from `--faults`.
fn script_error(args: &Explore, problem: Diagnostic) -> CallError {
    let is_about_faults = problem
        .path
        .as_ref()
        .is_some_and(|path| path.to_string().starts_with("faults."));
    match is_about_faults && !args.faults.is_empty() {
        true => CallError::usage(problem.message.to_string()).help("remove it from --faults"),
        false => input::with_position(problem, args.scenario.as_deref().unwrap_or(TOUR)),
    }
}

/// Returns the runs. If they miss a catalogued bug, also searches its small world.
fn sample_or_search(
    call: &mut Call<'_>,
    args: &Explore,
    &Seeds {
        set, plan, deadline, ..
    }: &Seeds<'_>,
    (source, triage): (&dyn Source, Option<&Triage<'_>>),
    runs: &mut Runs<'_>,
    progress: &mut Progress,
) -> Result<(Part, Option<small_world::SmallWorldSearch>), CallError> {
    let end = deadline.map(|deadline| progress.elapsed() + deadline.saturating_duration_since(Instant::now()));
    let bug = small_world::bug_to_search(args, set).filter(|_| plan.runs > 0 && !set.has_script());
    let mut part = match runs {
        Runs::Sampled if end.is_some() && bug.is_some() => {
            // The usual number of seeds comes first, then the search, and the other seeds take the time that is left.
            let runs = seeds(&call.settings, args, set);
            sample(set, (&Plan { runs, ..*plan }, source), end, progress)
        }
        Runs::Sampled => sample(set, (plan, source), end, progress),
        Runs::Saved(saved) => match triage {
            Some(triage) => triage.joined(saved.runs_of(set)?),
            None => Part::joined_from(plan, source, saved.runs_of(set)?),
        },
    };
    let Some(bug) = bug.filter(|_| part.first.is_none()) else {
        return Ok((part, None));
    };
    let searched = small_world::search_small_world(call, (&bug, set), end, progress)?;
    if end.is_some() && searched.as_ref().is_none_or(|searched| searched.found.is_none()) {
        let again = sample(set, (plan, source), end, progress);
        // The search may have left too little time even for the first seeds.
        let events = |own: &Part| own.runs.iter().map(|run| run.events).sum::<u64>();
        if again.first.is_some() || events(&again) >= events(&part) {
            part = again;
        }
    }
    Ok((part, searched))
}

fn plan<'b>(call: &Call<'_>, args: &Explore, set: &RuleSet, built: &'b ClusterSetup) -> Plan<'b> {
    let steps_max = set.scenario.bounds.steps.unwrap_or(STEPS_MAX);
    Plan {
        sampler: sampler(call),
        first_seed: args.seed,
        runs: match args.budget {
            _ if built.checks_nothing() => 0,
            Some(_) => u64::MAX,
            None => seeds(&call.settings, args, set),
        },
        steps_max: usize::try_from(steps_max).unwrap_or(usize::MAX),
        jobs: call.settings.jobs(),
        on_violation: if args.keep_going {
            OnViolation::KeepGoing
        } else {
            OnViolation::Stop
        },
        shard: args.shard.unwrap_or((0, 1)),
        ..built.plan()
    }
}

fn sample(
    set: &RuleSet,
    (plan, source): (&Plan<'_>, &dyn Source),
    end: Option<Duration>,
    progress: &mut Progress,
) -> Part {
    explore_source(plan, source, &mut |seeds, events| {
        progress.tick(|seconds| {
            let speed = grouped(events / seconds);
            format!(
                "{}: {} seeds, {} events, {speed} events/s",
                set.label,
                grouped(seeds),
                grouped(events)
            )
        });
        if end.is_some_and(|end| progress.elapsed() >= end) {
            return std::ops::ControlFlow::Break(());
        }
        interrupt::flow()
    })
}
