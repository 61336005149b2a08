//! Renders a diagnostic for a terminal: message, place, source lines with marks, help and notes, in 80 columns.

use std::fmt;

use annotate_snippets::{Annotation, AnnotationKind, Group, Level, Renderer, Snippet};

use crate::input::diagnostic::{Diagnostic, MarkStyle, Severity, SourceLine};
use crate::input::wrap;
use crate::secrets;

/// Columns of the narrowest supported terminal.
const WIDTH: usize = 80;
/// Maximum number of marked characters. A longer mark would make its line wider than the terminal.
const MARK_MAX: u32 = 56;

/// Whether the output has colours. Colours only repeat information that the words give.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Color {
    /// Plain text.
    Plain,
    /// ANSI escape sequences.
    Ansi,
}

/// The roles of text that have different colours.
#[derive(Clone, Copy)]
enum Paint {
    Error,
    Warning,
    Margin,
    Strong,
}

impl Color {
    fn paint(self, paint: Paint, text: &str) -> String {
        let code = match paint {
            Paint::Error => "1;31",
            Paint::Warning => "1;33",
            Paint::Margin => "1;34",
            Paint::Strong => "1",
        };
        match self {
            Color::Plain => text.to_owned(),
            Color::Ansi if text.is_empty() => String::new(),
            Color::Ansi => format!("\x1b[{code}m{text}\x1b[0m"),
        }
    }
}

impl Diagnostic {
    /// Renders the problem. The last line ends with a line feed.
    pub fn render(&self, color: Color) -> String {
        let mut out = self.head(color);
        if let (Some(file), Some(place)) = (&self.file, self.place) {
            let at = format!("{}:{}:{}", printable(file), place.line, place.column);
            out.push_str(&format!(" {} {at}\n", color.paint(Paint::Margin, "-->")));
        } else if let Some(file) = &self.file {
            out.push_str(&format!(" {} {}\n", color.paint(Paint::Margin, "-->"), printable(file)));
        }
        out.push_str(&excerpt(&self.source, color, self.severity));
        for line in &self.details {
            out.push_str(&format!("  {line}\n"));
        }
        if let Some(help) = &self.help {
            out.push_str(&remark("help", &help.to_string(), color));
        }
        for note in &self.notes {
            out.push_str(&remark("note", &note.to_string(), color));
        }
        out
    }

    fn head(&self, color: Color) -> String {
        let (word, paint) = match self.severity {
            Severity::Error => ("error", Paint::Error),
            Severity::Warning => ("warning", Paint::Warning),
        };
        let word = color.paint(paint, &format!("{word}[{}]", self.kind));
        let message = color.paint(Paint::Strong, &printable(&secrets::masked(&self.message.to_string())));
        format!("{word}: {message}\n")
    }
}

impl fmt::Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.render(Color::Plain))
    }
}

/// Renders all problems, separated by empty lines.
pub fn render_all(diagnostics: &[Diagnostic], color: Color) -> String {
    let rendered: Vec<String> = diagnostics.iter().map(|diagnostic| diagnostic.render(color)).collect();
    rendered.join("\n")
}

/// Renders lines of the input with their marks. Long lines are cut around the mark.
fn excerpt(lines: &[SourceLine], color: Color, severity: Severity) -> String {
    if lines.is_empty() {
        return String::new();
    }
    let level = match severity {
        Severity::Error => Level::ERROR,
        Severity::Warning => Level::WARNING,
    };
    let renderer = match color {
        Color::Plain => Renderer::plain(),
        Color::Ansi => Renderer::styled(),
    };
    let group = Group::with_level(level).element(snippet(lines));
    renderer.term_width(WIDTH).render(&[group]) + "\n"
}

/// Joins the lines to one text. The lines between them are empty, and the renderer leaves them out.
fn snippet(lines: &[SourceLine]) -> Snippet<'static, Annotation<'static>> {
    let first = lines[0].number.unwrap_or(1);
    let (mut source, mut next, mut annotations) = (String::new(), first, Vec::new());
    for line in lines {
        let number = line.number.unwrap_or(next).max(next);
        source += &"\n".repeat((number - next) as usize);
        let (start, text) = (source.len(), printable(&line.text).trim_end().to_owned());
        let byte = |column: u32| {
            start
                + text
                    .char_indices()
                    .nth(column as usize)
                    .map_or(text.len(), |(at, _)| at)
        };
        annotations.push(match &line.mark {
            None => AnnotationKind::Visible.span(start..start),
            Some(mark) => {
                let kind = match mark.style {
                    MarkStyle::Caret => AnnotationKind::Primary,
                    MarkStyle::Dash => AnnotationKind::Context,
                };
                let from = mark.column.saturating_sub(1);
                let span = byte(from)..byte(from.saturating_add(mark.len.min(MARK_MAX)));
                kind.span(span)
                    .label(mark.label.as_ref().map(|label| printable(&label.to_string())))
            }
        });
        source.extend([&text, "\n"]);
        next = number.saturating_add(1);
    }
    let snippet = Snippet::source(source).line_start(first as usize);
    snippet
        .line_numbering(lines[0].number.is_some())
        .annotations(annotations)
}

/// Replaces each control character by a visible one. Columns stay aligned, and no input can send escape codes to the
/// terminal.
fn printable(text: &str) -> String {
    text.chars()
        .map(|c| match c {
            '\t' => ' ',
            c if c.is_control() => '?',
            // Direction marks could make a line look different from its content.
            '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{200e}' | '\u{200f}' => '?',
            c => c,
        })
        .collect()
}

/// Renders a `help:` or `note:` line. Wraps it at 80 columns, and indents the following lines to the first word.
fn remark(word: &str, text: &str, color: Color) -> String {
    let indent = "  = : ".len() + word.len();
    let lines = wrap::lines(&printable(text), WIDTH - indent);
    let head = format!(
        "  {} {}",
        color.paint(Paint::Margin, "="),
        color.paint(Paint::Strong, &format!("{word}:"))
    );
    let continuation = format!("\n{:indent$}", "");
    format!("{head} {}\n", lines.join(&continuation))
}
