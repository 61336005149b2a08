//! Reads the lines that a person types or pastes into a terminal.

use super::entered::EnteredCommand;
use super::open_command::OpenCommand;
use super::prompts;
use super::reader::{Notes, NotesFormat};

/// Collects lines until a command is complete.
#[derive(Debug, Default)]
pub struct Lines {
    open: OpenCommand,
    /// The console producer that gets the next lines as records.
    producer: Option<EnteredCommand>,
}

impl Lines {
    /// Returns true if the last command needs more lines.
    pub fn is_open(&self) -> bool {
        self.open.is_open() || self.reads_records()
    }

    /// Returns true if the next lines are records of a console producer.
    pub fn reads_records(&self) -> bool {
        self.producer.is_some()
    }

    /// Adds a line. Returns the commands that it completes.
    pub fn push(&mut self, line: &str) -> Vec<EnteredCommand> {
        let line = line.trim_end_matches(['\r', '\n']).replace('\u{a0}', " ");
        if let Some(producer) = &mut self.producer {
            let typed = line
                .strip_prefix('>')
                .map(|rest| rest.strip_prefix(' ').unwrap_or(rest));
            let record = typed.unwrap_or(&line);
            if ["^C", "^D"].contains(&record.trim()) {
                return self.finish().into_iter().collect();
            }
            producer.add_record(record);
            return Vec::new();
        }
        let mut done = match (self.open.is_open(), prompts::command(&line)) {
            (true, _) => self.open.continue_with(&line),
            (false, prompted) => self.open.begin(prompted.unwrap_or(&line), 0, prompted.is_some()),
        };
        self.producer = done.take_if(|command| command.reads_terminal);
        done.into_iter().collect()
    }

    /// Adds the lines of a pasted block, and reads them as those of a file. Returns the commands that they complete.
    /// A console producer without records still waits for them.
    pub fn paste(&mut self, text: &str) -> Vec<EnteredCommand> {
        let text = text.replace("\r\n", "\n").replace('\r', "\n");
        if self.is_open() || text.lines().count() < 2 {
            return text.split('\n').flat_map(|line| self.push(line)).collect();
        }
        let (mut notes, open) = Notes::read_open(&text, NotesFormat::of("", &text));
        let is_waiting = |last: &mut EnteredCommand| last.reads_terminal && last.records.is_none() && !open.is_open();
        self.producer = notes.commands.pop_if(is_waiting);
        self.open = open;
        self.open.is_batch = false;
        notes.commands
    }

    /// Returns the command that the last line leaves open.
    pub fn finish(&mut self) -> Option<EnteredCommand> {
        self.producer.take().or_else(|| self.open.take())
    }
}
