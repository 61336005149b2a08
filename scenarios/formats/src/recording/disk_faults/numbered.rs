//! Reads and writes lists of numbered records, such as `20-21 22(damaged) 23:m025`, and of their results, such as `0@0-24`.

use std::ops::RangeInclusive;

use sim_tools::command::ProduceResult;
use sim_tools::ids::Offset;

/// The maximum number of records in one range.
const RECORDS_MAX: u32 = 10_000;

/// A record in a file, or as a consumer gets it. `m007` is the eighth record that was sent to its topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NumberedRecord {
    pub offset: u32,
    /// The number in its value. `None` if the record is damaged.
    pub number: Option<u32>,
}

impl NumberedRecord {
    /// Returns the record at an offset. A damaged one has no number.
    pub fn new(offset: u32, number: Option<u32>) -> Self {
        Self { offset, number }
    }

    fn is_plain(&self) -> bool {
        self.number == Some(self.offset)
    }
}

/// Reads `20-25` or `20`. Each number has this prefix.
pub(super) fn range(text: &str, prefix: &str) -> Option<RangeInclusive<u32>> {
    let number = |text: &str| text.strip_prefix(prefix)?.parse::<u32>().ok();
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    let (first, last) = (number(first)?, number(last)?);
    (last.checked_sub(first)? < RECORDS_MAX).then_some(first..=last)
}

/// Reads `20-21 22(damaged) 23:m025`.
pub(super) fn records(text: &str) -> Option<Vec<NumberedRecord>> {
    let mut records = Vec::new();
    for word in text.split_whitespace() {
        let intact = word.strip_suffix("(damaged)").unwrap_or(word);
        let (offsets, numbers) = match intact.split_once(':') {
            Some((offsets, numbers)) => (range(offsets, "")?, range(numbers, "m")?),
            None => (range(intact, "")?, range(intact, "")?),
        };
        if offsets.size_hint() != numbers.size_hint() {
            return None;
        }
        let record = |(offset, number)| NumberedRecord::new(offset, (intact == word).then_some(number));
        records.extend(offsets.zip(numbers).map(record));
    }
    Some(records)
}

/// Formats records as recordings do. A value is shown if its number differs from the offset.
pub fn records_text(records: &[NumberedRecord]) -> String {
    let continues = |one: &NumberedRecord, next: &NumberedRecord| {
        one.is_plain() && next.is_plain() && one.offset.checked_add(1) == Some(next.offset)
    };
    let word = |run: &[NumberedRecord]| match (run[0].offset, run[0].number) {
        (first, _) if run.len() > 1 => format!("{first}-{}", run[run.len() - 1].offset),
        (offset, None) => format!("{offset}(damaged)"),
        (offset, Some(number)) if number == offset => offset.to_string(),
        (offset, Some(number)) => format!("{offset}:m{number:03}"),
    };
    records.chunk_by(continues).map(word).collect::<Vec<_>>().join(" ")
}

/// Reads `0@0-24` or `0@25 REQUEST_TIMED_OUT`.
pub(super) fn results(text: &str) -> Option<Vec<ProduceResult>> {
    if let Ok(only) = text.parse() {
        return Some(vec![only]);
    }
    let mut results = Vec::new();
    for word in text.split_whitespace().map(|word| word.trim_end_matches(',')) {
        match word.split_once('@') {
            Some((partition, offsets)) => {
                let partition = partition.parse().ok()?;
                results.extend(range(offsets, "")?.map(|offset| ProduceResult::At(partition, Offset(offset.into()))));
            }
            None => results.push(word.parse().ok()?),
        }
    }
    (!results.is_empty()).then_some(results)
}

/// Formats the results of consecutive records as recordings do. An error that repeats is shown once.
pub fn results_text(results: &[ProduceResult]) -> String {
    let continues = |one: &ProduceResult, next: &ProduceResult| match (one, next) {
        (ProduceResult::At(_, one), ProduceResult::At(_, next)) => one.0.checked_add(1) == Some(next.0),
        _ => one == next,
    };
    let word = |run: &[ProduceResult]| match run {
        [first, .., ProduceResult::At(_, last)] => format!("{first}-{last}"),
        _ => run[0].to_string(),
    };
    results.chunk_by(continues).map(word).collect::<Vec<_>>().join(" ")
}
