//! Tests the rules that depend on bytes and waits under a clock: throttles, sizes of fetches, moved logs and sessions.

use std::ops::Range;

use serde_json::Value;

use crate::folder::Folder;

/// Returns the output of `sim run` for a file.
#[track_caller]
fn run(name: &str, text: &str, flags: &str) -> String {
    let folder = Folder::new();
    folder.write(name, text);
    let ran = folder.line(&format!("run {name} {flags}"));
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    ran.stdout
}

/// Returns the time in milliseconds of the last event of a scenario with these words.
#[track_caller]
fn time_of(scenario: &str, flags: &str, words: &str) -> u64 {
    let answer: Value = serde_json::from_str(&run("s.ron", scenario, &format!("--format json {flags}"))).unwrap();
    let mut events = answer["events"].as_array().unwrap().iter();
    let event = events.rfind(|event| event["text"].as_str().is_some_and(|text| text.contains(words)));
    event.unwrap_or_else(|| panic!("no `{words}` in {answer}"))["time_us"]
        .as_u64()
        .unwrap()
        / 1_000
}

#[track_caller]
fn assert_within(value: u64, range: Range<u64>) {
    assert!(range.contains(&value), "{value} is not in {range:?}");
}

/// Returns commands that write about 2 MB to a topic, and then move one of its replicas under a throttle.
fn throttled_move(rate: u32) -> String {
    let value = "x".repeat(1_000);
    format!(
        "kafka-topics --create --topic big --replica-assignment 1:2\n\
         seq 1 2000 | awk '{{print \"{value}\"}}' | kafka-console-producer --topic big\n\
         echo '{{\"partitions\":[{{\"topic\":\"big\",\"partition\":0,\"replicas\":[1,3]}}]}}' > plan.json\n\
         kafka-reassign-partitions --reassignment-json-file plan.json --execute --throttle {rate}\n"
    )
}

const VERIFY: &str = "kafka-reassign-partitions --reassignment-json-file plan.json --verify\n";

/// Returns the whole seconds that a throttled move took.
#[track_caller]
fn seconds_of_move(rate: u32, flags: &str) -> u64 {
    let output = run("n.sh", &format!("{}.settle\n", throttled_move(rate)), flags);
    let (_, rest) = output
        .split_once("broker 3 has caught up with big-0 after ")
        .expect(&output);
    rest.split('.').next().unwrap().parse().unwrap()
}

#[test]
fn a_throttled_reassignment_is_in_progress_until_it_has_copied_its_bytes() {
    // A fifth of the records still needs a second fetch.
    let notes = include_str!("operators/throttle.sh").replace("1 2 3 4 5", "1");
    let output = run("n.sh", &format!("{notes}.settle\n{VERIFY}"), "");
    let (first, second) = output.split_once("$ .settle").unwrap();
    assert!(first.contains("big-0 is still in progress"), "{output}");
    assert!(second.contains("big-0 is completed") && second.contains("Clearing broker-level throttles"));
}

#[test]
fn small_fetches_follow_the_rate_and_large_ones_are_limited_by_the_windows() {
    assert_within(seconds_of_move(50_000, "--set replica.fetch.max.bytes=50000"), 36..46);
    // The quota drops the first of two fetches of 1 MiB after its 11 windows.
    assert_within(seconds_of_move(10_000, ""), 11..13);
    assert_within(seconds_of_move(10_000, "--set replication.quota.window.num=30"), 30..32);
}

/// Kafka 4.4.0 took 33.2 s for this move, although its 4 MB need 40.5 s at this rate.
#[test]
fn a_move_takes_as_long_as_on_real_kafka() {
    let notes = throttled_move(100_000)
        .replace("2000", "4000")
        .replace("1:2", "1")
        .replace("[1,3]", "[3]");
    let output = run("n.sh", &format!("{notes}.settle\n"), "");
    assert!(output.contains("caught up with big-0 after 33.1 s"), "{output}");
}

#[test]
fn a_move_completes_when_its_throttle_is_removed() {
    let remove = "kafka-configs --alter --topic big --delete-config \
                  leader.replication.throttled.replicas,follower.replication.throttled.replicas\n";
    let notes = format!("{}{remove}{VERIFY}", throttled_move(1_000));
    let output = run("n.sh", &notes, "--set replica.fetch.max.bytes=50000");
    assert!(output.contains("big-0 is completed"), "{output}");
}

