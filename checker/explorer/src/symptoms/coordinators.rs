//! The symptoms of a group or transaction coordinator, and of an application against it.

use std::mem::{Discriminant, discriminant};

use models::coordinator::group::Phase;
use models::coordinator::group::member::Stage;
use models::coordinator::txn::TransactionState;
use models::state::application::{Attempt, Numbering, Position, Subscriber, Task, TxnRequest};
use models::state::client::Work;
use models::state::coordinator::{Coordinator, Delivery};
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, ClientId, Partition};

use super::state::{State, Symptoms};

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum OfCoordinator {
    Current,
    /// Its partition has a later leader epoch.
    Replaced,
    /// It has coordinated in an earlier leader epoch, and has not dropped all of that.
    Leftover,
    Loading,
    /// Its records are not replicated yet.
    WritesWait,
    Group(Phase),
    HasOffsets,
    HasPendingOffsets,
    Transaction(Discriminant<TransactionState>),
    TransitionPending,
    Marker(Discriminant<Delivery>),
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum OfApplication {
    Stage(Discriminant<Stage>),
    Task(Discriminant<Task>),
    OwnsPartitions,
    HasRead,
    /// The coordinator has another generation for this member, or does not have the member.
    OldGeneration,
    Request(Discriminant<TxnRequest>),
    Batch(Discriminant<Attempt>),
    InTransaction,
    HasEndedTransaction,
    HasFailed,
    /// The coordinator has another epoch for its producer id.
    OldProducerEpoch,
}

fn coordinator<'w>(state: &State<'w>, broker: BrokerId, partition: Partition) -> &'w Coordinator {
    let Value::Coordinator(coordinator) = state.world.get(Slot::Coordinator(broker, partition)) else {
        panic!("the slot of a coordinator has one")
    };
    coordinator
}

/// Returns no symptom for a broker that has nothing of this coordinator.
pub fn of_coordinator(state: &State<'_>, broker: BrokerId, partition: Partition) -> Symptoms<OfCoordinator> {
    let (own, mut found) = (coordinator(state, broker, partition), Symptoms::new());
    let current = state.metadata.partition(partition).map(|current| current.leader_epoch);
    found.add_some(own.epoch, |epoch| {
        if Some(epoch) == current {
            OfCoordinator::Current
        } else {
            OfCoordinator::Replaced
        }
    });
    found.add_if(own.slot.leftover.is_some(), OfCoordinator::Leftover);
    found.add_if(own.slot.loading, OfCoordinator::Loading);
    found.add_if(!own.writes.is_empty(), OfCoordinator::WritesWait);
    for hosted in own.groups.values() {
        found.add_some(hosted.group.membership.phase(), OfCoordinator::Group);
        found.add_if(!hosted.group.offsets.committed.is_empty(), OfCoordinator::HasOffsets);
        found.add_if(
            !hosted.group.offsets.pending.is_empty(),
            OfCoordinator::HasPendingOffsets,
        );
    }
    for hosted in own.transactions.values() {
        let metadata = hosted.transaction.metadata.as_ref();
        found.add_some(metadata, |metadata| {
            OfCoordinator::Transaction(discriminant(&metadata.state))
        });
        found.add_if(hosted.transaction.is_pending(), OfCoordinator::TransitionPending);
        for (_, delivery) in hosted.markers.values() {
            found.add(OfCoordinator::Marker(discriminant(delivery)));
        }
    }
    found
}

pub fn of_application(
    state: &State<'_>,
    id: ClientId,
    (broker, partition): (BrokerId, Partition),
) -> Symptoms<OfApplication> {
    let (coordinator, mut found) = (coordinator(state, broker, partition), Symptoms::new());
    if let Work::Application(application) = &state.client(id).work {
        if let Some(subscriber) = application.job.subscriber() {
            add_member(subscriber, coordinator, &mut found);
        }
        if let Some(numbering) = application.job.numbering() {
            add_producer(numbering, coordinator, &mut found);
        }
    }
    found
}

fn add_member(subscriber: &Subscriber, coordinator: &Coordinator, found: &mut Symptoms<OfApplication>) {
    let member = &subscriber.member;
    found.add_if(subscriber.started, OfApplication::Stage(discriminant(&member.stage)));
    found.add_some(subscriber.task.as_ref(), |task| OfApplication::Task(discriminant(task)));
    found.add_if(!member.owned.is_empty(), OfApplication::OwnsPartitions);
    let has_read = |position: &Position| matches!(position, Position::At(offset) if offset.0 > 0);
    found.add_if(subscriber.positions.values().any(has_read), OfApplication::HasRead);
    let mut groups = coordinator.groups.values().map(|hosted| &hosted.group.membership);
    let is_current = groups.any(|membership| membership.member_generation(&member.id) == member.generation);
    found.add_if(
        !coordinator.groups.is_empty() && !is_current,
        OfApplication::OldGeneration,
    );
}

fn add_producer(numbering: &Numbering, coordinator: &Coordinator, found: &mut Symptoms<OfApplication>) {
    found.add_some(numbering.request.as_ref(), |request| {
        OfApplication::Request(discriminant(request))
    });
    for batch in &numbering.batches {
        found.add(OfApplication::Batch(discriminant(&batch.attempt)));
    }
    found.add_if(!numbering.added.is_empty(), OfApplication::InTransaction);
    found.add_if(numbering.ended > 0, OfApplication::HasEndedTransaction);
    found.add_if(numbering.failed, OfApplication::HasFailed);
    let mut stored = coordinator
        .transactions
        .values()
        .filter_map(|hosted| hosted.transaction.metadata.as_ref());
    let is_old = numbering
        .producer
        .is_some_and(|own| stored.any(|stored| stored.producer.id == own.id && stored.producer != own));
    found.add_if(is_old, OfApplication::OldProducerEpoch);
}
