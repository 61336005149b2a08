//! Says what the files do not show, and which file would.

use std::collections::{BTreeMap, BTreeSet};

use models::terms::ids::BrokerId;

use super::commands::{DESCRIBE_QUORUM, DESCRIBE_SETTINGS};
use super::condition::PartitionHealth;
use super::words::{brokers, some};
use crate::file_kind::{FileKind, METADATA};
use crate::history::{ElectionRisk, History, PartitionEntry};
use crate::offsets::{Certainty, Loss};

/// Problems of files that get a sentence each.
const FILES_MAX: usize = 5;
/// Groups of brokers that get a sentence for each kind of question.
const GROUPS_MAX: usize = 3;

/// A question about a replica that a file of its broker would answer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Question {
    /// The end of a log, of a broker whose logs are not among the files.
    EndWithoutLogs,
    End,
    LostRange,
    PowerLoss,
}

#[derive(Default)]
pub(super) struct OpenQuestions {
    open: BTreeMap<(Question, Vec<BrokerId>), Vec<String>>,
    has_dropped: bool,
    lacks_min_isr: bool,
}

impl OpenQuestions {
    /// Adds the ends of logs on which the cost of an election depends.
    pub(crate) fn ends(&mut self, health: &PartitionHealth<'_>) {
        let partition = health.entry.partition;
        let last_leader = partition.last_leader(partition.steps.len());
        let matters = |id: &BrokerId| !health.complete().contains(id) || last_leader.is_none_or(|leader| leader == *id);
        let open = health
            .state
            .replicas
            .iter()
            .filter(|id| matters(id) && health.logs.end(**id).is_none_or(|end| !end.is_exact));
        let (with, without): (Vec<BrokerId>, Vec<BrokerId>) =
            open.partition(|id| health.entry.history.has_server_log(**id));
        self.add_question(Question::End, with, health.entry);
        self.add_question(Question::EndWithoutLogs, without, health.entry);
    }

    /// Adds the open questions of the past of a partition.
    pub(crate) fn past(&mut self, entry: PartitionEntry<'_>, losses: &[Loss]) {
        let partition = entry.partition;
        self.lacks_min_isr |=
            !entry.history.log.is_whole && entry.settings().min_isr.is_none() && !partition.steps.is_empty();
        for loss in losses {
            self.has_dropped = true;
            if !loss.to.is_exact || loss.certainty == Certainty::Possible && loss.holders.is_empty() {
                let old = loss.step.and_then(|at| partition.last_leader(at));
                let new = loss.leader.filter(|_| loss.from.is_none());
                let ids: BTreeSet<BrokerId> = old.into_iter().chain(new).collect();
                self.add_question(Question::LostRange, ids.into_iter().collect(), entry);
            }
        }
        self.add_question(
            Question::PowerLoss,
            Vec::from_iter(restarted_leader(entry, losses)),
            entry,
        );
    }

    /// Returns the condition under which an answer without any loss holds.
    pub(crate) fn reservation(&self) -> Option<String> {
        let open = self
            .open
            .iter()
            .filter(|((question, _), _)| *question == Question::PowerLoss);
        let partitions: Vec<String> = open.flat_map(|(_, partitions)| partitions).cloned().collect();
        (!partitions.is_empty()).then(|| format!(
            "All in-sync replicas of {} were down, and the last one had crashed. If its host lost power, the last records may be gone without a trace.",
            some(&partitions)
        ))
    }

    fn add_question(&mut self, question: Question, ids: Vec<BrokerId>, entry: PartitionEntry<'_>) {
        if !ids.is_empty() {
            self.open.entry((question, ids)).or_default().push(entry.label());
        }
    }

