//! Checks the texts and the gaps of clusters that work, refuse requests, or stay silent.

use std::collections::BTreeSet;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::api_versions_response::SupportedFeatureKey;
use kafka_protocol::messages::describe_topic_partitions_response::Cursor;
use kafka_protocol::messages::{
    ApiKey, ApiVersionsResponse, DescribeConfigsResponse, DescribeQuorumResponse, DescribeTopicPartitionsRequest,
    DescribeTopicPartitionsResponse, MetadataRequest,
};
use sim_formats::scenario::schema::{Control, Scenario};
use sim_live::{ALLOWED_CHECKS, ALLOWED_REQUESTS, ClientConfig, Part, Snapshot};
use sim_tools::ids::NodeId;
use sim_tools::tools::endpoints;
use sim_tools::tools::pasted::{self, ElrColumns};
use wire::{Cluster, Options};

use crate::proxy::{Exchange, Listener, Proxy, one_broker};
use crate::slowdown::with_slowdown;

fn text(snapshot: &Snapshot, name: &str) -> Option<String> {
    snapshot
        .texts()
        .into_iter()
        .find(|(own, _)| *own == name)
        .map(|(_, text)| text)
}

pub fn gaps(snapshot: &Snapshot) -> Vec<String> {
    snapshot.gaps.iter().map(ToString::to_string).collect()
}

/// Reads a cluster of one broker whose responses are changed.
pub fn read_changed(properties: &str, change: fn(&mut Exchange)) -> (Snapshot, Vec<Exchange>) {
    let cluster = one_broker();
    let proxy = Proxy::start(
        &cluster,
        Listener {
            change: Some(change),
            ..Listener::default()
        },
    );
    let snapshot = sim_live::read(&proxy.address(), &ClientConfig::parse(properties).unwrap()).unwrap();
    (snapshot, proxy.exchanges.lock().unwrap().clone())
}

fn withdraw(exchange: &mut Exchange, key: ApiKey) {
    exchange.edit(ApiKey::ApiVersions, |response: &mut ApiVersionsResponse| {
        response.api_keys.retain(|api| api.api_key != key as i16);
    });
}

#[test]
fn the_table_is_that_of_kafka_topics_with_eligible_replicas_and_reassignments() {
    with_slowdown(|slowdown| {
        let mut scenario = Scenario::new("live", Control::kraft([101]), [1, 2, 3, 4]);
        scenario.racks = [(1, "east"), (2, "east"), (3, "west wing")]
            .map(|(id, rack)| (NodeId(id), rack.to_owned()))
            .into();
        let cluster = Cluster::start_with(Options {
            scenario,
            speed: 50 / slowdown,
            ..Options::default()
        })
        .unwrap();
        cluster
            .run("kafka-topics --create --topic orders --replica-assignment 1:4 --config min.insync.replicas=2")
            .unwrap();
        cluster
            .run("kafka-topics --create --topic moves --replica-assignment 2:3 --config retention.ms=5000")
            .unwrap();
        let plan = r#"{"version":1,"partitions":[{"topic":"moves","partition":0,"replicas":[2,4]}]}"#;
        let reassign = "kafka-reassign-partitions --execute --reassignment-json-file plan.json";
        // The tool refuses a broker that is fenced, so the reassignment begins before the end of the session.
        cluster
            .run(&format!(
                "echo '{plan}' > plan.json\nsleep 1\ndocker kill kafka4\n{reassign}"
            ))
            .unwrap();
        cluster.wait_until("orders-0 has 1 in sync").unwrap();
        cluster.run("sleep 1").unwrap();

        let snapshot = sim_live::read(cluster.bootstrap(), &ClientConfig::default()).unwrap();
        assert_eq!(gaps(&snapshot), [""; 0]);
        let table = text(&snapshot, "topics.txt").unwrap();
        let printed = cluster.run("kafka-topics --describe").unwrap();
        let rows = |text: &str| {
            Vec::from_iter(
                text.lines()
                    .filter(|line| line.contains("Isr:"))
                    .map(|line| line.trim().to_owned()),
            )
        };
        assert_eq!(rows(&table), rows(&printed));
        for cell in [
            "Elr: 4",
            "Adding Replicas: 4\tRemoving Replicas: 3",
            "retention.ms=5000",
            "election.enable=false",
        ] {
            assert!(table.contains(cell), "{cell}\n{table}");
        }
        let brokers = endpoints::parse(&text(&snapshot, "endpoints.txt").unwrap()).unwrap();
        let racks: Vec<_> = brokers.iter().map(|broker| broker.rack.as_deref().unwrap()).collect();
        assert_eq!(racks, ["east", "east", "west wing"]);
        assert_eq!(snapshot.running(), [1, 2, 3].map(NodeId).into());
        let imported = snapshot.import(&[], None).unwrap().scenario;
        assert_eq!(
            (imported.control, imported.racks[&NodeId(3)].as_str()),
            (Control::kraft([101]), "west wing")
        );
    });
}

