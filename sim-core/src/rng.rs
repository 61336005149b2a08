//! Random streams: one per purpose, and only integers. An additional draw for one purpose does not affect the others.
//!
//! ChaCha8 generates the words. Their conversion into numbers is implemented here, so that an upgrade of a library
//! cannot change the meaning of recorded seeds. A test pins the first draws of each stream.

use core::fmt;
use core::ops::RangeInclusive;

use rand::{Rng, SeedableRng};
use rand_chacha::ChaCha8Rng;
use serde::{Deserialize, Serialize};

use crate::time::Span;

/// The purpose of a random draw. Each purpose has its own stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Purpose {
    /// The latency of messages.
    Network,
    /// The duration of writes and flushes.
    Disk,
    /// The kind and time of faults.
    Faults,
    /// The actions of clients and operators.
    Workload,
    /// The answers to choices within an action.
    Choices,
    /// The selection of the next action.
    Schedule,
    /// The order of the remaining actions when a run settles at its end.
    Rest,
    /// The random parts of timeouts and backoffs, and the phases of periodic timers.
    Timers,
}

impl Purpose {
    /// The name of the purpose. It is part of the stream's key, so renaming a purpose changes the meaning of all seeds.
    pub const fn name(self) -> &'static str {
        match self {
            Purpose::Network => "network",
            Purpose::Disk => "disk",
            Purpose::Faults => "faults",
            Purpose::Workload => "workload",
            Purpose::Choices => "choices",
            Purpose::Schedule => "schedule",
            Purpose::Rest => "rest",
            Purpose::Timers => "timers",
        }
    }
}

impl fmt::Display for Purpose {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

/// The random numbers of one run for one purpose. A clone continues with the same numbers.
///
/// ```
/// use sim_core::{Purpose, Stream};
/// let mut faults = Stream::new(7, Purpose::Faults);
/// assert!(faults.below(3) < 3);
/// ```
#[derive(Clone, Debug)]
pub struct Stream(ChaCha8Rng);

impl Stream {
    /// Creates the stream of the run `seed` for `purpose`. Its key is the seed in little-endian order, the name of the
    /// purpose, and zeros as padding. Different seeds or purposes therefore have independent streams.
    pub fn new(seed: u64, purpose: Purpose) -> Stream {
        let name = purpose.name().as_bytes();
        let mut key = [0; 32];
        key[..8].copy_from_slice(&seed.to_le_bytes());
        key[8..8 + name.len()].copy_from_slice(name);
        Stream(ChaCha8Rng::from_seed(key))
    }

    /// Returns 64 random bits.
    #[inline]
    pub fn word(&mut self) -> u64 {
        self.0.next_u64()
    }

    /// Returns a uniformly distributed number from 0 to `n - 1`. `n` must not be 0.
    pub fn below(&mut self, n: u64) -> u64 {
        assert!(n > 0, "there is no number below 0");
        // Lemire 2019: the high half of `word * n`. The few words that would introduce a bias are drawn again.
        let mut product = u128::from(self.word()) * u128::from(n);
        if (product as u64) < n {
            let favoured = n.wrapping_neg() % n;
            while (product as u64) < favoured {
                product = u128::from(self.word()) * u128::from(n);
            }
        }
        (product >> 64) as u64
    }

    /// Returns a uniformly distributed number within the bounds, both inclusive. The range must not be empty.
    pub fn range(&mut self, bounds: RangeInclusive<u64>) -> u64 {
        let (low, high) = bounds.into_inner();
        assert!(low <= high, "there is no number from {low} to {high}");
        match (high - low).checked_add(1) {
            Some(n) => low + self.below(n),
            None => self.word(),
        }
    }

    /// Returns true with the given probability. It always draws a word, even if the result is certain. Switching a
    /// fault off therefore keeps all other draws of a scenario.
    fn chance(&mut self, ratio: Ratio) -> bool {
        self.below(u64::from(ratio.den)) < u64::from(ratio.num)
    }

