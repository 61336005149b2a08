//! A consumer group with the classic protocol: members join, process and commit while the coordinator may expire them.
//!
//! Coordinator and members run the handlers of [`models::coordinator::group`]. A request and its response are one step, unless it waits.

use std::fmt::{self, Display, Formatter};

use models::coordinator::TopicPartition;
use models::coordinator::group::assignor::Assignor;
use models::coordinator::group::member::{Member, Stage, Strategy};
use models::coordinator::group::{Commit, Committed, Config, Input, Release, Request, Response, Safeguards, Timer};

use super::Guard;
use super::coordinator::{Coordinator, Responses, Setup, TOPIC};
use crate::system::{Findings, Steps, System};

/// At most one member processes a partition.
pub const OWNS_ONCE: &str = "group-owns-once";
/// Committed offsets never decrease.
pub const COMMITS_ADVANCE: &str = "commits-advance";
/// All records below a committed offset were processed.
pub const NOTHING_SKIPPED: &str = "nothing-skipped";
/// A new coordinator has each offset whose commit was confirmed.
pub const COMMITS_STAY: &str = "commits-stay";
/// A record is processed twice.
const PROCESSED_TWICE: &str = "processed-twice";
/// All records are processed and committed.
const FINISHED: &str = "finished";

/// The order in which a member processes and commits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    /// It processes a record, then commits.
    AtLeastOnce,
    /// It commits, then processes the record.
    AtMostOnce,
}

/// A group with its bounds.
///
/// ```
/// use checker::spec::Guard;
/// use checker::spec::groups::{Delivery, Groups};
/// use checker::{Search, Verdict};
///
/// let group = Groups {
///     members: 2,
///     partitions: 1,
///     records: 1,
///     expiries: 0,
///     fencing: Guard::On,
///     delivery: Delivery::AtLeastOnce,
/// };
/// assert!(matches!(Search::breadth_first().run(&group).verdict, Verdict::Holds));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Groups {
    /// Number of members.
    pub members: u8,
    /// Number of partitions.
    pub partitions: u8,
    /// Number of records in each partition.
    pub records: u8,
    /// Number of sessions that may expire while the member still runs.
    pub expiries: u8,
    /// Whether commits are fenced.
    pub fencing: Guard,
    /// Whether members process or commit first.
    pub delivery: Delivery,
}

/// A group whose coordinator may fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failover {
    pub group: Groups,
    /// Number of times that another broker may become the coordinator.
    pub changes: u8,
    /// The response to a commit waits for its replication.
    pub replication: Guard,
}

/// The coordinator and the members.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State {
    coordinator: Coordinator,
    processes: Vec<Process>,
    /// For each partition: the processed records, as bits.
    processed: Vec<u8>,
    /// For each partition: the last offset whose commit was confirmed, while a failover may happen.
    confirmed: Vec<u8>,
    expiries: u8,
}

/// A consumer.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Process {
    member: Member,
    /// Its partitions, each with the next offset.
    positions: Vec<(u8, u8)>,
    awaited: Option<Awaited>,
}

/// The request of a consumer without a response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Awaited {
    Membership,
    /// The commit of an offset for a partition.
    Commit(u8, u8),
}

