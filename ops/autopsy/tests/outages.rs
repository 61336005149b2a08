//! Tests the answers about quorums, processes and disks, on outages of real clusters.

use std::fmt::Write;

use autopsy::{Answer, NodeState, QuorumState, Verdict};
use expect_test::expect_file;
use serde_json::json;

use crate::recorded::{CASES, FOLLOWED, Files, OUTAGES, answer, case, edit, files, read, text};

#[test]
fn the_answers_read_as_stored() {
    let mut all = String::new();
    for (name, (files, truth)) in OUTAGES.iter().chain(FOLLOWED.iter()) {
        writeln!(
            all,
            "=== {name}: {}\n{}",
            truth["question"].as_str().unwrap(),
            text(files)
        )
        .unwrap();
    }
    let folders = CASES.keys().filter_map(|path| Some(path.split_once('/')?.0));
    for name in folders
        .filter(|name| *name != "short-segment")
        .collect::<std::collections::BTreeSet<_>>()
    {
        writeln!(all, "=== {name}\n{}", text(&case(name))).unwrap();
    }
    expect_file!["outages.txt"].assert_eq(&all);
}

pub fn assert_says(answer: &Answer, said: &[&str], unsaid: &[&str]) {
    let text = answer.text(20);
    for words in said {
        assert!(text.contains(words), "{words}\n{text}");
    }
    for words in unsaid {
        assert!(!text.contains(words), "{words}\n{text}");
    }
}

#[test]
fn a_replica_with_a_new_disk_or_a_shorter_log_stays_stopped() {
    let mut short = files("02", &[""]);
    short.extend(case("short-segment"));
    let shrunk = answer(&short);
    assert_eq!(
        (shrunk.verdict, json!(shrunk.keep_stopped)),
        (Verdict::AtRisk, json!([3]))
    );
    assert_says(&shrunk, &["on broker 2, or with this output"], &["lect broker"]);
    let new_disk = case("empty-disk");
    for (files, stopped, elected) in [(&new_disk, 4, 5), (&OUTAGES["21-lost-tail"].0, 1, 2)] {
        let answer = answer(files);
        assert_eq!(
            (answer.verdict, json!(answer.keep_stopped)),
            (Verdict::AtRisk, json!([stopped]))
        );
        assert!(answer.start_first.iter().all(|id| id.0 != stopped));
        assert_says(
            &answer,
            &[&format!("Elect broker {elected} uncleanly")],
            &["without a loss"],
        );
    }
    let lost_tail = answer(&OUTAGES["21-lost-tail"].0);
    assert_says(
        &lost_tail,
        &["no record that these files show"],
        &["No other replica has them"],
    );
    assert_says(
        &answer(&new_disk),
        &["stock-0: offsets 12 to"],
        &["audit-0: offsets", "No committed record"],
    );
}

#[test]
fn a_start_that_can_lose_records_comes_after_a_check() {
    let crashed = answer(&files("02", &[""]));
    assert_eq!(json!([&crashed.start_first, &crashed.check_first]), json!([[3], [3]]));
    assert_says(
        &crashed,
        &["Start no replica of payments-0 yet"],
        &["tart broker", "without a loss"],
    );
    let mut unseen_disk = case("empty-disk");
    unseen_disk.remove("broker-4/data/meta.properties");
    assert_eq!(json!(answer(&unseen_disk).check_first), json!([4]));
    assert_eq!(json!(answer(&files("01", &[""])).check_first), json!([1]));
    assert!(answer(&OUTAGES["26-port-in-use"].0).check_first.is_empty());
}

#[test]
fn a_quorum_without_a_leader_is_the_first_line_with_each_kind_of_evidence() {
    for words in [
        &[""][..],
        &["controller-100/server.log"],
        &["kafka-metadata-quorum"],
        &["kafka-topics"],
    ] {
        let mut files = case("controller-down");
        files.retain(|path, _| words.iter().any(|word| path.contains(word)));
        let answer = answer(&files);
        assert_eq!(
            answer.quorum.as_ref().unwrap().state,
            QuorumState::Leaderless,
            "{words:?}"
        );
        assert!(answer.text(20).starts_with("The quorum has no active controller") && answer.obstacle().is_some());
        assert_says(&answer, &["restart no broker before"], &["may be restarted"]);
    }
    let quorum = answer(&OUTAGES["24-voter-emptied"].0).quorum.unwrap();
    assert_eq!(json!([quorum.majority]), json!([2]));
    assert_eq!(json!([quorum.missing, quorum.longest_log]), json!([[2, 3], [1]]));
}

#[test]
fn a_timeout_without_any_node_and_a_voter_with_a_new_disk_are_named() {
    let output = |text: &str| answer(&Files::from([("output.txt".to_owned(), text.into())]));
    let silent =
        output("Error while executing topic command : Timed out waiting for a node assignment. Call: listTopics\n");
    assert_eq!(
        (silent.verdict, silent.quorum.unwrap().state),
        (Verdict::Offline, QuorumState::Unreachable)
    );
    let replaced = output(
        "NodeId DirectoryId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status\n\
         101 A 90 0 60000 60000 Leader\n102 B 90 0 59900 59900 Follower\n103 C 40 50 30000 30000 Follower\n103 D 90 0 59900 59900 Observer\n",
    );
    assert_eq!(replaced.verdict, Verdict::Degraded);
    assert_says(
        &replaced,
        &[
            "Controller 103 has a new disk",
            "Do not restart controllers 101 and 102",
        ],
        &[],
    );
}

