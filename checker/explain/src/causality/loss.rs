//! Reconstructs how a promised record was lost: its commit, the loss of its copies, and the election that made it
//! final.

use checker::damage::{Harm, is_cut_off, is_in_gap};
use checker::losses::CopyLossCause;
use models::fact::Fact;
use models::message::{FetchResult, Msg};
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, ClientId, LeaderEpoch, Node, Offset, Partition, RecordId};
use models::terms::{Acks, Choice, Lane};

use super::disks::harms;
use super::{Causality, LostMessage};
use crate::narrate::{ReplayedTrace, Step, holders, is_up, log_of, partition_state, promises};

/// The commit of a record: a leader's high watermark passed it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Committed {
    /// Step number.
    pub step: usize,
    pub leader: BrokerId,
    /// Replicas that the leader counted, including itself.
    pub quorum: Vec<BrokerId>,
    /// New high watermark of the leader.
    pub high_watermark: Offset,
}

/// A follower that held the record at the time of the promise, without the new high watermark.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LaggingFollower {
    pub broker: BrokerId,
    /// Its high watermark at that time.
    pub high_watermark: Offset,
    /// The lost response with the new high watermark, if there was one.
    pub lost_answer: Option<LostMessage>,
}

/// Copies that were lost in the same step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Gone {
    /// Step number.
    pub step: usize,
    /// Brokers that lost their copy.
    pub brokers: Vec<BrokerId>,
    pub how: CopyLossCause,
    /// Brokers that still had a copy.
    pub left: Vec<BrokerId>,
}

/// The step from which on no electable replica (ISR or ELR) had the record.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LastElectableCopy {
    /// Step number.
    pub step: usize,
    /// Electable brokers with the record until then.
    pub until_then: Vec<BrokerId>,
    /// Remaining copies on brokers that were not electable.
    pub stranded: Vec<UnelectableCopy>,
}

/// A copy on a broker that is not electable.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct UnelectableCopy {
    pub broker: BrokerId,
    /// Whether its process was down.
    pub down: bool,
}

/// The election after which no leader had the record.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FinalElection {
    /// Step number.
    pub step: usize,
    /// The elected broker.
    pub leader: BrokerId,
    pub epoch: LeaderEpoch,
    /// Kind of election.
    pub choice: Choice,
}

/// History of a lost record.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Loss {
    pub record: RecordId,
    pub partition: Partition,
    pub offset: Offset,
    /// Its commit by a leader, if there was one.
    pub committed: Option<Committed>,
    /// Step of the acknowledgement, the producer, and its `acks` setting.
    pub acked: Option<(usize, ClientId, Acks)>,
    /// Followers that held the record without the new high watermark.
    pub unaware: Vec<LaggingFollower>,
    /// Brokers that held the record. Each list is valid from the given step on; the first entry is the first copy.
    pub copies: Vec<(usize, Vec<BrokerId>)>,
    /// Copies that were lost after the promise, in order.
    pub gone: Vec<Gone>,
    /// The step from which on no electable replica had the record.
    pub passed_by: Option<LastElectableCopy>,
    /// The election that made the loss final.
    pub sealed: Option<FinalElection>,
    /// The steps in which the files of a replica were harmed at this record, also before the promise.
    pub harms: Vec<(usize, Harm)>,
}

impl Loss {
    /// Returns the step of the acknowledgement, or of the commit if no client got a response. 0 means before the first
    /// step.
    pub fn promised_in(&self) -> usize {
        self.acked
            .map(|(step, ..)| step)
            .or(self.committed.as_ref().map(|known| known.step))
            .unwrap_or(0)
    }

    /// Returns the steps that this history mentions.
    pub(crate) fn named_steps(&self) -> Vec<usize> {
        let committed = self.committed.iter().map(|committed| committed.step);
        let acked = self.acked.iter().map(|(step, ..)| *step);
        let gone = self.gone.iter().map(|gone| gone.step);
        let passed = self.passed_by.iter().map(|passed| passed.step);
        let sealed = self.sealed.iter().map(|sealed| sealed.step);
        let mut steps: Vec<usize> = committed.chain(acked).chain(gone).chain(passed).chain(sealed).collect();
        steps.extend(self.harms.iter().map(|(step, _)| *step));
        steps.sort_unstable();
        steps.dedup();
        steps
    }
}

