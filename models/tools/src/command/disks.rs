//! The words of `.disk` for the files of a replica and for single log directories.
//!
//! # Faults of files and directories
//!
//! A batch or a segment is named by an offset in it, or by `first`, `middle` or `last`. A log directory is named by its path, by
//! its last name, or by its number in `log.dirs` from 1. A command without a directory, or with `all`, changes all of them.
//!
//! | Example | Effect |
//! |---|---|
//! | `.disk damage kafka1 t-0 22` | damage a batch; add `header`, `offset`, `epoch` or `torn` for another part than its body |
//! | `.disk shorten kafka1 t-0 last` | end a segment before a batch; add `inside` to keep a part of it, and `indexed` if the index has an entry for a lost batch |
//! | `.disk remove kafka1 t-0 segment 0` | also `index 0`, the name of a small file, or nothing for the whole folder |
//! | `.disk spoil kafka1 t-0 leader-epoch-checkpoint` | make a small file malformed; add an offset to write a wrong number instead |
//! | `.disk roll kafka1 t-0` | begin a new segment |
//! | `.disk move kafka1 t-0 d2` | move a replica to another log directory |
//! | `.disk fail kafka1 d2` | no file of a directory can be opened, until `.disk repair` |
//! | `.disk fill kafka1 d2` | a directory is full, until `.disk free` |
//! | `.disk replace kafka1 d2` | a stopped broker gets an empty and formatted directory; `empty` and `format` are its two halves |
//! | `.disk drop kafka1 d2` | take a directory out of `log.dirs` of a stopped broker, until `.disk add` |
//! | `.disk copy kafka1 d2` | take a copy of a directory, for `.disk restore`; a number behind the directory tells several copies apart |

use std::fmt;

use models::terms::disks::{
    BackupId, CheckpointFile, Cut, Damage, DirectoryChange, DirectoryIndex, FileFault, IndexEntry, LogCommand,
    Position, TextFault,
};
use models::terms::ids::Offset;

use super::Nodes;
use super::data_paths::{EPOCH_FILE, MARKER_FILE, TOPIC_ID_FILE, number_of};
use super::file_programs::{FileCommand, Operation};
use crate::ids::{NodeId, TopicPartition};

/// A change of the files of a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiskCommand {
    /// `.disk damage kafka1 t-0 22`
    Replica(NodeId, TopicPartition, ReplicaChange),
    /// `.disk fail kafka1 d2`. `None` is all log directories.
    Directory(NodeId, Option<DirectoryIndex>, DirectoryChange),
    /// `rm kafka-1/t-0/partition.metadata`
    Program(FileCommand),
}

/// A change that names a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplicaChange {
    Fault(FileFault),
    /// Removes a checkpoint file from the directory of the replica.
    RemoveCheckpoint(CheckpointFile),
    /// Makes a checkpoint file in the directory of the replica malformed.
    SpoilCheckpoint(CheckpointFile),
    /// Removes the clean shutdown marker from the directory of the replica.
    RemoveMarker,
    Roll,
    Move(DirectoryIndex),
}

const DIRECTORY_WORDS: [(&str, DirectoryChange); 11] = [
    ("fail", DirectoryChange::Fail),
    ("repair", DirectoryChange::Repair),
    ("fill", DirectoryChange::Fill),
    ("free", DirectoryChange::Free),
    ("empty", DirectoryChange::Empty),
    ("format", DirectoryChange::Format),
    ("replace", DirectoryChange::Replace),
    ("drop", DirectoryChange::Drop),
    ("add", DirectoryChange::Add),
    ("copy", DirectoryChange::Save(BackupId(0))),
    ("restore", DirectoryChange::Restore(BackupId(0))),
];

/// The words for a replica, each with the form of the words behind the partition.
const REPLICA_WORDS: [(&str, &str); 6] = [
    ("damage", " OFFSET [body|header|offset|epoch|torn]"),
    ("shorten", " OFFSET [inside] [indexed]"),
    ("remove", " [segment OFFSET|index OFFSET|NAME OF A SMALL FILE]"),
    ("spoil", " NAME OF A SMALL FILE [OFFSET]"),
    ("roll", ""),
    ("move", " DIRECTORY"),
];

const DAMAGES: [Damage; 5] = [
    Damage::Body,
    Damage::Header,
    Damage::Offset,
    Damage::Epoch,
    Damage::Torn,
];

impl DiskCommand {
    /// Returns true if it can change a file without an error that a broker notices.
    pub fn can_damage_silently(&self) -> bool {
        match self {
            Self::Replica(_, _, change) => change.of_log().is_none(),
            Self::Directory(..) => false,
            Self::Program(command) => command.paths.iter().any(|path| path.is_of_kafka()),
        }
    }

