//! A line of a table, which may be made of several physical lines.

use std::borrow::Cow;

use super::around::{is_around, is_blank, is_command};
use super::line::find_topic;
use super::line::{cells, is_consistent, read_line};
use super::unread::Problem;
use super::{Fault, UnreadLine};

/// Distance of the tab stops of a terminal.
pub(super) const TAB: usize = 8;

/// Marks that editors and pagers put where they break a line.
pub(super) const BREAKS: [char; 8] = ['\\', '↩', '⏎', '¬', '↪', '↳', '»', '>'];

/// A row of a table, or another line.
pub(super) enum Piece<'t> {
    Row(Row<'t>),
    /// A line without `Topic:`.
    Other(Row<'t>),
    /// A line of a table with a head that has not the columns of the head.
    Unreadable(Row<'t>, Problem),
}

/// A row, joined from one or several lines.
pub(super) struct Row<'t> {
    pub(super) text: Cow<'t, str>,
    pub(super) parts: Vec<Part<'t>>,
}

/// The text of a row that comes from one line.
#[derive(Clone, Copy)]
pub(super) struct Part<'t> {
    /// First byte in the row.
    pub(super) start: usize,
    /// Line number, from 1.
    pub(super) number: usize,
    /// The whole line.
    pub(super) source: &'t str,
    /// First byte in the line.
    pub(super) offset: usize,
}

impl<'t> Row<'t> {
    pub(super) fn new(text: String, parts: Vec<Part<'t>>) -> Row<'t> {
        Row {
            text: Cow::Owned(text),
            parts,
        }
    }

    /// Returns a row that is one whole line.
    pub(super) fn of_line(number: usize, source: &'t str) -> Row<'t> {
        Row::without_quote(number, source, 0)
    }

    pub(super) fn without_quote(number: usize, source: &'t str, offset: usize) -> Row<'t> {
        let part = Part {
            start: 0,
            number,
            source,
            offset,
        };
        Row {
            text: Cow::Borrowed(&source[offset..]),
            parts: vec![part],
        }
    }

    pub(super) fn of(line: &PhysicalLine<'t>) -> Row<'t> {
        Row::without_quote(line.number, line.source, line.offset)
    }

    /// Joins lines. Spaces at a break carry no information: a new column begins with its name, and anything else continues
    /// the last word.
    pub(super) fn joined(lines: &[&PhysicalLine<'t>]) -> Row<'t> {
        let is_mark = |letter: char| letter.is_whitespace() || BREAKS.contains(&letter);
        let mut row = Row::of(lines[0]);
        let mut text = row.text.into_owned();
        for line in &lines[1..] {
            text.truncate(text.trim_end_matches(is_mark).len());
            let rest = line.text().trim_start_matches(is_mark);
            if begins_with_column(rest) || ends_with_number(&text) && rest.starts_with(is_capital) {
                text.push(' ');
            }
            row.parts.push(Part {
                start: text.len(),
                number: line.number,
                source: line.source,
                offset: line.source.len() - rest.len(),
            });
            text.push_str(rest);
        }
        row.text = Cow::Owned(text);
        row
    }

    /// Returns true if the text is a row that can be parsed.
    pub(super) fn is_valid(&self) -> bool {
        read_line(&self.text).is_ok_and(|line| self.parts.len() == 1 || is_consistent(&line))
    }

    /// Returns the place of the first problem. A text with a second column of the same name is no single row.
    pub(super) fn problem_start(&self) -> usize {
        if cells(&self.text).is_empty() {
            0
        } else {
            read_line(&self.text).map_or_else(|problem| problem.start, |_| self.text.len())
        }
    }

    /// Number of the first line.
    pub(super) fn number(&self) -> usize {
        self.parts[0].number
    }

    /// Number of the last line.
    pub(super) fn last_number(&self) -> usize {
        self.parts.last().map_or(0, |part| part.number)
    }

    /// Returns the line of a problem, with the problem's place in it.
    pub(super) fn unread(&self, problem: Problem) -> UnreadLine {
        let at = self.parts.iter().rposition(|part| part.start <= problem.start);
        let at = at.unwrap_or(0);
        let part = self.parts[at];
        let end = self.parts.get(at + 1).map_or(self.text.len(), |next| next.start);
        let start = (part.offset + problem.start - part.start).min(part.source.len());
        let width = self.text[problem.start..problem.end.min(end).max(problem.start)]
            .chars()
            .count();
        UnreadLine {
            fault: Fault::Unreadable,
            line: part.number,
            column: part.source[..start].chars().count() + 1,
            width: width.max(1),
            text: part.source.to_owned(),
            message: problem.message,
        }
    }
}

/// Maximum number of lines after a row that may belong to it, if the whole text up to the next row does not.
pub(super) const PARTS_MAX: usize = 64;

/// A line of the text.
pub(super) struct PhysicalLine<'t> {
    pub(super) number: usize,
    pub(super) source: &'t str,
    /// Number of bytes that quote the line in a mail.
    pub(super) offset: usize,
    pub(super) kind: Kind,
    /// Number of columns in a terminal.
    pub(super) width: usize,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// Contains `Topic:`.
    Start,
    /// May continue a row.
    Rest,
    /// Blank, or the mark of a pager.
    Blank,
    /// No part of a row.
    Around,
}

impl<'t> PhysicalLine<'t> {
    pub(super) fn new(number: usize, source: &'t str) -> PhysicalLine<'t> {
        let mut offset = 0;
        while let Some(rest) = source[offset..].trim_start().strip_prefix('>') {
            offset = source.len() - rest.len();
        }
        let text = &source[offset..];
        let kind = match find_topic(text) {
            Some(start) if is_command(&text[..start]) && read_line(text).is_err() => Kind::Around,
            Some(_) => Kind::Start,
            None if is_blank(text) => Kind::Blank,
            None if is_around(text) => Kind::Around,
            None => Kind::Rest,
        };
        let add = |width: usize, letter: char| match letter {
            '\t' => (width / TAB + 1) * TAB,
            _ => width + 1,
        };
        PhysicalLine {
            number,
            source,
            offset,
            kind,
            width: source.chars().fold(0, add),
        }
    }

    pub(super) fn text(&self) -> &'t str {
        &self.source[self.offset..]
    }

    /// Returns true if a terminal of this width has no space for the next column or the next word in this line.
    pub(super) fn is_full(&self, width: usize, next: &PhysicalLine<'_>) -> bool {
        let word = next.text().split_whitespace().next();
        let missing = word.map_or(0, |word| word.chars().count()).max(TAB);
        next.number == self.number + 1 && self.width + missing >= width
    }
}

/// Returns true if a text begins with the name of a column, such as `Isr:`.
pub(super) fn begins_with_column(text: &str) -> bool {
    let name = text.trim_start_matches(|letter: char| letter.is_ascii_alphabetic());
    name.starts_with(':') && text.starts_with(is_capital)
}

/// Returns true if a text ends with a column of numbers, such as `Isr: 1,2`. Names and ids of topics may begin with a number.
pub(super) fn ends_with_number(text: &str) -> bool {
    let Some((names, value)) = text.rsplit_once(':') else {
        return false;
    };
    let is_number = |letter: char| letter.is_ascii_digit() || ", ".contains(letter);
    !value.trim().is_empty() && value.chars().all(is_number) && !names.ends_with("Topic") && !names.ends_with("TopicId")
}

pub(super) fn is_capital(letter: char) -> bool {
    letter.is_ascii_uppercase()
}
