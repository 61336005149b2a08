//! What a user expects of an answer, and the one function that turns the two into an exit code.

use checker::properties::Harm;
use sim_formats::scenario::schema::{Expectation, FailOn, Scenario};

use super::{Answer, Cause, Doubt, Exit, Extent, Origin, Outcome, Violation};

/// What a user expects of an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Expected {
    pub claim: Claim,
    /// It decides in place of the claim, which is then [`Claim::Holds`], so that a search goes on past known bugs.
    pub threshold: Option<Threshold>,
    /// A known bug that does not contradict [`Claim::Holds`].
    pub tolerated: Option<&'static str>,
}

/// A claim about the properties that a scenario checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    Holds,
    Violates(String),
    SomeViolation,
    Any,
}

/// Decides by the causes of the outcomes whether an answer passes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Threshold {
    pub fail_on: FailOn,
    /// The bug or the property that must appear. That bug fails no threshold.
    pub expected: Option<String>,
    /// Whether the user has only named a bug, and no threshold.
    pub is_implied: bool,
}

impl Expected {
    /// Returns what a scenario expects. `fail_on` replaces its own, and `claim` replaces both. [`Claim::SomeViolation`] keeps a
    /// property that the scenario names.
    pub fn of(scenario: &Scenario, fail_on: Option<FailOn>, claim: Option<Claim>) -> Self {
        let of_scenario = match &scenario.expect {
            Expectation::Holds => Claim::Holds,
            Expectation::Any => Claim::Any,
            Expectation::Violates(bug) if checker::properties::find(bug).is_none() => Claim::SomeViolation,
            Expectation::Violates(property) => Claim::Violates(property.clone()),
        };
        let (claim, threshold) = match (claim, Threshold::of(scenario, fail_on)) {
            (Some(Claim::SomeViolation), _) if matches!(of_scenario, Claim::Violates(_)) => (of_scenario, None),
            (Some(claim), _) => (claim, None),
            (None, Some(threshold)) => (Claim::Holds, Some(threshold)),
            (None, None) => (of_scenario, None),
        };
        Self {
            claim,
            threshold,
            tolerated: None,
        }
    }

    pub fn fail_on(&self) -> Option<FailOn> {
        self.threshold.as_ref().map(|threshold| threshold.fail_on)
    }

    /// Whether a search waits for one violation, and so asks about nothing else.
    pub fn expects_violation(&self) -> bool {
        matches!(self.claim, Claim::Violates(_) | Claim::SomeViolation)
    }

    /// Whether a violation of this property meets the claim.
    pub(crate) fn accepts(&self, property: &str) -> bool {
        match &self.claim {
            Claim::Holds => false,
            Claim::Violates(expected) => expected == property,
            Claim::SomeViolation | Claim::Any => true,
        }
    }

    /// Returns the exit code of an answer.
    pub fn exit(&self, answer: &Answer) -> Exit {
        let exit = match answer.origin {
            Origin::Explore | Origin::Check | Origin::Run => self.usual_exit(answer),
            // The user has ended the run early, so it need not decide anything.
            Origin::PartOfRun => forgive_doubt(self.usual_exit(answer), answer),
            Origin::Steps(_) => answer.verdict().exit(),
            Origin::Classes {
                has_unexplained,
                has_failed,
            } => match self.exit_on_classes(answer, has_unexplained) {
                // A changed Kafka can hang its JVM, and the finding then matters more than the failure.
                Exit::Unexpected if has_unexplained => Exit::Unexpected,
                _ if has_failed => Exit::UnusableInput,
                exit => exit,
            },
            Origin::Servers => self.on_servers().exit_on_servers(answer),
        };
        // A proof or a counterexample stands, whenever the interruption came.
        let is_decided = answer.origin == Origin::Check && self.threshold.is_none() && exit != Exit::Inconclusive;
        exit.unless_interrupted(answer.is_interrupted && !is_decided)
    }

    /// Returns what is left of it on whole servers without storms, which recognise no known bug. Each is new there, so `--fail-on new` acts
    /// as `bug`, and any violation can be the bug that a scenario names.
    pub fn on_servers(&self) -> Self {
        let mut expected = self.clone();
        if expected.threshold.take_if(|threshold| threshold.is_implied).is_some() {
            expected.claim = Claim::SomeViolation;
        }
        if let Some(threshold) = &mut expected.threshold {
            threshold.expected = None;
        }
        expected
    }

    fn usual_exit(&self, answer: &Answer) -> Exit {
        match &self.threshold {
            Some(threshold) => threshold.exit(answer),
            None => self.exit_by_claim(answer),
        }
    }

    fn exit_on_classes(&self, answer: &Answer, has_unexplained: bool) -> Exit {
        match &self.threshold {
            // `--fail-on new` asks about a change, and so passes what the release has, too.
            Some(threshold) if threshold.fail_on == FailOn::New && !has_unexplained => {
                let mut of_change = answer.clone();
                of_change.outcomes.retain(|outcome| outcome.cause != Cause::New);
                threshold.exit(&of_change)
            }
            // The search meets other known bugs on its way to the expected violation.
            None if answer
                .violations
                .iter()
                .any(|violation| self.accepts(&violation.property)) =>
            {
                Exit::Expected
            }
            _ => self.usual_exit(answer),
        }
    }

