//! What faults of files have done to a log, in values and in words, with the rules of `docs/disks.md`.

use std::fmt;
use std::ops::Range;

use models::config::Config;
use models::fact::DiskFact;
use models::state::ledger::Ledger;
use models::state::log::Log;
use models::terms::disks::{
    CheckpointFile, Cut, Damage, DirectoryChange, DiskEffect, DiskEvent, FileFault, IndexEntry, Position, TextFault,
};
use models::terms::ids::{BrokerId, Brokers, Offset, Partition};
use serde::Serialize;
use sim_core::words::labelled_list;

/// The damaged batches and the missing offsets of a log.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct Flaws {
    /// The offsets of each damaged batch, and what is wrong with it.
    pub damaged: Vec<(Range<Offset>, Damage)>,
    /// The offsets between the start and the end of the log that have no batch.
    pub gaps: Vec<Range<Offset>>,
}

impl Flaws {
    /// Returns the flaws among at most this number of the last batches.
    pub fn of(log: &Log, batches_max: usize) -> Self {
        let (earlier, last) = log.batches().split_at(log.batches().len().saturating_sub(batches_max));
        let first_local = log.start().max(log.local_base());
        let mut next = earlier.last().map_or(first_local, |batch| batch.end().max(first_local));
        let mut flaws = Self::default();
        for batch in last.iter().filter(|batch| batch.end() > first_local) {
            flaws.gaps.extend((next < batch.base).then_some(next..batch.base));
            next = batch.end();
            let damage = log.damage_at(batch.base);
            flaws.damaged.extend(damage.map(|damage| (batch.base..next, damage)));
        }
        flaws.gaps.extend((next < log.end()).then_some(next..log.end()));
        flaws
    }

    /// Returns the damage of the batch with this offset.
    pub fn damage_at(&self, offset: Offset) -> Option<Damage> {
        let found = self.damaged.iter().find(|(offsets, _)| offsets.contains(&offset));
        found.map(|(_, damage)| *damage)
    }

    /// Whether the log skips this offset.
    pub fn skips(&self, offset: Offset) -> bool {
        self.gaps.iter().any(|gap| gap.contains(&offset))
    }

    /// Whether a reader cannot get a record at this offset. A wrong epoch leaves the record readable.
    pub fn hides(&self, offset: Offset) -> bool {
        self.skips(offset) || self.damage_at(offset).is_some_and(|damage| damage != Damage::Epoch)
    }
}

/// Whether damage has put the log start offset above a record that no operator and no retention has deleted.
pub fn is_cut_off(ledger: &Ledger, partition: Partition, log: &Log, offset: Offset) -> bool {
    offset < log.start() && offset >= ledger.promises(partition).purged && has_damage(ledger, partition)
}

/// Whether any replica of a partition has had silent damage.
pub fn has_damage(ledger: &Ledger, partition: Partition) -> bool {
    ledger.damaged_brokers(partition).next().is_some()
}

/// Whether a log has passed an offset without a batch for it.
pub fn is_in_gap(log: &Log, offset: Offset) -> bool {
    (log.start().max(log.local_base())..log.readable_end()).contains(&offset) && log.batch_covering(offset).is_none()
}

/// Whether the records of an effect are gone from their replica. The others only have a wrong epoch or high watermark.
pub fn destroys_records(effect: DiskEffect) -> bool {
    use CheckpointFile::HighWatermarks;
    !matches!(
        effect,
        DiskEffect::CheckpointLost(HighWatermarks)
            | DiskEffect::Fault(
                FileFault::Damage(_, Damage::Epoch)
                    | FileFault::EpochFile(_)
                    | FileFault::WrongCheckpoint(HighWatermarks, _)
            )
    )
}

/// An event in the files of some replicas that has harmed a record.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Harm {
    pub brokers: Brokers,
    pub effect: DiskEffect,
    /// The number of the rule in `docs/disks.md` that describes it. KAFKA-3919 has none.
    pub rule: Option<u8>,
}

impl Harm {
    /// Returns the harm of a fact. `log` is the log after it.
    pub fn of(broker: BrokerId, fact: &DiskFact, log: &Log) -> Self {
        let first = fact.records.first().map(|stored| stored.offset);
        let rule = match fact.effect {
            DiskEffect::Fault(fault) => Some(rule_of_fault(fault, first, log)),
            DiskEffect::CheckpointLost(_) => Some(12),
            DiskEffect::CutAtBadBatch => Some(8),
            DiskEffect::EndMisread => Some(10),
            DiskEffect::SetAside => Some(13),
            DiskEffect::EmptiedOnFullDisk => Some(14),
            DiskEffect::Offline => Some(16),
            DiskEffect::Recreated => Some(19),
            DiskEffect::CopyAdopted | DiskEffect::Moved(_) => Some(20),
            _ => None,
        };
        Self {
            brokers: [broker].into_iter().collect(),
            effect: fact.effect,
            rule,
        }
    }

