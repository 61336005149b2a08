//! Warns of the records that no comparison of replicas covers: those that Kafka is deleting, and those of a broker with a new id.

use std::collections::BTreeMap;

use models::terms::ids::BrokerId;

use super::situation::{Need, Situation};
use crate::answer::commands::{self, with_commands};
use crate::answer::words::{brokers, some};

pub(super) fn warnings(situation: &Situation<'_>) -> Vec<String> {
    let mut doomed: BTreeMap<BrokerId, Vec<String>> = BTreeMap::new();
    let mut unassigned: BTreeMap<_, Vec<String>> = BTreeMap::new();
    for subject in &situation.subjects {
        let partition = subject.entry.partition;
        let log_start = partition.start.get().map_or(0, |(_, (start, _))| *start);
        let is_plain = subject.entry.are_settings_seen() && subject.entry.settings().is_compacted != Some(true);
        let was_compacted = is_plain && partition.stored_logs().any(|log| log.has_gaps());
        for (&id, replica) in &partition.replicas {
            let mut bases = replica.stored.iter().flat_map(|log| log.segments.keys());
            let is_uncleaned = was_compacted && replica.stored.as_ref().is_some_and(|log| !log.has_gaps());
            let has_expired = is_uncleaned || bases.any(|base| *base < log_start);
            // A broker that runs deletes expired segments all the time.
            let is_notable = !situation.runs(id) || subject.entry.is_trimmed_on_request();
            if is_notable && (replica.has_deleted_segments || has_expired) {
                doomed.entry(id).or_default().push(subject.entry.label());
            }
            if let Need::Logs(unread) = &subject.need
                && replica.data_end > Some(0)
                && situation
                    .subjects
                    .iter()
                    .all(|other| !other.state.replicas.contains(&id))
            {
                unassigned.entry((id, unread)).or_default().push(subject.entry.label());
            }
        }
    }
    let mut warnings = Vec::new();
    for id in situation.history.processes.keys() {
        warnings.extend(situation.duplicates(*id).map(|folders| format!("Broker {id} has a partition twice, and this report leaves out {folders}. Keep that copy, which can have the only records of an old disk. Print it with `kafka-dump-log --print-data-log --files`, and after the last step send those again that a consumer cannot read.")));
    }
    let deleted = Vec::from_iter(situation.history.removals.topics.iter().map(|(_, name)| name.clone()));
    if !deleted.is_empty() && !situation.absent().is_empty() {
        warnings.push(format!("Unless the deletion of {} was meant, copy all folders of its partitions on each broker before any start, also those that end in -delete: a start removes them. After the recovery, create the topic again, and send the records that `kafka-dump-log --print-data-log --files` prints for the longest copy.", some(&deleted)));
    }
    for id in situation.voters().iter().filter(|id| !situation.runs(**id)) {
        let end = situation
            .history
            .processes
            .get(id)
            .and_then(|process| process.metadata_end);
        if end.is_some_and(|end| end.has_diverged) && situation.history.brokers.contains_key(id) {
            warnings.push(format!("Node {id} has metadata that the quorum lacks, as it may after a failover. But if another voter was restored from a snapshot, copy the log directories of node {id} before its start, which puts newer topics aside. Then create these again, and send their records from the copy."));
        }
    }
    for ((id, unread), partitions) in unassigned {
        warnings.push(format!(
            "Broker {id} has records of {}, but is no replica. If it is {} with a new id, stop it, put the old id back into its configuration and each meta.properties, and ask again without its logs.",
            some(&partitions), brokers(unread)
        ));
    }
    if !doomed.is_empty() {
        let sentence = "These folders still have records that retention, a compaction, a command or a truncation has deleted, and a broker removes them at its start, or within minutes. Unless that was meant, copy them first. In the copy, take the ending .deleted off any segment, print the records with `kafka-dump-log --print-data-log --files`, and send the missing ones again once the retention is right.";
        let copies = doomed.iter().map(|(id, partitions)| commands::copy(*id, partitions));
        warnings.push(with_commands(sentence.to_owned(), copies));
    }
    warnings
}
