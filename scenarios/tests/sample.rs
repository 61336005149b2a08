//! Shortens the slow walks through a whole catalogue. With `FULL_TESTS=1`, as in `.ci/nightly`, they visit each entry.

/// Returns the first entry and then one in `every`, or all entries with `FULL_TESTS=1`.
pub fn sample<T>(entries: impl IntoIterator<Item = T>, every: usize) -> Vec<T> {
    let is_full = std::env::var_os("FULL_TESTS").is_some_and(|value| value == "1");
    entries.into_iter().step_by(if is_full { 1 } else { every }).collect()
}
