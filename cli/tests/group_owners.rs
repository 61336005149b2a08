//! Tests the owners of partitions during a rebalance, the age of a consumer's metadata, placements, and refused commands in transcripts.

use std::collections::BTreeSet;

use crate::folder::{Folder, root};

const TOPICS: &str = "kafka-topics --bootstrap-server localhost:9092";

/// Returns a folder with this input of `cli/tests/notes/`, in which each first text is replaced by the second.
fn folder_with(name: &str, changes: &[(&str, &str)]) -> Folder {
    let mut text = std::fs::read_to_string(root().join("cli/tests/notes").join(name)).unwrap();
    for (old, new) in changes {
        assert!(text.contains(old), "{name} lacks {old}");
        text = text.replace(old, new);
    }
    let folder = Folder::new();
    folder.write(name, text);
    folder
}

/// Returns all output of a call that must succeed.
#[track_caller]
fn output(folder: &Folder, line: &str) -> String {
    let ran = folder.line(line);
    assert_eq!(ran.code, 0, "{line}\n{}{}", ran.stdout, ran.stderr);
    ran.stdout + &ran.stderr
}

#[track_caller]
fn run_notes(notes: &str, flags: &str) -> String {
    let folder = Folder::new();
    folder.write("notes.sh", notes);
    output(&folder, &format!("run notes.sh {flags}"))
}

/// Returns the client that owns each partition in the table of the group `kiln`, in the order of the partitions.
fn owners(output: &str) -> Vec<&str> {
    let rows = output.lines().map(|line| line.split_whitespace().collect::<Vec<_>>());
    let mut rows: Vec<_> = rows.filter(|row| row.starts_with(&["kiln", "pots"])).collect();
    rows.sort_by_key(|row| row[2]);
    rows.iter().map(|row| row[8]).collect()
}

/// Returns the replicas of all partitions in the tables of topics.
fn replicas(output: &str) -> Vec<&str> {
    let cells = output.split(['\t', '\n']);
    cells.filter_map(|cell| cell.strip_prefix("Replicas: ")).collect()
}

#[test]
fn a_classic_group_shows_its_last_owners_during_a_rebalance_from_4_0_on() {
    for assignor in ["range", "roundrobin", "cooperative-sticky"] {
        let properties = format!("group.id=kiln partition.assignment.strategy={assignor}");
        let folder = folder_with("stalled.sh", &[("group.id=kiln", &properties)]);
        for (preset, owner) in [("kraft-4.4", "busy"), ("kraft-4.0", "busy"), ("kraft-3.9", "-")] {
            let shown = output(&folder, &format!("run stalled.sh --no-wait --release {preset}"));
            assert_eq!(owners(&shown), [owner; 2], "{shown}");
            assert!(
                shown.contains("Warning: Consumer group 'kiln' is rebalancing."),
                "{shown}"
            );
        }
    }
}

#[test]
fn a_member_owns_a_partition_until_it_has_revoked_it_and_reads_nothing_of_it() {
    let folder = folder_with("revoked.sh", &[]);
    // KAFKA-20431
    for (preset, owner) in [("kraft-4.4", "busy"), ("kraft-4.2", "-")] {
        let shown = output(&folder, &format!("run revoked.sh --no-wait --release {preset}"));
        assert_eq!(owners(&shown), ["busy", owner], "{shown}");
        assert!(
            shown.contains("Warning: Consumer group 'kiln' is rebalancing."),
            "{shown}"
        );
        let reads: Vec<&str> = shown.lines().filter(|line| line.starts_with('[')).collect();
        assert_eq!(reads, ["[fresh] cup", "[fresh] jug"], "{shown}");
    }
}

#[test]
fn a_consumer_of_a_scenario_leaves_a_deposed_leader_when_its_metadata_expires() {
    for (wait, has_read) in [("200s", false), ("400s", true), ("1800s", true)] {
        let folder = folder_with("stale-reader.ron", &[("1800s", wait)]);
        let shown = output(&folder, "run stale-reader.ron --history");
        assert_eq!(!shown.contains("unseen in pots-0"), has_read, "{wait}: {shown}");
    }
}

