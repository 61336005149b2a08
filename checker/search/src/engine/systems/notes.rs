//! Counts the findings and the steps of a system, which reports them by name.

use crate::engine::tally::{Counts, Tally, Violation};
use crate::search::{Deadlocks, NO_DEADLOCK, Search};
use crate::system::{Findings, System};

/// A state, or a step from it.
#[derive(Clone, Copy)]
pub(super) struct Place {
    pub(super) source: u64,
    pub(super) step: Option<u32>,
}

/// The subject of a finding. A step is judged before the state after it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum About {
    Step,
    State,
}

/// The names of a system, and the first place of each finding.
pub(super) struct Notes {
    pub(super) properties: Vec<&'static str>,
    pub(super) violations: Vec<Option<Place>>,
    pub(super) witnesses: Vec<&'static str>,
    pub(super) reached: Vec<Option<Place>>,
    pub(super) kinds: Kinds,
}

impl Notes {
    /// Returns the empty counts and notes of a search.
    pub(super) fn begin<S: System>(system: &S, search: &Search) -> (Tally, Notes) {
        let (mut properties, witnesses, names) = (system.properties(), system.witnesses(), system.kinds());
        if search.deadlocks == Deadlocks::Reported {
            properties.push(NO_DEADLOCK);
        }
        let tally = Tally::new(Counts::new(0, properties.len()), search.on_violation);
        let notes = Notes {
            violations: vec![None; properties.len()],
            properties,
            reached: vec![None; witnesses.len()],
            witnesses,
            kinds: Kinds {
                steps: vec![0; names.len()],
                names,
                ..Kinds::default()
            },
        };
        (tally, notes)
    }

    /// Counts the findings of a step or a state.
    pub(super) fn add(&mut self, tally: &mut Tally, about: About, place: Place, found: &Findings) {
        let counts = match about {
            About::Step => &mut tally.counts.steps,
            About::State => &mut tally.counts.states,
        };
        let violated = found.violations().iter().map(|name| {
            let property = index(&self.properties, name);
            counts[property] += 1;
            self.violations[property].get_or_insert(place);
            property as u32
        });
        let Place { source, step } = place;
        let violation = violated.min().map(|property| Violation { source, step, property });
        tally.violation = tally.violation.or(violation);
        for name in found.witnesses() {
            self.reached[index(&self.witnesses, name)].get_or_insert(place);
        }
    }
}

/// Returns the findings of a state.
pub(super) fn judged<S: System>(system: &S, state: &S::State) -> Findings {
    let mut found = Findings::default();
    system.judge(state, &mut found);
    found
}

/// Returns the findings of a state without successors.
pub(super) fn stuck<S: System>(system: &S, search: &Search, state: &S::State) -> Findings {
    let mut found = Findings::default();
    if search.deadlocks == Deadlocks::Reported && !system.is_final(state) {
        found.violated(NO_DEADLOCK);
    }
    found
}

fn index(names: &[&str], name: &str) -> usize {
    let known = names.iter().position(|known| *known == name);
    known.unwrap_or_else(|| panic!("`{name}` is not listed by System::properties() or System::witnesses()"))
}

/// Number of steps of each kind. Kinds that a system does not list follow in the order of their first steps.
pub(super) struct Kinds {
    pub(super) names: Vec<&'static str>,
    pub(super) steps: Vec<u64>,
    /// By a hash of its address: the last text that was looked up, with its place.
    recent: [(&'static str, usize); RECENT_KINDS],
}

const RECENT_KINDS: usize = 128;

impl Default for Kinds {
    fn default() -> Self {
        Kinds {
            names: Vec::new(),
            steps: Vec::new(),
            recent: [("", usize::MAX); RECENT_KINDS],
        }
    }
}

impl Kinds {
    #[inline]
    pub(super) fn add(&mut self, kind: &'static str, steps: u64) {
        let row = kind.as_ptr().addr() / 2 % RECENT_KINDS;
        let (text, place) = self.recent[row];
        if !std::ptr::eq(text, kind) || place >= self.steps.len() {
            self.recent[row] = (kind, self.place(kind));
        }
        self.steps[self.recent[row].1] += steps;
    }

    /// Finds or adds a kind by its text. Equal texts can have different addresses.
    #[cold]
    fn place(&mut self, kind: &'static str) -> usize {
        self.names.iter().position(|name| *name == kind).unwrap_or_else(|| {
            self.names.push(kind);
            self.steps.push(0);
            self.names.len() - 1
        })
    }

    pub(super) fn listed(&self) -> impl Iterator<Item = (&'static str, u64)> {
        self.names.iter().copied().zip(self.steps.iter().copied())
    }

    /// Resets the counts, and keeps the names.
    pub(super) fn clear(&mut self) {
        self.steps.fill(0);
    }
}
