//! Fires the timers of retention and compaction on each broker, and runs their tasks.

use models::message::Command;
use models::replication::remote_store;
use models::replication::segments::{Bounds, Cleaned, LogScheduler, LogSettings, Needs, Standing, Task};
use models::state::log::{FileEntry, Log};
use models::state::slots::Slot;
use models::terms::disks::LogCommand;
use models::terms::ids::{BrokerId, Node, Offset, Partition};
use models::terms::tiered::RemoteStorage;
use models::{Kafka, World};
use sim_core::{Action, Instant, Span};
use sim_formats::names::name;
use sim_tools::command::steps::Isolation;

use super::appends::log_command;
use super::segments::{Files, LogManager};
use crate::external::is_internal;
use crate::metadata::{elected_leader, replicas_of};
use crate::settings::ClusterSettings;
use crate::state::{Place, has_ended, is_working, replica, replica_log};

/// A task whose timer has fired, for one replica.
#[derive(Clone, Debug)]
pub(crate) struct LogTask {
    task: Task,
    broker: BrokerId,
    partition: Partition,
    settings: LogSettings,
}

/// The effect of a task on its replica.
#[derive(Clone, Debug)]
pub(crate) struct LogTaskResult {
    /// The commands that give the model's log the new start and the new segments.
    pub(crate) actions: Vec<Action<Kafka>>,
    /// The line for the journal.
    pub(crate) text: Option<String>,
}

/// Returns for how long after the last write retention and compaction can still change a segment.
pub(crate) fn log_tasks_last(world: &World<'_>, settings: &ClusterSettings) -> Span {
    let of_brokers = world.config().broker_ids().map(|id| settings.log_task_intervals(id));
    // Only the pause of the cleaner can differ between brokers.
    let Some(intervals) = of_brokers.max_by_key(|own| own.cleaner_pause) else {
        return Span::default();
    };
    let topics = world.config().topics.iter();
    let spans = topics.map(|topic| intervals.settled_after(&settings.log_settings(&topic.name)));
    spans.max().unwrap_or_default()
}

impl Files {
    /// Returns the next time at which segments may be deleted or compacted, after clients have written so many bytes.
    #[inline]
    pub(crate) fn next_task(&self, written: u64) -> Option<Instant> {
        // Each step asks, and a large cluster has many timers.
        match self.next.get() {
            Some((bytes, next)) if bytes == written => next,
            Some(_) | None => self.find_next_task(written),
        }
    }

    #[cold]
    fn find_next_task(&self, written: u64) -> Option<Instant> {
        let of_brokers = self.timers.values().filter_map(|scheduler| scheduler.next(written));
        let next = of_brokers.chain(self.remote_tasks).min();
        self.next.set(Some((written, next)));
        next
    }
}

impl LogManager<'_, '_> {
    /// Follows the last action. Returns a sentence for each follower whose records now differ from those of its leader.
    pub(crate) fn on_step(&mut self) -> Vec<String> {
        self.note_processes();
        self.note_appends()
    }

    /// Gives each process that has started its timers, and drops those of a process that has ended.
    fn note_processes(&mut self) {
        let timed = &self.core.timed;
        for place in &timed.scratch.written {
            let Slot::Life(id) = timed.world.slots()[*place] else {
                continue;
            };
            if has_ended(self.core.world(), id) {
                self.files.timers_mut().remove(&id);
            } else if !self.files.timers.contains_key(&id) {
                self.files.timers_mut().insert(id, LogScheduler::new(self.core.now()));
                self.arm_timers(self.files.needs);
            }
        }
    }

