//! Writes the answer to stdout and messages to stderr. Applies colours, `--ascii` and the width of the terminal. In pipes and
//! files, the same input gives the same bytes.

use std::collections::BTreeSet;
use std::fmt::{self, Display};
use std::io::{self, BufWriter, IsTerminal, Write};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};

use anstyle::{AnsiColor, Style};
use serde::Serialize;
use sim_formats::fixes::LaterRules;
use sim_text::input::diagnostic::{Diagnostic, Kind, reason};
use sim_text::input::messages::SETTING_IGNORED;
use sim_text::input::render::{Color, render_all};
use sim_text::input::text::Text;
use sim_text::terminal::{stacked, wrap};
use sim_tools::coverage::{Gap, first_line};
use terminal_size::{Width, terminal_size};
use unicode_width::UnicodeWidthStr;

pub use crate::args::{ColorMode, Format};
use crate::process::program_name::as_called;
use crate::saving::SavedFiles;

/// Whether stdout was closed at the start of the program.
static STDOUT_CLOSED: AtomicBool = AtomicBool::new(false);

/// Looks for stdout before Rust's runtime opens `/dev/null` in its place.
#[ctor::ctor(unsafe)]
fn look_for_stdout() {
    let exists = |path: &str| Path::new(path).symlink_metadata().is_ok();
    STDOUT_CLOSED.store(exists("/dev/fd") && !exists("/dev/fd/1"), Ordering::Relaxed);
}

/// Minimum width of a terminal for which text is wrapped.
const WIDTH_MIN: usize = 40;
/// The width of a list in a pipe or a file.
const LIST_WIDTH: usize = 100;

/// The characters that the output may use.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Characters {
    /// All of them.
    Unicode,
    /// No box drawing, arrows or block elements.
    Ascii,
}

/// How much is printed to stderr.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Verbosity {
    /// Errors and warnings only.
    Quiet,
    /// Also hints and progress.
    Normal,
    /// Also the current action.
    Verbose,
}

/// The meaning of a colour. The text always has the same information.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tone {
    /// A violation, an error or a loss.
    Bad,
    /// The property holds.
    Good,
    /// No verdict.
    Open,
}

impl Tone {
    fn style(self) -> Style {
        match self {
            Tone::Bad => AnsiColor::Red.on_default().bold(),
            Tone::Good => AnsiColor::Green.on_default().bold(),
            Tone::Open => AnsiColor::Yellow.on_default().bold(),
        }
    }
}

/// The output of a call.
pub struct Output {
    stdout: BufWriter<io::Stdout>,
    /// The format of the answer.
    pub format: Format,
    stdout_color: Color,
    stderr_color: Color,
    characters: Characters,
    /// The width of the terminal. `None` for pipes and files.
    width: Option<usize>,
    /// How much is printed to stderr.
    pub verbosity: Verbosity,
    /// The parts of the inputs that are not modelled, and that can change the answer.
    pub gaps: BTreeSet<Gap>,
    /// Whether whole servers run, which get each setting, also one that the model ignores.
    pub is_for_servers: bool,
    /// The rules of a later release that stand in for the one that the user has named.
    pub later_rules: Option<LaterRules>,
    /// The value of `unclean.recovery.strategy`, if the input has one.
    pub unclean_recovery: Option<String>,
    /// The answer so far, while its first line is still open.
    held: Option<String>,
    /// The messages that [`Self::new_problems`] has printed.
    reported: BTreeSet<String>,
    /// If there is a list, [`Self::new_problems`] fills it in place of printing.
    pub deferred: Option<Vec<Diagnostic>>,
    /// The files of the answer, and the errors about them that follow it.
    pub files: SavedFiles,
    closed: Closed,
}

/// Whether stdout still accepts the answer.
#[derive(PartialEq, Eq, Debug)]
enum Closed {
    No,
    /// The reader closed the pipe, as `head` does.
    ByReader,
    /// The answer is incomplete, for this reason.
    Failed(String),
}

