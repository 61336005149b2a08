//! A log and its side files, while the broker stops, fails and loses power.

use std::fmt::{self, Display, Formatter};

use sim_search::{Findings, Steps, System};

use crate::Guard;

/// A running broker has checked all records that a power loss may have damaged.
pub const CHECKED: &str = "damage-is-found";
/// Flushed records survive a power loss.
pub const DURABLE: &str = "flushed-records-stay";
const DAMAGED: &str = "record-damaged";
const ROLLED: &str = "segment-rolled";

/// A log with the rules of its broker.
///
/// ```
/// use sim_specs::Guard;
/// use sim_specs::storage::recovery::Recovery;
/// use sim_search::search::{Search, Verdict};
///
/// let today = Recovery::new(3);
/// assert!(matches!(Search::breadth_first().run(&today).verdict, Verdict::Holds));
/// let before = Recovery { clean_marker: Guard::Off, ..today };
/// assert!(matches!(Search::breadth_first().run(&before).verdict, Verdict::Violated { .. }));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recovery {
    /// Maximum number of records.
    pub records: u8,
    /// Maximum number of crashes and power losses together.
    pub failures: u8,
    /// The marker of a clean shutdown is deleted before the logs are loaded (KAFKA-10471).
    pub clean_marker: Guard,
    /// A recovery flushes the log before it moves the recovery point (KAFKA-10101).
    pub recovery_point: Guard,
    /// The directory is flushed after a new segment was created (KAFKA-3968).
    pub directory_flush: Guard,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Phase {
    Running,
    /// `is_clean`: whether it has found the marker of a clean shutdown. `is_trimmed`: whether the index had no empty end.
    Loading {
        is_clean: bool,
        is_trimmed: bool,
    },
    Stopped,
}

/// The files and the broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State {
    phase: Phase,
    end: u8,
    /// The end of the flushed records.
    flushed: u8,
    /// The end of the records that no recovery checks (`recovery-point-offset-checkpoint`).
    point: u8,
    /// The first damaged record.
    damaged: Option<u8>,
    /// The first offset of a segment that the directory on the disk does not list.
    unlisted: Option<u8>,
    /// The marker of a clean shutdown (`.kafka_cleanshutdown`).
    has_marker: bool,
    /// A clean shutdown cuts the unused end off the newest index. Without it, a search in the index ends at offset 0.
    is_trimmed: bool,
    failures: u8,
}

/// A step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// The broker appends a record.
    Append,
    /// The log gets a new segment.
    Roll,
    /// The broker flushes the log.
    Flush,
    /// The broker stops cleanly.
    Stop,
    /// The broker starts to load the log.
    Start,
    /// The broker has loaded the log.
    Load,
    /// The process fails.
    Crash,
    /// The machine loses power. The log ends at `end`, and its first damaged record is `damaged`.
    PowerLoss { end: u8, damaged: Option<u8> },
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Append => f.write_str("the broker appends a record"),
            Self::Roll => f.write_str("the log gets a new segment"),
            Self::Flush => f.write_str("the broker flushes the log"),
            Self::Stop => f.write_str("the broker stops cleanly"),
            Self::Start => f.write_str("the broker starts and loads the log"),
            Self::Load => f.write_str("the log is loaded"),
            Self::Crash => f.write_str("the process fails"),
            Self::PowerLoss { end, damaged: None } => write!(f, "power loss: the log has {end} records"),
            Self::PowerLoss {
                end,
                damaged: Some(damaged),
            } => write!(
                f,
                "power loss: the log has {end} records, and record {damaged} is damaged"
            ),
        }
    }
}

impl State {
    fn flush(&mut self) {
        (self.flushed, self.point) = (self.end, self.end);
    }
}

impl Recovery {
    /// Returns a log with all rules, and two failures.
    pub fn new(records: u8) -> Self {
        Self {
            records,
            failures: 2,
            clean_marker: Guard::On,
            recovery_point: Guard::On,
            directory_flush: Guard::On,
        }
    }

    fn add_running(&self, state: &State, steps: &mut Steps<Self>) {
        if state.end < self.records {
            let mut next = *state;
            next.end += 1;
            steps.add(Action::Append, next);
        }
        if state.unlisted.is_none() && state.end > 0 && state.end < self.records {
            let mut next = *state;
            next.flush();
            next.unlisted = (self.directory_flush == Guard::Off).then_some(state.end);
            steps.add(Action::Roll, next).reached(ROLLED);
        }
        if state.flushed < state.end {
            let mut next = *state;
            next.flush();
            steps.add(Action::Flush, next);
        }
        let mut next = *state;
        next.flush();
        (next.phase, next.has_marker, next.is_trimmed) = (Phase::Stopped, true, true);
        steps.add(Action::Stop, next);
    }

