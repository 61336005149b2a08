//! Each announced version of each request, and requests that are broken, huge or not modelled.

use std::collections::BTreeSet;
use std::io::Write;

use kafka_protocol::messages as kafka;
use kafka_protocol::messages::{ApiVersionsRequest, ApiVersionsResponse, MetadataRequest};
use kafka_protocol::protocol::Request;
use sim_core::{Purpose, Stream};
use wire::Cluster;

use crate::client::{Client, ORDERS, batch, fetch, frame, has_logged, produce, quick, text, with_orders};
use crate::groups::{GROUP, commit, coordinator, join, subscribe};
use crate::{admin, records, transactions};

/// Sends requests in all versions that a broker announces, and keeps their frames.
struct Sweep {
    client: Client,
    announced: ApiVersionsResponse,
    keys: BTreeSet<i16>,
    frames: Vec<Vec<u8>>,
}

impl Sweep {
    fn each<Q: Request>(&mut self, request: impl Fn(i16) -> Q) {
        let api = self
            .announced
            .api_keys
            .iter()
            .find(|api| api.api_key == Q::KEY)
            .unwrap();
        for version in api.min_version.max(Q::VERSIONS.min)..=api.max_version {
            self.client.ask(version, &request(version));
            self.frames.push(frame(version, &request(version)));
        }
        self.keys.insert(Q::KEY);
    }

    fn of_records(&mut self) {
        self.each(|_| ApiVersionsRequest::default());
        self.each(|_| produce(batch(&["a", "b"], Some((1, 0, 0)))).with_timeout_ms(1_000));
        self.each(|_| fetch(0, 1_000));
        self.each(|_| records::list_offsets(1_000));
        self.each(|_| records::epoch_end(0));
        self.each(|_| kafka::InitProducerIdRequest::default().with_transactional_id(None));
        self.each(|_| admin::metadata(ORDERS));
    }

    fn of_admins(&mut self) {
        let name = |version| format!("t{version}");
        self.each(|version| {
            kafka::CreateTopicsRequest::default().with_topics(vec![admin::topic(&name(version), 1, 1)])
        });
        self.each(|version| {
            let topic =
                kafka::create_partitions_request::CreatePartitionsTopic::default().with_name(text(&name(version)));
            kafka::CreatePartitionsRequest::default().with_topics(vec![topic.with_count(2).with_assignments(None)])
        });
        self.each(|version| match version {
            6 => kafka::DeleteTopicsRequest::default().with_topics(vec![Default::default()]),
            _ => kafka::DeleteTopicsRequest::default().with_topic_names(vec![text(&name(version))]),
        });
        self.each(|_| admin::delete_records(1));
        self.each(|_| admin::describe_configs());
        self.each(|_| admin::alter_config(0, "retention.ms", "100000000"));
        self.each(|_| kafka::AlterConfigsRequest::default().with_resources(vec![Default::default()]));
        self.each(|_| kafka::DescribeLogDirsRequest::default().with_topics(None));
        self.each(|_| kafka::ElectLeadersRequest::default().with_topic_partitions(None));
        self.each(|_| admin::reassign("t7", &[1, 2]));
        self.each(|_| kafka::ListPartitionReassignmentsRequest::default());
        self.each(|_| kafka::DescribeClusterRequest::default());
        self.each(|_| kafka::DescribeQuorumRequest::default());
        self.each(|_| kafka::ListConfigResourcesRequest::default());
        self.each(|_| kafka::DescribeTopicPartitionsRequest::default());
    }

    fn of_transactions(&mut self) {
        let producer = (1, 0);
        self.each(|_| transactions::init(60_000));
        self.each(|_| transactions::add(producer));
        self.each(|_| kafka::AddOffsetsToTxnRequest::default().with_transactional_id(text(transactions::ID)));
        self.each(|_| transactions::commit_offset(producer, 1));
        self.each(|_| transactions::end(producer, true));
        self.each(|_| transactions::abort(producer));
        self.each(|_| transactions::describe());
        self.each(|_| kafka::ListTransactionsRequest::default());
        self.each(|_| {
            let topic = kafka::describe_producers_request::TopicRequest::default().with_name(text(ORDERS));
            kafka::DescribeProducersRequest::default().with_topics(vec![topic.with_partition_indexes(vec![0, 1])])
        });
    }

