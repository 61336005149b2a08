//! Evaluates the conditions of `test`, `[ ... ]` and `[[ ... ]]`.

use brush_parser::ast::{BinaryPredicate, ExtendedTestExpr, TestExpr, UnaryPredicate};
use brush_parser::pattern::pattern_to_regex_str;
use brush_parser::test_command;
use regex_lite::Regex;

use super::script::UnsetExpansion;
use super::script::{Flow, Script, refused};

impl Script<'_> {
    /// Evaluates the words of `[ ... ]`.
    pub(super) fn test(&self, words: &[String]) -> Result<bool, String> {
        let expression = test_command::parse(words);
        let expression = expression.map_err(|_| format!("the condition `{}` is not modelled", words.join(" ")))?;
        self.holds(&expression)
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
            TestExpr::BinaryTest(predicate, left, right) => compares(predicate, left, right)?,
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
                self.is(predicate, &operand).map_err(refused)?
            }
            ExtendedTestExpr::BinaryTest(predicate, left, right) => {
                let left = self.text(&left.value, UnsetExpansion::Nothing)?;
                let right = self.text(&right.value, UnsetExpansion::Nothing)?;
                compares(predicate, &left, &right).map_err(refused)?
            }
        })
    }

    fn is(&self, predicate: &UnaryPredicate, operand: &str) -> Result<bool, String> {
        use UnaryPredicate as Is;
        Ok(match predicate {
            Is::StringHasZeroLength => operand.is_empty(),
            Is::StringHasNonZeroLength => !operand.is_empty(),
            Is::ShellVariableIsSetAndAssigned => self.shell.variables.contains_key(operand),
            Is::FileExistsAndIsNotZeroLength => self.shell.file(operand).is_ok_and(|text| !text.is_empty()),
            Is::FileExists
            | Is::FileExistsAndIsRegularFile
            | Is::FileExistsAndIsReadable
            | Is::FileExistsAndIsWritable
            | Is::FileExistsAndIsExecutable => self.shell.file(operand).is_ok(),
            Is::FileExistsAndIsDir => false,
            _ => return Err(format!("this condition about `{operand}` is not modelled")),
        })
    }
}

fn compares(predicate: &BinaryPredicate, left: &str, right: &str) -> Result<bool, String> {
    use BinaryPredicate as Is;
    let number = |text: &str| text.trim().parse::<i64>().map_err(|_| format!("`{text}` is no number"));
    let numbers = || Ok::<_, String>((number(left)?, number(right)?));
    let pattern = || -> Result<Regex, String> {
        let refusal = || format!("the pattern `{right}` is not modelled");
        let pattern = pattern_to_regex_str(right, true).map_err(|_| refusal())?;
        Regex::new(&format!("^(?s:{pattern})$")).map_err(|_| refusal())
    };
    Ok(match predicate {
        Is::StringExactlyMatchesString => left == right,
        Is::StringDoesNotExactlyMatchString => left != right,
        Is::StringExactlyMatchesPattern => pattern()?.is_match(left),
        Is::StringDoesNotExactlyMatchPattern => !pattern()?.is_match(left),
        Is::StringContainsSubstring => left.contains(right),
        Is::StringMatchesRegex => {
            let regex = Regex::new(right).map_err(|_| format!("the pattern `{right}` is not modelled"))?;
            regex.is_match(left)
        }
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
