//! Converts ids, errors and partitions between the model and Kafka's messages.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::TopicName;
use kafka_protocol::protocol::StrBytes;
use models::coordinator::group::Response;
use models::coordinator::{Partitions, TopicPartition};
use models::terms::Code;
use models::terms::ids::{BrokerId, LeaderEpoch};
use sim_cluster::admin::AdminError;
use sim_cluster::external::Reply;
use sim_core::Span;
use uuid::Uuid;

use crate::simulation::Simulation;

pub(super) fn text(value: &str) -> StrBytes {
    StrBytes::from_string(value.to_owned())
}

pub(super) fn node(id: BrokerId) -> kafka_protocol::messages::BrokerId {
    id.0.cast_signed().into()
}

pub(super) fn nodes(ids: &[BrokerId]) -> Vec<kafka_protocol::messages::BrokerId> {
    ids.iter().copied().map(node).collect()
}

/// Converts the leader epoch of a request. A negative one is none.
pub(super) fn leader_epoch(epoch: i32) -> Option<LeaderEpoch> {
    u32::try_from(epoch).ok().map(LeaderEpoch)
}

/// Returns the number of an error of the model.
pub(super) fn error_code(code: Code) -> i16 {
    error_code_of_name(code.name())
}

/// Returns the error code of the reply of a coordinator or a leader, or 0.
pub(super) fn reply_code(reply: &Reply) -> i16 {
    match reply {
        Reply::Group(Response::Refused(error)) | Reply::Transaction(Err(error)) => error.number(),
        Reply::Appended(Err(code)) => error_code(*code),
        Reply::Loading => ResponseError::CoordinatorLoadInProgress.code(),
        Reply::Missing => ResponseError::NetworkException.code(),
        Reply::Group(_) | Reply::Transaction(Ok(_)) | Reply::Appended(Ok(_)) | Reply::Read(_) | Reply::Relayed(_) => 0,
    }
}

/// Returns the number of the error with this name, such as `NOT_CONTROLLER`.
pub(super) fn error_code_of_name(name: &str) -> i16 {
    static NUMBERS: LazyLock<BTreeMap<String, i16>> = LazyLock::new(|| {
        let errors = (1..200).filter_map(ResponseError::try_from_code);
        errors
            .map(|error| (format!("{error:?}").to_uppercase(), error.code()))
            .collect()
    });
    let known = NUMBERS.get(&name.replace('_', "")).copied();
    known.unwrap_or(ResponseError::UnknownServerError.code())
}

/// Returns the error code and the message for the result of an admin request.
pub(super) fn error_and_message(result: Result<(), AdminError>) -> (i16, Option<StrBytes>) {
    result.map_or_else(
        |error| (error_code_of_name(error.name), error.message.map(StrBytes::from_string)),
        |()| (0, None),
    )
}

pub(super) fn span(milliseconds: i32) -> Span {
    Span::from_ms(milliseconds.max(0).unsigned_abs().into())
}

/// Returns the partitions with these numbers.
pub(super) fn topic_partitions<'t>(topic: &'t str, numbers: &'t [i32]) -> impl Iterator<Item = TopicPartition> + 't {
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

/// Fills in the name of a topic that a request has by its id (KIP-516). It stays empty if this broker has no such topic.
pub(super) fn fill_topic_name(simulation: &Simulation, broker: BrokerId, name: &mut TopicName, id: Uuid) {
    if let Some(found) = simulation.topic_name(simulation.image(broker), id) {
        *name = text(&found).into();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_of_the_model_have_the_numbers_of_the_protocol() {
        let codes = [
            Code::OffsetOutOfRange,
            Code::InvalidTopic,
            Code::OutOfOrderSequence,
            Code::StorageError,
        ];
        assert_eq!(codes.map(error_code), [1, 17, 45, 56]);
        assert_eq!(
            [
                error_code_of_name("TOPIC_ALREADY_EXISTS"),
                error_code(Code::UnknownServerError)
            ],
            [36, -1]
        );
    }
}
