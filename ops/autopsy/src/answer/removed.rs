//! Describes the records that left a cluster without an election: by retention, by a deletion, or with its metadata.

use std::collections::BTreeMap;

use models::terms::ids::BrokerId;
use sim_core::words::{plural, prose_list};

use super::verdict::Verdict;
use super::words::{brokers, some};
use crate::evidence::Trim;
use crate::history::{History, OlderLog, PartitionEntry, Stray};
use crate::offsets::Logs;
use crate::time::{SECOND, Time};

/// The controllers of one quorum find the log empty within this time of each other.
const SAME_START_TIME: i64 = 30 * SECOND;

#[derive(Default)]
pub(super) struct Removed {
    /// The trouble of the whole cluster, if its metadata is lost.
    pub trouble: Option<(Verdict, String)>,
    pub advice: Vec<String>,
    /// A sentence for each removal.
    pub sentences: Vec<String>,
    pub events: Vec<(Time, String)>,
    /// The topics and partitions from which a person has removed records.
    on_request: Vec<String>,
}

impl Removed {
    pub fn of(history: &History) -> Self {
        let mut removed = Self::default();
        removed.add_metadata(history);
        for (time, topic) in &history.removals.topics {
            let at = time.seen_from(history.end());
            removed.on_request.push(format!("the topic {topic}"));
            removed
                .sentences
                .push(format!("The topic {topic} was deleted at {at}, with all its records."));
            removed
                .events
                .push((*time, format!("the topic {topic} is deleted with all its records")));
        }
        let entries = history.partition_entries();
        let routine: Vec<String> = entries
            .filter(|entry| removed.add_trim(*entry))
            .map(|entry| entry.label())
            .collect();
        if !routine.is_empty() {
            removed
                .sentences
                .push(format!("Retention has deleted old segments of {}.", some(&routine)));
        }
        removed
    }

    pub(crate) fn headline(&self) -> Option<String> {
        (!self.on_request.is_empty())
            .then(|| format!("Deleted by a command or a new setting: {}.", some(&self.on_request)))
    }

    /// Adds the rise of a start offset that a person has caused. Returns true for the usual work of retention.
    fn add_trim(&mut self, entry: PartitionEntry<'_>) -> bool {
        let Some((time, (start, trim))) = entry.partition.start.get() else {
            return false;
        };
        let (label, today) = (entry.label(), entry.history.end());
        let why = match (trim, entry.retention_before_trim()) {
            (Trim::Command, _) => "by a DeleteRecords request, as from `kafka-delete-records`".to_owned(),
            (Trim::Retention, Some(change)) => {
                let (name, value, topic) = (&change.name, &change.value, entry.topic_label());
                self.events
                    .push((change.time, format!("{name} of {topic} is set to {value}")));
                format!(
                    "by retention, after {name} was set to {value} at {}",
                    change.time.seen_from(today)
                )
            }
            (Trim::Retention, None) => return true,
        };
        self.on_request.push(format!("records of {label}"));
        let is_all = Logs::of(entry).longest().offset <= *start;
        let records = if is_all {
            format!(
                "all records that these files show, up to offset {},",
                start.saturating_sub(1)
            )
        } else {
            format!("all records below offset {start}")
        };
        self.sentences.push(format!(
            "{label}: {records} were deleted at {} {why}.",
            time.seen_from(today)
        ));
        self.events
            .push((time, format!("the records of {label} below offset {start} are deleted")));
        false
    }

    fn add_metadata(&mut self, history: &History) {
        let anew = new_beginning(history);
        let is_orphan =
            |stray: &Stray| is_unknown(history, stray) || anew.is_some() && stray.at.map(|at| at.time) > anew;
        let mut orphans: BTreeMap<String, Vec<(BrokerId, u64)>> = BTreeMap::new();
        for ((topic, index, id), stray) in &history.removals.strays {
            let label = format!("{}-{index}", history.label(topic));
            let event = format!("broker {id} puts aside its log of {label} as a stray");
            self.events.extend(stray.at.map(|at| (at.time, event)));
            if is_orphan(stray) {
                orphans.entry(label).or_default().push((*id, stray.end));
            }
        }
        self.events
            .extend(anew.map(|time| (time, "the metadata log begins anew, without any topic".to_owned())));
        let since = anew.map_or(String::new(), |time| format!(" at {}", time.seen_from(history.end())));
        if !orphans.is_empty() {
            self.add_orphans(&orphans, &since);
        } else if let Some(older) = &history.control.older_log {
            self.add_older_log(history, older, &since);
        } else if anew.is_some() {
            let sentence =
                format!("The metadata log began anew{since}: the controller has none of the earlier topics.");
            self.trouble = Some((Verdict::AtRisk, sentence));
            self.advice.push("Start and restart no broker: each puts aside the logs of the earlier topics. Copy the folder __cluster_metadata-0 of each broker first: it may still have the old metadata.".to_owned());
        }
    }