/// Writes to stderr and ignores errors, because no other stream could report them.
pub fn to_stderr(text: impl Display) {
    let _ = write!(io::stderr().lock(), "{text}");
}

impl Output {
    /// Creates the output in this form.
    pub fn new(format: Format, when: ColorMode, characters: Characters, verbosity: Verbosity) -> Output {
        Output {
            stdout: BufWriter::new(io::stdout()),
            format,
            stdout_color: color(when, &io::stdout()),
            stderr_color: color(when, &io::stderr()),
            characters,
            width: width(&io::stdout()),
            verbosity,
            gaps: BTreeSet::new(),
            is_for_servers: false,
            later_rules: None,
            unclean_recovery: None,
            held: None,
            reported: BTreeSet::new(),
            deferred: None,
            files: SavedFiles::default(),
            closed: Closed::No,
        }
    }

    /// Holds the answer back until [`name_gaps`](Self::name_gaps).
    pub fn hold(&mut self) {
        self.held = Some(String::new());
    }

    /// Writes the lines that name later rules and gaps, if there are any, and then the answer that was held back.
    pub fn name_gaps(&mut self, prefix: &str) {
        let held = self.held.take();
        self.name_proposal(prefix);
        if let Some(rules) = self.later_rules.take() {
            self.line(format_args!("{prefix}{rules}"));
        }
        if let Some(line) = first_line(&std::mem::take(&mut self.gaps)) {
            self.line(format_args!("{prefix}{line}"));
        }
        held.into_iter().for_each(|text| self.verbatim(text));
    }

    /// Writes the line that says that no release has a setting of the input, if there is one.
    pub fn name_proposal(&mut self, prefix: &str) {
        if let Some(line) = self.take_proposal() {
            self.line(format_args!("{prefix}{line}"));
        }
    }

    fn take_proposal(&mut self) -> Option<String> {
        let strategy = self.unclean_recovery.take()?;
        Some(format!(
            "No release of Kafka has unclean.recovery.strategy={strategy}. This is a model of KIP-966."
        ))
    }

    /// Adds the later rules and the gaps to the JSON of an answer, if there are any.
    ///
    /// # JSON: Limits of a result
    ///
    /// Searches, runs and answers about your cluster can have these further keys.
    ///
    /// - `not_modelled`: The input has settings that the model lacks, each with `name` and `reason` (see `docs/not-modelled.md`). With
    ///   `jsonl`, it is the first object of `sim run`.
    /// - `later_rules`: The release that you have `named` gets the `preset` of the last release of the line `rules_of`. Each of the later
    ///   `fixes` of that line has its `ticket` and the release that it was `fixed_in`, and a `bug`, a `switch` and a `note` that can be
    ///   null. It `is_turned_off`, unless you have set its switch. With `jsonl`, it is in the first object of `sim run`.
    /// - `proposal`: The input has this setting, which no release of Kafka has.
    pub fn with_gaps(&self, mut answer: serde_json::Value) -> serde_json::Value {
        if let Some(strategy) = &self.unclean_recovery {
            answer["proposal"] = format!("unclean.recovery.strategy={strategy}").into();
        }
        if let Some(rules) = &self.later_rules {
            answer["later_rules"] = serde_json::json!(rules);
        }
        if !self.gaps.is_empty() {
            answer["not_modelled"] = serde_json::json!(self.gaps);
        }
        answer
    }

    /// Names the gaps on stderr, for a command whose first line is an address or a path that other programs read.
    pub fn warn_of_gaps(&mut self) {
        if let Some(line) = self.take_proposal() {
            self.hint(line);
        }
        if let Some(rules) = self.later_rules.take() {
            self.hint(rules);
        }
        let line = first_line(&std::mem::take(&mut self.gaps));
        self.problems(line.map(|line| Diagnostic::warning(Kind::Scenario, line)).as_slice());
    }

