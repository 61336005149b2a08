//! The scope of the exploration of a seed: a part of the faults, one partition, and a number of events. It depends only on the seed.
//!
//! A bug needs few kinds of faults, and is found much sooner if the others are left out. Its kinds are not known, so the seeds try
//! different parts. Nor is it known how deep the bug is, so each length of an exploration gets the same share of the time.

use models::Kafka;
use models::config::Config;
use models::message::Command;
use models::terms::{Fault, Faults, Node, Partition};
use sim_core::{Action, Budget, Purpose};

use crate::random::Random;

/// The share of the seeds that explore only a part of the faults.
const PART_PERCENT: u64 = 65;
/// The events of the shortest exploration, and how often that is doubled for the longest one.
const EVENTS_MIN: u64 = 10_000;
const DOUBLINGS_MAX: u32 = 6;

pub struct Scope {
    pub faults: Faults,
    /// The operator's commands that are left out.
    omitted: Vec<Command>,
    /// The partition whose replicas the symptoms describe.
    pub partition: Partition,
    /// The exploration ends with the first run after this many events.
    pub events: u64,
}

impl Scope {
    pub fn of(config: &Config, seed: u64) -> Self {
        let mut random = Random::new(seed, Purpose::Faults);
        let partitions: Vec<Partition> = config.all_partitions().collect();
        let mut scope = Self {
            faults: config.faults.clone(),
            omitted: Vec::new(),
            partition: random.pick(&partitions).unwrap_or(Partition(0)),
            events: events(seed),
        };
        if random.percent(PART_PERCENT) {
            scope.reduce(config, &mut random);
        }
        scope
    }

    /// Keeps some kinds of faults, and at most three of the operator's commands.
    fn reduce(&mut self, config: &Config, random: &mut Random) {
        for (fault, _) in config.faults.iter() {
            let keep_percent = match fault {
                Fault::Expiry => 90,
                Fault::Kill => 65,
                Fault::Admin => 100,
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

    pub fn allows(&self, action: &Action<Kafka>) -> bool {
        !matches!(action, Action::Command(Node::Controller | Node::Broker(_), command) if self.omitted.contains(command))
    }
}

/// Returns the length of an exploration. Each second seed has the shortest one, each fourth one twice as much, and so on.
fn events(seed: u64) -> u64 {
    EVENTS_MIN << seed.trailing_ones().min(DOUBLINGS_MAX)
}
