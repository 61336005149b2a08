//! The budgets and the preconditions of the events of disks.

use models::terms::disks::{DirectoryChange, FileFault, TextFault};
use models::terms::faults::Fault;

/// Whether a change of a directory has no effect on a running broker.
pub fn needs_stopped_broker(change: DirectoryChange) -> bool {
    use DirectoryChange::{Add, Drop, RemoveCheckpoint, RemoveMarker, Replace, Restore, SpoilCheckpoint};
    matches!(
        change,
        Add | Drop | Replace | Restore(_) | RemoveCheckpoint(_) | SpoilCheckpoint(_) | RemoveMarker
    )
}

/// Returns the budget that a fault of a replica's files belongs to.
pub fn budget_of_file(fault: FileFault) -> &'static [Fault] {
    match fault {
        FileFault::Damage(..) => &[Fault::Damage],
        FileFault::Shorten(..) => &[Fault::Shorten],
        FileFault::RemoveSegment(_) | FileFault::RemoveIndex(_) | FileFault::RemoveFolder => &[Fault::RemoveFile],
        FileFault::EpochFile(TextFault::Removed) | FileFault::TopicIdFile(TextFault::Removed) => &[Fault::RemoveFile],
        FileFault::EpochFile(_) | FileFault::TopicIdFile(_) | FileFault::WrongCheckpoint(..) => &[Fault::SpoilFile],
    }
}

/// Returns the budget that a change of a directory belongs to. The end of a fault has none.
pub fn budget_of_directory(change: DirectoryChange) -> &'static [Fault] {
    match change {
        DirectoryChange::Fail | DirectoryChange::Empty | DirectoryChange::Replace | DirectoryChange::Drop => {
            &[Fault::DirFail]
        }
        DirectoryChange::Fill => &[Fault::FullDisk],
        DirectoryChange::Save(_) => &[Fault::Restore],
        DirectoryChange::RemoveCheckpoint(_) | DirectoryChange::RemoveMarker => &[Fault::RemoveFile],
        DirectoryChange::SpoilCheckpoint(_) => &[Fault::SpoilFile],
        DirectoryChange::Repair | DirectoryChange::Free | DirectoryChange::Format => &[],
        DirectoryChange::Add | DirectoryChange::Restore(_) => &[],
    }
}
