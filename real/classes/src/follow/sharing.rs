//! Moves steps of the model into an order that Kafka has, where its partitions share a request or a file.
//!
//! The model gives each partition its own connection to the controller and its own checkpoint, so most of its runs with two
//! partitions are no runs of Kafka. A walk would end at the first such step, and all later ones would stay unchecked.

use models::Kafka;
use models::message::Msg;
use models::metadata::{DirectoryRecord, Record};
use models::state::slots::Slot;
use models::terms::choices::OLD_CHECKPOINT;
use models::terms::ids::{BrokerId, Node, Partition};
use models::terms::{Event, Lane, Timer};
use sim_core::{Action, Chooser, Recorded};

use super::crashes::checkpoints;
use super::disks::offline_replicas;
use super::driver::Driver;
use super::mapping::Memory;
use super::model::Model;
use crate::action::{Api, Link};

/// Answers the choices of a crash as they were recorded, but gives each checkpoint the answer of the first one.
pub(super) struct OneCheckpoint<'r> {
    recorded: Recorded<'r>,
    first: Option<u32>,
}

impl<'r> OneCheckpoint<'r> {
    pub(super) fn new(answers: &'r [u32]) -> Self {
        Self {
            recorded: Recorded::new(answers),
            first: None,
        }
    }
}

impl Chooser for OneCheckpoint<'_> {
    fn choose(&mut self, what: &'static str, of: u32) -> u32 {
        let answer = self.recorded.choose(what, of);
        match what {
            OLD_CHECKPOINT => *self.first.get_or_insert(answer),
            _ => answer,
        }
    }
}

/// Returns true if a step has ended a broker with a current checkpoint for one partition, and an outdated one for another.
pub(super) fn mixes_checkpoints(before: Model<'_>, after: Model<'_>) -> bool {
    let mut ended = after.config().broker_ids().filter(|id| !after.life(*id).is_up());
    ended.any(|id| {
        let (written, outdated) = checkpoints(before, after, id);
        !written.is_empty() && !outdated.is_empty()
    })
}

/// Returns the step that must come before a proposal, because Kafka's leader has a request for another partition in flight. Or
/// the one before a stop, because Kafka's next heartbeat would name a failed directory, and also ask for the shutdown.
pub(super) fn step_before(action: &Action<Kafka>, model: Model<'_>, kafka: &Driver<'_>) -> Option<Action<Kafka>> {
    if let Action::Environment(Event::Stop(id)) = *action {
        return next_up_to_failure(model, id);
    }
    let (Action::Deliver(Slot::Queue(from, to, lane)) | Action::Environment(Event::Late(from, to, lane))) = *action
    else {
        return None;
    };
    let (Node::Broker(leader), Some(Msg::AlterPartition(proposal))) = (from, model.messages(from, to, lane).first())
    else {
        return None;
    };
    let (_, call) = kafka.awaited(Link::to_controller(leader, Api::AlterPartition), |_| true)?;
    let partitions = &call.request.partitions;
    let other = partitions
        .first()
        .filter(|_| partitions.iter().all(|own| own.partition != proposal.partition))?;
    next_on_connection(model, leader, other.partition)
}

/// Returns the step that Kafka's classes have taken together with the last one: one request has the directories of all partitions
/// of a broker, and one batch of metadata has their changes.
pub(super) fn step_after(model: Model<'_>, kafka: &Driver<'_>, memory: &mut Memory) -> Option<Action<Kafka>> {
    // Kafka's process ends in the step in which it loses its last directory.
    let is_halting = |id: &BrokerId| model.life(*id).timers.is_armed(Timer::Halt);
    if let Some(id) = model.config().broker_ids().find(is_halting) {
        return Some(Action::Fire(Node::Broker(id), Timer::Halt));
    }
    // An earlier heartbeat of Kafka has already named a failed directory.
    let mut brokers = model.config().broker_ids();
    let reported = brokers.find(|id| offline_replicas(model, kafka.cluster(), *id).is_lt());
    if let Some(delivery) = reported.and_then(|id| next_up_to_failure(model, id)) {
        return Some(delivery);
    }
    let report = memory.reporting.and_then(|id| {
        let mut partitions = model.config().hosted(id);
        let unreported = partitions.find(|partition| !model.metadata().is_placed(*partition, id))?;
        next_on_connection(model, id, unreported)
    });
    if report.is_some() {
        return report;
    }
    memory.reporting = None;
    let is_ahead = |id: &BrokerId| {
        let next = model
            .messages(Node::Controller, Node::Broker(*id), Lane::Metadata)
            .first();
        let is_placement = |record: &Record| {
            matches!(
                record,
                Record::Placed(..) | Record::Directory(_, DirectoryRecord::Assigned(..))
            )
        };
        let end = memory.metadata.get(id).and_then(|ends| ends.front());
        matches!(next, Some(Msg::Metadata(records)) if records.iter().any(is_placement))
            && end.is_some_and(|end| *end <= kafka.cluster().broker(*id).applied)
    };
    let id = model.config().broker_ids().find(is_ahead)?;
    Some(Action::Deliver(Slot::Queue(
        Node::Controller,
        Node::Broker(id),
        Lane::Metadata,
    )))
}

/// Returns the next delivery between a broker and the controller for a partition. A response or a disconnect comes first.
fn next_on_connection(model: Model<'_>, id: BrokerId, partition: Partition) -> Option<Action<Kafka>> {
    let (broker, lane) = (Node::Broker(id), Lane::Alter(partition));
    let (requests, responses) = (
        model.queue(broker, Node::Controller, lane)?,
        model.queue(Node::Controller, broker, lane)?,
    );
    match (responses.is_idle(), requests.is_empty()) {
        (false, _) => Some(Action::Deliver(Slot::Queue(Node::Controller, broker, lane))),
        (true, false) => Some(Action::Deliver(Slot::Queue(broker, Node::Controller, lane))),
        (true, true) => None,
    }
}

/// Returns the next delivery from a broker to the controller, if the news of an offline directory is among those in flight.
fn next_up_to_failure(model: Model<'_>, id: BrokerId) -> Option<Action<Kafka>> {
    let known = &model.metadata().directories(id)?.online;
    let is_news = |message: &Msg| matches!(message, Msg::OnlineDirectories(_, online) if online.len() < known.len());
    let in_flight = model.messages(Node::Broker(id), Node::Controller, Lane::Control);
    let delivery = Action::Deliver(Slot::Queue(Node::Broker(id), Node::Controller, Lane::Control));
    in_flight.iter().any(is_news).then_some(delivery)
}
