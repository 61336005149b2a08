//! The folders of replicas as another program finds them on a disk: with damage, and without the files that are removed.

use models::replication::segments::{LogFiles, Segment, StoredBatch};
use models::state::log::{FileEntry, Index, Log, SegmentFile};
use models::terms::disks::{Damage, DirectoryIndex, FileFault};
use models::terms::ids::{BrokerId, Offset, Partition};

use super::segments::LogManager;
use crate::state::{life, log};

/// One of the folders that a partition can have on a broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FolderKind {
    /// The folder of the replica.
    Current,
    /// The copy of a move between directories.
    Future,
    /// A folder that a start has set aside.
    Stray,
}

impl FolderKind {
    pub(super) const ALL: [Self; 3] = [Self::Current, Self::Future, Self::Stray];

    /// Returns the end of the folder's name. Kafka draws the id in it.
    pub fn suffix(self) -> &'static str {
        match self {
            Self::Current => "",
            Self::Future => ".5f0c2d7e9b1a4c6d8e3f7a9b0c1d2e4f-future",
            Self::Stray => ".8a3e6b1c4d7f4a2b9c5d0e8f1a6b3c7d-stray",
        }
    }

    /// Returns the kind of the folder in a path.
    pub fn of(path: &str) -> Self {
        let has = |kind: &Self| path.split(['/', '\\']).any(|part| part.ends_with(kind.suffix()));
        [Self::Future, Self::Stray]
            .into_iter()
            .find(has)
            .unwrap_or(Self::Current)
    }
}

/// The `.log` file of a segment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SegmentLayout {
    pub base: Offset,
    /// The size in bytes.
    pub size: u64,
    /// Whether its `.index` file exists.
    pub has_index: bool,
    /// The batches, in the order of the file.
    pub batches: Vec<BatchLayout>,
}

/// A batch in a `.log` file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BatchLayout {
    /// The base offset with which it was written.
    pub base: Offset,
    /// The position of its first byte.
    pub position: u64,
    /// Its bytes in the file. A torn batch has half of them.
    pub size: u64,
    pub damage: Option<Damage>,
    /// Whether the broker counts it as a part of its log. A fault can only name such a batch.
    pub is_counted: bool,
    /// Whether the offset index has an entry for it, or for a later batch of the file.
    pub is_before_index_end: bool,
}

impl SegmentLayout {
    /// Returns the batch with the byte at this position.
    pub(crate) fn batch_at(&self, position: u64) -> Option<&BatchLayout> {
        self.batches.iter().find(|batch| position < batch.position + batch.size)
    }

    fn of(segment: &Segment, entries: &[FileEntry], index: Index) -> Self {
        let last_indexed = segment.offset_index().last().map(|(_, position)| *position);
        let (mut size, mut batches) = (0, Vec::new());
        for (stored, entry) in segment.batches().iter().zip(entries) {
            let bytes = stored.bytes() / if entry.damage == Some(Damage::Torn) { 2 } else { 1 };
            batches.push(BatchLayout {
                base: entry.batch.base,
                position: size,
                size: bytes,
                damage: entry.damage,
                is_counted: entry.is_counted,
                is_before_index_end: index != Index::Missing && last_indexed.is_some_and(|last| last >= size),
            });
            size += bytes;
        }
        Self {
            base: Offset(segment.base() as u32),
            size,
            has_index: index != Index::Missing,
            batches,
        }
    }
}

/// The content of a folder.
pub(super) struct Folder {
    pub(super) log: Log,
    /// Has each batch of the files, also those that the broker does not count.
    pub(super) files: LogFiles,
    /// One for each segment of `files`.
    pub(super) layouts: Vec<SegmentLayout>,
}

impl Folder {
    pub(super) fn size(&self) -> u64 {
        self.layouts.iter().map(|layout| layout.size).sum()
    }
}

impl LogManager<'_, '_> {
    /// Returns the segment files in the folder of a replica, the active one last. `None` if the broker has no such folder.
    pub fn replica_files(&mut self, id: BrokerId, partition: Partition) -> Option<Vec<SegmentLayout>> {
        Some(self.folder(id, partition, FolderKind::Current)?.layouts)
    }

    /// Returns the directory with a folder of a partition, if the broker has that folder.
    pub(crate) fn directory_of_folder(
        &self,
        id: BrokerId,
        partition: Partition,
        kind: FolderKind,
    ) -> Option<DirectoryIndex> {
        let world = self.core.world();
        let directories = life(world, id).directories.as_deref();
        match kind {
            FolderKind::Current => self.directory_of(id, partition).filter(|_| {
                !log(world, id, partition)
                    .deferred_faults()
                    .contains(&FileFault::RemoveFolder)
            }),
            FolderKind::Future => Some(directories?.moves.get(&partition)?.target),
            FolderKind::Stray => Some(directories?.strays.get(&partition)?.0),
        }
    }

    /// Returns the content of a folder, if it exists.
    pub(super) fn folder(&mut self, id: BrokerId, partition: Partition, kind: FolderKind) -> Option<Folder> {
        self.directory_of_folder(id, partition, kind)?;
        let (world, place) = (self.core.world(), (id, partition));
        let directories = life(world, id).directories.as_deref();
        let log = match kind {
            FolderKind::Current => log(world, id, partition).on_disk(),
            FolderKind::Future => directories?.moves.get(&partition)?.copy.clone(),
            FolderKind::Stray => directories?.strays.get(&partition)?.1.clone(),
        };
        let settings = self.settings_of(partition);
        self.update_files(id, partition);
        let replica = &self.files.replicas[&place];
        let (mut files, bases) = match kind {
            FolderKind::Current => (replica.files.clone(), self.bases(place, &log)),
            FolderKind::Future | FolderKind::Stray => (LogFiles::new(0, &settings), log.segment_bases().collect()),
        };
        let (mut wanted, mut listed) = (Vec::new(), Vec::new());
        for (base, entries, index) in divided(log.files(), &bases) {
            let stored = |entry: FileEntry| match replica.compacted(&entry.batch) {
                Some(left) => Some((left?.clone(), entry)),
                None => Some((self.as_written(&entry.batch), entry)),
            };
            let (batches, entries): (Vec<StoredBatch>, Vec<FileEntry>) = entries.into_iter().filter_map(stored).unzip();
            wanted.push((base.0.into(), base.0.into(), batches));
            listed.push((entries, index));
        }
        let origin = self.files.tracked.get(&place).map_or(bases[0], |own| own.origin);
        files.mirror(wanted, origin.0.into(), &settings);
        let layout = |(segment, (entries, index)): (&Segment, (Vec<_>, _))| SegmentLayout::of(segment, &entries, index);
        let layouts = files.segments().iter().zip(listed).map(layout).collect();
        Some(Folder { log, files, layouts })
    }
}

/// Returns the entries and the index of each segment. Only a tiered log has other bases than its files, until its tasks run.
fn divided(files: Vec<SegmentFile>, bases: &[Offset]) -> Vec<(Offset, Vec<FileEntry>, Index)> {
    let parts = files.into_iter().map(|file| (file.base, file.entries, file.index));
    let mut segments: Vec<_> = parts.collect();
    for base in bases {
        if let Some((_, entries, _)) = segments.last_mut().filter(|(last, ..)| last < base) {
            let later = entries.split_off(entries.partition_point(|entry| entry.batch.base < *base));
            segments.push((*base, later, Index::Intact));
        }
    }
    segments.retain(|(base, ..)| *base >= bases[0]);
    segments
}
