//! `DescribeQuorum`.

use kafka_protocol::ResponseError;
use kafka_protocol::messages::describe_quorum_response::{PartitionData, ReplicaState, TopicData};
use kafka_protocol::messages::{DescribeQuorumRequest, DescribeQuorumResponse};
use sim_cluster::view;
use sim_formats::scenario::schema::Control;
use sim_tools::tools::quorum::{Member, Quorum};

use super::context::{Reply, RequestContext};
use super::convert::{node, text};
use crate::simulation::Simulation;

const METADATA_TOPIC: &str = "__cluster_metadata";

pub(super) fn describe(
    _: &RequestContext,
    _: DescribeQuorumRequest,
    simulation: &Simulation,
) -> Reply<DescribeQuorumResponse> {
    let response = DescribeQuorumResponse::default();
    let world = simulation.cluster().world();
    let Some(quorum) = view::quorum(world, "", |_| String::new()).or_else(|| of_one_controller(simulation)) else {
        return Reply::Now(response.with_error_code(ResponseError::NotLeaderOrFollower.code()));
    };
    let row = |member: &Member| {
        ReplicaState::default()
            .with_replica_id(member.id.into())
            .with_log_end_offset(member.log_end.unwrap_or(-1))
    };
    let partition = PartitionData::default()
        .with_leader_id(quorum.leader.0.into())
        .with_leader_epoch(quorum.leader.1.cast_signed())
        .with_high_watermark(quorum.high_watermark)
        .with_current_voters(quorum.voters.iter().map(row).collect())
        .with_observers(quorum.observers.iter().map(row).collect());
    let topic = TopicData::default().with_topic_name(text(METADATA_TOPIC).into());
    Reply::Now(response.with_topics(vec![topic.with_partitions(vec![partition])]))
}

/// Differs from Kafka: `DescribeQuorum` reports all offsets as 0 for a single controller, because it has no metadata
/// log in the model.
fn of_one_controller(simulation: &Simulation) -> Option<Quorum> {
    let (Control::Kraft { controllers } | Control::KraftCombined { nodes: controllers }) =
        &simulation.cluster().scenario().control
    else {
        return None;
    };
    let leader = controllers.first().filter(|_| simulation.config().quorum.is_none())?;
    let member = |id| Member {
        id: node(id).0,
        directory: None,
        address: String::new(),
        log_end: Some(0),
    };
    let observers = simulation
        .config()
        .broker_ids()
        .filter(|id| id != leader && simulation.is_serving(*id));
    Some(Quorum {
        cluster_id: String::new(),
        leader: (node(*leader).0, 1),
        high_watermark: 0,
        log_end: 0,
        voters: vec![member(*leader)],
        observers: observers.map(member).collect(),
    })
}
