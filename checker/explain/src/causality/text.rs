//! Formats paragraphs with a label and a step number, 100 characters wide.

use std::fmt;

use models::terms::ids::BrokerId;
use sim_core::words::labelled_list;
use textwrap::{Options, WordSplitter};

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

/// Splits a text at spaces into lines of at most `width` columns.
pub(super) fn wrapped(words: &str, width: usize) -> Vec<String> {
    let options = Options::new(width)
        .break_words(false)
        .word_splitter(WordSplitter::NoHyphenation);
    textwrap::wrap(words, options).into_iter().map(Into::into).collect()
}

/// `broker 1`, `brokers 1 and 2`, `brokers 1, 2 and 3`.
pub(super) fn brokers(ids: &[BrokerId]) -> String {
    match ids {
        [] => "nobody".into(),
        _ => labelled_list("broker", ids),
    }
}