#[test]
fn a_cluster_with_zookeeper_has_no_gap_for_its_missing_quorum() {
    let control = Control::ZooKeeper {
        ensemble: 1,
        protocol: None,
        session: None,
    };
    let mut scenario = Scenario::new("live", control, [1, 2]);
    scenario.preset = "zk-3.9".to_owned();
    let cluster = Cluster::start_with(Options {
        scenario,
        speed: 50,
        ..Options::default()
    })
    .unwrap();
    cluster
        .run("kafka-topics --create --topic orders --replica-assignment 1:2")
        .unwrap();
    let snapshot = sim_live::read(cluster.bootstrap(), &ClientConfig::default()).unwrap();
    assert_eq!(gaps(&snapshot), [""; 0]);
    assert!(snapshot.has_zookeeper && snapshot.controller.is_some());
    assert_eq!(snapshot.import(&[], None).unwrap().scenario.preset, "zk-3.9");
}

#[test]
fn only_requests_that_change_nothing_are_sent() {
    let allowed = [&ALLOWED_REQUESTS[..], &ALLOWED_CHECKS].concat();
    let names: Vec<String> = allowed.iter().map(|key| format!("{key:?}")).collect();
    let others = names
        .iter()
        .filter(|name| !name.starts_with("Describe") && !name.starts_with("List"));
    assert_eq!(
        Vec::from_iter(others),
        ["ApiVersions", "SaslHandshake", "SaslAuthenticate", "Metadata"]
    );
    let (_, newer) = read_changed("", |_| {});
    let (_, older) = read_changed("", |exchange| withdraw(exchange, ApiKey::DescribeTopicPartitions));
    let sent: BTreeSet<i16> = newer.iter().chain(&older).map(|exchange| exchange.key as i16).collect();
    assert!(sent.len() >= 6 && sent.is_subset(&allowed.iter().map(|key| *key as i16).collect()));
    for exchange in newer
        .iter()
        .chain(&older)
        .filter(|exchange| exchange.key == ApiKey::Metadata)
    {
        let request: MetadataRequest = exchange.request();
        assert!(!request.allow_auto_topic_creation && request.topics.is_none_or(|names| names.is_empty()));
    }
}

#[test]
fn a_broker_that_sends_no_eligible_replicas_gives_a_table_without_their_column() {
    let (snapshot, _) = read_changed("", |exchange| withdraw(exchange, ApiKey::DescribeTopicPartitions));
    let (table, coverage) = pasted::parse_with_coverage(&text(&snapshot, "topics.txt").unwrap());
    assert_eq!(
        (table.topics.len(), coverage.elr, snapshot.gaps.len()),
        (2, ElrColumns::Absent, 0)
    );
}

#[test]
fn the_pages_of_a_topic_are_joined() {
    let (snapshot, _) = read_changed("", |exchange| {
        let key = ApiKey::DescribeTopicPartitions;
        let request = (exchange.key == key).then(|| exchange.request::<DescribeTopicPartitionsRequest>());
        if request.is_some_and(|request| request.cursor.is_none() && request.topics.is_empty()) {
            exchange.edit(key, |page: &mut DescribeTopicPartitionsResponse| {
                page.topics.truncate(1);
                page.topics[0].partitions.truncate(2);
                let cursor = Cursor::default().with_topic_name(page.topics[0].name.clone().unwrap());
                page.next_cursor = Some(cursor.with_partition_index(2));
            });
        }
    });
    let sizes = snapshot
        .topics()
        .unwrap()
        .into_iter()
        .map(|topic| topic.view.partitions.len());
    assert_eq!(BTreeSet::from_iter(sizes), [1, 3].into());
}

