//! The scope of the exploration of a seed: a part of the faults, one partition, and a number of events. It depends only on the seed.
//!
//! A bug needs few kinds of faults, and is found much sooner if the others are left out. Its kinds are not known, so the seeds try
//! different parts. Nor is it known how deep the bug is, so each length of an exploration gets the same share of the time.

use models::Kafka;
use models::config::Config;
use models::message::Command;
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{Node, Partition};
use sim_core::{Action, Budget, Purpose};

use crate::aim;
use crate::random::Random;

/// The share of the seeds that explore only a part of the faults.
const PART_PERCENT: u64 = 65;
/// One of so many seeds has a single fault or command, and also searches all states of that part.
const SMALLEST_PART_EVERY: u64 = 16;
/// The events of the shortest exploration, and how often that is doubled for the longest one.
const EVENTS_MIN: u64 = 10_000;
const DOUBLINGS_MAX: u32 = 6;

pub struct Scope {
    pub faults: Faults,

    pub causes_timeouts: bool,
    /// The operator's commands that are left out.
    omitted: Vec<Command>,
    /// The partition whose replicas the symptoms describe.
    pub partition: Partition,
    /// Whether the cluster is so large that most departures are aimed at that partition.
    is_aimed: bool,
    /// The exploration ends with the first run after this many events.
    pub events: u64,
    /// Whether the part is so small that the exact search follows.
    pub is_smallest: bool,
}

impl Scope {
    pub fn of(config: &Config, seed: u64) -> Self {
        let mut random = Random::new(seed, Purpose::Faults);
        let mut scope = Self::with_all_faults(config, &mut random, events_of_seed(seed));
        // These seeds have the shortest explorations.
        if seed % SMALLEST_PART_EVERY == SMALLEST_PART_EVERY - 2 {
            scope.keep_one(config, seed / SMALLEST_PART_EVERY, &mut random);
        } else if random.percent(PART_PERCENT) {
            scope.reduce(config, &mut random);
        }
        scope
    }

    /// Returns a scope with all faults and commands, and with this length.
    pub fn whole(config: &Config, seed: u64, events: u64) -> Self {
        Self::with_all_faults(config, &mut Random::new(seed, Purpose::Faults), events)
    }

    fn with_all_faults(config: &Config, random: &mut Random, events: u64) -> Self {
        let partitions: Vec<Partition> = config.all_partitions().collect();
        let is_aimed = aim::is_large(config) && !partitions.is_empty();
        let prefers_written = is_aimed && random.percent(aim::AIMED_PERCENT);
        let written = prefers_written
            .then(|| aim::written_partition(config, random))
            .flatten();
        Self {
            faults: config.faults.clone(),

            causes_timeouts: false,
            omitted: Vec::new(),
            partition: written.or_else(|| random.pick(&partitions)).unwrap_or(Partition(0)),
            is_aimed,
            events,
            is_smallest: false,
        }
    }

    /// Keeps a single fault. The kinds take turns.
    fn keep_one(&mut self, config: &Config, turn: u64, random: &mut Random) {
        let allowed = config.faults.iter().filter(|(_, budget)| budget.allows());
        let kinds: Vec<Fault> = allowed.map(|(fault, _)| fault).collect();
        self.is_smallest = true;
        let Some(position) = turn.checked_rem(kinds.len() as u64) else {
            return;
        };
        self.faults = Faults::default().with(kinds[position as usize], 1);
        self.omitted.clone_from(&config.admin);
        if !self.omitted.is_empty() {
            let kept = self.omitted[random.below(self.omitted.len())].clone();
            self.omitted.retain(|command| *command != kept);
        }
    }

    /// Returns the cluster with only the faults and commands of this scope.
    pub fn narrowed(&self, config: &Config) -> Config {
        let mut config = config.clone();
        config.faults.clone_from(&self.faults);
        config.admin.retain(|command| !self.omitted.contains(command));
        config
    }

    /// Keeps some kinds of faults, and at most three of the operator's commands.
    fn reduce(&mut self, config: &Config, random: &mut Random) {
        for (fault, budget) in config.faults.iter() {
            if !budget.allows() && !fault.is_drawn_without_budget() {
                continue;
            }
            let keep_percent = match fault {
                Fault::Expiry => 90,
                // Without this exception, the draws of all other scenarios would move.
                Fault::Store if config.tiers.is_empty() => continue,
                Fault::Kill | Fault::Store | Fault::RackPower | Fault::RackWipe | Fault::RackCut => 65,
                Fault::Damage | Fault::Shorten | Fault::RemoveFile | Fault::SpoilFile | Fault::Restore => 65,
                Fault::Admin | Fault::Roll => 100,
                _ => 30,
            };
            if !random.percent(keep_percent) {
                self.faults.set(fault, Budget::Left(0));
            }
        }
        self.omitted.clone_from(&config.admin);
        for _ in 0..random.below(4) {
            if !self.omitted.is_empty() {
                let kept = self.omitted[random.below(self.omitted.len())].clone();
                self.omitted.retain(|command| *command != kept);
            }
        }
    }

    /// Decides whether the next selection is aimed at the partition. It draws no number in a small cluster.
    pub fn aims(&self, random: &mut Random) -> bool {
        self.is_aimed && random.percent(aim::AIMED_PERCENT)
    }

    pub fn allows(&self, action: &Action<Kafka>) -> bool {
        !matches!(action, Action::Command(Node::Controller | Node::Broker(_), command) if self.omitted.contains(command))
    }
}

/// Returns the length of an exploration. Each second seed has the shortest one, each fourth one twice as much, and so on.
pub fn events_of_seed(seed: u64) -> u64 {
    EVENTS_MIN << seed.trailing_ones().min(DOUBLINGS_MAX)
}
