//! Runs lines on one cluster, and keeps the states before the last ones, so that they can be undone.

use std::collections::VecDeque;

use sim_formats::scenario::schema::Scenario;
use sim_shell::notes::EnteredCommand;
use sim_shell::terminal::{Pause, Terminal, TerminalSnapshot};
use sim_shell::{Shell, ShellOutput};

use crate::exit::CallError;

/// The number of commands that can be undone in a row.
const UNDO_MAX: usize = 100;
/// Maximum bytes of variables and files in the states before them.
const UNDO_BYTES_MAX: usize = 64 << 20;

/// Whether a line may be undone later. Saving a state takes a time that grows with the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Undo {
    Possible,
    Never,
}

/// A cluster with its shell, and the lines that it has executed.
pub struct History {
    pub terminal: Terminal,
    shell: Shell,
    /// The lines that were executed and not undone.
    pub done: Vec<EnteredCommand>,
    /// The states before the last commands, the oldest first.
    before: VecDeque<Snapshot>,
}

/// The state before a command.
struct Snapshot {
    /// The number of earlier lines.
    lines: usize,
    terminal: TerminalSnapshot,
    shell: Shell,
}

impl History {
    /// Opens the cluster of a scenario, and plays its script.
    pub fn open(scenario: Scenario, seed: u64, pause: Pause) -> Result<Self, CallError> {
        Ok(Self {
            shell: Shell::new(&scenario, crate::confinement::named_file),
            terminal: Terminal::open(scenario, seed, pause)?,
            done: Vec::new(),
            before: VecDeque::new(),
        })
    }

    pub fn look_in(&mut self, folder: &str) {
        self.shell.look_in(folder);
    }

    /// Returns the name of the container or the host in which a shell is open.
    pub fn place(&self) -> Option<&str> {
        self.shell.place()
    }

    /// Runs a line. Its output ends with the outages and losses since the last one.
    pub fn run(&mut self, line: EnteredCommand, undo: Undo) -> ShellOutput {
        if undo == Undo::Possible && !line.is_remark() {
            let bytes = |all: &VecDeque<Snapshot>| all.iter().map(|one| one.shell.bytes()).sum::<usize>();
            while self.before.len() == UNDO_MAX || bytes(&self.before) > UNDO_BYTES_MAX {
                self.before.pop_front();
            }
            self.before.push_back(Snapshot {
                lines: self.done.len(),
                terminal: self.terminal.save(),
                shell: self.shell.clone(),
            });
        }
        let renewals = self.terminal.renewals();
        let mut shown = self.shell.run(&line, &mut self.terminal);
        if self.terminal.renewals() != renewals {
            self.before.clear();
        }
        shown.lines.extend(self.terminal.news());
        self.done.push(line);
        shown
    }

    /// Performs the wait that the last command has left, and returns the lines about it.
    pub fn finish(&mut self) -> Vec<String> {
        self.shell.finish(&mut self.terminal).lines
    }

    /// Undoes the last command, with the comments behind it. Returns false if there is none.
    pub fn undo(&mut self) -> bool {
        let Some(before) = self.before.pop_back() else {
            return false;
        };
        self.done.truncate(before.lines);
        self.terminal.restore(before.terminal);
        self.shell = before.shell;
        true
    }
}
