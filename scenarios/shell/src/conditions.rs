//! Evaluates the conditions of `test`, `[ ... ]` and `[[ ... ]]`.

use brush_parser::ast::{BinaryPredicate, ExtendedTestExpr, TestExpr, UnaryPredicate};

use super::budget::Budget;
use super::parsing;
use super::pattern::Pattern;
use super::script::UnsetExpansion;
use super::script::{Flow, Script};

impl Script<'_> {
    /// Evaluates the words of `[ ... ]`.
    pub(super) fn test(&self, words: &[String]) -> Result<bool, String> {
        self.holds(&parsing::condition(words, &self.budget)?)
    }

    fn holds(&self, expression: &TestExpr) -> Result<bool, String> {
        Ok(match expression {
            TestExpr::False => false,
            TestExpr::Literal(text) => !text.is_empty(),
            TestExpr::And(left, right) => self.holds(left)? && self.holds(right)?,
            TestExpr::Or(left, right) => self.holds(left)? || self.holds(right)?,
            TestExpr::Not(inner) => !self.holds(inner)?,
            TestExpr::Parenthesized(inner) => self.holds(inner)?,
            TestExpr::UnaryTest(predicate, operand) => self.is(predicate, operand)?,
            TestExpr::BinaryTest(predicate, left, right) => compares(predicate, left, right, &self.budget)?,
        })
    }

    /// Evaluates `[[ ... ]]`.
    pub(super) fn extended_test(&mut self, expression: &ExtendedTestExpr) -> Flow<bool> {
        Ok(match expression {
            ExtendedTestExpr::And(left, right) => self.extended_test(left)? && self.extended_test(right)?,
            ExtendedTestExpr::Or(left, right) => self.extended_test(left)? || self.extended_test(right)?,
            ExtendedTestExpr::Not(inner) => !self.extended_test(inner)?,
            ExtendedTestExpr::Parenthesized(inner) => self.extended_test(inner)?,
            ExtendedTestExpr::UnaryTest(predicate, operand) => {
                let operand = self.text(&operand.value, UnsetExpansion::Nothing)?;
                self.is(predicate, &operand)?
            }
            ExtendedTestExpr::BinaryTest(predicate, left, right) => {
                let left = self.text(&left.value, UnsetExpansion::Nothing)?;
                let right = self.text(&right.value, UnsetExpansion::Nothing)?;
                compares(predicate, &left, &right, &self.budget)?
            }
        })
    }

    fn is(&self, predicate: &UnaryPredicate, operand: &str) -> Result<bool, String> {
        use UnaryPredicate as Is;
        Ok(match predicate {
            Is::StringHasZeroLength => operand.is_empty(),
            Is::StringHasNonZeroLength => !operand.is_empty(),
            Is::ShellVariableIsSetAndAssigned => self.shell.variables.contains_key(operand),
            Is::FileExistsAndIsNotZeroLength => self.file(operand).is_ok_and(|text| !text.is_empty()),
            Is::FileExists
            | Is::FileExistsAndIsRegularFile
            | Is::FileExistsAndIsReadable
            | Is::FileExistsAndIsWritable
            | Is::FileExistsAndIsExecutable => self.file(operand).is_ok(),
            Is::FileExistsAndIsDir => false,
            _ => return Err(format!("this condition about `{operand}` is not modelled")),
        })
    }
}

fn compares(predicate: &BinaryPredicate, left: &str, right: &str, budget: &Budget) -> Result<bool, String> {
    use BinaryPredicate as Is;
    let number = |text: &str| text.trim().parse::<i64>().map_err(|_| format!("`{text}` is no number"));
    let numbers = || Ok::<_, String>((number(left)?, number(right)?));
    let is_like = || {
        if right.contains(['*', '?', '[', '(', '\\']) {
            Pattern::glob(right, budget)?.is_match(left)
        } else {
            Ok(left == right)
        }
    };
    Ok(match predicate {
        Is::StringExactlyMatchesString => left == right,
        Is::StringDoesNotExactlyMatchString => left != right,
        Is::StringExactlyMatchesPattern => is_like()?,
        Is::StringDoesNotExactlyMatchPattern => !is_like()?,
        Is::StringContainsSubstring => left.contains(right),
        Is::StringMatchesRegex => Pattern::regex(right, false, budget)?.is_match(left)?,
        Is::LeftSortsBeforeRight => left < right,
        Is::LeftSortsAfterRight => left > right,
        Is::ArithmeticEqualTo => numbers().map(|(left, right)| left == right)?,
        Is::ArithmeticNotEqualTo => numbers().map(|(left, right)| left != right)?,
        Is::ArithmeticLessThan => numbers().map(|(left, right)| left < right)?,
        Is::ArithmeticLessThanOrEqualTo => numbers().map(|(left, right)| left <= right)?,
        Is::ArithmeticGreaterThan => numbers().map(|(left, right)| left > right)?,
        Is::ArithmeticGreaterThanOrEqualTo => numbers().map(|(left, right)| left >= right)?,
        Is::FilesReferToSameDeviceAndInodeNumbers
        | Is::LeftFileIsNewerOrExistsWhenRightDoesNot
        | Is::LeftFileIsOlderOrDoesNotExistWhenRightDoes => {
            return Err(format!("a comparison of the files {left} and {right} is not modelled"));
        }
    })
}
