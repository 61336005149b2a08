//! The events of a trace by which signatures recognise it.

use std::collections::BTreeSet;

use checker::explore::Found;
use checker::losses::{CopyLossCause, Premise, Removal, premise};
use checker::properties::shared;
use checker::quiescence::{Alone, Order, let_alone};
use models::config::{MessageFormat, TimeModel};
use models::coordinator::CoordinatorError;
use models::coordinator::group::Request;
use models::coordinator::group::member::Stage;
use models::fact::{DiskFact, Fact, Stored};
use models::levels::{Feature, UpdateKind, check_update};
use models::message::coordination::Call;
use models::message::upgrade::UpgradeCommand;
use models::message::{Command, Msg};
use models::replication::remote_store;
use models::state::client::{Client, Work};
use models::state::ledger::{Excuse, Ledger};
use models::state::log::Log;
use models::state::replica::{Replica, Role};
use models::state::slots::{Slot, Value};
use models::terms::disks::{Damage, DirectoryChange, DiskEffect, DiskEvent, FileFault, LogCommand};
use models::terms::faults::Fault;
use models::terms::ids::{BrokerId, Node, Offset, Partition};
use models::terms::tiered::{TierChange, TierCommand, TierFact};
use models::terms::{Batch, Choice, Code, Event, Header, Lane, Stamp, Timer, UncleanElection};
use models::world::authority;
use models::{Kafka, World};
use serde::Deserialize;
use sim_cluster::state::{client_state, life, replica_log};
use sim_core::trace::perform;
use sim_core::{Action, Op, Scratch};
use sim_formats::build::ClusterSetup;

use crate::diagnosis::case::ends_in_a_cycle;
use crate::diagnosis::migration_marks::{MigrationMark, MigrationMarks, holding};
use crate::diagnosis::skips::Skips;

/// A kind of event in a trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
pub enum Mark {
    /// An operator starts, changes or cancels a reassignment.
    Reassignment,
    /// An operator sets `min.insync.replicas` to any value.
    MinIsrSet,
    /// An operator sets `min.insync.replicas` to a higher value.
    MinIsrRaised,
    /// An operator sets `min.insync.replicas` while some partition has an ELR.
    MinIsrSetWithElr,
    TopicCreated,
    PartitionsAdded,
    /// The disk of a broker is replaced.
    Wipe,
    /// A wipe or a reassignment gives a partition an empty replica.
    EmptyReplica,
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
    /// It also counts if ELR is turned on before that member registers, because the other replicas do not become eligible then.
    LossyMemberWithoutElr,
    UncleanElection,
    /// A broker that is not in the ISR is elected.
    ElectionOutsideIsr,
    /// Such a broker is elected after a loss on its disk.
    ElectedAfterLoss,

