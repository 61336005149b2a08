//! `FindCoordinator`, and the requests of the classic group protocol.

use std::collections::BTreeMap;

use bytes::{Buf, BufMut, Bytes, BytesMut};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::find_coordinator_response::Coordinator;
use kafka_protocol::messages::join_group_response::JoinGroupResponseMember;
use kafka_protocol::messages::leave_group_response::MemberResponse;
use kafka_protocol::messages::{
    ConsumerProtocolAssignment, ConsumerProtocolSubscription, FindCoordinatorRequest, FindCoordinatorResponse,
    HeartbeatRequest, HeartbeatResponse, JoinGroupRequest, JoinGroupResponse, LeaveGroupRequest, LeaveGroupResponse,
    SyncGroupRequest, SyncGroupResponse, consumer_protocol_assignment,
};
use kafka_protocol::protocol::{Decodable, Encodable, Message, StrBytes};
use models::coordinator::group::{
    Assignment, CONSUMER_TYPE, Client, Join, Joined, Metadata, Protocol, Request, Response, Sender, Subscription,
    SyncGroup,
};
use models::coordinator::{Partitions, TopicPartition};
use sim_cluster::outside::{OFFSETS_TOPIC, TRANSACTIONS_TOPIC};
use sim_core::Span;
use uuid::Uuid;

use super::topics::create_on_demand;
use super::{Call, Header, Reply, node, text};
use crate::coordinator::Pending;
use crate::decode::decode;
use crate::listeners::HOST;

/// The response of a coordinator. A refusal is its error code.
pub(super) type Answer = Result<Response, i16>;

impl Call<'_> {
    /// Passes requests to the coordinators of their groups, and makes the response from all their answers.
    pub(super) fn ask_groups<R: 'static>(
        &mut self,
        requests: Vec<(&str, Request)>,
        respond: impl Fn(&Call<'_>, Vec<Answer>) -> R + 'static,
    ) -> Reply<R> {
        let (broker, now) = (self.broker(), self.now);
        let ask = |(group, request): (&str, Request)| match (group, &request) {
            ("", Request::Commit(_) | Request::Fetch { .. } | Request::Delete) => {
                self.edge.ask_group(broker, group, request, now)
            }
            ("", _) => Err(ResponseError::InvalidGroupId),
            _ => self.edge.ask_group(broker, group, request, now),
        };
        let asked: Vec<Result<Pending<Response>, ResponseError>> = requests.into_iter().map(ask).collect();
        Reply::later(None, move |call| {
            let answers = asked.iter().map(|asked| match asked {
                Ok(pending) => pending.get().map(|response| match response {
                    Response::Refused(error) => Err(error.number()),
                    response => Ok(response.clone()),
                }),
                Err(error) => Some(Err(error.code())),
            });
            answers
                .collect::<Option<Vec<Answer>>>()
                .map(|answers| respond(call, answers))
        })
    }

    /// Passes one request to the coordinator of a group.
    pub(super) fn ask_group<R: 'static>(
        &mut self,
        group: &str,
        request: Request,
        respond: impl Fn(&Call<'_>, Answer) -> R + 'static,
    ) -> Reply<R> {
        self.ask_groups(vec![(group, request)], move |call, mut answers| {
            respond(call, answers.remove(0))
        })
    }

    /// Returns the random part of the id of a new member.
    pub(super) fn member_uuid(&mut self) -> String {
        let number = u128::from(self.edge.new_id());
        Uuid::from_u128(number.wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835)).to_string()
    }
}

pub(super) fn client(header: &Header, instance: Option<&StrBytes>) -> Client {
    Client {
        id: header.client.clone(),
        host: format!("/{HOST}"),
        instance: instance.map(ToString::to_string),
    }
}

pub(super) fn sender(member: &str, instance: Option<&StrBytes>, generation: i32) -> Sender {
    Sender {
        member: member.to_owned(),
        instance: instance.map(ToString::to_string),
        generation,
    }
}

pub(super) fn span(milliseconds: i32) -> Span {
    Span::from_ms(milliseconds.max(0).unsigned_abs().into())
}

/// Returns the partitions with these numbers.
pub(super) fn numbered<'t>(topic: &'t str, numbers: &'t [i32]) -> impl Iterator<Item = TopicPartition> + 't {
    numbers.iter().map(move |number| TopicPartition::new(topic, *number))
}

/// Returns the numbers of partitions by topic.
pub(super) fn by_topic(partitions: &Partitions) -> BTreeMap<&str, Vec<i32>> {
    let mut topics: BTreeMap<&str, Vec<i32>> = BTreeMap::new();
    partitions
        .iter()
        .for_each(|one| topics.entry(&one.topic).or_default().push(one.partition));
    topics
}

