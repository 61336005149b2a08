//! Admin requests about single partitions: elections, reassignments, deletion of records, and sizes of logs.

use std::collections::BTreeMap;

use kafka_protocol::messages::alter_partition_reassignments_response::{
    ReassignablePartitionResponse, ReassignableTopicResponse,
};
use kafka_protocol::messages::delete_records_request::DeleteRecordsPartition;
use kafka_protocol::messages::delete_records_response::{DeleteRecordsPartitionResult, DeleteRecordsTopicResult};
use kafka_protocol::messages::describe_log_dirs_response::{
    DescribeLogDirsPartition, DescribeLogDirsResult, DescribeLogDirsTopic,
};
use kafka_protocol::messages::elect_leaders_response::{PartitionResult, ReplicaElectionResult};
use kafka_protocol::messages::list_partition_reassignments_response::{
    OngoingPartitionReassignment, OngoingTopicReassignment,
};
use kafka_protocol::messages::{
    AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse, DeleteRecordsRequest,
    DeleteRecordsResponse, DescribeLogDirsRequest, DescribeLogDirsResponse, ElectLeadersRequest, ElectLeadersResponse,
    ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse,
};
use models::replication::segments::LogSettings;
use models::terms::ids::{BrokerId, Offset, Partition};
use models::terms::{Code, Election};
use sim_cluster::admin::{Admin, AdminError};

use super::context::{Reply, RequestContext};
use super::convert::{error_and_message, error_code, error_code_of_name, nodes, text};
use crate::admin::AdminManager;
use crate::simulation::Simulation;
use crate::store::RecordStore;

/// Numbers of partitions by topic.
type Selection = BTreeMap<String, Vec<i32>>;

/// Returns a partition in the controller's metadata.
fn find_partition(simulation: &Simulation, topic: &str, number: i32) -> Result<Partition, Code> {
    simulation.partition(simulation.controller_metadata(), topic, number)
}

/// Returns the partitions that a request names, or all.
fn selected<'r>(simulation: &Simulation, named: Option<impl Iterator<Item = (&'r str, &'r Vec<i32>)>>) -> Selection {
    let mut selection = Selection::new();
    if let Some(named) = named {
        for (topic, numbers) in named {
            selection.entry(topic.to_owned()).or_default().extend(numbers);
        }
    } else {
        let metadata = simulation.controller_metadata();
        for topic in simulation.topic_names(metadata) {
            let numbers = simulation.partitions(metadata, topic).map(|(number, _)| number);
            selection.insert(topic.to_owned(), numbers.collect());
        }
    }
    selection
}

pub(super) fn elect_leaders(
    _: &RequestContext,
    request: ElectLeadersRequest,
    admin: &mut AdminManager<'_>,
) -> Reply<ElectLeadersResponse> {
    let election = if request.election_type == 0 {
        Election::Preferred
    } else {
        Election::Unclean
    };
    let named = request.topic_partitions.as_ref();
    let selection = selected(
        admin.simulation(),
        named.map(|topics| topics.iter().map(|one| (one.topic.as_str(), &one.partitions))),
    );
    let results = selection.into_iter().map(|(topic, numbers)| {
        let rows = numbers.into_iter().map(|number| {
            let partition = find_partition(admin.simulation(), &topic, number).map_err(AdminError::from);
            let (code, message) =
                error_and_message(partition.and_then(|partition| admin.execute(Admin::Elect(partition, election))));
            PartitionResult::default()
                .with_partition_id(number)
                .with_error_code(code)
                .with_error_message(message)
        });
        // Kafka: a request for all partitions does not list those that need no election.
        let rows = rows
            .filter(|row| named.is_some() || row.error_code != error_code(Code::ElectionNotNeeded))
            .collect();
        ReplicaElectionResult::default()
            .with_topic(text(&topic).into())
            .with_partition_result(rows)
    });
    Reply::Now(ElectLeadersResponse::default().with_replica_election_results(results.collect()))
}

pub(super) fn reassign(
    _: &RequestContext,
    request: AlterPartitionReassignmentsRequest,
    admin: &mut AdminManager<'_>,
) -> Reply<AlterPartitionReassignmentsResponse> {
    let topics = request.topics.into_iter().map(|topic| {
        let rows = topic.partitions.iter().map(|wanted| {
            let target = wanted
                .replicas
                .as_ref()
                .map(|ids| ids.iter().map(|id| BrokerId(id.0.cast_unsigned())).collect());
            let partition =
                find_partition(admin.simulation(), &topic.name, wanted.partition_index).map_err(AdminError::from);
            let (code, message) =
                error_and_message(partition.and_then(|partition| admin.execute(Admin::Reassign(partition, target))));
            ReassignablePartitionResponse::default()
                .with_partition_index(wanted.partition_index)
                .with_error_code(code)
                .with_error_message(message)
        });
        let rows = rows.collect();
        ReassignableTopicResponse::default()
            .with_name(topic.name)
            .with_partitions(rows)
    });
    let response = AlterPartitionReassignmentsResponse::default().with_error_message(None);
    Reply::Now(response.with_responses(topics.collect()))
}