    /// A leader commits a record without a follower.
    CommittedAlone,
    /// The record of the violation was acknowledged with `acks=1`, and never committed.
    NotCommitted,
    /// As many promised copies of that record were destroyed as there were.
    CopiesLost,
    /// That record is lost with the last known leader, after as many unclean shutdowns as it had promised copies.
    LostWithLastKnownLeader,
    /// That record was committed before an unclean election.
    LostByUncleanElection,
    /// The violation is about no record that has an excuse.
    NoExcuse,
    /// In the end, a partition that allows unclean elections has no leader.
    UncleanElectionIsDue,
    /// A follower truncates a committed record to its own high watermark.
    TruncatedToHighWatermark,
    /// It does so in a topic whose message format has no leader epochs. A fetch in flight may commit the record only afterwards.
    TruncatedWithoutEpochs,
    /// A replica joins the ISR without a committed record, although its disk has lost nothing.
    AdmittedBehind,
    /// After a loss on its disk, a replica joins the ISR without a record that is committed, or that its leader believes it has.
    AdmittedAfterLoss,
    /// A replica joins the ISR although its broker is down, is not registered, is fenced, or shuts down.
    AdmittedInactive,
    /// The cluster has ZooKeeper.
    ZooKeeper,
    /// A partition has more replicas than the first one of its topic.
    LargerThanFirstPartition,
    /// The preferred read replica of a consumer expires while a fetch is in flight.
    ReadReplicaExpiredInFlight,
    /// In the end, a broker has a later epoch of the quorum than the leader of the quorum.
    ObserverAheadOfLeader,
    /// A member of a group has ended with `FENCED_INSTANCE_ID`.
    InstanceFenced,
    /// A member of a group has ended with `UNRELEASED_INSTANCE_ID`, although no other client has its instance id.
    OwnInstanceUnreleased,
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
    /// Metadata makes a leader drop its pending ISR change, although its partition epoch stays the same.
    DroppedProposal,
    /// The record of the violation was deleted before the replica that now leads has fetched it.
    SkippedByLeader,
    /// The registration of an earlier process of a broker replaces that of a later one.
    LateRegistration,
    /// A follower ignores offsets that its fetch session does not send again.
    IgnoredOffsets,
    /// A disk raises the base offset of a batch.
    RaisedOffset,
    /// A start on a full disk empties an intact segment.
    EmptiedOnFullDisk,
    /// A start replaces a log by the copy of an unfinished move.
    CopyAdopted,
    /// A replica enters the ISR although the controller knows that its directory is offline.
    OfflineInIsr,
    /// A directory leaves `log.dirs`.
    DroppedDirectory,
    /// A power loss leaves the file of a segment behind a gap.
    GapAfterPowerLoss,
    /// A replica ends its move to another log directory.
    MovedReplica,
    /// A wipe, a replaced or dropped directory, or a move gives a replica another log directory.
    OtherDirectory,
    /// A disk damages, loses or misstates a record without an error, in another way than by its offset.
    DamagedRecord,
    /// The record of the violation was committed after a deletion, and an electable replica still has that log start offset above it.
    BelowKeptLogStart,
    /// A voter of a static quorum votes with a replaced disk, or forgets with its disk an epoch that another voter has not reached.
    WipedVoter,
    /// After that, an epoch of the quorum has two leaders, or a committed entry is lost.
    BrokenQuorum,
    /// The `ConsumerGroupHeartbeat` with which a member joins is handled after its connection has closed.
    LateFirstHeartbeat,
    /// A broker that an operator has unregistered registers again, and leaves an ELR for that.
    UnregisteredLeftElr,
    /// A consumer continues after another record than it has read, and that record is deleted.
    ContinuedAtLogStart,
    /// A consumer continues after another record than it has read, and that record has an older leader epoch.
    ContinuedInOlderEpoch,
    /// The record of the violation is deleted. A remote segment begins at or before it, but none has a leader epoch for it.
    DeletedInRemoteGap,
    /// A complete replica does not lead, but each partition to which Kafka promises a leader has one.
    NoEligibleReplica,
    /// The controller refuses an upgrade that it would accept without the nodes that are down.
    RunningNodesSupportUpgrade,
    /// A ZooKeeper-mode controller handles the end of a broker that is in an ISR, but not in its cached copy.
    MissedInCachedIsr,
    /// The first batch of a producer that a partition ever stores has a sequence number above 0, and follows other records.
    LaterBatchStoredFirst,
}

impl Mark {
    /// Returns the mark of what has happened to the files of a replica.
    pub fn of_disk(fact: &DiskFact) -> Option<Self> {
        match fact.effect {
            DiskEffect::Fault(FileFault::Damage(_, Damage::Offset)) => Some(Self::RaisedOffset),
            DiskEffect::EmptiedOnFullDisk => Some(Self::EmptiedOnFullDisk),
            DiskEffect::CopyAdopted => Some(Self::CopyAdopted),
            DiskEffect::Moved(_) => Some(Self::MovedReplica),
            effect => (effect.is_silent_damage() && !fact.records.is_empty()).then_some(Self::DamagedRecord),
        }
    }

    /// Returns the mark of the accepted risk that excuses a loss.
    pub fn of_premise(premise: Premise) -> Option<Self> {
        match premise {
            Premise::NotCommitted => Some(Self::NotCommitted),
            Premise::Committed(Excuse::CopiesDestroyed { .. }) => Some(Self::CopiesLost),
            Premise::Committed(Excuse::UncleanShutdowns { .. }) => Some(Self::LostWithLastKnownLeader),
            Premise::Committed(Excuse::UncleanElection) => Some(Self::LostByUncleanElection),
            _ => None,
        }
    }
}

/// Collects the marks of a run, step by step.
#[derive(Default)]
struct Marks {
    found: BTreeSet<Mark>,
    rebuilding: BTreeSet<(Node, Partition)>,
    /// The replicas whose disks have lost anything.
    damaged: BTreeSet<(Partition, BrokerId)>,
    truncated_without_epochs: Vec<(Partition, Stored)>,
    /// The ids of the producers from which some replica of a partition has ever stored a batch.
    stored_producers: BTreeSet<(Partition, i64)>,
    skips: Skips,
    migration: Option<MigrationMarks>,
}

