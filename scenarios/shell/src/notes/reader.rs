//! Divides the lines of notes into commands, records, output and prose.

use std::collections::BTreeSet;

use super::command_lines::{
    acts_on_cluster, assigned_name, defined_name, has_form_of_command, is_text_in_script, may_be_command,
    names_command, prints_any_text, runs_known_program,
};
use super::entered::{EnteredCommand, NoteLine, Passage, Position, is_remark};
use super::markdown::{Block, Content, Document, is_command_of_paragraph, is_markdown};
use super::open_command::OpenCommand;
use super::prompts;
use super::shown_files::with_here_documents;
use super::text_lines::{
    behind_output_label, is_elision, is_foreign, is_log, is_marked_prose, is_section, is_setting, is_tool_output,
};

/// Maximum bytes of a producer's command that later records repeat.
const REPEATED_BYTES_MAX: usize = 2_000;

/// The kind of a file with commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotesFormat {
    /// A script for Bash, or the transcript of a terminal.
    Script,
    /// A batch file of Windows.
    Batch,
    /// Prose with code blocks.
    Markdown,
}

impl NotesFormat {
    /// Returns the format of a file by its extension, or else by its text.
    pub fn of(file: &str, text: &str) -> Self {
        match file.rsplit_once('.').map(|(_, end)| end.to_lowercase()).as_deref() {
            Some("md" | "markdown" | "mdx") => Self::Markdown,
            Some("bat" | "cmd") => Self::Batch,
            Some("sh") => Self::Script,
            _ if is_markdown(text) => Self::Markdown,
            _ => Self::Script,
        }
    }
}

/// The commands of a file, and its lines that do not run.
#[derive(Clone, Debug, Default)]
pub struct Notes {
    /// The commands and the comments between them.
    pub commands: Vec<EnteredCommand>,
    /// The lines of output and prose inside of code blocks.
    pub skipped: Vec<NoteLine>,
    /// The sentences and the lines of other files that name a command.
    pub mentions: Vec<NoteLine>,
}

impl Notes {
    /// Finds the commands of a text.
    pub fn read(text: &str, format: NotesFormat) -> Self {
        let (mut notes, mut open) = Self::read_open(text, format);
        notes.commands.extend(open.take());
        notes
    }

    /// Like [`Self::read`], but returns the command that the last line of a script leaves open on its own.
    pub(super) fn read_open(text: &str, format: NotesFormat) -> (Self, OpenCommand) {
        let lines = with_here_documents(text);
        let mut reader = Reader::default();
        let content = match format {
            NotesFormat::Script => Content::Script,
            NotesFormat::Batch => Content::Batch,
            NotesFormat::Markdown => return (reader.document(Document::of(&lines)), reader.open),
        };
        reader.block(&Block {
            content,
            lines,
            is_behind_heading: false,
        });
        (reader.notes, reader.open)
    }
}

