//! `Metadata`, `DescribeTopicPartitions` and `DescribeCluster`. They show the metadata of the asked broker, which may be stale.

use kafka_protocol::ResponseError;
use kafka_protocol::messages::describe_cluster_response::DescribeClusterBroker;
use kafka_protocol::messages::describe_topic_partitions_response::{
    Cursor, DescribeTopicPartitionsResponsePartition, DescribeTopicPartitionsResponseTopic,
};
use kafka_protocol::messages::metadata_request::MetadataRequestTopic;
use kafka_protocol::messages::metadata_response::{
    MetadataResponseBroker, MetadataResponsePartition, MetadataResponseTopic,
};
use kafka_protocol::messages::{
    DescribeClusterRequest, DescribeClusterResponse, DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponse,
    MetadataRequest, MetadataResponse, TopicName,
};
use kafka_protocol::protocol::StrBytes;
use models::metadata::{Cluster as Metadata, PartitionState};
use models::terms::ids::BrokerId;
use sim_cluster::outside::is_internal;
use uuid::Uuid;

use super::topics::create_on_demand;
use super::{Call, Header, Reply, node, nodes, text};

const CLUSTER_ID: &str = "SimulatedKafkaCluster0";
/// The upper half of the id of the first topic.
const TOPIC_IDS: u64 = 0x4a29_a6ba_5ab5_e700;

impl Call<'_> {
    /// Returns the id of a topic in some metadata. A topic that is created again has another one.
    pub(super) fn topic_id(&self, metadata: &Metadata, name: &str) -> Option<Uuid> {
        let topic = self.edge.simulation.topic(metadata, name)?;
        let low = u64::from(topic.0) << 32 | u64::from(metadata.topic_id(topic).0);
        Some(Uuid::from_u64_pair(TOPIC_IDS + self.edge.generation, low))
    }

    /// Returns the name of the topic with this id.
    pub(super) fn topic_name(&self, metadata: &Metadata, id: Uuid) -> Option<String> {
        let index = usize::try_from(id.as_u64_pair().1 >> 32).ok()?;
        let name = &self.edge.simulation.config().topics.get(index)?.name;
        (self.topic_id(metadata, name) == Some(id)).then(|| name.clone())
    }

    /// Fills in the name of a topic that a request has by its id (KIP-516). It stays empty if this broker has no such topic.
    pub(super) fn fill_name(&self, name: &mut TopicName, id: Uuid) {
        if let Some(found) = self.topic_name(self.image(), id) {
            *name = text(&found).into();
        }
    }

    /// Returns the brokers that this broker considers alive.
    fn live(&self) -> Vec<BrokerId> {
        let all = self.image().brokers().iter().map(|(id, _)| *id);
        all.filter(|id| self.image().is_live(*id)).collect()
    }

    /// Returns the broker for admin requests. With KRaft, each broker forwards them to the controller.
    fn controller(&self) -> kafka_protocol::messages::BrokerId {
        let own = Some(self.broker()).filter(|id| self.image().is_live(*id));
        let chosen = self.image().controller().or(own).or(self.live().first().copied());
        chosen.map_or((-1).into(), node)
    }

    fn rack(&self, broker: BrokerId) -> Option<StrBytes> {
        self.edge
            .simulation
            .cluster()
            .scenario()
            .racks
            .get(&broker)
            .map(|rack| text(rack))
    }

    /// Returns the partitions of a topic by number.
    fn states(&self, topic: &str) -> impl Iterator<Item = (i32, &PartitionState)> {
        let partitions = self.edge.simulation.partitions(self.image(), topic);
        partitions.filter_map(|(number, partition)| Some((number, self.image().partition(partition)?)))
    }

    /// Returns the leader of a partition, or -1, and its replicas on brokers that are not alive.
    fn leader_and_offline(&self, state: &PartitionState) -> (i32, Vec<kafka_protocol::messages::BrokerId>) {
        let is_live = |id: &BrokerId| self.image().is_live(*id);
        let offline = state.replicas.iter().filter(|id| !is_live(id)).copied().map(node);
        (
            state.leader.filter(is_live).map_or(-1, |id| node(id).0),
            offline.collect(),
        )
    }

    fn all_topics(&self) -> Vec<String> {
        self.edge
            .simulation
            .topic_names(self.image())
            .map(str::to_owned)
            .collect()
    }
}

pub(super) fn metadata(call: &mut Call<'_>, header: &Header, request: MetadataRequest) -> Reply<MetadataResponse> {
    let may_create = request.allow_auto_topic_creation;
    let topics = match request.topics.filter(|topics| header.version > 0 || !topics.is_empty()) {
        None => call.all_topics().iter().map(|name| topic(call, name)).collect(),
        Some(wanted) => wanted.iter().map(|one| requested(call, one, may_create)).collect(),
    };
    explain_addresses(call);
    let brokers = call.live().into_iter().map(|id| {
        let (host, port) = call.address(id);
        MetadataResponseBroker::default()
            .with_node_id(node(id))
            .with_host(host)
            .with_port(port)
            .with_rack(call.rack(id))
    });
    Reply::Now(
        MetadataResponse::default()
            .with_brokers(brokers.collect())
            .with_cluster_id(Some(text(CLUSTER_ID)))
            .with_controller_id(call.controller())
            .with_topics(topics),
    )
}

