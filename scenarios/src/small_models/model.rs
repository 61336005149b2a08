//! Describes a small model by its bounds and guards, and builds it from values for them.

use std::collections::{BTreeMap, BTreeSet};

use sim_search::System;
use sim_specs::Guard;
use sim_specs::mechanisms::small::SmallSystem;

/// A small model: one row of [`ALL`](super::ALL).
#[derive(Clone, Copy, Debug)]
pub struct SmallModel {
    /// The argument of `sim spec`.
    pub name: &'static str,
    /// A description in one line.
    pub about: &'static str,
    /// Sizes and fault budgets, in the order in which a report prints them.
    pub bounds: &'static [Bound],
    /// Safeguards that Kafka has. They are on by default.
    pub guards: &'static [&'static str],
    /// Safeguards that no release of Kafka has. They are off by default.
    pub proposed_guards: &'static [&'static str],
    pub(super) build: fn(&Parameters) -> SmallSystem,
}

/// A number that limits a model.
#[derive(Clone, Copy, Debug)]
pub struct Bound {
    pub name: &'static str,
    pub default: u8,
    pub kind: BoundKind,
    pub(super) wording: Wording,
}

/// How a user changes a bound.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BoundKind {
    /// The command line cannot change it.
    Fixed,
    /// `flag` sets it to a number from 1 to `max`.
    Size { flag: &'static str, max: u8 },
    /// It is the budget of a kind of fault.
    Fault,
}

/// How a report prints a bound.
#[derive(Clone, Copy, Debug)]
pub(super) enum Wording {
    /// `records 2`
    Plain,
    /// `records 2 each`
    Each,
    /// Like `Plain`, but a bound of zero is left out.
    UnlessZero,
}

/// The value of each bound of a model, and the guards that are off.
#[derive(Clone, Debug)]
pub struct Parameters {
    bounds: BTreeMap<&'static str, u8>,
    guards_off: BTreeSet<&'static str>,
}

impl SmallModel {
    /// Returns the default bounds, with the guards of today's Kafka.
    pub fn defaults(&self) -> Parameters {
        Parameters {
            bounds: self.bounds.iter().map(|bound| (bound.name, bound.default)).collect(),
            guards_off: self.proposed_guards.iter().copied().collect(),
        }
    }

    /// Builds the model for a search.
    ///
    /// # Panics
    /// Panics if the parameters are those of another model.
    pub fn system(&self, parameters: &Parameters) -> SmallSystem {
        (self.build)(parameters)
    }

    /// Returns the names of the properties that a search checks.
    pub fn properties(&self) -> Vec<&'static str> {
        self.system(&self.defaults()).properties()
    }

    /// Returns the bounds in words, such as `records 3, failure 2`.
    pub fn bounds_text(&self, parameters: &Parameters) -> String {
        let mut parts = Vec::new();
        for bound in self.bounds {
            let value = parameters.bound(bound.name);
            match bound.wording {
                Wording::UnlessZero if value == 0 => {}
                Wording::Plain | Wording::UnlessZero => parts.push(format!("{} {value}", bound.name)),
                Wording::Each => parts.push(format!("{} {value} each", bound.name)),
            }
        }
        parts.join(", ")
    }
}

impl Parameters {
    /// Changes a bound.
    ///
    /// # Panics
    /// Panics if the model has no bound with this name.
    pub fn set_bound(&mut self, name: &str, value: u8) {
        *self.bounds.get_mut(name).expect("the model has this bound") = value;
    }

    /// Switches a guard on or off.
    pub fn set_guard(&mut self, name: &'static str, guard: Guard) {
        match guard {
            Guard::On => self.guards_off.remove(name),
            Guard::Off => self.guards_off.insert(name),
        };
    }

    pub(super) fn bound(&self, name: &str) -> u8 {
        *self.bounds.get(name).expect("the model has this bound")
    }

    pub(super) fn guard(&self, name: &str) -> Guard {
        if self.guards_off.contains(name) {
            Guard::Off
        } else {
            Guard::On
        }
    }
}
