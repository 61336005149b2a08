//! Counts state spaces that are too large for the tests. Fails if a count is wrong.
//! `cargo run --release -p checker --example nightly_counts`

use std::process::ExitCode;
use std::time::Instant;

use checker::{Search, System};
use sim_specs::Symmetry;
use sim_specs::replication::{Bounds, Replication, Variant};
use sim_specs::two_phase_commit::TwoPhaseCommit;

/// Whether the system has the expected number of states.
fn counts<S: System>(name: &str, system: &S, expected: u64) -> bool {
    let started = Instant::now();
    let states = Search::breadth_first().count_all().run(system).states as u64;
    let outcome = if states == expected { "ok" } else { "WRONG" };
    println!("{outcome}: {name}: {states} states, expected {expected}");
    eprintln!("{} ms", started.elapsed().as_millis());
    states == expected
}

fn main() -> ExitCode {
    let table = include_str!("../tests/tables/two_phase_commit_nightly.txt");
    let mut right = true;
    for row in table.lines().filter(|line| !line.starts_with('#')) {
        let numbers = row.split_whitespace().map(|cell| cell.parse().expect("a number"));
        let [managers, expected] = numbers.collect::<Vec<u64>>()[..] else {
            panic!("a row has two numbers: {row}")
        };
        let system = TwoPhaseCommit::new(managers as usize, Symmetry::Off);
        let system = system.expect("the table stays within the bounds");
        right &= counts(&format!("{managers} resource managers"), &system, expected);
    }
    for (variant, expected) in [(Variant::Kip320, 737_794), (Variant::Kip320First, 1_437_076)] {
        let bounds = Bounds::new(3, 2, 2, 2).expect("within the bounds");
        let system = Replication::new(variant, bounds, Symmetry::Off);
        right &= counts(&format!("{} 3 2 2 2", variant.name()), &system, expected);
    }
    if right { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
