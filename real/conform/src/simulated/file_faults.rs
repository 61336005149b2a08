//! Converts the changes of files and directories in a recording to events of the model.

use models::terms::Event;
use models::terms::disks::{
    BackupId, CheckpointFile, Damage, DirectoryChange, DirectoryIndex, DiskEvent, FileFault, IndexEntry, LogCommand,
    Position, TextFault,
};
use models::terms::ids::{Offset, Partition};
use sim_cluster::NotModelled;
use sim_cluster::state::replica_log;
use sim_core::Span;
use sim_formats::preset::edition;
use sim_formats::recording::{FileChange, NodePath};
use sim_tools::ids::NodeId;
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::storage::{self, AlreadyFormatted, DirectoryKind, DirectoryState, LogDirectory};

use super::RecordedCluster;

/// The interval at which the end of a move is checked.
const MOVE_CHECK: Span = Span::from_ms(10);
/// The maximum time for a move that only establishes the place of a replica.
const MOVE_PATIENCE: Span = Span::from_s(2);

impl RecordedCluster<'_, '_> {
    /// Changes a file or a directory.
    pub(crate) fn change_file(&mut self, path: &NodePath, change: FileChange) -> Result<(), NotModelled> {
        let node = path.node;
        let parts: Vec<&str> = path.parts.iter().map(String::as_str).collect();
        let unknown = || NotModelled(format!("this change of {path} is not modelled"));
        let (directory, below) = parts.split_first().ok_or_else(unknown)?;
        let index = self.directory_index(node, directory)?;
        let events = match (below, below.first().and_then(|name| name.parse().ok())) {
            ([_, file @ ..], Some(name)) => {
                let partition = self.partition(&name)?;
                replica_log(self.world(), node, partition).ok_or_else(|| NotModelled(format!("there is no {path}")))?;
                let faults = self.replica_faults(node, partition, file, change).ok_or_else(unknown)?;
                let event = |fault| DiskEvent::Replica(partition, fault);
                faults.into_iter().map(event).collect()
            }
            // The model has no sizes of disks. The run refuses to write more.
            ([], _) if matches!(change, FileChange::Size(_)) => Vec::new(),
            _ => {
                let change = directory_change(index, below, change).ok_or_else(unknown)?;
                vec![DiskEvent::Directory(index, change)]
            }
        };
        events.into_iter().try_for_each(|event| self.change_disk(node, event))
    }

    fn change_disk(&mut self, node: NodeId, event: DiskEvent) -> Result<(), NotModelled> {
        let refusal = || NotModelled(format!("`{event}` is not possible in the model now"));
        self.inject(Event::Disk(node, event)).then_some(()).ok_or_else(refusal)
    }

    /// Returns the faults for a change of a replica's folder, or of a file in it.
    fn replica_faults(
        &self,
        node: NodeId,
        partition: Partition,
        file: &[&str],
        change: FileChange,
    ) -> Option<Vec<FileFault>> {
        let at = |offset: u32| Position::At(Offset(offset));
        let segment = file.first().and_then(|name| name.split_once('.'));
        let segment = segment.and_then(|(base, extension)| Some((base.parse::<u32>().ok()?, extension)));
        let fault = match (file, segment, change) {
            ([], _, FileChange::Remove) => FileFault::RemoveFolder,
            (["leader-epoch-checkpoint"], ..) => FileFault::EpochFile(text_fault(change)?),
            (["partition.metadata"], ..) => FileFault::TopicIdFile(text_fault(change)?),
            (_, Some((_, "log")), FileChange::Damage(offset, damage)) => FileFault::Damage(at(offset), damage),
            // Each batch but the first of a segment has an index entry, because it is larger than `index.interval.bytes`.
            (_, Some((_, "log")), FileChange::Truncate(offset, cut)) => {
                FileFault::Shorten(at(offset), cut, IndexEntry::Beyond)
            }
            (_, Some((base, "log")), FileChange::Remove) => FileFault::RemoveSegment(at(base)),
            (_, Some((base, "index")), FileChange::Remove) => FileFault::RemoveIndex(at(base)),
            // A start creates the time index again, and rebuilds the producers from the log.
            (_, Some((_, "timeindex" | "snapshot")), FileChange::Remove) => return Some(Vec::new()),
            (_, Some((base, "log")), FileChange::Zero) => {
                let files = replica_log(self.world(), node, partition)?.files();
                let entries = &files.iter().find(|file| file.base.0 == base)?.entries;
                let zeroed = entries.iter().map(|entry| at(entry.batch.base.0));
                return Some(zeroed.map(|batch| FileFault::Damage(batch, Damage::Header)).collect());
            }
            _ => return None,
        };
        Some(vec![fault])
    }

