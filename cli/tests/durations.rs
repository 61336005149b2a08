//! The timers and the costs of a timed run. Each bound comes from Kafka's source, or from a run of real Kafka that a comment names.

use std::ops::RangeInclusive;

use serde_json::Value;

use crate::folder::Folder;

const KRAFT: &str = r#"release: "4.4", control: Kraft(controllers: [101]), brokers: [1, 2, 3]"#;
const ZOOKEEPER: &str = r#"release: "zk-3.9", control: ZooKeeper(ensemble: 3), brokers: [1, 2, 3]"#;
const LED_BY_2: &str = r#"topics: [(name: "t", assignment: [[2, 3, 1]], config: {"min.insync.replicas": 2})]"#;
const KILL: &str = "Stop(broker: 2, how: Kill), Settle()";

/// Returns the rows of `sim compare` for a scenario with these fields.
#[track_caller]
fn rows(fields: &[&str], script: &str, flags: &str) -> Vec<Value> {
    let folder = Folder::new();
    folder.write(
        "a.ron",
        format!(r#"(name: "a", {}, script: [{script}])"#, fields.join(", ")),
    );
    let ran = folder.line(&format!("compare a.ron --format json --jobs 1 {flags}"));
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    let answer: Value = serde_json::from_str(&ran.stdout).unwrap();
    answer["rows"].as_array().unwrap().clone()
}

/// Returns the shortest and the longest of a row's durations, in seconds.
#[track_caller]
fn range(row: &Value, duration: &str) -> (f64, f64) {
    let seconds = |key: &str| row[duration][key].as_f64().unwrap_or_else(|| panic!("{row}")) / 1e6;
    (seconds("min_us"), seconds("max_us"))
}

#[track_caller]
fn assert_within(row: &Value, duration: &str, bounds: RangeInclusive<f64>) {
    let (min, max) = range(row, duration);
    assert!(
        bounds.contains(&min) && bounds.contains(&max),
        "{duration} is {min} to {max}, not {bounds:?}"
    );
}

#[track_caller]
fn shell(lines: &str, release: &str) -> String {
    let folder = Folder::new();
    folder.write("a.sh", lines);
    folder.line(&format!("run a.sh --release {release}")).stdout
}

#[test]
fn a_zookeeper_session_ends_at_a_tick_after_the_last_ping() {
    let row = &rows(&[ZOOKEEPER, LED_BY_2], KILL, "--runs 30 --set costs=none")[0];
    assert_within(row, "without_leader", 12.0..=20.1);
    let (min, max) = range(row, "without_leader");
    assert!(min < 14.5 && max > 18.0, "{min} to {max}");
}

#[test]
fn a_short_session_ends_only_after_the_fault() {
    let flags = "--runs 20 --set costs=none --set broker.session.timeout.ms=3000";
    assert_within(&rows(&[KRAFT, LED_BY_2], KILL, flags)[0], "without_leader", 1.0..=3.5);
}

#[test]
fn the_first_isr_change_waits_for_a_controller_that_hangs() {
    // Real processes of 4.4.0 took 36 s, and the request to the former controller times out after 30 s.
    let cluster = r#"release: "4.4", control: KraftCombined(nodes: [1, 2, 3]), brokers: [1, 2, 3, 4],
        topics: [(name: "t", assignment: [[2, 4, 3]])]"#;
    let script = |fault: &str| format!(r#"Pause(broker: 4), Wait("15s"), {fault}, Wait("25s"), Resume(broker: 4)"#);
    assert_within(
        &rows(&[cluster], &script("Pause(broker: 1)"), "--runs 3")[0],
        "until_in_sync",
        30.0..=38.0,
    );

    // A controller that has crashed refuses the connection.
    let crash = script("Stop(broker: 1, how: Kill)");
    assert_within(&rows(&[cluster], &crash, "--runs 3")[0], "until_in_sync", 0.0..=5.0);
}

#[test]
fn the_first_isr_change_with_zookeeper_waits_for_a_controller_that_hangs() {
    let cluster = r#"release: "zk-3.9", control: ZooKeeper(ensemble: 3), brokers: [1, 2, 3, 4],
        topics: [(name: "t", assignment: [[2, 4, 3]])]"#;
    let script = r#"Pause(broker: 4), Wait("25s"), Pause(broker: 1), Wait("25s"), Resume(broker: 4)"#;
    assert_within(&rows(&[cluster], script, "--runs 3")[0], "until_in_sync", 30.0..=33.0);
}

#[test]
fn a_registration_within_the_old_session_backs_off_as_its_release_does() {
    // Up to 3.9.1, the attempts are 6.3 s and 12.7 s after the start. From KAFKA-19294 on, they come every 2 s.
    let script = "Stop(broker: 2, how: Kill), Start(broker: 2)";
    let rows = rows(
        &[KRAFT, LED_BY_2],
        script,
        "--runs 5 --set costs=none --vary release=3.9.1,3.9.2",
    );
    assert_within(&rows[0], "until_in_sync", 12.6..=13.5);
    assert_within(&rows[1], "until_in_sync", 8.0..=11.0);
}

#[test]
fn a_producer_backs_off_for_up_to_a_second_while_its_leader_is_down() {
    let row = &rows(&[KRAFT, LED_BY_2], KILL, "--runs 20 --set costs=none")[0];
    let median = |duration: &str| row[duration]["median_us"].as_f64().unwrap() / 1e6;
    assert!(
        (0.2..1.0).contains(&(median("without_writes") - median("without_leader"))),
        "{row}"
    );
}

#[test]
fn a_producer_notices_a_timeout_when_its_thread_wakes() {
    // Real servers take 30.5 s at ten records a second, and 31.5 s at a third of that.
    let script = r#"Pause(broker: 2), Wait("40s"), Resume(broker: 2)"#;
    assert_within(
        &rows(&[KRAFT, LED_BY_2], script, "--runs 3 --rate 10")[0],
        "without_writes",
        30.4..=30.8,
    );
    assert_within(
        &rows(&[KRAFT, LED_BY_2], script, "--runs 3 --rate 3")[0],
        "without_writes",
        31.5..=32.0,
    );
}

#[test]
fn a_shorter_request_timeout_ends_the_stall_at_a_leader_that_hangs() {
    let script = r#"Pause(broker: 2), Wait("40s"), Resume(broker: 2)"#;
    let flags = "--runs 3 --vary producer.request.timeout.ms=12000,30000";
    let rows = rows(&[KRAFT, LED_BY_2], script, flags);
    assert_within(&rows[0], "without_writes", 12.0..=13.0);
    assert_within(&rows[1], "without_writes", 30.0..=31.0);
}

#[test]
fn a_leader_before_0_10_2_checks_its_isr_once_in_the_lag_time() {
    let script = "Cut(between: (2, 3)), Settle()";
    let rows = rows(
        &[ZOOKEEPER, LED_BY_2],
        script,
        "--runs 20 --set acks=all --vary release=0.10.0,0.10.2",
    );
    assert!(range(&rows[0], "without_writes").1 > 17.0, "{}", rows[0]);
    assert_within(&rows[1], "without_writes", 9.5..=15.5);
}

#[test]
fn a_shutdown_with_zookeeper_outlasts_a_controller_that_hangs() {
    // The first attempt times out after 30 s, and the second one reaches the next controller.
    let script = r#"Pause(broker: 1), Stop(broker: 2, how: Clean), Wait("45s")"#;
    assert_within(
        &rows(&[ZOOKEEPER, LED_BY_2], script, "--runs 5")[0],
        "without_leader",
        0.0..=1.0,
    );
}

#[test]
fn enabling_unclean_elections_takes_effect_at_the_next_scan() {
    let lines = "kafka-topics --create --topic t --replica-assignment 1:2\ndocker stop kafka2\n.produce t-0 a\n\
        docker kill kafka1\ndocker start kafka2\n\
        kafka-configs --alter --entity-type topics --entity-name t --add-config unclean.leader.election.enable=true\n\
        sleep 60\nkafka-topics --describe --topic t\nsleep 300\nkafka-topics --describe --topic t\n";
    for release in ["3.9", "4.4"] {
        let text = shell(lines, release);
        let leaders: Vec<&str> = text.split("\tLeader: ").skip(1).map(|rest| &rest[..1]).collect();
        assert_eq!(leaders, ["n", "2"], "{text}");
    }
}

#[test]
fn the_fetch_of_a_group_waits_for_a_broker_without_power() {
    let lines = |fault: &str| {
        format!(
            "kafka-topics --create --topic t --replica-assignment 2:3:1\n.join c1 t group.id=g\n.produce t-0 a\n\
             {fault} kafka2\nsleep 12\n.produce t-0 b &\nsleep 5\necho early\nsleep 30\n"
        )
    };
    let is_early = |fault: &str| {
        let text = shell(&lines(fault), "4.4");
        text.find("[c1] b").expect(&text) < text.find("\nearly").expect(&text)
    };
    assert!(is_early("docker kill"));
    assert!(!is_early(".power"));
}

#[test]
fn a_start_and_a_recovery_take_their_costs() {
    let topic = r#"topics: [(name: "t", partitions: 10, replication: 3)]"#;
    let costs =
        r#"costs: (defaults: Zero, start: (fixed: "20s", per_partition: "100ms"), recovery: (per_partition: "1s"))"#;
    for cluster in [KRAFT, ZOOKEEPER] {
        for (how, seconds) in [("Clean", 21.0), ("Kill", 31.0)] {
            let script = format!(r#"Stop(broker: 2, how: {how}), Wait("25s"), Start(broker: 2)"#);
            let row = &rows(&[cluster, topic, costs], &script, "--runs 2")[0];
            assert_within(row, "until_in_sync", seconds..=seconds + 1.5);
        }
    }
}

#[test]
fn a_zookeeper_controller_fails_over_more_slowly_with_more_partitions() {
    let topic = r#"topics: [(name: "t", partitions: 3, replication: 3)]"#;
    let flags = "--runs 2 --vary partitions=3,60 --set costs.controller_load.per_partition=500ms";
    let rows = rows(&[ZOOKEEPER, topic], r#"Stop(broker: 1, how: Kill), Wait("60s")"#, flags);
    let growth = range(&rows[1], "without_leader").1 - range(&rows[0], "without_leader").1;
    assert!((22.0..36.0).contains(&growth), "{growth}");
}

#[test]
fn a_replica_copies_at_the_rate_of_its_broker() {
    // The follower misses 200 records, whose batches have about 70 bytes each.
    let script = r#"Stop(broker: 3, how: Clean), Wait("20s"), Start(broker: 3)"#;
    let rows = rows(
        &[KRAFT, LED_BY_2],
        script,
        "--runs 2 --set costs=none --vary costs.copy_rate=0,3000",
    );
    assert_within(&rows[0], "until_in_sync", 0.0..=1.0);
    assert_within(&rows[1], "until_in_sync", 4.0..=9.0);
}

#[test]
fn the_time_until_in_sync_counts_from_a_repair_by_a_command() {
    let script = r#"Run(command: ".cut 3"), Wait("20s"), Run(command: ".heal 3")"#;
    assert_within(
        &rows(&[KRAFT, LED_BY_2], script, "--runs 3")[0],
        "until_in_sync",
        0.0..=4.0,
    );
}

#[test]
fn an_answer_says_whether_its_durations_count_work() {
    let rows = rows(&[KRAFT, LED_BY_2], KILL, "--runs 1 --vary costs=none,measured");
    let counts = |row: &Value| row["counts"].as_str().unwrap().to_owned();
    assert!(counts(&rows[0]).ends_with("but no work"));
    assert!(counts(&rows[1]).contains("the work of starts"));
}

#[test]
fn a_session_says_what_its_durations_count_if_it_has_one() {
    let folder = Folder::new();
    let create = "kafka-topics --create --topic t --replication-factor 3\n";
    folder.write("calm.sh", create);
    folder.write("crash.sh", format!("{create}docker kill kafka1\n"));
    let line = "the durations count timeouts, network latency, and the work";
    assert_eq!(folder.line("run crash.sh").stderr.matches(line).count(), 1);
    assert!(!folder.line("run calm.sh").stderr.contains(line));
}

#[test]
fn a_wrong_cost_is_refused() {
    for (word, message) in [
        ("costs=few", "expects none or measured"),
        ("costs.start=3s", "costs.KIND.fixed"),
        ("costs.boot.fixed=3s", "knows no cost"),
        ("costs.start.fixed=3", "a time such as"),
        ("costs.start.fixed=1h", "at most 10 min"),
    ] {
        let ran = Folder::new().line(&format!("run tour --set {word}"));
        assert!(ran.code != 0 && ran.stderr.contains(message), "{word}: {}", ran.stderr);
    }
}