    /// Writes text of the answer. On a terminal, wraps its lines.
    pub fn text(&mut self, text: impl Display) {
        let text = text.to_string();
        let text = as_called(&text);
        match self.width {
            Some(width) if self.format == Format::Human => self.verbatim(wrap(&text, width)),
            Some(_) | None => self.verbatim(text),
        }
    }

    /// Writes text with its own line ends, such as a file or a script.
    pub fn verbatim(&mut self, text: impl Display) {
        if let Some(held) = &mut self.held {
            return held.push_str(&text.to_string());
        }
        let text = without_controls(text.to_string(), self.stdout_color);
        let text = match self.characters {
            Characters::Unicode => text,
            Characters::Ascii => ascii(&text),
        };
        if STDOUT_CLOSED.load(Ordering::Relaxed) && !text.is_empty() {
            self.closed = Closed::Failed("stdout is closed".to_owned());
        }
        if self.closed == Closed::No {
            let written = self.stdout.write_all(text.as_bytes());
            self.check(written);
        }
    }

    /// Stores the first error.
    fn check(&mut self, written: io::Result<()>) {
        match written {
            Err(why) if self.closed == Closed::No => {
                self.closed = match why.kind() {
                    io::ErrorKind::BrokenPipe => Closed::ByReader,
                    _ => Closed::Failed(reason(&why)),
                };
            }
            Ok(()) | Err(_) => {}
        }
    }

    /// Returns why the answer is incomplete, if it is. A reader that closes the pipe is no error.
    pub fn failure(&self) -> Option<String> {
        match &self.closed {
            Closed::No | Closed::ByReader => None,
            Closed::Failed(reason) => Some(reason.clone()),
        }
    }

    /// Writes a line of the answer without spaces at its end.
    pub fn line(&mut self, text: impl Display) {
        let text = text.to_string();
        self.text(text.trim_end());
        self.text("\n");
    }

    /// Lets `write!` stand for [`text`](Self::text), and `writeln!` for [`line`](Self::line).
    pub fn write_fmt(&mut self, text: fmt::Arguments<'_>) {
        let text = text.to_string();
        if text.ends_with('\n') {
            self.line(text)
        } else {
            self.text(text)
        }
    }

    /// Whether the answer leaves out its details, which `-v` and the JSON have.
    pub fn is_short(&self) -> bool {
        self.format == Format::Human && self.verbosity < Verbosity::Verbose
    }

    /// Whether lines are wrapped to the width of a terminal.
    pub fn wraps(&self) -> bool {
        self.width.is_some()
    }

    /// Writes rows with aligned columns, two spaces apart.
    pub fn columns(&mut self, rows: &[Vec<String>]) {
        let count = rows.iter().map(Vec::len).max().unwrap_or(0);
        let width = |at: usize| {
            rows.iter()
                .filter_map(|row| row.get(at))
                .map(|cell| cell.width())
                .max()
                .unwrap_or(0)
        };
        let widths: Vec<usize> = (0..count).map(width).collect();
        for row in rows {
            let mut line = String::new();
            for (cell, width) in row.iter().zip(&widths) {
                line.push_str(cell);
                line.push_str(&" ".repeat(width - cell.width() + 2));
            }
            self.line(line);
        }
    }

    /// Writes aligned columns below a head.
    pub fn table(&mut self, head: &[&str], rows: impl IntoIterator<Item = Vec<String>>) {
        let head = head.iter().map(|word| (*word).to_owned()).collect();
        self.columns(&std::iter::once(head).chain(rows).collect::<Vec<_>>());
    }

    /// Writes a list whose rows end with a sentence. On a terminal that is too narrow, sentences have lines of their own.
    pub fn list(&mut self, rows: &[Vec<String>]) {
        let others = |row: &Vec<String>| row.iter().rev().skip(1).map(|cell| cell.width() + 2).sum();
        let start: usize = rows.iter().map(others).max().unwrap_or(0);
        match self.width {
            Some(width) if start > width / 2 => rows.iter().for_each(|row| self.line(stacked(row, width))),
            Some(_) | None => self.columns(rows),
        }
    }

