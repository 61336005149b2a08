//! The judges of consumers: skipped, read and then truncated, and stalled.

use std::collections::{BTreeMap, BTreeSet};

use sim_core::words::prose_list;

use super::attempts::{Attempt, damage};
use super::causes;
use super::explained::Explained;
use super::progress::{Group, Progress, Read};
use crate::judge::evidence::{Claims, Evidence, FinalRecord, Observed};
use crate::judge::history::Action;
use crate::judge::verdict::{Damage, Kind, Verdict, seconds};

/// The time for which a calm group may leave records unread.
pub(super) const PATIENCE_MS: u64 = 15_000;
/// The same for a group in a rebalance, which waits for the sessions of dead members.
const REBALANCE_PATIENCE_MS: u64 = 90_000;

/// Finds the records that a consumer has got, and that the log no longer has.
pub(super) fn read_then_truncated(
    evidence: &Evidence<'_>,
    attempts: &BTreeMap<u32, Attempt<'_>>,
    explained: &Explained<'_>,
    verdict: &mut Verdict,
) {
    let mut reported = BTreeSet::new();
    for event in evidence.history {
        let Action::Read(delivery) = &event.action else {
            continue;
        };
        let Some(log) = evidence.logs.get(&delivery.partition) else {
            continue;
        };
        for (base, first) in &delivery.batches {
            let base = i64::from(*base);
            let Some(attempt) = attempts.get(first) else { continue };
            if base < log.start
                || explained.lost_ids.contains(first)
                || log.at(base).is_some_and(|record| record.id == *first)
                || !reported.insert((&event.client, first))
            {
                continue;
            }
            let reason = log.losses.get(&base).map_or("the log was truncated", String::as_str);
            let cause = format!("the consumer has got them, and then {reason}");
            for (at, content) in (0_u32..).zip(&attempt.write.records) {
                let damage = Damage {
                    label: content.label.clone(),
                    place: format!("{}@{}", delivery.partition, base + i64::from(at)),
                    id: Some(first + at),
                    time_ms: event.time_ms,
                };
                verdict.add(
                    Kind::ReadThenTruncated,
                    &format!("client `{}`", event.client),
                    &cause,
                    damage,
                );
            }
        }
    }
}

/// Finds the records between the first and the last fetch of a group that none of its members has got.
pub(super) fn skipped(
    evidence: &Evidence<'_>,
    observed: &Observed,
    groups: &BTreeMap<&String, Group<'_>>,
    explained: &mut Explained<'_>,
    verdict: &mut Verdict,
) {
    for (name, group) in groups {
        let mut gaps = Vec::new();
        for (partition, progress) in &group.partitions {
            let (Some(log), Some(first)) = (evidence.logs.get(partition), progress.reads.first()) else {
                continue;
            };
            let mut reads: Vec<&Read<'_>> = progress.reads.iter().collect();
            reads.sort_by_key(|read| (read.delivery.from, read.event.time_ms));
            let mut covered = first.delivery.from;
            for read in reads {
                let rest = &log.records[log.records.partition_point(|record| record.offset < covered)..];
                let gap = rest.iter().take_while(|record| record.offset < read.delivery.from);
                gaps.extend(
                    gap.filter(|record| record.is_visible())
                        .map(|record| (progress, read, record)),
                );
                covered = covered.max(read.delivery.until);
            }
        }
        gaps.sort_by_key(|(_, read, _)| read.event.time_ms);
        let Some((progress, first, _)) = gaps.first() else {
            continue;
        };
        let (subject, cause) = (group.subject(name), causes::skipped(observed, progress, first));
        for (_, read, record) in gaps {
            let damage = damage(&read.delivery.partition, record, read.event.time_ms);
            verdict.add(Kind::Skipped, &subject, &cause, damage);
            explained.skipped.insert(record.id);
        }
    }
}

fn median(mut numbers: Vec<u64>) -> u64 {
    numbers.sort_unstable();
    numbers.get(numbers.len() / 2).copied().unwrap_or(0)
}