/// Returns the marks of a trace.
pub(crate) fn marks_in(built: &ClusterSetup, run: &Found) -> BTreeSet<Mark> {
    let (mut world, mut scratch) = (crate::diagnosis::case::first_world(built), Scratch::default());
    let mut marks = Marks {
        found: BTreeSet::from_iter(built.config.has_zookeeper().then_some(Mark::ZooKeeper)),
        migration: MigrationMarks::of(&world),
        ..Marks::default()
    };
    for (id, partition) in shared::replicas(world.config()) {
        let batches = replica_log(&world, id, partition).into_iter().flat_map(Log::batches);
        let producers = batches.filter_map(|batch| Some((partition, stamp_of(batch)?.producer.id)));
        marks.stored_producers.extend(producers);
    }

    // This world follows one step behind, because a copy of each changed log would cost more with each record.
    let (mut before, mut of_before) = (world.clone(), Scratch::default());
    for decision in &run.decisions {
        if perform(&mut world, decision, &mut scratch).is_err() {
            break;
        }
        marks.follow(&before, &decision.action, &scratch, &world);
        perform(&mut before, decision, &mut of_before).expect("the other world has just made this step");
    }
    // A shrunk trace ends as soon as a cycle is inevitable, so the cause can be among the steps that follow by themselves.
    if built.config.pace == TimeModel::Free && ends_in_a_cycle(built, run) {
        let_alone(&mut world, &mut scratch, Order::Canonical, |after, scratch, action| {
            marks.follow(&before, action, scratch, after);
            before.set_values(after.values().to_vec());
            Alone::GoesOn
        });
    }
    marks.found.extend(match run.violation.property {
        "complete-replica-leads" if has_promised_leaders(&world) => Some(Mark::NoEligibleReplica),
        "upgrade-ends" if running_nodes_support_upgrade(&world) => Some(Mark::RunningNodesSupportUpgrade),
        _ => None,
    });
    marks.finish(&world, &run.violation.failure.about)
}

impl Marks {
    fn follow(&mut self, before: &World<'_>, action: &Action<Kafka>, scratch: &Scratch<Kafka>, after: &World<'_>) {
        let outsiders = replicas_outside_isrs(before);
        let damaged_outsiders = Vec::from_iter(outsiders.iter().copied().filter(|id| self.damaged.contains(id)));
        let mut registered = lossy_members_of_isrs(before);
        registered.retain(|id| !ledger(after).is_lossy(*id));
        let has_lossy_member = !registered.is_empty() && after.config().has_zookeeper();
        let is_lossy_without_elr = if is_kraft_without_elr(after) {
            self.damaged.iter().any(|(_, id)| registered.contains(id))
        } else {
            is_kraft_without_elr(before) && has_lossy_last_member(before)
        };
        let is_broken = self.found.contains(&Mark::WipedVoter) && is_quorum_broken(after);
        let conditions = [
            (Mark::LossyMemberOfIsr, has_lossy_member),
            (Mark::LossyMemberWithoutElr, is_lossy_without_elr),
            (Mark::ElectionOutsideIsr, is_any_leader(after, &outsiders)),
            (Mark::ElectedAfterLoss, is_any_leader(after, &damaged_outsiders)),
            (Mark::LargerThanFirstPartition, has_larger_partition(after)),
            (Mark::DroppedProposal, drops_proposal(before, action, after)),
            (Mark::LateRegistration, lowers_broker_epoch(before, after)),
            (Mark::IgnoredOffsets, has_ignored_offsets(after)),
            (Mark::GapAfterPowerLoss, leaves_gap(scratch, after)),
            (Mark::ContinuedAtLogStart, continues_at_log_start(scratch, after)),
            (Mark::ContinuedInOlderEpoch, continues_in_older_epoch(before, scratch)),
            (Mark::OfflineInIsr, admits_offline_replica(before, after)),
            (Mark::AdmittedInactive, admits_inactive_broker(before, after)),
            (Mark::MissedInCachedIsr, misses_member_of_isr(before, after)),
            (Mark::UnregisteredLeftElr, drops_unregistered_from_elr(before, after)),
            (Mark::WipedVoter, has_wiped_voter(before, after)),
            (Mark::BrokenQuorum, is_broken),
        ];
        self.found.extend(holding(conditions));
        self.found.extend(of_action(before, action));
        self.found
            .extend(scratch.ops.iter().filter_map(|(_, op)| of_effect(op)));
        self.note_removals(action, scratch, after);
        self.note_skips(before, after);
        self.note_first_batches(before, scratch, after);
        for replica in outsiders {
            let is_incomplete = is_incomplete_member(after, replica);
            if self.damaged.contains(&replica) && (is_incomplete || is_overrated_member(after, replica)) {
                self.found.insert(Mark::AdmittedAfterLoss);
            } else if is_incomplete {
                self.found.insert(Mark::AdmittedBehind);
            }
        }
        note_rebuilds(scratch, &mut self.rebuilding);
        if let Some(migration) = &mut self.migration {
            migration.follow(action, scratch, after);
        }
    }