    /// Like [`list`](Self::list), but it also stays within 100 columns in a pipe. All rows must have the same number of cells.
    pub fn narrow_list(&mut self, rows: &[Vec<String>]) {
        let width = self.width.unwrap_or(LIST_WIDTH);
        let widest = |at: usize| rows.iter().map(|row| row[at].width() + 2).max().unwrap_or(0);
        let last = rows.first().map_or(0, |row| row.len() - 1);
        let start: usize = (0..last).map(widest).sum();
        if start > width / 2 {
            return rows.iter().for_each(|row| self.line(wrap(&stacked(row, width), width)));
        }
        let mut wrapped = Vec::new();
        for row in rows {
            let mut cells = row[..last].to_vec();
            for line in sim_text::input::wrap::lines(&row[last], width - start) {
                wrapped.push(cells.iter_mut().map(std::mem::take).chain([line]).collect());
            }
        }
        self.columns(&wrapped);
    }

    /// Writes the answer as one object on one line.
    pub fn json(&mut self, object: &impl Serialize) {
        let text = serde_json::to_string(object).expect("numbers, texts and lists are always JSON");
        // `--ascii` only replaces drawing characters, and not those in JSON.
        let was = std::mem::replace(&mut self.characters, Characters::Unicode);
        self.verbatim(text + "\n");
        self.characters = was;
    }

    /// Returns the text in the colour of its meaning, if stdout has colours.
    pub fn paint(&self, tone: Tone, text: &str) -> String {
        match self.stdout_color {
            Color::Plain => text.to_owned(),
            Color::Ansi => format!("{}{text}{}", tone.style().render(), tone.style().render_reset()),
        }
    }

    /// Flushes the answer.
    pub fn flush(&mut self) {
        let written = self.stdout.flush();
        self.check(written);
    }

    /// Prints a hint to stderr, unless the call is quiet.
    pub fn hint(&mut self, text: impl Display) {
        self.say(Verbosity::Normal, text);
    }

    /// Prints the current action to stderr, if the call is verbose.
    pub fn note(&mut self, text: impl Display) {
        self.say(Verbosity::Verbose, text);
    }

    fn say(&mut self, from: Verbosity, text: impl Display) {
        if self.verbosity >= from {
            self.flush();
            to_stderr(for_terminal(&as_called(&text.to_string())) + "\n");
        }
    }

    /// Prints warnings and errors, even if the call is quiet.
    pub fn problems(&mut self, problems: &[Diagnostic]) {
        self.flush();
        if problems.is_empty() {
            return;
        }
        match self.format {
            Format::Human | Format::Csv => {
                to_stderr(for_terminal(&as_called(&render_all(problems, self.stderr_color))))
            }
            Format::Json | Format::Jsonl => {
                for problem in problems {
                    let text = serde_json::to_string(&problem.to_json()).expect("texts are always JSON");
                    to_stderr(text + "\n");
                }
            }
        }
    }

    /// Prints those problems that no earlier call has printed, because a command may validate several variants of one scenario.
    pub fn new_problems(&mut self, problems: &[Diagnostic]) {
        let mut new = problems.to_vec();
        let is_of_model = |text: &Text| matches!(text, Text::Keyed { message, .. } if message.id == SETTING_IGNORED.id);
        new.retain(|problem| !(self.is_for_servers && is_of_model(&problem.message)));
        new.retain(|problem| !self.reported.contains(&problem.message.to_string()));
        self.reported
            .extend(new.iter().map(|problem| problem.message.to_string()));
        match &mut self.deferred {
            Some(deferred) => deferred.extend(new),
            None => self.problems(&new),
        }
    }
}

