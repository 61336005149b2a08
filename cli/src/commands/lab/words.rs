//! Chooses the texts of a lab in the language of the call.

use ::page::lesson;
use scenarios::lab::{Level, Unplayable, Words};
use sim_text::input::diagnostic::{Diagnostic, Kind};

use crate::args::Lang;
use crate::exit::CallError;

/// Returns the text in the language of the call.
pub(super) fn said(words: &Words, lang: Lang) -> &str {
    match lang {
        Lang::Ko => &words.ko,
        Lang::En | Lang::Auto => &words.en,
    }
}

/// Returns the name of a level.
pub(super) fn level(level: Level, lang: Lang) -> String {
    said(&lesson::level(level), lang).to_owned()
}

pub(super) fn unplayable(why: Unplayable) -> CallError {
    Diagnostic::error(Kind::Lab, why.to_string()).into()
}
