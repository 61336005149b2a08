//! Tests racks and voters: the audit of sites, the placement of replicas, faults of a site, and the tables of the quorum.

use expect_test::{Expect, expect};
use serde_json::Value;

use crate::folder::{Folder, root};

const TABLE: &str = "\
Topic: t  PartitionCount: 1  ReplicationFactor: 3  Configs: min.insync.replicas=2
  Topic: t  Partition: 0  Leader: 1  Replicas: 1,2,3  Isr: 1,2,3
";

/// Returns a folder with the inputs in `cli/tests/sites/`, a table, and `witness.ron` for ZooKeeper.
fn folder() -> Folder {
    let folder = Folder::new();
    for entry in std::fs::read_dir(root().join("cli/tests/sites")).unwrap() {
        let entry = entry.unwrap();
        folder.write(
            entry.file_name().to_str().unwrap(),
            std::fs::read(entry.path()).unwrap(),
        );
    }
    folder.write("table.txt", TABLE);
    let servers =
        r#"preset: "zk-3.9", control: ZooKeeper(ensemble: 3), zookeeper_racks: {1: "witness", 2: "west", 3: "east"}"#;
    let text = folder.read("two-sites.ron");
    folder.write(
        "zookeeper.ron",
        text.replace("control: KraftCombined(nodes: [1, 2, 3])", servers),
    );
    folder
}

/// Checks the sentences at the start of an audit, and returns its JSON.
#[track_caller]
fn check_audit(folder: &Folder, args: &str, expected: Expect) -> Value {
    let ran = folder.line(&format!("audit {args} --max-faults 1 --faults kill --format json"));
    assert_eq!(ran.stderr, "");
    let json: Value = serde_json::from_str(&ran.stdout).unwrap();
    assert_eq!(ran.code == 0, json["answer"] == "safe", "{json}");
    let lines = json["summary"].as_array().unwrap().iter();
    expected.assert_eq(
        &lines
            .map(|line| line.as_str().unwrap().to_owned() + "\n")
            .collect::<String>(),
    );
    json
}

/// Runs commands on a scenario, and returns all output.
fn shell(folder: &Folder, scenario: &str, commands: &str) -> String {
    folder.write("input.sh", commands);
    let input = std::fs::File::open(folder.path().join("input.sh")).unwrap();
    let ran = crate::folder::ran(folder.command(&["shell", scenario]).stdin(input).output().unwrap());
    ran.stdout + &ran.stderr
}

/// Returns the cells behind a name in the rows of partitions.
fn column<'t>(table: &'t str, name: &str) -> Vec<&'t str> {
    let cells = table.split(['\t', '\n']);
    cells
        .filter_map(|cell| cell.strip_prefix(name)?.strip_prefix(": "))
        .collect()
}