/// Returns the columns of a terminal, or `None` for pipes and files. `COLUMNS` overrides the size of the terminal.
pub fn width(stream: &impl IsTerminal) -> Option<usize> {
    if !stream.is_terminal() {
        return None;
    }
    let set = std::env::var("COLUMNS").ok().and_then(|columns| columns.parse().ok());
    let own = || terminal_size().map(|(Width(columns), _)| usize::from(columns));
    set.or_else(own).filter(|columns| *columns >= WIDTH_MIN)
}

/// Wraps text for stderr, if that is a terminal.
fn for_terminal(text: &str) -> String {
    match width(&io::stderr()) {
        Some(width) => wrap(text, width),
        None => text.to_owned(),
    }
}

/// Returns whether a stream has colours.
fn color(when: ColorMode, stream: &impl IsTerminal) -> Color {
    let refused = std::env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty());
    match when {
        ColorMode::Always => Color::Ansi,
        ColorMode::Never => Color::Plain,
        ColorMode::Auto if stream.is_terminal() && !refused => Color::Ansi,
        ColorMode::Auto => Color::Plain,
    }
}

/// Replaces control characters, which a description in a scenario file may contain. Colour codes stay if colours are on.
fn without_controls(text: String, color: Color) -> String {
    let refused = |letter: char| letter.is_control() && !matches!(letter, '\n' | '\t');
    if !text.contains(refused) {
        return text;
    }
    let mut out = String::with_capacity(text.len());
    let mut rest = text.as_str();
    while let Some(at) = rest.find(refused) {
        out.push_str(&rest[..at]);
        rest = &rest[at..];
        let code = color_code(rest).filter(|_| color == Color::Ansi);
        out.push_str(code.unwrap_or("?"));
        rest = &rest[code.map_or_else(|| rest.chars().next().map_or(0, char::len_utf8), str::len)..];
    }
    out + rest
}

/// Returns the colour code at the start of a text, such as `ESC[1;31m`.
fn color_code(text: &str) -> Option<&str> {
    let parameters = text.strip_prefix("\u{1b}[")?;
    let end = parameters.trim_start_matches(|letter: char| letter.is_ascii_digit() || letter == ';');
    end.starts_with('m').then(|| &text[..=text.len() - end.len()])
}

/// Replaces box drawing, arrows and block elements by ASCII characters.
fn ascii(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '→' | '⇒' => out.push_str("->"),
            '←' => out.push_str("<-"),
            '⇝' => out.push_str("~>"),
            '\u{2500}' | '\u{2501}' | '\u{2504}' | '\u{2505}' => out.push('-'),
            '\u{2502}' | '\u{2503}' => out.push('|'),
            '\u{2506}'..='\u{257f}' => out.push('+'),
            '\u{2580}'..='\u{259f}' => out.push('#'),
            '\u{2190}'..='\u{21ff}' => out.push('>'),
            letter => out.push(letter),
        }
    }
    out
}

/// Returns a row of two columns for each line. Only the first row has the label.
pub fn labelled_rows(mut label: &str, lines: impl IntoIterator<Item = impl Display>) -> Vec<Vec<String>> {
    let lines = lines.into_iter().map(|line| line.to_string());
    Vec::from_iter(lines.map(|line| vec![std::mem::take(&mut label).to_owned(), line]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn drawings_become_plain_letters_and_other_languages_stay() {
        assert_eq!(ascii("a → b │ ─ █ ┼ 리더"), "a -> b | - # + 리더");
    }

    #[test]
    fn a_description_cannot_steer_the_terminal() {
        let text = || "\u{1b}[1;31mred\u{1b}[0m\t\u{1b}]0;title\u{7}\r\n".to_owned();
        assert_eq!(without_controls(text(), Color::Plain), "?[1;31mred?[0m\t?]0;title??\n");
        assert_eq!(
            without_controls(text(), Color::Ansi),
            "\u{1b}[1;31mred\u{1b}[0m\t?]0;title??\n"
        );
    }
}
