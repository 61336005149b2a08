//! Tests the gate for what is not modelled: each reader names it in the first line of the answer, and in the JSON.

use serde_json::{Value, json};

use crate::folder::{Folder, root};

const FIRST: &str = "Not modelled, and able to change this answer: ";
const TIERS: &str = "the remote segments of clicks (this command tries only the local logs of tiered topics)";

fn folder() -> Folder {
    let folder = Folder::new();
    folder.write("tiered.txt", include_str!("operators/tiered.txt"));
    folder.write("tiered.sh", include_str!("operators/tiered.sh"));
    folder.write("b.properties", include_str!("operators/migration/broker-1.properties"));
    folder.write(
        "c.properties",
        include_str!("operators/migration/controller.properties"),
    );
    folder
}

/// Returns the gaps in the first line of an answer.
#[track_caller]
fn gaps(folder: &Folder, line: &str) -> Option<String> {
    let ran = folder.line(line);
    let is_inconclusive = line.starts_with("audit") && line.ends_with("tiered.txt");
    assert_eq!(
        ran.code,
        if is_inconclusive { 3 } else { 0 },
        "sim {line}: {}{}",
        ran.stdout,
        ran.stderr
    );
    let first = ran.stdout.lines().next()?.trim_start_matches("# ");
    first.strip_prefix(FIRST).map(str::to_owned)
}

#[test]
fn a_pasted_table_with_tiers_is_named_first_by_each_adviser() {
    let folder = folder();
    for verb in ["audit --max-faults 1", "plan restart", "plan recover"] {
        let found = gaps(&folder, &format!("{verb} tiered.txt")).unwrap();
        assert!(found.starts_with(TIERS), "{verb}: {found}");
    }
    assert_eq!(gaps(&folder, "new scenario t --from tiered.txt"), None);
    let audit = folder.line("audit t.ron --max-faults 1 --faults kill").stdout;
    for part in [
        TIERS,
        "local.retention.ms=60000 are only in the remote store",
        "__remote_log_metadata",
    ] {
        assert!(audit.contains(part), "{audit}");
    }
    let answer: Value = serde_json::from_str(&folder.line("plan restart tiered.txt --format json").stdout).unwrap();
    assert_eq!(
        answer["not_modelled"][0]["name"],
        json!("the remote segments of clicks")
    );
}

#[test]
fn a_topic_with_tiers_is_modelled() {
    let folder = folder();
    assert_eq!(gaps(&folder, "run tiered.sh"), None);
    assert!(folder.line("run tiered.sh").stdout.contains("Created topic t."));
}

#[test]
fn the_files_of_a_migration_become_a_scenario_in_its_phase() {
    let folder = folder();
    folder.write("zk.properties", "broker.id=2\nzookeeper.connect=zk1:2181\n");
    folder.write("kraft.properties", "node.id=2\nprocess.roles=broker\n");
    for (name, files, expected) in [
        ("hybrid", "b.properties", "controller: 3000, phase: DualWrite"),
        (
            "waiting",
            "b.properties --from zk.properties",
            "phase: Provisioned, modes: {1: Hybrid}",
        ),
        (
            "mixed",
            "b.properties --from kraft.properties",
            "phase: DualWrite, modes: {2: Kraft}",
        ),
        ("late", "kraft.properties", "phase: KraftBrokers"),
    ] {
        assert_eq!(
            gaps(
                &folder,
                &format!("new scenario {name} --from {files} --from c.properties")
            ),
            None
        );
        let scenario = folder.read(&format!("{name}.ron"));
        assert!(scenario.contains(expected), "{scenario}");
        assert_eq!(gaps(&folder, &format!("plan migration {name}.ron")), None);
    }
}

#[test]
fn a_migration_of_an_earlier_release_and_its_controller_are_named_first() {
    let expected = "a controller beside ZooKeeper in c.properties, zookeeper.metadata.migration.enable=true \
                    (the migration from ZooKeeper to KRaft)";
    let found = gaps(
        &folder(),
        "new scenario m --from b.properties --from c.properties --release zk-2.8",
    );
    assert_eq!(found.as_deref(), Some(expected));
}

#[test]
fn an_unlisted_setting_is_named_without_its_value_and_a_harmless_one_is_not() {
    let folder = Folder::new();
    let script = "docker run -e KAFKA_NODE_ID=1 -e KAFKA_PROCESS_ROLES=broker,controller -e KAFKA_NUM_IO_THREADS=2 \
                  -e KAFKA_PLUGIN_PASSWORD=secret apache/kafka:4.1.0\n\
                  kafka-topics.sh --create --topic t --config flush.ms=10\n";
    folder.write("start.sh", script);
    let expected = "flush.ms=10 (a flush by time); plugin.password (unknown to sim)";
    assert_eq!(
        gaps(&folder, "new scenario s --from start.sh").as_deref(),
        Some(expected)
    );
    assert!(!folder.read("s.ron").contains("secret"));
}

#[test]
fn set_follows_the_table() {
    let folder = Folder::new();
    let with = |setting: &str| gaps(&folder, &format!("run tour --until 1s --set {setting}"));
    assert_eq!(with("num.io.threads=2"), None);
    assert_eq!(with("remote.storage.enable=false"), None);
    let expected = "controlled.shutdown.enable=false (other rules of the controlled shutdown)";
    assert_eq!(with("controlled.shutdown.enable=false").as_deref(), Some(expected));
    for setting in ["zookeeper.metadata.migration.enable=true", "vendor.feature=on"] {
        let ran = folder.line(&format!("run tour --set {setting}"));
        assert!(ran.code != 0 && ran.stderr.contains("not modelled"), "{}", ran.stderr);
    }
}

#[test]
fn commands_of_a_file_are_named_in_its_first_line() {
    let folder = Folder::new();
    let notes = "kafka-topics --create --topic t --force\n\
                 kafka-configs --alter --topic t --add-config remote.copy.lag.ms=5\n\
                 kafka-configs --alter --broker 1 --add-config log.retention.ms=5\n\
                 echo a | kafka-console-producer --topic t --compression-codec lz4\n";
    folder.write("notes.sh", notes);
    let expected = "a default for topics on one broker (all brokers share their defaults for topics); \
                    remote.copy.lag.ms=5 (delayed uploads to the remote store); \
                    kafka-console-producer --compression-codec (the size of compressed batches)";
    assert_eq!(gaps(&folder, "run notes.sh").as_deref(), Some(expected));
}

#[test]
fn the_manual_has_the_current_table() {
    let path = root().join("docs/not-modelled.md");
    let page = std::fs::read_to_string(&path).unwrap();
    let (introduction, _) = page.split_once("## ").expect("the page has sections");
    let current = format!("{introduction}{}", sim_tools::coverage::markdown());
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        return std::fs::write(path, current).unwrap();
    }
    assert!(
        page == current,
        "docs/not-modelled.md is outdated. UPDATE_EXPECT=1 writes it"
    );
}
