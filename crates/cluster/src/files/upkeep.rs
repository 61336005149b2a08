//! Fires the timers of [`models::replication::segments::LogScheduler`] on each broker, and performs the effects of their tasks.

use models::message::Command;
use models::replication::segments::{Bounds, Cleaned, Intervals, LogScheduler, LogSettings, Needs, Standing, Task};
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, Node, Offset, Partition};
use sim_core::{Action, Instant};
use sim_formats::names::{name, topic};
use sim_formats::scenario::event::Isolation;

use crate::Cluster;
use crate::driver::Guide;
use crate::state::{has_ended, is_working};

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns the next time at which segments may be deleted or compacted.
    pub(crate) fn next_upkeep(&self) -> Option<Instant> {
        // Only the server of outside clients has the keys and sizes of their records, so it cleans their logs.
        if self.outside.relay.is_some() {
            return None;
        }
        // Each step asks, and a large cluster has many timers.
        let written = self.clients.bytes();
        let known = self.files.next.get().filter(|(bytes, _)| *bytes == written);
        let earliest = || self.files.timers.values().filter_map(|own| own.next(written)).min();
        let next = known.map_or_else(earliest, |(_, next)| next);
        self.files.next.set(Some((written, next)));
        next
    }

    /// Returns the end of the checks that can still change a segment, if `changed` is the time of the last write.
    pub(crate) fn upkeep_ends(&self, changed: Instant) -> Instant {
        let (intervals, topics) = (self.intervals(), self.timed.world.config().topics.iter());
        let spans = topics.map(|topic| intervals.settled_after(&self.log_settings(&topic.name)));
        changed + spans.max().unwrap_or_default()
    }

    /// Gives each process that has started its timers, and drops those of a process that has ended.
    pub(crate) fn note_processes(&mut self) {
        for at in 0..self.timed.scratch.touched.len() {
            let Slot::Life(id) = self.timed.world.slots()[self.timed.scratch.touched[at]] else {
                continue;
            };
            if has_ended(&self.timed.world, id) {
                self.files.timers_mut().remove(&id);
            } else if !self.files.timers.contains_key(&id) {
                self.files.timers_mut().insert(id, LogScheduler::new(self.timed.now()));
                self.arm_upkeep(self.files.needs);
            }
        }
    }

    /// Arms the timers that the settings of all topics need. The settings have changed, or the run begins.
    pub(crate) fn plan_upkeep(&mut self) {
        let world = &self.timed.world;
        let topics = world.config().topics.iter();
        let needs = topics.map(|topic| Needs::of(&self.log_settings(&topic.name), self.files.begin));
        self.files.needs = needs.fold(Needs::default(), Needs::and);
        for id in world.config().broker_ids().filter(|id| !has_ended(world, *id)) {
            let upkeep = LogScheduler::new(self.files.begin);
            self.files.timers_mut().entry(id).or_insert(upkeep);
        }
        self.arm_upkeep(self.files.needs);
    }

    /// Arms the timers that a new topic needs.
    pub(crate) fn plan_upkeep_of(&mut self, topic: &str) {
        let needs = Needs::of(&self.log_settings(topic), self.files.begin);
        self.files.needs = self.files.needs.and(needs);
        self.arm_upkeep(needs);
    }

    /// Deletes the segments below the start of a log at the next check, because an operator has deleted records.
    pub(crate) fn expect_retention(&mut self) {
        self.arm_upkeep(Needs {
            retention: Some(self.timed.now()),
            compaction: None,
        });
    }

    /// Runs the tasks whose timers are due. A suspended process leaves them out.
    pub(crate) fn advance_files(&mut self) {
        let now = self.timed.now();
        if self.next_upkeep().is_none_or(|next| now < next) {
            return;
        }
        let timers = self.files.timers_mut().iter_mut();
        let fired = timers.flat_map(|(id, own)| own.fire(now).map(move |task| (*id, task)));
        let mut due: Vec<(BrokerId, Task)> = fired.collect();
        due.retain(|(id, _)| is_working(&self.timed.world, *id));
        for partition in self.timed.world.config().all_partitions().collect::<Vec<_>>() {
            let settings = self.log_settings_of(partition);
            for id in self.replicas_of(partition) {
                for (_, task) in due.iter().filter(|(own, task)| *own == id && task.concerns(&settings)) {
                    self.run_task(*task, (id, partition), &settings);
                }
            }
        }
        self.plan_upkeep();
    }

    /// Returns true if a topic keeps only the newest records, so that an operator cannot delete any.
    pub(crate) fn is_only_compacted(&self, name: &str) -> bool {
        let settings = self.log_settings(name);
        topic(self.timed.world.config(), name).is_some() && settings.compacts && !settings.deletes
    }

    fn intervals(&self) -> Intervals {
        Intervals::read(|name| self.given.of_file(name))
    }

    fn arm_upkeep(&mut self, needs: Needs) {
        let (now, intervals) = (self.timed.now(), self.intervals());
        self.files
            .timers_mut()
            .values_mut()
            .for_each(|own| own.arm(now, needs, &intervals));
    }

    fn run_task(&mut self, task: Task, (id, partition): (BrokerId, Partition), settings: &LogSettings) {
        self.update_files(id, partition);
        let Some(log) = self.log(id, partition) else { return };
        let stable = match task {
            Task::Compaction => self.visible_end((id, partition), Isolation::ReadCommitted),
            Task::Retention => log.high_watermark(),
        };
        let standing = Standing {
            leads: self.leader(partition) == Some(id),
            bounds: Bounds {
                high_watermark: log.high_watermark().0.into(),
                start: log.start().0.into(),
            },
            stable: stable.0.into(),
        };
        let now = self.files.milliseconds(self.timed.now());
        let replica = self.files.replicas.get_mut(&(id, partition));
        let text = match replica.and_then(|replica| replica.files.run(task, now, standing, settings)) {
            Some(Cleaned::StartsAt(start)) => {
                // No operator waits for the response.
                let answered = self.answered.take();
                let command = Command::DeleteRecords(partition, Some(Offset(start as u32)));
                self.perform(&Action::Command(Node::Broker(id), command));
                self.answered = answered;
                format!("retention deletes old segments, the log starts at offset {start}")
            }
            Some(Cleaned::Removed(1)) if standing.leads => "compaction removes 1 record".to_owned(),
            Some(Cleaned::Removed(count)) if standing.leads => format!("compaction removes {count} records"),
            Some(Cleaned::Removed(_)) | None => return,
        };
        let name = name(self.timed.world.config(), partition);
        self.guide.noted(self.timed.now(), format!("{name}: {text}"));
    }
}
