//! A partition with two replicas whose old records are compacted or deleted, while a reader follows them.
//!
//! [`LogFiles`] decides which records go.

use std::fmt::{self, Display, Formatter};

use models::replication::segments::{Bounds, LogFiles, LogSettings, Segment, StoredBatch, StoredRecord};
use sim_search::{Findings, Steps, System};

use crate::Guard;

/// The leader has the newest committed record of each key, unless it is a tombstone.
pub const KEEPS_NEWEST: &str = "compaction-keeps-newest";
/// At the end of the log, a reader has the newest value of each key.
pub const READS_NEWEST: &str = "reader-knows-newest";
/// Retention deletes only committed records.
pub const START_COMMITTED: &str = "retention-keeps-uncommitted";
/// A reader notices that records were deleted before it has read them.
const SKIPS_NOTHING: &str = "no-reader-falls-off-silently";
/// A compaction has removed a tombstone.
const TOMBSTONE_REMOVED: &str = "tombstone-removed";
/// A compaction or a retention has removed a record.
const RECORD_REMOVED: &str = "record-removed";

/// The value of `cleanup.policy`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Policy {
    /// Keeps the newest record of each key.
    Compact,
    /// Deletes the oldest records.
    Delete,
}

/// A partition with its bounds and rules.
///
/// ```
/// use sim_specs::Guard;
/// use sim_specs::storage::cleaner::{Cleaner, Policy};
/// use sim_search::search::{Search, Verdict};
///
/// let cleaner = Cleaner::new(Policy::Compact, 3);
/// assert!(matches!(Search::breadth_first().run(&cleaner).verdict, Verdict::Holds));
/// let unbounded = Cleaner { high_watermark: Guard::Off, ..cleaner };
/// assert!(matches!(Search::breadth_first().run(&unbounded).verdict, Verdict::Violated { .. }));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cleaner {
    /// `cleanup.policy`
    pub policy: Policy,
    /// Maximum number of records in the log.
    pub records: u8,
    /// Maximum number of leader changes.
    pub elections: u8,
    /// Compaction and retention stop at the high watermark (KAFKA-13194, KAFKA-5634).
    pub high_watermark: Guard,
    /// A tombstone stays until readers have seen it (KAFKA-4529).
    pub horizon: Guard,
    /// The reader has no `auto.offset.reset`, and fails if its position is deleted.
    pub reports: Guard,
}

/// Number of keys.
const KEYS: usize = 2;

/// A record of the log as it was written. Its offset is its place.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Written {
    key: u8,
    is_tombstone: bool,
}

/// The log of a replica: a part of the written records. Each bit stands for an offset.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Replica {
    start: u8,
    end: u8,
    kept: u16,
    /// Tombstones that a compaction has seen.
    seen: u16,
    /// The end of the compacted records.
    cleaned: u8,
}

impl Replica {
    fn has(&self, offset: u8) -> bool {
        self.kept & 1 << offset != 0
    }

    fn truncate(&mut self, end: u8) {
        self.end = self.end.min(end);
        self.cleaned = self.cleaned.min(end);
        let below = (1 << self.end) - 1;
        (self.kept, self.seen) = (self.kept & below, self.seen & below);
    }
}

/// The replicas and a reader.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State {
    written: Vec<Written>,
    leader: u8,
    replicas: [Replica; 2],
    /// Whether the follower is in the ISR.
    is_in_sync: bool,
    high_watermark: u8,
    elections: u8,
    position: u8,
    /// The newest offset of each key that the reader has, or `None` after a tombstone.
    table: [Option<u8>; KEYS],
}

/// A step. Replicas are numbered from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// The leader appends a record, or a tombstone, for a key.
    Write(u8, bool),
    /// The follower copies the next record.
    Fetch,
    /// The leader removes the follower from the ISR.
    Shrink,
    /// The follower becomes the leader.
    Elect,
    /// A replica compacts its log, or deletes its oldest record.
    Clean(u8),
    /// The reader reads the next record.
    Read,
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Write(key, false) => write!(f, "the leader appends a record with key {key}"),
            Self::Write(key, true) => write!(f, "the leader appends a tombstone for key {key}"),
            Self::Fetch => f.write_str("the follower copies the next record"),
            Self::Shrink => f.write_str("the leader removes the follower from the ISR"),
            Self::Elect => f.write_str("the follower becomes the leader"),
            Self::Clean(replica) => write!(f, "replica {} removes old records", replica + 1),
            Self::Read => f.write_str("the reader reads the next record"),
        }
    }
}

impl State {
    fn leading(&self) -> &Replica {
        &self.replicas[usize::from(self.leader)]
    }

    fn following(&mut self) -> &mut Replica {
        &mut self.replicas[1 - usize::from(self.leader)]
    }

    /// Raises the high watermark to the end of the shortest log in the ISR.
    fn commit(&mut self) {
        let (leader, follower) = (self.leading().end, self.replicas[1 - usize::from(self.leader)].end);
        let end = if self.is_in_sync { leader.min(follower) } else { leader };
        self.high_watermark = self.high_watermark.max(end);
    }

