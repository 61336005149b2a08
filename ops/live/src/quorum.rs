//! Asks for the state of the metadata quorum, and prints it as `kafka-metadata-quorum describe` does.

use kafka_protocol::messages::describe_quorum_request::{PartitionData, TopicData};
use kafka_protocol::messages::describe_quorum_response::ReplicaState;
use kafka_protocol::messages::{DescribeQuorumRequest, DescribeQuorumResponse};
use kafka_protocol::protocol::StrBytes;
use sim_tools::ids::DirectoryId;
use sim_tools::tools::KafkaRelease;
use sim_tools::tools::quorum::{FetchTimes, Member, Quorum};

use crate::client::Client;
use crate::error::{Failure, printable};

/// The outputs of `--status` and `--replication`.
#[derive(Clone, Debug)]
pub(crate) struct QuorumTables {
    pub(crate) leader: i32,
    pub(crate) status: String,
    pub(crate) replication: String,
}

/// Asks a broker, which forwards the request to the active controller.
pub(crate) fn read(client: &mut Client<'_>, cluster_id: &str) -> Result<QuorumTables, Failure> {
    let topic = TopicData::default()
        .with_topic_name(StrBytes::from_static_str("__cluster_metadata").into())
        .with_partitions(vec![PartitionData::default()]);
    let response = client.send(&DescribeQuorumRequest::default().with_topics(vec![topic]))?;
    Failure::check(response.error_code)?;
    let state = response.topics.first().and_then(|topic| topic.partitions.first());
    let state = state.ok_or(Failure::Malformed)?;
    Failure::check(state.error_code)?;
    let all = || state.current_voters.iter().chain(&state.observers);
    // The tables subtract these numbers from each other.
    let numbers = |one: &ReplicaState| [one.log_end_offset, one.last_caught_up_timestamp];
    let is_plausible = all().flat_map(numbers).all(|number| (-1..i64::MAX).contains(&number));
    let leader = all().find(|one| one.replica_id == state.leader_id && is_plausible);
    let members = |list: &[ReplicaState]| list.iter().map(|one| member(one, &response)).collect();
    let quorum = Quorum {
        cluster_id: cluster_id.to_owned(),
        leader: (state.leader_id.0, state.leader_epoch.unsigned_abs()),
        high_watermark: state.high_watermark,
        log_end: leader.ok_or(Failure::Malformed)?.log_end_offset,
        voters: members(&state.current_voters),
        observers: members(&state.observers),
    };
    let times = |one: &ReplicaState| {
        let caught_up = Some(one.last_caught_up_timestamp).filter(|time| *time >= 0);
        (one.replica_id.0, (one.last_fetch_timestamp, caught_up))
    };
    // A node with a new disk is a voter and an observer at once. The tables have one time for each id: that of the voter.
    let times: FetchTimes = all().rev().map(times).collect();
    // Before 3.9 the response has neither addresses nor directories, and the tool prints only ids.
    let edition = if response.nodes.is_empty() {
        KafkaRelease::Kraft3_8
    } else {
        KafkaRelease::NEWEST
    };
    Ok(QuorumTables {
        leader: state.leader_id.0,
        status: quorum.status_at(edition, &times).stdout_text(),
        replication: quorum.replication_at(&times, &times).stdout_text(),
    })
}

fn member(replica: &ReplicaState, response: &DescribeQuorumResponse) -> Member {
    let node = response.nodes.iter().find(|node| node.node_id == replica.replica_id);
    let listener = node.and_then(|node| node.listeners.first());
    let directory = Some(replica.replica_directory_id.as_u128()).filter(|id| *id != 0);
    Member {
        id: replica.replica_id.0,
        directory: directory.map(DirectoryId),
        address: listener.map_or_else(String::new, |one| format!("{}:{}", printable(&one.host), one.port)),
        log_end: Some(replica.log_end_offset).filter(|end| *end >= 0),
    }
}
