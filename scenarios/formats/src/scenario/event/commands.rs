//! Converts the events of a script, which are the stored form of commands, to [`Command`].

use std::ops::Range;

use models::config::Config;
use models::terms::ids::TopicIndex;
use serde_json::json;
use sim_core::Span;
use sim_tools::command::client::{ClientCommand, Produce};
use sim_tools::command::disks::{DiskCommand, ReplicaChange};
use sim_tools::command::process::{DiskChange, LinkChange, ProcessChange, ProcessCommand};
use sim_tools::command::{Command, Words, lines};
use sim_tools::deployment::Process;
use sim_tools::ids::{NodeId, PartitionIndex, TopicPartition};
use sim_tools::tools::output::comma_list;
use sim_tools::tools::partitioner::partition_of_key;

use super::disks::directory_index;
use super::{Disk, ElectionKind, Event, StopKind};
use crate::scenario::config_value::ConfigValue;
use crate::scenario::schema::Topic;

impl Event {
    /// Returns the changes of processes, disks and links that the event stands for.
    pub fn faults(&self) -> Vec<ProcessCommand> {
        let change = |change, node: &NodeId| ProcessCommand::change(change, *node);
        let link = |change, (from, to): (NodeId, NodeId)| ProcessCommand::Link(change, from, to);
        let server = |change| ProcessCommand::Change(change, vec![Process::ZooKeeper(0)], Vec::new());
        vec![match self {
            Self::Stop { broker, how, .. } => change(how.change(), broker),
            Self::Start {
                broker,
                disk: Disk::Wiped,
                ..
            } => {
                return vec![
                    change(ProcessChange::Wipe, broker),
                    change(ProcessChange::Start, broker),
                ];
            }
            Self::Start { broker, .. } => change(ProcessChange::Start, broker),
            Self::Pause { broker, .. } => change(ProcessChange::Pause, broker),
            Self::Resume { broker, .. } => change(ProcessChange::Resume, broker),
            Self::Cut { between, .. } => link(LinkChange::Cut, *between),
            Self::CutOneWay { from, to, .. } => link(LinkChange::CutOneWay, (*from, *to)),
            Self::Heal { between, .. } => between.map_or(ProcessCommand::HealAll, |ends| link(LinkChange::Heal, ends)),
            Self::Reset { between, .. } => link(LinkChange::Reset, *between),
            Self::SlowLink { between, by, .. } => link(LinkChange::Slow(Span::from_us(by.micros())), *between),
            Self::PowerAll { .. } => ProcessCommand::PowerAll,
            Self::DirFail { broker, .. } => ProcessCommand::Disk(DiskChange::Fail, *broker),
            Self::FullDisk { broker, .. } => ProcessCommand::Disk(DiskChange::Full, *broker),
            Self::SlowDisk { broker, .. } => ProcessCommand::Disk(DiskChange::Stall, *broker),
            Self::StopZooKeeper { .. } => server(ProcessChange::Kill),
            Self::StartZooKeeper { .. } => server(ProcessChange::Start),
            Self::Snapshot { node, .. } => ProcessCommand::Snapshot(*node),
            _ => return self.disk_command().map(ProcessCommand::Files).into_iter().collect(),
        }]
    }

    /// Returns the command of an event that changes files or log directories.
    pub fn disk_command(&self) -> Option<DiskCommand> {
        macro_rules! of_replica {
            ($($kind:ident { $($field:ident),* } => $change:expr,)*) => {
                match self {
                    $(Self::$kind { broker, topic, partition, $($field,)* .. } => {
                        Some(DiskCommand::Replica(*broker, TopicPartition::new(topic, *partition), $change))
                    })*
                    Self::ChangeDirectory { broker, directory, change, .. } => {
                        Some(DiskCommand::Directory(*broker, directory.map(directory_index), change.of_model()))
                    }
                    _ => None,
                }
            };
        }
        of_replica! {
            Damage { batch, part } => part.change(*batch),
            Shorten { batch, inside, indexed } => batch.shortening(*inside, *indexed),
            RemoveFile { file, segment } => file.change(*segment),
            SpoilFile { file, number } => file.change(*number),
            Roll {} => ReplicaChange::Roll,
            MoveReplica { directory } => ReplicaChange::Move(directory_index(*directory)),
        }
    }

