//! The effects of a fault on clients: how long partitions had no leader, and refused writes.

use std::collections::{BTreeMap, BTreeSet};

use models::config::Config;
use models::terms::ids::Partition;
use serde::Serialize;
use sim_core::Span;
use sim_formats::internal_topics::{GROUP_OFFSETS, TRANSACTION_STATE};

use super::outages::{Outage, Outages};
use crate::losses::LostRecord;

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
pub(crate) struct ReportCursor {
    pub(super) until: Span,
    /// The number of outages until then.
    pub(super) outages: usize,
    pub(super) lost: BTreeSet<LostRecord>,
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
pub(super) fn effects(config: &Config, outages: &Outages, window: Window, now: Span) -> Vec<Effect> {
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
pub(super) fn tenths(us: u64) -> u64 {
    (us + 50_000) / 100_000
}

/// Formats tenths of a second as `9.1 s`.
pub(super) fn seconds(tenths: u64) -> String {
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
    let leaderless = tenths(effect.leaderless_us);
    let refused = tenths(effect.refused_us);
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

/// The kind of command before a report.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum After {
    /// It stops, starts or suspends a node.
    Fault,
    /// Any other command.
    Other,
}