    fn note_removals(&mut self, action: &Action<Kafka>, scratch: &Scratch<Kafka>, after: &World<'_>) {
        for (_, op) in &scratch.ops {
            let Op::Record(node, fact) = op else { continue };
            let Some(removal) = Removal::of(after, *node, fact, action) else {
                continue;
            };
            let promises = ledger(after).promises(removal.partition);
            let is_committed = |stored| promises.committed.values().any(|known| known.stored == stored);
            if matches!(removal.cause, CopyLossCause::OwnHighWatermark { .. })
                && after.config().topic_of(removal.partition).format == MessageFormat::WithoutEpochs
            {
                self.truncated_without_epochs
                    .extend(removal.records.iter().map(|stored| (removal.partition, *stored)));
            }
            match removal.cause {
                CopyLossCause::Power | CopyLossCause::Wipe | CopyLossCause::Directory(_) => {
                    self.damaged.insert((removal.partition, removal.broker));
                }
                CopyLossCause::OwnHighWatermark { .. } if removal.records.iter().copied().any(is_committed) => {
                    self.found.insert(Mark::TruncatedToHighWatermark);
                }
                CopyLossCause::OwnHighWatermark { .. }
                | CopyLossCause::Divergence { .. }
                | CopyLossCause::Otherwise => {}
                CopyLossCause::Files(_) | CopyLossCause::Skipped => {}
                CopyLossCause::BelowHighWatermark { .. } | CopyLossCause::LogStart { .. } => {}
            }
        }
    }

    fn note_skips(&mut self, before: &World<'_>, after: &World<'_>) {
        for (id, partition) in shared::replicas(after.config()) {
            if let Some((earlier, log)) = replica_log(before, id, partition).zip(replica_log(after, id, partition))
                && log.start() > earlier.end()
            {
                self.skips.note((id, partition), log.start());
            }
        }
    }

    fn note_first_batches(&mut self, before: &World<'_>, scratch: &Scratch<Kafka>, after: &World<'_>) {
        for place in &scratch.written {
            let (Slot::Log(id, partition), Value::Log(log)) = (after.slots()[*place], &after.values()[*place]) else {
                continue;
            };
            let earlier_end = replica_log(before, id, partition).map_or(Offset::ZERO, Log::end);
            for batch in log.batches_from(earlier_end) {
                if let Some(stamp) = stamp_of(batch)
                    && self.stored_producers.insert((partition, stamp.producer.id))
                    && stamp.sequence > 0
                    && batch.base > Offset::ZERO
                {
                    self.found.insert(Mark::LaterBatchStoredFirst);
                }
            }
        }
    }

    /// Returns all marks, with those of the last world. `subject` is what the violation is about.
    fn finish(mut self, world: &World<'_>, subject: &str) -> BTreeSet<Mark> {
        let of_migration = self.migration.into_iter().flat_map(|migration| migration.finish(world));
        self.found.extend(of_migration.map(Mark::Migration));
        let is_committed = |(partition, stored): &(Partition, Stored)| {
            ledger(world).promises(*partition).committed_at(stored.offset) == Some(stored)
        };
        let has_truncated_commit = self.truncated_without_epochs.iter().any(is_committed);
        let is_fenced = has_failed_member(world, CoordinatorError::FencedInstanceId);
        self.found.extend(holding([
            (Mark::UnfinishedRebuild, !self.rebuilding.is_empty()),
            (Mark::InstanceFenced, is_fenced),
            (Mark::OwnInstanceUnreleased, is_refused_for_own_instance(world)),
            (Mark::ObserverAheadOfLeader, has_observer_ahead(world)),
            (Mark::UncleanElectionIsDue, awaits_unclean_election(world)),
            (Mark::TruncatedWithoutEpochs, has_truncated_commit),
            (Mark::SkippedByLeader, self.skips.leader_has_skipped(world, subject)),
            (Mark::BelowKeptLogStart, is_below_kept_log_start(world, subject)),
            (Mark::DeletedInRemoteGap, is_in_remote_gap(world, subject)),
        ]));
        self.found
            .extend(premise(world, subject).map_or(Some(Mark::NoExcuse), Mark::of_premise));
        self.found
    }
}

fn stamp_of(batch: &Batch) -> Option<Stamp> {
    let Header::Data(stamp) = batch.header.as_deref()? else {
        return None;
    };
    Some(*stamp)
}

