//! A live session: commands of Kafka's tools on the cluster of a scenario.

use scenarios::builtin;
use sim_cluster::{Cluster, NotModelled};
use sim_core::Span;
use sim_formats::build::build_session;
use sim_tools::command::process::ProcessChange;
use sim_tools::ids::NodeId;

const PLAN: &str = r#"plan.json: {"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[3,1,2]}]}"#;

/// Runs a session with three brokers and the topic `t`.
fn session(commands: impl FnOnce(&mut Cluster<'_>)) {
    let scenario = builtin::find("tour").expect("it is embedded").scenario();
    let built = build_session(&scenario).expect("it is modelled");
    let mut cluster = Cluster::open(&built, &scenario, 0);
    commands(&mut cluster);
}

/// Checks that the output of a command contains a text.
#[track_caller]
fn check(cluster: &mut Cluster<'_>, command: &str, expected: &str) {
    let output = cluster
        .submit(command)
        .expect("it is modelled")
        .expect("a broker responds");
    let text = output.stdout_text();
    assert!(text.contains(expected), "{command}\n{text}");
}

#[test]
fn each_tool_prints_its_output() {
    session(|cluster| {
        check(cluster, "kafka-topics.sh --bootstrap-server node-2:9092 --list", "t\n");
        let describe = "bin/kafka-topics.sh --describe --topic t";
        check(cluster, describe, "Leader: 1\tReplicas: 1,2,3\tIsr: 1,2,3");
        let configs = "kafka-configs --entity-type topics --entity-name t --alter --add-config min.insync.replicas=1";
        check(cluster, configs, "Completed updating config for topic t.");
        check(cluster, describe, "Configs: min.insync.replicas=1");
        let quoted = configs.replace("min.insync.replicas=1", "\"min.insync.replicas=2\"");
        check(cluster, &quoted, "Completed updating config for topic t.");
        check(cluster, describe, "Configs: min.insync.replicas=2");

        let execute = format!("kafka-reassign-partitions --reassignment-json-file plan.json --execute\n{PLAN}");
        check(cluster, &execute, "Successfully started partition reassignment for t-0");
        assert!(cluster.settle());
        let verify = execute.replace("--execute", "--verify");
        check(cluster, &verify, "Reassignment of partition t-0 is completed.");
        let elect = "kafka-leader-election --election-type preferred --all-topic-partitions";
        check(
            cluster,
            elect,
            "Successfully completed leader election (PREFERRED) for partitions t-0",
        );
        check(cluster, describe, "Leader: 3\tReplicas: 3,1,2");

        check(cluster, "kafka-get-offsets --topic t", "t:0:4");
        check(cluster, "kafka-topics --delete --topic t", "");
        check(cluster, describe, "Topic 't' does not exist as expected");
    });
}

#[test]
fn a_command_that_is_not_modelled_is_refused_with_the_reason() {
    session(|cluster| {
        let mut refused = |command: &str, why: &str| {
            let refused = cluster.submit(command);
            assert_eq!(refused, Err(NotModelled(why.to_owned())), "{command}");
        };
        refused("", "there is no command");
        refused(".cut kafka1 kafka1", ".cut needs two different nodes");
        refused(
            "kafka-acls --list",
            "kafka-acls is not modelled: a simulated cluster has no authorizer",
        );
        refused(
            "kafka-topics --describe --topic-id x",
            "kafka-topics --topic-id is not modelled: name the topic with --topic",
        );
        refused(
            "kafka-topics --bootstrap-server node-9:9092 --list",
            "there is no broker 9",
        );
        refused(
            "kafka-topics --list | wc -l",
            "`|` in `kafka-topics --list | wc -l` is not modelled",
        );
        refused(
            "kafka-configs --entity-type topics --entity-name t --add-config min.insync.replicas=1",
            "kafka-configs needs --alter or --describe",
        );
        refused(
            "kafka-configs --entity-type topics --entity-name t --alter",
            "kafka-configs needs --add-config or --add-config-file or --delete-config",
        );
        refused(
            "kafka-metadata-quorum",
            "kafka-metadata-quorum needs a verb: see `kafka-metadata-quorum --help`",
        );
        refused(
            "kafka-metadata-quorum describe",
            "kafka-metadata-quorum needs --status or --replication",
        );
    });
}

#[test]
fn a_tool_without_a_running_broker_gets_no_response() {
    session(|cluster| {
        for id in 1..=3 {
            assert!(cluster.change(NodeId(id), ProcessChange::Kill));
        }
        assert_eq!(cluster.submit("kafka-topics --list"), Ok(None));
        assert!(!cluster.change(NodeId(1), ProcessChange::Kill));
    });
}

#[test]
fn only_waiting_advances_the_time() {
    session(|cluster| {
        let begin = cluster.now();
        assert!(cluster.change(NodeId(3), ProcessChange::Pause));
        assert_eq!(cluster.now(), begin);
        cluster.wait(Span::from_s(5));
        assert_eq!(cluster.now(), begin + Span::from_s(5));
    });
}
