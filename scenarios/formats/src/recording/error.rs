//! Errors in a text that should be a recording, with their position.

use std::fmt;

/// The kinds of errors in a recording.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Problem {
    /// The text does not start with the head of a recording.
    NotARecording,
    /// A block has no time in brackets, or an invalid one.
    NoTime,
    /// A block is earlier than the one before it.
    TimeGoesBack,
    /// Output, input or an exit status does not follow a command.
    OutputWithoutCommand,
    /// The text ends before `== end`.
    NoEnd,
    /// More text follows after `== end`.
    AfterEnd,
}

/// An error in a recording, with its position, a message and a help text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordingError {
    /// The kind of error.
    pub problem: Problem,
    /// Line, from 1.
    pub line: usize,
    /// Column in characters, from 1.
    pub column: usize,
    /// The whole line.
    pub text: String,
    /// Number of marked characters from `column` on, at least 1.
    pub width: usize,
    /// Describes the error.
    pub message: String,
    /// The text next to the marks, which describes the expected input.
    pub label: String,
    /// Describes how to fix the error.
    pub help: Option<String>,
}

impl RecordingError {
    /// Returns an error that marks a whole line.
    pub(crate) fn line(problem: Problem, line: usize, text: &str, message: impl Into<String>) -> Box<Self> {
        Box::new(Self {
            problem,
            line,
            column: 1,
            text: text.to_owned(),
            width: text.chars().count().max(1),
            message: message.into(),
            label: String::new(),
            help: None,
        })
    }

    /// Sets the text next to the marks, which describes the expected input.
    pub(crate) fn expected(mut self: Box<Self>, label: impl Into<String>) -> Box<Self> {
        self.label = label.into();
        self
    }

    /// Sets the help text.
    pub(crate) fn help(mut self: Box<Self>, help: impl Into<String>) -> Box<Self> {
        self.help = Some(help.into());
        self
    }

    /// Marks only `width` characters from `column` on.
    pub(crate) fn at(mut self: Box<Self>, column: usize, width: usize) -> Box<Self> {
        self.column = column;
        self.width = width.max(1);
        self
    }

    /// Renders the error as the command line prints it. `file` is the file name as the user gave it.
    pub fn render(&self, file: &str) -> String {
        let gutter = " ".repeat(self.line.to_string().len());
        let mut out = format!(
            "error[recording]: {}\n --> {file}:{}:{}\n",
            self.message, self.line, self.column
        );
        let marks = format!(
            "{}{} {}",
            " ".repeat(self.column - 1),
            "^".repeat(self.width),
            self.label
        );
        out += &format!(
            "{gutter} |\n{} | {}\n{gutter} | {}\n",
            self.line,
            self.text,
            marks.trim_end()
        );
        if let Some(help) = &self.help {
            out += &format!("  = help: {help}\n");
        }
        out + "  = note: nothing was run\n"
    }
}

impl fmt::Display for RecordingError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}", self.line, self.column, self.message)
    }
}

impl std::error::Error for RecordingError {}
