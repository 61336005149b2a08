//! The requests of admin clients.

use kafka_protocol::ResponseError::{
    InvalidConfig, InvalidPartitions, InvalidReplicaAssignment, InvalidReplicationFactor, InvalidTopicException,
    PolicyViolation, TopicAlreadyExists, UnknownTopicOrPartition,
};
use kafka_protocol::messages::alter_partition_reassignments_request::{ReassignablePartition, ReassignableTopic};
use kafka_protocol::messages::create_partitions_request::{CreatePartitionsAssignment, CreatePartitionsTopic};
use kafka_protocol::messages::create_topics_request::{
    CreatableReplicaAssignment, CreatableTopic, CreatableTopicConfig,
};
use kafka_protocol::messages::delete_records_request::{DeleteRecordsPartition, DeleteRecordsTopic};
use kafka_protocol::messages::describe_configs_request::DescribeConfigsResource;
use kafka_protocol::messages::incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig};
use kafka_protocol::messages::metadata_request::MetadataRequestTopic;
use kafka_protocol::messages::metadata_response::MetadataResponseTopic;
use kafka_protocol::messages::{
    AlterPartitionReassignmentsRequest, CreatePartitionsRequest, CreateTopicsRequest, DeleteRecordsRequest,
    DeleteTopicsRequest, DescribeConfigsRequest, IncrementalAlterConfigsRequest, MetadataRequest,
};
use wire::Cluster;

use crate::client::{Client, ORDERS, quick, text, with_orders};

pub fn topic(name: &str, partitions: i32, replicas: i16) -> CreatableTopic {
    CreatableTopic::default()
        .with_name(text(name))
        .with_num_partitions(partitions)
        .with_replication_factor(replicas)
}

pub fn metadata(name: &str) -> MetadataRequest {
    MetadataRequest::default().with_topics(Some(vec![MetadataRequestTopic::default().with_name(Some(text(name)))]))
}

pub fn describe_configs() -> DescribeConfigsRequest {
    let resource = DescribeConfigsResource::default()
        .with_resource_type(2)
        .with_resource_name(text(ORDERS));
    DescribeConfigsRequest::default()
        .with_resources(vec![resource])
        .with_include_synonyms(true)
}

pub fn alter_config(operation: i8, name: &str, value: &str) -> IncrementalAlterConfigsRequest {
    let config = AlterableConfig::default()
        .with_config_operation(operation)
        .with_name(text(name))
        .with_value(Some(text(value)));
    let resource = AlterConfigsResource::default()
        .with_resource_type(2)
        .with_resource_name(text(ORDERS));
    IncrementalAlterConfigsRequest::default().with_resources(vec![resource.with_configs(vec![config])])
}

pub fn delete_records(below: i64) -> DeleteRecordsRequest {
    let partition = DeleteRecordsPartition::default().with_offset(below);
    DeleteRecordsRequest::default().with_topics(vec![
        DeleteRecordsTopic::default()
            .with_name(text(ORDERS))
            .with_partitions(vec![partition]),
    ])
}

pub fn reassign(name: &str, to: &[i32]) -> AlterPartitionReassignmentsRequest {
    let partition = ReassignablePartition::default().with_replicas(Some(to.iter().map(|id| (*id).into()).collect()));
    let topic = ReassignableTopic::default()
        .with_name(text(name))
        .with_partitions(vec![partition]);
    AlterPartitionReassignmentsRequest::default().with_topics(vec![topic])
}

fn create(client: &mut Client, topic: CreatableTopic) -> i16 {
    client
        .ask(7, &CreateTopicsRequest::default().with_topics(vec![topic]))
        .topics[0]
        .error_code
}

/// Returns the metadata of a topic after all brokers have it.
fn described(cluster: &Cluster, name: &str) -> MetadataResponseTopic {
    cluster.run(".advance 1s").unwrap();
    Client::to(cluster, 2)
        .ask(12, &metadata(name).with_allow_auto_topic_creation(false))
        .topics
        .remove(0)
}

#[test]
fn a_topic_can_be_created_grown_deleted_and_created_again_with_other_partitions() {
    let cluster = Cluster::start_with(quick()).unwrap();
    let mut client = Client::to(&cluster, 1);
    assert_eq!(create(&mut client, topic("t", 2, 2)), 0);
    let mut grow = |count, assignments| {
        let topic = CreatePartitionsTopic::default()
            .with_name(text("t"))
            .with_count(count)
            .with_assignments(assignments);
        client
            .ask(3, &CreatePartitionsRequest::default().with_topics(vec![topic]))
            .results[0]
            .error_code
    };
    let on = |ids: [i32; 2]| {
        Some(vec![
            CreatePartitionsAssignment::default().with_broker_ids(ids.map(Into::into).to_vec()),
        ])
    };
    assert_eq!(
        [grow(2, None), grow(4, on([3, 1]))],
        [InvalidPartitions.code(), InvalidReplicaAssignment.code()]
    );
    assert_eq!([grow(3, None), grow(4, on([3, 1]))], [0, 0]);
    let first = described(&cluster, "t");
    assert_eq!(
        (first.partitions.len(), &first.partitions[3].replica_nodes[..]),
        (4, &[3.into(), 1.into()][..])
    );

    let delete = DeleteTopicsRequest::default().with_topic_names(vec![text("t")]);
    assert_eq!(
        [(); 2].map(|()| client.ask(5, &delete).responses[0].error_code),
        [0, UnknownTopicOrPartition.code()]
    );
    assert_eq!(described(&cluster, "t").error_code, UnknownTopicOrPartition.code());
    assert_eq!(create(&mut client, topic("t", 1, 3)), 0);
    let second = described(&cluster, "t");
    assert_eq!((second.partitions.len(), second.partitions[0].isr_nodes.len()), (1, 3));
    assert_ne!(first.topic_id, second.topic_id);
}

