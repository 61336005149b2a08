//! The names that people read and type, beside the released spellings that stored files and the JSON keep.

/// Each released spelling with its current one. Every input accepts both.
const RENAMED: [(&str, &str); 8] = [
    ("kill", "crash"),
    ("expiry", "timeout"),
    ("broker-kill", "broker-crash"),
    ("consumer-kill", "consumer-crash"),
    ("consumer_kill", "consumer_crash"),
    ("preset", "release"),
    ("presets", "releases"),
    ("broker_presets", "broker_releases"),
];

/// Returns the name to print, such as `crash` for `kill`. Most names have only one spelling.
pub fn current_name(name: &str) -> &str {
    let pair = RENAMED.iter().find(|(released, _)| *released == name);
    pair.map_or(name, |(_, current)| current)
}

/// Returns the name that stored files use, such as `kill` for `crash`.
pub fn released_name(name: &str) -> &str {
    let pair = RENAMED.iter().find(|(_, current)| *current == name);
    pair.map_or(name, |(released, _)| released)
}