/// Returns the history of the record that a property names (`m1`). Returns `None` if the record was never promised.
pub fn loss_of(replayed: &ReplayedTrace<'_>, causality: &Causality, about: &str) -> Option<Loss> {
    let record = RecordId(about.strip_prefix('m')?.parse().ok()?);
    let (partition, offset) = place(replayed, record)?;
    let committed = committed(replayed, partition, record);
    let acked = acked(replayed, partition, record);
    let promised = acked
        .map(|(step, ..)| step)
        .or(committed.as_ref().map(|known| known.step))
        .unwrap_or(0);
    let harms = harms(replayed, Some(record));
    let mut gone = gone(replayed, partition, (offset, record), promised, !harms.is_empty());
    if !harms.is_empty() {
        gone.extend(skipped(replayed, partition, (offset, record)));
        gone.sort_by_key(|gone| gone.step);
    }
    Some(Loss {
        harms,
        record,
        partition,
        offset,
        unaware: unaware(replayed, causality, partition, (offset, record), promised),
        copies: copies(replayed, partition, (offset, record)),
        gone,
        passed_by: passed_by(replayed, partition, (offset, record), promised),
        sealed: sealed(replayed, partition, (offset, record), promised),
        committed,
        acked,
    })
}

/// Returns the partition and offset of a promised record, from the ledger or from a producer's acknowledgement.
fn place(replayed: &ReplayedTrace<'_>, record: RecordId) -> Option<(Partition, Offset)> {
    replayed.config().all_partitions().find_map(|partition| {
        let known = promises(replayed, partition, replayed.last())?;
        let acked = known
            .acked
            .iter()
            .find(|(_, promise)| promise.record == record)
            .map(|(offset, _)| *offset);
        let committed = || {
            known
                .committed
                .values()
                .find(|known| known.stored.record == record)
                .map(|known| known.stored.offset)
        };
        let answered = || acked_at(replayed, partition, record).map(|(_, offset)| offset);
        Some((partition, acked.or_else(committed).or_else(answered)?))
    })
}

fn committed(replayed: &ReplayedTrace<'_>, partition: Partition, record: RecordId) -> Option<Committed> {
    facts(replayed).find_map(|(step, node, fact)| {
        let Fact::Committed {
            partition: of,
            quorum,
            high_watermark,
            records,
            ..
        } = fact
        else {
            return None;
        };
        let Node::Broker(leader) = node else { return None };
        let fits = *of == partition && records.iter().any(|stored| stored.record == record);
        let quorum = quorum.to_vec();
        fits.then_some(Committed {
            step: step.number,
            leader,
            quorum,
            high_watermark: *high_watermark,
        })
    })
}

fn acked(replayed: &ReplayedTrace<'_>, partition: Partition, record: RecordId) -> Option<(usize, ClientId, Acks)> {
    facts(replayed).find_map(|(step, node, fact)| {
        let Fact::Acked {
            partition: of,
            acks,
            records,
            ..
        } = fact
        else {
            return None;
        };
        let Node::Client(client) = node else { return None };
        (*of == partition && records.contains(&record)).then_some((step.number, client, *acks))
    })
}

/// Returns the step and offset of the producer's acknowledgement.
fn acked_at(replayed: &ReplayedTrace<'_>, partition: Partition, record: RecordId) -> Option<(usize, Offset)> {
    facts(replayed).find_map(|(step, _, fact)| {
        let Fact::Acked {
            partition: of,
            base,
            records,
            ..
        } = fact
        else {
            return None;
        };
        let at = records
            .iter()
            .position(|other| *other == record)
            .filter(|_| *of == partition)?;
        Some((step.number, base.plus(at)))
    })
}

