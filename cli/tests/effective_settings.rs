//! Tests that imports and audits use the settings that Kafka would use, and report the others.

use crate::folder::{Folder, root};

/// Returns a folder with these files of `effective_settings/`.
fn folder(names: &[&str]) -> Folder {
    let folder = Folder::new();
    for name in names {
        folder.write(name, read(name));
    }
    folder
}

fn read(name: &str) -> String {
    std::fs::read_to_string(root().join("cli/tests/effective_settings").join(name)).unwrap()
}

/// Checks that a text has each phrase, except those that begin with `!`. Line breaks do not count.
#[track_caller]
fn has(text: &str, phrases: &[&str]) {
    let words = text.split_whitespace().collect::<Vec<_>>().join(" ");
    for phrase in phrases {
        let is_as_expected = match phrase.strip_prefix('!') {
            Some(absent) => !words.contains(absent),
            None => words.contains(phrase),
        };
        assert!(is_as_expected, "{phrase}\n{text}");
    }
}

#[track_caller]
fn says(names: &[&str], line: &str, phrases: &[&str]) {
    let ran = folder(names).line(line);
    has(&(ran.stdout + &ran.stderr), phrases);
}

/// Imports a file, and checks the answer together with the new scenario.
#[track_caller]
fn imports_in(folder: &Folder, arguments: &str, phrases: &[&str]) {
    let ran = folder.line(&format!("new scenario mine --from {arguments}"));
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    has(&(ran.stdout + &folder.read("mine.ron")), phrases);
}

#[track_caller]
fn imports(names: &[&str], phrases: &[&str]) {
    imports_in(&folder(names), names[0], phrases);
}

#[track_caller]
fn imports_text(text: &str, phrases: &[&str]) {
    let folder = folder(&["mounted/server.properties"]);
    folder.write("cluster.yaml", text);
    imports_in(&folder, "cluster.yaml", phrases);
}

/// Returns a Compose file with one controller and two brokers, each with further variables.
fn separate(tag: &str, [controller, first, second]: [&str; 3]) -> String {
    let service = |id, role, more| {
        format!(
            "  n{id}: {{image: 'apache/kafka:{tag}', environment: {{KAFKA_NODE_ID: {id}, KAFKA_PROCESS_ROLES: {role}, {more}}}}}\n"
        )
    };
    let services = [
        service(1, "controller", controller),
        service(2, "broker", first),
        service(3, "broker", second),
    ];
    format!("services:\n{}", services.concat())
}

const MIN_ISR: &str = "KAFKA_MIN_INSYNC_REPLICAS: 2";
const HAS_MIN_ISR: &str = "\"min.insync.replicas\": 2";
const LACKS_MIN_ISR: &str = "!\"min.insync.replicas\": 2";

// KIP-966: the active controller stores its own value as the default of the cluster.
#[test]
fn audit_reports_ignored_min_isr_below_the_verdict() {
    let name = "minimum-on-brokers.yaml";
    let ran = folder(&[name]).line(&format!("audit {name} --max-faults 1"));
    let (head, rest) = ran.stdout.split_once("\ncluster ").unwrap();
    let ignored = "ignored min.insync.replicas=2 is set only on the brokers, where it has no effect with ELR";
    has(head, &["can lose acknowledged records", ignored]);
    has(rest, &["acks=all, min.insync.replicas=1", "(ELR) are on"]);
}

#[test]
fn elr_decides_who_owns_min_isr() {
    imports_text(&separate("4.1.1", [MIN_ISR, "", ""]), &[HAS_MIN_ISR, "!ignored"]);
    imports_text(&separate("4.0.0", ["", MIN_ISR, MIN_ISR]), &[HAS_MIN_ISR, "!ignored"]);
    imports_text(
        &separate("3.9.1", [MIN_ISR, "", ""]),
        &[LACKS_MIN_ISR, "only on the controllers"],
    );
    let name = "minimum-on-brokers.yaml";
    imports_in(&folder(&[name]), &format!("{name} --set elr=off"), &[HAS_MIN_ISR]);
}

