//! What long runs have covered: their time, their records, their faults, and the situations that they have reached.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use checker::witness::Reached;
use models::terms::faults::Fault;
use serde::{Deserialize, Serialize};
use sim_cluster::play::Leg;
use sim_cluster::random_faults::FaultKind;
use sim_cluster::{Ended, Tally};
use sim_core::Span;
use sim_core::words::{counted, counted_as, grouped};
use sim_formats::scenario::schema::Scenario;
use sim_text::renamed::current_name;

use crate::diagnosis::answer::phrases;

/// The numbers of one run. The file of a part has one in each line.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunSummary {
    /// Its position among the runs of all parts.
    pub number: u64,
    pub seed: u64,
    pub brokers: u64,
    pub partitions: u64,
    /// Its virtual time.
    pub micros: u64,
    pub steps: u64,
    pub tally: Tally,
    /// The number of faults of each kind, by the names of `--faults`.
    pub faults: BTreeMap<String, u64>,
    /// The names of the coverage goals that it has reached.
    pub reached: BTreeSet<String>,
    /// Each kind of damage in it.
    pub damage: BTreeSet<String>,
    /// Whether it has lasted as long as it should.
    pub is_complete: bool,
    /// Whether its cluster has not settled at the end, although no property has failed.
    pub is_unsettled: bool,
    /// Whether its damage makes later runs needless.
    pub ends_search: bool,
}

impl RunSummary {
    pub(super) fn new(number: u64, seed: u64, scenario: &Scenario) -> Self {
        Self {
            number,
            seed,
            brokers: scenario.brokers.len() as u64,
            partitions: scenario.topics.iter().map(|topic| scenario.partitions_of(topic)).sum(),
            ..Self::default()
        }
    }

    pub(super) fn add(&mut self, leg: &Leg) {
        self.micros += leg.time.as_us();
        self.steps += leg.steps;
        self.tally.acknowledged += leg.tally.acknowledged;
        self.tally.read += leg.tally.read;
        for (kind, count) in &leg.faults {
            *self.faults.entry(fault_name(*kind).to_owned()).or_default() += count;
        }
        self.reached.extend(leg.reached.names().map(str::to_owned));
        self.is_unsettled |= leg.ended == Ended::Restless;
    }
}

/// Returns the name of a kind in `--faults` and `--at-once`.
pub fn fault_name(kind: FaultKind) -> &'static str {
    current_name(match kind {
        FaultKind::OfCluster(fault) => fault.name(),
        FaultKind::ConsumerCrash => "consumer-kill",
        FaultKind::ConsumerPause => "consumer-pause",
    })
}

/// The sums over all runs.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Coverage {
    pub runs: u64,
    /// The runs that have ended before their time.
    pub incomplete: u64,
    pub time: Span,
    pub steps: u64,
    pub brokers: RangeInclusive<u64>,
    pub partitions: RangeInclusive<u64>,
    pub tally: Tally,
    /// The number of faults of each kind.
    pub faults: BTreeMap<String, u64>,
    /// The number of runs that have reached each coverage goal, in the order of `sim list witnesses`.
    pub reached: Vec<(&'static str, u64)>,
}

impl Coverage {
    pub(super) fn of(runs: &[RunSummary]) -> Self {
        let sum = |number: fn(&RunSummary) -> u64| runs.iter().map(number).sum::<u64>();
        let range = |number: fn(&RunSummary) -> u64| {
            runs.iter().map(number).min().unwrap_or(0)..=runs.iter().map(number).max().unwrap_or(0)
        };
        let mut faults = BTreeMap::new();
        for (name, count) in runs.iter().flat_map(|run| &run.faults) {
            *faults.entry(name.clone()).or_default() += count;
        }

        let runs_with = |goal: &'static str| {
            (
                goal,
                runs.iter().filter(|run| run.reached.contains(goal)).count() as u64,
            )
        };
        Self {
            runs: runs.len() as u64,
            incomplete: sum(|run| u64::from(!run.is_complete)),
            time: Span::from_us(sum(|run| run.micros)),
            steps: sum(|run| run.steps),
            brokers: range(|run| run.brokers),
            partitions: range(|run| run.partitions),
            tally: Tally {
                acknowledged: sum(|run| run.tally.acknowledged),
                read: sum(|run| run.tally.read),
            },
            faults,
            reached: Reached(u32::MAX).names().map(runs_with).collect(),
        }
    }

    /// Returns the coverage goals that no run has reached.
    pub fn missed(&self) -> impl Iterator<Item = &'static str> {
        self.reached
            .iter()
            .filter(|(_, runs)| *runs == 0)
            .map(|(goal, _)| *goal)
    }

    pub(super) fn sizes_in_words(&self) -> String {
        let between = |range: &RangeInclusive<u64>, noun: &str| {
            let from = (range.start() < range.end()).then(|| format!("{} to ", range.start()));
            from.unwrap_or_default() + &counted(range.end(), noun)
        };
        format!(
            "{}, {}",
            between(&self.brokers, "broker"),
            between(&self.partitions, "partition")
        )
    }

    pub(super) fn records_in_words(&self) -> String {
        let Tally { acknowledged, read } = self.tally;
        format!(
            "{} acknowledged, and consumers have received {}",
            grouped(acknowledged),
            grouped(read)
        )
    }

    /// Names the most frequent kinds of faults, and adds up the others.
    pub(super) fn faults_in_words(&self, kinds_max: usize) -> String {
        let mut counts: Vec<(&String, &u64)> = self.faults.iter().collect();
        counts.sort_by_key(|(_, count)| std::cmp::Reverse(**count));
        let (named, others) = counts.split_at(counts.len().min(kinds_max));

        let mut parts: Vec<String> = named
            .iter()
            .map(|(name, count)| counted_faults(**count, name))
            .collect();
        let rest: u64 = others.iter().map(|(_, count)| **count).sum();
        parts.extend((rest > 0).then(|| counted(rest, "other")));
        if parts.is_empty() {
            "none".to_owned()
        } else {
            parts.join(", ")
        }
    }
}

fn counted_faults(count: u64, name: &str) -> String {
    let fault = Fault::ALL.iter().find(|fault| current_name(fault.name()) == name);
    match fault {
        Some(Fault::Late) => counted(count, "slow link"),
        Some(fault) => phrases::counted_faults(*fault, count),
        None if name == fault_name(FaultKind::ConsumerPause) => counted(count, "paused consumer"),
        None => counted_as(count, "crash of a consumer", "crashes of consumers"),
    }
}

/// Returns a virtual time with at most two units, such as `22 h 41 min`.
pub(super) fn time_in_words(time: Span) -> String {
    let seconds = time.as_us() / 1_000_000;
    match (seconds / 3_600, seconds / 60 % 60, seconds % 60) {
        (0, 0, seconds) => format!("{seconds} s"),
        (0, minutes, 0) => format!("{minutes} min"),
        (0, minutes, seconds) => format!("{minutes} min {seconds} s"),
        (hours, 0, _) => format!("{} h", grouped(hours)),
        (hours, minutes, _) => format!("{} h {minutes} min", grouped(hours)),
    }
}
