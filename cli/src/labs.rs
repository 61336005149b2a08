//! Finds a lab, and chooses its texts in the language of the call.

use std::path::Path;

use page::lesson::{self, Course, Lesson};
use page::report::lab_html;
use scenarios::lab::{ALL, LabError, LabFiles, Language, Level, Words, find};
use sim_core::words::joined;
use sim_text::input::diagnostic::{Diagnostic, Kind};

use crate::args::Lang;
use crate::exit::CallError;

/// Returns the text in the language of the call.
pub fn localized(words: &Words, lang: Lang) -> &str {
    words.in_language(language(lang))
}

/// Returns the language of a lab for `--lang`.
pub fn language(lang: Lang) -> Language {
    match lang {
        Lang::Ko => Language::Korean,
        Lang::En | Lang::Auto => Language::English,
    }
}

/// Returns the name of a level.
pub fn level(level: Level, lang: Lang) -> String {
    localized(&lesson::level(level), lang).to_owned()
}

pub fn lab_error(why: LabError) -> CallError {
    Diagnostic::error(Kind::Lab, why.to_string()).into()
}

/// Returns the lab with this number or in this folder.
pub fn find_lab(given: &str) -> Result<&'static LabFiles, CallError> {
    if let Some(known) = given.parse().ok().and_then(find) {
        return Ok(known);
    }
    if Path::new(given).is_dir() {
        return LabFiles::read(given).map_err(CallError);
    }
    let numbers = joined(ALL.iter().map(|lab| lab.lab().number), ", ");
    let refusal = CallError::usage(format!("there is no lab {given}"));
    Err(refusal.help(format!("there are {numbers}; `sim lab new` begins your own")))
}

/// Returns the lab with this number or in this folder, with the clusters of its plays.
pub fn course(given: &str) -> Result<Course, CallError> {
    Course::of(find_lab(given)?).map_err(lab_error)
}

/// Returns the page of a lab, and its number of steps.
pub fn html(shelf: &LabFiles, lang: Lang) -> Result<(String, usize), CallError> {
    let lab = shelf.lab();
    let lesson = Lesson::of(shelf).map_err(lab_error)?;
    let title = format!("{} · {}", lab.number, localized(&lab.title, lang));
    let code = match lang {
        Lang::Ko => "ko",
        Lang::En | Lang::Auto => "en",
    };
    Ok((lab_html(&title, code, &lesson), lab.steps.len()))
}
