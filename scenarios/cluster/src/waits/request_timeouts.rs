//! The time at which Java's producer notices that a request has timed out.
//!
//! Its thread sleeps for up to `request.timeout.ms`, and looks for expired requests only when it wakes. A new batch, a response or a
//! backoff wakes it, but a record that joins a batch does not. At ten records a second, five requests fill the connection to a
//! broker that hangs, and the sixth record is the last to wake the thread, so the stall lasts 30.5 s. Kafka: `NetworkClient.poll`.

use std::collections::BTreeMap;

use models::Kafka;
use models::config::sender::{Library, RESPONSE_MARGIN};
use models::state::slots::Slot;
use models::terms::ids::{ClientId, Node};
use models::terms::{BatchTimer, Timer};
use sim_core::{Action, Instant};

use super::due::{CHECK_AGAIN, Due};
use crate::context::Core;
use crate::state::client_state;

#[derive(Clone, Debug, Default)]
pub(super) struct RequestTimeouts {
    /// The time at which the thread of each producer has last woken, by its number.
    woken: Vec<Instant>,
    /// The timeout that each producer has not noticed yet, with its time.
    unnoticed: BTreeMap<(ClientId, Timer), Instant>,
}

impl RequestTimeouts {
    /// Returns the time at which the producer may have noticed this timeout, if it has not yet.
    pub(super) fn noticed_at(&mut self, due: Due<'_, '_>, client: ClientId, timer: Timer) -> Option<Instant> {
        let (config, now) = (due.timed.world.config(), due.timed.now());
        let settings = &config.senders.get(&client)?.settings;
        let woken = *self.woken.get(usize::from(client.0))?;
        let fired = *self.unnoticed.entry((client, timer)).or_insert(now);

        let wakes = woken + settings.request;
        if settings.library != Library::Java || woken + RESPONSE_MARGIN > fired || wakes <= now {
            return None;
        }
        Some(wakes.min(now + CHECK_AGAIN))
    }

    #[inline]
    pub(super) fn on_step(&mut self, core: &Core<'_>, action: &Action<Kafka>) {
        let client = match *action {
            Action::Deliver(Slot::Queue(_, Node::Client(client), _)) | Action::Fire(Node::Client(client), _) => client,
            Action::Command(Node::Client(client), _) if !core.timed.scratch.armed.is_empty() => client,
            _ => return,
        };
        let number = usize::from(client.0);
        if self.woken.len() <= number {
            self.woken.resize(number + 1, Instant::ZERO);
        }
        self.woken[number] = core.now();

        // A retry of the same batch has a timer of the same name.
        if !self.unnoticed.is_empty() {
            for (_, timer, _) in &core.timed.scratch.armed {
                if matches!(timer, Timer::Batch(BatchTimer::Request, _)) {
                    self.unnoticed.remove(&(client, *timer));
                }
            }
            let is_armed =
                |(client, timer): &(ClientId, Timer)| client_state(core.world(), *client).timers.is_armed(*timer);
            self.unnoticed.retain(|timeout, _| is_armed(timeout));
        }
    }
}
