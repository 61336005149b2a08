//! Says what to do now. Partitions with the same advice share one sentence.

use std::collections::{BTreeMap, BTreeSet};

use models::terms::ids::{BrokerId, Brokers};
use serde::Serialize;
use sim_core::words::{plural, prose_list};

use super::condition::PartitionHealth;
use super::words::{brokers, some};
use crate::history::Activity;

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
    Check,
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
    pub fn add_endless(&mut self, health: &PartitionHealth<'_>) {
        let cancel = "`kafka-reassign-partitions --cancel`. No record is lost by that";
        self.add_sentence(
            health,
            Urgency::Repair,
            format!("Cancel the reassignment of {THEM} with {cancel}."),
        );
    }

    /// Advises on a reassignment whose new replicas are down.
    pub fn add_waiting(&mut self, health: &PartitionHealth<'_>, down: &[BrokerId]) {
        let order = self.start(health, Urgency::Repair, down);
        self.add_sentence(
            health,
            Urgency::Repair,
            format!("{order}, or cancel the reassignment of {THEM}."),
        );
    }

    /// Advises on the replicas outside the ISR of a partition with a leader.
    pub fn add_behind(&mut self, health: &PartitionHealth<'_>, is_refusing: bool) {
        let behind = health.behind();
        let down = health.down(&behind);
        let gain = if is_refusing {
            "to let {partitions} accept writes again"
        } else {
            "to give {partitions} all replicas again"
        };
        let sentence = match down.iter().any(|id| self.kept.contains(id)) {
            true => format!("After all partitions have a leader, start {}, {gain}.", brokers(&down)),
            false if !down.is_empty() => format!("{}, {gain}.", self.start(health, Urgency::Catch, &down)),
            false if behind.is_empty() => format!("Wait for the new replicas, {gain}."),
            false => format!(
                "Bring {} back in sync, {gain}. A broker that runs catches up by itself unless it is slow or throttled.",
                brokers(&behind)
            ),
        };
        self.add_sentence(health, Urgency::Catch, sentence);
    }

    /// Adds the replicas for which a reassignment waits while their brokers run.
    pub fn add_reassignment(&mut self, health: &PartitionHealth<'_>) {
        let copying: Brokers = health
            .state
            .adding
            .iter()
            .copied()
            .filter(|id| !health.state.isr.contains(id))
            .collect();
        if !copying.is_empty() {
            let sentence = format!(
                "Wait for the reassignment of {THEM}: it ends when {} in sync. Check the throttle if that takes long.",
                brokers(&copying) + plural(copying.len(), " is", " are")
            );
            self.add_sentence(health, Urgency::Catch, sentence);
        }
    }

    /// Adds a sentence about records that a broker still has, and would drop when it follows the leader.
    pub fn add_recovery(&mut self, label: String, holders: &[BrokerId]) {
        let (it, starts) = (
            plural(holders.len(), "it", "they"),
            plural(holders.len(), "starts", "start"),
        );
        let sentence = format!(
            "Copy the folder of {THEM} on {} before {it} {starts}: the lost records may still be there, and a start deletes them.",
            brokers(holders)
        );
        self.sentences
            .entry((Urgency::Rescue, sentence))
            .or_default()
            .push(label);
    }

    /// Adds a sentence that prevents the next loss.
    pub fn prevention(&mut self, label: String, sentence: &str) {
        let partitions = self
            .sentences
            .entry((Urgency::Rescue, sentence.to_owned()))
            .or_default();
        if !partitions.contains(&label) {
            partitions.push(label);
        }
    }

    pub fn add_sentence(&mut self, health: &PartitionHealth<'_>, rank: Urgency, sentence: String) {
        self.sentences
            .entry((rank, sentence))
            .or_default()
            .push(health.entry.label());
    }

    /// Returns the order to start brokers, or to repair what keeps them out.
    pub fn start(&mut self, health: &PartitionHealth<'_>, rank: Urgency, ids: &[BrokerId]) -> String {
        let history = health.entry.history;
        let is_cut_off = |id: &BrokerId| history.activity(*id).known() == Some(Activity::CutOff);
        if ids.iter().all(is_cut_off) {
            return format!("Reconnect {}", brokers(ids));
        }
        for id in ids {
            *self.starts.entry(rank).or_default().entry(*id).or_default() += 1;
        }
        match ids
            .iter()
            .all(|id| health.entry.has_failed_directory(*id) && !history.has_failed(*id))
        {
            true => format!(
                "Repair the log directory of {} with its data, and restart the broker",
                brokers(ids)
            ),
            false => format!("Start {}", brokers(ids)),
        }
    }

    /// Tries a clean stop of each broker of the ISR.
    pub fn try_restarts(&mut self, health: &PartitionHealth<'_>) {
        let (state, min_isr) = (health.state, health.entry.min_isr());
        for id in state
            .isr
            .iter()
            .filter(|_| state.leader.is_some() && state.isr.len() <= min_isr.max(1))
        {
            let is_down = health
                .entry
                .history
                .activity(*id)
                .known()
                .is_some_and(Activity::is_down);
            let Some(after) = health.without(*id).filter(|_| !is_down) else {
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

    /// Returns the sentences, the brokers to start first, and the restarts that would do harm.
    pub fn finish(self) -> (Vec<String>, Vec<BrokerId>, Vec<Restart>) {
        let mut sentences: Vec<_> = self.sentences.into_iter().collect();
        sentences.sort_by_key(|((rank, _), partitions)| (*rank, std::cmp::Reverse(partitions.len())));
        let sentences = sentences
            .iter()
            .map(|((_, sentence), partitions)| sentence.replace(THEM, &some(partitions)));
        let mut starts: Vec<(BrokerId, usize)> = self
            .starts
            .into_values()
            .next()
            .unwrap_or_default()
            .into_iter()
            .filter(|(id, _)| !self.kept.contains(id))
            .collect();
        starts.sort_by_key(|(_, partitions)| std::cmp::Reverse(*partitions));
        let is_harmful =
            |restart: &Restart| restart.loses.len() + restart.offline.len() + restart.refuses_writes.len() > 0;
        let restarts = self.restarts.into_values().filter(is_harmful).collect();
        (
            sentences.collect(),
            starts.into_iter().map(|(id, _)| id).collect(),
            restarts,
        )
    }
}

impl Restart {
    /// Returns the warning as a sentence.
    pub fn sentence(&self) -> String {
        format!("Do not restart broker {} now: {}.", self.broker, self.effects())
    }

    pub(super) fn effects(&self) -> String {
        let effects = [
            (&self.loses, "would lose records"),
            (&self.offline, "would have no leader"),
            (&self.refuses_writes, "would refuse writes with acks=all"),
        ];
        let effects = effects.iter().filter(|(partitions, _)| !partitions.is_empty());
        let effects: Vec<String> = effects
            .map(|(partitions, effect)| format!("{} {effect}", some(partitions)))
            .collect();
        prose_list(&effects, "and")
    }
}
