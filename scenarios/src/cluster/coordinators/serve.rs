//! The broker's side of each request: it passes it to its coordinator, or appends its record as a leader. Kafka: `KafkaApis`.

use models::coordinator::{CoordinatorError, RequestId, group, txn};
use models::message::Code;
use models::terms::ids::RecordId;

use super::{Call, Place, Reply};
use crate::cluster::driver::Guide;
use crate::cluster::groups::requested;
use crate::cluster::operator::GROUP_OFFSETS;
use crate::cluster::state::image;
use crate::cluster::transactions::Mark;
use crate::cluster::{Cluster, names};

/// The number of a request whose response is dropped.
const UNANSWERED: RequestId = RequestId(0);

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Handles a request that has arrived at a broker.
    pub(super) fn serve(&mut self, place: Place, id: RequestId, call: Call) {
        let reply = match call {
            Call::Group(name, request) => {
                self.note_deposed(place, &format!("group {name}"));
                self.serve_group(place, id, &name, request)
            }
            Call::Transaction(name, request) => {
                self.note_deposed(place, &format!("transactional.id={name}"));
                self.coordinators.first_check.get_or_insert(self.timed.now());
                let response = self.coordinate(place, |runtime| runtime.ask_transaction(&name, id, request));
                response.map(Reply::Transaction)
            }
            Call::Produce(record) => refusal(self.serve_record(place, id, record)),
            Call::Mark(..) if image(&self.timed.world, place.0).partition(place.1).is_none() => {
                refusal(Err(Code::UnknownTopicOrPartition))
            }
            Call::Mark(marker, _) if self.timed.world.config().topic_of(place.1).name == GROUP_OFFSETS => {
                self.serve_marker_of_offsets(place, id, marker)
            }
            Call::Mark(marker, epoch) => refusal(self.serve_marker(place, id, marker, epoch)),
        };
        self.coordinators.has_news = true;
        if let Some(reply) = reply {
            self.respond(id, reply);
        }
    }

    /// Passes the response of a leader to the coordinator that has sent the marker in this epoch.
    pub(super) fn marker_answered(
        &mut self,
        (place, epoch): (Place, i32),
        id: &String,
        (leader, partition): Place,
        marker: txn::Marker,
        reply: &Reply,
    ) {
        let own = self.coordinators.at(place).and_then(|shard| shard.epoch);
        if own.is_none_or(|own| i32::from(own.0) != epoch) {
            return;
        }
        let name = requested(&names::name(self.timed.world.config(), partition));
        let result = match reply {
            Reply::Appended(Ok(_)) | Reply::Group(group::Response::Done) => Ok(()),
            _ if !self.has_topic(&name.topic) => Ok(()),
            Reply::Appended(Err(code)) => Err(*code),
            Reply::Group(_) | Reply::Transaction(_) | Reply::Missing => Err(Code::NetworkException),
        };
        self.coordinate(place, |runtime| {
            runtime.marked(id, (partition, name), (marker, leader), result);
        });
    }

    /// Returns the response if the coordinator refuses the request before a handler sees it.
    fn serve_group(&mut self, place: Place, id: RequestId, name: &String, request: group::Request) -> Option<Reply> {
        let result = self.coordinate(place, |runtime| runtime.ask_group(name, id, request));
        result.err().map(|error| Reply::Group(group::Response::Refused(error)))
    }

    /// Passes a marker to the groups with offsets of its transaction. Their appends complete in order, so the last one responds.
    fn serve_marker_of_offsets(&mut self, place: Place, id: RequestId, marker: txn::Marker) -> Option<Reply> {
        if self.coordinators.at(place).is_none() {
            return Some(Reply::Group(group::Response::Refused(CoordinatorError::NotCoordinator)));
        }
        let groups = self.coordinate(place, |runtime| runtime.groups_of_producer(marker.producer.id));
        let Some((last, others)) = groups.split_last() else {
            return Some(Reply::Group(group::Response::Done));
        };
        let request = group::Request::EndTransaction(marker.producer.id, marker.outcome);
        for name in others {
            self.serve_group(place, UNANSWERED, name, request.clone());
        }
        self.serve_group(place, id, last, request)
    }

    /// Appends the record of a transaction, unless a later epoch has fenced its producer. A repeated one is in the log already.
    fn serve_record(&mut self, place: Place, id: RequestId, record: RecordId) -> Result<(), Code> {
        self.check_leader(place)?;
        let is_new = self
            .log(place.0, place.1)
            .is_some_and(|log| log.base_of(record).is_none());
        if is_new && let Some(Mark::Written(producer, ..)) = self.clients.marked(record) {
            let entry = self.producer_entry(place, producer.id);
            entry
                .check_record(producer.epoch)
                .map_err(|_| Code::InvalidProducerEpoch)?;
        }
        let offset = self.append_once(place, record);
        self.respond_when_replicated(id, offset);
        Ok(())
    }

    fn serve_marker(&mut self, place: Place, id: RequestId, marker: txn::Marker, epoch: i32) -> Result<(), Code> {
        self.check_leader(place)?;
        let entry = self.producer_entry(place, marker.producer.id);
        entry
            .check_marker(marker.producer.epoch, Some(epoch))
            .map_err(|error| match error {
                CoordinatorError::TransactionCoordinatorFenced => Code::TransactionCoordinatorFenced,
                _ => Code::InvalidProducerEpoch,
            })?;
        let mark = Mark::Ended(marker.producer, marker.outcome, epoch, self.timed.now());
        let record = self.transactional_record(None, mark);
        let offset = self.append_once(place, record);
        self.respond_when_replicated(id, offset);
        Ok(())
    }

    fn check_leader(&self, place: Place) -> Result<(), Code> {
        let own = self.leadership(place).ok_or(Code::NotLeaderOrFollower)?;
        own.accepts_writes.then_some(()).ok_or(Code::NotEnoughReplicas)
    }

    /// Notes the first request to a coordinator that the controller has replaced.
    fn note_deposed(&mut self, place @ (broker, _): Place, subject: &str) {
        if self.is_deposed(place) && self.coordinators.at(place).is_some() && self.coordinators.deposed.insert(place) {
            let text = format!("{subject}: broker {broker} is deposed, and still acts as its coordinator");
            self.guide.noted(self.timed.now(), text);
        }
    }
}

fn refusal(result: Result<(), Code>) -> Option<Reply> {
    result.err().map(|code| Reply::Appended(Err(code)))
}
