//! Maps durations, counts and the values of a setting to positions on an axis, and chooses the ticks.

use plotters::coord::ranged1d::Ranged;
use plotters::coord::types::RangedCoordf64;
use sim_cluster::Lasted;
use sim_core::words::grouped;

/// The length of each axis in its own units, so that all panels have one type of coordinates.
pub const LENGTH: i32 = 10_000;

/// The free space at the ends of an axis.
const PADDING: f64 = 0.04;

/// The space behind the largest value, for the outages without an end.
const RESERVE: f64 = 0.25;

const TICKS_MAX: usize = 6;

/// The values of a setting get a logarithmic axis if the largest is more than so many times the smallest.
const LINEAR_RATIO_MAX: f64 = 20.0;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Growth {
    Linear,
    Logarithmic,
}

/// One axis of a panel.
#[derive(Clone)]
pub struct Scale {
    growth: Growth,
    low: f64,
    high: f64,
    /// The parts of the axis before `low` and behind `high`.
    margins: (f64, f64),
    /// Each position with its label.
    pub ticks: Vec<(i32, String)>,
}

impl Scale {
    fn new(growth: Growth, low: f64, high: f64, margins: (f64, f64)) -> Self {
        let ticks = Vec::new();
        Self {
            growth,
            low,
            high,
            margins,
            ticks,
        }
    }

    /// Returns an axis for these durations. Those without an end get a tick of their own behind all others.
    pub fn of_durations(all: &[Lasted], growth: Growth) -> Self {
        let micros = all.iter().filter_map(|lasted| match lasted {
            Lasted::For(time) => Some(time.as_us().max(1)),
            Lasted::Unended => None,
        });
        let longest = micros.clone().max().filter(|longest| *longest > 1).unwrap_or(1_000_000);
        let ticks = match growth {
            Growth::Linear => round_numbers(longest as f64),
            Growth::Logarithmic => powers_of_ten(micros.min().unwrap_or(1), longest),
        };

        let has_unended = all.contains(&Lasted::Unended);
        let margins = (PADDING, if has_unended { RESERVE } else { PADDING });
        let high = ticks[ticks.len() - 1].max(longest as f64);
        let mut scale = Self::new(growth, ticks[0], high, margins);
        scale.ticks = Vec::from_iter(
            ticks
                .iter()
                .map(|micros| (scale.position(*micros), time_label(*micros))),
        );
        if has_unended {
            // Its label needs the room of the last tick.
            scale.ticks.retain(|(position, _)| *position < LENGTH * 7 / 10);
            scale
                .ticks
                .push((scale.position_of(Lasted::Unended), "no end".to_owned()));
        }
        scale
    }

    /// Returns an axis from 0 with whole numbers.
    pub fn of_counts(largest: u64) -> Self {
        let high = largest.max(1) as f64;
        let mut scale = Self::new(Growth::Linear, 0.0, high, (PADDING, PADDING));
        let whole = round_numbers(high).into_iter().filter(|number| number.fract() == 0.0);
        scale.ticks = Vec::from_iter(whole.map(|number| (scale.position(number), grouped(number as u64))));
        if largest >= 10_000 {
            scale.ticks = scale.ticks.into_iter().step_by(2).collect();
        }
        scale
    }

    /// Returns an axis with a tick at each of these ascending numbers, as far as their labels have room.
    pub fn of_setting(values: &[u64]) -> Self {
        let (low, high) = (values[0] as f64, values[values.len() - 1] as f64);
        let is_wide = low > 0.0 && high / low > LINEAR_RATIO_MAX;
        let growth = if is_wide { Growth::Logarithmic } else { Growth::Linear };

        let mut scale = Self::new(growth, low, high, (0.1, 0.1));
        for value in values {
            let (position, label) = (scale.position(*value as f64), grouped(value));
            let room = label.len() as i32 * LENGTH / 32;
            if scale.ticks.last().is_none_or(|(last, _)| position - last >= room) {
                scale.ticks.push((position, label));
            }
        }
        scale
    }

    /// Returns an axis without ticks, on which the rows of a table have equal shares from the top down.
    pub fn of_rows(count: usize) -> Self {
        Self::new(Growth::Linear, count as f64 - 0.5, -0.5, (0.0, 0.0))
    }

    pub fn is_logarithmic(&self) -> bool {
        self.growth == Growth::Logarithmic
    }

    pub fn position(&self, value: f64) -> i32 {
        let part = match self.growth {
            Growth::Linear => (value - self.low) / (self.high - self.low),
            Growth::Logarithmic => (value.max(self.low) / self.low).ln() / (self.high / self.low).ln(),
        };
        let (before, behind) = self.margins;
        ((before + part * (1.0 - before - behind)) * f64::from(LENGTH)).round() as i32
    }

    pub fn position_of(&self, lasted: Lasted) -> i32 {
        match lasted {
            Lasted::For(time) => self.position(time.as_us() as f64),
            Lasted::Unended => ((1.0 - 2.0 * PADDING) * f64::from(LENGTH)) as i32,
        }
    }

    pub fn label_at(&self, position: i32) -> String {
        let tick = self.ticks.iter().find(|(at, _)| *at == position);
        tick.map(|(_, label)| label.clone()).unwrap_or_default()
    }
}

/// Returns round numbers from 0 up to about `high`.
fn round_numbers(high: f64) -> Vec<f64> {
    RangedCoordf64::from(0.0..high * 1.05).key_points(TICKS_MAX)
}

/// Returns at least two powers of ten, of which the first is at most `low`.
fn powers_of_ten(low: u64, high: u64) -> Vec<f64> {
    let exponents = low.ilog10()..=high.ilog10().max(low.ilog10() + 1);
    let step = exponents.clone().count().div_ceil(TICKS_MAX);
    exponents
        .step_by(step)
        .map(|exponent| 10_u64.pow(exponent) as f64)
        .collect()
}

fn time_label(micros: f64) -> String {
    match micros.round() {
        0.0 => "0".to_owned(),
        micros if micros < 1e6 => format!("{}ms", micros / 1e3),
        micros => format!("{}s", micros / 1e6),
    }
}
