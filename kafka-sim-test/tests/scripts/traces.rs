//! Checks that the trace of a failed property shows that failure, with the user's settings and few steps.

use kafka_sim_test::prelude::*;
use scenarios::diagnosis::answer::timed;
use sim_formats::trace::TraceFile;

use crate::saved_file;

/// Returns the lines with which `sim replay` begins for the trace of a failure, as one line, and the number of steps.
fn replay(model: &Model, script: &Script, property: impl FnOnce(&Outcome) -> bool) -> (String, usize) {
    let report = model.check(script, property).unwrap_err().to_string();
    assert!(report.contains("see it        sim replay "), "{report}");
    let trace = TraceFile::parse("saved.trace.ron", &saved_file(&report)).unwrap();
    let parting = trace.reach(&trace.built().unwrap(), &[]).parting;
    assert!(parting.is_none(), "{parting:?}");
    let heading = timed::text::heading(&timed::of_trace(&trace), &trace.scenario);
    let text = Vec::from_iter(heading.iter().map(ToString::to_string)).join(" ");
    (Vec::from_iter(text.split_whitespace()).join(" "), trace.steps.len())
}

fn replay_of_loss(model: &Model, actions: &[Action]) -> (String, usize) {
    let script = Script::of(actions.iter().map(|action| (Moment::AtOnce, *action)));
    replay(model, &script, |outcome| outcome.lost.is_empty())
}

#[test]
fn a_loss_with_acks_1_has_that_setting_and_a_few_steps() {
    let model = Model::newest().set("acks", "1");
    let (heading, steps) = replay_of_loss(&model, &[Action::Write, Action::Isolate(Role::Leader)]);
    assert!(
        heading.starts_with("verdict LOST: m1 was acknowledged, and is gone (allowed: acks=1)"),
        "{heading}"
    );
    assert!(
        heading.contains("3 replicas, acks=1, min.insync.replicas=2"),
        "{heading}"
    );
    assert!(steps <= 10, "{steps}");
}

#[test]
fn a_loss_with_acks_0_is_shown_although_no_broker_has_acknowledged_the_record() {
    let model = Model::newest().set("acks", "0");
    let (heading, steps) = replay_of_loss(&model, &[Action::Kill(Role::Leader), Action::Write]);
    assert!(
        heading.starts_with("verdict LOST: m1 was sent with acks=0"),
        "{heading}"
    );
    assert!(heading.contains("3 replicas, acks=0"), "{heading}");
    assert!(steps <= 25, "{steps}");
}

#[test]
fn the_settings_of_the_topic_and_of_an_idempotent_producer_are_shown() {
    let model = Model::newest()
        .replicas(2)
        .set("min.insync.replicas", "1")
        .set("enable.idempotence", "true");
    let actions = [
        Action::StopFollowers { except: 0 },
        Action::Write,
        Action::LoseDisk(Role::Leader),
    ];
    let (heading, steps) = replay_of_loss(&model, &actions);
    assert!(heading.contains("(allowed: a single in-sync replica)"), "{heading}");
    assert!(
        heading.contains("2 replicas, acks=all, min.insync.replicas=1, enable.idempotence=true"),
        "{heading}"
    );
    assert!(steps <= 30, "{steps}");
}

#[test]
fn the_trace_of_a_bug_goes_on_past_the_first_violation_to_the_loss() {
    let script = Script::of([
        (Moment::AtOnce, Action::Write),
        (Moment::AtOnce, Action::Kill(Role::Leader)),
        (Moment::Next(Change::Leader, 1), Action::Kill(Role::Leader)),
    ]);
    let model = Model::preset("hw-truncation");
    let (heading, steps) = replay(&model, &script, |outcome| outcome.lost.is_empty());
    assert!(
        heading.starts_with("verdict LOST: m1 was acknowledged, and is gone (known bug KIP-101"),
        "{heading}"
    );
    assert!(steps <= 15, "{steps}");
}

#[test]
fn a_partition_that_stays_without_a_leader_is_shown() {
    let script = Script::of([
        (Moment::AtOnce, Action::Write),
        (Moment::Settled, Action::Isolate(Role::Leader)),
        (Moment::Next(Change::Leader, 1), Action::LoseDisk(Role::Leader)),
        (Moment::Next(Change::Leader, 1), Action::LoseDisk(Role::Leader)),
    ]);
    let (heading, steps) = replay(&Model::release("3.9"), &script, |outcome| outcome.lost.is_empty());
    assert!(
        heading.contains("STUCK") && heading.contains("late-directory"),
        "{heading}"
    );
    assert!(steps <= 70, "{steps}");
}

#[test]
fn a_record_that_is_stored_twice_is_shown() {
    let script = Script::of([
        (Moment::AtOnce, Action::PauseFollowers { except: 0 }),
        (Moment::AtOnce, Action::Write),
        (Moment::AtOnce, Action::Heal),
        (Moment::Settled, Action::CutFollowers { except: 1 }),
        (Moment::AtOnce, Action::Write),
    ]);
    let (heading, _) = replay(&Model::newest(), &script, |outcome| {
        outcome.stored.len() <= outcome.written.len()
    });
    assert!(heading.starts_with("verdict DUPLICATED: m"), "{heading}");
}
