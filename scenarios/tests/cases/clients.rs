//! Cases about requests and responses of clients.

use super::{events, line, played};

/// Kafka: `Metadata.lastSeenLeaderEpochs`.
#[test]
fn a_consumer_does_not_go_back_to_the_leader_of_an_older_epoch() {
    for seed in 0..4 {
        let played = played("client-keeps-leader-epoch", None, seed);
        let events = events(&played);
        assert!(played.violation.is_none(), "{events}");
        assert!(line(&events, "c: read b from t-0").is_some(), "{events}");
        assert!(!events.contains("out of range"), "{events}");
    }
}

/// Kafka: `Metadata.timeToNextUpdate`.
#[test]
fn a_client_asks_again_who_leads_when_its_metadata_is_too_old() {
    for seed in 0..2 {
        let events = events(&played("metadata-age", None, seed));
        let written = line(&events, "c1: late acknowledged at t-0");
        assert!(written.is_some(), "broker 2 leads since 15 minutes:\n{events}");
        let mut cuts = events.lines().filter(|line| line.contains("cuts its log"));
        assert!(!cuts.any(|line| line.contains("late")), "{events}");
    }
}

#[test]
fn a_write_is_repeated_until_the_delivery_timeout() {
    let events = events(&played("write-waits-a-minute", None, 0));
    let written = line(&events, "fresh client: a acknowledged at t-0 offset 0").expect("it is stored in the end");
    let seconds = written
        .split_whitespace()
        .nth(1)
        .and_then(|time| time.split('.').next());
    assert!(
        matches!(seconds, Some("66" | "67")),
        "soon after broker 2 is in sync again:\n{events}"
    );
}
