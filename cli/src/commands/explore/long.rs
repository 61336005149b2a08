//! `sim explore --for`: turns its flags into long runs, and saves their failure and their parts.

use std::sync::Arc;
use std::time::Instant;

use models::config::TimeModel;
use scenarios::ask::long::{Adjust, LongFindings, LongRuns, RunSummary};
use scenarios::diagnosis::answer::Exit;
use sim_formats::build::Refusal;
use sim_formats::scenario::schema::Scenario;
use sim_text::input::time_span::TimeSpan;

use super::limits::apply_flags;
use super::long_report::LongReport;
use super::row::save_script;
use super::rules::changes;
use crate::args::Explore;
use crate::call::Call;
use crate::exit::{CallError, CommandResult};
use crate::input::{self, TOUR};
use crate::parts::{Parts, save_part};
use crate::search_host::SearchHost;
use crate::settings::Source;
use crate::{expected, overrides, racks, steps, traces};

pub(super) fn run(call: &mut Call<'_>, args: &Explore, lasts: TimeSpan) -> CommandResult {
    let question = question(call, args, lasts)?;
    let findings = search(call, args, |host| question.run(host))?;
    if let Some(file) = &args.save {
        let line = |run| serde_json::to_string(run).expect("a summary has only numbers and texts") + "\n";
        let lines: String = findings.0.runs.iter().map(line).collect();
        save_part(
            call,
            file,
            args.shard,
            findings.0.exit == Exit::Interrupted,
            scenarios_of(&question),
            &lines,
        );
    }
    Ok(answer(call, args, findings))
}

pub(super) fn merge(call: &mut Call<'_>, args: &Explore, lasts: TimeSpan, parts: &Parts) -> CommandResult {
    let question = question(call, args, lasts)?;
    if parts.common != scenarios_of(&question) {
        let refusal = CallError::usage("the parts have another scenario");
        return Err(refusal.help("run `sim merge` with the files and variables of `sim explore`"));
    }
    let runs: Vec<RunSummary> = parts.rows(|line| serde_json::from_str(line).ok())?;
    let findings = search(call, args, |host| question.merge(runs, host))?;
    Ok(answer(call, args, findings))
}

fn scenarios_of(question: &LongRuns) -> serde_json::Value {
    serde_json::to_value(&question.scenarios).expect("a scenario can be written as JSON")
}

/// Returns the findings, and the time at which the search began.
fn search(
    call: &mut Call<'_>,
    args: &Explore,
    run: impl FnOnce(&SearchHost<'_>) -> Result<LongFindings, Refusal>,
) -> Result<(LongFindings, Instant), CallError> {
    let (start, name) = (Instant::now(), args.scenario.as_deref());
    let host = SearchHost::new(call, args.budget, name.unwrap_or("drawn clusters"), "");
    let findings = run(&host).map_err(|problem| match name {
        Some(given) if problem.path.is_some() => input::with_position(*problem, given),
        Some(_) | None => problem.into(),
    })?;
    Ok((findings, start))
}

/// Saves the failure or a single clean run, and prints the answer.
fn answer(call: &mut Call<'_>, args: &Explore, (mut findings, start): (LongFindings, Instant)) -> Exit {
    let mut script = None;
    if let Some(finding) = findings.told.map(|position| &findings.findings[position]) {
        let reproduction = &finding.reproduction;
        let name = format!("{}-{}", reproduction.scenario.name, finding.seed);
        if reproduction.is_small() {
            script = Some(save_script(call, &reproduction.scenario, reproduction.seed, &name));
        }
        let trace = finding.trace().map_err(|problem| call.out.files.fail(problem.into()));
        let path = trace.ok().and_then(|trace| traces::keep(call, &trace, &name));
        findings
            .answer
            .outcomes
            .iter_mut()
            .for_each(|outcome| outcome.trace.clone_from(&path));
    }

    let clean_trace = findings.clean_trace.as_ref().and_then(|trace| {
        let name = format!("{}-{}", trace.scenario.name, trace.header.seed);
        traces::keep(call, trace, &name)
    });

    call.out.gaps.extend(findings.answer.not_modelled.iter().cloned());
    let report = LongReport {
        args,
        settings: &call.settings,
        findings: &findings,
        script,
        clean_trace,
        elapsed: start.elapsed(),
    };
    crate::report::print(call.out, &report, Some(findings.exit));
    findings.exit
}

fn question(call: &mut Call<'_>, args: &Explore, lasts: TimeSpan) -> Result<LongRuns, CallError> {
    apply_flags(call, args)?;
    let mut scenarios = Vec::new();
    for release in call.settings.releases.clone() {
        call.settings.flag("preset", Some(&release));
        scenarios.push(scenario(call, args)?);
        call.settings.flag("preset", Some(""));
    }
    if scenarios.is_empty() {
        scenarios.push(scenario(call, args)?);
    }

    let mut question = LongRuns::new(scenarios[0].clone(), lasts);
    question.expected = expected::of_flags(&scenarios[0], args.fail_on, args.expect);
    question.scenarios = scenarios;
    question.draws = args.scenario.is_none().then(|| adjustment(call, args));
    (question.rate, question.every) = (args.rate, args.every);
    question.at_once = args
        .at_once
        .iter()
        .map(|word| overrides::at_once(word))
        .collect::<Result<_, _>>()?;
    (question.first_seed, question.jobs) = (args.seed, call.settings.jobs());
    question.shard = args.shard.unwrap_or((0, 1));
    question.seeds = match (args.budget, call.settings.source("runs")) {
        (Some(_), _) => u64::MAX,
        (None, Source::Default) => question.shard.1,
        (None, _) => call.settings.number("runs"),
    };
    (question.keeps_going, question.shrinks) = (args.keep_going, !args.no_shrink);
    Ok(question)
}

/// Reads the scenario. Without one, the tour shows whether the flags are valid, and has their release.
fn scenario(call: &mut Call<'_>, args: &Explore) -> Result<Scenario, CallError> {
    let given = args.scenario.as_deref().unwrap_or(TOUR);
    let change = |scenario: &mut Scenario| {
        if args.scenario.is_none() {
            (scenario.faults, scenario.properties, scenario.witnesses) = Default::default();
        }
        changes(args)(scenario)
    };
    let scenario = steps::scenario_to_search(given, &call.settings, change, call.out)?;
    call.out.gaps.extend(sim_cluster::switch_gaps(&scenario));
    if args.scenario.is_some() {
        overrides::applicable(&scenario, &args.property, TimeModel::Clock)?;
    }
    Ok(scenario)
}

/// Returns the changes of the command line, for the cluster of each seed.
fn adjustment(call: &Call<'_>, args: &Explore) -> Adjust {
    let (set, rack_words) = (call.settings.overrides.clone(), call.settings.racks.clone());
    let (faults, properties) = (args.faults.clone(), args.property.clone());
    Arc::new(move |scenario| {
        let changed = overrides::set_all(scenario, &set)
            .and_then(|()| overrides::faults(scenario, &faults))
            .and_then(|()| overrides::properties(scenario, &properties))
            .and_then(|()| racks::apply(scenario, &rack_words));
        changed.is_ok()
    })
}
