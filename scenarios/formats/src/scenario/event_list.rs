//! The events of a script, each with an example and a description, for `sim list events`.

/// Name, example, description. Each event except `Wait` and `Label` also accepts `at: "20s"`, its earliest time.
pub const EVENTS: &[(&str, &str, &str)] = &[
    (
        "Produce",
        r#"Produce(topic: "t", value: "x")"#,
        "A client writes one record. `client`, `partition` and `acks` can be named",
    ),
    ("Settle", "Settle()", "Time passes until the cluster is quiescent"),
    ("Wait", r#"Wait("1.5s")"#, "This much time passes"),
    (
        "Label",
        r#"Label("before")"#,
        "Names this moment for `--at label:before`",
    ),
    (
        "Stop",
        "Stop(broker: 1, how: Kill)",
        "A broker or controller ends: Clean is SIGTERM, Kill is SIGKILL, PowerLoss also loses what was not flushed",
    ),
    (
        "Start",
        "Start(broker: 1)",
        "It starts again, with disk: Kept, Wiped or OtherCluster",
    ),
    (
        "Pause",
        "Pause(broker: 1)",
        "A process is paused (SIGSTOP); its connections stay open",
    ),
    ("Resume", "Resume(broker: 1)", "It continues (SIGCONT)"),
    (
        "ProduceBatch",
        r#"ProduceBatch(topic: "t", key: "user-1", value: "x", records: 10)"#,
        "A client writes a batch; the key selects the partition, unless `partition` is named",
    ),
    (
        "Consume",
        r#"Consume(consumer: "c1", group: "g", topics: ["t"], reset: Earliest)"#,
        "A consumer joins a group, then reads and commits; `assignor` can be named",
    ),
    (
        "ChangeConsumer",
        r#"ChangeConsumer(consumer: "c1", change: Kill)"#,
        "Close commits and leaves the group; Kill, Pause and Resume are signals",
    ),
    (
        "Transaction",
        r#"Transaction(client: "a", does: Init(id: "x"))"#,
        "A transactional producer: Init, Write, Commit or Abort",
    ),
    (
        "Run",
        r#"Run(command: "kafka-consumer-groups --describe --group g")"#,
        "Any command of Kafka's tools, with its output",
    ),
    ("PowerAll", "PowerAll()", "All hosts lose power at the same moment"),
    ("Cut", "Cut(between: (1, 2))", "Packets between two nodes are lost"),
    (
        "CutOneWay",
        "CutOneWay(from: 1, to: 2)",
        "Packets from one node to another are lost",
    ),
    (
        "Heal",
        "Heal(between: (1, 2))",
        "Packets arrive again; `Heal()` heals all links",
    ),
    (
        "Reset",
        "Reset(between: (1, 2))",
        "The connections between two nodes break, with what is in flight",
    ),
    (
        "SlowLink",
        r#"SlowLink(between: (1, 2), by: "200ms")"#,
        "Adds latency in each direction; \"0s\" removes it",
    ),
    (
        "SlowMessages",
        r#"SlowMessages(broker: 1, of: Metadata, by: "2s")"#,
        "Adds latency to Fetches, Metadata, IsrChanges, Heartbeats or Requests",
    ),
    (
        "PauseWrites",
        r#"PauseWrites(lasts: "10s")"#,
        "The producers in `clients` send no new record for this time",
    ),
    (
        "SlowDisk",
        r#"SlowDisk(broker: 1, lasts: "5s")"#,
        "The disk stalls for this time, or until the broker starts again",
    ),
    (
        "DirFail",
        "DirFail(broker: 1)",
        "All its log directories fail, so it halts; `ChangeDirectory` fails one",
    ),
    ("FullDisk", "FullDisk(broker: 1)", "The disk is full, until it is freed"),
    (
        "ChangeDirectory",
        "ChangeDirectory(broker: 1, change: Free)",
        "Fail, Repair, Fill, Free, Replace, Drop, Copy or Restore; `directory: 2` names one of several",
    ),
    (
        "Damage",
        r#"Damage(broker: 1, topic: "t", batch: Offset(22), part: Body)"#,
        "A batch changes on the disk: its Body, Header, Offset or Epoch",
    ),
    (
        "Shorten",
        r#"Shorten(broker: 1, topic: "t", batch: Last, inside: true)"#,
        "A segment ends before or inside a batch",
    ),
    (
        "RemoveFile",
        r#"RemoveFile(broker: 1, topic: "t", file: Segment, segment: First)"#,
        "A segment, an index, a small file or the Folder of a replica is gone",
    ),
    (
        "SpoilFile",
        r#"SpoilFile(broker: 1, topic: "t", file: LeaderEpochs)"#,
        "A small file is malformed, or has a wrong `number`",
    ),
    (
        "Roll",
        r#"Roll(broker: 1, topic: "t")"#,
        "A replica begins a new segment",
    ),
    (
        "MoveReplica",
        r#"MoveReplica(broker: 1, topic: "t", directory: 2)"#,
        "A replica moves to another log directory of its broker",
    ),
    ("StopZooKeeper", "StopZooKeeper()", "One server of the ensemble ends"),
    ("StartZooKeeper", "StartZooKeeper()", "It starts again"),
    (
        "Snapshot",
        "Snapshot(node: 101)",
        "A process replaces the beginning of its metadata log by a snapshot; needs a quorum",
    ),
    (
        "CreateTopic",
        r#"CreateTopic(topic: (name: "t", partitions: 3, replication: 2))"#,
        "kafka-topics --create",
    ),
    ("DeleteTopic", r#"DeleteTopic(topic: "t")"#, "kafka-topics --delete"),
    (
        "AddPartitions",
        r#"AddPartitions(topic: "t", partitions: 6)"#,
        "kafka-topics --alter --partitions",
    ),
    (
        "AlterConfig",
        r#"AlterConfig(topic: "t", key: "min.insync.replicas", value: 2)"#,
        "kafka-configs --alter for a topic",
    ),
    (
        "DescribeConfig",
        r#"DescribeConfig(topic: "t")"#,
        "kafka-configs --describe for a topic",
    ),
    (
        "AlterBrokerConfig",
        r#"AlterBrokerConfig(key: "min.insync.replicas", value: 2)"#,
        "kafka-configs --alter for all brokers, or for one `broker`",
    ),
    (
        "DescribeBrokerConfig",
        "DescribeBrokerConfig()",
        "kafka-configs --describe for all brokers, or for one `broker`",
    ),
    (
        "Elect",
        r#"Elect(topic: "t", partition: 0, kind: Preferred)"#,
        "kafka-leader-election; kind is Preferred or Unclean",
    ),
    (
        "ProposeReassignment",
        r#"ProposeReassignment(topic: "t", among: [1, 2])"#,
        "kafka-reassign-partitions --generate",
    ),
    (
        "Reassign",
        r#"Reassign(topic: "t", to: {0: [1, 2]})"#,
        "kafka-reassign-partitions --execute",
    ),
    (
        "VerifyReassignment",
        r#"VerifyReassignment(topic: "t", to: {0: [1, 2]})"#,
        "kafka-reassign-partitions --verify",
    ),
    (
        "CancelReassignment",
        r#"CancelReassignment(topic: "t", partition: 0)"#,
        "kafka-reassign-partitions --cancel",
    ),
    (
        "ListReassignments",
        "ListReassignments()",
        "kafka-reassign-partitions --list",
    ),
    (
        "DeleteRecords",
        r#"DeleteRecords(topic: "t", partition: 0, below: 5)"#,
        "kafka-delete-records",
    ),
    (
        "AddController",
        "AddController(controller: 104)",
        "kafka-metadata-quorum add-controller",
    ),
    (
        "RemoveController",
        "RemoveController(controller: 101)",
        "kafka-metadata-quorum remove-controller",
    ),
];

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use serde::Deserialize;
    use serde::de::value::{Error, StrDeserializer};

    use super::*;
    use crate::scenario::event::Event;
    use crate::scenario::layout::ron_options;

    #[test]
    fn all_events_are_listed_with_a_valid_example() {
        let unknown = Event::deserialize(StrDeserializer::<Error>::new("?"))
            .expect_err("there is no such event")
            .to_string();
        // unknown variant `?`, expected one of `Stop`, `Start`, ...
        let exist: BTreeSet<&str> = unknown.split('`').skip(3).step_by(2).collect();
        let listed: BTreeSet<&str> = EVENTS.iter().map(|(name, ..)| *name).collect();
        assert_eq!(listed, exist);
        for (name, example, _) in EVENTS {
            assert!(example.starts_with(&format!("{name}(")), "{example}");
            let event = ron_options().from_str::<Event>(example);
            assert!(event.is_ok(), "{example}: {event:?}");
        }
    }
}
