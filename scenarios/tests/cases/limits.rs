//! Settings and scripts at the limits of the simulator.

use models::Kafka;
use models::config::TimeModel;
use models::terms::{self, Timer};
use sim_cluster::Ended;
use sim_cluster::play::Until;
use sim_core::Action;
use sim_core::trace::Decision;
use sim_formats::build::build;
use sim_formats::scenario::event::{Event, StopKind};
use sim_tools::ids::NodeId;

use super::{events, line, play_to_end, played, played_until, scenario, violated};

#[test]
fn a_session_that_ends_before_the_next_heartbeat_is_refused() {
    for (name, session, heartbeat) in [
        ("session-shorter-than-heartbeat", 1000, 2000),
        ("session-equals-heartbeat", 1000, 1000),
    ] {
        for pace in [None, Some(TimeModel::Clock), Some(TimeModel::Free)] {
            let refusal = build(&scenario(name), pace).err().expect("brokers lose their sessions");
            let text = refusal.to_string();
            for value in [
                format!("`broker.session.timeout.ms` is {session}"),
                format!("`broker.heartbeat.interval.ms` is {heartbeat}"),
            ] {
                assert!(text.contains(&value), "{name}: {text}");
            }
        }
    }
}

#[test]
fn a_lag_of_long_max_value_never_ends() {
    let never = played("lag-never", None, 0);
    assert_eq!(never.ended, Ended::Quiet);
    assert_eq!(line(&events(&never), "isr 1,2 -> 1"), None);
    let mut usual = scenario("lag-never");
    usual.settings.clear();
    let usual = events(&play_to_end(&usual, 0));
    assert!(line(&usual, "isr 1,2 -> 1").is_some(), "{usual}");
}

/// The work for each step must not grow with the cluster. Otherwise this test takes about a minute.
#[test]
fn a_cluster_of_thirty_brokers_with_large_ids_is_played() {
    let mut large = scenario("lag-never");
    let first = 2_147_483_600;
    large.settings.clear();
    large.brokers = (first..first + 30).map(NodeId).collect();
    large.topics[0].assignment = None;
    large.topics[0].partitions = Some(300);
    large.topics[0].replication = Some(3);
    large.clients.clear();
    large.script = vec![Event::Stop {
        at: None,
        broker: NodeId(first),
        how: StopKind::Clean,
    }];
    let played = play_to_end(&large, 0);
    assert_eq!((played.ended, violated(&played)), (Ended::Quiet, None));
    let events = events(&played);
    let moved = events.lines().filter(|line| line.contains("leader 2147483600 -> "));
    assert_eq!(moved.count(), 10, "{events}");
}

#[test]
fn two_days_without_work_are_skipped() {
    let played = played("long-wait", None, 0);
    assert_eq!((played.ended, played.not_played), (Ended::Quiet, 0));
    assert!(
        line(&events(&played), "172800.000s  kill broker 1").is_some(),
        "{}",
        events(&played)
    );
    let is_kill = |decision: &Decision<Kafka>| matches!(decision.action, Action::Environment(terms::Event::Kill(_)));
    let times_out = |decision: &Decision<Kafka>| matches!(decision.action, Action::Fire(_, Timer::Request));
    let mut before = played.decisions.iter().take_while(|decision| !is_kill(decision));
    assert!(!before.any(times_out), "a fetch in progress goes on");
}

/// Controllers of a quorum write to their log all the time.
#[test]
fn a_play_that_ends_before_its_script_counts_the_events_that_are_left() {
    let bounded = played("long-wait-quorum", None, 0);
    assert_eq!((bounded.ended, bounded.not_played), (Ended::Bound, 2));
    let asked_for = played_until("long-wait", None, 0, Until::Step(10));
    assert_eq!((asked_for.ended, asked_for.not_played), (Ended::Bound, 0));
}