#[test]
fn a_site_with_the_majority_of_the_voters_must_not_fail() {
    let json = check_audit(
        &folder(),
        "two-sites.ron",
        expect![[r#"
            LOST: a cut between the racks, and then the loss of one rack, can lose acknowledged records.
            While the followers are in sync, no record is lost if one broker or one rack fails.
            The loss of rack east stops the writes.
            After the loss of rack east, the quorum has no majority, so no leader is elected. If those disks do not return, the metadata can be lost, which was not tried.
        "#]],
    );
    let failures = json["single_failures"].as_array().unwrap();
    assert!(failures.iter().all(|failure| failure["rack"] == "east"));
    assert!(failures.iter().any(|failure| failure["effect"] == "quorum"));
    assert_eq!(json["assumption"], Value::Null);
}

#[test]
fn with_a_witness_any_site_may_fail() {
    check_audit(
        &folder(),
        "witness.ron",
        expect![[r#"
            LOST: a cut between the racks, and then the loss of one rack, can lose acknowledged records.
            While the followers are in sync, no record is lost if one broker or one rack fails, and writes go on after 11 seconds, or about 30 after a power loss.
        "#]],
    );
    check_audit(
        &folder(),
        "zookeeper.ron",
        expect![[r#"
            LOST: a cut between the racks, and then the loss of one rack, can lose acknowledged records.
            While the followers are in sync, no record is lost if one broker or one rack crashes or stays down, and writes go on after 21 seconds, or about 30 after a power loss.
            A broker that loses its power or its disk, and is back within seconds, can lose records (known bug lossy-restart).
        "#]],
    );
}

#[test]
fn a_site_without_brokers_can_have_the_majority() {
    let voters = "--racks 1=a,2=b,3=c --voters 1=d,2=d,3=a --release zk-3.9";
    check_audit(
        &folder(),
        &format!("table.txt {voters}"),
        expect![[r#"
            LOST: a broker that loses its power or its disk, and is back within seconds, can lose records (known bug lossy-restart).
            While the followers are in sync, no record is lost if one broker or one rack crashes or stays down, and writes go on after 21 seconds, or about 30 after a power loss.
            After the loss of rack d, the quorum has no majority, so no leader is elected. If those disks do not return, the metadata can be lost, which was not tried.
        "#]],
    );
}

#[test]
fn a_site_is_not_called_safe_without_naming_the_voters_that_the_input_lacks() {
    let json = check_audit(
        &folder(),
        "three-sites.ron",
        expect![[r#"
            safe while the followers are in sync: with acks=all, no record is lost if one broker or one rack fails, and writes go on after 10 seconds, or about 30 after a power loss.
            This assumes that a majority of the voters survives: the input shows no rack of controller 101.
        "#]],
    );
    assert!(json["assumption"].as_str().unwrap().contains("controller 101"));
    let json = check_audit(
        &folder(),
        "table.txt --release 4.4 --racks 1=a,2=b,3=c",
        expect![[r#"
            safe while the followers are in sync: with acks=all, no record is lost if one broker or one rack fails, and writes go on after 10 seconds, or about 30 after a power loss.
            This assumes that a majority of the voters survives: the input does not show where they run.
        "#]],
    );
    assert!(json["voters"].is_null() && json["assumption"].is_string());
}

#[test]
fn combined_nodes_that_are_down_count_against_the_majority() {
    let folder = folder();
    let table = TABLE.replace("replicas=2", "replicas=1");
    folder.write("one-down.txt", table.replace("Isr: 1,2,3", "Isr: 1,2"));
    check_audit(
        &folder,
        "one-down.txt --voters 1,2,3",
        expect![[r#"
            INCONCLUSIVE: one failure can take the disks of a majority of the voters.
            While the followers are in sync, no record is lost if one broker fails.
            The loss of broker 1 or 2 stops the writes.
            The loss of a leader whose followers lag can lose acknowledged records.
            After the loss of broker 1 or 2, the quorum has no majority, so no leader is elected. If those disks do not return, the metadata can be lost, which was not tried.
            Writes work now, but replicas are out of sync.
        "#]],
    );
    folder.write("two-down.txt", table.replace("Isr: 1,2,3", "Isr: 1"));
    check_audit(
        &folder,
        "two-down.txt --voters 1,2,3",
        expect![[r#"
            OUTAGE: the quorum is lost: 2 of the 3 voters are down, so no leader is elected.
        "#]],
    );
}

#[test]
fn voters_that_do_not_exist_or_contradict_themselves_are_refused() {
    let folder = folder();
    folder.write(
        "fourth.ron",
        folder.read("zookeeper.ron").replace("3: \"east\"}", "4: \"east\"}"),
    );
    folder.write("other.ron", folder.read("witness.ron").replace("103: ", "104: "));
    for (line, reason) in [
        ("audit table.txt --voters 1,1", "voter 1 is named twice"),
        ("audit table.txt --voters 1=a --racks 1=b", "voter 1 is in two racks"),
        ("audit fourth.ron", "names server 4, but the servers are 1 to 3"),
        ("audit other.ron", "racks names node 104"),
    ] {
        let ran = folder.line(line);
        assert!(ran.code != 0 && ran.stderr.contains(reason), "{line}: {}", ran.stderr);
    }
}

#[test]
fn topics_of_a_scenario_and_of_commands_get_a_replica_in_each_rack() {
    let commands = r#"kafka-topics --create --topic new --partitions 2 --replication-factor 3
kafka-topics --alter --topic new --partitions 3
kafka-topics --describe
echo '{"version":1,"topics":[{"topic":"new"}]}' > topics.json
kafka-reassign-partitions --generate --topics-to-move-json-file topics.json --broker-list 1,2,4,6
"#;
    let folder = folder();
    let kraft = folder.read("three-sites.ron");
    let servers = "preset: \"zk-3.9\", control: ZooKeeper(ensemble: 3)";
    folder.write(
        "three-zk.ron",
        kraft.replace("control: Kraft(controllers: [101])", servers),
    );
    for scenario in ["three-sites.ron", "three-zk.ron"] {
        let output = shell(&folder, scenario, commands);
        let mut rows = column(&output, "Replicas");
        assert_eq!(rows.len(), 9, "{output}");
        let proposal = output.split("Proposed").nth(1).unwrap().split("\"replicas\":[");
        rows.extend(proposal.skip(1).map(|rest| &rest[..5]));
        assert_eq!(rows.len(), 12, "{output}");
        for row in rows {
            let mut racks: Vec<u32> = row
                .split(',')
                .map(|id| id.parse::<u32>().unwrap().div_ceil(2))
                .collect();
            racks.sort_unstable();
            assert_eq!(racks, [1, 2, 3], "{output}");
        }
    }
}

#[test]
fn a_trace_and_a_session_keep_the_placement_that_they_were_recorded_with() {
    let folder = folder();
    for line in ["replay ignored-racks.trace.ron", "replay ignored-racks.session"] {
        let ran = folder.line(line);
        assert_eq!((ran.code, ran.stderr.as_str()), (0, ""), "{line}");
    }
    let table = folder.line("describe ignored-racks.trace.ron").stdout;
    assert_eq!(column(&table, "Replicas"), ["1,2", "1,2"]);
    // With the revision of this build, the same files get other replicas.
    for (name, field) in [("trace.ron", "rules_revision: "), ("session", "\"rules_revision\":")] {
        let text = folder.read(&format!("ignored-racks.{name}"));
        folder.write(
            &format!("new.{name}"),
            text.replace(&format!("{field}3"), &format!("{field}4")),
        );
        assert_ne!(folder.line(&format!("replay new.{name}")).code, 0, "{name}");
    }
}

#[test]
fn a_site_loses_power_with_its_voters_even_if_one_of_its_nodes_is_down() {
    let commands = "docker kill kafka1\n.power east\ndocker ps\n.power north\n";
    let output = shell(&folder(), "two-sites.ron", commands);
    assert!(output.contains("the controller quorum had no majority"), "{output}");
    assert_eq!(output.matches(" Up ").count(), 2, "{output}");
    assert!(output.contains("the racks are east, west"), "{output}");
}

#[test]
fn the_other_site_takes_over_while_a_site_is_cut_off() {
    let describe = "sleep 40\nkafka-topics --describe --bootstrap-server kafka3:9092";
    for scenario in ["witness.ron", "zookeeper.ron"] {
        let commands = format!(".cut east west,witness\n{describe}\n.heal east\n{describe}\n");
        let output = shell(&folder(), scenario, &commands);
        let isr = column(&output, "Isr");
        assert_eq!(
            (column(&output, "Leader")[0], isr[0], isr[1].len()),
            ("3", "3,4", 7),
            "{output}"
        );
    }
}

#[test]
fn a_script_names_sites_and_its_trace_replays() {
    let folder = folder();
    let script =
        r#"script: [Run(command: ".cut east"), Settle(), Run(command: ".heal"), Run(command: ".power west")],"#;
    folder.write(
        "script.ron",
        folder
            .read("zookeeper.ron")
            .replace("brokers: [", &format!("{script} brokers: [")),
    );
    let ran = folder.line("run script.ron --save script.trace.ron");
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    assert!(folder.read("script.trace.ron").contains("PowerZooKeeper"));
    assert_eq!(folder.line("replay script.trace.ron").code, 0);
}

#[test]
fn a_voter_with_a_new_disk_is_a_lagging_voter_and_an_observer() {
    let folder = folder();
    let output = shell(&folder, "dynamic.ron", &folder.read("replaced-disk.sh"));
    let rows = output.lines().filter(|line| line.starts_with("103 "));
    let cells = |row: &str| {
        let cells: Vec<&str> = row.split_whitespace().collect();
        format!("{} lags: {}, {}\n", cells[1], cells[3] != "0", cells[6])
    };
    expect![[r#"
        AAAAAAAAAGcAAAAAAAAAAQ lags: true, Follower
        AAAAAAAAAGcAAAAAAAAAAg lags: false, Observer
    "#]]
    .assert_eq(&rows.map(cells).collect::<String>());
    assert!(output.contains("Timed out"), "{output}");
}

#[test]
fn a_voter_is_removed_only_with_its_own_directory_id() {
    let folder = folder();
    let commands = folder.read("other-directory.sh");
    let status = |output: &str| {
        let row = output.lines().find(|line| line.starts_with("103 "));
        row.unwrap().split_whitespace().last().unwrap().to_owned()
    };
    let output = shell(&folder, "dynamic.ron", &commands);
    assert!(output.contains("VoterNotFoundException") && output.contains("FinalizedVersionLevel: 1"));
    assert_eq!(status(&output), "Follower");
    let own = commands.replace("b3RoZXItZGlyZWN0b3J5IQ", "AAAAAAAAAGcAAAAAAAAAAQ");
    assert_eq!(status(&shell(&folder, "dynamic.ron", &own)), "Observer");
}

#[test]
fn an_audit_suggests_only_the_flags_that_are_missing() {
    let folder = folder();
    let hint = |flags: &str| {
        let ran = folder.line(&format!(
            "audit table.txt --release 4.4 --max-faults 1 --faults kill {flags}"
        ));

        ["`--racks", "`--voters"].map(|flag| ran.stdout.contains(flag))
    };
    assert_eq!(hint(""), [false, true]);
    assert_eq!(hint("--racks 1=a,2=b,3=c,4=d"), [false, true]);
    assert_eq!(hint("--racks 1=a,2=b --voters 101=a,102=b,103=c"), [true, false]);
}

#[test]
fn a_cluster_without_topics_gets_no_verdict() {
    let folder = Folder::new();
    folder.write(
        "empty.ron",
        r#"(name: "empty", control: Kraft(controllers: [101]), brokers: [1, 2, 3])"#,
    );
    for verb in ["restart", "recover"] {
        let ran = folder.line(&format!("plan {verb} empty.ron"));
        assert!(ran.code == 4 && ran.stderr.contains("has no topic"), "{}", ran.stderr);
    }
    let ran = folder.line("audit empty.ron --max-faults 1");
    assert_eq!(ran.code, 1);
    assert!(
        ran.stdout
            .starts_with("verdict    LOST: the loss of one broker can lose")
            && ran.stdout.contains("no leader can be replaced"),
        "{}",
        ran.stdout
    );
}
