//! A pasted table of an outage stays this outage, in each command that takes a scenario.

use std::fs::File;

use crate::folder::{Folder, Ran, ran};

/// Broker 3 was the last replica in sync, and is down.
const OUTAGE: &str = "\
Topic: orders\tTopicId: AAAAAAAAAAAAAAAAAAAAAQ\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2
\tTopic: orders\tPartition: 0\tLeader: none\tReplicas: 1,2,3\tIsr: 3
\tTopic: orders\tPartition: 1\tLeader: none\tReplicas: 2,3,1\tIsr: 3
";

const DESCRIBE: &str = "kafka-topics --bootstrap-server localhost:9092 --describe\n";

/// Runs the commands of `look.sh` on the cluster of a file.
fn shell(folder: &Folder, given: &str) -> Ran {
    let commands = File::open(folder.path().join("look.sh")).expect("the test has written it");
    let output = folder.command(&["shell", given]).stdin(commands).output();
    ran(output.expect("the program runs"))
}

#[test]
fn each_command_begins_in_the_state_of_a_pasted_table() {
    let folder = Folder::new();
    folder.write("outage.txt", OUTAGE);
    folder.write("look.sh", DESCRIBE);
    let described = folder.line("describe outage.txt");
    assert_eq!((described.code, described.stdout.as_str()), (0, OUTAGE));
    let played = folder.line("run outage.txt --show describe");
    assert!(
        played.stdout.contains("Leader: none\tReplicas: 1,2,3\tIsr: 3"),
        "{}",
        played.stdout
    );
    assert!(played.stderr.contains("assumed: down: 3"), "{}", played.stderr);
    let made = folder.line("new scenario mine --from outage.txt");
    assert!(
        made.stdout.contains("down: 3 (it would lead orders-0)"),
        "{}",
        made.stdout
    );
    assert_eq!(folder.line("describe mine.ron").stdout, OUTAGE);
    for given in ["outage.txt", "mine.ron"] {
        let ran = shell(&folder, given);
        assert!(ran.stdout.contains(OUTAGE), "{given}: {}", ran.stdout);
    }
}

#[test]
fn a_release_that_is_given_is_not_assumed() {
    let folder = Folder::new();
    folder.write("outage.txt", OUTAGE);
    let ran = folder.line("new scenario mine --from outage.txt --release kraft-3.9");
    assert!(!ran.stdout.contains("release"), "{}", ran.stdout);
    assert!(folder.read("mine.ron").contains("release: \"kraft-3.9\""));
}

#[test]
fn a_shell_begins_after_the_script_of_its_scenario() {
    let folder = Folder::new();
    folder.write(
        "down.ron",
        r#"(
    name: "down", preset: "kraft-3.9", control: Kraft(controllers: [101]), brokers: [1, 2, 3],
    topics: [(name: "t", partitions: 1, replication: 3)],
    script: [Stop(broker: 1, how: Kill), Settle()],
)"#,
    );
    // Port 9092 belongs to broker 1, which is down.
    folder.write("look.sh", DESCRIBE.replace("9092", "9093"));
    let ran = shell(&folder, "down.ron");
    assert!(
        ran.stdout.contains("Leader: 2\tReplicas: 1,2,3\tIsr: 2,3"),
        "{}",
        ran.stdout
    );
}

#[test]
fn a_state_that_no_controller_writes_is_refused() {
    let folder = Folder::new();
    for (state, problem) in [
        ("down: [4]", "state.down names broker 4"),
        ("partitions: {\"t\": {0: (leader: 1, isr: [2])}}", "is not in its `isr`"),
        ("partitions: {\"t\": {0: (isr: [9])}}", "`isr` of t-0 has broker 9"),
        ("partitions: {\"t\": {7: (isr: [1])}}", "partition 7"),
        ("partitions: {\"u\": {0: (isr: [1])}}", "topic `u`"),
        (
            "down: [1], partitions: {\"t\": {0: (leader: 1, isr: [1])}}",
            "broker 1 is down, but leads t-0",
        ),
    ] {
        folder.write(
            "mine.ron",
            format!(
                "(name: \"mine\", control: Kraft(controllers: [101]), brokers: [1, 2], \
                 topics: [(name: \"t\", assignment: [[1, 2]])], state: ({state}))"
            ),
        );
        let ran = folder.line("run mine.ron");
        assert_eq!(ran.code, 4, "{state}");
        assert!(ran.stderr.contains(problem), "{state}: {}", ran.stderr);
    }
}

