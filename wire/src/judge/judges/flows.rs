//! The judges of a user's claims: each input is processed, and each confirmed value is stored.

use std::collections::{BTreeMap, BTreeSet};

use sim_core::words::counted;

use super::attempts::damage;
use super::consumers::{Group, Progress};
use crate::judge::evidence::{Evidence, FinalRecord, Flow, RecordState};
use crate::judge::history::{Partition, label};
use crate::judge::matching::Index;
use crate::judge::verdict::{Damage, Kind, Verdict};

type Placed<'e> = (&'e Partition, &'e FinalRecord);

fn records_of<'e>(evidence: &'e Evidence<'_>, is_meant: impl Fn(&str) -> bool) -> Vec<Placed<'e>> {
    let logs = evidence.logs.iter().filter(|(partition, _)| is_meant(&partition.topic));
    logs.flat_map(|(partition, log)| log.visible().map(move |record| (partition, record)))
        .collect()
}

/// Returns true if all records that these topics ever had are in the final logs.
fn is_whole(evidence: &Evidence<'_>, is_meant: impl Fn(&str) -> bool) -> bool {
    let mut logs = evidence.logs.iter();
    !evidence.offline.iter().any(|partition| is_meant(&partition.topic))
        && logs.all(|(partition, log)| !is_meant(&partition.topic) || log.start == 0)
}

/// A group that reads a partition, with its name.
type Reader<'g> = (&'g String, &'g Group<'g>, &'g Progress<'g>);

/// The outputs of each input of a flow.
struct Outputs<'e> {
    index: Index<'e>,
    by_input: BTreeMap<usize, Vec<&'e FinalRecord>>,
    /// Some programs write several outputs for each input.
    usual_count: usize,
    /// The number of inputs with each value.
    equal_inputs: BTreeMap<&'e str, usize>,
}

impl<'e> Outputs<'e> {
    fn new(inputs: &[Placed<'e>], outputs: &[Placed<'e>]) -> Self {
        let index = Index::new(
            inputs
                .iter()
                .map(|(_, record)| (record.key.as_str(), record.value.as_str())),
        );
        let mut by_input: BTreeMap<usize, Vec<&FinalRecord>> = BTreeMap::new();
        for (_, record) in outputs {
            if let Some(place) = index.find(&record.key, &record.value) {
                by_input.entry(place).or_default().push(record);
            }
        }
        let mut equal_inputs: BTreeMap<&str, usize> = BTreeMap::new();
        inputs
            .iter()
            .for_each(|(_, record)| *equal_inputs.entry(&record.value).or_default() += 1);
        let usual_count = by_input.values().map(Vec::len).min().unwrap_or(1);
        Self {
            index,
            by_input,
            usual_count,
            equal_inputs,
        }
    }

