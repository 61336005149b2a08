//! The events of a trace by which signatures recognise it.

use std::collections::BTreeSet;

use models::client::{Client, Work};
use models::coordinator::CoordinatorError;
use models::coordinator::group::member::Stage;
use models::fact::Fact;
use models::levels::Feature;
use models::message::upgrade::UpgradeCommand;
use models::message::{Command, Msg};
use models::settle::settled;
use models::state::ledger::Ledger;
use models::state::slots::{Slot, Value};
use models::terms::tiered::{TierChange, TierCommand, TierFact};
use models::terms::{Acks, BrokerId, Choice, Code, Event, Fault, Lane, Node, Partition};
use models::{Kafka, World, authority};
use serde::Deserialize;
use sim_core::trace::perform;
use sim_core::{Action, Op, Scratch};

use crate::case::Case;
use crate::migration_marks::{MigrationMark, MigrationMarks};

/// A kind of event in a trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
pub enum Mark {
    /// An operator starts, changes or cancels a reassignment.
    Reassignment,
    /// An operator sets `min.insync.replicas` to any value.
    MinIsrSet,
    /// An operator sets `min.insync.replicas` to a higher value.
    MinIsrRaised,
    TopicCreated,
    PartitionsAdded,
    /// The disk of a broker is replaced.
    Wipe,
    /// A timeout of a running node expires.
    Timeout,
    /// A request of a client is handled after its connection has closed.
    LateClientRequest,
    /// An ISR proposal is handled after its connection has closed.
    LateProposal,
    /// The controller rejects an ISR proposal with `INELIGIBLE_REPLICA`.
    IneligibleReplica,
    /// With ZooKeeper, a request of the controller is handled after its connection has closed.
    LateControllerRequest,
    /// With ZooKeeper, the controller sees the restart of a broker that has lost records, and the broker is still in an ISR.
    LossyMemberOfIsr,
    /// With KRaft but without ELR, such a broker registers, and stays in an ISR as its last member.
    LossyMemberWithoutElr,
    UncleanElection,
    /// A broker that is not in the ISR is elected.
    ElectionOutsideIsr,
    /// A leader commits a record without a follower.
    CommittedAlone,
    /// A producer with `acks=1` gets its acknowledgement.
    AckedByLeaderAlone,
    /// As many disks have lost an acknowledged record as it had promised copies.
    CopiesLost,
    /// A member of a group has ended with `FENCED_INSTANCE_ID`.
    InstanceFenced,
    /// A leader begins to copy a segment to the remote store.
    RemoteSegment,
    /// A follower empties its log for a rebuild, but does not complete it.
    UnfinishedRebuild,
    /// An operator sets `remote.storage.enable=false`.
    RemoteStorageDisabled,
    /// An operator raises `eligible.leader.replicas.version`.
    ElrTurnedOn,
    /// An operator lowers it.
    ElrTurnedOff,
    /// An event of the migration from ZooKeeper to KRaft.
    Migration(MigrationMark),
}

/// Returns the marks of a trace.
pub(crate) fn marks(case: &Case) -> BTreeSet<Mark> {
    let built = case.built();
    let (mut world, mut scratch) = (settled(&built.config), Scratch::default());
    let mut marks = BTreeSet::new();
    let mut rebuilding = BTreeSet::new();
    let mut migration = MigrationMarks::of(&world);
    for decision in &case.found.decisions {
        marks.extend(of_action(&world, &decision.action));
        let (outsiders, lossy) = (replicas_outside_isrs(&world), lossy_members_of_isrs(&world));
        if perform(&mut world, decision, &mut scratch).is_err() {
            break;
        }
        let has_registered = lossy.iter().any(|broker| !ledger(&world).is_lossy(*broker));
        marks.extend((has_registered && built.config.has_zookeeper()).then_some(Mark::LossyMemberOfIsr));
        marks.extend((has_registered && is_kraft_without_elr(&world)).then_some(Mark::LossyMemberWithoutElr));
        marks.extend(is_any_leader(&world, &outsiders).then_some(Mark::ElectionOutsideIsr));
        marks.extend(scratch.ops.iter().filter_map(|(_, op)| of_effect(op)));
        note_rebuilds(&scratch, &mut rebuilding);
        if let Some(migration) = &mut migration {
            migration.follow(&decision.action, &scratch, &world);
        }
    }
    let of_migration = migration.into_iter().flat_map(|migration| migration.finish(&world));
    marks.extend(of_migration.map(Mark::Migration));
    marks.extend((!rebuilding.is_empty()).then_some(Mark::UnfinishedRebuild));
    marks.extend(has_lost_copies(&world).then_some(Mark::CopiesLost));
    marks.extend(has_fenced_instance(&world).then_some(Mark::InstanceFenced));
    marks
}

