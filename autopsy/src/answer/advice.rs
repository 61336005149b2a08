//! Says what to do now. Partitions with the same advice share one sentence.

use std::collections::BTreeMap;

use models::decisions::reassignment::difference;
use models::terms::UncleanElection;
use models::terms::ids::{BrokerId, Brokers};
use serde::Serialize;
use sim_core::words::{plural, prose_list};

use super::condition::{Condition, PartitionHealth};
use super::words::{brokers, offsets, some};
use crate::history::EmptyLogCause;
use crate::offsets::LogEnd;

/// The word in a sentence that stands for its partitions.
const THEM: &str = "{partitions}";
/// Partitions for which the cost of an unclean election gets a sentence of its own.
const COSTS_MAX: usize = 5;

/// The records that an election of a replica would lose.
#[derive(Clone, Debug, Serialize)]
pub struct Election {
    /// The broker of the replica.
    pub broker: BrokerId,
    /// The first offset, if the files show the end of its log.
    pub first: Option<u64>,
    /// The last offset that the files show.
    pub last: Option<u64>,
    /// Whether both offsets are exact. Otherwise later records are lost, too.
    pub exact: bool,
    /// The records in words, or `nothing`.
    pub loses: String,
}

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
enum Urgency {
    Prevent,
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
    costs: usize,
}

impl PartitionHealth<'_> {
    /// Returns the replicas that an election could choose although they may lack records, with the cost.
    pub(super) fn elections(&self) -> Vec<Election> {
        let complete = self.complete();
        let others = self.state.replicas.iter().filter(|id| !complete.contains(id));
        let mut all: Vec<Election> = others.map(|id| self.election(*id)).collect();
        all.sort_by_key(|election| (std::cmp::Reverse(election.first), election.broker));
        all
    }

    fn election(&self, broker: BrokerId) -> Election {
        let (partition, longest) = (self.entry.partition, self.logs.longest());
        let empty = partition.lack(broker).map(|_| LogEnd::default());
        let replica_end = self.logs.end(broker).or(empty);
        let left = partition
            .left_isr(broker, partition.steps.len())
            .map(|time| time.seen_from(self.entry.history.end()));
        let loses = match (replica_end, left) {
            (Some(replica_end), _) if longest.is_exact && replica_end.offset >= longest.offset => "nothing".to_owned(),
            (Some(replica_end), _) if replica_end.is_exact => offsets(replica_end.offset, longest),
            (Some(replica_end), Some(left)) if empty.is_none() => format!(
                "the records written since it left the ISR at {left}, at worst from offset {} on",
                replica_end.offset
            ),
            (Some(replica_end), _) if replica_end.offset < longest.offset => format!(
                "about {}",
                offsets(
                    replica_end.offset,
                    LogEnd {
                        is_exact: true,
                        ..longest
                    }
                )
            ),
            _ if empty.is_some() => "all records that it has not copied".to_owned(),
            (_, Some(left)) => format!("the records written since it left the ISR at {left}"),
            (_, None) => "the records that it has not copied".to_owned(),
        };
        let first = replica_end
            .map(|replica_end| replica_end.offset)
            .filter(|_| loses != "nothing");
        Election {
            broker,
            first,
            last: longest
                .offset
                .checked_sub(1)
                .filter(|last| first.is_some_and(|first| first <= *last)),
            exact: longest.is_exact && replica_end.is_some_and(|replica_end| replica_end.is_exact),
            loses,
        }
    }
}

