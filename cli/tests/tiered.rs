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
        assert_eq!(after(commands, &format!("--preset {preset}")).1, UNCHANGED);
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
}

#[test]
fn an_unfinished_rebuild_leaves_an_electable_replica_without_epochs() {
    let line = "run the-only-copy --property epochs-complete";
    let ran = Folder::new().line(line);
    assert_eq!(ran.code, 1, "{}{}", ran.stdout, ran.stderr);
    assert!(ran.stdout.contains("broker 3 can be elected"), "{}", ran.stdout);
    let control = Folder::new().line(&format!("{line} --set remote_rebuild_atomic=on"));
    assert_eq!(control.code, 0, "{}{}", control.stdout, control.stderr);
    assert!(!control.stdout.contains("are gone"), "{}", control.stdout);
}