/// Returns the place of the record with this name, if an operator or the retention has deleted it.
pub(crate) fn deleted_at(world: &World<'_>, record: &str) -> Option<(Partition, Offset)> {
    world.config().all_partitions().find_map(|partition| {
        let promises = ledger(world).promises(partition);
        let mut deleted = promises.committed.range(..promises.purged);
        let (offset, _) = deleted.find(|(_, known)| known.stored.record.to_string() == record)?;
        Some((partition, *offset))
    })
}

fn is_in_remote_gap(world: &World<'_>, record: &str) -> bool {
    deleted_at(world, record).is_some_and(|(partition, offset)| {
        let store = remote_store(world, partition);
        let segments = || store.into_iter().flat_map(|store| store.metadata.segments());
        let mut parts = segments().flat_map(|segment| segment.parts());
        segments().any(|segment| segment.extent.base <= offset)
            && parts.all(|(_, part)| !(part.base..part.end).contains(&offset))
    })
}

fn continues_in_older_epoch(before: &World<'_>, scratch: &Scratch<Kafka>) -> bool {
    scratch.ops.iter().any(|(_, op)| {
        let Op::Record(Node::Client(id), Fact::Skipped { partition, at, .. }) = op else {
            return false;
        };
        let client = client_state(before, *id);
        let Work::Consumer(consuming) = &client.work else {
            return false;
        };
        let log = client
            .waits_for
            .and_then(|broker| replica_log(before, broker, *partition));
        let found = log.and_then(|log| log.at(Offset(at.0.checked_sub(1)?)));
        found
            .zip(consuming.last)
            .is_some_and(|((_, found), (_, read))| found < read)
    })
}

fn continues_at_log_start(scratch: &Scratch<Kafka>, after: &World<'_>) -> bool {
    scratch.ops.iter().any(|(_, op)| {
        matches!(op, Op::Record(_, Fact::Skipped { partition, at, .. }) if *at <= ledger(after).promises(*partition).purged)
    })
}

fn is_below_kept_log_start(world: &World<'_>, record: &str) -> bool {
    authority(world).partitions().any(|(partition, state)| {
        let promises = ledger(world).promises(partition);
        let log_of = |id: &BrokerId| replica_log(world, *id, partition);
        let mut named = promises
            .committed_after_deletion()
            .filter(|stored| stored.record.to_string() == record);
        named.any(|stored| {
            let hides = |log: &Log| stored.offset < log.start() && log.start() <= promises.purged;
            let has_record = |log: &Log| {
                stored.offset < log.local_base() || log.at(stored.offset) == Some((stored.record, stored.epoch))
            };
            // A follower that hides the record does not explain why the leader lacks it.
            let leader = state.leader.filter(|id| !ledger(world).is_lossy(*id));
            let is_leader_explained = leader
                .iter()
                .filter_map(log_of)
                .all(|log| hides(log) || has_record(log));
            is_leader_explained && promises.electable.iter().filter_map(log_of).any(hides)
        })
    })
}

pub(crate) fn drops_proposal(before: &World<'_>, action: &Action<Kafka>, after: &World<'_>) -> bool {
    let (Action::Deliver(Slot::Queue(_, Node::Broker(id), Lane::Metadata)) | Action::Environment(Event::Merge(id))) =
        action
    else {
        return false;
    };
    let proposal = |world: &World<'_>, partition| match world.get(Slot::Replica(*id, partition)) {
        Value::Replica(Replica {
            role: Role::Leader(leading),
            partition_epoch,
            ..
        }) => Some((*partition_epoch, leading.pending.is_some())),
        _ => None,
    };
    before
        .config()
        .hosted(*id)
        .any(|partition| match proposal(before, partition) {
            Some((epoch, true)) => proposal(after, partition) == Some((epoch, false)),
            Some((_, false)) | None => false,
        })
}

fn lowers_broker_epoch(before: &World<'_>, after: &World<'_>) -> bool {
    // A quorum can revert a registration, and has no late ones.
    let mut earlier = authority(before).brokers().iter();
    !after.config().has_quorum()
        && earlier.any(|(id, old)| authority(after).broker(*id).is_some_and(|new| new.epoch < old.epoch))
}

fn drops_unregistered_from_elr(before: &World<'_>, after: &World<'_>) -> bool {
    let (old, new) = (authority(before), authority(after));
    let registers = |id: &&BrokerId| old.broker(**id).is_none() && new.broker(**id).is_some();
    old.partitions().any(|(partition, earlier)| {
        let has_left = |id: &BrokerId| new.partition(partition).is_some_and(|state| !state.elr.contains(id));
        earlier.elr.iter().filter(registers).any(has_left)
    })
}

