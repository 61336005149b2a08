//! Turns `--expect` and `--fail-on` into an expectation.

use scenarios::diagnosis::answer::{Claim, Expected};
use sim_formats::scenario::schema::{self, Scenario};

use crate::args::{Expect, FailOn};

/// Returns what a scenario expects, with the changes of `--fail-on` and `--expect`.
pub fn of_flags(scenario: &Scenario, fail_on: Option<FailOn>, expect: Option<Expect>) -> Expected {
    let fail_on = fail_on.map(|flag| match flag {
        FailOn::New => schema::FailOn::New,
        FailOn::Bug => schema::FailOn::Bug,
        FailOn::Any => schema::FailOn::Any,
    });
    let claim = expect.map(|flag| match flag {
        Expect::Holds => Claim::Holds,
        Expect::Lost => Claim::Lost,
        Expect::Violates => Claim::SomeViolation,
        Expect::Any => Claim::Any,
    });
    Expected::of(scenario, fail_on, claim)
}

#[cfg(test)]
mod tests {
    use sim_formats::scenario::schema::Expectation;

    use super::*;

    #[test]
    fn a_flag_takes_the_place_of_the_scenarios_claim() {
        let loss = || "no-committed-loss".to_owned();
        for (expect, flag, claim) in [
            (Expectation::Holds, None, Claim::Holds),
            (Expectation::Holds, Some(Expect::Violates), Claim::SomeViolation),
            (Expectation::Violates(loss()), None, Claim::Violates(loss())),
            (
                Expectation::Violates(loss()),
                Some(Expect::Violates),
                Claim::Violates(loss()),
            ),
            (Expectation::Violates(loss()), Some(Expect::Holds), Claim::Holds),
            (Expectation::Violates(loss()), Some(Expect::Any), Claim::Any),
        ] {
            let tour = Scenario {
                expect,
                ..scenarios::builtin::find("tour").unwrap().scenario()
            };
            assert_eq!(of_flags(&tour, None, flag).claim, claim);
        }
    }
}
