//! The budget of faults in a scenario, with one row for each kind.

use models::terms::faults::Fault;
use serde::{Deserialize, Serialize};

use super::defaults::is_default;
use super::event::AdminCommand;

/// Faults of consumers in groups: name and description. Only a script can have them.
pub const CONSUMER_FAULTS: [(&str, &str); 2] = [
    (
        "consumer-kill",
        "A consumer of a group is killed, and starts again; needs a script.",
    ),
    (
        "consumer-pause",
        "A consumer of a group is paused, possibly for longer than its session; needs a script.",
    ),
];

/// The fault that only real Kafka classes have: name and description.
pub const RACE: (&str, &str) = (
    "race",
    "A thread of a broker stalls at a lock, and other steps overtake it; needs --kafka.",
);

/// Declares [`Faults`] with a field for each kind of the model.
macro_rules! budget {
    ($($field:ident $(or $alias:literal)?: $kind:ident,)*) => {
        /// Each number is the maximum of faults of its kind in one run, as in `faults: (crash: 1, cut: 1)`. `--set faults.crash=2`
        /// changes one on the command line. `snapshot` needs a quorum of controllers, and the faults of racks need `racks`.
        /// `kill` and `expiry` are the older names of `crash` and `timeout`, and saved files still use them.
        ///
        /// With a script, `sim explore` runs the script many times and adds these faults. Odd seeds aim them at dangerous
        /// moments, such as just after an acknowledgement, and delay some messages. No follower lags for long, so a script that only
        /// starts consumers also gets the search without a clock.
        ///
        /// The search saves the first violation as a trace, and as a scenario with only the faults that it needs. It also saves the
        /// runs with the most lost and the most redelivered records. `--sampler uniform` uses the whole budget in each run, whereas
        /// `pos`, `pct` and `guided` keep the faults close together. `sim shrink` also removes events of the script, and
        /// `sim replay --messages` adds the heartbeats of groups.
        ///
        /// The properties of groups and transactions fail even if Kafka allows the loss, as after an unclean election.
        #[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(deny_unknown_fields, default)]
        pub struct Faults {
            $(
                #[doc = concat!("See [`Fault::", stringify!($kind), "`].")]
                #[serde(skip_serializing_if = "is_default" $(, alias = $alias)?)]
                pub $field: u8,
            )*
            /// A consumer of a group is killed, and starts again. It needs a script.
            #[serde(skip_serializing_if = "is_default", alias = "consumer_crash")]
            pub consumer_kill: u8,
            /// A consumer of a group is paused, possibly for longer than its session. It needs a script.
            #[serde(skip_serializing_if = "is_default")]
            pub consumer_pause: u8,
            /// A thread of a broker stalls at a lock, and other steps overtake it. It needs real Kafka classes (`--kafka`).
            #[serde(skip_serializing_if = "is_default")]
            pub race: u8,
            /// A few seconds of dense faults, and then a check. It needs real Kafka servers (`--servers`), and no other fault.
            #[serde(skip_serializing_if = "is_default")]
            pub storm: u8,
            /// Operator commands. Each happens at most once, at a moment that the search chooses. Example:
            /// `admin: [Elect(topic: "t", kind: Preferred)]`.
            #[serde(skip_serializing_if = "Vec::is_empty")]
            pub admin: Vec<AdminCommand>,
        }

        impl Faults {
            /// Returns the maximum number of a kind. For operator commands, it is the length of their list.
            pub fn number(&self, fault: Fault) -> u8 {
                match fault {
                    $(Fault::$kind => self.$field,)*
                    Fault::Admin => u8::try_from(self.admin.len()).unwrap_or(u8::MAX),
                }
            }

            /// Returns the field of a kind. Operator commands have none.
            pub fn number_mut(&mut self, fault: Fault) -> Option<&mut u8> {
                match fault {
                    $(Fault::$kind => Some(&mut self.$field),)*
                    Fault::Admin => None,
                }
            }
        }
    };
}

budget! {
    kill or "crash": Kill,
    power: Power,
    power_all: PowerAll,
    wipe: Wipe,
    pause: Pause,
    stop: Stop,
    reset: Reset,
    cut: Cut,
    cut_one_way: CutOneWay,
    late: Late,
    slow_disk: SlowDisk,
    dir_fail: DirFail,
    full_disk: FullDisk,
    expiry or "timeout": Expiry,
    snapshot: Snapshot,
    store: Store,
    damage: Damage,
    shorten: Shorten,
    remove_file: RemoveFile,
    spoil_file: SpoilFile,
    restore: Restore,
    roll: Roll,
    rack_power: RackPower,
    rack_wipe: RackWipe,
    rack_cut: RackCut,
}

impl Faults {
    /// Kinds that may happen, each with its number: `kill 3, late 1`.
    pub fn listed(&self) -> impl Iterator<Item = (Fault, u8)> + '_ {
        let numbers = Fault::ALL.iter().map(|fault| (*fault, self.number(*fault)));
        numbers.filter(|(_, number)| *number > 0)
    }
}
