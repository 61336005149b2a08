//! The lines that wait for the server to write them to its log.

use std::collections::BTreeSet;

/// Maximum number of different warnings. Later ones are dropped.
const WARNINGS_MAX: usize = 1_000;

/// New lines for the server's log.
#[derive(Default)]
pub(crate) struct LogQueue {
    lines: Vec<String>,
    /// All warnings so far, also those that the server has written.
    warnings: BTreeSet<String>,
}

impl LogQueue {
    pub(crate) fn info(&mut self, line: String) {
        self.lines.push(line);
    }

    /// Adds a line only the first time, because clients retry the request that causes it.
    pub(crate) fn warn(&mut self, line: String) {
        if self.warnings.len() < WARNINGS_MAX && self.warnings.insert(line.clone()) {
            self.lines.push(line);
        }
    }

    /// Removes and returns the lines since the last call.
    pub(crate) fn drain(&mut self) -> impl Iterator<Item = String> {
        self.lines.drain(..)
    }
}
