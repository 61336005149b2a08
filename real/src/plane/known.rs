//! The causes of known differences, from `real/src/plane/known.txt`.

use std::sync::LazyLock;

use regex_lite::Regex;

use super::Difference;

static KNOWN: LazyLock<Vec<(Regex, &str)>> = LazyLock::new(|| {
    let lines = include_str!("known.txt").lines();
    let lines: Vec<&str> = lines
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .collect();
    let entry = |pair: &[&'static str]| (Regex::new(pair[0]).expect("each pattern is valid"), pair[1]);
    lines.chunks(2).map(entry).collect()
});

impl Difference {
    /// Returns the cause of the differences of this kind, if it is known.
    pub fn cause(&self) -> Option<&'static str> {
        let known = KNOWN.iter().find(|(pattern, _)| pattern.is_match(&self.kind));
        known.map(|(_, cause)| *cause)
    }
}
