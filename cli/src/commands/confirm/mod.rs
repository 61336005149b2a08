//! `sim confirm`: plays a counterexample on a real cluster, and says in how many runs it shows.

mod report;

use std::time::Duration;

use real::cluster::{Cluster, Runtime};
use real::confirm::plan::Plan;
use real::confirm::{Confirmation, LiveCluster, Timeouts, drive};
use scenarios::diagnosis::answer::Exit;

use self::report::{ConfirmReport, Run};
use super::Call;
use crate::args::Confirm;
use crate::exit::{CallError, CommandResult};
use crate::plans;
use crate::process::interrupt;
use crate::real_cluster::{runtime, save_transcript, wait_limit};

/// Maximum number of further runs in place of disturbed ones.
const SPARE_RUNS: usize = 2;
/// A shorter session would end between two heartbeats.
const SESSION_MIN: Duration = Duration::from_secs(2);

/// Prints the plan, or plays it.
pub fn run(call: &mut Call<'_>, args: &Confirm) -> CommandResult {
    call.settings.flag("out", args.out.clone());
    if args.session < SESSION_MIN || args.wait <= args.session {
        return Err(CallError::usage(
            "--session must be at least 2s, and shorter than --wait",
        ));
    }
    let mut report = ConfirmReport::default();
    match (
        plans::plan(call, &args.counterexample, args.kafka.as_deref())?,
        &args.kafka,
    ) {
        (Err(obstacle), _) => report.obstacle = Some(obstacle),
        (Ok(plan), None) => {
            call.text_only("--plan")?;
            call.out.verbatim(plan);
            return Ok(Exit::Expected);
        }
        (Ok(plan), Some(kafka)) => {
            let played = runtime(call, kafka, wait_limit(args.wait)).and_then(|runtime| {
                report.kafka = Some(runtime.kafka().version().to_owned());
                report.claim = Some(plan.claim.clone());
                play_all(call, args, &runtime, &plan, &mut report)
            });
            if !interrupt::is_requested() {
                played?;
            }
        }
    }
    if interrupt::is_requested() {
        return call.answer(&report, Exit::Interrupted);
    }
    call.answer(&report, report.exit())
}

fn play_all(
    call: &mut Call<'_>,
    args: &Confirm,
    runtime: &Runtime,
    plan: &Plan,
    report: &mut ConfirmReport,
) -> Result<(), CallError> {
    let runs = usize::from(args.runs);
    let timeouts = Timeouts {
        session: args.session,
        patience: wait_limit(args.wait),
    };
    while report.counted() < runs && report.runs.len() < runs + SPARE_RUNS {
        let number = report.runs.len() + 1;
        call.out.hint(format_args!(
            "run {number}: starting a controller and {} brokers",
            plan.brokers.len()
        ));
        let mut live = LiveCluster::start(runtime, plan, timeouts)?;
        let outcome = drive(plan, &mut live, timeouts.patience, &mut |step| {
            call.out
                .hint(format_args!("run {number}: step {}: {}", step.number, step.title));
        })?;
        let cluster = live.finish();
        let transcript = save_transcript(call, &cluster);
        let logs = match (&transcript, &outcome) {
            (None, _) | (_, Confirmation::Seen(_)) => None,
            (Some(transcript), _) => save_logs(call, &cluster, transcript),
        };
        report.runs.push(Run {
            outcome,
            transcript,
            logs,
        });
    }
    Ok(())
}

/// Saves the logs of the servers in a folder beside the transcript, and returns that folder.
fn save_logs(call: &mut Call<'_>, cluster: &Cluster, transcript: &str) -> Option<String> {
    let folder = format!("{}-logs", transcript.trim_end_matches(".txt"));
    for (process, text) in cluster.logs() {
        call.out
            .files
            .keep(&folder, &format!("node-{process}"), ".log", &text)?;
    }
    Some(folder)
}
