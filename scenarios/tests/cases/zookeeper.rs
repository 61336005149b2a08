//! Cases about clusters with ZooKeeper.

use checker::properties::applies::Need;
use models::World;
use models::state::replica::Role;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Partition};
use sim_cluster::Entry;
use sim_cluster::play::Played;
use sim_core::Span;
use sim_formats::build::build;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Expectation;

use super::{events, line, played, scenario, violated};

/// Returns the time of the first line that contains these words.
pub(super) fn when(played: &Played, words: &str) -> Span {
    let at = played.entries.iter().find_map(|entry| match entry {
        Entry::Line { time, text, .. } if text.contains(words) => Some(*time),
        Entry::Line { .. } | Entry::Label { .. } => None,
    });
    at.unwrap_or_else(|| panic!("no line has `{words}`:\n{}", events(played)))
}

/// Whether a broker has a replica of the first partition at the end of a play.
fn has_replica(played: &Played, id: u32) -> bool {
    let mut world = World::new(&played.built.config);
    world.set_values(played.values.clone());
    match world.get(Slot::Replica(BrokerId(id), Partition(0))) {
        Value::Replica(replica) => replica.role != Role::Offline,
        other => panic!("the slot of a replica holds {other:?}"),
    }
}

#[test]
fn a_deleted_topic_takes_no_writes_while_a_broker_is_down() {
    let played = played("delete-topic-broker-down-zk", None, 0);
    for id in [1, 2] {
        let deleted = when(&played, &format!("broker {id} deletes its replica"));
        assert!(
            deleted < Span::from_s(41),
            "broker {id} deletes its replica after {deleted:?}"
        );
    }
    assert!(!events(&played).contains("b acknowledged"), "{}", events(&played));
}

#[test]
fn preferred_leaders_come_back_on_the_beat_of_the_controller() {
    // The cluster starts less than 20 s before the script. Its controller checks the leaders 5 s after its election,
    // then every 300 s.
    let back = when(&played("balancer-beat-zk", None, 0), "leader 3 -> 2");
    assert!(Span::from_s(284) < back && back < Span::from_s(306), "{back:?}");
    let back = when(&played("balancer-beat-failover-zk", None, 0), "leader 3 -> 2");
    assert!(Span::from_s(44) < back && back < Span::from_s(50), "{back:?}");
}

#[test]
fn a_cancelled_reassignment_leaves_a_replica_behind_in_2_8() {
    assert!(
        has_replica(&played("stray-replica-after-cancel-zk", None, 0), 3),
        "KAFKA-13972"
    );
    assert!(!has_replica(
        &played("stray-replica-after-cancel-zk", Some("zk-3.9"), 0),
        3
    ));
}

#[test]
fn a_write_at_a_removed_leader_waits_for_the_request_timeout_in_2_3() {
    let until = |preset| when(&played("produce-waits-at-removed-leader", preset, 0), "m1 given up");
    assert!(until(None) >= Span::from_s(30), "KAFKA-9198");
    assert!(until(Some("zk-2.5")) < Span::from_s(10));
}

#[test]
fn a_topic_whose_brokers_are_down_is_created_and_gets_a_leader_later() {
    let played = played("create-on-dead-brokers-zk", None, 0);
    assert!(
        when(&played, "leader none -> 3") > Span::from_s(30),
        "{}",
        events(&played)
    );
}

/// The `/controller` node names a broker that did not receive the response to its election.
#[test]
fn a_broker_that_was_elected_without_a_response_recognises_its_election() {
    let mut scenario = scenario("elected-controller-idle-zk");
    super::check_single_runs(&scenario, 470..480);
    let idle = ConfigValue::Text("off".to_owned());
    scenario.switches.insert("elected_controller_starts".to_owned(), idle);
    scenario.expect = Expectation::Violates("leader-returns".to_owned());
    super::check_single_runs(&scenario, 470..480);
}

#[test]
fn a_property_of_kraft_is_not_applicable_with_zookeeper() {
    let built = build(&scenario("property-not-asked"), None).expect("it can be simulated");
    let named: Vec<(&str, &str)> = built
        .not_applicable
        .iter()
        .map(|none| (none.name, none.reason))
        .collect();
    assert_eq!(named, [("isr-active", Need::Kraft.reason())]);
    assert!(built.checks_nothing());
}

/// KAFKA-14424.
#[test]
fn a_reassignment_cancelled_while_its_originals_are_down_leaves_no_electable_replica() {
    let name = "cancel-originals-down-zk";
    assert_eq!(violated(&played(name, None, 0)), Some("partition-recovers"));
    let mut repaired = scenario(name);
    let on = ConfigValue::Text("on".to_owned());
    repaired.switches.insert("reassignment_in_sync".to_owned(), on);
    assert_eq!(violated(&super::play_to_end(&repaired, 0)), None);
}

/// KIP-112. Whole servers of 3.9.1 make the same changes, and refuse the same three elections.
#[test]
fn a_broker_goes_on_without_a_failed_directory_whose_replica_is_never_elected() {
    let played = played("offline-directory-zk", None, 0);
    let events = events(&played);
    let changes = events.lines().filter(|line| line.contains(" -> "));
    let changes = changes.map(|line| Vec::from_iter(line.split_whitespace().skip(2)).join(" "));
    let of_kafka = [
        "t-0 leader 2 -> 3 epoch 0 -> 1 isr 2,3 -> 3",
        "u-0 epoch 0 -> 1 isr 2,3 -> 2",
        "t-0 leader 3 -> none epoch 1 -> 2",
        "u-0 leader 2 -> none epoch 1 -> 2",
        "u-0 leader none -> 2 epoch 2 -> 3",
        "t-0 leader none -> 3 epoch 2 -> 3",
        "u-0 isr 2 -> 2,3",
    ];
    assert_eq!(Vec::from_iter(changes), of_kafka, "{events}");
    assert_eq!(violated(&played), None);
}

#[test]
fn a_broker_halts_with_any_failed_directory_before_kip_112() {
    let events = events(&played("offline-directory-zk", Some("zk-0.11"), 0));
    assert!(line(&events, "broker 2 halts").is_some(), "{events}");
}

#[test]
fn a_broker_registers_again_after_its_zookeeper_server_has_died_during_its_pause() {
    let played = played("server-dies-in-pause-zk", None, 0);
    assert!(when(&played, "broker 2 registers") > Span::from_s(60));
    assert_eq!(violated(&played), None);
}

#[test]
fn a_zookeeper_request_is_sent_once() {
    super::check_single_runs(&scenario("repeated-zk-requests"), 6393..6394);
}

#[test]
fn a_closed_zookeeper_connection_carries_no_request() {
    super::check_single_runs(&scenario("repeated-zk-requests"), 12292..12293);
}

#[test]
fn a_write_to_a_topic_that_is_being_deleted_may_wait() {
    super::check_single_runs(&scenario("write-to-deleted-topic-zk"), 17875..17876);
}
