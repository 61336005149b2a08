//! Formats lists and values for configuration files and transcripts.

use sim_formats::recording::shorten;

/// Joins items with commas.
pub(crate) fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    let texts: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    texts.join(",")
}

/// Returns the value of a record as a recording has it.
pub(super) fn quoted(value: &str) -> String {
    let escaped = shorten(value)
        .replace('\\', "\\\\")
        .replace('\'', "\\'")
        .replace('\n', "\\n");
    format!("'{escaped}'")
}
