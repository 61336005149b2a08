//! The fate of each copy of a lost record: why its broker was not elected, and what has removed it.

use std::collections::BTreeMap;

use models::state::broker::Stage;
use models::state::slots::Slot;
use models::terms::disks::{DirectoryChange, DiskEffect, DiskEvent};
use models::terms::ids::{BrokerId, Node, Offset, Partition, RecordId};
use models::terms::{Event, Lane, Timer};
use models::{Kafka, World};
use sim_core::Action;

use crate::properties::shared::life;

/// Cause for the loss of a copy.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum CopyLossCause {
    /// The follower truncated its log to its own high watermark when it began to follow.
    OwnHighWatermark {
        /// Truncation offset.
        to: Offset,
        /// The new leader.
        leader: Option<BrokerId>,
    },
    /// The follower truncated its log as the leader's response required.
    Divergence {
        /// Truncation offset.
        to: Offset,
        leader: BrokerId,
    },
    /// The record was not flushed before a power failure.
    Power,
    /// The disk was wiped.
    Wipe,
    /// Any other cause.
    Otherwise,
    /// A fault of the replica's files, or the broker's reaction to one.
    Files(DiskEffect),
    /// The log directory was emptied, replaced, dropped or restored.
    Directory(DirectoryChange),
    /// The follower truncated below its high watermark, to match a leader whose files were harmed.
    BelowHighWatermark {
        /// Truncation offset.
        to: Offset,
        leader: BrokerId,
    },
    /// The follower adopted a log start offset that damage has raised.
    LogStart { start: Offset },
    /// The follower accepted a gap in place of the record, so it never had a copy.
    Skipped,
}

impl CopyLossCause {
    /// Returns why an action has removed records from a log. `leader` is the broker that leads in the metadata, if it is another one.
    pub fn of(action: &Action<Kafka>, truncated_to: Option<Offset>, leader: Option<BrokerId>) -> Self {
        match (action, truncated_to) {
            (Action::Environment(Event::Power(_) | Event::PowerAll | Event::PowerRack(_)), _) => Self::Power,
            (Action::Environment(Event::Wipe(_) | Event::WipeRack(_)), _) => Self::Wipe,
            (
                Action::Environment(
                    Event::Disk(_, DiskEvent::Directory(_, change))
                    | Event::KillAndDisk(_, DiskEvent::Directory(_, change)),
                ),
                _,
            ) => Self::Directory(*change),
            // Only a response of the leader says where to truncate. With ZooKeeper, `LeaderAndIsr` comes from a broker, too.
            (Action::Deliver(Slot::Queue(Node::Broker(leader), _, Lane::Fetch(_))), Some(to)) => {
                Self::Divergence { to, leader: *leader }
            }
            (Action::Fire(_, Timer::Continue(..)), Some(to)) => {
                leader.map_or(Self::Otherwise, |leader| Self::Divergence { to, leader })
            }
            (_, Some(to)) => Self::OwnHighWatermark { to, leader },
            (_, None) => Self::Otherwise,
        }
    }

    /// Returns the cause of a higher log start offset, if the action is one in which a follower handles a response.
    pub fn of_log_start(action: &Action<Kafka>, start: Offset) -> Option<Self> {
        let is_response = matches!(
            action,
            Action::Deliver(Slot::Queue(_, _, Lane::Fetch(_))) | Action::Fire(_, Timer::Continue(..))
        );
        is_response.then_some(Self::LogStart { start })
    }

    /// Returns the cause for a record that was below the high watermark of a replica in a harmed partition.
    pub fn below_high_watermark(self) -> Self {
        match self {
            Self::Divergence { to, leader } => Self::BelowHighWatermark { to, leader },
            other => other,
        }
    }

    /// Whether the broker has truncated its log.
    pub fn is_truncation(&self) -> bool {
        matches!(
            self,
            Self::OwnHighWatermark { .. } | Self::Divergence { .. } | Self::BelowHighWatermark { .. }
        )
    }

    /// Whether the broker's own disk has lost the copy.
    pub fn is_of_disk(&self) -> bool {
        matches!(self, Self::Power | Self::Wipe | Self::Files(_) | Self::Directory(_))
    }
}