    fn of_groups(&mut self) {
        self.each(|version| match version {
            4.. => kafka::FindCoordinatorRequest::default().with_coordinator_keys(vec![text(GROUP)]),
            _ => kafka::FindCoordinatorRequest::default().with_key(text(GROUP)),
        });
        self.each(|_| commit("", -1, 1));
        self.each(|version| {
            let group = kafka::offset_fetch_request::OffsetFetchRequestGroup::default().with_group_id(text(GROUP));
            let topic = kafka::offset_fetch_request::OffsetFetchRequestTopic::default().with_name(text(ORDERS));
            match version {
                8.. => kafka::OffsetFetchRequest::default().with_groups(vec![group.with_topics(None)]),
                _ => kafka::OffsetFetchRequest::default()
                    .with_group_id(text(GROUP))
                    .with_topics(Some(vec![topic.with_partition_indexes(vec![0])])),
            }
        });
        self.each(|version| {
            join("")
                .with_group_instance_id((version >= 5).then(|| text("i")))
                .with_group_id(text(&format!("g{version}")))
        });
        self.each(|_| kafka::SyncGroupRequest::default().with_group_id(text(GROUP)));
        self.each(|_| kafka::HeartbeatRequest::default().with_group_id(text(GROUP)));
        self.each(|version| {
            let members = if version >= 3 {
                vec![Default::default()]
            } else {
                Vec::new()
            };
            kafka::LeaveGroupRequest::default()
                .with_group_id(text(GROUP))
                .with_members(members)
        });
        self.each(|_| subscribe("m"));
        self.each(|_| kafka::ConsumerGroupDescribeRequest::default().with_group_ids(vec![text("modern"), text(GROUP)]));
        self.each(|_| {
            kafka::DescribeGroupsRequest::default().with_groups(["g0", "g5", "g9", "none"].map(text).to_vec())
        });
        self.each(|_| kafka::ListGroupsRequest::default());
        self.each(|_| {
            kafka::OffsetDeleteRequest::default()
                .with_group_id(text(GROUP))
                .with_topics(vec![Default::default()])
        });
        self.each(|_| kafka::DeleteGroupsRequest::default().with_groups_names(vec![text(GROUP)]));
    }
}

/// Asks a broker in each version of each request that it announces. Returns the frames of the requests.
fn sweep(cluster: &Cluster, broker: i32) -> Vec<Vec<u8>> {
    let mut client = Client::to(cluster, broker);
    let mut sweep = Sweep {
        announced: client.ask(3, &ApiVersionsRequest::default()),
        client,
        keys: BTreeSet::new(),
        frames: Vec::new(),
    };
    sweep.of_records();
    sweep.of_admins();
    sweep.of_groups();
    sweep.of_transactions();
    assert_eq!(
        sweep.keys,
        sweep.announced.api_keys.iter().map(|api| api.api_key).collect()
    );
    sweep.frames
}

/// Returns a cluster in which broker 1 leads `orders-0` and coordinates all groups and transactions.
fn with_one_coordinator() -> Cluster {
    let cluster = with_orders(quick());
    for topic in ["__consumer_offsets", "__transaction_state"] {
        let create = format!("kafka-topics --create --topic {topic} --replica-assignment 1:2:3");
        cluster.run(&create).unwrap();
    }
    assert_eq!(coordinator(&cluster, 1), 1);
    cluster
}

#[test]
fn each_announced_version_has_a_response_at_a_leader_and_at_a_follower() {
    let cluster = with_one_coordinator();
    assert_eq!(sweep(&cluster, 1), sweep(&cluster, 2));
}

#[test]
fn damaged_requests_leave_the_cluster_working() {
    let cluster = with_one_coordinator();
    let frames = sweep(&cluster, 1);
    let mut stream = Stream::new(40, Purpose::Workload);
    for _ in 0..600 {
        let mut frame = stream.pick(&frames).unwrap().clone();
        let at = stream.below(frame.len() as u64) as usize;
        let huge: [&[u8]; 3] = [&[0x7f, 0xff, 0xff, 0xff], &[0xff, 0xff, 0xff, 0xff, 0x07], &[0xff; 8]];
        match stream.below(4) {
            0 => frame.truncate(at),
            1 => drop(frame.splice(at..frame.len().min(at + 4), stream.pick(&huge).unwrap().iter().copied())),
            _ => frame[at] ^= 1 << stream.below(8),
        }
        let mut client = Client::to(&cluster, 1);
        client.write(&frame);
        // A damaged request may be valid, and wait for minutes.
        client
            .0
            .set_read_timeout(Some(std::time::Duration::from_millis(5)))
            .unwrap();
        let _ = client.0.peek(&mut [0]);
    }
    assert_eq!(
        Client::to(&cluster, 1)
            .ask(12, &MetadataRequest::default())
            .brokers
            .len(),
        3
    );
    assert_eq!(cluster.status().unwrap().violations, [""; 0]);
}

#[test]
fn a_request_that_is_not_modelled_ends_its_connection_with_a_line_on_the_server() {
    let cluster = Cluster::start_with(quick()).unwrap();
    let framed = |frame: Vec<u8>| [(frame.len() as u32).to_be_bytes().to_vec(), frame].concat();
    let refused = [
        (vec![0x16, 0x03, 0x01, 0x02], "a client uses TLS"),
        (b"GET ".to_vec(), "a client speaks HTTP"),
        (vec![0x7f, 0xff, 0xff, 0xff], "larger than the limit of 104857600 bytes"),
        (
            framed(frame(1, &kafka::SaslHandshakeRequest::default())),
            "a client uses SASL",
        ),
        (
            framed(frame(1, &kafka::DescribeAclsRequest::default())),
            "the request DescribeAcls, which is not modelled",
        ),
        (
            framed(frame(4, &kafka::AddPartitionsToTxnRequest::default())),
            "another version of AddPartitionsToTxn than 0 to 3",
        ),
    ];
    for (bytes, line) in refused {
        let mut client = Client::to(&cluster, 1);
        client.0.write_all(&bytes).unwrap();
        assert_eq!(client.read(), None);
        assert!(has_logged(&cluster, line), "{line}");
    }
    let mut client = Client::to(&cluster, 1);
    client.write(&[0, 18, 0, 99, 0, 0, 0, 0]);
    assert_eq!(
        client.receive::<ApiVersionsRequest>(0).error_code,
        35,
        "a newer client learns the versions"
    );
}
