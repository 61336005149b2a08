//! Finds the files and folders of a broker that a path with wildcards means.

use models::state::log::TextFile;
use models::terms::disks::{CheckpointFile, DirectoryIndex};
use models::terms::ids::{BrokerId, Partition};
use sim_formats::names;
use sim_tools::command::data_paths::{CLEANER_FILE, DataPath, EPOCH_FILE, MARKER_FILE, META_FILE, TOPIC_ID_FILE};
use sim_tools::ids::TopicPartition;

use super::context::ProcessContext;
use super::disks::{directories_of, has_marker};
use crate::execution::NotModelled;
use crate::files::{FolderKind, SegmentLayout};
use crate::state::{directory, log};

/// Something in the log directories of a broker.
pub(super) enum Entry {
    Directory(DirectoryIndex),
    /// A file that the replicas of a directory share.
    Shared(DirectoryIndex, &'static str),
    /// The file that has filled a directory.
    Filler(DirectoryIndex),
    Folder(TopicPartition, FolderKind),
    /// A text file of a replica.
    Text(TopicPartition, &'static str),
    Segment(TopicPartition, SegmentLayout),
    Index(TopicPartition, SegmentLayout),
    /// A `.timeindex` or a `.snapshot`, which a start derives from the records.
    Derived,
}

/// Returns true if a name matches a pattern with `*` and `?`. As in a shell, these do not match a leading dot.
fn is_match(pattern: &str, name: &str) -> bool {
    let name = name.as_bytes();
    let mut is_reached = vec![false; name.len() + 1];
    is_reached[0] = pattern.starts_with('.') || !name.starts_with(b".");
    for sign in pattern.bytes() {
        if sign == b'*' {
            (1..=name.len()).for_each(|end| is_reached[end] |= is_reached[end - 1]);
        } else {
            for end in (0..=name.len()).rev() {
                is_reached[end] = end > 0 && is_reached[end - 1] && [b'?', name[end - 1]].contains(&sign);
            }
        }
    }
    is_reached[name.len()]
}

/// Returns everything that a path means now.
pub(super) fn find(
    context: &mut dyn ProcessContext<'_>,
    id: BrokerId,
    path: &DataPath,
) -> Result<Vec<Entry>, NotModelled> {
    let indexes = directories_of(context.world(), id, path.directory)?;
    let (first, rest) = match path.below.split_first() {
        Some(below) if !path.is_whole() => below,
        _ => return Ok(indexes.into_iter().map(Entry::Directory).collect()),
    };
    if first.starts_with("__cluster_metadata") {
        return Err(NotModelled("the files of the metadata log are not modelled".to_owned()));
    }
    let mut found = Vec::new();
    for (partition, kind, index) in context.log_files().folders(id) {
        let name = names::name(context.world().config(), partition);
        match rest {
            _ if !indexes.contains(&index) || !is_match(first, &format!("{name}{}", kind.suffix())) => {}
            [file] if kind == FolderKind::Current => found.extend(in_folder(context, (id, partition), &name, file)),
            [] | [_] => found.push(Entry::Folder(name, kind)),
            _ => {}
        }
    }
    for index in indexes.into_iter().filter(|_| rest.is_empty()) {
        let own = directory(context.world(), id, index);
        let is_formatted = own.is_none_or(|own| own.id.is_some());
        let is_full = own.is_some_and(|own| own.is_full);
        let checkpoints = CheckpointFile::ALL.into_iter();
        let checkpoints = checkpoints.filter(|file| own.is_none_or(|own| !own.missing.contains(file)));
        let marker = has_marker(context.world(), id, index).then_some(MARKER_FILE);
        let files = checkpoints
            .map(CheckpointFile::name)
            .chain([CLEANER_FILE, META_FILE])
            .chain(marker);
        let files = files.filter(|name| is_formatted && is_match(first, name));
        found.extend(files.map(|name| Entry::Shared(index, name)));
        let filler = context.processes_mut().fillers.get(&(id, index));
        if is_full && filler.is_some_and(|name| is_match(first, name)) {
            found.push(Entry::Filler(index));
        }
    }
    Ok(found)
}

/// Returns the files of a replica that match a pattern.
fn in_folder(
    context: &mut dyn ProcessContext<'_>,
    (id, partition): (BrokerId, Partition),
    name: &TopicPartition,
    pattern: &str,
) -> Vec<Entry> {
    let (mut found, log) = (Vec::new(), log(context.world(), id, partition).on_disk());
    for (file, state) in [(EPOCH_FILE, log.epoch_file()), (TOPIC_ID_FILE, log.topic_id_file())] {
        let is_found = state != TextFile::Missing && is_match(pattern, file);
        found.extend(is_found.then(|| Entry::Text(name.clone(), file)));
    }
    let has = |base: u32, end: &str| is_match(pattern, &format!("{base:020}.{end}"));
    for segment in context.log_files().replica_files(id, partition).unwrap_or_default() {
        let base = segment.base.0;
        found.extend((has(base, "timeindex") || has(base, "snapshot")).then_some(Entry::Derived));
        found.extend((segment.has_index && has(base, "index")).then(|| Entry::Index(name.clone(), segment.clone())));
        found.extend(has(base, "log").then(|| Entry::Segment(name.clone(), segment)));
    }
    // A shutdown writes a snapshot of the producers at the log end offset.
    found.extend(has(log.end().0, "snapshot").then_some(Entry::Derived));
    found
}
