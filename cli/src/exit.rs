//! Defines the exit codes, and the errors that end a command without an answer.

use std::fmt::Display;

pub use sim_text::input::diagnostic::reason;
use sim_text::input::diagnostic::{Diagnostic, Kind, Severity};
use sim_text::input::spelling::{Listing, unknown_name};

/// The exit codes, as `sim help` documents them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Exit {
    /// The outcome matches the expectation.
    Expected,
    /// The outcome differs from the expectation.
    Unexpected,
    /// The command line is wrong.
    Usage,
    /// The command reached a limit before it had a verdict.
    Inconclusive,
    /// An input or output file cannot be used.
    UnusableInput,
    /// A trace does not replay on this build.
    ReplayMismatch,
    /// `sim` itself has a defect.
    Defect,
    /// Ctrl-C ended the command.
    Interrupted,
}

impl Exit {
    /// All codes with their descriptions, for `sim help`.
    pub const TABLE: [(Exit, &'static str); 8] = [
        (
            Exit::Expected,
            "the outcome matches the expectation (a found, expected violation is 0)",
        ),
        (
            Exit::Unexpected,
            "unexpected outcome: a violation, a cell that differs, a changed table",
        ),
        (
            Exit::Usage,
            "wrong usage: unknown flag, missing argument, contradictory flags",
        ),
        (Exit::Inconclusive, "inconclusive: a limit was reached before a verdict"),
        (Exit::UnusableInput, "unusable input: scenario, trace, recording, file"),
        (Exit::ReplayMismatch, "the trace does not replay on this build"),
        (Exit::Defect, "a defect in sim itself"),
        (Exit::Interrupted, "interrupted"),
    ];

    pub fn code(self) -> u8 {
        match self {
            Exit::Expected => 0,
            Exit::Unexpected => 1,
            Exit::Usage => 2,
            Exit::Inconclusive => 3,
            Exit::UnusableInput => 4,
            Exit::ReplayMismatch => 5,
            Exit::Defect => 101,
            Exit::Interrupted => 130,
        }
    }

    /// Returns the exit code for a kind of problem.
    pub fn of(kind: Kind) -> Exit {
        let code = kind.exit_code();
        let all = Exit::TABLE.iter().map(|(exit, _)| *exit);
        all.into_iter()
            .find(|exit| exit.code() == code)
            .expect("each kind of problem has one of these codes")
    }
}

/// The problems that ended a command without an answer.
#[derive(Clone, Debug)]
pub struct CallError(pub Vec<Diagnostic>);

impl CallError {
    /// Returns the exit code of the first error.
    pub fn exit(&self) -> Exit {
        let error = self.0.iter().find(|problem| problem.severity == Severity::Error);
        error.map_or(Exit::UnusableInput, |problem| Exit::of(problem.kind))
    }

    /// Reports wrong usage of the command line.
    pub fn usage(message: impl Into<String>) -> CallError {
        Diagnostic::error(Kind::Usage, message.into()).into()
    }

    /// Reports a file that cannot be read or written.
    pub fn io(message: impl Into<String>) -> CallError {
        Diagnostic::error(Kind::Io, message.into()).into()
    }

    /// Reports a file or a folder that cannot be written.
    pub fn unwritten(path: impl Display, why: &std::io::Error) -> CallError {
        CallError::io(format!("cannot write {path}: {}", reason(why)))
    }

    /// Adds a help line to the first problem.
    #[must_use]
    pub fn help(mut self, help: impl Into<String>) -> CallError {
        if let Some(first) = self.0.first_mut() {
            first.help = Some(help.into().into());
        }
        self
    }
}

impl From<Diagnostic> for CallError {
    fn from(problem: Diagnostic) -> Self {
        CallError(vec![problem])
    }
}

impl From<Box<Diagnostic>> for CallError {
    fn from(problem: Box<Diagnostic>) -> Self {
        CallError(vec![*problem])
    }
}

impl From<Vec<Diagnostic>> for CallError {
    fn from(problems: Vec<Diagnostic>) -> Self {
        CallError(problems)
    }
}

pub type CommandResult = Result<Exit, CallError>;

/// Refuses a word that is not among the valid names. `list` is the `sim list` subcommand that prints them.
pub fn known(what: &str, list: &str, word: &str, valid: &[&str]) -> Result<(), CallError> {
    match unknown_name(what, Listing::Command(list), word, valid) {
        None => Ok(()),
        Some(unknown) => Err(Diagnostic::error(Kind::Usage, unknown.message)
            .help(unknown.help)
            .into()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_kind_of_problem_has_a_documented_code() {
        for kind in [
            Kind::Usage,
            Kind::Scenario,
            Kind::Trace,
            Kind::Recording,
            Kind::Replay,
            Kind::Io,
            Kind::Internal,
        ] {
            assert_eq!(Exit::of(kind).code(), kind.exit_code());
        }
    }
}
