//! The effects of a fault on clients: how long partitions had no leader, and refused writes.

use std::collections::{BTreeMap, BTreeSet};

use models::config::Config;
use models::terms::ids::Partition;
use serde::Serialize;
use sim_core::Span;
use sim_formats::internal_topics::{GROUP_OFFSETS, TRANSACTION_STATE};

use super::Journal;
use super::outages::{Outage, Outages};
use crate::Cluster;
use crate::losses::{Loss, LostRecord, State};

/// Clients do not notice a shorter time without a leader, because they retry.
const NOTICED: Span = Span::from_ms(100);
/// Maximum number of partitions that a sentence names.
const NAMES_MAX: usize = 4;
/// Maximum number of sentences.
const SENTENCES_MAX: usize = 2;

/// The effect on one partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Effect {
    pub partition: String,
    /// How long it had no working leader, in microseconds.
    pub leaderless_us: u64,
    /// How long it refused writes with `acks=all`, also because it had no leader.
    pub refused_us: u64,
    /// Whether it has a working leader now.
    pub is_led: bool,
    /// Whether it accepts writes with `acks=all` now.
    pub is_writable: bool,
}

/// A fault, and the outages that begin before the next one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct AfterFault {
    /// The fault.
    pub event: String,
    /// Its virtual time, in microseconds.
    pub time_us: u64,
    /// The partitions with outages that clients notice.
    pub effects: Vec<Effect>,
    /// The number of writes that failed, by error.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub failed_writes: BTreeMap<String, u64>,
}

impl AfterFault {
    /// Describes the effects. Returns nothing if clients noticed nothing.
    pub fn sentences(&self) -> Vec<String> {
        let mut all = sentences(&self.effects);
        let failed: u64 = self.failed_writes.values().sum();
        if failed > 0 {
            let errors: Vec<&str> = self.failed_writes.keys().map(String::as_str).collect();
            let writes = if failed == 1 { "write" } else { "writes" };
            all.push(format!("{failed} {writes} failed: {}", errors.join(", ")));
        }
        all
    }
}

/// The part of a run that a shell has described.
#[derive(Clone, Debug, Default)]
pub(crate) struct Told {
    until: Span,
    /// The number of outages until then.
    outages: usize,
    lost: BTreeSet<LostRecord>,
}

/// The outages to describe.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Window {
    /// Those that begin in this time.
    Begun(Span, Option<Span>),
    /// Those that begin or end after this time.
    Changed(Span),
}

impl Window {
    fn has(self, outage: &Outage) -> bool {
        match self {
            Self::Begun(from, to) => outage.from >= from && to.is_none_or(|to| outage.from < to),
            Self::Changed(from) => outage.from >= from || outage.to.is_some_and(|to| to > from),
        }
    }
}

/// Returns the partitions with outages that clients notice.
pub(crate) fn effects(config: &Config, outages: &Outages, window: Window, now: Span) -> Vec<Effect> {
    let mut found: BTreeMap<Partition, [(Span, bool); 2]> = BTreeMap::new();
    for (kind, periods) in [&outages.leaderless, &outages.refused].into_iter().enumerate() {
        for outage in periods.all().iter().filter(|outage| window.has(outage)) {
            let known = found.entry(outage.partition).or_insert([(Span::ZERO, true); 2]);
            let (lasted, is_over) = &mut known[kind];
            *lasted += outage.lasted(now);
            *is_over &= outage.to.is_some();
        }
    }
    let is_internal = |partition: &Partition| {
        let topic = config.topic_of(*partition).name.as_str();
        [GROUP_OFFSETS, TRANSACTION_STATE].contains(&topic)
    };
    let noticed = |[leaderless, refused]: &[(Span, bool); 2]| {
        [leaderless, refused]
            .into_iter()
            .any(|(lasted, is_over)| *lasted >= NOTICED || !is_over)
    };
    let found = found.into_iter();
    let found = found.filter(|(partition, known)| !is_internal(partition) && noticed(known));
    let effect = |(partition, [leaderless, refused]): (Partition, [(Span, bool); 2])| Effect {
        partition: config.partition_name(partition),
        leaderless_us: leaderless.0.as_us(),
        refused_us: refused.0.as_us(),
        is_led: leaderless.1,
        is_writable: refused.1,
    };
    found.map(effect).collect()
}

/// Rounds a time to tenths of a second.
fn tenths(us: u64) -> u64 {
    (us + 50_000) / 100_000
}

/// Formats tenths of a second as `9.1 s`.
fn seconds(tenths: u64) -> String {
    format!("{}.{} s", tenths / 10, tenths % 10)
}

/// Describes effects, in one sentence for all partitions with the same fate.
pub fn sentences(effects: &[Effect]) -> Vec<String> {
    let mut groups: Vec<(String, Vec<&str>)> = Vec::new();
    let mut longest: Vec<&Effect> = effects.iter().collect();
    longest.sort_by_key(|effect| {
        let time = tenths(effect.refused_us.max(effect.leaderless_us));
        (effect.is_led, effect.is_writable, std::cmp::Reverse(time))
    });
    for effect in longest {
        let fate = fate(effect);
        match groups.iter_mut().find(|(known, _)| *known == fate) {
            Some((_, partitions)) => partitions.push(&effect.partition),
            None => groups.push((fate, vec![&effect.partition])),
        }
    }
    let rest = groups.split_off(groups.len().min(SENTENCES_MAX));
    let sentence = |(fate, partitions): &(String, Vec<&str>)| format!("{} {fate}", named(partitions));
    let mut sentences: Vec<String> = groups.iter().map(sentence).collect();
    let more: usize = rest.iter().map(|(_, partitions)| partitions.len()).sum();
    if let (Some(last), true) = (sentences.last_mut(), more > 0) {
        let partitions = if more == 1 { "partition" } else { "partitions" };
        last.push_str(&format!("; {more} more {partitions} for a shorter time"));
    }
    sentences
}