/// Whether a step adds a replica to an ISR for which the condition holds.
fn admits(before: &World<'_>, after: &World<'_>, condition: impl Fn(BrokerId, Partition) -> bool) -> bool {
    let (old, new) = (authority(before), authority(after));
    let mut partitions = after.config().all_partitions();
    partitions.any(|partition| {
        let (Some(earlier), Some(state)) = (old.partition(partition), new.partition(partition)) else {
            return false;
        };
        let mut admitted = state.isr.iter().filter(|id| !earlier.isr.contains(id));
        admitted.any(|id| condition(*id, partition))
    })
}

fn admits_offline_replica(before: &World<'_>, after: &World<'_>) -> bool {
    admits(before, after, |id, partition| {
        if after.config().has_zookeeper() {
            // ZooKeeper does not store which replicas are offline.
            matches!(before.get(Slot::Replica(id, partition)), Value::Replica(it) if it.has_failed_log)
        } else {
            authority(after).is_in_offline_directory(partition, id)
        }
    })
}

fn admits_inactive_broker(before: &World<'_>, after: &World<'_>) -> bool {
    admits(before, after, |id, _| {
        // ZooKeeper has no record of a controlled shutdown.
        let is_leaving = matches!(life(after, id).stage, models::state::broker::Stage::Leaving(_));
        !authority(after).is_active(id) || !life(after, id).is_up() || is_leaving
    })
}

fn misses_member_of_isr(before: &World<'_>, after: &World<'_>) -> bool {
    before.values().iter().zip(after.values()).any(|values| {
        let (Value::KafkaController(old), Value::KafkaController(new)) = values else {
            return false;
        };
        let (Some(old), Some(new)) = (&old.active, &new.active) else {
            return false;
        };
        let has_ended = |id: &&BrokerId| old.cluster.broker(**id).is_some() && new.cluster.broker(**id).is_none();
        authority(after).partitions().any(|(partition, stored)| {
            let is_missed = |id| {
                new.cluster
                    .partition(partition)
                    .is_some_and(|cached| !cached.isr.contains(id))
            };
            stored.isr.iter().filter(has_ended).any(is_missed)
        })
    })
}

/// Whether a log has lost records in this step, and still ends behind them.
fn leaves_gap(scratch: &Scratch<Kafka>, after: &World<'_>) -> bool {
    scratch.ops.iter().any(|(_, op)| match op {
        Op::Record(Node::Broker(id), Fact::Lost { partition, records, .. }) => {
            let ends_behind = |log: &Log| records.first().is_some_and(|first| first.offset < log.end());
            matches!(after.get(Slot::Log(*id, *partition)), Value::Log(log) if log.active_base() == log.end() && ends_behind(log))
        }
        _ => false,
    })
}

fn has_ignored_offsets(world: &World<'_>) -> bool {
    world.values().iter().any(|value| match value {
        Value::Replica(Replica {
            role: Role::Follower(following),
            ..
        }) => following.session.ignored.is_some(),
        _ => false,
    })
}

fn awaits_unclean_election(world: &World<'_>) -> bool {
    let (config, cluster) = (world.config(), authority(world));
    config.all_partitions().any(|partition| {
        let is_offline = cluster.partition(partition).is_some_and(|state| state.leader.is_none());
        is_offline && cluster.unclean(config, partition) == UncleanElection::Allowed
    })
}

fn has_promised_leaders(world: &World<'_>) -> bool {
    let names = ["leader-returns", "partition-recovers"].into_iter();
    let mut promises = names.filter_map(|name| checker::properties::find(name)?.end);
    promises.all(|promise| (promise.check)(world).is_ok())
}

fn running_nodes_support_upgrade(world: &World<'_>) -> bool {
    let (config, cluster) = (world.config(), authority(world));
    let mut members = cluster.members(config, config.releases.single_controller);
    members.brokers.retain(|(id, _)| life(world, *id).is_up());
    for (node, id) in config.quorum.iter().flat_map(|roster| roster.controllers()) {
        if matches!(world.get(Slot::RaftManager(node)), Value::RaftManager(manager) if !manager.member.is_up()) {
            members.controllers.retain(|(other, _)| *other != id);
            members.listed_voters.retain(|other| *other != id);
        }
    }
    let update = [(Feature::Metadata, cluster.active_release(config).metadata_version())];
    check_update(&cluster.levels(config), &members, &update, UpdateKind::Upgrade).is_ok()
}

