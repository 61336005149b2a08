//! Selects the events that led to the trouble, as at most ten lines.

use std::collections::{BTreeMap, BTreeSet};

use models::decisions::reassignment::difference;
use models::metadata::{Assignment, PartitionState};
use models::terms::ids::BrokerId;
use serde::Serialize;
use sim_core::words::plural;

use super::words::{self, brokers, ids};
use crate::evidence::ProcessEvent;
use crate::history::{Change, ElectionRisk, EmptyLogCause, History, PartitionEntry, Reason, Step, Stop};
use crate::judge::Input;
use crate::offsets::Loss;
use crate::time::{SECOND, Time};

const LINES_MAX: usize = 10;
/// Partitions whose new state a line shows.
const EFFECTS_MAX: usize = 2;
/// The time between the record of a broker and a change that it causes, if they are from different files.
const CAUSE_TIME: i64 = 15 * SECOND;

#[derive(Clone, Debug, Serialize)]
pub struct StoryLine {
    /// The time of the event.
    pub time: Time,
    /// The event and its effects.
    pub text: String,
}

/// The importance of a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Importance {
    #[default]
    Detail,
    Event,
    Harm,
}

#[derive(Default)]
struct Line {
    weight: Importance,
    /// The new state of each partition.
    effects: BTreeMap<String, String>,
}

/// The lines by their times and events.
#[derive(Default)]
pub(super) struct Story {
    lines: BTreeMap<(Time, String), Line>,
    /// The time from which each broker is of interest, and the time up to which.
    periods: BTreeMap<BrokerId, (Time, Time)>,
}

/// Returns the steps that lead to the trouble of a partition: from the last sound state before it to the first one after it.
pub(crate) fn period<'h>(entry: PartitionEntry<'h>, losses: &[Loss]) -> &'h [Step] {
    let steps = &entry.partition.steps;
    let loss = losses
        .iter()
        .filter(|loss| loss.step.is_some())
        .max_by_key(|loss| loss.certainty);
    let is_sound = steps.last().is_none_or(Step::is_healthy);
    let Some(at) = loss.and_then(|loss| loss.step).or((!is_sound).then(|| steps.len() - 1)) else {
        return steps;
    };
    let missed = loss.and_then(|loss| loss.missed).and_then(|(id, time)| {
        steps[..at]
            .iter()
            .rposition(|step| step.time <= time && step.state.leader != Some(id))
    });
    let start = steps[..missed.unwrap_or(at)]
        .iter()
        .rposition(Step::is_healthy)
        .unwrap_or(0);
    let end = steps[at..].iter().position(Step::is_healthy).filter(|_| is_sound);
    &steps[start..end.map_or(steps.len(), |after| at + after + 1)]
}

impl Story {
    /// Adds the events of a partition.
    pub(crate) fn add(&mut self, entry: PartitionEntry<'_>, losses: &[Loss]) {
        losses.iter().for_each(|loss| self.add_loss(loss, &entry.label()));
        // The steps around an old loss can be gone. The latest ones have no part in it.
        let is_over = entry.partition.steps.last().is_some_and(Step::is_healthy);
        if is_over && !losses.is_empty() && losses.iter().all(|loss| loss.step.is_none()) {
            return;
        }
        let (steps, label) = (period(entry, losses), entry.label());
        let start = steps
            .first()
            .filter(|step| step.reason != Reason::First || step.is_healthy())
            .map_or(Time(0), |step| step.time);
        let end = entry.partition.end_of(steps);
        let logged = entry.partition.replicas.keys().filter(|_| steps.is_empty());
        for id in steps.iter().flat_map(|step| &step.state.replicas).chain(logged) {
            let period = self.periods.entry(*id).or_insert((start, end));
            *period = (period.0.min(start), period.1.max(end));
        }
        for pair in steps.windows(2) {
            let (before, step) = (&pair[0].state, &pair[1]);
            let is_seen = step.seen.change && step.seen.isr && pair[0].seen.isr;
            let found = if is_seen {
                event(entry.history, &pair[0], step)
            } else {
                unseen_event(entry.history, before, step)
            };
            let Some((time, event)) = found else {
                continue;
            };
            // One command changes its partitions within moments.
            let near = self
                .lines
                .range((Time(time.0 - SECOND), String::new())..(Time(time.0 + SECOND), String::new()));
            let same = near
                .map(|(key, _)| key)
                .find(|(_, other)| *other == event)
                .map(|(time, _)| *time);
            let line = self.lines.entry((same.unwrap_or(time), event)).or_default();
            line.weight = line.weight.max(weight(before, step));
            line.effects
                .entry(label.clone())
                .or_insert_with(|| effect(before, step, is_seen));
        }
    }

