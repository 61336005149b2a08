//! Compares an outcome with the claim of the scenario or of `--expect`.

use sim_diagnosis::answer::{Claim, Expected, Threshold};
use sim_formats::expect::{ExpectationResult, Verdict, meets};
use sim_formats::scenario::schema::{self, Expectation, Scenario};

use crate::args::{Expect, FailOn};
use crate::exit::Exit;

/// Returns what a scenario expects, with the changes of `--fail-on` and `--expect`.
pub fn of_flags(scenario: &Scenario, fail_on: Option<FailOn>, expect: Option<Expect>) -> Expected {
    let fail_on = fail_on.map(|flag| match flag {
        FailOn::New => schema::FailOn::New,
        FailOn::Bug => schema::FailOn::Bug,
        FailOn::Any => schema::FailOn::Any,
    });
    let claim = expect.map(|flag| match flag {
        Expect::Holds => Claim::Holds,
        Expect::Violates => Claim::SomeViolation,
        Expect::Any => Claim::Any,
    });
    Expected::of(scenario, fail_on, claim)
}

/// The claimed verdict.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ExpectedVerdict {
    /// A claim as scenarios write it.
    Claim(Expectation),
    /// A violation of any property.
    SomeViolation,
}

impl ExpectedVerdict {
    /// Combines `--expect` with the claim of the scenario. `--expect violates` keeps a property that the scenario names.
    pub fn of(scenario: &Scenario, flag: Option<Expect>) -> ExpectedVerdict {
        match (flag, &scenario.expect) {
            (Some(Expect::Holds), _) => ExpectedVerdict::Claim(Expectation::Holds),
            (Some(Expect::Any), _) => ExpectedVerdict::Claim(Expectation::Any),
            (Some(Expect::Violates), Expectation::Holds | Expectation::Any) => ExpectedVerdict::SomeViolation,
            (_, Expectation::Violates(bug)) if checker::properties::find(bug).is_none() => {
                ExpectedVerdict::SomeViolation
            }
            (Some(Expect::Violates) | None, claim) => ExpectedVerdict::Claim(claim.clone()),
        }
    }

    /// Whether every outcome is accepted.
    pub fn is_any(&self) -> bool {
        *self == ExpectedVerdict::Claim(Expectation::Any)
    }

    /// Describes the claim, such as `no violation`.
    pub fn claim(&self) -> String {
        match self {
            ExpectedVerdict::Claim(Expectation::Holds) => "no violation".to_owned(),
            ExpectedVerdict::Claim(Expectation::Violates(property)) => format!("a violation of {property}"),
            ExpectedVerdict::Claim(Expectation::Any) => "any outcome".to_owned(),
            ExpectedVerdict::SomeViolation => "a violation".to_owned(),
        }
    }

    /// Returns the exit code for an outcome.
    pub fn judge(&self, verdict: Verdict<'_>) -> Exit {
        let meeting = match (self, verdict) {
            (ExpectedVerdict::Claim(claim), verdict) => meets(claim, verdict),
            // Accepts a violation of any property.
            (ExpectedVerdict::SomeViolation, Verdict::Violated(found)) => {
                meets(&Expectation::Violates(found.to_owned()), verdict)
            }
            (ExpectedVerdict::SomeViolation, verdict) => meets(&Expectation::Violates(String::new()), verdict),
        };
        exit_of(meeting)
    }
}

pub fn exit_of(result: ExpectationResult) -> Exit {
    match result {
        ExpectationResult::AsExpected => Exit::Expected,
        ExpectationResult::Unexpected => Exit::Unexpected,
        ExpectationResult::Open => Exit::Inconclusive,
    }
}

/// Returns the threshold if the causes of the outcomes decide the exit code. `--expect` asks about violations instead.
pub fn threshold(scenario: &Scenario, fail_on: Option<FailOn>, expect: Option<Expect>) -> Option<Threshold> {
    of_flags(scenario, fail_on, expect).threshold
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_flag_takes_the_place_of_the_scenarios_claim() {
        let scenario = |expect: Expectation| {
            let mut tour = scenarios::builtin::find("tour").unwrap().scenario();
            tour.expect = expect;
            tour
        };
        let loss = || Expectation::Violates("no-committed-loss".to_owned());
        let other = Verdict::Violated("leader-in-isr");
        for (claim, flag, verdict, exit) in [
            (Expectation::Holds, None, Verdict::NoneFound, Exit::Expected),
            (Expectation::Holds, None, other, Exit::Unexpected),
            (Expectation::Holds, None, Verdict::Inconclusive, Exit::Inconclusive),
            (Expectation::Holds, Some(Expect::Violates), other, Exit::Expected),
            (
                Expectation::Holds,
                Some(Expect::Violates),
                Verdict::NoneFound,
                Exit::Inconclusive,
            ),
            (
                Expectation::Holds,
                Some(Expect::Violates),
                Verdict::Holds,
                Exit::Unexpected,
            ),
            (loss(), None, Verdict::Violated("no-committed-loss"), Exit::Expected),
            (loss(), None, other, Exit::Unexpected),
            (loss(), Some(Expect::Violates), other, Exit::Unexpected),
            (
                loss(),
                Some(Expect::Holds),
                Verdict::Violated("no-committed-loss"),
                Exit::Unexpected,
            ),
            (loss(), Some(Expect::Any), other, Exit::Expected),
        ] {
            let expected = ExpectedVerdict::of(&scenario(claim), flag);
            assert_eq!(expected.judge(verdict), exit, "{expected:?} {verdict:?}");
        }
    }

    #[test]
    fn one_surprise_among_several_outcomes_decides() {
        assert_eq!(
            Exit::worst([Exit::Expected, Exit::Unexpected, Exit::Inconclusive]),
            Exit::Unexpected
        );
        assert_eq!(Exit::worst([Exit::Expected, Exit::Inconclusive]), Exit::Inconclusive);
        assert_eq!(Exit::worst([]), Exit::Expected);
    }
}
