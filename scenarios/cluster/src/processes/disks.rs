//! Translates the commands for files and log directories to actions of the model, and refuses those that would change nothing.

use models::message::Command;
use models::state::directories::{Condition, LogDirectory};
use models::state::log::{Index, Log, TextFile};
use models::state::replica::Role;
use models::terms::Event;
use models::terms::disks::{
    BackupId, CheckpointFile, DirectoryChange, DirectoryIndex, DiskEvent, FileFault, LogCommand, Position, TextFault,
};
use models::terms::ids::{BrokerId, Node, Partition};
use models::{Kafka, World};
use sim_core::Action;
use sim_core::words::counted_as;
use sim_formats::names;
use sim_tools::command::data_paths::{EPOCH_FILE, MARKER_FILE, TOPIC_ID_FILE, number_of};
use sim_tools::command::disks::{DiskCommand, ReplicaChange};
use sim_tools::ids::TopicPartition;

use super::events::{Process, is_ending};
use crate::driver::Driver;
use crate::execution::{NotModelled, refuse};
use crate::metadata::replicas_of;
use crate::state::{directory, life, replica, replica_log};

/// The remark about a fault of a file that a broker has open.
pub(crate) const DEFERRED: &str = "the broker has its files open, so this takes effect when its process ends";

/// An action on the disks of a broker.
pub(crate) struct DiskStep {
    pub(crate) action: Action<Kafka>,
    /// Its line in the journal.
    pub(crate) sentence: String,
    /// Whether the broker has the file open, so that the fault takes effect when its process ends.
    pub(crate) is_deferred: bool,
}

/// Returns the actions of a `.disk` command, or the reason why it has nothing to act on.
pub(crate) fn disk_steps(world: &World<'_>, command: &DiskCommand) -> Result<Vec<DiskStep>, NotModelled> {
    match command {
        DiskCommand::Replica(id, name, change) => Ok(vec![replica_step(world, *id, name, *change)?]),
        DiskCommand::Directory(id, only, change) => {
            let indexes = directories_of(world, *id, *only)?;
            if *change == DirectoryChange::Drop && indexes == directories_of(world, *id, None)? {
                return refuse(format!("broker {id} must keep one log directory"));
            }
            let step = |index| directory_step(world, *id, index, of_own_copy(world, index, *change)?);
            indexes.into_iter().map(step).collect()
        }
        other => refuse(format!("`{other}` needs a shell")),
    }
}

/// Returns the broker whose files a command changes, if it is shutting down.
pub(crate) fn ending_owner(world: &World<'_>, command: &DiskCommand) -> Option<BrokerId> {
    let (DiskCommand::Replica(id, ..) | DiskCommand::Directory(id, ..)) = command else {
        return None;
    };
    (check_broker(world, *id).is_ok() && is_ending(world, Process::Broker(*id))).then_some(*id)
}

/// Performs actions on disks, and notes it if one has no effect yet.
pub(super) fn perform_steps(context: &mut dyn Driver<'_>, steps: &[DiskStep]) -> Result<(), NotModelled> {
    if let Some(failed) = steps.iter().find(|step| !context.perform(&step.action)) {
        return refuse(format!("it is not possible now to {}", failed.sentence));
    }
    if steps.iter().any(|step| step.is_deferred) {
        context.notes_mut().note(DEFERRED);
    }
    Ok(())
}

fn check_broker(world: &World<'_>, id: BrokerId) -> Result<(), NotModelled> {
    if world.config().broker_ids().any(|own| own == id) {
        Ok(())
    } else {
        refuse(format!(
            "node {id} is no broker, and the files of a controller are not modelled"
        ))
    }
}

/// Returns this log directory of a broker, or all that are in `log.dirs`.
pub(crate) fn directories_of(
    world: &World<'_>,
    id: BrokerId,
    only: Option<DirectoryIndex>,
) -> Result<Vec<DirectoryIndex>, NotModelled> {
    check_broker(world, id)?;
    let count = world.config().disks.directories;
    match only {
        Some(index) if index.0 < count => Ok(vec![index]),
        Some(index) => refuse(format!(
            "broker {id} has no {index}: the setting log.dirs gives it {}",
            counted_as(count, "directory", "directories")
        )),
        None => {
            let is_configured = |index: &_| directory(world, id, *index).is_none_or(LogDirectory::is_configured);
            Ok((0..count).map(DirectoryIndex).filter(is_configured).collect())
        }
    }
}