#[test]
fn default_of_the_running_cluster_outranks_the_files() {
    for heading in [
        "Default configs for brokers in the cluster are:",
        "All configs for broker 4 are:",
    ] {
        let folder = folder(&["minimum-on-brokers.yaml"]);
        folder.write(
            "configs.txt",
            format!("{heading}\n  min.insync.replicas=2 sensitive=false\n"),
        );
        imports_in(
            &folder,
            "minimum-on-brokers.yaml --from configs.txt",
            &[HAS_MIN_ISR, "!ignored"],
        );
    }
}

#[test]
fn weakest_value_counts_if_the_owners_differ() {
    imports_text(
        &separate("3.9.1", ["", MIN_ISR, ""]),
        &[LACKS_MIN_ISR, "though some have 2"],
    );
}

#[test]
fn missing_files_of_controllers_are_an_assumption() {
    let folder = Folder::new();
    folder.write(
        "b.properties",
        "node.id=1\nprocess.roles=broker\nmin.insync.replicas=2\n",
    );
    imports_in(
        &folder,
        "b.properties",
        &[HAS_MIN_ISR, "assumed the controllers have min.insync.replicas=2, too"],
    );
}

#[test]
fn controllers_own_replication_factor_elections_and_sessions() {
    let ignored = "ignored default.replication.factor=3 is set only on the brokers";
    imports(
        &["replicas-on-brokers.yaml"],
        &[ignored, "!\"default.replication.factor\""],
    );
    imports(
        &["unclean-on-controllers.yaml"],
        &["\"unclean.leader.election.enable\": true"],
    );
    let heartbeat = "\"broker.heartbeat.interval.ms\": 500";
    imports(
        &["session-on-brokers.yaml"],
        &["Kafka uses 9000", "!\"broker.session.timeout.ms\"", heartbeat],
    );
}

// KAFKA-19655
#[test]
fn automatic_creation_uses_the_replication_factor_of_brokers() {
    let (factor, two) = (
        "KAFKA_DEFAULT_REPLICATION_FACTOR: 2",
        "\"default.replication.factor\": 2",
    );
    let off = "KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'";
    imports_text(
        &separate("3.9.1", [factor, "", ""]),
        &["\"default.replication.factor\": 1", "automatically created"],
    );
    imports_text(&separate("3.9.1", [factor, off, off]), &[two, "!ignored"]);
    imports_text(
        &separate("3.9.1", [factor, factor, off]),
        &[two, "!automatically created"],
    );
    imports_text(&separate("4.4.0", [factor, "", ""]), &[two, "!ignored"]);
}

#[test]
fn images_ignore_the_prefix_of_other_images() {
    let internal = "\"default.replication.factor\": 3";
    imports(
        &["bitnami-plain-prefix.yaml"],
        &[LACKS_MIN_ISR, "Write KAFKA_CFG_MIN_INSYNC_REPLICAS"],
    );
    imports(
        &["apache-cfg-prefix.yaml"],
        &[LACKS_MIN_ISR, "Write KAFKA_MIN_INSYNC_REPLICAS"],
    );
    imports_text(
        &read("bitnami-plain-prefix.yaml").replace("CFG_DEFAULT", "DEFAULT"),
        &[internal],
    );
}

#[test]
fn unknown_image_is_an_assumption() {
    let text = read("apache-cfg-prefix.yaml").replace("apache/kafka", "example/kafka");
    imports_text(
        &text,
        &[HAS_MIN_ISR, "assumed example/kafka:3.9.1 applies each variable"],
    );
}

