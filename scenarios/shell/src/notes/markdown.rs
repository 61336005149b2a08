//! Finds the code blocks of a Markdown file: fenced ones, indented ones, and commands that stand between paragraphs.

use super::command_lines::{acts_on_cluster, is_only_command, names_command, runs_known_program};
use super::entered::{NoteLine, is_remark};
use super::prompts;
use super::shown_files::writes_file;
use super::text_lines::{is_tool_output, list_item, names_output};
use crate::programs::is_among;

const SHELLS: &str = "sh bash shell zsh fish shell-script shellscript powershell ps1 pwsh";
const BATCH: &str = "bat batch cmd dos";
/// Languages of files that contain commands for other programs to run.
const WITH_COMMANDS: &str = "yaml yml dockerfile docker makefile make hcl";
/// Languages of other files. Authors also use them for commands, because of their colours.
const FILES: &str = "\
    properties ini toml conf xml html java kotlin scala groovy gradle python py go golang rust js javascript ts \
    typescript c cpp csharp cs ruby php sql mermaid plantuml protobuf proto";

/// The content that the label and the place of a block suggest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Content {
    /// A whole file in which each line is a command.
    Script,
    Batch,
    /// Commands of a shell, perhaps with their output.
    Shell,
    /// Commands, output or any other text.
    #[default]
    Unlabelled,
    /// Lines outside of code blocks.
    Paragraph,
}

/// Lines that may be commands or output.
pub(super) struct Block {
    pub(super) content: Content,
    pub(super) lines: Vec<NoteLine>,
    /// Whether a heading stands between the last block and this one.
    pub(super) is_behind_heading: bool,
}

/// The parts of a file.
#[derive(Default)]
pub(super) struct Document {
    pub(super) blocks: Vec<Block>,
    /// The lines outside of these blocks that name a command.
    pub(super) mentions: Vec<NoteLine>,
    is_behind_heading: bool,
    /// The column at which the text of the open item of a list begins.
    list_column: usize,
}

/// The first line of a fenced block.
struct Fence<'l> {
    signs: &'l str,
    label: &'l str,
    /// The number of block quotes around it.
    quotes: usize,
}

/// Returns true if a text has a fenced block, and is no script that writes one.
pub(super) fn is_markdown(text: &str) -> bool {
    let first = text.lines().find(|line| fence(line).is_some() || line.contains("<<"));
    first.is_some_and(|line| fence(line).is_some())
}

impl Document {
    pub(super) fn of(mut lines: &[NoteLine]) -> Self {
        let mut document = Self::default();
        let mut follows_text = false;
        while let Some(line) = lines.first() {
            let is_indented = !follows_text && indent(&line.text) >= document.list_column + 4;
            let count = match fence(&line.text) {
                _ if line.text.trim().is_empty() => 1,
                Some(fence) => document.fenced(&fence, lines),
                None if is_indented && list_item(&line.text).is_none() => document.indented(lines),
                None => document.paragraph(lines),
            };
            let last = lines[count - 1].text.trim();
            follows_text = !last.is_empty() && !last.starts_with('#') && !last.ends_with(':');
            lines = &lines[count..];
        }
        document
    }

    /// Adds the block that begins with a fence. Returns the number of its lines.
    fn fenced(&mut self, open: &Fence<'_>, lines: &[NoteLine]) -> usize {
        let mut inside = Vec::new();
        if acts_on_cluster(open.label) && open.label.contains(' ') {
            inside.push(with_text(&lines[0], open.label));
        }
        let mut count = 1;
        for line in &lines[1..] {
            let text = without_quotes(&line.text, open.quotes);
            // A fence with a label begins the next block: the author has not closed this one.
            if fence(text).is_some_and(|next| next.signs == open.signs && is_among(SHELLS, next.label)) {
                break;
            }
            count += 1;
            if text.trim_start().starts_with(open.signs) {
                break;
            }
            let before_end = text
                .trim_end()
                .strip_suffix(open.signs)
                .filter(|_| open.signs.starts_with('`'));
            inside.push(with_text(line, before_end.unwrap_or(text)));
            if before_end.is_some() {
                break;
            }
        }
        let label = open.label.to_lowercase();
        let label = label
            .trim_start_matches(['{', '.'])
            .split([' ', '{', '}', ',', ':', '='])
            .next();
        self.add_code(label.unwrap_or_default(), inside);
        count
    }

    /// Adds a block that is marked by four spaces. Returns the number of its lines.
    fn indented(&mut self, lines: &[NoteLine]) -> usize {
        let is_inside = |line: &&NoteLine| {
            line.text.trim().is_empty() || (indent(&line.text) >= self.list_column + 4 && fence(&line.text).is_none())
        };
        let inside: Vec<NoteLine> = lines.iter().take_while(is_inside).cloned().collect();
        let count = inside.len();
        self.add_code("", inside);
        count
    }

