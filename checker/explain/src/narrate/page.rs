//! Renders a replayed trace as text, 100 characters wide: step numbers, sentences, changes and margin notes in columns.

use std::fmt::Write;

use super::changes::{Line, changes, decisions, messages};
use super::names::Names;
use super::notes::{Note, notes};
use super::replayed::{ReplayedTrace, Step};
use super::sentence::sentence;

/// Column at which the text beside a sentence starts.
const MARGIN: usize = 54;
/// Column at which the consequence of a change starts.
const DETAIL: usize = 40;
/// Maximum line width. Only a single long text exceeds it.
const WIDTH: usize = 100;

/// Whether changed state is shown under each step.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Diff {
    /// Sentences only.
    #[default]
    Hidden,
    /// Each change on its own line.
    Shown,
}

/// Whether sent messages are shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Messages {
    /// No messages.
    #[default]
    Hidden,
    /// Each message on its own line.
    Shown,
}

/// Character set of a page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Glyphs {
    /// ASCII: `->`, `<-`.
    #[default]
    Ascii,
    /// Unicode arrows.
    Unicode,
}

/// Layout of a page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Layout {
    /// Changed state.
    pub diff: Diff,
    /// Sent messages.
    pub messages: Messages,
    /// Characters.
    pub glyphs: Glyphs,
}

/// One step, ready to render.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Entry {
    /// Step number, from 1.
    pub number: usize,
    /// The step in one sentence.
    pub sentence: String,
    /// The controller's decision, if the scenario has a single partition.
    pub decision: Option<String>,
    /// Changed state.
    pub changes: Vec<Line>,
    /// Sent messages.
    pub messages: Vec<String>,
    /// Margin notes.
    pub notes: Vec<Note>,
}

/// Creates the entry of a step.
pub fn entry(replayed: &ReplayedTrace<'_>, step: &Step) -> Entry {
    let mut decided = decisions(replayed, step);
    let single = if Names::new(replayed.config()).several() {
        None
    } else {
        decided.pop().map(|(_, text)| text)
    };
    Entry {
        number: step.number,
        sentence: sentence(replayed, step),
        decision: single,
        changes: changes(replayed, step),
        messages: messages(replayed, step),
        notes: notes(replayed, step),
    }
}

/// Renders the steps `from..=to` as text.
pub fn page(replayed: &ReplayedTrace<'_>, from: usize, to: usize, layout: Layout) -> String {
    let mut text = String::new();
    for step in replayed
        .steps()
        .iter()
        .filter(|step| (from..=to).contains(&step.number))
    {
        text += &entry(replayed, step).render(replayed, layout);
    }
    text
}

impl Entry {
    /// Renders the lines of this step. The number column is as wide as the last step number of the replayed trace.
    pub fn render(&self, replayed: &ReplayedTrace<'_>, layout: Layout) -> String {
        let names = Names::new(replayed.config());
        let width = replayed.last().to_string().len().max(2);
        let mut buffer = TextBuffer {
            text: String::new(),
            glyphs: layout.glyphs,
        };
        let subjects: Vec<_> = match layout.diff {
            Diff::Shown => self.changes.iter().map(|line| line.subject).collect(),
            Diff::Hidden => Vec::new(),
        };
        let beside = |note: &&Note| note.at.is_none_or(|at| !subjects.contains(&at));
        let mut margin: Vec<String> = self.decision.iter().cloned().collect();
        margin.extend(self.notes.iter().filter(beside).map(|note| format!("<- {}", note.text)));
        buffer.line(&format!("{:>width$}  {}", self.number, self.sentence), MARGIN, &margin);
        if layout.diff == Diff::Shown {
            let column = names.subject_width() + 1;
            for (at, line) in self.changes.iter().enumerate() {
                let last = !self.changes[at + 1..].iter().any(|later| later.subject == line.subject);
                self.change(&mut buffer, line, &line.subject.name(names), column, last);
            }
        }
        if layout.messages == Messages::Shown {
            self.messages
                .iter()
                .for_each(|message| buffer.line(&format!("      . {message}"), MARGIN, &[]));
        }
        buffer.text
    }

    fn change(&self, buffer: &mut TextBuffer, line: &Line, subject: &str, column: usize, last_of_subject: bool) {
        let mut start = format!("      {subject:<column$}{}", line.what);
        if !line.detail.is_empty() {
            let gap = DETAIL.saturating_sub(start.chars().count()).max(3);
            let _ = write!(start, "{:gap$}{}", "", line.detail);
        }
        let notes = self
            .notes
            .iter()
            .filter(|note| note.at == Some(line.subject) && last_of_subject);
        let notes: Vec<String> = notes.map(|note| format!("<- {}", note.text)).collect();
        buffer.line(&start, MARGIN, &notes);
    }
}

/// Text buffer for lines with margin notes.
struct TextBuffer {
    text: String,
    glyphs: Glyphs,
}

impl TextBuffer {
    /// Adds a line. Notes that do not fit beside it go to the next line, in the same column.
    fn line(&mut self, start: &str, column: usize, beside: &[String]) {
        let start = self.drawn(start);
        self.text += &start;
        let mut used = start.chars().count();
        for remark in beside {
            let remark = self.drawn(remark);
            let length = remark.chars().count();
            let mut gap = column.saturating_sub(used).max(3);
            if used + gap + length > WIDTH {
                self.text.push('\n');
                gap = column.min(WIDTH.saturating_sub(length));
                used = 0;
            }
            let _ = write!(self.text, "{:gap$}{remark}", "");
            used += gap + length;
        }
        self.text.push('\n');
    }

    fn drawn(&self, text: &str) -> String {
        match self.glyphs {
            Glyphs::Ascii => text.to_string(),
            Glyphs::Unicode => text.replace("->", "→").replace("<-", "←"),
        }
    }
}
