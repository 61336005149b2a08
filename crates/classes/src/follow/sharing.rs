//! Moves steps of the model into an order that Kafka has, where its partitions share a request or a file.
//!
//! The model gives each partition its own connection to the controller and its own checkpoint, so most of its runs with two
//! partitions are no runs of Kafka. A walk would end at the first such step, and all later ones would stay unchecked.

use models::Kafka;
use models::message::Msg;
use models::metadata::Record;
use models::state::slots::Slot;
use models::terms::{BrokerId, Event, Lane, Node, Partition};
use sim_core::{Action, Chooser, Recorded};

use super::disks::checkpoints;
use super::driver::Driver;
use super::mapping::{Memory, to_controller};
use super::model::Model;
use crate::action::Api;

/// The name of the model's choice at a crash.
const OLD_CHECKPOINT: &str = "high watermark on disk is old";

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

/// Returns the step that must come before a proposal, because Kafka's leader has a request for another partition in flight.
pub(super) fn step_before(action: &Action<Kafka>, model: Model<'_>, kafka: &Driver<'_>) -> Option<Action<Kafka>> {
    let (Action::Deliver(Slot::Queue(from, to, lane)) | Action::Environment(Event::Late(from, to, lane))) = *action
    else {
        return None;
    };
    let (Node::Broker(leader), Some(Msg::AlterPartition(proposal))) = (from, model.messages(from, to, lane).first())
    else {
        return None;
    };
    let (_, call) = kafka.awaited(to_controller(leader, Api::AlterPartition), |_| true)?;
    let partitions = &call.request.partitions;
    let other = partitions
        .first()
        .filter(|_| partitions.iter().all(|own| own.partition != proposal.partition))?;
    next_on_connection(model, leader, other.partition)
}

/// Returns the step that Kafka's classes have taken together with the last one: one request has the directories of all partitions
/// of a broker, and one batch of metadata has their changes.
pub(super) fn step_after(model: Model<'_>, kafka: &Driver<'_>, memory: &mut Memory) -> Option<Action<Kafka>> {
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
        let is_placement = |record: &Record| matches!(record, Record::Placed(..));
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
