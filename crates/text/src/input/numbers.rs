//! Formats numbers for sentences.

use std::fmt::Display;

use sim_core::Span;

/// Formats a natural number with commas: `1,967,560`.
pub fn grouped(number: impl Display) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (at, digit) in digits.char_indices() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// Formats `1 event` or `2 events`.
pub fn counted(number: impl Display, one: &str) -> String {
    let number = grouped(number);
    format!("{number} {one}{}", if number == "1" { "" } else { "s" })
}

/// Formats a time as `4.004s`, rounded down.
pub fn seconds(time: Span) -> String {
    let ms = time.as_us() / 1_000;
    format!("{}.{:03}s", ms / 1_000, ms % 1_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn large_numbers_are_grouped_by_thousands() {
        assert_eq!([7, 1_000, 1_967_560].map(grouped), ["7", "1,000", "1,967,560"]);
        assert_eq!([1, 2_000].map(|runs| counted(runs, "run")), ["1 run", "2,000 runs"]);
    }
}
