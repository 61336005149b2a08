//! Runs transactional producers and members of groups in the agent, and observes them and their coordinators.

use std::fmt;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use sim_tools::command::client::{ClientCommand, RECORD_KEY};
use sim_tools::command::steps::{ConsumerChange, Transacting};
use sim_tools::command::tools::values::Properties;

use super::Cluster;
use super::text::quoted;
use crate::Error;

/// The default of `max.block.ms`, and of `transaction.timeout.ms`.
const MINUTE: Duration = Duration::from_secs(60);
/// The beginnings of the properties that a consumer may have. Others could lead it to another cluster.
const ALLOWED: [&str; 12] = [
    "group.",
    "session.",
    "heartbeat.",
    "max.poll.",
    "partition.assignment.",
    "auto.commit.",
    "auto.offset.",
    "enable.auto.",
    "isolation.",
    "client.id",
    "client.rack",
    "metadata.max.age.ms",
];

/// A state of consumers or of a coordinator, as a text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Observable {
    /// The fewest partitions that one of these consumers has, or the error that has ended one of them.
    Partitions(Vec<String>),
    /// The number of assignments that a consumer has received.
    Assignments(String),
    /// How often a consumer has lost its partitions without a commit.
    Losses(String),
    /// A group at its coordinator, from 4.0 on: `Classic, Stable, members 2`.
    Group(String),
    /// A `transactional.id` at its coordinator: `Ongoing`, `CompleteAbort`.
    Transaction(String),
    /// The offsets that a group has committed: `t-0@5 t-1@2` or `none`.
    Offsets(String),
}

impl fmt::Display for Observable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Partitions(names) if names.len() > 1 => write!(f, "the fewest partitions of {}", names.join(", ")),
            Self::Partitions(names) => write!(f, "the partitions of {}", names.concat()),
            Self::Assignments(name) => write!(f, "the assignments of {name}"),
            Self::Losses(name) => write!(f, "the times that {name} has lost its partitions"),
            Self::Group(id) => write!(f, "group {id}"),
            Self::Transaction(id) => write!(f, "transaction {id}"),
            Self::Offsets(id) => write!(f, "the offsets of group {id}"),
        }
    }
}

/// Returns the request to the agent for an action, and its line in a transcript.
///
/// # Errors
/// With the reason, if the Java clients do not run this action.
pub(crate) fn request(action: &ClientCommand) -> Result<(Value, String), &'static str> {
    let of_member = |name: &String, verb: &str| json!({"op": "member", "client": name, "action": verb});
    match action {
        ClientCommand::Begin(name) => Ok(of_producer(name, "begin")),
        ClientCommand::Transact(name, action, properties) => transact(name, action, properties),
        ClientCommand::Join {
            name,
            topics,
            properties,
        } => {
            if !properties
                .iter()
                .all(|(key, _)| ALLOWED.iter().any(|start| key.starts_with(start)))
            {
                return Err("a consumer takes only the properties of its group, its polls, its offsets and its rack");
            }
            let mut request = of_member(name, "join");
            let fixed = [("client.id".to_owned(), name.clone())];
            (request["topics"], request["properties"]) = (json!(topics), json!([&fixed[..], properties].concat()));
            Ok((request, join_line(name, topics, properties)))
        }
        ClientCommand::Poll(name, Some(0)) => Ok((of_member(name, "pause"), format!("> pause {name}"))),
        ClientCommand::Poll(name, None) => Ok((of_member(name, "resume"), format!("> resume {name}"))),
        ClientCommand::Change(ConsumerChange::Close, name) => Ok((of_member(name, "leave"), format!("> leave {name}"))),
        _ => Err("a consumer can only join, stop polling, poll again and close"),
    }
}

/// Returns the line of a new member. It has words for the group, the protocol and the assignor, and then the other properties.
fn join_line(name: &str, topics: &[String], properties: &Properties) -> String {
    let value = |key: &str| {
        let last = properties.iter().rfind(|(name, _)| name == key);
        last.map(|(_, value)| value.replace(' ', ""))
    };
    let protocol = value("group.protocol").map_or("classic".to_owned(), |name| name.to_lowercase());
    let (key, default) = match protocol.as_str() {
        "consumer" => ("group.remote.assignor", "uniform"),
        _ => ("partition.assignment.strategy", "range,cooperative-sticky"),
    };
    let mut words = vec![
        format!("> join {name} group={}", value("group.id").unwrap_or_default()),
        format!(
            "protocol={protocol} assignor={}",
            value(key).as_deref().unwrap_or(default)
        ),
        format!("topics={} library=java commit=auto", topics.join(",")),
    ];
    let others = properties
        .iter()
        .filter(|(name, _)| !["group.id", "group.protocol", key].contains(&name.as_str()));
    words.extend(others.map(|(name, value)| format!("{name}={value}")));
    words.join(" ")
}

