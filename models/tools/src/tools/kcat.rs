//! The output of `kcat`: metadata, records and errors. It follows kcat 1.7, and is not recorded.

use models::terms::ids::BrokerId;
use serde_json::{Value, json};

use super::endpoints::Endpoint;
use super::output::{ToolOutput, comma_list};
use super::produced::ProduceResult;
use super::view::{PartitionView, TopicView};
use crate::ids::TopicPartition;

const UNKNOWN_TOPIC: &str = "Broker: Unknown topic or partition";
const NO_LEADER: &str = "Broker: Leader not available";

/// The response of a broker to a request for metadata.
pub struct Metadata {
    /// The broker that responds.
    pub origin: Endpoint,
    pub controller: Option<BrokerId>,
    pub brokers: Vec<Endpoint>,
    pub topics: Vec<TopicView>,
}

fn address(broker: &Endpoint) -> String {
    format!("{}:{}", broker.host, broker.port)
}

fn id_or_none(id: Option<BrokerId>) -> i64 {
    id.map_or(-1, |id| id.0.into())
}

impl Metadata {
    /// `kcat -L`, for all topics or for one.
    pub fn list(&self, wanted: Option<&str>, is_json: bool) -> ToolOutput {
        let unknown = wanted.filter(|_| self.topics.is_empty());
        ToolOutput::success(if is_json {
            vec![self.json(wanted, unknown).to_string()]
        } else {
            self.text(wanted, unknown)
        })
    }

    fn text(&self, wanted: Option<&str>, unknown: Option<&str>) -> Vec<String> {
        let (subject, id) = (wanted.unwrap_or("all topics"), self.origin.id);
        let mut lines = vec![
            format!(
                "Metadata for {subject} (from broker {id}: {}/{id}):",
                address(&self.origin)
            ),
            format!(" {} brokers:", self.brokers.len()),
        ];
        for broker in &self.brokers {
            let is_controller = self.controller == Some(broker.id);
            let role = if is_controller { " (controller)" } else { "" };
            lines.push(format!("  broker {} at {}{role}", broker.id, address(broker)));
        }
        lines.push(format!(" {} topics:", self.topics.len() + unknown.iter().len()));
        lines.extend(unknown.map(|name| format!("  topic \"{name}\" with 0 partitions: {UNKNOWN_TOPIC}")));
        for topic in &self.topics {
            let count = topic.partitions.len();
            lines.push(format!("  topic \"{}\" with {count} partitions:", topic.name));
            for one in &topic.partitions {
                let error = one.leader.map_or(format!(", {NO_LEADER}"), |_| String::new());
                let (leader, replicas, isr) = (id_or_none(one.leader), comma_list(&one.replicas), comma_list(&one.isr));
                let number = one.partition;
                lines.push(format!(
                    "    partition {number}, leader {leader}, replicas: {replicas}, isrs: {isr}{error}"
                ));
            }
        }
        lines
    }

    fn json(&self, wanted: Option<&str>, unknown: Option<&str>) -> Value {
        let ids = |ids: &[BrokerId]| ids.iter().map(|id| json!({"id": id.0})).collect::<Value>();
        let partition = |one: &PartitionView| {
            let mut object = json!({"partition": one.partition.0});
            if one.leader.is_none() {
                object["error"] = NO_LEADER.into();
            }
            object["leader"] = id_or_none(one.leader).into();
            object["replicas"] = ids(&one.replicas);
            object["isrs"] = ids(&one.isr);
            object
        };
        let topic = |topic: &TopicView| {
            let partitions: Value = topic.partitions.iter().map(partition).collect();
            json!({"topic": topic.name, "partitions": partitions})
        };
        let unknown = unknown.map(|name| json!({"topic": name, "error": UNKNOWN_TOPIC, "partitions": []}));
        let topics: Value = self.topics.iter().map(topic).chain(unknown).collect();
        let brokers = self.brokers.iter();
        let brokers: Value = brokers
            .map(|one| json!({"id": one.id.0, "name": address(one)}))
            .collect();
        json!({
            "originating_broker": {"id": self.origin.id.0, "name": format!("{}/{}", address(&self.origin), self.origin.id)},
            "query": {"topic": wanted.unwrap_or("*")},
            "controllerid": id_or_none(self.controller),
            "brokers": brokers,
            "topics": topics,
        })
    }
}

fn error(message: &str) -> ToolOutput {
    ToolOutput::failure(Vec::new(), vec![format!("% ERROR: {message}")])
}

/// Returns the output if no broker responds.
pub fn no_broker() -> ToolOutput {
    error("Failed to acquire metadata: Local: Broker transport failure (Are the brokers reachable?)")
}

/// Returns the output for a topic or a partition that does not exist.
pub fn unknown_partition(topic: &str) -> ToolOutput {
    error(&format!("Topic {topic} error: {UNKNOWN_TOPIC}"))
}

/// `kcat -Q`. A time behind the last record has the offset -1.
pub fn offsets(found: impl Iterator<Item = (TopicPartition, Option<Option<i64>>)>) -> ToolOutput {
    let line = |(name, offset): (TopicPartition, Option<Option<i64>>)| {
        let offset = offset?.unwrap_or(-1);
        Some(format!("{} [{}] offset {offset}", name.topic, name.partition))
    };
    let lines: Option<Vec<String>> = found.map(line).collect();
    lines.map_or_else(
        || error("offsets_for_times failed: Local: Timed out"),
        ToolOutput::success,
    )
}