#[test]
fn a_member_leaves_a_deposed_leader_after_the_interval_of_its_library() {
    let console = "kafka-console-consumer --bootstrap-server localhost:9092 --topic pots --group kiln";
    let join = ".join reader pots group.id=kiln";
    let interval = "topic.metadata.refresh.interval.ms";
    for (consumer, wait, has_read) in [
        (join.to_owned(), 100, false),
        (join.to_owned(), 700, true),
        (format!("{join} metadata.max.age.ms=20000"), 100, true),
        (format!("{console} &"), 100, false),
        (format!("{console} &"), 700, true),
        (
            format!("{console} --consumer-property metadata.max.age.ms=20000 &"),
            100,
            true,
        ),
        (format!("{join} library=librdkafka"), 700, true),
        (format!("{join} {interval}=20000 library=librdkafka"), 100, true),
        (format!("{join} library=librdkafka {interval}=-1"), 700, false),
        (
            format!("{join} library=librdkafka metadata.max.age.ms=20000"),
            100,
            false,
        ),
    ] {
        let notes = format!(
            "{TOPICS} --create --topic pots --replica-assignment 3:1:2\n{consumer}\nsleep 10\n\
             .cut kafka3\nsleep 20\n.produce pots-0 jug\nsleep {wait}\n"
        );
        let folder = Folder::new();
        folder.write("notes.sh", notes);
        // A run with a property that the library does not follow is inconclusive.
        let shown = folder
            .line("run notes.sh --no-wait --set offsets.topic.num.partitions=1")
            .stdout;
        assert!(shown.contains("$ .produce pots-0 jug"), "{shown}");
        assert_eq!(shown.contains("] jug"), has_read, "{shown}");
    }
}

#[test]
fn zookeeper_moves_the_second_replica_in_each_round() {
    let shown = output(&folder_with("places.sh", &[]), "run places.sh --release zk-3.9");
    assert_eq!(replicas(&shown), ["1,2", "2,3", "3,1", "1,3", "2,1", "3,2"]);
}

/// Kafka: `AdminZkClient.createNewPartitionsAssignment`.
#[test]
fn with_zookeeper_added_partitions_continue_from_the_first_replica_of_partition_0() {
    let notes = format!(
        "{TOPICS} --create --topic pots --replica-assignment 2:1\n\
         {TOPICS} --alter --topic pots --partitions 4\n{TOPICS} --describe --topic pots\n"
    );
    for (flags, expected) in [
        ("--brokers 3", ["2,1", "3,2", "1,3", "2,3"]),
        ("--brokers 3 --seed 5", ["2,1", "3,2", "1,3", "2,3"]),
        ("--brokers 10", ["2,1", "3,5", "4,6", "5,7"]),
    ] {
        let shown = run_notes(&notes, &format!("--release zk-3.9 {flags}"));
        assert_eq!(replicas(&shown), expected, "{flags}");
    }
}

#[test]
fn the_seed_selects_the_first_leader_with_both_control_planes() {
    let folder = folder_with("places.sh", &[]);
    for cluster in ["zk-3.9", "kraft-4.4", "zk-3.9 --brokers 9", "kraft-4.4 --brokers 9"] {
        let run = |seed: u32| output(&folder, &format!("run places.sh --release {cluster} --seed {seed}"));
        let tables: Vec<String> = (0..16).map(run).collect();
        let firsts: Vec<&str> = tables.iter().map(|table| &replicas(table)[0][..1]).collect();
        assert_eq!(firsts[0], "1", "{cluster}");
        assert!(BTreeSet::from_iter(&firsts).len() >= 3, "{cluster}: {firsts:?}");
        assert_eq!(run(7), tables[7], "{cluster}");
        if cluster.starts_with("zk") {
            let has_six_pairs = |table: &String| BTreeSet::from_iter(replicas(table)).len() == 6;
            assert!(tables.iter().all(has_six_pairs), "{tables:?}");
        }
    }
}

