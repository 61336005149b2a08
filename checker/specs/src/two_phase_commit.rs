//! Two-phase commit as specified by Gray and Lamport ("Consensus on Transaction Commit", 2004). It has a transaction
//! manager, resource managers, and a set of messages that never shrinks. It is not part of Kafka. It serves as a
//! benchmark, because the number of its states is known from other checkers.

use std::fmt::{self, Display, Formatter};

use sim_search::{Findings, Steps, System};

use super::{BoundsError, Symmetry};
use crate::bounds::in_range;

/// Maximum number of resource managers.
const MAX_MANAGERS: usize = 12;

/// The specification as a system to search.
#[derive(Clone)]
pub struct TwoPhaseCommit {
    managers: usize,
    symmetry: Symmetry,
}

/// State of one resource manager.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Manager {
    Working,
    Prepared,
    Committed,
    Aborted,
}

/// States of all resource managers, two bits each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Managers(u32);

impl Managers {
    const WORKING: Managers = Managers(0);

    fn get(self, manager: usize) -> Manager {
        let all = [
            Manager::Working,
            Manager::Prepared,
            Manager::Committed,
            Manager::Aborted,
        ];
        all[(self.0 >> (2 * manager) & 3) as usize]
    }

    fn with(self, manager: usize, now: Manager) -> Managers {
        Managers(self.0 & !(3 << (2 * manager)) | (now as u32) << (2 * manager))
    }
}

/// Decision of the transaction manager. It is sent to all resource managers at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Decision {
    None,
    Commit,
    Abort,
}

/// One state of the protocol. The message of a decision exists as soon as the decision is made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State {
    decision: Decision,
    managers: Managers,
    /// Resource managers that have sent "prepared", one bit each.
    said_prepared: u16,
    /// Resource managers whose "prepared" the transaction manager has received, one bit each.
    heard_prepared: u16,
}

/// One step of the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// The transaction manager commits after all resource managers reported "prepared".
    Commits,
    /// The transaction manager aborts on its own.
    Aborts,
    /// The transaction manager receives "prepared" from this resource manager.
    HearsPrepared(usize),
    /// A resource manager prepares.
    Prepares(usize),
    /// A resource manager aborts on its own.
    ChoosesToAbort(usize),
    /// A resource manager receives the commit.
    HearsCommit(usize),
    /// A resource manager receives the abort.
    HearsAbort(usize),
}

impl TwoPhaseCommit {
    /// Creates the protocol with `managers` resource managers. With symmetry, states that differ only in their names
    /// count as one.
    pub fn new(managers: usize, symmetry: Symmetry) -> Result<TwoPhaseCommit, BoundsError> {
        in_range("resource-managers", managers, 1, MAX_MANAGERS)?;
        Ok(TwoPhaseCommit { managers, symmetry })
    }

    /// Adds the steps that the transaction manager can take before its decision.
    fn decide(&self, state: &State, steps: &mut Steps<Self>) {
        let decided = |decision| State { decision, ..*state };
        if state.heard_prepared == (1 << self.managers) - 1 {
            steps.add(Action::Commits, decided(Decision::Commit));
        }
        steps.add(Action::Aborts, decided(Decision::Abort));
        for manager in (0..self.managers).filter(|manager| state.said_prepared >> manager & 1 == 1) {
            let heard_prepared = state.heard_prepared | 1 << manager;
            steps.add(
                Action::HearsPrepared(manager),
                State {
                    heard_prepared,
                    ..*state
                },
            );
        }
    }
}

impl System for TwoPhaseCommit {
    type State = State;
    type Action = Action;

    fn initial(&self) -> Vec<State> {
        vec![State {
            decision: Decision::None,
            managers: Managers::WORKING,
            said_prepared: 0,
            heard_prepared: 0,
        }]
    }

    /// Adds the steps in canonical order, so they need no sorting.
    fn successors(&self, state: &State, steps: &mut Steps<Self>) {
        let with = |manager: usize, now: Manager| State {
            managers: state.managers.with(manager, now),
            ..*state
        };
        if state.decision == Decision::None {
            self.decide(state, steps);
        }
        let working = || (0..self.managers).filter(|manager| state.managers.get(*manager) == Manager::Working);
        for manager in working() {
            let said_prepared = state.said_prepared | 1 << manager;
            let prepared = with(manager, Manager::Prepared);
            steps.add(
                Action::Prepares(manager),
                State {
                    said_prepared,
                    ..prepared
                },
            );
        }
        for manager in working() {
            steps.add(Action::ChoosesToAbort(manager), with(manager, Manager::Aborted));
        }
        for manager in 0..self.managers {
            match state.decision {
                Decision::None => break,
                Decision::Commit => steps.add(Action::HearsCommit(manager), with(manager, Manager::Committed)),
                Decision::Abort => steps.add(Action::HearsAbort(manager), with(manager, Manager::Aborted)),
            };
        }
    }

    fn properties(&self) -> Vec<&'static str> {
        vec!["consistent"]
    }

    fn witnesses(&self) -> Vec<&'static str> {
        vec!["all aborted", "all committed"]
    }

    fn judge(&self, state: &State, found: &mut Findings) {
        let count = |now| {
            (0..self.managers)
                .filter(|manager| state.managers.get(*manager) == now)
                .count()
        };
        let (committed, aborted) = (count(Manager::Committed), count(Manager::Aborted));
        if committed > 0 && aborted > 0 {
            found.violated("consistent");
        }
        if aborted == self.managers {
            found.reached("all aborted");
        }
        if committed == self.managers {
            found.reached("all committed");
        }
    }

    /// Resource managers are interchangeable, so the representative lists them in sorted order.
    #[inline]
    fn representative(&self, state: State) -> State {
        match self.symmetry {
            Symmetry::Off => state,
            Symmetry::On => {
                let bit = |set: u16, at: usize| set >> at & 1;
                let about = |at| {
                    (
                        state.managers.get(at),
                        bit(state.said_prepared, at),
                        bit(state.heard_prepared, at),
                    )
                };
                let mut all: Vec<_> = (0..self.managers).map(about).collect();
                all.sort();
                let mut sorted = State {
                    said_prepared: 0,
                    heard_prepared: 0,
                    ..state
                };
                for (at, (manager, said, heard)) in all.into_iter().enumerate() {
                    sorted.managers = sorted.managers.with(at, manager);
                    sorted.said_prepared |= said << at;
                    sorted.heard_prepared |= heard << at;
                }
                sorted
            }
        }
    }

    #[inline]
    fn kind(&self, action: &Action) -> &'static str {
        match action {
            Action::Commits => "commits",
            Action::Aborts => "aborts",
            Action::HearsPrepared(_) => "hears prepared",
            Action::Prepares(_) => "prepares",
            Action::ChoosesToAbort(_) => "chooses to abort",
            Action::HearsCommit(_) => "hears commit",
            Action::HearsAbort(_) => "hears abort",
        }
    }
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Action::Commits => write!(f, "transaction manager commits"),
            Action::Aborts => write!(f, "transaction manager aborts"),
            Action::HearsPrepared(manager) => write!(f, "transaction manager hears that {manager} is prepared"),
            Action::Prepares(manager) => write!(f, "resource manager {manager} prepares"),
            Action::ChoosesToAbort(manager) => write!(f, "resource manager {manager} chooses to abort"),
            Action::HearsCommit(manager) => write!(f, "resource manager {manager} hears of the commit"),
            Action::HearsAbort(manager) => write!(f, "resource manager {manager} hears of the abort"),
        }
    }
}
