//! Writes the events of a real partition as a script.

use std::collections::{BTreeMap, BTreeSet};

use models::decisions::reassignment::difference;
use models::metadata::{Assignment, PartitionState};
use models::terms::ids::BrokerId;
use sim_formats::scenario::event::{Disk, ElectionKind, Event, StopKind};
use sim_formats::scenario::schema::Scenario;
use sim_text::input::time_span::TimeSpan;
use sim_tools::ids::PartitionIndex;

use crate::history::{Change, ElectionRisk, MIN_ISR, PartitionEntry, Reason, Step, Stop};
use crate::judge::Input;
use crate::offsets::{Cause, Logs, Loss};
use crate::time::Time;

/// A script writes as many records as the real partition had, up to this number. Beyond it, it writes one at each stage.
const RECORDS_MAX: u64 = 2000;
/// A time after which a leader has removed a silent follower from the ISR: 1.5 times `replica.lag.time.max.ms`.
const LAG_TIME: &str = "46s";

/// A real event that the script repeats.
#[derive(Clone, Copy)]
enum RealEvent<'h> {
    Broker(BrokerId, Change),
    /// A step, with the state before it.
    Step(&'h Step, &'h PartitionState),
}

/// A script under construction.
pub(super) struct Script<'s> {
    entry: PartitionEntry<'s>,
    logs: &'s Logs<'s>,
    losses: &'s [Loss],
    steps: &'s [Step],
    topic: String,
    events: Vec<Event>,
    /// The brokers that are stopped or paused.
    down: BTreeMap<BrokerId, Stop>,
    wiped: BTreeSet<BrokerId>,
    /// The links that are cut so that a follower stays behind, by the follower.
    held: BTreeMap<BrokerId, BrokerId>,
    /// The end of the real log that the writes have reached, and whether they write as many records.
    end: u64,
    is_to_scale: bool,
}

impl<'s> Script<'s> {
    /// Returns the events in the time of these steps.
    pub fn of(
        entry: PartitionEntry<'s>,
        logs: &'s Logs<'s>,
        losses: &'s [Loss],
        steps: &'s [Step],
        before: &Scenario,
    ) -> Vec<Event> {
        let start = steps[0].time;
        let end = entry.partition.end_of(steps);
        let mut real: Vec<(Time, RealEvent<'_>)> = Vec::new();
        for id in &before.brokers {
            let changes = entry.history.changes(*id).iter();
            real.extend(
                changes
                    .filter(|(time, _)| *time > start && *time <= end)
                    .map(|(time, change)| (*time, RealEvent::Broker(*id, *change))),
            );
        }
        real.extend(
            steps
                .windows(2)
                .map(|pair| (pair[1].time, RealEvent::Step(&pair[1], &pair[0].state))),
        );
        real.sort_by_key(|(time, _)| *time);
        let highest = losses
            .iter()
            .map(|loss| loss.to.offset)
            .fold(logs.longest().offset, u64::max);
        let mut script = Self {
            entry,
            logs,
            losses,
            steps,
            topic: entry.topic_label(),
            events: Vec::new(),
            down: before.state.stopped.iter().map(|id| (*id, Stop::Clean)).collect(),
            wiped: BTreeSet::new(),
            held: BTreeMap::new(),
            end: 0,
            is_to_scale: highest <= RECORDS_MAX,
        };
        for (at, (time, event)) in real.iter().enumerate() {
            match *event {
                RealEvent::Broker(id, change) => script.broker(*time, id, change, &real[at + 1..]),
                RealEvent::Step(step, before) => script.step(step, before, &real[at + 1..]),
            }
        }
        script.settle(Some("question".to_owned()));
        script.events
    }

    /// Returns the real state just before a time.
    fn state_at(&self, time: Time) -> &'s PartitionState {
        let step = self.steps.iter().rfind(|step| step.time < time);
        &step.unwrap_or(&self.steps[0]).state
    }

    /// Adds a label. A name that is taken gets a number.
    fn label(&mut self, name: String) {
        let numbered = (2..).map(|number| format!("{name}-{number}"));
        let mut labels = std::iter::once(name.clone()).chain(numbered).map(Event::Label);
        let free = labels.find(|label| !self.events.contains(label));
        self.events.extend(free);
    }

    fn settle(&mut self, label: Option<String>) {
        if matches!(self.events.last(), Some(Event::Settle { label: None, .. })) {
            self.events.pop();
        }
        self.events.push(Event::Settle { label, at: None });
    }

    /// Writes the records that a replica had when it left the ISR.
    fn write_for(&mut self, id: BrokerId, time: Time) {
        let state = self.state_at(time);
        let has_leader = state.leader.is_some_and(|leader| !self.down.contains_key(&leader));
        let min_isr = self.steps[0]
            .min_isr
            .unwrap_or(self.entry.min_isr())
            .min(state.replicas.len());
        if !has_leader || !state.isr.contains(&id) || state.isr.len() < min_isr {
            return;
        }
        let count = self
            .logs
            .end_after(id, time)
            .map_or(1, |end| end.saturating_sub(self.end));
        if count > 0 {
            self.end += count;
            self.events.push(Event::ProduceBatch {
                topic: self.topic.clone(),
                partition: Some(PartitionIndex(self.entry.index)),
                key: None,
                value: format!("w{}-", self.events.len()),
                records: if self.is_to_scale {
                    count.min(RECORDS_MAX) as u32
                } else {
                    1
                },
                numbered: true,
                tombstone: false,
                at: None,
            });
            self.settle(None);
        }
    }