#[test]
fn lost_metadata_is_named_before_and_after_the_brokers_start() {
    let before = answer(&case("metadata-lost-brokers-down"));
    assert_eq!(before.verdict, Verdict::AtRisk);
    assert_says(
        &before,
        &["Only brokers 1 and 2 still have the old one", "do not delete it"],
        &[],
    );
    // The lines of the brokers alone show the strays, and so do their folders.
    for unwanted in ["no file", "-stray", "server.log"] {
        let mut files = case("metadata-lost");
        files.retain(|path, _| !path.contains(unwanted));
        let after = answer(&files);
        assert_eq!(after.verdict, Verdict::Lost, "{unwanted}");
        assert_says(
            &after,
            &["put aside orders-0 and orders-1", "*-stray", "10 on broker 1"],
            &[],
        );
    }
}

#[test]
fn a_missing_column_is_no_empty_one_and_a_broker_that_leads_runs() {
    let of = |name: &str| answer(&Files::from([(name.to_owned(), CASES[name].clone())]));
    let unsaid = ["min-isr", "by itself:", "--election-type"];
    for (name, start) in [
        ("table-of-old-tool.txt", json!([1, 2, 3])),
        ("table-of-zookeeper.txt", json!([7, 8])),
    ] {
        assert_eq!(
            (of(name).verdict, json!(of(name).start_first)),
            (Verdict::Offline, start)
        );
        assert_says(&of(name), &["force no election"], &unsaid);
    }
    assert_says(
        &of("table-of-failed-disk.txt"),
        &[
            "its log directory has failed",
            "A restart of broker 2 would leave cache-0 without a leader",
        ],
        &["and it is down", "and restart broker 2"],
    );
    assert_eq!(json!(of("kcat.txt").start_first), json!([1]));
    assert_says(&of("aborted-transaction.txt"), &[], &["ghost"]);
}

#[test]
fn logs_without_the_metadata_log_state_no_guess() {
    for (number, words, said, unsaid) in [
        (
            "02",
            &["broker-2/"][..],
            "do not show its state since",
            "would lose nothing",
        ),
        ("01", &["broker-3/"], "do not show its state since", "only broker 2"),
        (
            "17",
            &["broker-1/"],
            "has lost offsets 15 to 39: broker 2 was elected uncleanly",
            "never committed",
        ),
        (
            "05",
            &["broker-2/"],
            "A power loss or an empty disk of the new leader would explain it",
            "no rule allows",
        ),
        (
            "05",
            &["server.log"],
            "at least offsets 0 to 19",
            "has lost offsets 0 to 19",
        ),
        ("02", &["server.log"], "HOST:PORT --describe", "start broker 1"),
        (
            "08",
            &["server.log", "state-change.log", "controller.log"],
            "orders-0 has no leader",
            "orders-0 works",
        ),
        ("12", &["broker-2/"], "do not show", "reassignment"),
    ] {
        assert_says(&answer(&files(number, words)), &[said], &[unsaid]);
    }
}

#[test]
fn a_cluster_with_zookeeper_is_recognised() {
    let history = read(&case("zookeeper")).unwrap();
    let answer = Answer::of(&history);
    assert_eq!((answer.preset, answer.quorum.is_none()), (Some("zk-3.9"), true));
    assert_eq!(
        (answer.verdict, json!(answer.start_first)),
        (Verdict::Offline, json!([1]))
    );
    assert_says(
        &answer,
        &[],
        &["works", "__cluster_metadata", "Do not restart broker 1"],
    );
    let incident = autopsy::world::Incident::of(&history, &answer, None).unwrap();
    assert_eq!(incident.play().unwrap().1, None);
}

#[test]
fn a_node_that_cannot_start_has_one_line_with_its_own_words() {
    for (files, id, words) in [
        (&case("broker-cannot-start"), 3, "Malformed line in checkpoint file"),
        (&OUTAGES["26-port-in-use"].0, 1, "Address already in use"),
    ] {
        let answer = answer(files);
        let node = answer
            .nodes
            .iter()
            .find(|node| node.state == NodeState::Failed)
            .unwrap();
        let sentence = node.sentence.as_deref().unwrap();
        assert!(
            node.id.0 == id && sentence.contains("cannot start") && sentence.contains(words),
            "{sentence}"
        );
    }
    let answer = answer(&case("broker-cannot-start"));
    assert_says(
        &answer,
        &["one of 3 controllers", "Each of events-0, orders-0"],
        &["Repair the log directory"],
    );
}

#[test]
fn retention_after_a_new_setting_is_an_event() {
    let answer = answer(&case("retention"));
    assert_says(&answer, &["up to offset 39", "after retention.ms was set to 7000"], &[]);
    assert!(
        answer
            .text(20)
            .starts_with("Deleted by a command or a new setting: records of events-0.")
    );
}

