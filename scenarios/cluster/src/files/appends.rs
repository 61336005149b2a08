//! Follows each append: notes its time, stores what the leader has sent, and decides where a segment rolls.

use std::collections::BTreeMap;

use models::Kafka;
use models::fact::Fact;
use models::message::{Command, FetchResult, Msg};
use models::replication::segments::{ActiveSegment, Segment};
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::Batch;
use models::terms::disks::LogCommand;
use models::terms::ids::{BrokerId, Node};
use sim_core::{Action, Op};

use super::segments::{Compacted, Files, LogManager, Replica, Written};
use crate::metadata::elected_leader;
use crate::state::{Place, life, log};

/// The number of times of batches that may be kept beyond those of all logs.
const STALE_TIMES_MAX: usize = 1_000;

/// Returns a command for the log of a replica.
pub(crate) fn log_command((broker, partition): Place, command: LogCommand) -> Action<Kafka> {
    Action::Command(Node::Broker(broker), Command::Log(partition, command))
}

impl Files {
    pub(crate) fn has_commands(&self) -> bool {
        !self.commands.is_empty()
    }

    /// Returns the rolls and deletions that follow from the last step.
    pub(crate) fn take_commands(&mut self) -> Vec<Action<Kafka>> {
        let commands = self.commands.drain(..);
        commands.map(|(place, command)| log_command(place, command)).collect()
    }

    /// Drops the times of the batches that no log has, so that a run of hours has bounded memory.
    fn forget_times(&mut self, values: &[Value]) {
        if self.times.len() <= STALE_TIMES_MAX + self.tracked.values().map(|own| own.tail.0).sum::<usize>() {
            return;
        }
        let logs = values
            .iter()
            .filter_map(|value| if let Value::Log(log) = value { Some(log) } else { None });
        let firsts = logs
            .flat_map(|log| log.batches())
            .filter_map(|batch| batch.records.first());
        self.times = firsts
            .filter_map(|first| Some((*first, *self.times.get(first)?)))
            .collect();
    }
}

impl LogManager<'_, '_> {
    /// Follows the logs and the responses of the last action. Returns a sentence for each follower that misses a tombstone.
    pub(super) fn note_appends(&mut self) -> Vec<String> {
        let (timed, mut sentences) = (&self.core.timed, Vec::new());
        for at in &timed.scratch.written {
            if let (Slot::Log(id, partition), Value::Log(log)) = (timed.world.slots()[*at], &timed.world.values()[*at])
            {
                sentences.extend(self.follow_log((id, partition), log));
            }
        }
        for (slot, op) in &timed.scratch.ops {
            match (*slot, op) {
                (Slot::Queue(Node::Broker(leader), Node::Broker(follower), _), Op::Push(Msg::Fetched(fetched))) => {
                    if let FetchResult::Records { batches, .. } = &fetched.result {
                        self.note_sent(leader, (follower, fetched.partition), batches);
                    }
                }
                // With real clients, no retention check deletes the segments of a follower.
                (_, Op::Record(Node::Broker(id), Fact::Forgotten(partition, below))) => {
                    let second_base = log(&timed.world, *id, *partition).segment_bases().nth(1);
                    if second_base.is_some_and(|base| base <= *below) {
                        let command = LogCommand::DeleteSegments(*below);
                        self.files.commands.push(((*id, *partition), command));
                    }
                }
                _ => {}
            }
        }
        sentences
    }

    /// Keeps the compacted batches of a response, because the leader can compact again before it arrives.
    fn note_sent(&mut self, leader: BrokerId, follower: Place, batches: &[Batch]) {
        let Some(source) = self.files.replicas.get(&(leader, follower.1)) else {
            self.files.sent.remove(&follower);
            return;
        };
        let left = |batch: &Batch| Some((Written::of(batch), source.compacted(batch)?.cloned()));
        let sent: Compacted = batches.iter().filter_map(left).collect();
        if sent.is_empty() {
            self.files.sent.remove(&follower)
        } else {
            self.files.sent.insert(follower, sent)
        };
    }

