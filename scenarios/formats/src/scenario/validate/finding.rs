//! An error or a warning about a value of a scenario.

use sim_text::input::diagnostic::Severity;
use sim_text::input::path::Path;
use sim_text::input::text::{Message, Text};

/// An error or a warning about a scenario, located by path. `load` finds the position in the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// Whether the loader refuses the scenario.
    pub severity: Severity,
    /// The path of the value.
    pub path: Path,
    /// The part to mark.
    pub point: Point,
    /// Describes the problem.
    pub message: Text,
    /// Describes how to fix the problem.
    pub help: Option<Text>,
    /// Further information.
    pub notes: Vec<Text>,
    /// The declaration that the message refers to: a message with a `{place}`, and the path of that place.
    pub declared: Option<(&'static Message, Path)>,
}

/// The part of an element to mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Point {
    /// The value itself.
    Value,
    Key,
}

impl Finding {
    pub(crate) fn help(mut self, help: impl Into<Text>) -> Finding {
        self.help = Some(help.into());
        self
    }

    pub(super) fn maybe_help(mut self, help: Option<Text>) -> Finding {
        self.help = self.help.or(help);
        self
    }

    pub(super) fn note(mut self, note: impl Into<Text>) -> Finding {
        self.notes.push(note.into());
        self
    }

    pub(super) fn at_key(mut self) -> Finding {
        self.point = Point::Key;
        self
    }

    pub(super) fn declared(mut self, sentence: &'static Message, path: Path) -> Finding {
        self.declared = Some((sentence, path));
        self
    }
}

pub(super) fn finding(severity: Severity, path: Path, message: Text) -> Finding {
    Finding {
        severity,
        path,
        point: Point::Value,
        message,
        help: None,
        notes: Vec::new(),
        declared: None,
    }
}

pub(crate) fn error(path: Path, message: impl Into<Text>) -> Finding {
    finding(Severity::Error, path, message.into())
}

pub(super) fn warning(path: Path, message: impl Into<Text>) -> Finding {
    finding(Severity::Warning, path, message.into())
}