    fn add_loss(&mut self, loss: &Loss, label: &str) {
        for (id, time) in &loss.cuts {
            let end = loss.holders.get(id).copied().unwrap_or(loss.to);
            let range = words::offsets(loss.from.unwrap_or(0), end);
            let verb = if loss.leader == Some(*id) && loss.is_of_disk() {
                "starts without"
            } else {
                "truncates"
            };
            self.add_event(*time, format!("broker {id} {verb} {range} of {label}"), true);
        }
        if let Some((id, time)) = loss.missed {
            let event = format!("broker {id} goes on as the leader of {label}, unaware of the leader in between");
            self.add_event(time, event, true);
        }
    }

    /// Adds an event. For one of the cluster, `is_main` is false if partitions have trouble of their own.
    pub(crate) fn add_event(&mut self, time: Time, event: String, is_main: bool) {
        let line = self.lines.entry((time, event)).or_default();
        line.weight = if is_main { Importance::Harm } else { Importance::Detail };
    }

    /// Adds the events of brokers and controllers, and returns the most important lines in the order of time.
    pub(crate) fn finish(mut self, history: &History) -> Vec<StoryLine> {
        if history.topics.is_empty() {
            self.periods = history
                .brokers
                .keys()
                .map(|id| (*id, (Time(0), Time(i64::MAX))))
                .collect();
        }
        for (id, (start, end)) in &self.periods {
            let mut has_stopped = false;
            for (time, change) in history.changes(*id) {
                has_stopped |= *change != Change::Up;
                if *time > *start && time <= end && has_stopped && *change != Change::Registered {
                    let event = match change {
                        Change::Down(_) if is_start(history, *id, *time) => format!("broker {id} starts after a crash"),
                        _ => broker_event(*id, *change),
                    };
                    let line = self.lines.entry((*time, event)).or_default();
                    line.weight = line.weight.max(if *change == Change::Up {
                        Importance::Detail
                    } else {
                        Importance::Event
                    });
                }
            }
        }
        let starts: BTreeSet<Time> = self.periods.values().map(|(start, _)| *start).collect();
        for time in history
            .failovers
            .iter()
            .filter(|time| starts.first().is_some_and(|start| start < time))
        {
            self.lines
                .entry((*time, "a controller becomes active".to_owned()))
                .or_default();
        }
        let mut lines: Vec<_> = self.lines.into_iter().collect();
        lines.sort_by_key(|((time, _), line)| std::cmp::Reverse((line.weight, *time)));
        lines.truncate(LINES_MAX);
        lines.sort_by(|(one, _), (other, _)| one.cmp(other));
        lines
            .into_iter()
            .map(|((time, event), line)| StoryLine {
                time,
                text: line.text(event),
            })
            .collect()
    }
}

impl Line {
    fn text(&self, event: String) -> String {
        let shown = self
            .effects
            .iter()
            .take(EFFECTS_MAX)
            .map(|(label, effect)| format!("{label} has {effect}"));
        let mut effects: Vec<String> = shown.collect();
        match self.effects.len().saturating_sub(EFFECTS_MAX) {
            0 if effects.is_empty() => return event,
            0 => {}
            more => effects.push(format!(
                "{more} more {}",
                plural(more, "partition changes", "partitions change")
            )),
        }
        format!("{event}: {}", effects.join("; "))
    }
}

fn weight(before: &PartitionState, step: &Step) -> Importance {
    match step.reason {
        _ if step.doubt.is_some() || step.is_wrong => Importance::Harm,
        Reason::ElrCleared => Importance::Harm,
        _ if before.leader != step.state.leader || before.replicas != step.state.replicas => Importance::Event,
        _ if step.state.isr.len() < before.isr.len() => Importance::Event,
        _ => Importance::Detail,
    }
}

fn effect(before: &PartitionState, step: &Step, is_seen: bool) -> String {
    let has_grown = is_seen && step.state.isr.len() > before.isr.len() && step.state.leader == before.leader;
    if has_grown && step.state.replicas == before.replicas {
        return "it in the ISR".to_owned();
    }
    let how = match step.doubt {
        Some(ElectionRisk::UncleanBySetting | ElectionRisk::UncleanByCommand | ElectionRisk::Unclean) => {
            " by an unclean election"
        }
        Some(ElectionRisk::Lacking(EmptyLogCause::NewDisk)) => " by the election of a new disk",
        Some(ElectionRisk::Lacking(_)) => " by the election of an empty log",
        Some(ElectionRisk::Restarted) => " by the election of its last leader",
        None => "",
    };
    format!("{}{how}", words::seen_state(step))
}

/// Whether a process starts at this time. Without a controller's record, that is the first sign of its earlier crash.
fn is_start(history: &History, id: BrokerId, time: Time) -> bool {
    let mut life = history.life(id).iter();
    life.any(|(at, event)| at.time == time && *event == ProcessEvent::Starting)
}