    fn broker(&mut self, time: Time, id: BrokerId, change: Change, later: &[(Time, RealEvent<'_>)]) {
        let (broker, at) = (id, None);
        match change {
            Change::Down(_) if self.down.contains_key(&id) => return,
            Change::Down(stop) => {
                self.write_for(id, time);
                let has_lost_power = |loss: &Loss| loss.cause == Cause::ShorterLog && loss.leader == Some(id);
                self.label(format!("before-stop-{id}"));
                let stop_by = |how| Event::Stop { broker, how, at };
                self.events.push(match stop {
                    Stop::Stall => Event::Pause { broker, at },
                    Stop::Crash if self.losses.iter().any(has_lost_power) => stop_by(StopKind::PowerLoss),
                    Stop::Crash => stop_by(StopKind::Kill),
                    Stop::Clean | Stop::Unknown => stop_by(StopKind::Clean),
                });
                self.down.insert(id, stop);
            }
            Change::NewDisk => {
                self.wiped.insert(id);
                return;
            }
            Change::Registered => return,
            Change::DirectoryFailed if self.steps.iter().any(|step| step.time == time) => {
                self.write_for(id, time);
                self.events.push(Event::DirFail { broker, at });
                self.down.insert(id, Stop::Crash);
            }
            Change::DirectoryFailed => return,
            Change::Up => {
                let Some(stop) = self.down.remove(&id) else { return };
                self.label(format!("before-start-{id}"));
                self.hold(id, self.state_at(time).leader, later);
                let disk = if self.wiped.remove(&id) {
                    Disk::Wiped
                } else {
                    Disk::Kept
                };
                self.events.push(if stop == Stop::Stall {
                    Event::Resume { broker, at }
                } else {
                    Event::Start { broker, disk, at }
                });
            }
        }
        self.settle(None);
    }

    /// Cuts a follower off from its leader, unless the real one was in sync before any broker went down or an operator acted.
    fn hold(&mut self, id: BrokerId, leader: Option<BrokerId>, later: &[(Time, RealEvent<'_>)]) {
        let joins = later.iter().find_map(|(_, event)| match event {
            RealEvent::Step(step, _) if step.state.isr.contains(&id) && step.doubt.is_none() => Some(true),
            RealEvent::Step(step, _) => (!matches!(step.reason, Reason::Input(Input::Propose(_)))).then_some(false),
            RealEvent::Broker(_, change) => matches!(change, Change::Down(_)).then_some(false),
        });
        if let Some(leader) =
            leader.filter(|leader| *leader != id && joins != Some(true) && !self.held.contains_key(&id))
        {
            self.held.insert(id, leader);
            self.events.push(Event::Cut {
                between: (leader, id),
                at: None,
            });
        }
    }

    fn step(&mut self, step: &Step, before: &PartitionState, later: &[(Time, RealEvent<'_>)]) {
        let (topic, index, at, after) = (self.topic.clone(), PartitionIndex(self.entry.index), None, &step.state);
        let count = self.events.len();
        let elect = |kind| Event::Elect {
            topic: topic.clone(),
            partition: Some(index),
            kind,
            at,
        };
        match &step.reason {
            Reason::Input(Input::Preferred) => self.events.push(elect(ElectionKind::Preferred)),
            _ if matches!(step.doubt, Some(ElectionRisk::UncleanByCommand | ElectionRisk::Unclean)) => {
                self.events.push(elect(ElectionKind::Unclean))
            }
            Reason::Input(Input::Cancel) => self.events.push(Event::CancelReassignment {
                topic,
                partition: Some(index),
                at,
            }),
            Reason::Input(Input::Reassign(target)) => {
                if let Some(leader) = before.leader {
                    self.write_for(leader, step.time);
                }
                let added = difference(target, &before.replicas);
                added.iter().for_each(|id| self.hold(*id, before.leader, later));
                let (to, additional) = ([(index, target.to_vec())].into(), Assignment::of(before).is_moving());
                self.events.push(Event::Reassign {
                    topic,
                    to,
                    additional,
                    throttle: None,
                    at,
                });
            }
            Reason::ElrCleared => self.set_min_isr(step),
            Reason::Input(Input::Propose(isr)) => {
                let mut lagging = difference(&before.isr, isr);
                lagging.retain(|id| !self.down.contains_key(id));
                for id in lagging {
                    self.write_for(id, step.time);
                    self.hold(id, before.leader, &[]);
                    self.events
                        .push(Event::Wait(LAG_TIME.parse::<TimeSpan>().expect("it is a time")));
                }
            }
            Reason::First | Reason::Created | Reason::Unknown | Reason::Input(_) => {}
        }
        self.heal(after);
        if self.events.len() > count {
            self.settle(None);
        }
    }

    /// Sets `min.insync.replicas`. A value that stays the same clears the ELR only as a setting of the cluster.
    fn set_min_isr(&mut self, step: &Step) {
        let (topic, at) = (self.topic.clone(), None);
        let value = (step.min_isr.unwrap_or(self.entry.min_isr()) as i64).into();
        self.events.push(if step.min_isr == self.steps[0].min_isr {
            Event::AlterBrokerConfig {
                broker: None,
                key: MIN_ISR.to_owned(),
                value: Some(value),
                at,
            }
        } else {
            Event::AlterConfig {
                topic,
                key: MIN_ISR.to_owned(),
                value,
                at,
            }
        });
    }

    /// Heals the links of followers that are in sync in this state, or that have another leader.
    fn heal(&mut self, after: &PartitionState) {
        self.held.retain(|id, leader| {
            let is_free = after.isr.contains(id) || after.leader.is_some_and(|now| now != *leader);
            if is_free {
                self.events.push(Event::Heal {
                    between: Some((*leader, *id)),
                    at: None,
                });
            }
            !is_free
        });
    }
}
