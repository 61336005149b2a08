//! Timed sampling: a discrete-event scheduler with random latencies, and with faults and commands at random times.

use models::terms::faults::Fault;
use models::world::latency;
use models::{Kafka, World};
use sim_core::{Action, Candidate, Enabled, Instant, Offer, Purpose, Seeded, Span, StepProperty, Stream, Timed};

use crate::sample::Run;

/// A run ends after this time without an action.
const QUIET: Span = Span::from_s(60);

/// Mean time between two actions of the environment or a client.
const BETWEEN: Span = Span::from_ms(1_500);

/// Before one in so many steps, a request to the remote store fails if there is one.
const STEPS_PER_STORE_FAULT: u64 = 4;

/// A run with a clock.
pub struct TimedRun<'m> {
    /// The world, its clock, and the effects of the last step.
    pub timed: Timed<'m, Kafka>,
    /// The possible actions at the last injection, and the indexes of the slots that may have changed since.
    enabled: Enabled<Kafka>,
    changed: Vec<usize>,
    choices: Stream,
    faults: Stream,
    /// Time of the next action of the environment or a client.
    injection: Instant,
    /// Time of the last action.
    last: Instant,
}

impl<'m> TimedRun<'m> {
    /// Starts a run in this world.
    pub fn new(world: World<'m>, seed: u64, step_properties: &[StepProperty<Kafka>]) -> Self {
        let mut timed = Timed::new(world, seed, latency);
        timed.scratch.step_properties = step_properties.to_vec();
        let now = timed.now();
        let mut run = Self {
            enabled: Enabled::new(&timed.world),
            changed: Vec::new(),
            timed,
            choices: Stream::new(seed, Purpose::Choices),
            faults: Stream::new(seed, Purpose::Faults),
            injection: now,
            last: now,
        };
        run.plan_injection();
        run
    }

    fn plan_injection(&mut self) {
        self.injection += Span::from_us(self.faults.range(0..=2 * BETWEEN.as_us()));
    }

    /// Picks a random action of this kind.
    fn pick(&mut self, is_injected: fn(&&Candidate<Kafka>) -> bool) -> Option<Offer<Kafka>> {
        self.enabled.update(&self.timed.world, &self.changed);
        self.changed.clear();

        let injected: Vec<_> = self.enabled.candidates().filter(is_injected).collect();
        self.timed.world.find(&self.faults.pick(&injected)?.action)
    }

    fn inject(&mut self, offer: Offer<Kafka>) -> Candidate<Kafka> {
        self.timed.perform(&offer, &mut Seeded(&mut self.choices));
        self.changed.extend_from_slice(&self.timed.scratch.written);
        let Offer { action, spends, .. } = offer;
        Candidate { action, spends }
    }
}

impl Run for TimedRun<'_> {
    type Performed = Candidate<Kafka>;

    fn step(&mut self) -> Option<Candidate<Kafka>> {
        // A request to the remote store takes a millisecond, so a fault at a random time would never hit one.
        if self.timed.world.config().faults.left(Fault::Store).allows()
            && self.faults.range(1..=STEPS_PER_STORE_FAULT) == 1
            && let Some(offer) = self.pick(|one| one.spends == Some(Fault::Store))
        {
            return Some(self.inject(offer));
        }
        loop {
            if let Some(action) = self.timed.advance(self.injection, &mut Seeded(&mut self.choices)) {
                self.last = self.timed.now();
                self.changed.extend_from_slice(&self.timed.scratch.written);
                // A timer that fires although its node is running spends a timeout.
                let spends = self.timed.scratch.ops.iter().find_map(|(_, op)| match op {
                    sim_core::Op::Spend(fault) => Some(*fault),
                    _ => None,
                });
                return Some(Candidate { action, spends });
            }
            self.timed.wait_until(self.injection);
            if let Some(offer) = self.pick(|one| matches!(one.action, Action::Environment(_) | Action::Command(..))) {
                self.last = self.injection;
                self.plan_injection();
                return Some(self.inject(offer));
            }
            if self.injection.saturating_since(self.last) >= QUIET {
                return None;
            }
            self.plan_injection();
        }
    }
}