    /// Returns the outputs of an input, and how often it was processed.
    fn of(&self, input: &FinalRecord) -> Option<(&[&'e FinalRecord], usize)> {
        let made = self.by_input.get(&self.index.find(&input.key, &input.value)?)?;
        Some((
            made,
            made.len()
                .div_ceil(self.usual_count * self.equal_inputs[input.value.as_str()]),
        ))
    }
}

/// Finds the inputs that a group has committed without an output, and those with more outputs than deliveries.
pub(super) fn processing(
    evidence: &Evidence<'_>,
    flow: &Flow,
    groups: &BTreeMap<&String, Group<'_>>,
    verdict: &mut Verdict,
) {
    let Flow { input, output, .. } = flow;
    let inputs = records_of(evidence, |topic| topic == input);
    let outputs = Outputs::new(&inputs, &records_of(evidence, |topic| topic == output));
    let is_read = groups
        .values()
        .any(|group| group.partitions.keys().any(|partition| partition.topic == *input));
    let doubt = match () {
        () if !is_read => "no group has read the input",
        () if outputs.by_input.is_empty() => "no output has the value or a unique word of an input",
        () if !is_whole(evidence, |topic| topic == output) => "the output is offline, or has deleted records",
        () => return judge_inputs(evidence, flow, groups, (&inputs, &outputs), verdict),
    };
    verdict
        .doubts
        .push(format!("the flow from {input} to {output} cannot be judged: {doubt}"));
}

fn judge_inputs(
    evidence: &Evidence<'_>,
    flow: &Flow,
    groups: &BTreeMap<&String, Group<'_>>,
    (inputs, outputs): (&[Placed<'_>], &Outputs<'_>),
    verdict: &mut Verdict,
) {
    let Flow { input, output, .. } = flow;
    let missing = format!(
        "the group has committed their offsets, but {output} has no record for them. Commit an offset only after its output is acknowledged"
    );
    let (mut repeated, mut unfinished) = (0, 0);
    for (partition, record) in inputs {
        let readers = groups
            .iter()
            .filter_map(|(name, group)| Some((*name, group, group.partitions.get(partition)?)));
        let readers: Vec<Reader<'_>> = readers.collect();
        match (outputs.of(record), readers.last()) {
            (None, _) => match readers
                .iter()
                .find(|(name, _, progress)| has_passed(evidence, name, progress, partition, record))
            {
                Some((name, group, progress)) => {
                    let time_ms = progress.committed_at(record.offset).unwrap_or(record.time_ms);
                    verdict.add(
                        Kind::NotProcessed,
                        &group.subject(name),
                        &missing,
                        damage(partition, record, time_ms),
                    );
                }
                None => unfinished += 1,
            },
            (Some((made, times @ 2..)), Some((name, group, _))) => {
                let is_once = flow.is_once || made.iter().all(|one| one.state == RecordState::Committed);
                let damage = damage(partition, record, made[made.len() - 1].time_ms);
                match cause_of_repetition(&readers, record, times, is_once) {
                    Some(cause) => verdict.add(Kind::ProcessedTwice, &group.subject(name), cause, damage),
                    None => repeated += 1,
                }
            }
            (Some(_), _) => {}
        }
    }
    if repeated > 0 {
        let records = counted(repeated, "record");
        verdict.notes.push(format!("{records} of {input} had no commit at a fault, and led to a second output. --flow {input}:{output}:once forbids that"));
    }
    if unfinished > 0 {
        let records = counted(unfinished, "record");
        verdict.notes.push(format!(
            "not judged, for lack of a commit and an output at the end: {records} of {input}"
        ));
    }
}

/// Returns the mistake behind an input that was processed several times. Returns `None` if its deliveries explain that.
fn cause_of_repetition(
    readers: &[Reader<'_>],
    input: &FinalRecord,
    times: usize,
    is_once: bool,
) -> Option<&'static str> {
    let committed = readers
        .iter()
        .filter_map(|(.., progress)| progress.committed_at(input.offset))
        .min();
    let reads = readers.iter().flat_map(|(.., progress)| &progress.reads);
    let reads = reads.filter(|(_, read)| (read.from..read.until).contains(&input.offset));
    let deliveries: BTreeSet<u64> = reads.map(|(time, _)| *time).collect();
    if deliveries.len() < times {
        Some("the program has written more outputs than Kafka has delivered inputs, for example by its own retry")
    } else if deliveries.range(..=committed.unwrap_or(u64::MAX)).count() < times {
        Some("the program has read them again after their commit: another group.id at each start, or a seek")
    } else {
        is_once.then_some("they were delivered again, and their outputs were not atomic with their offsets. Commit both in one transaction")
    }
}

/// Returns true if a group has begun before a record, and has committed an offset behind it.
fn has_passed(
    evidence: &Evidence<'_>,
    group: &str,
    progress: &Progress<'_>,
    partition: &Partition,
    record: &FinalRecord,
) -> bool {
    let committed = evidence
        .groups
        .get(group)
        .and_then(|state| state.committed.get(partition));
    committed.is_some_and(|committed| *committed > record.offset)
        && progress.reads.iter().any(|(_, read)| read.from <= record.offset)
}

/// Finds the values that the program has promised more often than the logs have them.
pub(super) fn confirmed(evidence: &Evidence<'_>, confirmed: &[(String, u64)], verdict: &mut Verdict) {
    let index = Index::new(confirmed.iter().map(|(value, _)| ("", value.as_str())));
    let mut stored: BTreeMap<usize, usize> = BTreeMap::new();
    let records = records_of(evidence, |_| true);
    // If the lines are whole values, a shared word must not hide a missing record.
    let exact: BTreeMap<&str, usize> = confirmed
        .iter()
        .enumerate()
        .rev()
        .map(|(place, (value, _))| (value.as_str(), place))
        .collect();
    let has_whole_values = records
        .iter()
        .any(|(_, record)| exact.contains_key(record.value.trim()));
    for (_, record) in &records {
        let place = match has_whole_values {
            true => exact.get(record.value.trim()).copied(),
            false => index.find(&record.key, &record.value),
        };
        place
            .into_iter()
            .for_each(|place| *stored.entry(place).or_default() += 1);
    }
    let doubt = match () {
        () if confirmed.is_empty() => "the program has confirmed nothing",
        () if stored.is_empty() && !records.is_empty() => {
            "no line is the value of a record, or has a unique word in common with one"
        }
        () if !is_whole(evidence, |_| true) => "a log is offline, or has deleted records",
        () => "",
    };
    if !doubt.is_empty() {
        return verdict
            .doubts
            .push(format!("the confirmations cannot be judged: {doubt}"));
    }
    let cause = "the program has confirmed them, but no log has them. Confirm a record only after a successful delivery report with acks=all";
    for (value, time_ms) in confirmed {
        match stored.get_mut(&exact[value.as_str()]).filter(|left| **left > 0) {
            Some(left) => *left -= 1,
            None => {
                let damage = Damage {
                    name: label(value.as_bytes()),
                    id: None,
                    time_ms: *time_ms,
                };
                verdict.add(Kind::ConfirmedNotStored, "the program", cause, damage);
            }
        }
    }
}
