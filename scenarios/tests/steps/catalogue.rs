//! A `story.md` can show the steps of its regression test, which violate its property, and do not with its safeguard.

use std::fs;
use std::path::{Path, PathBuf};

use scenarios::bugs::{Bug, Catalogue};
use scenarios::builtin;
use sim_formats::scenario::changes::changed;
use sim_steps::export::steps_of;
use sim_steps::{STEPS_MAX, Verdict};

use super::{parse, play};
use crate::sample::sample;

fn bugs() -> Vec<Bug> {
    let mut bugs = Catalogue::embedded().unwrap().bugs;
    // A bug with a `story.steps` need not also show the steps of its regression test.
    bugs.retain(|bug| {
        fs::read_to_string(story(bug))
            .unwrap()
            .contains(&format!("```text {}.steps\n", bug.name))
    });
    assert!(bugs.len() > 150);
    bugs
}

fn story(bug: &Bug) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("bugs/{}/story.md", bug.name))
}

fn shown_steps(bug: &Bug) -> String {
    let story = fs::read_to_string(story(bug)).unwrap();
    let fence = format!("```text {}.steps\n", bug.name);
    let steps = story.split_once(&fence).and_then(|(_, rest)| rest.split_once("```"));
    steps.unwrap().0.to_owned()
}

#[test]
#[ignore = "slow"]
fn the_steps_in_each_story_violate_the_property_of_its_bug() {
    for bug in bugs() {
        let (steps, played) = play(&shown_steps(&bug));
        assert_eq!(
            played.verdict,
            Verdict::AsExpected,
            "{}: {}",
            bug.name,
            steps.summary(&played)
        );
        let violated = played.trace.header.violated.map(|violated| violated.property);
        assert_eq!(violated.as_ref(), Some(&bug.card.property), "{}", bug.name);
    }
}

#[test]
#[ignore = "slow"]
fn with_the_safeguard_the_steps_of_a_bug_do_not_violate_it() {
    // An accepted risk may have no safeguard.
    let curable = bugs().into_iter().filter(|bug| !bug.card.safeguard.is_empty());
    let can_still_happen = |bug: &Bug| {
        let steps = parse(&shown_steps(bug));
        let fixed = steps.play(&changed(&steps.scenario, &bug.card.safeguard), STEPS_MAX);
        fixed.unwrap().obstacle.is_none()
    };
    let uncured = Vec::from_iter(
        sample(curable, 30)
            .into_iter()
            .filter(can_still_happen)
            .map(|bug| bug.name),
    );
    assert!(uncured.is_empty(), "{uncured:?}");
}

#[test]
#[ignore = "slow"]
fn an_export_gives_the_violation_of_its_trace_back_in_fewer_lines() {
    for bug in sample(bugs(), 40) {
        let trace = bug.regression.as_ref().unwrap();
        let (steps, played) = play(&steps_of(trace, &builtin::scenario).unwrap());
        let property = |violated: &Option<scenarios::trace::Violated>| violated.clone().map(|it| it.property);
        assert_eq!(
            property(&played.trace.header.violated),
            property(&trace.header.violated),
            "{}",
            bug.name
        );
        assert!(steps.lines.len() <= trace.steps.len() + 1, "{}", bug.name);
    }
}

/// The other searches find these runs first, so nothing else would show that a proof misses one.
#[test]
#[ignore = "slow"]
fn the_search_of_sets_rules_out_no_run_of_a_story_or_a_report() {
    let reports = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("reports")).unwrap();
    let mut reports: Vec<PathBuf> = reports.map(|entry| entry.unwrap().path()).collect();
    reports.retain(|path| path.extension().is_some_and(|ending| ending == "steps"));
    reports.sort();
    let reports = reports.iter().map(|path| fs::read_to_string(path).unwrap());
    let texts = sample(bugs().iter().map(shown_steps).chain(reports), 6);
    let is_found = |text: &&String| {
        let is_possible = parse(text).is_possible_in_sets(STEPS_MAX / 10);
        assert_ne!(is_possible, Some(false), "{text}");
        is_possible.is_some()
    };
    let found = texts.iter().filter(is_found).count();
    assert!(
        3 * found > texts.len(),
        "only {found} of {} runs were found",
        texts.len()
    );
}

#[test]
fn the_export_of_a_trace_without_a_violation_expects_its_last_state() {
    let (_, played) =
        play("kafka 4.4, brokers 1 and 2\nm1 is acknowledged\nbroker 1 is killed\nbroker 2 becomes the leader");
    let text = steps_of(&played.trace, &builtin::scenario).unwrap();
    expect_test::expect![[r#"
        kafka 4.4, brokers 1,2

        1. broker 1 is killed
        expect: broker 2 is the leader
        expect: the ISR is 2
        expect: the log of broker 1 is m1
        expect: the log of broker 2 is m1
    "#]]
    .assert_eq(&text);
}
