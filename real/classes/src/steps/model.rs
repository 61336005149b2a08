//! Asks whether the model has a violation of Kafka's classes, with a file of steps whose lines keep only its cause.

use std::fmt;

use models::terms::ids::Node;
use scenarios::diagnosis::attribution::identify;
use scenarios::diagnosis::case::Case;
use scenarios::diagnosis::known::{self, Known};
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::load::to_ron;
use sim_steps::pattern::listed;
use sim_steps::{Certainty, Steps, record_number};

use super::write::bare;
use crate::action::{Action, Api, Timer};
use crate::observed::{ObservedRun, ObservedStep};
use crate::sentence::{node, place};

/// The number of steps that the search may try. That takes a second or two.
const STEPS_MAX: u64 = 150_000;

/// Whether the model has a violation, too.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InModel {
    /// It has it, and this entry of the known defects explains it there.
    Found(Option<&'static Known>),
    /// It lacks it, for this reason.
    Impossible(String),
    /// The search has ended without an answer, for this reason.
    NotFound(String),
}

impl fmt::Display for InModel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Found(Some(known)) => write!(f, "has it too, as {}", known.name),
            Self::Found(None) => f.write_str("has it too, and no known defect explains it there"),
            Self::Impossible(why) => write!(f, "lacks it: {why}"),
            Self::NotFound(why) => write!(f, "may lack it: {why}"),
        }
    }
}

/// Searches the model for the faults, commands, decisions and commits of a run in their order, and then for its violation.
///
/// Returns `None` for a run without a violation.
pub fn ask_model(run: &ObservedRun) -> Option<InModel> {
    let violated = run
        .violated
        .as_ref()
        .filter(|violated| checker::properties::find(&violated.property).is_some())?;
    let steps = || run.steps().take(violated.step);
    if let Some(method) = steps().find_map(ObservedStep::stalled_in) {
        return Some(InModel::Impossible(format!(
            "the steps need a race at a lock in {method}"
        )));
    }
    let fixed = known::all().filter(|known| run.setup.fixes().contains(&known.name));
    let scenario = fixed.fold(bare(run.setup.scenario()), |scenario, known| {
        changed(&scenario, &known.fix())
    });
    // The model judges liveness after it has settled in its own way.
    let is_about_liveness = steps().all(|step| step.effects.violation.is_none());
    let pinned = run.settles_after.filter(|_| is_about_liveness).unwrap_or(violated.step);
    let lines: Vec<String> = steps().take(pinned).flat_map(causes).collect();
    let (scenario, lines, property) = (to_ron(&scenario), lines.join("\n"), &violated.property);
    let text = format!(
        "scenario {}\n{lines}\nexpect: {property} is violated\n",
        scenario.trim_end()
    );
    let played =
        Steps::parse("-", &text, &|_| None).and_then(|steps| Ok((steps.play(&steps.scenario, STEPS_MAX)?, steps)));
    let (played, steps) = match played {
        Ok(played) => played,
        Err(problems) => return Some(InModel::NotFound(problems.first()?.message.to_string())),
    };
    let Some(obstacle) = &played.obstacle else {
        let found = played
            .trace
            .built()
            .ok()
            .and_then(|built| built.violation_of(&played.trace.decisions()));
        let scenario = played.trace.scenario.clone();
        return Some(InModel::Found(
            found.and_then(|found| identify(&Case { scenario, found })),
        ));
    };
    let line = &steps.lines[obstacle.line].text;
    Some(match obstacle.certainty {
        Certainty::Impossible => {
            InModel::Impossible(format!("after the same faults and decisions, \"{line}\" is impossible"))
        }
        _ => InModel::NotFound(format!(
            "a search of {},000 steps has not reached \"{line}\"",
            STEPS_MAX / 1000
        )),
    })
}

/// Returns the lines that pin what a step contributes to a violation. The model's search fills in the messages.
fn causes(step: ObservedStep<'_>) -> Vec<String> {
    let config = step.config();
    let mut lines: Vec<String> = fault(step).into_iter().collect();
    let can_name = |record: &dyn ToString| record_number(&record.to_string()).is_some();
    if matches!(step.action, Action::Request(link) | Action::LateRequest(link) if link.api == Api::Produce) {
        for (id, _, records) in step.appended() {
            let named = records
                .iter()
                .map(|stored| stored.record)
                .filter(|record| can_name(record));
            lines.extend(named.map(|record| format!("broker {id} appends {record}")));
        }
    }
    for (partition, leader) in step.elections() {
        lines.extend(leader.map(|id| format!("the controller elects broker {id}{}", place(config, partition))));
    }
    for (partition, state) in &step.after.partitions {
        if state.isr != step.before.partitions[partition].isr && !step.after.is_deleted(*partition) {
            lines.push(format!(
                "the ISR is {}{}",
                listed(&state.isr),
                place(config, *partition)
            ));
        }
    }
    let commits = step
        .promises()
        .into_iter()
        .filter(|own| !own.is_acknowledgement && can_name(&own.record));
    lines.extend(commits.map(|commit| format!("{} is committed", commit.record)));
    lines
}

/// Returns the line of the model for a fault, its end, or a command.
fn fault(step: ObservedStep<'_>) -> Option<String> {
    let between = |a: Node, b: Node| {
        let (a, b) = (node(step.config(), a), node(step.config(), b));
        format!("the connection between {a} and {b} breaks")
    };
    match step.action {
        // A response of a process that has ended is lost without a fault.
        Action::Reset(_) if step.call()?.1.is_orphaned => None,
        Action::Reset(link) => Some(between(link.from, link.to)),
        Action::Late(link) => Some(format!(
            "{}, but one message still arrives",
            between(link.from, link.to)
        )),
        Action::Timeout(link) => (link.api == Api::Produce).then(|| step.line()),
        // The model takes whole batches, and lets the later lines decide how many.
        Action::Power(id, _) | Action::PowerLogs(id, _) => Some(format!("broker {id} loses power")),
        Action::PowerAll(_) => Some("all brokers lose power".to_owned()),
        // A lag timeout that changes nothing is no step of the model.
        Action::Lag {
            follower, partition, ..
        } => {
            let proposes = step.proposals().next().is_some();
            proposes.then(|| format!("broker {follower} lags{}", place(step.config(), *partition)))
        }
        Action::SessionEnds(_) | Action::Command(_) | Action::Fire(_, Timer::Exit) => Some(step.line()),
        Action::Kill(_) | Action::Wipe(_) | Action::Stop(_) | Action::Start(_) => Some(step.line()),
        Action::Disk(..) | Action::Roll(..) | Action::Move(..) | Action::Set(_) => Some(step.line()),
        Action::Pause(_) | Action::Resume(_) | Action::Cut(..) | Action::CutOneWay(..) | Action::Heal(..) => {
            Some(step.line())
        }
        Action::Request(_) | Action::LateRequest(_) | Action::Response(_) | Action::Metadata(..) | Action::Send(..) => {
            None
        }
        Action::Fire(..) | Action::Controller(_) | Action::Stall(..) | Action::Continue(_) | Action::Settle => None,
        Action::Overtake(..) | Action::DeleteAt(..) | Action::KeepSegments(..) => None,
    }
}
