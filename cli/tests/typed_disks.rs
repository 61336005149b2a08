//! Tests that typed commands and the events of scripts act on the files of the model, or are refused with the reason.

use crate::folder::{Folder, Ran};

/// A topic with three batches of 69 bytes on each broker.
const FILLED: &str = "\
kafka-topics --create --topic t --replica-assignment 1:2:3 --config min.insync.replicas=2
.produce t-0 a
.produce t-0 b
.produce t-0 c
";
const SEGMENT: &str = "kafka-1/t-0/00000000000000000000.log";
const STATES: &str = "docker ps -a --format '{{.Names}}={{.State}}'";
const TWO_DIRECTORIES: &str = "--set log.dirs=/d1,/d2";

fn run_file(name: &str, text: &str, flags: &str) -> Ran {
    let folder = Folder::new();
    folder.write(name, text);
    folder.line(&format!("run {name} {flags}"))
}

/// Runs commands behind [`FILLED`]. `FILE` is the first segment of broker 1.
fn run(commands: &str, flags: &str) -> Ran {
    let notes = format!("{FILLED}{}\n", commands.replace("FILE", SEGMENT));
    run_file("notes.sh", &notes, flags)
}

/// Returns a scenario whose script has these events behind two writes.
fn scenario(events: &str, more: &str) -> String {
    format!(
        r#"(
            name: "a", control: Kraft(controllers: [101]), brokers: [1, 2, 3], {more}
            topics: [(name: "t", assignment: [[1, 2, 3]], config: {{"min.insync.replicas": 2}})],
            script: [Produce(topic: "t", value: "a"), Produce(topic: "t", value: "b"), Settle(), {events}],
        )"#
    )
}

/// Checks the exit code, and that the output has these parts in this order.
#[track_caller]
fn check(ran: &Ran, code: i32, parts: &[&str]) {
    let all = format!("{}{}", ran.stdout, ran.stderr);
    assert_eq!(ran.code, code, "{all}");
    let mut rest = all.as_str();
    for part in parts {
        let found = rest.split_once(part);
        rest = found.unwrap_or_else(|| panic!("no `{part}` in its place:\n{all}")).1;
    }
}

#[test]
fn a_broker_that_lacks_a_folder_after_a_clean_stop_makes_all_replicas_lose_everything() {
    let commands = "docker stop kafka3\ndocker stop kafka2\ndocker stop kafka1\nrm -rf kafka-1/t-0\n\
        docker start kafka1\ndocker start kafka2 kafka3\n.settle\n.logs";
    let parts = [
        "3 acknowledged records are gone",
        "1 L  empty",
        "2 F  empty",
        "3 F  empty",
    ];
    check(&run(commands, ""), 1, &parts);
}

/// KIP-858.
#[test]
fn a_removed_directory_takes_only_its_own_replicas_offline() {
    let notes = include_str!("disks/one-directory.sh");
    let ran = run_file("notes.sh", &format!("{notes}{STATES}\n"), TWO_DIRECTORIES);
    check(
        &ran,
        0,
        &["Topic: a", "Leader: 1", "Topic: b", "Leader: 2", "kafka1=running"],
    );
}

#[test]
fn an_emptied_directory_must_be_formatted_before_its_broker_starts() {
    let commands = format!(
        "docker stop kafka1\nrm -rf kafka-1/d2\ndocker start kafka1\n{STATES}\n\
         kafka-storage format -t x -c server-1.properties\n\
         kafka-storage format -t x -c server-1.properties --ignore-formatted\ndocker start kafka1\n{STATES}"
    );
    let parts = [
        "log directory 2 needs `kafka-storage format",
        "kafka1=exited",
        "/d1 is already formatted",
        "Formatting data directory /d2",
        "kafka1=running",
    ];
    check(&run(&commands, TWO_DIRECTORIES), 0, &parts);
}

/// The case of redpanda-data/kafka-fsync.
#[test]
fn the_next_record_gets_the_offset_of_a_truncated_batch() {
    let notes = format!("{}.consume topic1-0\n", include_str!("disks/lost-tail.sh"));
    let ran = run_file("notes.sh", &notes, "--release zk-3.9");
    check(&ran, 1, &["is gone: value9", "$ .consume", "8:value8\n9:again"]);
}