    /// Returns a random index, with a probability proportional to its weight. Returns `None` if all weights are 0.
    pub fn weighted(&mut self, weights: &[u32]) -> Option<usize> {
        let total: u64 = weights.iter().map(|weight| u64::from(*weight)).sum();
        if total == 0 {
            return None;
        }
        let mut rest = self.below(total);
        weights
            .iter()
            .position(|weight| match rest.checked_sub(u64::from(*weight)) {
                Some(less) => {
                    rest = less;
                    false
                }
                None => true,
            })
    }

    /// Returns a uniformly selected item. Returns `None` if there are no items.
    pub fn pick<'a, T>(&mut self, items: &'a [T]) -> Option<&'a T> {
        if items.is_empty() {
            return None;
        }
        items.get(self.below(items.len() as u64) as usize)
    }
}

/// A probability as a fraction between 0 and 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "(u32, u32)", into = "(u32, u32)")]
pub struct Ratio {
    num: u32,
    den: u32,
}

impl Ratio {
    /// Probability 0.
    pub const NEVER: Ratio = Ratio { num: 0, den: 1 };

    /// Creates the fraction `num / den`. Returns `None` if it is not between 0 and 1. The fraction is not reduced.
    pub const fn new(num: u32, den: u32) -> Option<Ratio> {
        if den > 0 && num <= den {
            Some(Ratio { num, den })
        } else {
            None
        }
    }
}

impl fmt::Display for Ratio {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.num, self.den)
    }
}

impl From<Ratio> for (u32, u32) {
    fn from(ratio: Ratio) -> (u32, u32) {
        (ratio.num, ratio.den)
    }
}

impl TryFrom<(u32, u32)> for Ratio {
    type Error = RatioError;

    fn try_from((num, den): (u32, u32)) -> Result<Ratio, RatioError> {
        Ratio::new(num, den).ok_or(RatioError { num, den })
    }
}

/// A fraction that is not a probability.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RatioError {
    /// The numerator.
    pub num: u32,
    /// The denominator.
    pub den: u32,
}

impl fmt::Display for RatioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{}/{} is no probability: write two numbers, the first at most the second",
            self.num, self.den
        )
    }
}

impl core::error::Error for RatioError {}

/// A random duration: a fixed base, a uniform jitter, and an occasional exponential tail.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Latency {
    /// The minimum, in microseconds.
    pub base_us: u32,
    /// The maximum of the jitter, in microseconds. The jitter is uniformly distributed.
    pub jitter_us: u32,
    /// The probability of a tail.
    pub tail: Ratio,
    /// The half-life of the tail, in microseconds: each further `tail_us` is half as likely as the previous one.
    pub tail_us: u32,
}

impl Latency {
    /// The maximum length of the tail, in half-lives.
    const HALF_LIVES_MAX: u32 = 16;

    /// Returns a constant duration.
    pub const fn fixed(us: u32) -> Latency {
        Latency {
            base_us: us,
            jitter_us: 0,
            tail: Ratio::NEVER,
            tail_us: 0,
        }
    }

    /// The maximum of all samples.
    pub fn span_max(self) -> Span {
        let tail = if self.tail.num == 0 {
            0
        } else {
            u64::from(self.tail_us) * u64::from(Self::HALF_LIVES_MAX + 1)
        };
        Span::from_us(u64::from(self.base_us) + u64::from(self.jitter_us) + tail)
    }

    /// Draws a duration. It always draws at least four words, so that different parameters of one link rarely affect
    /// the draws that follow.
    pub(crate) fn sample(self, stream: &mut Stream) -> Span {
        let jitter = stream.below(u64::from(self.jitter_us) + 1);
        let has_tail = stream.chance(self.tail);
        let half_lives = u64::from(stream.word().trailing_zeros().min(Self::HALF_LIVES_MAX));
        let within = stream.below(u64::from(self.tail_us) + 1);
        let tail = if has_tail {
            half_lives * u64::from(self.tail_us) + within
        } else {
            0
        };
        Span::from_us(u64::from(self.base_us) + jitter + tail)
    }
}

