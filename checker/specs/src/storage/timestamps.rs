//! Retention by time, while producers choose the timestamps of their records.

use std::fmt::{self, Display, Formatter};

use models::replication::segments::{Bounds, LogFiles};
use sim_search::{Steps, System};

use crate::Guard;
use crate::storage::cleaner::{batch, one_batch_segments};

/// Retention deletes no record before its time.
pub const KEEPS_YOUNG: &str = "retention-keeps-young";
/// Retention deletes each record in time.
const DELETES_OLD: &str = "retention-deletes-old";
/// Retention has deleted a record.
const DELETED: &str = "record-deleted";

/// `retention.ms`, in units of the model's time.
const RETENTION: i8 = 2;
/// The distance between a wrong timestamp and the clock.
const FAR: i8 = 9;

/// A partition with a record in each segment.
///
/// ```
/// use sim_specs::Guard;
/// use sim_specs::storage::timestamps::Timestamps;
/// use sim_search::search::{Search, Verdict};
///
/// let limited = Timestamps::new(2);
/// assert!(matches!(Search::breadth_first().run(&limited).verdict, Verdict::Holds));
/// let unlimited = Timestamps { old_limit: Guard::Off, ..limited };
/// assert!(matches!(Search::breadth_first().run(&unlimited).verdict, Verdict::Violated { .. }));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timestamps {
    /// Maximum number of records.
    pub records: u8,
    /// The broker refuses old timestamps (`message.timestamp.before.max.ms`). By default, Kafka accepts them.
    pub old_limit: Guard,
    /// The broker refuses timestamps of the future (`message.timestamp.after.max.ms`). Since 4.0 this is the default.
    pub future_limit: Guard,
}

/// A record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Written {
    at: i8,
    timestamp: i8,
}

/// The log and the clock.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State {
    now: i8,
    written: u8,
    log: Vec<Written>,
}

/// A step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// A producer sends a record whose timestamp has this distance from the clock.
    Write(i8),
    /// Time passes, and the broker deletes old segments.
    Tick,
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Write(0) => "a producer sends a record with the time of now",
            Self::Write(..0) => "a producer sends a record with an old timestamp",
            Self::Write(_) => "a producer sends a record with a timestamp of the future",
            Self::Tick => "time passes, and the broker deletes old segments",
        })
    }
}

impl Timestamps {
    /// Returns a partition that refuses wrong timestamps.
    pub fn new(records: u8) -> Self {
        Self {
            records,
            old_limit: Guard::On,
            future_limit: Guard::On,
        }
    }
}

/// Returns the number of records that retention deletes at this time.
fn deleted(log: &[Written], now: i8) -> usize {
    let settings = one_batch_segments(RETENTION.into());
    let mut files = LogFiles::new(0, &settings);
    for (offset, record) in (0..).zip(log) {
        files.append(batch(offset, record.timestamp.into()), &settings);
    }
    let (high_watermark, start) = (files.end(), 0);
    files
        .retain(now.into(), Bounds { high_watermark, start }, &settings)
        .unwrap_or(0) as usize
}

impl System for Timestamps {
    type State = State;
    type Action = Action;

    fn initial(&self) -> Vec<State> {
        vec![State {
            now: 0,
            written: 0,
            log: Vec::new(),
        }]
    }

    fn successors(&self, state: &State, steps: &mut Steps<Self>) {
        for distance in [-FAR, 0, FAR] {
            let is_refused =
                distance < 0 && self.old_limit == Guard::On || distance > 0 && self.future_limit == Guard::On;
            if state.written >= self.records || is_refused {
                continue;
            }
            let mut next = state.clone();
            next.written += 1;
            next.log.push(Written {
                at: state.now,
                timestamp: state.now + distance,
            });
            steps.add(Action::Write(distance), next);
        }
        // Afterwards all records with right timestamps are gone.
        if state.now > i8::try_from(self.records).unwrap_or(i8::MAX) + RETENTION {
            return;
        }
        let mut next = state.clone();
        next.now += 1;
        let is_old = |since: i8| next.now - since > RETENTION;
        let deleted = deleted(&state.log, next.now);
        let deletes_young = state.log[..deleted].iter().any(|record| !is_old(record.at));
        let keeps_old = state.log[deleted..].iter().any(|record| is_old(record.at));
        next.log.drain(..deleted);
        let found = steps.add(Action::Tick, next);
        if deleted > 0 {
            found.reached(DELETED);
        }
        if deletes_young {
            found.violated(KEEPS_YOUNG);
        }
        if keeps_old {
            found.violated(DELETES_OLD);
        }
    }

    fn properties(&self) -> Vec<&'static str> {
        vec![KEEPS_YOUNG, DELETES_OLD]
    }

    fn witnesses(&self) -> Vec<&'static str> {
        vec![DELETED]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::violations;

    #[test]
    fn each_limit_is_needed() {
        let limited = Timestamps::new(3);
        assert_eq!(violations(&limited), (vec![], true));
        let old = Timestamps {
            old_limit: Guard::Off,
            ..limited
        };
        assert_eq!(violations(&old).0, [KEEPS_YOUNG]);
        let future = Timestamps {
            future_limit: Guard::Off,
            ..limited
        };
        assert_eq!(violations(&future).0, [DELETES_OLD]);
    }
}