    /// Returns the command of an operator or a client that the event stands for, with its sentence in the journal.
    /// `partitions` returns the number of partitions that a topic has now.
    pub fn command(&self, partitions: &dyn Fn(&str) -> u32) -> Option<(Result<Command, String>, String)> {
        let (words, sentence) = match self {
            Self::ProduceBatch { .. } => return self.batch(partitions).map(|(batch, sentence)| (Ok(batch), sentence)),
            Self::Elect {
                topic, partition, kind, ..
            } => {
                let kind = match kind {
                    ElectionKind::Preferred => "preferred",
                    ElectionKind::Unclean => "unclean",
                };
                let (numbers, name) = selected(topic, *partition, partitions(topic));
                (
                    lines::elect(kind, topic, numbers),
                    format!("elect {kind} leaders: {name}"),
                )
            }
            Self::CancelReassignment { topic, partition, .. } => {
                let (numbers, name) = selected(topic, *partition, partitions(topic));
                (
                    lines::cancel_reassignment(topic, numbers),
                    format!("cancel the reassignment of {name}"),
                )
            }
            _ => self
                .on_topics()
                .or_else(|| self.on_replicas())
                .or_else(|| self.on_settings())?,
        };
        Some((words.try_into(), sentence))
    }

    /// Returns the line of an event about topics and their records.
    fn on_topics(&self) -> Option<(Words, String)> {
        Some(match self {
            Self::CreateTopic { topic, .. } => (creation(topic), format!("create topic {}", topic.name)),
            Self::AddPartitions { topic, partitions, .. } => (
                Words::new("kafka-topics", ["--alter", "--topic", topic]).with("--partitions", partitions),
                format!("alter {topic}: {partitions} partitions"),
            ),
            Self::DeleteTopic { topic, .. } => (lines::delete_topic(topic), format!("delete topic {topic}")),
            Self::DeleteRecords {
                topic,
                partition,
                below,
                ..
            } => {
                let sentence = match below {
                    Some(offset) => format!("delete the records of {topic}-{partition} below offset {offset}"),
                    None => format!("delete all records of {topic}-{partition}"),
                };
                (lines::delete_records(topic, *partition, *below), sentence)
            }
            _ => return None,
        })
    }

    /// Returns the line of an event about the replicas of topics and of the metadata log.
    fn on_replicas(&self) -> Option<(Words, String)> {
        Some(match self {
            Self::ProposeReassignment { topic, among, .. } => {
                let words =
                    Words::new("kafka-reassign-partitions", ["--generate"]).with("--broker-list", comma_list(among));
                let topics = json!({"version": 1, "topics": [{"topic": topic}]}).to_string();
                let words = words.with_file("--topics-to-move-json-file", "topics.json", topics);
                (words, format!("propose a reassignment of {topic}"))
            }
            Self::Reassign {
                topic,
                to,
                additional,
                throttle,
                ..
            } => {
                let mut words = lines::reassign(&["--execute"], topic, to);
                words.args.extend(additional.then(|| "--additional".to_owned()));
                let one =
                    |(number, replicas): (_, &Vec<NodeId>)| format!("{topic}-{number} to {}", comma_list(replicas));
                let moves: Vec<String> = to.iter().map(one).collect();
                (
                    words.with_some("--throttle", *throttle),
                    format!("reassign {}", moves.join(", ")),
                )
            }
            Self::VerifyReassignment { topic, to, .. } => (
                lines::reassign(&["--verify"], topic, to),
                format!("verify the reassignment of {topic}"),
            ),
            Self::ListReassignments { .. } => (
                Words::new("kafka-reassign-partitions", ["--list"]),
                "list reassignments".to_owned(),
            ),
            Self::AddController { controller, .. } => (
                Words::new(
                    "kafka-metadata-quorum",
                    [
                        "--command-config",
                        &format!("node-{controller}.properties"),
                        "add-controller",
                    ],
                ),
                format!("add controller {controller}"),
            ),
            Self::RemoveController { controller, .. } => (
                Words::new("kafka-metadata-quorum", ["remove-controller"]).with("--controller-id", controller),
                format!("remove controller {controller}"),
            ),
            _ => return None,
        })
    }