fn facts<'t>(replayed: &'t ReplayedTrace<'_>) -> impl Iterator<Item = (&'t Step, Node, &'t Fact)> {
    replayed
        .steps()
        .iter()
        .flat_map(|step| step.facts().map(move |(node, fact)| (step, node, fact)))
}

fn unaware(
    replayed: &ReplayedTrace<'_>,
    causality: &Causality,
    partition: Partition,
    at: (Offset, RecordId),
    promised: usize,
) -> Vec<LaggingFollower> {
    let held = holders(replayed, partition, at, promised).into_iter();
    let behind = held.filter_map(|broker| {
        let high_watermark = log_of(replayed, broker, partition, promised)?.high_watermark();
        let lost_answer = causality
            .lost_messages()
            .iter()
            .find(|lost| tells(replayed, lost, broker, partition, at.0));
        (high_watermark <= at.0).then_some(LaggingFollower {
            broker,
            high_watermark,
            lost_answer: lost_answer.copied(),
        })
    });
    behind.collect()
}

/// Whether this lost message carried a high watermark above the offset to the follower.
fn tells(
    replayed: &ReplayedTrace<'_>,
    lost: &LostMessage,
    follower: BrokerId,
    partition: Partition,
    offset: Offset,
) -> bool {
    let Slot::Queue(_, Node::Broker(to), Lane::Fetch(of)) = lost.queue else {
        return false;
    };
    let high = |msg: &Msg| {
        let Msg::Fetched(fetched) = msg else { return false };
        matches!(&fetched.result, FetchResult::Records { high_watermark, .. } if *high_watermark > offset)
    };
    let sent = replayed.step(lost.sent);
    (to, of) == (follower, partition)
        && sent.is_some_and(|step| step.sent().any(|(queue, msg)| queue == lost.queue && high(msg)))
}

fn copies(replayed: &ReplayedTrace<'_>, partition: Partition, at: (Offset, RecordId)) -> Vec<(usize, Vec<BrokerId>)> {
    let mut copies: Vec<(usize, Vec<BrokerId>)> = Vec::new();
    let mut note = |step, held: Vec<BrokerId>| {
        if held != copies.last().map_or(&[][..], |(_, known)| known) {
            copies.push((step, held));
        }
    };
    note(0, holders(replayed, partition, at, 0));
    replayed.walk(1..=replayed.last(), |replayed, step, _| {
        note(step.number, holders(replayed, partition, at, step.number));
    });
    copies
}

/// Returns the steps in which a follower has first accepted a gap in place of the record.
fn skipped(replayed: &ReplayedTrace<'_>, partition: Partition, at: (Offset, RecordId)) -> Vec<Gone> {
    let mut skipped: Vec<Gone> = Vec::new();
    replayed.walk(1..=replayed.last(), |replayed, step, _| {
        for broker in &replayed.config().placed(partition).hosts {
            let passes = match replayed.change(step, Slot::Log(*broker, partition)) {
                Some((Value::Log(before), Value::Log(after))) => before.end() <= at.0 && is_in_gap(after, at.0),
                Some(_) | None => false,
            };
            if passes && skipped.iter().all(|known| known.brokers != [*broker]) {
                skipped.push(Gone {
                    step: step.number,
                    brokers: vec![*broker],
                    how: CopyLossCause::Skipped,
                    left: holders(replayed, partition, at, step.number),
                });
            }
        }
    });
    skipped
}

fn gone(
    replayed: &ReplayedTrace<'_>,
    partition: Partition,
    at: (Offset, RecordId),
    promised: usize,
    is_harmed: bool,
) -> Vec<Gone> {
    let mut gone: Vec<Gone> = Vec::new();
    replayed.walk(promised + 1..=replayed.last(), |replayed, step, _| {
        let left = holders(replayed, partition, at, step.number);
        for broker in holders(replayed, partition, at, step.number - 1) {
            if left.contains(&broker) {
                continue;
            }
            let mut how = vanished(replayed, step, (broker, partition), at);
            let before = log_of(replayed, broker, partition, step.number - 1);
            if is_harmed && before.is_some_and(|log| at.0 < log.high_watermark()) {
                how = how.below_high_watermark();
            }
            match gone
                .last_mut()
                .filter(|last| last.step == step.number && last.how == how)
            {
                Some(last) => last.brokers.push(broker),
                None => gone.push(Gone {
                    step: step.number,
                    brokers: vec![broker],
                    how,
                    left: left.clone(),
                }),
            }
        }
    });
    gone
}

