//! Puts a scenario under a steady load.

use sim_text::input::time_span::TimeSpan;

use super::event::Event;
use super::schema::{Bounds, Client, Load, Scenario};

impl Scenario {
    /// Returns the scenario for a timed run with this load. The load takes the place of its bounds, and of the waits that end its script.
    #[must_use]
    pub fn under_load(&self, load: Load) -> Self {
        let mut scenario = Self {
            clock: None,
            bounds: Bounds::default(),
            ..self.clone()
        };
        while scenario
            .script
            .pop_if(|event| matches!(event, Event::Wait(_) | Event::Settle { .. }))
            .is_some()
        {}
        if scenario.script.is_empty() {
            scenario.script.push(Event::Wait(TimeSpan::from_micros(1_000_000)));
        }
        scenario.set_load(load);
        scenario
    }

    /// Sets the load, and gives each producer enough records for it, and for an hour more in which the last faults can end.
    fn set_load(&mut self, load: Load) {
        let producers = self.writes().count().max(1) as u64;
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
