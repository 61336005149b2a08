//! Reads commands from a terminal, or from a file that was read before.

use std::collections::VecDeque;

use rustyline::Editor;
use rustyline::error::ReadlineError;
use rustyline::history::DefaultHistory;
use sim_shell::notes::{EnteredCommand, Lines};

use super::completion::WordCompleter;
use crate::exit::CallError;

/// The source of the commands.
pub enum Source {
    /// A person types them.
    Terminal(Box<Prompt>),
    /// All commands of a file.
    Notes(VecDeque<EnteredCommand>),
}

/// A terminal with line editing, history and completion.
pub struct Prompt {
    editor: Option<Editor<WordCompleter, DefaultHistory>>,
    lines: Lines,
    /// Complete commands of a pasted block.
    ready: VecDeque<EnteredCommand>,
    /// Whether the last command was pasted together with others.
    is_pasted: bool,
}

impl Prompt {
    /// Opens the terminal.
    pub fn new() -> Self {
        let mut editor = Editor::new().ok();
        if let Some(editor) = &mut editor {
            editor.set_helper(Some(WordCompleter::default()));
        }
        Self {
            editor,
            lines: Lines::default(),
            ready: VecDeque::new(),
            is_pasted: false,
        }
    }

    /// Reads the next command. Ctrl-C discards the current one, or ends the records of a producer. Returns `None` after Ctrl-D.
    pub fn read(&mut self, prompt: &str) -> Result<Option<EnteredCommand>, CallError> {
        let Some(editor) = &mut self.editor else {
            return Err(CallError::io("the terminal cannot be opened"));
        };
        while self.ready.is_empty() {
            let sign = match (self.lines.reads_records(), self.lines.is_open()) {
                (true, _) => ">",
                (false, true) => "> ",
                (false, false) => prompt,
            };
            match editor.readline(sign) {
                Ok(text) => {
                    // A history without this line is no reason to stop.
                    let _ = editor.add_history_entry(text.as_str());
                    if let Some(words) = editor.helper_mut() {
                        words.learn(&text);
                    }
                    self.ready.extend(self.lines.paste(&text));
                    self.is_pasted = self.ready.len() > 1;
                }
                Err(ReadlineError::Interrupted | ReadlineError::Eof) if self.lines.reads_records() => {
                    return Ok(self.lines.finish());
                }
                Err(ReadlineError::Interrupted) => self.lines = Lines::default(),
                Err(ReadlineError::Eof) => return Ok(self.lines.finish()),
                Err(why) => return Err(CallError::io(format!("cannot read from the terminal: {why}"))),
            }
        }
        Ok(self.ready.pop_front())
    }
}

impl Source {
    /// Returns true if the output is a transcript, which repeats the commands.
    pub fn is_notes(&self) -> bool {
        matches!(self, Self::Notes(_))
    }

    /// Returns true if the last command was pasted together with others.
    pub fn is_pasted(&self) -> bool {
        matches!(self, Self::Terminal(prompt) if prompt.is_pasted)
    }
}