    /// Returns the state after the log is loaded. Without the marker, all records after the recovery point are checked.
    fn loaded(&self, state: &State, is_clean: bool) -> State {
        let mut next = *state;
        (next.phase, next.has_marker) = (Phase::Running, false);
        if is_clean {
            return next;
        }
        if let Some(damaged) = state.damaged.filter(|damaged| *damaged >= state.point) {
            (next.end, next.damaged) = (damaged, None);
            next.flushed = next.flushed.min(damaged);
        }
        match self.recovery_point {
            Guard::On => next.flush(),
            Guard::Off => next.point = next.end,
        }
        next
    }

    fn add_failures(&self, state: &State, steps: &mut Steps<Self>) {
        if state.phase == Phase::Stopped || state.failures >= self.failures {
            return;
        }
        let mut failed = *state;
        (failed.phase, failed.failures) = (Phase::Stopped, state.failures + 1);
        steps.add(Action::Crash, failed);
        for end in state.flushed..=state.end {
            let whole = state.damaged.filter(|damaged| *damaged < end);
            let first = whole.unwrap_or(end);
            let damages = (state.flushed..first).map(Some);
            for damaged in std::iter::once(whole).chain(damages) {
                let next = State { end, damaged, ..failed };
                let found = steps.add(Action::PowerLoss { end, damaged }, next);
                if damaged.is_some() {
                    found.reached(DAMAGED);
                }
            }
        }
        // The file of the new segment is gone.
        if let Some(base) = state.unlisted.filter(|base| *base < state.flushed) {
            let next = State {
                end: base,
                flushed: base,
                unlisted: None,
                ..failed
            };
            let action = Action::PowerLoss {
                end: base,
                damaged: None,
            };
            steps.add(action, next).violated(DURABLE);
        }
    }
}

impl System for Recovery {
    type State = State;
    type Action = Action;

    fn initial(&self) -> Vec<State> {
        vec![State {
            phase: Phase::Running,
            end: 0,
            flushed: 0,
            point: 0,
            damaged: None,
            unlisted: None,
            has_marker: false,
            is_trimmed: false,
            failures: 0,
        }]
    }

    fn successors(&self, state: &State, steps: &mut Steps<Self>) {
        match state.phase {
            Phase::Running => self.add_running(state, steps),
            Phase::Loading { is_clean, is_trimmed } => {
                let found = steps.add(Action::Load, self.loaded(state, is_clean));
                if is_clean && !is_trimmed {
                    found.violated(CHECKED);
                }
            }
            Phase::Stopped => {
                let mut next = *state;
                next.phase = Phase::Loading {
                    is_clean: state.has_marker,
                    is_trimmed: state.is_trimmed,
                };
                next.is_trimmed = false;
                next.has_marker &= self.clean_marker == Guard::Off;
                steps.add(Action::Start, next);
            }
        }
        self.add_failures(state, steps);
    }

    fn properties(&self) -> Vec<&'static str> {
        vec![CHECKED, DURABLE]
    }

    fn witnesses(&self) -> Vec<&'static str> {
        vec![DAMAGED, ROLLED]
    }

    fn judge(&self, state: &State, found: &mut Findings) {
        if state.phase == Phase::Running && state.damaged.is_some() {
            found.violated(CHECKED);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::violations;

    /// Returns the violated properties.
    fn violated(recovery: Recovery) -> Vec<&'static str> {
        let (violated, reaches_all) = violations(&recovery);
        assert!(reaches_all);
        violated
    }

    #[test]
    fn each_rule_is_needed() {
        let today = Recovery {
            failures: 3,
            ..Recovery::new(4)
        };
        assert_eq!(violated(today), Vec::<&str>::new());
        let check = |without: fn(&mut Recovery), property| {
            let mut off = today;
            without(&mut off);
            assert_eq!(violated(off), [property]);
        };
        check(|off| off.clean_marker = Guard::Off, CHECKED);
        check(|off| off.recovery_point = Guard::Off, CHECKED);
        check(|off| off.directory_flush = Guard::Off, DURABLE);
    }
}
