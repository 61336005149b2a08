//! Formats lists and values for configuration files and transcripts.

use std::fmt::Display;

use sim_core::words::joined;
use sim_formats::recording::shorten;

/// Joins items with commas.
pub(crate) fn list(items: impl IntoIterator<Item = impl Display>) -> String {
    joined(items, ",")
}

/// Returns the value of a record as a recording has it.
pub(super) fn quoted(value: &str) -> String {
    let escaped = shorten(value)
        .replace('\\', "\\\\")
        .replace('\'', "\\'")
        .replace('\n', "\\n");
    format!("'{escaped}'")
}
