//! The judge of processing: each input has its output, and no more outputs than its deliveries explain.

use std::collections::BTreeMap;

use sim_core::words::counted;

use super::attempts::damage;
use super::causes::{self, Case, Repetition};
use super::context::{Context, Promise};
use super::outputs::Outputs;
use super::progress::{Progress, Read, all_reads};
use crate::judge::evidence::FinalRecord;
use crate::judge::history::Partition;
use crate::judge::verdict::{Kind, Verdict};

/// A client that resets its position does so within this time of the response that has misled it.
const RESET_DELAY_MAX_MS: u64 = 5_000;

const READS_UNCOMMITTED: &str = "their transaction was aborted, but the program has processed them. Its consumer fetches with \
     isolation.level=read_uncommitted, which is the default. Set isolation.level=read_committed";
const IGNORES_ABORT: &str = "their transaction was aborted, but the program has processed them, although it fetches with \
     isolation.level=read_committed";

/// A group that reads a partition, or the whole program if it has no group.
struct Reader<'r> {
    subject: String,
    progress: &'r Progress<'r>,
    /// The offset before which it has finished with each record.
    position: Option<i64>,
}

/// What the program has done wrong with an input.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Mistake {
    Missing,
    Repeated(Repetition),
    Aborted,
}

impl Mistake {
    fn explain(
        self,
        context: &Context<'_>,
        promise: &Promise<'_>,
        outputs: &Outputs<'_>,
        first: &Case<'_>,
    ) -> (Kind, String) {
        match self {
            Self::Missing => (Kind::NotProcessed, causes::missing(context, promise, outputs, first)),
            Self::Repeated(reason) => (Kind::ProcessedTwice, causes::repeated(context, outputs, first, reason)),
            Self::Aborted if first.deliveries.iter().any(|read| !read.delivery.is_read_committed) => {
                (Kind::ProcessedAborted, READS_UNCOMMITTED.to_owned())
            }
            Self::Aborted => (Kind::ProcessedAborted, IGNORES_ABORT.to_owned()),
        }
    }
}

/// Finds the inputs that a reader has passed without an output, those with too many outputs, and aborted ones with an output.
pub(super) fn judge_inputs(context: &Context<'_>, promise: &Promise<'_>, outputs: &Outputs<'_>, verdict: &mut Verdict) {
    let without_group = all_reads(context.evidence.history);
    let readers = readers(context, outputs, &without_group);
    let (mut repeated, mut unfinished, mut aborted) = (0, 0, 0);
    let mut mistakes: BTreeMap<Mistake, Vec<(u64, usize, &Reader<'_>)>> = BTreeMap::new();
    for (place, (partition, record)) in outputs.inputs.iter().enumerate() {
        let readers = &readers[partition][..];
        let mut add = |mistake, reader, time_ms: Option<u64>| {
            let hit = (time_ms.unwrap_or(record.time_ms), place, reader);
            mistakes.entry(mistake).or_default().push(hit);
        };
        match (record.is_visible(), outputs.times_processed(place), readers.last()) {
            (true, 0, _)
                if promise.with_lost_output.contains(&place) || context.explained.skipped.contains(&record.id) => {}
            (true, 0, _) => match readers.iter().find(|reader| reader.has_passed(record)) {
                Some(reader) => {
                    let committed_ms = reader.progress.committed_at(record.offset);
                    let time_ms = committed_ms.or_else(|| last_delivery_ms(readers, record));
                    add(Mistake::Missing, reader, time_ms);
                }
                None => unfinished += 1,
            },
            (true, 2.., Some(reader)) => match repetition(context, readers, outputs, place) {
                Repetition::Redelivered | Repetition::FromStoredState if !promise.is_once => repeated += 1,
                reason => add(Mistake::Repeated(reason), reader, last_delivery_ms(readers, record)),
            },
            (false, 1.., Some(reader)) if promise.is_once || context.ignores_aborted => {
                add(Mistake::Aborted, reader, None);
            }
            (false, 1.., _) => aborted += 1,
            (true, 1.., _) | (false, 0, _) => {}
        }
    }
    for (mistake, mut hits) in mistakes {
        hits.sort_by_key(|(time_ms, place, _)| (*time_ms, *place));
        let (_, place, reader) = hits[0];
        let (partition, record) = outputs.inputs[place];
        let case = Case {
            place,
            progress: reader.progress,
            deliveries: deliveries(&readers[partition], record),
        };
        let (kind, cause) = mistake.explain(context, promise, outputs, &case);
        for (time_ms, place, reader) in hits {
            let (partition, record) = outputs.inputs[place];
            verdict.add(kind, &reader.subject, &cause, damage(partition, record, time_ms));
        }
    }
    add_notes(promise, [repeated, aborted, unfinished], verdict);
}

/// Adds the numbers of inputs that are no mistake, but that the user may not expect.
fn add_notes(promise: &Promise<'_>, [repeated, aborted, unfinished]: [usize; 3], verdict: &mut Verdict) {
    let Promise { input, once_flag, .. } = promise;
    let notes = [
        (
            repeated,
            format!("had no commit at a fault or a rebalance, and led to a second output. {once_flag} forbids that"),
        ),
        (
            aborted,
            "were aborted, and led to an output. If its producer uses transactions, set isolation.level=read_committed"
                .to_owned(),
        ),
        (
            unfinished,
            "had no commit and no output at the end, and were not judged".to_owned(),
        ),
    ];
    for (count, text) in notes.into_iter().filter(|(count, _)| *count > 0) {
        verdict
            .notes
            .push(format!("{} of {input} {text}", counted(count, "record")));
    }
}

/// Returns the readers of each partition of the input.
fn readers<'r>(
    context: &Context<'r>,
    outputs: &Outputs<'r>,
    without_group: &'r BTreeMap<&'r Partition, Progress<'r>>,
) -> BTreeMap<&'r Partition, Vec<Reader<'r>>> {
    let mut last_processed: BTreeMap<&Partition, Option<i64>> = BTreeMap::new();
    for (place, (partition, record)) in outputs.inputs.iter().enumerate() {
        let last = last_processed.entry(partition).or_default();
        *last = (*last).max((outputs.times_processed(place) > 0).then_some(record.offset));
    }
    let of_partition = |(partition, last_processed): (&'r Partition, Option<i64>)| {
        let of_groups = context.groups.iter().filter_map(|(name, group)| {
            let state = context.evidence.groups.get(*name);
            // A program that keeps its offsets in its own database commits none, so only its outputs show its position.
            let has_commits = group.partitions.values().any(|progress| !progress.commits.is_empty());
            Some(Reader {
                subject: group.subject(name),
                progress: group.partitions.get(partition)?,
                position: if has_commits {
                    state.and_then(|state| state.committed.get(partition).copied())
                } else {
                    last_processed
                },
            })
        });
        let mut readers: Vec<Reader<'r>> = of_groups.collect();
        if let Some(progress) = without_group.get(partition).filter(|_| readers.is_empty()) {
            readers.push(Reader {
                subject: "the program".to_owned(),
                progress,
                position: last_processed,
            });
        }
        (partition, readers)
    };
    last_processed.into_iter().map(of_partition).collect()
}

