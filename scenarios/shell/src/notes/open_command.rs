//! Collects the lines of a command until it is complete.

use brush_parser::ParseError;
use brush_parser::ast::{Command, CommandPrefixOrSuffixItem as Item, CompoundList, IoRedirect, Program};
use sim_tools::command::program_name as name;

use super::batch;
use super::entered::EnteredCommand;
use crate::budget::Budget;
use crate::programs::{is_own_script, takes_text};
use crate::{panics, parsing};

/// The number of lines up to which an open command is parsed again after each line.
const SHORT_LINES_MAX: usize = 32;

/// The lines of a command so far.
#[derive(Debug, Default)]
pub(super) struct OpenCommand {
    entered: EnteredCommand,
    /// The line that ends the open here-document.
    end: Option<String>,
    /// The work of parsing the lines so far.
    work: usize,
    /// Whether the parser has asked for more lines.
    is_incomplete: bool,
    /// Whether the lines have the syntax of a batch file.
    pub(super) is_batch: bool,
}

impl OpenCommand {
    /// Returns true if a command needs more lines.
    pub(super) fn is_open(&self) -> bool {
        !self.entered.lines.is_empty()
    }

    /// Returns true if the next line belongs to a here-document.
    pub(super) fn is_in_document(&self) -> bool {
        self.end.is_some()
    }

    /// Begins a command at the line with this number. Returns it if it has only this line.
    pub(super) fn begin(&mut self, command: &str, number: usize, has_prompt: bool) -> Option<EnteredCommand> {
        (self.entered.line, self.entered.has_prompt) = (number, has_prompt);
        // `@echo off` of a batch file.
        self.add(command.strip_prefix('@').unwrap_or(command))
    }

    /// Adds a further line. Returns the command if the line completes it.
    pub(super) fn continue_with(&mut self, line: &str) -> Option<EnteredCommand> {
        let has_prompt = self.entered.has_prompt;
        if let Some(end) = &self.end {
            let line = line.strip_prefix("> ").filter(|_| has_prompt).unwrap_or(line);
            // Inside of `bash -c '...'`, the quote may follow the last line of the document.
            let is_end = line.trim().trim_end_matches(['\'', '"']) == end;
            self.entered.lines.push(line.to_owned());
            self.entered.script.push_str(if is_end { line.trim() } else { line });
            self.entered.script.push('\n');
            self.end.take_if(|_| is_end)?;
            return self.take_if_complete(None);
        }
        // The prompt of a continuation line, unless it is a redirection.
        let typed = line.trim_start().strip_prefix('>').map(str::trim_start);
        let is_prompt = |rest: &&str| has_prompt || rest.starts_with('-') || rest.is_empty();
        self.add(typed.filter(is_prompt).unwrap_or(line))
    }

    /// Returns the command, even if it is not complete.
    pub(super) fn take(&mut self) -> Option<EnteredCommand> {
        (self.end, self.work, self.is_incomplete) = (None, 0, false);
        let entered = std::mem::take(&mut self.entered);
        (!entered.lines.is_empty()).then_some(entered)
    }

    fn add(&mut self, typed: &str) -> Option<EnteredCommand> {
        let translated = self.is_batch.then(|| batch::to_bash(typed, !self.is_open()));
        let line = translated.as_deref().unwrap_or(typed);
        self.entered.lines.push(typed.to_owned());
        if let Some(begin) = strip_continuation(line) {
            self.entered.script.push_str(begin);
            return None;
        }
        let mut earlier = self.entered.lines.iter().rev().skip(1).take(SHORT_LINES_MAX);
        let was_joined = earlier.any(|line| line.trim_end().ends_with(['|', '&', '\\']));
        self.entered.script.push_str(line);
        self.entered.script.push('\n');
        if self.entered.lines.len() > SHORT_LINES_MAX && !was_joined && !may_end_command(line) && self.is_incomplete {
            return None;
        }
        self.take_if_complete(Some(line))
    }

    /// Returns the command if its last line completes it. `None` stands for the end of a here-document.
    fn take_if_complete(&mut self, line: Option<&str>) -> Option<EnteredCommand> {
        let parsed = self.parse();
        match &parsed {
            Some(Err(ParseError::Tokenizing { .. })) => self.end = line.and_then(document_end),
            Some(Err(ParseError::ParsingAtEndOfInput)) if is_continued(&self.entered.script) => {}
            // The end of the refused command is unknown, and its remaining lines must not run as commands of their own.
            None if self.is_incomplete && line.is_some() => {}
            _ => {
                self.entered.reads_terminal = matches!(parsed, Some(Ok(program)) if waits_for_records(&program));
                return self.take();
            }
        }
        self.is_incomplete = true;
        None
    }