    /// Whether Kafka promises nothing about it. Otherwise Kafka itself has harmed intact files.
    pub fn is_limit(&self) -> bool {
        self.effect.is_silent_damage()
    }

    /// Returns `a limit of Kafka, rule 11 in docs/disks.md`.
    fn judgement(&self) -> String {
        let kind = if self.is_limit() { "limit" } else { "defect" };
        match self.rule {
            Some(rule) => format!("a {kind} of Kafka, rule {rule} in docs/disks.md"),
            None => format!("a {kind} of Kafka, KAFKA-3919"),
        }
    }

    /// Returns what has happened, without the judgement: `broker 1 lost the segment at offset 0`.
    pub fn event(&self) -> String {
        let brokers = labelled_list("broker", &self.brokers);
        format!("{brokers} {}", effect_clause(self.effect))
    }
}

impl fmt::Display for Harm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ({})", self.event(), self.judgement())
    }
}

/// `first` is the offset of the first record that the fault has hit.
fn rule_of_fault(fault: FileFault, first: Option<Offset>, log: &Log) -> u8 {
    match fault {
        FileFault::Damage(_, Damage::Offset | Damage::Epoch) => 5,
        FileFault::Damage(..) => 1,
        FileFault::Shorten(..) | FileFault::RemoveSegment(_) => match first {
            Some(offset) if offset < log.start() => 11,
            Some(offset) if offset < log.end() => 2,
            Some(_) | None => 7,
        },
        FileFault::RemoveIndex(_) => 9,
        FileFault::WrongCheckpoint(CheckpointFile::LogStartOffsets, _) => 11,
        FileFault::EpochFile(_) | FileFault::WrongCheckpoint(..) | FileFault::TopicIdFile(TextFault::Malformed) => 12,
        FileFault::RemoveFolder | FileFault::TopicIdFile(_) => 13,
    }
}

/// Returns the part of a rule that explains a loss.
pub fn rule_text(rule: u8) -> &'static str {
    match rule {
        1 => "a leader sends batches without checking them, and never fetches an intact copy.",
        2 => "missing offsets are no error, so readers skip them and followers copy the gap.",
        5 => "the base offset and the leader epoch of a batch are outside its checksum.",
        6 => "followers obey: they truncate below their high watermark, and adopt the leader's log start offset.",
        7 => "a start after a clean shutdown checks no batch.",
        8 => "a recovery cuts the log at its first bad batch.",
        9 => "a segment without an index is checked and cut alone.",
        10 => "after a clean shutdown, the log end is read from the last index entry on.",
        11 => "the log starts at its first segment, or at its checkpoint if that is larger.",
        12 => "checkpoint files have no checksum, and a missing one counts as empty.",
        13 => "a replica without its folder, or without partition.metadata, begins empty.",
        14 => "since 4.0, an I/O error during the recovery empties the segment.",
        15 => "a broker that has shut down cleanly may lead, whatever its files hold.",
        16 => "any I/O error takes the log directory offline until a restart.",
        19 => "the replicas of a lost log directory begin empty in another one.",
        _ => "a start completes the rename of a move, without comparing the two logs.",
    }
}

/// Returns the clause for an effect in the past tense, to follow the name of its broker.
pub fn effect_clause(effect: DiskEffect) -> String {
    let text = match effect {
        DiskEffect::Fault(fault) => return fault_clause(fault, ["lost", "got"]),
        DiskEffect::CheckpointLost(file) => return format!("lost {}", file.name()),
        DiskEffect::Moved(directory) => return format!("moved the replica to {directory}"),
        DiskEffect::CutAtBadBatch => "cut the log at a damaged batch during a start",
        DiskEffect::EndMisread => "misread the end of a damaged segment during a start",
        DiskEffect::SetAside => "found no valid partition.metadata, and renamed the folder to -stray",
        DiskEffect::EmptiedOnFullDisk => "emptied an intact segment during a start on a full disk",
        DiskEffect::CopyAdopted => "replaced the log by the shorter copy of an unfinished move",
        DiskEffect::Recreated => "created an empty log for a replica in an offline directory",
        DiskEffect::Offline => "took the replica offline with its log directory",
        DiskEffect::Overlapped => "appended a batch over offsets that the log already had",
    };
    text.to_owned()
}

