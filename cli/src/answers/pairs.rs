//! Writes fault budgets and switches as the flags take them, and as JSON.

use std::fmt::Display;

use models::terms::faults::Fault;
use serde_json::Value;
use sim_core::words::joined;
use sim_text::renamed::current_name;

/// Returns `crash=1,power=2`, with this separator. `none` stands for an empty list.
pub fn text(pairs: impl IntoIterator<Item = (impl Display, impl Display)>, separator: &str, none: &str) -> String {
    let words = pairs
        .into_iter()
        .map(|(key, value)| format!("{}={value}", current_name(&key.to_string())));
    joined_or(words, separator, none)
}

/// Joins the items, or returns `none` if that gives no text.
pub fn joined_or(items: impl IntoIterator<Item = impl Display>, separator: &str, none: &str) -> String {
    let text = joined(items, separator);
    if text.is_empty() { none.to_owned() } else { text }
}

/// Returns ` --set KEY=VALUE` for each pair.
pub fn set_flags(pairs: impl IntoIterator<Item = (impl Display, impl Display)>) -> String {
    let flags = pairs.into_iter().map(|(key, value)| format!(" --set {key}={value}"));
    flags.collect()
}

pub fn faults_json(faults: &[(Fault, u8)]) -> Value {
    faults.iter().map(|(fault, number)| (fault.name(), *number)).collect()
}
