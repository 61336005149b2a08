//! Cases about leaders, followers and the KRaft controller.

use models::World;
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Offset, Partition};
use sim_cluster::play::Played;
use sim_core::Span;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Expectation;

use super::zookeeper::when;
use super::{events, line, play_to_end, played, scenario, violated};

/// Returns the log of `t-0` on a broker at the end of a run.
fn log(played: &Played, broker: u32) -> &Log {
    let wanted = Slot::Log(BrokerId(broker), Partition(0));
    let world = World::new(&played.built.config);
    let at = world
        .slots()
        .iter()
        .position(|slot| *slot == wanted)
        .expect("the broker has a replica");
    match &played.values[at] {
        Value::Log(log) => log,
        other => panic!("the slot of a log holds {other:?}"),
    }
}

/// KAFKA-6975.
#[test]
fn a_new_replica_begins_where_the_leaders_log_starts_inside_a_batch() {
    let played = played("deleted-inside-a-batch", None, 0);
    let events = events(&played);
    assert!(played.violation.is_none(), "{events}");
    assert!(line(&events, "t-0  isr 1 -> 1,2").is_some(), "{events}");
    let (leader, follower) = (log(&played, 1), log(&played, 2));
    assert_eq!((follower.start(), follower.end()), (Offset(1), Offset(3)));
    assert_eq!(follower.batches(), leader.batches(), "the batch is kept whole");
}

/// Kafka: `Partition.effectiveMinIsr`.
#[test]
fn a_leader_caps_min_insync_replicas_by_its_own_partition() {
    let events = events(&played("min-isr-by-partition", None, 0));
    assert!(line(&events, "NOT_ENOUGH_REPLICAS").is_some(), "{events}");
    assert!(!events.contains("after acknowledged"), "{events}");
}

/// Kafka: `Partition.updateFollowerFetchState`; KAFKA-13091.
#[test]
fn a_fetch_that_brings_nothing_new_leaves_the_high_watermark_alone() {
    let high_watermark = |preset| log(&played("high-watermark-2.8", preset, 0), 1).high_watermark();
    assert_eq!(high_watermark(None), Offset(1));
    assert_eq!(high_watermark(Some("zk-3.9")), Offset(2));
}

/// Recordings: `min-isr-topic-kraft-4.4` and `min-isr-cluster-kraft-4.4`.
#[test]
fn setting_min_isr_while_a_partition_has_no_leader_takes_away_who_may_be_elected() {
    for (name, stranded) in [
        ("min-isr-without-leader", "p0 has no leader"),
        ("min-isr-of-cluster-without-leader", "p0 has no leader"),
    ] {
        let found = played(name, None, 0);
        assert_eq!(violated(&found), Some("partition-recovers"), "{name}");
        let reason = &found.violation.expect("it is violated").failure.reason;
        assert!(reason.starts_with(stranded), "{name}: {reason}");
        for (switch, value) in [("elr_leaderless", "on"), ("elr", "off")] {
            let mut other = scenario(name);
            other
                .switches
                .insert(switch.to_owned(), ConfigValue::Text(value.to_owned()));
            assert_eq!(violated(&play_to_end(&other, 0)), None, "{name} with {switch}={value}");
        }
    }
}

/// From 4.0 on, elections happen every 300 s from the start of the controller. Before 4.0, they happen 300 s after the
/// imbalance.
#[test]
fn preferred_leaders_are_elected_at_fixed_times() {
    let back = |preset| when(&played("balancer-beat-kraft", Some(preset), 0), "leader 2 -> 1");
    // The cluster starts less than 20 s before the script.
    let beat = back("kraft-4.4");
    assert!(Span::from_s(280) < beat && beat <= Span::from_s(300), "{beat:?}");
    let later = back("kraft-3.9");
    assert!(Span::from_s(500) <= later && later < Span::from_s(501), "{later:?}");
}

/// Up to 4.2 `AssignReplicasToDirs` empties the ELR (apache/kafka#20716).
#[test]
fn a_reported_directory_empties_the_elr_up_to_4_2() {
    let empties = |preset| events(&played("reported-directory", Some(preset), 0)).contains("t-0  elr 2 -> none");
    assert_eq!(
        ["kraft-4.1", "kraft-4.2", "kraft-4.3"].map(empties),
        [true, true, false]
    );
}

/// Reads look up the end of the log twice only in 1.1 to 2.5.0 (KAFKA-9835).
#[test]
fn reads_stay_below_the_high_watermark_where_they_look_once() {
    let mut scenario = scenario("reads-below-hw-presets");
    let lost = scenario.expect.clone();
    for (preset, expect) in [
        ("hw-truncation", Expectation::Holds),
        ("kip-101", Expectation::Holds),
        ("kip-279", lost),
    ] {
        preset.clone_into(&mut scenario.preset);
        scenario.expect = expect;
        super::check_single_runs(&scenario, 0..100);
    }
}

/// Two commands suffice: the target 2, then 2,3 before broker 2 has copied any record. Kafka 4.3 then counts broker 2
/// as an old replica, and ends the move with broker 3 alone. The move needs as many new replicas in sync as old ones
/// leave, so no copy is lost. Kafka: `ReplicationControlManager.changePartitionReassignment`,
/// `PartitionReassignmentReplicas.isReassignmentCompleted`.
#[test]
fn a_replaced_target_counts_its_empty_replica_as_an_old_one() {
    let ended = "replicas 2,3,1 -> 2,3   adding 3 -> none   removing 1 -> none   isr 1 -> 3";
    let ends = |preset| events(&played("target-replaced-before-copy", Some(preset), 0)).contains(ended);
    assert_eq!(["kraft-4.2", "kraft-4.3", "kraft-4.4"].map(ends), [false, true, true]);
}
