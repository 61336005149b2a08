//! Parses values of the command line. An error is the end of the sentence "--flag expects ...".

use std::time::Duration;

use clap::ValueEnum;
use sim_text::input::time_span::TimeSpan;

/// A table to print at the end of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub enum Table {
    /// As `kafka-topics --describe`.
    Describe,
    /// The logs of all replicas, side by side.
    Logs,
    /// As `kafka-metadata-quorum describe`, where there is a quorum.
    Quorum,
    /// As `kafka-consumer-groups --describe`, for each group.
    Groups,
}

/// Parses a decimal number, or a hexadecimal number after `0x`.
pub fn number(text: &str) -> Option<u64> {
    match text.strip_prefix("0x") {
        Some(digits) => u64::from_str_radix(digits, 16).ok(),
        None => text.parse().ok(),
    }
}

/// Parses a seed, which is any number of 64 bits.
pub fn seed(text: &str) -> Result<u64, String> {
    number(text).ok_or_else(|| format!("a number from 0 to {} (or 0x...)", u64::MAX))
}

/// Parses the number of a port.
pub fn port(text: &str) -> Result<u16, String> {
    text.parse()
        .map_err(|_| format!("a number from 0 to {}, where 0 is any free port", u16::MAX))
}

/// Ids of the brokers of a cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Brokers(pub Vec<u32>);

/// Parses a number of brokers, or their ids.
pub fn brokers(text: &str) -> Result<Brokers, String> {
    let refusal = || format!("a number from 1 to {BROKERS_MAX}, or ids such as 0,1,2");
    let mut ids: Vec<u32> = match text.split_once(',') {
        None => (1..=text.parse::<u8>().map_err(|_| refusal())?.into()).collect(),
        Some(_) => text
            .split(',')
            .map(|id| id.trim().parse())
            .collect::<Result<_, _>>()
            .map_err(|_| refusal())?,
    };
    ids.sort_unstable();
    ids.dedup();
    let is_possible = (1..=BROKERS_MAX).contains(&ids.len());
    is_possible.then_some(Brokers(ids)).ok_or_else(refusal)
}

/// Maximum number of brokers of a cluster.
const BROKERS_MAX: usize = 100;

/// Parses a number from 1.
pub fn count(text: &str) -> Result<u64, String> {
    let count = number(text).filter(|count| *count > 0);
    count.ok_or_else(|| "a number from 1".to_owned())
}

/// Parses a number from 0.
pub fn size(text: &str) -> Result<usize, String> {
    let size = number(text).and_then(|size| usize::try_from(size).ok());
    size.ok_or_else(|| "a number from 0".to_owned())
}

/// Parses an amount of memory in bytes.
pub fn memory(text: &str) -> Result<u64, String> {
    let units = [("KiB", 10), ("MiB", 20), ("GiB", 30), ("TiB", 40)];
    let bytes = units.iter().find_map(|(unit, shift)| {
        let number = number(text.strip_suffix(unit)?)?;
        number.checked_mul(1 << shift)
    });
    bytes
        .filter(|bytes| *bytes > 0)
        .ok_or_else(|| "an amount with its unit, such as 512MiB or 8GiB".to_owned())
}

/// Parses a number of threads.
pub fn jobs(text: &str) -> Result<usize, String> {
    let jobs = number(text).filter(|jobs| (1..=JOBS_MAX).contains(jobs));
    jobs.map(|jobs| jobs as usize)
        .ok_or_else(|| format!("a number from 1 to {JOBS_MAX}"))
}

/// Maximum number of threads. Larger numbers are probably typing errors.
const JOBS_MAX: u64 = 1024;

/// Parses a length of real time.
pub fn time(text: &str) -> Result<Duration, String> {
    let span: Result<TimeSpan, _> = text.parse();
    let span = span.map_err(|_| "a time with its unit, such as 30s or 5min".to_owned())?;
    Ok(Duration::from_micros(span.micros()))
}

/// Parses one of several parts, from 0.
pub fn shard(text: &str) -> Result<(u64, u64), String> {
    let parts = text
        .split_once('/')
        .and_then(|(part, of)| Some((number(part)?, number(of)?)));
    parts
        .filter(|(part, of)| part < of)
        .ok_or_else(|| "I/N with I from 0 to N - 1, such as 0/4".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_may_be_hexadecimal() {
        assert_eq!(seed("0x10"), Ok(16));
        assert_eq!(seed("18446744073709551615"), Ok(u64::MAX));
        assert!(seed("abc").is_err() && seed("-1").is_err() && seed("").is_err());
        assert!(count("0").is_err() && jobs("0").is_err());
        assert_eq!(port("8080"), Ok(8080));
        assert!(port("80x").is_err() && port("65536").is_err() && port("-1").is_err());
    }

    #[test]
    fn memory_has_a_unit() {
        assert_eq!(memory("2GiB"), Ok(2 << 30));
        for wrong in ["2", "GiB", "2GB", "0MiB", "99999999999TiB"] {
            assert!(memory(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn a_shard_is_one_of_its_parts() {
        assert_eq!(shard("0/4"), Ok((0, 4)));
        assert!(shard("4/4").is_err() && shard("1").is_err() && shard("0/0").is_err());
    }
}
