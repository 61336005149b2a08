//! The broker's side of each request: it passes it to its coordinator, or appends its record as a leader. Kafka: `KafkaApis`.

use models::coordinator::txn::Version;
use models::coordinator::{CoordinatorError, RequestId, group, txn};
use models::decisions::producers::{self, ProducerState};
use models::message::Code;
use sim_formats::internal_topics::{GROUP_OFFSETS, TRANSACTION_STATE};

use super::calls::Verification;
use super::{Call, Mark, Place, Produce, Reply, Sender};
use crate::Cluster;
use crate::driver::Guide;
use crate::state::image;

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
            Call::Transaction(name, request)
            | Call::Verify(Verification {
                batch: Produce { id: name, .. },
                request,
                ..
            }) => {
                self.note_deposed(place, &format!("transactional.id={name}"));
                self.coordinators.first_check.get_or_insert(self.timed.now());
                let response = self.coordinate(place, |runtime| runtime.ask_transaction(&name, id, request));
                response.map(Reply::Transaction)
            }
            Call::Read(_, question, isolation) => Some(Reply::Read(self.serve_read(place, question, isolation))),
            Call::Produce(batch) => refusal(self.serve_record(place, id, batch)),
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
        let name = self.timed.world.config().topic_partition(partition);
        let result = match reply {
            Reply::Appended(Ok(_)) | Reply::Group(group::Response::Done) => Ok(()),
            _ if !self.has_topic(&name.topic) => Ok(()),
            Reply::Appended(Err(code)) => Err(*code),
            Reply::Group(_) | Reply::Transaction(_) | Reply::Read(_) | Reply::Missing => Err(Code::NetworkException),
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

    /// From 3.6 on, a leader asks the coordinator before it appends the first record of a transaction (KIP-890).
    fn serve_record(&mut self, place: Place, attempt: RequestId, batch: Produce) -> Result<(), Code> {
        let (known, producer) = (self.producer_state(place, batch.producer.id).entry, batch.producer);
        let asks = self.version() >= (3, 6) && self.leadership(place).is_some() && !self.has_record(place, &batch);
        if !asks
            || producer.epoch < known.epoch
            || !producers::needs_verification(&known, producer.epoch, batch.version)?
        {
            return self.append_record(place, attempt, &batch);
        }
        let home = self.partition_for(TRANSACTION_STATE, &batch.id);
        let coordinator =
            home.and_then(|home| Some((image(&self.timed.world, place.0).partition(home)?.leader?, home)));
        let name = self.timed.world.config().topic_partition(place.1);
        let (sender, since) = (Sender::Broker(place, batch.id.clone()), self.log_end(place));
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
        self.request_once(sender, coordinator.ok_or(Code::NotEnoughReplicas)?, call);
        Ok(())
    }

    /// Appends a record that the coordinator has confirmed, unless a marker has ended its transaction meanwhile.
    pub(super) fn verified(&mut self, place: Place, asked: &Verification, reply: Reply) {
        let Produce { producer, version, .. } = asked.batch;
        let has_ended = self
            .producer_state(place, producer.id)
            .has_ended(producer.epoch, asked.since, version);
        let result = match reply {
            Reply::Transaction(Ok(_)) if has_ended => Err(Code::InvalidTxnState),
            Reply::Transaction(Ok(_)) => self.append_record(place, asked.attempt, &asked.batch),
            Reply::Transaction(Err(CoordinatorError::InvalidProducerIdMapping)) => {
                return self.respond(asked.attempt, reply);
            }
            Reply::Transaction(Err(error)) => Err(producers::unverified(error, version)),
            Reply::Group(_) | Reply::Appended(_) | Reply::Read(_) | Reply::Missing => Err(Code::NotEnoughReplicas),
        };
        if let Some(reply) = refusal(result) {
            self.respond(asked.attempt, reply);
        }
    }

    /// Appends the record of a transaction, unless a later epoch has fenced its producer. A repeated one is in the log already.
    fn append_record(&mut self, place: Place, attempt: RequestId, batch: &Produce) -> Result<(), Code> {
        self.check_leader(place)?;
        if !self.has_record(place, batch) {
            let known = self.producer_state(place, batch.producer.id).entry;
            known.check_record(batch.producer.epoch).map_err(producers::code)?;
        }
        let offset = self.append_once(place, batch.record);
        self.respond_when_replicated(attempt, offset);
        Ok(())
    }

    fn has_record(&self, (id, partition): Place, batch: &Produce) -> bool {
        self.log(id, partition)
            .is_some_and(|log| log.base_of(batch.record).is_some())
    }

    fn producer_state(&self, place: Place, producer: i64) -> ProducerState {
        let mut states = producers::states(&self.transactional_batches(place));
        states.remove(&producer).unwrap_or_default()
    }

    fn serve_marker(&mut self, place: Place, id: RequestId, marker: txn::Marker, epoch: i32) -> Result<(), Code> {
        self.check_leader(place)?;
        let known = self.producer_state(place, marker.producer.id).entry;
        known
            .check_marker(marker.producer.epoch, Some(epoch))
            .map_err(producers::code)?;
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
