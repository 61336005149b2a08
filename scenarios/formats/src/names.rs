//! Converts names and numbers between the model, recordings, and the output of Kafka's tools.

use std::collections::BTreeMap;
use std::fmt::Debug;

use models::config::Config;
use models::coordinator;
use models::terms::ids::{Partition, RecordId, TopicIndex};
use sim_tools::ids::TopicPartition;

/// Returns the topic with this name. A topic that was created again with other partitions follows its predecessor.
pub fn topic(config: &Config, name: &str) -> Option<TopicIndex> {
    let at = config.topics.iter().rposition(|topic| topic.name == name)?;
    Some(TopicIndex(at as u16))
}

/// Returns the partitions that are planned for the topic with this name. An unknown topic has none.
pub fn partitions<'c>(config: &'c Config, name: &str) -> impl Iterator<Item = Partition> + use<'c> {
    let index = topic(config, name);
    index.into_iter().flat_map(|index| config.partitions_of(index))
}

/// Returns the partition with this name.
pub fn partition(config: &Config, name: &TopicPartition) -> Option<Partition> {
    let mut all = config.partitions_of(topic(config, &name.topic)?);
    all.find(|partition| config.placed(*partition).number == name.partition.0)
}

/// Replaces the numbers of partitions and records in a sentence of the model, such as `p3` and `m5`, by their names.
pub(crate) fn with_names(config: &Config, values: &BTreeMap<RecordId, String>, sentence: &str) -> String {
    let word = |word: &str| {
        if let Some(number) = word.strip_prefix('m').and_then(|number| number.parse().ok()) {
            return values.get(&RecordId(number)).cloned();
        }
        let number = word.strip_prefix('p').and_then(|number| number.parse::<u16>().ok());
        let known = number.filter(|number| usize::from(*number) < config.partitions.len());
        known.map(|number| name(config, Partition(number)).to_string())
    };
    let parts = sentence.split_inclusive(|sign: char| !sign.is_ascii_alphanumeric());
    let named = parts.map(|part| {
        let text = part.trim_end_matches(|sign: char| !sign.is_ascii_alphanumeric());
        word(text).map_or_else(|| part.to_owned(), |name| name + &part[text.len()..])
    });
    named.collect()
}

/// Returns the name of a partition.
pub fn name(config: &Config, partition: Partition) -> TopicPartition {
    let topic = config.topic_of(partition).name.clone();
    TopicPartition::new(topic, config.placed(partition).number)
}

/// Returns a partition as requests to a coordinator name it.
pub fn requested(partition: &TopicPartition) -> coordinator::TopicPartition {
    coordinator::TopicPartition::new(&partition.topic, partition.partition.0.cast_signed())
}

/// Returns a partition in the response of a coordinator as tools name it.
pub fn responded(partition: &coordinator::TopicPartition) -> TopicPartition {
    TopicPartition::new(&partition.topic, partition.partition.cast_unsigned())
}

/// Returns the name that Kafka's `Errors` gives an error: `NOT_COORDINATOR` for `NotCoordinator`.
pub fn error_name(error: impl Debug) -> String {
    let mut name = String::new();
    for letter in format!("{error:?}").chars() {
        if letter.is_ascii_uppercase() && !name.is_empty() {
            name.push('_');
        }
        name.push(letter.to_ascii_uppercase());
    }
    name
}