/// Returns the clause for a fault, to follow the name of its broker. `loses` and `gets` are these verbs in the wanted tense.
fn fault_clause(fault: FileFault, [loses, gets]: [&str; 2]) -> String {
    let selected = |position, noun: &str| match position {
        Position::First => format!("the first {noun}"),
        Position::Middle => format!("the middle {noun}"),
        Position::Last => format!("the last {noun}"),
        Position::At(offset) => format!("the {noun} at offset {offset}"),
    };
    let of_text = |file: &str, fault| match fault {
        TextFault::Removed => format!("{loses} {file}"),
        TextFault::Malformed => format!("{gets} a malformed {file}"),
        TextFault::WrongNumber(Position::At(offset)) => format!("{gets} offset {offset} as a wrong entry in {file}"),
        TextFault::WrongNumber(position) => {
            format!("{gets} {} as a wrong entry in {file}", selected(position, "offset"))
        }
    };
    match fault {
        FileFault::Damage(at, Damage::Torn) => format!("{gets} a tear in {}", selected(at, "batch")),
        FileFault::Damage(at, damage) => format!("{gets} a damaged {} in {}", damage.name(), selected(at, "batch")),
        FileFault::Shorten(at, cut, entry) => {
            let segment = if entry == IndexEntry::Beyond { "an indexed" } else { "a" };
            let inside = if cut == Cut::Inside { "inside " } else { "" };
            format!(
                "{loses} the end of {segment} segment from {inside}{}",
                selected(at, "batch")
            )
        }
        FileFault::RemoveSegment(at) => format!("{loses} {}", selected(at, "segment")),
        FileFault::RemoveIndex(at) => format!("{loses} the index of {}", selected(at, "segment")),
        FileFault::RemoveFolder => format!("{loses} the folder of the replica"),
        FileFault::EpochFile(fault) => of_text("leader-epoch-checkpoint", fault),
        FileFault::TopicIdFile(TextFault::WrongNumber(_)) => format!("{gets} a wrong id in partition.metadata"),
        FileFault::TopicIdFile(fault) => of_text("partition.metadata", fault),
        FileFault::WrongCheckpoint(file, at) => of_text(file.name(), TextFault::WrongNumber(at)),
    }
}

/// `directory` names the directory, as in `log directory 2 of broker 1`.
fn directory_sentence(directory: &str, change: DirectoryChange) -> String {
    let predicate = match change {
        DirectoryChange::Fail => "fails",
        DirectoryChange::Repair => "is repaired",
        DirectoryChange::Fill => "is full",
        DirectoryChange::Free => "has free space again",
        DirectoryChange::Empty => "is emptied",
        DirectoryChange::Format => "is formatted",
        DirectoryChange::Replace => "is replaced",
        DirectoryChange::Drop => "is dropped from log.dirs",
        DirectoryChange::Add => "is added to log.dirs",
        DirectoryChange::Save(_) => "is copied",
        DirectoryChange::Restore(_) => "is restored from its copy",
        DirectoryChange::RemoveMarker => "loses .kafka_cleanshutdown",
        DirectoryChange::RemoveCheckpoint(file) => return format!("{directory} loses {}", file.name()),
        DirectoryChange::SpoilCheckpoint(file) => return format!("{directory} gets a malformed {}", file.name()),
    };
    format!("{directory} {predicate}")
}

/// Returns a fault of a broker's disks, or its end, as a sentence of a file of steps.
pub fn event_sentence(config: &Config, broker: BrokerId, event: DiskEvent) -> String {
    match event {
        DiskEvent::Replica(partition, fault) => {
            let place = (config.partitions.len() > 1).then(|| format!(" in {}", config.partition_name(partition)));
            let clause = fault_clause(fault, ["loses", "gets"]);
            format!("broker {broker} {clause}{}", place.unwrap_or_default())
        }
        DiskEvent::Directory(_, change) if config.disks.directories == 1 => {
            directory_sentence(&format!("the log directory of broker {broker}"), change)
        }
        DiskEvent::Directory(index, change) => directory_sentence(&format!("{index} of broker {broker}"), change),
    }
}

/// Returns `offset 3` or `offsets 3 to 5`.
pub fn offsets_text(offsets: &Range<Offset>) -> String {
    match offsets.end.0 - offsets.start.0 {
        1 => format!("offset {}", offsets.start),
        _ => format!("offsets {} to {}", offsets.start, offsets.end.0 - 1),
    }
}
