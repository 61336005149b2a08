//! A partition with remote storage, while unclean elections change its records.

use std::fmt::{self, Display, Formatter};

use sim_search::system::{Findings, Steps, System};

use super::Guard;

/// Each record of the leader's log is on its disk or in the remote storage.
pub const READABLE: &str = "records-stay-readable";
/// The leader has deleted a record from its disk.
const DELETED: &str = "local-record-deleted";
/// The remote storage has two records with the same offset.
const FORKED: &str = "two-histories-stored";

/// A partition with two replicas and the remote storage.
///
/// ```
/// use checker::spec::Guard;
/// use checker::spec::tiered::Tiered;
/// use checker::{Search, Verdict};
///
/// let today = Tiered::new(2);
/// assert!(matches!(Search::breadth_first().run(&today).verdict, Verdict::Holds));
/// let before = Tiered { copied_offset: Guard::Off, ..today };
/// assert!(matches!(Search::breadth_first().run(&before).verdict, Verdict::Violated { .. }));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tiered {
    /// Maximum number of records in the log.
    pub records: u8,
    /// Maximum number of unclean elections.
    pub elections: u8,
    /// The leader counts a remote record as copied only if its own log has the same one (KAFKA-15241).
    pub copied_offset: Guard,
}

/// The log of a replica: the leader epoch of each record. Records before `start` are not on its disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Replica {
    epochs: Vec<u8>,
    start: usize,
}

/// The replicas and the remote storage.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State {
    replicas: [Replica; 2],
    leader: usize,
    epoch: u8,
    /// The offsets and leader epochs of the remote records, in order.
    remote: Vec<(usize, u8)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// The leader appends a record.
    Write,
    /// The follower truncates to the log of the leader, and copies the next record.
    Fetch,
    /// The other replica becomes the leader, with the records that it has.
    Elect,
    /// The leader copies this record to the remote storage.
    Upload(usize),
    /// The leader deletes this record from its disk.
    Delete(usize),
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Write => f.write_str("the leader appends a record"),
            Self::Fetch => f.write_str("the follower copies the next record"),
            Self::Elect => f.write_str("an unclean election makes the other replica the leader"),
            Self::Upload(offset) => write!(f, "the leader copies record {offset} to the remote storage"),
            Self::Delete(offset) => write!(f, "the leader deletes record {offset} from its disk"),
        }
    }
}

impl Tiered {
    /// Returns a partition with the rule, and two unclean elections.
    pub fn new(records: u8) -> Self {
        Self {
            records,
            elections: 2,
            copied_offset: Guard::On,
        }
    }

    /// Returns the end of the records that the leader counts as copied.
    fn copied(&self, state: &State) -> usize {
        let own = &state.replicas[state.leader].epochs;
        let counts = |(offset, epoch): &&(usize, u8)| match self.copied_offset {
            Guard::On => own.get(*offset) == Some(epoch),
            Guard::Off => true,
        };
        let copied = state.remote.iter().filter(counts).map(|(offset, _)| offset + 1);
        copied.max().unwrap_or(0)
    }
}

/// Copies the next record of the leader.
fn fetch(leader: &Replica, follower: &mut Replica) {
    let same = leader.epochs.iter().zip(&follower.epochs);
    let common = same.take_while(|(leader, own)| leader == own).count();
    follower.epochs.truncate(common);
    follower.start = follower.start.min(common);
    if let Some(epoch) = leader.epochs.get(common) {
        follower.epochs.push(*epoch);
    }
    // A follower that needs a deleted record begins at the leader's first one.
    if common < leader.start {
        follower.epochs = leader.epochs[..leader.start].to_vec();
        follower.start = leader.start;
    }
}

impl System for Tiered {
    type State = State;
    type Action = Action;

    fn initial(&self) -> Vec<State> {
        vec![State {
            replicas: Default::default(),
            leader: 0,
            epoch: 0,
            remote: Vec::new(),
        }]
    }

    fn successors(&self, state: &State, steps: &mut Steps<Self>) {
        let leader = &state.replicas[state.leader];
        if leader.epochs.len() < usize::from(self.records) {
            let mut next = state.clone();
            next.replicas[state.leader].epochs.push(state.epoch);
            steps.add(Action::Write, next);
        }
        let mut next = state.clone();
        fetch(leader, &mut next.replicas[1 - state.leader]);
        if next != *state {
            steps.add(Action::Fetch, next);
        }
        if state.epoch < self.elections {
            let mut next = state.clone();
            next.leader = 1 - state.leader;
            next.epoch += 1;
            steps.add(Action::Elect, next);
        }
        let copied = self.copied(state);
        if let Some(epoch) = leader.epochs.get(copied).filter(|_| copied >= leader.start) {
            let mut next = state.clone();
            next.remote.push((copied, *epoch));
            next.remote.sort_unstable();
            let is_forked = state.remote.iter().any(|(offset, _)| *offset == copied);
            let found = steps.add(Action::Upload(copied), next);
            if is_forked {
                found.reached(FORKED);
            }
        }
        if leader.start < copied.min(leader.epochs.len()) {
            let mut next = state.clone();
            next.replicas[state.leader].start += 1;
            steps.add(Action::Delete(leader.start), next).reached(DELETED);
        }
    }

    fn properties(&self) -> Vec<&'static str> {
        vec![READABLE]
    }

    fn witnesses(&self) -> Vec<&'static str> {
        vec![DELETED, FORKED]
    }

    fn judge(&self, state: &State, found: &mut Findings) {
        let leader = &state.replicas[state.leader];
        let mut deleted = leader.epochs.iter().copied().enumerate().take(leader.start);
        if deleted.any(|record| !state.remote.contains(&record)) {
            found.violated(READABLE);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::spec::violations;

    #[test]
    fn the_leader_must_know_whose_records_are_copied() {
        let today = Tiered::new(3);
        assert_eq!(violations(&today), (vec![], true));
        let before = Tiered {
            copied_offset: Guard::Off,
            ..today
        };
        assert_eq!(violations(&before).0, [READABLE]);
    }
}
