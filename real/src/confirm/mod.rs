//! Plays a counterexample on a real cluster.
//!
//! | module | job |
//! |---|---|
//! | [`plan`] | the acts that force a run, and the conditions between them |
//! | `of_trace`, `messages`, `levels`, `disks` | make the plan for a trace |
//! | `of_classes` | makes the plan for a run of Kafka's classes |
//! | this module | the driver, which executes any plan on a [`TestCluster`] |
//! | `live` | a real cluster that runs a plan |
//!
//! # Limits of `sim confirm`
//!
//! - It runs one KRaft controller and up to 12 brokers. It can force kills, clean stops, pauses, power losses, wiped
//!   disks, damaged or missing files, network faults and the partial delivery of metadata.
//! - It cannot repeat a trace with ZooKeeper, several controllers, consumers, transactions or idempotent retries. Nor can
//!   it repeat one in which a dead broker's session outlasts another's restart.
//! - Only a written procedure can have several segments, several log directories, or one that fails or is full.
//! - It refuses a trace with tiered storage, an interrupted thread, a migration or several releases. Of an upgrade, it
//!   repeats only the changes of feature levels. A written procedure can cover some.
//! - Of the steps of Kafka's classes, it cannot force a race at a lock, or a task such as retention.
//! - It imitates a power loss by killing the broker and truncating its logs as in the trace.
//! - A violation counts as seen if a consumer misses the record, or a partition stays stuck for 10 seconds. A wrong
//!   ISR and a write without a response have to stay for 30 seconds. It also counts if the final state equals the model's.
//! - A run on an overloaded machine is repeated up to twice.
//! - Its recording lacks the delays of messages, so expect differences from `sim conform`.

mod disks;
mod levels;
mod live;
mod messages;
mod of_classes;
mod of_trace;
pub mod plan;

use serde::Serialize;

pub use self::live::{LiveCluster, Timeouts};
use self::plan::Plan;
use self::plan::{Act, Step, Subject, Symptom};
use crate::cluster::host::Host;
use crate::{Error, WaitLimit};

