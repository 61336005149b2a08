//! What a user expects of an answer, and the damage that this accepts.

use std::fmt;

use checker::properties::Harm;
use sim_formats::scenario::schema::{Expectation, FailOn, Scenario};

use super::{Answer, Cause, Exit, Origin, Outcome, Verdict};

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

impl Answer {
    /// Sets what the user expects of it.
    #[must_use]
    pub fn expecting(self, expected: &Expected) -> Self {
        Self {
            expected: expected.clone(),
            ..self
        }
    }

    /// Returns its exit code, which is that of its verdict. Damage that the user has expected or accepted is left out of that verdict.
    pub fn exit(&self) -> Exit {
        let verdict = match self.origin {
            Origin::Steps(_) => self.verdict(),
            _ if self.has_expected_violation() => Verdict::AsExpected,
            _ if self.has_unaccepted_damage() => self.verdict(),
            _ => self.verdict_without_damage(),
        };
        let exit = match self.origin {
            // A changed Kafka can hang its JVM, and a finding without an explanation then matters more than the failure.
            Origin::Classes {
                has_unexplained,
                has_failed: true,
            } if !has_unexplained || verdict.exit() != Exit::Unexpected => Exit::UnusableInput,
            _ => verdict.exit(),
        };

        // A proof or a counterexample stands, whenever the interruption came.
        let is_decided =
            self.origin == Origin::Check && !self.expected.depends_on_cause() && exit != Exit::Inconclusive;
        exit.unless_interrupted(self.is_interrupted && !is_decided)
    }

    /// Whether it has the violation that the user waits for, and no other.
    fn has_expected_violation(&self) -> bool {
        let mut are_expected = self
            .violations
            .iter()
            .map(|property| self.expected.accepts(property) || self.stands_for_expected_property());
        match self.origin {
            // A search of real Kafka classes meets other known bugs on its way to the expected violation.
            Origin::Classes { .. } => are_expected.any(|is_expected| is_expected),
            _ => !self.violations.is_empty() && are_expected.all(|is_expected| is_expected),
        }
    }

    /// Real Kafka servers show only damage, and a broken invariant of the model can do any kind of damage.
    fn stands_for_expected_property(&self) -> bool {
        let (Origin::Servers, Claim::Violates(property), Some(head)) = (self.origin, &self.expected.claim, self.head())
        else {
            return false;
        };
        [head.harm, Harm::BrokenInvariant].contains(&Harm::of(property))
    }

    fn has_unaccepted_damage(&self) -> bool {
        let has_violation_without_outcome = self.violated.is_some() && self.head().is_none();
        self.failing().is_some() || has_violation_without_outcome
    }

    /// Returns the worst damage that the user has neither expected nor accepted.
    pub fn failing(&self) -> Option<&Outcome> {
        // With real Kafka classes, `--fail-on new` asks about a change, and so passes what the nearest release has, too.
        let is_all_in_release = matches!(
            self.origin,
            Origin::Classes {
                has_unexplained: false,
                ..
            }
        );
        if self.has_expected_violation() || is_all_in_release && self.expected.fail_on == FailOn::New {
            return None;
        }
        let mut damage = self.head().into_iter().chain(self.damage());
        damage.find(|outcome| !self.expected.accepts_outcome(outcome))
    }

    /// Returns the claim if the answer lacks the damage that it names.
    pub fn missing(&self) -> Option<&Claim> {
        let is_met = match &self.expected.claim {
            // The user has ended the run early, so the damage may be still to come.
            _ if self.origin == Origin::PartOfRun => true,
            Claim::Holds | Claim::Any => true,
            Claim::Lost => self.outcomes.iter().any(Outcome::is_loss),
            Claim::Violates(_) | Claim::SomeViolation => self.has_expected_violation(),
            Claim::Shows(name) => {
                let shows = |outcome: &Outcome| outcome.cause.name() == Some(name) || outcome.property == *name;
                self.violated.as_ref() == Some(name) || self.outcomes.iter().any(shows)
            }
        };
        (!is_met).then_some(&self.expected.claim)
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
