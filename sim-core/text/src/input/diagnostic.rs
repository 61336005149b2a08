//! Errors and warnings about an input: kind, place, message, help and notes, and their JSON form.

use std::fmt;

use serde::Serialize;

use crate::input::text::Text;
use crate::secrets;

/// The kind of input.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Kind {
    /// Command line.
    Usage,
    /// Scenario file.
    Scenario,
    /// Cluster layout, written or pasted.
    Layout,
    /// Trace file.
    Trace,
    /// Replay token.
    Token,
    /// Recording of a real cluster.
    Recording,
    /// A trace that does not fit this build.
    Replay,
    /// Lab, or an answer to one.
    Lab,
    /// A file that cannot be read or written.
    Io,
    /// A bug in the program itself.
    Internal,
}

impl Kind {
    /// Returns the name that `error[...]` shows.
    fn name(self) -> &'static str {
        match self {
            Kind::Usage => "usage",
            Kind::Scenario => "scenario",
            Kind::Layout => "layout",
            Kind::Trace => "trace",
            Kind::Token => "token",
            Kind::Recording => "recording",
            Kind::Replay => "replay",
            Kind::Lab => "lab",
            Kind::Io => "io",
            Kind::Internal => "internal",
        }
    }

    /// Returns the exit code of the program after an error of this kind.
    pub fn exit_code(self) -> u8 {
        match self {
            Kind::Usage => 2,
            Kind::Scenario | Kind::Layout | Kind::Trace | Kind::Token | Kind::Recording | Kind::Lab | Kind::Io => 4,
            Kind::Replay => 5,
            Kind::Internal => 101,
        }
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// Whether the program continues.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// Stops the program before it runs anything.
    Error,
    /// Prints a warning and continues.
    Warning,
}

/// A line and a column of a text. Columns count characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Place {
    /// Line, from 1.
    pub line: u32,
    /// Column, from 1, in characters.
    pub column: u32,
}

/// A line of the input to show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourceLine {
    /// The line number in the margin, if lines are numbered.
    pub number: Option<u32>,
    /// The line without its line break.
    pub text: String,
    /// The marked part of the line.
    pub mark: Option<Mark>,
}

/// A marked part of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// First column, from 1, in characters.
    pub column: u32,
    /// Number of characters. At least one is marked.
    pub len: u32,
    pub style: MarkStyle,
    /// The text next to the mark.
    pub label: Option<Text>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MarkStyle {
    /// `^^^`: the problem.
    Caret,
    /// `---`: a related place.
    Dash,
}

/// One problem of an input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// The kind of input.
    pub kind: Kind,
    /// Whether the program continues.
    pub severity: Severity,
    /// Describes the problem.
    pub message: Text,
    /// The file name as the user gave it.
    pub file: Option<String>,
    /// The position in the file.
    pub place: Option<Place>,
    /// The path of the value, such as `script[2].broker`.
    pub path: Option<String>,
    /// Lines of the input, in order.
    pub source: Vec<SourceLine>,
    /// Lines below the message that are never wrapped.
    pub details: Vec<String>,
    /// Describes how to fix the problem.
    pub help: Option<Text>,
    /// Further information.
    pub notes: Vec<Text>,
}

impl Diagnostic {
    /// Returns an error, which stops the program.
    pub fn error(kind: Kind, message: impl Into<Text>) -> Diagnostic {
        Diagnostic::new(kind, Severity::Error, message.into())
    }

    /// Returns a warning, after which the program continues.
    pub fn warning(kind: Kind, message: impl Into<Text>) -> Diagnostic {
        Diagnostic::new(kind, Severity::Warning, message.into())
    }

    pub fn new(kind: Kind, severity: Severity, message: Text) -> Diagnostic {
        Diagnostic {
            kind,
            severity,
            message,
            file: None,
            place: None,
            path: None,
            source: Vec::new(),
            details: Vec::new(),
            help: None,
            notes: Vec::new(),
        }
    }

    /// Sets the file name as the user gave it.
    pub fn in_file(mut self, file: impl Into<String>) -> Diagnostic {
        self.file = Some(file.into());
        self
    }

    /// Sets the line and the column, both from 1.
    pub fn at(mut self, place: Place) -> Diagnostic {
        self.place = Some(place);
        self
    }

    /// Sets the path of the value.
    pub fn about(mut self, path: impl Into<String>) -> Diagnostic {
        self.path = Some(path.into());
        self
    }

    /// Adds a line of the input below those that are shown already, unless the line may have a secret.
    pub fn show(mut self, line: SourceLine) -> Diagnostic {
        if !secrets::is_mentioned(&line.text) {
            self.source.push(line);
        }
        self
    }

    /// Adds a line below the message that is never wrapped.
    pub fn detail(mut self, line: impl Into<String>) -> Diagnostic {
        self.details.push(line.into());
        self
    }

    /// Sets the help text.
    pub fn help(mut self, help: impl Into<Text>) -> Diagnostic {
        self.help = Some(help.into());
        self
    }

    /// Adds a note.
    pub fn note(mut self, note: impl Into<Text>) -> Diagnostic {
        self.notes.push(note.into());
        self
    }

    /// Converts the problem for `--format json`.
    pub fn to_json(&self) -> JsonDiagnostic {
        JsonDiagnostic {
            kind: self.kind,
            severity: self.severity,
            file: self.file.clone(),
            line: self.place.map(|place| place.line),
            column: self.place.map(|place| place.column),
            path: self.path.clone(),
            message: secrets::masked(&self.message.to_string()),
            help: self.help.as_ref().map(Text::to_string),
            notes: self.notes.iter().map(Text::to_string).collect(),
        }
    }
}

/// A problem in JSON output. The order of the keys is fixed, and the texts are never translated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct JsonDiagnostic {
    /// The kind of input.
    pub kind: Kind,
    /// Whether the program continues.
    pub severity: Severity,
    /// The file name as the user gave it.
    pub file: Option<String>,
    /// Line, from 1.
    pub line: Option<u32>,
    /// Column, from 1, in characters.
    pub column: Option<u32>,
    /// The path of the value.
    pub path: Option<String>,
    /// Describes the problem.
    pub message: String,
    /// Describes how to fix the problem.
    pub help: Option<String>,
    /// Further information.
    pub notes: Vec<String>,
}

/// Describes an I/O error. The common ones have the same words on every system, and the others have the words of the system.
pub fn reason(why: &std::io::Error) -> String {
    let words = match why.kind() {
        std::io::ErrorKind::NotFound => "there is no such file",
        std::io::ErrorKind::PermissionDenied => "permission denied",
        std::io::ErrorKind::IsADirectory => "it is a folder",
        std::io::ErrorKind::NotADirectory => "a part of the path is not a folder",
        std::io::ErrorKind::AlreadyExists => "a file with this name already exists",
        std::io::ErrorKind::DirectoryNotEmpty => "it is not empty",
        std::io::ErrorKind::StorageFull | std::io::ErrorKind::QuotaExceeded => "the disk is full",
        std::io::ErrorKind::ReadOnlyFilesystem => "the disk is read-only",
        std::io::ErrorKind::FileTooLarge => "the system allows no file of this size",
        _ => return why.to_string(),
    };
    words.to_owned()
}
