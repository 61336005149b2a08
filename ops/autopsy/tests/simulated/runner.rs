//! Chooses the number of random incidents and their seed.

use proptest::test_runner::{Config, RngSeed, TestRunner};

/// Returns a runner of so many incidents with a fixed seed. `AUTOPSY_SIMULATED` sets another number, and frees the seed.
pub fn runner(incidents: u32) -> TestRunner {
    let cases = std::env::var("AUTOPSY_SIMULATED").map(|cases| cases.parse().unwrap());
    TestRunner::new(Config {
        rng_seed: if cases.is_ok() {
            // A free seed, unless `PROPTEST_RNG_SEED` names one.
            Config::default().rng_seed
        } else {
            RngSeed::Fixed(81)
        },
        cases: cases.unwrap_or(incidents),
        max_shrink_iters: 100,
        failure_persistence: None,
        ..Config::default()
    })
}