/// Returns the records that a group should have handled by now, with the time of its last progress and the usual pause between two.
fn backlog<'r>(
    records: impl Iterator<Item = &'r FinalRecord>,
    progress: &Progress<'_>,
    committed: Option<i64>,
) -> (Vec<&'r FinalRecord>, u64, u64) {
    let reads = progress
        .reads
        .iter()
        .filter(|read| read.delivery.until > read.delivery.from);
    let delivered = progress.reads.iter().map(|read| read.delivery.until).max().unwrap_or(0);
    let position = committed.unwrap_or(delivered);
    let mut waiting: Vec<_> = records.filter(|record| record.offset >= position).collect();
    let steps = progress.commits.windows(2);
    let usual_step = median(steps.clone().map(|pair| pair[1].1.abs_diff(pair[0].1)).collect());
    let usual_pause = median(steps.map(|pair| pair[1].0 - pair[0].0).collect());
    // A program that commits after every hundredth record always leaves some.
    if waiting.len() as u64 <= usual_step && waiting.iter().all(|record| record.offset < delivered) {
        waiting.clear();
    }
    let last_progress = match committed {
        Some(_) => progress.commits.last().map(|(time, _)| *time),
        None => reads.map(|read| read.event.time_ms).max(),
    };
    (waiting, last_progress.unwrap_or(0), usual_pause)
}

/// Finds the groups that leave records unread in a healthy cluster.
pub(super) fn stalled(
    evidence: &Evidence<'_>,
    claims: &Claims,
    groups: &BTreeMap<&String, Group<'_>>,
    verdict: &mut Verdict,
) {
    let Some(healthy_since) = evidence.healthy_since_ms else {
        return;
    };
    let expected_since = healthy_since.max(claims.running_since_ms.unwrap_or(0));
    for (name, group) in groups {
        let Some(state) = evidence.groups.get(*name) else {
            continue;
        };
        let (mut lags, mut damages) = (Vec::new(), Vec::new());
        for (partition, progress) in &group.partitions {
            // A program may go on under another group id.
            let is_read = |(name, group): (&&String, &Group<'_>)| {
                group.partitions.contains_key(partition)
                    && evidence.groups.get(*name).is_some_and(|state| state.members > 0)
            };
            // A consumer whose thread has ended loses its membership, but keeps its connections.
            let is_there = state.members > 0 || !group.connections.is_disjoint(&evidence.connections);
            let is_expected = !progress.reads.is_empty()
                && (is_there || claims.running_since_ms.is_some())
                && (state.members > 0 || !groups.iter().any(is_read));
            let Some(log) = evidence.logs.get(partition).filter(|_| is_expected) else {
                continue;
            };
            let (waiting, last_progress, usual_pause) =
                backlog(log.visible(), progress, state.committed.get(partition).copied());
            let Some(oldest) = waiting.first() else { continue };
            // No member can begin to read before the transaction of a dead process has timed out.
            let last_unstable = group.partitions.values().filter_map(|one| one.unstable.last()).max();
            let since = expected_since
                .max(last_progress)
                .max(oldest.time_ms)
                .max(last_unstable.copied().unwrap_or(0));
            let patience = PATIENCE_MS.max(3 * usual_pause);
            let is_calm = state
                .calm_since_ms
                .is_some_and(|calm| evidence.now_ms >= calm.max(since) + patience);
            if is_calm || evidence.now_ms >= since + REBALANCE_PATIENCE_MS.max(patience) {
                lags.push(format!("in {partition} is {}", waiting.len()));
                damages.extend(waiting.into_iter().map(|record| damage(partition, record, since)));
            }
        }
        let (lags, request) = (prose_list(lags, "and"), last_request(evidence, group));
        let cause = format!("its lag {lags}, and the cluster is healthy. {request}");
        for damage in damages {
            verdict.add(Kind::Stalled, &group.subject(name), &cause, damage);
        }
    }
}

fn last_request(evidence: &Evidence<'_>, group: &Group<'_>) -> String {
    let requests = group
        .clients
        .iter()
        .filter_map(|client| evidence.last_requests.get(*client));
    let last = requests.max_by_key(|(_, time)| *time);
    let request = last.map_or("none".to_owned(), |(name, time)| {
        format!("{name} at {}", seconds(*time))
    });
    let error = group
        .commit_error
        .map_or(String::new(), |error| format!("; its last commit got {error}"));
    format!("Its last request apart from heartbeats and fetches: {request}{error}")
}