#[test]
fn a_trace_and_a_session_of_revision_4_keep_their_placement() {
    for (name, field) in [
        ("fixed-order.trace.ron", "rules_revision: "),
        ("fixed-order.session", "\"rules_revision\":"),
    ] {
        let replay = format!("replay {name}");
        let ran = folder_with(name, &[]).line(&replay);
        assert_eq!((ran.code, ran.stderr.as_str()), (0, ""), "{name}");
        // With the revision of this build, the same file gets other replicas.
        let relabelled = folder_with(name, &[(&format!("{field}4"), &format!("{field}5"))]);
        assert_ne!(relabelled.line(&replay).code, 0, "{name}");
    }
}

#[test]
fn a_lab_without_a_revision_keeps_its_placement() {
    let template = |name: &str| std::fs::read_to_string(root().join("scenarios/src/lab/template").join(name)).unwrap();
    let scenario = template("scenario.ron")
        .replace(
            "Kraft(controllers: [101])",
            "ZooKeeper(ensemble: 1), preset: \"zk-3.9\"",
        )
        .replace("assignment: [[1, 2, 3]]", "partitions: 4, replication: 3");
    for (field, fourth) in [("rules_revision: 5,", "1,3,2"), ("", "1,2,3")] {
        let folder = Folder::new();
        folder.write("own/scenario.ron", &scenario);
        folder.write("own/lab.ron", template("lab.ron").replace("rules_revision: 11,", field));
        output(&folder, "lab check own --write");
        assert_eq!(replicas(&folder.read("own/tables.txt"))[3], fourth);
    }
}

/// Compares a transcript, and returns its numbers of cells and of equal cells.
fn conform(name: &str, changes: &[(&str, &str)]) -> (u32, u32) {
    let shown = folder_with(name, changes).line(&format!("conform {name}")).stdout;
    let total = shown.lines().find(|line| line.starts_with("total")).expect(&shown);
    let words: Vec<&str> = total.split_whitespace().collect();
    (words[4].parse().unwrap(), words[6].parse().unwrap())
}

#[test]
fn a_member_of_a_transcript_stays_until_a_line_ends_it() {
    let (cells, equal) = conform("two-groups.txt", &[]);
    assert_eq!(cells, equal);
    let join = "[  16.00] > join y";
    let (cells, equal) = conform("two-groups.txt", &[(join, &format!("[  15.00] > leave x\n{join}"))]);
    assert!(equal < cells);
    // Earlier transcripts have no such line before they use a name again.
    let (cells, equal) = conform(
        "two-groups.txt",
        &[("join y", "join x"), ("assignment y", "assignment x")],
    );
    assert_eq!(cells, equal);
}

#[test]
fn a_transcript_of_an_earlier_recorder_has_all_its_cells_without_the_lines_that_close_a_group() {
    let name = "groups-consumer-combined-4.4.txt";
    let text = std::fs::read_to_string(root().join("scenarios/recordings").join(name)).unwrap();
    let is_added =
        |line: &&str| line.contains("] > leave ") && (line.starts_with("[  80.35]") || line.starts_with("[ 146.78]"));
    assert_eq!(text.lines().filter(is_added).count(), 6);
    let folder = Folder::new();
    folder.write(
        name,
        Vec::from_iter(text.lines().filter(|line| !is_added(line))).join("\n") + "\n",
    );
    let shown = output(&folder, &format!("conform {name}"));
    assert!(shown.contains("cells 551   equal 551"), "{shown}");
}

#[test]
fn a_bad_number_gets_the_message_of_kafka_with_that_value() {
    for changes in [&[][..], &[("ten", "1e3")], &[("to-offset", "shift-by")]] {
        assert_eq!(conform("bad-flag.txt", changes), (7, 7), "{changes:?}");
    }
    assert_eq!(conform("bad-flag.txt", &[("'ten'", "'two'")]), (7, 6));
}

#[test]
fn the_comparison_goes_on_after_a_command_that_kafka_has_refused() {
    let unknown = ("--group kiln --topic pots --to-offset ten", "--frobnicate");
    // The three cells of the command differ, and those of the later list do not.
    assert_eq!(conform("bad-flag.txt", &[unknown]), (7, 4));
    // A command that Kafka has accepted, or that has timed out, may have changed anything.
    for other in [("Error: ", "Done: "), ("Cannot parse", "TimeoutException")] {
        assert_eq!(conform("bad-flag.txt", &[unknown, other]), (7, 2), "{other:?}");
    }
}
