//! Checks that a regression file of proptest still gives its scripts, although it stores only their seeds.

use std::cell::RefCell;

use kafka_sim_test::prelude::*;
use proptest::test_runner::{FileFailurePersistence, TestRunner};

/// Each line has a seed, and in its comment the script that `scripts()` of the release gives for it.
const REGRESSIONS: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/tests/scripts/scripts.proptest-regressions"
);

#[test]
fn each_stored_seed_gives_the_script_of_the_release() {
    let config = ProptestConfig {
        cases: 0,
        failure_persistence: Some(Box::new(FileFailurePersistence::Direct(REGRESSIONS))),
        ..ProptestConfig::default()
    };
    let generated = RefCell::new(Vec::new());
    let remember = |script: Script| {
        generated.borrow_mut().push(format!("{script:?}"));
        Ok(())
    };
    TestRunner::new(config).run(&scripts(), remember).unwrap();

    let file = std::fs::read_to_string(REGRESSIONS).unwrap();
    let stored: Vec<_> = file.lines().filter_map(|line| line.split_once(" # ")).collect();
    let generated = generated.into_inner();
    assert_eq!((stored.len(), generated.len()), (64, 64));
    // proptest begins with the last line.
    for ((seed, released), script) in stored.iter().rev().zip(&generated) {
        assert_eq!(
            script, released,
            "{seed} gives another script: leave `scripts()` alone, and add a strategy"
        );
    }
}
