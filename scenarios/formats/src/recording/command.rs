//! A run of one of Kafka's tools in a recording (`$`), with its input and output.

use std::fmt;

use sim_tools::command::Words;

/// A tool that was run. It need not be modelled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ToolRun {
    /// The line and its input.
    pub words: Words,
    /// Lines of standard output.
    pub stdout: Vec<String>,
    /// Lines of standard error without stack frames.
    pub stderr: Vec<String>,
    /// Its exit status.
    pub exit: Exit,
}

/// The exit status of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exit {
    /// The command exited with this status.
    Status(i32),
    /// The command was still running after 90 seconds.
    Timeout,
}

impl fmt::Display for Exit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Status(status) => status.fmt(f),
            Self::Timeout => f.write_str("timeout"),
        }
    }
}

/// Parses the text after `$ `. The output follows in later lines.
pub(super) fn parse(text: &str) -> Result<ToolRun, String> {
    Ok(ToolRun {
        words: text.parse()?,
        stdout: Vec::new(),
        stderr: Vec::new(),
        exit: Exit::Status(0),
    })
}

impl ToolRun {
    /// Sets the exit status, the text after `# exit `. Returns false if it cannot be parsed.
    pub(super) fn ended(&mut self, status: &str) -> bool {
        self.exit = match status.parse() {
            Ok(status) => Exit::Status(status),
            Err(_) if status == "timeout" => Exit::Timeout,
            Err(_) => return false,
        };
        true
    }
}
