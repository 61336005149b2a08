//! Decides when a topic gets its next record: up to 40 a second, but no more than the program commits.

use std::collections::{BTreeMap, VecDeque};

/// The pause between two records. The first ones come more slowly, so that a slow program does not begin with a long backlog.
const INTERVAL_MS: u64 = 25;
const FIRST_INTERVAL_MS: u64 = 150;
const INTERVAL_STEP_MS: u64 = 5;
/// The pause after [`STALE_MS`] without progress. The input goes on, because a program may commit only after so many records.
const STALE_INTERVAL_MS: u64 = 100;
const STALE_INTERVAL_OF_SLOW_MS: u64 = 1_000;
const STALE_MS: u64 = 6_000;
/// A program is behind if a commit leaves a record that is older.
const BEHIND_MS: u64 = 3_000;
const BACKLOG_MIN: usize = 8;
/// A limit above this one is never reached.
const BACKLOG_UNLIMITED: usize = 1_000;

/// The records of one topic that the program has yet to commit.
#[derive(Default)]
pub(super) struct Pace {
    /// The offset and the time of each one, by partition.
    backlog: BTreeMap<i32, VecDeque<(i64, u64)>>,
    /// The time of each commit of the last [`STALE_MS`], and the number of its records.
    commits: VecDeque<(u64, usize)>,
    /// The limit of the backlog, since the program was behind.
    backlog_max: Option<usize>,
    fed_count: u64,
    last_fed_ms: u64,
    pub(super) committed_count: usize,
}

impl Pace {
    pub(super) fn on_fed(&mut self, partition: i32, offset: i64, now_ms: u64) {
        self.backlog.entry(partition).or_default().push_back((offset, now_ms));
        (self.fed_count, self.last_fed_ms) = (self.fed_count + 1, now_ms);
    }

    /// Takes the committed offset of each partition that the program reads.
    pub(super) fn follow(&mut self, positions: &BTreeMap<i32, Option<i64>>, now_ms: u64) {
        self.backlog.retain(|partition, _| positions.contains_key(partition));
        let before = self.backlog_size();
        for (partition, records) in &mut self.backlog {
            while records
                .front()
                .is_some_and(|(offset, _)| Some(*offset) < positions[partition])
            {
                records.pop_front();
            }
        }
        let count = before - self.backlog_size();
        if count == 0 {
            return;
        }
        self.committed_count += count;
        self.commits.retain(|(time_ms, _)| now_ms < time_ms + STALE_MS);
        self.commits.push_back((now_ms, count));
        let mut oldest = self.backlog.values().filter_map(VecDeque::front);
        self.backlog_max = if oldest.any(|(_, fed_ms)| now_ms > fed_ms + BEHIND_MS) {
            let recent_count: usize = self.commits.iter().map(|(_, count)| count).sum();
            Some(recent_count.max(2 * count).max(BACKLOG_MIN))
        } else {
            self.backlog_max
                .map(|limit| 2 * limit)
                .filter(|limit| *limit < BACKLOG_UNLIMITED)
        };
    }

    /// `progress_ms` is the time of the last commit of the program, or of its last read if it commits nothing.
    pub(super) fn is_due(&self, progress_ms: Option<u64>, now_ms: u64) -> bool {
        let is_stale = progress_ms.is_some_and(|last| now_ms > last + STALE_MS);
        let is_full = self.backlog_max.is_some_and(|limit| self.backlog_size() >= limit);
        let interval_ms = match (is_stale, is_full) {
            (false, true) => return false,
            (true, true) => STALE_INTERVAL_OF_SLOW_MS,
            (true, false) => STALE_INTERVAL_MS,
            (false, false) => FIRST_INTERVAL_MS
                .saturating_sub(INTERVAL_STEP_MS * self.fed_count)
                .max(INTERVAL_MS),
        };
        now_ms >= self.last_fed_ms + interval_ms
    }

    pub(super) fn backlog_size(&self) -> usize {
        self.backlog.values().map(VecDeque::len).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Feeds a program for two minutes. It commits `batch` records, at most every `pause_ms`. Returns the records fed and those left.
    fn fed_and_left(batch: i64, pause_ms: u64) -> (i64, usize) {
        let (mut pace, mut end, mut committed, mut commit_ms) = (Pace::default(), 0, 0, 0);
        for now_ms in (0..120_000).step_by(5) {
            if end - committed >= batch && now_ms >= commit_ms + pause_ms {
                (committed, commit_ms) = (committed + batch, now_ms);
            }
            pace.follow(&[(0, Some(committed))].into(), now_ms);
            if pace.is_due(Some(commit_ms), now_ms) {
                pace.on_fed(0, end, now_ms);
                end += 1;
            }
        }
        (end, pace.backlog_size())
    }

    #[test]
    fn the_input_follows_the_program() {
        assert!(matches!(fed_and_left(1, 0), (4_700.., ..=1)));
        assert!(matches!(fed_and_left(100, 0), (4_500.., ..=100)));
        assert!(matches!(fed_and_left(4, 2_000), (230.., ..=12)));
    }
}