/// Describes the fate of a partition: `had no leader and accepted no writes for 9.1 s`.
fn fate(effect: &Effect) -> String {
    let (leaderless, refused) = (tenths(effect.leaderless_us), tenths(effect.refused_us));
    let without_leader = effect.leaderless_us >= NOTICED.as_us() || !effect.is_led;
    let too_few = "too few replicas in sync";
    let none_with_all = "accepted no writes with acks=all";
    match (without_leader, effect.is_led, effect.is_writable) {
        (true, false, _) => format!(
            "had no leader and accepted no writes for {} so far",
            seconds(leaderless)
        ),
        (true, true, false) => format!(
            "had no leader for {}, and {none_with_all} for {} so far: {too_few}",
            seconds(leaderless),
            seconds(refused)
        ),
        (true, true, true) if refused > leaderless => format!(
            "had no leader for {}, and {none_with_all} for {}",
            seconds(leaderless),
            seconds(refused)
        ),
        (true, true, true) => format!("had no leader and accepted no writes for {}", seconds(leaderless)),
        (false, _, false) => format!("{none_with_all} for {} so far: {too_few}", seconds(refused)),
        (false, _, true) => format!("{none_with_all} for {}: {too_few}", seconds(refused)),
    }
}

/// Lists partitions: `t-0, t-1 and 7 more partitions`.
fn named(partitions: &[&str]) -> String {
    match partitions.len().saturating_sub(NAMES_MAX) {
        0 | 1 => partitions.join(", "),
        more => format!("{} and {more} more partitions", partitions[..NAMES_MAX].join(", ")),
    }
}

impl Journal<'_, '_> {
    /// Returns each fault with its effects, in order.
    pub(crate) fn after_faults(&self, now: Span) -> Vec<AfterFault> {
        let ends = self.faults.iter().skip(1).map(|(time, _)| Some(*time)).chain([None]);
        let after = |((from, event), to): (&(Span, String), Option<Span>)| {
            let mut failed_writes = BTreeMap::new();
            let failed = self.failed_writes.iter();
            for (_, error) in failed.filter(|(time, _)| time >= from && to.is_none_or(|to| *time < to)) {
                *failed_writes.entry(error.clone()).or_default() += 1;
            }
            AfterFault {
                event: event.clone(),
                time_us: from.as_us(),
                effects: effects(&self.built.config, &self.outages, Window::Begun(*from, to), now),
                failed_writes,
            }
        };
        self.faults.iter().zip(ends).map(after).collect()
    }
}

impl<'c> Cluster<'c, Journal<'c, '_>> {
    /// Describes the outages and losses since the last call. After a fault without an outage, says so.
    pub fn news(&mut self, after: After) -> Vec<String> {
        let now = self.now().saturating_since(self.guide.begin);
        let Told { until, outages, .. } = self.guide.told;
        let config = self.timed.world.config();
        let found = effects(config, &self.guide.outages, Window::Changed(until), now);
        let mut lines = sentences(&found);
        if after == After::Fault && lines.is_empty() && config.all_partitions().next().is_some() {
            lines.push("no partition was without a leader".to_owned());
        }
        if let (After::Fault, Some(whole), Some(last)) = (after, self.in_sync_after(until), lines.last_mut()) {
            last.push_str(&format!(
                "; all replicas were in sync after {}",
                seconds(tenths(whole.as_us()))
            ));
        }
        self.guide.told.until = now;
        self.guide.told.outages = self.guide.outages.leaderless.all().len();
        // A record is lost only when a leader changes.
        if self.guide.told.outages > outages || after == After::Fault {
            lines.extend(self.new_losses().iter().flat_map(Loss::sentences));
        }
        lines
    }

    /// Returns the losses since the last call.
    fn new_losses(&mut self) -> Vec<Loss> {
        let mut losses = self.losses();
        losses.retain(|loss| loss.state == State::Gone);
        for loss in &mut losses {
            loss.records.retain(|record| !self.guide.told.lost.contains(record));
        }
        losses.retain(|loss| !loss.records.is_empty());
        let records = losses.iter().flat_map(|loss| loss.records.iter().cloned());
        self.guide.told.lost.extend(records);
        losses
    }

    /// Returns the time from which on all replicas are in sync, if some were not.
    fn in_sync_after(&self, from: Span) -> Option<Span> {
        let periods = self.guide.outages.incomplete.all();
        let last = periods.iter().filter_map(|outage| outage.to).max()?;
        let is_whole = periods.iter().all(|outage| outage.to.is_some());
        (is_whole && last > from).then(|| last.saturating_sub(from))
    }
}

/// The kind of command before a report.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum After {
    /// It stops, starts or suspends a node.
    Fault,
    /// Any other command.
    Other,
}
