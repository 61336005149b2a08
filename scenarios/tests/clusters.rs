//! Files of real clusters become scenarios with the right nodes, topics and settings.

use std::fmt::Write;
use std::path::Path;

use expect_test::{Expect, expect};
use sim_advisor::import::{Files, Form};
use sim_formats::build::{build, names};
use sim_formats::scenario::load::{check, to_ron};
use sim_formats::scenario::ron_options;
use sim_text::input::diagnostic::Severity;

fn read(name: &str) -> Option<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases/clusters");
    std::fs::read_to_string(folder.join(name)).ok()
}

/// Adds the files to a scenario, and compares its text and what was assumed. The scenario can be simulated.
#[track_caller]
fn becomes(names_of_files: &str, expected: Expect) {
    let mut files = Files::default();
    for name in names_of_files.split_whitespace() {
        let text = read(name).expect("the file exists");
        let form = Form::of(name, &text).expect("the form is known");
        let added = files.add(form, name, &text, &read, &read);
        added.unwrap_or_else(|problem| panic!("{name}: {problem:?}"));
    }
    let mut imported = files.scenario("mine").expect("a file names a broker");
    let problems = check(&imported.scenario, &names());
    assert!(
        problems.iter().all(|problem| problem.severity == Severity::Warning),
        "{problems:?}"
    );
    build(&imported.scenario, None).expect("it can be simulated");
    let mut shown = String::new();
    for (label, lines) in [
        ("release", imported.release.as_slice()),
        ("assumed", &imported.assumed),
        ("no effect", &imported.without_effect),
    ] {
        for line in lines {
            writeln!(shown, "{label}: {line}").expect("a text can grow");
        }
    }
    for row in std::mem::take(&mut imported.scenario.deployment) {
        let row = ron_options().to_string(&row).expect("a row can be written");
        writeln!(shown, "row: {}", row.replace('"', "")).expect("a text can grow");
    }
    let scenario = to_ron(&imported.scenario);
    let fields = scenario
        .lines()
        .filter(|line| line.len() > 1 && !line.contains("name: \"mine\"") && !line.contains("expect: "));
    fields.for_each(|line| writeln!(shown, "{}", line.trim_start().trim_end_matches(',')).expect("a text can grow"));
    expected.assert_eq(&shown);
}

