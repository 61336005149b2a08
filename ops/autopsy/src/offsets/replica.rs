//! Follows the log of one replica through its observations: its end in each leader epoch, and the records that it drops.

use models::terms::ids::BrokerId;

use super::comparison::kept_log;
use crate::evidence::{ProcessEvent, Replica, ReplicaEvent, Role};
use crate::history::{PartitionEntry, Step};
use crate::time::{SECOND, Time};

/// The time by which a log line may precede the record that caused it, because clocks differ.
const SKEW: i64 = 2 * SECOND;

/// The log end offset of a replica, or a lower bound of it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LogEnd {
    pub offset: u64,
    /// False for a lower bound.
    pub is_exact: bool,
}

impl LogEnd {
    pub(crate) fn exact(offset: u64) -> Self {
        Self { offset, is_exact: true }
    }
}

/// The time in which a replica leads or follows in one leader epoch.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Term {
    pub epoch: Option<u32>,
    /// The epoch of the next term. `None` for the last one.
    pub until: Option<u32>,
    /// A lower bound of the log end offset at the end of the term.
    pub end: u64,
    /// The time at which the log had exactly this end, unless it has grown since.
    pub exact_at: Option<Time>,
    /// Whether the log had this end while the partition had no leader.
    pub is_final: bool,
    /// A lower bound of the high watermark.
    pub committed: u64,
    /// Whether the disk has lost the log, or its end. The later end then says nothing about the records of the term.
    pub has_lost_records: bool,
    pub leads: bool,
    pub leads_next: bool,
    /// Whether `state-change.log` has the start of the term, so that no other term can be hidden in it.
    pub is_logged: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum DropCause {
    /// The replica truncates its log to follow a leader.
    Truncation,
    /// The broker starts with a shorter log, with an empty one, or with the copy in another directory.
    ShorterLog,
    EmptyDisk,
    Swap,
}

/// Records that a replica has dropped.
#[derive(Clone, Copy, Debug)]
pub(super) struct DroppedRecords {
    pub way: DropCause,
    pub time: Time,
    pub from: u64,
    /// The state of the log before.
    pub before: Term,
    /// The epoch of the term in which the records were appended, and that of the leader without them.
    pub epochs: (Option<u32>, Option<u32>),
}

/// A leader that is elected again without having seen the elections in between.
#[derive(Clone, Copy, Debug)]
pub(super) struct MissedElections {
    pub time: Time,
    /// Its new epoch, and its uncommitted records at that time.
    pub role: Role,
}

#[derive(Debug, Default)]
pub(super) struct ReplicaHistory {
    pub terms: Vec<Term>,
    pub open: Term,
    pub cuts: Vec<DroppedRecords>,
    /// The start offsets of the leader epochs that it has led.
    pub starts: Vec<(u32, u64)>,
    /// The start offsets of the leader epochs in its checkpoint and in its batches.
    pub stored_starts: Vec<(u32, u64)>,
    /// Whether its segments were copied before the log had grown to its end in the other files.
    pub has_outdated_copy: bool,
    /// The last leader epoch before each start of its broker.
    pub restarts_after: Vec<u32>,
    /// The offsets at which a recovery has cut the log, each with the last leader epoch before.
    pub recoveries: Vec<(Option<u32>, u64)>,
    pub missed: Vec<MissedElections>,
    /// The exact ends with their times.
    pub ends: Vec<(Time, u64)>,
    /// Records that its disk has lost. They are lost to the partition if it leads before it has fetched them again.
    deficit: Option<DroppedRecords>,
    topic: Option<u64>,
    is_deleted: bool,
    last_seen: Time,
}

