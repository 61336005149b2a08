//! What a user expects of an answer, and the damage that this accepts.

use std::fmt;

use sim_formats::scenario::schema::{Expectation, FailOn, Scenario};

use super::outcome::{Cause, Outcome};

/// What a user expects of an answer. By default, any damage fails it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Expected {
    pub claim: Claim,
    /// The causes of damage that fail the answer, unless the claim names that damage.
    pub fail_on: FailOn,
}

/// The damage that a user expects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    /// None.
    Holds,
    /// A lost record.
    Lost,
    /// A violation of this property. A search ends at it.
    Violates(String),
    SomeViolation,
    /// This bug or property must appear. A search goes on past it, and `fail_on` decides about all other damage.
    Shows(String),
    /// Any damage, or none.
    Any,
}

impl Default for Expected {
    fn default() -> Self {
        Self {
            claim: Claim::Holds,
            fail_on: FailOn::Any,
        }
    }
}

impl Expected {
    /// Returns what a scenario expects. `fail_on` replaces everything but an expected bug, and `claim` replaces everything.
    /// [`Claim::SomeViolation`] keeps a property that the scenario names.
    pub fn of(scenario: &Scenario, fail_on: Option<FailOn>, claim: Option<Claim>) -> Self {
        let is_property = |name: &str| checker::properties::find(name).is_some();
        let stated = fail_on.or(scenario.fail_on);
        let (claim, fail_on) = match (claim, &scenario.expect) {
            (Some(Claim::SomeViolation), Expectation::Violates(name)) if is_property(name) => {
                (Claim::Violates(name.clone()), None)
            }
            (Some(claim), _) => (claim, None),
            (None, Expectation::Violates(bug)) if !is_property(bug) => {
                (Claim::Shows(bug.to_lowercase()), stated.or(Some(FailOn::Bug)))
            }
            (None, _) if fail_on.is_some() => (Claim::Holds, fail_on),
            (None, Expectation::Violates(name)) if stated.is_some() => (Claim::Shows(name.clone()), stated),
            (None, Expectation::Violates(name)) => (Claim::Violates(name.clone()), None),
            (None, Expectation::Lost) => (Claim::Lost, stated),
            (None, Expectation::Any) if stated.is_none() => (Claim::Any, None),
            (None, Expectation::Any | Expectation::Holds) => (Claim::Holds, stated),
        };
        Self {
            claim,
            fail_on: fail_on.unwrap_or(FailOn::Any),
        }
    }

    /// Whether some causes of damage pass and others fail, so that the first damage does not answer the question.
    pub fn depends_on_cause(&self) -> bool {
        self.fail_on != FailOn::Any || matches!(self.claim, Claim::Shows(_))
    }

    /// Whether a search waits for one violation, and so asks about nothing else.
    pub fn expects_violation(&self) -> bool {
        matches!(self.claim, Claim::Violates(_) | Claim::SomeViolation)
    }

    /// Whether a violation of this property meets the claim.
    pub(crate) fn accepts(&self, property: &str) -> bool {
        match &self.claim {
            Claim::Holds | Claim::Lost | Claim::Shows(_) => false,
            Claim::Violates(expected) => expected == property,
            Claim::SomeViolation | Claim::Any => true,
        }
    }

    /// Whether this damage passes by its cause, or as the expected loss.
    pub(crate) fn accepts_outcome(&self, outcome: &Outcome) -> bool {
        let is_named = match &self.claim {
            Claim::Shows(name) => outcome.cause.name() == Some(name),
            Claim::Lost => outcome.cause != Cause::New && (outcome.is_loss() || outcome.cause.is_allowed()),
            Claim::Any => true,
            Claim::Holds | Claim::Violates(_) | Claim::SomeViolation => false,
        };
        is_named || !outcome.cause.fails(self.fail_on)
    }

    /// Returns what real Kafka servers can check of it. Without random faults they recognise no known bug, so any violation can be the
    /// expected one.
    pub fn on_servers(&self) -> Self {
        match self.claim {
            Claim::Shows(_) => Self {
                claim: Claim::SomeViolation,
                ..Self::default()
            },
            _ => self.clone(),
        }
    }
}

impl fmt::Display for Claim {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Holds => f.write_str("no violation"),
            Self::Lost => f.write_str("a lost record"),
            Self::Violates(property) => write!(f, "a violation of {property}"),
            Self::SomeViolation => f.write_str("a violation"),
            Self::Shows(name) => f.write_str(name),
            Self::Any => f.write_str("any outcome"),
        }
    }
}
