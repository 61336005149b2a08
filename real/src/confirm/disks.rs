//! Translates the disk faults of a trace into changes of real files.

use models::state::log::Log;
use models::terms::disks::{
    BackupId, Cut, Damage, DirectoryChange, DiskEvent, FileFault, IndexEntry, Position, TextFault,
};
use models::terms::ids::BrokerId;
use sim_tools::ids::TopicPartition;

use super::plan::Act;

/// The size of batches and the age of segments decide where Kafka rolls.
pub(super) const UNFORCED_SEGMENTS: &str = "the bounds of segments and the steps of a move cannot be forced; \
    `sim confirm lost-first-segment --plan` prints a written plan with several segments";

/// Returns the act for a fault of the only log directory. `None` if the fault finds nothing to act on.
///
/// `replica` has the name and the log before the fault, if the event names a replica that the broker has.
pub(super) fn act(
    id: BrokerId,
    event: DiskEvent,
    replica: Option<(TopicPartition, &Log)>,
) -> Result<Option<Act>, String> {
    let text = match (event, replica) {
        (DiskEvent::Directory(_, change), _) => of_directory(&format!("n{id}/data"), change),
        (DiskEvent::Replica(_, fault), Some((partition, log))) => match log.locate_fault(fault) {
            Some(located) => of_replica(&format!("n{id}/data/{partition}"), log, located),
            None => return Ok(None),
        },
        (DiskEvent::Replica(..), None) => return Ok(None),
    };
    let text = text.ok_or_else(|| format!("no change of real files has the effect of `{event}`"))?;
    let fault = text.parse().map_err(|why: crate::Error| why.message)?;
    Ok(Some(Act::Disk(fault)))
}

/// Whether a reader of the files gets the records that the broker counts as its log.
pub(super) fn is_readable(log: &Log) -> bool {
    let is_intact = || {
        let mut entries = log.files().into_iter().flat_map(|file| file.entries);
        entries.all(|entry| entry.is_counted && matches!(entry.damage, None | Some(Damage::Torn)))
    };
    log.deferred_faults().is_empty() && (!log.has_irregular_files() || is_intact())
}

fn of_replica(folder: &str, log: &Log, fault: FileFault) -> Option<String> {
    // Returns the path of a segment without its extension, and the offset.
    let place = |position| {
        let Position::At(offset) = position else { return None };
        let base = log.segment_bases().take_while(|base| *base <= offset).last()?;
        Some((format!("{folder}/{base}"), offset))
    };
    let text_file = |name: &str, fault| match fault {
        TextFault::Removed => Some(format!("rm {folder}/{name}")),
        TextFault::Malformed => Some(format!("zero {folder}/{name}")),
        TextFault::WrongNumber(_) => None,
    };
    match fault {
        FileFault::Damage(at, damage) => {
            let (segment, offset) = place(at)?;
            let kind = match damage {
                Damage::Body | Damage::Header => damage.name().to_owned(),
                Damage::Offset => format!("offset+{}", Damage::OFFSET_RAISE),
                Damage::Epoch => format!("epoch+{}", Damage::EPOCH_RAISE),
                Damage::Torn => return None,
            };
            Some(format!("damage {segment}.log batch {offset} {kind}"))
        }
        FileFault::Shorten(at, cut, IndexEntry::Within) => {
            let (segment, offset) = place(at)?;
            let side = if cut == Cut::Before { "before" } else { "inside" };
            Some(format!("truncate {segment}.log {side} batch {offset}"))
        }
        FileFault::RemoveSegment(at) => Some(format!("rm {}.log", place(at)?.0)),
        FileFault::RemoveIndex(at) => Some(format!("rm {}.index", place(at)?.0)),
        FileFault::RemoveFolder => Some(format!("rm {folder}")),
        FileFault::EpochFile(fault) => text_file("leader-epoch-checkpoint", fault),
        FileFault::TopicIdFile(fault) => text_file("partition.metadata", fault),
        // The records of a plan are too small for an entry in the index.
        FileFault::Shorten(_, _, IndexEntry::Beyond) | FileFault::WrongCheckpoint(..) => None,
    }
}

fn of_directory(directory: &str, change: DirectoryChange) -> Option<String> {
    match change {
        DirectoryChange::Replace => Some(format!("replace {directory}")),
        DirectoryChange::Save(BackupId(0)) => Some(format!("snapshot {directory}")),
        DirectoryChange::Restore(BackupId(0)) => Some(format!("restore {directory}")),
        DirectoryChange::RemoveCheckpoint(file) => Some(format!("rm {directory}/{}", file.name())),
        DirectoryChange::SpoilCheckpoint(file) => Some(format!("zero {directory}/{}", file.name())),
        DirectoryChange::RemoveMarker => Some(format!("rm {directory}/.kafka_cleanshutdown")),
        // A broker notices a failed or full directory at a time of its own, and each start of a plan formats an empty one.
        DirectoryChange::Fail
        | DirectoryChange::Repair
        | DirectoryChange::Fill
        | DirectoryChange::Free
        | DirectoryChange::Empty
        | DirectoryChange::Format
        | DirectoryChange::Drop
        | DirectoryChange::Add
        | DirectoryChange::Save(_)
        | DirectoryChange::Restore(_) => None,
    }
}