fn vanished(
    replayed: &ReplayedTrace<'_>,
    step: &Step,
    (broker, partition): (BrokerId, Partition),
    (offset, record): (Offset, RecordId),
) -> CopyLossCause {
    let of_files = step.facts().find_map(|(node, fact)| {
        let Fact::Disk(_, fact) = fact else { return None };
        let is_hit = node == Node::Broker(broker) && fact.records.iter().any(|stored| stored.record == record);
        is_hit.then_some(CopyLossCause::Files(fact.effect))
    });
    let log = log_of(replayed, broker, partition, step.number);
    let is_adopted = |log: &&Log| match replayed.value(Slot::Ledger, step.number) {
        Some(Value::Ledger(ledger)) => is_cut_off(ledger, partition, log, offset),
        Some(_) | None => false,
    };
    let adopted = || CopyLossCause::of_log_start(&step.action, log.filter(is_adopted)?.start());
    if let Some(cause) = of_files.or_else(adopted) {
        return cause;
    }
    let cut = step.truncated_to(Node::Broker(broker), partition);
    let leader = partition_state(replayed, partition, step.number).and_then(|state| state.leader);
    CopyLossCause::of(&step.action, cut, leader.filter(|leader| *leader != broker))
}

/// Returns the brokers with the record that are electable after `after` steps.
fn candidates(
    replayed: &ReplayedTrace<'_>,
    partition: Partition,
    at: (Offset, RecordId),
    after: usize,
) -> Vec<BrokerId> {
    let electable = promises(replayed, partition, after)
        .map(|known| known.electable.clone())
        .unwrap_or_default();
    let held = holders(replayed, partition, at, after).into_iter();
    held.filter(|broker| electable.contains(broker)).collect()
}

fn passed_by(
    replayed: &ReplayedTrace<'_>,
    partition: Partition,
    at: (Offset, RecordId),
    promised: usize,
) -> Option<LastElectableCopy> {
    if !candidates(replayed, partition, at, replayed.last()).is_empty() {
        return None;
    }
    let mut last = None;
    replayed.walk(promised + 1..=replayed.last(), |replayed, step, _| {
        let before = step.number - 1;
        if !candidates(replayed, partition, at, before).is_empty() {
            last = Some(before);
        }
    });
    let last = last?;
    let stranded = holders(replayed, partition, at, last + 1).into_iter();
    let stranded = stranded.map(|broker| UnelectableCopy {
        broker,
        down: !is_up(replayed, broker, last + 1),
    });
    Some(LastElectableCopy {
        step: last + 1,
        until_then: candidates(replayed, partition, at, last),
        stranded: stranded.collect(),
    })
}

/// Returns the first election after the promise from which on no leader had the record.
fn sealed(
    replayed: &ReplayedTrace<'_>,
    partition: Partition,
    at: (Offset, RecordId),
    promised: usize,
) -> Option<FinalElection> {
    let mut sealed = None;
    replayed.walk(promised + 1..=replayed.last(), |replayed, step, _| {
        let known = partition_state(replayed, partition, step.number - 1).map(|state| state.leader_epoch);
        for (_, fact) in step.facts() {
            let Fact::Decided {
                partition: of,
                leader: Some(leader),
                epoch,
                choice,
                ..
            } = fact
            else {
                continue;
            };
            if *of != partition || known == Some(*epoch) {
                continue;
            }
            let found = FinalElection {
                step: step.number,
                leader: *leader,
                epoch: *epoch,
                choice: *choice,
            };
            let has_it = holders(replayed, partition, at, step.number).contains(leader);
            sealed = if has_it { None } else { sealed.take().or(Some(found)) };
        }
    });
    sealed
}
