//! Tests the default strategy of `sim explore`: what it finds without a hint, and that a seed repeats.

use serde_json::Value;

use crate::folder::{Folder, root};

const RAISED_MIN_ISR: &str = include_str!("verdicts/raised-min-isr.ron");

/// Returns the first row of the answer.
#[track_caller]
fn explore(folder: &Folder, line: &str, code: i32) -> Value {
    let ran = folder.line(&format!("explore {line} --format json"));
    assert_eq!(ran.code, code, "sim explore {line}\n{}{}", ran.stdout, ran.stderr);
    serde_json::from_str::<Value>(&ran.stdout).unwrap()["results"][0].take()
}

/// Returns the text of the replay of a row's trace, which must end with its violation.
#[track_caller]
fn replayed(folder: &Folder, row: &Value) -> String {
    let ran = folder.line(&format!("replay {}", row["trace"].as_str().unwrap()));
    let violation = format!("VIOLATED {}", row["property"].as_str().unwrap());
    assert!(ran.stdout.contains(&violation), "{}{}", ran.stdout, ran.stderr);
    ran.stdout
}

#[test]
#[ignore = "slow"]
fn a_raised_minimum_isr_is_found_with_default_flags_and_its_seed_repeats_alone() {
    let folder = Folder::new();
    folder.write("case.ron", RAISED_MIN_ISR);
    let found = explore(&folder, "case.ron --jobs 1", 1);
    assert_eq!(found["property"], "no-committed-loss");
    assert!(replayed(&folder, &found).contains("operator: t min.insync.replicas=2"));
    assert_eq!(explore(&folder, "case.ron --jobs 3", 1), found);
    // The guided runs find it first, and they have no seed of their own.
    let found = explore(&folder, "case.ron --sampler explorer", 1);
    let alone = explore(
        &folder,
        &format!("case.ron --sampler explorer --runs 1 --seed {}", found["seed"]),
        1,
    );
    assert_eq!(
        (&alone["steps_before"], &alone["trace"]),
        (&found["steps_before"], &found["trace"])
    );
    let control = explore(&folder, "case.ron --sampler explorer --runs 12 --set elr=off", 0);
    assert_eq!(control["answer"], "none found");
}

#[test]
fn a_raised_minimum_isr_is_found_among_all_other_commands() {
    let folder = Folder::with_scenarios();
    let found = explore(&folder, "scenarios/worlds/every-command-kraft.ron --expect violates", 0);
    assert_eq!(found["known"]["name"], "raised-min-isr");
    assert!(replayed(&folder, &found).contains("operator: t min.insync.replicas=3"));
}

#[test]
fn an_endless_loop_that_needs_the_worst_answer_in_each_round_is_found() {
    let folder = Folder::new();
    folder.write(
        "kraft.ron",
        std::fs::read(root().join("benches/discovery/kraft.ron")).unwrap(),
    );
    let found = explore(&folder, "kraft.ron --set shutdown_target=moving", 1);
    assert_eq!(found["property"], "shutdown-ends");
    replayed(&folder, &found);
}

#[test]
fn bugs_of_each_part_of_the_model_are_found_by_the_runs_and_replay() {
    for bug in [
        "kafka-14144",
        "kafka-10533",
        "kafka-15390",
        "kafka-12890",
        "kafka-19367",
    ] {
        let folder = Folder::new();
        let found = explore(&folder, &format!("{bug} --no-shrink"), 0);
        assert!(found["seed"].is_u64(), "{bug}: {found}");
        replayed(&folder, &found);
    }
}

#[test]
fn a_call_that_counts_or_saves_its_runs_has_those_of_swarm_behind_the_stages() {
    let folder = Folder::new();
    let tour = "tour --release hw-truncation --expect violates --seed 7 --no-shrink";
    let of_swarm = explore(&folder, &format!("{tour} --sampler swarm"), 0);
    assert_eq!(
        (&of_swarm["seed"], &of_swarm["explorations"]),
        (&294.into(), &Value::Null)
    );
    for flags in ["--runs 1000", "--shard 0/1", "--save part"] {
        let with_stages = explore(&folder, &format!("{tour} {flags}"), 0);
        assert_eq!(
            (&with_stages["seed"], &with_stages["steps"]),
            (&of_swarm["seed"], &of_swarm["steps"]),
            "{flags}"
        );
        assert_ne!(with_stages["stages"], of_swarm["stages"], "{flags}");
    }
    assert!(explore(&folder, tour, 0)["explorations"].is_u64());
}

#[test]
#[ignore = "slow"]
fn explorations_are_spread_over_shards_and_merged() {
    let folder = Folder::new();
    folder.write("case.ron", RAISED_MIN_ISR);
    let line = "explore case.ron --sampler explorer --runs 10";
    for part in 0..2 {
        folder.line(&format!("{line} --shard {part}/2 --save part{part}"));
    }
    let (whole, merged) = (folder.line(line), folder.line("merge part0 part1"));
    assert_eq!((merged.code, merged.stdout), (whole.code, whole.stdout));
}

#[test]
fn a_script_refuses_the_explorer_by_name() {
    let folder = Folder::new();
    folder.write(
        "play.ron",
        std::fs::read(root().join("stored/scenarios/75492f9/orders.ron")).unwrap(),
    );
    let refused = folder.line("explore play.ron --sampler explorer");
    assert_eq!(refused.code, 2);
    assert!(
        refused.stderr.contains("does not work with a script"),
        "{}",
        refused.stderr
    );
}