/// Returns the next number of a fixed sequence (SplitMix64).
fn next(state: &mut u64) -> usize {
    *state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let mixed = (*state ^ (*state >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    ((mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb) >> 33) as usize
}

/// Returns a text with some parts removed, repeated or replaced by signs of the formats.
fn damaged(text: &str, state: &mut u64) -> String {
    const SIGNS: [&str; 20] = [
        ":", "-", "\n", "\"", "'", "#", "&a ", "*a", "<<: ", "{", "}", "[", "]", "\\", "\\u12", "${", "$(", "=", "\t",
        "é",
    ];
    let mut letters: Vec<char> = text.chars().collect();
    for _ in 0..1 + next(state) % 4 {
        let at = next(state) % (letters.len() + 1);
        let end = (at + next(state) % 40).min(letters.len());
        match next(state) % 3 {
            0 => drop(letters.drain(at..end)),
            1 => {
                let part = letters[at..end].to_vec();
                letters.splice(at..at, part);
            }
            _ => drop(letters.splice(at..at, SIGNS[next(state) % SIGNS.len()].chars())),
        }
    }
    letters.into_iter().collect()
}

#[test]
fn damaged_files_are_read_or_refused() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases/clusters");
    let mut names: Vec<String> = std::fs::read_dir(folder)
        .expect("the folder exists")
        .map(|entry| {
            entry
                .expect("it can be listed")
                .file_name()
                .into_string()
                .expect("it is plain")
        })
        .collect();
    names.sort();
    let (mut state, mut refused) = (1, 0);
    for name in &names {
        let text = read(name).expect("the file exists");
        for _ in 0..25 {
            let text = damaged(&text, &mut state);
            let Some(form) = Form::of(name, &text) else { continue };
            let mut files = Files::default();
            match files.add(form, name, &text, &read, &read) {
                Ok(()) => drop(files.scenario("mine")),
                Err(_) => refused += 1,
            }
        }
    }
    assert!(refused > 100, "only {refused} damaged files are refused");
}

#[test]
fn settings_belong_to_the_service_around_them() {
    becomes(
        "comment-behind-id.yaml",
        expect![[r#"
            release: Kafka 3.9, from apache/kafka:3.9.0
            row: (process:Node(1),names:[k1],service:k1,image:apache/kafka:3.9.0,controller:k1:9093,log_dirs:[/tmp/kafka-logs])
            row: (process:Node(2),names:[k2],service:k2,image:apache/kafka:3.9.0,controller:k2:9093,log_dirs:[/tmp/kafka-logs])
            preset: "kraft-3.9"
            control: KraftCombined(nodes: [1, 2])
            brokers: [1, 2]
        "#]],
    );
    becomes(
        "rack-above-id.yaml",
        expect![[r#"
            release: Kafka 3.9, from apache/kafka:3.9.0
            row: (process:Node(1),names:[k1],service:k1,image:apache/kafka:3.9.0,controller:k1:9093,log_dirs:[/tmp/kafka-logs])
            row: (process:Node(2),names:[k2],service:k2,image:apache/kafka:3.9.0,controller:k2:9093,log_dirs:[/tmp/kafka-logs])
            preset: "kraft-3.9"
            control: KraftCombined(nodes: [1, 2])
            brokers: [1, 2]
            racks: {2: "b"}
        "#]],
    );
    becomes(
        "setting-above-id.yaml",
        expect![[r#"
            release: Kafka 3.9, from apache/kafka:3.9.0
            row: (process:Node(101),names:[k1],service:k1,image:apache/kafka:3.9.0,controller:c:9093,log_dirs:[/tmp/kafka-logs])
            row: (process:Node(1),names:[k2],service:k2,image:apache/kafka:3.9.0,log_dirs:[/tmp/kafka-logs])
            preset: "kraft-3.9"
            control: Kraft(controllers: [101])
            brokers: [1]
            settings: {"replica.lag.time.max.ms": 5000}
        "#]],
    );
    becomes(
        "comment-behind-value.yaml",
        expect![[r#"
            release: Kafka 3.9, from apache/kafka:3.9.0
            row: (process:Node(1),names:[k1],service:k1,image:apache/kafka:3.9.0,controller:k1:9093,log_dirs:[/tmp/kafka-logs])
            row: (process:Node(2),names:[k2],service:k2,image:apache/kafka:3.9.0,controller:k2:9093,log_dirs:[/tmp/kafka-logs])
            preset: "kraft-3.9"
            control: KraftCombined(nodes: [1, 2])
            brokers: [1, 2]
            settings: {"replica.lag.time.max.ms": 10000}
        "#]],
    );
}

#[test]
fn variables_are_read_in_each_form() {
    becomes(
        "quoted-list.yaml",
        expect![[r#"
            release: Kafka 3.9, from apache/kafka:3.9.0
            row: (process:Node(1),names:[k1],service:k1,image:apache/kafka:3.9.0,controller:k1:9093,log_dirs:[/tmp/kafka-logs])
            preset: "kraft-3.9"
            control: KraftCombined(nodes: [1])
            brokers: [1]
        "#]],
    );
    becomes(
        "bitnami-one.yaml",
        expect![[r#"
            release: Kafka 3.9, from bitnami/kafka:3.9
            row: (process:Node(1),names:[k1],service:k1,image:bitnami/kafka:3.9,listeners:[PLAINTEXT://:9092],controller:k1:9093,log_dirs:[/bitnami/kafka/data])
            preset: "kraft-3.9"
            control: KraftCombined(nodes: [1])
            brokers: [1]
            settings: {
            "offsets.topic.replication.factor": 1
            "transaction.state.log.min.isr": 1
            "transaction.state.log.replication.factor": 1
            }
        "#]],
    );
    becomes(
        "confluent-image.yaml",
        expect![[r#"
            release: Kafka 3.4, from confluentinc/cp-kafka:7.4.0; it is modelled as kraft-3.3
            row: (process:Node(1),names:[k1],service:k1,image:confluentinc/cp-kafka:7.4.0,controller:k1:9093,log_dirs:[/var/lib/kafka/data])
            preset: "kraft-3.3"
            control: KraftCombined(nodes: [1])
            brokers: [1]
        "#]],
    );
    becomes(
        "kafka.env",
        expect![[r#"
        assumed: release kraft-4.4
        preset: "kraft-4.4"
        control: KraftCombined(nodes: [1])
        brokers: [1]
    "#]],
    );
    becomes(
        "Dockerfile",
        expect![[r#"
        release: Kafka 3.9, from apache/kafka:3.9.0
        preset: "kraft-3.9"
        control: KraftCombined(nodes: [1])
        brokers: [1]
    "#]],
    );
    becomes(
        "pod.yaml",
        expect![[r#"
            assumed: release kraft-4.4
            row: (process:Node(1),names:[pod],controller:k1:9093)
            preset: "kraft-4.4"
            control: KraftCombined(nodes: [1])
            brokers: [1]
        "#]],
    );
}

#[test]
fn properties_are_read_as_java_reads_them() {
    becomes(
        "colon.properties",
        expect![[r#"
            assumed: release kraft-4.4
            row: (process:Node(1),controller:k1:9093,file:colon.properties)
            preset: "kraft-4.4"
            control: KraftCombined(nodes: [1])
            brokers: [1]
        "#]],
    );
    becomes(
        "continued.properties",
        expect![[r#"
            assumed: release kraft-4.4
            row: (process:Node(1),controller:k1:9093,file:continued.properties)
            preset: "kraft-4.4"
            control: KraftCombined(nodes: [1])
            brokers: [1]
        "#]],
    );
    becomes(
        "three-nodes.properties",
        expect![[r#"
            assumed: release kraft-4.4
            row: (process:Node(1))
            row: (process:Node(2))
            row: (process:Node(3),controller:c:9093)
            preset: "kraft-4.4"
            control: Kraft(controllers: [3])
            brokers: [1, 2]
            settings: {"broker.session.timeout.ms": 10000}
            racks: {2: "b"}
        "#]],
    );
}

#[test]
fn nodes_without_a_file_or_an_id_are_named() {
    becomes(
        "one-of-three.properties",
        expect![[r#"
            assumed: brokers and controllers like one-of-three.properties: 2, 3
            assumed: release kraft-4.4
            row: (process:Node(1),controller:a:9093,file:one-of-three.properties)
            preset: "kraft-4.4"
            control: KraftCombined(nodes: [1, 2, 3])
            brokers: [1, 2, 3]
        "#]],
    );
    becomes(
        "chosen.properties",
        expect![[r#"
            assumed: ids that Kafka chooses at the start; `broker.id` gives another one: 1001 (chosen.properties)
            assumed: release zk-3.9
            row: (process:Node(1001),file:chosen.properties)
            preset: "zk-3.9"
            control: ZooKeeper(ensemble: 1)
            brokers: [1001]
        "#]],
    );
}

#[test]
fn topics_and_clients_alone_get_a_cluster() {
    becomes(
        "topics.json",
        expect![[r#"
        assumed: 3 brokers, because no file names one
        assumed: one controller, 103, which never fails
        assumed: release kraft-4.4
        preset: "kraft-4.4"
        control: Kraft(controllers: [103])
        brokers: [1, 2, 3]
        topics: [
        (name: "a", partitions: 2, replication: 2)
        ]
    "#]],
    );
    becomes(
        "topic.yaml",
        expect![[r#"
        assumed: 3 brokers, because no file names one
        assumed: one controller, 103, which never fails
        assumed: release kraft-4.4
        preset: "kraft-4.4"
        control: Kraft(controllers: [103])
        brokers: [1, 2, 3]
        topics: [
        (name: "orders", partitions: 3, replication: 3, config: {"min.insync.replicas": 2})
        ]
    "#]],
    );
    becomes(
        "consumer.properties",
        expect![[r#"
        assumed: 3 brokers, because no file names one
        assumed: one controller, 103, which never fails
        assumed: release kraft-4.4
        assumed: a topic `my-topic` with 3 partitions
        assumed: the consumer of consumer.properties reads my-topic
        preset: "kraft-4.4"
        control: Kraft(controllers: [103])
        brokers: [1, 2, 3]
        topics: [
        (name: "my-topic", partitions: 3, replication: 3)
        ]
        script: [
        Consume(consumer: "shop-1", group: "shop", topics: ["my-topic"], reset: Earliest, session: "45s")
        Settle()
        ]
    "#]],
    );
    becomes(
        "producer.properties",
        expect![[r#"
        assumed: 3 brokers, because no file names one
        assumed: one controller, 103, which never fails
        assumed: release kraft-4.4
        assumed: a topic `my-topic` with 3 partitions
        assumed: the producer of producer.properties writes 10 records to my-topic
        no effect: compression.type
        no effect: key.serializer
        preset: "kraft-4.4"
        control: Kraft(controllers: [103])
        brokers: [1, 2, 3]
        topics: [
        (name: "my-topic", partitions: 3, replication: 3)
        ]
        clients: [
        Producer(id: "producer", topic: "my-topic", acks: One, records: 10, retries: 3, timeout: "30s")
        ]
    "#]],
    );
}

#[test]
fn compose_files_of_each_image_become_their_cluster() {
    becomes(
        "apache-combined.yaml",
        expect![[r#"
            release: Kafka 4.1, from apache/kafka:4.1.0
            no effect: controller.listener.names
            no effect: inter.broker.listener.name
            no effect: listeners
            row: (process:Node(1),names:[kafka-1],service:kafka-1,image:apache/kafka:4.1.0,ports:[(29092,9092)],listeners:[PLAINTEXT://:19092,PLAINTEXT_HOST://:9092],controller:kafka-1:9093,log_dirs:[/tmp/kafka-logs])
            row: (process:Node(2),names:[kafka-2],service:kafka-2,image:apache/kafka:4.1.0,ports:[(39092,9092)],listeners:[PLAINTEXT://:19092,PLAINTEXT_HOST://:9092],controller:kafka-2:9093,log_dirs:[/tmp/kafka-logs])
            row: (process:Node(3),names:[kafka-3],service:kafka-3,image:apache/kafka:4.1.0,ports:[(49092,9092)],listeners:[PLAINTEXT://:19092,PLAINTEXT_HOST://:9092],controller:kafka-3:9093,log_dirs:[/tmp/kafka-logs])
            preset: "kraft-4.1"
            control: KraftCombined(nodes: [1, 2, 3])
            brokers: [1, 2, 3]
            settings: {"group.initial.rebalance.delay.ms": 0, "min.insync.replicas": 2}
            racks: {1: "zone-a", 2: "zone-b", 3: "zone-c"}
        "#]],
    );
    becomes(
        "apache-default.yaml",
        expect![[r#"
            release: Kafka 4.0, from apache/kafka:4.0.0
            no effect: log.dirs
            row: (process:Node(1),names:[broker],service:broker,image:apache/kafka:4.0.0,ports:[(9092,9092)],log_dirs:[/tmp/kraft-combined-logs])
            row: (names:[app],service:app,image:example/app:1.0)
            preset: "kraft-4.0"
            control: KraftCombined(nodes: [1])
            brokers: [1]
            settings: {
            "offsets.topic.replication.factor": 1
            "transaction.state.log.min.isr": 1
            "transaction.state.log.replication.factor": 1
            }
        "#]],
    );
    becomes(
        "confluent-zookeeper.yaml",
        expect![[r#"
            release: Kafka 2.5, from confluentinc/cp-kafka:5.5.0
            no effect: advertised.listeners
            no effect: listener.security.protocol.map
            row: (process:Node(1),names:[broker],service:broker,image:confluentinc/cp-kafka:5.5.0,advertised:[PLAINTEXT://broker:29092,PLAINTEXT_HOST://localhost:9092],log_dirs:[/var/lib/kafka/data])
            row: (process:ZooKeeper(1),names:[zookeeper],service:zookeeper,image:confluentinc/cp-zookeeper:5.5.0)
            row: (names:[schema-registry],service:schema-registry,image:confluentinc/cp-schema-registry:5.5.0)
            row: (names:[setup],service:setup,image:confluentinc/cp-kafka:5.5.0,exits:true)
            preset: "zk-2.5"
            control: ZooKeeper(ensemble: 1)
            brokers: [1]
            topics: [
            (name: "users", partitions: 3, replication: 1)
            (name: "clicks", partitions: 1, replication: 1, config: {"retention.ms": 60000})
            ]
            settings: {"offsets.topic.replication.factor": 1, "unclean.leader.election.enable": true}
        "#]],
    );
    becomes(
        "confluent-isolated.yaml",
        expect![[r#"
            release: Kafka 3.9, from confluentinc/cp-server:7.9.0
            assumed: broker-b: no value of KAFKA_BROKER_RACK, which `.env` or the shell gives
            row: (process:Node(1),names:[controller],service:controller,image:confluentinc/cp-kafka:7.9.0,controller:controller:9093,log_dirs:[/var/lib/kafka/data])
            row: (process:Node(2),names:[broker-a],service:broker-a,image:confluentinc/cp-server:7.9.0,log_dirs:[/var/lib/kafka/data])
            row: (process:Node(3),names:[broker-b],service:broker-b,image:confluentinc/cp-server:7.9.0,log_dirs:[/var/lib/kafka/data])
            row: (names:[init-kafka],service:init-kafka,image:confluentinc/cp-kafka:7.9.0,exits:true)
            preset: "kraft-3.9"
            control: Kraft(controllers: [1])
            brokers: [2, 3]
            topics: [
            (name: "orders", partitions: 4, replication: 2)
            ]
            settings: {"broker.session.timeout.ms": 12000, "replica.lag.time.max.ms": 15000}
        "#]],
    );
    becomes(
        "bitnami-three.yaml",
        expect![[r#"
            release: Kafka 3.6, from docker.io/bitnami/kafka:3.6
            assumed: transaction.state.log.min.isr=1 on all nodes, though some have 2. The weakest value counts, so set it alike on all of them
            row: (process:Node(0),names:[kafka-0],service:kafka-0,image:docker.io/bitnami/kafka:3.6,listeners:[PLAINTEXT://:9092],controller:kafka-0:9093,log_dirs:[/bitnami/kafka/data])
            row: (process:Node(1),names:[kafka-1],service:kafka-1,image:docker.io/bitnami/kafka:3.6,listeners:[PLAINTEXT://:9092],controller:kafka-1:9093,log_dirs:[/bitnami/kafka/data])
            row: (process:Node(2),names:[kafka-2],service:kafka-2,image:docker.io/bitnami/kafka:3.7,listeners:[PLAINTEXT://:9092],controller:kafka-2:9093,log_dirs:[/bitnami/kafka/data])
            preset: "kraft-3.6"
            control: KraftCombined(nodes: [0, 1, 2])
            brokers: [0, 1, 2]
            settings: {
            "offsets.topic.replication.factor": 1
            "transaction.state.log.min.isr": 1
            "transaction.state.log.replication.factor": 1
            }
            broker_presets: {2: "kraft-3.7"}
        "#]],
    );
    becomes(
        "wurstmeister.yml",
        expect![[r#"
            release: Kafka 2.8, from wurstmeister/kafka:2.13-2.8.1
            assumed: ids that Kafka chooses at the start; `broker.id` gives another one: 1001 (kafka-0), 1002 (kafka-1)
            assumed: without large: Kafka refuses 3 replicas on 2 brokers
            row: (process:Node(1001),names:[kafka-1],service:kafka,image:wurstmeister/kafka:2.13-2.8.1,log_dirs:[/kafka/kafka-logs])
            row: (process:Node(1002),names:[kafka-2],service:kafka,image:wurstmeister/kafka:2.13-2.8.1,log_dirs:[/kafka/kafka-logs])
            row: (process:ZooKeeper(1),names:[zookeeper],service:zookeeper,image:wurstmeister/zookeeper,ports:[(2181,2181)])
            preset: "zk-2.8"
            control: ZooKeeper(ensemble: 1)
            brokers: [1001, 1002]
            topics: [
            (name: "orders", partitions: 3, replication: 2)
            (name: "users", partitions: 1, replication: 1, config: {"cleanup.policy": "compact"})
            ]
            settings: {
            "offsets.topic.replication.factor": 1
            "transaction.state.log.min.isr": 1
            "transaction.state.log.replication.factor": 1
            }
        "#]],
    );
}

#[test]
fn resources_of_kubernetes_become_their_cluster() {
    becomes(
        "strimzi-pools.yaml",
        expect![[r#"
            release: Kafka 3.9, from version 3.9.0 of my-cluster
            assumed: no racks: the label topology.kubernetes.io/zone of each machine has them
            assumed: ids that Strimzi gives to new nodes: 0 (broker-0), 1 (broker-1), 2 (broker-2), 3 (controller-3), 4 (controller-4), 5 (controller-5)
            row: (process:Node(0),names:[my-cluster-broker-0,my-cluster-kafka-bootstrap,my-cluster-kafka-brokers],log_dirs:[/var/lib/kafka/data/kafka-log0],storage:Volume())
            row: (process:Node(1),names:[my-cluster-broker-1,my-cluster-kafka-bootstrap,my-cluster-kafka-brokers],log_dirs:[/var/lib/kafka/data/kafka-log1],storage:Volume())
            row: (process:Node(2),names:[my-cluster-broker-2,my-cluster-kafka-bootstrap,my-cluster-kafka-brokers],log_dirs:[/var/lib/kafka/data/kafka-log2],storage:Volume())
            row: (process:Node(3),names:[my-cluster-controller-3,my-cluster-kafka-bootstrap,my-cluster-kafka-brokers],log_dirs:[/var/lib/kafka/data/kafka-log3],storage:Volume())
            row: (process:Node(4),names:[my-cluster-controller-4,my-cluster-kafka-bootstrap,my-cluster-kafka-brokers],log_dirs:[/var/lib/kafka/data/kafka-log4],storage:Volume())
            row: (process:Node(5),names:[my-cluster-controller-5,my-cluster-kafka-bootstrap,my-cluster-kafka-brokers],log_dirs:[/var/lib/kafka/data/kafka-log5],storage:Volume())
            preset: "kraft-3.9"
            control: Kraft(controllers: [3, 4, 5])
            brokers: [0, 1, 2]
            topics: [
            (
            name: "My_Topic"
            partitions: 10
            replication: 3
            config: {"retention.ms": 7200000, "segment.bytes": 1073741824}
            )
            ]
            settings: {
            "default.replication.factor": 3
            "min.insync.replicas": 2
            "offsets.topic.replication.factor": 3
            }
        "#]],
    );
    becomes(
        "strimzi-zookeeper.yaml",
        expect![[r#"
            release: Kafka 3.5, from version 3.5.1 of old; it is modelled as zk-3.9
            assumed: ids that Strimzi gives to new nodes: 0 (old-kafka-0), 1 (old-kafka-1), 2 (old-kafka-2)
            row: (process:Node(0),names:[old-kafka-0,old-kafka-bootstrap,old-kafka-brokers],log_dirs:[/var/lib/kafka/data/kafka-log0],storage:Volume())
            row: (process:Node(1),names:[old-kafka-1,old-kafka-bootstrap,old-kafka-brokers],log_dirs:[/var/lib/kafka/data/kafka-log1],storage:Volume())
            row: (process:Node(2),names:[old-kafka-2,old-kafka-bootstrap,old-kafka-brokers],log_dirs:[/var/lib/kafka/data/kafka-log2],storage:Volume())
            row: (process:ZooKeeper(1),names:[old-zookeeper-0],storage:Volume())
            row: (process:ZooKeeper(2),names:[old-zookeeper-1],storage:Volume())
            row: (process:ZooKeeper(3),names:[old-zookeeper-2],storage:Volume())
            preset: "zk-3.9"
            control: ZooKeeper(ensemble: 3)
            brokers: [0, 1, 2]
        "#]],
    );
    becomes(
        "statefulset.yaml",
        expect![[r#"
            release: Kafka 3.8, from apache/kafka:3.8.1
            no effect: num.network.threads
            row: (process:Node(0),names:[kafka-0,kafka],image:apache/kafka:3.8.1,controller:kafka-0.kafka-headless:9093,log_dirs:[/tmp/kafka-logs])
            row: (process:Node(1),names:[kafka-1,kafka],image:apache/kafka:3.8.1,controller:kafka-1.kafka-headless:9093,log_dirs:[/tmp/kafka-logs])
            row: (process:Node(2),names:[kafka-2,kafka],image:apache/kafka:3.8.1,controller:kafka-2.kafka-headless:9093,log_dirs:[/tmp/kafka-logs])
            preset: "kraft-3.8"
            control: KraftCombined(nodes: [0, 1, 2])
            brokers: [0, 1, 2]
            settings: {"log.retention.ms": 600000, "replica.lag.time.max.ms": 20000}
        "#]],
    );
}

#[test]
fn shipped_properties_become_their_cluster() {
    becomes(
        "kraft-3.9.properties",
        expect![[r#"
            assumed: release kraft-4.4
            no effect: controller.listener.names
            no effect: inter.broker.listener.name
            no effect: listeners
            no effect: log.dirs
            no effect: num.network.threads
            no effect: socket.send.buffer.bytes
            row: (process:Node(1),listeners:[PLAINTEXT://:9092],controller:localhost:9093,file:kraft-3.9.properties,log_dirs:[/tmp/kraft-combined-logs])
            preset: "kraft-4.4"
            control: KraftCombined(nodes: [1])
            brokers: [1]
            settings: {
            "log.retention.check.interval.ms": 300000
            "log.retention.hours": 168
            "log.segment.bytes": 1073741824
            "num.partitions": 1
            }
        "#]],
    );
    becomes(
        "broker-4.properties",
        expect![[r#"
            assumed: ids of the controllers c1:9093,c2:9093,c3:9093: 104, 105, 106
            assumed: release kraft-4.4
            no effect: listeners
            no effect: metadata.log.dir
            row: (process:Node(4),listeners:[PLAINTEXT://localhost:9092],file:broker-4.properties,log_dirs:[/var/lib/kafka/a,/var/lib/kafka/b])
            preset: "kraft-4.4"
            control: Kraft(controllers: [104, 105, 106])
            brokers: [4]
            settings: {"log.dirs": "/var/lib/kafka/a,/var/lib/kafka/b"}
        "#]],
    );
    becomes(
        "zookeeper-2.5.properties",
        expect![[r#"
            release: Kafka 2.5, from inter.broker.protocol.version=2.5
            no effect: log.dirs
            no effect: num.network.threads
            no effect: num.recovery.threads.per.data.dir
            no effect: zookeeper.connection.timeout.ms
            row: (process:Node(0),file:zookeeper-2.5.properties,log_dirs:[/tmp/kafka-logs])
            preset: "zk-2.5"
            control: ZooKeeper(ensemble: 1)
            brokers: [0]
            settings: {
            "log.message.format.version": "2.5-IV0"
            "log.retention.hours": 168
            "offsets.topic.replication.factor": 1
            }
        "#]],
    );
}

#[test]
fn output_of_commands_becomes_its_cluster() {
    becomes(
        "loop.sh",
        expect![[r#"
            release: Kafka 3.9, from apache/kafka:3.9.0
            assumed: ids, because `node.id` is missing: 1 (kafka-$i)
            assumed: brokers and controllers like kafka-$i: 2, 3
            preset: "kraft-3.9"
            control: KraftCombined(nodes: [1, 2, 3])
            brokers: [1, 2, 3]
        "#]],
    );
    becomes(
        "start.sh",
        expect![[r#"
            release: Kafka 3.9, from apache/kafka:3.9.1
            assumed: replica.lag.time.max.ms=30000 on all nodes, though some have 15000. The weakest value counts, so set it alike on all of them
            row: (process:Node(1),names:[one],image:apache/kafka:3.9.1,controller:one:9093,log_dirs:[/tmp/kafka-logs])
            row: (process:Node(2),names:[two],image:apache/kafka:3.9.1,log_dirs:[/tmp/kafka-logs])
            preset: "kraft-3.9"
            control: KraftCombined(nodes: [1])
            brokers: [1, 2]
            topics: [
            (name: "t", partitions: 2)
            ]
            settings: {"replica.lag.time.max.ms": 30000}
        "#]],
    );
    becomes(
        "inspect.json",
        expect![[r#"
            release: Kafka 4.2, from apache/kafka:4.2.0
            row: (process:Node(7),names:[kafka-7,4f1c],image:apache/kafka:4.2.0,controller:kafka-7:9093,log_dirs:[/tmp/kafka-logs])
            preset: "kraft-4.2"
            control: KraftCombined(nodes: [7])
            brokers: [7]
        "#]],
    );
    becomes(
        "configs.txt",
        expect![[r#"
        assumed: release kraft-4.4
        assumed: without t: its settings are there, and its partitions are not
        preset: "kraft-4.4"
        control: Kraft(controllers: [101])
        brokers: [1]
        settings: {"min.insync.replicas": 2, "replica.lag.time.max.ms": 20000}
        racks: {1: "a"}
    "#]],
    );
}
