//! The time that work takes in a timed run.

use serde::{Deserialize, Serialize};
use sim_text::input::time_span::TimeSpan;

use crate::scenario::defaults::is_default;

/// The time that work takes in a timed run. The defaults depend on the control plane (see `docs/outages.md#what-a-duration-counts`).
/// `--set costs.start.fixed=20s` changes one value, and `--set costs=none` lets all work take no time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Costs {
    /// The values that you leave out. Example: `defaults: Zero`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub defaults: CostDefaults,
    /// A process starts, and a broker loads the logs of its replicas. Example: `start: (fixed: "20s", per_partition: "5ms")`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub start: Cost,
    /// A broker that starts after a crash also recovers the logs of its replicas. Example: `recovery: (per_partition: "100ms")`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub recovery: Cost,
    /// A broker that has handed over its partitions closes the logs of its replicas. Example: `shutdown: (fixed: "5s")`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub shutdown: Cost,
    /// A new controller loads the state of all partitions. Example: `controller_load: (per_partition: "1ms")`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub controller_load: Cost,
    /// The controller changes partitions, and the brokers take up their new roles. Example: `election: (per_partition: "2ms")`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub election: Cost,
    /// The bytes that a broker copies in a second for its replicas outside the ISR. 0 is no limit. Example: `copy_rate: 50000000`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub copy_rate: Option<u64>,
}

/// The costs that a scenario does not give.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum CostDefaults {
    /// As measured on real Kafka.
    #[default]
    Measured,
    /// The work takes no time.
    Zero,
}

/// The time of one kind of work. `fixed` is at most 10 minutes, and `per_partition` at most a second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cost {
    /// The time without any partition. Example: `fixed: "3s"`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fixed: Option<TimeSpan>,
    /// The time for each partition that the work concerns. Example: `per_partition: "1ms"`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub per_partition: Option<TimeSpan>,
}

impl Costs {
    /// The names of the fields that are a [`Cost`].
    pub const KINDS: [&str; 5] = ["start", "recovery", "shutdown", "controller_load", "election"];

    /// Returns these fields, in the order of [`Self::KINDS`].
    pub fn each_mut(&mut self) -> [&mut Cost; 5] {
        [
            &mut self.start,
            &mut self.recovery,
            &mut self.shutdown,
            &mut self.controller_load,
            &mut self.election,
        ]
    }
}
