//! Follows a growing metadata log, and reports each new danger once.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{BufReader, Seek, SeekFrom};
use std::path::{Path, PathBuf};

use serde::Serialize;

use crate::answer::{Condition, Decision, PartitionHealth, Verdict};
use crate::file_kind::FileKind;
use crate::history::History;
use crate::read::{self, Batches, EndOfBatches, Error, Options};
use crate::time::Time;

/// A new danger, or the end of all dangers of a partition.
#[derive(Clone, Debug, Serialize)]
pub struct Danger {
    /// The time of the record that has shown it.
    pub time: Time,
    /// The offset of that record.
    pub record: Option<i64>,
    /// The partition, such as `orders-0`.
    pub partition: String,
    /// The state of the partition. `Healthy` at the end of its dangers.
    pub verdict: Verdict,
    /// The known bug, for a decision that has one.
    pub defect: Option<&'static str>,
    /// The fewest brokers that have to fail before committed records can be lost.
    pub faults_to_loss: usize,
    /// The danger in words.
    pub sentence: String,
}

/// The dangers of a partition that were reported.
#[derive(Default)]
struct ReportedDangers {
    conditions: Vec<Condition>,
    /// The offsets of wrong decisions, and the leader epochs of doubtful elections.
    records: BTreeSet<Option<i64>>,
    elections: BTreeSet<Option<u32>>,
}

/// A metadata log that is being watched.
pub struct Watch {
    paths: Vec<PathBuf>,
    history: History,
    /// The bytes that were read of each segment. `None` for a file of another kind.
    positions: BTreeMap<PathBuf, Option<u64>>,
    reported: BTreeMap<String, ReportedDangers>,
}

impl Watch {
    /// Reads the files as they are now. Returns the watch, and the dangers so far.
    ///
    /// # Errors
    /// As [`History::read`], and if no file is a binary segment of the metadata log.
    pub fn start(paths: &[PathBuf], options: &Options) -> Result<(Self, Vec<Danger>), Error> {
        let mut history = History::read(paths, options)?;
        // The log grows past the other files.
        (history.log.is_overtaken, history.last_line) = (false, Time::default());
        // The first segment of a new cluster is empty until the quorum has a leader.
        let is_first = |path: &PathBuf| path.ends_with("__cluster_metadata-0/00000000000000000000.log");
        if history.count(&[FileKind::Segment]) == 0 && !read::list_files(paths).unwrap_or_default().iter().any(is_first)
        {
            return Err(Error::NoSegment);
        }
        let mut watch = Self {
            paths: paths.to_vec(),
            history,
            positions: BTreeMap::new(),
            reported: BTreeMap::new(),
        };
        let dangers = watch.dangers();
        Ok((watch, dangers))
    }

    /// Returns the history up to the last call of [`Self::poll`].
    pub fn history(&self) -> &History {
        &self.history
    }

    /// Reads the batches that were appended since the last call, and returns the new dangers.
    pub fn poll(&mut self) -> Vec<Danger> {
        // A controller deletes old segments at any time.
        let files = read::list_files(&self.paths).unwrap_or_default();
        self.positions.retain(|path, _| files.contains(path));
        let mut segments: Vec<&PathBuf> = files
            .iter()
            .filter(|path| path.extension().is_some_and(|end| end == "log"))
            .collect();
        segments.sort_by_key(|path| path.file_name());
        let is_of_log = |path: &PathBuf| !matches!(self.positions.get(path), Some(None));
        let has_segment = segments.iter().any(|path| is_of_log(path) && File::open(path).is_ok());
        let mut has_changed = false;
        for path in segments {
            has_changed |= self.follow(path).unwrap_or(false);
        }
        let mut dangers = if has_changed { self.dangers() } else { Vec::new() };
        dangers.extend(self.check_readable(has_segment));
        dangers
    }

    /// Returns a line if the log has disappeared, or is back.
    fn check_readable(&mut self, has_segment: bool) -> Option<Danger> {
        let log = &mut self.history.log;
        if log.is_unreadable != has_segment {
            return None;
        }
        log.is_unreadable = !has_segment;
        let (verdict, sentence) = if has_segment {
            (Verdict::Healthy, "The metadata log can be read again.")
        } else {
            (
                Verdict::Unknown,
                "The metadata log cannot be read, so no later danger is seen.",
            )
        };
        Some(Danger {
            time: log.last,
            record: None,
            partition: "__cluster_metadata-0".to_owned(),
            verdict,
            defect: None,
            faults_to_loss: 0,
            sentence: sentence.to_owned(),
        })
    }

