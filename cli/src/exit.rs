//! Defines the errors that end a command without an answer.

use std::fmt::Display;

pub use sim_diagnosis::answer::Exit;
pub use sim_text::input::diagnostic::reason;
use sim_text::input::diagnostic::{Diagnostic, Kind, Severity};
use sim_text::input::spelling::{Listing, unknown_name};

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
