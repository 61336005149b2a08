//! Values of an imported file with their position, for errors that name the line.

use std::rc::Rc;

use crate::input::diagnostic::{Diagnostic, Kind, MarkStyle, Place};
use crate::input::source::Source;

/// Words in the names of settings and variables whose values are secret.
const SECRETS: [&str; 7] = [
    "password",
    "secret",
    "jaas",
    "token",
    "credential",
    "keystore.key",
    "keystore_key",
];

/// A file that is being read.
#[derive(Debug)]
pub struct Document {
    /// The file name as the user gave it.
    pub name: String,
    pub text: String,
}

impl Document {
    pub fn new(name: &str, text: &str) -> Rc<Document> {
        Rc::new(Document {
            name: name.to_owned(),
            text: text.to_owned(),
        })
    }

    /// Returns an error at a place, with its line unless that may have a secret.
    pub fn refuse(&self, place: Place, len: usize, message: impl Into<String>) -> Box<Diagnostic> {
        let source = Source {
            file: &self.name,
            text: &self.text,
        };
        let at = source.offset(place);
        let problem = Diagnostic::error(Kind::Layout, message.into());
        let shown = source.line(at, at + len, MarkStyle::Caret, None);
        let problem = problem.in_file(&self.name).at(source.place(at));
        let line = self.text.lines().nth(source.place(at).line.saturating_sub(1) as usize);
        let line = line.unwrap_or_default().to_lowercase();
        let has_secret = SECRETS.iter().any(|word| line.contains(word));
        Box::new(if has_secret { problem } else { problem.show(shown) })
    }
}

/// A text of a file, with its position.
#[derive(Clone, Debug)]
pub struct Given {
    pub text: String,
    pub place: Place,
    pub document: Rc<Document>,
}

impl Given {
    /// Returns an error that marks the value, or the rest of its line if the place is that of its name.
    pub fn refuse(&self, message: impl Into<String>) -> Box<Diagnostic> {
        let source = Source {
            file: &self.document.name,
            text: &self.document.text,
        };
        let rest = &self.document.text[source.offset(self.place)..];
        let line = rest.lines().next().unwrap_or_default();
        let len = if line.starts_with(&self.text) {
            self.text.len()
        } else {
            line.len()
        };
        self.document.refuse(self.place, len, message)
    }

    /// Returns another text at the same position.
    pub fn with(&self, text: String) -> Given {
        Given { text, ..self.clone() }
    }
}
