//! Draws the order in which sessions end that expire at the same time.

use std::collections::BTreeMap;

use models::Kafka;
use models::terms::Timer;
use models::terms::ids::{BrokerId, Node};
use sim_core::{Action, Purpose, Span, Stream, Timed};

/// Delays sessions that expire at the same time, in random order.
///
/// Simulated brokers that start together send their heartbeats at the same time. Real brokers do not.
#[derive(Clone)]
pub(super) struct SessionOrder {
    lots: Stream,
    /// The delay of each of these sessions.
    drawn: BTreeMap<(Node, BrokerId), Span>,
}

impl SessionOrder {
    pub(super) fn new(seed: u64) -> Self {
        Self {
            lots: Stream::new(seed, Purpose::Faults),
            drawn: BTreeMap::new(),
        }
    }

    /// Returns the delay of a session, in microseconds.
    pub(super) fn put_off(&mut self, timed: &Timed<'_, Kafka>, action: &Action<Kafka>) -> Option<Span> {
        let Action::Fire(node, Timer::Session(id)) = action else {
            return None;
        };
        if !self.drawn.contains_key(&(*node, *id)) {
            self.draw(timed, *node, *id);
        }
        self.drawn.remove(&(*node, *id)).filter(|span| *span > Span::ZERO)
    }

    /// Draws a delay for each session that expires now.
    fn draw(&mut self, timed: &Timed<'_, Kafka>, node: Node, id: BrokerId) {
        let ends_now = |other: &BrokerId| {
            let timer = Timer::Session(*other);
            let is_due = timed.deadline(node, timer) == Some(timed.now());
            *other != id && is_due && timed.world.find(&Action::Fire(node, timer)).is_some()
        };
        let mut left: Vec<BrokerId> = timed.world.config().broker_ids().filter(ends_now).collect();
        if left.is_empty() {
            return;
        }
        left.push(id);
        let mut place = 0;
        while let Some(next) = self.lots.pick(&left).copied() {
            left.retain(|other| *other != next);
            self.drawn.insert((node, next), Span::from_us(place));
            place += 1;
        }
    }
}
