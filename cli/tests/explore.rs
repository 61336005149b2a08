//! Tests of searches that follow the runs of `sim explore`.

use expect_test::expect;

use crate::folder::Folder;

#[test]
fn a_bug_that_the_runs_miss_is_searched_in_its_small_world() {
    let folder = Folder::new();
    let ran = folder.line("explore kafka-14292 --runs 10 -v");
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    expect![[r#"
        kafka-14292: a broker that is asked to stop never ends      seeds 0..=9

          rules       verdict   first seed   events (shrunk)   what does not hold
          kraft-4.4   VIOLATED         -            7          shutdown-ends: broker 1 is still running after it was asked to stop

        This was expected: the scenario declares it.
        kraft-4.4: acknowledged records are gone in 1 of 10 runs, first with seed 3. `--property no-acked-loss` counts them.
        No run found it, but a search of a smaller scenario did, after 312 states.
        How thorough: 9 of 9 fault kinds fired, 39 of 102 switches read, 13 of 18 witnesses, 8,000 new states per 1,000 runs at the end.

          see it      sim replay out/kafka-14292-check.trace.ron --diff
          why         sim explain out/kafka-14292-check.trace.ron
    "#]].assert_eq(&ran.stdout);
    let ran = folder.line("explore kafka-14292 --runs 10 --format json");
    let search = r#""seed":null,"property":"shutdown-ends""#;
    assert!(
        ran.stdout.contains(search) && ran.stdout.contains(r#""search":{"distinct_states":"#),
        "{}",
        ran.stdout
    );
}

#[test]
fn the_runs_of_a_budget_still_count_after_a_search_has_used_it_up() {
    let ran = Folder::new().line("explore kafka-18723 --budget 2s --format json");
    let answer: serde_json::Value = serde_json::from_str(&ran.stdout).expect("the answer is JSON");
    assert!(answer["events"].as_u64() > Some(1_000), "{answer}");
}

#[test]
fn a_control_plane_needs_a_release_of_kafka() {
    let folder = Folder::new();
    let ran = folder.line("explore --control-plane kafka-latest");
    assert_eq!(ran.code, 4);
    assert!(
        ran.stderr.contains("neither a folder nor a version of Kafka"),
        "{}",
        ran.stderr
    );
    assert_eq!(folder.line("explore --control-plane kafka-4.4.0 --save part").code, 2);
}
