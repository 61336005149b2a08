//! Tests the files of replicas in timed runs: rolls, compactions, moves between directories, and damage.

use crate::folder::Folder;

const TOMBSTONE: &str = include_str!("operators/tombstone.sh");
const FAST_CLEANER: &str = "--brokers 2 --set log.cleaner.backoff.ms=1000";

/// Returns all that `sim run` prints for a script.
#[track_caller]
fn run(script: &str, flags: &str) -> String {
    let folder = Folder::new();
    folder.write("n.sh", script);
    let ran = folder.line(&format!("run n.sh {flags}"));
    assert!(ran.code <= 1, "{}{}", ran.stdout, ran.stderr);
    ran.stdout + &ran.stderr
}

#[track_caller]
fn assert_in_order(output: &str, parts: &[&str]) {
    let mut rest = output;
    for part in parts {
        let found = rest.split_once(part);
        rest = found
            .unwrap_or_else(|| panic!("no `{part}` at its place in:\n{output}"))
            .1;
    }
}

/// Returns a script that writes the records `m0` to `m8` to `t-0`, three to a segment.
fn three_segments() -> String {
    let writes = (0..9).map(|number| format!("echo m{number} | kafka-console-producer --topic t\n"));
    let create = "kafka-topics --create --topic t --replica-assignment 1:2 --config segment.bytes=220\n";
    create.to_owned() + &writes.collect::<String>()
}

#[test]
fn a_follower_that_misses_a_tombstone_serves_the_deleted_key() {
    let output = run(TOMBSTONE, FAST_CLEANER);
    assert_in_order(&output, &["the replicas of t-0 differ", "docker stop kafka1", "k\told"]);
}

#[test]
fn commands_that_only_look_change_nothing() {
    let looks = "ls -l kafka-1/t-0 > /dev/null\nls -l kafka-2/t-0 > /dev/null\n";
    let without_looks = |output: String| {
        // The shell waits for a settled cluster before any command, and remarks on that.
        let lines = output
            .lines()
            .filter(|line| !line.contains("ls -l") && !line.starts_with('#') && !line.starts_with("sim:"));
        lines.map(str::to_owned).collect::<Vec<_>>()
    };
    let script = format!("{TOMBSTONE}ls -l kafka-1/t-0\nls -l kafka-2/t-0\n");
    let expected = without_looks(run(&script, FAST_CLEANER));
    let lines: Vec<&str> = script.split_inclusive('\n').collect();
    for at in 1..lines.len() {
        let changed = [lines[..at].concat(), looks.to_owned(), lines[at..].concat()].concat();
        assert_eq!(
            without_looks(run(&changed, FAST_CLEANER)),
            expected,
            "before line {}",
            at + 1
        );
    }
}

#[test]
fn a_follower_cannot_fetch_a_batch_above_its_limit_before_kip_74() {
    let isr = |preset: &str| {
        let flags = format!("--release {preset} --set replica.fetch.max.bytes=10000");
        let output = run(include_str!("operators/oversized.sh"), &flags);
        output
            .rsplit("Isr: ")
            .next()
            .unwrap()
            .split_whitespace()
            .next()
            .unwrap()
            .to_owned()
    };
    assert_eq!([isr("0.10.0"), isr("0.10.1")], ["1", "1,2"]);
}

#[test]
fn a_throttled_move_takes_time_and_resumes_after_a_crash() {
    let script = r#"kafka-topics --create --topic t --replica-assignment 1:2
kafka-producer-perf-test --topic t --num-records 20 --record-size 20000 --throughput -1 --producer-props acks=all
echo '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2],"log_dirs":["/d2","any"]}]}' > move.json
kafka-reassign-partitions --reassignment-json-file move.json --execute --replica-alter-log-dirs-throttle 5000
kafka-reassign-partitions --reassignment-json-file move.json --verify
kafka-log-dirs --describe --broker-list 1
docker kill kafka1
ls kafka-1/d2
docker start kafka1
sleep 200
kafka-reassign-partitions --reassignment-json-file move.json --verify
"#;
    let output = run(script, "--set log.dirs=/d1,/d2 --set replica.fetch.max.bytes=50000");
    let parts = [
        "replica t-0-1 is still in progress",
        r#""isFuture":true"#,
        "-future\n",
        "replica t-0-1 completed successfully",
    ];
    assert_in_order(&output, &parts);
}

#[test]
fn only_a_stopped_broker_has_the_marker_of_a_clean_shutdown() {
    let output = run("ls -a kafka-1\ndocker stop kafka1\nls kafka-1\nls -a kafka-1\n", "");
    assert_eq!(output.matches(".kafka_cleanshutdown").count(), 1, "{output}");
}

#[test]
fn each_replica_rolls_its_segments() {
    let output = run(&(three_segments() + "ls kafka-2/t-0\n"), "--release kraft-3.9");
    assert_in_order(&output, &["00.log", "03.log", "06.log"]);
}
