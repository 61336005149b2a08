//! The judges of producers: lost, stored twice, reordered within a key, given up and stalled.

use std::collections::{BTreeMap, BTreeSet};

use models::terms::ids::RecordId;

use super::attempts::Attempt;
use super::consumers::PATIENCE_MS;
use super::explained::Explained;
use crate::judge::evidence::{Claims, Evidence, FinalLog, Observed, RecordState};
use crate::judge::history::{Action, Content, Event, Partition, Write};
use crate::judge::verdict::{Damage, Kind, Verdict, seconds};

type Attempts<'h> = BTreeMap<u32, Attempt<'h>>;

/// All attempts of one process to write one content to a partition.
struct Copies<'h> {
    first: &'h Attempt<'h>,
    last: &'h Attempt<'h>,
    content: &'h Content,
    id: u32,
    acknowledgements: usize,
    /// The offsets at which consumers can read it, and the id of each of these copies.
    offsets: Vec<i64>,
    stored_ids: Vec<u32>,
    is_in_log: bool,
}

impl Copies<'_> {
    fn damage(&self, place: &str) -> Damage {
        // A retry may come so late that the next fault has begun.
        self.first.damage(self.id, self.content, place)
    }
}

/// Finds the records whose clients have got an acknowledgement, or have asked for none, and that the log lacks.
pub(super) fn lost<'h>(
    evidence: &Evidence<'_>,
    observed: &Observed,
    attempts: &Attempts<'h>,
    explained: &mut Explained<'h>,
    verdict: &mut Verdict,
) {
    let mut stored: BTreeMap<&Partition, BTreeSet<u64>> = BTreeMap::new();
    for attempt in attempts.values() {
        let write = attempt.write;
        let Some(log) = evidence.logs.get(&write.partition) else {
            continue;
        };
        for (at, content) in (0_u32..).zip(&write.records) {
            let (place, cause) = match attempt.response {
                Some(Action::Acknowledged { offset, .. }) => {
                    let offset = offset + i64::from(at);
                    if offset < log.start || log.at(offset).is_some_and(|record| record.digest == content.digest) {
                        continue;
                    }
                    (format!("@{offset}"), cause_of_loss(write, log, offset, observed))
                }
                None if write.acks == 0 && log.start == 0 => {
                    let digests = || log.records.iter().map(|record| record.digest).collect();
                    let in_log = stored.entry(&write.partition).or_insert_with(digests);
                    if in_log.contains(&content.digest) {
                        continue;
                    }
                    let cause = "acks=0: the client gets no response, so it cannot retry. Set acks=all";
                    (String::new(), cause.to_owned())
                }
                Some(_) | None => continue,
            };
            let damage = attempt.damage(write.first + at, content, &place);
            verdict.add(Kind::Lost, &attempt.subject(), &cause, damage);
            explained.lost.push((&write.partition.topic, &content.label));
            explained.lost_ids.insert(write.first + at);
        }
    }
}

fn cause_of_loss(write: &Write, log: &FinalLog, offset: i64, observed: &Observed) -> String {
    let topic = &write.partition.topic;
    if observed.unreplicated.contains(topic) {
        return format!(
            "{topic} has one replica, so no other broker had a copy when its leader lost them. Create it with a replication factor of 3"
        );
    }
    // A broker responds to a duplicate with the offset of the earlier batch, and does not compare their records.
    let has_earlier_record = log.at(offset).is_some_and(|record| record.id < write.first);
    if write.is_idempotent && has_earlier_record && !log.losses.contains_key(&offset) {
        return "the broker has dropped them as duplicates, because the client has reused the sequence numbers of an earlier write. \
                After a failed send, repeat it unchanged, or create a new producer"
            .to_owned();
    }
    if write.acks == 1 {
        return "acks=1: the leader has acknowledged them before a follower had a copy, and then it has failed. Set acks=all".to_owned();
    }
    let reason = log.losses.get(&offset).map_or("the log was truncated", String::as_str);
    format!("the client has used acks=all, but {reason}. See min.insync.replicas and unclean.leader.election.enable")
}

