//! The events of a script.

mod admin;
mod clients;
mod commands;
mod disks;

use serde::{Deserialize, Serialize};
use sim_text::input::time_span::TimeSpan;
use sim_tools::command::steps::{ConsumerChange, Isolation, Transacting, is_first};
use sim_tools::groups::Protocol;
use sim_tools::ids::{NodeId, PartitionIndex};

use crate::scenario::config_value::ConfigValue;
use crate::scenario::defaults::is_default;
use crate::scenario::schema::{Acks, Reset, Topic};

pub use admin::{AdminCommand, ElectionKind, Moves};
pub use disks::{BatchPart, LogDirChange, LogPosition, RemovedFile, SpoiledFile};

/// Events happen in the order of the file. Every event except `Wait` and `Label` also takes `at: "20s"`, the earliest virtual time at
/// which it happens. An operator's event prints what Kafka's tool prints.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub enum Event {
    /// Ends the process of a broker or a controller. Example: `Stop(broker: 1, how: Kill)`.
    Stop {
        broker: NodeId,
        /// How the process ends.
        how: StopKind,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Starts a stopped broker or controller. Example: `Start(broker: 1, disk: Wiped)`.
    Start {
        broker: NodeId,
        /// The content of its disk.
        #[serde(default)]
        disk: Disk,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Suspends the process of a broker (`SIGSTOP`). Its connections stay open. Example: `Pause(broker: 1)`.
    Pause {
        broker: NodeId,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Resumes a paused broker (`SIGCONT`). Example: `Resume(broker: 1)`.
    Resume {
        broker: NodeId,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Drops all packets between two nodes, both ways. Their connections stay open. Example: `Cut(between: (1, 3))`.
    Cut {
        /// The two nodes.
        between: (NodeId, NodeId),
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Drops all packets from one node to another. Example: `CutOneWay(from: 1, to: 3)`.
    CutOneWay {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Restores cut links. Example: `Heal(between: (1, 3))`.
    Heal {
        /// The two nodes. Default: all cut links.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        between: Option<(NodeId, NodeId)>,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Breaks the connections between two nodes. In-flight messages are lost. Example: `Reset(between: (1, 3))`.
    Reset {
        /// The two nodes.
        between: (NodeId, NodeId),
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Adds latency between two nodes. Example: `SlowLink(between: (1, 3), by: "200ms")`.
    SlowLink {
        /// The two nodes.
        between: (NodeId, NodeId),
        /// Additional latency in each direction. `0s` removes it.
        by: TimeSpan,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Adds latency to one kind of messages, so that others overtake them. Example: `SlowMessages(broker: 1, of: Metadata, by: "2s")`.
    SlowMessages {
        /// The broker that sends or receives them. Default: all brokers.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        broker: Option<NodeId>,
        /// The kind of messages.
        of: Traffic,
        /// Additional latency in each direction. `0s` removes it.
        by: TimeSpan,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Lets the producers in `clients` send no new record for some time. Example: `PauseWrites(lasts: "10s")`.
    PauseWrites {
        /// The time after which they go on.
        lasts: TimeSpan,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Waits until the state of the cluster no longer changes. Example: `Settle(label: "failed-over")`.
    Settle {
        /// Label for the moment after this event.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        label: Option<String>,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Lets this much virtual time pass. Time without work is skipped, so even `"48h"` is quick, except with a quorum of controllers
    /// or `protocol: Zab`. Example: `Wait("1.5s")`.
    Wait(TimeSpan),
    /// Names this point in time, for `--at label:before`. Example: `Label("before")`.
    Label(String),
    /// An operator requests a leader election (`kafka-leader-election`). Example: `Elect(topic: "t", kind: Preferred)`.
    Elect {
        /// Name of the topic.
        topic: String,
        /// The partition. Default: all partitions of the topic.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partition: Option<PartitionIndex>,
        /// Type of the election.
        kind: ElectionKind,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator changes a topic setting (`kafka-configs --alter`). Example:
    /// `AlterConfig(topic: "t", key: "min.insync.replicas", value: 2)`.
    AlterConfig {
        /// Name of the topic.
        topic: String,
        /// Property name of the setting.
        key: String,
        /// The new value.
        value: ConfigValue,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator changes a dynamic setting of brokers (`kafka-configs --entity-type brokers --alter`). Example:
    /// `AlterBrokerConfig(key: "min.insync.replicas", value: 2)`.
    AlterBrokerConfig {
        /// The broker. Default: all brokers of the cluster (`--entity-default`).
        #[serde(default, skip_serializing_if = "Option::is_none")]
        broker: Option<NodeId>,
        /// Property name of the setting.
        key: String,
        /// The new value. Without a value, deletes the setting (`--delete-config`).
        #[serde(default, skip_serializing_if = "Option::is_none")]
        value: Option<ConfigValue>,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator describes the dynamic settings of brokers (`kafka-configs --describe`). Example: `DescribeBrokerConfig()`.
    DescribeBrokerConfig {
        /// The broker. Default: the settings of the whole cluster (`--entity-default`).
        #[serde(default, skip_serializing_if = "Option::is_none")]
        broker: Option<NodeId>,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator creates a topic (`kafka-topics --create`). Example:
    /// `CreateTopic(topic: (name: "t", partitions: 3, replication: 2))`.
    CreateTopic {
        /// The topic, as in `topics`.
        topic: Topic,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator describes the settings of a topic (`kafka-configs --describe`). Example: `DescribeConfig(topic: "t")`.
    DescribeConfig {
        /// Name of the topic.
        topic: String,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator generates a reassignment (`kafka-reassign-partitions --generate`). Example:
    /// `ProposeReassignment(topic: "t", among: [1, 2, 4])`.
    ProposeReassignment {
        /// Name of the topic.
        topic: String,
        /// The brokers that may get replicas.
        among: Vec<NodeId>,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator starts a reassignment (`kafka-reassign-partitions --execute`). Example:
    /// `Reassign(topic: "t", to: {0: [1, 2, 4]})`.
    Reassign {
        /// Name of the topic.
        topic: String,
        /// The target replicas of the partitions, the preferred leader first.
        to: Moves,
        /// Whether the reassignment may start while another one is in progress (`--additional`).
        #[serde(default, skip_serializing_if = "is_default")]
        additional: bool,
        /// Bytes per second (`--throttle`). It limits each broker that sends or receives the new replicas.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        throttle: Option<u64>,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator verifies the progress of a reassignment (`--verify`). Example:
    /// `VerifyReassignment(topic: "t", to: {0: [1, 2, 4]})`.
    VerifyReassignment {
        /// Name of the topic.
        topic: String,
        /// The target replicas of the partitions.
        to: Moves,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator cancels a reassignment (`--cancel`). Example: `CancelReassignment(topic: "t")`.
    CancelReassignment {
        /// Name of the topic.
        topic: String,
        /// The partition. Default: all partitions of the topic.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partition: Option<PartitionIndex>,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator lists the reassignments in progress (`--list`). Example: `ListReassignments()`.
    ListReassignments {
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator adds partitions to a topic (`kafka-topics --alter --partitions`). Example:
    /// `AddPartitions(topic: "t", partitions: 6)`.
    AddPartitions {
        /// Name of the topic.
        topic: String,
        /// The new total number of partitions.
        partitions: u32,
        /// Replicas of each new partition, the preferred leader first. Default: the cluster places them.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        assignment: Option<Vec<Vec<NodeId>>>,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator deletes a topic (`kafka-topics --delete`). Example: `DeleteTopic(topic: "t")`.
    DeleteTopic {
        /// Name of the topic.
        topic: String,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator deletes the oldest records of a partition (`kafka-delete-records`). Example:
    /// `DeleteRecords(topic: "t", below: 5)`.
    DeleteRecords {
        /// Name of the topic.
        topic: String,
        /// The partition. Default: the first partition.
        #[serde(default, skip_serializing_if = "is_first")]
        partition: PartitionIndex,
        /// Deletes the records below this offset. Default: all committed records (`-1`).
        #[serde(default, skip_serializing_if = "Option::is_none")]
        below: Option<u32>,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator adds a controller to the voters (`kafka-metadata-quorum add-controller`, KIP-853). Example:
    /// `AddController(controller: 104)`.
    AddController {
        controller: NodeId,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// An operator removes a controller from the voters (`kafka-metadata-quorum remove-controller`). Example:
    /// `RemoveController(controller: 101)`.
    RemoveController {
        controller: NodeId,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// A client writes one record. Example: `Produce(topic: "t", value: "a")`.
    Produce {
        /// The name of a producer of the scenario. Default: a new client, which requests metadata first.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        client: Option<String>,
        /// Name of the topic.
        topic: String,
        /// The partition. Default: the first partition.
        #[serde(default, skip_serializing_if = "is_first")]
        partition: PartitionIndex,
        /// Value of the record.
        value: String,
        /// The `acks` of a new client. A producer of the scenario has its own.
        #[serde(default)]
        acks: Acks,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// A new client writes a batch of records with `acks=all`. Example: `ProduceBatch(topic: "t", value: "a", records: 30)`.
    ProduceBatch {
        /// Name of the topic.
        topic: String,
        /// The partition. Default: the partition of the key, or else the first one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partition: Option<PartitionIndex>,
        /// The key of all records. It selects the partition as in Kafka's producer.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        key: Option<String>,
        /// The value of a single record. Several records have numbers behind it.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        value: String,
        /// Number of records. Default: 1.
        #[serde(default = "one", skip_serializing_if = "is_one")]
        records: u32,
        /// Whether the values of several records have numbers. Otherwise all have the same value. Default: `true`.
        #[serde(default = "yes", skip_serializing_if = "is_yes")]
        numbered: bool,
        /// Whether the records have no value, so that a compaction deletes their key.
        #[serde(default, skip_serializing_if = "is_default")]
        tombstone: bool,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Starts a consumer, which joins a group, reads, and commits every 5 s. It ends with an error if the coordinator refuses it, or
    /// if it has `reset: None` and no offset. Example: `Consume(consumer: "c1", group: "g", topics: ["t"])`.
    Consume {
        /// Name of the consumer, unique among those that run.
        consumer: String,
        /// `group.id`
        group: String,
        /// Names of the topics.
        topics: Vec<String>,
        /// `range`, `roundrobin`, `sticky` or `cooperative-sticky`, or a list such as `"cooperative-sticky,range"`. With
        /// `protocol: Consumer` it is `uniform` or `range`. Default: `range`, or `uniform` with `protocol: Consumer`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        assignor: Option<String>,
        /// `group.protocol`. `Consumer` needs Kafka 4.0.
        #[serde(default, skip_serializing_if = "is_default")]
        protocol: Protocol,
        /// Where it begins without a committed offset.
        #[serde(default)]
        reset: Reset,
        /// `isolation.level`
        #[serde(default, skip_serializing_if = "is_default")]
        isolation: Isolation,
        /// `session.timeout.ms`, for the classic protocol. Default: that of the release, 45 s from 3.0 on.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        session: Option<TimeSpan>,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Ends, suspends or resumes the process of a consumer. Example: `ChangeConsumer(consumer: "c1", change: Kill)`.
    ChangeConsumer {
        /// Name of the consumer.
        consumer: String,
        change: ConsumerChange,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// A transactional producer takes one step. It is a Java client, so from 4.0 on each transaction has its own epoch. From 4.1 on
    /// it continues after a timeout with `Abort`. Example: `Transaction(client: "a", does: Init(id: "x"))`.
    Transaction {
        /// Name of the client.
        client: String,
        /// The action.
        does: Transacting,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Runs a command of Kafka's tools or of the shell, and prints its output (see `docs/shell.md`). `ls` lists a log directory, and
    /// `.join c1 t group.id=g group.instance.id=a commit=each` starts a consumer with any property. Example:
    /// `Run(command: "kafka-consumer-groups --describe --group g")`.
    Run {
        /// The command line, such as `kafka-consumer-groups --list`.
        command: String,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// All hosts lose power at the same moment. Example: `PowerAll()`.
    PowerAll {
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Stops a server of the ZooKeeper ensemble. Example: `StopZooKeeper()`.
    StopZooKeeper {
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Starts a stopped server of the ZooKeeper ensemble. Example: `StartZooKeeper()`.
    StartZooKeeper {
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Replaces the start of a node's metadata log by a snapshot (KIP-630). It needs a quorum of controllers. Example:
    /// `Snapshot(node: 101)`.
    Snapshot {
        /// Id of the controller or broker.
        node: NodeId,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// All log directories of a broker fail. Example: `DirFail(broker: 1)`.
    DirFail {
        broker: NodeId,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// The disk of a broker is full, until `ChangeDirectory` frees it. Example: `FullDisk(broker: 1)`.
    FullDisk {
        broker: NodeId,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// The disk of a broker stalls. Example: `SlowDisk(broker: 1, lasts: "5s")`.
    SlowDisk {
        broker: NodeId,
        /// Additional time for each write and flush, which is not modelled. Default: writes and flushes stall.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        delay: Option<TimeSpan>,
        /// How long the disk stays slow. Default: until the broker restarts.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        lasts: Option<TimeSpan>,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Damages a batch on the disk of a broker. Example: `Damage(broker: 1, topic: "t", batch: Offset(22))`.
    Damage {
        broker: NodeId,
        /// Name of the topic.
        topic: String,
        /// The partition. Default: the first partition.
        #[serde(default, skip_serializing_if = "is_first")]
        partition: PartitionIndex,
        batch: LogPosition,
        #[serde(default, skip_serializing_if = "is_default")]
        part: BatchPart,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// A segment loses a batch and all later ones. A running broker notices it only after its end. Example:
    /// `Shorten(broker: 1, topic: "t", batch: Last)`.
    Shorten {
        broker: NodeId,
        /// Name of the topic.
        topic: String,
        /// The partition. Default: the first partition.
        #[serde(default, skip_serializing_if = "is_first")]
        partition: PartitionIndex,
        /// The first batch that is lost.
        batch: LogPosition,
        /// Whether the file keeps the beginning of that batch.
        #[serde(default, skip_serializing_if = "is_default")]
        inside: bool,
        /// Whether the index has an entry for a lost batch. It has one for each 4 KiB.
        #[serde(default, skip_serializing_if = "is_default")]
        indexed: bool,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Removes a file of a replica, or of its log directory. A running broker notices it only after its end. Example:
    /// `RemoveFile(broker: 1, topic: "t", file: Segment, segment: First)`.
    RemoveFile {
        broker: NodeId,
        /// Name of the topic.
        topic: String,
        /// The partition. Default: the first partition.
        #[serde(default, skip_serializing_if = "is_first")]
        partition: PartitionIndex,
        file: RemovedFile,
        /// The segment, for `Segment` and `Index`. Default: `First`.
        #[serde(default, skip_serializing_if = "is_default")]
        segment: LogPosition,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Changes a text file of a replica, or of its log directory. Example: `SpoilFile(broker: 1, topic: "t", file: LeaderEpochs)`.
    SpoilFile {
        broker: NodeId,
        /// Name of the topic.
        topic: String,
        /// The partition. Default: the first partition.
        #[serde(default, skip_serializing_if = "is_first")]
        partition: PartitionIndex,
        file: SpoiledFile,
        /// The wrong number for this replica. Default: the file cannot be parsed.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        number: Option<LogPosition>,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// A replica begins a new segment. Example: `Roll(broker: 1, topic: "t")`.
    Roll {
        broker: NodeId,
        /// Name of the topic.
        topic: String,
        /// The partition. Default: the first partition.
        #[serde(default, skip_serializing_if = "is_first")]
        partition: PartitionIndex,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Moves a replica to another log directory of its broker. Example: `MoveReplica(broker: 1, topic: "t", directory: 2)`.
    MoveReplica {
        broker: NodeId,
        /// Name of the topic.
        topic: String,
        /// The partition. Default: the first partition.
        #[serde(default, skip_serializing_if = "is_first")]
        partition: PartitionIndex,
        /// The target, by its number in the setting `log.dirs`, from 1.
        directory: u8,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
    /// Changes a log directory. Example: `ChangeDirectory(broker: 1, directory: 2, change: Fail)`.
    ChangeDirectory {
        broker: NodeId,
        /// Its number in the setting `log.dirs`, from 1. Default: all directories of the broker.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        directory: Option<u8>,
        change: LogDirChange,
        /// Earliest virtual time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<TimeSpan>,
    },
}

impl Event {
    /// Returns the earliest virtual time of the event, if it has one.
    pub fn at(&self) -> Option<TimeSpan> {
        self.time().copied().flatten()
    }

    /// Sets the earliest virtual time. `Wait` and `Label` have none.
    pub fn set_at(&mut self, time: TimeSpan) {
        if let Some(at) = self.time_mut() {
            *at = Some(time);
        }
    }
}

/// Defines the conversions between the events and the commands of a fault budget that have the same name and these fields.
macro_rules! same_commands {
    ($($kind:ident { $($field:ident),* } $(+ { $($further:ident),* })?)*) => {
        impl Event {
            /// Returns the same command for the fault budget, if the budget can have this event.
            pub fn admin_command(&self) -> Option<AdminCommand> {
                match self {
                    $(Event::$kind { $($field,)* .. } => Some(AdminCommand::$kind { $($field: $field.to_owned()),* }),)*
                    _ => None,
                }
            }
        }

        impl AdminCommand {
            /// Returns the same event, if a timed run has one for this command.
            pub fn event(&self) -> Option<Event> {
                match self {
                    $(AdminCommand::$kind { $($field,)* } => Some(Event::$kind {
                        $($field: $field.to_owned(),)*
                        $($($further: Default::default(),)*)?
                        at: None,
                    }),)*
                    _ => None,
                }
            }
        }
    };
}

same_commands! {
    Elect { topic, partition, kind }
    AlterConfig { topic, key, value }
    CreateTopic { topic }
    Reassign { topic, to } + { additional, throttle }
    CancelReassignment { topic, partition }
    AddPartitions { topic, partitions, assignment }
    DeleteTopic { topic }
    DeleteRecords { topic, partition, below }
    AddController { controller }
    RemoveController { controller }
}

/// Defines a method that returns the field `at` of an event.
macro_rules! time_of {
    ($name:ident, $($reference:tt)+) => {
        impl Event {
            fn $name(self: $($reference)+ Self) -> Option<$($reference)+ Option<TimeSpan>> {
                match self {
                    Event::Stop { at, .. }
                    | Event::Start { at, .. }
                    | Event::Pause { at, .. }
                    | Event::Resume { at, .. }
                    | Event::Cut { at, .. }
                    | Event::CutOneWay { at, .. }
                    | Event::Heal { at, .. }
                    | Event::Reset { at, .. }
                    | Event::SlowLink { at, .. }
                    | Event::SlowMessages { at, .. }
                    | Event::PauseWrites { at, .. }
                    | Event::Settle { at, .. }
                    | Event::Elect { at, .. }
                    | Event::AlterConfig { at, .. }
                    | Event::AlterBrokerConfig { at, .. }
                    | Event::DescribeBrokerConfig { at, .. }
                    | Event::CreateTopic { at, .. }
                    | Event::DescribeConfig { at, .. }
                    | Event::ProposeReassignment { at, .. }
                    | Event::Reassign { at, .. }
                    | Event::VerifyReassignment { at, .. }
                    | Event::CancelReassignment { at, .. }
                    | Event::ListReassignments { at }
                    | Event::AddPartitions { at, .. }
                    | Event::DeleteTopic { at, .. }
                    | Event::DeleteRecords { at, .. }
                    | Event::AddController { at, .. }
                    | Event::RemoveController { at, .. }
                    | Event::Produce { at, .. }
                    | Event::ProduceBatch { at, .. }
                    | Event::Consume { at, .. }
                    | Event::ChangeConsumer { at, .. }
                    | Event::Transaction { at, .. }
                    | Event::Run { at, .. }
                    | Event::PowerAll { at }
                    | Event::StopZooKeeper { at }
                    | Event::StartZooKeeper { at }
                    | Event::Snapshot { at, .. }
                    | Event::DirFail { at, .. }
                    | Event::FullDisk { at, .. }
                    | Event::SlowDisk { at, .. }
                    | Event::Damage { at, .. }
                    | Event::Shorten { at, .. }
                    | Event::RemoveFile { at, .. }
                    | Event::SpoilFile { at, .. }
                    | Event::Roll { at, .. }
                    | Event::MoveReplica { at, .. }
                    | Event::ChangeDirectory { at, .. }
                    => Some(at),
                    Event::Wait(_) | Event::Label(_) => None,
                }
            }
        }
    };
}
time_of!(time, &);
time_of!(time_mut, &mut);

/// How a broker's process ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum StopKind {
    /// `SIGTERM`: a controlled shutdown.
    Clean,
    /// `SIGKILL`: the process ends at once. The page cache survives.
    Kill,
    /// The host loses power. Unflushed data may be lost.
    PowerLoss,
}

/// The messages of a broker that share their connections.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Traffic {
    /// The fetches of followers, and their responses.
    Fetches,
    /// The metadata from the controller.
    Metadata,
    /// The requests of leaders to change an ISR, and their responses.
    IsrChanges,
    /// Registrations and heartbeats, or the session with ZooKeeper.
    Heartbeats,
    /// The requests of producers and of consumers without a group, and their responses.
    Requests,
}

impl Traffic {
    /// Returns the messages in words, such as `the fetches of broker 1`.
    pub fn of(self, broker: Option<NodeId>) -> String {
        let messages = match self {
            Self::Fetches => "the fetches of",
            Self::Metadata => "the metadata updates for",
            Self::IsrChanges => "the ISR changes of",
            Self::Heartbeats => "the heartbeats of",
            Self::Requests => "the requests of clients to",
        };
        broker.map_or_else(
            || format!("{messages} all brokers"),
            |id| format!("{messages} broker {id}"),
        )
    }
}

/// The content of the disk of a starting broker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Disk {
    /// The data that the broker left there.
    #[default]
    Kept,
    /// An empty disk.
    Wiped,
    /// A disk that was formatted for another cluster. A later start with `Kept` finds the original data again.
    OtherCluster,
}

fn one() -> u32 {
    1
}

fn is_one(number: &u32) -> bool {
    *number == 1
}

fn yes() -> bool {
    true
}

fn is_yes(value: &bool) -> bool {
    *value
}
