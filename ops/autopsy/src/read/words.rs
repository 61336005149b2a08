//! Finds numbers, names and lists in the lines that Kafka prints.

use std::str::FromStr;

use models::terms::ids::{BrokerId, Brokers};

/// Returns the text after the first `key`.
pub(super) fn after<'t>(text: &'t str, key: &str) -> Option<&'t str> {
    Some(text.split_once(key)?.1)
}

/// Returns the name or number at the start of a text. A full stop at its end belongs to the sentence.
pub(super) fn first_word(text: &str) -> &str {
    let is_end = |letter: char| !letter.is_ascii_alphanumeric() && !"._-".contains(letter);
    let word = text.trim_start().split(is_end).next();
    word.unwrap_or_default().trim_end_matches('.')
}

/// Returns the name after the first `key`.
pub(super) fn word<'t>(text: &'t str, key: &str) -> Option<&'t str> {
    Some(first_word(after(text, key)?))
}

/// Parses the word after the first `key`.
pub(super) fn value<T: FromStr>(text: &str, key: &str) -> Option<T> {
    word(text, key)?.parse().ok()
}

/// Returns the broker after the first `key`. Returns `None` for -1, too.
pub(super) fn broker(text: &str, key: &str) -> Option<BrokerId> {
    value(text, key).map(BrokerId)
}

/// Parses a list such as `[1, 2]` that follows the first `key` at once.
pub(super) fn list(text: &str, key: &str) -> Option<Brokers> {
    let (inside, _) = after(text, key)?.strip_prefix('[')?.split_once(']')?;
    let ids = inside.split(',').map(str::trim).filter(|id| !id.is_empty());
    ids.map(|id| id.parse().ok().map(BrokerId)).collect()
}