fn has_any_elr(world: &World<'_>) -> bool {
    let states = world.config().all_partitions();
    let mut states = states.filter_map(|partition| authority(world).partition(partition));
    states.any(|state| !state.elr.is_empty())
}

/// Returns the marks of an action that is about to happen.
fn of_action(world: &World<'_>, action: &Action<Kafka>) -> Vec<Mark> {
    let setting = |values: &[_]| {
        let is_raised =
            |(topic, value): &(_, u8)| authority(world).topic(*topic).is_some_and(|now| now.min_isr < *value);
        let raised = values.iter().any(is_raised).then_some(Mark::MinIsrRaised);
        let with_elr = has_any_elr(world).then_some(Mark::MinIsrSetWithElr);
        raised.into_iter().chain(with_elr).chain([Mark::MinIsrSet]).collect()
    };
    match action {
        Action::Command(_, Command::Reassign(..)) => vec![Mark::Reassignment, Mark::EmptyReplica],
        Action::Command(_, Command::CancelReassignment(_)) => vec![Mark::Reassignment],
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
        Action::DeliverOverdue(slot @ Slot::Queue(Node::Client(_), ..)) => match world.get(*slot) {
            Value::Queue(queue) if queue.overdue().is_some_and(is_first_heartbeat) => {
                vec![Mark::LateClientRequest, Mark::LateFirstHeartbeat]
            }
            _ => vec![Mark::LateClientRequest],
        },
        Action::Fire(Node::Client(id), Timer::ReadReplica) => match world.get(Slot::Client(*id)) {
            Value::Client(client) if !client.is_idle() => vec![Mark::ReadReplicaExpiredInFlight],
            _ => Vec::new(),
        },
        Action::Command(_, Command::Log(_, LogCommand::Move(_))) => vec![Mark::OtherDirectory],
        // The loss of a rack has the same marks as the losses of its brokers.
        Action::Environment(event) => world.config().parts_of(*event).into_iter().flat_map(of_event).collect(),
        _ => Vec::new(),
    }
}

fn of_event(event: Event) -> Vec<Mark> {
    match event {
        Event::Disk(_, DiskEvent::Directory(_, DirectoryChange::Drop)) => {
            vec![Mark::DroppedDirectory, Mark::OtherDirectory]
        }
        Event::Disk(_, DiskEvent::Directory(_, DirectoryChange::Replace)) => vec![Mark::OtherDirectory],
        Event::Wipe(_) => vec![Mark::Wipe, Mark::EmptyReplica, Mark::OtherDirectory],
        _ => Vec::new(),
    }
}

fn is_first_heartbeat(message: &Msg) -> bool {
    let Msg::Call(call) = message else { return false };
    matches!(&**call, Call::Group(_, _, Request::ConsumerHeartbeat(heartbeat)) if heartbeat.epoch == 0)
}