impl Advice {
    /// Adds the advice for one problem of a partition.
    pub fn add(&mut self, health: &PartitionHealth<'_>, condition: &Condition) {
        match condition {
            Condition::EligibleButIncomplete(id, lack) => self.add_incomplete_replica(health, *id, *lack),
            Condition::NoneEligible => self.add_unclean_election(health),
            Condition::Offline(start) => self.offline(health, start),
            Condition::Endless => {
                let cancel = "`kafka-reassign-partitions --cancel`. No record is lost by that";
                self.add_sentence(
                    health,
                    Urgency::Repair,
                    format!("Cancel the reassignment of {THEM} with {cancel}."),
                );
            }
            Condition::Waiting(down) => {
                let sentence = format!(
                    "{}, or cancel the reassignment of {THEM}.",
                    self.start(health, Urgency::Repair, down)
                );
                self.add_sentence(health, Urgency::Repair, sentence);
            }
            Condition::UnderMinIsr | Condition::Behind(_) => {
                let (behind, is_refusing) = (health.behind(), *condition == Condition::UnderMinIsr);
                let down = health.down(&behind);
                let gain = if is_refusing {
                    "to let {partitions} accept writes again"
                } else {
                    "to give {partitions} all replicas again"
                };
                let sentence = match down.is_empty() {
                    true if behind.is_empty() => format!("Wait for the new replicas, {gain}."),
                    true => format!(
                        "Bring {} back in sync, {gain}. A broker that runs catches up by itself unless it is slow or throttled.",
                        brokers(&behind)
                    ),
                    false => format!("{}, {gain}.", self.start(health, Urgency::Catch, &down)),
                };
                self.add_sentence(health, Urgency::Catch, sentence);
            }
        }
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

    /// Adds the broker to start for a partition whose state is not known.
    pub fn add_longest_log(&mut self, label: String, longest: &[BrokerId]) {
        let sentence = format!("If {THEM} has no leader, start {} first.", brokers(longest));
        self.sentences
            .entry((Urgency::Start, sentence))
            .or_default()
            .push(label);
    }

    fn add_sentence(&mut self, health: &PartitionHealth<'_>, rank: Urgency, sentence: String) {
        self.sentences
            .entry((rank, sentence))
            .or_default()
            .push(health.entry.label());
    }

    /// Returns the order to start brokers or to repair their disks.
    fn start(&mut self, health: &PartitionHealth<'_>, rank: Urgency, ids: &[BrokerId]) -> String {
        for id in ids {
            *self.starts.entry(rank).or_default().entry(*id).or_default() += 1;
        }
        match ids.iter().all(|id| health.entry.has_failed_directory(*id)) {
            true => format!(
                "Repair the log directory of {} with its data, and restart the broker",
                brokers(ids)
            ),
            false => format!("Start {}", brokers(ids)),
        }
    }

    fn add_incomplete_replica(&mut self, health: &PartitionHealth<'_>, id: BrokerId, lack: Option<EmptyLogCause>) {
        let (state, cost) = (health.state, health.election(id).loses);
        if !state.replicas.contains(&id) {
            let sentence =
                format!("Do not add broker {id} to {THEM} again until the ISR has min.insync.replicas members.");
            return self.add_sentence(health, Urgency::Prevent, sentence);
        }
        let sentence = match state.leader {
            Some(_) => format!(
                "Do not stop {}: broker {id} would be elected for {THEM}, and {cost} would be lost.",
                brokers(&state.isr)
            ),
            None => {
                let others: Brokers = health.best().into_iter().filter(|other| *other != id).collect();
                let better = if others.is_empty() {
                    "the replica with the longest log".to_owned()
                } else {
                    brokers(&others)
                };
                let way = match health.complete().is_empty() || lack != Some(EmptyLogCause::Removed) {
                    true => format!("Restore its data, or elect {better} uncleanly first."),
                    false => format!("Start {} first.", brokers(&health.complete())),
                };
                format!(
                    "Keep broker {id} stopped: it would be elected for {THEM}, and the others would cut their logs to its length. {way}"
                )
            }
        };
        self.add_sentence(health, Urgency::Prevent, sentence);
    }

    fn offline(&mut self, health: &PartitionHealth<'_>, start: &[BrokerId]) {
        if start.is_empty() {
            return;
        }
        let is_disk = start.iter().all(|id| health.entry.has_failed_directory(*id));
        let order = self.start(health, Urgency::Start, start);
        let first = if is_disk { "" } else { " first" };
        self.add_sentence(
            health,
            Urgency::Start,
            format!("{order}{first}: that gives {THEM} a leader without a loss."),
        );
        let elections = health.elections();
        if elections.is_empty() {
            return;
        }
        self.costs += 1;
        let sentence = match (health.entry.unclean(), self.costs <= COSTS_MAX) {
            (UncleanElection::Allowed, _) => format!(
                "Start no other replica of {THEM} before: unclean.leader.election.enable lets it lead. {}.",
                super::words::capital(&costs(&elections))
            ),
            (UncleanElection::Refused, true) => format!("Do not force an election of {THEM}: {}.", costs(&elections)),
            (UncleanElection::Refused, false) => format!("Do not force an election of {THEM} either."),
        };
        self.add_sentence(health, Urgency::Elect, sentence);
    }

    /// Advises on the unclean election that a partition without eligible replicas needs.
    fn add_unclean_election(&mut self, health: &PartitionHealth<'_>) {
        let (best, replicas) = (health.best(), &health.state.replicas);
        let command = "`kafka-leader-election --election-type unclean`";
        let Some(chosen) = replicas.iter().position(|id| best.contains(id)) else {
            let sentence = format!(
                "Find the replica of {THEM} with the longest log, stop the others, and run {command}. It takes the first replica that runs."
            );
            return self.add_sentence(health, Urgency::Elect, sentence);
        };
        let has = format!("{} {} all records", brokers(&best), plural(best.len(), "has", "have"));
        let stopped = health.down(&replicas[..chosen]);
        let earlier = difference(&replicas[..chosen], &stopped);
        let mut steps: Vec<String> = (!stopped.is_empty())
            .then(|| format!("keep {} stopped", brokers(&stopped)))
            .into_iter()
            .collect();
        if !health.down(&replicas[chosen..=chosen]).is_empty() {
            steps.push(
                self.start(health, Urgency::Start, &replicas[chosen..=chosen])
                    .to_lowercase(),
            );
        }
        steps.extend((!earlier.is_empty()).then(|| format!("stop {}", brokers(&earlier))));
        steps.push(format!("run {command} for {THEM}"));
        let mut sentence = format!("{}: {has}.", super::words::capital(&steps.join(", then ")));
        if let Some(wrong) = replicas.first().copied().filter(|id| !best.contains(id)) {
            sentence += &format!(
                " The election takes the first replica that runs, and broker {wrong} would lose {}.",
                health.election(wrong).loses
            );
        }
        self.add_sentence(health, Urgency::Elect, sentence);
    }

    /// Tries a clean stop of each broker of the ISR.
    pub fn try_restarts(&mut self, health: &PartitionHealth<'_>) {
        let (state, min_isr) = (health.state, health.entry.min_isr());
        for id in state
            .isr
            .iter()
            .filter(|_| state.leader.is_some() && state.isr.len() <= min_isr.max(1))
        {
            let Some(after) = health.without(*id) else { continue };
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

fn costs(elections: &[Election]) -> String {
    let cost = |election: &Election| format!("broker {} would lose {}", election.broker, election.loses);
    elections.iter().map(cost).collect::<Vec<_>>().join("; ")
}

impl Restart {
    /// Returns the warning as a sentence.
    pub fn sentence(&self) -> String {
        let effects = [
            (&self.loses, "would lose records"),
            (&self.offline, "would have no leader"),
            (&self.refuses_writes, "would refuse writes with acks=all"),
        ];
        let effects = effects.iter().filter(|(partitions, _)| !partitions.is_empty());
        let effects: Vec<String> = effects
            .map(|(partitions, effect)| format!("{} {effect}", some(partitions)))
            .collect();
        format!(
            "Do not restart broker {} now: {}.",
            self.broker,
            prose_list(&effects, "and")
        )
    }
}
