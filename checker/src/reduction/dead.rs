//! The parts of logs and replicas that only a fault can make matter. They are dead if no such fault is left.
//!
//! | part | read by | reset to |
//! |---|---|---|
//! | flushed end of a log | a power loss | the end of the log |
//! | high watermark on disk | the start after an unclean end of the process | the high watermark in memory |
//! | torn batch at the end of a log | a start that skips the recovery (KAFKA-15375) | the recovered log |
//! | lag timers | an expiry | cancelled |
//!
//! `checker/tests/first_steps.rs` compares each state of whole graphs with its reset form.

use models::Kafka;
use models::config::Config;
use models::rules::LongerFollower;
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::actions::Timer;
use models::terms::faults::{Fault, Faults};
use sim_search::interned::DeadParts;

/// Faults that read the flushed end of a log.
const POWER_LOSSES: &[Fault] = &[Fault::Power, Fault::PowerAll];

/// Faults after which no process reads an older high watermark from its disk. A controlled shutdown writes the file.
const GENTLE: &[Fault] = &[
    Fault::Stop,
    Fault::Expiry,
    Fault::Late,
    Fault::Reset,
    Fault::Pause,
    Fault::Cut,
    Fault::CutOneWay,
    Fault::Admin,
];

/// The dead parts of one scenario that [`FirstSteps`](super::FirstSteps) covers.
pub struct Leftovers {
    /// Whether all replicas stay. A broker that drops one reports whether its log had any content.
    has_fixed_replicas: bool,
    /// Whether each start after a power loss recovers the log.
    recovers: bool,
    /// Whether only faults end a process, and the high watermark file has all partitions.
    has_plain_checkpoints: bool,
}

impl Leftovers {
    pub(super) fn new(config: &Config) -> Self {
        let mut rules = config.brokers.iter().map(|broker| &broker.features);
        Self {
            has_fixed_replicas: config.partitions.iter().all(|partition| partition.start.is_none()),
            recovers: rules.clone().all(|rules| rules.marker_after_loading.is_on()),
            has_plain_checkpoints: rules
                .all(|rules| rules.hw_file_complete.is_on() && rules.longer_follower != LongerFollower::Halt),
        }
    }

    fn reset_log(&self, faults: &Faults, log: &mut Log) {
        let mut left = Fault::ALL.iter().filter(|fault| faults.left(**fault).allows());
        if self.recovers && log.journal().is_torn() {
            log.journal_mut().cut_tear();
        }
        if !left.clone().any(|fault| POWER_LOSSES.contains(fault)) {
            log.flush();
        }
        if self.has_plain_checkpoints && left.all(|fault| GENTLE.contains(fault)) {
            log.write_checkpoint();
        }
    }
}

impl DeadParts<Kafka> for Leftovers {
    fn is_concerned(&self, slot: Slot) -> bool {
        matches!(slot, Slot::Replica(..)) || (self.has_fixed_replicas && matches!(slot, Slot::Log(..)))
    }

    fn is_affected(&self, slot: Slot, fault: Fault) -> bool {
        match slot {
            Slot::Replica(..) => fault == Fault::Expiry,
            _ => !GENTLE.contains(&fault),
        }
    }

    fn reset(&self, budget: &Value, value: &mut Value) {
        match (budget, value) {
            (Value::Faults(faults), Value::Log(log)) => self.reset_log(faults, log),
            (Value::Faults(faults), Value::Replica(replica)) => {
                let is_dead = |timer| matches!(timer, Timer::Lag(..)) && !faults.left(Fault::Expiry).allows();
                replica.timers.cancel_where(is_dead);
            }
            (budget, value) => panic!("no dead parts in {value:?} with {budget:?}"),
        }
    }
}
