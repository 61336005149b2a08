//! When a timed run ends: at the limit of a counter, at its bound, or when its cluster has settled.

use models::state::slots::Value;
use models::terms::ids::{COUNTER_MAX, LeaderEpoch, Offset, RecordId};
use models::world::limits::Counter;
use sim_cluster::Ended;
use sim_core::Span;

use super::{events, line, played, violated};

#[test]
fn a_quorum_gets_a_leader_after_more_than_255_elections() {
    let played = played("many-elections", None, 0);
    let epoch_of_leader = |value: &Value| match value {
        Value::RaftManager(manager) if manager.member.leads() => Some(manager.member.epoch().0),
        _ => None,
    };
    let epoch = played.values.iter().find_map(epoch_of_leader);

    assert!(epoch.is_some_and(|epoch| epoch > 255), "{epoch:?}");
    assert_eq!((played.ended, violated(&played)), (Ended::Quiet, None));
}

#[test]
fn a_run_stops_at_the_limit_of_a_counter_and_names_it() {
    let played = played("last-epoch", None, 0);

    assert_eq!(played.ended, Ended::Exhausted(Counter::ControllerEpoch));
    assert!(line(&events(&played), "the controller epoch has reached its limit").is_some());
}

#[test]
fn the_counters_of_a_replica_are_watched() {
    let played = played("stopping-follower", None, 0);
    let counters = |change: &dyn Fn(&mut Value)| {
        let mut values = played.values.clone();
        values.iter_mut().for_each(change);
        values.iter().find_map(Counter::exhausted_in)
    };
    let with_log = |start: u32, record: u32| {
        counters(&|value| {
            if let Value::Log(log) = value {
                log.begin_at(Offset(start));
                log.append_as_leader(LeaderEpoch(1), [RecordId(record)].into_iter().collect());
            }
        })
    };
    let with_epoch = |epoch: u32| {
        counters(&|value| {
            if let Value::Replica(replica) = value {
                replica.leader_epoch = LeaderEpoch(epoch);
            }
        })
    };

    assert_eq!(with_log(COUNTER_MAX - 2, COUNTER_MAX - 1), None);
    assert_eq!(with_log(COUNTER_MAX - 1, 1), Some(Counter::Offset));
    assert_eq!(with_log(5, COUNTER_MAX), Some(Counter::Records));
    assert_eq!(with_epoch(COUNTER_MAX - 1), None);
    assert_eq!(with_epoch(COUNTER_MAX), Some(Counter::LeaderEpoch));
}

#[test]
fn the_bound_on_time_is_only_a_maximum() {
    let played = played("time-bound", None, 0);

    assert_eq!(played.ended, Ended::Quiet);
    assert!(played.time < Span::from_s(60));
}

#[test]
fn a_cluster_settles_although_its_paused_leader_has_an_isr_check_ahead() {
    assert_eq!(played("paused-before-isr-check", None, 0).ended, Ended::Quiet);
}

#[test]
fn a_cluster_has_not_settled_while_a_broker_retries_its_controlled_shutdown() {
    let played = played("last-replica-stops-zk", None, 0);

    assert_eq!(violated(&played), None);
    assert!(line(&events(&played), "broker 2 has stopped").is_some());
}
