//! `sim mutants`: checks that each bug of the catalogue is found, and that its scenario is clean with the safeguard on.

mod default_search;
mod report;
mod row;
mod rule_tables;
mod samplers;

use checker::explore::SAMPLERS;
use scenarios::bugs::card::Layer;
use scenarios::bugs::guard_trials::{self, GuardTest, GuardTrial};
use scenarios::bugs::quorum_trials::{QuorumTrial, uncovered_rules};
use scenarios::bugs::trial::{Reduction, TrialError, TrialLimits, trial};
use scenarios::bugs::{Bug, Catalogue};
use scenarios::diagnosis::answer::{Exit, Verdict};
use sim_core::words::grouped;

use super::Call;
use crate::args::{Mutants, Reduce};
use crate::exit::{CallError, CommandResult, known};
use crate::parts::{Parts, save_part, share};
use crate::process::progress::Progress;
use crate::process::{crash, interrupt};
use crate::trials::{self, catalogue, select_bugs};
use report::Trials;
use row::Row;
use samplers::KnownSampler;

/// Tries the named bugs.
pub fn run(call: &mut Call<'_>, args: &Mutants) -> CommandResult {
    call.settings.flag("jobs", args.jobs);
    if let Some(sampler) = &args.sampler {
        known("sampler", "samplers", sampler, sim_formats::build::names().samplers)?;
    }
    let catalogue = catalogue(args.folder.as_deref())?;
    let bugs = share(select_bugs(&catalogue, &args.names, args.layer.as_deref())?, args.shard);
    let limits = limits_of_call(call, args);
    if !args.samplers.is_empty() {
        return samplers::run(call, &bugs, &select_samplers(&args.samplers)?, &limits);
    }
    let rows = run_trials(call, &bugs, &limits)?;
    let is_whole = rows.len() == bugs.len();
    let Some(file) = &args.save else {
        return answer(call, args, &catalogue, &rows, is_whole);
    };
    let lines: String = rows.iter().map(Row::saved).collect();
    save_part(call, file, args.shard, !is_whole, serde_json::Value::Null, &lines);
    let exit = Exit::Expected.unless_interrupted(!is_whole);
    call.answer(&trials(call, args, &rows), exit)
}

/// Prints the answer for the rows of all parts.
pub fn merge(call: &mut Call<'_>, args: &Mutants, parts: &Parts) -> CommandResult {
    let catalogue = catalogue(args.folder.as_deref())?;
    let wanted = select_bugs(&catalogue, &args.names, args.layer.as_deref())?;
    let mut rows = parts.rows(|line| Row::restored(line, &catalogue))?;
    rows.sort_by_key(|row| wanted.iter().position(|bug| bug.name == row.bug.name));
    answer(call, args, &catalogue, &rows, true)
}

/// Returns the limits that the call sets.
fn limits_of_call(call: &Call<'_>, args: &Mutants) -> TrialLimits {
    let named = SAMPLERS
        .iter()
        .find(|(name, ..)| args.sampler.as_deref() == Some(*name));
    let usual = trials::limits(&call.settings);
    TrialLimits {
        seeds: args.seeds,
        events: args.events,
        steps: usize::try_from(args.steps).unwrap_or(usize::MAX),
        sampler: named.map_or(usual.sampler, |(_, kind, _)| *kind),
        check_states: args.check_max_states,
        control_events: args.control_events,
        check_reduction: if call.settings.reduces(Reduce::Auto) {
            Reduction::Symbolic
        } else {
            usual.check_reduction
        },
        ..usual
    }
}

