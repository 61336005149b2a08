//! The disks of Kafka's brokers: what faults have done to them, and the orders for these faults.
//!
//! The faults are the model's values, but the JVM applies them to real files. The numbers of rules refer to `docs/disks.md`.

mod order;

use std::collections::BTreeMap;

use models::fact::{DiskFact, Stored};
use models::terms::disks::{
    Cut, Damage, DirectoryChange, DirectoryIndex, DiskEffect, DiskEvent, FileFault, IndexEntry, Position, TextFault,
};
use models::terms::ids::{Offset, Partition};

pub(crate) use order::order;

/// A start that meets a zeroed header ends its process, and the next one recovers (rule 10). So only a second end is final.
const FAILED_STARTS_MAX: u8 = 2;
/// The disks of one broker.
#[derive(Clone, Debug, Default)]
pub struct Disks {
    /// The segments of each replica. The JVM reports them only if the scenario has faults of disks.
    pub segments: BTreeMap<Partition, Vec<Segment>>,
    /// The directories that have had a fault.
    pub directories: BTreeMap<DirectoryIndex, Directory>,
    /// The last fault of a replica's files, with an offset for its position.
    pub(crate) last_fault: Option<FileFault>,
    /// For each replica with a flaw that no start has acted on: the first offset that a start may remove, and in which way.
    pub(crate) at_risk: BTreeMap<Partition, (Offset, DiskEffect)>,
    /// The records of its damaged batches, as they were written. Their broker still counts them.
    pub(crate) damaged: Vec<(Partition, Stored)>,
    pub(crate) has_had_fault: bool,
    has_malformed_file: bool,
    /// The number of processes that have halted since the last change of the disks.
    failed_starts: u8,
}

/// The file of a segment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Segment {
    pub base: Offset,
    /// The base offsets of its batches with a valid checksum.
    pub batches: Vec<Offset>,
}

/// A log directory.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Directory {
    pub has_failed: bool,
    pub is_full: bool,
    pub is_dropped: bool,
    /// Whether an operator has a copy of it that is not restored yet.
    pub has_copy: bool,
}

impl Disks {
    pub(crate) fn directory(&self, index: DirectoryIndex) -> Directory {
        self.directories.get(&index).copied().unwrap_or_default()
    }

    pub(crate) fn is_full(&self) -> bool {
        self.directories.values().any(|own| own.is_full)
    }

    /// Returns true if a fault is a reason for the broker to halt, by rules 9 to 16.
    pub(crate) fn explains_halt(&self) -> bool {
        let has_outage = self.directories.values().any(|own| own.has_failed || own.is_full);
        has_outage || self.has_malformed_file || !self.at_risk.is_empty()
    }

    /// Returns true if a further start would only end its process again.
    pub(crate) fn would_fail_again(&self) -> bool {
        self.failed_starts >= FAILED_STARTS_MAX
    }

    /// Returns the fault with an offset for its position. `None` if the replica has no folder, or no such batch or segment.
    pub(crate) fn locate(&self, partition: Partition, fault: FileFault) -> Option<FileFault> {
        let segments = self.segments.get(&partition)?;
        let first_base = segments.first()?.base;
        let bases: Vec<Offset> = segments.iter().map(|own| own.base).collect();
        let batches: Vec<Offset> = segments.iter().flat_map(|own| own.batches.clone()).collect();
        let number = |position| match position {
            Position::First => Position::At(first_base),
            Position::Middle => Position::At(batches.get(batches.len() / 2).copied().unwrap_or(first_base)),
            Position::Last | Position::At(_) => position,
        };
        Some(match fault {
            FileFault::Damage(at, damage) => FileFault::Damage(select(&batches, at)?, damage),
            FileFault::Shorten(at, cut, entry) => FileFault::Shorten(select(&batches, at)?, cut, entry),
            FileFault::RemoveSegment(at) => FileFault::RemoveSegment(select(&bases, at)?),
            FileFault::RemoveIndex(at) => FileFault::RemoveIndex(select(&bases, at)?),
            FileFault::EpochFile(TextFault::WrongNumber(at)) => {
                FileFault::EpochFile(TextFault::WrongNumber(number(at)))
            }
            FileFault::WrongCheckpoint(file, at) => FileFault::WrongCheckpoint(file, number(at)),
            FileFault::RemoveFolder | FileFault::EpochFile(_) | FileFault::TopicIdFile(_) => fault,
        })
    }

