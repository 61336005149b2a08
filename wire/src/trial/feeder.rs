//! Writes the input of a program, as an upstream service would.
//!
//! Each topic that the program only reads gets up to 40 records a second.

use std::collections::BTreeMap;

use crate::{Cluster, Error, Traffic};

/// The pause between two records of a topic.
const INTERVAL_MS: u64 = 25;
/// The same while the program has made no progress for [`STALE_MS`], so that it can catch up after an outage.
const SLOW_INTERVAL_MS: u64 = 100;
const STALE_MS: u64 = 6_000;
/// Long numbers are unlikely to occur in an output by chance.
const FIRST_NUMBER: usize = 100_001;
const KEYS: usize = 7;

/// The values for a topic. They repeat, and `{n}` stands for the number of each record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Input {
    pub topic: String,
    pub values: Vec<String>,
}

/// Feeds each topic that the program reads and does not write.
pub(crate) struct Feeder {
    inputs: Vec<Input>,
    /// The number of records and the time of the next one, by topic.
    fed: BTreeMap<String, (usize, u64)>,
    pub(crate) is_on: bool,
}

impl Feeder {
    pub(crate) fn new(inputs: Vec<Input>) -> Self {
        let fed = BTreeMap::new();
        Self {
            inputs,
            fed,
            is_on: true,
        }
    }

    /// Writes the records that are due. It begins at the first fetch, because a consumer may start at the end of the log.
    pub(crate) fn feed(&mut self, cluster: &Cluster, traffic: &Traffic) -> Result<(), Error> {
        let progress = traffic.last_commit_ms.or(traffic.last_read_ms);
        let is_stale = progress.is_some_and(|last| traffic.now_ms > last + STALE_MS);
        let topics = traffic.read_topics.difference(&traffic.written_topics);
        for topic in topics.filter(|topic| self.is_on && !topic.starts_with("__")) {
            let (count, next_ms) = self.fed.entry(topic.clone()).or_default();
            if traffic.now_ms < *next_ms {
                continue;
            }
            let number = FIRST_NUMBER + *count;
            let given = self.inputs.iter().find(|input| input.topic == *topic);
            let value = match given.filter(|input| !input.values.is_empty()) {
                Some(input) => input.values[*count % input.values.len()].replace("{n}", &number.to_string()),
                None => format!("{topic}-{number}"),
            };
            *count += usize::from(cluster.feed(topic, number % KEYS, format!("key-{}", number % KEYS), value)?);
            *next_ms = traffic.now_ms + if is_stale { SLOW_INTERVAL_MS } else { INTERVAL_MS };
        }
        Ok(())
    }
}
