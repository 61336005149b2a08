//! Shows a run to the recorder of `sim-explain`, which finds the changes and the facts that the viewer draws.

mod flights;

use checker::losses::{LostCopy, Reason};
use models::Kafka;
use models::fact::Fact as Judged;
use models::state::slots::Slot;
use models::terms::ids::{Node, Partition, RecordId};
use models::terms::{Event as Fault, Thread, Timer as ModelTimer};
use sim_core::{Action as ModelAction, Op, Scratch};
use sim_explain::stream::{Cause, Fact, Party, Recorder, Selection, Step, Stream};

use crate::action::Action;
use crate::observed::{ObservedRun, ObservedStep, Promise};
use flights::{Flights, lane};

/// Returns the partition that the violation of a run is about, or else the first one that has changed.
pub fn main_partition(run: &ObservedRun) -> Partition {
    let about = run
        .violated
        .as_ref()
        .map(|violated| violated.about.as_str())
        .unwrap_or_default();
    let config = run.config();
    let of_record = run
        .promises(run.last())
        .find(|promise| promise.record.to_string() == about);
    let is_named = |candidate: &Partition| candidate.to_string() == about || config.partition_name(*candidate) == about;
    let has_changed =
        |candidate: &Partition| run.cluster(0).partitions[candidate] != run.cluster(run.last()).partitions[candidate];
    let named = of_record
        .map(|promise| promise.partition)
        .or_else(|| config.all_partitions().find(is_named));
    named
        .or_else(|| config.all_partitions().find(has_changed))
        .unwrap_or(Partition(0))
}

/// Returns the stream of a partition. It has one step for each step of the run.
pub fn stream(run: &ObservedRun, partition: Partition) -> Stream {
    let selection = Selection {
        partition: Some(run.config().partition_name(partition)),
        release: None,
    };
    let mut recorder = Recorder::new(selection, &run.world(0), None, 0, &|record| record.to_string());
    let mut flights = Flights::new(run.config(), partition);
    let mut steps = Vec::new();
    for step in run.steps() {
        let mut recorded = record(&mut recorder, step, partition);
        flights.follow(step, &mut recorded);
        steps.push(recorded);
    }
    let losses = pending_losses(run, partition, &steps);
    if let Some(last) = steps.last_mut() {
        last.facts.extend(losses);
    }
    // The recorder looks for a deleted record below the log start, where only a log of the model still has it.
    for step in &mut steps {
        let number = step.step;
        step.facts
            .retain(|fact| !matches!(fact, Fact::Lost { record, .. } if was_deleted(run, record, number)));
    }
    // The queues of the world are those of a settled model, and say nothing about Kafka's classes.
    let start = Step {
        sent: Vec::new(),
        ..recorder.stream.start
    };
    Stream { start, steps }
}

/// Returns a step without its messages.
fn record(recorder: &mut Recorder, step: ObservedStep<'_>, partition: Partition) -> Step {
    let world = step.run.world(step.number);
    let cause = cause(step, partition);
    let action = action_of_model(step, &cause, partition);
    let mut scratch = Scratch::default();
    scratch.written.extend(0..world.slots().len());
    for (node, fact) in &step.effects.facts {
        scratch.ops.push((Slot::Ledger, Op::Record(*node, fact.clone())));
    }
    recorder.record(&world, &scratch, &action, None, &|record: RecordId| record.to_string());
    Step {
        step: step.number,
        cause,
        ..recorder.stream.steps.pop().unwrap_or_default()
    }
}

/// Returns an action of the model that removes records for the same reason as a step. The recorder reads nothing else from it.
fn action_of_model(step: ObservedStep<'_>, cause: &Cause, partition: Partition) -> ModelAction<Kafka> {
    let truncating = step.effects.facts.iter().find_map(|fact| match fact {
        (Node::Broker(id), Judged::Truncated { .. }) => Some(*id),
        _ => None,
    });
    match (cause, step.action, truncating) {
        (Cause::Fault(fault), ..) => ModelAction::Environment(*fault),
        (_, Action::Response(link), _) => ModelAction::Deliver(Slot::Queue(link.to, link.from, lane(*link, partition))),
        // No release of these classes truncates to its own high watermark, which any other action would mean.
        (.., Some(id)) => ModelAction::Fire(Node::Broker(id), ModelTimer::Continue(partition, Thread::Fetcher, id)),
        (.., None) => ModelAction::Fire(Node::Controller, ModelTimer::Idle),
    }
}

