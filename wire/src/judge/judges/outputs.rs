//! Assigns the outputs of a program to the records of an input topic.

use std::collections::{BTreeMap, BTreeSet};

use crate::judge::evidence::{Evidence, FinalRecord, Placed, RecordState};
use crate::judge::history::Event;
use crate::judge::matching::Index;

/// A record of an output topic, or a line of `--processed`.
#[derive(Clone, Copy)]
pub(super) struct Output<'e> {
    pub(super) key: &'e str,
    pub(super) value: &'e str,
    pub(super) is_transactional: bool,
    /// The request that has written it, if that is known.
    pub(super) write: Option<&'e Event>,
}

/// The records of an input topic, each with its outputs.
pub(super) struct Outputs<'e> {
    /// Those that a consumer with `read_committed` gets, and then the aborted ones.
    pub(super) inputs: Vec<Placed<'e>>,
    index: Index<'e>,
    /// For each input, the place of the first one that an output cannot be told from.
    first_equal: Vec<usize>,
    /// The number of inputs that each such place stands for.
    equal_counts: BTreeMap<usize, usize>,
    output_counts: BTreeMap<usize, usize>,
    /// By the place of an input: each process that has written an output for it, with the time of its first one.
    writers: BTreeMap<usize, BTreeMap<u32, u64>>,
    /// Some programs write several outputs for each input.
    usual_count: usize,
    /// True if each output belongs to a committed transaction.
    pub(super) are_transactional: bool,
}

impl<'e> Outputs<'e> {
    pub(super) fn new(evidence: &'e Evidence<'_>, topic: &str, outputs: &[Output<'_>]) -> Self {
        let mut inputs = evidence.records(|name| name == topic, FinalRecord::is_visible);
        let visible_count = inputs.len();
        inputs.extend(evidence.records(|name| name == topic, |record| record.state == RecordState::Aborted));
        let index = Index::new(
            inputs
                .iter()
                .map(|(_, record)| (record.key.as_str(), record.value.as_str())),
        );
        let names = inputs
            .iter()
            .map(|(partition, record)| format!("{partition}@{}", record.offset));
        let by_name: BTreeMap<String, usize> = names.zip(0..).collect();
        // A name such as `orders-0@17` also tells equal values and binary ones apart.
        let are_named = outputs.iter().any(|output| by_name.contains_key(output.value));
        let first_equal = inputs.iter().enumerate().map(|(place, (_, record))| {
            if are_named {
                place
            } else {
                index.find(&record.key, &record.value).unwrap_or(place)
            }
        });
        let first_equal: Vec<usize> = first_equal.collect();
        let placed = outputs.iter().filter_map(|output| {
            let place = if are_named {
                by_name.get(output.value).copied()
            } else {
                index.find(output.key, output.value)
            };
            Some((place?, output.write))
        });
        let placed: Vec<(usize, Option<&Event>)> = placed.collect();
        let output_counts = counts(placed.iter().map(|(place, _)| *place));
        let mut writers: BTreeMap<usize, BTreeMap<u32, u64>> = BTreeMap::new();
        for (place, write) in placed {
            if let Some(Event { life, time_ms, .. }) = write {
                writers.entry(place).or_default().entry(*life).or_insert(*time_ms);
            }
        }
        Self {
            equal_counts: counts(first_equal[..visible_count].iter().copied()),
            usual_count: output_counts.values().copied().min().unwrap_or(1),
            are_transactional: outputs.iter().all(|output| output.is_transactional),
            writers,
            inputs,
            index,
            first_equal,
            output_counts,
        }
    }

    /// Returns true if no output belongs to an input.
    pub(super) fn is_empty(&self) -> bool {
        self.output_counts.is_empty()
    }

    /// Returns how often the input at a place was processed. The output of an aborted input counts for an equal one that is not aborted.
    pub(super) fn times_processed(&self, place: usize) -> usize {
        let first = self.first_equal[place];
        let count = self.output_counts.get(&first).copied().unwrap_or(0);
        match (self.inputs[place].1.is_visible(), self.equal_counts.get(&first)) {
            (true, Some(equal_count)) => count.div_ceil(self.usual_count * equal_count),
            (false, Some(_)) => 0,
            (_, None) => count,
        }
    }

    /// Returns the processes that have written an output for the input at a place.
    pub(super) fn writers_of(&self, place: usize) -> impl Iterator<Item = u32> {
        let writers = self.writers.get(&self.first_equal[place]);
        writers.into_iter().flat_map(BTreeMap::keys).copied()
    }

    /// Returns the time at which the first output for the input at a place was written.
    pub(super) fn first_stored_ms(&self, place: usize) -> Option<u64> {
        self.writers.get(&self.first_equal[place])?.values().min().copied()
    }

    /// Returns true if a record with this key and value would be an output for the input at a place.
    pub(super) fn belongs_to(&self, place: usize, key: &str, value: &str) -> bool {
        self.index.find(key, value) == Some(self.first_equal[place])
    }

    /// Returns the places of the inputs to which these values belong.
    pub(super) fn places_of<'v>(&self, values: impl Iterator<Item = &'v str>) -> BTreeSet<usize> {
        values.filter_map(|value| self.index.find("", value)).collect()
    }
}

fn counts(places: impl Iterator<Item = usize>) -> BTreeMap<usize, usize> {
    let mut counts = BTreeMap::new();
    for place in places {
        *counts.entry(place).or_default() += 1;
    }
    counts
}
