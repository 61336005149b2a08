//! A replica that moves to another log directory, while directories fail and the broker crashes. `checker::spec::moves`
//! replaces it, and runs the handlers of the cluster.

#![allow(deprecated, reason = "this module implements the deprecated type")]

use std::fmt::{self, Display, Formatter};

use sim_search::system::{Findings, Steps, System};
use sim_specs::Guard;

/// The leader has all acknowledged records that are left on a working disk.
pub const KEPT: &str = "left-records-stay";
/// A replica has moved to the other directory.
const MOVED: &str = "replica-moved";
/// A start of the broker has ended a move.
const ADOPTED: &str = "copy-adopted";

/// A partition on two brokers. Broker 1 has two log directories, and broker 2 never fails.
#[deprecated(note = "`checker::spec::moves::Moves` has the same fields, and runs the handlers of the cluster")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Directories {
    /// Maximum number of records.
    pub records: u8,
    /// Maximum number of crashes of broker 1.
    pub crashes: u8,
    /// Maximum number of failed directories.
    pub failures: u8,
    /// A broker does not replace a log on a failed disk with an empty one (KAFKA-16234).
    pub failed_log: Guard,
    /// A start ends a move if the metadata has the new directory and the old one has failed (KAFKA-16082).
    pub adopted_copy: Guard,
    /// A start ends a move only if the copy has all committed records. No release does this.
    pub whole_copy: Guard,
}

/// A log directory of broker 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Directory {
    Empty,
    Failed,
    /// The log, with its number of records.
    Log(u8),
    /// The copy of a log that moves here (`-future`).
    Copy(u8),
}

impl Directory {
    fn records(self) -> Option<u8> {
        match self {
            Self::Log(records) | Self::Copy(records) => Some(records),
            Self::Empty | Self::Failed => None,
        }
    }
}

/// The replica that leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Leader {
    None,
    First,
    Second,
}

/// The two brokers and the controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State {
    directories: [Directory; 2],
    /// The directory of the replica in the metadata.
    assigned: usize,
    is_up: bool,
    /// The number of records on broker 2.
    second: u8,
    leader: Leader,
    /// Whether each broker is in the ISR.
    isr: [bool; 2],
    high_watermark: u8,
    /// The number of acknowledged records that a working disk has.
    acked: u8,
    crashes: u8,
    failures: u8,
}

/// A step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// The leader appends a record.
    Write,
    /// The follower copies the next record.
    Fetch,
    /// The leader removes the follower from the ISR.
    Shrink,
    /// Broker 1 starts to move its replica to the other directory.
    Move,
    /// The copy in the new directory gets the next record.
    Copy,
    /// The copy has all records, and the metadata gets the new directory.
    Assign,
    /// The copy has all records, and replaces the log.
    Swap,
    /// A directory of broker 1 fails.
    Fail(usize),
    /// Broker 1 creates an empty log in the directory that works.
    Recreate,
    /// Broker 1 crashes.
    Crash,
    /// Broker 1 starts.
    Start,
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Write => "the leader appends a record",
            Self::Fetch => "the follower copies the next record",
            Self::Shrink => "the leader removes the follower from the ISR",
            Self::Move => "broker 1 starts to move its replica to the other directory",
            Self::Copy => "the copy in the new directory gets the next record",
            Self::Assign => "the copy has all records, and the metadata gets the new directory",
            Self::Swap => "the copy has all records and replaces the log",
            Self::Fail(directory) => return write!(f, "directory {} of broker 1 fails", directory + 1),
            Self::Recreate => "broker 1 creates an empty log in the directory that works",
            Self::Crash => "broker 1 crashes",
            Self::Start => "broker 1 starts",
        })
    }
}

impl State {
    /// Returns the directory with the log, and its number of records.
    fn log(&self) -> Option<(usize, u8)> {
        self.find(|directory| matches!(directory, Directory::Log(_)))
    }

    /// Returns the directory with the copy, and its number of records.
    fn copy(&self) -> Option<(usize, u8)> {
        self.find(|directory| matches!(directory, Directory::Copy(_)))
    }

