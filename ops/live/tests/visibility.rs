//! Checks that a part of a cluster is not taken for the whole.

use kafka_protocol::ResponseError;
use kafka_protocol::messages::api_versions_response::ApiVersion;
use kafka_protocol::messages::describe_acls_response::DescribeAclsResource;
use kafka_protocol::messages::describe_configs_response::DescribeConfigsResourceResult;
use kafka_protocol::messages::describe_topic_partitions_response::Cursor;
use kafka_protocol::messages::{
    ApiKey, ApiVersionsResponse, DescribeAclsResponse, DescribeConfigsRequest, DescribeConfigsResponse,
    DescribeLogDirsResponse, DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponse,
};
use sim_formats::scenario::schema::{Control, Scenario};
use sim_live::ClientConfig;
use wire::{Cluster, Options};

use crate::clusters::{gaps, read_changed};
use crate::proxy::{Exchange, Listener, Proxy};

const HIDDEN: &str =
    "Not known: whether there are topics that this user may not describe (refused with TOPIC_AUTHORIZATION_FAILED).";

/// Answers as a broker with an ACL that denies the topic `pay`, and allows all others.
fn deny_pay(exchange: &mut Exchange) {
    let key = ApiKey::DescribeTopicPartitions;
    let is_for_all = exchange.key == key && exchange.request::<DescribeTopicPartitionsRequest>().topics.is_empty();
    exchange.edit(key, |page: &mut DescribeTopicPartitionsResponse| {
        let is_denied = |name: &str| name == "pay";
        page.topics
            .retain(|topic| !is_for_all || !is_denied(topic.name.as_ref().unwrap()));
        for topic in page
            .topics
            .iter_mut()
            .filter(|topic| is_denied(topic.name.as_ref().unwrap()))
        {
            topic.error_code = ResponseError::TopicAuthorizationFailed.code();
        }
    });
}

#[test]
fn a_denied_topic_in_a_log_directory_is_a_gap() {
    assert_eq!(gaps(&read_changed("", deny_pay).0), [HIDDEN]);
}

#[test]
fn a_denied_topic_whose_only_replica_is_down_is_found_in_the_acls() {
    let (snapshot, _) = read_changed("", |exchange| {
        deny_pay(exchange);
        exchange.edit(ApiKey::DescribeLogDirs, |response: &mut DescribeLogDirsResponse| {
            response.results[0].topics.retain(|topic| topic.name.as_str() != "pay");
        });
        exchange.edit(ApiKey::ApiVersions, |response: &mut ApiVersionsResponse| {
            let acls = ApiVersion::default().with_api_key(ApiKey::DescribeAcls as i16);
            response.api_keys.push(acls.with_max_version(3));
        });
        exchange.edit(ApiKey::DescribeConfigs, |response: &mut DescribeConfigsResponse| {
            let authorizer = DescribeConfigsResourceResult::default().with_name("authorizer.class.name".into());
            response.results[0]
                .configs
                .insert(0, authorizer.with_value(Some("Standard".into())));
        });
        exchange.edit(ApiKey::DescribeAcls, |response: &mut DescribeAclsResponse| {
            response
                .resources
                .push(DescribeAclsResource::default().with_resource_name("pay".into()));
        });
    });
    assert_eq!(gaps(&snapshot), [HIDDEN]);
}

#[test]
fn an_empty_later_page_is_a_gap_and_an_older_request_lists_the_topics() {
    let (snapshot, _) = read_changed("", |exchange| {
        let key = ApiKey::DescribeTopicPartitions;
        let is_first = exchange.key == key && exchange.request::<DescribeTopicPartitionsRequest>().cursor.is_none();
        exchange.edit(key, |page: &mut DescribeTopicPartitionsResponse| {
            page.topics.truncate(usize::from(is_first));
            page.next_cursor =
                is_first.then(|| Cursor::default().with_topic_name(page.topics[0].name.clone().unwrap()));
        });
    });
    assert_eq!(
        gaps(&snapshot),
        ["Not known: the eligible leader replicas (a page of the list has no topic)."]
    );
    assert_eq!(snapshot.topics().unwrap().len(), 2);
}

#[test]
fn a_timeout_of_the_settings_of_topics_means_that_zookeeper_may_be_down() {
    let control = Control::ZooKeeper {
        ensemble: 1,
        protocol: None,
        session: None,
    };
    let mut scenario = Scenario::new("live", control, [1]);
    scenario.preset = "zk-3.9".to_owned();
    let cluster = Cluster::start_with(Options {
        scenario,
        speed: 50,
        ..Options::default()
    })
    .unwrap();
    cluster
        .run("kafka-topics --create --topic orders --replica-assignment 1")
        .unwrap();
    let time_out = |exchange: &mut Exchange| {
        let key = ApiKey::DescribeConfigs;
        if exchange.key == key && exchange.request::<DescribeConfigsRequest>().resources[0].resource_type == 2 {
            exchange.edit(key, |response: &mut DescribeConfigsResponse| {
                response.results[0].error_code = ResponseError::RequestTimedOut.code();
            });
        }
    };
    let is_silent = |change: Option<fn(&mut Exchange)>| {
        let proxy = Proxy::start(
            &cluster,
            Listener {
                change,
                ..Listener::default()
            },
        );
        sim_live::read(&proxy.address(), &ClientConfig::default())
            .unwrap()
            .is_zookeeper_silent()
    };
    assert!(is_silent(Some(time_out)) && !is_silent(None));
}
