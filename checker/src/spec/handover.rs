//! A consumer group whose members keep their partitions during a rebalance: the consumer protocol (KIP-848).
//!
//! Coordinator and members run the handlers of [`models::coordinator::group`]. A heartbeat and its response are one step.

use std::fmt::{self, Display, Formatter};

use models::coordinator::group::member::{Member, Stage, Strategy};
use models::coordinator::group::{Config, Input, Release, Safeguards, Timer};

use super::Guard;
use super::coordinator::{Coordinator, Setup};
pub use super::groups::OWNS_ONCE;
use crate::system::{Findings, Steps, System};

/// The coordinator accepts commits for a partition from one member at most.
pub const COMMITS_ONCE: &str = "group-commits-once";
/// When no heartbeat changes anything, each partition has an owner.
pub const ENDS: &str = "rebalance-ends";
const GIVEN_UP: &str = "partition-given-up";
const SHARED: &str = "all-members-own-partitions";

/// A group with its bounds and rules.
///
/// ```
/// use checker::spec::Guard;
/// use checker::spec::handover::Handover;
/// use checker::{Search, Verdict};
///
/// let today = Handover::new(3, 3);
/// assert!(matches!(Search::breadth_first().run(&today).verdict, Verdict::Holds));
/// let before = Handover { revocation: Guard::Off, ..today };
/// assert!(matches!(Search::breadth_first().run(&before).verdict, Verdict::Violated { .. }));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Handover {
    /// Number of members.
    pub members: u8,
    /// Number of partitions.
    pub partitions: u8,
    /// Number of sessions that may expire while the member still runs.
    pub expiries: u8,
    /// A partition goes to its new owner only after the old one has given it up (KAFKA-14639).
    pub revocation: Guard,
    /// The coordinator refuses commits of members whose session has expired.
    pub fencing: Guard,
}

/// The coordinator, the members and the remaining faults.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State {
    coordinator: Coordinator,
    members: Vec<Member>,
    expiries: u8,
}

/// A step. Members have numbers from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// A member joins the group.
    Join(u8),
    /// A member reports its partitions, and gets its new ones.
    Heartbeat(u8),
    /// The session of a member ends. The member does not notice it.
    Expire(u8),
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Join(member) => write!(f, "member {} joins", member + 1),
            Self::Heartbeat(member) => write!(f, "member {} sends a heartbeat, and gets its partitions", member + 1),
            Self::Expire(member) => write!(f, "the session of member {} expires while it is suspended", member + 1),
        }
    }
}

impl Handover {
    /// Returns a group without faults, with all rules.
    pub fn new(members: u8, partitions: u8) -> Self {
        Self {
            members,
            partitions,
            expiries: 0,
            revocation: Guard::On,
            fencing: Guard::On,
        }
    }

    fn setup(&self) -> Setup {
        let today = Config::default();
        let safeguards = Safeguards {
            fencing: self.fencing == Guard::On,
            revocation: self.revocation == Guard::On,
            ..today.safeguards
        };
        Setup {
            config: Config {
                safeguards,
                release: Release::SEARCHED,
                ..today
            },
            partitions: self.partitions,
            strategy: Strategy::Consumer(None),
        }
    }
}

impl State {
    /// Returns the state after a heartbeat.
    fn heartbeat(&self, setup: &Setup, at: usize) -> Self {
        let mut next = self.clone();
        let member = &mut next.members[at];
        let request = member.request(&setup.member(at), || at.to_string());
        for (_, response) in request
            .map(|request| next.coordinator.ask(setup, at, request))
            .unwrap_or_default()
        {
            setup.receive(at, member, response);
        }
        // Each heartbeat may come at any time, so one that follows at once needs no state of its own.
        if member.stage == Stage::Confirming {
            member.stage = Stage::Stable;
        }
        next
    }
}

impl System for Handover {
    type State = State;
    type Action = Action;

    fn initial(&self) -> Vec<State> {
        vec![State {
            coordinator: Coordinator::new(0),
            members: vec![Member::default(); usize::from(self.members)],
            expiries: self.expiries,
        }]
    }

    fn successors(&self, state: &State, steps: &mut Steps<Self>) {
        let setup = &self.setup();
        for (at, member) in state.members.iter().enumerate() {
            let (number, next) = (at as u8, state.heartbeat(setup, at));
            let action = match member.generation {
                None => Action::Join(number),
                Some(_) => Action::Heartbeat(number),
            };
            if next != *state {
                let gives_up = !member.owned.is_subset(&next.members[at].owned);
                let found = steps.add(action, next);
                if gives_up {
                    found.reached(GIVEN_UP);
                }
            }
            if state.expiries > 0 && state.coordinator.has(&member.id) {
                let mut next = state.clone();
                next.expiries -= 1;
                next.coordinator
                    .handle(setup, Input::Fired(Timer::Session(member.id.clone())));
                steps.add(Action::Expire(number), next);
            }
        }
    }

    fn properties(&self) -> Vec<&'static str> {
        vec![OWNS_ONCE, COMMITS_ONCE, ENDS]
    }

    fn witnesses(&self) -> Vec<&'static str> {
        vec![GIVEN_UP, SHARED]
    }

    fn judge(&self, state: &State, found: &mut Findings) {
        let setup = &self.setup();
        let owners = |partition: u8| {
            let owns = move |at: &usize| {
                state.members[*at]
                    .owned
                    .iter()
                    .any(|one| one.partition == partition.into())
            };
            (0..state.members.len()).filter(owns)
        };
        let is_accepted = |at: usize, partition: u8| {
            let (member, group) = (&state.members[at], &state.coordinator.group);
            let sender = member.sender(&setup.member(at));
            let mut owned = member.owned.iter().filter(|one| one.partition == partition.into());
            owned.any(|one| group.accepts_commit(&sender, one, &setup.config).is_ok())
        };
        for partition in (0..self.partitions).filter(|partition| owners(*partition).count() > 1) {
            found.violated(OWNS_ONCE);
            if owners(partition).filter(|at| is_accepted(*at, partition)).count() > 1 {
                found.violated(COMMITS_ONCE);
            }
        }
        let mut running = (0..state.members.len())
            .filter(|at| !state.members[*at].id.is_empty())
            .peekable();
        if (0..self.partitions).any(|partition| owners(partition).count() == 0)
            && running.peek().is_some()
            && running.all(|at| state.heartbeat(setup, at) == *state)
        {
            found.violated(ENDS);
        }
        if state.members.iter().all(|member| !member.owned.is_empty()) {
            found.reached(SHARED);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::spec::violations;

    #[test]
    fn a_partition_has_one_owner_while_members_join() {
        assert_eq!(violations(&Handover::new(3, 3)), (vec![], true));
    }

    #[test]
    fn without_revocation_the_old_owner_still_has_a_partition_of_the_new_one() {
        let group = Handover {
            revocation: Guard::Off,
            ..Handover::new(2, 2)
        };
        assert_eq!(violations(&group).0, [OWNS_ONCE, COMMITS_ONCE]);
    }

    #[test]
    fn a_suspended_member_still_processes_but_cannot_commit() {
        let group = Handover {
            expiries: 1,
            ..Handover::new(2, 2)
        };
        assert_eq!(violations(&group), (vec![OWNS_ONCE], true));
        let unfenced = Handover {
            fencing: Guard::Off,
            ..group
        };
        assert_eq!(violations(&unfenced).0, [OWNS_ONCE, COMMITS_ONCE]);
    }
}
