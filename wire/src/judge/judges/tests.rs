//! Gives each judge a short history with its mistake, and one without.

use super::judge;
use crate::judge::evidence::{Claims, Evidence, FinalGroup, FinalLog, FinalRecord, RecordState};
use crate::judge::history::{Action, Content, Delivery, Event, Partition, Write};
use crate::judge::verdict::Kind;

fn partition(topic: &str) -> Partition {
    Partition {
        topic: topic.to_owned(),
        number: 0,
        topic_id: 0,
    }
}

fn content(value: &str) -> Content {
    Content::of(Some(b"key"), Some(value.as_bytes()))
}

fn write(first: u32, value: &str) -> Action {
    Action::Write(Write {
        first,
        partition: partition("in"),
        acks: 1,
        is_idempotent: false,
        is_transactional: false,
        records: vec![content(value)],
    })
}

fn ack(write: u32, offset: i64) -> Action {
    Action::Acknowledged { write, offset }
}

fn read(from: i64, until: i64) -> Action {
    let batches = vec![(from as u32, from as u32 + 1)];
    Action::Read(Delivery {
        partition: partition("in"),
        from,
        until,
        batches,
        is_read_committed: true,
    })
}

fn commit(offset: i64) -> Action {
    Action::Commit {
        group: "g".to_owned(),
        partition: partition("in"),
        offset,
        error: None,
    }
}

fn log(records: &[(u32, &str)]) -> FinalLog {
    let record = |(offset, (id, value)): (i64, &(u32, &str))| FinalRecord {
        offset,
        id: *id,
        digest: content(value).digest,
        key: "key".to_owned(),
        value: (*value).to_owned(),
        state: RecordState::Plain,
        time_ms: 0,
    };
    FinalLog {
        records: (0..).zip(records).map(record).collect(),
        ..FinalLog::default()
    }
}

/// Judges these actions a minute later. The logs are those of the topics `in` and `out`.
fn kinds(actions: &[Action], input: &[(u32, &str)], output: &[(u32, &str)], claims: &Claims) -> Vec<Kind> {
    let event = |(time_ms, action): (u64, &Action)| Event {
        time_ms,
        client: "c".to_owned(),
        life: 0,
        connection: 1,
        action: action.clone(),
    };
    let history: Vec<Event> = (0..).zip(actions).map(event).collect();
    let mut group = FinalGroup {
        members: 1,
        calm_since_ms: Some(0),
        ..FinalGroup::default()
    };
    for action in actions {
        if let Action::Commit { partition, offset, .. } = action {
            group.committed.insert(partition.clone(), *offset);
        }
    }
    let evidence = Evidence {
        history: &history,
        logs: [(partition("in"), log(input)), (partition("out"), log(output))].into(),
        groups: [("g".to_owned(), group)].into(),
        now_ms: 60_000,
        healthy_since_ms: Some(0),
        ..Evidence::default()
    };
    judge(&evidence, claims)
        .findings
        .iter()
        .map(|finding| finding.kind)
        .collect()
}

#[test]
fn the_judges_of_producers_find_their_mistakes() {
    let check = |actions: &[Action], stored: &[(u32, &str)]| kinds(actions, stored, &[], &Claims::default());
    assert_eq!(check(&[write(1, "a"), ack(1, 0)], &[(1, "a")]), []);
    assert_eq!(check(&[write(1, "a"), ack(1, 0)], &[(2, "b")]), [Kind::Lost]);
    assert_eq!(check(&[write(1, "a"), write(2, "a"), ack(2, 0)], &[(1, "a")]), []);
    assert_eq!(
        check(&[write(1, "a"), write(2, "a"), ack(2, 1)], &[(1, "a"), (2, "a")]),
        [Kind::StoredTwice]
    );
    assert_eq!(
        check(
            &[write(1, "a"), ack(1, 0), write(2, "a"), ack(2, 1)],
            &[(1, "a"), (2, "a")]
        ),
        []
    );
    let overtaken = [write(1, "a"), write(2, "b"), ack(2, 0), write(3, "a"), ack(3, 1)];
    assert_eq!(check(&overtaken, &[(2, "b"), (3, "a")]), [Kind::Reordered]);
    assert_eq!(check(&overtaken[..3], &[(2, "b")]), [Kind::GivenUp]);
    assert_eq!(check(&overtaken[..1], &[]), []);
    let running = Claims {
        running_since_ms: Some(0),
        ..Claims::default()
    };
    assert_eq!(kinds(&overtaken[..1], &[], &[], &running), [Kind::Stalled]);
}

#[test]
fn the_judges_of_consumers_find_their_mistakes() {
    let three = [(1, "a"), (2, "b"), (3, "c")];
    let check = |actions: &[Action]| kinds(actions, &three, &[], &Claims::default());
    assert_eq!(check(&[read(0, 3), commit(3)]), []);
    assert_eq!(check(&[read(0, 1), read(2, 3), commit(3)]), [Kind::Skipped]);
    assert_eq!(check(&[read(0, 3), commit(1)]), [Kind::Stalled]);
    let truncated = kinds(&[write(1, "a"), read(0, 1)], &[(2, "b")], &[], &Claims::default());
    assert_eq!(truncated, [Kind::ReadThenTruncated]);
}

#[test]
fn a_flow_needs_an_output_for_each_input_and_allows_those_of_a_redelivery() {
    let two = [(1, "o-11"), (2, "o-12")];
    let check = |flow: &str, actions: &[Action], output: &[(u32, &str)]| {
        let claims = Claims {
            flows: vec![flow.parse().expect("it is a flow")],
            ..Claims::default()
        };
        kinds(actions, &two, output, &claims)
    };
    let outputs = [(5, "sent o-11"), (6, "sent o-12"), (7, "sent o-12")];
    let (plain, redelivered) = ([read(0, 2), commit(2)], [read(0, 2), read(1, 2), commit(2)]);
    assert_eq!(check("in:out", &plain, &outputs[..2]), []);
    assert_eq!(check("in:out", &plain, &outputs[..1]), [Kind::NotProcessed]);
    assert_eq!(check("in:out", &plain, &outputs), [Kind::ProcessedTwice]);
    assert_eq!(check("in:out", &redelivered, &outputs), []);
    assert_eq!(check("in:out:once", &redelivered, &outputs), [Kind::ProcessedTwice]);
}

#[test]
fn each_confirmation_needs_its_record() {
    let check = |lines: &[&str]| {
        let confirmed = Some(lines.iter().map(|line| ((*line).to_owned(), 0)).collect());
        kinds(
            &[],
            &[(1, "o-1")],
            &[],
            &Claims {
                confirmed,
                ..Claims::default()
            },
        )
    };
    assert_eq!(check(&["o-1"]), []);
    assert_eq!(check(&["o-1", "o-2"]), [Kind::ConfirmedNotStored]);
}
