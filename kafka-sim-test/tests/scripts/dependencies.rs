//! Checks which crates a user's test compiles, if it leaves out the feature `live` as the manual does.

use std::collections::BTreeSet;
use std::process::Command;

const OURS: &str = "checker kafka-sim-test models scenarios sim-cluster sim-core sim-explain sim-explorer sim-formats \
                    sim-search sim-specs sim-steps sim-text sim-tools";
/// Linux needs 86. The other systems have a few more libraries of their own.
const OTHERS_MAX: usize = if cfg!(target_os = "linux") { 86 } else { 95 };

#[test]
fn a_test_of_the_model_compiles_about_a_hundred_crates() {
    let arguments =
        "tree --locked --offline --package kafka-sim-test --no-default-features --edges no-dev --prefix none";
    let mut cargo = Command::new(env!("CARGO"));
    let listed = cargo.args(arguments.split(' ')).output().unwrap();
    assert!(listed.status.success(), "{}", String::from_utf8_lossy(&listed.stderr));

    // A line has the name, the version, and the folder if the crate is ours.
    let tree = String::from_utf8(listed.stdout).unwrap();
    let crates: BTreeSet<&str> = tree.lines().map(|line| line.trim_end_matches(" (*)")).collect();
    let (ours, others): (Vec<&str>, Vec<&str>) = crates.iter().partition(|line| line.contains(['/', '\\']));
    let names: Vec<&str> = ours.iter().filter_map(|line| line.split(' ').next()).collect();
    assert_eq!(names.join(" "), OURS);
    assert!(others.len() <= OTHERS_MAX, "{} others: {others:#?}", others.len());
}