impl ReplicaHistory {
    /// Walks through all evidence of a replica. Returns `None` if it is of an earlier topic of the same name.
    pub fn of(entry: PartitionEntry<'_>, id: BrokerId, replica: &Replica) -> Option<Self> {
        let has_server_log = entry.history.has_server_log(id);
        let is_current = |time: Time| {
            entry.history.has_local_times || entry.topic.created.is_none_or(|created| time.since(created) >= -SKEW)
        };
        let mut walk = Self::default();
        for (at, seen) in replica.seen.iter().filter(|(at, _)| is_current(at.time)) {
            walk.last_seen = at.time;
            match *seen {
                ReplicaEvent::Role(role) => {
                    // A process that has just started acts on old metadata until it is registered.
                    let elected = entry
                        .partition
                        .election(role.epoch)
                        .map(|at| entry.partition.steps[at].time);
                    let is_old = walk
                        .deficit
                        .zip(elected)
                        .is_some_and(|(cut, elected)| elected.since(cut.time) < -SKEW);
                    walk.role(id, at.time, role, has_server_log, is_old);
                    // With ZooKeeper, a leader that restarts while no controller runs goes on in its epoch.
                    if entry.history.control.has_zookeeper && role.leader == Some(id) {
                        walk.settle_deficit(role, true);
                    }
                }
                other => walk.observe(at.time, other),
            }
        }
        if walk
            .topic
            .zip(entry.topic.id)
            .is_some_and(|(logged_id, id)| logged_id != id.0 as u64)
        {
            return None;
        }
        walk.lead_without_line(entry, id);
        walk.add_files(entry, id, replica);
        let has_joined = |pair: &[Step]| {
            !pair[0].state.isr.contains(&id) && pair[1].state.isr.contains(&id) && pair[1].state.leader != Some(id)
        };
        let mut joins = entry.partition.steps.windows(2).filter(|pair| has_joined(pair));
        let end = walk.open.end;
        walk.deficit
            .take_if(|cut| end >= cut.before.end || joins.any(|pair| pair[1].time >= cut.time));
        Some(walk)
    }

    fn observe(&mut self, time: Time, seen: ReplicaEvent) {
        if matches!(seen, ReplicaEvent::Loaded(_) | ReplicaEvent::Created) {
            self.restarts_after.extend(self.open.epoch);
        }
        match seen {
            ReplicaEvent::Topic(id) => {
                if self.topic.is_some_and(|old| old != id) {
                    *self = Self::default();
                }
                self.topic = Some(id);
            }
            ReplicaEvent::Loaded(end) => self.exact(time, end, Some(DropCause::ShorterLog)),
            ReplicaEvent::Recovered(end) => self.recoveries.push((self.open.epoch, end)),
            ReplicaEvent::Created => {
                self.open.has_lost_records = true;
                self.exact(time, 0, Some(DropCause::EmptyDisk));
            }
            ReplicaEvent::Swapped { kept, removed } => {
                self.exact(time, removed, None);
                self.exact(time, kept, Some(DropCause::Swap));
            }
            // A broker writes a last snapshot of a log that it deletes.
            ReplicaEvent::AtLeast(_) | ReplicaEvent::Committed(_) if self.is_deleted => {}
            ReplicaEvent::AtLeast(end) => self.open.raise(end),
            ReplicaEvent::Committed(end) => {
                self.open.committed = self.open.committed.max(end);
                self.open.raise(end);
            }
            ReplicaEvent::Truncated(from) => {
                // A follower can pass through several terms before it fetches.
                let has_written = |at: &usize| *at == 0 || self.terms[*at].leads || self.terms[at - 1].end <= from;
                let earlier = (0..self.terms.len())
                    .rfind(has_written)
                    .and_then(|at| self.terms[at].epoch);
                self.cuts.push(DroppedRecords {
                    way: DropCause::Truncation,
                    time,
                    from,
                    before: self.open,
                    epochs: (earlier, self.open.epoch),
                });
                self.exact(time, from, None);
            }
            ReplicaEvent::Deleted | ReplicaEvent::Gap => {
                (self.open, self.deficit) = (Term::default(), None);
                self.is_deleted = matches!(seen, ReplicaEvent::Deleted);
            }
            ReplicaEvent::Role(_) => {}
        }
    }

