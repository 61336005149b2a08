//! Tests the rule of time: a command returns when the real one would, each further wait is printed, and no command is dropped.

use std::io::{BufRead, BufReader};
use std::process::Stdio;

use crate::folder::{Folder, Ran};

const CREATE: &str = "kafka-topics --create --topic t --replica-assignment 1:2:3";
const CONSUMER: &str = "kafka-console-consumer --topic t --from-beginning";
const QUORUM: &str = include_str!("notes/listed.ron");

fn run(notes: &str, flags: &str) -> Ran {
    let folder = Folder::new();
    folder.write("notes.sh", notes);
    folder.line(&format!("run notes.sh {flags}"))
}

/// Runs notes on a cluster with three dedicated controllers.
fn run_with_quorum(notes: &str) -> Ran {
    let folder = Folder::new();
    folder.write("listed.ron", QUORUM);
    folder.sim(&["run", "listed.ron", "--then", notes])
}

/// Checks the exit code, and that the output has these parts in this order.
#[track_caller]
fn check(ran: &Ran, code: i32, parts: &[&str]) {
    assert_eq!(ran.code, code, "{}{}", ran.stdout, ran.stderr);
    let mut rest = ran.stdout.as_str();
    for part in parts {
        let found = rest.split_once(part);
        rest = found
            .unwrap_or_else(|| panic!("no `{part}` in its place:\n{}", ran.stdout))
            .1;
    }
}

/// Returns the seconds between the first two lines of `date +%s`.
fn elapsed(ran: &Ran) -> u64 {
    let times = ran.stdout.lines().filter_map(|line| line.parse().ok());
    let times: Vec<u64> = times.filter(|time| *time > 1_000_000_000).collect();
    times[1] - times[0]
}

#[test]
fn a_sleep_replaces_the_wait_for_the_session_of_a_killed_consumer() {
    let notes = include_str!("notes/killed.sh");
    let ran = run(notes, "");
    check(&ran, 0, &["Stable               1"]);
    assert!(!ran.stdout.contains("# waited"), "{}", ran.stdout);
    let reason = " s until group kiln had removed the member whose session expired\n";
    check(
        &run(&notes.replace("sleep 3\n", ""), ""),
        0,
        &["# waited 4", reason, "Empty"],
    );
}

#[test]
fn a_stalled_member_keeps_its_group_rebalancing_during_a_sleep() {
    let notes = include_str!("notes/stalled.sh").replace("date", "date +%s");
    let ran = run(&notes, "");
    check(&ran, 0, &["is rebalancing"]);
    assert_eq!(elapsed(&ran), 12);
    let ran = run(&notes.replace("sleep 12\n", ""), "");
    check(&ran, 0, &["# waited ", "the member that exceeded max.poll.interval.ms"]);
}

#[test]
fn the_clock_moves_by_the_printed_wait_which_stays_out_of_pipes() {
    let notes = format!(
        "{CREATE}\nsleep 1\ndocker kill kafka1\ndate +%s\nx=$(kafka-topics --list | wc -l)\ndate +%s\necho lines=$x"
    );
    let ran = run(&notes, "");
    let reason = " s until the controller had fenced node 1 and t-0 had a new leader\n";
    check(
        &ran,
        0,
        &["$ x=", "# waited ", reason, "# t-0 had no leader", "lines=1\n"],
    );
    let printed = ran.stdout.split("# waited ").nth(1).unwrap().split(' ').next().unwrap();
    let unprinted = elapsed(&ran) as f64 - printed.parse::<f64>().unwrap();
    assert!(unprinted.abs() < 2.0, "{}", ran.stdout);
}

#[test]
fn a_new_topic_takes_no_noticeable_wait() {
    let ran = run(&format!("date +%s\n{CREATE}\nkafka-topics --list\ndate +%s"), "");
    assert!(elapsed(&ran) <= 2 && !ran.stdout.contains("# waited"), "{}", ran.stdout);
}