macro_rules! findings {
    ($($name:literal $kind:literal,)*) => { [$(($name, include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/findings/", $name, $kind)))),*] };
}

/// Returns the findings of `docs/findings.md`, each with the text of its trace or plan.
pub fn findings() -> impl Iterator<Item = (&'static str, &'static str)> {
    findings![
        "moved-elr" ".trace.ron",
        "min-isr" ".trace.ron",
        "missed-deposition" ".trace.ron",
        "recreated-topic" ".trace.ron",
        "replaced-target" ".trace.ron",
        "moved-directory" ".plan.ron",
        "half-commit" ".plan.ron",
        "skipped-marker" ".plan.ron",
        "empty-subscription" ".plan.ron",
        "early-upgrade" ".plan.ron",
        "downgrade-timer" ".plan.ron",
        "replaced-member" ".plan.ron",
        "aborted-commit" ".plan.ron",
        "late-commit" ".plan.ron",
        "raised-min-isr" ".trace.ron",
        "late-proposal" ".plan.ron",
        "unfinished-removal" ".trace.ron",
        "first-partition" ".plan.ron",
        "forgotten-elr" ".plan.ron",
        "fenced-static-member" ".plan.ron",
        "kafka-14397" ".plan.ron",
        "aborted-offsets" ".plan.ron",
        "missed-epoch-bump" ".plan.ron",
        "forgotten-batch" ".plan.ron",
        "early-marker" ".plan.ron",
        "unfinished-load" ".plan.ron",
        "outdated-coordinator" ".plan.ron",
        "self-fenced-member" ".plan.ron",
        "expired-member-poll" ".plan.ron",
        "withheld-partition" ".plan.ron",
        "unfinished-rebuild" ".plan.ron",
        "truncated-tiers" ".plan.ron",
        "double-counted-size" ".plan.ron",
        "shadowed-segment" ".plan.ron",
        "stale-log-start" ".plan.ron",
        "foreign-segments" ".plan.ron",
        "empty-bootstrap" ".plan.ron",
        "reenabled-tiers" ".plan.ron",
        "late-elr" ".plan.ron",
        "dropped-elr" ".plan.ron",
        "stale-elr" ".plan.ron",
        "repeated-write" ".plan.ron",
        "older-version" ".plan.ron",
        "stale-isr" ".plan.ron",
        "unwritten-leader" ".plan.ron",
        "unwritten-isr" ".plan.ron",
        "forgotten-expansion" ".plan.ron",
        "second-attempt" ".plan.ron",
        "lost-topic" ".plan.ron",
        "stray-log" ".plan.ron",
        "quorum-epoch" ".plan.ron",
        "copy-without-leader" ".plan.ron",
        "full-disk" ".plan.ron",
        "forgotten-proposal" ".plan.ron",
        "unregistered-follower" ".plan.ron",
        "dead-cleaner" ".plan.ron",
        "stale-directory-index" ".plan.ron",
        "unreconciled-downgrade" ".plan.ron",
    ]
    .into_iter()
}

/// Returns the plans of further findings, each with its text. Only whole servers play them by name, because many need
/// exact times, or faults of single connections.
pub fn findings_for_servers() -> impl Iterator<Item = (&'static str, &'static str)> {
    include!(concat!(env!("OUT_DIR"), "/for_servers.rs")).into_iter()
}

/// Returns the plans without the trigger of their finding, each with a name such as `moved-elr-control` and its text.
pub fn controls() -> impl Iterator<Item = (&'static str, &'static str)> {
    include!(concat!(env!("OUT_DIR"), "/controls.rs")).into_iter()
}

/// Returns the plans that show a limit of Kafka after silent damage of a disk, each with its text.
pub fn limits() -> impl Iterator<Item = (&'static str, &'static str)> {
    findings!["lost-first-segment" ".plan.ron", "lost-topic-id" ".plan.ron",].into_iter()
}

/// A step that was not forced.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Obstacle {
    /// The number of the step in its trace, or 0 before the first one.
    pub step: usize,
    pub title: String,
    pub why: String,
}

impl Obstacle {
    fn new(step: usize, title: &str, why: String) -> Self {
        let title = title.to_owned();
        Self { step, title, why }
    }

    fn before(why: impl Into<String>) -> Self {
        Self::new(0, "prepare the cluster", why.into())
    }
}

/// The result of one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Confirmation {
    /// All steps were forced, and this observation confirms the claim.
    Seen(String),
    /// All steps were forced, and this observation refutes the claim.
    NotSeen(String),
    NotForced(Obstacle),
    /// The machine has caused a fault that the plan does not have. The run says nothing about Kafka.
    Disturbed(Obstacle),
}

/// The cluster on which a plan runs.
pub trait TestCluster {
    /// Notes the start of a step.
    fn begin(&mut self, step: &Step);

    /// Performs an act. An [`Act::Await`] arrives when its condition holds.
    ///
    /// # Errors
    /// If the act is not possible within the limit.
    fn act(&mut self, act: &Act) -> Result<(), Error>;

    /// Returns the present state of a subject.
    fn observe(&mut self, subject: &Subject) -> String;

    /// Describes a fault that no act has caused, such as a missed heartbeat.
    fn disturbance(&mut self) -> Option<String>;

    /// Looks for a symptom other than [`Symptom::State`]. Returns whether it shows, and the observation.
    ///
    /// # Errors
    /// If the cluster cannot be observed.
    fn examine(&mut self, symptom: Symptom) -> Result<(bool, String), Error>;
}

/// Executes a plan. `progress` gets each step before it runs.
///
/// # Errors
/// If the user interrupts.
pub fn drive(
    plan: &Plan,
    cluster: &mut dyn TestCluster,
    patience: WaitLimit,
    progress: &mut dyn FnMut(&Step),
) -> Result<Confirmation, Error> {
    drive_on(&Host::real(), plan, cluster, patience, progress)
}

/// Like [`drive`], with the clock of a host.
pub(crate) fn drive_on(
    host: &Host,
    plan: &Plan,
    cluster: &mut dyn TestCluster,
    patience: WaitLimit,
    progress: &mut dyn FnMut(&Step),
) -> Result<Confirmation, Error> {
    for step in &plan.steps {
        progress(step);
        cluster.begin(step);
        let done = step.acts.iter().try_for_each(|act| match act {
            Act::Await(subject, expected) => {
                wait(host, cluster, subject, expected, patience).and_then(|()| cluster.act(act))
            }
            other => cluster.act(other),
        });
        if let Some(outcome) = failure(cluster, (step.number, &step.title), done.err(), patience)? {
            return Ok(outcome);
        }
    }
    let examined = match plan.symptom {
        Symptom::State => Ok((true, last_state(plan))),
        other => cluster.examine(other),
    };
    let last = plan.steps.last().map_or(0, |step| step.number);
    let failed = failure(
        cluster,
        (last, "look for the violation"),
        examined.clone().err(),
        patience,
    )?;
    match failed {
        Some(outcome) => Ok(outcome),
        None => examined.map(|(shows, text)| {
            if shows {
                Confirmation::Seen(text)
            } else {
                Confirmation::NotSeen(text)
            }
        }),
    }
}

fn wait(
    host: &Host,
    cluster: &mut dyn TestCluster,
    subject: &Subject,
    expected: &str,
    patience: WaitLimit,
) -> Result<(), Error> {
    let mut observed = String::new();
    host.holds(patience, &mut || {
        observed = cluster.observe(subject);
        observed == expected || cluster.disturbance().is_some()
    })?;
    if observed == expected {
        Ok(())
    } else {
        Err(Error::new(format!(
            "{subject} should be `{expected}`, and Kafka has `{observed}`"
        )))
    }
}

/// Returns the outcome of a step that has failed or was disturbed.
fn failure(
    cluster: &mut dyn TestCluster,
    (step, title): (usize, &str),
    error: Option<Error>,
    patience: WaitLimit,
) -> Result<Option<Confirmation>, Error> {
    if (patience.is_interrupted)() {
        return Err(Error::new("interrupted"));
    }
    let obstacle = |why| Obstacle::new(step, title, why);
    let disturbed = cluster.disturbance().map(obstacle).map(Confirmation::Disturbed);
    Ok(disturbed.or(error.map(|error| Confirmation::NotForced(obstacle(error.message)))))
}

/// Describes the conditions of the last step.
fn last_state(plan: &Plan) -> String {
    let acts = plan.steps.last().into_iter().flat_map(|step| &step.acts);
    let mut command = None;
    let conditions = acts.filter_map(|act| match act {
        Act::Await(Subject::Result, state) => Some(format!("`{}`: {state}", command.as_ref()?)),
        Act::Await(subject, state) => Some(format!("{subject}: {state}")),
        Act::Run(run) | Act::Collect(run) => {
            command = Some(run);
            None
        }
        _ => None,
    });
    conditions.collect::<Vec<_>>().join("; ")
}