/// Returns the cause of a step in which no message of the partition arrives.
fn cause(step: ObservedStep<'_>, partition: Partition) -> Cause {
    let timer = |node, timer| Cause::Timer { node, timer };
    Cause::Fault(match *step.action {
        Action::Kill(id) => Fault::Kill(id),
        Action::Power(id, _) | Action::PowerLogs(id, _) => Fault::Power(id),
        Action::PowerAll(_) => Fault::PowerAll,
        Action::Wipe(id) => Fault::Wipe(id),
        Action::Disk(id, event) => Fault::Disk(id, event),
        Action::Roll(id, _) => {
            return Cause::Command {
                node: Party::Broker(id),
                command: "roll a segment".to_owned(),
            };
        }
        Action::Stop(id) => Fault::Stop(id),
        Action::Start(id) => Fault::Start(id),
        Action::Pause(id) => Fault::Pause(id),
        Action::Resume(id) => Fault::Resume(id),
        Action::Cut(a, b) => Fault::Cut(a, b),
        Action::CutOneWay(from, to) => Fault::CutOneWay(from, to),
        Action::Heal(a, b) => Fault::Heal(a, b),
        Action::Reset(link) => Fault::Reset(link.from, link.to, lane(link, partition)),
        Action::Late(link) => Fault::Late(link.from, link.to, lane(link, partition)),
        Action::SessionEnds(id) => return timer(Party::Controller, ModelTimer::Session(id)),
        Action::Lag {
            leader,
            partition,
            follower,
        } => {
            return timer(Party::Broker(leader), ModelTimer::Lag(partition, follower));
        }
        Action::Command(_) | Action::Move(..) | Action::Set(_) => {
            // The caption needs an order: "sets" becomes "set".
            let command = step.line().trim_start_matches("the operator ").replacen("s ", " ", 1);
            return Cause::Command {
                node: Party::Controller,
                command,
            };
        }
        Action::Request(_) | Action::LateRequest(_) | Action::Response(_) | Action::Timeout(_) => {
            return Cause::Network;
        }
        Action::Metadata(..) | Action::Fire(..) | Action::Controller(_) | Action::Send(..) => {
            return Cause::Network;
        }
        Action::Stall(..) | Action::Continue(_) | Action::Settle => return Cause::Network,
        Action::Overtake(..) | Action::DeleteAt(..) | Action::KeepSegments(..) => return Cause::Network,
    })
}

/// Returns the losses that no step has reported. A run can end with an election, before the elected broker has learned of it.
fn pending_losses(run: &ObservedRun, partition: Partition, steps: &[Step]) -> Vec<Fact> {
    let loss = |promise: Promise| {
        let name = promise.record.to_string();
        let mut copies = Vec::new();
        for fact in steps.iter().flat_map(|step| &step.facts) {
            match fact {
                Fact::Lost { record, .. } if *record == name => return None,
                Fact::Removed {
                    broker, record, cause, ..
                } if record.name == name => copies.push(LostCopy {
                    broker: *broker,
                    exclusion: None,
                    removal: Some(cause.clone()),
                }),
                _ => {}
            }
        }
        Some(Fact::Lost {
            partition: run.config().partition_name(partition),
            record: name,
            offset: promise.offset,
            promised: run.violated.is_some(),
            reason: Reason::Protocol,
            copies,
        })
    };
    run.promises(run.last())
        .filter(|promise| {
            promise.is_acknowledgement && promise.partition == partition && run.has_lost(run.last(), promise)
        })
        .filter_map(loss)
        .collect()
}

/// Returns true if an operator or retention has deleted the record with this name within this number of steps.
fn was_deleted(run: &ObservedRun, record: &str, steps: usize) -> bool {
    let mut promises = run
        .promises(steps)
        .filter(|promise| promise.record.to_string() == record);
    promises.any(|promise| {
        let later = run.steps().take(steps).skip(promise.step - 1);
        later.flat_map(|step| &step.effects.facts).any(|(_, fact)| match fact {
            Judged::Purged { partition, below, .. } => *partition == promise.partition && *below > promise.offset,
            _ => false,
        })
    })
}
