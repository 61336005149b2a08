//! Errors about a paste that cannot be parsed.

use super::{PastedTopics, UnreadLine};

const HELP: &str = "  = help: kafka-topics.sh --bootstrap-server HOST:PORT --describe | sim validate -\n";

impl PastedTopics {
    /// Returns the errors of this paste, one for each line that cannot be parsed. Returns `None` without errors. `source` is
    /// the origin of the paste: `standard input`, or a file.
    pub fn errors(&self, source: &str) -> Option<String> {
        let lines = self.understood + self.unread.len();
        if self.lines == 0 {
            return Some(format!("error[layout]: {source} is empty\n{HELP}"));
        }
        if lines == 0 {
            return Some(format!(
                "error[layout]: {source} has no line of describe output\n{HELP}"
            ));
        }
        if self.unread.is_empty() {
            return None;
        }
        let blocks: String = self.unread.iter().map(|line| block(line, source)).collect();
        let understood = self.understood;
        Some(format!(
            "{blocks}  = note: {understood} of {lines} lines were understood; nothing was used\n"
        ))
    }
}

/// Formats a wrong line without its indentation, with two spaces for each tab. Marks the error with carets.
fn block(unread: &UnreadLine, source: &str) -> String {
    let before: String = unread.text.chars().take(unread.column - 1).collect();
    let indent = unread.text.chars().take_while(|c| c.is_whitespace()).count();
    let shown = |text: &str| text.chars().skip(indent).collect::<String>().replace('\t', "  ");
    let UnreadLine {
        line, width, message, ..
    } = unread;
    format!(
        "error[layout]: line {line} of {source} does not look like describe output\n  | {}\n  | {}{} {message}\n",
        shown(&unread.text).trim_end(),
        " ".repeat(shown(&before).chars().count()),
        "^".repeat(*width),
    )
}