fn of_effect(op: &Op<Kafka>) -> Option<Mark> {
    match op {
        Op::Push(Msg::Altered(altered)) if altered.result == Err(Code::IneligibleReplica) => {
            Some(Mark::IneligibleReplica)
        }
        Op::Record(_, Fact::Tier(_, TierFact::CopyStarted(_))) => Some(Mark::RemoteSegment),
        Op::Record(_, Fact::Disk(_, fact)) => Mark::of_disk(fact),
        Op::Spend(Fault::Expiry) => Some(Mark::Timeout),
        Op::Record(_, Fact::Decided { choice, .. }) if *choice == Choice::Unclean => Some(Mark::UncleanElection),
        Op::Record(_, Fact::Committed { quorum, .. }) if quorum.len() == 1 => Some(Mark::CommittedAlone),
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
    partitions.any(|(partition, state)| state.leader.is_some_and(|id| replicas.contains(&(partition, id))))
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

fn has_lossy_last_member(world: &World<'_>) -> bool {
    let is_lossy = |broker: &BrokerId| ledger(world).is_lossy(*broker);
    authority(world)
        .partitions()
        .any(|(_, state)| state.isr.len() == 1 && state.isr.iter().all(is_lossy))
}

fn ledger<'w>(world: &'w World<'_>) -> &'w Ledger {
    shared::ledger(world.get(Slot::Ledger))
}

/// Whether a replica is in the ISR without a committed record, and is not its leader.
fn is_incomplete_member(world: &World<'_>, (partition, broker): (Partition, BrokerId)) -> bool {
    let state = authority(world).partition(partition);
    let is_follower = state.is_some_and(|state| state.isr.contains(&broker) && state.leader != Some(broker));
    let last = ledger(world).promises(partition).committed.last_key_value();
    let lacks = |log: &Log| last.is_some_and(|(offset, _)| log.end() <= *offset);
    is_follower && matches!(world.get(Slot::Log(broker, partition)), Value::Log(log) if lacks(log))
}

/// Whether a follower is in the ISR with a shorter log than its leader has noted. The leader can then commit the missing records.
fn is_overrated_member(world: &World<'_>, (partition, broker): (Partition, BrokerId)) -> bool {
    let state = authority(world)
        .partition(partition)
        .filter(|state| state.isr.contains(&broker));
    let of_leader = state
        .and_then(|state| state.leader)
        .map(|leader| world.get(Slot::Replica(leader, partition)));
    let Some(Value::Replica(Replica {
        role: Role::Leader(leading),
        ..
    })) = of_leader
    else {
        return false;
    };
    let noted_end = leading.peer(broker).and_then(|peer| peer.end);
    noted_end.is_some_and(|end| matches!(world.get(Slot::Log(broker, partition)), Value::Log(log) if log.end() < end))
}

fn has_larger_partition(world: &World<'_>) -> bool {
    let (config, cluster) = (world.config(), authority(world));
    cluster.partitions().any(|(partition, state)| {
        let first = config.partitions_of(config.placed(partition).topic).next();
        let first = first.and_then(|first| cluster.partition(first));
        first.is_some_and(|first| first.replicas.len() < state.replicas.len())
    })
}

fn has_wiped_voter(before: &World<'_>, after: &World<'_>) -> bool {
    let config = after.config();
    let voters = config.quorum.iter().flat_map(|roster| roster.controllers());
    let slots = voters.map(|(id, _)| Slot::RaftManager(id));
    let members: Vec<_> = slots
        .filter_map(|slot| match (before.get(slot), after.get(slot)) {
            (Value::RaftManager(old), Value::RaftManager(new)) if !new.has_logged_voters(config) => {
                Some((&old.member, &new.member))
            }
            _ => None,
        })
        .collect();
    members.iter().any(|(old, new)| {
        let has_voted = new.directory != Default::default() && new.state().voted.is_some();
        // It can then acknowledge the entries of a leader that its vote has deposed.
        let forgets_epoch =
            new.directory != old.directory && members.iter().any(|(other, _)| other.epoch() < old.epoch());
        has_voted || forgets_epoch
    })
}

fn is_quorum_broken(world: &World<'_>) -> bool {
    let names = ["one-controller-per-epoch", "metadata-complete", "metadata-agreement"];
    names.into_iter().any(|name| violates_invariant(world, name))
}

/// Whether a state violates the part of a property that must hold in each state.
pub(crate) fn violates_invariant(world: &World<'_>, property: &str) -> bool {
    let invariant = checker::properties::find(property).and_then(|entry| entry.states);
    let mut instances = invariant
        .into_iter()
        .flat_map(|invariant| (invariant.instances)(world.config()));
    instances.any(|instance| {
        let values: Vec<&Value> = instance.slots.iter().map(|slot| world.get(*slot)).collect();
        (instance.check)(world.config(), &values).is_err()
    })
}

fn has_observer_ahead(world: &World<'_>) -> bool {
    let members = || {
        world.slots().iter().zip(world.values()).filter_map(|pair| match pair {
            (Slot::RaftManager(id), Value::RaftManager(manager)) if manager.member.is_up() => {
                Some((*id, &manager.member))
            }
            _ => None,
        })
    };
    let leaders = members().filter(|(_, member)| member.leads());
    let latest = leaders.map(|(_, leader)| leader.epoch()).max();
    let mut observers = members().filter(|(id, _)| !world.config().roster().is_controller(*id));
    observers.any(|(_, observer)| latest.is_some_and(|epoch| observer.epoch() > epoch))
}

/// A member of the model never restarts, so only a second client can be another holder of its instance id.
fn is_refused_for_own_instance(world: &World<'_>) -> bool {
    let coordination = &world.config().coordination;
    let members = coordination.iter().flat_map(|clients| clients.members.values());
    let instances = Vec::from_iter(members.filter_map(|member| Some((member.group, member.instance.as_ref()?))));
    let are_distinct = BTreeSet::from_iter(&instances).len() == instances.len();
    are_distinct && has_failed_member(world, CoordinatorError::UnreleasedInstanceId)
}

fn has_failed_member(world: &World<'_>, error: CoordinatorError) -> bool {
    world.values().iter().any(|value| match value {
        Value::Client(Client {
            work: Work::Application(application),
            ..
        }) => {
            let stage = application.job.subscriber().map(|subscriber| &subscriber.member.stage);
            stage == Some(&Stage::Failed(error))
        }
        _ => false,
    })
}
