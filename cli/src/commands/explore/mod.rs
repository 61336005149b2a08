//! `sim explore`: runs many seeds, then shrinks and saves the trace of the lowest seed with a violation. If the runs miss a
//! catalogued bug, searches its small world.

mod parts;
mod plane;
mod report;
mod rules;
mod script;
mod session;
mod small;

use std::time::Duration;

use checker::causality::{Causality, loss_of};
use checker::explore::{Found, OnViolation, Part, Plan, SAMPLERS, SamplerKind, Tried, explore_part};
use checker::narrate::Tale;
use checker::shrink::{Minimal, Shrinker};
use models::config::Pace;
use models::settle::settled;
use scenarios::build::{Built, build, names};
use scenarios::expect::Verdict;
use scenarios::scenario::schema::Scenario;

use super::Call;
use crate::args::Explore;
use crate::exit::{CallError, Ended, Exit};
use crate::expected::worst;
use crate::output::grouped;
use crate::parts::Parts;
use crate::progress::Progress;
use crate::{crash, input, interrupt, traces};

use report::{Lost, Row};
use rules::RuleSet;

pub use rules::{TOUR, expected_on_tour, suits_a_search};

/// Maximum steps of a run, unless the scenario sets another limit.
const STEPS_MAX: u64 = 1_000;

/// Number of runs before a small world is searched, if the call limits the time and not the runs.
const RUNS_BEFORE_SEARCH: u64 = 1_000;

/// Explores one scenario, or the tour.
pub fn run(call: &mut Call<'_>, args: &Explore) -> Ended {
    if let Some(name) = &args.control_plane {
        return plane::run(call, args, name);
    }
    if let Some(given) = args
        .scenario
        .as_deref()
        .filter(|given| crate::traces::is_session(given))
    {
        return session::run(call, args, given);
    }
    let sets = prepare(call, args)?;
    if let [set] = &sets[..]
        && !set.scenario.script.is_empty()
    {
        return script::run(call, args, set);
    }
    let (exit, rows) = answer(call, args, sets, &mut Runs::Sampled)?;
    if let Some(file) = &args.save {
        parts::save(file, args, &rows, exit == Exit::Interrupted)?;
    }
    Ok(exit)
}

/// Prints the answer for the runs of all parts.
pub fn merge(call: &mut Call<'_>, args: &Explore, parts: Parts) -> Ended {
    let mut saved = parts::Saved::of(parts)?;
    let sets = prepare(call, args)?;
    for set in &sets {
        suits_a_search(&set.scenario, args.scenario.as_deref().unwrap_or(TOUR))?;
    }
    answer(call, args, sets, &mut Runs::Saved(&mut saved)).map(|(exit, _)| exit)
}

/// The source of the runs.
enum Runs<'p> {
    /// They run now.
    Sampled,
    /// They are in files.
    Saved(&'p mut parts::Saved),
}

/// Applies the flags, and returns the sets of rules to explore.
fn prepare(call: &mut Call<'_>, args: &Explore) -> Result<Vec<RuleSet>, CallError> {
    apply_flags(call, args)?;
    rules::of(call, args)
}

fn apply_flags(call: &mut Call<'_>, args: &Explore) -> Result<(), CallError> {
    call.settings.flag("jobs", args.jobs.map(|jobs| jobs.to_string()));
    call.settings.flag("runs", args.runs.map(|runs| runs.to_string()));
    call.settings.flag("out", args.out.clone());
    if let Some(sampler) = &args.sampler {
        input::known("sampler", "samplers", sampler, names().samplers)?;
        call.settings.flag("sampler", Some(sampler.clone()));
    }
    traces::check_folder(&call.settings)
}

/// Explores all sets of rules, and prints the answer.
fn answer(
    call: &mut Call<'_>,
    args: &Explore,
    sets: Vec<RuleSet>,
    runs: &mut Runs<'_>,
) -> Result<(Exit, Vec<Row>), CallError> {
    let mut progress = Progress::new(call.settings.talk);
    let mut rows = Vec::new();
    for set in sets {
        if interrupt::asked() {
            break;
        }
        rows.push(row(call, args, set, runs, &mut progress)?);
    }
    let elapsed = progress.elapsed();
    drop(progress);
    let exit = match interrupt::asked() {
        true => Exit::Interrupted,
        false => worst(rows.iter().map(|row| row.exit)),
    };
    let kept = || rows.iter().filter_map(|row| Some(&row.lost.as_ref()?.trace));
    let missing = kept().find(|trace| trace.is_err());
    let exit = traces::exit_with(missing, exit);
    report::print(call, args, &rows, exit, elapsed);
    if let Some(Err(refusal)) = missing {
        call.out.problems(&refusal.0);
    }
    Ok((exit, rows))
}