    /// Takes note of an exact end. If it is lower than before, `way` is how the disk has lost the rest.
    fn exact(&mut self, time: Time, end: u64, way: Option<DropCause>) {
        if let Some(way) = way.filter(|_| end < self.open.end) {
            let first = self.deficit.unwrap_or(DroppedRecords {
                way,
                time,
                from: end,
                before: self.open,
                epochs: (self.open.epoch, None),
            });
            self.deficit = Some(DroppedRecords { from: end, ..first });
            self.open.has_lost_records = true;
        }
        self.open.is_final &= end == self.open.end;
        (self.open.end, self.open.exact_at) = (end, Some(time));
        self.open.committed = self.open.committed.min(end);
        self.is_deleted = false;
        self.ends.push((time, end));
    }

    fn role(&mut self, id: BrokerId, time: Time, role: Role, has_server_log: bool, is_old: bool) {
        // Without `server.log`, a follower's truncation looks like a loss of its disk.
        let way = (has_server_log || self.open.leads).then_some(if role.end == 0 {
            DropCause::EmptyDisk
        } else {
            DropCause::ShorterLog
        });
        self.exact(time, role.end, way);
        // A new process knows no earlier epoch.
        if role.is_state_change && role.previous_epoch.is_none() {
            self.restarts_after.extend(self.open.epoch);
        }
        self.open.committed = self.open.committed.max(role.committed);
        self.open.epoch = self.open.epoch.or(role.previous_epoch);
        let Some(leader) = role.leader else {
            self.open.is_final = true;
            return;
        };
        let leads = leader == id;
        if self.open.epoch >= Some(role.epoch) {
            self.open.is_logged |= role.is_state_change;
            return;
        }
        if !is_old {
            self.settle_deficit(role, leads);
        }
        if leads && !is_old {
            self.starts.push((role.epoch, role.end));
        }
        if leads && role.led_before && role.previous_epoch.is_some_and(|epoch| role.epoch - epoch > 1) {
            self.missed.push(MissedElections { time, role });
        }
        self.terms.push(Term {
            until: Some(role.epoch),
            leads_next: leads,
            ..self.open
        });
        self.open = Term {
            epoch: Some(role.epoch),
            is_final: false,
            has_lost_records: false,
            is_logged: role.is_state_change,
            leads,
            ..self.open
        };
    }

    /// A follower fetches the records again that its disk has lost. If the replica leads, the partition has lost them.
    fn settle_deficit(&mut self, role: Role, leads: bool) {
        if let Some(cut) = self.deficit.take().filter(|cut| leads && role.end < cut.before.end) {
            let epochs = (cut.epochs.0, Some(role.epoch));
            self.cuts.push(DroppedRecords {
                from: role.end,
                epochs,
                ..cut
            });
        }
    }

    /// Turns a deficit into a cut if the replica has become the leader, and no `state-change.log` has that line.
    fn lead_without_line(&mut self, entry: PartitionEntry<'_>, id: BrokerId) {
        let (Some(cut), steps) = (self.deficit, &entry.partition.steps) else {
            return;
        };
        let next = steps
            .iter()
            .find(|step| step.time >= cut.time && step.state.leader.is_some());
        let leads = next.map_or(steps.is_empty() && cut.way == DropCause::Swap, |step| {
            step.state.leader == Some(id)
        });
        if leads && !entry.history.has_state_changes(id) {
            let epochs = (cut.epochs.0, next.map(|step| step.epochs.leader));
            self.cuts.push(DroppedRecords { epochs, ..cut });
            self.deficit = None;
        }
    }

    /// Whether the broker has started after the last line about this log, and the partition has no leader. The lines then say
    /// nothing about what the disk has kept.
    fn is_unseen_since_start(&self, entry: PartitionEntry<'_>, id: BrokerId) -> bool {
        let life = entry.history.life(id);
        let start = life.iter().rfind(|(_, event)| *event == ProcessEvent::Serving);
        let is_leaderless = entry.partition.state().is_some_and(|state| state.leader.is_none());
        is_leaderless && start.is_some_and(|(at, _)| at.time > self.last_seen)
    }

