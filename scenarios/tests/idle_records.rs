//! An idle controller moves the end of the metadata log every 500 ms (KIP-835). Under two old rules, brokers wait for
//! that end. With several controllers, all brokers are one record behind, so an operation that needs a heartbeat takes
//! a minute, or forever.

use sim_cluster::play::{Options, Played, Until, event_lines, play};
use sim_formats::build::names;
use sim_formats::scenario::load::load;

/// Runs two brokers with a controller rule and a script.
fn played(controllers: &str, rule: &str, script: &str) -> Played {
    let text = format!(
        r#"(
    name: "idle",
    control: Kraft(controllers: [{controllers}]),
    brokers: [1, 2],
    topics: [(name: "t", assignment: [[1, 2]])],
    switches: {{{rule}}},
    script: [{script}],
)"#
    );
    let loaded = load("idle.ron", text.as_bytes(), &names()).map_err(|problems| problems[0].to_string());
    let scenario = loaded.expect("the sample is valid").scenario;
    let options = Options {
        seed: 0,
        until: Until::Quiet,
    };
    let played = play(&scenario, &options, None);
    played
        .map_err(|why| why.to_string())
        .expect("the sample can be simulated")
}

const QUORUM: &str = "101, 102, 103";

/// Returns the milliseconds from the request to stop broker 1, which leads, to its end.
fn shutdown_takes(controllers: &str, target: &str, after: &str) -> u64 {
    let script = format!(r#"Settle(), Wait("{after}"), Stop(broker: 1, how: Clean), Wait("60s")"#);
    let rule = format!(r#""shutdown_target": "{target}""#);
    let told = event_lines(&played(controllers, &rule, &script).entries);
    let at = |event: &str| {
        let line = told.lines().find(|line| line.ends_with(event));
        let line = line.unwrap_or_else(|| panic!("{event}: {told}"));
        let time = line.split_whitespace().nth(1).expect("a time in seconds");
        time.replace(['.', 's'], "").parse::<u64>().expect("milliseconds")
    };
    at("broker 1 has stopped") - at("stop broker 1 (clean)")
}

/// Range for the duration of a shutdown in milliseconds. Heartbeats of a broker are 2 s apart.
const TWO_HEARTBEATS: std::ops::Range<u64> = 2_000..2_010;

#[test]
fn a_shutdown_takes_two_heartbeats() {
    for controllers in ["101", QUORUM] {
        for after in ["100ms", "600ms", "1100ms", "1600ms"] {
            let takes = shutdown_takes(controllers, "fixed", after);
            assert!(TWO_HEARTBEATS.contains(&takes), "{controllers} {after}: {takes} ms");
        }
    }
}

#[test]
fn a_shutdown_whose_target_moves_takes_long_where_the_other_heartbeats_come_too_early() {
    assert!(TWO_HEARTBEATS.contains(&shutdown_takes(QUORUM, "moving", "600ms")));
    let takes = shutdown_takes(QUORUM, "moving", "1600ms");
    assert!(takes > 50_000, "KAFKA-14292: {takes} ms");
    // A single controller commits at once, so no broker is behind.
    assert!(TWO_HEARTBEATS.contains(&shutdown_takes("101", "moving", "1600ms")));
}

/// Returns the property that a run violates after a broker is killed and restarted.
fn comes_back(controllers: &str, target: &str) -> Option<String> {
    let rule = format!(r#""unfence_at": "{target}""#);
    let script = r#"Stop(broker: 1, how: Kill), Wait("10s"), Start(broker: 1), Wait("120s")"#;
    let violation = played(controllers, &rule, script).violation;
    violation.map(|violation| violation.property.to_string())
}

#[test]
fn a_broker_that_must_reach_the_end_of_the_log_is_never_unfenced() {
    assert_eq!(
        comes_back(QUORUM, "log-end").as_deref(),
        Some("isr-recovers"),
        "KAFKA-13959"
    );
    assert_eq!(comes_back(QUORUM, "registration"), None);
    assert_eq!(comes_back("101", "log-end"), None);
}