/// Says why a broker that has just started ends again, if its log directories are the reason.
pub(super) fn start_failure(world: &World<'_>, id: BrokerId) -> Option<String> {
    check_broker(world, id).ok()?;
    let all = life(world, id).directories.as_deref();
    let all = all.filter(|all| !all.all.iter().any(LogDirectory::is_online))?;
    let reason = |(index, own): (DirectoryIndex, &LogDirectory)| match own {
        _ if !own.is_configured() => None,
        _ if own.condition == Condition::Failed => Some(format!("{index} has failed")),
        _ if own.id.is_none() => Some(format!("{index} needs `kafka-storage format --ignore-formatted`")),
        _ => own.is_full.then(|| format!("{index} is full")),
    };
    let reason = all.iter().find_map(reason);
    let reason = reason.unwrap_or_else(|| "it cannot load its files".to_owned());
    Some(format!("node {id} ends during its start, because {reason}"))
}

/// Returns the log of a replica and its directory, if the broker has a folder for it.
fn folder<'w>(world: &'w World<'_>, id: BrokerId, partition: Partition) -> Option<(&'w Log, DirectoryIndex)> {
    let log = replica_log(world, id, partition)?;
    let is_hosted = !log.is_blank() || replicas_of(world, partition).contains(&id);
    let index = match &life(world, id).directories {
        Some(directories) => directories.place_of(partition)?,
        None => DirectoryIndex(0),
    };
    (is_hosted && !log.deferred_faults().contains(&FileFault::RemoveFolder)).then_some((log, index))
}

/// Returns true if a log directory has its clean shutdown marker.
pub(super) fn has_marker(world: &World<'_>, id: BrokerId, index: DirectoryIndex) -> bool {
    let life = life(world, id);
    let of_only = life.clean_marker.is_some() && !life.is_up();
    directory(world, id, index).map_or(of_only, |own| own.marker.is_some())
}

/// Gives the copy of each directory a number of its own, because one command can copy all of them.
fn of_own_copy(
    world: &World<'_>,
    index: DirectoryIndex,
    change: DirectoryChange,
) -> Result<DirectoryChange, NotModelled> {
    let own = |copy: BackupId| {
        let first = copy.0.checked_mul(world.config().disks.directories);
        let own = first.and_then(|first| first.checked_add(index.0));
        own.map(BackupId)
            .ok_or_else(|| NotModelled("a broker can have at most 256 copies of log directories".to_owned()))
    };
    Ok(match change {
        DirectoryChange::Save(copy) => DirectoryChange::Save(own(copy)?),
        DirectoryChange::Restore(copy) => DirectoryChange::Restore(own(copy)?),
        other => other,
    })
}

/// Returns the action that changes one log directory.
fn directory_step(
    world: &World<'_>,
    id: BrokerId,
    index: DirectoryIndex,
    change: DirectoryChange,
) -> Result<DiskStep, NotModelled> {
    use DirectoryChange::{Add, Drop, RemoveCheckpoint, RemoveMarker, Replace, Restore, SpoilCheckpoint};
    let (life, own) = (life(world, id), directory(world, id, index));
    let is_dropped = own.is_some_and(|own| own.condition == Condition::Dropped);
    let has_copy = |copy| {
        life.directories
            .as_ref()
            .is_some_and(|all| all.backups.contains_key(&copy))
    };
    match change {
        Add if !is_dropped => return refuse(format!("{index} of broker {id} is in log.dirs already")),
        _ if is_dropped && change != Add => {
            let number = number_of(index);
            return refuse(format!(
                "{index} of broker {id} was dropped: `.disk add kafka{id} {number}` brings it back"
            ));
        }
        Restore(copy) if !has_copy(copy) => return refuse(format!("there is no such copy of {index} of broker {id}")),
        Add | Drop | Replace | Restore(_) if life.is_up() => return refuse(format!("broker {id} runs: stop it first")),
        RemoveCheckpoint(file) | SpoilCheckpoint(file) if life.is_up() && own.is_none_or(LogDirectory::is_online) => {
            return Err(rewritten(id, file));
        }
        RemoveCheckpoint(file) if own.is_some_and(|own| own.missing.contains(&file)) => {
            return refuse(format!("{index} of broker {id} has no {}", file.name()));
        }
        RemoveMarker if !has_marker(world, id, index) => {
            return refuse(format!(
                "{index} of broker {id} has no {MARKER_FILE}: only a clean shutdown leaves one"
            ));
        }
        _ => {}
    }
    let event = Event::Disk(id, DiskEvent::Directory(index, change));
    Ok(DiskStep {
        action: Action::Environment(event),
        sentence: event.to_string(),
        is_deferred: false,
    })
}

fn rewritten(id: BrokerId, file: CheckpointFile) -> NotModelled {
    NotModelled(format!(
        "broker {id} runs, and writes {} again before it reads it: stop it first",
        file.name()
    ))
}

