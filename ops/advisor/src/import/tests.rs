//! Tests scenarios that are made from files of real clusters.

use sim_formats::build::{build, names};
use sim_formats::scenario::load::{check, to_ron};

use super::*;

fn valid(files: &Files) -> ImportResult {
    let imported = files.scenario("mine").expect("a file names brokers");
    assert_eq!(
        check(&imported.scenario, &names()),
        [],
        "{}",
        to_ron(&imported.scenario)
    );
    build(&imported.scenario, None).expect("the scenario can be simulated");
    imported
}

/// Adds a file without others beside it.
fn add(files: &mut Files, name: &str, text: &str) -> Result<(), String> {
    let form = Form::of(name, text).expect("the form is known");
    files
        .add(form, name, text, &|_| None, &|_| None)
        .map_err(|problem| problem.message.to_string())
}

const TABLE: &str = "\
Topic: orders  TopicId: hW8zHcFvQ1a3cQbHk1Yp0A  PartitionCount: 2  ReplicationFactor: 3  Configs: min.insync.replicas=2,compression.type=zstd,remote.copy.lag.ms=5
  Topic: orders  Partition: 0  Leader: 2  Replicas: 1,2,3  Isr: 2,3  Elr:  LastKnownElr:
  Topic: orders  Partition: 1  Leader: 2  Replicas: 2,3,1  Isr: 2,3  Elr:  LastKnownElr:
";

#[test]
fn a_table_gives_topics_and_the_brokers_that_are_down() {
    let mut files = Files::default();
    assert_eq!(files.add_topics(TABLE), []);
    let imported = valid(&files);
    let scenario = &imported.scenario;
    assert_eq!(scenario.brokers, [NodeId(1), NodeId(2), NodeId(3)]);
    assert_eq!(scenario.topics[0].config.len(), 1);
    assert_eq!(
        Vec::from_iter(imported.scenario.not_modelled.keys()),
        ["remote.copy.lag.ms=5"]
    );
    assert_eq!(scenario.state.down, [NodeId(1)]);
    assert_eq!(scenario.script, []);
}

#[test]
fn properties_of_several_nodes_give_controllers_racks_and_settings() {
    let mut files = Files::default();
    for id in 1..=3 {
        let text = format!(
            "process.roles=broker,controller\nnode.id={id}\nbroker.rack=r{id}\nlog.dirs=/data\nreplica.lag.time.max.ms=10000\n"
        );
        add(&mut files, "server.properties", &text).expect("it is valid");
    }
    let imported = valid(&files);
    let scenario = &imported.scenario;
    assert!(matches!(&scenario.control, Control::KraftCombined { nodes } if nodes.len() == 3));
    assert_eq!(scenario.racks.len(), 3);
    assert_eq!(scenario.settings.len(), 1);
    assert_eq!(imported.without_effect, ["log.dirs"]);
}

#[test]
fn variables_of_containers_are_settings() {
    let compose = "\
services:
  kafka1:
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: 'zoo1:2181,zoo2:2181,zoo3:2181'
      KAFKA_MIN_INSYNC_REPLICAS: \"2\"
  kafka2:
    environment:
      - KAFKA_BROKER_ID=2
      - KAFKA_ZOOKEEPER_CONNECT=zoo1:2181,zoo2:2181,zoo3:2181
";
    let mut files = Files::default();
    add(&mut files, "compose.yaml", compose).expect("it is valid");
    let scenario = valid(&files).scenario;
    assert_eq!(scenario.brokers.len(), 2);
    assert!(matches!(scenario.control, Control::ZooKeeper { ensemble: 3, .. }));
    assert_eq!(scenario.settings.len(), 1);
}

#[test]
fn a_reassignment_becomes_an_event() {
    let mut files = Files::default();
    files.add_topics(TABLE);
    let plan = r#"{"partitions": [{"topic": "orders", "partition": 1, "replicas": [3, 2, 1]}]}"#;
    add(&mut files, "", plan).expect("it is a plan");
    files.add_quorum("CurrentVoters:          [3000,3001,3002]\n");
    let scenario = valid(&files).scenario;
    assert!(
        scenario
            .script
            .iter()
            .any(|event| matches!(event, Event::Reassign { .. }))
    );
    assert!(matches!(&scenario.control, Control::Kraft { controllers } if controllers.len() == 3));
}

