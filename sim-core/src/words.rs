//! Formats numbers and lists for sentences.
//!
//! ```
//! use sim_core::words::{counted, joined, prose_list};
//!
//! assert_eq!(counted(1_967_560, "state"), "1,967,560 states");
//! assert_eq!(joined([1, 2, 3], ","), "1,2,3");
//! assert_eq!(prose_list([1, 2, 3], "and"), "1, 2 and 3");
//! ```

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Display;

/// Formats a natural number with commas: `1,967,560`.
pub fn grouped(number: impl Display) -> String {
    with_commas(&number.to_string())
}

/// Formats a number and a noun with a regular plural: `1 event`, `2,000 events`.
pub fn counted(number: impl Display, noun: &str) -> String {
    counted_as(number, noun, &format!("{noun}s"))
}

/// Formats a number and the form of a noun that fits it: `1 process`, `2,000 processes`.
pub fn counted_as(number: impl Display, one: &str, several: &str) -> String {
    let number = grouped(number);
    let noun = if number == "1" { one } else { several };
    format!("{number} {noun}")
}

/// Returns the English form for this number of things. Zero takes the plural.
pub fn plural<'w>(count: usize, one: &'w str, several: &'w str) -> &'w str {
    if count == 1 { one } else { several }
}

/// Formats the items with `separator` between them: `1,2,3`.
pub fn joined(items: impl IntoIterator<Item = impl Display>, separator: &str) -> String {
    texts(items).join(separator)
}

/// Formats the items as a sentence lists them: `1`, `1 and 2`, `1, 2 and 3`. `conjunction` stands before the last item.
pub fn prose_list(items: impl IntoIterator<Item = impl Display>, conjunction: &str) -> String {
    with_conjunction(&texts(items), conjunction)
}

/// Formats a noun with a regular plural, and the items that it names: `broker 1`, `brokers 1, 2 and 3`.
pub fn labelled_list(noun: &str, items: impl IntoIterator<Item = impl Display>) -> String {
    let items = texts(items);
    let ending = plural(items.len(), "", "s");
    format!("{noun}{ending} {}", with_conjunction(&items, "and"))
}

/// Formats at most `shown` items with commas, and `...` in place of the others: `a, b, ...`.
pub fn truncated_list<T: Display>(items: impl IntoIterator<Item = T>, shown: usize) -> String {
    let items = texts(items);
    let tail = if items.len() > shown { ", ..." } else { "" };
    format!("{}{tail}", items[..shown.min(items.len())].join(", "))
}

fn texts(items: impl IntoIterator<Item = impl Display>) -> Vec<String> {
    items.into_iter().map(|item| item.to_string()).collect()
}

fn with_commas(digits: &str) -> String {
    let mut text = String::new();
    for (at, digit) in digits.char_indices() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

fn with_conjunction(items: &[String], conjunction: &str) -> String {
    match items {
        [] => String::new(),
        [only] => only.clone(),
        [earlier @ .., last] => format!("{} {conjunction} {last}", earlier.join(", ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn large_numbers_are_grouped_by_thousands() {
        let numbers = [0, 999, 1_000, 100_000, 1_967_560];
        assert_eq!(numbers.map(grouped), ["0", "999", "1,000", "100,000", "1,967,560"]);
    }

    #[test]
    fn only_one_takes_the_singular() {
        let runs = [0, 1, 2_000].map(|runs| counted(runs, "run"));
        assert_eq!(runs, ["0 runs", "1 run", "2,000 runs"]);
        let processes = [1, 11].map(|count| counted_as(count, "process", "processes"));
        assert_eq!(processes, ["1 process", "11 processes"]);
        assert_eq!([0, 1, 2].map(|count| plural(count, "is", "are")), ["are", "is", "are"]);
    }

    #[test]
    fn separators_stand_only_between_items() {
        assert_eq!([0, 1, 3].map(|last| joined(1..=last, ",")), ["", "1", "1,2,3"]);
    }

    #[test]
    fn the_conjunction_stands_before_the_last_item() {
        let lists = [0, 1, 2, 3].map(|last| prose_list(1..=last, "or"));
        assert_eq!(lists, ["", "1", "1 or 2", "1, 2 or 3"]);
        let brokers = [1, 3].map(|last| labelled_list("broker", 1..=last));
        assert_eq!(brokers, ["broker 1", "brokers 1, 2 and 3"]);
    }

    #[test]
    fn a_truncated_list_shows_that_items_are_missing() {
        let lists = [1, 2, 3].map(|last| truncated_list(1..=last, 2));
        assert_eq!(lists, ["1", "1, 2", "1, 2, ..."]);
    }
}
