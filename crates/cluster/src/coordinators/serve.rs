//! The broker's side of each request: it passes it to its coordinator, or appends its record as a leader. Kafka: `KafkaApis`.

use models::World;
use models::coordinator::txn::Version;
use models::coordinator::{CoordinatorError, RequestId, group, txn};
use models::decisions::producers;
use models::decisions::producers::ProducerState;
use models::message::Code;
use sim_formats::internal_topics::{GROUP_OFFSETS, TRANSACTION_STATE};

use super::batches::transactional_record;
use super::calls::{Call, Produce, Reply, Sender, Verification};
use super::context::CoordinatorContext;
use super::reads::serve_read;
use super::shards::Coordinators;
use crate::context::{Context, Core};
use crate::metadata::{has_topic, is_deposed, partition_for};
use crate::records::Mark;
use crate::state::{Place, image, leadership, log_end, replica_log};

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
            Call::Group(name, request) => {
                self.note_deposed(context, place, &format!("group {name}"));
                self.serve_group(context, place, id, &name, request)
            }
            Call::Transaction(name, request)
            | Call::Verify(Verification {
                batch: Produce { id: name, .. },
                request,
                ..
            }) => {
                self.note_deposed(context, place, &format!("transactional.id={name}"));
                self.first_check.get_or_insert(context.now());
                let response = self.coordinate(context, place, |runtime| runtime.ask_transaction(&name, id, request));
                response.map(Reply::Transaction)
            }
            Call::Read(_, question, isolation) => Some(Reply::Read(serve_read(
                context.core(),
                context.files(),
                place,
                question,
                isolation,
            ))),
            Call::Produce(batch) => refusal(self.serve_record(context, place, id, batch)),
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
        if epoch.is_none_or(|epoch| i32::from(epoch.0) != sent.coordinator_epoch) {
            return;
        }
        let (leader, partition) = sent.to;
        let name = context.world().config().topic_partition(partition);
        let result = match reply {
            Reply::Appended(Ok(_)) | Reply::Group(group::Response::Done) => Ok(()),
            _ if !has_topic(context.world(), &name.topic) => Ok(()),
            Reply::Appended(Err(code)) => Err(*code),
            Reply::Group(_) | Reply::Transaction(_) | Reply::Read(_) | Reply::Missing => Err(Code::NetworkException),
        };
        self.coordinate(context, sent.from, |runtime| {
            runtime.marked(&sent.transactional_id, (partition, name), (sent.marker, leader), result);
        });
    }

    /// Returns the response if the coordinator refuses the request before a handler sees it.
    fn serve_group(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        id: RequestId,
        name: &String,
        request: group::Request,
    ) -> Option<Reply> {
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

    /// From 3.6 on, a leader asks the coordinator before it appends the first record of a transaction (KIP-890).
    fn serve_record(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        attempt: RequestId,
        batch: Produce,
    ) -> Result<(), Code> {
        let known = producer_state(context.core(), place, batch.producer.id).entry;
        let producer = batch.producer;
        let asks = context.settings().version() >= (3, 6)
            && leadership(context.world(), place).is_some()
            && !has_record(context.world(), place, &batch);
        if !asks
            || producer.epoch < known.epoch
            || !producers::needs_verification(&known, producer.epoch, batch.version)?
        {
            return self.append_record(context, place, attempt, &batch);
        }
        let home = partition_for(context.world(), TRANSACTION_STATE, &batch.id);
        let coordinator = home.and_then(|home| Some((image(context.world(), place.0).partition(home)?.leader?, home)));
        let name = context.world().config().topic_partition(place.1);
        let sender = Sender::Broker(place, batch.id.clone());
        let since = log_end(context.world(), place);
        let request = match batch.version {
            Version::One => txn::Request::Verify(producer, name),
            Version::Two => txn::Request::Add(producer, [name].into()),
        };
        let call = Call::Verify(Verification {
            batch,
            attempt,
            since,
            request,
        });
        self.request_once(context, sender, coordinator.ok_or(Code::NotEnoughReplicas)?, call);
        Ok(())
    }

    /// Appends a record that the coordinator has confirmed, unless a marker has ended its transaction meanwhile.
    pub(super) fn on_verification_response(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        asked: &Verification,
        reply: Reply,
    ) {
        let Produce { producer, version, .. } = asked.batch;
        let has_ended =
            producer_state(context.core(), place, producer.id).has_ended(producer.epoch, asked.since, version);
        let result = match reply {
            Reply::Transaction(Ok(_)) if has_ended => Err(Code::InvalidTxnState),
            Reply::Transaction(Ok(_)) => self.append_record(context, place, asked.attempt, &asked.batch),
            Reply::Transaction(Err(CoordinatorError::InvalidProducerIdMapping)) => {
                return self.requests.respond(context, asked.attempt, reply);
            }
            Reply::Transaction(Err(error)) => Err(producers::unverified(error, version)),
            Reply::Group(_) | Reply::Appended(_) | Reply::Read(_) | Reply::Missing => Err(Code::NotEnoughReplicas),
        };
        if let Some(reply) = refusal(result) {
            self.requests.respond(context, asked.attempt, reply);
        }
    }

    /// Appends the record of a transaction, unless a later epoch has fenced its producer. A repeated one is in the log already.
    fn append_record(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        attempt: RequestId,
        batch: &Produce,
    ) -> Result<(), Code> {
        check_leader(context.world(), place)?;
        if !has_record(context.world(), place, batch) {
            let known = producer_state(context.core(), place, batch.producer.id).entry;
            known.check_record(batch.producer.epoch).map_err(producers::code)?;
        }
        let offset = self.append_once(context, place, batch.record);
        self.requests.respond_when_replicated(attempt, offset);
        Ok(())
    }

    fn serve_marker(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        id: RequestId,
        marker: txn::Marker,
        epoch: i32,
    ) -> Result<(), Code> {
        check_leader(context.world(), place)?;
        let known = producer_state(context.core(), place, marker.producer.id).entry;
        known
            .check_marker(marker.producer.epoch, Some(epoch))
            .map_err(producers::code)?;
        let mark = Mark::Ended(marker.producer, marker.outcome, epoch, context.now());
        let record = transactional_record(context, None, mark);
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

fn has_record(world: &World<'_>, (id, partition): Place, batch: &Produce) -> bool {
    replica_log(world, id, partition).is_some_and(|log| log.base_of(batch.record).is_some())
}

fn check_leader(world: &World<'_>, place: Place) -> Result<(), Code> {
    let leadership = leadership(world, place).ok_or(Code::NotLeaderOrFollower)?;
    leadership.accepts_writes.then_some(()).ok_or(Code::NotEnoughReplicas)
}

fn producer_state(core: &Core<'_>, place: Place, producer: i64) -> ProducerState {
    let mut states = producers::states(&core.records.transactional_batches(core.world(), place));
    states.remove(&producer).unwrap_or_default()
}

fn refusal(result: Result<(), Code>) -> Option<Reply> {
    result.err().map(|code| Reply::Appended(Err(code)))
}