#[test]
fn only_a_sleep_or_a_flag_drops_a_wait() {
    let (fault, look) = (
        format!("{CREATE}\nsleep 1\ndocker kill kafka1\necho ok"),
        "kafka-topics --describe",
    );
    let ran = run(&format!("{fault}\nsleep 1\n{look}\n{look}"), "");
    check(&ran, 0, &["so far", "Leader: 1", "Leader: 1"]);
    check(&run(&format!("{fault}\n{look}"), "--no-wait"), 0, &["Leader: 1"]);
    let ran = run(&format!("{fault}\nsleep 1\n.back\n{look}"), "");
    check(&ran, 0, &["$ .back", "# waited", "Leader: 2"]);
    check(&run(&fault, ""), 0, &["\nok\n# waited", "# t-0 had no leader"]);
}

#[test]
fn a_leader_does_not_return_by_the_first_check_of_a_new_controller() {
    let notes = format!("{CREATE}\ndocker stop kafka1\ndocker start kafka1\nkafka-topics --describe");
    let reason = "the new controller 2 had checked the preferred leaders";
    check(
        &run(&notes, "--release zk-3.9 --set costs.start.fixed=1s"),
        0,
        &[reason, "Leader: 2", "Isr: 2,3,1"],
    );
}

#[test]
fn a_topic_is_not_created_without_zookeeper() {
    let ran = run(include_str!("notes/no-zookeeper.sh"), "--release zk-3.9");
    check(&ran, 0, &["TimeoutException: Call(callName=createTopics"]);
    assert!(!ran.stdout.contains("Created topic"), "{}", ran.stdout);
}

#[test]
fn each_change_of_metadata_times_out_without_a_majority() {
    let changes = r#"echo '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[2,3]}]}' > plan.json
kafka-topics --delete --topic t; echo status=$?
kafka-topics --alter --topic t --partitions 2; echo status=$?
kafka-configs --alter --topic t --add-config retention.ms=1; echo status=$?
kafka-leader-election --election-type preferred --all-topic-partitions; echo status=$?
kafka-reassign-partitions --execute --reassignment-json-file plan.json; echo status=$?"#;
    let notes =
        |names| format!("{CREATE}\ndocker kill {names}\n{changes}\ndocker start {names}\nkafka-topics --describe");
    let with_quorum = run_with_quorum(&notes("controller-102 controller-103"));
    for ran in [run(&notes("zookeeper"), "--release zk-3.9"), with_quorum] {
        check(&ran, 0, &["TimeoutException", "status=1\n"].repeat(5));
        let table = ran.stdout.split("$ kafka-topics --describe").nth(1).unwrap();
        assert!(
            table.contains("Topic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2,3"),
            "{table}"
        );
        assert!(
            !table.contains("retention.ms") && !table.contains("Partition: 1"),
            "{table}"
        );
    }
}

#[test]
fn a_tool_retries_during_the_election_of_a_controller() {
    let ran = run_with_quorum(&format!("docker kill controller-101\nsleep 0.1\n{CREATE}"));
    check(&ran, 0, &["Created topic t."]);
}

#[test]
fn controllers_that_restart_one_by_one_all_run() {
    let ran = run_with_quorum(include_str!("notes/restart-controllers.sh"));
    check(&ran, 0, &["$ docker ps", "Created topic new."]);
    assert_eq!(ran.stdout.matches(" Up ").count(), 6, "{}", ran.stdout);
}

#[test]
fn docker_stop_waits_for_the_end_and_a_signal_does_not() {
    let notes = |stop| format!("{CREATE}\nsleep 1\n{stop}\ndocker start kafka1\nsleep 20\nkafka-topics --describe");
    check(
        &run(&notes("docker stop kafka1"), "--no-wait"),
        0,
        &["Leader: 2", "Isr: 1,2,3"],
    );
    let paused = notes("docker pause kafka1; docker stop kafka1");
    check(&run(&paused, "--no-wait"), 0, &["Leader: 2", "Isr: 1,2,3"]);
    let refused = ["sim: node 1 still shuts down", "Isr: 2,3\t"];
    check(
        &run(&notes("kafka-server-stop.sh # broker 1"), "--no-wait"),
        1,
        &refused,
    );
    check(&run(&notes("docker pause kafka1"), ""), 1, &["sim: node 1 is paused"]);
    check(&run(&notes(".disk fail kafka1"), ""), 1, &["its disk has failed"]);
}

