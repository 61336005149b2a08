//! The durations and the numbers of records that one run has measured.

use std::collections::BTreeMap;

use sim_core::Span;

use super::entries::Ended;

/// A latency is kept with three significant digits, so that a run of hours has bounded memory.
const SIGNIFICANT_BELOW: u64 = 1_000;

/// The length of an outage. An outage without an end sorts behind all others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lasted {
    For(Span),
    /// The outage had not ended when the run ended.
    Unended,
}

/// What one run has measured. The topics of coordinators are left out.
#[derive(Clone, Debug)]
pub struct Measurements {
    /// The longest time in which some partition had no working leader.
    pub without_leader: Lasted,
    /// The longest time in which a producer had a record waiting for a partition, and got no acknowledgement from that partition.
    /// `None` if no producer has waited for an acknowledgement.
    pub without_writes: Option<Lasted>,
    /// The time from the script's last fault or repair until all replicas are in sync for good. `None` without such an event,
    /// and in a long run.
    pub until_in_sync: Option<Lasted>,
    pub latencies: Latencies,
    pub records: RecordCounts,
    /// The number of partitions that the producers have sent records to.
    pub written_partitions: usize,
    /// The properties that the run has violated.
    pub violated: Vec<&'static str>,
    /// The virtual time from the beginning of the script.
    pub time: Span,
    pub ended: Ended,
}

/// What has become of the records of the producers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RecordCounts {
    pub acknowledged: u64,
    /// The producer has reported an error for them.
    pub failed: u64,
    /// They were acknowledged, and are gone at the end.
    pub lost: u64,
    /// They are committed at more than one offset.
    pub duplicated: u64,
}

impl std::ops::AddAssign for RecordCounts {
    fn add_assign(&mut self, other: Self) {
        self.acknowledged += other.acknowledged;
        self.failed += other.failed;
        self.lost += other.lost;
        self.duplicated += other.duplicated;
    }
}

/// A histogram of the times from the send call of a record to its acknowledgement.
#[derive(Clone, Debug, Default)]
pub struct Latencies {
    /// The number of records for each rounded latency in microseconds.
    counts: BTreeMap<u64, u64>,
    /// The exact maximum.
    longest: Span,
}

impl Latencies {
    pub(super) fn note(&mut self, latency: Span) {
        let mut unit = 1;
        while latency.as_us() / unit >= SIGNIFICANT_BELOW {
            unit *= 10;
        }
        *self.counts.entry(latency.as_us() / unit * unit).or_default() += 1;
        self.longest = self.longest.max(latency);
    }

    /// Adds the records of another run.
    pub fn merge(&mut self, other: &Self) {
        for (latency, count) in &other.counts {
            *self.counts.entry(*latency).or_default() += count;
        }
        self.longest = self.longest.max(other.longest);
    }

    /// Returns the number of records.
    pub fn count(&self) -> u64 {
        self.counts.values().sum()
    }

    /// Returns the latency at this position in ascending order, counted from 0. Only the last one is exact.
    pub fn at_rank(&self, rank: u64) -> Span {
        if rank + 1 >= self.count() {
            return self.longest;
        }

        let mut passed = 0;
        let found = self.counts.iter().find(|(_, count)| {
            passed += **count;
            passed > rank
        });
        Span::from_us(*found.expect("the rank is below the count").0)
    }
}
