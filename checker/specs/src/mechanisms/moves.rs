//! A replica that moves to another log directory, while directories fail and its broker crashes.
//!
//! It runs the cluster's own handlers, and the cluster settles after each step. `sim check` of a scenario with several `log.dirs`
//! covers the other orders and faults.

use checker::properties::no_committed_loss::NoCommittedLoss;
use checker::properties::shared::life;
use models::config::Config;
use models::message::Command;
use models::rules::{AbandonedCopy, Features, OfflineReplicas};
use models::state::directories::{Condition, LogDirectories};
use models::state::slots::{Slot, Value};
use models::terms::disks::{DirectoryChange, DirectoryIndex, DiskEvent, LogCommand};
use models::terms::faults::Faults;
use models::terms::ids::{BrokerId, Node};
use models::terms::{Event, Timer};
use models::{Kafka, World};
use sim_core::Action;
use sim_search::Findings;

use super::hosted::{DATA, ExtraStep, Hosted, system, violates};
use crate::Guard;

/// The leader has all acknowledged records, unless their only promised copy was in a directory that has failed.
pub const KEPT: &str = "left-records-stay";
/// A replica has moved to the other directory.
const MOVED: &str = "replica-moved";
/// A start of the broker has ended a move.
const ADOPTED: &str = "copy-adopted";

const MOVER: BrokerId = BrokerId(1);
const OTHER: BrokerId = BrokerId(2);
const TARGET: DirectoryIndex = DirectoryIndex(1);

// The places of the kinds of steps in the budget.
const CRASH: usize = 0;
const FAILURE: usize = 1;
const MOVE: usize = 2;
const ABSENCE: usize = 3;

/// A partition on two brokers. Broker 1 moves its replica once, and broker 2 may be away once.
///
/// ```
/// use sim_specs::Guard;
/// use sim_specs::mechanisms::moves::Moves;
/// use checker::{Search, Verdict};
///
/// let today = Moves::new(1);
/// assert!(matches!(Search::breadth_first().run(&today).verdict, Verdict::Violated { .. }));
/// let fixed = Moves { whole_copy: Guard::On, ..today };
/// assert!(matches!(Search::breadth_first().run(&fixed).verdict, Verdict::Holds));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moves {
    /// Maximum number of records.
    pub records: u8,
    /// Maximum number of crashes of broker 1.
    pub crashes: u8,
    /// Maximum number of failed directories.
    pub failures: u8,
    /// Whether the switch `offline_replicas` is `wait`, and not `recreate` (KAFKA-16234).
    pub failed_log: Guard,
    /// Whether the switch `abandoned_copy` is not `ignored` (KAFKA-16082).
    pub adopted_copy: Guard,
    /// Whether that switch is `adopted-without-log`, which no release has.
    pub whole_copy: Guard,
}

impl Moves {
    /// Returns a partition with the rules of Kafka 4.4, a crash and a failed directory.
    pub fn new(records: u8) -> Self {
        Self {
            records,
            crashes: 1,
            failures: 1,
            failed_log: Guard::On,
            adopted_copy: Guard::On,
            whole_copy: Guard::Off,
        }
    }
}

fn directories<'w>(world: &'w World<'_>) -> &'w LogDirectories {
    let directories = life(world, MOVER).directories.as_deref();
    directories.expect("the broker has two directories")
}

impl Hosted for Moves {
    fn config(&self, _plan: u8) -> Config {
        let features = Features {
            offline_replicas: match self.failed_log {
                Guard::On => OfflineReplicas::Wait,
                Guard::Off => OfflineReplicas::Recreate,
            },
            abandoned_copy: match (self.adopted_copy, self.whole_copy) {
                (Guard::Off, _) => AbandonedCopy::Ignored,
                (Guard::On, Guard::Off) => AbandonedCopy::Adopted,
                (Guard::On, Guard::On) => AbandonedCopy::AdoptedWithoutLog,
            },
            ..Features::KRAFT_4_4
        };
        let mut config = Config::small(features, 2, self.records.into());
        config.topics[0].settings.min_isr = 1;
        config.faults = Faults::unlimited();
        (config.disks.directories, config.disks.has_metadata_directory) = (2, true);
        config
    }

    fn budget(&self) -> Vec<u8> {
        vec![self.crashes, self.failures, 1, 1]
    }

    fn describe(&self, world: &World<'_>, action: &Action<Kafka>, _left: &[u8]) -> Option<String> {
        match action {
            Action::Command(_, Command::SendNext) => Some("the producer sends its next record".to_owned()),
            Action::Environment(Event::Start(id)) => Some(format!("broker {id} starts")),
            Action::Fire(_, Timer::CopyLog(_)) => Some(match directories(world).moves.get(&DATA) {
                Some(own) if own.is_reported => "the copy catches up again, and replaces the log".to_owned(),
                _ => "the copy catches up, and the metadata gets the new directory".to_owned(),
            }),
            _ => None,
        }
    }

    fn disturbances(&self, world: &World<'_>) -> Vec<ExtraStep> {
        let event = |event, text: String, kind| ExtraStep(Action::Environment(event), text, Some(kind));
        let mut steps = vec![
            event(Event::Kill(MOVER), "broker 1 crashes".into(), CRASH),
            event(
                Event::Kill(OTHER),
                "broker 2 crashes, and leaves the ISR".into(),
                ABSENCE,
            ),
        ];
        let all = directories(world);
        for (index, _) in all.iter().filter(|(_, own)| own.condition == Condition::Working) {
            let failure = Event::Disk(MOVER, DiskEvent::Directory(index, DirectoryChange::Fail));
            steps.push(event(failure, format!("{index} of broker 1 fails"), FAILURE));
        }
        if matches!(world.get(Slot::Life(MOVER)), Value::Life(life) if life.is_up()) && !all.has_offline() {
            let command = Action::Command(Node::Broker(MOVER), Command::Log(DATA, LogCommand::Move(TARGET)));
            let text = "broker 1 starts to move its replica to the other directory";
            steps.push(ExtraStep(command, text.into(), Some(MOVE)));
        }
        steps
    }

    fn claims(&self) -> (Vec<&'static str>, Vec<&'static str>) {
        (vec![KEPT], vec![MOVED, ADOPTED])
    }

    fn judge_step(&self, before: &World<'_>, action: &Action<Kafka>, after: &World<'_>, found: &mut Findings) {
        if violates::<NoCommittedLoss>(after) {
            found.violated(KEPT);
        }
        let (old, new) = (directories(before), directories(after));
        if old.moves.contains_key(&DATA) && new.place_of(DATA) == Some(TARGET) {
            let is_start = matches!(action, Action::Environment(Event::Start(_)));
            found.reached(if is_start { ADOPTED } else { MOVED });
        }
    }
}

system!(Moves as Moves);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::violations;

    #[test]
    #[ignore = "slow"]
    fn each_rule_is_needed() {
        let fixed = Moves {
            whole_copy: Guard::On,
            ..Moves::new(2)
        };
        assert_eq!(violations(&fixed), (vec![], true));
        let check = |without: fn(&mut Moves)| {
            let mut off = fixed;
            without(&mut off);
            assert_eq!(violations(&off).0, [KEPT]);
        };
        check(|off| off.failed_log = Guard::Off);
        check(|off| off.adopted_copy = Guard::Off);
        check(|off| (off.whole_copy, off.failures) = (Guard::Off, 0));
    }
}
