//! Tests that a run names duplicates, records out of order, and replicas that differ.

use serde_json::{Value, json};

use crate::folder::Folder;

/// The leader crashes when one follower has a record that it has not acknowledged yet.
const DUPLICATE: &str = r#"(
    name: "duplicate", preset: "zk-2.8", control: ZooKeeper(ensemble: 3), brokers: [1, 2, 3],
    topics: [(name: "t", assignment: [[1, 2, 3]], config: {"min.insync.replicas": 2})],
    clients: [KafkaProducer(id: "p", topic: "t", records: 20, properties: {"acks": "all", "enable.idempotence": false})],
    script: [Wait("1s"), SlowLink(between: (1, 3), by: "2s"), Wait("1s"), Stop(broker: 1, how: Kill), Wait("25s"), Start(broker: 1), Settle()],
)"#;

const TWICE: &str = "1 record is stored twice in t-0: m11 (offsets 10 and 15)";
const OUT_OF_ORDER: &str =
    "3 records are stored out of order in t-0: m14 (offset 12), m13 (offset 13), m12 (offset 14)";

fn run(scenario: &str, flags: &str) -> String {
    let folder = Folder::new();
    folder.write("run.ron", scenario);
    let ran = folder.line(&format!("run run.ron {flags}"));
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    ran.stdout
}

#[test]
fn a_run_names_a_duplicate_and_says_why_kafka_allows_it() {
    let text = run(DUPLICATE, "--history");
    for what in [TWICE, OUT_OF_ORDER] {
        let lines = format!("records     {what}\n            Kafka allows this: ");
        assert!(text.contains(&lines), "{text}");
    }
    let last = format!("The clients saw no anomaly, but {TWICE}; {OUT_OF_ORDER}.\n");
    assert!(text.ends_with(&last), "{text}");
}

#[test]
fn the_json_has_each_offset_of_a_duplicate() {
    let answer: Value = serde_json::from_str(&run(DUPLICATE, "--format json")).unwrap();
    let found = &answer["irregularities"];
    assert_eq!(found[0]["records"], json!([{"value": "m11", "offsets": [10, 15]}]));
    assert_eq!(
        (&found[0]["kind"], &found[0]["allowed"]),
        (&json!("duplicate"), &json!(true))
    );
    assert_eq!(found[1]["kind"], "out-of-order");
}

#[test]
fn an_idempotent_producer_leaves_nothing_to_report() {
    let text = run(&DUPLICATE.replace("false", "true"), "--history");
    assert!(!text.contains("\nrecords "), "{text}");
    assert!(text.ends_with("The clients saw no anomaly.\n"), "{text}");
}

#[test]
fn the_records_of_different_producers_have_no_order() {
    let two = r#"(
        name: "two", control: Kraft(controllers: [101]), brokers: [1], topics: [(name: "t", assignment: [[1]])],
        clients: [KafkaProducer(id: "p", topic: "t", records: 5), KafkaProducer(id: "q", topic: "t", records: 5)],
        script: [Settle()],
    )"#;
    assert!(!run(two, "").contains("\nrecords "));
}

#[test]
fn a_shell_names_a_duplicate_at_its_end() {
    let text = run(DUPLICATE, "--then 'echo done'");
    assert!(
        text.contains(&format!("done\n# {TWICE}\n# Kafka allows this: ")),
        "{text}"
    );
}

#[test]
fn a_run_names_replicas_that_differ() {
    let text = |preset: &str| {
        Folder::new()
            .line(&format!("run 15-power-loss --release {preset}"))
            .stdout
    };
    let differ = "records     the replicas of t-0 differ, because broker ";
    assert!(text("zk-0.10").contains(differ), "{}", text("zk-0.10"));
    assert!(!text("zk-0.11").contains(differ));
}
