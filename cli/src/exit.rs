//! Defines the errors that end a command without an answer.

use scenarios::diagnosis::answer::{Exit, Verdict};
use sim_text::input::diagnostic::{Diagnostic, Kind, Mark, MarkStyle, Place, Severity, SourceLine};
use sim_text::input::spelling::{Listing, did_you_mean, unknown_name};
use sim_text::whole_file::WriteError;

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

    /// Reports a problem with the content of a file.
    pub fn in_file(file: &str, kind: Kind, message: impl Into<String>) -> CallError {
        Diagnostic::error(kind, message.into()).in_file(file).into()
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

impl From<WriteError> for CallError {
    fn from(error: WriteError) -> Self {
        Diagnostic::from(error).into()
    }
}

impl From<Vec<Diagnostic>> for CallError {
    fn from(problems: Vec<Diagnostic>) -> Self {
        CallError(problems)
    }
}

pub type CommandResult = Result<Exit, CallError>;

/// Returns the exit code of a command whose only outcomes are success and failure.
pub fn expected_if(is_success: bool) -> Exit {
    let verdict = if is_success { Verdict::Passed } else { Verdict::Failed };
    verdict.exit()
}

/// Fails with these problems, if there are any.
pub fn refuse_any(problems: Vec<Diagnostic>) -> Result<(), CallError> {
    if problems.is_empty() {
        return Ok(());
    }
    Err(CallError(problems))
}

/// Reports a word that is neither a file nor among the built-in `names`. `what` is their kind, such as `scenario`.
pub fn not_found<'n>(what: &str, given: &str, names: impl Iterator<Item = &'n str>) -> CallError {
    let help = match did_you_mean(given, names) {
        Some(name) => format!("did you mean `{name}`? `sim list {what}s` lists all of them"),
        None => format!("`sim list {what}s` lists the built-in {what}s"),
    };
    CallError::io(format!("there is no file and no {what} `{given}`")).help(help)
}

/// Refuses a word that is not among the valid names. `list` is the `sim list` subcommand that prints them.
pub fn known(what: &str, list: &str, word: &str, valid: &[&str]) -> Result<(), CallError> {
    match unknown_name(what, Listing::Command(list), word, valid) {
        None => Ok(()),
        Some(unknown) => Err(Diagnostic::error(Kind::Usage, unknown.message)
            .help(unknown.help)
            .into()),
    }
}

/// Adds a line of the input to a problem, with carets under the wrong part. An empty label is left out.
pub fn underlined(problem: Diagnostic, text: &str, line: usize, column: usize, len: usize, label: &str) -> Diagnostic {
    let [line, column, len] = [line, column, len].map(|number| u32::try_from(number).unwrap_or(u32::MAX));
    let mark = Mark {
        column,
        len,
        style: MarkStyle::Caret,
        label: (!label.is_empty()).then(|| label.to_owned().into()),
    };
    problem.at(Place { line, column }).show(SourceLine {
        number: Some(line),
        text: text.to_owned(),
        mark: Some(mark),
    })
}
