//! Formats paragraphs with a label and a step number, 100 characters wide.

use std::fmt::{self, Write};

use models::terms::ids::BrokerId;

use crate::narrate::joined;

const WIDTH: usize = 100;
/// Column at which the text of a paragraph starts.
const INDENT: usize = 21;

/// A paragraph of an explanation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Paragraph {
    /// Its label: `promised`, `cut`, `because`. Empty if it belongs to the label above.
    pub label: &'static str,
    /// The step that it describes, if it is about one. Step 0 is the initial state.
    pub step: Option<usize>,
    /// Its text on one line.
    pub words: String,
}

impl fmt::Display for Paragraph {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&paragraph(self.label, self.step, &self.words))
    }
}

/// Formats ` promised   step 4   broker 1 had seen ...` and indents wrapped lines. Step 0 is printed as `start`.
pub fn paragraph(label: &str, step: Option<usize>, words: &str) -> String {
    let step = step.map_or_else(String::new, |step| {
        if step == 0 {
            "start".into()
        } else {
            format!("step {step}")
        }
    });
    let indent = format!("\n{:INDENT$}", "");
    let text = wrapped(words, WIDTH - INDENT).join(&indent);
    format!(" {label:<10} {step:<8} {text}").trim_end().to_string() + "\n"
}

/// Splits a text into lines of at most `width` characters.
pub(super) fn wrapped(words: &str, width: usize) -> Vec<String> {
    let mut lines = vec![String::new()];
    for (at, word) in words.split(' ').enumerate() {
        let line = lines.last_mut().expect("it starts with one line");
        if at > 0 && line.chars().count() + 1 + word.chars().count() > width {
            lines.push(word.to_owned());
        } else {
            let space = if at > 0 { " " } else { "" };
            let _ = write!(line, "{space}{word}");
        }
    }
    lines
}

/// `broker 1`, `brokers 1 and 2`, `brokers 1, 2 and 3`.
pub(super) fn brokers(ids: &[BrokerId]) -> String {
    match ids {
        [] => "nobody".into(),
        [one] => format!("broker {one}"),
        [first @ .., last] => format!("brokers {} and {last}", joined(first, ", ")),
    }
}
