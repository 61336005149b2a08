//! Untangles a log that a collector has merged: it finds the writer of each line, and the order of time.
//!
//! Collectors put the name of a container or a host somewhere into each line. Some lines of Kafka have the id of their process.
//! A word that is in nearly all such lines of one process, and in none of another, marks the other lines of that process.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::Path;

use models::terms::ids::BrokerId;

use super::files::Lines;
use super::{line, log_event};
use crate::time::{Time, Timestamp};

/// The lines of each process from which its marks are learned, and the fewest that are enough.
const SAMPLES_MAX: usize = 200;
const SAMPLES_MIN: usize = 3;
const WRITERS_MAX: usize = 1000;
const WORDS_MAX: usize = 200;
/// Maximum size of the lines that are sorted in memory.
const SORTED_BYTES_MAX: usize = 256 << 20;

/// The way in which the lines of a file are tied to processes.
#[derive(Default)]
pub(super) struct Writers {
    marks: BTreeMap<String, BrokerId>,
    /// Whether processes take turns, so that a line need not be from the writer of the line before it.
    pub is_interleaved: bool,
}

impl Writers {
    /// Reads a file whose first lines are not those of a plain log of one process.
    pub(crate) fn learn(path: &Path, head: &str) -> io::Result<Self> {
        let ids: BTreeSet<BrokerId> = head.lines().filter_map(log_event::writer).collect();
        let is_plain = |line: &str| Timestamp::find(line).is_none_or(|stamp| stamp.at <= 1) && !line.contains(")\",");
        if ids.len() <= 1 && head.lines().take(SAMPLES_MAX).all(is_plain) {
            return Ok(Self::default());
        }
        let mut samples: BTreeMap<BrokerId, (usize, BTreeMap<String, usize>)> = BTreeMap::new();
        let (mut lines, mut last, mut turns) = (Lines::open(path)?, None, 0);
        // The reader of the events reports a file that ends early.
        while let Ok(Some(bytes)) = lines.next() {
            let text = String::from_utf8_lossy(bytes);
            let Some(id) = log_event::writer(&text).filter(|_| samples.len() < WRITERS_MAX) else {
                continue;
            };
            turns += usize::from(last.replace(id) != Some(id));
            let (count, counts) = samples.entry(id).or_default();
            if *count < SAMPLES_MAX {
                *count += 1;
                for word in words(&text).collect::<BTreeSet<_>>() {
                    *counts.entry(word.to_owned()).or_default() += 1;
                }
            }
        }
        let mut marks = BTreeMap::new();
        for (id, (count, counts)) in samples.iter().filter(|(_, (count, _))| *count >= SAMPLES_MIN) {
            let is_own = |word: &String| {
                let mut others = samples.iter().filter(|(other, _)| *other != id);
                others.all(|(_, (_, counts))| !counts.contains_key(word))
            };
            let usual = counts
                .iter()
                .filter(|(word, seen)| **seen * 10 >= count * 9 && is_own(word));
            marks.extend(usual.map(|(word, _)| (word.clone(), *id)));
        }
        Ok(Self {
            marks: if samples.len() > 1 { marks } else { BTreeMap::new() },
            // Files that were appended to each other have a few turns for each process.
            is_interleaved: turns > 4 * samples.len(),
        })
    }

    /// Returns the process whose mark a line has.
    pub fn of(&self, line: &str) -> Option<BrokerId> {
        if self.marks.is_empty() {
            return None;
        }
        words(line).find_map(|word| self.marks.get(word).copied())
    }
}

/// Returns the words that can be a name, from both ends of a line.
fn words(line: &str) -> impl Iterator<Item = &str> {
    let all = line.split(|letter: char| letter.is_whitespace() || ",\"|".contains(letter));
    let is_name = |word: &&str| word.contains(char::is_alphabetic) && Timestamp::find(word).is_none();
    let ends = all.clone().take(WORDS_MAX).chain(all.rev().take(WORDS_MAX));
    ends.filter(is_name)
}

/// Whether the first lines of a file go back in time more often than threads and clocks explain.
pub(super) fn is_out_of_order(head: &str) -> bool {
    let (backward, forward) = turns(head);
    backward > 0 && backward * 4 >= forward
}

/// Returns the lines of known kinds in the order of time, and the time of the newest line of any kind.
pub(super) fn sorted(path: &Path, head: &str) -> io::Result<(Vec<(Time, String)>, Time)> {
    let (mut lines, mut kept, mut bytes) = (Lines::open(path)?, Vec::new(), 0);
    let (mut time, mut newest) = (Time::default(), Time::default());
    while let Some(line) = lines.next()? {
        let text = String::from_utf8_lossy(line);
        time = Timestamp::find(&text).map_or(time, |stamp| stamp.time);
        newest = newest.max(time);
        if line::is_known(line) {
            bytes += line.len();
            kept.push((time, text.into_owned()));
        }
        if bytes > SORTED_BYTES_MAX {
            return Err(io::ErrorKind::FileTooLarge.into());
        }
    }
    // In a file with the newest line first, so are the lines of one millisecond.
    let (backward, forward) = turns(head);
    if backward > 4 * forward {
        kept.reverse();
    }
    kept.sort_by_key(|(time, _)| *time);
    Ok((kept, newest))
}

/// Counts the steps back in time, and those forward.
fn turns(head: &str) -> (usize, usize) {
    let stamps = head.lines().filter_map(Timestamp::find);
    let times: Vec<Time> = stamps.map(|stamp| stamp.time).collect();
    let count = |is: fn(&Time, &Time) -> bool| times.windows(2).filter(|pair| is(&pair[0], &pair[1])).count();
    (count(Time::gt), count(Time::lt))
}
