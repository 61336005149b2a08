//! `sim test`: runs a program under aimed faults, and prints the verdict.

mod flags;
mod report;
mod servers;

use std::path::Path;

use models::config::TimeModel;
use scenarios::diagnosis::answer::Exit;
use scenarios::diagnosis::unmodelled;
use sim_formats::scenario::config_value::ConfigValue;
use sim_text::whole_file::{self, Created, WriteError};
use sim_tools::coverage::why_inconclusive;
use wire::trial::{Trial, create_topic, is_junit, listeners};
use wire::{Cluster, Options};

use super::Call;
use crate::args::Test;
use crate::exit::{CallError, CommandResult};
use crate::process::interrupt;
use crate::report::Report;
use crate::shell;
use report::TestReport;

/// Runs the trial. Ends with 1 after a finding, and with 3 if the evidence does not suffice.
pub fn run(call: &mut Call<'_>, args: &Test) -> CommandResult {
    let mut scenario = shell::scenario(call, args.scenario.as_deref(), None)?;
    if args.scenario.is_none() {
        scenario
            .settings
            .entry("min.insync.replicas".to_owned())
            .or_insert(ConfigValue::Int(2));
    }
    call.out.gaps.extend(sim_cluster::switch_gaps(&scenario));
    let mut trial = flags::trial(args)?;
    // A path that cannot be written must not cost a whole run.
    if let Some(path) = &args.junit {
        match whole_file::check(Path::new(path), is_junit) {
            Err(WriteError::NoFolder(file)) => whole_file::check_folder(file.parent().unwrap_or(&file))?,
            checked => checked?,
        }
    }
    if let Some(kafka) = &args.kafka {
        let result = servers::run(call, args, kafka, &scenario, &trial);
        if interrupt::is_requested() {
            return Ok(Exit::Interrupted);
        }
        return result.and_then(|report| answer(call, args, &report, &report.junit));
    }
    let not_modelled = why_inconclusive(&unmodelled::settings(&scenario, TimeModel::Clock));

    // A run cannot be made again, so each one gets a new folder.
    let mut created = Created::default();
    trial.folder = created.numbered_folder(Path::new(call.settings.out()), "test")?;
    let session = trial.folder.join("run.session");
    let options = Options {
        scenario,
        seed: args.seed,
        check: true,
        session: Some(session.clone()),
        listeners: listeners(),
        ..Options::default()
    };
    let cluster = Cluster::start_with(options).map_err(|why| CallError::io(why.0))?;
    set_up(&cluster, args, &trial)?;
    let mut has_begun = false;
    let outcome = wire::trial::run(&cluster, &trial, &interrupt::is_requested, |fault| {
        has_begun = true;
        call.out.hint(format_args!("playing {}", fault.name()))
    });
    cluster.stop();
    if outcome.is_ok() || has_begun {
        created.keep();
    }
    let mut outcome = outcome.map_err(|why| CallError::io(why.0))?;
    outcome.verdict.doubts.extend(not_modelled);
    let report = TestReport {
        outcome,
        folder: trial.folder,
        session,
    };
    if let Some(why) = &report.outcome.session_failure {
        call.out
            .files
            .fail(CallError::io(format!("the session is not saved whole: {why}")));
    }
    answer(call, args, &report, &report.junit())
}

/// Saves the file of `--junit`, and prints the report.
fn answer(call: &mut Call<'_>, args: &Test, report: &impl Report, junit: &str) -> CommandResult {
    if let Some(path) = &args.junit {
        call.out
            .files
            .named(whole_file::write_all(&[(path.into(), junit)], is_junit));
    }
    let verdict = report.verdict().expect("each test has a verdict");
    let exit = verdict.exit().unless_interrupted(interrupt::is_requested());
    call.answer(report, exit)
}

/// Runs the commands of `--setup`, and creates the input topics, because a consumer does not.
fn set_up(cluster: &Cluster, args: &Test, trial: &Trial) -> Result<(), CallError> {
    for commands in &args.setup {
        cluster
            .run(commands)
            .map_err(|why| CallError::usage(format!("--setup has failed: {why}")))?;
    }
    let of_flows = trial.flows.iter().map(|flow| &flow.input);
    let mut topics = of_flows.chain(trial.inputs.iter().map(|input| &input.topic));
    topics.try_for_each(|topic| create_topic(cluster, topic).map_err(|why| CallError::usage(why.0)))
}