#[test]
fn an_audit_tries_faults_in_the_outage_and_names_what_it_leaves_out() {
    let folder = Folder::new();
    folder.write("outage.txt", OUTAGE);
    let answer = folder.line("audit outage.txt --release kraft-3.9 --fixes").stdout;
    for line in [
        "orders-0, orders-1   3 replicas, no leader, min.insync.replicas=2",
        "acknowledged record lost      1       1     power 3",
        "Not in these tables: faults before the cluster has settled, faults of the network",
    ] {
        assert!(answer.contains(line), "{line}\n{answer}");
    }
    assert!(!answer.contains("4 replicas"), "{answer}");
}

#[test]
fn a_restart_in_an_outage_leaves_the_order_of_the_starts_to_the_recovery() {
    let folder = Folder::new();
    folder.write("outage.txt", OUTAGE.replace("Isr: 3", "Isr: 2,3"));
    let answer = folder.line("plan restart outage.txt").stdout;
    assert!(
        answer.contains("start 2, 3") && answer.contains("`sim plan recover`"),
        "{answer}"
    );
}

#[test]
fn a_recovery_names_brokers_and_partitions_although_all_have_a_leader() {
    let folder = Folder::new();
    folder.write("short.txt", OUTAGE.replace("none", "3"));
    let expected = "verdict    OUTAGE: all partitions have a leader, but not all accept writes\n\
        Writes with acks=all fail until more replicas are in sync: orders-0, orders-1.\n";
    let plan = folder.line("plan recover short.txt").stdout;
    assert!(plan.starts_with(expected), "{plan}");
    for words in [
        "copy the log directories of brokers 1 and 2",
        "Start broker 1 (if it is down)",
        "start broker 2 (if it is down)",
    ] {
        assert!(plan.contains(words), "{plan}");
    }
}

/// Many reports begin with a leader that is the only member of the ISR.
const ALONE: &str = r#"(
    name: "alone", preset: "kraft-3.3", control: Kraft(controllers: [101]), brokers: [1, 2],
    topics: [(name: "t", assignment: [[1, 2]])],
    state: (partitions: {"t": {0: (leader: 1, isr: [1])}}),
    clients: [Producer(id: "p", topic: "t", records: 1)],
    faults: (kill: 1, wipe: 1),
)"#;

#[test]
fn a_follower_outside_the_isr_catches_up_in_a_search() {
    let folder = Folder::new();
    folder.write("alone.ron", ALONE);
    folder.write("calm.ron", ALONE.replace("kill: 1, wipe: 1", ""));
    for line in [
        "explore alone.ron --property isr-recovers --sampler swarm --runs 3",
        "check calm.ron",
    ] {
        let ran = folder.line(line);
        assert_eq!(ran.code, 0, "sim {line}\n{}{}", ran.stdout, ran.stderr);
    }
}

#[test]
fn a_follower_outside_the_isr_catches_up_with_a_clock_unless_it_is_stuck() {
    let folder = Folder::new();
    folder.write("alone.ron", ALONE);
    let ran = folder.line("run alone.ron");
    assert!(ran.code == 0 && ran.stdout.contains("isr 1 -> 1,2"), "{}", ran.stdout);

    folder.write(
        "stuck.ron",
        ALONE.replace("state: (", "state: (stuck_followers: true, "),
    );
    let ran = folder.line("run stuck.ron --save stuck.trace.ron");
    assert!(ran.stdout.contains("VIOLATED isr-recovers"), "{}", ran.stdout);
    // Before revision 6, each such follower was stuck.
    let revision = format!("rules_revision: {}", sim_formats::trace::RULES_REVISION);
    let trace = folder.read("stuck.trace.ron").replace(&revision, "rules_revision: 5");
    folder.write(
        "old.trace.ron",
        trace.replace("stuck_followers: true", "stuck_followers: false"),
    );
    let replayed = folder.line("replay old.trace.ron");
    assert_eq!(replayed.code, 0, "{}", replayed.stderr);
    assert!(!replayed.stdout.contains("details differ"), "{}", replayed.stdout);
}

#[test]
fn a_trace_in_which_the_follower_was_stuck_still_replays() {
    let folder = Folder::new();
    folder.write("old.trace.ron", include_str!("notes/stuck-follower.trace.ron"));
    let ran = folder.line("replay old.trace.ron");
    assert_eq!((ran.code, ran.stderr.as_str()), (0, ""), "{}", ran.stdout);
    assert!(ran.stdout.contains("no-acked-loss"), "{}", ran.stdout);
}