#[test]
fn each_image_treats_a_mounted_file_in_its_own_way() {
    imports(
        &["mounted/compose.yaml", "mounted/server.properties"],
        &[LACKS_MIN_ISR, "reads only the mounted file"],
    );
    let mounting = |image: &str, folder: &str| {
        format!(
            "services:\n  k: {{image: {image}, volumes: ['./mounted/server.properties:{folder}/server.properties'], \
             environment: {{KAFKA_NODE_ID: 1, {MIN_ISR}}}}}\n"
        )
    };
    let (has_factor, lacks_factor) = ("\"default.replication.factor\": 3", "!\"default.replication.factor\"");
    imports_text(
        &mounting("apache/kafka", "/mnt/shared/config"),
        &[HAS_MIN_ISR, has_factor],
    );
    imports_text(
        &mounting("apache/kafka", "/opt/kafka/config"),
        &[lacks_factor, "does not read a file in"],
    );
    imports_text(&mounting("confluentinc/cp-kafka", "/etc/kafka"), &[lacks_factor]);
}

#[test]
fn config_map_replaces_the_variables_of_bitnami() {
    let manifest = "apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {server.properties: node.id=1}
---
apiVersion: v1
kind: Pod
metadata: {name: kafka}
spec:
  volumes: [{name: file, configMap: {name: settings}}]
  containers:
    - image: bitnami/kafka:3.9
      env: [{name: KAFKA_CFG_MIN_INSYNC_REPLICAS, value: '2'}]
      volumeMounts: [{name: file, mountPath: /opt/bitnami/kafka/config/server.properties, subPath: server.properties}]
";
    imports_text(
        manifest,
        &[LACKS_MIN_ISR, "reads only the mounted file", "/tmp/kafka-logs"],
    );
}

#[test]
fn inherited_environment_wins_over_env_file() {
    imports(
        &["extends/compose.yaml", "extends/base.yaml", "extends/kafka.env"],
        &["\"min.insync.replicas\": 1"],
    );
}

#[test]
fn bare_images_have_internal_topics_with_one_replica() {
    for name in ["apache-bare.yaml", "confluent-local.yaml"] {
        imports(
            &[name],
            &["KraftCombined(nodes: [1])", "\"offsets.topic.replication.factor\": 1"],
        );
    }
}

#[test]
fn strimzi_has_its_metadata_version_forbidden_settings_and_volumes() {
    let name = "strimzi-metadata-version.yaml";
    says(
        &[name],
        &format!("audit {name} --max-faults 1"),
        &["(known bug KIP-966)", "!(ELR) are on"],
    );
    imports(
        &["strimzi-session.yaml"],
        &["Strimzi drops this setting", "!\"broker.session.timeout.ms\""],
    );
    imports_text(
        &read("strimzi-session.yaml").replace("3.9.0", "4.1.0"),
        &["\"broker.session.timeout.ms\": 4000"],
    );
    imports(
        &["jbod.yaml"],
        &["\"log.dirs\": \"/var/lib/kafka/data-0,/var/lib/kafka/data-1\""],
    );
}

#[test]
fn named_volume_is_no_unread_file() {
    let phrases = ["!Incomplete input", "No volume holds log.dirs=/tmp/kafka-logs"];
    says(&["named-volume.yaml"], "audit named-volume.yaml", &phrases);
}

#[test]
fn unclean_setting_counts_in_any_case_and_from_3_9() {
    let phrases = ["It takes effect with 3.9", "!An unclean election can", "!enable=false"];
    says(&["unclean.txt"], "audit unclean.txt --release kraft-3.7", &phrases);
    says(
        &["capital.txt"],
        "audit capital.txt --release 4.4",
        &["unclean.leader.election.enable=true"],
    );
}

