//! Chooses the texts of a lab in the language of the call.

use ::page::lesson;
use scenarios::lab::{LabError, Language, Level, Words};
use sim_text::input::diagnostic::{Diagnostic, Kind};

use crate::args::Lang;
use crate::exit::CallError;

/// Returns the text in the language of the call.
pub(super) fn localized(words: &Words, lang: Lang) -> &str {
    words.in_language(language(lang))
}

/// Returns the language of a lab for `--lang`.
pub(super) fn language(lang: Lang) -> Language {
    match lang {
        Lang::Ko => Language::Korean,
        Lang::En | Lang::Auto => Language::English,
    }
}

/// Returns the name of a level.
pub(super) fn level(level: Level, lang: Lang) -> String {
    localized(&lesson::level(level), lang).to_owned()
}

pub(super) fn lab_error(why: LabError) -> CallError {
    Diagnostic::error(Kind::Lab, why.to_string()).into()
}
