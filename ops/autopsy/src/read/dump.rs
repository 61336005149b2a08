//! Reads the output of `kafka-dump-log` for the metadata log, one batch at a time.

use std::io;
use std::path::Path;

use serde_json::Value;

use super::files::Lines;
use super::segment::EndOfBatches;
use super::words::{after, value};
use crate::file_kind::FileKind;
use crate::record::{Batch, Record};
use crate::time::Time;

/// Maximum number of records of a batch in a dump without the lines of its batches.
const RECORDS_MAX: usize = 25_000;
/// The end of offsets, far from an overflow.
const OFFSET_END: i64 = 1 << 56;

/// Returns the kind of a dump from its first lines.
pub(super) fn kind(head: &str) -> Option<FileKind> {
    let has_line = |start: &str| head.lines().any(|line| line.trim_start().starts_with(start));
    let is_metadata = head.contains("payload: {\"type\":\"") && head.contains("_RECORD\",\"version\":");
    // A dump of several files is read as a log.
    let is_snapshot = head
        .split("Log starting offset")
        .next()
        .is_some_and(|first| first.contains("SnapshotHeader"));
    match (is_metadata && (has_line("| ") || has_line("offset:")), is_snapshot) {
        (true, true) => Some(FileKind::SnapshotDump),
        (true, false) => Some(FileKind::SegmentDump),
        (false, _) => (has_line("Dumping ") && (has_line("baseOffset:") || head.contains("tarting offset: ")))
            .then_some(FileKind::DataDump),
    }
}

/// The part of a dump to read. A dump of several files can have both.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Part {
    Log,
    /// The first snapshot.
    Snapshot,
}

/// The batches of a dump.
pub(super) struct Batches {
    lines: Lines,
    wanted: Part,
    /// The part that the last line belongs to.
    part: Part,
    open: Option<Batch>,
    /// The offset of the next record, for dumps with `--skip-record-metadata`.
    next: i64,
    /// Whether the dump has a line for each batch. Otherwise it is the output of a filter, and lacks records on purpose.
    is_whole: bool,
    pub skipped: u64,
}

impl Batches {
    pub(crate) fn open(path: &Path, wanted: Part, first: Part) -> io::Result<Self> {
        Ok(Self {
            lines: Lines::open(path)?,
            wanted,
            part: first,
            open: None,
            next: -1,
            is_whole: false,
            skipped: 0,
        })
    }

    pub(crate) fn next(&mut self) -> Result<Batch, EndOfBatches> {
        loop {
            let line = match self.lines.next() {
                Ok(Some(line)) => String::from_utf8_lossy(line).into_owned(),
                Ok(None) => return self.last(EndOfBatches::End),
                Err(_) => return self.last(EndOfBatches::Cut),
            };
            if line.starts_with("Snapshot end offset") {
                if self.wanted == Part::Snapshot && self.open.is_some() {
                    return self.last(EndOfBatches::End);
                }
                self.part = Part::Snapshot;
            } else if line.starts_with("Log starting offset") || line.starts_with("Starting offset") {
                self.part = Part::Log;
            } else if self.part == self.wanted
                && let Some(done) = self.line(line.trim())
            {
                return Ok(done);
            }
        }
    }

    /// Returns the last batch, if it has all its records.
    fn last(&mut self, stop: EndOfBatches) -> Result<Batch, EndOfBatches> {
        match self.open.take() {
            Some(batch) if batch.end <= self.next => Ok(batch),
            Some(_) => Err(EndOfBatches::Cut),
            None => Err(stop),
        }
    }

    /// Reads a line. Returns the batch before it, if the line starts another one.
    fn line(&mut self, line: &str) -> Option<Batch> {
        let offset = |key: &str| value::<i64>(line, key).filter(|offset| (0..OFFSET_END).contains(offset));
        let time = value(line, "CreateTime: ").map(Time::of);
        if line.starts_with("baseOffset:") {
            let batch = Batch {
                first: offset("baseOffset: ")?,
                end: offset("lastOffset: ")? + 1,
                epoch: value(line, "partitionLeaderEpoch: ")?,
                time: time?,
                records: Vec::new(),
            };
            self.is_whole = true;
            self.next = if line.contains("isControl: true") {
                batch.end
            } else {
                batch.first
            };
            return self.open.replace(batch);
        }
        if !line.starts_with("| ") && !line.starts_with("offset:") {
            return None;
        }
        let at = offset("offset: ").unwrap_or(self.next);
        let goes_on = |batch: &Batch| Some(batch.time) == time && batch.records.len() < RECORDS_MAX;
        let mut done = None;
        if !self.is_whole && !self.open.as_ref().is_some_and(goes_on) {
            let first = if self.next < 0 { at } else { self.next.min(at) };
            done = self.open.replace(Batch {
                first,
                time: time.unwrap_or_default(),
                ..Batch::default()
            });
        }
        let record = after(line, "payload: ").map(payload);
        let batch = self.open.as_mut()?;
        match record {
            Some(None) => self.skipped += 1,
            Some(Some(Some(record))) => {
                batch.records.push((at, record));
                self.next = at + 1;
            }
            Some(Some(None)) | None => self.next = self.next.max(at + 1),
        }
        if !self.is_whole {
            batch.end = self.next;
        }
        done
    }
}

/// Parses the JSON of a record. Returns `None` if it is damaged.
fn payload(json: &str) -> Option<Option<Record>> {
    if json.starts_with("{\"type\":\"NO_OP_RECORD\"") {
        return Some(None);
    }
    let record: Value = serde_json::from_str(json).ok()?;
    Some(Record::of_json(record["type"].as_str()?, &record["data"]))
}
