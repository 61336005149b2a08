//! Prints causes in words, in the columns of an explanation.

use checker::causality::paragraph;

use super::{Cause, Causes};

/// Maximum number of rules to name.
const NAMES_MAX: usize = 6;

impl Causes {
    /// Returns all causes as text, or a statement that no single rule is one.
    pub fn text(&self) -> String {
        if self.found.is_empty() {
            return paragraph("cause", None, &self.none());
        }
        let labels = std::iter::once("cause").chain(std::iter::repeat("also"));
        self.found
            .iter()
            .zip(labels)
            .map(|(cause, label)| cause.text(label))
            .collect()
    }

    fn none(&self) -> String {
        let Self { older, newest, .. } = self;
        let names = older.iter().take(NAMES_MAX).map(|(name, _)| *name);
        let names = names.collect::<Vec<_>>().join(", ");
        let more = if older.len() > NAMES_MAX { ", ..." } else { "" };
        let together = match (older.len(), self.together) {
            (1, _) => "",
            (_, true) => "; all together do",
            (_, false) => ", nor do all together",
        };
        let rules = if older.len() == 1 { "rule is" } else { "rules are" };
        format!(
            "no rule by itself. {} {rules} older than in {newest} ({names}{more}); none removes the violation when it alone is \
             changed{together}.",
            older.len()
        )
    }
}

impl Cause {
    fn text(&self, label: &str) -> String {
        let Self {
            rule, value, instead, ..
        } = self;
        let source = self.source.replace("no release", "no release does so");
        let about = sentence(self.about);
        let words = match *instead {
            "on" => format!("{rule} is {value}. With it on the same steps violate nothing: {about} ({source})."),
            _ => {
                format!("{rule} is {value}. With {instead} the same steps violate nothing. It says {about} ({source}).")
            }
        };
        let mut text = paragraph(label, None, &words);
        if let Some(parts) = &self.parts {
            text += &paragraph("here", Some(parts.step), &parts.here);
            text += &paragraph("otherwise", Some(parts.step), &parts.otherwise);
        }
        text
    }
}

/// Adapts a sentence for use at the end of another one.
fn sentence(text: &str) -> String {
    let text = text.trim_end_matches('.');
    let mut letters = text.chars();
    let first = letters.next().map(|letter| letter.to_ascii_lowercase());
    first.into_iter().chain(letters).collect()
}
