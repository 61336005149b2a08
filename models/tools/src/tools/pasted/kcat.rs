//! Parses the metadata that `kcat -L` prints, as text or as JSON (`-J`).

use std::collections::BTreeSet;

use models::terms::ids::BrokerId;
use serde::Deserialize;

use super::unread::{Fault, UnreadLine};
use crate::ids::PartitionIndex;
use crate::tools::view::{PartitionView, TopicView};

/// The first key of the JSON.
const JSON_KEY: &str = "\"originating_broker\"";
/// Maximum characters of a line in an error. The JSON is one line.
const SHOWN_MAX: usize = 200;

/// The content of the output. It has neither settings nor eligible leader replicas.
#[derive(Default)]
pub(super) struct Listing {
    pub(super) topics: Vec<TopicView>,
    /// `None` if the list of brokers is missing or incomplete.
    pub(super) running: Option<BTreeSet<BrokerId>>,
    pub(super) unread: Vec<UnreadLine>,
}

/// Returns true for such output, even if its end is cut.
pub(super) fn is_listing(text: &str) -> bool {
    let is_head = |line: &str| line.starts_with("Metadata for ") && line.contains("(from broker ");
    let mut lines = text.lines().map(str::trim);
    json_start(text).is_some() || lines.any(|line| is_head(line) || topic_line(line).is_some())
}

pub(super) fn parse(text: &str) -> Listing {
    match json_start(text) {
        Some(start) => parse_json(text, start),
        None => parse_text(text),
    }
}

/// A line of the paste with its number.
#[derive(Clone, Copy)]
struct SourceLine<'t>(usize, &'t str);

impl SourceLine<'_> {
    fn unread(self, fault: Fault, message: impl Into<String>) -> UnreadLine {
        let text: String = self.1.trim_end().chars().take(SHOWN_MAX).collect();
        let width = text.trim_start().chars().count();
        UnreadLine {
            fault,
            line: self.0,
            column: text.chars().count() - width + 1,
            width: width.max(1),
            text,
            message: message.into(),
        }
    }
}

impl Listing {
    fn add_topic(&mut self, name: &str) -> Result<(), String> {
        let is_legal = |letter: char| letter.is_ascii_alphanumeric() || "._-".contains(letter);
        self.topics.push(TopicView {
            name: name.to_owned(),
            id: None,
            partitions: Vec::new(),
            configs: Vec::new(),
        });
        if !name.is_empty() && name.chars().all(is_legal) {
            Ok(())
        } else {
            Err("expected a topic's name".to_owned())
        }
    }

    fn add_partition(&mut self, index: u32, leader: i32, replicas: Vec<u32>, isr: Vec<u32>) -> Result<(), String> {
        let topic = self.topics.last_mut();
        let topic = topic.ok_or("expected the line of its topic before this partition")?;
        let has_repeats = |ids: &[u32]| ids.iter().collect::<BTreeSet<_>>().len() < ids.len();
        if has_repeats(&replicas) || has_repeats(&isr) {
            return Err("a broker is listed twice".to_owned());
        }
        topic.partitions.push(PartitionView {
            partition: PartitionIndex(index),
            leader: u32::try_from(leader).ok().map(BrokerId),
            replicas: replicas.into_iter().map(BrokerId).collect(),
            isr: isr.into_iter().map(BrokerId).collect(),
            reassignment: None,
            elr: Vec::new(),
            last_known_elr: Vec::new(),
        });
        Ok(())
    }