    /// Returns true if it can take all free space of a log directory.
    pub fn can_fill(&self) -> bool {
        matches!(self, Self::Directory(_, _, DirectoryChange::Fill))
            || matches!(self, Self::Program(command) if command.operation == Operation::Fill)
    }
}

impl ReplicaChange {
    /// Returns the fault of the small file with this name. `None` if the model has no such file, or no such fault of it.
    pub fn of_small_file(name: &str, fault: TextFault) -> Option<Self> {
        let checkpoint = CheckpointFile::ALL.into_iter().find(|file| file.name() == name);
        Some(match (name, fault) {
            (EPOCH_FILE, _) => Self::Fault(FileFault::EpochFile(fault)),
            (TOPIC_ID_FILE, _) => Self::Fault(FileFault::TopicIdFile(fault)),
            (MARKER_FILE, TextFault::Removed) => Self::RemoveMarker,
            (_, TextFault::Removed) => Self::RemoveCheckpoint(checkpoint?),
            (_, TextFault::Malformed) => Self::SpoilCheckpoint(checkpoint?),
            (_, TextFault::WrongNumber(number)) => Self::Fault(FileFault::WrongCheckpoint(checkpoint?, number)),
        })
    }

    /// Returns the change of the replica's directory, if this is one.
    pub fn of_directory(self) -> Option<DirectoryChange> {
        match self {
            Self::RemoveCheckpoint(file) => Some(DirectoryChange::RemoveCheckpoint(file)),
            Self::SpoilCheckpoint(file) => Some(DirectoryChange::SpoilCheckpoint(file)),
            Self::RemoveMarker => Some(DirectoryChange::RemoveMarker),
            Self::Fault(_) | Self::Roll | Self::Move(_) => None,
        }
    }

    /// Returns the command for the log, if this is one.
    pub fn of_log(self) -> Option<LogCommand> {
        match self {
            Self::Roll => Some(LogCommand::Roll(None)),
            Self::Move(target) => Some(LogCommand::Move(target)),
            Self::Fault(_) | Self::RemoveCheckpoint(_) | Self::SpoilCheckpoint(_) | Self::RemoveMarker => None,
        }
    }

    /// Returns the word of `.disk`, and the words behind the partition, each with a space before it.
    fn words(self) -> (&'static str, String) {
        let text = |name: &str, fault| match fault {
            TextFault::Removed => ("remove", format!(" {name}")),
            TextFault::Malformed => ("spoil", format!(" {name}")),
            TextFault::WrongNumber(number) => ("spoil", format!(" {name} {}", position_word(number))),
        };
        match self {
            Self::Fault(FileFault::Damage(at, part)) => ("damage", format!(" {} {}", position_word(at), part.name())),
            Self::Fault(FileFault::Shorten(at, cut, entry)) => {
                let inside = if cut == Cut::Inside { " inside" } else { "" };
                let indexed = if entry == IndexEntry::Beyond { " indexed" } else { "" };
                ("shorten", format!(" {}{inside}{indexed}", position_word(at)))
            }
            Self::Fault(FileFault::RemoveSegment(at)) => ("remove", format!(" segment {}", position_word(at))),
            Self::Fault(FileFault::RemoveIndex(at)) => ("remove", format!(" index {}", position_word(at))),
            Self::Fault(FileFault::RemoveFolder) => ("remove", String::new()),
            Self::Fault(FileFault::EpochFile(fault)) => text(EPOCH_FILE, fault),
            Self::Fault(FileFault::TopicIdFile(fault)) => text(TOPIC_ID_FILE, fault),
            Self::Fault(FileFault::WrongCheckpoint(file, number)) => text(file.name(), TextFault::WrongNumber(number)),
            Self::RemoveCheckpoint(file) => text(file.name(), TextFault::Removed),
            Self::SpoilCheckpoint(file) => text(file.name(), TextFault::Malformed),
            Self::RemoveMarker => text(MARKER_FILE, TextFault::Removed),
            Self::Roll => ("roll", String::new()),
            Self::Move(target) => ("move", format!(" {}", number_of(target))),
        }
    }
}

fn position(word: &str) -> Option<Position> {
    let named = Position::SEARCHED.into_iter().find(|at| position_word(*at) == word);
    named.or_else(|| Some(Position::At(Offset(word.parse().ok()?))))
}

