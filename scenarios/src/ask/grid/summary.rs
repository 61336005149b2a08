//! Sums up the runs of one row: the quantiles of each duration, and the totals of the records.

use std::collections::BTreeMap;

use sim_cluster::{Ended, Lasted, Latencies, Measurements, RecordCounts};

/// A duration that a grid measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Metric {
    WithoutLeader,
    WithoutWrites,
    Latency,
    UntilInSync,
}

impl Metric {
    pub const ALL: [Self; 4] = [
        Self::WithoutLeader,
        Self::WithoutWrites,
        Self::Latency,
        Self::UntilInSync,
    ];

    /// Returns its name in JSON and CSV.
    pub fn key(self) -> &'static str {
        match self {
            Self::WithoutLeader => "without_leader",
            Self::WithoutWrites => "without_writes",
            Self::Latency => "latency",
            Self::UntilInSync => "until_in_sync",
        }
    }

    /// Returns its name in a table and in a plot.
    pub fn title(self) -> &'static str {
        match self {
            Self::WithoutLeader => "without a leader",
            Self::WithoutWrites => "without writes",
            Self::Latency => "latency",
            Self::UntilInSync => "until in sync",
        }
    }
}

/// The quantiles of a duration or of a number of records. Each of them is a value that was measured, without interpolation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spread<T = Lasted> {
    /// The number of runs that have this duration, or for the latency the number of records.
    pub samples: u64,
    /// The number of runs in which it had no end.
    pub unended: u64,
    pub min: T,
    pub p25: T,
    pub median: T,
    pub p75: T,
    pub p99: T,
    pub max: T,
}

impl Spread {
    pub const NAMES: [&'static str; 6] = ["min", "p25", "median", "p75", "p99", "max"];
}

impl<T: Copy> Spread<T> {
    /// `at_rank` returns the sample at a position in ascending order.
    fn of(samples: u64, unended: u64, at_rank: impl Fn(u64) -> T) -> Option<Self> {
        let at_percent = |percent: u64| at_rank((samples * percent).div_ceil(100).saturating_sub(1));
        (samples > 0).then(|| Self {
            samples,
            unended,
            min: at_percent(0),
            p25: at_percent(25),
            median: at_percent(50),
            p75: at_percent(75),
            p99: at_percent(99),
            max: at_percent(100),
        })
    }

    /// Returns the quantiles in the order of [`Spread::NAMES`].
    pub fn quantiles(&self) -> [T; 6] {
        [self.min, self.p25, self.median, self.p75, self.p99, self.max]
    }
}

/// A number of records that a grid shows for single runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Count {
    Lost,
    Failed,
}

impl Count {
    fn of(self, records: &RecordCounts) -> u64 {
        match self {
            Self::Lost => records.lost,
            Self::Failed => records.failed,
        }
    }

    pub fn title(self) -> &'static str {
        match self {
            Self::Lost => "lost records in a run",
            Self::Failed => "failed records in a run",
        }
    }
}

/// The runs of one row so far.
#[derive(Clone, Debug, Default)]
pub struct RowSummary {
    pub runs: u64,
    /// The totals of all runs.
    pub records: RecordCounts,
    pub runs_with_loss: u64,
    /// The most records that one run has lost.
    pub lost_max: u64,
    /// The runs that have reached a bound, or whose cluster has not settled. Their records were counted at that point.
    pub unsettled_runs: u64,
    /// The number of runs that have violated each property.
    pub violations: BTreeMap<&'static str, u64>,
    /// The most partitions that the producers have written to in one run.
    pub(super) written_partitions_max: usize,
    /// The value of each run, for all metrics except the latency.
    durations: BTreeMap<Metric, Vec<Lasted>>,
    latencies: Latencies,
    records_of_runs: Vec<RecordCounts>,
}

impl RowSummary {
    pub fn add(&mut self, run: &Measurements) {
        self.runs += 1;
        self.records += run.records;
        self.records_of_runs.push(run.records);
        self.runs_with_loss += u64::from(run.records.lost > 0);
        self.lost_max = self.lost_max.max(run.records.lost);
        self.unsettled_runs += u64::from(run.ended != Ended::Quiet);
        self.written_partitions_max = self.written_partitions_max.max(run.written_partitions);
        for property in &run.violated {
            *self.violations.entry(property).or_default() += 1;
        }

        self.latencies.merge(&run.latencies);
        for (metric, lasted) in [
            (Metric::WithoutLeader, Some(run.without_leader)),
            (Metric::WithoutWrites, run.without_writes),
            (Metric::UntilInSync, run.until_in_sync),
        ] {
            self.durations.entry(metric).or_default().extend(lasted);
        }
    }

    /// Returns true if a producer has got an acknowledgement or an error.
    pub fn has_results(&self) -> bool {
        self.records.acknowledged + self.records.failed > 0
    }

    /// Returns `None` if no producer has got a result.
    pub fn spread_of_records(&self, count: Count) -> Option<Spread<u64>> {
        let mut sorted = Vec::from_iter(self.records_of_runs.iter().map(|records| count.of(records)));
        sorted.sort_unstable();
        Spread::of(self.runs, 0, |rank| sorted[rank as usize]).filter(|_| self.has_results())
    }

    /// Returns the range in which the share of all seeds with a loss lies, with a confidence of 95 %. This is Wilson's interval.
    pub fn range_of_loss_share(&self) -> (f64, f64) {
        const Z: f64 = 1.96;
        let (runs, losing) = (self.runs as f64, self.runs_with_loss as f64);
        let middle = (losing + Z * Z / 2.0) / (runs + Z * Z);
        let radius = Z * (losing * (runs - losing) / runs + Z * Z / 4.0).sqrt() / (runs + Z * Z);
        ((middle - radius).max(0.0), (middle + radius).min(1.0))
    }

    /// Returns `None` if no run has this duration.
    pub fn spread(&self, metric: Metric) -> Option<Spread> {
        if metric == Metric::Latency {
            return Spread::of(self.latencies.count(), 0, |rank| {
                Lasted::For(self.latencies.at_rank(rank))
            });
        }

        let mut sorted = self.durations.get(&metric)?.clone();
        sorted.sort_unstable();
        let unended = sorted.iter().filter(|lasted| **lasted == Lasted::Unended).count();
        Spread::of(sorted.len() as u64, unended as u64, |rank| sorted[rank as usize])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_range_of_a_share_is_wilsons_interval() {
        let percents = |runs_with_loss, runs| {
            let summary = RowSummary {
                runs,
                runs_with_loss,
                ..RowSummary::default()
            };
            let (low, high) = summary.range_of_loss_share();
            format!("{:.1} {:.1}", low * 100.0, high * 100.0)
        };
        assert_eq!(percents(10, 20), "29.9 70.1");
        assert_eq!(percents(0, 20), "0.0 16.1");
        assert_eq!(percents(1, 200), "0.1 2.8");
    }
}