#[test]
fn the_features_show_the_release_and_that_eligible_replicas_are_off() {
    let (snapshot, _) = read_changed("", |exchange| {
        exchange.edit(ApiKey::ApiVersions, |response: &mut ApiVersionsResponse| {
            let feature = SupportedFeatureKey::default().with_name("metadata.version".into());
            response.supported_features.push(feature.with_max_version(27));
        });
    });
    let scenario = snapshot.import(&[], None).unwrap().scenario;
    assert_eq!(
        [scenario.preset, scenario.switches["elr"].to_string()],
        ["kraft-4.1", "off"]
    );
}

#[test]
fn each_refusal_is_a_gap_and_no_empty_text() {
    let (snapshot, _) = read_changed("", |exchange| {
        let of_cluster = ResponseError::ClusterAuthorizationFailed.code();
        let of_topic = ResponseError::TopicAuthorizationFailed.code();
        exchange.edit(ApiKey::DescribeQuorum, |response: &mut DescribeQuorumResponse| {
            response.error_code = of_cluster
        });
        exchange.edit(ApiKey::DescribeConfigs, |response: &mut DescribeConfigsResponse| {
            for result in response
                .results
                .iter_mut()
                .filter(|result| result.resource_name.as_str() != "pay")
            {
                result.error_code = if result.resource_name.as_str() == "1" {
                    of_cluster
                } else {
                    of_topic
                };
            }
        });
        exchange.edit(
            ApiKey::DescribeTopicPartitions,
            |response: &mut DescribeTopicPartitionsResponse| {
                response
                    .topics
                    .iter_mut()
                    .filter(|topic| topic.error_code != 0)
                    .for_each(|topic| topic.error_code = of_topic);
            },
        );
        withdraw(exchange, ApiKey::ListPartitionReassignments);
    });
    assert_eq!(
        gaps(&snapshot)[1..],
        [
            "Not known: whether there are topics that this user may not describe (the broker does not offer DescribeAcls).",
            "Not known: the settings of 1 topic (refused with TOPIC_AUTHORIZATION_FAILED).",
            "Not known: the running reassignments (the broker does not offer ListPartitionReassignments).",
            "Not known: the settings of broker 1 (refused with CLUSTER_AUTHORIZATION_FAILED).",
        ]
    );
    assert_eq!(snapshot.gaps[0].part, Part::Quorum);
    let names: Vec<&str> = snapshot.texts().iter().map(|(name, _)| *name).collect();
    assert_eq!(names, ["topics.txt", "topics-without-settings.txt", "endpoints.txt"]);
    let topics = snapshot.topics().unwrap();
    let heads: Vec<_> = topics
        .iter()
        .map(|topic| (topic.view.name.as_str(), topic.head.is_some()))
        .collect();
    assert_eq!(heads, [("pay", true), ("orders", false)]);
}

#[test]
#[ignore = "slow"]
fn a_silent_quorum_is_a_gap_and_the_topics_are_still_read() {
    with_slowdown(|slowdown| {
        let (snapshot, _) = read_changed(&format!("request.timeout.ms={}", 3_000 * slowdown), |exchange| {
            exchange.response.take_if(|_| exchange.key == ApiKey::DescribeQuorum);
        });
        let parts: Vec<Part> = snapshot.gaps.iter().map(|gap| gap.part).collect();
        assert_eq!(parts, [Part::Quorum, Part::Reassignments]);
        assert!(snapshot.gaps[0].reason.starts_with("no response in time"));
        assert_eq!(snapshot.topics().unwrap().len(), 2);
        assert!(
            text(&snapshot, "quorum-status.txt")
                .unwrap()
                .starts_with("TimeoutException")
        );
    });
}

#[test]
fn a_response_that_claims_billions_of_topics_is_a_gap() {
    let (snapshot, _) = read_changed("", |exchange| {
        if exchange.key == ApiKey::DescribeTopicPartitions {
            exchange.response = Some(vec![0, 0, 0, 0, 0xff, 0xff, 0xff, 0xff, 0x0f].into());
        }
    });
    assert_eq!(
        gaps(&snapshot),
        ["Not known: the topics (the response is not in Kafka's protocol)."]
    );
    assert!(snapshot.topics().is_err());
}