    fn find(&self, is_wanted: impl Fn(&Directory) -> bool) -> Option<(usize, u8)> {
        let place = self.directories.iter().position(is_wanted)?;
        Some((place, self.directories[place].records()?))
    }

    /// Returns the number of records of broker 1, if it serves the partition.
    fn first(&self) -> Option<u8> {
        self.log().filter(|_| self.is_up).map(|(_, records)| records)
    }

    fn leading(&self) -> Option<u8> {
        match self.leader {
            Leader::None => None,
            Leader::First => self.first(),
            Leader::Second => Some(self.second),
        }
    }

    /// Removes broker 1 from the ISR if it serves nothing, elects a leader, and acknowledges what the ISR has.
    fn settle(&mut self) {
        let serves = self.first().is_some();
        if !serves && self.isr[1] {
            self.isr[0] = false;
        }
        self.leader = match self.leader {
            Leader::Second => Leader::Second,
            _ if self.isr[0] && serves => Leader::First,
            _ if self.isr[1] => Leader::Second,
            _ => Leader::None,
        };
        let ends = [self.first(), Some(self.second)];
        let members = ends.into_iter().zip(self.isr).filter(|(_, is_member)| *is_member);
        let committed = members.map(|(end, _)| end.unwrap_or(0)).min();
        if let Some(end) = committed.filter(|end| *end > self.high_watermark) {
            (self.high_watermark, self.acked) = (end, end);
        }
    }

    /// Replaces the log with its copy.
    fn adopt(&mut self, place: usize, records: u8) {
        if let Some((old, _)) = self.log() {
            self.directories[old] = Directory::Empty;
        }
        self.directories[place] = Directory::Log(records);
    }

    fn create_empty(&mut self, place: usize) {
        self.directories[place] = Directory::Log(0);
        self.assigned = place;
    }
}

impl Directories {
    /// Returns a partition with the rules of Kafka 4.4, a crash and a failed directory.
    pub fn new(records: u8) -> Self {
        Self {
            records,
            crashes: 1,
            failures: 1,
            failed_log: Guard::On,
            adopted_copy: Guard::On,
            whole_copy: Guard::Off,
        }
    }

    fn add_replication(&self, state: &State, steps: &mut Steps<Self>) {
        let Some(end) = state.leading() else { return };
        let mut add = |action, change: &dyn Fn(&mut State)| {
            let mut next = *state;
            change(&mut next);
            next.settle();
            steps.add(action, next);
        };
        let place = state.log().map(|(place, _)| place);
        if end < self.records {
            add(Action::Write, &|next| match (next.leader, place) {
                (Leader::First, Some(place)) => next.directories[place] = Directory::Log(end + 1),
                _ => next.second = end + 1,
            });
        }
        match (state.leader, place) {
            (Leader::First, _) if state.second != end || !state.isr[1] => {
                add(Action::Fetch, &|next| {
                    next.second = end.min(next.second + 1);
                    next.isr[1] |= next.second == end;
                });
                if state.isr[1] {
                    add(Action::Shrink, &|next| next.isr[1] = false);
                }
            }
            (Leader::Second, Some(place)) if state.is_up && (state.first() != Some(end) || !state.isr[0]) => {
                add(Action::Fetch, &|next| {
                    let own = end.min(next.first().unwrap_or(0) + 1);
                    next.directories[place] = Directory::Log(own);
                    if let Directory::Copy(records) = &mut next.directories[1 - place] {
                        *records = own.min(*records);
                    }
                    next.isr[0] |= own == end;
                });
                if state.isr[0] {
                    add(Action::Shrink, &|next| next.isr[0] = false);
                }
            }
            _ => {}
        }
    }

