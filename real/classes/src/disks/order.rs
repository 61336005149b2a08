//! The orders for events of disks. `FileFaults.java` and `LogDirectories.java` execute them.

use models::terms::disks::{Cut, Damage, DirectoryChange, DiskEvent, FileFault, IndexEntry, Position, TextFault};
use models::terms::ids::{BrokerId, Offset};
use sim_tools::command::data_paths::{EPOCH_FILE, TOPIC_ID_FILE};

/// Returns the order for an event whose position is an offset.
pub(crate) fn order(id: BrokerId, event: DiskEvent) -> String {
    match event {
        DiskEvent::Replica(partition, fault) => format!("file {id} {} {}", partition.0, of_fault(fault)),
        DiskEvent::Directory(index, change) => format!("directory {id} {} {}", index.0, of_change(change)),
    }
}

fn of_fault(fault: FileFault) -> String {
    match fault {
        FileFault::Damage(at, damage) => {
            let raise = match damage {
                Damage::Offset => Damage::OFFSET_RAISE,
                Damage::Epoch => Damage::EPOCH_RAISE,
                Damage::Body | Damage::Header | Damage::Torn => 0,
            };
            format!("damage {} {} {raise}", offset(at), damage.name())
        }
        FileFault::Shorten(at, cut, entry) => {
            let side = if cut == Cut::Inside { "inside" } else { "before" };
            let index = if entry == IndexEntry::Beyond {
                "beyond"
            } else {
                "within"
            };
            format!("shorten {} {side} {index}", offset(at))
        }
        FileFault::RemoveSegment(at) => format!("remove {:020}.log", offset(at).0),
        FileFault::RemoveIndex(at) => format!("remove {:020}.index", offset(at).0),
        FileFault::RemoveFolder => "remove-folder".to_owned(),
        FileFault::EpochFile(TextFault::Removed) => format!("remove {EPOCH_FILE}"),
        FileFault::EpochFile(TextFault::Malformed) => format!("spoil {EPOCH_FILE}"),
        FileFault::EpochFile(TextFault::WrongNumber(at)) => format!("last-epoch {EPOCH_FILE} {}", offset(at)),
        FileFault::TopicIdFile(TextFault::Removed) => format!("remove {TOPIC_ID_FILE}"),
        FileFault::TopicIdFile(TextFault::Malformed) => format!("spoil {TOPIC_ID_FILE}"),
        FileFault::TopicIdFile(TextFault::WrongNumber(_)) => format!("other-topic {TOPIC_ID_FILE}"),
        FileFault::WrongCheckpoint(file, at) => format!("checkpoint {} {}", file.name(), offset(at)),
    }
}

fn of_change(change: DirectoryChange) -> String {
    let verb = match change {
        DirectoryChange::Fail => "fail",
        DirectoryChange::Repair => "repair",
        DirectoryChange::Fill => "fill",
        DirectoryChange::Free => "free",
        DirectoryChange::Replace => "replace",
        DirectoryChange::Drop => "drop",
        DirectoryChange::Save(_) => "save",
        DirectoryChange::Restore(_) => "restore",
        DirectoryChange::RemoveMarker => "remove .kafka_cleanshutdown",
        DirectoryChange::RemoveCheckpoint(file) => return format!("remove {}", file.name()),
        DirectoryChange::SpoilCheckpoint(file) => return format!("spoil {}", file.name()),
        DirectoryChange::Empty | DirectoryChange::Format | DirectoryChange::Add => {
            panic!("real Kafka classes offer no step to {change} a directory")
        }
    };
    verb.to_owned()
}

fn offset(position: Position) -> Offset {
    match position {
        Position::At(offset) => offset,
        Position::First | Position::Middle | Position::Last => panic!("the fault is not located"),
    }
}
