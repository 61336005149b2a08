//! Chooses the texts of a lab in the language of the call.

use scenarios::input::diagnostic::{Diagnostic, Kind};
use scenarios::lab::{Level, Unplayable, Words};

use crate::args::Lang;
use crate::exit::CallError;
use ::page::lesson;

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