/// A step. Members and partitions have numbers from 1 and from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// A member gives up its partitions, and joins.
    Join(u8),
    /// The response to a heartbeat reports a rebalance or an unknown member.
    Heartbeat(u8),
    /// The initial delay ends, and with it the first rebalance.
    Share,
    /// A member asks for its partitions. The leader sends those of all members.
    Assigned(u8),
    /// A member processes the next record of a partition.
    Process(u8, u8),
    /// A member commits its position in a partition.
    Commit(u8, u8),
    /// The session of a member ends. The member does not notice it.
    Expire(u8),
    /// The oldest append of the coordinator is replicated.
    Replicate,
    /// Another broker becomes the coordinator. It has this many of the appends that were not replicated yet.
    Change(u8),
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Join(member) => write!(f, "member {} joins", member + 1),
            Self::Heartbeat(member) => write!(f, "member {} sends a heartbeat, and must join again", member + 1),
            Self::Share => f.write_str("the coordinator completes the rebalance"),
            Self::Assigned(member) => write!(f, "member {} asks for its partitions", member + 1),
            Self::Process(member, partition) => {
                write!(
                    f,
                    "member {} processes the next record of partition {partition}",
                    member + 1
                )
            }
            Self::Commit(member, partition) => {
                write!(f, "member {} commits its position in partition {partition}", member + 1)
            }
            Self::Expire(member) => write!(f, "the session of member {} expires while it is suspended", member + 1),
            Self::Replicate => f.write_str("the oldest entry of the coordinator is replicated"),
            Self::Change(0) => f.write_str("another broker becomes the coordinator, with only the replicated entries"),
            Self::Change(kept) => write!(
                f,
                "another broker becomes the coordinator, with {kept} of the other entries, too"
            ),
        }
    }
}

impl State {
    /// Returns the replicated offset of a partition.
    fn committed(&self, partition: u8) -> u8 {
        let mut offsets = self.coordinator.group.offsets.committed.iter();
        let found = offsets.find(|(own, _)| own.partition == i32::from(partition));
        found.map_or(0, |(_, committed)| committed.offset as u8)
    }

    /// Lets the members read their responses. A member begins each new partition at the committed offset.
    fn deliver(mut self, setup: &Setup, responses: Responses) -> Self {
        for (at, response) in responses {
            let process = &mut self.processes[at];
            match (process.awaited.take(), response) {
                (Some(Awaited::Commit(partition, offset)), Response::Done) => {
                    self.confirmed[usize::from(partition)] = offset;
                }
                (_, response) => setup.receive(at, &mut process.member, response),
            }
            self.follow_assignment(at);
        }
        if self.coordinator.changes == 0 {
            self.confirmed.fill(0);
        }
        self
    }

    fn follow_assignment(&mut self, at: usize) {
        let Process { member, positions, .. } = &self.processes[at];
        let position = |partition: u8| {
            let known = positions.iter().find(|(own, _)| *own == partition).copied();
            known.unwrap_or((partition, self.committed(partition)))
        };
        let positions = member
            .owned
            .iter()
            .map(|owned| position(owned.partition as u8))
            .collect();
        self.processes[at].positions = positions;
    }

    /// Returns the state after an input of the coordinator.
    fn after(&self, setup: &Setup, input: impl FnOnce(&mut Coordinator) -> Responses) -> Self {
        let mut next = self.clone();
        let responses = input(&mut next.coordinator);
        next.deliver(setup, responses)
    }

    fn send(mut self, setup: &Setup, at: usize, awaited: Awaited, request: Request) -> Self {
        self.processes[at].awaited = Some(awaited);
        let responses = self.coordinator.ask(setup, at, request);
        self.deliver(setup, responses)
    }
}

impl Failover {
    fn setup(&self) -> Setup {
        let today = Config::default();
        let safeguards = Safeguards {
            fencing: self.group.fencing == Guard::On,
            replicated_commits: self.replication == Guard::On,
            ..today.safeguards
        };
        Setup {
            config: Config {
                safeguards,
                release: Release::SEARCHED,
                ..today
            },
            partitions: self.group.partitions,
            strategy: Strategy::Classic(vec![Assignor::RoundRobin]),
        }
    }

