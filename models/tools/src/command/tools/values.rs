//! Parses the values of flags, and the files that they name.

use models::terms::Acks;
use regex_lite::Regex;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::ids::{NodeId, TopicPartition, list};
use crate::tools::reassign::Row;

/// A list that is the value of a single flag.
pub type List<T> = Vec<T>;

/// A replica and its new log directory.
pub type FolderMove = (TopicPartition, NodeId, String);

/// Parses `name=value`.
pub fn setting(text: &str) -> Result<(String, String), String> {
    let (name, value) = text
        .split_once('=')
        .ok_or_else(|| format!("`{text}` is not `name=value`"))?;
    Ok((name.trim().to_owned(), value.to_owned()))
}

/// Parses `a=1,b=[x,y]`. Brackets protect the commas of a value.
pub(super) fn settings(text: &str) -> Result<Properties, String> {
    let mut depth = 0;
    let separates = move |letter: char| {
        depth += i32::from(letter == '[') - i32::from(letter == ']');
        letter == ',' && depth == 0
    };
    let bare = |(name, value): (String, String)| (name, value.trim().trim_matches(['[', ']']).to_owned());
    let parts = text.split(separates).filter(|part| !part.is_empty());
    parts.map(|part| setting(part).map(bare)).collect()
}

/// Parses a file in the Properties format of Java.
pub(super) use sim_text::input::properties::pairs as properties;

/// Parses a value of `acks`.
pub(crate) fn acks(text: &str) -> Result<Acks, String> {
    match text {
        "all" | "-1" => Ok(Acks::All),
        "1" => Ok(Acks::Leader),
        "0" => Ok(Acks::None),
        _ => Err(format!("acks is all, -1, 1 or 0, not `{text}`")),
    }
}

/// Parses `1:2,2:3`.
pub(super) fn assignment(text: &str) -> Result<List<Vec<NodeId>>, String> {
    let row = |row: &str| row.split(':').map(|id| id.trim().parse().ok()).collect();
    let rows: Option<_> = text.split(',').map(row).collect();
    rows.ok_or_else(|| format!("`{text}` is not an assignment such as 1:2,2:3"))
}

/// The name of a topic, or a regular expression for names.
#[derive(Clone, Debug)]
pub struct Pattern {
    /// The text as it was typed.
    pub text: String,
    regex: Regex,
}

impl Pattern {
    /// Parses a pattern. Kafka: `TopicFilter`.
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let cleaned = text.trim().trim_matches(['"', '\'']).replace(',', "|").replace(' ', "");
        let regex = Regex::new(&format!("^(?:{cleaned})$"));
        Ok(Self {
            text: text.to_owned(),
            regex: regex.map_err(|_| format!("{text} is an invalid regex"))?,
        })
    }

    /// Returns true if the pattern matches a whole name.
    pub fn matches(&self, name: &str) -> bool {
        self.regex.is_match(name)
    }
}

impl PartialEq for Pattern {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

impl Eq for Pattern {}

/// Topics with a range of their partitions, as in `orders.*:2-5`. The range excludes its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionPattern {
    topics: Pattern,
    numbers: std::ops::Range<u32>,
}

impl PartitionPattern {
    /// Kafka: `GetOffsetShell.parseRuleSpec`.
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let (topics, numbers) = text.split_once(':').unwrap_or((text, "-"));
        let bound = |bound: &str, default| {
            if bound.is_empty() {
                Some(default)
            } else {
                bound.parse().ok()
            }
        };
        let range = match numbers.split_once('-') {
            Some((from, to)) => bound(from, 0).zip(bound(to, u32::MAX)),
            None => numbers.parse().ok().map(|only: u32| (only, only.saturating_add(1))),
        };
        let (from, to) = range.ok_or_else(|| format!("Invalid rule specification: {text}"))?;
        Ok(Self {
            topics: Pattern::parse(if topics.is_empty() { ".*" } else { topics })?,
            numbers: from..to,
        })
    }

    /// Returns true if the pattern matches a partition.
    pub fn matches(&self, name: &TopicPartition) -> bool {
        self.topics.matches(&name.topic) && self.numbers.contains(&name.partition.0)
    }
}

/// A topic with some of its partitions, as in `orders:0,1`. Without numbers, all partitions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scope {
    /// The text as it was typed.
    pub text: String,
    /// The name before the colon.
    pub topic: String,
    /// The numbers behind the colon.
    pub partitions: Vec<u32>,
}