/// A follower that is down while a producer writes 40 batches of about 70 bytes. All replicas have a throttle of 100 B/s.
const RESTART: &str = r#"(
    name: "restart",
    control: Kraft(controllers: [101]),
    brokers: [1, 2],
    settings: {"leader.replication.throttled.rate": 100, "replica.fetch.max.bytes": 100},
    topics: [(name: "t", assignment: [[1, 2]], config: {"leader.replication.throttled.replicas": "*"})],
    clients: [Producer(id: "c", topic: "t", acks: All, records: 40)],
    script: [Stop(broker: 2, how: Clean), Wait("5s"), Start(broker: 2)],
)"#;

#[test]
fn a_throttle_delays_a_replica_outside_the_isr_and_none_inside() {
    assert_within(time_of(RESTART, "", "broker 2 has caught up"), 40_000..55_000);
    let in_sync = RESTART.replace(
        r#"Stop(broker: 2, how: Clean), Wait("5s"), Start(broker: 2)"#,
        r#"Wait("1s")"#,
    );
    let answer: Value = serde_json::from_str(&run("s.ron", &in_sync, "--format json")).unwrap();
    assert_within(answer["time_us"].as_u64().unwrap() / 1_000, 4_000..10_000);
}

#[test]
fn a_trace_replays_the_sizes_of_its_fetches() {
    let folder = Folder::new();
    folder.write("s.ron", RESTART);
    assert_eq!(folder.line("run s.ron --save s.trace.ron").code, 0);
    assert!(folder.read("s.trace.ron").contains("[1000000001]"));
    let replayed = folder.line("replay s.trace.ron");
    assert_eq!(replayed.code, 0, "{}", replayed.stderr);
}

#[test]
fn a_consumer_reads_when_the_high_watermark_of_its_broker_moves() {
    let scenario = include_str!("operators/latency.ron");
    let acknowledged = time_of(scenario, "", "acknowledged");
    assert_within(time_of(scenario, "", "leader: read a"), acknowledged..acknowledged + 5);
    // The follower gets the high watermark with the response to its next fetch.
    assert_within(
        time_of(scenario, "", "follower: read a"),
        acknowledged + 490..acknowledged + 510,
    );
}

#[test]
fn a_follower_cannot_append_more_than_a_lowered_segment_size() {
    let notes = include_str!("operators/smaller-segments.sh");
    assert!(run("n.sh", notes, "--release kraft-3.9").contains("\tIsr: 1\t"));
    assert!(run("n.sh", notes, "--release kraft-3.9 --set large_follower_append=on").contains("\tIsr: 1,2\t"));
    let larger = notes.replace("segment.bytes=1000", "segment.bytes=100000");
    assert!(run("n.sh", &larger, "--release kraft-3.9").contains("\tIsr: 1,2\t"));
}

#[test]
fn a_moved_replica_has_only_the_epochs_of_its_records() {
    let notes = include_str!("operators/moved-epochs.sh");
    assert!(run("n.sh", notes, "--set log.dirs=/d1,/d2").ends_with("\n0\n1\n0 0\n"));
    assert!(run("n.sh", notes, "--set log.dirs=/d1,/d2 --set moved_epochs=on").ends_with("\n0\n2\n0 0\n1 1\n"));
}

#[test]
fn a_follower_of_a_moved_empty_partition_cannot_fetch() {
    let notes = include_str!("operators/moved-epochs.sh")
        .replace("echo a | ", "# ")
        .replace("kafka-leader-election", ".cut 1 2\nkafka-leader-election")
        + ".heal 1 2\nsleep 60\nkafka-topics --describe --topic t\n";
    let isr = |flags: &str| {
        let output = run("n.sh", &notes, &format!("--set log.dirs=/d1,/d2 {flags}"));
        output.rsplit("Isr: ").next().unwrap().split('\t').next().unwrap().len()
    };
    assert_eq!((isr(""), isr("--set moved_epochs=on")), ("2".len(), "1,2".len()));
}

#[test]
fn the_only_node_of_4_0_waits_for_the_session_of_its_fenced_registration() {
    let scenario = include_str!("operators/one-node.ron");
    let delay = |flags: &str| {
        let flags = format!("{flags} --set costs=none --set costs.start.fixed=1500ms");
        time_of(scenario, &flags, "registers") - time_of(scenario, &flags, "start broker 1")
    };
    assert_within(delay(""), 9_000..12_000);
    assert_eq!([delay("--release kraft-3.9"), delay("--release kraft-4.1")], [1_500; 2]);
}
