//! The output of a finished tool: its lines on stdout and stderr, and its exit status.

use std::fmt::Display;

use sim_core::words::joined;

/// The output and the exit status of a tool.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[must_use = "a tool is run for what it prints"]
pub struct ToolOutput {
    /// Lines on standard output, without line breaks.
    pub stdout: Vec<String>,
    /// Lines on standard error, without line breaks and without stack frames.
    pub stderr: Vec<String>,
    /// Exit status of the process; 0 is success.
    pub exit_code: u8,
}

impl ToolOutput {
    /// Returns a successful output with these lines.
    pub fn success(stdout: Vec<String>) -> ToolOutput {
        ToolOutput {
            stdout,
            ..ToolOutput::default()
        }
    }

    /// Returns a failure with exit status 1, which all of Kafka's tools use.
    pub fn failure(stdout: Vec<String>, stderr: Vec<String>) -> ToolOutput {
        ToolOutput {
            stdout,
            stderr,
            exit_code: 1,
        }
    }

    /// Adds lines before the other errors.
    pub fn after(mut self, warnings: impl IntoIterator<Item = String>) -> ToolOutput {
        self.stderr.splice(0..0, warnings);
        self
    }

    /// Returns the shell's error for a script that the release does not have.
    pub(crate) fn no_such_script(script: &str) -> ToolOutput {
        ToolOutput {
            stdout: Vec::new(),
            stderr: vec![format!("{script}: command not found")],
            exit_code: 127,
        }
    }

    /// Returns standard output as one text. Every line ends with a line feed.
    pub fn stdout_text(&self) -> String {
        self.stdout.iter().flat_map(|line| [line.as_str(), "\n"]).collect()
    }
}

/// Joins numbers with commas, as Kafka's tables and messages do.
pub fn comma_list<T: Display>(items: &[T]) -> String {
    joined(items, ",")
}

/// Returns a table. A tab follows each column, the last one too.
pub(super) fn table(head: &[&str], rows: Vec<Vec<String>>) -> ToolOutput {
    let mut all = vec![head.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>()];
    all.extend(rows);
    let width = |column: usize| all.iter().map(|row| row[column].len()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..head.len()).map(width).collect();
    let line = |row: &Vec<String>| {
        let cells = row.iter().zip(&widths);
        cells.map(|(cell, width)| format!("{cell:<width$}\t")).collect()
    };
    ToolOutput::success(all.iter().map(line).collect())
}

pub(super) fn refuse(message: String) -> ToolOutput {
    ToolOutput::failure(Vec::new(), vec![message])
}