#[test]
fn wrong_topics_get_the_errors_of_kafka() {
    let cluster = with_orders(quick());
    let mut client = Client::to(&cluster, 1);
    let configured = |name, value| {
        topic("t", 1, 1).with_configs(vec![
            CreatableTopicConfig::default()
                .with_name(text(name))
                .with_value(Some(text(value))),
        ])
    };
    let assigned = |ids: &[i32]| {
        let row = CreatableReplicaAssignment::default().with_broker_ids(ids.iter().map(|id| (*id).into()).collect());
        topic("t", -1, -1).with_assignments(vec![row])
    };
    let wrong = [
        (topic(ORDERS, 1, 1), TopicAlreadyExists),
        (topic("a b", 1, 1), InvalidTopicException),
        (topic("t", 0, 1), InvalidPartitions),
        (topic("t", 1, 4), InvalidReplicationFactor),
        (assigned(&[1, 9]), InvalidReplicaAssignment),
        (assigned(&[1, 1]), InvalidReplicaAssignment),
        (configured("retention.ms", "soon"), InvalidConfig),
        (configured("no.such.setting", "1"), InvalidConfig),
        (topic("t", i32::MAX, 1), PolicyViolation),
    ];
    for (topic, error) in wrong {
        assert_eq!(create(&mut client, topic.clone()), error.code(), "{topic:?}");
    }
    let tiered = configured("remote.storage.enable", "true").with_name(text("tiered"));
    assert_eq!(create(&mut client, tiered), 0);
    let as_streams_does = configured("message.timestamp.type", "CreateTime").with_name(text("changelog"));
    assert_eq!(create(&mut client, as_streams_does), 0);
    let only_checked = CreateTopicsRequest::default()
        .with_topics(vec![topic("t", 1, 1)])
        .with_validate_only(true);
    assert_eq!(client.ask(7, &only_checked).topics[0].error_code, 0);
    assert_eq!(cluster.status().unwrap().partitions.len(), 3);
}

#[test]
fn a_topic_that_a_client_asks_for_is_created_with_three_replicas() {
    let cluster = Cluster::start_with(quick()).unwrap();
    assert_eq!(described(&cluster, "new").error_code, UnknownTopicOrPartition.code());
    assert_eq!(cluster.status().unwrap().partitions.len(), 0);
    assert_eq!(
        Client::to(&cluster, 1).ask(12, &metadata("new")).topics[0].error_code,
        UnknownTopicOrPartition.code()
    );
    assert_eq!(described(&cluster, "new").partitions[0].replica_nodes.len(), 3);
}

#[test]
fn changed_settings_are_shown_and_take_effect() {
    let cluster = with_orders(quick());
    let mut client = Client::to(&cluster, 1);
    let mut alter =
        |operation, name, value| client.ask(1, &alter_config(operation, name, value)).responses[0].error_code;
    assert_eq!(
        [alter(0, "min.insync.replicas", "3"), alter(0, "retention.ms", "x")],
        [0, InvalidConfig.code()]
    );
    assert_eq!(
        [alter(2, "cleanup.policy", "compact"), alter(1, "segment.ms", "")],
        [0, 0]
    );
    let configs = client.ask(4, &describe_configs()).results.remove(0).configs;
    let shown = |name: &str| {
        configs
            .iter()
            .find(|one| one.name.as_str() == name)
            .map(|one| (one.value.as_deref().unwrap(), one.config_source))
    };
    assert_eq!(
        [shown("cleanup.policy"), shown("retention.ms")],
        [Some(("delete,compact", 1)), Some(("604800000", 5))]
    );
    assert_eq!(
        client.put(&["no key"]),
        Err(kafka_protocol::ResponseError::InvalidRecord.code())
    );
    client.ask(1, &alter_config(3, "cleanup.policy", "compact"));
    cluster
        .run("docker stop kafka3\n.wait until orders-0 has 2 in sync")
        .unwrap();
    assert_eq!(
        client.put(&["a"]),
        Err(kafka_protocol::ResponseError::NotEnoughReplicas.code())
    );
}

#[test]
fn records_are_deleted_and_replicas_move() {
    let cluster = with_orders(quick());
    let mut client = Client::to(&cluster, 1);
    assert_eq!(client.put(&["a", "b"]), Ok(0));
    assert_eq!(
        client.ask(2, &delete_records(1).with_timeout_ms(30_000)).topics[0].partitions[0].low_watermark,
        1
    );
    let row = CreatableReplicaAssignment::default().with_broker_ids(vec![1.into()]);
    assert_eq!(create(&mut client, topic("t", -1, -1).with_assignments(vec![row])), 0);
    let mut moved = |to: &[i32]| client.ask(0, &reassign("t", to)).responses[0].partitions[0].error_code;
    assert_eq!([moved(&[9]), moved(&[3])], [InvalidReplicaAssignment.code(), 0]);
    cluster.wait_until("t-0 has leader 3").unwrap();
}
