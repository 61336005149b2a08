//! Ties virtual time to the wall clock. No other module converts between them.

use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use sim_core::Span;

/// The longest virtual time that passes between two looks at the connections. A machine that is too slow falls behind.
const ADVANCE_MAX: Span = Span::from_ms(2_000);

/// Virtual time that runs at a multiple of the wall clock.
pub(crate) struct Clock {
    /// A time on both clocks.
    anchor: (Instant, sim_core::Instant),
    speed: u32,
}

impl Clock {
    pub(crate) fn new(now: Instant, simulated: sim_core::Instant, speed: u32) -> Self {
        Self {
            anchor: (now, simulated),
            speed: speed.max(1),
        }
    }

    fn at(&self, now: Instant) -> sim_core::Instant {
        let passed = now.saturating_duration_since(self.anchor.0) * self.speed;
        self.anchor.1 + Span::from_us(passed.as_micros() as u64)
    }

    /// Returns the time that a cluster at `simulated` must reach now. The clock follows a cluster that is ahead because a
    /// command has waited, and waits for one that is too far behind.
    pub(crate) fn target(&mut self, now: Instant, simulated: sim_core::Instant) -> sim_core::Instant {
        let due = self.at(now);
        let target = due.clamp(simulated, simulated + ADVANCE_MAX);
        if target != due {
            self.anchor = (now, target);
        }
        target
    }

    /// Returns the time on the wall clock at which a virtual time is reached.
    pub(crate) fn when(&self, simulated: sim_core::Instant) -> Instant {
        self.anchor.0 + self.real(simulated.saturating_since(self.anchor.1))
    }

    /// Changes the speed from now on.
    pub(crate) fn set_speed(&mut self, now: Instant, simulated: sim_core::Instant, speed: u32) {
        if speed.max(1) != self.speed {
            *self = Self::new(now, simulated, speed);
        }
    }

    /// Returns the real length of a virtual span.
    fn real(&self, span: Span) -> Duration {
        Duration::from_micros(span.as_us().div_ceil(u64::from(self.speed)))
    }
}

/// The time of day, which coordinators store and clients read. It counts from 1970, and never goes back.
#[derive(Clone, Copy)]
pub(crate) struct SystemClock {
    anchor: (Instant, Duration),
}

impl SystemClock {
    #[expect(
        clippy::disallowed_methods,
        reason = "real clients compare these times with their own clocks"
    )]
    pub(crate) fn new() -> Self {
        let today = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        Self {
            anchor: (Instant::now(), today),
        }
    }

    pub(crate) fn at(&self, now: Instant) -> sim_core::Instant {
        let passed = self.anchor.1 + now.saturating_duration_since(self.anchor.0);
        sim_core::Instant::ZERO + Span::from_us(passed.as_micros() as u64)
    }
}

/// Converts a time of the [`SystemClock`] to a timestamp of the protocol.
pub(crate) fn milliseconds(time: sim_core::Instant) -> i64 {
    (time.as_us() / 1_000).cast_signed()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_clock_runs_at_its_speed_and_goes_on_from_where_the_cluster_is() {
        let (begin, zero) = (Instant::now(), sim_core::Instant::ZERO);
        let (real, simulated) = (|ms| begin + Duration::from_millis(ms), |ms| zero + Span::from_ms(ms));
        let mut clock = Clock::new(begin, zero, 20);
        assert_eq!(clock.target(real(10), zero), simulated(200));
        assert_eq!(clock.target(real(11), simulated(900)), simulated(900));
        assert_eq!(clock.when(simulated(1_100)), real(21));
        assert_eq!(clock.target(real(60_000), simulated(900)), simulated(2_900));
        assert_eq!(clock.target(real(60_001), simulated(2_900)), simulated(2_920));
    }
}