/// The latencies of the messages of one run.
#[derive(Clone, Debug)]
pub(crate) struct Latencies {
    stream: Stream,
    /// The samples of fixed latencies since the last random one. Most runs have no other, and so never need their words.
    undrawn: u64,
}

impl Latencies {
    pub(crate) fn new(seed: u64) -> Self {
        Self {
            stream: Stream::new(seed, Purpose::Network),
            undrawn: 0,
        }
    }

    #[inline]
    pub(crate) fn sample(&mut self, latency: Latency) -> Span {
        if latency == Latency::fixed(latency.base_us) {
            self.undrawn += 1;
            return Span::from_us(latency.base_us.into());
        }
        for _ in 0..core::mem::take(&mut self.undrawn) {
            Latency::fixed(0).sample(&mut self.stream);
        }
        latency.sample(&mut self.stream)
    }
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use super::*;

    #[test]
    fn first_draws_of_each_stream_are_pinned() {
        let pinned: [[u64; 3]; 7] = [
            [0x04c0_9ef4_4b8f_4fcc, 0x34e9_b68a_09cd_0490, 0x2f62_62cb_81f3_012f],
            [0xc354_fbc0_41ff_afe4, 0x0f0f_ce73_a974_8133, 0x906b_25f0_7766_6b78],
            [0x6ff9_25a7_9f6b_a3a2, 0xf1ce_c5e9_d655_c20e, 0x2ede_2f45_db5d_130b],
            [0x6436_fe88_5284_5c10, 0xf9b3_d8ac_8652_e25e, 0xbdd1_df56_a543_726c],
            [0x0a13_851c_29fd_aee8, 0x2348_89e6_8af4_dc39, 0x703c_5366_c766_0fad],
            [0x15fa_5ac0_cd54_a97a, 0x7e16_1841_b626_dc92, 0x35ad_32f1_8f99_8b86],
            [0x727f_aae9_9cf8_c481, 0xb11c_606a_ffe1_47fe, 0x8b7c_b7f5_d784_696d],
        ];
        let purposes = [
            Purpose::Network,
            Purpose::Disk,
            Purpose::Faults,
            Purpose::Workload,
            Purpose::Choices,
            Purpose::Schedule,
            Purpose::Rest,
        ];
        for (purpose, words) in purposes.into_iter().zip(pinned) {
            let mut stream = Stream::new(7, purpose);
            assert_eq!([stream.word(), stream.word(), stream.word()], words, "{purpose}");
        }
    }

    #[test]
    fn first_numbers_of_each_kind_are_pinned() {
        let mut stream = Stream::new(7, Purpose::Workload);
        let below: Vec<u64> = (0..8).map(|_| stream.below(100)).collect();
        let chance = Ratio::new(1, 3).expect("a third");
        let chances: Vec<u8> = (0..8).map(|_| u8::from(stream.chance(chance))).collect();
        let weighted: Vec<usize> = (0..8).filter_map(|_| stream.weighted(&[1, 0, 5, 2])).collect();
        let latency = Latency {
            base_us: 500,
            jitter_us: 200,
            tail: chance,
            tail_us: 1_000,
        };
        let samples: Vec<u64> = (0..8).map(|_| latency.sample(&mut stream).as_us()).collect();
        assert_eq!(below, [39, 97, 74, 97, 70, 85, 52, 7]);
        assert_eq!(chances, [0, 1, 0, 0, 0, 0, 0, 0]);
        assert_eq!(weighted, [2, 3, 2, 3, 3, 2, 2, 2]);
        assert_eq!(samples, [821, 3780, 1374, 1328, 684, 584, 526, 600]);
    }

