//! Stored sessions, and their traces.

use std::path::Path;

use sim_core::Span;
use sim_formats::scenario::config_value::ConfigValue;
use wire::{Options, Session, Window};

use crate::client::{Client, quick, with_orders};

/// Acknowledges a record, and kills two leaders before their followers learn the high watermark (KIP-101). Returns the violations.
fn lose_two_leaders(preset: &str, session: &Path) -> Vec<String> {
    let mut options = Options {
        session: Some(session.to_owned()),
        ..quick()
    };
    options.scenario.preset = preset.to_owned();
    // Followers get the high watermark only with the response to their next fetch.
    for (name, value) in [
        ("replica.fetch.wait.max.ms", "1000000"),
        ("replica.lag.time.max.ms", "2000000"),
    ] {
        options
            .scenario
            .settings
            .insert(name.to_owned(), ConfigValue::of_text(value));
    }
    let cluster = with_orders(options);
    assert_eq!(Client::to(&cluster, 1).put(&["precious"]), Ok(0));
    cluster
        .run("docker kill kafka1\n.cut kafka2 kafka3\n.wait until orders-0 has leader 2")
        .unwrap();
    cluster
        .run("docker kill kafka2\n.wait until orders-0 has leader 3")
        .unwrap();
    cluster.status().unwrap().violations
}

#[test]
fn the_trace_of_a_session_ends_with_the_violation_that_the_server_has_printed() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("run.session");
    let violations = lose_two_leaders("hw-truncation", &path);
    assert!(
        violations
            .iter()
            .any(|line| line.starts_with("no-committed-loss: m1 \"precious\" was acknowledged")),
        "{violations:?}"
    );
    let text = std::fs::read_to_string(&path).unwrap();
    let violated = Session::parse(&text).unwrap().trace().unwrap().header.violated.unwrap();
    assert!(violations[0].starts_with(&violated.property), "{violated:?}");

    assert_eq!(lose_two_leaders("kraft-4.4", &path), [""; 0]);
    let text = std::fs::read_to_string(&path).unwrap();
    assert_eq!(Session::parse(&text).unwrap().trace().unwrap().header.violated, None);
}

/// A file that an earlier build has written must stay readable.
#[test]
fn a_stored_session_still_shows_its_violation() {
    let text = include_str!("../lost-record.session");
    let violated = Session::parse(text).unwrap().trace().unwrap().header.violated.unwrap();
    assert_eq!(
        (violated.property.as_str(), violated.about.as_str()),
        ("isr-complete", "m1")
    );
}

#[test]
fn a_damaged_session_names_its_line_and_an_incomplete_one_is_read() {
    let text = include_str!("../lost-record.session");
    let refusal = |text: &str| Session::parse(text).and_then(|session| session.trace()).unwrap_err().0;
    assert!(Session::parse(&text[..text.len() - 4]).is_ok());
    assert!(Session::parse(&text.replace('\n', "\r\n")).is_ok());
    assert_eq!(
        refusal(&text.replace("\"session\":1", "\"session\":3")),
        "the session has format 3, and this build reads formats 1 to 2"
    );
    let header = text.lines().next().unwrap();
    assert!(refusal(&format!("{header}\n[0,\"rain\"]\n")).starts_with("line 2 of the session is wrong"));
    for input in [
        r#"{"relay":[9,0,{"EndOffset":null}]}"#,
        r#"{"relay":[1,0,{"Produce":{"first":1,"count":0,"acks":"All","sequence":"Next"}}]}"#,
        r#"{"admin":{"elect":[999,"Preferred"]}}"#,
    ] {
        assert_eq!(
            refusal(&format!("{header}\n[0,{input}]\n")),
            "line 2 of the session does not fit its cluster"
        );
    }
}

#[test]
fn a_fault_that_moves_before_the_request_saves_its_record() {
    let session = Session::parse(include_str!("../lost-record.session")).unwrap();
    assert!(session.outcome().unwrap().violation.is_some());
    let earlier = session
        .with_moved_faults(0)
        .filter(|(what, _)| what.starts_with("`docker kill kafka1`") && what.ends_with("earlier"));
    assert!(
        earlier
            .take(20)
            .any(|(_, moved)| moved.outcome().unwrap().violation.is_none())
    );
}

#[test]
fn a_window_has_the_steps_of_the_whole_trace_although_the_cluster_grows_in_it() {
    let session = Session::parse(include_str!("../lost-record.session")).unwrap();
    let create = "kafka-topics --create --topic later --partitions 2 --replication-factor 1";
    let session = session.with_command(Span::from_s(8), create).unwrap();
    let whole = session.trace().unwrap();
    for from in [0, 1, 6, 7, 9].map(Span::from_s) {
        let window = Window {
            from: Some(from),
            ..Window::default()
        };
        let excerpt = session.excerpt(&window).unwrap();
        assert_eq!(excerpt.trace.decisions(), whole.decisions()[excerpt.extent.skipped..]);
        assert_eq!(excerpt.trace.header.violated.unwrap().about, "m1");
    }
}

#[test]
fn the_window_of_a_record_reaches_from_its_request_to_the_leader_without_it() {
    let session = Session::parse(include_str!("../lost-record.session")).unwrap();
    let extent = |record: Option<&str>| {
        let window = Window {
            record: record.map(str::to_owned),
            ..Window::default()
        };
        session.excerpt(&window).map(|excerpt| excerpt.extent)
    };
    let found = extent(Some("m1")).unwrap();
    assert_eq!(
        (found.from.as_us(), found.to.unwrap().as_us() / 1_000_000),
        (5_699_329, 22)
    );
    assert!(found.loss.as_ref().unwrap().promised);
    assert_eq!(
        [extent(Some("orders-0@0")), extent(None)],
        [Ok(found.clone()), Ok(found)]
    );
    assert!(extent(Some("m2")).is_err() && extent(Some("orders-0@1")).is_err());
}

#[test]
fn a_branch_drops_or_adds_one_command() {
    let session = Session::parse(include_str!("../lost-record.session")).unwrap();
    let branch = session.without_command(Span::from_us(6_080_000)).unwrap();
    let stored = Session::parse(&branch.to_text()).unwrap();
    assert_eq!(stored.commands().count(), session.commands().count() - 1);
    let healed = session
        .with_command(Span::from_ms(5_600), "docker kill kafka2")
        .unwrap();
    assert_eq!(
        healed.outcome().unwrap().to_string(),
        "0 acknowledged records missing at the end"
    );
    assert!(session.with_command(Span::from_s(1), "docker kill kafka9").is_err());
}
