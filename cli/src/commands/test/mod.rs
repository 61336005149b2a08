//! `sim test`: runs a program under aimed faults, and prints the verdict.

mod flags;
mod report;
mod servers;

use std::path::{Path, PathBuf};

use scenarios::diagnosis::answer::Exit;
use sim_formats::scenario::config_value::ConfigValue;
use wire::trial::{Trial, create_topic, listeners};
use wire::{Cluster, Options};

use super::Call;
use crate::args::Test;
use crate::exit::{CallError, CommandResult};
use crate::process::interrupt;
use crate::report::Report;
use crate::{saving, shell};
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
        let folder = Path::new(path).parent().unwrap_or(Path::new(""));
        std::fs::create_dir_all(folder).map_err(|why| saving::unwritten(path, &why))?;
        saving::check_file(path)?;
    }
    if let Some(kafka) = &args.kafka {
        let result = servers::run(call, args, kafka, &scenario, &trial);
        if interrupt::is_requested() {
            return Ok(Exit::Interrupted);
        }
        return result.and_then(|report| answer(call, args, &report, &report.junit));
    }
    trial.folder = new_folder(call.settings.out())?;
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
    let outcome = wire::trial::run(&cluster, &trial, &interrupt::is_requested, |fault| {
        call.out.hint(format_args!("playing {}", fault.name()))
    });
    cluster.stop();
    let report = TestReport {
        outcome: outcome.map_err(|why| CallError::io(why.0))?,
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
        call.out.files.named(saving::replace(path, junit));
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

/// Creates the first free folder of `test-1`, `test-2` and so on, because a run cannot be made again.
fn new_folder(out: &str) -> Result<PathBuf, CallError> {
    saving::make_folder(out)?;
    let mut folders = (1..).map(|number: u32| Path::new(out).join(format!("test-{number}")));
    let created = folders.find_map(|folder| match std::fs::create_dir(&folder) {
        Err(why) if why.kind() == std::io::ErrorKind::AlreadyExists => None,
        result => Some(result.map(|()| folder)),
    });
    created
        .expect("a folder has fewer entries than there are numbers")
        .map_err(|why| saving::unwritten(&format!("into the folder {out}"), &why))
}
