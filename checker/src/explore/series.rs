//! Series: the number of events that a sampler needs to find a violation. Each series tries run after run with its own
//! seeds. A series without a violation is counted as given up.

use std::ops::ControlFlow;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use models::world::settle::settled;

use super::run::{Found, Runner};
use super::{Plan, Watching};

/// Distance between the first seeds of two series.
const SEEDS_APART: u64 = 1 << 32;

/// One series.
#[derive(Clone, Debug)]
pub struct Series {
    /// Number of events up to the violation, including those of its run, or up to the limit.
    pub events: u64,
    /// Number of runs that were started.
    pub runs: u64,
    /// Seed of the run with the violation, and the violation. `None` if the series was given up.
    pub found: Option<(u64, Found)>,
}

/// Runs `count` series of a plan. The first one starts at the plan's first seed. A series ends at the first violation
/// or after `events_max` events; later violations do not count. The plan's number of runs and its shard are ignored.
/// The result does not depend on the number of threads. If `watching` breaks, unfinished series are missing at the end.
pub fn series(plan: &Plan<'_>, count: u64, events_max: u64, watching: &mut Watching<'_>) -> Vec<Series> {
    let (next, done, stop) = (AtomicU64::new(0), AtomicU64::new(0), AtomicBool::new(false));
    let finished = Mutex::new(Vec::new());
    let watching = Mutex::new(watching);
    let initial = settled(plan.config);
    std::thread::scope(|scope| {
        for _ in 0..plan.jobs.max(1) {
            scope.spawn(|| {
                let config = plan.config.clone();
                let mut runner = Runner::starting(&config, plan, initial.values());
                loop {
                    let number = next.fetch_add(1, Ordering::Relaxed);
                    if number >= count || stop.load(Ordering::Relaxed) {
                        return;
                    }
                    let watched = |events: u64| {
                        let events = done.fetch_add(events, Ordering::Relaxed);
                        let mut watching = watching.lock().expect("the watcher does not panic");
                        let flow = watching(number, events);
                        stop.fetch_or(flow.is_break(), Ordering::Relaxed);
                        flow
                    };
                    let first_seed = plan.first_seed.wrapping_add(number.wrapping_mul(SEEDS_APART));
                    if let Some(series) = one(&mut runner, first_seed, events_max, watched) {
                        let mut finished = finished.lock().expect("no thread panics while it holds the series");
                        finished.push((number, series));
                    }
                }
            });
        }
    });
    let mut finished = finished.into_inner().expect("as above");
    finished.sort_by_key(|(number, _)| *number);
    finished.into_iter().map(|(_, series)| series).collect()
}

/// Runs one series. Returns `None` if it was interrupted.
fn one(
    runner: &mut Runner<'_>,
    first_seed: u64,
    events_max: u64,
    mut watched: impl FnMut(u64) -> ControlFlow<()>,
) -> Option<Series> {
    let mut series = Series {
        events: 0,
        runs: 0,
        found: None,
    };
    while series.events < events_max {
        let seed = first_seed.wrapping_add(series.runs);
        // Run number 1 does not collect states, which are not needed here.
        let outcome = runner.run(seed, 1);
        series.runs += 1;
        // Counts at least one event, so that a series of empty runs ends.
        series.events += outcome.events.max(1);
        if let Some(found) = outcome.found
            && series.events <= events_max
        {
            series.found = Some((seed, found));
            return Some(series);
        }
        if watched(outcome.events).is_break() {
            return None;
        }
    }
    series.events = events_max;
    Some(series)
}

/// Returns the median number of events until a violation. A series that was given up counts as larger than all others.
/// With an even number of series, the median is the lower of the two middle values. Returns `None` if the middle series
/// was given up, because the median is then above the limit.
pub fn median(series: &[Series]) -> Option<u64> {
    let mut found: Vec<u64> = series
        .iter()
        .filter(|series| series.found.is_some())
        .map(|series| series.events)
        .collect();
    found.sort_unstable();
    let middle = series.len().checked_sub(1)? / 2;
    found.get(middle).copied()
}

#[cfg(test)]
mod tests {
    use sim_core::Failure;

    use super::*;
    use crate::watch::Violation;

    fn of(events: u64, found: bool) -> Series {
        let violation = Violation {
            property: "no-committed-loss",
            failure: Failure {
                about: "m1".to_owned(),
                reason: String::new(),
            },
        };
        let found = found.then(|| {
            let decisions = Vec::new();
            (0, Found { violation, decisions })
        });
        Series { events, runs: 1, found }
    }

    #[test]
    fn a_series_that_was_given_up_counts_in_the_median() {
        assert_eq!(median(&[]), None);
        assert_eq!(median(&[of(30, true), of(10, true), of(20, true)]), Some(20));
        assert_eq!(
            median(&[of(100, false), of(10, true), of(20, true), of(100, false)]),
            Some(20)
        );
        assert_eq!(median(&[of(100, false), of(10, true), of(100, false)]), None);
    }
}
