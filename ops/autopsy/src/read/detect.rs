//! Recognises the kind of a file by its content.

use std::io;
use std::path::Path;

use sim_tools::tools::{endpoints, pasted};

use super::files::{decoded, head, is_utf16, name, partition};
use super::{dump, log_event, quorum, segment};
use crate::file_kind::FileKind;
use crate::time::Timestamp;

/// Files with the format of `replication-offset-checkpoint` and another meaning.
const OTHER_CHECKPOINTS: [&str; 3] = ["recovery-point", "log-start", "cleaner"];

/// Files of a log directory that are skipped without reading.
const INDEXES: [&str; 5] = ["index", "timeindex", "txnindex", "snapshot", "metadata"];

/// Returns the kind of a file, or `None` for a file that is of no use here.
pub(crate) fn kind(path: &Path) -> io::Result<Option<FileKind>> {
    let extension = path.extension().and_then(|extension| extension.to_str());
    let is_numbered = name(path).starts_with("00000") || name(path).starts_with("partition.");
    if is_numbered && extension.is_some_and(|extension| INDEXES.contains(&extension)) {
        return Ok(None);
    }
    let bytes = head(path)?;
    // The first header of a segment can be missing or damaged.
    let folder = path.parent().map_or("", name);
    let is_of_partition = partition(folder).is_some();
    if is_of_partition
        && segment::base_offset(path).is_some()
        && segment::Header::of(&bytes).is_none()
        && dump::kind(&decoded(&bytes)).is_none()
    {
        return Ok(Some(FileKind::Data));
    }
    if !is_utf16(&bytes) && segment::Header::of(&bytes).is_some() {
        // A topic's own records may look like those of the metadata log.
        let is_of_topic =
            (is_of_partition || folder.ends_with("-stray")) && path.with_file_name("partition.metadata").exists();
        let kind = segment::kind(&bytes).filter(|_| !is_of_topic || folder.contains("metadata"));
        return Ok(Some(kind.unwrap_or(FileKind::Data)));
    }
    Ok(text_kind(path, &decoded(&bytes)))
}

fn text_kind(path: &Path, text: &str) -> Option<FileKind> {
    let lines = || text.lines().map(str::trim);
    // The tables in a transcript with `docker compose logs` show earlier moments than its lines.
    if lines().any(|line| line.contains("  | [") && log_event::writer(line).is_some()) {
        return Some(FileKind::Log);
    }
    if let Some(kind) = dump::kind(text) {
        return Some(kind);
    }
    if let Some(kind) = checkpoint_kind(path, text) {
        return kind;
    }
    if name(path).starts_with("meta.properties") {
        return Some(FileKind::Identity);
    }
    if text.starts_with('{') && text.contains("\"leaderEpoch\"") && text.contains("\"votedId\"") {
        return Some(FileKind::QuorumState);
    }
    if endpoints::parse(text).is_some() && !pasted::has_topics(text, 200) {
        return Some(FileKind::Endpoints);
    }
    let is_quorum =
        |line: &str| line.starts_with("HighWatermark:") || line.starts_with("NodeId") && line.contains("LogEndOffset");
    if lines().any(is_quorum) {
        return Some(FileKind::Quorum);
    }
    let has_level = |line: &&str| {
        ["INFO", "WARN", "ERROR", "DEBUG", "TRACE"]
            .iter()
            .any(|level| line.contains(level))
    };
    let has_stamp = lines().filter(has_level).any(|line| Timestamp::find(line).is_some());
    let is_log = has_stamp || text.contains("[Broker id=") || text.contains("[QuorumController id=");
    // A tool can log warnings before its table, and a line of a controller can resemble a row.
    match pasted::has_topics(text, 200) && (!is_log || text.contains("Isr:")) {
        true => Some(FileKind::Topics),
        false if quorum::silence(text).is_some() && lines().all(|text| log_event::writer(text).is_none()) => {
            Some(FileKind::Timeout)
        }
        false => is_log.then_some(FileKind::Log),
    }
}

/// Recognises Kafka's `CheckpointFile`: the version, the number of entries, and the entries.
fn checkpoint_kind(path: &Path, text: &str) -> Option<Option<FileKind>> {
    let mut lines = text.lines().map(str::trim);
    lines.next().filter(|version| *version == "0")?;
    lines.next()?.parse::<u64>().ok()?;
    let is_other = OTHER_CHECKPOINTS.iter().any(|other| name(path).contains(other));
    Some(match lines.next().map(|entry| entry.split(' ').count()) {
        Some(2) => Some(FileKind::LeaderEpochs),
        None if name(path).contains("epoch") => Some(FileKind::LeaderEpochs),
        Some(3) | None if !is_other => Some(FileKind::HighWatermarks),
        Some(_) | None => None,
    })
}