    /// Returns the line of an event about settings.
    fn on_settings(&self) -> Option<(Words, String)> {
        let configs = |kind: &str, name: Option<String>, verb: &str| {
            let entity = name.map_or_else(
                || vec!["--entity-default".to_owned()],
                |name| vec!["--entity-name".to_owned(), name],
            );
            let args = ["--entity-type", kind].map(str::to_owned).into_iter().chain(entity);
            Words::new("kafka-configs", args.chain([verb.to_owned()]))
        };
        let of_brokers = |id: &Option<NodeId>, verb| {
            let whose = id.map_or_else(|| "all brokers".to_owned(), |id| format!("broker {id}"));
            (configs("brokers", id.map(|id| id.to_string()), verb), whose)
        };
        let pair = |key: &str, value: &ConfigValue| match value.to_string() {
            list if list.contains(',') => format!("{key}=[{list}]"),
            single => format!("{key}={single}"),
        };
        Some(match self {
            Self::AlterBrokerConfig { broker, key, value, .. } => match (of_brokers(broker, "--alter"), value) {
                ((words, whose), Some(value)) => (
                    words.with("--add-config", pair(key, value)),
                    format!("alter {whose}: {key}={value}"),
                ),
                ((words, whose), None) => (
                    words.with("--delete-config", key),
                    format!("alter {whose}: without {key}"),
                ),
            },
            Self::DescribeBrokerConfig { broker, .. } => {
                let (words, whose) = of_brokers(broker, "--describe");
                (words, format!("describe the settings of {whose}"))
            }
            Self::DescribeConfig { topic, .. } => (
                configs("topics", Some(topic.clone()), "--describe"),
                format!("describe the settings of {topic}"),
            ),
            _ => return None,
        })
    }

    /// Returns the command of a batch, with its sentence.
    fn batch(&self, partitions: &dyn Fn(&str) -> u32) -> Option<(Command, String)> {
        let Self::ProduceBatch {
            topic,
            partition,
            key,
            value,
            records,
            numbered,
            tombstone,
            ..
        } = self
        else {
            return None;
        };
        let by_key = || key.as_ref().map(|key| partition_of_key(key, partitions(topic)).into());
        let partition = TopicPartition::new(topic, partition.or_else(by_key).unwrap_or_default());
        let what = match (records, key) {
            (_, Some(key)) if *tombstone => format!("a tombstone for key {key}"),
            (1, Some(key)) => format!("{value} with key {key}"),
            (1, None) => value.clone(),
            _ => format!("{records} records"),
        };
        let text = |number| {
            if *numbered && *records > 1 {
                format!("{value}{number}")
            } else {
                value.clone()
            }
        };
        let sentence = format!("fresh client writes {what} to {partition} (acks=all)");
        let values = (1..=*records)
            .map(|number| (!tombstone).then(|| text(number)))
            .collect();
        let key = key.clone();
        Some((
            Command::Client(ClientCommand::Produce(Produce::new(partition, key, values))),
            sentence,
        ))
    }
}

impl StopKind {
    /// Returns the change of the process.
    pub fn change(self) -> ProcessChange {
        match self {
            Self::Clean => ProcessChange::Stop,
            Self::Kill => ProcessChange::Kill,
            Self::PowerLoss => ProcessChange::PowerLoss,
        }
    }
}

/// Returns the line that creates a topic.
fn creation(topic: &Topic) -> Words {
    let row = |replicas: &Vec<NodeId>| comma_list(replicas).replace(',', ":");
    let rows = topic
        .assignment
        .as_ref()
        .map(|rows| rows.iter().map(row).collect::<Vec<_>>().join(","));
    let words =
        Words::new("kafka-topics", ["--create", "--topic", &topic.name]).with_some("--replica-assignment", rows);
    let numbered = words
        .with_some("--partitions", topic.partitions)
        .with_some("--replication-factor", topic.replication);
    let settings = topic.config.iter();
    settings.fold(numbered, |words, (name, value)| {
        words.with("--config", format!("{name}={value}"))
    })
}

impl Topic {
    /// Returns the command that creates the topic with the replicas that it has in a configuration, if it is in there.
    pub fn creation(&self, config: &Config) -> Option<Command> {
        let index = config.topics.iter().position(|known| known.name == self.name)?;
        let rows = config.partitions_of(TopicIndex(index as u16));
        let assigned = Topic {
            assignment: Some(rows.map(|id| config.placed(id).assignment.to_vec()).collect()),
            partitions: None,
            replication: None,
            ..self.clone()
        };
        creation(&assigned).try_into().ok()
    }
}

/// Returns one partition or all of them, and their name in sentences.
fn selected(topic: &str, only: Option<PartitionIndex>, count: u32) -> (Range<u32>, String) {
    match only {
        Some(PartitionIndex(number)) => (number..number + 1, format!("{topic}-{number}")),
        None => (0..count, topic.to_owned()),
    }
}
