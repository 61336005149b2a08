//! Evaluates arithmetic, such as `$((i % 3))`.

use brush_parser::ast::{ArithmeticExpr, ArithmeticTarget, BinaryOperator, UnaryAssignmentOperator, UnaryOperator};

use super::budget::Budget;
use super::{Variables, parsing};

/// Maximum depth of variables whose values are expressions with variables.
const DEPTH_MAX: usize = 8;

/// Evaluates an expression whose `$` are expanded already. Assignments change the variables.
pub(super) fn evaluate(text: &str, variables: &mut Variables, budget: &Budget) -> Result<i64, String> {
    Evaluation {
        variables,
        budget,
        depth: 0,
    }
    .text(text)
}

struct Evaluation<'v> {
    variables: &'v mut Variables,
    budget: &'v Budget,
    depth: usize,
}

impl Evaluation<'_> {
    fn text(&mut self, text: &str) -> Result<i64, String> {
        let refusal = || format!("`{text}` is no arithmetic");
        let expression = parsing::arithmetic(text, self.budget)?;
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return Err(refusal());
        }
        let value = self.value(&expression);
        self.depth -= 1;
        value
    }

    fn value(&mut self, expression: &ArithmeticExpr) -> Result<i64, String> {
        use ArithmeticExpr as Expr;
        match expression {
            Expr::Literal(value) => Ok(*value),
            Expr::Reference(target) => self.variable(target),
            Expr::UnaryOp(operator, operand) => {
                let value = self.value(operand)?;
                Ok(match operator {
                    UnaryOperator::UnaryPlus => value,
                    UnaryOperator::UnaryMinus => value.wrapping_neg(),
                    UnaryOperator::BitwiseNot => !value,
                    UnaryOperator::LogicalNot => i64::from(value == 0),
                })
            }
            Expr::BinaryOp(BinaryOperator::LogicalAnd, left, right) => {
                Ok(i64::from(self.value(left)? != 0 && self.value(right)? != 0))
            }
            Expr::BinaryOp(BinaryOperator::LogicalOr, left, right) => {
                Ok(i64::from(self.value(left)? != 0 || self.value(right)? != 0))
            }
            Expr::BinaryOp(operator, left, right) => {
                let (left, right) = (self.value(left)?, self.value(right)?);
                apply_operator(operator, left, right)
            }
            Expr::Conditional(condition, then, other) => match self.value(condition)? {
                0 => self.value(other),
                _ => self.value(then),
            },
            Expr::Assignment(target, value) => {
                let value = self.value(value)?;
                self.assign(target, value)
            }
            Expr::BinaryAssignment(operator, target, operand) => {
                let (before, operand) = (self.variable(target)?, self.value(operand)?);
                let value = apply_operator(operator, before, operand)?;
                self.assign(target, value)
            }
            Expr::UnaryAssignment(operator, target) => {
                let before = self.variable(target)?;
                let (after, value) = match operator {
                    UnaryAssignmentOperator::PrefixIncrement => (before.wrapping_add(1), before.wrapping_add(1)),
                    UnaryAssignmentOperator::PrefixDecrement => (before.wrapping_sub(1), before.wrapping_sub(1)),
                    UnaryAssignmentOperator::PostfixIncrement => (before.wrapping_add(1), before),
                    UnaryAssignmentOperator::PostfixDecrement => (before.wrapping_sub(1), before),
                };
                self.assign(target, after)?;
                Ok(value)
            }
        }
    }

    /// Returns the value of a variable. Its text may be an expression. Without a value it counts as 0.
    fn variable(&mut self, target: &ArithmeticTarget) -> Result<i64, String> {
        let text = self.variables.get(name(target)?).cloned().unwrap_or_default();
        self.budget.spend(text.len())?;
        match text.trim() {
            "" => Ok(0),
            text => text.parse().or_else(|_| self.text(text)),
        }
    }

    fn assign(&mut self, target: &ArithmeticTarget, value: i64) -> Result<i64, String> {
        self.variables.insert(name(target)?.to_owned(), value.to_string());
        Ok(value)
    }
}

fn name(target: &ArithmeticTarget) -> Result<&str, String> {
    match target {
        ArithmeticTarget::Variable(name) => Ok(name),
        ArithmeticTarget::ArrayElement(name, _) => Err(format!("the list {name} is not modelled in arithmetic")),
    }
}

fn apply_operator(operator: &BinaryOperator, left: i64, right: i64) -> Result<i64, String> {
    let by_zero = || "division by 0".to_owned();
    Ok(match operator {
        BinaryOperator::Add => left.wrapping_add(right),
        BinaryOperator::Subtract => left.wrapping_sub(right),
        BinaryOperator::Multiply => left.wrapping_mul(right),
        BinaryOperator::Divide => left.checked_div(right).ok_or_else(by_zero)?,
        BinaryOperator::Modulo => left.checked_rem(right).ok_or_else(by_zero)?,
        BinaryOperator::Power => left.wrapping_pow(u32::try_from(right).map_err(|_| "exponent less than 0")?),
        BinaryOperator::Comma => right,
        BinaryOperator::ShiftLeft => left.wrapping_shl(right as u32),
        BinaryOperator::ShiftRight => left.wrapping_shr(right as u32),
        BinaryOperator::LessThan => i64::from(left < right),
        BinaryOperator::LessThanOrEqualTo => i64::from(left <= right),
        BinaryOperator::GreaterThan => i64::from(left > right),
        BinaryOperator::GreaterThanOrEqualTo => i64::from(left >= right),
        BinaryOperator::Equals => i64::from(left == right),
        BinaryOperator::NotEquals => i64::from(left != right),
        BinaryOperator::BitwiseAnd => left & right,
        BinaryOperator::BitwiseXor => left ^ right,
        BinaryOperator::BitwiseOr => left | right,
        BinaryOperator::LogicalAnd => i64::from(left != 0 && right != 0),
        BinaryOperator::LogicalOr => i64::from(left != 0 || right != 0),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn expressions_read_and_change_variables() {
        let (mut variables, budget) = (Variables::default(), Budget::default());
        variables.insert("i".to_owned(), "5".to_owned());
        for (text, value) in [
            ("i % 2", 1),
            ("i++ + 1", 6),
            ("i", 6),
            ("i > 5 && unset == 0", 1),
            ("2 ** 10 - (i -= 4)", 1022),
        ] {
            assert_eq!(evaluate(text, &mut variables, &budget), Ok(value), "{text}");
        }
        assert_eq!(variables.get("i"), Some(&"2".to_owned()));
        assert!(evaluate("1 / 0", &mut variables, &budget).is_err());
        assert!(evaluate("1 +", &mut variables, &budget).is_err());
    }
}