/// Returns the action that changes the files of one replica.
fn replica_step(
    world: &World<'_>,
    id: BrokerId,
    name: &TopicPartition,
    change: ReplicaChange,
) -> Result<DiskStep, NotModelled> {
    check_broker(world, id)?;
    let partition = names::partition(world.config(), name);
    let Some((partition, (log, index))) = partition.and_then(|own| Some((own, folder(world, id, own)?))) else {
        return refuse(format!("broker {id} has no replica of {name}"));
    };
    if let Some(change) = change.of_directory() {
        return directory_step(world, id, index, change);
    }
    if let Some(command) = change.of_log() {
        check_log_command(world, (id, partition), command, name)?;
        return Ok(DiskStep {
            action: Action::Command(Node::Broker(id), Command::Log(partition, command)),
            sentence: format!("{command} {name} at broker {id}"),
            is_deferred: false,
        });
    }
    let ReplicaChange::Fault(fault) = change else {
        return refuse(format!("this change of {name} is not modelled"));
    };
    let fault =
        located(&log.on_disk(), fault).map_err(|what| NotModelled(format!("{name} at broker {id} has no {what}")))?;
    let is_open = life(world, id).is_up() && !replica(world, id, partition).has_failed_log;
    if let (FileFault::WrongCheckpoint(file, _), true) = (fault, is_open) {
        return Err(rewritten(id, file));
    }
    Ok(DiskStep {
        action: Action::Environment(Event::Disk(id, DiskEvent::Replica(partition, fault))),
        sentence: format!("{fault} of {name} at broker {id}"),
        is_deferred: is_open && !matches!(fault, FileFault::Damage(..)),
    })
}

/// Returns the fault with the offset of its batch or segment, or else what the log lacks.
fn located(log: &Log, fault: FileFault) -> Result<FileFault, String> {
    let lacks = |noun: &str, position| match (position, log.batches().first()) {
        (Position::At(offset), Some(first)) => format!(
            "{noun} with offset {offset}: its files begin at offset {}, and end before {}",
            log.segment_bases().next().unwrap_or(first.base),
            log.end()
        ),
        _ => format!("such {noun}, because it is empty"),
    };
    let lacks_index = |base| {
        let mut files = log.files().into_iter();
        files.any(|file| file.base == base && file.index == Index::Missing)
    };
    match (fault, log.locate_fault(fault)) {
        (FileFault::Damage(at, _) | FileFault::Shorten(at, ..), None) => Err(lacks("batch", at)),
        (FileFault::RemoveSegment(at) | FileFault::RemoveIndex(at), found)
            if found.is_none() || matches!(at, Position::At(offset) if offset > log.end()) =>
        {
            Err(lacks("segment", at))
        }
        (_, Some(FileFault::RemoveIndex(Position::At(base)))) if lacks_index(base) => {
            Err(format!("index for its segment at offset {base}"))
        }
        (FileFault::EpochFile(TextFault::Removed), _) if log.epoch_file() == TextFile::Missing => {
            Err(EPOCH_FILE.to_owned())
        }
        (FileFault::EpochFile(TextFault::WrongNumber(_)), _) if log.epochs().is_empty() => {
            Err(format!("entry in {EPOCH_FILE}"))
        }
        (FileFault::TopicIdFile(TextFault::Removed), _) if log.topic_id_file() == TextFile::Missing => {
            Err(TOPIC_ID_FILE.to_owned())
        }
        (_, found) => found.ok_or_else(|| "segment".to_owned()),
    }
}

fn check_log_command(
    world: &World<'_>,
    (id, partition): (BrokerId, Partition),
    command: LogCommand,
    name: &TopicPartition,
) -> Result<(), NotModelled> {
    let found = folder(world, id, partition).filter(|_| replica(world, id, partition).role != Role::Offline);
    let Some((log, place)) = found else {
        return refuse(format!("the replica of {name} at broker {id} is offline"));
    };
    let LogCommand::Move(target) = command else {
        return match () {
            () if log.local_segments().is_some() => refuse(format!("{name} is tiered, so only its settings roll it")),
            () if log.active_base() == log.end() => {
                refuse(format!("the active segment of {name} at broker {id} is empty"))
            }
            () => Ok(()),
        };
    };
    directories_of(world, id, Some(target))?;
    let directories = life(world, id).directories.as_ref();
    match () {
        () if place == target && directories.is_none_or(|all| !all.moves.contains_key(&partition)) => {
            refuse(format!("{name} is in {target} of broker {id} already"))
        }
        () if directories.is_some_and(|all| !all.is_online(target)) => {
            refuse(format!("{target} of broker {id} is offline"))
        }
        () => Ok(()),
    }
}