    fn follow_log(&mut self, place: Place, log: &Log) -> Option<String> {
        // Damage can raise the log start offset of a leader, and its followers adopt that (rule 6).
        let world = self.core.world();
        let has_directories = |id| life(world, id).directories.is_some();
        if log.segment_bases().nth(1).is_some_and(|base| base <= log.start())
            && log.local_segments().is_none()
            && world.config().broker_ids().any(has_directories)
        {
            self.expect_retention();
        }
        let batches = log.batches();
        let tracked = self.files.tracked.entry(place).or_default();
        let tail = (batches.len(), batches.last().map(Written::of));
        let (count, last) = std::mem::replace(&mut tracked.tail, tail);
        if count == 0 || batches.is_empty() {
            tracked.origin = log.segment_bases().next().unwrap_or_default();
        }
        let is_continued = batches
            .get(..count)
            .is_some_and(|known| known.last().map(Written::of) == last);
        if !tracked.rolled.is_empty() {
            let active_base = log.active_base();
            tracked.rolled.retain(|base| *base > active_base && *base < log.end());
        }
        if (count, last) == tail {
            return None;
        }
        let first_new = match last {
            _ if is_continued => count,
            Some(last) => batches.partition_point(|batch| batch.end() <= last.end),
            None => 0,
        };
        if !is_continued {
            // A load frees the oldest batches, which does not make the active segment smaller.
            let has_same_end = last.is_some() && batches[..first_new].last().map(Written::of) == last;
            if !has_same_end || log.has_irregular_files() {
                tracked.active = None;
            }
            self.files.forget_times(self.core.world().values());
        }
        let (appended, now) = (&batches[first_new..], self.core.milliseconds(self.core.now()));
        for first in appended.iter().filter_map(|batch| batch.records.first()) {
            self.files.times.entry(*first).or_insert(now);
        }
        let sent = (!appended.is_empty()).then(|| self.files.sent.remove(&place)).flatten();
        // The state of a compaction must not wait until a tool looks at the files. All else can be derived at any time.
        match &sent {
            Some(sent) => self.update_with(place, sent),
            None if !is_continued && self.files.replicas.contains_key(&place) => self.update_files(place.0, place.1),
            None => {}
        }
        self.roll_before(place, log, appended);
        sent.and_then(|_| self.missed_tombstone(place, appended))
    }

    /// Measures the active segment with these new batches, and orders a roll before each one that it cannot take.
    fn roll_before(&mut self, place: Place, log: &Log, appended: &[Batch]) {
        let Some(first_new) = appended.first().map(|batch| batch.base) else {
            return;
        };
        let settings = self.settings_of(place.1);
        let tracked = self.files.tracked.entry(place).or_default();
        let base = tracked.rolled.last().copied().unwrap_or(log.active_base());
        // A log that has never rolled takes its first batch for the base, so that base rises when a load frees batches.
        // After a roll by retention, the segment begins with the new batches instead.
        let may_have_risen = log.segment_bases().nth(1).is_none() && base < first_new;
        let known = tracked
            .active
            .take()
            .filter(|active| active.base() == i64::from(base.0) || may_have_risen && active.base() < i64::from(base.0));
        let unmeasured = if known.is_some() { first_new } else { base };
        let mut active = known.unwrap_or_else(|| ActiveSegment::new(base.0.into(), &settings));
        let mut rolled = Vec::new();
        let count = log
            .batches()
            .iter()
            .rev()
            .take_while(|batch| batch.base >= unmeasured)
            .count();
        for batch in &log.batches()[log.batches().len() - count..] {
            let Some(bytes) = self.stored_bytes(place, batch) else {
                continue;
            };
            let time = self.files.append_time(batch);
            if batch.base >= first_new && active.should_roll(time, bytes, &settings) {
                active = ActiveSegment::new(batch.base.0.into(), &settings);
                rolled.push(batch.base);
            }
            active.count(i64::from(batch.end().0) - 1, time, bytes);
        }
        let tracked = self.files.tracked.entry(place).or_default();
        tracked.active = Some(active);
        if rolled.is_empty() {
            return;
        }
        match log.local_segments() {
            Some(_) => tracked.rolled.extend(rolled),
            None => {
                let commands = rolled.into_iter().map(|base| (place, LogCommand::Roll(Some(base))));
                self.files.commands.extend(commands);
            }
        }
    }

    /// Describes a key that a follower keeps, because a compaction had removed its tombstone from these batches.
    fn missed_tombstone(&self, place: Place, appended: &[Batch]) -> Option<String> {
        let replica = self.files.replicas.get(&place)?;
        let written = appended.iter().flat_map(|batch| self.as_written(batch).records);
        let missed = written.filter(|record| record.value.is_none() && replica.files.is_removed(record.offset));
        let missed: BTreeMap<String, i64> = missed.filter_map(|record| Some((record.key?, record.offset))).collect();
        let leader = elected_leader(self.core.world(), place.1)?;
        let source = self.files.replicas.get(&(leader, place.1))?;
        missed.iter().find_map(|(key, tombstone)| {
            let (kept, has_value) = newest(replica, key)?;
            let partition = self.core.world().config().partition_name(place.1);
            (has_value && kept < *tombstone && newest(source, key).is_none()).then(|| {
                format!(
                    "the replicas of {partition} differ: broker {} keeps the deleted key {key} at offset {kept}, because \
                     broker {leader} has compacted its tombstone away before it was fetched (delete.retention.ms)",
                    place.0
                )
            })
        })
    }
}

/// Returns the offset of the newest record of a key, and whether it has a value.
fn newest(replica: &Replica, key: &str) -> Option<(i64, bool)> {
    let batches = replica.files.segments().iter().flat_map(Segment::batches);
    let mut records = batches.flat_map(|batch| &batch.records);
    let record = records.rfind(|record| record.key.as_deref() == Some(key))?;
    Some((record.offset, record.value.is_some()))
}
