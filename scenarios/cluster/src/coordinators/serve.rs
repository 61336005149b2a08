//! The broker's side of each request: it passes it to its coordinator, or appends its marker as a leader. Kafka: `KafkaApis`.

use models::World;
use models::coordinator::{CoordinatorError, RequestId, group, txn};
use models::decisions::producers;
use models::terms::Code;
use sim_formats::internal_topics::GROUP_OFFSETS;

use super::batches::transactional_record;
use super::calls::{Call, Reply};
use super::context::CoordinatorContext;
use super::reads::serve_read;
use super::shards::Coordinators;
use crate::context::Context;
use crate::metadata::{has_topic, is_deposed};
use crate::records::Mark;
use crate::state::{Place, image, leadership};

/// The number of a request whose response is dropped.
const UNANSWERED: RequestId = RequestId(0);

/// A marker that a transaction coordinator has sent to the leader of a partition.
pub(super) struct SentMarker {
    pub(super) from: Place,
    pub(super) coordinator_epoch: i32,
    pub(super) transactional_id: String,
    pub(super) to: Place,
    pub(super) marker: txn::Marker,
}

impl Coordinators {
    /// Handles a request that has arrived at a broker.
    pub(super) fn serve(&mut self, context: &mut dyn CoordinatorContext<'_>, place: Place, id: RequestId, call: Call) {
        let reply = match call {
            Call::Group(..) | Call::Transaction(..) | Call::CommitOffsets(_) | Call::Verify(_)
                if self.is_loading(context.world(), place) =>
            {
                Some(Reply::Loading)
            }
            Call::Group(name, request) => {
                self.note_deposed(context, place, &format!("group {name}"));
                self.serve_group(context, place, id, &name, request)
            }
            Call::Transaction(name, request) => self.serve_transaction(context, place, id, &name, request),
            Call::Verify(asked) => {
                self.serve_transaction(context, place, id, asked.write.transaction().0, asked.request)
            }
            Call::Read(_, question, consumer) => Some(Reply::Read(serve_read(context, place, question, consumer))),
            Call::Produce(batch) => self.serve_batch(context, place, id, batch),
            Call::CommitOffsets(offsets) => self.serve_offsets(context, place, id, offsets),
            Call::Mark(..) if image(context.world(), place.0).partition(place.1).is_none() => {
                refusal(Err(Code::UnknownTopicOrPartition))
            }
            Call::Mark(marker, _) if context.world().config().topic_of(place.1).name == GROUP_OFFSETS => {
                self.serve_marker_of_offsets(context, place, id, marker)
            }
            Call::Mark(marker, epoch) => refusal(self.serve_marker(context, place, id, marker, epoch)),
        };
        self.is_dirty = true;
        if let Some(reply) = reply {
            self.requests.respond(context, id, reply);
        }
    }

    /// Passes the response of a leader to the coordinator that has sent the marker.
    pub(super) fn on_marker_response(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        sent: &SentMarker,
        reply: &Reply,
    ) {
        // A coordinator that has loaded again sends its markers again, so it drops the response to an earlier epoch.
        let epoch = self.at(sent.from).and_then(|shard| shard.epoch);
        if epoch.is_none_or(|epoch| epoch.signed() != sent.coordinator_epoch) {
            return;
        }
        let (leader, partition) = sent.to;
        let name = context.world().config().topic_partition(partition);
        let result = match reply {
            Reply::Appended(Ok(_)) | Reply::Group(group::Response::Done) => Ok(()),
            _ if !has_topic(context.world(), &name.topic) => Ok(()),
            Reply::Appended(Err(code)) => Err(*code),
            Reply::Group(_) | Reply::Transaction(_) | Reply::Read(_) | Reply::Missing => Err(Code::NetworkException),
            Reply::Relayed(_) | Reply::Loading => Err(Code::NetworkException),
        };
        self.coordinate(context, sent.from, |runtime| {
            runtime.marked(&sent.transactional_id, (partition, name), (sent.marker, leader), result);
        });
    }

    /// Returns the response, unless it waits for an append.
    fn serve_transaction(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        id: RequestId,
        name: &String,
        request: txn::Request,
    ) -> Option<Reply> {
        self.note_deposed(context, place, &format!("transactional.id={name}"));
        let now = self.now(context.core());
        self.first_check.get_or_insert(now);
        let response = self.coordinate(context, place, |runtime| runtime.ask_transaction(name, id, request));
        response.map(Reply::Transaction)
    }

    /// Returns the response if the coordinator refuses the request before a handler sees it.
    pub(super) fn serve_group(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        id: RequestId,
        name: &String,
        request: group::Request,
    ) -> Option<Reply> {
        if let Some(logs) = &mut context.core_mut().logs {
            logs.expect_request();
        }
        let result = self.coordinate(context, place, |runtime| runtime.ask_group(name, id, request));
        result.err().map(|error| Reply::Group(group::Response::Refused(error)))
    }

    /// Passes a marker to the groups with offsets of its transaction. Their appends complete in order, so the last one responds.
    fn serve_marker_of_offsets(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        id: RequestId,
        marker: txn::Marker,
    ) -> Option<Reply> {
        if self.at(place).is_none() {
            return Some(Reply::Group(group::Response::Refused(CoordinatorError::NotCoordinator)));
        }
        let groups = self.coordinate(context, place, |runtime| runtime.groups_of_producer(marker.producer.id));
        let Some((last, others)) = groups.split_last() else {
            return Some(Reply::Group(group::Response::Done));
        };
        let request = group::Request::EndTransaction(marker.producer.id, marker.outcome);
        for name in others {
            self.serve_group(context, place, UNANSWERED, name, request.clone());
        }
        self.serve_group(context, place, id, last, request)
    }

    /// Differs from Kafka: in a timed run, a leader does not require a marker to raise the producer epoch. Kafka does
    /// with KIP-1228, and so does a search.
    fn serve_marker(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        id: RequestId,
        marker: txn::Marker,
        epoch: i32,
    ) -> Result<(), Code> {
        check_leader(context.world(), place)?;
        let known = context.core().producers(place).entry(marker.producer.id);
        let checked = context.settings().rules().coordinator_epoch.is_on().then_some(epoch);
        known
            .check_marker(marker.producer.epoch, checked)
            .map_err(producers::code)?;
        let mark = Mark::Ended(marker.producer, marker.outcome, epoch, self.now(context.core()));
        let record = transactional_record(context, None, None, mark);
        let offset = self.append_once(context, place, record);
        self.requests.respond_when_replicated(id, offset);
        Ok(())
    }

    /// Notes the first request to a coordinator that the controller has replaced.
    fn note_deposed(&mut self, context: &mut dyn Context<'_>, place @ (broker, _): Place, subject: &str) {
        if is_deposed(context.world(), place) && self.at(place).is_some() && self.deposed.insert(place) {
            let text = format!("{subject}: broker {broker} is deposed, and still acts as its coordinator");
            context.note(text);
        }
    }
}

pub(super) fn check_leader(world: &World<'_>, place: Place) -> Result<(), Code> {
    let leadership = leadership(world, place).ok_or(Code::NotLeaderOrFollower)?;
    leadership.accepts_writes.then_some(()).ok_or(Code::NotEnoughReplicas)
}

pub(super) fn refusal(result: Result<(), Code>) -> Option<Reply> {
    result.err().map(|code| Reply::Appended(Err(code)))
}