    /// Returns the sentences. `has_quorum` is false if the files show that no controller is active.
    pub(crate) fn finish(self, history: &History, has_quorum: bool) -> Vec<String> {
        let mut sentences = of_files(history, has_quorum);
        let mut counts: BTreeMap<Question, usize> = BTreeMap::new();
        for ((question, ids), partitions) in &self.open {
            let count = counts.entry(*question).or_default();
            *count += 1;
            let has_logs = ids.iter().all(|id| history.has_server_log(*id));
            let (who, partitions) = (brokers(ids), some(partitions));
            sentences.extend((*count <= GROUPS_MAX).then(|| match question {
                Question::EndWithoutLogs => format!("The end of {partitions} on {who}: server.log and state-change.log from there would show it."),
                Question::End => format!("The exact end of {partitions} on {who}: the last segment in the folder of the partition would show it."),
                Question::LostRange if has_logs => format!("The last lost offset of {partitions}: {who} logs the end of its log when it starts. If its disk has lost that, only the producers have it."),
                Question::LostRange => format!("The exact lost offsets of {partitions}: server.log and state-change.log of {who} would show them."),
                Question::PowerLoss => format!("Whether {who} lost the end of {partitions} in its crash, as the only replica in sync. That needs a power loss, which the log of its host would show."),
            }));
        }
        if self.has_dropped {
            sentences
                .push("Which records were acknowledged, and with which acks: only the producers have that.".to_owned());
        }
        if self.lacks_min_isr {
            sentences.push(
                format!("Whether writes with acks=all are accepted: that depends on min.insync.replicas, which {DESCRIBE_SETTINGS} would show."),
            );
        }
        sentences.extend(history.notes.iter().cloned());
        for (path, problem) in history.file_notes.iter().take(FILES_MAX) {
            let name = if history.is_anonymous {
                "A file".to_owned()
            } else {
                path.display().to_string()
            };
            sentences.push(format!("{name} {problem}."));
        }
        if let Some(more @ 1..) = history.file_notes.len().checked_sub(FILES_MAX) {
            sentences.push(format!("{more} more files have such problems."));
        }
        sentences
    }
}

/// Returns the last replica in sync that has crashed and was elected again, if no loss shows what its disk has kept.
pub(super) fn restarted_leader(entry: PartitionEntry<'_>, losses: &[Loss]) -> Option<BrokerId> {
    let mut steps = entry.partition.steps.iter();
    let step = steps.rfind(|step| step.doubt == Some(ElectionRisk::Restarted))?;
    let is_open = losses.iter().all(|loss| loss.epoch != Some(step.epochs.leader));
    step.state.leader.filter(|_| is_open)
}

/// Returns the sentences about kinds of files and times that are missing.
fn of_files(history: &History, has_quorum: bool) -> Vec<String> {
    let (log, today, mut sentences) = (&history.log, history.end(), Vec::new());
    let folder = "the folder __cluster_metadata-0 of a controller";
    match log.start {
        None if history.count(&METADATA) > 0 => sentences.push(format!("The metadata log has no records here: copy all of {folder}.")),
        Some((first, time)) if first > 0 && log.gaps.first().is_none_or(|(from, _)| *from > 0) => sentences.push(format!(
            "The decisions before {}: the metadata log starts with a snapshot at offset {first}. Older segments would show them.",
            time.seen_from(today)
        )),
        Some(_) | None => {}
    }
    for (from, to) in &log.gaps {
        sentences.push(format!(
            "Records {from} to {} of the metadata log are missing, so later changes are not judged. All files of {folder}, with the snapshots, would have them.",
            to - 1
        ));
    }
    if history.is_log_behind() && has_quorum {
        sentences.push(format!(
            "The metadata log ends at {}, before the other files. Either this copy is older, or the controllers have no quorum: {DESCRIBE_QUORUM} would show it.",
            log.last.seen_from(today)
        ));
    }
    if history.has_local_times && history.count(&[FileKind::Log]) > 0 {
        sentences.push("The time zone of a log: its times are shown as they stand in the file.".to_owned());
    }
    sentences
}