/// Returns the contents that each process has tried to write, in the order of their first attempts.
fn copies<'h>(evidence: &Evidence<'_>, attempts: &'h Attempts<'h>) -> Vec<Copies<'h>> {
    let all = evidence.logs.values().flat_map(|log| &log.records);
    let stored: BTreeMap<u32, _> = all.map(|record| (record.id, record)).collect();
    let mut copies: Vec<Copies<'h>> = Vec::new();
    let mut places = BTreeMap::new();
    for attempt in attempts.values() {
        let (event, write) = (attempt.event, attempt.write);
        for (id, content) in (write.first..).zip(&write.records) {
            let key = (content.digest, event.life, &event.client, &write.partition);
            let place = *places.entry(key).or_insert(copies.len());
            if place == copies.len() {
                copies.push(Copies {
                    first: attempt,
                    last: attempt,
                    content,
                    id,
                    acknowledgements: 0,
                    offsets: Vec::new(),
                    stored_ids: Vec::new(),
                    is_in_log: false,
                });
            }
            let known = &mut copies[place];
            known.last = attempt;
            known.acknowledgements += usize::from(attempt.is_acknowledged() || write.acks == 0);
            if let Some(record) = stored.get(&id) {
                known.is_in_log |= record.state != RecordState::Aborted;
                known.offsets.extend(record.is_visible().then_some(record.offset));
                known.stored_ids.extend(record.is_visible().then_some(id));
            }
        }
    }
    copies
}

/// Runs the judges of retries.
pub(super) fn retries(
    evidence: &Evidence<'_>,
    claims: &Claims,
    attempts: &Attempts<'_>,
    explained: &mut Explained<'_>,
    verdict: &mut Verdict,
) {
    let all = copies(evidence, attempts);
    stored_twice(&all, explained, verdict);
    reordered(&all, verdict);
    // A program that says what it has confirmed may report a failure to its caller.
    if claims.confirmed.is_none() {
        given_up(evidence, claims, attempts, &all, verdict);
    }
}

