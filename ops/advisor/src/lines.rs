//! Positions for the readers that know only the line of a value.

use std::rc::Rc;

use sim_text::input::diagnostic::Place;
use sim_text::input::given::{Document, Given};

pub(crate) fn line_start(line: u32) -> Place {
    Place { line, column: 1 }
}

/// Returns a value whose errors point to the start of its line.
pub(crate) fn given_in_line(document: &Rc<Document>, line: u32, text: &str) -> Given {
    Given {
        text: text.to_owned(),
        place: line_start(line),
        document: Rc::clone(document),
    }
}
