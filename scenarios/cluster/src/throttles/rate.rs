//! Measures a rate of bytes as the quotas of a broker do. Kafka: `SampledStat`, `SimpleRate`.
//!
//! By default a broker measures its throttled traffic over 11 seconds (KIP-73). At least one fetch of 1 MiB passes in
//! each such period, so a throttle below about 95 kB/s for one partition is exceeded.

use sim_core::{Instant, Span};

/// The windows of a measurement.
#[derive(Clone, Copy, Debug)]
pub(super) struct Windows {
    /// `replication.quota.window.num`
    pub(super) count: u64,
    /// `replication.quota.window.size.seconds`
    pub(super) length: Span,
    /// Whether a sample expires by its last event, as since 3.8. Before, it expired by its start, and there was one sample less.
    pub(super) keeps_overlap: bool,
}

impl Windows {
    /// Returns the age at which a sample expires.
    pub(super) fn total(self) -> Span {
        Span::from_us(self.length.as_us().saturating_mul(self.count))
    }
}

#[derive(Clone, Copy, Debug)]
struct Sample {
    start: Instant,
    last: Instant,
    bytes: u64,
}

impl Sample {
    fn empty(now: Instant) -> Self {
        Self {
            start: now,
            last: now,
            bytes: 0,
        }
    }
}

/// A ring of samples. A sample begins with the first event after the window of the previous one.
#[derive(Clone, Debug)]
pub(super) struct Rate {
    samples: Vec<Sample>,
    current: usize,
}

impl Rate {
    pub(super) fn new(now: Instant) -> Self {
        Self {
            samples: vec![Sample::empty(now)],
            current: 0,
        }
    }

    pub(super) fn record(&mut self, windows: Windows, bytes: u64, now: Instant) {
        if now.saturating_since(self.samples[self.current].start) >= windows.length {
            let capacity = windows.count as usize + usize::from(windows.keeps_overlap);
            self.current = (self.current + 1) % capacity;
            match self.samples.get_mut(self.current) {
                Some(reused) => *reused = Sample::empty(now),
                None => self.samples.push(Sample::empty(now)),
            }
        }
        let sample = &mut self.samples[self.current];
        sample.bytes += bytes;
        sample.last = now;
    }

    /// Returns true if the bytes per second since the oldest sample are above the bound. The time counts as at least one window.
    pub(super) fn exceeds(&mut self, windows: Windows, bound: u64, now: Instant) -> bool {
        for sample in &mut self.samples {
            let since = if windows.keeps_overlap {
                sample.last
            } else {
                sample.start
            };
            if now.saturating_since(since) >= windows.total() {
                *sample = Sample::empty(now);
            }
        }
        let oldest = self.samples.iter().map(|sample| sample.start).fold(now, Instant::min);
        let elapsed = now.saturating_since(oldest).max(windows.length);
        let bytes: u64 = self.samples.iter().map(|sample| sample.bytes).sum();
        u128::from(bytes) * 1_000_000 > u128::from(bound) * u128::from(elapsed.as_us())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const WINDOWS: Windows = Windows {
        count: 11,
        length: Span::from_s(1),
        keeps_overlap: true,
    };

    /// Returns the first whole second at which the rate of one event is within the bound.
    fn free_after(bytes: u64, bound: u64) -> Option<u64> {
        let mut rate = Rate::new(Instant::ZERO);
        rate.record(WINDOWS, bytes, Instant::ZERO);
        (0..60).find(|second| !rate.exceeds(WINDOWS, bound, Instant::ZERO + Span::from_s(*second)))
    }

    #[test]
    fn a_rate_falls_with_the_time_and_drops_a_sample_after_all_windows() {
        assert_eq!(free_after(1_000, 1_000), Some(0));
        assert_eq!(free_after(5_000, 1_000), Some(5));
        assert_eq!(free_after(1_000_000, 1_000), Some(11));
    }
}
