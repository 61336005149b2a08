//! Puts the page of some traces together, and the page of a lab.

use serde::Serialize;

use super::data::{Report, Trace};
use crate::document::{DOM, Document, LAB, THEME, VIEWER};
use crate::lesson::Lesson;

/// The policy of a page that only runs its own program.
const INERT: &str = "script-src 'unsafe-inline'; form-action 'none'";

/// The modules of the program. Each one imports only earlier ones.
const MODULES: [&str; 11] = [
    DOM,
    VIEWER[2],
    include_str!("../../assets/report/words.js"),
    include_str!("../../assets/report/trace.js"),
    include_str!("../../assets/report/address.js"),
    include_str!("../../assets/report/steps.js"),
    include_str!("../../assets/report/pictures.js"),
    include_str!("../../assets/report/panel.js"),
    include_str!("../../assets/report/tables.js"),
    include_str!("../../assets/report/timeline.js"),
    include_str!("../../assets/report/main.js"),
];

/// Returns the page of some traces, which opens in this language, or else in that of the browser.
pub fn traces_html(lang: Option<&str>, title: String, traces: Vec<Trace>) -> String {
    #[derive(Serialize)]
    struct Data<'d> {
        #[serde(flatten)]
        report: &'d Report,
        #[serde(skip_serializing_if = "Option::is_none")]
        lang: Option<&'d str>,
    }
    let report = Report {
        schema: "sim.page/1",
        title,
        traces,
    };
    let document = Document {
        title: &report.title,
        policy: INERT,
        styles: &[
            THEME,
            VIEWER[0],
            VIEWER[1],
            include_str!("../../assets/report/style.css"),
        ],
        body: include_str!("../../assets/report/body.html"),
        modules: &MODULES,
    };
    document.html(&Data { report: &report, lang })
}

/// Returns the page of a lab, in which the learner predicts each result. `lang` is `en` or `ko`.
pub fn lab_html(title: &str, lang: &str, lab: &Lesson) -> String {
    #[derive(Serialize)]
    struct Data<'d> {
        lang: &'d str,
        lab: &'d Lesson,
    }
    let document = Document {
        title,
        policy: INERT,
        styles: &[THEME, LAB[0]],
        body: "<main id=\"lab\" class=\"lab\"></main>\n",
        modules: &[DOM, LAB[1], include_str!("../../assets/lab/main.js")],
    };
    document.html(&Data { lang, lab })
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use super::*;

    #[test]
    fn both_languages_have_the_same_texts_with_the_same_places() {
        let texts = |language: &str| {
            let (_, rest) = MODULES[2].split_once(language).expect("the module has this language");
            let (table, _) = rest.split_once("\n};").expect("the table ends");
            let lines = table.lines().filter_map(|line| line.trim().split_once(": "));
            let texts = lines.map(|(key, text)| {
                let places: BTreeSet<&str> = text.split('{').skip(1).map(|rest| &rest[..1]).collect();
                (key, places)
            });
            texts.collect::<BTreeMap<_, _>>()
        };
        assert_eq!(texts("const ENGLISH = {"), texts("const KOREAN = {"));
    }
}
