//! Decides whether a file of steps is meant to show a harm, or to show that all is well.

use crate::file::Steps;
use crate::pattern::{Clause, Condition, Event, Pattern};

impl Steps {
    pub(crate) fn is_about_harm(&self) -> bool {
        let is_expectation = |clause: &Clause| self.lines[clause.line].number.is_none();
        self.clauses.iter().any(|clause| match &clause.pattern {
            Pattern::Condition(
                Condition::IsViolated(_) | Condition::IsLost(_) | Condition::IsDuplicated(_) | Condition::Diverged(..),
            ) => true,
            // These also happen on the way of a healthy run, so they count only as its result.
            Pattern::Condition(Condition::Has { has: false, .. } | Condition::Log(..) | Condition::HasNoLeader)
            | Pattern::Event(Event::Truncates { .. } | Event::Refuses(..)) => is_expectation(clause),
            Pattern::Condition(_) | Pattern::Event(_) => false,
        })
    }

    /// Keeps the expectations from causing what they expect. Stored files may rely on such a fault for their harm.
    pub(crate) fn let_expectations_observe(&mut self) {
        let is_about_harm = self.is_about_harm();
        for clause in &mut self.clauses {
            clause.only_observes = !is_about_harm && self.lines[clause.line].number.is_none();
        }
    }
}