    /// Adds all steps. `S` is this model, or the group without a failover.
    fn add_steps<S: System<State = State, Action = Action>>(&self, state: &State, steps: &mut Steps<S>) {
        let setup = &self.setup();
        let mut add = |action: Action, next: State, is_again: bool| {
            let lower = |than: &dyn Fn(u8) -> u8| (0..self.group.partitions).any(|one| next.committed(one) < than(one));
            let goes_back = lower(&|partition| state.committed(partition));
            let is_lost = matches!(action, Action::Change(_)) && lower(&|one| state.confirmed[usize::from(one)]);
            let found = steps.add(action, next);
            if goes_back {
                found.violated(COMMITS_ADVANCE);
            }
            if is_lost {
                found.violated(COMMITS_STAY);
            }
            if is_again {
                found.reached(PROCESSED_TWICE);
            }
        };
        for at in (0..state.processes.len()).filter(|at| state.processes[*at].awaited.is_none()) {
            self.belong(setup, state, at, &mut add);
            self.work(setup, state, at, &mut add);
        }
        let coordinator = &state.coordinator;
        if coordinator.delays {
            let fired = Input::Fired(Timer::InitialDelay);
            add(Action::Share, state.after(setup, |own| own.handle(setup, fired)), false);
        }
        if !coordinator.unreplicated.is_empty() {
            add(Action::Replicate, state.after(setup, |own| own.replicate(setup)), false);
        }
        for kept in (0..=coordinator.unreplicated.len()).filter(|_| coordinator.changes > 0) {
            add(
                Action::Change(kept as u8),
                state.after(setup, |own| own.fail_over(setup, kept)),
                false,
            );
        }
    }

    /// Adds the next request of a member to the coordinator, and the end of its session.
    fn belong(&self, setup: &Setup, state: &State, at: usize, add: &mut impl FnMut(Action, State, bool)) {
        let (number, member) = (at as u8, &state.processes[at].member);
        let action = match member.stage {
            Stage::Joining => Action::Join(number),
            Stage::Syncing(_) => Action::Assigned(number),
            Stage::Confirming | Stage::Stable | Stage::Failed(_) => Action::Heartbeat(number),
        };
        let mut next = state.clone();
        // A member needs a new id only after a fault, so the faults so far make the id unique.
        let uuid = || format!("{}.{}", state.expiries, state.coordinator.changes);
        if let Some(request) = next.processes[at].member.request(&setup.member(at), uuid) {
            next.follow_assignment(at);
            let next = next.send(setup, at, Awaited::Membership, request);
            if next != *state {
                add(action, next, false);
            }
        }
        if state.expiries < self.group.expiries && state.coordinator.has(&member.id) {
            let fired = Input::Fired(Timer::Session(member.id.clone()));
            let mut next = state.after(setup, |own| own.handle(setup, fired));
            next.expiries += 1;
            add(Action::Expire(number), next, false);
        }
    }

    /// Adds the steps of a member with partitions.
    fn work(&self, setup: &Setup, state: &State, at: usize, add: &mut impl FnMut(Action, State, bool)) {
        let Groups { records, delivery, .. } = self.group;
        let process = &state.processes[at];
        for (slot, (partition, position)) in process.positions.iter().copied().enumerate() {
            let committed = state.committed(partition);
            let (may_process, offset) = match delivery {
                Delivery::AtLeastOnce => (true, position),
                Delivery::AtMostOnce => (committed > position, (position + 1).min(records)),
            };
            if position < records && may_process {
                let (mut next, place, bit) = (state.clone(), usize::from(partition), 1 << position);
                next.processed[place] |= bit;
                next.processes[at].positions[slot].1 += 1;
                let is_again = state.processed[place] & bit != 0 && delivery == Delivery::AtLeastOnce;
                add(Action::Process(at as u8, partition), next, is_again);
            }
            // An unreplicated commit stands for its repetitions.
            let is_repeated = self.replication == Guard::Off && !state.coordinator.unreplicated.is_empty();
            if offset != committed && !is_repeated {
                let commit = Commit {
                    sender: process.member.sender(&setup.member(at)),
                    producer: None,
                    offsets: vec![(
                        TopicPartition::new(TOPIC, partition.into()),
                        Committed::at(offset.into()),
                    )],
                };
                let awaited = Awaited::Commit(partition, offset);
                let next = state.clone().send(setup, at, awaited, Request::Commit(commit));
                add(Action::Commit(at as u8, partition), next, false);
            }
        }
    }
}

impl System for Failover {
    type State = State;
    type Action = Action;

    fn initial(&self) -> Vec<State> {
        let partitions = usize::from(self.group.partitions);
        vec![State {
            coordinator: Coordinator::new(self.changes),
            processes: vec![Process::default(); usize::from(self.group.members)],
            processed: vec![0; partitions],
            confirmed: vec![0; partitions],
            expiries: 0,
        }]
    }