    /// Replays the new batches of a file. Returns whether they concern brokers or partitions.
    fn follow(&mut self, path: &Path) -> Option<bool> {
        let length = path.metadata().ok()?.len();
        if !self.positions.contains_key(path) {
            // A new segment has no kind until its first batch is whole.
            let kind = read::kind(path).ok()??;
            self.positions
                .insert(path.to_owned(), (kind == FileKind::Segment).then_some(0));
        }
        let position = self
            .positions
            .get_mut(path)?
            .as_mut()
            .filter(|position| **position != length)?;
        let start = if *position > length { 0 } else { *position };
        let mut file = File::open(path).ok()?;
        file.seek(SeekFrom::Start(start)).ok()?;
        let (mut batches, mut has_changed) = (Batches::new(BufReader::new(file)), false);
        let stop = loop {
            match batches.next(self.history.log.next) {
                Ok(batch) => {
                    has_changed |= !batch.records.is_empty();
                    self.history.replay(batch);
                }
                Err(stop) => break stop,
            }
        };
        // A follower of the quorum truncates its log after an election, and appends other batches.
        *position = if stop == EndOfBatches::Damaged && start > 0 {
            0
        } else {
            start + batches.position
        };
        Some(has_changed)
    }

    fn dangers(&mut self) -> Vec<Danger> {
        let (mut dangers, mut reported) = (Vec::new(), BTreeMap::new());
        for health in self.history.partition_entries().filter_map(PartitionHealth::of) {
            let label = health.entry.label();
            let before = self.reported.remove(&label).unwrap_or_default();
            let now = new_dangers(&health, &before, &mut dangers);
            if now.conditions.len() + now.records.len() + now.elections.len() > 0 {
                reported.insert(label, now);
            }
        }
        self.reported = reported;
        dangers.sort_by_key(|danger| danger.record);
        dangers
    }
}

/// Appends the dangers of a partition that are not in `before`. Returns all that it has now.
fn new_dangers(health: &PartitionHealth<'_>, before: &ReportedDangers, dangers: &mut Vec<Danger>) -> ReportedDangers {
    let (partition, label) = (health.entry.partition, health.entry.label());
    // A replica that is behind is no danger while writes go on.
    let conditions: Vec<Condition> = health
        .conditions()
        .into_iter()
        .filter(|condition| !matches!(condition, Condition::Behind(_)))
        .collect();
    let losses = health.logs.losses();
    let last = partition.steps.last().expect("a case has a state");
    let danger = |verdict: Verdict, sentence: String| Danger {
        time: last.time,
        record: last.record,
        partition: label.clone(),
        verdict,
        defect: None,
        faults_to_loss: health.faults_to_loss(),
        sentence,
    };
    for finding in partition
        .findings
        .iter()
        .filter(|finding| !before.records.contains(&finding.record))
    {
        let decision = Decision::of(health.entry, finding, health.faults_to_loss());
        let verdict = conditions.first().map_or(Verdict::Healthy, Condition::verdict);
        let (time, record, defect) = (finding.time, finding.record, finding.defect);
        dangers.push(Danger {
            time,
            record,
            defect,
            ..danger(verdict, decision.sentence)
        });
    }
    for loss in losses.iter().filter(|loss| !before.elections.contains(&loss.epoch)) {
        let headline = loss.headline(health.entry);
        let election = loss.step.map_or(last, |at| &partition.steps[at]);
        let (time, record, defect) = (election.time, election.record, loss.cause.defect());
        dangers.push(Danger {
            time,
            record,
            defect,
            ..danger(loss.certainty.verdict(), format!("{label} {headline}."))
        });
    }
    let is_known = |condition: &Condition| {
        before
            .conditions
            .iter()
            .any(|old| std::mem::discriminant(old) == std::mem::discriminant(condition))
    };
    for condition in conditions.iter().filter(|condition| !is_known(condition)) {
        dangers.push(danger(
            condition.verdict(),
            format!("{label} {}.", health.sentence(condition)),
        ));
    }
    if conditions.is_empty() && !before.conditions.is_empty() {
        dangers.push(danger(
            Verdict::Healthy,
            format!("{label} has a leader and accepts writes."),
        ));
    }
    ReportedDangers {
        conditions,
        records: partition.findings.iter().map(|finding| finding.record).collect(),
        elections: losses.iter().map(|loss| loss.epoch).collect(),
    }
}