/// The meaning of a line between two commands.
enum Line<'l> {
    Remark,
    /// The text behind the prompt, and whether there is one.
    Command(&'l str, bool),
    /// The text behind `>`, and whether there is such a prompt.
    Record(&'l str, bool),
    /// `^C`, or a prompt without a command.
    End,
    Output,
    /// Also the content of a file.
    Prose,
}

/// The properties of a block that decide about its lines.
#[derive(Clone, Copy, Default)]
struct Style {
    content: Content,
    has_prompts: bool,
    /// Whether `#` before a program is the prompt of root.
    is_root: bool,
    has_commands: bool,
    /// Whether it shows a file of settings, so that `name=value` is no assignment.
    has_settings: bool,
}

impl Style {
    fn of(block: &Block) -> Self {
        let texts = || block.lines.iter().map(|line| line.text.as_str());
        let has_prompts = texts().any(|text| prompts::command(text).is_some_and(|command| !is_log(command)));
        let has_programs = has_prompts || texts().any(|text| runs_known_program(text) || has_form_of_command(text));
        let is_root = !has_programs && has_root_prompts(block);
        Self {
            content: block.content,
            has_prompts: has_prompts || is_root,
            is_root,
            has_commands: has_programs || is_root,
            has_settings: texts().any(|text| is_setting(text) || is_section(text)),
        }
    }

    /// Returns true if each line is a command, unless it cannot be one.
    fn is_script(self) -> bool {
        self.content == Content::Script && !self.has_prompts
    }
}

/// Returns true if the lines with `#` of a block without other commands are a transcript, and not commands in comments.
fn has_root_prompts(block: &Block) -> bool {
    let texts = || {
        block
            .lines
            .iter()
            .map(|line| line.text.trim())
            .filter(|text| !text.is_empty())
    };
    let has_output = texts().any(|text| !text.starts_with('#') && !text.contains('='));
    let has_only_commands = block.content != Content::Script
        && texts().all(|text| prompts::after_root_sign(text).is_some() || text.starts_with('-'));
    texts().filter_map(prompts::after_root_sign).any(acts_on_cluster) && (has_output || has_only_commands)
}

#[derive(Default)]
struct Reader {
    notes: Notes,
    open: OpenCommand,
    style: Style,
    block: usize,
    /// The index of the last command that is no comment.
    last: Option<usize>,
    /// Whether the output of the last command may be any text.
    expects_any_text: bool,
    /// The index of the last console producer that reads the terminal, until Ctrl-C ends it.
    producer: Option<usize>,
    /// Whether lines without `>` are records of that producer.
    takes_plain_records: bool,
    position: Position,
    /// Whether the next line of output continues the last passage.
    is_in_passage: bool,
    /// Whether only comments stand between this line and the last command or a label such as `# Output:`.
    is_below_command: bool,
    /// Whether the last passage has only the text behind a label such as `# Output:`, and no tool prints such a line.
    may_be_caption: bool,
    /// The skipped lines since the last command.
    outputs: Vec<String>,
    /// The names of the functions and aliases so far.
    defined: BTreeSet<String>,
}

impl Reader {
    fn document(&mut self, document: Document) -> Notes {
        self.notes.mentions = document.mentions;
        for block in &document.blocks {
            let before = self.notes.commands.len();
            self.block(block);
            let unfinished = self.open.take();
            self.add(unfinished);
            // The comments of a block without commands belong to a file or an output.
            if self.last.is_some_and(|last| last >= before) {
                self.block += 1;
            } else {
                self.notes.commands.truncate(before);
            }
        }
        for command in self.notes.commands.iter_mut().filter(|command| command.reads_terminal) {
            command.records.get_or_insert_default();
        }
        self.notes.mentions.sort_by_key(|line| line.number);
        std::mem::take(&mut self.notes)
    }

    fn block(&mut self, block: &Block) {
        self.style = Style::of(block);
        self.open.is_batch = block.content == Content::Batch;
        (self.is_in_passage, self.is_below_command) = (false, false);
        self.position = if block.is_behind_heading || self.position == Position::LaterSection {
            Position::LaterSection
        } else {
            Position::LaterBlock
        };
        self.takes_plain_records = self.awaits_first_record()
            && !self.style.has_commands
            && !self.style.has_settings
            && self.position == Position::LaterBlock
            && block.content != Content::Paragraph;
        block.lines.iter().for_each(|line| self.line(line));
    }

    fn line(&mut self, line: &NoteLine) {
        let text = line.text.as_str();
        if self.open.is_open() {
            // A prompt cannot stand inside a command: the one before it has a quote too many.
            let is_next = !self.open.is_in_document() && prompts::after_prompt(text).is_some();
            let done = if is_next {
                self.open.take()
            } else {
                self.open.continue_with(text)
            };
            self.add(done);
            if !is_next {
                return;
            }
        }
        if !text.trim_start().starts_with('#') && std::mem::take(&mut self.is_below_command) {
            // The comments were a passage of their own.
            self.is_in_passage = false;
        }
        match self.meaning(text) {
            Line::Remark => self.remark(line),
            Line::Command(command, has_prompt) => {
                let done = self.open.begin(command, line.number, has_prompt);
                self.add(done);
            }
            Line::Record(record, has_prompt) => self.record(line.number, record, has_prompt),
            Line::End => (self.producer, self.takes_plain_records) = (self.producer_after_end(), false),
            Line::Output => {
                self.skip(line);
                self.output(line.number, prompts::after_prompt(text).unwrap_or(text), self.position);
            }
            Line::Prose => {
                self.skip(line);
                self.is_in_passage = false;
                self.notes.mentions.extend(names_command(text).then(|| line.clone()));
            }
        }
    }

    /// Returns the producer that still runs after Ctrl-C, which ends only the last command.
    fn producer_after_end(&self) -> Option<usize> {
        self.producer.filter(|_| self.producer != self.last)
    }

    fn awaits_first_record(&self) -> bool {
        let producer = self.producer.filter(|_| self.producer == self.last);
        producer.is_some_and(|at| self.notes.commands[at].records.is_none())
    }

    fn meaning<'l>(&self, text: &'l str) -> Line<'l> {
        let as_root = || prompts::after_root_sign(text).filter(|_| self.style.is_root);
        if let Some(command) = prompts::command(text).or_else(as_root) {
            return match command {
                "" | "^C" => Line::End,
                _ if is_log(command) => Line::Output,
                _ if self.style.content == Content::Paragraph && !runs_known_program(command) => Line::Prose,
                _ => Line::Command(command, true),
            };
        }
        let typed = text
            .trim_start()
            .strip_prefix('>')
            .map(|rest| rest.trim_start_matches('>'));
        match typed.map(|record| record.strip_prefix(' ').unwrap_or(record)) {
            _ if is_remark(text) => Line::Remark,
            typed if is_interrupt(typed.unwrap_or(text)) => Line::End,
            typed if is_log(typed.unwrap_or(text)) => Line::Output,
            // In a script, `> file` empties a file.
            Some(record) if self.producer.is_some() && (!self.style.is_script() || self.producer == self.last) => {
                Line::Record(record, true)
            }
            _ if is_tool_output(text) => Line::Output,
            // Bash repeats the word when it leaves a container.
            _ if self.style.has_prompts && ["exit", "logout"].contains(&text.trim()) && self.has_exited() => Line::End,
            _ if self.is_command(text) => Line::Command(text, false),
            _ if self.takes_plain_records && self.is_plain_record(text) => Line::Record(text, false),
            _ if self.is_output(text) => Line::Output,
            _ => Line::Prose,
        }
    }

    fn has_exited(&self) -> bool {
        self.last
            .is_some_and(|last| self.notes.commands[last].script.trim() == "exit")
    }

    /// Returns true if a line without a prompt begins a command.
    fn is_command(&self, text: &str) -> bool {
        let (style, word) = (self.style, text.split_whitespace().next().unwrap_or_default());
        let may_be_text = self.takes_plain_records || (self.expects_any_text && !style.is_script());
        if style.content == Content::Paragraph {
            return is_command_of_paragraph(text);
        }
        if let Some(name) = assigned_name(text) {
            let is_certain = !name.contains(char::is_lowercase) || text.contains("=$");
            return is_certain || (!may_be_text && (style.is_script() || !style.has_settings));
        }
        if runs_known_program(text) || has_form_of_command(text) || self.defined.contains(word) {
            return true;
        }
        match style.content {
            _ if may_be_text || style.has_prompts => false,
            Content::Script => !is_text_in_script(text),
            Content::Batch => !is_text_in_script(&text.to_lowercase()) && !self.repeats_argument(word),
            Content::Shell if !style.has_settings && !self.is_in_passage => {
                // Bash refuses a flag in a line of its own, too.
                text.trim_start().starts_with("--") && !is_marked_prose(text)
                    || (may_be_command(text) && !self.repeats_argument(word))
            }
            _ => false,
        }
    }

    /// Returns true for a word of the last command, such as the name that `docker stop` prints.
    fn repeats_argument(&self, word: &str) -> bool {
        let script = self.last.map_or("", |last| &self.notes.commands[last].script);
        script
            .split_whitespace()
            .take(64)
            .skip(1)
            .any(|argument| argument == word)
    }

    fn is_plain_record(&self, text: &str) -> bool {
        self.style.is_script() || !(self.awaits_first_record() && is_marked_prose(text) || is_elision(text))
    }

    /// Returns true if a line that is no command is output, and no prose.
    fn is_output(&self, text: &str) -> bool {
        let is_below = self.position == Position::Below;
        let may_be_text = self.expects_any_text && self.position != Position::LaterSection;
        let is_label = behind_output_label(text) == Some("");
        let is_file = self.style.has_settings && (text.contains('=') || is_section(text) || !is_below);
        match self.style.content {
            Content::Paragraph => self.is_in_passage && text.contains(|letter: char| letter.is_ascii_digit()),
            _ if is_elision(text) => !is_file && (is_below || self.is_in_passage || !self.style.has_commands),
            _ if is_label || is_marked_prose(text) || (is_file && !(may_be_text && is_below)) => false,
            // The first lines of a block with commands are its title.
            _ if !is_below && self.style.has_commands => self.is_in_passage,
            _ => may_be_text || !is_foreign(text),
        }
    }

    /// Adds a complete command.
    fn add(&mut self, command: Option<EnteredCommand>) {
        let Some(mut command) = command else { return };
        command.block = self.block;
        if !command.is_remark() {
            let at = Some(self.notes.commands.len());
            command.outputs = std::mem::take(&mut self.outputs);
            self.defined.extend(defined_name(&command.script).map(str::to_owned));
            self.expects_any_text = prints_any_text(&command.script);
            self.takes_plain_records = command.reads_terminal && self.style.content != Content::Paragraph;
            self.producer = at.filter(|_| command.reads_terminal).or(self.producer);
            (self.last, self.position) = (at, Position::Below);
            (self.is_in_passage, self.is_below_command) = (false, true);
        }
        self.notes.commands.push(command);
    }

    /// Adds a comment or an empty line. A comment may show output.
    fn remark(&mut self, line: &NoteLine) {
        self.takes_plain_records &= self.awaits_first_record() && !self.style.is_script();
        let done = self.open.begin(&line.text, line.number, false);
        self.add(done);
        let Some(comment) = line.text.trim_start().strip_prefix('#') else {
            return;
        };
        let comment = comment.trim_start_matches(['#', '=', '-', '>', '→', ' ', '\t']);
        let labelled = behind_output_label(comment);
        let shown = labelled.unwrap_or(comment);
        let is_certain = is_tool_output(shown) || (self.is_in_passage && is_elision(shown));
        self.is_below_command |= labelled.is_some() && !self.is_in_passage;
        // The text behind the label was a caption if the real output follows it.
        if is_certain && self.is_in_passage && self.may_be_caption {
            if let Some(last) = self.last {
                self.notes.commands[last].shown.pop();
            }
            self.is_in_passage = false;
        }
        self.may_be_caption = labelled.is_some_and(|text| !text.is_empty()) && !is_certain && !self.is_in_passage;
        match shown {
            _ if self.position != Position::Below
                || acts_on_cluster(shown)
                || !(is_certain || self.is_below_command) =>
            {
                self.is_in_passage = false
            }
            "" => {}
            _ if self.is_in_passage => self.output(line.number, shown, self.position),
            _ => self.output(line.number, shown, Position::Comments),
        }
        self.is_below_command |= is_certain && self.position == Position::Below;
    }

    /// Adds a record to the last producer. Behind other commands, the records go to a producer with the same flags.
    fn record(&mut self, number: usize, record: &str, has_prompt: bool) {
        let Some(producer) = self.producer else { return };
        let original = &self.notes.commands[producer];
        let is_repeated = self.producer != self.last;
        if is_repeated && (record.is_empty() || original.script.len() > REPEATED_BYTES_MAX) {
            return;
        }
        if is_repeated {
            let done = self.open.begin(original.script.trim_end(), number, original.has_prompt);
            let done = done.or_else(|| self.open.take());
            self.add(done);
        }
        let Some(last) = self.last else { return };
        let before_end = record.strip_suffix("^C").or_else(|| record.strip_suffix("^D"));
        self.notes.commands[last].add_record(before_end.unwrap_or(record));
        self.takes_plain_records = !has_prompt && before_end.is_none();
        self.producer = self.producer.filter(|_| before_end.is_none());
    }

    fn output(&mut self, number: usize, text: &str, position: Position) {
        let Some(last) = self.last else { return };
        let shown = &mut self.notes.commands[last].shown;
        if !std::mem::replace(&mut self.is_in_passage, true) {
            shown.push(Passage {
                position,
                lines: Vec::new(),
            });
        }
        if let Some(passage) = shown.last_mut() {
            let text = text.to_owned();
            passage.lines.push(NoteLine { number, text });
        }
    }

    fn skip(&mut self, line: &NoteLine) {
        self.outputs.push(line.text.clone());
        self.notes.skipped.push(line.clone());
    }
}

/// Returns true for a line that stands for Ctrl-C or Ctrl-D.
fn is_interrupt(text: &str) -> bool {
    let key = text.trim().trim_matches(['(', ')', '<', '>', '[', ']', '%']);
    let keys = ["^C", "^D", "^Z", "Ctrl+C", "Ctrl-C", "Ctrl + C", "Ctrl+D", "Ctrl-D"];
    keys.iter().any(|known| known.eq_ignore_ascii_case(key))
}
