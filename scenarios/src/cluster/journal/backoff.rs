//! Lets an idempotent producer in a slot wait before it repeats a refused batch.

use std::collections::BTreeSet;

use models::Kafka;
use models::message::Msg;
use models::state::slots::{Slot, Value};
use models::terms::ids::Node;
use sim_core::{Action, Span, Timed};

/// `retry.backoff.ms`
const BACKOFF: Span = Span::from_ms(100);

/// Delays each error on its way to such a producer. Its handler retries at once, because a search has no clock.
#[derive(Clone, Default)]
pub(super) struct Backoff {
    /// The queues whose first message has waited.
    waited: BTreeSet<Slot>,
}

impl Backoff {
    pub(super) fn put_off(&mut self, timed: &Timed<'_, Kafka>, action: &Action<Kafka>) -> Option<Span> {
        let coordination = timed.world.config().coordination.as_ref()?;
        let Action::Deliver(slot @ Slot::Queue(_, Node::Client(client), _)) = action else {
            return None;
        };
        let Value::Queue(queue) = timed.world.get(*slot) else {
            return None;
        };
        let is_error = matches!(queue.head(), Some(Ok(Msg::Produced { result: Err(_), .. })));
        let waits = !self.waited.remove(slot) && is_error && coordination.producers.contains_key(client);
        self.waited.extend(waits.then_some(*slot));
        waits.then_some(BACKOFF)
    }
}
