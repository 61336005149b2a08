//! Collects the warnings around the steps of the recovery. Partitions with the same advice share one sentence.

use std::collections::{BTreeMap, BTreeSet};

use models::decisions::reassignment::difference;
use models::terms::ids::BrokerId;
use serde::Serialize;
use sim_core::words::{plural, prose_list};

use super::condition::PartitionHealth;
use super::recovery::Recovery;
use super::words::{brokers, some};
use crate::history::PartitionEntry;
use crate::judge::Input;

/// The word in a sentence that stands for its partitions.
pub(super) const THEM: &str = "{partitions}";

/// The effects of a clean stop of a broker at this moment.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Restart {
    pub broker: BrokerId,
    /// Partitions that would lose committed records.
    pub loses: Vec<String>,
    /// Partitions that would have no leader.
    pub offline: Vec<String>,
    /// Partitions that would start to refuse writes with `acks=all`.
    pub refuses_writes: Vec<String>,
}

/// The kinds of advice, the most urgent first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Urgency {
    Prevent,
    /// A copy of records that a start would delete.
    Save,
    Start,
    Elect,
    Repair,
    Catch,
    Rescue,
}

#[derive(Default)]
pub(super) struct Advice {
    sentences: BTreeMap<(Urgency, String), Vec<String>>,
    /// The brokers to start, each with its number of partitions.
    starts: BTreeMap<Urgency, BTreeMap<BrokerId, usize>>,
    restarts: BTreeMap<BrokerId, Restart>,
    /// The number of partitions for which the cost of an unclean election was determined.
    pub costs: usize,
    /// The brokers that must stay stopped, and those that need a check before their start.
    pub kept: BTreeSet<BrokerId>,
    pub check_first: BTreeSet<BrokerId>,
}

impl Advice {
    /// Advises on the replicas outside the ISR of a partition with a leader. Those that are down get a step of the recovery.
    pub(crate) fn add_behind(&mut self, health: &PartitionHealth<'_>, is_refusing: bool) {
        let behind = health.behind();
        let down = health.down(&behind);
        let gain = if is_refusing {
            "to let {partitions} accept writes again"
        } else {
            "to give {partitions} all replicas again"
        };
        let sentence = match behind.is_empty() {
            _ if !down.is_empty() => return self.note_starts(health, Urgency::Catch, &down),
            true => format!("Wait for the new replicas, {gain}."),
            false => format!(
                "Find out why {} behind, {gain}. A broker that runs catches up by itself unless it is slow or throttled, or the log of its leader is damaged.",
                brokers(&behind) + plural(behind.len(), " is", " are")
            ),
        };
        self.add_sentence(health.entry, Urgency::Catch, sentence);
    }

    /// Adds the replicas for which a reassignment waits while their brokers run.
    pub(crate) fn add_reassignment(&mut self, health: &PartitionHealth<'_>) {
        let copying = difference(&health.state.adding, &health.state.isr);
        if !copying.is_empty() {
            let sentence = format!(
                "Wait for the reassignment of {THEM}: it ends when {} in sync. Check the throttle if that takes long.",
                brokers(&copying) + plural(copying.len(), " is", " are")
            );
            self.add_sentence(health.entry, Urgency::Catch, sentence);
        }
    }

    pub(crate) fn add_sentence(&mut self, entry: PartitionEntry<'_>, rank: Urgency, sentence: String) {
        let label = entry.label();
        let partitions = self.sentences.entry((rank, sentence)).or_default();
        if partitions.last() != Some(&label) {
            partitions.push(label);
        }
    }

    /// Takes note of the brokers that a partition waits for.
    pub(crate) fn note_starts(&mut self, health: &PartitionHealth<'_>, rank: Urgency, ids: &[BrokerId]) {
        for id in ids.iter().filter(|id| !health.entry.history.is_cut_off(**id)) {
            *self.starts.entry(rank).or_default().entry(*id).or_default() += 1;
        }
    }

    /// Tries a clean stop of each broker of the ISR.
    pub(crate) fn try_restarts(&mut self, health: &PartitionHealth<'_>) {
        let (state, min_isr) = (health.state, health.entry.min_isr());
        if state.leader.is_none() || state.isr.len() > min_isr.max(1) {
            return;
        }
        for id in state.isr.iter().filter(|id| !health.entry.history.is_down(**id)) {
            let Some(after) = health.entry.after(&Input::Leave(*id)) else {
                continue;
            };
            let restart = self.restarts.entry(*id).or_insert_with(|| Restart {
                broker: *id,
                ..Restart::default()
            });
            match after.leader {
                None => restart.offline.push(health.entry.label()),
                Some(leader) if !health.complete().contains(&leader) => restart.loses.push(health.entry.label()),
                Some(_) if state.isr.len() == min_isr => restart.refuses_writes.push(health.entry.label()),
                Some(_) => {}
            }
        }
    }

    /// Puts the sentences around the steps of the recovery. Returns them, the brokers to start first, and the restarts that would do
    /// harm.
    pub(crate) fn finish(self, recovery: &Recovery) -> (Vec<String>, Vec<BrokerId>, Vec<Restart>) {
        let mut sentences: Vec<_> = self.sentences.into_iter().collect();
        for (_, partitions) in sentences.iter_mut().filter(|((rank, _), _)| *rank == Urgency::Elect) {
            partitions.retain(|label| !recovery.forced.contains(label));
        }
        sentences.retain(|(_, partitions)| !partitions.is_empty());
        sentences.sort_by_key(|((rank, _), partitions)| (*rank, std::cmp::Reverse(partitions.len())));
        let (before, after) = sentences.split_at(sentences.partition_point(|((rank, _), _)| *rank < Urgency::Start));
        let filled =
            |((_, sentence), partitions): &((Urgency, String), Vec<String>)| sentence.replace(THEM, &some(partitions));
        let sentences = recovery
            .warnings
            .iter()
            .cloned()
            .chain(before.iter().map(filled))
            .chain(recovery.advice.clone())
            .chain(after.iter().map(filled));
        let mut starts: Vec<(BrokerId, usize)> = self
            .starts
            .into_values()
            .next()
            .unwrap_or_default()
            .into_iter()
            .filter(|(id, _)| !self.kept.contains(id))
            .collect();
        starts.sort_by_key(|(_, partitions)| std::cmp::Reverse(*partitions));
        let mut start_first = recovery.leading_starts.clone();
        start_first.retain(|id| !self.kept.contains(id));
        if start_first.is_empty() {
            start_first.extend(starts.into_iter().map(|(id, _)| id));
        }
        // The step that stops a broker comes when that does no harm any more.
        let is_harmful = |restart: &Restart| {
            let harms = restart.loses.len() + restart.offline.len() + restart.refuses_writes.len();
            harms > 0 && !recovery.stopped.contains(&restart.broker)
        };
        let restarts = self.restarts.into_values().filter(is_harmful).collect();
        (sentences.collect(), start_first, restarts)
    }
}

impl Restart {
    /// Returns the warning as a sentence.
    pub(crate) fn sentence(&self) -> String {
        let effects = [
            (&self.loses, "would lose records"),
            (&self.offline, "would have no leader"),
            (&self.refuses_writes, "would refuse writes with acks=all"),
        ];
        let effects = effects.iter().filter(|(partitions, _)| !partitions.is_empty());
        let effects: Vec<String> = effects
            .map(|(partitions, effect)| format!("{} {effect}", some(partitions)))
            .collect();
        let effects = prose_list(&effects, "and");
        format!("Do not restart broker {} now: {effects}.", self.broker)
    }
}