    /// Notes an event that [`Broker::locate`](crate::cluster::Broker::locate) has returned, before the JVM applies it.
    pub(crate) fn note(&mut self, event: DiskEvent) {
        (self.has_had_fault, self.failed_starts) = (true, 0);
        match event {
            DiskEvent::Replica(partition, fault) => self.note_fault(partition, fault),
            DiskEvent::Directory(index, change) => self.note_change(index, change),
        }
    }

    /// Notes what a fault or a start has done to a replica.
    pub(crate) fn note_effect(&mut self, partition: Partition, fact: &DiskFact) {
        match fact.effect {
            DiskEffect::Fault(FileFault::Damage(..)) => {
                self.damaged
                    .extend(fact.records.iter().map(|stored| (partition, *stored)));
            }
            DiskEffect::CutAtBadBatch | DiskEffect::SetAside => drop(self.at_risk.remove(&partition)),
            _ => {}
        }
    }

    pub(crate) fn note_halt(&mut self) {
        self.failed_starts = self.failed_starts.saturating_add(self.has_had_fault.into());
    }

    /// Empties all directories that are still configured.
    pub(crate) fn wipe(&mut self) {
        for directory in self.directories.values_mut() {
            (directory.has_failed, directory.is_full) = (false, false);
        }
        self.at_risk.clear();
        self.damaged.clear();
        (self.has_malformed_file, self.failed_starts) = (false, 0);
    }

    fn note_fault(&mut self, partition: Partition, fault: FileFault) {
        self.last_fault = Some(fault);
        let segment_of = |batch| {
            let mut segments = self.segments[&partition].iter();
            let found = segments.rfind(|own| own.batches.contains(&batch));
            found.expect("the fault is located").base
        };
        let risk = match fault {
            // A recovery empties a segment whose offsets do not rise.
            FileFault::Damage(Position::At(batch), Damage::Offset) => (segment_of(batch), DiskEffect::CutAtBadBatch),
            FileFault::Shorten(Position::At(batch), _, IndexEntry::Beyond) => {
                (segment_of(batch), DiskEffect::EndMisread)
            }
            FileFault::Damage(Position::At(batch), Damage::Body | Damage::Header)
            | FileFault::Shorten(Position::At(batch), Cut::Inside, _) => (batch, DiskEffect::CutAtBadBatch),
            FileFault::EpochFile(TextFault::Malformed) | FileFault::TopicIdFile(TextFault::Malformed) => {
                self.has_malformed_file = true;
                return;
            }
            FileFault::TopicIdFile(_) => (Offset::ZERO, DiskEffect::SetAside),
            _ => return,
        };
        let known = self.at_risk.entry(partition).or_insert(risk);
        *known = risk.min(*known);
    }

    fn note_change(&mut self, index: DirectoryIndex, change: DirectoryChange) {
        let directory = self.directories.entry(index).or_default();
        match change {
            DirectoryChange::Fail | DirectoryChange::Repair => directory.has_failed = change == DirectoryChange::Fail,
            DirectoryChange::Fill | DirectoryChange::Free => directory.is_full = change == DirectoryChange::Fill,
            DirectoryChange::Save(_) => directory.has_copy = true,
            DirectoryChange::Replace | DirectoryChange::Drop | DirectoryChange::Restore(_) => {
                (directory.has_failed, directory.is_full) = (false, false);
                directory.is_dropped = change == DirectoryChange::Drop;
                directory.has_copy &= !matches!(change, DirectoryChange::Restore(_));
            }
            DirectoryChange::SpoilCheckpoint(_) => self.has_malformed_file = true,
            DirectoryChange::RemoveCheckpoint(_) | DirectoryChange::RemoveMarker => {}
            DirectoryChange::Empty | DirectoryChange::Format | DirectoryChange::Add => {
                panic!("real Kafka classes offer no step to {change} a directory")
            }
        }
    }
}

/// Returns true if the JVM can apply an event. The others exist in the model for a power loss, and for the commands of a shell.
pub(crate) fn is_supported(event: DiskEvent) -> bool {
    use DirectoryChange::{Add, Empty, Format};
    !matches!(
        event,
        DiskEvent::Replica(_, FileFault::Damage(_, Damage::Torn)) | DiskEvent::Directory(_, Add | Empty | Format)
    )
}

/// Returns the batch or the segment at a position, by its base offset.
fn select(bases: &[Offset], position: Position) -> Option<Position> {
    let found = match position {
        Position::First => bases.first(),
        Position::Middle => bases.get(bases.len().saturating_sub(1) / 2),
        Position::Last => bases.last(),
        Position::At(offset) => bases.iter().filter(|base| **base <= offset).max(),
    };
    found.copied().map(Position::At)
}
