//! One item of a list, with its row and its details.

use serde::Serialize;
use serde_json::Value;
use sim_text::renamed::current_name;

use crate::process::output::{Verbosity, labelled_rows};

const WORD_LEN_MAX: usize = 80;
/// The released JSON key for the result of a finding on real Kafka servers.
pub(super) const SERVERS_KEY: &str = "whole_servers";

/// One item of a list.
#[derive(Serialize)]
pub(super) struct Item {
    pub name: String,
    /// Further columns, between the name and the description.
    #[serde(flatten)]
    pub columns: serde_json::Map<String, Value>,
    pub about: String,
    /// The columns that its details show only with `-v`.
    #[serde(skip)]
    pub minor: &'static [&'static str],
}

/// The form of a list as text.
pub(super) enum Form {
    /// A row for each item.
    Rows,
    /// A row for each column of the only item.
    Details,
    /// A paragraph for each item, which begins with its name and its description.
    Paragraphs,
    /// A table for each group of bugs.
    Bugs,
    /// The column `text` of the only item, unchanged.
    File,
}

impl Item {
    pub(crate) fn new(name: impl Into<String>, about: impl Into<String>) -> Item {
        Item {
            name: name.into(),
            columns: serde_json::Map::new(),
            about: about.into(),
            minor: &[],
        }
    }

    pub(crate) fn with(mut self, column: &str, value: impl Into<String>) -> Item {
        self.columns.insert(column.to_owned(), Value::String(value.into()));
        self
    }

    pub(crate) fn row(&self, columns: &[&str]) -> Vec<String> {
        let cells = columns
            .iter()
            .map(|column| self.columns[*column].as_str().unwrap_or_default());
        let row = [current_name(&self.name)]
            .into_iter()
            .chain(cells)
            .chain([self.about.as_str()]);
        // A long choice such as `(a|b|c)` needs spaces at which it can wrap.
        let is_unbreakable = |cell: &str| cell.split(' ').any(|word| word.len() > WORD_LEN_MAX);
        row.map(|cell| {
            if is_unbreakable(cell) {
                cell.replace('|', " | ")
            } else {
                cell.to_owned()
            }
        })
        .collect()
    }

    pub(crate) fn details(&self, verbosity: Verbosity) -> Vec<Vec<String>> {
        let mut rows = vec![vec!["name".to_owned(), current_name(&self.name).to_owned()]];
        rows.push(vec!["meaning".to_owned(), self.about.clone()]);
        self.with_columns(rows, verbosity)
    }

    pub(crate) fn paragraph(&self, verbosity: Verbosity) -> Vec<Vec<String>> {
        self.with_columns(vec![vec![self.name.clone(), self.about.clone()]], verbosity)
    }

    fn with_columns(&self, mut rows: Vec<Vec<String>>, verbosity: Verbosity) -> Vec<Vec<String>> {
        let is_shown = |key: &str| verbosity == Verbosity::Verbose || !self.minor.contains(&key);
        for (key, value) in self.columns.iter().filter(|(key, _)| is_shown(key)) {
            let lines = value.as_str().unwrap_or_default().lines();
            rows.extend(labelled_rows(
                &key.replace(SERVERS_KEY, "real_servers").replace('_', " "),
                lines,
            ));
        }
        rows
    }
}