/// Returns the marks of an action that is about to happen.
fn of_action(world: &World<'_>, action: &Action<Kafka>) -> Vec<Mark> {
    let setting = |values: &[_]| {
        let is_raised =
            |(topic, value): &(_, u8)| authority(world).topic(*topic).is_some_and(|now| now.min_isr < *value);
        let raised = values.iter().any(is_raised).then_some(Mark::MinIsrRaised);
        raised.into_iter().chain([Mark::MinIsrSet]).collect()
    };
    match action {
        Action::Command(_, Command::Reassign(..) | Command::CancelReassignment(_)) => vec![Mark::Reassignment],
        Action::Command(_, Command::SetMinIsr { values, .. }) => setting(values),
        Action::Command(_, Command::AlterTopic(topic, settings)) => setting(&[(*topic, settings.min_isr)]),
        Action::Command(_, Command::CreateTopic(_)) => vec![Mark::TopicCreated],
        Action::Command(_, Command::AddPartitions(..)) => vec![Mark::PartitionsAdded],
        Action::Command(_, Command::Tier(_, TierCommand::Alter(TierChange::Enable(false)))) => {
            vec![Mark::RemoteStorageDisabled]
        }
        Action::Command(_, Command::Upgrade(UpgradeCommand::UpdateFeatures(request))) => {
            let elr = request.updates.iter().filter(|(feature, _)| *feature == Feature::Elr);
            elr.map(|(_, level)| match level {
                0 => Mark::ElrTurnedOff,
                _ => Mark::ElrTurnedOn,
            })
            .collect()
        }
        Action::DeliverOverdue(Slot::Queue(_, _, Lane::Channel)) => vec![Mark::LateControllerRequest],
        Action::DeliverOverdue(Slot::Queue(_, _, Lane::Alter(_))) => vec![Mark::LateProposal],
        Action::DeliverOverdue(Slot::Queue(Node::Client(_), ..)) => vec![Mark::LateClientRequest],
        Action::Environment(Event::Wipe(_)) => vec![Mark::Wipe],
        _ => Vec::new(),
    }
}

fn of_effect(op: &Op<Kafka>) -> Option<Mark> {
    match op {
        Op::Push(Msg::Altered(altered)) if altered.result == Err(Code::IneligibleReplica) => {
            Some(Mark::IneligibleReplica)
        }
        Op::Record(_, Fact::Tier(_, TierFact::CopyStarted(_))) => Some(Mark::RemoteSegment),
        Op::Spend(Fault::Expiry) => Some(Mark::Timeout),
        Op::Record(_, Fact::Decided { choice, .. }) if *choice == Choice::Unclean => Some(Mark::UncleanElection),
        Op::Record(_, Fact::Committed { quorum, .. }) if quorum.len() == 1 => Some(Mark::CommittedAlone),
        Op::Record(_, Fact::Acked { acks, .. }) if *acks == Acks::Leader => Some(Mark::AckedByLeaderAlone),
        _ => None,
    }
}

fn note_rebuilds(scratch: &Scratch<Kafka>, rebuilding: &mut BTreeSet<(Node, Partition)>) {
    for (_, op) in &scratch.ops {
        match op {
            Op::Record(node, Fact::Tier(partition, TierFact::Emptied(_))) => rebuilding.insert((*node, *partition)),
            Op::Record(node, Fact::Tier(partition, TierFact::Rebuilt)) => rebuilding.remove(&(*node, *partition)),
            _ => continue,
        };
    }
}

fn replicas_outside_isrs(world: &World<'_>) -> Vec<(Partition, BrokerId)> {
    let mut outsiders = Vec::new();
    for (partition, state) in authority(world).partitions() {
        let outside = state.replicas.iter().filter(|replica| !state.isr.contains(replica));
        outsiders.extend(outside.map(|replica| (partition, *replica)));
    }
    outsiders
}

fn is_any_leader(world: &World<'_>, replicas: &[(Partition, BrokerId)]) -> bool {
    let mut partitions = authority(world).partitions();
    partitions.any(|(partition, state)| {
        state
            .leader
            .is_some_and(|leader| replicas.contains(&(partition, leader)))
    })
}

/// Returns the members of ISRs that have lost data, and have not registered since.
fn lossy_members_of_isrs(world: &World<'_>) -> Vec<BrokerId> {
    let members = authority(world)
        .partitions()
        .flat_map(|(_, state)| state.isr.iter().copied());
    members.filter(|broker| ledger(world).is_lossy(*broker)).collect()
}

fn is_kraft_without_elr(world: &World<'_>) -> bool {
    !world.config().has_zookeeper() && authority(world).levels(world.config()).get(Feature::Elr) == 0
}

fn ledger<'w>(world: &'w World<'_>) -> &'w Ledger {
    match world.get(Slot::Ledger) {
        Value::Ledger(ledger) => ledger,
        other => panic!("the slot of the ledger holds {other:?}"),
    }
}

fn has_lost_copies(world: &World<'_>) -> bool {
    let partitions = world.config().all_partitions();
    let mut promises = partitions.flat_map(|partition| ledger(world).promises(partition).acked.values());
    promises.any(|promise| !promise.holds())
}

fn has_fenced_instance(world: &World<'_>) -> bool {
    world.values().iter().any(|value| match value {
        Value::Client(Client {
            work: Work::Application(application),
            ..
        }) => {
            let stage = application.job.subscriber().map(|subscriber| &subscriber.member.stage);
            stage == Some(&Stage::Failed(CoordinatorError::FencedInstanceId))
        }
        _ => false,
    })
}
