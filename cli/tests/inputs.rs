//! Tests that no input is dropped, and that neither skipped time nor a command that only looks changes a result.
//!
//! The property-based tests have few cases and a fixed seed. `PROPTEST_CASES=2000 PROPTEST_RNG_SEED=7` runs more and other ones.

mod reports;
mod scripts;
mod settings;

use proptest::test_runner::{Config, RngSeed};

use crate::folder::{Folder, Ran};

/// Returns the configuration of a property-based test. Each case starts the program twice, so shrinking is limited.
fn config(cases: u32) -> Config {
    Config {
        cases,
        rng_seed: RngSeed::Fixed(1),
        max_shrink_iters: 100,
        failure_persistence: None,
        ..Config::default()
    }
}

/// Runs notes on the default cluster.
fn run(notes: &str, flags: &str) -> Ran {
    let folder = Folder::new();
    folder.write("notes.sh", notes);
    folder.line(&format!("run notes.sh {flags}"))
}

/// Returns the lines that commands have printed, without the commands and the remarks of the shell, which contain times.
fn printed(transcript: &str) -> Vec<&str> {
    let is_output = |line: &&str| !line.starts_with(['$', '#', '>']) && !line.trim().is_empty();
    transcript.lines().filter(is_output).collect()
}
