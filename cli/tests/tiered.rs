//! Tests tiered storage with Kafka's tools, and the properties that no bug of the catalogue violates.

use crate::folder::Folder;

/// The records a, b and c are only in the remote store, and d is on the disks.
const SETUP: &str = "kafka-topics --create --topic t --replica-assignment 1:2 --config remote.storage.enable=true \
    --config local.retention.ms=60000 --config retention.ms=3600000
printf 'a\\nb\\nc\\n' | kafka-console-producer --topic t
sleep 900
echo d | kafka-console-producer --topic t";
const QUESTIONS: &str =
    "for time in earliest earliest-local latest-tiered; do kafka-get-offsets --topic t --time $time; done
kafka-console-consumer --topic t --from-beginning --timeout-ms 5000 2>/dev/null";
const UNCHANGED: &str = "t:0:0 t:0:3 t:0:2 a b c d";

/// Returns the output of these commands, and then the three offsets and the readable records.
fn after(commands: &str, flags: &str) -> (String, String) {
    let folder = Folder::new();
    folder.write("t.sh", format!("{SETUP}\n{commands}\n{QUESTIONS}\n"));
    let ran = folder.line(&format!("run t.sh {flags}"));
    let (output, answers) = ran.stdout.split_once("$ for time").expect("the questions have run");
    let answers = answers.lines().skip(1).filter(|line| !line.starts_with(['$', '#']));
    (output.to_owned(), answers.collect::<Vec<_>>().join(" "))
}

#[test]
fn a_replica_with_a_new_disk_reads_the_remote_records_as_the_leader() {
    let commands = "docker stop kafka2\n.disk wipe kafka2\ndocker start kafka2\nsleep 30\ndocker stop kafka1\nsleep 30";
    for preset in ["kraft-4.4", "zk-3.9"] {
        assert_eq!(after(commands, &format!("--release {preset}")).1, UNCHANGED);
    }
}

#[test]
fn remote_records_expire_by_time_and_by_size() {
    assert_eq!(after("sleep 3000", "").1, "t:0:3 t:0:4 t:0:3 d");
    let by_size = "kafka-configs --alter --topic t --add-config retention.bytes=1\nsleep 60";
    assert_eq!(after(by_size, "").1, "t:0:3 t:0:3 t:0:2 d");
}

#[test]
fn no_local_segment_is_deleted_while_the_store_is_down() {
    assert_eq!(after(".store down\nsleep 1200\n.store up", "").1, UNCHANGED);
}

#[test]
fn remote_storage_is_disabled_only_with_the_consent_to_delete() {
    let disable = "kafka-configs --alter --topic t --add-config remote.storage.enable=false";
    let (output, answers) = after(disable, "");
    assert!(output.contains("InvalidConfigurationException"), "{output}");
    assert_eq!(answers, UNCHANGED);
    let consent = format!("{disable},remote.log.delete.on.disable=true\nsleep 60");
    assert_eq!(after(&consent, "").1, "t:0:3 t:0:3 d");
    let (output, answers) = after(&consent, "--release zk-3.9");
    assert!(output.contains("under Zookeeper's mode"), "{output}");
    assert_eq!(answers, UNCHANGED);
}

#[test]
fn an_unfinished_rebuild_leaves_an_electable_replica_without_epochs() {
    let line = "run the-only-copy --property epochs-complete --expect holds";
    let ran = Folder::new().line(line);
    assert_eq!(ran.code, 1, "{}{}", ran.stdout, ran.stderr);
    assert!(ran.stdout.contains("broker 3 can be elected"), "{}", ran.stdout);
    let control = Folder::new().line(&format!("{line} --set remote_rebuild_atomic=on"));
    assert_eq!(control.code, 0, "{}{}", control.stdout, control.stderr);
    assert!(!control.stdout.contains("are gone"), "{}", control.stdout);
}

/// Returns a folder with `t.ron`: a tiered partition on two brokers, with these further settings and fields.
fn scenario(config: &str, fields: &str) -> Folder {
    let folder = Folder::new();
    let cluster = r#"name: "t", control: Kraft(controllers: [101]), brokers: [1, 2]"#;
    let topic = format!(r#"(name: "t", assignment: [[1, 2]], config: {{"remote.storage.enable": true, {config}}})"#);
    folder.write("t.ron", format!("({cluster}, topics: [{topic}], {fields})"));
    folder
}

#[track_caller]
fn check(folder: &Folder, line: &str, code: i32, text: &str) {
    let ran = folder.line(line);
    assert!(
        ran.code == code && ran.stdout.contains(text),
        "sim {line}: {}\n{}{}",
        ran.code,
        ran.stdout,
        ran.stderr
    );
}

#[test]
fn turning_tiers_off_is_safe_and_turning_them_on_again_loses_records() {
    let commands = r#"
        clients: [Producer(id: "c1", topic: "t", records: 1, retries: 0)],
        properties: ["retention-kept", "tiered-readable"],
        faults: (admin: [
            AlterConfig(topic: "t", key: "remote.storage.enable", value: false),
            AlterConfig(topic: "t", key: "remote.storage.enable", value: true),
        ])"#;
    let folder = scenario(r#""retention.ms": -1"#, commands);
    check(&folder, "check t.ron", 1, "reenabled-tiers");
    check(&folder, "check t.ron --faults admin=1", 0, "HOLDS");
    let too_old = folder.line("check t.ron --release kraft-3.8");
    assert!(
        too_old.stderr.contains("needs KRaft and Kafka 3.9"),
        "{}",
        too_old.stderr
    );
    assert_eq!(too_old.code, 4);
}

#[test]
fn a_follower_that_skips_the_copied_offsets_needs_a_remote_segment() {
    let commands = "sleep 4000\ndocker stop kafka2\n.disk wipe kafka2\ndocker start kafka2\nsleep 4000\nkafka-topics --describe --topic t";
    let isr = |commands: &str, flags| {
        let (output, _) = after(commands, flags);
        let (_, rest) = output.rsplit_once("Isr: ").expect("the topic is described");
        rest.split_whitespace().next().unwrap().to_owned()
    };
    let setting = "--set follower.fetch.last.tiered.offset.enable=true";
    assert_eq!(isr(commands, setting), "1");
    assert_eq!(isr(commands, ""), "1,2");
    assert_eq!(isr(&commands.replace("sleep 4000", "sleep 30"), setting), "1,2");
}

#[test]
fn an_audit_of_a_tiered_topic_is_inconclusive() {
    let folder = scenario(r#""retention.ms": -1"#, "");
    check(
        &folder,
        "audit t.ron --max-faults 1 --faults kill",
        3,
        "only the local logs",
    );
}

#[test]
fn a_crash_does_not_bring_back_the_offsets_that_were_given_up() {
    let disable =
        "kafka-configs --alter --topic t --add-config remote.storage.enable=false,remote.log.delete.on.disable=true";
    let commands = format!("{disable}\ndocker kill kafka1 kafka2\ndocker start kafka1 kafka2\nsleep 60");
    assert_eq!(after(&commands, "").1, "t:0:3 t:0:3 d");
    let fields = r#"
        clients: [Producer(id: "c1", topic: "t", records: 1, retries: 0)],
        properties: ["tiered-readable"],
        faults: (kill: 2, admin: [AlterConfig(topic: "t", key: "remote.storage.enable", value: false)])"#;
    check(
        &scenario(r#""retention.ms": -1"#, fields),
        "explore t.ron --sampler swarm --runs 2000",
        0,
        "none found",
    );
}
