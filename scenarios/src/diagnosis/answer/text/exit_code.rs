//! Words how the user's expectation has changed the exit code of an answer.

use sim_formats::scenario::schema::FailOn;

use super::Line;
use crate::diagnosis::answer::{Answer, Claim, Exit};

impl Answer {
    /// Returns the row `exit code`, unless the verdict alone explains that code.
    pub fn exit_line(&self) -> Option<Line> {
        Some(Line::Prose("exit code", self.exit_reason()?))
    }

    /// Returns the exit code with its reason, such as `0, because --fail-on bug accepts what the settings allow`.
    pub fn exit_reason(&self) -> Option<String> {
        let head = self.head()?;
        let exit = self.exit();
        let reason = match (exit, self.failing(), self.missing()) {
            (Exit::Expected, ..) => self.why_accepted(),
            (Exit::Unexpected, Some(failing), _) if !std::ptr::eq(failing, head) => {
                format!("another outcome is not accepted: {}", failing.summary())
            }
            (Exit::Unexpected | Exit::Inconclusive, _, Some(claim)) => match &self.violated {
                Some(property) => format!("{claim} was expected, but {property} is violated"),
                None => format!("{claim} was expected, but not found"),
            },
            (Exit::Inconclusive, ..) => {
                "this damage is accepted, and the search for other damage is inconclusive".to_owned()
            }
            _ => return None,
        };
        Some(format!("{}, because {reason}", exit.code()))
    }

    fn why_accepted(&self) -> String {
        match (&self.expected.claim, self.expected.fail_on) {
            (Claim::Holds, FailOn::New) => "--fail-on new accepts known bugs and allowed losses".to_owned(),
            (Claim::Holds, _) => "--fail-on bug accepts what the settings allow".to_owned(),
            (Claim::Any, _) => "the scenario or --expect accepts any result".to_owned(),
            (Claim::Shows(name), _) => format!("the scenario expects {name}"),
            (claim, _) => format!("the scenario or --expect expects {claim}"),
        }
    }

    /// Adds the expected damage to the sentence of a verdict without any.
    pub(crate) fn with_missing_damage(&self, sentence: String) -> String {
        match self.missing() {
            Some(claim) => format!("{claim} was expected, but {sentence}"),
            None => sentence,
        }
    }
}
