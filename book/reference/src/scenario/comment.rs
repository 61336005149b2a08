//! Takes the default and the example out of the doc comment of a field or a variant.

use crate::markdown::{blocks, prose};

/// A doc comment such as "Maximum steps. Default: no limit. Example: `steps: 100`.", as Markdown.
pub struct Comment {
    pub paragraphs: Vec<String>,
    pub default: Option<String>,
    pub example: Option<String>,
}

impl Comment {
    pub fn new(doc: &str) -> Self {
        let mut paragraphs: Vec<String> = blocks(doc).iter().map(|block| prose(block)).collect();
        let mut take = |label| paragraphs.iter_mut().find_map(|text| take_sentence(text, label));
        let (default, example) = (take("Default: "), take("Example: "));
        paragraphs.retain(|text| !text.is_empty());
        Self {
            paragraphs,
            default,
            example,
        }
    }

    /// Returns the other sentences on one line, for a cell of a table.
    pub fn line(&self) -> String {
        self.paragraphs.join(" ")
    }
}

/// Removes the sentence that starts with the label, and returns it without the label and the full stop.
fn take_sentence(text: &mut String, label: &str) -> Option<String> {
    let (before, rest) = text.split_once(label)?;
    let mut stops = rest.match_indices(". ").map(|(at, _)| at);
    let end = stops.find(|at| rest[..*at].matches('`').count() % 2 == 0);
    let (sentence, after) = end.map_or((rest, ""), |at| (&rest[..at], &rest[at + 2..]));
    let sentence = sentence.trim_end_matches('.').to_owned();
    *text = format!("{before}{after}").trim().to_owned();
    Some(sentence)
}

#[cfg(test)]
mod tests {
    use super::Comment;

    #[test]
    fn the_default_and_the_example_leave_the_text() {
        let comment = Comment::new("A name. Default: that of 3.9. It is\nshort.\n\nExample: `name: \"a. b\"`.\n");
        assert_eq!(comment.line(), "A name. It is short.");
        assert_eq!(comment.default.as_deref(), Some("that of 3.9"));
        assert_eq!(comment.example.as_deref(), Some("`name: \"a. b\"`"));
    }
}
