//! Gives each judge a short history with its mistake, and one without.

use super::judge_trial;
use crate::judge::evidence::{
    Claims, Evidence, FinalGroup, FinalLog, FinalRecord, Observed, OffsetLookup, Process, Processed, RecordState,
    TrialClaims, Unstored,
};
use crate::judge::history::{Action, Content, Delivery, Event, Partition, Write};
use crate::judge::verdict::{Finding, Kind};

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

fn output(first: u32, value: &str) -> Action {
    match write(first, value) {
        Action::Write(write) => Action::Write(Write {
            partition: partition("out"),
            ..write
        }),
        other => other,
    }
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
        state: if value.starts_with("aborted") {
            RecordState::Aborted
        } else {
            RecordState::Plain
        },
        time_ms: 0,
    };
    FinalLog {
        records: (0..).zip(records).map(record).collect(),
        ..FinalLog::default()
    }
}

fn kinds(actions: &[Action], input: &[(u32, &str)], output: &[(u32, &str)], claims: &Claims) -> Vec<Kind> {
    let findings = findings(actions, input, output, (claims, &TrialClaims::default()));
    findings.iter().map(|finding| finding.kind).collect()
}

fn flow(text: &str) -> Claims {
    Claims {
        flows: vec![text.parse().expect("it is a flow")],
        ..Claims::default()
    }
}

/// Judges these actions a minute later. The logs are those of the topics `in` and `out`.
fn findings(
    actions: &[Action],
    input: &[(u32, &str)],
    output: &[(u32, &str)],
    (claims, of_trial): (&Claims, &TrialClaims),
) -> Vec<Finding> {
    let event = |(time_ms, action): (u64, &Action)| Event {
        time_ms,
        client: "c".to_owned(),
        life: 0,
        connection: 1,
        action: action.clone(),
    };
    let mut history: Vec<Event> = (0..).zip(actions).map(event).collect();
    // A member with a name that is a number stands for a switch to the process with this number, two seconds later.
    let (mut life, mut delay_ms) = (0, 0);
    for event in &mut history {
        if let Action::Member(name) = &mut event.action {
            life = std::mem::replace(name, "g".to_owned()).parse().expect("it is a number");
            delay_ms += 2_000;
        }
        (event.life, event.time_ms) = (life, event.time_ms + delay_ms);
    }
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
    judge_trial(&evidence, claims, of_trial).findings
}

