//! Compares a verdict with the expectation of a scenario. An expected violation is a pass.

use crate::scenario::schema::Expectation;

/// Result of a run or a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict<'v> {
    /// All behaviours within the bounds were checked, without a violation.
    Holds,
    /// Some behaviours were checked, without a violation.
    NoneFound,
    /// This property is violated.
    Violated(&'v str),
    /// A limit was reached before there was a result.
    Inconclusive,
}

/// Result of the comparison with the expectation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExpectationResult {
    /// The verdict meets the expectation.
    AsExpected,
    /// The verdict contradicts the expectation.
    Unexpected,
    /// The verdict does not decide it.
    Open,
}

/// Compares a verdict with an expectation.
pub fn meets(expect: &Expectation, verdict: Verdict<'_>) -> ExpectationResult {
    match (expect, verdict) {
        // A loss that the settings allow violates no property.
        (Expectation::Lost, _) => meets(&Expectation::Holds, verdict),
        (Expectation::Holds | Expectation::Any, Verdict::Holds | Verdict::NoneFound) => ExpectationResult::AsExpected,
        (Expectation::Any, Verdict::Violated(_)) => ExpectationResult::AsExpected,
        (Expectation::Holds, Verdict::Violated(_)) => ExpectationResult::Unexpected,
        (Expectation::Violates(wanted), Verdict::Violated(found)) if wanted == found => ExpectationResult::AsExpected,
        (Expectation::Violates(_), Verdict::Violated(_) | Verdict::Holds) => ExpectationResult::Unexpected,
        (Expectation::Violates(_), Verdict::NoneFound) | (_, Verdict::Inconclusive) => ExpectationResult::Open,
    }
}

#[cfg(test)]
mod tests {
    use super::ExpectationResult::{AsExpected, Open, Unexpected};
    use super::*;

    fn check(expect: &Expectation, results: [ExpectationResult; 5]) {
        let verdicts = [
            Verdict::Holds,
            Verdict::NoneFound,
            Verdict::Violated("log-agreement"),
            Verdict::Violated("leader-in-isr"),
            Verdict::Inconclusive,
        ];
        assert_eq!(verdicts.map(|verdict| meets(expect, verdict)), results, "{expect:?}");
    }

    #[test]
    fn a_found_expected_violation_is_a_pass_and_an_expected_one_ruled_out_is_not() {
        check(
            &Expectation::Holds,
            [AsExpected, AsExpected, Unexpected, Unexpected, Open],
        );
        check(
            &Expectation::Violates("log-agreement".to_owned()),
            [Unexpected, Open, AsExpected, Unexpected, Open],
        );
        check(
            &Expectation::Any,
            [AsExpected, AsExpected, AsExpected, AsExpected, Open],
        );
    }
}