    /// Adds the checkpoints and segments, and determines whether the log can have grown since its last observation.
    fn add_files(&mut self, entry: PartitionEntry<'_>, id: BrokerId, replica: &Replica) {
        let steps = &entry.partition.steps;
        let leaderless = entry.partition.after_last_led(steps.len());
        let mut life = entry.history.life(id).iter();
        // A clean shutdown logs the end of each log that has grown, unless its directory has failed.
        let is_offline = entry.has_failed_directory(id);
        let has_stopped = life
            .rfind(|(_, life)| *life != ProcessEvent::Expired)
            .is_some_and(|(at, life)| {
                *life == ProcessEvent::Stopped && at.time >= self.last_seen && self.last_seen > Time(0) && !is_offline
            });
        let is_unseen_since_start = self.is_unseen_since_start(entry, id);
        let open = &mut self.open;
        open.is_final |= has_stopped
            || leaderless
                .zip(open.exact_at)
                .is_some_and(|(step, time)| time >= step.time);
        open.is_final &= has_stopped || entry.partition.state().is_none_or(|state| state.leader.is_none());
        let kept = kept_log(entry, id);
        self.stored_starts.extend(replica.epochs.iter().flatten());
        for pair in kept.iter().flat_map(|kept| kept.runs.windows(2)) {
            let is_adjacent = pair[0].offsets.end == pair[1].offsets.start;
            self.stored_starts
                .extend(is_adjacent.then_some((pair[1].epoch, pair[1].offsets.start)));
        }
        if let Some(end) = kept.as_ref().map(|kept| kept.end).or(replica.data_end) {
            // The copy of a log that is in use can be older than the other files.
            let is_at_rest = entry.history.is_down_or_unknown(id) || is_unseen_since_start || is_offline;
            let is_short = end < open.end.max(replica.checkpoint.unwrap_or(0));
            match (is_short, is_at_rest) {
                (true, true) => {
                    open.raise(replica.checkpoint.filter(|_| self.cuts.is_empty()).unwrap_or(0));
                    self.exact(entry.history.end(), end, Some(DropCause::ShorterLog));
                    self.open.is_final = true;
                }
                (true, false) if kept.is_none() => {}
                (true, false) if end < open.end && kept.as_ref().is_some_and(|kept| kept.first_damage.is_none()) => {
                    self.has_outdated_copy = true;
                }
                // A broker that has cut its log at its start writes the checkpoint only later.
                (true, false) | (false, _) => (open.end, open.is_final) = (end, true),
            }
        }
        let open = &mut self.open;
        // The checkpoint is written every five seconds, so it can be older than a truncation.
        let is_outdated = open.is_final
            || self
                .cuts
                .last()
                .is_some_and(|cut| replica.checkpoint > Some(cut.from) && open.end <= cut.from);
        if let Some(committed) = replica.checkpoint.filter(|_| self.deficit.is_none()) {
            open.committed = open.committed.max(if is_outdated {
                committed.min(open.end)
            } else {
                committed
            });
            open.raise(open.committed);
        }
        let of_checkpoint = replica.epochs.iter().flatten().map(|(epoch, _)| *epoch).max();
        let of_batches = kept.and_then(|kept| Some(kept.runs.last()?.epoch));
        open.epoch = open.epoch.max(of_checkpoint).max(of_batches);
    }

    /// Returns the end that the log had before its disk lost records.
    pub(crate) fn end_before_deficit(&self) -> Option<LogEnd> {
        self.deficit.map(|cut| LogEnd {
            offset: cut.before.end,
            is_exact: cut.before.is_final,
        })
    }

    /// Whether its disk has lost records that it has not fetched again.
    pub(crate) fn has_deficit(&self) -> bool {
        self.deficit.is_some()
    }
}

impl Term {
    fn raise(&mut self, end: u64) {
        if end > self.end {
            (self.end, self.exact_at, self.is_final) = (end, None, false);
        }
    }

    /// Whether the log had exactly this end when the term was over.
    pub(crate) fn is_exact(&self) -> bool {
        self.is_final || self.until.is_some() && self.exact_at.is_some()
    }
}
