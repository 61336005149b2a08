//! Keeps programs compiling that use the reduction `first` of release 0.2.0. It missed violations, so nothing here has an effect.

use std::fmt;
use std::marker::PhantomData;

use models::Kafka;
use models::config::Config;
use models::fact::Fact;
use models::state::slots::{Slot, Value};
use models::terms::faults::Fault;
use sim_core::Offer;
use sim_search::interned::first::{GoFirst, Unobserved};
use sim_search::interned::{DeadParts, Interned};

use super::{Steps, Unsupported};

/// A rule by which no step goes first.
pub struct FirstSteps<'c>(PhantomData<&'c Config>);

/// Only [`World`](Uncovered::World) occurs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Uncovered {
    World(Unsupported),
    Slot(&'static str),
    Property(&'static str),
    Command(String),
    ReadReplicas,
    Applications,
}

impl fmt::Display for Uncovered {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::World(unsupported) => unsupported.fmt(f),
            other => write!(f, "{other:?}"),
        }
    }
}

impl<'c> FirstSteps<'c> {
    /// # Errors
    /// Same as [`Steps::new`].
    pub fn new(config: &'c Config, _checked: impl IntoIterator<Item = &'static str>) -> Result<Self, Uncovered> {
        Steps::new(config, &[]).map_err(Uncovered::World)?;
        Ok(Self(PhantomData))
    }

    pub fn leftovers(&self) -> Leftovers {
        Leftovers(())
    }

    /// Returns the world as it is.
    #[deprecated(note = "it has no effect; `checker::exact` covers all states of larger worlds")]
    pub fn reduce(self, space: Interned<'c, Kafka>) -> Interned<'c, Kafka> {
        space
    }

    /// Whether there is a property of this name.
    pub fn knows(property: &str) -> bool {
        crate::properties::find(property).is_some()
    }
}

impl GoFirst<Kafka> for FirstSteps<'_> {
    fn may_go_first(&self, _offer: &Offer<Kafka>) -> bool {
        false
    }

    fn is_judged(&self, _fact: &Fact) -> bool {
        true
    }

    fn goes_first(&self, _step: &Unobserved<'_, Kafka>) -> bool {
        false
    }
}

/// A rule by which no part of a value is dead.
pub struct Leftovers(());

impl DeadParts<Kafka> for Leftovers {
    fn is_concerned(&self, _slot: Slot) -> bool {
        false
    }

    fn is_affected(&self, _slot: Slot, _fault: Fault) -> bool {
        false
    }

    fn reset(&self, _budget: &Value, _value: &mut Value) {}
}