    fn successors(&self, state: &State, steps: &mut Steps<Self>) {
        self.add_steps(state, steps);
    }

    fn properties(&self) -> Vec<&'static str> {
        let stay = (self.changes > 0).then_some(COMMITS_STAY);
        [OWNS_ONCE, COMMITS_ADVANCE, NOTHING_SKIPPED]
            .into_iter()
            .chain(stay)
            .collect()
    }

    fn witnesses(&self) -> Vec<&'static str> {
        let twice = (self.group.delivery == Delivery::AtLeastOnce).then_some(PROCESSED_TWICE);
        [FINISHED].into_iter().chain(twice).collect()
    }

    fn judge(&self, state: &State, found: &mut Findings) {
        let mut partitions = 0..self.group.partitions;
        for partition in partitions.clone() {
            let owns = |process: &&Process| process.positions.iter().any(|(own, _)| *own == partition);
            if state.processes.iter().filter(owns).count() > 1 {
                found.violated(OWNS_ONCE);
            }
            let below = (1_u16 << state.committed(partition)) - 1;
            if u16::from(state.processed[usize::from(partition)]) & below != below {
                found.violated(NOTHING_SKIPPED);
            }
        }
        if partitions.all(|partition| state.committed(partition) == self.group.records) {
            found.reached(FINISHED);
        }
    }
}

impl From<Groups> for Failover {
    fn from(group: Groups) -> Self {
        Self {
            group,
            changes: 0,
            replication: Guard::On,
        }
    }
}

impl System for Groups {
    type State = State;
    type Action = Action;

    fn initial(&self) -> Vec<State> {
        Failover::from(*self).initial()
    }

    fn successors(&self, state: &State, steps: &mut Steps<Self>) {
        Failover::from(*self).add_steps(state, steps);
    }

    fn properties(&self) -> Vec<&'static str> {
        Failover::from(*self).properties()
    }

    fn witnesses(&self) -> Vec<&'static str> {
        Failover::from(*self).witnesses()
    }

    fn judge(&self, state: &State, found: &mut Findings) {
        Failover::from(*self).judge(state, found);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::spec::violations;

    /// Returns the violated properties, and whether all witnesses were reached.
    fn search(expiries: u8, fencing: Guard, delivery: Delivery) -> (Vec<&'static str>, bool) {
        let group = Groups {
            members: 2,
            partitions: 1,
            records: 2,
            expiries,
            fencing,
            delivery,
        };
        violations(&group)
    }

    #[test]
    fn rebalances_alone_violate_nothing() {
        assert_eq!(search(0, Guard::On, Delivery::AtLeastOnce), (vec![], true));
    }

    #[test]
    fn a_suspended_member_and_the_new_owner_process_the_same_partition() {
        assert_eq!(search(1, Guard::On, Delivery::AtLeastOnce), (vec![OWNS_ONCE], true));
    }

    #[test]
    fn without_fencing_an_old_member_sets_the_offset_back() {
        let (violated, _) = search(1, Guard::Off, Delivery::AtLeastOnce);
        assert_eq!(violated, [OWNS_ONCE, COMMITS_ADVANCE]);
    }

    #[test]
    fn a_member_that_commits_first_may_skip_a_record() {
        assert!(search(0, Guard::On, Delivery::AtMostOnce).0.contains(&NOTHING_SKIPPED));
    }

    #[test]
    fn a_failover_loses_a_commit_only_if_its_response_does_not_wait_for_the_replication() {
        let group = Groups {
            members: 2,
            partitions: 1,
            records: 1,
            expiries: 0,
            fencing: Guard::On,
            delivery: Delivery::AtLeastOnce,
        };
        let with = |replication| {
            violations(&Failover {
                group,
                changes: 1,
                replication,
            })
        };
        assert_eq!(with(Guard::On), (vec![], true));
        assert_eq!(with(Guard::Off).0, [COMMITS_STAY]);
    }
}