fn of_producer(name: &str, verb: &str) -> (Value, String) {
    (
        json!({"op": "transact", "client": name, "action": verb}),
        format!("> {name} {verb}"),
    )
}

fn transact(name: &str, action: &Transacting, properties: &Properties) -> Result<(Value, String), &'static str> {
    if properties
        .iter()
        .any(|(key, value)| key == "library" && value != "java")
    {
        return Err("transactional producers run only with the Java client");
    }
    Ok(match action {
        Transacting::Init { id, timeout } => {
            let (mut request, line) = of_producer(name, "init");
            let timeout = timeout
                .map_or(MINUTE.as_millis() as u64, |time| time.micros() / 1_000)
                .to_string();
            let fixed = [("transactional.id", id), ("transaction.timeout.ms", &timeout)];
            let given = properties.iter().filter(|(key, _)| key == "max.block.ms");
            request["properties"] = json!(
                given
                    .map(|(key, value)| (key.as_str(), value))
                    .chain(fixed)
                    .collect::<Vec<_>>()
            );
            (
                request,
                format!("{line} transactional.id={id} timeout={timeout} library=java"),
            )
        }
        Transacting::Write {
            topic,
            partition,
            value,
        } => {
            let (mut request, line) = of_producer(name, "produce");
            (request["topic"], request["partition"], request["value"]) =
                (json!(topic), json!(partition.0), json!(value));
            if properties.iter().any(|(name, _)| name == RECORD_KEY) {
                return Err("records with keys in transactions are not run");
            }
            (request, format!("{line} {topic}-{} {}", partition.0, quoted(value)))
        }
        Transacting::Commit => of_producer(name, "commit"),
        Transacting::Abort => of_producer(name, "abort"),
        Transacting::Offset {
            group,
            topic,
            partition,
            offset,
        } => {
            let (mut request, line) = of_producer(name, "offset");
            (request["group"], request["topic"]) = (json!(group), json!(topic));
            (request["partition"], request["offset"]) = (json!(partition.0), json!(offset));
            (request, format!("{line} {group} {topic}-{} {offset}", partition.0))
        }
    })
}

impl Cluster {
    /// Returns `ok`, or the error that the client reports.
    pub(super) fn application(&mut self, action: &ClientCommand) -> Result<String, Error> {
        let (request, line) = request(action).map_err(Error::new)?;
        let (began, is_init) = (self.transcript.now(), request["action"] == "init");
        let is_member = request["op"] == "member";
        let result = self.result(request)?;
        let is_silent = is_member || is_init && result == "ok";
        self.transcript
            .add_at(began, if is_silent { line } else { format!("{line} -> {result}") });
        Ok(result)
    }

    /// Begins a call of a transactional producer, and does not wait for its end.
    pub(crate) fn begin_call(&mut self, action: &ClientCommand) -> Result<(), Error> {
        let (mut request, line) = request(action).map_err(Error::new)?;
        request["op"] = "begin-call".into();
        self.transcript.add(format!("# without waiting: {line}"));
        self.result(request).map(drop)
    }

    /// Waits for the end of such a call, and returns `ok` or its error.
    pub(crate) fn end_call(&mut self, action: &ClientCommand) -> Result<String, Error> {
        let (mut request, line) = request(action).map_err(Error::new)?;
        request["op"] = "end-call".into();
        let result = self.result(request)?;
        self.transcript.add(format!("{line} -> {result}"));
        Ok(result)
    }

    /// Returns a state, or the reason why it is unknown.
    pub(crate) fn observe(&mut self, subject: &Observable) -> String {
        let result = self.result(json!({"op": "observe", "subject": subject}));
        result.unwrap_or_else(|error| error.message)
    }

    fn result(&mut self, mut request: Value) -> Result<String, Error> {
        let mut properties = request["properties"].as_array().cloned().unwrap_or_default();
        properties.push(json!(["bootstrap.servers", self.bootstrap()]));
        request["properties"] = properties.into();
        let response = self.agent_response(&request, MINUTE * 2)?;
        Ok(response["result"].as_str().unwrap_or_default().to_owned())
    }
}
