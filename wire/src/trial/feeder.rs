//! Writes the input of a program, as an upstream service would.

use std::collections::{BTreeMap, BTreeSet};

use sim_core::Digest;

use crate::batch::Payload;
use crate::trial::activity::Activity;
use crate::trial::pace::Pace;
use crate::trial::producer::UserProducer;
use crate::trial::settings::{Trial, Values};
use crate::{Cluster, Error, Traffic};

/// The numbers of a run begin behind a multiple of this one. Long numbers are unlikely to occur in an output by chance.
const NUMBERS_OF_A_RUN: usize = 100_000;
const KEYS: usize = 7;

/// Feeds each topic that the program reads and does not write.
pub(super) struct Feeder {
    /// The records of the topics that were not fed yet.
    given: BTreeMap<String, Source>,
    pub(super) topics: BTreeMap<String, FedTopic>,
    first_number: usize,
    pub(super) is_on: bool,
}

enum Source {
    Lines(Vec<String>),
    Producer(Box<UserProducer>),
}

/// The input of one topic so far.
pub(super) struct FedTopic {
    source: Source,
    next_number: usize,
    /// A record that has found no leader.
    unsent: Option<(usize, Payload)>,
    pub(super) pace: Pace,
    /// The digests of the values, and the number of records that repeat one.
    values: BTreeSet<u64>,
    pub(super) repeated_count: usize,
}

impl Feeder {
    /// `earlier` are the lines that `--processed` has from an earlier run. A table may refuse a number that it has, so none is used again.
    pub(super) fn new<'l>(trial: &Trial, earlier: impl Iterator<Item = &'l String>) -> Result<Self, Error> {
        let mut given = BTreeMap::new();
        for input in &trial.inputs {
            let source = match &input.values {
                Values::Lines(lines) => Source::Lines(lines.clone()),
                Values::Producer(line) => {
                    Source::Producer(Box::new(UserProducer::new(&input.topic, line, &trial.folder)?))
                }
            };
            given.entry(input.topic.clone()).or_insert(source);
        }
        Ok(Self {
            given,
            topics: BTreeMap::new(),
            first_number: first_free_number(earlier),
            is_on: true,
        })
    }

    /// Writes the records that are due. It begins at the first fetch, because a consumer may start at the end of the log.
    pub(super) fn feed(&mut self, cluster: &Cluster, traffic: &Traffic, activity: &Activity) -> Result<(), Error> {
        let (now_ms, progress_ms) = (traffic.now_ms, traffic.last_commit_ms.or(traffic.last_read_ms));
        let only_read = traffic.read_topics.difference(&traffic.written_topics);
        for name in only_read.filter(|name| !name.starts_with("__")) {
            let topic = self.topics.entry(name.clone()).or_insert_with(|| {
                let numbered = || Source::Lines(vec![format!("{name}-{{n}}")]);
                FedTopic::new(self.given.remove(name).unwrap_or_else(numbered), self.first_number)
            });
            let of_topic = activity.positions.iter().filter(|((of, _), _)| of == name);
            let positions = of_topic.map(|((_, number), offset)| (*number, *offset));
            topic.pace.follow(&positions.collect(), now_ms);
            if !self.is_on {
                continue;
            }
            if let Source::Producer(producer) = &mut topic.source {
                producer.poll(now_ms)?;
            }
            if topic.pace.is_due(progress_ms, now_ms) {
                topic.write(cluster, name, now_ms)?;
            }
        }
        Ok(())
    }

    /// Returns true if the program has committed the whole input.
    pub(super) fn is_all_committed(&self) -> bool {
        !self.topics.is_empty() && self.topics.values().all(|topic| topic.pace.backlog_size() == 0)
    }
}

impl FedTopic {
    fn new(source: Source, next_number: usize) -> Self {
        Self {
            source,
            next_number,
            unsent: None,
            pace: Pace::default(),
            values: BTreeSet::new(),
            repeated_count: 0,
        }
    }

    /// Returns a new record, and a number that selects its partition. Equal keys get equal numbers.
    pub(super) fn next_record(&mut self) -> Option<(usize, Payload)> {
        let number = self.next_number;
        let record = match &mut self.source {
            Source::Lines(lines) => {
                let line = &lines[(number - 1) % NUMBERS_OF_A_RUN % lines.len()];
                let value = line.replace("{n}", &number.to_string());
                (number % KEYS, Payload::of_text(format!("key-{}", number % KEYS), value))
            }
            Source::Producer(producer) => {
                let payload = producer.waiting.pop_front()?;
                let of_key = payload.key.as_ref().map(|key| (Digest::of_bytes(key).0 >> 32) as usize);
                (of_key.unwrap_or(number), payload)
            }
        };
        self.next_number += 1;
        let digest = Digest::of_bytes(record.1.value.as_deref().unwrap_or_default()).0;
        self.repeated_count += usize::from(!self.values.insert(digest));
        Some(record)
    }

    fn write(&mut self, cluster: &Cluster, name: &str, now_ms: u64) -> Result<(), Error> {
        let Some((choice, payload)) = self.unsent.take().or_else(|| self.next_record()) else {
            return Ok(());
        };
        let (name, copy) = (name.to_owned(), payload.clone());
        match cluster.call(move |server| server.feed(&name, choice, copy))? {
            Some((partition, offset)) => self.pace.on_fed(partition, offset, now_ms),
            None => self.unsent = Some((choice, payload)),
        }
        Ok(())
    }
}

/// Returns the first number of the lowest range of which no line has a number.
fn first_free_number<'l>(lines: impl Iterator<Item = &'l String>) -> usize {
    let numbers = lines.flat_map(|line| line.split(|letter: char| !letter.is_ascii_digit()));
    let ranges = numbers.filter_map(|digits| Some(digits.parse::<usize>().ok()? / NUMBERS_OF_A_RUN));
    let used: BTreeSet<usize> = ranges.collect();
    let free = (1..).find(|range| !used.contains(range));
    free.expect("the lines have fewer numbers than there are ranges") * NUMBERS_OF_A_RUN + 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_takes_numbers_that_no_earlier_line_has() {
        let first =
            |lines: &[&str]| first_free_number(lines.iter().map(ToString::to_string).collect::<Vec<_>>().iter());
        assert_eq!(first(&[]), 100_001);
        assert_eq!(first(&["17|100017|paid", "order-200350", "1767000000000"]), 300_001);
    }
}
