//! Compares an answer with what the user expects, and so decides whether it passes.

use checker::properties::Harm;
use sim_formats::scenario::schema::FailOn;

use super::{Answer, Claim, Exit, Expected, Origin, Outcome, Verdict};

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
        if self.expected.claim == Claim::SomeViolation && self.head().is_some() {
            return true;
        }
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
