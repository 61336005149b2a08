//! The requests of the consumer protocol (KIP-848). They name topics by their ids.

use kafka_protocol::ResponseError;
use kafka_protocol::messages::consumer_group_describe_response::{self as described, DescribedGroup, Member};
use kafka_protocol::messages::consumer_group_heartbeat_response::{Assignment, TopicPartitions};
use kafka_protocol::messages::{
    ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse, ConsumerGroupHeartbeatRequest,
    ConsumerGroupHeartbeatResponse,
};
use models::coordinator::Partitions;
use models::coordinator::group::{ConsumerGroup, ConsumerHeartbeat, Membership, Reconciled, Request, Response};
use uuid::Uuid;

use super::context::{Reply, RequestContext};
use super::convert::{by_topic, span, text, topic_partitions};
use super::group_admin::state_name;
use super::groups::{client, forward_to_group};
use crate::coordinators::Coordinators;
use crate::log_queue::LogQueue;
use crate::simulation::Simulation;
use crate::subscriptions::RegexSubscriptions;

/// Returns id, name and partitions of each topic in this broker's metadata.
fn with_ids<'p>(
    context: &RequestContext,
    simulation: &Simulation,
    partitions: &'p Partitions,
) -> impl Iterator<Item = (Uuid, &'p str, Vec<i32>)> {
    let image = simulation.image(context.broker);
    let topics = by_topic(partitions).into_iter();
    topics.filter_map(|(topic, numbers)| Some((simulation.topic_id(image, topic)?, topic, numbers)))
}

pub(super) fn heartbeat(
    context: &RequestContext,
    request: ConsumerGroupHeartbeatRequest,
    simulation: &mut Simulation,
    subscriptions: &mut RegexSubscriptions,
    log: &mut LogQueue,
) -> Reply<ConsumerGroupHeartbeatResponse> {
    if !Coordinators(simulation).has_consumer_groups() {
        let why = "a client uses group.protocol=consumer, which needs the rules of 4.0 or later";
        log.warn(why.to_owned());
        let refused = ConsumerGroupHeartbeatResponse::default().with_error_message(Some(text(why)));
        return Reply::Now(refused.with_error_code(ResponseError::UnsupportedVersion.code()));
    }
    let image = simulation.image(context.broker);
    let owned = request.topic_partitions.as_ref().map(|topics| {
        let mut owned = Partitions::new();
        for topic in topics {
            if let Some(name) = simulation.topic_name(image, topic.topic_id) {
                owned.extend(topic_partitions(&name, &topic.partitions));
            }
        }
        owned
    });
    let needs_id = context.version == 0 && request.member_id.is_empty() && request.member_epoch == 0;
    let member = if needs_id {
        simulation.new_member_uuid()
    } else {
        request.member_id.to_string()
    };
    let existing = simulation.topic_names(simulation.image(context.broker));
    let Ok(topics) = subscriptions.resolve(&request, &member, existing) else {
        let refused = ConsumerGroupHeartbeatResponse::default();
        return Reply::Now(refused.with_error_code(ResponseError::InvalidRegularExpression.code()));
    };
    context.note_heartbeat(&request.group_id, &member);
    let heartbeat = ConsumerHeartbeat {
        member,
        epoch: request.member_epoch,
        client: client(context, request.instance_id.as_ref()),
        rebalance: (request.rebalance_timeout_ms >= 0).then(|| span(request.rebalance_timeout_ms)),
        topics,
        assignor: request.server_assignor.as_ref().map(ToString::to_string),
        owned,
    };
    let respond = |context: &_, simulation: &_, result| match result {
        Ok(Response::Reconciled(reconciled)) => response(context, simulation, &reconciled),
        Ok(other) => unreachable!("the response to a heartbeat is {other:?}"),
        Err(code) => ConsumerGroupHeartbeatResponse::default().with_error_code(code),
    };
    let heartbeat = Request::ConsumerHeartbeat(heartbeat);
    forward_to_group(context, simulation, &request.group_id, heartbeat, respond)
}

fn response(
    context: &RequestContext,
    simulation: &Simulation,
    reconciled: &Reconciled,
) -> ConsumerGroupHeartbeatResponse {
    let assignment = reconciled.assignment.as_ref().map(|partitions| {
        let topics = with_ids(context, simulation, partitions)
            .map(|(id, _, numbers)| TopicPartitions::default().with_topic_id(id).with_partitions(numbers));
        Assignment::default().with_topic_partitions(topics.collect())
    });
    ConsumerGroupHeartbeatResponse::default()
        .with_member_id(Some(text(&reconciled.member)))
        .with_member_epoch(reconciled.epoch)
        .with_heartbeat_interval_ms(i32::try_from(reconciled.interval.as_us() / 1_000).unwrap_or(i32::MAX))
        .with_assignment(assignment)
}

pub(super) fn describe(
    context: &RequestContext,
    request: ConsumerGroupDescribeRequest,
    simulation: &mut Simulation,
) -> Reply<ConsumerGroupDescribeResponse> {
    let groups = request.group_ids.into_iter().map(|id| {
        let found = Coordinators(simulation).describe_group(context.broker, &id);
        let row = match found.map(|group| group.map(|group| group.membership.clone())) {
            Ok(Some(Membership::Consumer(group))) => described(context, simulation, &group),
            Ok(_) => DescribedGroup::default()
                .with_error_code(ResponseError::GroupIdNotFound.code())
                .with_error_message(Some(text(&format!("Group {} is not a consumer group.", id.as_str())))),
            Err(error) => DescribedGroup::default().with_error_code(error.code()),
        };
        row.with_group_id(id)
    });
    Reply::Now(ConsumerGroupDescribeResponse::default().with_groups(groups.collect()))
}

fn described(context: &RequestContext, simulation: &Simulation, group: &ConsumerGroup) -> DescribedGroup {
    let release = simulation.cluster().group_config().release;
    let assignment = |partitions: &Partitions| {
        let topics = with_ids(context, simulation, partitions).map(|(id, name, numbers)| {
            described::TopicPartitions::default()
                .with_topic_id(id)
                .with_topic_name(text(name).into())
                .with_partitions(numbers)
        });
        described::Assignment::default().with_topic_partitions(topics.collect())
    };
    let members = group.members.iter().map(|(id, member)| {
        Member::default()
            .with_member_id(text(id))
            .with_instance_id(member.client.instance.as_deref().map(text))
            .with_member_epoch(member.epoch)
            .with_client_id(text(&member.client.id))
            .with_client_host(text(&member.client.host))
            .with_subscribed_topic_names(member.topics.iter().map(|name| text(name).into()).collect())
            .with_assignment(assignment(&member.described_partitions(release)))
            .with_target_assignment(assignment(&member.target))
            .with_member_type(i8::from(member.classic.is_none()))
    });
    DescribedGroup::default()
        .with_group_state(state_name(group.phase()))
        .with_group_epoch(group.epoch)
        .with_assignment_epoch(group.target_epoch)
        .with_assignor_name(text(group.assignor().name()))
        .with_members(members.collect())
}