    /// Checks each topic against its line, which has the number of its partitions and the broker's error.
    fn check_topics(&mut self, heads: &[(SourceLine<'_>, usize, &str)]) {
        let mut names = BTreeSet::new();
        for (topic, (line, count, error)) in self.topics.iter_mut().zip(heads) {
            topic.partitions.sort_by_key(|row| row.partition);
            let (name, shown) = (&topic.name, topic.partitions.len());
            let mut neighbours = topic.partitions.windows(2);
            let (fault, message) = if !names.insert(name.clone()) {
                (Fault::Unreadable, format!("the topic {name} is listed twice"))
            } else if neighbours.any(|pair| pair[0].partition == pair[1].partition) {
                (Fault::Unreadable, format!("a partition of {name} is listed twice"))
            } else if shown != *count {
                let message = format!("the output has {shown} of these partitions: paste the whole output");
                (Fault::Incomplete, message)
            } else if shown == 0 {
                let message = format!("the broker has not described {name}: {error}");
                (Fault::Incomplete, message.trim_end_matches([':', ' ']).to_owned())
            } else {
                continue;
            };
            self.unread.push(line.unread(fault, message));
        }
        self.topics.retain(|topic| !topic.partitions.is_empty());
        self.unread.sort_by_key(|unread| unread.line);
    }
}

fn parse_text(text: &str) -> Listing {
    let mut listing = Listing::default();
    let (mut heads, mut brokers) = (Vec::new(), BTreeSet::new());
    let (mut broker_count, mut topic_count) = (None, None);
    for (number, source) in (1..).zip(text.lines()) {
        let (place, line) = (SourceLine(number, source), source.trim());
        let count = |end: &str| line.strip_suffix(end)?.parse::<usize>().ok();
        broker_count = count(" brokers:").or(broker_count);
        topic_count = count(" topics:").map(|count| (place, count)).or(topic_count);
        brokers.extend(broker_line(line));
        let added = if let Some((name, count, error)) = topic_line(line) {
            heads.push((place, count, error));
            listing.add_topic(name)
        } else if line.starts_with("partition ") {
            match partition_line(line) {
                Some((index, leader, replicas, isr)) => listing.add_partition(index, leader, replicas, isr),
                None => Err("expected `partition 0, leader 1, replicas: 1,2, isrs: 1,2`, as kcat prints it".to_owned()),
            }
        } else {
            Ok(())
        };
        let unread = added.err().map(|message| place.unread(Fault::Unreadable, message));
        listing.unread.extend(unread);
    }
    if let Some((place, _)) = topic_count.filter(|(_, count)| *count > heads.len()) {
        let message = format!("the output has {} of these topics: paste the whole output", heads.len());
        listing.unread.push(place.unread(Fault::Incomplete, message));
    }
    listing.check_topics(&heads);
    listing.running = (broker_count == Some(brokers.len())).then_some(brokers);
    listing
}

/// Parses `broker 2 at kafka2:9092 (controller)`.
fn broker_line(line: &str) -> Option<BrokerId> {
    let (id, _) = line.strip_prefix("broker ")?.split_once(" at ")?;
    id.parse().ok().map(BrokerId)
}

/// Parses `topic "orders" with 2 partitions:`, which an error may follow.
fn topic_line(line: &str) -> Option<(&str, usize, &str)> {
    let (name, rest) = line.strip_prefix("topic \"")?.split_once("\" with ")?;
    let (count, error) = rest.split_once(" partitions:")?;
    Some((name, count.parse().ok()?, error.trim()))
}

/// Parses `partition 0, leader -1, replicas: 1,2, isrs: 1`, which an error may follow.
fn partition_line(line: &str) -> Option<(u32, i32, Vec<u32>, Vec<u32>)> {
    let (index, rest) = line.strip_prefix("partition ")?.split_once(", leader ")?;
    let (leader, rest) = rest.split_once(", replicas:")?;
    let (replicas, rest) = rest.split_once(", isrs:")?;
    let isr = match rest.split_once(", ") {
        Some((isr, error)) if error.starts_with(char::is_alphabetic) => isr,
        Some(_) | None => rest,
    };
    let ids = |list: &str| match list.trim() {
        "" => Some(Vec::new()),
        list => list.split(',').map(|id| id.trim().parse().ok()).collect(),
    };
    Some((index.parse().ok()?, leader.parse().ok()?, ids(replicas)?, ids(isr)?))
}

#[derive(Deserialize)]
struct JsonListing {
    brokers: Vec<JsonBroker>,
    topics: Vec<JsonTopic>,
}

#[derive(Deserialize)]
struct JsonBroker {
    id: u32,
}

#[derive(Deserialize)]
struct JsonTopic {
    topic: String,
    #[serde(default)]
    error: String,
    partitions: Vec<JsonPartition>,
}

#[derive(Deserialize)]
struct JsonPartition {
    partition: u32,
    leader: i32,
    replicas: Vec<JsonBroker>,
    isrs: Vec<JsonBroker>,
}

/// Returns the position of the JSON, which may follow a prompt.
fn json_start(text: &str) -> Option<usize> {
    text.find(JSON_KEY)?;
    let mut starts = text.match_indices('{').map(|(at, _)| at);
    starts.find(|at| text[at + 1..].trim_start().starts_with('"'))
}

fn parse_json(text: &str, start: usize) -> Listing {
    let mut listing = Listing::default();
    let above = text[..start].matches('\n').count();
    let place = SourceLine(above + 1, text.lines().nth(above).unwrap_or_default());
    // Text may follow the JSON, such as the next prompt.
    let json = match JsonListing::deserialize(&mut serde_json::Deserializer::from_str(&text[start..])) {
        Ok(json) => json,
        Err(why) => {
            let message = format!("expected the whole output of `kcat -L -J`: {why}");
            listing.unread.push(place.unread(Fault::Unreadable, message));
            return listing;
        }
    };
    let ids = |brokers: &[JsonBroker]| brokers.iter().map(|broker| broker.id).collect::<Vec<_>>();
    let mut heads = Vec::new();
    for topic in &json.topics {
        heads.push((place, topic.partitions.len(), topic.error.as_str()));
        let added = listing.add_topic(&topic.topic).and_then(|()| {
            let mut rows = topic.partitions.iter();
            rows.try_for_each(|row| {
                listing.add_partition(row.partition, row.leader, ids(&row.replicas), ids(&row.isrs))
            })
        });
        let unread = added.err().map(|message| place.unread(Fault::Unreadable, message));
        listing.unread.extend(unread);
    }
    listing.check_topics(&heads);
    listing.running = Some(ids(&json.brokers).into_iter().map(BrokerId).collect());
    listing
}