    fn exit_on_servers(&self, answer: &Answer) -> Exit {
        match (&self.claim, answer.head()) {
            // Whole servers see only harms, and a broken invariant of the model can do any of them.
            (Claim::Violates(property), Some(head)) if !answer.violations.is_empty() => {
                let is_met = [head.harm, Harm::BrokenInvariant].contains(&Harm::of(property));
                if is_met { Exit::Expected } else { Exit::Unexpected }
            }
            (Claim::Any, _) => forgive_doubt(self.usual_exit(answer), answer),
            _ => self.usual_exit(answer),
        }
    }

    fn exit_by_claim(&self, answer: &Answer) -> Exit {
        let is_accepted = |violation: &Violation| {
            let is_tolerated = self.claim == Claim::Holds && violation.bug.is_some() && violation.bug == self.tolerated;
            is_tolerated || self.accepts(&violation.property)
        };
        if !answer.violations.iter().all(is_accepted) {
            return Exit::Unexpected;
        }
        match &answer.extent {
            _ if !answer.violations.is_empty() => Exit::Expected,
            Extent::AllStates(_) | Extent::Inconclusive(Doubt::VacuousProof, _) if self.expects_violation() => {
                Exit::Unexpected
            }
            _ if self.expects_violation() => Exit::Inconclusive,
            Extent::Inconclusive(
                Doubt::Incomplete | Doubt::VacuousProof | Doubt::Unfinished | Doubt::NotModelled,
                _,
            ) => Exit::Inconclusive,
            // No checked property is violated, and the claim is only about those.
            Extent::Inconclusive(Doubt::UnconfirmedLoss, _) => Exit::Expected,
            Extent::AllStates(_) | Extent::Sample(_) | Extent::FirstViolation => Exit::Expected,
        }
    }
}

/// Lets an answer without a verdict pass, unless it has broken off.
fn forgive_doubt(exit: Exit, answer: &Answer) -> Exit {
    let is_unfinished = matches!(answer.extent, Extent::Inconclusive(Doubt::Unfinished, _));
    if exit == Exit::Inconclusive && !is_unfinished {
        return Exit::Expected;
    }
    exit
}

impl std::fmt::Display for Claim {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Holds => f.write_str("no violation"),
            Self::Violates(property) => write!(f, "a violation of {property}"),
            Self::SomeViolation => f.write_str("a violation"),
            Self::Any => f.write_str("any outcome"),
        }
    }
}

impl Threshold {
    /// Returns the threshold of a scenario that has `fail_on`, or that expects a bug by name. `flag` replaces the former, and an
    /// expected property.
    pub fn of(scenario: &Scenario, flag: Option<FailOn>) -> Option<Self> {
        let expected = match &scenario.expect {
            Expectation::Violates(name) => Some(name.to_lowercase()),
            Expectation::Holds | Expectation::Any => None,
        };
        let is_bug = expected.iter().any(|name| checker::properties::find(name).is_none());
        let stated = flag.or(scenario.fail_on);
        Some(Self {
            is_implied: stated.is_none(),
            fail_on: stated.or(is_bug.then_some(FailOn::Bug))?,
            expected: if is_bug || flag.is_none() { expected } else { None },
        })
    }

    /// Returns the first outcome that fails it.
    pub(crate) fn failing<'a>(&self, answer: &'a Answer) -> Option<&'a Outcome> {
        let is_expected =
            |outcome: &Outcome| self.expected.is_some() && outcome.cause.name() == self.expected.as_deref();
        answer
            .counted()
            .find(|outcome| outcome.cause.fails(self.fail_on) && !is_expected(outcome))
    }

    /// Returns the expected bug or property if the answer lacks it.
    pub(crate) fn missing(&self, answer: &Answer) -> Option<&str> {
        let name = self
            .expected
            .as_deref()
            .filter(|name| answer.violated.as_deref() != Some(name))?;
        let shows = |outcome: &Outcome| outcome.cause.name() == Some(name) || outcome.property == name;
        (!answer.outcomes.iter().any(shows)).then_some(name)
    }

    fn exit(&self, answer: &Answer) -> Exit {
        match (&answer.extent, self.missing(answer)) {
            _ if self.failing(answer).is_some() => Exit::Unexpected,
            (Extent::AllStates(_), Some(_)) => Exit::Unexpected,
            (Extent::Inconclusive(..), _) | (_, Some(_)) => Exit::Inconclusive,
            (_, None) if self.is_vacuous(answer) => Exit::Inconclusive,
            (_, None) => Exit::Expected,
        }
    }

    /// Whether a search could not have failed for a lost record, although the user has not limited it to other properties.
    pub(super) fn is_vacuous(&self, answer: &Answer) -> bool {
        let scenario = &answer.scenario;
        let is_about_records = self.expected.is_none() && scenario.properties.is_empty() && !scenario.topics.is_empty();
        matches!(answer.origin, Origin::Explore | Origin::Check) && is_about_records && answer.lacks_producer()
    }
}
