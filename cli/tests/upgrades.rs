//! Tests upgrades: releases of nodes, feature levels, registrations, and the formatting of controllers.

use expect_test::expect;

use crate::folder::{Folder, ran};

const ONE: &str = "control: Kraft(controllers: [101])";
const LISTED: &str = "control: Kraft(controllers: [101, 102, 103])";
const DYNAMIC: &str = "control: Kraft(controllers: [101, 102, 103]), initial_controllers: [101, 102, 103]";
const ELR_ON: &str = "kafka-features upgrade --feature eligible.leader.replicas.version=1";
const ELR_OFF: &str = "kafka-features disable --feature eligible.leader.replicas.version";
const PARTITION: &str = "kafka-topics --describe --topic t | grep -o 'Leader.*' | tr '\\t' ' '";
const VOTERS: &str = "kafka-metadata-quorum describe --replication | awk '/^10/ {print $1, $2, $7}'";

/// Returns a folder with `s.ron`: three brokers, and a partition on two of them.
fn cluster(release: &str, control: &str, more: &str) -> Folder {
    let folder = Folder::new();
    let rest = r#"brokers: [1, 2, 3], topics: [(name: "t", assignment: [[1, 2]])]"#;
    folder.write(
        "s.ron",
        format!(r#"(name: "s", preset: "kraft-{release}", {control}, {rest}, {more})"#),
    );
    folder
}

/// Returns the standard output of some commands, followed by their errors.
fn shell(folder: &Folder, commands: &[&str]) -> String {
    folder.write("input.sh", commands.join("\n") + "\n");
    let input = std::fs::File::open(folder.path().join("input.sh")).unwrap();
    let ran = ran(folder.command(&["shell", "s.ron"]).stdin(input).output().unwrap());
    (ran.stdout + &ran.stderr)
        .lines()
        .filter(|line| !line.starts_with("the durations count "))
        .map(|line| line.trim_end().to_owned() + "\n")
        .collect()
}

#[test]
fn a_level_needs_all_programs_and_then_keeps_old_ones_out() {
    let commands = [
        "kafka-features upgrade --metadata 3.9",
        ".upgrade controller-101 kafka1 kafka2 3.9",
        "docker stop kafka3",
        "kafka-features upgrade --metadata 3.9",
        "kafka-cluster unregister --id 3",
        "kafka-cluster unregister --id 3",
        "kafka-features upgrade --metadata 3.9 --dry-run",
        "kafka-features describe",
        "kafka-features upgrade --metadata 3.9",
        ".upgrade kafka3 3.6",
        "kafka-features downgrade --metadata 3.6",
        "kafka-features downgrade --metadata 3.7",
        ".upgrade kafka3 3.7",
        "kafka-cluster list-endpoints",
    ];
    expect![[r#"
        $ kafka-features upgrade --metadata 3.9
        Could not upgrade metadata.version to 21. Invalid update version 21 for feature metadata.version. Local controller 101 only supports versions 1-14
        1 out of 1 operation(s) failed.
        $ .upgrade controller-101 kafka1 kafka2 3.9
        $ docker stop kafka3
        # t-0 had no leader and accepted no writes for 0.2 s; all replicas were in sync after 28.2 s
        kafka3
        $ kafka-features upgrade --metadata 3.9
        # no partition was without a leader
        Could not upgrade metadata.version to 21. Invalid update version 21 for feature metadata.version. Broker 3 only supports versions 1-14
        1 out of 1 operation(s) failed.
        $ kafka-cluster unregister --id 3
        Broker 3 is no longer registered.
        $ kafka-cluster unregister --id 3
        org.apache.kafka.common.errors.BrokerIdNotRegisteredException: Broker ID 3 is not currently registered
        $ kafka-features upgrade --metadata 3.9 --dry-run
        metadata.version can be upgraded to 21.
        $ kafka-features describe
        Feature: kraft.version	SupportedMinVersion: 0	SupportedMaxVersion: 1	FinalizedVersionLevel: 0	Epoch: 0
        Feature: metadata.version	SupportedMinVersion: 3.0-IV1	SupportedMaxVersion: 3.9-IV0	FinalizedVersionLevel: 3.6-IV2	Epoch: 0
        $ kafka-features upgrade --metadata 3.9
        metadata.version was upgraded to 21.
        $ .upgrade kafka3 3.6
        node 3 has ended, because 3.6 does not support the finalized metadata.version=3.9-IV0
        $ kafka-features downgrade --metadata 3.6
        Could not downgrade metadata.version to 14. Unsupported metadata.version downgrade from 21 to 14. Refusing to perform the requested downgrade because it might delete metadata information.
        1 out of 1 operation(s) failed.
        $ kafka-features downgrade --metadata 3.7
        metadata.version was downgraded to 19.
        $ .upgrade kafka3 3.7
        $ kafka-cluster list-endpoints
        # no partition was without a leader
        ID         HOST      PORT       RACK       STATE      ENDPOINT_TYPE
        1          localhost 9092       null       unfenced   broker
        2          localhost 9093       null       unfenced   broker
        3          localhost 9094       null       unfenced   broker
    "#]].assert_eq(&shell(&cluster("3.6", ONE, ""), &commands));
}

#[test]
fn a_quorum_gets_elr_and_directory_ids_only_with_the_levels() {
    let commands = [
        ".upgrade controller-101 controller-102 kafka1 kafka2 kafka3 4.1",
        "kafka-features upgrade --metadata 4.1",
        ".upgrade controller-103 4.1",
        "docker stop kafka2",
        PARTITION,
        ".upgrade kafka2 4.1",
        "kafka-features upgrade --release-version 4.1",
        "docker stop kafka2",
        PARTITION,
        VOTERS,
        "kafka-features disable --feature kraft.version",
        ".upgrade controller-103 3.9",
    ];
    expect![[r#"
        $ .upgrade controller-101 controller-102 kafka1 kafka2 kafka3 4.1
        $ kafka-features upgrade --metadata 4.1
        # t-0 had no leader for 0.2 s, and accepted no writes with acks=all for 28.2 s; all replicas were in sync after 52.4 s
        Could not upgrade metadata.version to 27. The update failed for all features since the following feature had an error: Invalid update version 27 for feature metadata.version. Controller 103 only supports versions 1-21
        1 out of 1 operation(s) failed.
        $ .upgrade controller-103 4.1
        $ docker stop kafka2
        # no partition was without a leader
        kafka2
        $ kafka-topics --describe --topic t | grep -o 'Leader.*' | tr '\t' ' '
        # waited 9 s until the logs and the metadata of all nodes had stopped changing
        # t-0 accepted no writes with acks=all for 9.1 s so far: too few replicas in sync
        Leader: 1 Replicas: 1,2 Isr: 1 Elr:  LastKnownElr:
        $ .upgrade kafka2 4.1
        $ kafka-features upgrade --release-version 4.1
        # t-0 accepted no writes with acks=all for 16.3 s: too few replicas in sync; all replicas were in sync after 6.6 s
        eligible.leader.replicas.version was upgraded to 1.
        group.version was upgraded to 1.
        kraft.version was upgraded to 1.
        metadata.version was upgraded to 27.
        transaction.version was upgraded to 2.
        sim: groups and transactions keep the protocols of the release, whatever their levels are
        $ docker stop kafka2
        kafka2
        $ kafka-topics --describe --topic t | grep -o 'Leader.*' | tr '\t' ' '
        # waited 9 s until the logs and the metadata of all nodes had stopped changing
        # t-0 accepted no writes with acks=all for 9.1 s so far: too few replicas in sync
        Leader: 1 Replicas: 1,2 Isr: 1 Elr: 2 LastKnownElr:
        $ kafka-metadata-quorum describe --replication | awk '/^10/ {print $1, $2, $7}'
        101 AAAAAAAAAGUAAAAAAAAAAQ Leader
        102 AAAAAAAAAGYAAAAAAAAAAQ Follower
        103 AAAAAAAAAGcAAAAAAAAAAQ Follower
        $ kafka-features disable --feature kraft.version
        Could not disable kraft.version. The update failed for all features since the following feature had an error: Invalid update version 0 for feature kraft.version. Can't downgrade the version of this feature.
        1 out of 1 operation(s) failed.
        $ .upgrade controller-103 3.9
        node 103 has ended, because 3.9 does not support the finalized eligible.leader.replicas.version=1
        warning[scenario]: min.insync.replicas (2) equals the replication factor (2)
         --> s.ron:1:116
          |
        1 | ...kers: [1, 2, 3], topics: [(name: "t", assignment: [[1, 2]])], settings...
          |                                     ^^^
          = note: one stopped broker will refuse every acks=all write
    "#]].assert_eq(&shell(
        &cluster("3.9", LISTED, r#"settings: {"min.insync.replicas": 2}"#),
        &commands,
    ));
}

#[test]
fn a_stopped_broker_is_unregistered_and_elr_is_turned_on() {
    expect![[r#"
        $ docker stop kafka3
        kafka3
        $ kafka-cluster.sh unregister --bootstrap-server localhost:9092 --id 3
        # no partition was without a leader
        Broker 3 is no longer registered.
        $ kafka-features.sh --bootstrap-server localhost:9092 upgrade --feature eligible.leader.replicas.version=1
        eligible.leader.replicas.version was upgraded to 1.

    "#]]
    .assert_eq(&shell(&cluster("4.0", ONE, ""), &[include_str!("upgrades/upgrade.sh")]));
}

#[test]
fn an_eligible_replica_still_leads_after_elr_is_turned_off() {
    let folder = cluster("4.0", ONE, r#"settings: {"min.insync.replicas": 2}"#);
    let commands = [
        ELR_ON,
        "docker stop kafka2",
        "docker stop kafka1",
        ELR_OFF,
        PARTITION,
        "docker start kafka2",
        "sleep 20",
        PARTITION,
    ];
    expect![[r#"
        $ kafka-features upgrade --feature eligible.leader.replicas.version=1
        eligible.leader.replicas.version was upgraded to 1.
        $ docker stop kafka2
        kafka2
        $ docker stop kafka1
        # t-0 accepted no writes with acks=all for 0.1 s so far: too few replicas in sync
        kafka1
        $ kafka-features disable --feature eligible.leader.replicas.version
        # t-0 had no leader and accepted no writes for 2.1 s so far
        eligible.leader.replicas.version was disabled.
        $ kafka-topics --describe --topic t | grep -o 'Leader.*' | tr '\t' ' '
        Leader: none Replicas: 1,2 Isr:  Elr: 1,2 LastKnownElr: 1
        $ docker start kafka2
        kafka2
        $ sleep 20
        # t-0 had no leader and accepted no writes for 10.1 s
        $ kafka-topics --describe --topic t | grep -o 'Leader.*' | tr '\t' ' '
        Leader: 2 Replicas: 1,2 Isr: 2 Elr:  LastKnownElr: 1
        warning[scenario]: min.insync.replicas (2) equals the replication factor (2)
         --> s.ron:1:106
          |
        1 | ...kers: [1, 2, 3], topics: [(name: "t", assignment: [[1, 2]])], settings...
          |                                     ^^^
          = note: one stopped broker will refuse every acks=all write
    "#]]
    .assert_eq(&shell(&folder, &commands));
}

#[test]
fn standalone_forms_a_second_quorum_unless_the_voters_are_listed() {
    let commands = [include_str!("sites/standalone.sh")];
    let output = shell(&cluster("4.4", DYNAMIC, ""), &commands);
    let row = |name| output.lines().find(|line| line.starts_with(name)).unwrap();
    assert!(row("LeaderId").ends_with(" 103"), "{output}");
    assert_eq!(row("CurrentVoters").matches("\"id\"").count(), 1, "{output}");
    let refusal = "You cannot specify controller.quorum.voters";
    assert!(shell(&cluster("4.2", LISTED, ""), &commands).contains(refusal));
    assert!(!shell(&cluster("4.1", LISTED, ""), &commands).contains(refusal));
}

#[test]
fn auto_join_replaces_a_disk_and_only_a_stopped_voter_stays_removed() {
    let folder = cluster(
        "4.4",
        DYNAMIC,
        r#"settings: {"controller.quorum.auto.join.enable": true}"#,
    );
    let remove = "kafka-metadata-quorum remove-controller --controller-id 103; sleep 5";
    let unregister = "kafka-cluster unregister-controller --id 103";
    let new_disk = "docker stop controller-103\n.disk wipe controller-103\ndocker start controller-103\nsleep 10";
    let commands = [
        new_disk,
        remove,
        VOTERS,
        "docker stop controller-103",
        remove,
        VOTERS,
        unregister,
        unregister,
    ];
    expect![[r#"
        $ docker stop controller-103
        controller-103
        $ .disk wipe controller-103
        # no partition was without a leader
        $ docker start controller-103
        controller-103
        $ sleep 10
        # no partition was without a leader
        $ kafka-metadata-quorum remove-controller --controller-id 103; sleep 5
        Removed  KRaft controller 103 with directory id AAAAAAAAAGcAAAAAAAAAAg
        $ kafka-metadata-quorum describe --replication | awk '/^10/ {print $1, $2, $7}'
        101 AAAAAAAAAGUAAAAAAAAAAQ Leader
        102 AAAAAAAAAGYAAAAAAAAAAQ Follower
        103 AAAAAAAAAGcAAAAAAAAAAg Follower
        $ docker stop controller-103
        controller-103
        $ kafka-metadata-quorum remove-controller --controller-id 103; sleep 5
        # no partition was without a leader
        Removed  KRaft controller 103 with directory id AAAAAAAAAGcAAAAAAAAAAg
        $ kafka-metadata-quorum describe --replication | awk '/^10/ {print $1, $2, $7}'
        101 AAAAAAAAAGUAAAAAAAAAAQ Leader
        102 AAAAAAAAAGYAAAAAAAAAAQ Follower
        103 AAAAAAAAAGcAAAAAAAAAAg Observer
        $ kafka-cluster unregister-controller --id 103
        Controller 103 is no longer registered.
        $ kafka-cluster unregister-controller --id 103
        org.apache.kafka.common.errors.ControllerIdNotRegisteredException: Controller ID 103 is not currently registered
    "#]]
    .assert_eq(&shell(&folder, &commands));
}

#[test]
fn an_old_broker_gives_the_cluster_its_levels_and_a_warning() {
    let folder = Folder::new();
    folder.write("old-broker.ron", include_str!("upgrades/old-broker.ron"));
    let ran =
        folder.line("explore old-broker.ron --property isr-complete --sampler swarm --runs 300 --seed 1 --fail-on bug");
    assert!(
        ran.stderr.contains("Kafka would refuse a node of 3.6"),
        "{}",
        ran.stderr
    );
    assert_eq!(ran.code, 0, "{}", ran.stdout);
    let forced = folder.line("explore old-broker.ron --property isr-complete --seed 1 --set elr=on");
    assert!(forced.stdout.contains("VIOLATED"), "{}", forced.stdout);
}

#[test]
fn elr_takes_the_minimum_from_the_file_of_the_controller() {
    for (of_controller, code) in [(1, 1), (2, 0)] {
        let more = format!(
            r#"settings: {{"min.insync.replicas": 2}}, controller_settings: {{"min.insync.replicas": {of_controller}}},
            faults: (admin: [UpgradeFeatures(to: {{"eligible.leader.replicas.version": 1}})])"#
        );
        let ran = cluster("4.0", ONE, &more).line("check s.ron --property minimum-kept");
        assert_eq!(ran.code, code, "{}{}", ran.stdout, ran.stderr);
        assert_eq!(ran.stdout.contains("of t from 2 to 1"), code == 1);
    }
}

#[test]
fn a_level_ends_an_old_voter_that_could_not_register() {
    let script = r#"script: [
        Run(command: ".upgrade controller-101 controller-102 kafka1 kafka2 kafka3 3.7"), Stop(broker: 103, how: Clean), Settle(),
        Run(command: "kafka-features upgrade --metadata 3.7"), Start(broker: 103), Settle(),
    ]"#;
    let ran = cluster("3.6", LISTED, script).line("run s.ron");
    assert!(
        ran.stdout.contains("controller 103 is a voter, but ends"),
        "{}",
        ran.stdout
    );
}

#[test]
fn impossible_levels_and_releases_are_refused() {
    let errors = [
        r#"features: {"metadata.versoin": 21}"#,
        r#"features: {"metadata.version": "5.0"}"#,
        r#"features: {"metadata.version": "4.1"}"#,
        r#"features: {"metadata.version": "3.9", "eligible.leader.replicas.version": 1}"#,
        r#"features: {"kraft.version": 1}"#,
        r#"controller_settings: {"min.insync.replicas": 0}"#,
        r#"faults: (admin: [RestartAs(node: 1, release: "2.8")])"#,
        r#"faults: (admin: [Unregister(node: 9)])"#,
        r#"script: [Run(command: ".upgrade kafka1 2.8")]"#,
    ];
    let first_line = |more| {
        cluster("4.0", LISTED, more)
            .line("run s.ron")
            .stderr
            .lines()
            .next()
            .unwrap()
            .to_owned()
            + "\n"
    };
    expect![[r#"
        error[scenario]: there is no feature `metadata.versoin`
        error[scenario]: `metadata.version` has no level `5.0`
        error[scenario]: metadata.version cannot be 4.1-IV1, because a node of release 4.0 does not support it
        error[scenario]: eligible.leader.replicas.version cannot be 1, because it needs metadata.version 4.0-IV1
        error[scenario]: kraft.version cannot be 1, because it is 1 with `initial_controllers`, and 0 without them
        error[scenario]: `min.insync.replicas` must be a number from 1 to 255, not `0`
        error[scenario]: there is no release `2.8` with KRaft
        error[scenario]: faults.admin[0] names node 9, but the cluster has brokers 1, 2, 3 and controllers 101, 102, 103
        error[scenario]: script[0]: .upgrade takes one release from 3.3 to 4.4, not `2.8`
    "#]]
    .assert_eq(&errors.map(first_line).concat());
}

/// The steps of `docs/findings/elr-level.md`. Each control leaves out the changes of the level.
#[test]
fn a_change_of_the_elr_level_harms_a_partition_that_is_short_of_replicas() {
    let folder = cluster("4.4", ONE, r#"settings: {"min.insync.replicas": 2}"#);
    let (stop_1, stop_2) = ("docker stop kafka1", "docker stop kafka2");
    let lower = "kafka-configs --alter --topic t --add-config min.insync.replicas=1";
    let write = "echo m1 | kafka-console-producer --topic t";
    let cases = [
        (
            vec![ELR_OFF, stop_2, "docker kill kafka1; sleep 15", ELR_ON],
            "Leader: none",
        ),
        (
            vec![stop_2, stop_1, ELR_OFF, "docker restart kafka3; sleep 15"],
            "Leader: none",
        ),
        (
            vec![stop_2, ELR_OFF, lower, write, ELR_ON, stop_1],
            "1 acknowledged record is gone",
        ),
    ];
    for (mut commands, harm) in cases {
        commands.extend([
            "docker start kafka2; sleep 15",
            "docker start kafka1; sleep 15",
            PARTITION,
        ]);
        let output = shell(&folder, &commands);
        assert!(output.contains(harm), "{output}");
        commands.retain(|command| ![ELR_ON, ELR_OFF].contains(command));
        let control = shell(&folder, &commands);
        assert!(control.contains("Leader: ") && !control.contains(harm), "{control}");
    }
}

#[test]
fn a_leader_of_the_quorum_resigns_without_a_majority_once_it_has_a_release_that_does() {
    let is_led = |upgrade: &str| {
        let commands = [
            upgrade,
            "leader=$(kafka-metadata-quorum describe --status | awk '/^LeaderId/ {print $2}')",
            "for id in 101 102 103; do [ $id = $leader ] || docker kill controller-$id; done",
            "sleep 10",
            "kafka-metadata-quorum describe --status | grep -c ^LeaderId",
        ];
        shell(&cluster("3.6", LISTED, ""), &commands)
            .lines()
            .any(|line| line == "1")
    };
    assert!(is_led("true"));
    assert!(!is_led(".upgrade controller-101 controller-102 controller-103 3.9"));
}

#[test]
fn a_search_says_first_that_coordinators_do_not_follow_an_upgrade() {
    let fields =
        r#"clients: [Member(id: "m", group: "g", topic: "t")], faults: (admin: [RestartAs(node: 1, release: "4.4")])"#;
    let ran = cluster("3.9", ONE, fields).line("explore s.ron --sampler swarm --runs 1 --expect any");
    assert!(
        ran.code == 3 && ran.stdout.contains("the upgrade of group and transaction coordinators"),
        "{}{}",
        ran.stdout,
        ran.stderr
    );
}