fn broker_event(id: BrokerId, change: Change) -> String {
    match change {
        Change::Down(Stop::Clean) => format!("broker {id} is shut down"),
        Change::Down(Stop::Crash) => format!("broker {id} has crashed, and is fenced"),
        Change::Down(Stop::Stall) => format!("broker {id} is silent, and is fenced"),
        Change::Down(Stop::Unknown) => format!("broker {id} goes down"),
        Change::Registered => format!("broker {id} registers again"),
        Change::NewDisk => format!("broker {id} registers with an empty disk"),
        Change::Up => format!("broker {id} is back"),
        Change::DirectoryFailed => format!("a log directory of broker {id} fails"),
    }
}

/// Returns the event of a step that follows a gap, or whose ISR no line has. Only a new leader is certain then.
fn unseen_event(history: &History, before: &PartitionState, step: &Step) -> Option<(Time, String)> {
    if step.reason == Reason::First || before.leader == step.state.leader {
        return None;
    }
    let is_near_stop = |(time, change): &&(Time, Change)| {
        step.time.since(*time).abs() <= CAUSE_TIME && matches!(change, Change::Down(_))
    };
    if step.seen.change
        && let Some(id) = before.leader
        && let Some((time, stop)) = history.changes(id).iter().rfind(is_near_stop)
        && !is_start(history, id, *time)
    {
        return Some((*time, broker_event(id, *stop)));
    }
    Some((step.time, "a broker logs a change".to_owned()))
}

/// Returns the event that has caused a step, with its time. Partitions with the same event share a line.
fn event(history: &History, previous: &Step, step: &Step) -> Option<(Time, String)> {
    let (before, after) = (&previous.state, &step.state);
    let of_broker = |id: BrokerId, fits: fn(&Change) -> bool| {
        let changes = history.changes(id).iter();
        let near = changes.filter(|(time, change)| fits(change) && step.time.since(*time).abs() <= CAUSE_TIME);
        let near = near.filter(|(time, _)| !is_start(history, id, *time));
        let (time, change) = near.min_by_key(|(time, _)| step.time.since(*time).abs())?;
        Some((*time, broker_event(id, *change)))
    };
    let at_step = |text: String| Some((step.time, text));
    let is_down = |change: &Change| matches!(change, Change::Down(_) | Change::DirectoryFailed);
    let is_up = |change: &Change| *change == Change::Up;
    let joined = difference(&after.isr, &before.isr);
    let left = difference(&before.isr, &after.isr);
    let was_moving = Assignment::of(before).is_moving();
    match &step.reason {
        Reason::First | Reason::Created => None,
        Reason::ElrCleared => at_step("min.insync.replicas is set, which clears the ELR".to_owned()),
        Reason::Input(Input::Leave(id)) => {
            of_broker(*id, is_down).or_else(|| at_step(format!("broker {id} goes down")))
        }
        Reason::Input(Input::Recover(id)) => {
            let is_new = |change: &Change| matches!(change, Change::NewDisk | Change::Registered);
            of_broker(*id, is_new).or_else(|| at_step(format!("broker {id} registers after a crash")))
        }
        Reason::Input(Input::Preferred) => at_step("a preferred election".to_owned()),
        Reason::Input(Input::Force) if step.doubt == Some(ElectionRisk::UncleanByCommand) => {
            at_step("an operator forces an election".to_owned())
        }
        Reason::Input(Input::Cancel) => at_step("the reassignment is cancelled".to_owned()),
        Reason::Input(Input::Reassign(target)) => at_step(format!("a reassignment to {} is ordered", ids(target))),
        _ if was_moving && !Assignment::of(after).is_moving() => at_step("the reassignment ends".to_owned()),
        _ if Assignment::of(before) != Assignment::of(after) => at_step(format!(
            "a reassignment to {} is ordered",
            ids(&Assignment::of(after).target())
        )),
        _ if after.leader != before.leader => {
            let back = after.leader.and_then(|id| of_broker(id, is_up));
            let back = back.filter(|(time, _)| *time >= previous.time);
            back.or_else(|| at_step("the leader changes".to_owned()))
        }
        _ if !left.is_empty() => {
            let down = of_broker(left[0], is_down).filter(|_| step.record.is_none());
            down.or_else(|| {
                at_step(format!(
                    "{} {} the ISR",
                    brokers(&left),
                    plural(left.len(), "leaves", "leave")
                ))
            })
        }
        _ if !joined.is_empty() => {
            // A broker that was back before the previous change has joined only after that.

            let back = of_broker(joined[0], is_up).filter(|(time, _)| !was_moving && *time >= previous.time);
            back.or_else(|| at_step(format!("broker {} catches up", joined[0])))
        }
        _ => None,
    }
}
