//! Counts the violations of each property, the witnesses, and the steps of each kind.

use super::store::Index;
use super::{Deadlocks, Search};
use crate::system::{Findings, System};

/// The property that a state without successors violates, where deadlocks are looked for.
pub const NO_DEADLOCK: &str = "no-deadlock";

/// The place of the first finding.
#[derive(Clone, Copy)]
pub(super) enum Place {
    /// In this state.
    State(Index),
    /// On a step from this state.
    StepFrom(Index),
}

/// A property or a witness: in how many states and on how many steps it was found.
pub(super) struct Counted {
    pub(super) name: &'static str,
    pub(super) states: u64,
    pub(super) steps: u64,
    pub(super) first: Option<Place>,
}

/// All counts of a search.
pub(super) struct Tally {
    pub(super) properties: Vec<Counted>,
    pub(super) witnesses: Vec<Counted>,
    pub(super) kinds: Kinds,
    /// The property that was violated first, by its place in `properties`.
    pub(super) violated: Option<usize>,
}

impl Tally {
    pub(super) fn new<S: System>(system: &S, search: &Search) -> Tally {
        let mut properties = system.properties();
        if search.deadlocks == Deadlocks::Reported {
            properties.push(NO_DEADLOCK);
        }
        let count = |name| Counted {
            name,
            states: 0,
            steps: 0,
            first: None,
        };
        Tally {
            properties: properties.into_iter().map(count).collect(),
            witnesses: system.witnesses().into_iter().map(count).collect(),
            kinds: Kinds(system.kinds().into_iter().map(|kind| (kind, 0)).collect()),
            violated: None,
        }
    }

    /// Counts the findings at `place`.
    pub(super) fn note(&mut self, place: Place, found: &Findings) {
        let violated = found
            .violations()
            .iter()
            .map(|name| count(&mut self.properties, name, place))
            .min();
        self.violated = self.violated.or(violated);
        for name in found.witnesses() {
            count(&mut self.witnesses, name, place);
        }
    }
}

/// Number of steps of each kind.
#[derive(Default)]
pub(super) struct Kinds(Vec<(&'static str, u64)>);

impl Kinds {
    pub(super) fn add(&mut self, kind: &'static str, steps: u64) {
        let mut known = self.0.iter_mut();
        match known.find(|(name, _)| std::ptr::eq(*name, kind) || *name == kind) {
            Some((_, taken)) => *taken += steps,
            None => self.0.push((kind, steps)),
        }
    }

    pub(super) fn add_all(&mut self, other: &Kinds) {
        other.0.iter().for_each(|(kind, steps)| self.add(kind, *steps));
    }

    pub(super) fn clear(&mut self) {
        self.0.clear();
    }

    /// Returns the number of all steps.
    pub(super) fn all(&self) -> u64 {
        self.0.iter().map(|(_, steps)| steps).sum()
    }

    pub(super) fn listed(&self) -> Vec<(&'static str, u64)> {
        self.0.clone()
    }
}

fn count(list: &mut [Counted], name: &str, place: Place) -> usize {
    let known = list.iter().position(|counted| counted.name == name);
    let at = known.unwrap_or_else(|| panic!("`{name}` is not listed by System::properties() or System::witnesses()"));
    match place {
        Place::State(_) => list[at].states += 1,
        Place::StepFrom(_) => list[at].steps += 1,
    }
    list[at].first.get_or_insert(place);
    at
}
