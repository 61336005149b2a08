//! Plays the start of brokers on the model's controller, in each state of their disks that the files allow.

use std::collections::BTreeSet;

use models::metadata::PartitionState;
use models::terms::ids::{BrokerId, Brokers};

use super::condition::PartitionHealth;
use crate::history::Stop;
use crate::judge::{DecisionContext, Input};

/// Brokers whose starts are played one after the other. Each multiplies the states.
const STARTS_MAX: usize = 5;

/// The way in which a log may have lost records while its broker was down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Damage {
    /// A crash has taken the records that were not flushed.
    Tail,
    Disk,
}

/// One state of a broker that is down.
#[derive(Clone, Copy)]
struct Possibility {
    /// Whether it finds its marker of a clean shutdown.
    is_clean: bool,
    damage: Option<Damage>,
}

/// The results of an action in all possible states.
#[derive(Debug, Default)]
pub(super) struct Trial {
    /// Whether the partition stays without a leader in a state in which no log is damaged.
    pub may_stall: bool,
    /// The damaged logs that are elected in some state.
    pub risks: BTreeSet<(BrokerId, Damage)>,
}

impl PartitionHealth<'_> {
    /// Plays the starts of these brokers, in this order, until the partition has a leader.
    pub(super) fn try_starts(&self, order: &[BrokerId]) -> Trial {
        let mut trial = Trial::default();
        self.play(self.state, &order[..order.len().min(STARTS_MAX)], &[], &mut trial);
        trial
    }

    fn play(
        &self,
        state: &PartitionState,
        order: &[BrokerId],
        started: &[(BrokerId, Option<Damage>)],
        trial: &mut Trial,
    ) {
        let Some((id, rest)) = order.split_first() else {
            trial.may_stall |= started.iter().all(|(_, damage)| damage.is_none());
            return;
        };
        for possibility in self.possibilities(*id) {
            let running: Brokers = started.iter().map(|(id, _)| *id).collect();
            let started = [started, &[(*id, possibility.damage)]].concat();
            let next = self.after_start(state, &running, *id, possibility.is_clean);
            match next.leader {
                Some(leader) => {
                    let damage = started
                        .iter()
                        .find(|(id, _)| *id == leader)
                        .and_then(|(_, damage)| *damage);
                    trial.risks.extend(damage.map(|damage| (leader, damage)));
                }
                None => self.play(&next, rest, &started, trial),
            }
        }
    }

    /// Returns the state after a broker has registered, and has been unfenced.
    fn after_start(
        &self,
        state: &PartitionState,
        running: &[BrokerId],
        id: BrokerId,
        is_clean: bool,
    ) -> PartitionState {
        let decide = |state: &PartitionState, input: Input| {
            let acceptable =
                |other: BrokerId| other == id || running.contains(&other) || self.entry.is_acceptable(other);
            let decided = self.entry.with_decision_context(state, |context| {
                DecisionContext {
                    acceptable: &acceptable,
                    ..context
                }
                .decide(&input)
            });
            decided.map_or_else(|| state.clone(), |(next, _)| next)
        };
        // Without eligible leader replicas, the controller does not act on an unclean shutdown.
        let is_noticed = !is_clean && state.isr.is_empty();
        let registered = if is_noticed {
            decide(state, Input::Recover(id))
        } else {
            state.clone()
        };
        decide(&registered, Input::Check)
    }

    /// Returns the states of a broker and of its log that no file rules out.
    fn possibilities(&self, id: BrokerId) -> Vec<Possibility> {
        let stop = self
            .entry
            .history
            .brokers
            .get(&id)
            .and_then(|broker| broker.last_stop());
        let (may_be_clean, may_have_crashed) = match stop {
            Some((_, Stop::Clean)) => (true, false),
            Some((_, Stop::Crash)) => (false, true),
            Some((_, Stop::Stall | Stop::Unknown)) | None => (true, true),
        };
        let all = [
            (may_be_clean, true, None),
            (may_have_crashed, false, None),
            (may_have_crashed && !self.logs.is_longest(id), false, Some(Damage::Tail)),
            (!self.shows_disk(id), false, Some(Damage::Disk)),
        ];
        let possible = all.into_iter().filter(|(is_possible, ..)| *is_possible);
        possible
            .map(|(_, is_clean, damage)| Possibility { is_clean, damage })
            .collect()
    }
}
