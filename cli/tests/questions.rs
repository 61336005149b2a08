//! Tests the flags and names with which a user asks a question without writing a file.

use crate::folder::Folder;

const IN_FLIGHT: &str = "--set max.in.flight.requests.per.connection";
const WRITE: &str = r#"script: [Produce(topic: "t", value: "a")]"#;

/// Runs a command beside `a.ron`, which has three brokers, a topic, and these fields.
#[track_caller]
fn check(fields: &str, line: &str, code: i32, expected: &str) {
    let folder = Folder::new();
    let cluster = r#"name: "a", control: Kraft(controllers: [4]), brokers: [1, 2, 3]"#;
    let topics = r#"topics: [(name: "t", assignment: [[2, 3, 1]])]"#;
    folder.write("a.ron", format!("({cluster}, {topics}, {fields})"));
    let ran = folder.line(line);
    let text = ran.stdout + &ran.stderr;
    assert!(
        ran.code == code && text.contains(expected),
        "{line}: exit {}\n{text}",
        ran.code
    );
}

#[test]
fn settings_of_producers_reach_the_writes_of_a_script() {
    check(WRITE, "run a.ron --set acks=1", 0, "to t-0 (acks=1)");
    check(WRITE, "compare a.ron --vary acks=1,all", 0, "to t-0 (acks=1)");
    check(
        WRITE,
        "run a.ron --set enable.idempotence=true",
        0,
        "fresh client writes a",
    );
    let outage = r#"script: [Stop(broker: 2, how: Kill), Produce(topic: "t", value: "a")]"#;
    check(outage, "run a.ron --set retries=0", 0, "a given up");
}

#[test]
fn several_requests_in_flight_reorder_records() {
    let line = format!(
        "explore tour --release 4.4 {IN_FLIGHT}=5 --property order-per-key --sampler swarm --runs 200 --no-shrink --format json"
    );
    check("", &line, 1, "order-per-key");
}

#[test]
fn weaker_acks_leave_a_property_to_check() {
    for (acks, property) in [
        ("-1", "no-committed-loss"),
        ("1", "no-promised-loss"),
        ("0", "leader-complete"),
    ] {
        let mut tour = scenarios::builtin::scenario("tour").unwrap();
        assert!(tour.set("acks", acks));
        assert_eq!(tour.properties, [property]);
    }
}

#[test]
fn the_order_of_settings_does_not_matter() {
    let idempotent = r#"clients: [Idempotent(id: "p", topic: "t", records: 2)]"#;
    for flag in ["--set acks=1", "--set retries=0", &format!("{IN_FLIGHT}=6")] {
        for (value, code, expected) in [("true", 2, "producer `p`: "), ("false", 0, "")] {
            let other = format!("--set enable.idempotence={value}");
            check(idempotent, &format!("run a.ron {flag} {other}"), code, expected);
            check(idempotent, &format!("run a.ron {other} {flag}"), code, expected);
        }
    }
}

#[test]
fn a_setting_that_is_wrong_or_reaches_nothing_is_refused() {
    check(WRITE, "run a.ron --set acks=2", 2, "expects all, -1, 1 or 0");
    check(WRITE, "run a.ron --set replication.factor=0", 2, "from 1 to 100");
    check(WRITE, &format!("run a.ron {IN_FLIGHT}=2"), 2, "would have no effect");
    check("", "run a.ron --set acks=1", 2, "has no producer");
    let transactional = r#"clients: [Transactional(id: "p", topic: "t", records: 1)]"#;
    check(transactional, "check a.ron --set acks=1", 2, "needs acks=all");
}

#[test]
fn the_replication_factor_keeps_the_leader_and_adds_brokers() {
    for (factor, replicas) in [(1, "2"), (2, "2,3"), (5, "2,3,1,5,6")] {
        let line = format!("run a.ron --set replication.factor={factor} --show describe");
        check(WRITE, &line, 0, &format!("Replicas: {replicas}\t"));
    }
}

#[test]
fn a_file_takes_the_control_plane_of_the_release() {
    check(WRITE, "run a.ron --release zk-3.9", 0, "zk-3.9");
    check(WRITE, "run a.ron --release 3.9 --quiet", 0, "kraft-3.9");
    check(WRITE, "compare a.ron --releases zk-3.9,4.4", 0, "zk-3.9");
    check(
        r#"features: {"metadata.version": "3.9"}"#,
        "run a.ron --release zk-3.9",
        4,
        "`features` needs a cluster with KRaft",
    );
}

#[test]
fn another_outage_is_a_difference() {
    for sides in ["--control zk,kraft", "--releases zk-3.9,kraft-3.9"] {
        check("", &format!("compare a-leader-dies {sides}"), 0, "The outages differ.");
    }
}

#[test]
fn a_finding_is_listed_with_its_story_advice_and_credit() {
    check("", "list findings moved-elr", 0, "3. The operator cancels.");
    check("", "list findings moved-elr --lang ko", 0, "운영자가 취소합니다");
    check("", "list findings full-index", 0, "Keep `segment.index.bytes` above");
    check("", "list findings inherited-watermark", 0, "without its topic id");
    check("", "list findings librdkafka-unstable-offset", 0, "librdkafka 2.16");
    check("", "list findings lossy-restart", 0, "Reported by others");
}

#[test]
fn the_names_that_answers_print_can_be_looked_up() {
    check("", "list releases", 0, "zk-3.9");
    check("", "list bugs kip-966", 0, "\nreleases ");
    check("", "list findings", 0, "half-commit");
    check("", "list bugs half-commit", 0, "half-commit.md");
    check("", "list bugs kip-966", 0, "kip-966-elr");
    let replay = |name| Folder::new().sim(&["replay", name]).code;
    assert_eq!(replay("kip-966"), replay("kip-966-elr"));
}

#[test]
fn the_tour_has_the_usual_control_plane_of_a_release() {
    check(
        "",
        "explore tour --release 2.8 --sampler swarm --runs 1",
        0,
        "Kafka 2.8 (ZooKeeper)",
    );
    check(
        "",
        "explore tour --release 3.3 --sampler swarm --runs 1",
        0,
        "Kafka 3.3 (KRaft)",
    );
}

#[test]
fn a_search_says_that_it_can_miss_a_partial_commit_of_offsets() {
    for (reads, has_gap) in [("", false), (r#"reads: (group: "g", topic: "in")"#, true)] {
        let folder = Folder::new();
        let cluster = r#"name: "a", control: Kraft(controllers: [4]), brokers: [1, 2, 3], faults: (kill: 1)"#;
        let writer = r#"Producer(id: "c", topic: "in", records: 1)"#;
        let clients = format!(r#"clients: [{writer}, Transactional(id: "p", topic: "t", records: 2, {reads})]"#);
        let topics = r#"topics: [(name: "t", assignment: [[1], [2]]), (name: "in", assignment: [[1]])]"#;
        folder.write("a.ron", format!("({cluster}, {topics}, {clients})"));
        let ran = folder.line("explore a.ron --sampler explorer --runs 1 --format json");
        assert_eq!(ran.stdout.contains("partial-commit"), has_gap, "{}", ran.stderr);
    }
}
