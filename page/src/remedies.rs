//! Tries changes of a session that may save its lost records. Each answer is the result of a run.

use scenarios::lab::Words;
use serde::Serialize;
use sim_cluster::losses::{State, gone};
use sim_formats::scenario::schema::NEWEST_PRESET;
use sim_tools::command::process::{ProcessChange, ProcessCommand};
use sim_tools::command::{Command, Context, Nodes};
use sim_tools::deployment::Process;

use crate::marks::Kind;
use crate::player::Player;
use crate::run::StepResult;
use crate::session::{Session, Step};
use crate::show::{Setup, Show};
use crate::words::{join, release, say, subject, verbatim};

/// Number of steps before the loss that are changed.
const STEPS_MAX: usize = 4;
/// Number of answers that save the records, and of all answers.
const SAVING_MAX: usize = 3;
const ANSWERS_MAX: usize = 5;

/// A change with its result.
#[derive(Clone, Debug, Serialize)]
pub struct Remedy {
    pub text: Words,
    /// Whether no acknowledged record is gone in the end.
    pub saves: bool,
    pub session: Session,
}

/// Returns the changes that were tried, those that save the records first.
pub fn remedies(player: &mut Player, session: &Session) -> Result<Vec<Remedy>, Words> {
    let show = Show::of_run(player.play(session)?);
    let losses = show.film.losses.changes().iter();
    let Some(time) = losses.filter(|(_, gone)| !gone.is_empty()).map(|(at, _)| *at).next() else {
        return Ok(Vec::new());
    };
    let mut session = session.clone();
    session.until = session.until.min(time);
    let mut tried = Vec::new();
    let changes = [
        of_settings(&session, &show.setup),
        of_steps(&session, time),
        without_faults(&session, &show, time),
    ];
    for (change, session) in changes.into_iter().flatten() {
        if tried.iter().filter(|remedy: &&Remedy| remedy.saves).count() == SAVING_MAX {
            break;
        }
        let Ok(run) = player.clone().play(&session) else {
            continue;
        };
        let losses = run.stage.cluster().losses();
        let count = gone(&losses);
        let result = match (count, losses.iter().any(|loss| loss.state == State::Unreadable)) {
            (0, false) => say!("nothing is lost in this run", "유실 없음(이번 실행)"),
            (0, true) => say!("kept, but without a leader", "보존되지만 리더 없음"),
            _ => say!("{count} lost", "{count}개 유실"),
        };
        let text = join([change, result], ": ");
        let (saves, until) = (count == 0, show.film.end);
        let session = Session { until, ..session };
        tried.push(Remedy { text, saves, session });
    }
    tried.sort_by_key(|remedy| !remedy.saves);
    tried.truncate(ANSWERS_MAX);
    Ok(tried)
}

type Change = (Words, Session);

fn of_settings(session: &Session, setup: &Setup) -> Vec<Change> {
    let mut all = Vec::new();
    let mut add = |words: Words, change: &dyn Fn(&mut Session)| {
        let mut changed = session.clone();
        change(&mut changed);
        all.push((words, changed));
    };
    if session.acks_one {
        add(say!("acks=all", "acks=all"), &|session| session.acks_one = false);
    }
    if setup.unclean {
        let words = say!("no unclean elections", "언클린 선출 끄기");
        add(words, &|session| session.unclean = Some(false));
    }
    let more = setup.min_isr.saturating_add(1);
    let words = say!("min.insync.replicas={more}", "min.insync.replicas={more}");
    add(words, &|session| session.min_isr = Some(more));
    // An older release can survive one run by chance, and is no remedy.
    if setup.preset != NEWEST_PRESET {
        add(verbatim(release(NEWEST_PRESET)), &|session| {
            session.preset = Some(NEWEST_PRESET.to_owned())
        });
    }
    all
}

/// Returns the change of one node, if that is all that a step does.
fn single_change(step: &Step, nodes: &Nodes) -> Option<(ProcessChange, Process)> {
    match Command::parse(step.line.parse().ok()?, &Context::of(nodes)) {
        Ok(Command::Process(ProcessCommand::Change(change, processes, _))) if processes.len() == 1 => {
            Some((change, processes[0]))
        }
        _ => None,
    }
}

/// Returns the last steps up to a time that make one of these changes, each with its process. The latest is first.
fn latest(session: &Session, nodes: &Nodes, time: u64, kinds: &[ProcessChange]) -> Vec<(usize, Process)> {
    let steps = session.steps.iter().enumerate().rev();
    let steps = steps.filter(|(_, step)| step.at <= time).filter_map(|(place, step)| {
        let (change, process) = single_change(step, nodes)?;
        kinds.contains(&change).then_some((place, process))
    });
    steps.take(STEPS_MAX).collect()
}

/// Returns clean stops in place of crashes, and another order of the starts.
fn of_steps(session: &Session, time: u64) -> Vec<Change> {
    let nodes = session
        .changed_scenario()
        .map(|scenario| scenario.nodes())
        .unwrap_or_default();
    let mut all = Vec::new();
    for (place, id) in latest(session, &nodes, time, &[ProcessChange::Kill, ProcessChange::PowerLoss]) {
        let mut changed = session.clone();
        changed.steps[place].line = format!("docker stop {}", nodes.name(id));
        all.push((say!("stop broker {id} cleanly", "브로커 {id} 정상 종료"), changed));
    }
    let starts = latest(session, &nodes, u64::MAX, &[ProcessChange::Start]);
    if let [later @ .., (first, _)] = &starts[..]
        && session.steps[*first].at <= time
    {
        for (place, id) in later {
            let mut changed = session.clone();
            changed.steps[*first].line.clone_from(&session.steps[*place].line);
            changed.steps[*place].line.clone_from(&session.steps[*first].line);
            let ko = subject(id);
            all.push((say!("start broker {id} first", "브로커 {ko} 먼저 시작"), changed));
        }
    }
    all
}

/// Returns the session without each of its last faults.
fn without_faults(session: &Session, show: &Show, time: u64) -> Vec<Change> {
    let faults = show.outcomes.iter().enumerate().rev();
    let faults = faults.filter(|(_, outcome)| outcome.at <= time && outcome.mark.kind == Kind::Fault);
    let without = |(place, outcome): (usize, &StepResult)| {
        let (mut changed, Words { en, ko }) = (session.clone(), &outcome.mark.text);
        changed.steps.remove(place);
        (say!("without “{en}”", "“{ko}” 없이"), changed)
    };
    faults.take(STEPS_MAX).map(without).collect()
}
