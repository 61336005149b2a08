//! Gives the handlers of tiered storage the facts of the files: where segments roll, their sizes, and which have passed a limit.
//!
//! The handlers decide what is copied and deleted. A trace has these commands as steps, so its replay needs no sizes.
//!
//! Differs from Kafka: a new topic can be tiered although the brokers lack `remote.log.storage.system.enable`. Kafka refuses it.

use models::message::Command;
use models::replication::remote_store;
use models::replication::segments::{Bounds, LogSettings};
use models::state::log::Log;
use models::terms::Batch;
use models::terms::ids::{BrokerId, Node, Offset, Partition};
use models::terms::tiered::{Expired, TierCommand};
use models::{Kafka, World};
use sim_core::{Action, Instant};

use super::segments::LogManager;
use crate::metadata::{replicas_of, working_leader};
use crate::state::{is_working, replica_log};

/// Returns a command for the state that the replicas of a partition share. Any of its brokers can take it.
pub(crate) fn shared_command(world: &World<'_>, partition: Partition, command: TierCommand) -> Action<Kafka> {
    let broker = working_leader(world, partition).unwrap_or(world.config().placed(partition).hosts[0]);
    replica_command(broker, partition, command)
}

fn replica_command(broker: BrokerId, partition: Partition, command: TierCommand) -> Action<Kafka> {
    Action::Command(Node::Broker(broker), Command::Tier(partition, command))
}

/// Returns the partitions that can be tiered.
pub(crate) fn tiered_partitions(world: &World<'_>) -> Vec<Partition> {
    let topics = world.config().tiers.keys();
    topics.flat_map(|topic| world.config().partitions_of(*topic)).collect()
}

impl LogManager<'_, '_> {
    /// Arms the timer of `remote.log.manager.task.interval.ms`.
    ///
    /// Differs from Kafka: in a timed run, all replicas share the timer of `remote.log.manager.task.interval.ms`. In Kafka, each
    /// task counts from the change of its replica's role. A deleted local segment also leaves no `.deleted` file.
    pub(super) fn schedule_remote_tasks(&mut self) {
        let config = self.core.world().config();
        if !config.tiers.is_empty() && self.files.remote_tasks.is_none() {
            self.files.remote_tasks = Some(self.core.now() + config.times.remote_tasks);
            self.files.next.set(None);
        }
    }

    /// Returns the commands that give the tasks of all tiered replicas their work, if their timer is due.
    pub(crate) fn take_due_remote_tasks(&mut self, now: Instant) -> Vec<Action<Kafka>> {
        if self.files.remote_tasks.take_if(|due| *due <= now).is_none() {
            return Vec::new();
        }
        let world = self.core.world();
        let mut commands = Vec::new();
        for partition in tiered_partitions(world) {
            commands.extend(self.retention_commands(partition));
            let replicas = replicas_of(world, partition);
            for broker in replicas.into_iter().filter(|id| is_working(world, *id)) {
                commands.extend(self.segments_command(broker, partition));
            }
        }
        commands
    }

    /// Returns the commands that bring the limits of retention and the settings of a partition up to date.
    pub(crate) fn retention_commands(&self, partition: Partition) -> Vec<Action<Kafka>> {
        let world = self.core.world();
        let exists = !replicas_of(world, partition).is_empty();
        let Some(store) = remote_store(world, partition).filter(|_| exists) else {
            return Vec::new();
        };
        let topic = &world.config().topic_of(partition).name;
        let log = working_leader(world, partition).and_then(|leader| replica_log(world, leader, partition));
        let expired = log.map(|log| self.expired(log, &self.core.settings.log_settings(topic)));
        let is_new = |now: &Expired| now.by_time > store.expired.by_time || now.by_size > store.expired.by_size;
        let settings = self.core.settings.tier_settings(topic);
        let commands = [
            expired.filter(is_new).map(TierCommand::Expire),
            (settings != store.settings).then_some(TierCommand::Configure(settings)),
        ];
        let needed = commands.into_iter().flatten();
        needed
            .map(|command| shared_command(world, partition, command))
            .collect()
    }

    fn expired(&self, log: &Log, settings: &LogSettings) -> Expired {
        let now = self.core.time_of_day();
        let is_old = |batch: &&Batch| {
            settings
                .retention_ms
                .is_some_and(|limit| now - self.files.time_of(batch) >= limit)
        };
        let by_time = log.batches().iter().take_while(is_old).last().map(Batch::end);
        let mut kept_bytes = 0;
        let last_surplus = settings.retention_bytes.and_then(|limit| {
            log.batches().iter().rev().find(|batch| {
                let is_surplus = kept_bytes >= limit;
                kept_bytes += self.core.records.batch_bytes(batch);
                is_surplus
            })
        });
        Expired {
            by_time: by_time.unwrap_or_default(),
            by_size: last_surplus.map(Batch::end).unwrap_or_default(),
        }
    }

    /// Returns the command with the segments of a replica's files, unless its log has the same ones.
    fn segments_command(&mut self, broker: BrokerId, partition: Partition) -> Option<Action<Kafka>> {
        let log = replica_log(self.core.world(), broker, partition)?;
        let known = log.local_segments()?.all(log.end());
        let known: Vec<(Offset, u64)> = known.map(|segment| (segment.extent.base, segment.bytes)).collect();
        let files = self.segments(broker, partition)?.iter();
        let measured: Vec<(Offset, u64)> = files.map(|file| (Offset(file.base() as u32), file.size())).collect();
        (!known.ends_with(&measured)).then(|| replica_command(broker, partition, TierCommand::Segments(measured)))
    }

    /// Returns the commands for the periodic check of a tiered replica against these local limits.
    pub(super) fn local_retention(
        &mut self,
        broker: BrokerId,
        partition: Partition,
        limits: &LogSettings,
    ) -> Vec<Action<Kafka>> {
        self.update_files(broker, partition);
        let Some(log) = replica_log(self.core.world(), broker, partition) else {
            return Vec::new();
        };
        let bounds = Bounds {
            high_watermark: log.high_watermark().0.into(),
            start: log.start().0.into(),
        };
        // The segments that a topic without tiers would lose are those past the limits.
        let mut untiered = self.files.replicas[&(broker, partition)].files.clone();
        untiered.retain(self.core.milliseconds(self.core.now()), bounds, limits);
        let expired_below = Offset(untiered.segments()[0].base() as u32);
        if expired_below <= log.local_base() {
            return Vec::new();
        }
        // The expiration task reads the new sizes, so the limits have to be of the same moment.
        let mut commands = self.retention_commands(partition);
        commands.extend(self.segments_command(broker, partition));
        commands.push(replica_command(
            broker,
            partition,
            TierCommand::RetainLocal(expired_below),
        ));
        commands
    }
}