/// Tries these bugs. Stops early on Ctrl-C.
fn run_trials<'c>(call: &Call<'_>, bugs: &[&'c Bug], limits: &TrialLimits) -> Result<Vec<Row<'c>>, CallError> {
    let mut progress = Progress::new(call.settings.verbosity);
    let mut rows = Vec::new();
    for (at, bug) in bugs.iter().enumerate() {
        crash::working_on(format!("the bug {}", bug.name));
        let mut told = |what: &'static str, so_far: u64| {
            progress.tick(|_| {
                format!(
                    "{} of {}: {}, {what}: {}",
                    at + 1,
                    bugs.len(),
                    bug.name,
                    grouped(so_far)
                )
            });
            interrupt::flow()
        };
        match trial(bug, limits, &mut told) {
            Ok(tried) => rows.push(Row { bug, tried }),
            Err(TrialError::Interrupted) => break,
            Err(TrialError::Refused(problem)) => return Err(problem.into()),
            Err(TrialError::Trouble(trouble)) => return Err(CallError::io(trouble.to_string())),
        }
        if interrupt::is_requested() {
            break;
        }
    }
    Ok(rows)
}

/// Tries the rules without a bug in the catalogue, and prints the whole answer.
fn answer(
    call: &mut Call<'_>,
    args: &Mutants,
    catalogue: &Catalogue,
    rows: &[Row<'_>],
    is_whole: bool,
) -> CommandResult {
    let quorum = run_quorum_trials(call, catalogue, args)?;
    let guards = run_guard_trials(args);
    let surprise = rows.iter().any(|row| row.is_survivor() || !row.tried.is_clean());
    let surprise = surprise || rows.iter().any(|row| row.tried.is_missed_by_first());
    let surprise = surprise || quorum.iter().any(|trial| !trial.is_as_expected());
    let surprise = surprise || guards.iter().any(|trial| !trial.is_as_expected());
    let verdict = if surprise {
        Verdict::NotAsExpected
    } else {
        Verdict::AsExpected
    };
    let exit = verdict.exit().unless_interrupted(!is_whole);
    call.answer(
        &Trials {
            quorum,
            guards,
            ..trials(call, args, rows)
        },
        exit,
    )
}

/// Tests the rules of the metadata quorum that no bug covers, unless the call selects bugs by name, folder or another layer.
/// Stops early on Ctrl-C.
fn run_quorum_trials(call: &Call<'_>, catalogue: &Catalogue, args: &Mutants) -> Result<Vec<QuorumTrial>, CallError> {
    let is_quorum = |layer: &str| layer.eq_ignore_ascii_case(Layer::Quorum.name());
    if !args.names.is_empty() || args.folder.is_some() || !args.layer.as_deref().is_none_or(is_quorum) {
        return Ok(Vec::new());
    }
    let mut trials = Vec::new();
    for test in uncovered_rules(catalogue) {
        if interrupt::is_requested() {
            break;
        }
        crash::working_on(format!("the rule {} of the metadata quorum", test.switch));
        let trial = QuorumTrial::run(test, call.settings.jobs(), args.check_max_states);
        trials.push(trial.map_err(|trouble| CallError::io(trouble.to_string()))?);
    }
    Ok(trials)
}

/// Tests the safeguards of the small models, unless the call selects bugs by name, folder or layer.
fn run_guard_trials(args: &Mutants) -> Vec<GuardTrial> {
    if !args.names.is_empty() || args.folder.is_some() || args.layer.is_some() {
        return Vec::new();
    }
    guard_trials::ALL.iter().map(GuardTest::run).collect()
}

/// Returns the report of these bugs, without further rules.
fn trials<'r>(call: &Call<'_>, args: &'r Mutants, rows: &'r [Row<'r>]) -> Trials<'r> {
    Trials {
        folder: args.folder.as_deref(),
        rows,
        quorum: Vec::new(),
        guards: Vec::new(),
        limits: limits_of_call(call, args),
        timing: call.settings.timing,
    }
}

/// Returns the samplers to compare; `all` selects every sampler.
fn select_samplers(words: &[String]) -> Result<Vec<KnownSampler>, CallError> {
    if words.iter().any(|word| word == "all") {
        return Ok(SAMPLERS.to_vec());
    }
    for word in words {
        known("sampler", "samplers", word, sim_formats::build::names().samplers)?;
    }
    let named = |sampler: &&KnownSampler| words.iter().any(|word| word == sampler.0);
    Ok(SAMPLERS.iter().filter(named).copied().collect())
}
