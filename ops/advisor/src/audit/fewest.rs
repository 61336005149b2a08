//! The search for the fewest faults with an effect, for any way to simulate them.
//!
//! A [`FaultSpace`] simulates the faults, and [`fewest_faults`] decides which simulations run.

use std::ops::RangeInclusive;

/// Sequences of faults, and a way to simulate them.
pub trait FaultSpace {
    /// A sequence of faults.
    type Faults;
    /// A run in which the faults have the effect.
    type Counterexample;
    /// The reason why a simulation is not possible.
    type Error;

    /// Returns the most severe sequences of `count` faults. If none of them has the effect, no milder one may have it.
    fn severe(&self, count: usize) -> Vec<Self::Faults>;

    /// Returns the sequences to report in place of a severe one that has the effect, the mildest first.
    ///
    /// # Errors
    /// If the selection needs a simulation that is not possible.
    fn milder(&mut self, count: usize, severe: &Self::Faults) -> Result<Vec<Self::Faults>, Self::Error>;

    /// Simulates the faults. Returns `None` if they do not have the effect.
    ///
    /// # Errors
    /// If the simulation is not possible.
    fn simulate(&mut self, faults: &Self::Faults) -> Result<Option<Self::Counterexample>, Self::Error>;
}

/// The result of a successful search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FewestFaults<C> {
    /// The smallest number of faults with the effect.
    pub count: usize,
    /// The run with the mildest faults of this number.
    pub counterexample: C,
}

/// Returns the first of `counts` for which some faults have the effect, with the mildest such faults (iterative deepening).
///
/// # Errors
/// If a simulation is not possible.
pub fn fewest_faults<S: FaultSpace>(
    space: &mut S,
    counts: RangeInclusive<usize>,
) -> Result<Option<FewestFaults<S::Counterexample>>, S::Error> {
    for count in counts {
        // Most counts have no effect. The few severe sequences show that without a run for each of the many milder ones.
        for severe in space.severe(count) {
            if let Some(counterexample) = space.simulate(&severe)? {
                let counterexample = mildest(space, count, &severe)?.unwrap_or(counterexample);
                return Ok(Some(FewestFaults { count, counterexample }));
            }
        }
    }
    Ok(None)
}

/// Returns all sequences with one of the alternatives at each position. The last position changes fastest.
pub fn sequences<'a, T: Clone + 'a>(positions: impl IntoIterator<Item = &'a [T]>) -> Vec<Vec<T>> {
    let mut sequences = vec![Vec::new()];
    for alternatives in positions {
        let mut longer = Vec::new();
        for sequence in &sequences {
            for alternative in alternatives {
                longer.push([sequence.as_slice(), std::slice::from_ref(alternative)].concat());
            }
        }
        sequences = longer;
    }
    sequences
}

fn mildest<S: FaultSpace>(
    space: &mut S,
    count: usize,
    severe: &S::Faults,
) -> Result<Option<S::Counterexample>, S::Error> {
    for faults in space.milder(count, severe)? {
        if let Some(counterexample) = space.simulate(&faults)? {
            return Ok(Some(counterexample));
        }
    }
    Ok(None)
}

#[cfg(test)]
mod tests {
    use std::convert::Infallible;

    use super::*;

    /// Faults of the severities 1 to 3, which have the effect if their sum reaches a threshold.
    struct Severities {
        threshold: u32,
        simulated: Vec<Vec<u32>>,
    }

    impl FaultSpace for Severities {
        type Faults = Vec<u32>;
        type Counterexample = Vec<u32>;
        type Error = Infallible;

        fn severe(&self, count: usize) -> Vec<Vec<u32>> {
            vec![vec![3; count]]
        }

        fn milder(&mut self, count: usize, _: &Vec<u32>) -> Result<Vec<Vec<u32>>, Infallible> {
            Ok(sequences(vec![&[1, 2][..]; count]))
        }

        fn simulate(&mut self, faults: &Vec<u32>) -> Result<Option<Vec<u32>>, Infallible> {
            self.simulated.push(faults.clone());
            Ok((faults.iter().sum::<u32>() >= self.threshold).then(|| faults.clone()))
        }
    }

    #[track_caller]
    fn check(threshold: u32, expected: Option<&[u32]>, simulations: usize) {
        let mut space = Severities {
            threshold,
            simulated: Vec::new(),
        };
        let Ok(fewest) = fewest_faults(&mut space, 1..=3);
        let expected = expected.map(|faults| FewestFaults {
            count: faults.len(),
            counterexample: faults.to_vec(),
        });
        assert_eq!(fewest, expected);
        assert_eq!(space.simulated.len(), simulations, "{:?}", space.simulated);
    }

    #[test]
    fn the_mildest_of_the_fewest_faults_are_found() {
        check(2, Some(&[2]), 3);
        check(4, Some(&[2, 2]), 6);
    }

    #[test]
    fn severe_faults_are_the_result_if_no_milder_ones_suffice() {
        check(6, Some(&[3, 3]), 6);
    }

    #[test]
    fn only_severe_faults_are_simulated_if_they_have_no_effect() {
        check(10, None, 3);
    }

    #[test]
    fn the_last_position_changes_fastest() {
        assert_eq!(sequences([&[1, 2][..], &[3, 4]]), [[1, 3], [1, 4], [2, 3], [2, 4]]);
        assert_eq!(sequences::<u32>([]), [Vec::<u32>::new()]);
    }
}
