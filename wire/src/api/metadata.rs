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
    MetadataRequest, MetadataResponse,
};
use kafka_protocol::protocol::StrBytes;
use models::metadata::{Cluster as Metadata, PartitionState};
use models::terms::ids::{BrokerId, Partition};
use sim_cluster::external::is_internal;
use sim_cluster::state::live;
use sim_formats::scenario::validate::is_topic_name;
use uuid::Uuid;

use super::context::{Reply, RequestContext};
use super::convert::{node, nodes, text};
use super::topics::create_on_demand;
use crate::admin::AdminManager;
use crate::listeners::Endpoints;
use crate::log_queue::LogQueue;
use crate::simulation::Simulation;

const CLUSTER_ID: &str = "SimulatedKafkaCluster0";

/// The metadata of the broker that has received a request.
struct MetadataCache<'a> {
    simulation: &'a Simulation,
    broker: BrokerId,
    image: &'a Metadata,
}

impl<'a> MetadataCache<'a> {
    fn new(simulation: &'a Simulation, broker: BrokerId) -> Self {
        Self {
            simulation,
            broker,
            image: simulation.image(broker),
        }
    }

    fn topic_id(&self, name: &str) -> Option<Uuid> {
        self.simulation.topic_id(self.image, name)
    }

    /// Returns the broker for admin requests. With KRaft, each broker forwards them to the controller.
    fn controller(&self) -> kafka_protocol::messages::BrokerId {
        let this_broker = Some(self.broker).filter(|id| self.image.is_live(*id));
        let any_broker = this_broker.or(live(self.image).next());
        let chosen = self.image.controller().or(any_broker);
        chosen.map_or((-1).into(), node)
    }

    fn rack(&self, broker: BrokerId) -> Option<StrBytes> {
        let racks = &self.simulation.cluster().scenario().racks;
        racks.get(&broker).map(|rack| text(rack))
    }

    /// Returns the partitions of a topic by number.
    fn states(&self, topic: &str) -> impl Iterator<Item = (i32, Partition, &PartitionState)> {
        let partitions = self.simulation.partitions(self.image, topic);
        partitions.filter_map(|(number, partition)| Some((number, partition, self.image.partition(partition)?)))
    }

    /// Returns the leader of a partition, or -1, and its replicas on brokers that are not alive or in offline directories.
    fn leader_and_offline(
        &self,
        partition: Partition,
        state: &PartitionState,
    ) -> (i32, Vec<kafka_protocol::messages::BrokerId>) {
        let is_live = |id: &BrokerId| self.image.is_live(*id);
        let is_offline = |id: &&BrokerId| !is_live(id) || self.image.is_in_offline_directory(partition, **id);
        let offline = state.replicas.iter().filter(is_offline).copied().map(node);
        let leader = state.leader.filter(is_live).map_or(-1, |id| node(id).0);
        (leader, offline.collect())
    }

    fn all_topics(&self) -> Vec<String> {
        self.simulation.topic_names(self.image).map(str::to_owned).collect()
    }
}

pub(super) fn metadata(
    context: &RequestContext,
    request: MetadataRequest,
    simulation: &mut Simulation,
    log: &mut LogQueue,
    endpoints: &Endpoints,
) -> Reply<MetadataResponse> {
    let may_create = request.allow_auto_topic_creation;
    let topics = match request
        .topics
        .filter(|topics| context.version > 0 || !topics.is_empty())
    {
        None => {
            let cache = MetadataCache::new(simulation, context.broker);
            cache.all_topics().iter().map(|name| topic(&cache, name)).collect()
        }
        Some(wanted) => {
            let mut admin = AdminManager::new(simulation, log);
            wanted
                .iter()
                .map(|one| requested(context, &mut admin, one, may_create))
                .collect()
        }
    };
    // The client uses the addresses of this response next, and its own errors do not say why one fails.
    for problem in endpoints.problems(&context.origin.endpoint.listener) {
        log.warn(problem);
    }
    let cache = MetadataCache::new(simulation, context.broker);
    let brokers = live(cache.image).map(|id| {
        let (host, port) = context.address_of(endpoints, id);
        MetadataResponseBroker::default()
            .with_node_id(node(id))
            .with_host(host)
            .with_port(port)
            .with_rack(cache.rack(id))
    });
    Reply::Now(
        MetadataResponse::default()
            .with_brokers(brokers.collect())
            .with_cluster_id(Some(text(CLUSTER_ID)))
            .with_controller_id(cache.controller())
            .with_topics(topics),
    )
}

/// Describes a topic that a client names, or starts its creation.
fn requested(
    context: &RequestContext,
    admin: &mut AdminManager<'_>,
    wanted: &MetadataRequestTopic,
    may_create: bool,
) -> MetadataResponseTopic {
    let simulation = admin.simulation();
    let cache = MetadataCache::new(simulation, context.broker);
    let refused = MetadataResponseTopic::default().with_name(wanted.name.clone());
    if !wanted.topic_id.is_nil() {
        let refused = refused
            .with_topic_id(wanted.topic_id)
            .with_error_code(ResponseError::UnknownTopicId.code());
        return simulation
            .topic_name(cache.image, wanted.topic_id)
            .map_or(refused, |name| topic(&cache, &name));
    }
    let name = wanted.name.as_ref().map_or("", |name| name.as_str());
    match simulation.topic(cache.image, name) {
        Some(_) => topic(&cache, name),
        None if !is_topic_name(name) => refused.with_error_code(ResponseError::InvalidTopicException.code()),
        None if may_create => refused.with_error_code(create_on_demand(admin, name)),
        None => {
            context.note_missing_topic(name);
            refused.with_error_code(ResponseError::UnknownTopicOrPartition.code())
        }
    }
}

