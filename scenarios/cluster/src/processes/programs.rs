//! Executes `rm`, `truncate`, `dd` and their like on the files of the model. Bytes become batches here.
//!
//! Differs from Kafka: the disk of a log directory is either full or has room for everything, and only the file that has filled it
//! frees it again. On a real disk, removing a segment frees space too. This can hide a broker that starts after such a removal.

use std::ops::Range;

use models::state::directories::Condition;
use models::terms::Disk;
use models::terms::disks::{Cut, Damage, DirectoryChange, DirectoryIndex, FileFault, IndexEntry, Position, TextFault};
use models::terms::ids::BrokerId;
use sim_tools::command::data_paths::{CLEANER_FILE, DataPath, META_FILE, TOPIC_ID_FILE};
use sim_tools::command::disks::{DiskCommand, ReplicaChange};
use sim_tools::command::file_programs::{DISK_BYTES, FileCommand, Operation};
use sim_tools::tools::output::ToolOutput;

use super::context::ProcessContext;
use super::disks::{directories_of, disk_steps, perform_steps};
use super::entries::{Entry, find};
use crate::execution::{NotModelled, refuse};
use crate::files::{FolderKind, SegmentLayout};
use crate::state::{directory, life};

/// The bytes of a batch with its base offset, its leader epoch, and everything from its checksum on.
const BASE_OFFSET: Range<u64> = 0..8;
const LEADER_EPOCH: Range<u64> = 12..16;
const CHECKSUM_START: u64 = 17;

const DERIVED: &str =
    "a .timeindex, a .snapshot or cleaner-offset-checkpoint holds no record, so its removal changes none";
const FULL: &str = "the disk has no space left, until this file is removed";
const SPOIL: &str = "`.disk spoil kafka1 t-0 leader-epoch-checkpoint` makes a small file malformed";

/// Executes a program on the files of brokers. If it is refused for one file, it changes none.
pub(super) fn run_program(
    context: &mut dyn ProcessContext<'_>,
    command: &FileCommand,
) -> Result<ToolOutput, NotModelled> {
    let (mut changes, mut errors) = (Vec::new(), Vec::new());
    for path in &command.paths {
        let id = path.owner().map_err(NotModelled)?;
        let entries = find(context, id, path)?;
        if command.operation == Operation::Fill {
            changes.push(fill(context, id, path)?);
        } else if entries.is_empty() {
            errors.extend(missing(context, command.operation, id, path)?);
        }
        for entry in entries.iter().filter(|_| command.operation != Operation::Fill) {
            changes.extend(changes_of(context, command.operation, id, entry)?);
        }
    }
    // The model has no index without its segment.
    let is_segment = |change: &DiskCommand| {
        matches!(
            change,
            DiskCommand::Replica(_, _, ReplicaChange::Fault(FileFault::RemoveSegment(_)))
        )
    };
    changes.sort_by_key(is_segment);
    let steps = changes.iter().map(|change| disk_steps(context.world(), change));
    let steps: Vec<_> = steps.collect::<Result<_, _>>()?;
    perform_steps(context, &steps.into_iter().flatten().collect::<Vec<_>>())?;
    if let (Operation::Restore(_), Some(id)) = (command.operation, command.paths.first().and_then(|path| path.broker)) {
        context.processes_mut().format(id);
    }
    Ok(if errors.is_empty() {
        ToolOutput::default()
    } else {
        ToolOutput::failure(Vec::new(), errors)
    })
}

