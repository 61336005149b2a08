//! Compares the symbolic search with a breadth-first search without reductions, in random worlds. The exit code is 1 if they differ.
//! `cargo run --release -p checker --example random_worlds FIRST_SEED WORLDS SIZE MAX_STATES`
//!
//! `SIZE` limits the sum of a world's faults, its second record and its third broker. Worlds with more than `MAX_STATES` do not count.

use std::process::ExitCode;

#[path = "../tests/exact/worlds.rs"]
pub mod worlds;

fn main() -> ExitCode {
    let mut numbers = std::env::args().skip(1).map(|text| text.parse().expect("a number"));
    let mut next = |default: u64| numbers.next().unwrap_or(default);
    let (first_seed, wanted, size, max_states) = (next(0), next(1_000), next(3), next(300_000));
    let (mut equal, mut violated, mut different, mut too_large, mut states) = (0, 0, 0, 0, 0);
    for seed in first_seed.. {
        if equal + different == wanted {
            break;
        }
        let case = worlds::Case::random(seed, size);
        match case.compare(seed, max_states) {
            Ok(None) => too_large += 1,
            Ok(Some(compared)) => {
                equal += 1;
                violated += u64::from(compared.is_violated);
                states += compared.states;
            }
            Err(difference) => {
                different += 1;
                println!("seed {seed}, {:?}: {difference}", case.words);
            }
        }
    }
    println!(
        "{different} worlds differ. {equal} agree, {violated} of them violated, with {states} states; {too_large} were too large"
    );
    ExitCode::from(u8::from(different > 0))
}
