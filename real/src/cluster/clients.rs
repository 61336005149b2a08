//! Produces and consumes with Kafka's Java clients in the agent.

use std::time::Duration;

use serde_json::{Value, json};
use sim_formats::recording::shorten;
use sim_tools::command::client::{ClientCommand, Produce};
use sim_tools::command::steps::{Isolation, Transacting};
use sim_tools::ids::TopicPartition;
use sim_tools::tools::output::ToolOutput;

use super::text::{list, quoted};
use super::{Cluster, Listener};
use crate::Error;

/// The producer of recordings: it is not idempotent, and gives a record up after 10 s.
const PRODUCER: [(&str, &str); 5] = [
    ("acks", "all"),
    ("enable.idempotence", "false"),
    ("linger.ms", "0"),
    ("delivery.timeout.ms", "10000"),
    ("request.timeout.ms", "5000"),
];
/// The time for which a consumer of a recording waits for a leader, and for its records.
const READ: Duration = Duration::from_secs(10);

/// Returns why a recording cannot have an action of a client. Only a plan observes the members of groups.
pub(crate) fn unsupported(action: &ClientCommand) -> Option<&'static str> {
    match action {
        ClientCommand::Produce(_) | ClientCommand::Consume(..) => None,
        ClientCommand::Transact(_, Transacting::Offset { .. }, _) => Some("offsets in transactions are not run"),
        ClientCommand::Begin(_) | ClientCommand::Transact(..) => super::applications::request(action).err(),
        _ => Some("members of consumer groups are not run in the background"),
    }
}

/// The records that a consumer has read.
pub(crate) struct ConsumedRecords {
    /// The offsets and values.
    pub records: Vec<(i64, String)>,
    /// Whether it has reached the end of the partition.
    pub is_complete: bool,
}

impl Cluster {
    pub(super) fn client(&mut self, action: &ClientCommand) -> Result<ToolOutput, Error> {
        Ok(ToolOutput::success(match action {
            ClientCommand::Produce(produce) => {
                let results = produce
                    .values
                    .iter()
                    .map(|value| self.produce_one(produce, value.as_deref()));
                results.collect::<Result<_, _>>()?
            }
            ClientCommand::Consume(partition, isolation) => texts(&self.consume(partition, *isolation, READ)?),
            other => vec![self.application(other)?],
        }))
    }

    /// Sends records, and does not wait for their responses.
    pub(crate) fn send(&mut self, produce: &Produce) -> Result<(), Error> {
        Error::refuse_if(super::guard::of_settings(&produce.properties))?;
        let mut properties: Vec<(&str, &str)> = all_properties(produce).collect();
        let has_default = properties.contains(&("enable.idempotence", "default"));
        properties.retain(|(key, _)| !has_default || *key != "enable.idempotence");
        let (servers, block) = (self.bootstrap(), property(produce, "delivery.timeout.ms"));
        properties.extend([("bootstrap.servers", servers.as_str()), ("max.block.ms", block)]);
        let request = json!({
            "op": "send",
            "client": producer(produce),
            "properties": properties,
            "topic": produce.topic,
            "partition": produce.partition,
            "key": produce.key,
            "values": produce.values,
        });
        self.agent_response(&request, delivery(produce)).map(drop)
    }

    /// Waits for the responses to the records that were sent, and returns them as a recording shows them.
    pub(crate) fn results(&mut self, produce: &Produce) -> Result<Vec<String>, Error> {
        let request = json!({"op": "results", "client": producer(produce), "close": produce.client.is_none()});
        let response = self.agent_response(&request, delivery(produce))?;
        Ok(serde_json::from_value(response["results"].clone()).unwrap_or_default())
    }