/// Returns the error of `rm` for a file that does not exist.
fn missing(
    context: &mut dyn ProcessContext<'_>,
    operation: Operation,
    id: BrokerId,
    path: &DataPath,
) -> Result<Option<String>, NotModelled> {
    let name = path.below.join("/");
    let sentence = format!(
        "broker {id} has no {name}{}",
        path.directory.map_or(String::new(), |at| format!(" in {at}"))
    );
    match operation {
        Operation::Remove { is_forced: false, .. } if path.is_of_kafka() => {
            Ok(Some(format!("rm: cannot remove '{name}': No such file or directory")))
        }
        // An unknown folder may be meant as a log directory.
        Operation::Remove { is_recursive, .. } if path.is_of_kafka() || !is_recursive => {
            context.notes_mut().note(&format!("{sentence}, so nothing is removed"));
            Ok(None)
        }
        _ => refuse(format!(
            "{sentence}: `ls kafka-{id}` and `df` show its files and its log directories"
        )),
    }
}

fn fill(context: &mut dyn ProcessContext<'_>, id: BrokerId, path: &DataPath) -> Result<DiskCommand, NotModelled> {
    let ([name], false) = (&path.below[..], path.is_of_kafka()) else {
        return refuse("only a new file in a log directory can fill it, such as kafka-1/filler");
    };
    for index in directories_of(context.world(), id, path.directory)? {
        context.processes_mut().fillers.insert((id, index), name.clone());
    }
    context.notes_mut().note(FULL);
    Ok(DiskCommand::Directory(id, path.directory, DirectoryChange::Fill))
}

/// Returns the changes of the model that an operation causes in one file or folder.
fn changes_of(
    context: &mut dyn ProcessContext<'_>,
    operation: Operation,
    id: BrokerId,
    entry: &Entry,
) -> Result<Vec<DiskCommand>, NotModelled> {
    let of_replica = |name: &_, change| DiskCommand::Replica(id, Clone::clone(name), change);
    let fault = |name, fault| Ok(vec![of_replica(name, ReplicaChange::Fault(fault))]);
    let of_directory = |index: &DirectoryIndex, change| Ok(vec![DiskCommand::Directory(id, Some(*index), change)]);
    let is_removal = matches!(operation, Operation::Remove { .. });
    match (entry, operation) {
        (
            Entry::Directory(_) | Entry::Folder(..),
            Operation::Remove {
                is_recursive: false, ..
            },
        ) => refuse("rm needs -r for a folder, and for everything in a log directory"),
        (Entry::Directory(index), _) => match directory_change(context, operation, (id, *index))? {
            Some(change) => of_directory(index, change),
            None => Ok(Vec::new()),
        },
        (_, Operation::Allow) => Ok(Vec::new()),
        (_, Operation::Deny) => refuse("chmod can only take away a whole log directory, as in `chmod 000 kafka-1`"),
        (Entry::Filler(index), Operation::Remove { .. } | Operation::ShortenTo(0)) => {
            of_directory(index, DirectoryChange::Free)
        }
        (Entry::Folder(name, FolderKind::Current), _) if is_removal => fault(name, FileFault::RemoveFolder),
        (Entry::Index(name, file), _) if is_removal => fault(name, FileFault::RemoveIndex(Position::At(file.base))),
        (Entry::Segment(name, file), _) => {
            let faults = segment_faults(operation, file).map_err(NotModelled)?.into_iter();
            Ok(faults
                .map(|fault| of_replica(name, ReplicaChange::Fault(fault)))
                .collect())
        }
        (Entry::Derived | Entry::Shared(_, CLEANER_FILE), _) if is_removal => {
            context.notes_mut().note_unless_pending(DERIVED);
            Ok(Vec::new())
        }
        (Entry::Shared(_, META_FILE), _) => refuse(format!(
            "{META_FILE} can only be removed with its log directory, which `kafka-storage format` then formats again"
        )),
        (Entry::Text(name, file), _) => Ok(vec![of_replica(name, text_change(operation, file)?)]),
        (Entry::Shared(index, file), _) => match text_change(operation, file)?.of_directory() {
            Some(change) => of_directory(index, change),
            None => refuse(format!("this change of {file} is not modelled")),
        },
        (Entry::Folder(_, FolderKind::Future | FolderKind::Stray), _) => {
            refuse("a change of a -future or -stray folder is not modelled")
        }
        (Entry::Index(..) | Entry::Derived, _) => refuse("a wrong index is not modelled: `rm` removes one"),
        (Entry::Filler(_) | Entry::Folder(..), _) => refuse("this can only be removed"),
    }
}