impl Reader<'_> {
    /// Returns true if it has begun before a record, and is now behind it.
    fn has_passed(&self, record: &FinalRecord) -> bool {
        self.position.is_some_and(|position| position > record.offset)
            && self
                .progress
                .reads
                .iter()
                .any(|read| read.delivery.from <= record.offset)
    }
}

/// Returns the fetches by which the readers have got a record, in their order. One that counts for several groups comes once.
fn deliveries<'r>(readers: &[Reader<'r>], input: &FinalRecord) -> Vec<Read<'r>> {
    let reads = readers.iter().flat_map(|reader| &reader.progress.reads);
    let reads = reads.filter(|read| (read.delivery.from..read.delivery.until).contains(&input.offset));
    let distinct: BTreeMap<_, _> = reads
        .map(|read| ((read.event.time_ms, read.event.connection), *read))
        .collect();
    distinct.into_values().collect()
}

fn last_delivery_ms(readers: &[Reader<'_>], input: &FinalRecord) -> Option<u64> {
    deliveries(readers, input).last().map(|read| read.event.time_ms)
}

/// Returns the reason why the input at a place was processed several times.
fn repetition(context: &Context<'_>, readers: &[Reader<'_>], outputs: &Outputs<'_>, place: usize) -> Repetition {
    let (input, times) = (outputs.inputs[place].1, outputs.times_processed(place));
    let deliveries = deliveries(readers, input);
    if deliveries.len() < times {
        // A program with an outbox sends a record again if it has crashed before it could note the acknowledgement.
        let has_fetched = |life: u32| deliveries.iter().any(|read| read.event.life == life);
        let successors = outputs.writers_of(place).filter(|life| !has_fetched(*life)).count();
        if deliveries.len() + successors < times {
            return Repetition::OwnRetry;
        }
        return Repetition::FromStoredState;
    }
    // A former member reads on until it learns that it has lost the partition, and a late commit can set the offset back. Both are
    // part of at-least-once delivery. A jump behind the offset that the group has at that moment is not.
    let is_in_time = |read: &&Read<'_>| {
        let committed = readers
            .iter()
            .filter_map(|reader| reader.progress.committed_before(read, context.observed));
        committed.max().is_none_or(|committed| committed <= input.offset)
    };
    let (in_time, behind_commit): (Vec<&Read<'_>>, Vec<_>) = deliveries.iter().partition(is_in_time);
    if in_time.len() >= times {
        return Repetition::Redelivered;
    }
    let mut unstable = readers.iter().flat_map(|reader| &reader.progress.unstable);
    let follows_unstable = unstable.any(|time_ms| {
        let soon_after = *time_ms..time_ms + RESET_DELAY_MAX_MS;
        behind_commit.iter().any(|read| soon_after.contains(&read.since_ms))
    });
    if follows_unstable {
        Repetition::ResetWhileUnstable
    } else {
        Repetition::ReadAgain
    }
}
