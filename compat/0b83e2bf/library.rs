//! Uses the Rust API that is new in release 0b83e2bf. The test program of `api-user-fddcc47c` includes this file.

use kafka_sim_test::prelude::*;
use scenarios::scenario::schema::{Client, Control, FailOn, Scenario, Topic};
use scenarios::testing::{Subject, check_seeds};

// The paths are relative to that package. Without `fail_on`, the field of this scenario would fail the test for its allowed loss.
scenarios::sim_test!(
    "../../0b83e2bf/stored/scenarios/any-loss.ron",
    seeds = 0..8,
    fail_on = new
);
scenarios::sim_test!(no_bug: "../../0b83e2bf/stored/scenarios/any-loss.ron", seeds = 0..8, fail_on = bug);
scenarios::sim_test!(no_loss: "../../0b83e2bf/stored/scenarios/pair.ron", seeds = 0..8, fail_on = any);

#[test]
fn a_scenario_in_code_has_a_threshold() {
    let mut scenario = Scenario::new("two-brokers", Control::kraft([101]), [1, 2]);
    scenario.topics = vec![Topic::new("t", [[1, 2]]).with("min.insync.replicas", 1)];
    scenario.clients = vec![Client::producer("c1", "t", 1)];
    scenario.faults.kill = 1;
    scenario.fail_on = Some(FailOn::New);
    check_seeds(&scenario, 0..4);
    check_seeds(Subject::from(&scenario).fail_on(FailOn::Bug), 0..4);
}

#[test]
fn a_model_takes_the_settings_of_the_producer() {
    let script = Script::of([(Moment::AtOnce, Action::Write)]);
    for (name, value) in [
        ("acks", "1"),
        ("enable.idempotence", "true"),
        ("retries", "0"),
        ("max.in.flight.requests.per.connection", "1"),
        ("replication.factor", "4"),
    ] {
        let checked = Model::newest()
            .set(name, value)
            .check(&script, |outcome| outcome.stored == ["v1"]);
        checked.unwrap_or_else(|failure| panic!("{name}: {failure}"));
    }
}
