//! A lab as one HTML page, in which the learner predicts each result.

use page::lesson::Lesson;
use page::report::lab_html;
use scenarios::lab::OnShelf;

use super::{said, unplayable};
use crate::args::Lang;
use crate::exit::CallError;

/// Returns the page of a lab, and its number of steps.
pub fn html(shelf: &OnShelf, lang: Lang) -> Result<(String, usize), CallError> {
    let lab = shelf.lab();
    let lesson = Lesson::of(shelf).map_err(unplayable)?;
    let title = format!("{} · {}", lab.number, said(&lab.title, lang));
    let code = match lang {
        Lang::Ko => "ko",
        Lang::En | Lang::Auto => "en",
    };
    Ok((lab_html(&title, code, &lesson), lab.steps.len()))
}
