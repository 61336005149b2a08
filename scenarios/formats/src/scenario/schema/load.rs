//! The load and the latency of a timed run.

use serde::{Deserialize, Serialize};
use sim_text::input::time_span::TimeSpan;

/// Lets the producers write at a steady rate while the script goes on, and after it. `sim explore --for` sets it, and saves it with a
/// failure. A producer still stops after its `records`, which may then be 2,000,000,000 in all. A `Transactional` client repeats its
/// `ends`, and a `Member` joins its group. A busy cluster never settles, so a `Settle` of the script waits for a minute.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Load {
    /// Records a second, which the producers share equally. A `Producer` leaves out its turn while it waits for a response.
    /// Example: `rate: 30`.
    pub rate: u32,
    /// The time from the beginning after which the producers stop, unless the script takes longer. Example: `lasts: "10min"`.
    pub lasts: TimeSpan,
    /// The number of committed records that each partition keeps after the script. Its leader deletes older ones, unless the topic
    /// is compacted or tiered. Default: all. Example: `retained: 1000`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retained: Option<u32>,
}

impl Load {
    /// The maximum of `rate`.
    pub const RATE_MAX: u32 = 100_000;
}

/// The time that a message takes in a timed run. Each part is at most 100 ms.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Latency {
    /// The minimum. Example: `base: "1ms"`.
    pub base: TimeSpan,
    /// The seed adds up to this much. Default: nothing. Example: `jitter: "2ms"`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub jitter: Option<TimeSpan>,
}
