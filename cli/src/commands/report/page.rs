//! Puts the page of some traces together.

use page::document::{CARDS, DOM, Document, INERT, THEME};

use super::data::Report;

/// The modules of the program. Each one imports only earlier ones.
const MODULES: [&str; 10] = [
    DOM,
    CARDS[1],
    include_str!("../../../assets/report/words.js"),
    include_str!("../../../assets/report/trace.js"),
    include_str!("../../../assets/report/address.js"),
    include_str!("../../../assets/report/diagram.js"),
    include_str!("../../../assets/report/brokers.js"),
    include_str!("../../../assets/report/panel.js"),
    include_str!("../../../assets/report/tables.js"),
    include_str!("../../../assets/report/main.js"),
];

/// Returns the page of some traces.
pub fn html(report: &Report) -> String {
    let document = Document {
        title: &report.title,
        policy: INERT,
        styles: &[THEME, CARDS[0], include_str!("../../../assets/report/style.css")],
        body: include_str!("../../../assets/report/body.html"),
        modules: &MODULES,
    };
    document.html(report)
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
