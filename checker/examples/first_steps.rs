//! Compares searches in which steps go first with searches that cover all states, in many random worlds. Fails if a property misses a
//! value, or if a dead part matters. `cargo run --release -p checker --example first_steps FIRST_SEED WORLDS SIZE MAX_STATES`

use std::process::ExitCode;

use checker::interned::Missed;

#[path = "../tests/first_steps/worlds.rs"]
mod worlds;

use worlds::{Case, Reference};

fn main() -> ExitCode {
    let mut numbers = std::env::args().skip(1).map(|text| text.parse().expect("a number"));
    let [first, count, size, max_states] = [0, 400, 4, 1_000_000].map(|default| numbers.next().unwrap_or(default));
    let mut exit = ExitCode::SUCCESS;
    for seed in first..first + count {
        let case = Case::random(seed, size);
        let result = case.compare(Reference::Whole, max_states / 50);
        let result = result.or_else(|| case.compare(Reference::Commuting, max_states));
        let text = match result {
            None => "too large".to_owned(),
            Some(result) if result.missed == Missed::default() => format!("{} of {} states", result.stored, result.all),
            Some(result) => {
                exit = ExitCode::FAILURE;
                format!("{:?}", result.missed)
            }
        };
        println!("{seed} {}: {text}", case.words.join(", "));
        let resets = case
            .without_dead_parts(Reference::Commuting)
            .check_dead_parts(max_states as usize / 10);
        if let Some(resets) = resets.filter(|resets| resets.differing > 0) {
            exit = ExitCode::FAILURE;
            println!("{seed} {resets:?}");
        }
    }
    exit
}