/// Decodes the subscription or the assignment of a consumer. Later versions only add fields.
fn embedded<M: Decodable + Message>(bytes: &Bytes) -> Option<M> {
    let mut bytes = bytes.clone();
    let version = bytes.try_get_i16().ok().filter(|version| *version >= 0)?;
    decode(&mut bytes, version.min(M::VERSIONS.max)).ok()
}

/// Returns an assignment as a member of the classic protocol gets it.
pub(super) fn encoded(assignment: &Assignment) -> Bytes {
    if !assignment.bytes.is_empty() || assignment.partitions.is_empty() {
        return assignment.bytes.clone().into();
    }
    let topics = by_topic(&assignment.partitions).into_iter().map(|(topic, numbers)| {
        consumer_protocol_assignment::TopicPartition::default()
            .with_topic(text(topic).into())
            .with_partitions(numbers)
    });
    let mut bytes = BytesMut::new();
    bytes.put_i16(0);
    let message = ConsumerProtocolAssignment::default().with_assigned_partitions(topics.collect());
    message
        .encode(&mut bytes, 0)
        .map_or_else(|_| Bytes::new(), |()| bytes.freeze())
}

pub(super) fn find_coordinator(
    call: &mut Call<'_>,
    header: &Header,
    request: FindCoordinatorRequest,
) -> Reply<FindCoordinatorResponse> {
    let mut find = |key: &StrBytes| {
        let row = Coordinator::default().with_key(key.clone()).with_error_message(None);
        match coordinator(call, key, request.key_type) {
            Ok(id) => {
                let (host, port) = call.address(id);
                row.with_node_id(node(id)).with_host(host).with_port(port)
            }
            Err(error) => row
                .with_error_code(error.code())
                .with_node_id((-1).into())
                .with_port(-1),
        }
    };
    let response = FindCoordinatorResponse::default();
    if header.version >= 4 {
        return Reply::Now(response.with_coordinators(request.coordinator_keys.iter().map(find).collect()));
    }
    let row = find(&request.key);
    Reply::Now(
        response
            .with_error_code(row.error_code)
            .with_node_id(row.node_id)
            .with_host(row.host)
            .with_port(row.port),
    )
}

/// Kafka: `KafkaApis.getCoordinator`.
fn coordinator(call: &mut Call<'_>, key: &str, key_type: i8) -> Result<models::terms::ids::BrokerId, ResponseError> {
    let topic = match key_type {
        0 => OFFSETS_TOPIC,
        1 => TRANSACTIONS_TOPIC,
        _ => return Err(ResponseError::InvalidRequest),
    };
    let Some((_, partition)) = call.edge.simulation.partition_for(call.broker(), topic, key) else {
        create_on_demand(call, topic);
        return Err(ResponseError::CoordinatorNotAvailable);
    };
    let leader = call.edge.simulation.leader(call.broker(), partition);
    leader.ok_or(ResponseError::CoordinatorNotAvailable)
}

pub(super) fn join(call: &mut Call<'_>, header: &Header, request: JoinGroupRequest) -> Reply<JoinGroupResponse> {
    let is_consumer = request.protocol_type.as_str() == CONSUMER_TYPE;
    let protocols = request.protocols.iter().map(|protocol| Protocol {
        name: protocol.name.to_string(),
        metadata: Metadata {
            bytes: protocol.metadata.to_vec(),
            subscription: embedded(&protocol.metadata).filter(|_| is_consumer).map(subscription),
        },
    });
    let (version, member) = (header.version, request.member_id.clone());
    let join = Join {
        version,
        member: member.to_string(),
        uuid: call.member_uuid(),
        client: client(header, request.group_instance_id.as_ref()),
        session: span(request.session_timeout_ms),
        rebalance: span(if version == 0 {
            request.session_timeout_ms
        } else {
            request.rebalance_timeout_ms
        }),
        protocol_type: request.protocol_type.to_string(),
        protocols: protocols.collect(),
    };
    call.ask_group(&request.group_id, Request::Join(join), move |_, answer| {
        let refused = JoinGroupResponse::default().with_protocol_name((version < 7).then(StrBytes::default));
        match answer {
            Ok(Response::Joined(joined)) => joined_response(joined),
            Ok(Response::MemberIdRequired(id)) => refused
                .with_error_code(ResponseError::MemberIdRequired.code())
                .with_member_id(text(&id)),
            Ok(other) => unreachable!("the response to a join is {other:?}"),
            Err(code) => refused.with_error_code(code).with_member_id(member.clone()),
        }
    })
}