#[test]
fn reassignment_that_kafka_refuses_is_refused() {
    let folder = folder(&["orders.txt", "short-log-dirs.json", "version-2.json"]);
    folder.write("empty.json", r#"{"version":1,"partitions":[]}"#);
    folder.write(
        "forty.json",
        read("forty.json").replace("\"partition\": 1", "\"partition\": 0"),
    );
    for (file, reason) in [
        ("short-log-dirs", "`log_dirs` has 3"),
        ("version-2", "only version 1"),
        ("empty", "is empty"),
        ("forty", "at most 12"),
    ] {
        let ran = folder.line(&format!("audit orders.txt --reassignment {file}.json"));
        assert_eq!(ran.code, 4, "{file}");
        has(&ran.stderr, &[reason]);
    }
}

#[test]
fn audit_names_brokers_without_a_rack_and_keeps_the_placement() {
    let phrases = ["the input shows no rack of brokers 2, 3", "--racks 1=a --faults"];
    says(
        &["orders.txt"],
        "audit orders.txt --release 4.4 --racks 1=a --faults kill",
        &phrases,
    );
    says(
        &["orders.txt"],
        "audit orders.txt --release 4.4 --racks 1=a,2=a,3=b --faults kill",
        &["--racks 1=a,2=a,3=b --faults"],
    );
}

#[test]
fn audit_has_a_row_for_the_disk_of_one_controller() {
    says(
        &[],
        "audit tour --release 3.9 --voters 101,102,103",
        &["with one disk lost not tried safe only if"],
    );
}

#[test]
fn old_releases_list_their_own_defaults() {
    let of_2_0 = [
        "retries producer 0 ",
        "topic 1000012",
        "max.session.timeout.ms broker 300000",
        "cleanup.interval.ms broker 60000",
    ];
    says(&[], "list settings --release zk-2.0 -v", &of_2_0);
    says(
        &[],
        "list settings --release 2.4 -v",
        &[
            "lag.time.max.ms broker 10000",
            "zookeeper.session.timeout.ms broker 6000",
        ],
    );
}

#[track_caller]
fn audits_text(text: &str, phrases: &[&str]) {
    let folder = Folder::new();
    folder.write("cluster.yaml", text);
    let ran = folder.line("audit cluster.yaml --max-faults 1");
    has(&(ran.stdout + &ran.stderr), phrases);
}

/// Returns a Compose file with one broker, and a ZooKeeper server with these keys.
fn beside_zookeeper(keys: &str) -> String {
    let broker =
        "image: 'bitnami/kafka:3.9', environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: 'z:2181'}, volumes: ['k:/bitnami']";
    format!("services:\n  z: {{{keys}}}\n  k: {{{broker}}}\n")
}

#[test]
fn zookeeper_with_the_variables_of_the_brokers_is_no_broker() {
    let keys = "image: 'bitnami/zookeeper:3.9', environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: 'z:2181'}";
    audits_text(
        &beside_zookeeper(keys),
        &["1 broker,", "ALL topics can be lost if z is"],
    );
}

#[test]
fn zookeeper_needs_volumes_for_its_snapshots_and_its_log() {
    for (image, volumes, phrase) in [
        ("zookeeper", "'a:/data'", "ALL topics"),
        ("zookeeper", "'b:/datalog'", "ALL topics"),
        ("zookeeper", "'a:/data', 'b:/datalog'", "!ALL topics"),
        ("confluentinc/cp-zookeeper", "'a:/var/lib/zookeeper/data'", "ALL topics"),
        ("bitnami/zookeeper", "'a:/bitnami'", "!ALL topics"),
    ] {
        let keys = format!("image: {image}, volumes: [{volumes}]");
        audits_text(&beside_zookeeper(&keys), &["verdict", phrase]);
    }
}

#[test]
fn input_that_can_make_an_audit_wrong_has_exit_code_3() {
    let with_volumes = "image: zookeeper, volumes: ['a:/data', 'b:/datalog']";
    let known = beside_zookeeper(with_volumes);
    for (text, code, in_json) in [
        (known.clone(), 0, "!not_modelled"),
        (known.replace("bitnami/kafka", "ours/kafka"), 3, "the image ours/kafka"),
        (known.replace(", 'b:/datalog'", ""), 3, "the folder /datalog"),
        (
            known.replace(
                "'k:/bitnami'",
                "'k:/bitnami', './none:/bitnami/kafka/config/server.properties'",
            ),
            3,
            "which was not read",
        ),
    ] {
        let folder = Folder::new();
        folder.write("cluster.yaml", &text);
        let ran = folder.line("audit cluster.yaml --max-faults 1 --fail-on new --format json");
        assert_eq!(ran.code, code, "{text}\n{}", ran.stderr);
        has(&ran.stdout, &[in_json]);
    }
}

#[test]
fn first_line_names_an_unknown_image() {
    let known = separate("4.1.1", ["", "", ""]);
    audits_text(&known, &["verdict", "!the image apache"]);
    let unknown = known.replace("apache/kafka", "ours/kraft");
    audits_text(
        &unknown,
        &["able to change this answer", "the image ours/kraft:4.1.1 (it may"],
    );
}

#[test]
fn latest_image_of_bitnami_has_no_elr() {
    let text = separate("latest", ["", "", ""]);
    let text = text.replace("apache/", "bitnami/").replace("KAFKA_", "KAFKA_CFG_");
    audits_text(&text, &["model of Kafka 4.0", "!(ELR) are on"]);
}

#[test]
fn first_line_names_a_voter_on_the_wrong_port() {
    for (port, phrase) in [
        (9093, "!cannot be reached"),
        (9094, "n1:9093 in controller.quorum.voters"),
    ] {
        let own = format!("KAFKA_CONTROLLER_QUORUM_VOTERS: '1@n1:9093', KAFKA_LISTENERS: 'CONTROLLER://:{port}'");
        audits_text(&separate("4.1.1", [&own, "", ""]), &["verdict", phrase]);
    }
}

/// Returns the longest wait of a producer, in seconds, whose leader suffers these commands after five seconds.
fn longest_wait(commands: &[&str]) -> u64 {
    let producer = "kafka-producer-perf-test --topic orders --num-records 50 --record-size 10 --throughput 1 \
                    --producer-props bootstrap.servers=kafka1:9092,kafka2:9092,kafka3:9092 &";
    let mut words = vec!["run", "orders.txt", "--release", "4.4"];
    let lines = [&[producer, "sleep 5"], commands, &["sleep 80"]].concat();
    words.extend(lines.into_iter().flat_map(|line| ["--then", line]));
    let ran = folder(&["orders.txt"]).sim(&words);
    let (head, _) = ran.stdout.rsplit_once(" ms max latency").expect(&ran.stdout);
    let millis: f64 = head.rsplit(' ').next().unwrap().parse().unwrap();
    (millis / 1000.0).round() as u64
}

// NetworkClient.handleTimedOutRequests: a machine without power closes no connection.
#[test]
fn producer_notices_a_power_loss_only_by_its_request_timeout() {
    assert!((8..=10).contains(&longest_wait(&["docker kill kafka1"])));
    // The sixth record, five seconds after the first, is the last to wake the producer's thread.
    assert_eq!(longest_wait(&[".power 1"]), 35);
    let with_return = longest_wait(&[".power 1", "sleep 12", "docker start kafka1"]);
    assert!((11..=20).contains(&with_return), "{with_return}");
}

#[test]
fn audit_names_the_wait_after_a_power_loss() {
    let line = "audit orders.txt --release 4.4 --max-faults 1";
    says(
        &["orders.txt"],
        line,
        &["after 10 seconds, or about 30 after a power loss", "wait 10-30 s"],
    );
    let json = ["\"wait_s\":30", "\"wait_after_crash_s\":10"];
    says(&["orders.txt"], &format!("{line} --format json"), &json);
    says(&["orders.txt"], &format!("{line} --set acks=0"), &["-300 s"]);
}

// TopicCommand prints the settings of the broker that responds, and the controller decides about elections.
#[test]
fn table_does_not_outrank_the_controller_with_a_value_of_the_brokers() {
    let [on, off] = [true, false].map(|value| format!("KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: '{value}'"));
    let folder = folder(&[]);
    folder.write("cluster.yaml", separate("4.1.1", [&on, &off, &off]));
    let head = "Topic: t PartitionCount: 1 ReplicationFactor: 2 Configs: unclean.leader.election.enable=false";
    folder.write(
        "table.txt",
        format!("{head}\n  Topic: t Partition: 0 Leader: 2 Replicas: 2,3 Isr: 2,3\n"),
    );
    let phrases = ["election.enable\": true", "!election.enable\": false"];
    imports_in(&folder, "cluster.yaml --from table.txt", &phrases);
}