    /// Parses the lines so far. Returns `None` if the command is refused.
    fn parse(&mut self) -> Option<Result<Program, ParseError>> {
        if self.entered.refusal.is_some() {
            return None;
        }
        // Each line parses the earlier ones again. Half of that work counts, so that long functions still fit.
        let budget = Budget::default();
        budget.add(self.work / 2);
        let parsed = panics::catch(|| parsing::script(&self.entered.script, &budget)).and_then(|parsed| parsed);
        self.work = self.work.saturating_add(budget.work() - self.work / 2);
        parsed.map_err(|why| self.entered.refusal = Some(why)).ok()
    }
}

/// Returns true if a line has a sign or a word that can complete a command, or begin a here-document.
fn may_end_command(line: &str) -> bool {
    let mut words = line.split(|letter: char| !letter.is_alphanumeric());
    line.contains(['}', ')', ']', '\'', '"', '`', '<']) || words.any(|word| ["fi", "done", "esac"].contains(&word))
}

/// Returns a line without the sign that continues it on the next line. A comment may stand behind the sign.
fn strip_continuation(line: &str) -> Option<&str> {
    if line.trim_start().starts_with('#') {
        return None;
    }
    let mut before_comments = line.match_indices('#').map(|(at, _)| &line[..at]);
    let is_continued = |code: &&str| code.ends_with([' ', '\t']) && code.trim_end().ends_with('\\');
    let code = before_comments.find(is_continued).unwrap_or(line).trim_end();
    let begin = code.strip_suffix('\\');
    begin.or_else(|| {
        [" ^", " `"]
            .iter()
            .find_map(|sign| code.strip_suffix(sign))
            .map(|begin| &code[..begin.len() + 1])
    })
}

/// Returns the line that ends the here-document of a command.
fn document_end(line: &str) -> Option<String> {
    let (_, rest) = line.split_once("<<").filter(|(_, rest)| !rest.starts_with('<'))?;
    let word = rest.trim_start_matches('-').split_whitespace().next()?;
    let word = word.split(['>', '|', ';', '&']).next()?;
    Some(word.trim_matches(['"', '\'', '\\']).to_owned())
}

/// Returns true if an incomplete command continues on the next line. A redirection without a file does not.
fn is_continued(script: &str) -> bool {
    !script.trim_end().ends_with(['<', '>'])
}

/// Returns true if the only program is a console producer whose input is the terminal.
fn waits_for_records(program: &Program) -> bool {
    let [CompoundList(items)] = &program.complete_commands[..] else {
        return false;
    };
    let [item] = &items[..] else { return false };
    let [Command::Simple(command)] = &item.0.first.seq[..] else {
        return false;
    };
    let suffix = || command.suffix.iter().flat_map(|suffix| &suffix.0);
    let words = command
        .word_or_name
        .iter()
        .chain(suffix().filter_map(|item| match item {
            Item::Word(word) => Some(word),
            _ => None,
        }));
    let has_input = suffix().any(|item| match item {
        Item::IoRedirect(IoRedirect::File(_, kind, _)) => matches!(kind, brush_parser::ast::IoFileRedirectKind::Read),
        Item::IoRedirect(IoRedirect::HereDocument(..) | IoRedirect::HereString(..)) => true,
        _ => false,
    });
    let words: Vec<&str> = words.map(|word| word.value.trim_matches(['"', '\''])).collect();
    // The producer may also be the whole command of `bash -c`.
    let is_producer = |text: &&str| {
        let program = text.split(' ').next().unwrap_or_default();
        let is_program = name(program) == "kafka-console-producer" || is_own_script(program);
        // The scripts of authors have names such as `start-console-producer.sh`.
        is_program
            && name(program).contains("console")
            && name(program).contains("producer")
            && !text.contains(['<', '|', ';', '&'])
    };
    let only_names_it = |first: &&str| takes_text(name(first));
    item.0.additional.is_empty()
        && !has_input
        && words.iter().any(is_producer)
        && !words.first().is_some_and(only_names_it)
        && !words.contains(&"--help")
}
