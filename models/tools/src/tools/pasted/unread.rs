//! The lines of a pasted table that cannot be read.

/// The reason why a line is reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The line may be a row, and cannot be parsed.
    Unreadable,
    /// The line was parsed. Other rows of its topic are missing.
    Incomplete,
}

/// A line that cannot be parsed, or that belongs to an incomplete table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnreadLine {
    /// The reason.
    pub fault: Fault,
    /// Line number in the paste, from 1.
    pub line: usize,
    /// First wrong column, in characters from 1.
    pub column: usize,
    /// Number of wrong characters, at least 1.
    pub width: usize,
    /// The whole line.
    pub text: String,
    /// Describes the expected input, such as `expected a number`.
    pub message: String,
}

/// An error, with its range of bytes in the line.
pub(super) struct Problem {
    pub(super) start: usize,
    pub(super) end: usize,
    pub(super) message: String,
}

impl Problem {
    pub(super) fn new(start: usize, end: usize, message: impl Into<String>) -> Self {
        let message = message.into();
        Self { start, end, message }
    }
}
