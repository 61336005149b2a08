//! Runs the example `pair`, which the manual gives as a `sim_core::Model` of one's own.

#[path = "../examples/pair.rs"]
mod pair;

use checker::engine::SearchVerdict;
use pair::{Answering, verdict};

#[test]
fn a_response_after_the_copy_loses_nothing() {
    assert_eq!(verdict(Answering::AfterTheCopy), SearchVerdict::Holds);
}

#[test]
fn a_response_before_the_copy_loses_a_record_in_one_crash() {
    let SearchVerdict::Violated { property, trace } = verdict(Answering::AtOnce) else {
        panic!("the search has missed the loss");
    };
    let actions = Vec::from_iter(trace.iter().map(|decision| decision.action.to_string()));
    assert_eq!(property, "no-answered-loss");
    assert_eq!(actions, ["First: Write", "Crash"]);
}

#[test]
fn the_example_runs() {
    pair::main();
}
