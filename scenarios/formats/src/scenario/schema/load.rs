//! The load and the latency of a timed run.

use serde::{Deserialize, Serialize};
use sim_text::input::time_span::TimeSpan;

use super::{Client, Scenario};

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

impl Scenario {
    /// Sets the load, and gives each producer enough records for it, and for an hour more in which the last faults can end.
    pub fn set_load(&mut self, load: Load) {
        let producers = self.clients.iter().filter_map(Client::writes).count().max(1) as u64;
        let seconds = load.lasts.micros() / 1_000_000;
        let each = (u64::from(load.rate) * (seconds + seconds.clamp(600, 3_600))).div_ceil(producers);

        for position in 0..self.clients.len() {
            let client = &self.clients[position];
            let topic = self.topics.iter().find(|topic| topic.name == client.topic());
            let partitions = topic.map_or(1, |topic| self.partitions_of(topic).max(1));
            match &mut self.clients[position] {
                Client::Producer { records, batch, .. } => {
                    let full_batches = each.next_multiple_of(partitions * u64::from(batch.unwrap_or(1).max(1)));
                    *records = u32::try_from(full_batches).unwrap_or(u32::MAX);
                }
                Client::Idempotent { records, .. } | Client::KafkaProducer { records, .. } => {
                    *records = u32::try_from(each).unwrap_or(u32::MAX);
                }
                Client::Transactional { .. }
                | Client::Consumer { .. }
                | Client::Group { .. }
                | Client::Member { .. } => {}
            }
        }
        self.load = Some(load);
    }

    /// Ends the load at this time at the latest. Its records then have lower numbers.
    pub fn shorten_load(&mut self, lasts: TimeSpan) {
        if let Some(load) = self.load.clone().filter(|load| load.lasts > lasts) {
            self.set_load(Load { lasts, ..load });
        }
    }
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
