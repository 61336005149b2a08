//! A lab as one HTML page, in which the learner predicts each result.

use page::lesson::Lesson;
use page::report::lab_html;
use scenarios::lab::LabFiles;

use super::{lab_error, localized};
use crate::args::Lang;
use crate::exit::CallError;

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
