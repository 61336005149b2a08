//! A lab as one HTML page, in which the learner predicts each result.

use page::document::{DOM, Document, INERT, LAB, THEME};
use page::lesson::Lesson;
use scenarios::lab::OnShelf;
use serde::Serialize;

use super::{said, unplayable};
use crate::args::Lang;
use crate::exit::CallError;

#[derive(Serialize)]
struct Data {
    lang: &'static str,
    lab: Lesson,
}

/// Returns the page of a lab, and its number of steps.
pub fn html(shelf: &OnShelf, lang: Lang) -> Result<(String, usize), CallError> {
    let lab = shelf.lab();
    let data = Data {
        lang: match lang {
            Lang::Ko => "ko",
            Lang::En | Lang::Auto => "en",
        },
        lab: Lesson::of(shelf).map_err(unplayable)?,
    };
    let document = Document {
        title: &format!("{} · {}", lab.number, said(&lab.title, lang)),
        policy: INERT,
        styles: &[THEME, LAB[0]],
        body: "<main id=\"lab\" class=\"lab\"></main>\n",
        modules: &[DOM, LAB[1], include_str!("../../../assets/lab/main.js")],
    };
    Ok((document.html(&data), lab.steps.len()))
}