    /// Adds the steps of a move. The copy has to catch up twice: before the metadata changes, and afterwards.
    fn add_move(&self, state: &State, steps: &mut Steps<Self>) {
        let Some((place, end)) = state.log() else { return };
        let mut next = *state;
        let Some((target, copied)) = state.copy() else {
            if state.directories[1 - place] == Directory::Empty {
                next.directories[1 - place] = Directory::Copy(0);
                steps.add(Action::Move, next);
            }
            return;
        };
        if copied < end {
            next.directories[target] = Directory::Copy(copied + 1);
            steps.add(Action::Copy, next);
        } else if state.assigned != target {
            next.assigned = target;
            steps.add(Action::Assign, next);
        } else {
            next.adopt(target, copied);
            steps.add(Action::Swap, next).reached(MOVED);
        }
    }

    fn add_failures(&self, state: &State, steps: &mut Steps<Self>) {
        for place in 0..2 {
            if state.failures >= self.failures || state.directories[place] == Directory::Failed {
                continue;
            }
            let mut next = *state;
            next.failures += 1;
            next.directories[place] = Directory::Failed;
            if let Some((log, _)) = next.log().filter(|_| next.is_up) {
                next.assigned = log;
            }
            let left = next.directories.iter().filter_map(|directory| directory.records());
            next.acked = next.acked.min(left.fold(next.second, u8::max));
            next.settle();
            steps.add(Action::Fail(place), next);
        }
        if state.is_up && state.crashes < self.crashes {
            let mut next = *state;
            next.crashes += 1;
            next.is_up = false;
            next.settle();
            steps.add(Action::Crash, next);
        }
    }

    fn add_start(&self, state: &State, steps: &mut Steps<Self>) {
        let mut next = *state;
        next.is_up = true;
        let log = state.log().map(|(_, end)| end);
        if let Some((place, copied)) = state.copy().filter(|(place, _)| *place == state.assigned) {
            let is_whole = copied >= log.unwrap_or(0).max(state.high_watermark);
            if log.is_none() && self.adopted_copy == Guard::Off {
                next.create_empty(place);
            } else if is_whole || self.whole_copy == Guard::Off {
                next.adopt(place, copied);
            }
        }
        next.settle();
        let is_adopted = state.copy().is_some() && next.copy().is_none();
        let found = steps.add(Action::Start, next);
        if is_adopted {
            found.reached(ADOPTED);
        }
    }
}

impl System for Directories {
    type State = State;
    type Action = Action;

    fn initial(&self) -> Vec<State> {
        vec![State {
            directories: [Directory::Log(0), Directory::Empty],
            assigned: 0,
            is_up: true,
            second: 0,
            leader: Leader::First,
            isr: [true; 2],
            high_watermark: 0,
            acked: 0,
            crashes: 0,
            failures: 0,
        }]
    }

    fn successors(&self, state: &State, steps: &mut Steps<Self>) {
        self.add_replication(state, steps);
        self.add_failures(state, steps);
        if !state.is_up {
            self.add_start(state, steps);
            return;
        }
        self.add_move(state, steps);
        let working = state.directories.iter().position(|one| *one != Directory::Failed);
        if let Some(place) = working.filter(|_| state.log().is_none() && self.failed_log == Guard::Off) {
            let mut next = *state;
            next.create_empty(place);
            next.settle();
            steps.add(Action::Recreate, next);
        }
    }

    fn properties(&self) -> Vec<&'static str> {
        vec![KEPT]
    }

    fn witnesses(&self) -> Vec<&'static str> {
        vec![MOVED, ADOPTED]
    }

    fn judge(&self, state: &State, found: &mut Findings) {
        if state.leading().is_some_and(|end| end < state.acked) {
            found.violated(KEPT);
        }
    }
}

#[cfg(test)]
mod tests {
    use sim_specs::violations;

    use super::*;

    #[test]
    fn each_rule_is_needed() {
        let fixed = Directories {
            whole_copy: Guard::On,
            ..Directories::new(3)
        };
        assert_eq!(violations(&fixed), (vec![], true));
        let check = |without: fn(&mut Directories)| {
            let mut off = fixed;
            without(&mut off);
            assert_eq!(violations(&off).0, [KEPT]);
        };
        check(|off| off.failed_log = Guard::Off);
        check(|off| off.adopted_copy = Guard::Off);
        check(|off| (off.whole_copy, off.failures) = (Guard::Off, 0));
    }
}
