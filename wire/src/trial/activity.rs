//! Follows the history of a trial, and keeps what the faults and the input wait for.

use std::collections::BTreeMap;

use crate::judge::history::{Action, Event};

const SAME_COMMIT_MS: u64 = 50;

/// A partition, by its topic and its number.
pub(super) type PartitionName = (String, i32);

/// The progress of all processes of a program.
#[derive(Default)]
pub(super) struct Activity {
    /// The number of events so far.
    pub(super) events: usize,
    by_life: BTreeMap<u32, ProcessActivity>,
    /// The partitions that the program has fetched, each with the highest offset that it has committed.
    pub(super) positions: BTreeMap<PartitionName, Option<i64>>,
    /// The times at which a position has risen. Those of one request count once.
    commit_times_ms: Vec<u64>,
    pub(super) has_group: bool,
    pub(super) has_transactions: bool,
    /// The time of the last error of a write that no retry can overcome.
    pub(super) last_final_error_ms: Option<u64>,
}

#[derive(Clone, Copy, Default)]
pub(super) struct ProcessActivity {
    pub(super) first_event_ms: Option<u64>,
    pub(super) is_member: bool,
    /// The time of its first fetch that has got records.
    pub(super) first_read_ms: Option<u64>,
    pub(super) has_committed: bool,
}

impl Activity {
    pub(super) fn follow(&mut self, event: Event) {
        self.events += 1;
        let process = self.by_life.entry(event.life).or_default();
        process.first_event_ms.get_or_insert(event.time_ms);
        match event.action {
            Action::Member(_) => (process.is_member, self.has_group) = (true, true),
            Action::Read(read) => {
                if read.until > read.from {
                    process.first_read_ms.get_or_insert(event.time_ms);
                }
                self.positions
                    .entry((read.partition.topic, read.partition.number))
                    .or_default();
            }
            Action::Commit {
                partition,
                offset,
                error: None,
                ..
            } => {
                process.has_committed = true;
                let position = self.positions.entry((partition.topic, partition.number)).or_default();
                let is_new = self
                    .commit_times_ms
                    .last()
                    .is_none_or(|last| event.time_ms > last + SAME_COMMIT_MS);
                self.commit_times_ms
                    .extend((is_new && Some(offset) > *position).then_some(event.time_ms));
                *position = (*position).max(Some(offset));
            }
            Action::Write(write) => self.has_transactions |= write.is_transactional,
            Action::Refused {
                is_retriable: false, ..
            } => self.last_final_error_ms = Some(event.time_ms),
            Action::Commit { .. } | Action::Acknowledged { .. } | Action::Refused { .. } | Action::Unstable { .. } => {}
        }
    }

    /// Returns the median of the pauses between two commits.
    pub(super) fn usual_commit_pause_ms(&self) -> Option<u64> {
        let mut pauses: Vec<u64> = self.commit_times_ms.windows(2).map(|pair| pair[1] - pair[0]).collect();
        pauses.sort_unstable();
        pauses.get(pauses.len() / 2).copied()
    }

    pub(super) fn of(&self, life: u32) -> ProcessActivity {
        self.by_life.get(&life).copied().unwrap_or_default()
    }
}