/// Returns the remark of a consumer at the end of each partition.
pub fn ends_reached(ends: &[(TopicPartition, i64)], exits: bool) -> Vec<String> {
    let line = |(at, (name, end)): (usize, &(TopicPartition, i64))| {
        let last = if exits && at + 1 == ends.len() { ": exiting" } else { "" };
        format!(
            "% Reached end of topic {} [{}] at offset {end}{last}",
            name.topic, name.partition
        )
    };
    ends.iter().enumerate().map(line).collect()
}

/// `kcat -P` prints only the records that fail.
pub fn delivery_report(results: &[ProduceResult]) -> ToolOutput {
    let reason = |result: &ProduceResult| match result {
        ProduceResult::At(..) => None,
        ProduceResult::NoAnswer => Some("Local: Message timed out".to_owned()),
        ProduceResult::Error(code) => Some(match code.as_str() {
            "_MSG_TIMED_OUT" => "Local: Message timed out".to_owned(),
            "_TRANSPORT" => "Local: Broker transport failure".to_owned(),
            "NOT_ENOUGH_REPLICAS" => "Broker: Not enough in-sync replicas".to_owned(),
            "NOT_ENOUGH_REPLICAS_AFTER_APPEND" => {
                "Broker: Message(s) written to insufficient number of in-sync replicas".to_owned()
            }
            "NOT_LEADER_OR_FOLLOWER" => "Broker: Not leader for partition".to_owned(),
            "REQUEST_TIMED_OUT" => "Broker: Request timed out".to_owned(),
            "MESSAGE_TOO_LARGE" => "Broker: Message size too large".to_owned(),
            "INVALID_RECORD" => "Broker: Broker failed to validate record".to_owned(),
            other => format!("Broker: {other}"),
        }),
    };
    let failed = results.iter().filter_map(reason);
    let errors: Vec<String> = failed
        .map(|why| format!("% Delivery failed for message: {why}"))
        .collect();
    if errors.is_empty() {
        ToolOutput::default()
    } else {
        ToolOutput::failure(Vec::new(), errors)
    }
}

/// Maximum letters of a format. It is repeated for each record.
const FORMAT_MAX: usize = 500;
/// Maximum number of keys and values in a format.
const CONTENTS_MAX: usize = 4;

/// The form in which `kcat` prints a record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Template {
    /// `None` is JSON.
    format: Option<String>,
    null: &'static str,
}

/// A record that a consumer prints.
pub struct Printed<'r> {
    pub partition: &'r TopicPartition,
    pub offset: i64,
    pub time: i64,
    pub key: Option<&'r str>,
    pub value: Option<&'r str>,
}

impl Template {
    /// Returns the form of `-f`, or that of `-J` without a format.
    ///
    /// # Errors
    /// If the format is not modelled.
    pub(crate) fn new(format: Option<&str>, shows_nulls: bool) -> Result<Self, String> {
        let text = format.unwrap_or_default().replace("%%", "");
        let is_modelled = |rest: &str| rest.starts_with(['t', 'p', 'o', 'k', 'K', 's', 'S', 'T', 'h']);
        if let Some(rest) = text.split('%').skip(1).find(|rest| !is_modelled(rest)) {
            return Err(format!(
                "kcat -f %{rest:.1} is not modelled: %t, %p, %o, %k, %K, %s, %S, %T and %h are"
            ));
        }
        let contents = text.matches("%s").count() + text.matches("%k").count();
        if format.is_some_and(|format| format.len() > FORMAT_MAX) || contents > CONTENTS_MAX {
            return Err(format!(
                "kcat -f takes at most {FORMAT_MAX} letters, with {CONTENTS_MAX} keys and values"
            ));
        }
        Ok(Self {
            format: format.map(|format| format.strip_suffix('\n').unwrap_or(format).to_owned()),
            null: if shows_nulls { "NULL" } else { "" },
        })
    }

    /// Returns the text of a record. Differs from kcat: it always ends its line, and JSON has no broker.
    pub fn line(&self, record: &Printed<'_>) -> String {
        let (topic, partition) = (&record.partition.topic, record.partition.partition.0);
        let Some(format) = &self.format else {
            let envelope = json!({
                "topic": topic, "partition": partition, "offset": record.offset, "tstype": "create", "ts": record.time,
                "key": record.key, "payload": record.value,
            });
            return envelope.to_string();
        };
        let size = |text: Option<&str>| text.map_or("-1".to_owned(), |text| text.len().to_string());
        let (mut line, mut letters) = (String::new(), format.chars());
        while let Some(letter) = letters.next() {
            line += &match (letter == '%').then(|| letters.next()).flatten() {
                None | Some('%') => letter.to_string(),
                Some('t') => topic.clone(),
                Some('p') => partition.to_string(),
                Some('o') => record.offset.to_string(),
                Some('T') => record.time.to_string(),
                Some('k') => record.key.unwrap_or(self.null).to_owned(),
                Some('s') => record.value.unwrap_or(self.null).to_owned(),
                Some('K') => size(record.key),
                Some('S') => size(record.value),
                // The records of a simulation have no headers.
                Some(_) => String::new(),
            };
        }
        line
    }
}