    /// Arms the timers that the settings of all topics need. The settings have changed, or the run begins.
    pub(crate) fn schedule_tasks(&mut self) {
        let world = self.core.world();
        let topics = world.config().topics.iter();
        let needs =
            topics.map(|topic| Needs::of(&self.core.settings.local_log_settings(&topic.name), self.core.begin()));
        self.files.needs = needs.fold(Needs::default(), Needs::and);
        for id in world.config().broker_ids().filter(|id| !has_ended(world, *id)) {
            let scheduler = LogScheduler::new(self.core.begin());
            self.files.timers_mut().entry(id).or_insert(scheduler);
        }
        self.arm_timers(self.files.needs);
    }

    /// Arms the timers that a new topic needs.
    pub(crate) fn schedule_tasks_of(&mut self, topic: &str) {
        let needs = Needs::of(&self.core.settings.local_log_settings(topic), self.core.begin());
        self.files.needs = self.files.needs.and(needs);
        self.arm_timers(needs);
    }

    /// Deletes the segments below the start of a log at the next check, because that start has moved.
    pub(crate) fn expect_retention(&mut self) {
        self.arm_timers(Needs {
            retention: Some(self.core.now()),
            compaction: None,
        });
    }

    fn arm_timers(&mut self, needs: Needs) {
        self.schedule_remote_tasks();
        let now = self.core.now();
        for (broker, scheduler) in self.files.timers_mut() {
            scheduler.arm(now, needs, &self.core.settings.log_task_intervals(*broker));
        }
    }

    /// Fires the timers that are due, and returns their tasks. A suspended process leaves them out.
    ///
    /// Differs from Kafka: a paused broker skips the checks of retention that fall into its pause. Kafka runs the check
    /// when it resumes. This can hide a deletion right after the pause.
    pub(crate) fn take_due_tasks(&mut self) -> Vec<LogTask> {
        let now = self.core.now();
        let world = self.core.world();
        let timers = self.files.timers_mut().iter_mut();
        let fired = timers.flat_map(|(id, scheduler)| scheduler.fire(now).map(move |task| (*id, task)));
        let mut fired: Vec<(BrokerId, Task)> = fired.collect();
        fired.retain(|(id, _)| is_working(world, *id));
        let mut tasks = Vec::new();
        for partition in world.config().all_partitions() {
            let settings = self
                .core
                .settings
                .local_log_settings(&world.config().topic_of(partition).name);
            for broker in replicas_of(world, partition) {
                for &(_, task) in fired
                    .iter()
                    .filter(|(id, task)| *id == broker && task.concerns(&settings))
                    .filter(|(_, task)| self.is_worth_running(*task, (broker, partition), &settings))
                {
                    tasks.push(LogTask {
                        task,
                        broker,
                        partition,
                        settings: settings.clone(),
                    });
                }
            }
        }
        tasks
    }

    /// Returns false for the tasks that a cluster with external clients leaves out, because segments take as much memory as the records.
    ///
    /// Differs from Kafka: with real clients, followers run no retention check, to save memory, and only adopt the
    /// leader's log start offset. Tiered topics are an exception. In Kafka, each replica runs the check. This can hide
    /// a new leader that has deleted more than its predecessor. The verdict stands, because those records are beyond
    /// their retention.
    fn is_worth_running(&self, task: Task, (broker, partition): Place, settings: &LogSettings) -> bool {
        if !self.core.settings.has_external_clients() || self.core.world().config().tier_settings(partition).is_some() {
            return true;
        }
        let world = self.core.world();
        // No record is older than the cluster.
        let age_max = self.core.milliseconds(self.core.now());
        let may_expire = settings.retention_ms.is_some_and(|ms| ms < age_max) || settings.retention_bytes.is_some();
        let leads = elected_leader(world, partition) == Some(broker);
        !is_internal(&world.config().topic_of(partition).name)
            && (task == Task::Compaction || leads && settings.deletes && may_expire)
    }

    /// Returns the commands that stand for a task, if its topic copies segments to the remote store.
    pub(crate) fn tiered_task(&mut self, due: &LogTask) -> Option<Vec<Action<Kafka>>> {
        let store = remote_store(self.core.world(), due.partition)?;
        (store.settings.storage == RemoteStorage::Enabled)
            .then(|| self.local_retention(due.broker, due.partition, &due.settings))
    }