    /// Returns the newest offset of each key below an offset.
    fn newest(&self, below: u8) -> [Option<u8>; KEYS] {
        let mut newest = [None; KEYS];
        for (offset, record) in (0..below).zip(&self.written) {
            newest[usize::from(record.key)] = Some(offset);
        }
        newest
    }

    /// Returns a batch for each record of a replica, with its offset as its time. Readers are faster than `delete.retention.ms`.
    fn batches(&self, own: Replica) -> impl Iterator<Item = StoredBatch> {
        (0..own.end).filter(move |at| own.has(*at)).map(move |at| {
            let (Written { key, is_tombstone }, offset) = (self.written[usize::from(at)], at.into());
            let (key, value) = (Some(key.to_string()), (!is_tombstone).then(String::new));
            let is_read = self.position == 0 || self.position > at;
            StoredBatch {
                horizon: (own.seen & 1 << at != 0).then_some(if is_read { 0 } else { i64::MAX }),
                records: vec![StoredRecord { offset, key, value }],
                ..batch(offset, offset)
            }
        })
    }
}

/// Returns the settings of a log that begins a segment for each batch, and compacts any new record.
pub(crate) fn one_batch_segments(retention_ms: i64) -> LogSettings {
    LogSettings {
        segment_bytes: 0,
        dirty_ratio: 0,
        delete_delay: 0,
        retention_ms: Some(retention_ms),
        ..LogSettings::default()
    }
}

/// Returns a batch with one offset.
pub(crate) fn batch(offset: i64, time: i64) -> StoredBatch {
    StoredBatch {
        base: offset,
        last: offset,
        time,
        ..StoredBatch::default()
    }
}

impl Cleaner {
    /// Returns a partition with all safeguards, and without leader changes.
    pub fn new(policy: Policy, records: u8) -> Self {
        Self {
            policy,
            records,
            elections: 0,
            high_watermark: Guard::On,
            horizon: Guard::On,
            reports: Guard::On,
        }
    }

    fn add_writes(&self, state: &State, steps: &mut Steps<Self>) {
        if state.written.len() >= usize::from(self.records) {
            return;
        }
        for key in 0..KEYS as u8 {
            for is_tombstone in [false, true] {
                if is_tombstone && self.policy == Policy::Delete {
                    continue;
                }
                let mut next = state.clone();
                next.written.push(Written { key, is_tombstone });
                let leader = &mut next.replicas[usize::from(state.leader)];
                leader.kept |= 1 << leader.end;
                leader.end += 1;
                next.commit();
                steps.add(Action::Write(key, is_tombstone), next);
            }
        }
    }

    fn add_replication(&self, state: &State, steps: &mut Steps<Self>) {
        let (leader, follower) = (*state.leading(), state.replicas[1 - usize::from(state.leader)]);
        if follower.end < leader.end {
            let mut next = state.clone();
            let copy = next.following();
            let offset = follower.end;
            if offset < leader.start {
                // A follower that is too far behind begins anew.
                (copy.start, copy.end, copy.kept) = (leader.start, leader.start, 0);
            } else {
                copy.kept |= leader.kept & 1 << offset;
                copy.seen |= leader.seen & 1 << offset;
                copy.end = offset + 1;
            }
            let end = copy.end;
            next.is_in_sync |= next.leading().end == end;
            next.commit();
            steps.add(Action::Fetch, next);
            if state.is_in_sync {
                let mut next = state.clone();
                next.is_in_sync = false;
                next.commit();
                steps.add(Action::Shrink, next);
            }
        }
        if state.is_in_sync && state.elections < self.elections {
            let mut next = state.clone();
            next.leader = 1 - state.leader;
            next.elections += 1;
            let end = next.leading().end;
            next.written.truncate(usize::from(end));
            next.following().truncate(end);
            steps.add(Action::Elect, next);
        }
    }

    /// Adds the compaction of a replica, or the deletion of its oldest record.
    fn add_cleaning(&self, state: &State, replica: u8, steps: &mut Steps<Self>) {
        let own = state.replicas[usize::from(replica)];
        let high_watermark: i64 = match self.high_watermark {
            Guard::On => own.end.min(state.high_watermark).into(),
            Guard::Off => own.end.into(),
        };
        if high_watermark <= own.start.max(own.cleaned).into() {
            return;
        }
        let (start, mut settings) = (own.start.into(), one_batch_segments(0));
        settings.delays_tombstones = self.horizon == Guard::On;
        let mut files = LogFiles::new(start, &settings);
        state.batches(own).for_each(|batch| files.append(batch, &settings));
        let has_worked = match self.policy {
            Policy::Compact => files.compact(0, high_watermark, &settings) && files.cleaned() > own.cleaned.into(),
            Policy::Delete => files
                .retain(start + 1, Bounds { high_watermark, start }, &settings)
                .is_some(),
        };
        if !has_worked {
            return;
        }
        let mut next = state.clone();
        let left = &mut next.replicas[usize::from(replica)];
        (left.start, left.cleaned) = (files.segments()[0].base() as u8, files.cleaned() as u8);
        (left.kept, left.seen) = (0, 0);
        for batch in files.segments().iter().flat_map(Segment::batches) {
            left.kept |= 1 << batch.base;
            left.seen |= u16::from(batch.horizon.is_some()) << batch.base;
        }
        let (left, found) = (*left, steps.add(Action::Clean(replica), next));
        if left.kept != own.kept {
            found.reached(RECORD_REMOVED);
        }
        let mut newest = state.newest(left.cleaned).into_iter().flatten();
        if newest.any(|offset| own.has(offset) && !left.has(offset)) {
            found.reached(TOMBSTONE_REMOVED);
        }
    }