/// Runs the seeds of one set of rules.
fn row(
    call: &mut Call<'_>,
    args: &Explore,
    set: RuleSet,
    runs: &mut Runs<'_>,
    progress: &mut Progress,
) -> Result<Row, CallError> {
    let given = args.scenario.as_deref().unwrap_or(TOUR);
    let built = build(&set.scenario, Some(Pace::Free)).map_err(|problem| input::placed(*problem, given))?;
    crash::working_on(format!("{}, rules {}", set.scenario.name, set.label));
    call.out
        .note(format_args!("exploring {} under {}", set.scenario.name, set.label));
    let plan = plan(call, args, &set, &built);
    let end = args.budget.map(|budget| progress.elapsed() + share(budget, &set));
    let bug = small::due(args, &set).filter(|_| !built.checks_nothing());
    let mut part = match runs {
        Runs::Sampled if end.is_some() && bug.is_some() => {
            let runs = RUNS_BEFORE_SEARCH;
            sampled(&set, &Plan { runs, ..plan }, end, progress)
        }
        Runs::Sampled => sampled(&set, &plan, end, progress),
        Runs::Saved(saved) => Part::joined(&plan, saved.runs_of(&set)?),
    };
    let mut searched = None;
    if let Some(bug) = bug.filter(|_| Tried::of(&plan, &part).first.is_none()) {
        searched = small::searched(call, (&bug, &set), end, progress)?;
        let is_found = searched.as_ref().is_some_and(|searched| searched.found.is_some());
        if end.is_some() && !is_found {
            part = sampled(&set, &plan, end, progress);
        }
    }
    let tried = Tried::of(&plan, &part);
    let in_search = || searched.as_ref()?.found.as_ref();
    let lost = match (&tried.first, in_search()) {
        (Some((seed, found)), _) => {
            let file = format!("{}-{seed}", set.file);
            Some(keep(call, args, (&set.scenario, &built), &file, Some(*seed), found)?)
        }
        (None, Some((world, built, found))) => {
            let file = format!("{}-check", set.file);
            Some(keep(call, args, (world, built), &file, None, found)?)
        }
        (None, None) => None,
    };
    let verdict = match &lost {
        None if built.checks_nothing() => Verdict::Inconclusive,
        Some(lost) => Verdict::Violated(lost.property),
        None => Verdict::NoneFound,
    };
    let exit = set.expected.judge(verdict);
    Ok(Row {
        set,
        tried,
        searched,
        runs: if args.save.is_some() { part.runs } else { Vec::new() },
        lost,
        checks_nothing: built.checks_nothing(),
        not_applicable: built.not_applicable,
        exit,
    })
}

fn plan<'b>(call: &Call<'_>, args: &Explore, set: &RuleSet, built: &'b Built) -> Plan<'b> {
    let steps_max = set.scenario.bounds.steps.unwrap_or(STEPS_MAX);
    Plan {
        sampler: sampler(call),
        first_seed: args.seed,
        runs: match args.budget {
            _ if built.checks_nothing() => 0,
            Some(_) => u64::MAX,
            None => call.settings.number("runs"),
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

fn sampler(call: &Call<'_>) -> SamplerKind {
    let named = SAMPLERS.iter().find(|(name, ..)| *name == call.settings.sampler());
    named.map_or(SamplerKind::Swarm, |(_, kind, _)| *kind)
}

fn sampled(set: &RuleSet, plan: &Plan<'_>, end: Option<Duration>, progress: &mut Progress) -> Part {
    explore_part(plan, settled(plan.config).values(), &mut |seeds, events| {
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

/// Returns the share of the time limit for one set of rules.
fn share(budget: Duration, set: &RuleSet) -> Duration {
    budget / set.of
}

/// Shrinks a violation, saves its trace, and describes what was lost. A violation without a seed was found by a search.
fn keep(
    call: &mut Call<'_>,
    args: &Explore,
    (scenario, built): (&Scenario, &Built),
    file: &str,
    seed: Option<u64>,
    found: &Found,
) -> Result<Lost, CallError> {
    let initial = settled(&built.config).into_values();
    let (small, minimal) = if args.no_shrink {
        (found.clone(), None)
    } else {
        let world = settled(&built.config);
        let watch = built.watch(&world);
        let tries = call.settings.number("max-tries");
        let shrunk = Shrinker::new(&built.config, initial.clone(), &watch, tries).shrink(found);
        (shrunk.found, Some(shrunk.minimal))
    };
    if minimal == Some(Minimal::Unknown) {
        call.out
            .hint("the trace may be made smaller still: sim shrink with more --max-tries");
    }
    let trace = traces::record(scenario, seed.unwrap_or(0), &small)?;
    let folder = call.settings.out().to_owned();
    let path = traces::keep(&trace, &folder, file, call.out);
    let tale = Tale::of(&built.config, &initial, &small.decisions);
    let tale = tale.map_err(|stuck| CallError::from(internal(&stuck.to_string())))?;
    Ok(Lost {
        seed,
        property: small.violation.property,
        steps_before: found.decisions.len(),
        steps: small.decisions.len(),
        shrunk: minimal.is_some(),
        what: what(&tale, &small),
        trace: path,
    })
}

fn internal(why: &str) -> scenarios::input::diagnostic::Diagnostic {
    use scenarios::input::diagnostic::{Diagnostic, Kind};
    Diagnostic::error(
        Kind::Internal,
        format!("a trace does not replay right after it was found: {why}"),
    )
}

/// Describes a lost record as `m1 at offset 0, acknowledged at step 6`. Returns the reason of any other violation.
fn what(tale: &Tale<'_>, found: &Found) -> String {
    let failure = &found.violation.failure;
    let story = loss_of(tale, &Causality::of(tale), &failure.about);
    match story.filter(|_| is_loss(found.violation.property)) {
        Some(story) => match story.acked {
            Some((step, ..)) => format!(
                "{} at offset {}, acknowledged at step {step}",
                story.record, story.offset
            ),
            None => format!("{} at offset {}", story.record, story.offset),
        },
        None => failure.reason.clone(),
    }
}

/// Returns true if a violation of this property is a lost record.
pub fn is_loss(property: &str) -> bool {
    property == "no-committed-loss"
}
