//! The requests of the consumer protocol (KIP-848). They name topics by their ids.

use std::collections::{BTreeMap, BTreeSet};

use kafka_protocol::ResponseError;
use kafka_protocol::messages::consumer_group_describe_response::{self as described, DescribedGroup, Member};
use kafka_protocol::messages::consumer_group_heartbeat_response::{Assignment, TopicPartitions};
use kafka_protocol::messages::{
    ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse, ConsumerGroupHeartbeatRequest,
    ConsumerGroupHeartbeatResponse,
};
use models::coordinator::Partitions;
use models::coordinator::group::{ConsumerGroup, ConsumerHeartbeat, Membership, Reconciled, Request, Response};
use regex_lite::Regex;
use uuid::Uuid;

use super::group_admin::state_name;
use super::groups::{by_topic, client, numbered, span};
use super::{Call, Header, Reply, text};

/// Maximum number of patterns, including those of members that have failed. A member without its pattern keeps its topics.
const PATTERNS_MAX: usize = 10_000;

/// The members that subscribe by a pattern, by group and id, each with the topics that it also names.
///
/// Differs from Kafka: the coordinator stores only the matching topics, and each heartbeat of a member renews them.
#[derive(Default)]
pub(crate) struct Patterns(BTreeMap<(String, String), (Regex, BTreeSet<String>)>);

/// Returns the topics that a member subscribes to, or `None` if they are unchanged.
fn subscribed(
    call: &mut Call<'_>,
    request: &ConsumerGroupHeartbeatRequest,
    member: &str,
) -> Result<Option<BTreeSet<String>>, regex_lite::Error> {
    let key = (request.group_id.to_string(), member.to_owned());
    let names = request.subscribed_topic_names.as_ref();
    let names = names.map(|names| names.iter().map(|name| name.to_string()).collect());
    let (known, known_names) = call.edge.patterns.0.remove(&key).unzip();
    let pattern = match request.subscribed_topic_regex.as_deref() {
        None => known,
        Some("") => None,
        Some(pattern) => Some(Regex::new(&format!("^(?:{pattern})$"))?),
    };
    let names: Option<BTreeSet<String>> = names.or(known_names);
    let Some(pattern) = pattern.filter(|_| request.member_epoch >= 0) else {
        return Ok(names);
    };
    let names = names.unwrap_or_default();
    let matching = call
        .edge
        .simulation
        .topic_names(call.image())
        .filter(|name| pattern.is_match(name));
    let topics = matching.map(str::to_owned).chain(names.iter().cloned()).collect();
    if call.edge.patterns.0.len() >= PATTERNS_MAX {
        call.edge.patterns.0.pop_first();
    }
    call.edge.patterns.0.insert(key, (pattern, names));
    Ok(Some(topics))
}

/// Returns id, name and partitions of each topic in this broker's metadata.
fn with_ids<'p>(call: &Call<'_>, partitions: &'p Partitions) -> impl Iterator<Item = (Uuid, &'p str, Vec<i32>)> {
    let topics = by_topic(partitions).into_iter();
    topics.filter_map(|(topic, numbers)| Some((call.topic_id(call.image(), topic)?, topic, numbers)))
}

pub(super) fn heartbeat(
    call: &mut Call<'_>,
    header: &Header,
    request: ConsumerGroupHeartbeatRequest,
) -> Reply<ConsumerGroupHeartbeatResponse> {
    if !call.edge.coordinators.has_consumer_groups() {
        let why = "a client uses group.protocol=consumer, which needs the rules of 4.0 or later";
        call.edge.warn(why.to_owned());
        let refused = ConsumerGroupHeartbeatResponse::default().with_error_message(Some(text(why)));
        return Reply::Now(refused.with_error_code(ResponseError::UnsupportedVersion.code()));
    }
    let owned = request.topic_partitions.as_ref().map(|topics| {
        let mut owned = Partitions::new();
        for topic in topics {
            if let Some(name) = call.topic_name(call.image(), topic.topic_id) {
                owned.extend(numbered(&name, &topic.partitions));
            }
        }
        owned
    });
    let needs_id = header.version == 0 && request.member_id.is_empty() && request.member_epoch == 0;
    let member = match needs_id {
        true => call.member_uuid(),
        false => request.member_id.to_string(),
    };
    let Ok(topics) = subscribed(call, &request, &member) else {
        let refused = ConsumerGroupHeartbeatResponse::default();
        return Reply::Now(refused.with_error_code(ResponseError::InvalidRegularExpression.code()));
    };
    let heartbeat = ConsumerHeartbeat {
        member,
        epoch: request.member_epoch,
        client: client(header, request.instance_id.as_ref()),
        rebalance: (request.rebalance_timeout_ms >= 0).then(|| span(request.rebalance_timeout_ms)),
        topics,
        assignor: request.server_assignor.as_ref().map(ToString::to_string),
        owned,
    };
    call.ask_group(
        &request.group_id,
        Request::ConsumerHeartbeat(heartbeat),
        |call, answer| match answer {
            Ok(Response::Reconciled(reconciled)) => response(call, &reconciled),
            Ok(other) => unreachable!("the response to a heartbeat is {other:?}"),
            Err(code) => ConsumerGroupHeartbeatResponse::default().with_error_code(code),
        },
    )
}

fn response(call: &Call<'_>, reconciled: &Reconciled) -> ConsumerGroupHeartbeatResponse {
    let assignment = reconciled.assignment.as_ref().map(|partitions| {
        let topics = with_ids(call, partitions)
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
    call: &mut Call<'_>,
    _: &Header,
    request: ConsumerGroupDescribeRequest,
) -> Reply<ConsumerGroupDescribeResponse> {
    let groups = request.group_ids.into_iter().map(|id| {
        let found = call.edge.group(call.broker(), &id, call.now);
        let row = match found.map(|group| group.map(|group| group.membership.clone())) {
            Ok(Some(Membership::Consumer(group))) => described(call, &group),
            Ok(_) => DescribedGroup::default()
                .with_error_code(ResponseError::GroupIdNotFound.code())
                .with_error_message(Some(text(&format!("Group {} is not a consumer group.", id.as_str())))),
            Err(error) => DescribedGroup::default().with_error_code(error.code()),
        };
        row.with_group_id(id)
    });
    Reply::Now(ConsumerGroupDescribeResponse::default().with_groups(groups.collect()))
}

fn described(call: &Call<'_>, group: &ConsumerGroup) -> DescribedGroup {
    let assignment = |partitions| {
        let topics = with_ids(call, partitions).map(|(id, name, numbers)| {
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
            .with_assignment(assignment(&member.assigned))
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