/// Returns the change of a whole log directory. `None` if it has the wanted state.
fn directory_change(
    context: &mut dyn ProcessContext<'_>,
    operation: Operation,
    (id, index): (BrokerId, DirectoryIndex),
) -> Result<Option<DirectoryChange>, NotModelled> {
    let is_wiped = context.processes_mut().is_blank(id);
    let own = directory(context.world(), id, index);
    let has_failed =
        life(context.world(), id).disk == Disk::Failed || own.is_some_and(|own| own.condition == Condition::Failed);
    let is_empty = is_wiped || own.is_some_and(|own| own.id.is_none());
    Ok(match operation {
        Operation::Remove { .. } => Some(DirectoryChange::Empty),
        Operation::Deny => Some(DirectoryChange::Fail),
        Operation::Allow => has_failed.then_some(DirectoryChange::Repair),
        Operation::Restore(copy) if is_empty => Some(DirectoryChange::Restore(copy)),
        Operation::Restore(_) => {
            return refuse(format!(
                "{index} of broker {id} has files, and a copy cannot be mixed with them: `rm -rf` it first"
            ));
        }
        _ => return refuse("this program needs a file, not a directory"),
    })
}

/// Returns the change of a small text file. Kafka reads an empty checkpoint file as one without entries.
fn text_change(operation: Operation, file: &str) -> Result<ReplicaChange, NotModelled> {
    let fault = match operation {
        Operation::Remove { .. } => Some(TextFault::Removed),
        Operation::ShortenTo(0) if file != TOPIC_ID_FILE && !file.starts_with('.') => Some(TextFault::Removed),
        Operation::ShortenTo(0)
        | Operation::Overwrite {
            from: 0, bytes: 1.., ..
        } => Some(TextFault::Malformed),
        _ => None,
    };
    let change = fault.and_then(|fault| ReplicaChange::of_small_file(file, fault));
    change.ok_or_else(|| NotModelled(format!("this change of {file} is not modelled: {SPOIL}")))
}

/// Returns the faults that an operation causes in the `.log` file of a segment.
fn segment_faults(operation: Operation, file: &SegmentLayout) -> Result<Vec<FileFault>, String> {
    let too_short = || format!("the segment at offset {} has only {} bytes", file.base, file.size);
    let uncounted =
        || "these bytes belong to a batch that is torn or cut off already: start the broker first".to_owned();
    let size = match operation {
        Operation::ShortenTo(size) => size,
        Operation::ShortenBy(less) => file.size.saturating_sub(less),
        Operation::Overwrite { from, bytes, is_zeroed } => {
            let end = from.saturating_add(bytes);
            let hit = file
                .batches
                .iter()
                .filter(|batch| bytes > 0 && batch.position < end && from < batch.position + batch.size);
            let faults = hit.map(|batch| {
                let damage = damage_of(from.saturating_sub(batch.position)..end - batch.position, is_zeroed)?;
                let fault = FileFault::Damage(Position::At(batch.base), damage);
                batch.is_counted.then_some(fault).ok_or_else(uncounted)
            });
            let faults: Vec<FileFault> = faults.collect::<Result<_, _>>()?;
            return Some(faults)
                .filter(|all| !all.is_empty())
                .ok_or_else(|| format!("dd changes no batch: {}", too_short()));
        }
        _ => return Ok(vec![FileFault::RemoveSegment(Position::At(file.base))]),
    };
    let Some(batch) = file.batch_at(size) else {
        return (size == file.size).then(Vec::new).ok_or_else(too_short);
    };
    let cut = if size == batch.position {
        Cut::Before
    } else {
        Cut::Inside
    };
    let entry = if batch.is_before_index_end {
        IndexEntry::Beyond
    } else {
        IndexEntry::Within
    };
    let fault = FileFault::Shorten(Position::At(batch.base), cut, entry);
    batch.is_counted.then(|| vec![fault]).ok_or_else(uncounted)
}