fn position_word(position: Position) -> String {
    match position {
        Position::First => "first".to_owned(),
        Position::Middle => "middle".to_owned(),
        Position::Last => "last".to_owned(),
        Position::At(offset) => offset.0.to_string(),
    }
}

/// Parses the words behind `.disk`. Returns `None` if they have none of the forms of this module.
pub(super) fn parse(args: &[&str], nodes: &Nodes) -> Result<Option<DiskCommand>, String> {
    let [word, name, rest @ ..] = args else {
        return Ok(None);
    };
    if let Some((_, form)) = REPLICA_WORDS.iter().find(|(known, _)| known == word) {
        let broker = nodes.id(name)?;
        let partition = rest.first().and_then(|name| name.parse().ok());
        let change = match (*word, rest.get(1..).unwrap_or_default()) {
            ("move", [target]) => Some(ReplicaChange::Move(nodes.directory(broker, target)?)),
            (word, details) => replica_change(word, details),
        };
        let (partition, change) = partition
            .zip(change)
            .ok_or_else(|| format!("write .disk {word} as in `.disk {word} kafka1 t-0{form}`"))?;
        return Ok(Some(DiskCommand::Replica(broker, partition, change)));
    }
    let word = if *word == "full" { "fill" } else { word };
    let Some((_, change)) = DIRECTORY_WORDS.iter().find(|(known, _)| *known == word) else {
        return Ok(None);
    };
    let broker = nodes.id(name)?;
    let directory = rest.first().filter(|name| **name != "all");
    let directory = directory.map(|name| nodes.directory(broker, name)).transpose()?;
    let change = match (change, rest.get(1..).unwrap_or_default()) {
        (_, []) => Some(*change),
        (DirectoryChange::Save(_), [copy]) => copy.parse().ok().map(BackupId).map(DirectoryChange::Save),
        (DirectoryChange::Restore(_), [copy]) => copy.parse().ok().map(BackupId).map(DirectoryChange::Restore),
        _ => None,
    };
    Ok(change.map(|change| DiskCommand::Directory(broker, directory, change)))
}

fn replica_change(word: &str, details: &[&str]) -> Option<ReplicaChange> {
    Some(ReplicaChange::Fault(match (word, details) {
        ("damage", [at]) => FileFault::Damage(position(at)?, Damage::Body),
        ("damage", [at, part]) => {
            FileFault::Damage(position(at)?, DAMAGES.into_iter().find(|own| own.name() == *part)?)
        }
        ("shorten", [at, how @ ..]) if how.iter().all(|word| ["inside", "indexed"].contains(word)) => {
            let cut = if how.contains(&"inside") {
                Cut::Inside
            } else {
                Cut::Before
            };
            let entry = if how.contains(&"indexed") {
                IndexEntry::Beyond
            } else {
                IndexEntry::Within
            };
            FileFault::Shorten(position(at)?, cut, entry)
        }
        ("remove", []) => FileFault::RemoveFolder,
        ("remove", ["segment", at]) => FileFault::RemoveSegment(position(at)?),
        ("remove", ["index", at]) => FileFault::RemoveIndex(position(at)?),
        ("remove", [name]) => return ReplicaChange::of_small_file(name, TextFault::Removed),
        ("spoil", [name]) => return ReplicaChange::of_small_file(name, TextFault::Malformed),
        ("spoil", [name, number]) => {
            return ReplicaChange::of_small_file(name, TextFault::WrongNumber(position(number)?));
        }
        ("roll", []) => return Some(ReplicaChange::Roll),
        _ => return None,
    }))
}

impl fmt::Display for DiskCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Replica(broker, partition, change) => {
                let (word, details) = change.words();
                write!(f, ".disk {word} kafka{broker} {partition}{details}")
            }
            Self::Program(command) => command.fmt(f),
            Self::Directory(broker, directory, change) => {
                let (word, copy) = match *change {
                    DirectoryChange::Save(copy) => ("copy", copy.0),
                    DirectoryChange::Restore(copy) => ("restore", copy.0),
                    _ => {
                        let row = DIRECTORY_WORDS.iter().find(|(_, known)| known == change);
                        (row.map_or("spoil", |(word, _)| word), 0)
                    }
                };
                write!(f, ".disk {word} kafka{broker}")?;
                match directory {
                    Some(index) => write!(f, " {}", number_of(*index))?,
                    // `.disk fail kafka1` is the fault of a whole disk, which also ends the process at once.
                    None if copy > 0 || *change == DirectoryChange::Fail => f.write_str(" all")?,
                    None => {}
                }
                if copy > 0 { write!(f, " {copy}") } else { Ok(()) }
            }
        }
    }
}