#[test]
fn a_broker_that_is_killed_during_a_pause_registers_with_a_quorum_again() {
    let faults = "docker pause kafka2\ndocker kill kafka2\ndocker start kafka2";
    let notes = format!("{CREATE}\n{faults}\nsleep 30\nkafka-topics --describe --topic t");
    check(&run_with_quorum(&notes), 0, &["Isr: 1,2,3"]);
}

#[test]
fn docker_kills_a_broker_that_cannot_shut_down() {
    for (flag, seconds) in [("", 10), ("-t 30", 30)] {
        let lost = "docker kill controller-101 controller-102\nsleep 1";
        let ran = run_with_quorum(&format!("{lost}\ndate +%s\ndocker stop {flag} kafka1\ndate +%s"));
        let line = format!("# node 1 was killed, because it had not shut down after {seconds} s");
        check(&ran, 0, &[&line]);
        assert_eq!(elapsed(&ran), seconds);
    }
}

#[test]
fn the_file_of_a_consumer_in_the_background_has_its_records() {
    let ran = run(include_str!("notes/to-file.sh"), "");
    check(&ran, 0, &["\n5 got.txt\n", "\n1\n2\n3\n4\n5\n"]);
    assert!(!ran.stdout.contains("[1] 1"), "{}", ran.stdout);
}

#[test]
fn the_output_of_jobs_follows_redirections_and_pipes_while_time_passes() {
    let notes = format!(
        "{CREATE}
seq 3 | kafka-console-producer --topic t
echo old > appended
{CONSUMER} >> appended &
{CONSUMER} > /dev/null 2>&1 &
nohup {CONSUMER} &
{CONSUMER} | tee copy | grep -v 2 | head -n 3 > filtered &
{CONSUMER} | wc -l > count &
counter=$!
echo first: $(cat appended), $(cat count).
seq 4 5 | kafka-console-producer --topic t
kill $counter %1 %2
for file in appended nohup.out copy filtered count; do echo $file: $(cat $file); done
jobs | wc -l"
    );
    let ran = run(&notes, "--release kraft-3.9");
    let files = "appended: old 1 2 3 4 5\nnohup.out: 1 2 3 4 5\ncopy: 1 2 3 4 5\nfiltered: 1 3 4\ncount: 5\n";
    check(&ran, 0, &["first: old 1 2 3, .\n", files, "\n2\n"]);
    assert!(!ran.stdout.contains("] 1\n"), "{}", ran.stdout);
}

#[test]
fn wait_returns_at_the_end_of_a_job_which_then_cannot_be_killed() {
    let notes = format!("{CREATE}\n{CONSUMER} --timeout-ms 30000 2> errors &\nwait\ncat errors\nkill %1");
    check(&run(&notes, ""), 0, &["$ cat", "Processed a total of 0", "no such job"]);
}

#[test]
fn a_loop_that_the_shell_ends_fails_the_run() {
    let ran = run("while true; do echo press Ctrl-C to exit; done | wc -l", "");
    check(&ran, 1, &["the loop ended after 5 rounds", "\n5\n"]);
}

#[test]
fn a_start_behind_docker_stop_is_not_dropped_by_a_server() {
    let folder = Folder::new();
    let mut command = folder.command(&["serve", "--kafka", "0", "--speed", "10"]);
    let mut server = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    let mut lines = BufReader::new(server.stdout.take().unwrap()).lines();
    let page = lines.next().unwrap().unwrap();
    let port = page.trim_end_matches('/').rsplit(':').next().unwrap();
    let commands = [
        "kafka-topics --create --topic pots --partitions 3",
        "sleep 1; docker stop kafka2",
        "rm -rf kafka-2/data",
        "docker start kafka2",
        "sleep 10; docker ps -a",
    ];
    let answers = commands.map(|line| folder.sim(&["ctl", "--port", port, line]));
    server.kill().unwrap();
    server.wait().unwrap();
    answers.iter().for_each(|answer| check(answer, 0, &[]));
    assert_eq!(answers[4].stdout.matches(" Up ").count(), 3, "{}", answers[4].stdout);
}