fn subscription(decoded: ConsumerProtocolSubscription) -> Subscription {
    let owned = decoded
        .owned_partitions
        .iter()
        .flat_map(|one| numbered(&one.topic, &one.partitions));
    Subscription {
        topics: decoded.topics.iter().map(ToString::to_string).collect(),
        owned: owned.collect(),
        previous: Partitions::new(),
        generation: decoded.generation_id,
    }
}

fn joined_response(joined: Joined) -> JoinGroupResponse {
    let members = joined.members.into_iter().map(|(id, (instance, metadata))| {
        JoinGroupResponseMember::default()
            .with_member_id(text(&id))
            .with_group_instance_id(instance.map(StrBytes::from_string))
            .with_metadata(metadata.bytes.into())
    });
    JoinGroupResponse::default()
        .with_generation_id(joined.generation)
        .with_protocol_type(Some(text(&joined.protocol_type)))
        .with_protocol_name(Some(text(&joined.protocol)))
        .with_leader(text(&joined.leader))
        .with_skip_assignment(joined.skip_assignment)
        .with_member_id(text(&joined.member))
        .with_members(members.collect())
}

pub(super) fn sync(call: &mut Call<'_>, _: &Header, request: SyncGroupRequest) -> Reply<SyncGroupResponse> {
    let assignments = request.assignments.iter().map(|one| {
        let decoded: Option<ConsumerProtocolAssignment> = embedded(&one.assignment);
        let topics = decoded.iter().flat_map(|decoded| &decoded.assigned_partitions);
        let partitions = topics
            .flat_map(|topic| numbered(&topic.topic, &topic.partitions))
            .collect();
        let bytes = one.assignment.to_vec();
        (one.member_id.to_string(), Assignment { bytes, partitions })
    });
    let sync = SyncGroup {
        sender: sender(
            &request.member_id,
            request.group_instance_id.as_ref(),
            request.generation_id,
        ),
        protocol: request.protocol_name.as_ref().map(ToString::to_string),
        assignments: assignments.collect(),
    };
    let accepted = SyncGroupResponse::default()
        .with_protocol_type(request.protocol_type)
        .with_protocol_name(request.protocol_name);
    call.ask_group(&request.group_id, Request::Sync(sync), move |_, answer| match answer {
        Ok(Response::Synced(assignment)) => accepted.clone().with_assignment(encoded(&assignment)),
        Ok(other) => unreachable!("the response to a sync is {other:?}"),
        Err(code) => SyncGroupResponse::default().with_error_code(code),
    })
}

pub(super) fn heartbeat(call: &mut Call<'_>, _: &Header, request: HeartbeatRequest) -> Reply<HeartbeatResponse> {
    let sender = sender(
        &request.member_id,
        request.group_instance_id.as_ref(),
        request.generation_id,
    );
    call.ask_group(&request.group_id, Request::Heartbeat(sender), |_, answer| {
        // Kafka: a member keeps its partitions while the coordinator loads.
        let error = answer
            .err()
            .filter(|code| *code != ResponseError::CoordinatorLoadInProgress.code());
        HeartbeatResponse::default().with_error_code(error.unwrap_or(0))
    })
}

pub(super) fn leave(call: &mut Call<'_>, header: &Header, request: LeaveGroupRequest) -> Reply<LeaveGroupResponse> {
    let LeaveGroupRequest {
        group_id,
        member_id,
        members,
        ..
    } = request;
    if header.version < 3 {
        return call.ask_group(&group_id, Request::Leave(sender(&member_id, None, -1)), |_, answer| {
            LeaveGroupResponse::default().with_error_code(answer.err().unwrap_or(0))
        });
    }
    let leaving = members
        .iter()
        .map(|one| sender(&one.member_id, one.group_instance_id.as_ref(), -1));
    let requests = leaving
        .map(|sender| (group_id.as_str(), Request::Leave(sender)))
        .collect();
    call.ask_groups(requests, move |_, answers| {
        let of_members = [
            ResponseError::UnknownMemberId.code(),
            ResponseError::FencedInstanceId.code(),
        ];
        let mut errors = answers.iter().filter_map(|answer| answer.as_ref().err());
        if let Some(code) = errors.find(|code| !of_members.contains(code)) {
            return LeaveGroupResponse::default().with_error_code(*code);
        }
        let rows = members.iter().zip(answers).map(|(one, answer)| {
            MemberResponse::default()
                .with_member_id(one.member_id.clone())
                .with_group_instance_id(one.group_instance_id.clone())
                .with_error_code(answer.err().unwrap_or(0))
        });
        LeaveGroupResponse::default().with_members(rows.collect())
    })
}