#[test]
fn files_without_a_broker_are_refused() {
    assert!(Files::default().scenario("mine").is_err());
    assert_eq!(
        nodes::voters("CurrentVoters: [{\"id\": 1, \"directoryId\": \"a9\"}, {\"id\": 12, \"d\": 3}]"),
        [1, 12]
    );
}

/// Returns the racks of the nodes, then those of the ZooKeeper servers.
fn racks(name: &str, text: &str) -> String {
    let mut files = Files::default();
    add(&mut files, name, text).expect("it is valid");
    let scenario = valid(&files).scenario;
    let nodes = scenario.racks.iter().map(|(id, rack)| format!("{id}={rack}"));
    let servers = scenario
        .zookeeper_racks
        .iter()
        .map(|(id, rack)| format!("zk{id}={rack}"));
    nodes.chain(servers).collect::<Vec<_>>().join(" ")
}

#[test]
fn services_give_the_racks_of_controllers_and_zookeeper_servers() {
    let kraft = "services:
  b: {environment: {KAFKA_NODE_ID: 1, KAFKA_PROCESS_ROLES: broker, KAFKA_BROKER_RACK: east}}
  c: {environment: {KAFKA_NODE_ID: 101, KAFKA_PROCESS_ROLES: controller, KAFKA_BROKER_RACK: west}}
";
    assert_eq!(racks("compose.yml", kraft), "1=east 101=west");
    let zookeeper = "services:
  za: {image: zookeeper, deploy: {placement: {constraints: [node.labels.zone == eu-1]}}}
  zb: {image: zookeeper, deploy: {placement: {constraints: [node.labels.zone == eu-2]}}}
  b:
    environment: {KAFKA_BROKER_ID: 1, KAFKA_ZOOKEEPER_CONNECT: 'za:2181,zb:2181,zc:2181', KAFKA_BROKER_RACK: east}
    deploy: {placement: {constraints: [node.labels.zone == eu-1]}}
";
    assert_eq!(racks("compose.yml", zookeeper), "1=east zk1=east zk2=eu-2");
    // Without the zone of the broker, rack east may be either zone.
    let (unbound, _) = zookeeper.rsplit_once("    deploy").expect("the broker has a zone");
    assert_eq!(racks("compose.yml", unbound), "1=east");
}

#[test]
fn node_pools_that_are_bound_to_a_zone_give_racks() {
    let pool = |name: &str, role: &str, zone: &str| {
        format!(
            "---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {{name: {name}}}
spec:
  replicas: 1
  roles: [{role}]
  template:
    pod:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions: [{{key: topology.kubernetes.io/zone, operator: In, values: [{zone}]}}]
"
        )
    };
    let cluster = "apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: mine}
spec: {kafka: {rack: {topologyKey: topology.kubernetes.io/zone}}}
";
    let pools = [
        pool("a", "broker", "east"),
        pool("b", "controller", "west"),
        pool("c", "controller", "east, west"),
    ];
    assert_eq!(
        racks("kafka.yaml", &(cluster.to_owned() + &pools.concat())),
        "0=east 1=west"
    );
}

#[test]
fn only_a_tool_or_a_container_of_zookeeper_selects_it() {
    for (script, is_needed) in [
        ("echo about zookeeper", false),
        (
            "echo 'no --zookeeper any more' | kafka-console-producer --topic zookeeper",
            false,
        ),
        ("docker ps | grep zookeeper", false),
        (
            "docker exec kafka1 kafka-topics --create --topic zookeeper-events",
            false,
        ),
        ("kafka-topics --list # formerly with --zookeeper", false),
        ("docker exec kafka1 bash -c 'echo zookeeper'", false),
        (
            "docker exec kafka1 bash -c 'kafka-topics --zookeeper zk:2181 --list'",
            true,
        ),
        ("sudo docker compose stop \\\n zookeeper-1", true),
        ("echo ls / | bin/zookeeper-shell.sh localhost:2181", true),
        ("echo $(zkCli.sh ls /)", true),
        (
            "echo kafka-storage comes later; kafka-topics --zookeeper=zk:2181 --list",
            true,
        ),
    ] {
        assert_eq!(super::beside_notes::need_zookeeper([script]), is_needed, "{script}");
    }
}