    /// Deletes or compacts the segments of a replica. Returns `None` if the task leaves the replica out.
    pub(crate) fn run_task(&mut self, due: &LogTask) -> Option<LogTaskResult> {
        let LogTask {
            task,
            broker,
            partition,
            ..
        } = *due;
        let (world, place) = (self.core.world(), (broker, partition));
        let log = replica_log(world, broker, partition)?;
        // Kafka: `LogCleanerManager.markPartitionUncleanable`. The cleaner validates each batch.
        if replica(world, broker, partition).has_failed_log || task == Task::Compaction && has_invalid_batch(log) {
            return None;
        }
        self.update_files(broker, partition);
        // The cleaner stops at the last stable offset, because a later record may still be aborted.
        let stable = match task {
            Task::Compaction => self.core.visible_end((broker, partition), Isolation::ReadCommitted),
            Task::Retention => log.high_watermark(),
        };
        let standing = Standing {
            leads: elected_leader(world, partition) == Some(broker),
            bounds: Bounds {
                high_watermark: log.high_watermark().0.into(),
                start: log.start().0.into(),
            },
            stable: stable.0.into(),
        };
        let now = self.core.milliseconds(self.core.now());
        let before = self.bases(place, log);
        let own = self.files.replicas.get_mut(&place)?;
        let cleaned = own.files.run(task, now, standing, &due.settings);
        own.compacted_end = own.compacted_end.max(Offset(own.files.cleaned() as u32));
        let after: Vec<Offset> = own
            .files
            .segments()
            .iter()
            .map(|one| Offset(one.base() as u32))
            .collect();
        if after[0] > before[0] {
            // An open transaction outlasts its deleted batches, so the state must have read them. Kafka has a snapshot for that.
            drop(self.core.producers(place));
        }
        let mut commands = Vec::new();
        match log.local_segments() {
            Some(_) => own.deleted_below = after[0],
            None => commands = segment_commands(&before, &after),
        }
        let mut actions: Vec<_> = commands.into_iter().map(|one| log_command(place, one)).collect();
        let text = match cleaned {
            Some(Cleaned::StartsAt(start)) => {
                // The log deletes only segments below its start.
                let command = Command::DeleteRecords(partition, Some(Offset(start as u32)));
                actions.insert(0, Action::Command(Node::Broker(broker), command));
                Some(format!(
                    "retention deletes old segments, the log starts at offset {start}"
                ))
            }
            Some(Cleaned::Removed(1)) if standing.leads => Some("compaction removes 1 record".to_owned()),
            Some(Cleaned::Removed(count)) if standing.leads => Some(format!("compaction removes {count} records")),
            Some(Cleaned::Removed(_)) | None => None,
        };
        let text = text.map(|text| format!("{}: {text}", name(world.config(), partition)));
        Some(LogTaskResult { actions, text })
    }
}

fn has_invalid_batch(log: &Log) -> bool {
    log.has_irregular_files()
        && log
            .files()
            .iter()
            .flat_map(|file| &file.entries)
            .any(FileEntry::is_invalid)
}

/// Returns the commands that change the base offsets of a log's segments as a task has done.
fn segment_commands(before: &[Offset], after: &[Offset]) -> Vec<LogCommand> {
    let rolled = after.last().filter(|base| Some(*base) > before.last());
    let rolled = rolled.map(|base| LogCommand::Roll(Some(*base)));
    let joined = before
        .iter()
        .filter(|base| **base > after[0] && after.binary_search(base).is_err());
    let deleted = (after[0] > before[0]).then_some(LogCommand::DeleteSegments(after[0]));
    let joined = joined.map(|base| LogCommand::Join(*base));
    rolled.into_iter().chain(joined).chain(deleted).collect()
}