    fn add_orphans(&mut self, orphans: &BTreeMap<String, Vec<(BrokerId, u64)>>, since: &str) {
        let names: Vec<String> = orphans.keys().cloned().collect();
        let sentence = format!(
            "The metadata log began anew{since}, or is an older copy, and brokers have put aside {} as strays. A topic of the same name is a new one.",
            some(&names)
        );
        self.trouble = Some((Verdict::Lost, sentence));
        self.advice.push(
            "Copy the folders *-stray of all brokers, and keep them. On a broker that has not started since, copy all log directories first: its folders still have their old names, and may have more records and further topics. Create the topics again, and send the records that kafka-dump-log prints with --print-data-log for the longest copy."
                .to_owned(),
        );
        for (label, ends) in orphans {
            let ends: Vec<String> = ends.iter().map(|(id, end)| format!("{end} on broker {id}")).collect();
            let ends = prose_list(&ends, "and");
            self.sentences.push(format!(
                "The earlier {label} cannot be read. Its stray log has the end offset {ends}."
            ));
        }
    }

    fn add_older_log(&mut self, history: &History, older: &OlderLog, since: &str) {
        let (holders, (end, time)) = (brokers(&older.holders), older.end);
        let topics = if older.topics.is_empty() {
            String::new()
        } else {
            format!(", with {}", some(&older.topics))
        };
        let sentence = format!(
            "The metadata log began anew{since}, as on a controller with an empty disk. Only {holders} still {} the old one{topics}.",
            plural(older.holders.len(), "has", "have")
        );
        self.trouble = Some((Verdict::AtRisk, sentence));
        self.advice.push(format!(
            "Copy the folder __cluster_metadata-0 of {holders}, and do not delete it: it has the only copy of the metadata, up to offset {} at {}.",
            end - 1,
            time.seen_from(history.end())
        ));
        self.advice.push("Start and restart no broker while the controller has the new log: brokers would put aside all their partitions.".to_owned());
    }
}

/// Returns the time at which the metadata log began anew, if the files show an earlier one of this cluster.
fn new_beginning(history: &History) -> Option<Time> {
    let control = &history.control;
    let from_zero = history.log.start.filter(|(first, _)| *first == 0).map(|(_, time)| time);
    let starts = || control.empty_starts.iter().map(|at| at.time);
    let has_orphan = history.removals.strays.values().any(|stray| is_unknown(history, stray));
    if control.older_log.is_some() || has_orphan {
        return from_zero.or(starts().max());
    }
    // A cluster that was set up again with empty brokers has lost nothing that it still needs.
    let last = starts().max()?;
    let is_second = starts().any(|time| last.since(time) > SAME_START_TIME);
    let has_no_new_topic = history.log.start.is_some() && history.topics.is_empty();
    let has_stray = history
        .removals
        .strays
        .values()
        .any(|stray| stray.at.is_some_and(|at| at.time > last));
    (is_second && (has_no_new_topic || has_stray)).then_some(last)
}

/// Whether a metadata log with all its records has never had the topic of a stray log.
fn is_unknown(history: &History, stray: &Stray) -> bool {
    let log = &history.log;
    let has_all = log.is_whole && log.gaps.is_empty() && log.start.is_some_and(|(first, _)| first == 0);
    let is_new = |id| !history.names.contains_key(&id) && !history.removals.may_be_deleted(id);
    has_all && !history.is_log_behind() && stray.topic.is_some_and(is_new)
}
