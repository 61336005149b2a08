//! Plays many scripts with a free seed, and counts how they end: `cargo run --release --example survey -- 100000 [lossy] [PRESET]`.

use std::collections::BTreeMap;

use kafka_sim_test::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;

fn main() {
    let mut words: Vec<String> = std::env::args().skip(1).collect();
    let count: usize = words.first().and_then(|word| word.parse().ok()).unwrap_or(1_000);
    let is_lossy = words.extract_if(.., |word| word == "lossy").count() > 0;
    let strategy = if is_lossy {
        lossy_scripts().boxed()
    } else {
        scripts().boxed()
    };
    let model = words.get(1).map_or_else(Model::newest, |name| Model::preset(name));
    let mut runner = TestRunner::default();
    let mut endings: BTreeMap<String, (usize, Script)> = BTreeMap::new();
    for _ in 0..count {
        let script = strategy.new_tree(&mut runner).expect("no script is rejected").current();
        let mut ending = String::new();
        let result = model.check(&script, |outcome| {
            let violated = outcome.violations.iter().filter_map(|line| line.split(':').next());
            let lost = (!outcome.lost.is_empty()).then_some("a lost record");
            ending = violated.chain(lost).collect::<Vec<_>>().join(", ");
            true
        });
        let ending = result.map_or_else(|why| why.to_string(), |()| ending);
        let (count, shortest) = endings.entry(ending).or_insert((0, script.clone()));
        *count += 1;
        if script.0.len() < shortest.0.len() {
            *shortest = script;
        }
    }
    for (ending, (count, shortest)) in &endings {
        if ending.is_empty() {
            println!("{count} scripts pass");
        } else {
            println!("{count} scripts end with {ending}; the shortest is {shortest:?}");
        }
    }
}
