//! Tables are compared cell by cell, regardless of the surrounding text.

use sim_tools::tools::pasted::{Table, differences};

const TABLE: &str = "Topic: t\tTopicId: x\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: a=1,b=2\n\
                     \tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\tElr: \tLastKnownElr: \n";

#[track_caller]
fn check(stored: &str, shown: &str, expected: &[&str]) {
    assert_eq!(differences(stored, shown, &Table::ALL), expected);
}

#[test]
fn only_cells_count() {
    check(TABLE, TABLE, &[]);
    let paste = "$ kafka-topics.sh --describe\n\nTopic: t  TopicId: y  PartitionCount: 1  ReplicationFactor: 2\u{a0} \
                 Configs: b=2,a=1\r\n  Topic: t  Partition: 0  Leader: 1  Replicas: 1, 2  Isr: 1,2\r\n$";
    check(paste, TABLE, &[]);
    check(&paste.replace("Configs: b=2,a=1", ""), TABLE, &[]);
    check(&paste.replace("Leader: 1", "Leader: 2"), TABLE, &["t-0 Leader: 2 -> 1"]);
    check(
        &paste.replace("b=2,a=1", ""),
        TABLE,
        &["t Configs: (nothing) -> a=1,b=2"],
    );
}

#[test]
fn lines_that_only_one_table_has_are_named() {
    let partition = TABLE.lines().last().unwrap_or_default();
    check(partition, TABLE, &[]);
    check(TABLE, partition, &[]);
    check("", TABLE, &["t is new", "t-0 is new"]);
    check(TABLE, "", &["t is gone", "t-0 is gone"]);
    check("hello", "", &["hello -> (nothing)"]);
    check("\n", "", &[]);
}

#[test]
fn a_reassignment_that_has_begun_or_ended_is_a_difference() {
    let moving = TABLE.replace("\tElr:", "\tAdding Replicas: 3\tRemoving Replicas: \tElr:");
    check(TABLE, &moving, &["t-0 Adding Replicas: (nothing) -> 3"]);
    check(&moving, TABLE, &["t-0 Adding Replicas: 3 -> (nothing)"]);
}

#[test]
fn logs_and_quorums_are_compared_by_broker_and_node() {
    let logs = "t-0  epoch 0  leader 1  isr 1  min.insync.replicas 1\n  broker 1 L  |m1 e0|  LEO 1  HW 1\n";
    check(logs, &logs.replace("  ", "   "), &[]);
    let expected = "t-0 log of broker 1: L |m1 e0| LEO 1 HW 1 -> L |m1 e0| LEO 1 HW 0";
    check(logs, &logs.replace("HW 1", "HW 0"), &[expected]);
    let quorum = "ClusterId: x\nLeaderId:   3\n\nNodeId\tLogEndOffset\tLag\tLastFetchTimestamp\tStatus\n\
                  3     \t18          \t0  \t-1   \tLeader\n";
    let other = quorum
        .replace("ClusterId: x", "ClusterId: y")
        .replace("-1   ", "5 ms ago");
    check(quorum, &other, &[]);
    check(quorum, &quorum.replace("18", "17"), &["node 3 LogEndOffset: 18 -> 17"]);
    check(
        quorum,
        &quorum.replace("LeaderId:   3", "LeaderId: 1"),
        &["LeaderId: 3 -> 1"],
    );
    let status = quorum.lines().take(2).collect::<Vec<_>>().join("\n");
    check(&status, quorum, &[]);
}
