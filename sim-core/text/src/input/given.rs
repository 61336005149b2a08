//! Values of an imported file with their position, for errors that name the line.

use std::rc::Rc;

use crate::input::diagnostic::{Diagnostic, Kind, MarkStyle, Place};
use crate::input::source::Source;
use crate::secrets;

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

    /// Returns an error at a place. In a file with secrets it quotes nothing, because any line can continue a secret value.
    pub fn refuse(&self, place: Place, len: usize, message: impl Into<String>) -> Box<Diagnostic> {
        let mut problem = self.quote(place, len, message.into());
        if secrets::is_mentioned(&self.text) {
            problem.source.clear();
        }
        problem
    }

    /// Returns an error at a place, with its line.
    fn quote(&self, place: Place, len: usize, message: String) -> Box<Diagnostic> {
        let source = Source {
            file: &self.name,
            text: &self.text,
        };
        let at = source.offset(place);
        let problem = Diagnostic::error(Kind::Layout, message).in_file(&self.name);
        let line = source.line(at, at + len, MarkStyle::Caret, None);
        Box::new(problem.at(source.place(at)).show(line))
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
        self.document.quote(self.place, len, message.into())
    }

    /// Returns another text at the same position.
    pub fn with(&self, text: String) -> Given {
        Given { text, ..self.clone() }
    }
}