impl Scope {
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let (topic, numbers) = text.split_once(':').unwrap_or((text, ""));
        Ok(Self {
            text: text.to_owned(),
            topic: topic.to_owned(),
            partitions: list(numbers).ok_or("a topic is `name` or `name:0,1`")?,
        })
    }
}

/// An entry of `partitions` in a JSON file.
#[derive(Deserialize)]
struct Entry {
    topic: String,
    partition: u32,
    replicas: Option<Vec<NodeId>>,
    log_dirs: Option<Vec<String>>,
    offset: Option<i64>,
}

impl Entry {
    fn name(&self) -> TopicPartition {
        TopicPartition::new(&self.topic, self.partition)
    }
}

/// Parses the first value of a text. Kafka's parser, Jackson's `readTree`, ignores the text behind it.
fn json<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    T::deserialize(&mut serde_json::Deserializer::from_str(text)).map_err(|why| format!("the file is wrong: {why}"))
}

fn entries(text: &str) -> Result<Vec<Entry>, String> {
    #[derive(Deserialize)]
    struct File {
        partitions: Vec<Entry>,
    }
    json(text).map(|file: File| file.partitions)
}

/// The file of a reassignment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Plan {
    /// The new replicas of each partition.
    pub targets: Vec<Row>,
    /// The replicas with a log directory other than `any`.
    pub folders: Vec<FolderMove>,
}

impl Plan {
    /// Parses `{"partitions":[{"topic":"t","partition":0,"replicas":[1,2],"log_dirs":["any","/data/b"]}]}`.
    pub fn parse(text: &str) -> Result<Self, String> {
        #[derive(Deserialize)]
        struct Head {
            version: Option<i64>,
        }
        // Kafka: ReassignPartitionsCommand.parsePartitionReassignmentData.
        if let Some(version) = json::<Head>(text)?.version.filter(|version| *version != 1) {
            return Err(format!("Kafka supports only version 1, and this is version {version}"));
        }
        let mut plan = Self::default();
        for entry in entries(text)? {
            let name = entry.name();
            let replicas = entry.replicas.ok_or_else(|| format!("{name} has no replicas"))?;
            if let Some(folders) = entry
                .log_dirs
                .as_ref()
                .filter(|folders| folders.len() != replicas.len())
            {
                let (replicas, folders) = (replicas.len(), folders.len());
                return Err(format!(
                    "`replicas` of {name} has {replicas} entries and `log_dirs` has {folders}, which Kafka refuses"
                ));
            }
            let folders = replicas
                .iter()
                .zip(entry.log_dirs.unwrap_or_default())
                .filter(|(_, folder)| folder != "any");
            plan.folders
                .extend(folders.map(|(id, folder)| (name.clone(), *id, folder)));
            plan.targets.push((name, replicas));
        }
        Ok(plan)
    }
}

/// Parses `{"topics":[{"topic":"t"}]}`.
pub(super) fn topics(text: &str) -> Result<List<String>, String> {
    #[derive(Deserialize)]
    struct Named {
        topic: String,
    }
    #[derive(Deserialize)]
    struct File {
        topics: Vec<Named>,
    }
    json(text).map(|file: File| file.topics.into_iter().map(|named| named.topic).collect())
}

/// Parses `{"partitions":[{"topic":"t","partition":0}]}`.
pub(super) fn partitions(text: &str) -> Result<List<TopicPartition>, String> {
    Ok(entries(text)?.iter().map(Entry::name).collect())
}

/// Parses `{"partitions":[{"topic":"t","partition":0,"offset":5}]}`. The offset -1 is the high watermark.
pub(super) fn offsets(text: &str) -> Result<List<(TopicPartition, Option<u32>)>, String> {
    let one = |entry: &Entry| match entry.offset {
        Some(-1) => Ok((entry.name(), None)),
        Some(offset @ 0..) => Ok((entry.name(), Some(u32::try_from(offset).unwrap_or(u32::MAX)))),
        Some(_) | None => Err(format!("{} needs an offset, or -1 for all records", entry.name())),
    };
    entries(text)?.iter().map(one).collect()
}

/// Kafka's properties of a client, each with its name and its value.
pub type Properties = Vec<(String, String)>;