/// The reason why a broker that had a record did not become the leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Exclusion {
    /// Its process was down.
    Down,
    /// It was in neither the ISR nor the ELR.
    OutOfSync,
    /// It had restarted after an unclean shutdown, so the controller no longer trusted its log (KIP-966).
    UncleanShutdown,
    /// It could have led, but the controller chose another replica.
    NotChosen,
}

/// A broker that had a lost record.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LostCopy {
    pub broker: BrokerId,
    /// Set if the broker still had the record when a leader without it began.
    pub exclusion: Option<Exclusion>,
    /// Set as soon as the broker no longer has the record.
    pub removal: Option<CopyLossCause>,
}

/// The copies of acknowledged records that were removed, or that an election has passed over.
#[derive(Clone, Debug, Default)]
pub(crate) struct Copies {
    by_record: BTreeMap<(Partition, RecordId), Vec<LostCopy>>,
    /// The replicas that may not be elected cleanly, each with the reason for which it first lost that right.
    excluded: BTreeMap<(Partition, BrokerId), Exclusion>,
}

impl Copies {
    /// Notes the replicas that may be elected cleanly from now on.
    pub(crate) fn note_electable(&mut self, world: &World<'_>, partition: Partition, electable: &[BrokerId]) {
        for broker in world.config().placed(partition).hosts.iter() {
            if electable.contains(broker) {
                self.excluded.remove(&(partition, *broker));
                continue;
            }
            let reason = match life(world, *broker).stage {
                Stage::Registering(None) => Exclusion::UncleanShutdown,
                _ => Exclusion::OutOfSync,
            };
            self.excluded.entry((partition, *broker)).or_insert(reason);
        }
    }

    pub(crate) fn note_removal(&mut self, record: (Partition, RecordId), broker: BrokerId, cause: CopyLossCause) {
        copy_on(self.by_record.entry(record).or_default(), broker).removal = Some(cause);
    }

    /// Returns the brokers whose disks have lost a record.
    pub(crate) fn lost_by_disks(&self, record: (Partition, RecordId)) -> impl Iterator<Item = BrokerId> {
        use CopyLossCause::{Directory, Power, Wipe};
        let is_of_disk = |copy: &&LostCopy| matches!(copy.removal, Some(Power | Wipe | Directory(_)));
        let copies = self.by_record.get(&record).into_iter().flatten();
        copies.filter(is_of_disk).map(|copy| copy.broker)
    }

    /// Notes the brokers that have a record when a leader without it begins.
    pub(crate) fn note_holders(&mut self, world: &World<'_>, record: (Partition, RecordId), holders: &[BrokerId]) {
        let mut copies = self.by_record.remove(&record).unwrap_or_default();
        copies.retain(|copy| !holders.contains(&copy.broker));
        self.add_holders(&mut copies, world, record.0, holders);
        self.by_record.insert(record, copies);
    }

    /// Returns the copies of a record by broker. `holders` have it now.
    pub(crate) fn of(&self, world: &World<'_>, record: (Partition, RecordId), holders: &[BrokerId]) -> Vec<LostCopy> {
        let mut copies = self.by_record.get(&record).cloned().unwrap_or_default();
        self.add_holders(&mut copies, world, record.0, holders);
        copies.sort_by_key(|copy| copy.broker);
        copies
    }

    fn add_holders(&self, copies: &mut Vec<LostCopy>, world: &World<'_>, partition: Partition, holders: &[BrokerId]) {
        for broker in holders {
            let exclusion = match self.excluded.get(&(partition, *broker)) {
                _ if life(world, *broker).stage == Stage::Down => Exclusion::Down,
                Some(reason) => *reason,
                None => Exclusion::NotChosen,
            };
            let copy = copy_on(copies, *broker);
            copy.exclusion.get_or_insert(exclusion);
            // The broker has fetched the record again if it ever lost it.
            copy.removal = None;
        }
    }
}

/// Returns the entry of a broker, and adds it if it is new.
fn copy_on(copies: &mut Vec<LostCopy>, broker: BrokerId) -> &mut LostCopy {
    let at = copies.iter().position(|copy| copy.broker == broker).unwrap_or_else(|| {
        copies.push(LostCopy {
            broker,
            exclusion: None,
            removal: None,
        });
        copies.len() - 1
    });
    &mut copies[at]
}