/// Logs the advertised addresses of this listener that will not work for the client.
fn explain_addresses(call: &mut Call<'_>) {
    let all = &call.edge.endpoints;
    let of_listener = all.iter().filter(|one| one.listener == all[call.endpoint].listener);
    let problems: Vec<String> = of_listener.filter_map(|one| one.problem(all)).collect();
    problems.into_iter().for_each(|problem| call.edge.warn(problem));
}

/// Describes a topic that a client names, or starts its creation.
fn requested(call: &mut Call<'_>, wanted: &MetadataRequestTopic, may_create: bool) -> MetadataResponseTopic {
    let refused = MetadataResponseTopic::default().with_name(wanted.name.clone());
    if !wanted.topic_id.is_nil() {
        let refused = refused
            .with_topic_id(wanted.topic_id)
            .with_error_code(ResponseError::UnknownTopicId.code());
        return call
            .topic_name(call.image(), wanted.topic_id)
            .map_or(refused, |name| topic(call, &name));
    }
    let name = wanted.name.as_ref().map_or("", |name| name.as_str());
    match call.edge.simulation.topic(call.image(), name) {
        Some(_) => topic(call, name),
        None if may_create => refused.with_error_code(create_on_demand(call, name)),
        None => refused.with_error_code(ResponseError::UnknownTopicOrPartition.code()),
    }
}

fn topic(call: &Call<'_>, name: &str) -> MetadataResponseTopic {
    let rows = call.states(name).map(|(number, state)| {
        let (leader, offline) = call.leader_and_offline(state);
        MetadataResponsePartition::default()
            .with_error_code(if leader < 0 {
                ResponseError::LeaderNotAvailable.code()
            } else {
                0
            })
            .with_partition_index(number)
            .with_leader_id(leader.into())
            .with_leader_epoch(state.leader_epoch.0.into())
            .with_replica_nodes(nodes(&state.replicas))
            .with_isr_nodes(nodes(&state.isr))
            .with_offline_replicas(offline)
    });
    MetadataResponseTopic::default()
        .with_name(Some(text(name).into()))
        .with_topic_id(call.topic_id(call.image(), name).unwrap_or_default())
        .with_is_internal(is_internal(name))
        .with_partitions(rows.collect())
}

/// A response has at most the requested number of partitions, and then the cursor for the next request (KIP-966).
pub(super) fn describe_topics(
    call: &mut Call<'_>,
    _: &Header,
    request: DescribeTopicPartitionsRequest,
) -> Reply<DescribeTopicPartitionsResponse> {
    let mut names = match request.topics.is_empty() {
        true => call.all_topics(),
        false => request.topics.iter().map(|topic| topic.name.to_string()).collect(),
    };
    names.sort_unstable();
    let from = request.cursor.as_ref();
    let from = from.map_or(("", 0), |cursor| (cursor.topic_name.as_str(), cursor.partition_index));
    let mut left = usize::try_from(request.response_partition_limit).unwrap_or(0).max(1);
    let mut response = DescribeTopicPartitionsResponse::default();
    for name in names.iter().filter(|name| name.as_str() >= from.0) {
        let mut states = call.states(name).filter(|(number, _)| (name.as_str(), *number) >= from);
        let rows: Vec<_> = states
            .by_ref()
            .take(left)
            .map(|(number, state)| described(call, number, state))
            .collect();
        let (id, next) = (call.topic_id(call.image(), name), states.next());
        left -= rows.len();
        if next.is_none() || !rows.is_empty() {
            let topic = DescribeTopicPartitionsResponseTopic::default()
                .with_error_code(id.map_or(ResponseError::UnknownTopicOrPartition.code(), |_| 0))
                .with_name(Some(text(name).into()))
                .with_topic_id(id.unwrap_or_default())
                .with_is_internal(is_internal(name));
            response.topics.push(topic.with_partitions(rows));
        }
        if let Some((number, _)) = next {
            response.next_cursor = Some(
                Cursor::default()
                    .with_topic_name(text(name).into())
                    .with_partition_index(number),
            );
            break;
        }
    }
    Reply::Now(response)
}

fn described(call: &Call<'_>, number: i32, state: &PartitionState) -> DescribeTopicPartitionsResponsePartition {
    let (leader, offline) = call.leader_and_offline(state);
    DescribeTopicPartitionsResponsePartition::default()
        .with_partition_index(number)
        .with_leader_id(leader.into())
        .with_leader_epoch(state.leader_epoch.0.into())
        .with_replica_nodes(nodes(&state.replicas))
        .with_isr_nodes(nodes(&state.isr))
        .with_eligible_leader_replicas(Some(nodes(&state.elr)))
        .with_last_known_elr(Some(nodes(&state.last_known_elr)))
        .with_offline_replicas(offline)
}

pub(super) fn describe_cluster(
    call: &mut Call<'_>,
    _: &Header,
    request: DescribeClusterRequest,
) -> Reply<DescribeClusterResponse> {
    let response = DescribeClusterResponse::default();
    if request.endpoint_type != response.endpoint_type {
        call.edge
            .warn("a client uses --bootstrap-controller, but only brokers have ports".to_owned());
        return Reply::Now(response.with_error_code(ResponseError::MismatchedEndpointType.code()));
    }
    let brokers = call.live().into_iter().map(|id| {
        let (host, port) = call.address(id);
        DescribeClusterBroker::default()
            .with_broker_id(node(id))
            .with_host(host)
            .with_port(port)
            .with_rack(call.rack(id))
    });
    Reply::Now(
        response
            .with_cluster_id(text(CLUSTER_ID))
            .with_controller_id(call.controller())
            .with_brokers(brokers.collect()),
    )
}