    /// Changes `log.dirs` of a stopped broker to some of the directories in the head of the recording.
    pub(crate) fn set_directories(&mut self, node: NodeId, names: &[String]) -> Result<(), NotModelled> {
        let kept = names.iter().map(|name| self.directory_index(node, name));
        let kept = kept.collect::<Result<Vec<_>, _>>()?;
        for index in kept.iter().copied() {
            self.change_disk(node, DiskEvent::Directory(index, DirectoryChange::Add))?;
        }
        for name in self.directory_names().iter().filter(|name| !names.contains(name)) {
            let index = self.directory_index(node, name)?;
            self.change_disk(node, DiskEvent::Directory(index, DirectoryChange::Drop))?;
        }
        Ok(())
    }

    /// `kafka-storage format` on a broker that has run before.
    pub(crate) fn format_again(&mut self, node: NodeId, already: AlreadyFormatted) -> Result<ToolOutput, NotModelled> {
        let head = &self.guide().blueprint.head;
        let (release, has_metadata_directory) = (edition(head), head.setting("metadata.log.dir").is_some());
        let (mut listed, mut indexes) = (Vec::new(), Vec::new());
        for name in self.directory_names() {
            let index = self.directory_index(node, &name)?;
            let directory = self.directory(node, index);
            if directory.is_some_and(|own| !own.is_configured()) {
                continue;
            }
            let mut entry = LogDirectory::empty(format!("n{node}/{name}"));
            if has_metadata_directory || !listed.is_empty() {
                entry.kind = DirectoryKind::Data;
            }
            if directory.is_none_or(|own| own.id.is_some()) {
                entry.state = DirectoryState::Formatted;
            }
            listed.push(entry);
            indexes.push(index);
        }
        let version = self.world().config().releases.release.metadata_version();
        let output = storage::format_at(release, Some(version), &listed, already);
        for index in indexes.into_iter().filter(|_| output.exit_code == 0) {
            self.change_disk(node, DiskEvent::Directory(index, DirectoryChange::Format))?;
        }
        Ok(output)
    }

    /// Moves a replica to the directory in which the recording has it. Returns false if it does not get there.
    pub(crate) fn establish_place(&mut self, node: NodeId, partition: Partition, index: DirectoryIndex) -> bool {
        let is_there = |cluster: &Self| cluster.place(node, partition) == Some(index);
        let limit = self.time() + MOVE_PATIENCE;
        let is_hosted = replica_log(self.world(), node, partition).is_some();
        if is_hosted && !is_there(self) && self.command_log(node, partition, LogCommand::Move(index)) {
            while !is_there(self) && self.time() < limit {
                let next_check = self.time() + MOVE_CHECK;
                self.advance_to(next_check);
            }
        }
        is_there(self)
    }
}

fn text_fault(change: FileChange) -> Option<TextFault> {
    match change {
        FileChange::Remove => Some(TextFault::Removed),
        FileChange::Zero => Some(TextFault::Malformed),
        _ => None,
    }
}

/// Returns the change of a whole directory, or of a file that its replicas share.
fn directory_change(index: DirectoryIndex, below: &[&str], change: FileChange) -> Option<DirectoryChange> {
    let checkpoint = CheckpointFile::ALL.into_iter().find(|file| below == [file.name()]);
    Some(match (below, change) {
        ([], FileChange::Remove | FileChange::Replace) => DirectoryChange::Empty,
        ([], FileChange::Snapshot) => DirectoryChange::Save(BackupId(index.0)),
        ([], FileChange::Restore) => DirectoryChange::Restore(BackupId(index.0)),
        ([], FileChange::Fail) => DirectoryChange::Fail,
        ([], FileChange::Repair) => DirectoryChange::Repair,
        ([], FileChange::Fill) => DirectoryChange::Fill,
        (["filler"], FileChange::Remove) => DirectoryChange::Free,
        ([".kafka_cleanshutdown"], FileChange::Remove) => DirectoryChange::RemoveMarker,
        (_, FileChange::Remove) => DirectoryChange::RemoveCheckpoint(checkpoint?),
        (_, FileChange::Zero) => DirectoryChange::SpoilCheckpoint(checkpoint?),
        _ => return None,
    })
}
