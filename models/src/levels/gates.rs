//! The switches that a feature level turns on. Most others follow the program of a node alone. Kafka: `MetadataVersion`.

use alloc::format;
use alloc::string::String;

use super::feature::{Feature, Levels};
use super::metadata_version;
use crate::rules::{Features, Switch, coordination};

/// The source of the value of a switch during an upgrade.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Follows {
    /// The release of the node that reads it.
    Program,
    /// It is on if the release has it, and the node has applied at least this level.
    Level(Feature, u16),
    /// It keeps the value that the preset and the levels give it at the start of the run.
    Start,
}

impl Follows {
    /// Returns the description of a switch, with a sentence about upgrades unless it follows the program.
    pub fn added_to(self, description: &str) -> String {
        match self {
            Self::Program => description.into(),
            Self::Start => format!("{description} An upgrade does not change it."),
            Self::Level(feature, level) => {
                format!(
                    "{description} Under KRaft, it needs {}={}.",
                    feature.name(),
                    feature.level_name(level)
                )
            }
        }
    }
}

/// The switches of [`Features`] that an upgrade does not change. `growing_backoff` belongs to the clients.
///
/// Differs from Kafka: during an upgrade, group and transaction coordinators keep all their rules. Controllers keep the timing
/// of their periodic tasks, and of the sessions of fenced brokers. These rules come from the first release and the first feature levels.
const FROM_THE_START: [&str; 3] = ["periodic_tasks", "activation_skips_fenced", "growing_backoff"];

/// A switch of [`Features`] that needs a level.
struct Gate {
    name: &'static str,
    feature: Feature,
    level: u16,
    switch: fn(&mut Features) -> &mut Switch,
}

macro_rules! gate {
    ($switch:ident, $feature:ident, $level:expr) => {
        Gate {
            name: stringify!($switch),
            feature: Feature::$feature,
            level: $level,
            switch: |rules| &mut rules.$switch,
        }
    };
}

/// Each level here needs those before it, so the number of open gates says which ones are open.
const GATES: [Gate; 4] = [
    gate!(isr_broker_epoch, Metadata, metadata_version::BROKER_EPOCHS),
    gate!(shrink_keeps_epoch, Metadata, metadata_version::SHRINK_KEEPS_EPOCH),
    gate!(directories, Metadata, metadata_version::DIRECTORIES),
    gate!(elr, Elr, 1),
];

/// The rules of one program, by the number of open gates.
pub(crate) type ByGates = [Features; GATES.len() + 1];

/// Returns what decides the value of a switch.
pub fn follows(switch: &str) -> Follows {
    match GATES.iter().find(|gate| gate.name == switch) {
        Some(gate) => Follows::Level(gate.feature, gate.level),
        None if switch == "voter_identity" => Follows::Level(Feature::Kraft, 1),
        None if FROM_THE_START.contains(&switch) || coordination::Rules::has(switch) => Follows::Start,
        None => Follows::Program,
    }
}

/// Returns the number of switches that these levels allow.
pub fn open_gates(levels: &Levels) -> usize {
    GATES
        .iter()
        .take_while(|gate| levels.get(gate.feature) >= gate.level)
        .count()
}

/// Returns the rules of a program under all levels.
pub(crate) fn by_gates(program: Features) -> ByGates {
    core::array::from_fn(|open| {
        let mut rules = program;
        for gate in &GATES[open..] {
            *(gate.switch)(&mut rules) = Switch::Off;
        }
        if !program.shrink_epoch_by_level.is_on() {
            rules.shrink_keeps_epoch = program.shrink_keeps_epoch;
        }
        rules
    })
}

impl Features {
    /// Returns the rules of this program in a cluster with these levels.
    #[must_use]
    pub fn under(self, levels: &Levels) -> Self {
        by_gates(self)[open_gates(levels)]
    }
}