fn topic(cache: &MetadataCache<'_>, name: &str) -> MetadataResponseTopic {
    let rows = cache.states(name).map(|(number, partition, state)| {
        let (leader, offline) = cache.leader_and_offline(partition, state);
        let error = (leader < 0).then_some(ResponseError::LeaderNotAvailable.code());
        MetadataResponsePartition::default()
            .with_error_code(error.unwrap_or(0))
            .with_partition_index(number)
            .with_leader_id(leader.into())
            .with_leader_epoch(state.leader_epoch.signed())
            .with_replica_nodes(nodes(&state.replicas))
            .with_isr_nodes(nodes(&state.isr))
            .with_offline_replicas(offline)
    });
    MetadataResponseTopic::default()
        .with_name(Some(text(name).into()))
        .with_topic_id(cache.topic_id(name).unwrap_or_default())
        .with_is_internal(is_internal(name))
        .with_partitions(rows.collect())
}

/// A response has at most the requested number of partitions, and then the cursor for the next request (KIP-966).
pub(super) fn describe_topics(
    context: &RequestContext,
    request: DescribeTopicPartitionsRequest,
    simulation: &Simulation,
) -> Reply<DescribeTopicPartitionsResponse> {
    let cache = MetadataCache::new(simulation, context.broker);
    let mut names = if request.topics.is_empty() {
        cache.all_topics()
    } else {
        request.topics.iter().map(|topic| topic.name.to_string()).collect()
    };
    names.sort_unstable();
    let from = request.cursor.as_ref();
    let from = from.map_or(("", 0), |cursor| (cursor.topic_name.as_str(), cursor.partition_index));
    let mut left = usize::try_from(request.response_partition_limit).unwrap_or(0).max(1);
    let mut response = DescribeTopicPartitionsResponse::default();
    for name in names.iter().filter(|name| name.as_str() >= from.0) {
        let mut states = cache
            .states(name)
            .filter(|(number, ..)| (name.as_str(), *number) >= from);
        let rows: Vec<_> = states
            .by_ref()
            .take(left)
            .map(|(number, partition, state)| described(&cache, (number, partition), state))
            .collect();
        let id = cache.topic_id(name);
        let next = states.next();
        left -= rows.len();
        if next.is_none() || !rows.is_empty() {
            let topic = DescribeTopicPartitionsResponseTopic::default()
                .with_error_code(id.map_or(ResponseError::UnknownTopicOrPartition.code(), |_| 0))
                .with_name(Some(text(name).into()))
                .with_topic_id(id.unwrap_or_default())
                .with_is_internal(is_internal(name));
            response.topics.push(topic.with_partitions(rows));
        }
        if let Some((number, ..)) = next {
            let cursor = Cursor::default().with_topic_name(text(name).into());
            response.next_cursor = Some(cursor.with_partition_index(number));
            break;
        }
    }
    Reply::Now(response)
}

fn described(
    cache: &MetadataCache<'_>,
    (number, partition): (i32, Partition),
    state: &PartitionState,
) -> DescribeTopicPartitionsResponsePartition {
    let (leader, offline) = cache.leader_and_offline(partition, state);
    DescribeTopicPartitionsResponsePartition::default()
        .with_partition_index(number)
        .with_leader_id(leader.into())
        .with_leader_epoch(state.leader_epoch.signed())
        .with_replica_nodes(nodes(&state.replicas))
        .with_isr_nodes(nodes(&state.isr))
        .with_eligible_leader_replicas(Some(nodes(&state.elr)))
        .with_last_known_elr(Some(nodes(&state.last_known_elr)))
        .with_offline_replicas(offline)
}

pub(super) fn describe_cluster(
    context: &RequestContext,
    request: DescribeClusterRequest,
    simulation: &Simulation,
    log: &mut LogQueue,
    endpoints: &Endpoints,
) -> Reply<DescribeClusterResponse> {
    let cache = MetadataCache::new(simulation, context.broker);
    let response = DescribeClusterResponse::default();
    if request.endpoint_type != response.endpoint_type {
        log.warn("a client uses --bootstrap-controller, but only brokers have ports".to_owned());
        return Reply::Now(response.with_error_code(ResponseError::MismatchedEndpointType.code()));
    }
    let brokers = live(cache.image).map(|id| {
        let (host, port) = context.address_of(endpoints, id);
        DescribeClusterBroker::default()
            .with_broker_id(node(id))
            .with_host(host)
            .with_port(port)
            .with_rack(cache.rack(id))
    });
    Reply::Now(
        response
            .with_cluster_id(text(CLUSTER_ID))
            .with_controller_id(cache.controller())
            .with_brokers(brokers.collect()),
    )
}