#[test]
fn a_copy_of_the_metadata_log_that_ends_before_a_topic_hides_nothing() {
    let mut all = files("17", &["__cluster_metadata-0", ".log"]);
    all.retain(|path, _| !path.contains("dump"));
    all.get_mut("__cluster_metadata-0/00000000000000000000.log")
        .unwrap()
        .truncate(3134);
    let answer = answer(&all);
    assert_eq!(answer.verdict, Verdict::Lost);
    assert_says(
        &answer,
        &["clicks-0 has lost offsets 15 to 39", "this copy is older"],
        &[],
    );
}

#[test]
fn the_lines_of_a_merged_log_go_to_their_writers_in_any_order() {
    let metadata = files("08", &["__cluster_metadata-0"]);
    let mut logs = files("08", &["server.log", "state-change.log"]);
    logs.retain(|path, _| path.starts_with("broker"));
    let facts = |logs: Files| {
        let answer = answer(&metadata.clone().into_iter().chain(logs).collect());
        json!([&answer.partitions, &answer.advice, &answer.lost])
    };
    let expected = facts(logs.clone());
    assert_eq!(
        facts(Files::from([(
            "export.csv".to_owned(),
            CASES["newest-first.csv"].clone()
        )])),
        expected
    );
    let envelopes: [fn(&str, &str) -> String; 3] = [
        |host, line| format!("kafka-{host} kafka {line}\n"),
        |host, line| format!("Dec 22 10:39:00 host{host} kafka[71]: {line}\n"),
        |host, line| format!("\u{1b}[3{host}mkafka{host}_1  |\u{1b}[0m {line}\n"),
    ];
    edit(&mut logs, "", |text| {
        text.split_inclusive('\n')
            .filter(|line| line.starts_with('['))
            .collect()
    });
    for (envelope, is_reversed) in envelopes
        .iter()
        .flat_map(|envelope| [(envelope, false), (envelope, true)])
    {
        let texts = logs
            .iter()
            .map(|(path, bytes)| (&path[7..8], std::str::from_utf8(bytes).unwrap()));
        let mut lines: Vec<(&str, &str)> = texts
            .flat_map(|(host, text)| text.lines().map(move |line| (host, line)))
            .collect();
        lines.sort_by_key(|(_, line)| &line[..25]);
        if is_reversed {
            lines.reverse();
        }
        let merged: String = lines.iter().map(|(host, line)| envelope(host, line)).collect();
        assert_eq!(
            facts(Files::from([("all.log".to_owned(), merged.into())])),
            expected,
            "{}",
            envelope("1", "")
        );
    }
}

#[test]
fn a_setting_that_is_not_modelled_stands_in_the_first_line() {
    let mut table = files("15", &["describe"]);
    edit(&mut table, "", |text| {
        text.replace("Configs: ", "Configs: remote.storage.enable=true,")
    });
    let mut log = files("15", &["metadata-dump"]);
    let unmodelled = r#""name":"remote.storage.enable","value":"true""#;
    edit(&mut log, "", |text| {
        text.replace(r#""name":"min.insync.replicas","value":"2""#, unmodelled)
    });
    for files in [table, log] {
        let text = text(&files);
        assert!(
            text.lines()
                .next()
                .unwrap()
                .ends_with("remote.storage.enable=true (tiered storage)"),
            "{text}"
        );
    }
}

#[test]
fn the_end_of_a_process_is_found_in_other_patterns_of_lines() {
    let state = |log: &str| {
        let answer = answer(&Files::from([("node-7/server.log".to_owned(), log.into())]));
        (answer.nodes[0].state, answer.nodes[0].error.clone())
    };
    let without_logger =
        "2026-12-22 10:40:02 INFO  [main] ControllerServer:66 - [ControllerServer id=7] shutting down\n";
    assert_eq!(state(without_logger), (NodeState::Stopped, None));
    let message = "Shutdown broker because all log dirs in /data have failed";
    let json =
        format!(r#"{{"timestamp":"2026-12-22T10:40:02.000Z","level":"ERROR","message":"{message}","logger":"x"}}"#);
    assert_eq!(
        state(&format!("{json}\n")),
        (NodeState::Failed, Some(message.to_owned()))
    );
}

#[test]
fn a_refused_connection_is_over_when_that_broker_leads_again() {
    let state_after_refusal_at = |clock: &str| {
        let mut files = files("12", &["broker-2/"]);
        let line = format!(
            "[2026-12-22 {clock},000] WARN [ReplicaFetcher replicaId=2, leaderId=1] Connection to node 1 (/h:1) could not be established.\n"
        );
        files.insert("broker-2/more.log".to_owned(), line.into());
        answer(&files).nodes.iter().find(|node| node.id.0 == 1).unwrap().state
    };
    assert_eq!(state_after_refusal_at("11:09:13"), NodeState::Unknown);
    assert_eq!(state_after_refusal_at("11:09:20"), NodeState::Silent);
}