/// Returns the damage of a batch in which these bytes are overwritten. Its length and its magic byte lie around the epoch.
fn damage_of(bytes: Range<u64>, is_zeroed: bool) -> Result<Damage, String> {
    let is_within = |field: Range<u64>| field.start <= bytes.start && bytes.end <= field.end;
    match (is_within(BASE_OFFSET), is_within(LEADER_EPOCH)) {
        (false, false) if bytes.start >= CHECKSUM_START => Ok(Damage::Body),
        (false, false) => Ok(Damage::Header),
        _ if is_zeroed => {
            Err("the offset or the epoch of a batch can only rise here, so zeros are not modelled in them".to_owned())
        }
        (true, _) => Ok(Damage::Offset),
        (false, true) => Ok(Damage::Epoch),
    }
}

/// `df`. The used space is that of the segments.
pub(crate) fn disk_space(
    context: &mut dyn ProcessContext<'_>,
    paths: &[DataPath],
    is_human: bool,
) -> Result<ToolOutput, NotModelled> {
    let asked: Vec<_> = if paths.is_empty() {
        context.world().config().broker_ids().map(|id| (id, None)).collect()
    } else {
        paths
            .iter()
            .filter_map(|path| Some((path.broker?, path.directory)))
            .collect()
    };
    let row = |[name, size, used, free, share, path]: [&str; 6]| {
        format!("{name:<16} {size:>9} {used:>9} {free:>9} {share:>4} {path}")
    };
    let (size, free) = if is_human {
        ("Size", "Avail")
    } else {
        ("1K-blocks", "Available")
    };
    let mut lines = vec![row(["Filesystem", size, "Used", free, "Use%", "Mounted on"])];
    for (id, only) in asked {
        let indexes = directories_of(context.world(), id, only)?;
        let directories = context.log_files().directories(id);
        for (index, path) in directories.into_iter().filter(|(at, _)| indexes.contains(at)) {
            let used = used_bytes(context, id, index);
            let [size, taken, free] = [DISK_BYTES, used, DISK_BYTES - used].map(|bytes| blocks(bytes, is_human));
            let (name, share) = (
                format!("/dev/kafka{id}-{}", u16::from(index.0) + 1),
                (used * 100).div_ceil(DISK_BYTES),
            );
            lines.push(row([&name, &size, &taken, &free, &format!("{share}%"), &path]));
        }
    }
    Ok(ToolOutput::success(lines))
}

fn used_bytes(context: &mut dyn ProcessContext<'_>, id: BrokerId, index: DirectoryIndex) -> u64 {
    if directory(context.world(), id, index).is_some_and(|own| own.is_full) {
        return DISK_BYTES;
    }
    let mut files = context.log_files();
    let folders = files.folders(id).into_iter();
    let own = folders.filter(|(_, kind, at)| (*kind, *at) == (FolderKind::Current, index));
    let segments = own.flat_map(|(partition, ..)| files.replica_files(id, partition).unwrap_or_default());
    segments.map(|segment| segment.size).sum::<u64>().min(DISK_BYTES)
}

/// Returns a size in KiB, or in the largest unit that fits. As `df` does, it rounds up.
fn blocks(bytes: u64, is_human: bool) -> String {
    let (shift, unit) = match bytes {
        _ if !is_human || bytes == 0 => (10, ""),
        0x4000_0000.. => (30, "G"),
        0x10_0000.. => (20, "M"),
        _ => (10, "K"),
    };
    format!("{}{unit}", bytes.div_ceil(1 << shift))
}
