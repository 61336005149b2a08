//! Formats numbers for sentences.

use sim_core::Span;

/// Formats a time as `4.004s`, rounded down.
pub fn seconds(time: Span) -> String {
    let ms = time.as_us() / 1_000;
    format!("{}.{:03}s", ms / 1_000, ms % 1_000)
}