    fn add_read(&self, state: &State, steps: &mut Steps<Self>) {
        let leader = state.leading();
        if state.position >= state.high_watermark {
            return;
        }
        let mut next = state.clone();
        let is_deleted = state.position < leader.start;
        let from = state.position.max(leader.start);
        match (from..state.high_watermark).find(|offset| leader.has(*offset)) {
            Some(offset) => {
                let record = state.written[usize::from(offset)];
                next.table[usize::from(record.key)] = (!record.is_tombstone).then_some(offset);
                next.position = offset + 1;
            }
            None => next.position = state.high_watermark,
        }
        if is_deleted && self.reports == Guard::On {
            return;
        }
        let found = steps.add(Action::Read, next);
        if is_deleted {
            found.violated(SKIPS_NOTHING);
        }
    }
}

impl System for Cleaner {
    type State = State;
    type Action = Action;

    fn initial(&self) -> Vec<State> {
        vec![State {
            written: Vec::new(),
            leader: 0,
            replicas: [Replica::default(); 2],
            is_in_sync: true,
            high_watermark: 0,
            elections: 0,
            position: 0,
            table: [None; KEYS],
        }]
    }

    fn successors(&self, state: &State, steps: &mut Steps<Self>) {
        self.add_writes(state, steps);
        self.add_replication(state, steps);
        for replica in [0, 1] {
            self.add_cleaning(state, replica, steps);
        }
        self.add_read(state, steps);
    }

    fn properties(&self) -> Vec<&'static str> {
        match self.policy {
            Policy::Compact => vec![KEEPS_NEWEST, READS_NEWEST],
            Policy::Delete => vec![START_COMMITTED, SKIPS_NOTHING],
        }
    }

    fn witnesses(&self) -> Vec<&'static str> {
        match self.policy {
            Policy::Compact => vec![RECORD_REMOVED, TOMBSTONE_REMOVED],
            Policy::Delete => vec![RECORD_REMOVED],
        }
    }

    fn judge(&self, state: &State, found: &mut Findings) {
        if self.policy == Policy::Delete {
            if state.leading().start > state.high_watermark {
                found.violated(START_COMMITTED);
            }
            return;
        }
        let newest = state.newest(state.high_watermark);
        let is_value = |offset: &u8| !state.written[usize::from(*offset)].is_tombstone;
        let values = newest.map(|offset| offset.filter(is_value));
        if values.iter().flatten().any(|offset| !state.leading().has(*offset)) {
            found.violated(KEEPS_NEWEST);
        }
        if state.position == state.high_watermark && state.table != values {
            found.violated(READS_NEWEST);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::violations;

    #[test]
    fn with_all_safeguards_nothing_is_violated() {
        assert_eq!(violations(&Cleaner::new(Policy::Compact, 4)), (vec![], true));
        let deleted = Cleaner {
            elections: 2,
            ..Cleaner::new(Policy::Delete, 4)
        };
        assert_eq!(violations(&deleted), (vec![], true));
    }

    #[test]
    #[ignore = "slow"]
    fn a_reader_misses_a_tombstone_that_the_next_leader_has_removed_already() {
        let cleaner = Cleaner {
            elections: 1,
            ..Cleaner::new(Policy::Compact, 4)
        };
        assert_eq!(violations(&cleaner).0, [READS_NEWEST]);
    }

    #[test]
    fn a_compaction_above_the_high_watermark_removes_committed_values() {
        let cleaner = Cleaner {
            high_watermark: Guard::Off,
            ..Cleaner::new(Policy::Compact, 3)
        };
        assert!(violations(&cleaner).0.contains(&KEEPS_NEWEST));
    }

    #[test]
    fn a_reader_misses_a_tombstone_that_goes_at_once() {
        let cleaner = Cleaner {
            horizon: Guard::Off,
            ..Cleaner::new(Policy::Compact, 3)
        };
        assert_eq!(violations(&cleaner).0, [READS_NEWEST]);
    }

    #[test]
    fn retention_above_the_high_watermark_deletes_uncommitted_records() {
        let cleaner = Cleaner {
            high_watermark: Guard::Off,
            ..Cleaner::new(Policy::Delete, 2)
        };
        assert_eq!(violations(&cleaner).0, [START_COMMITTED]);
    }

    #[test]
    fn a_reader_with_a_reset_policy_skips_deleted_records() {
        let cleaner = Cleaner {
            reports: Guard::Off,
            ..Cleaner::new(Policy::Delete, 2)
        };
        assert_eq!(violations(&cleaner).0, [SKIPS_NOTHING]);
    }
}
