//! The unread part of a standard input.

use std::rc::Rc;

/// A text with a position. Copies share the text.
#[derive(Clone, Debug, Default)]
pub(super) struct Stdin {
    text: Rc<str>,
    at: usize,
}

impl From<String> for Stdin {
    fn from(text: String) -> Self {
        Self {
            text: text.into(),
            at: 0,
        }
    }
}

impl Stdin {
    /// Returns the unread text.
    pub(super) fn rest(&self) -> &str {
        &self.text[self.at..]
    }

    /// Reads the next line, without its end.
    pub(super) fn line(&mut self) -> Option<String> {
        let line = self.rest().split_inclusive('\n').next()?.to_owned();
        self.at += line.len();
        Some(line.trim_end_matches('\n').to_owned())
    }
}