#[test]
fn a_write_that_is_dropped_as_a_duplicate_is_not_blamed_on_a_truncation() {
    let mut actions = [write(1, "a"), write(2, "b"), ack(2, 0)];
    for action in &mut actions {
        if let Action::Write(write) = action {
            (write.acks, write.is_idempotent) = (-1, true);
        }
    }
    for (stored, cause) in [((1, "a"), "sequence numbers"), ((3, "c"), "truncated")] {
        let found = findings(&actions, &[stored], &[], (&Claims::default(), &TrialClaims::default()));
        let lost = found.iter().find(|finding| finding.kind == Kind::Lost);
        assert!(lost.is_some_and(|lost| lost.cause.contains(cause)), "{found:?}");
    }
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
    let check = |text: &str, actions: &[Action], output: &[(u32, &str)]| kinds(actions, &two, output, &flow(text));
    let outputs = [(5, "sent o-11"), (6, "sent o-12"), (7, "sent o-12")];
    let (plain, redelivered) = ([read(0, 2), commit(2)], [read(0, 2), read(1, 2), commit(2)]);
    assert_eq!(check("in:out", &plain, &outputs[..2]), []);
    assert_eq!(check("in:out", &plain, &outputs[..1]), [Kind::NotProcessed]);
    assert_eq!(check("in:out", &plain, &outputs), [Kind::ProcessedTwice]);
    assert_eq!(check("in:out", &redelivered, &outputs), []);
    let set_back = [read(0, 2), commit(2), commit(1), read(1, 2), commit(2)];
    assert_eq!(check("in:out", &set_back, &outputs), []);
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

#[test]
fn a_list_names_each_processed_input_by_its_value_a_word_or_its_place() {
    let check = |actions: &[Action], lines: &[&str], is_once| {
        let of_trial = TrialClaims {
            processed: Some(Processed {
                lines: lines.iter().map(ToString::to_string).collect(),
                topics: ["in".to_owned()].into(),
                is_once,
            }),
            ..TrialClaims::default()
        };
        let findings = findings(
            actions,
            &[(1, "o-11"), (2, "o-12")],
            &[],
            (&Claims::default(), &of_trial),
        );
        findings.iter().map(|finding| finding.kind).collect::<Vec<_>>()
    };
    let (plain, redelivered) = ([read(0, 2), commit(2)], [read(0, 2), read(1, 2), commit(2)]);
    for whole in [["o-11", "o-12"], ["11|paid", "12|paid"], ["in-0@0", "in-0@1"]] {
        assert_eq!(check(&plain, &whole, true), []);
        assert_eq!(check(&plain, &whole[..1], false), [Kind::NotProcessed]);
    }
    assert_eq!(check(&redelivered, &["11", "12", "12"], false), []);
    assert_eq!(check(&redelivered, &["11", "12", "12"], true), [Kind::ProcessedTwice]);
    // Without commits, only a later output shows that the program has moved on.
    assert_eq!(check(&plain[..1], &["11"], false), []);
    assert_eq!(check(&plain[..1], &["12"], false), [Kind::NotProcessed]);
}

#[test]
fn an_output_for_an_aborted_input_breaks_the_promise_of_exactly_once() {
    let (input, actions) = ([(1, "o-11"), (2, "aborted-12")], [read(0, 2), commit(2)]);
    let outputs = [(5, "sent 11"), (6, "sent 12")];
    assert_eq!(kinds(&actions, &input, &outputs[..1], &flow("in:out:once")), []);
    assert_eq!(
        kinds(&actions, &input, &outputs, &flow("in:out:once")),
        [Kind::ProcessedAborted]
    );
    assert_eq!(kinds(&actions, &input, &outputs, &flow("in:out")), []);
}

#[test]
fn a_reset_after_an_unstable_offset_names_the_defect_of_the_client() {
    let unstable = Action::Unstable {
        group: "g".to_owned(),
        partition: partition("in"),
    };
    let names_defect = |actions: &[Action]| {
        let (input, outputs) = ([(1, "o-11"), (2, "o-12")], [(5, "11"), (6, "12"), (7, "12")]);
        let findings = findings(actions, &input, &outputs, (&flow("in:out"), &TrialClaims::default()));
        assert_eq!((findings.len(), findings[0].kind), (1, Kind::ProcessedTwice));
        findings[0].cause.contains("librdkafka")
    };
    assert!(names_defect(&[read(0, 2), commit(2), unstable, read(1, 2)]));
    assert!(!names_defect(&[read(0, 2), commit(2), read(1, 2)]));
}

#[test]
fn a_record_that_one_judge_has_reported_gives_no_second_finding() {
    let confirmed = Claims {
        confirmed: Some(vec![("a".to_owned(), 0), ("b".to_owned(), 0)]),
        ..Claims::default()
    };
    assert_eq!(
        kinds(&[write(1, "a"), ack(1, 0), read(0, 1)], &[(2, "b")], &[], &confirmed),
        [Kind::Lost]
    );

    let three = [(1, "o-11"), (2, "o-12"), (3, "o-13")];
    let skipping = [read(0, 1), read(2, 3), commit(3)];
    assert_eq!(
        kinds(&skipping, &three, &[(5, "11"), (6, "13")], &flow("in:out")),
        [Kind::Skipped]
    );

    let retried = [read(0, 2), output(6, "12"), output(7, "12"), ack(7, 2), commit(2)];
    let stored = [(5, "11"), (6, "12"), (7, "12")];
    assert_eq!(
        kinds(&retried, &three[..2], &stored, &flow("in:out")),
        [Kind::StoredTwice]
    );
    let lost = [read(0, 2), output(6, "12"), ack(6, 1), commit(2)];
    assert_eq!(kinds(&lost, &three[..2], &stored[..1], &flow("in:out")), [Kind::Lost]);
}

#[test]
fn a_former_member_may_read_on_behind_the_commit_of_its_successor() {
    let process = |life: u32| Action::Member(life.to_string());
    let (input, outputs) = ([(1, "o-11"), (2, "o-12")], [(5, "11"), (6, "12"), (7, "12")]);
    let taken_over = [process(1), read(0, 1), commit(1), process(2), read(1, 2), commit(2)];
    let check = |text, next: &[Action]| {
        kinds(
            &[&taken_over[..], next, &[read(1, 2)]].concat(),
            &input,
            &outputs,
            &flow(text),
        )
    };
    let (former_member, new_member, late_member) = ([process(1), process(1)], [process(3)], [process(3), process(3)]);
    assert_eq!(check("in:out", &former_member), []);
    assert_eq!(check("in:out:once", &former_member), [Kind::ProcessedTwice]);
    assert_eq!(check("in:out", &new_member), []);
    assert_eq!(check("in:out", &late_member), [Kind::ProcessedTwice]);
}

/// Returns what `sim test --kafka` sees of a program with one process, which ends at this time.
fn observed(end_ms: Option<u64>) -> Observed {
    let process = Process {
        name: "instance 0".to_owned(),
        end: end_ms.map(|time_ms| (time_ms, "was killed".to_owned())),
        calls_commit: true,
    };
    Observed {
        processes: [(0, process)].into(),
        sends: Some(Vec::new()),
        ..Observed::default()
    }
}

fn lookup(time_ms: u64, life: u32, offset: i64) -> OffsetLookup {
    OffsetLookup {
        time_ms,
        life,
        partition: partition("in"),
        offset,
    }
}

fn causes(actions: &[Action], output: &[(u32, &str)], claims: &Claims, observed: Observed) -> Vec<String> {
    let of_trial = TrialClaims {
        observed,
        ..TrialClaims::default()
    };
    let findings = findings(actions, &[(1, "o-11"), (2, "o-12")], output, (claims, &of_trial));
    findings.into_iter().map(|finding| finding.cause).collect()
}

#[test]
fn a_missing_output_is_explained_by_the_history_of_its_record() {
    let cause = |actions: &[Action], observed| causes(actions, &[(5, "11")], &flow("in:out"), observed).concat();
    let mut sent = observed(None);
    sent.sends = Some(vec![Unstored {
        time_ms: 0,
        life: 0,
        topic: "out".to_owned(),
        key: "key".to_owned(),
        value: "12".to_owned(),
        digest: content("12").digest,
    }]);
    let refusal = Action::Refused {
        write: 6,
        error: "NOT_ENOUGH_REPLICAS".to_owned(),
        is_retriable: true,
    };
    assert_eq!(
        cause(&[read(0, 2), output(6, "12"), refusal, commit(2)], sent.clone()),
        "the program has moved on, but out has no record for them. The first of them is in-0@1. At 0.0 s, instance 0 fetched it. \
         Then instance 0 passed its output to send(). Then the only attempt to write its output failed with NOT_ENOUGH_REPLICAS. \
         Then instance 0 committed offset 2. Move on from a record only after the send of its output has succeeded"
    );
    let silent = [read(0, 2), commit(2)];
    let again = [read(0, 2), read(1, 2), commit(2)];
    assert!(cause(&again, sent.clone()).contains("its state had already counted the record as done"));
    assert!(cause(&silent, sent).contains("no write with it ever reached a broker"));
    assert!(cause(&silent, observed(None)).contains("No output was sent for it. The process kept running"));
    assert!(cause(&silent, observed(Some(700))).contains("At 0.7 s, instance 0 was killed. No output was sent"));
    let mut automatic = observed(None);
    automatic
        .processes
        .values_mut()
        .for_each(|process| process.calls_commit = false);
    assert!(cause(&silent, automatic).contains("enable.auto.commit=true"));
    assert!(cause(&silent, Observed::default()).contains("client `c` fetched it"));
}

#[test]
fn a_rebalance_explains_a_second_read_behind_a_commit() {
    let (actions, outputs) = (
        [read(0, 2), commit(1), commit(2), read(1, 2)],
        [(5, "11"), (6, "12"), (7, "12")],
    );
    let mut rebalanced = observed(None);
    rebalanced.lookups = vec![lookup(1, 0, 1)];
    assert_eq!(causes(&actions, &outputs, &flow("in:out"), observed(None)).len(), 1);
    assert_eq!(causes(&actions, &outputs, &flow("in:out"), rebalanced.clone()), [""; 0]);
    let once = causes(&actions, &outputs, &flow("in:out:once"), rebalanced);
    assert!(once.concat().contains("a rebalance assigned in-0 to instance 0 again"));
}

#[test]
fn a_skip_is_explained_by_the_committed_offset_that_the_member_was_told() {
    let cause = |offset| {
        let mut seen = observed(None);
        seen.lookups = vec![lookup(2_000, 1, offset)];
        let actions = [
            Action::Member("0".to_owned()),
            read(0, 0),
            Action::Member("1".to_owned()),
            read(1, 2),
        ];
        causes(&actions, &[], &Claims::default(), seen).concat()
    };
    assert!(cause(-1).contains("Set auto.offset.reset=earliest"));
    assert!(cause(1).contains("was ahead of all fetches"));
    assert!(cause(0).contains("has called a seek"));
}

#[test]
fn a_restarted_outbox_may_send_a_record_again() {
    let process = |life: u32| Action::Member(life.to_string());
    let check = |text, sender| {
        let actions = [
            process(1),
            read(0, 2),
            commit(2),
            write(6, "12 a"),
            process(sender),
            write(7, "12 b"),
        ];
        kinds(
            &actions,
            &[(1, "o-11"), (2, "o-12")],
            &[(5, "11"), (6, "12 a"), (7, "12 b")],
            &flow(text),
        )
    };
    assert_eq!(check("in:out", 2), []);
    assert_eq!(check("in:out:once", 2), [Kind::ProcessedTwice]);
    assert_eq!(check("in:out", 1), [Kind::ProcessedTwice]);
}

#[test]
fn a_loss_in_a_topic_with_one_replica_is_blamed_on_that() {
    let mut seen = observed(None);
    seen.unreplicated.insert("in".to_owned());
    let cause = causes(&[write(9, "a"), ack(9, 5)], &[], &Claims::default(), seen);
    assert!(cause.concat().starts_with("in has one replica"));
}

#[test]
fn the_mistakes_of_a_transactional_program_have_their_own_advice() {
    let in_transaction = |first, value| match output(first, value) {
        Action::Write(write) => Action::Write(Write {
            is_transactional: true,
            ..write
        }),
        other => other,
    };
    let aborted = [read(0, 2), in_transaction(6, "12"), commit(2)];
    let mut seen = observed(None);
    seen.sends = None;
    seen.processes
        .values_mut()
        .for_each(|process| process.calls_commit = false);
    let cause = causes(&aborted, &[(5, "11")], &flow("in:out"), seen.clone()).concat();
    assert!(cause.contains("seek back to the committed offsets"), "{cause}");

    let cause = |first: [Action; 2]| {
        let actions = [
            &[read(0, 2)],
            &first[..],
            &[read(1, 2), in_transaction(7, "12 b"), commit(2)],
        ]
        .concat();
        let outputs = [(5, "11"), (6, "12 a"), (7, "12 b")];
        causes(&actions, &outputs, &flow("in:out:once"), seen.clone()).concat()
    };
    assert!(cause([in_transaction(6, "12 a"), commit(1)]).contains("plus one"));
    assert!(cause([commit(1), in_transaction(6, "12 a")]).contains("not atomic"));
}