pub(super) fn list_reassignments(
    _: &RequestContext,
    request: ListPartitionReassignmentsRequest,
    simulation: &Simulation,
) -> Reply<ListPartitionReassignmentsResponse> {
    let named = request.topics.as_ref();
    let selection = selected(
        simulation,
        named.map(|topics| topics.iter().map(|one| (one.name.as_str(), &one.partition_indexes))),
    );
    let topics = selection.into_iter().filter_map(|(topic, numbers)| {
        let rows = numbers.into_iter().filter_map(|number| {
            let state = simulation
                .controller_metadata()
                .partition(find_partition(simulation, &topic, number).ok()?)?;
            let row = OngoingPartitionReassignment::default()
                .with_partition_index(number)
                .with_replicas(nodes(&state.replicas))
                .with_adding_replicas(nodes(&state.adding))
                .with_removing_replicas(nodes(&state.removing));
            (!state.adding.is_empty() || !state.removing.is_empty()).then_some(row)
        });
        let rows: Vec<OngoingPartitionReassignment> = rows.collect();
        (!rows.is_empty()).then(|| {
            OngoingTopicReassignment::default()
                .with_name(text(&topic).into())
                .with_partitions(rows)
        })
    });
    let response = ListPartitionReassignmentsResponse::default().with_error_message(None);
    Reply::Now(response.with_topics(topics.collect()))
}

/// The response waits until all live replicas have deleted the records. Kafka: `DelayedDeleteRecords`.
pub(super) fn delete_records(
    context: &RequestContext,
    request: DeleteRecordsRequest,
    admin: &mut AdminManager<'_>,
) -> Reply<DeleteRecordsResponse> {
    let mut results = Vec::new();
    for topic in &request.topics {
        for wanted in &topic.partitions {
            results.push(delete_below(context, admin, &topic.name, wanted));
        }
    }
    let deadline = context.deadline(request.timeout_ms);
    Reply::later(Some(deadline), move |context, simulation| {
        let is_done = |(partition, start): &(Partition, Offset)| {
            let image = simulation.image(context.broker);
            let replicas = image
                .partition(*partition)
                .into_iter()
                .flat_map(|state| &state.replicas);
            let mut live = replicas.filter(|id| image.is_live(**id));
            live.all(|id| simulation.log(*id, *partition).is_some_and(|log| log.start() >= *start))
        };
        if context.now < deadline && !results.iter().flatten().all(is_done) {
            return None;
        }
        let mut results = results.iter();
        let topics = request.topics.iter().map(|topic| {
            let rows = topic.partitions.iter().zip(&mut results).map(|(wanted, result)| {
                let mut row = DeleteRecordsPartitionResult::default().with_partition_index(wanted.partition_index);
                row.low_watermark = -1;
                match result {
                    Ok(deleted) if is_done(deleted) => row.with_low_watermark(deleted.1.0.into()),
                    Ok(_) => row.with_error_code(error_code(Code::RequestTimedOut)),
                    Err(error) => row.with_error_code(error_code_of_name(error.name)),
                }
            });
            DeleteRecordsTopicResult::default()
                .with_name(topic.name.clone())
                .with_partitions(rows.collect())
        });
        Some(DeleteRecordsResponse::default().with_topics(topics.collect()))
    })
}

/// Deletes records at this broker, and returns its new log start offset.
fn delete_below(
    context: &RequestContext,
    admin: &mut AdminManager<'_>,
    topic: &str,
    wanted: &DeleteRecordsPartition,
) -> Result<(Partition, Offset), AdminError> {
    let broker = context.broker;
    let simulation = admin.simulation();
    let partition = simulation.hosted_partition(broker, topic, wanted.partition_index)?;
    let given = simulation.cluster().settings();
    if !LogSettings::read(|name| given.effective(topic, name)).deletes {
        return Err(AdminError::new("POLICY_VIOLATION", "The topic is only compacted."));
    }
    let below = match wanted.offset {
        -1 => None,
        offset => Some(Offset(u32::try_from(offset).map_err(|_| Code::OffsetOutOfRange)?)),
    };
    admin.execute(Admin::DeleteRecords(broker, partition, below))?;
    let log = admin.simulation().log(broker, partition);
    Ok((partition, log.map_or(Offset::ZERO, models::state::log::Log::start)))
}

pub(super) fn describe_log_dirs(
    context: &RequestContext,
    request: DescribeLogDirsRequest,
    simulation: &Simulation,
    store: &RecordStore,
) -> Reply<DescribeLogDirsResponse> {
    let broker = context.broker;
    let named = request.topics.as_ref();
    let selection = selected(
        simulation,
        named.map(|topics| topics.iter().map(|one| (one.topic.as_str(), &one.partitions))),
    );
    let topics = selection.into_iter().filter_map(|(topic, numbers)| {
        let rows = numbers.into_iter().filter_map(|number| {
            let partition = simulation.hosted_partition(broker, &topic, number).ok()?;
            let state = simulation.image(broker).partition(partition);
            state.filter(|state| state.replicas.contains(&broker))?;
            let log = simulation.log(broker, partition)?;
            let local = log.batches().iter().filter(|batch| batch.base >= log.local_base());
            let size = local.map(|batch| store.bytes(simulation, batch).size() as i64);
            let row = DescribeLogDirsPartition::default().with_partition_index(number);
            Some(row.with_partition_size(size.sum()))
        });
        let rows: Vec<DescribeLogDirsPartition> = rows.collect();
        (!rows.is_empty()).then(|| {
            DescribeLogDirsTopic::default()
                .with_name(text(&topic).into())
                .with_partitions(rows)
        })
    });
    let directory = DescribeLogDirsResult::default().with_log_dir(text(&format!("/var/lib/kafka-{broker}")));
    Reply::Now(DescribeLogDirsResponse::default().with_results(vec![directory.with_topics(topics.collect())]))
}