    /// Reads a partition to its end.
    pub(crate) fn consume(
        &mut self,
        partition: &TopicPartition,
        isolation: Isolation,
        limit: Duration,
    ) -> Result<ConsumedRecords, Error> {
        let (level, word) = match isolation {
            Isolation::ReadCommitted => ("read_committed", " read_committed"),
            Isolation::ReadUncommitted => ("read_uncommitted", ""),
        };
        let request = json!({
            "op": "consume",
            "topic": partition.topic,
            "partition": partition.partition.0,
            "limit": limit.as_millis() as u64,
            "properties": [
                ["bootstrap.servers", self.bootstrap()],
                ["isolation.level", level],
                ["auto.offset.reset", "earliest"],
                ["allow.auto.create.topics", "false"],
            ],
        });
        let began = self.transcript.now();
        let response = self.agent_response(&request, limit * 3)?;
        let read = ConsumedRecords {
            records: serde_json::from_value(response["records"].clone()).unwrap_or_default(),
            is_complete: response["is_complete"] == true,
        };
        let got = if read.records.is_empty() {
            "(nothing)".to_owned()
        } else {
            texts(&read).join(" ")
        };
        self.transcript
            .add_at(began, format!("> consume {partition}{word} -> {got}"));
        Ok(read)
    }

    /// Writes a record in a batch of its own, as the producer of recordings does.
    fn produce_one(&mut self, produce: &Produce, value: Option<&str>) -> Result<String, Error> {
        let one = Produce {
            values: vec![value.map(str::to_owned)],
            ..produce.clone()
        };
        let began = self.transcript.now();
        self.send(&one)?;
        let result = self.results(&one)?.concat();
        self.transcript
            .add_at(began, format!("> {} -> {result}", line(produce, value)));
        Ok(result)
    }

    /// Returns the addresses of the brokers that are awake, or else of all.
    pub(crate) fn bootstrap(&self) -> String {
        let awake = self.awake();
        let brokers = if awake.is_empty() { &self.head().brokers } else { &awake };
        list(brokers.iter().map(|id| self.layout.relayed(Listener::Broker(*id))))
    }

    /// Returns the response to a request that ends by itself within `time`.
    pub(crate) fn agent_response(&mut self, request: &Value, time: Duration) -> Result<Value, Error> {
        let response = self.call_agent(request, time.saturating_add(self.patience.limit))?;
        response.ok_or_else(|| Error::new("a Java client has exceeded its own timeout"))
    }
}

fn texts(read: &ConsumedRecords) -> Vec<String> {
    let text = |(offset, value): &(i64, String)| format!("{offset}:{}", shorten(value).replace('\n', "\\n"));
    read.records.iter().map(text).collect()
}

/// Returns the name of a producer in the agent. Other properties mean another producer.
fn producer(produce: &Produce) -> String {
    format!("{:?} {:?}", produce.client, produce.properties)
}

fn all_properties(produce: &Produce) -> impl DoubleEndedIterator<Item = (&str, &str)> {
    let given = produce.properties.iter();
    PRODUCER
        .into_iter()
        .chain(given.map(|(key, value)| (key.as_str(), value.as_str())))
}

fn property<'p>(produce: &'p Produce, name: &str) -> &'p str {
    let found = all_properties(produce).rfind(|(key, _)| *key == name);
    found.map_or("", |(_, value)| value)
}

fn delivery(produce: &Produce) -> Duration {
    Duration::from_millis(property(produce, "delivery.timeout.ms").parse().unwrap_or(0))
}

/// Returns the action as a recording has it: `produce acks=all timeout=3 t-0 key=k 'a'`.
fn line(produce: &Produce, value: Option<&str>) -> String {
    let acks = property(produce, "acks").replace("-1", "all");
    let mut words = vec![format!("produce acks={acks}")];
    words.extend(
        produce
            .client
            .iter()
            .map(|name| format!("client={}", name.replace(' ', "-"))),
    );
    let seconds = delivery(produce).as_secs();
    words.extend((seconds != 10).then(|| format!("timeout={seconds}")));
    let others = produce
        .properties
        .iter()
        .filter(|(key, _)| key == "retries" || key.contains('.'));
    let others = others.filter(|(key, _)| !key.ends_with(".timeout.ms"));
    words.extend(others.map(|(key, value)| format!("{key}={value}")));
    words.push(produce.target());
    words.extend(produce.key.iter().map(|key| format!("key={key}")));
    words.push(value.map_or_else(|| "(null)".to_owned(), quoted));
    words.join(" ")
}