    #[test]
    fn each_number_below_n_is_equally_likely() {
        let mut stream = Stream::new(1, Purpose::Choices);
        let mut counts = [0_u32; 6];
        for _ in 0..60_000 {
            counts[stream.below(6) as usize] += 1;
        }
        assert!(
            counts.iter().all(|count| (9_700..=10_300).contains(count)),
            "{counts:?}"
        );
    }

    #[test]
    fn words_that_favour_a_number_are_drawn_again() {
        // For `3 * 2^62`, a quarter of all words is drawn again: 1,000 numbers take about 1,333 words.
        let (mut stream, mut words) = (Stream::new(2, Purpose::Choices), Stream::new(2, Purpose::Choices));
        for _ in 0..1_000 {
            assert!(stream.below(3 << 62) < 3 << 62);
        }
        let next = stream.word();
        let drawn = (0..2_000).position(|_| words.word() == next);
        assert!(drawn.is_some_and(|drawn| (1_250..1_420).contains(&drawn)), "{drawn:?}");
    }

    #[test]
    fn ranges_include_both_ends_and_may_be_everything() {
        let mut stream = Stream::new(3, Purpose::Faults);
        let drawn: Vec<u64> = (0..200).map(|_| stream.range(5..=7)).collect();
        assert_eq!((drawn.iter().min(), drawn.iter().max()), (Some(&5), Some(&7)));
        assert_eq!(stream.range(9..=9), 9);
        assert_ne!(stream.range(0..=u64::MAX), stream.range(0..=u64::MAX));
    }

    #[test]
    fn chance_comes_true_as_often_as_the_ratio_says() {
        let mut stream = Stream::new(4, Purpose::Faults);
        let mut count = |ratio| (0..30_000).filter(|_| stream.chance(ratio)).count();
        assert_eq!((count(Ratio::NEVER), count(Ratio::new(1, 1).unwrap())), (0, 30_000));
        assert!((9_700..=10_300).contains(&count(Ratio::new(1, 3).expect("a third"))));
    }

    #[test]
    fn weights_of_zero_are_never_picked() {
        let mut stream = Stream::new(5, Purpose::Schedule);
        let mut counts = [0_u32; 4];
        for _ in 0..8_000 {
            counts[stream.weighted(&[0, 1, 0, 3]).expect("two have weight")] += 1;
        }
        assert!(
            counts[0] == 0 && counts[2] == 0 && (1_850..=2_150).contains(&counts[1]),
            "{counts:?}"
        );
        assert_eq!(stream.weighted(&[]), None);
        assert_eq!(stream.weighted(&[0, 0]), None);
        assert_eq!(stream.pick::<u8>(&[]), None);
        assert!(stream.pick(&["kill", "power"]).is_some());
    }

    #[test]
    fn fractions_above_one_are_no_probability() {
        assert_eq!(Ratio::new(1, 0), None);
        assert_eq!(Ratio::try_from((3, 2)), Err(RatioError { num: 3, den: 2 }));
        assert_eq!(Ratio::new(2, 2), Some(Ratio { num: 2, den: 2 }));
    }

    #[test]
    fn each_further_half_life_of_the_tail_is_half_as_likely() {
        let latency = Latency {
            base_us: 100,
            jitter_us: 0,
            tail: Ratio::new(1, 1).unwrap(),
            tail_us: 1_000,
        };
        let mut stream = Stream::new(6, Purpose::Network);
        let samples: Vec<u64> = (0..40_000).map(|_| latency.sample(&mut stream).as_us()).collect();
        let beyond = |us: u64| samples.iter().filter(|sample| **sample > us).count();
        assert!((19_600..=20_400).contains(&beyond(1_100)), "{}", beyond(1_100));
        assert!((9_700..=10_300).contains(&beyond(2_100)), "{}", beyond(2_100));
        assert!((4_700..=5_300).contains(&beyond(3_100)), "{}", beyond(3_100));
        assert!(samples.iter().all(|us| (100..=latency.span_max().as_us()).contains(us)));
        assert_eq!(Latency::fixed(40).sample(&mut stream), Latency::fixed(40).span_max());
    }
}
