//! A timed run has the rules of Kafka that a search has, and the bugs of its release.

use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Offset, Partition};
use sim_formats::scenario::config_value::ConfigValue;

use super::deposed::second;
use super::{events, line, play_to_end, played, scenario};

/// Kafka: `ReplicaManager.applyLocalFollowersDelta`.
#[test]
fn a_broker_in_controlled_shutdown_stops_fetching() {
    let played = played("stopping-follower", None, 0);
    let world = played.world();
    let end = |id| match world.get(Slot::Log(BrokerId(id), Partition(0))) {
        Value::Log(log) => log.end(),
        other => panic!("the slot of a log holds {other:?}"),
    };

    assert_eq!([end(1), end(2)], [Offset(0), Offset(2)]);
}

#[test]
fn offsets_expire_in_a_rebalance_only_in_the_releases_with_kafka_13636() {
    for (release, expires) in [("zk-2.3", false), ("zk-2.5", true), ("zk-3.9", false)] {
        let lines = events(&played("expiry-in-rebalance", Some(release), 0));
        assert_eq!(
            line(&lines, "offsets have expired").is_some(),
            expires,
            "{release}\n{lines}"
        );
    }
}

/// This marker is the cause of the finding `half-commit`.
#[test]
fn a_restarted_coordinator_sends_markers_before_it_is_registered() {
    let lines_with = |early_coordinator: &str| {
        let mut scenario = scenario("restarted-coordinator");
        // The broker has to be back within its old session.
        scenario.costs.start.fixed = "1s".parse().ok();
        let value = ConfigValue::Text(early_coordinator.to_owned());
        scenario.switches.insert("early_coordinator".to_owned(), value);
        events(&play_to_end(&scenario, 0))
    };
    let (early, late) = (lines_with("on"), lines_with("off"));

    assert!(second(&early, "COMMIT acknowledged at t-1") < second(&early, "broker 1 is fenced"));
    assert!(second(&early, "COMMIT acknowledged at t-0") >= second(&early, "broker 1 serves"));
    assert_eq!(early.matches("broker 1 coordinates it now").count(), 1, "{early}");
    assert!(second(&late, "COMMIT acknowledged at t-1") >= second(&late, "broker 1 is fenced"));
}