/// KAFKA-16452.
#[test]
fn a_tiered_leader_without_its_checkpoints_rejects_its_follower_up_to_3_7() {
    let notes = include_str!("disks/lost-checkpoint.sh");
    check(&run_file("notes.sh", notes, "--release 3.7"), 0, &["Isr: 1\n"]);
    let mended = run_file("notes.sh", notes, "--release 3.7 --set remote_high_watermark=on");
    check(&mended, 0, &["Isr: 1,2"]);
}

/// KAFKA-3919.
#[test]
fn a_follower_of_0_10_appends_offsets_that_it_has() {
    let ran = run_file("overlap.ron", include_str!("disks/overlap.ron"), "--seed 1 --show logs");
    check(&ran, 1, &["its offsets go back from 3 to 2"]);
}

#[test]
fn dd_and_truncate_hit_the_batch_with_their_byte() {
    let commands = "dd if=/dev/zero of=FILE bs=1 seek=135 count=1 conv=notrunc\n\
        printf x | dd of=FILE bs=1 seek=6 conv=notrunc\ndd if=/dev/zero of=FILE bs=69 seek=2 count=1 conv=notrunc\n\
        docker stop kafka2\ncd kafka-2/t-0\ntruncate -s -1 *.log\ntruncate -s 69 *.log\n.events";
    let parts = [
        "damage the body of the batch at offset 1",
        "damage the offset of the batch at offset 0",
        "damage the header of the batch at offset 2",
        "inside the batch at offset 2",
        "before the batch at offset 1",
    ];
    check(&run(commands, ""), 0, &parts);
}

#[test]
fn a_restored_copy_has_only_the_records_of_its_time() {
    let commands = "cp -a kafka-1 /backup/kafka-1\n.produce t-0 d\ndocker stop kafka1\ncp -a /backup/kafka-1 .\n\
        rm -rf kafka-1\nmv /backup/kafka-1 kafka-1\n.logs\ndocker start kafka1\n.settle\n.logs";
    let parts = [
        "`rm -rf` it first",
        "1 -  |a e0|b e0|c e0|  ",
        "1 F  |a e0|b e0|c e0|d e0|",
    ];
    check(&run(commands, ""), 1, &parts);
}

#[test]
fn a_disk_stays_full_or_closed_until_that_is_undone() {
    for (fault, sign, repair) in [
        (
            "fallocate -l 10G kafka-1/filler; df -h kafka-1",
            "is full",
            "rm kafka-1/filler",
        ),
        (".disk full kafka1", "is full", ".disk free kafka1"),
        ("chmod 000 kafka-1", "has failed", "chmod -R 755 kafka-1"),
    ] {
        let start = format!("docker start kafka1\n{STATES}");
        let ran = run(&format!("{fault}\n{start}\n{repair}\n{start}"), "");
        check(&ran, 0, &[sign, "kafka1=exited", "kafka1=running"]);
    }
}

#[test]
fn a_command_without_anything_to_act_on_says_so() {
    let refusals = [
        (".disk damage kafka1 t-0 22", "has no batch with offset 22"),
        (".disk remove kafka1 t-0 segment 9", "has no segment with offset 9"),
        (".disk remove kafka1 u-0", "has no replica of u-0"),
        (".disk fail kafka1 d2", "has one log directory"),
        (".disk fail kafka1 2", "has no log directory 2"),
        (".disk restore kafka1", "there is no such copy"),
        (".disk replace kafka1", "runs: stop it first"),
        ("rm kafka-1/replication-offset-checkpoint", "stop it first"),
        ("rm kafka-1/t-0/00000000000000000001.log", "No such file"),
        ("rm -rf kafka-1/u-0", "so nothing is removed"),
        ("rm -rf kafka-1/d2", "has no d2"),
        ("rm -rf kafka-*/t-0", "names no single broker"),
        ("rm kafka-1/t-0/*.timeindex", "holds no record"),
        ("truncate -s 1M FILE", "has only 207 bytes"),
        (
            "dd if=/dev/zero of=FILE bs=4096 seek=3 count=1 conv=notrunc",
            "changes no batch",
        ),
        ("fallocate -l 1M kafka-1/filler", "partly full"),
    ];
    let ran = run(&refusals.map(|(command, _)| command).join("\n"), "");
    check(&ran, 1, &refusals.map(|(_, reason)| reason));
}