    /// Reads a line of prose, or the rest of a paragraph that has a command in a line of its own. Returns the number of lines.
    fn paragraph(&mut self, lines: &[NoteLine]) -> usize {
        let line = &lines[0];
        match list_item(&line.text) {
            Some(item) => self.list_column = indent(&line.text) + line.text.trim_start().len() - item.len(),
            None if indent(&line.text) == 0 => self.list_column = 0,
            None => {}
        }
        let (text, quotes) = without_containers(&line.text);
        let code = without_backquotes(text);
        if !is_command_of_paragraph(code) && !is_tool_output(code) {
            self.is_behind_heading |= text.starts_with('#') && !names_output(text);
            self.mentions.extend(names_command(text).then(|| line.clone()));
            return 1;
        }
        let mut inside = vec![with_text(line, code)];
        for line in &lines[1..] {
            let text = without_quotes(&line.text, quotes);
            if is_remark(text) || fence(text).is_some() || list_item(text).is_some() {
                break;
            }
            inside.push(with_text(line, without_backquotes(text)));
        }
        let count = inside.len();
        self.add(Content::Paragraph, inside);
        count
    }

    fn add_code(&mut self, label: &str, lines: Vec<NoteLine>) {
        match content(label, &lines) {
            Some(content) => self.add(content, without_indent(lines)),
            None => self
                .mentions
                .extend(lines.into_iter().filter(|line| names_command(&line.text))),
        }
    }

    fn add(&mut self, content: Content, lines: Vec<NoteLine>) {
        self.blocks.push(Block {
            content,
            lines,
            is_behind_heading: std::mem::take(&mut self.is_behind_heading),
        });
    }
}

/// Returns true if a line outside of code blocks is a command and nothing else.
pub(super) fn is_command_of_paragraph(line: &str) -> bool {
    match prompts::after_prompt(line) {
        Some(command) => runs_known_program(command),
        None => is_only_command(line),
    }
}

/// Returns the content of a code block, or `None` if it shows a file.
fn content(label: &str, lines: &[NoteLine]) -> Option<Content> {
    let mut texts = lines
        .iter()
        .map(|line| line.text.trim())
        .filter(|text| !is_remark(text));
    let is_yaml = |text: &str| text == "services:" || text.starts_with("apiVersion:");
    let has_prompt = |text: &str| prompts::after_prompt(text).is_some_and(runs_known_program);
    if is_among(WITH_COMMANDS, label) || texts.clone().any(is_yaml) {
        let is_command = |text: &str| has_prompt(text) || runs_known_program(text);
        return texts.next().is_some_and(is_command).then_some(Content::Unlabelled);
    }
    match label {
        _ if is_among(FILES, label) => {
            let is_command = |text: &str| has_prompt(text) || acts_on_cluster(text) || writes_file(text);
            texts
                .any(|text| is_command(text) || is_tool_output(text))
                .then_some(Content::Unlabelled)
        }
        _ if is_among(SHELLS, label) => Some(Content::Shell),
        _ if is_among(BATCH, label) => Some(Content::Batch),
        _ => Some(Content::Unlabelled),
    }
}

fn fence(line: &str) -> Option<Fence<'_>> {
    let (text, quotes) = without_containers(line);
    let sign = text.chars().next().filter(|sign| ['`', '~'].contains(sign))?;
    let (signs, label) = text.split_at(text.len() - text.trim_start_matches(sign).len());
    let label = label.trim();
    (signs.len() >= 3 && !label.contains(sign)).then_some(Fence { signs, label, quotes })
}

/// Removes the markers of quotes and lists. Returns the text and the number of quotes.
fn without_containers(line: &str) -> (&str, usize) {
    let (mut text, mut quotes) = (line.trim_start(), 0);
    loop {
        let quoted = text.strip_prefix('>').map(str::trim_start);
        quotes += usize::from(quoted.is_some());
        match quoted.or_else(|| list_item(text)) {
            Some(rest) => text = rest,
            None => return (text, quotes),
        }
    }
}

fn without_quotes(mut line: &str, quotes: usize) -> &str {
    for _ in 0..quotes {
        let Some(rest) = line.trim_start().strip_prefix('>') else {
            break;
        };
        line = rest.strip_prefix(' ').unwrap_or(rest);
    }
    line
}

/// Returns the code of a line that is a single span of code, and any other line as it is.
fn without_backquotes(line: &str) -> &str {
    let line = line.trim().trim_end_matches("<br>").trim_end();
    let code = line.trim_matches('`');
    let is_span = line.starts_with('`') && line.ends_with('`') && !code.contains('`');
    if is_span { code.trim() } else { line }
}

/// Returns the column of the first letter. A tab counts as four spaces.
fn indent(line: &str) -> usize {
    let blanks = line.chars().take_while(|letter| [' ', '\t'].contains(letter));
    blanks.map(|letter| if letter == '\t' { 4 } else { 1 }).sum()
}

/// Removes the white space with which all lines begin.
fn without_indent(mut lines: Vec<NoteLine>) -> Vec<NoteLine> {
    let blanks = |line: &NoteLine| line.text.len() - line.text.trim_start_matches([' ', '\t']).len();
    let filled = lines.iter().filter(|line| !line.text.trim().is_empty());
    let common = filled.map(blanks).min().unwrap_or(0);
    for line in &mut lines {
        let count = blanks(line).min(common);
        line.text.drain(..count);
    }
    lines
}

fn with_text(line: &NoteLine, text: &str) -> NoteLine {
    NoteLine {
        number: line.number,
        text: text.to_owned(),
    }
}