fn stored_twice(all: &[Copies<'_>], explained: &mut Explained<'_>, verdict: &mut Verdict) {
    // Then a second copy behind a failed attempt is no coincidence. A consumer repeats its output after a rebalance, which a flow judges.
    let are_values_unique = verdict.read == 0 && all.iter().filter(|one| one.offsets.len() > 1).count() * 4 < all.len();
    for copies in all {
        let first = copies.first;
        if let [one, other, ..] = copies.offsets[..]
            && (copies.acknowledgements <= 1 || are_values_unique && !first.is_acknowledged())
        {
            let cause = if first.write.is_idempotent {
                "the program has sent them again after a timeout or an error. Idempotence covers only the client's own retries"
            } else {
                "enable.idempotence=false: a retry after a lost response has stored them again. Set enable.idempotence=true"
            };
            verdict.add(
                Kind::StoredTwice,
                &first.subject(),
                cause,
                copies.damage(&format!("@{one} and @{other}")),
            );
            explained.second_copies.extend(&copies.stored_ids[1..]);
        }
    }
}

/// Compares each record with the one before it that has the same key and connection. Other connections may be other producers.
fn reordered(all: &[Copies<'_>], verdict: &mut Verdict) {
    let mut latest = BTreeMap::new();
    for copies in all {
        let (event, write) = (copies.first.event, copies.first.write);
        let (Some(key), Some(offset)) = (copies.content.key, copies.offsets.iter().min()) else {
            continue;
        };
        if let Some((earlier_offset, earlier)) =
            latest.insert((key, event.connection, &write.partition), (offset, copies))
            && earlier_offset > offset
            && !earlier.first.is_acknowledged()
        {
            let cause = if write.is_idempotent {
                "the program has sent them again after an error, behind later records of the same key"
            } else {
                "a retry was stored behind a later record of the same key. Set enable.idempotence=true, and leave retries to the client"
            };
            let place = format!("@{earlier_offset}, behind {}", RecordId(copies.id));
            verdict.add(Kind::Reordered, &copies.first.subject(), cause, earlier.damage(&place));
        }
    }
}

fn given_up(
    evidence: &Evidence<'_>,
    claims: &Claims,
    attempts: &Attempts<'_>,
    all: &[Copies<'_>],
    verdict: &mut Verdict,
) {
    // Kafka Streams reads its input again after a failed write, and the outputs that it then computes can differ.
    let last_rewinds = last_rewinds(evidence.history);
    let mut last_success = BTreeMap::new();
    for Attempt { event, write, .. } in attempts.values().filter(|attempt| attempt.is_acknowledged()) {
        last_success.insert((&event.client, event.life, &write.partition), write.first);
    }
    for copies in all
        .iter()
        .filter(|copies| copies.acknowledgements == 0 && !copies.is_in_log)
    {
        let (event, write) = (copies.last.event, copies.last.write);
        let has_gone_on = last_success
            .get(&(&event.client, event.life, &write.partition))
            .is_some_and(|id| *id > write.first);
        let is_whole = evidence.logs.get(&write.partition).is_some_and(|log| log.start == 0);
        let is_output = claims.flows.iter().any(|flow| flow.output == write.partition.topic);
        if let Some(failure) =
            failure(copies.last).filter(|_| has_gone_on && is_whole && !is_output && !write.is_transactional)
            && last_rewinds
                .get(&event.life)
                .is_none_or(|time_ms| *time_ms < event.time_ms)
        {
            let cause = format!(
                "the last attempt got {failure}, and the client has gone on without them. Raise retries and delivery.timeout.ms, \
                 or show with --confirmed that the program reports the failure"
            );
            verdict.add(Kind::GivenUp, &copies.last.subject(), &cause, copies.damage(""));
        }
    }
}

/// Returns the last time at which each process has gone back in its input.
fn last_rewinds(history: &[Event]) -> BTreeMap<u32, u64> {
    let (mut rewinds, mut positions) = (BTreeMap::new(), BTreeMap::new());
    for event in history {
        if let Action::Read(delivery) = &event.action
            && let Some(position) = positions.insert((event.life, &event.client, &delivery.partition), delivery.until)
            && delivery.from < position
        {
            rewinds.insert(event.life, event.time_ms);
        }
    }
    rewinds
}

/// Describes the failure of an attempt that a retry could have overcome.
fn failure<'h>(attempt: &Attempt<'h>) -> Option<&'h str> {
    match attempt.response {
        Some(Action::Refused {
            error, is_retriable, ..
        }) => is_retriable.then_some(error),
        Some(_) => None,
        None => (attempt.write.acks != 0).then_some("no response"),
    }
}

/// Finds the clients of a running program that have written nothing since a failure, although the cluster is healthy.
pub(super) fn stalled(evidence: &Evidence<'_>, claims: &Claims, attempts: &Attempts<'_>, verdict: &mut Verdict) {
    let (Some(running), Some(healthy)) = (claims.running_since_ms, evidence.healthy_since_ms) else {
        return;
    };
    let Some(last) = attempts
        .values()
        .next_back()
        .filter(|last| !last.is_acknowledged() && last.event.time_ms >= running)
    else {
        return;
    };
    if let Some(failure) = failure(last)
        && evidence.now_ms >= healthy.max(last.event.time_ms) + 3 * PATIENCE_MS
    {
        let cause = format!(
            "its write at {} got {failure}, and it has sent none since",
            seconds(last.event.time_ms)
        );
        for (id, content) in (last.write.first..).zip(&last.write.records) {
            verdict.add(Kind::Stalled, &last.subject(), &cause, last.damage(id, content, ""));
        }
    }
}