#[test]
fn no_other_program_pretends_to_change_a_broker() {
    let commands = [
        "chown -R root kafka-1",
        "chmod 000 FILE",
        "touch FILE",
        "mkdir kafka-1/u-0",
        "ln -sf /dev/null FILE",
        "cp kafka-1/t-0/partition.metadata kept",
        "cp other.log FILE",
        "cp -a kafka-2 kafka-1",
        "cp -a kafka-1/* snap/",
        "mv kafka-1/t-0 kafka-2/",
        "scp other.log kafka1:/var/lib/kafka/data/t-0/",
        "docker cp other.log kafka1:/var/lib/kafka/data/t-0/",
        "kubectl cp other.log kafka-1:/var/lib/kafka/data/t-0/",
        "tar czf backup.tgz kafka-1",
        "unzip backup.zip -d kafka-1",
        "wget -O FILE http://example.invalid/a",
        "vi kafka-1/meta.properties",
        "sed -i s/0/1/ kafka-1/t-0/leader-epoch-checkpoint",
        "echo x > kafka-1/t-0/leader-epoch-checkpoint",
        ": >> FILE",
        "echo x | tee kafka-1/replication-offset-checkpoint",
        "rsync -a kafka-2/ kafka-1/",
        "find kafka-1 -name '*.index' -delete",
        "shred FILE",
        "unlink FILE",
        "rmdir kafka-1/t-0",
        "mount -o remount,ro kafka-1",
        "umount kafka-1",
        "mkfs.ext4 /dev/kafka1-1",
        "chattr +i FILE",
        "sync",
        "echo log.dirs=/d1,/d2 >> server-1.properties; kafka-server-start server-1.properties",
    ];
    let ran = run(&commands.join("\n"), "");
    for command in commands.map(|command| command.replace("FILE", SEGMENT)) {
        let answer = ran.stdout.split_once(&format!("$ {command}\n"));
        let answer = answer.map_or("", |(_, rest)| rest.split("\n$ ").next().unwrap());
        let is_explained = |line: &str| line.starts_with("sim: ") || line.starts_with("# ") && !line.contains("waited");
        assert!(
            !answer.starts_with("$ ") && answer.lines().any(is_explained),
            "{command}:\n{}",
            ran.stdout
        );
    }
}

#[test]
fn notes_can_prepare_the_folders_of_brokers() {
    let notes = "mkdir -p kafka-1/data /tmp/kafka-logs\ntar xzf kafka.tgz -C kafka-1\ncp -r kafka-1 kafka-2\n\
        chmod -R 777 kafka-1 /tmp/kafka-logs\nchown -R kafka kafka-1\necho a=b > kafka-1/config/server.properties\n";
    let ran = run_file("notes.sh", notes, "");
    check(&ran, 0, &[]);
    assert!(!ran.stdout.contains("\n# "), "{}", ran.stdout);
}

#[test]
fn a_script_checks_that_damage_stays_local_once_it_has_such_an_event() {
    let events = r#"Roll(broker: 2, topic: "t"), Produce(topic: "t", value: "c"), Stop(broker: 2, how: Clean),
        RemoveFile(broker: 2, topic: "t", file: Segment), Start(broker: 2), Settle(),
        Stop(broker: 1, how: Clean), Settle(), Damage(broker: 3, topic: "t", batch: Offset(22))"#;
    let parts = [
        "remove the segment at offset 0 of t-0 at broker 2",
        "VIOLATED",
        "error: t-0 at broker 3 has no batch with offset 22",
    ];
    check(&run_file("a.ron", &scenario(events, ""), ""), 1, &parts);
}

#[test]
fn a_script_moves_a_replica_and_names_only_directories_that_exist() {
    let events = r#"MoveReplica(broker: 1, topic: "t", directory: 2), Settle(),
        ChangeDirectory(broker: 1, directory: 2, change: Fail), Settle()"#;
    let several = scenario(events, r#"settings: {"log.dirs": "/d1,/d2"},"#);
    check(
        &run_file("a.ron", &several, ""),
        0,
        &["fail log directory 2", "leader 1 -> 2"],
    );
    check(
        &run_file("a.ron", &scenario(events, ""), ""),
        4,
        &["names log directory 2"],
    );
}
