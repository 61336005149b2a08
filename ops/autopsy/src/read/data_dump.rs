//! Reads the output of `kafka-dump-log` for the segments of topics.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;

use sim_tools::ids::TopicId;

use super::files::Lines;
use super::segment::base_offset;
use super::words::{value, word};
use crate::stored_log::{Damage, Run, StoredLog, StoredSegment};

/// The dumped segments of one partition.
#[derive(Default)]
pub(super) struct DumpedLog {
    /// The end offset of the last batch.
    pub end: Option<u64>,
    pub topic_id: Option<TopicId>,
    log: StoredLog,
    /// Whether a filter such as `tail` or `cut` has removed batches or fields.
    is_filtered: bool,
    /// The size of its largest batch.
    batch_bytes: u64,
}

impl DumpedLog {
    /// Returns the batches, if the dump has all that a comparison needs.
    pub(crate) fn stored(&self) -> Option<StoredLog> {
        (!self.is_filtered).then(|| self.log.clone())
    }

    fn add_line(&mut self, base: u64, line: &str, is_first_batch: bool) {
        let segment = self
            .log
            .segments
            .entry(base)
            .or_insert_with(|| StoredSegment::new(base));
        self.batch_bytes = self.batch_bytes.max(value(line, " size: ").unwrap_or(0));
        if is_end_of_readable_part(line) {
            // Fewer bytes are the write that a crash has interrupted.
            segment.has_unread_rest |= value::<u64>(line, "Found ").is_none_or(|invalid| invalid > self.batch_bytes);
            return segment.add_damaged(Damage::Unreadable);
        }
        let end = value::<u64>(line, "lastOffset: ").map(|last| last.saturating_add(1));
        let batch = || {
            Some(Run {
                offsets: value(line, "baseOffset: ")?..end?,
                epoch: value(line, "partitionLeaderEpoch: ")?,
            })
        };
        self.is_filtered |= is_first_batch && word(line, " position: ") != Some("0");
        match (
            word(line, "isvalid: "),
            batch().filter(|batch| !batch.offsets.is_empty()),
        ) {
            (Some("false"), _) => return segment.add_damaged(Damage::Checksum),
            (Some(_), Some(batch)) => segment.add_batch(batch),
            (Some(_), None) | (None, _) => self.is_filtered = true,
        }
        self.end = self.end.max(end);
    }
}

fn is_end_of_readable_part(line: &str) -> bool {
    // The tool prints a batch with another magic byte than 2 without its base offset.
    let has_other_magic = line.starts_with("offset: ") && line.contains(" magic: ");
    has_other_magic
        || line.starts_with("Found ") && line.contains(" invalid bytes ")
        || line.contains("CorruptRecordException")
}

/// Returns the logs in a dump by the names of their folders.
pub(super) fn read(path: &Path) -> io::Result<BTreeMap<String, DumpedLog>> {
    let (mut lines, mut logs) = (Lines::open(path)?, BTreeMap::<String, DumpedLog>::new());
    let (mut current, mut is_first_batch) = (None, true);
    while let Some(line) = lines.next()? {
        let line = String::from_utf8_lossy(line);
        let line = line.trim();
        if let Some(dumped) = line.strip_prefix("Dumping ") {
            let mut names = dumped.rsplit(['/', '\\']);
            let base = names.next().and_then(|name| base_offset(Path::new(name)));
            current = names
                .next()
                .map(str::to_owned)
                .zip(base.and_then(|base| u64::try_from(base).ok()));
            is_first_batch = true;
            if let Some((folder, base)) = current.clone() {
                let dumped = logs.entry(folder).or_default();
                dumped.end = dumped.end.max(Some(base));
                dumped.log.segments.insert(base, StoredSegment::new(base));
            }
        } else if let Some((folder, rest)) = line.split_once("/partition.metadata:")
            && let Some(dumped) = folder.rsplit(['/', ' ']).next().and_then(|name| logs.get_mut(name))
        {
            dumped.topic_id = value(rest, "topic_id:");
            dumped.log.lacks_topic_id = rest.contains("No such file");
        } else if let Some((folder, base)) = &current
            && let Some(dumped) = logs.get_mut(folder)
            && (line.starts_with("baseOffset:") || is_end_of_readable_part(line))
        {
            dumped.add_line(*base, line, std::mem::take(&mut is_first_batch));
        }
    }
    Ok(logs)
}
