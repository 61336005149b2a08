//! An interned world as a [`System`], for searches in any order. Each local step runs once, as in the breadth-first search.

use std::cell::RefCell;
use std::fmt;

use sim_core::trace::Decision;
use sim_core::{Action, Model};

use super::{Interned, KINDS, Shareable, Successors, Worker, kind};
use crate::search::Trace;
use crate::system::{Findings, Steps, System};

/// A state: the ID of the value in each slot.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ids {
    fingerprint: u64,
    ids: Box<[u32]>,
}

/// An action and its number among the successors of the state.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Numbered<M: Model> {
    pub action: Action<M>,
    number: u16,
}

impl<M: Model> fmt::Display for Numbered<M> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.action)
    }
}

/// An interned world that any [`Search`](crate::search::Search) accepts. It does not check properties of quiescent states.
pub struct InternedSystem<'s, 'c, M: Shareable> {
    space: &'s Interned<'c, M>,
    worker: RefCell<Worker<M>>,
}

impl<'s, 'c, M: Shareable> InternedSystem<'s, 'c, M> {
    /// Creates the system of this world.
    pub fn new(space: &'s Interned<'c, M>) -> Self {
        let mut worker = space.worker();
        worker.note_offers();
        Self {
            space,
            worker: RefCell::new(worker),
        }
    }

    /// Returns the decisions of a trace.
    pub fn decisions(&self, trace: &Trace<Self>) -> Vec<Decision<M>> {
        let path: Vec<u16> = trace.actions().map(|numbered| numbered.number).collect();
        self.space.decisions(&path)
    }
}

impl<M: Shareable> System for InternedSystem<'_, '_, M> {
    type State = Ids;
    type Action = Numbered<M>;

    fn initial(&self) -> Vec<Ids> {
        let (ids, fingerprint) = self.space.initial();
        vec![Ids {
            fingerprint,
            ids: ids.into(),
        }]
    }

    fn successors(&self, state: &Ids, steps: &mut Steps<Self>) {
        let (mut worker, mut out) = (self.worker.borrow_mut(), Successors::default());
        self.space
            .successors(&mut worker, &state.ids, state.fingerprint, &mut out);
        for (number, offer) in worker.noted_offers().into_iter().enumerate() {
            let (fingerprint, changes) = out.get(number);
            let mut ids = state.ids.clone();
            for change in changes {
                ids[usize::from(change.at)] = change.word;
            }
            let numbered = Numbered {
                action: worker.action(offer).clone(),
                number: number as u16,
            };
            let marks = out.marks(number);
            let found = steps.add(numbered, Ids { fingerprint, ids });
            for name in self.space.named(marks.violated) {
                found.violated(name);
            }
            for (at, name) in self.space.witnesses.iter().enumerate() {
                if marks.reached & (1 << at) != 0 {
                    found.reached(name);
                }
            }
        }
    }

    fn properties(&self) -> Vec<&'static str> {
        self.space.names.clone()
    }

    fn witnesses(&self) -> Vec<&'static str> {
        self.space.witnesses.clone()
    }

    fn judge(&self, state: &Ids, found: &mut Findings) {
        let marks = self.worker.borrow_mut().judge(self.space, &state.ids, None);
        for name in self.space.named(marks.violated) {
            found.violated(name);
        }
    }

    fn kinds(&self) -> Vec<&'static str> {
        KINDS.to_vec()
    }

    fn kind(&self, numbered: &Numbered<M>) -> &'static str {
        KINDS[usize::from(kind(&numbered.action))]
    }

    fn fingerprint(&self, state: &Ids) -> u64 {
        state.fingerprint
    }
}
