//! Tests of searches that follow the runs of `sim explore`.

use expect_test::expect;

use crate::folder::Folder;

#[test]
fn a_bug_that_the_runs_miss_is_searched_in_its_small_world() {
    let folder = Folder::new();
    let ran = folder.line("explore kafka-14292 --sampler swarm --runs 10 -v");
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    expect![[r#"
        verdict    STUCK: one clean shutdown can keep a broker from shutting down.
                   Faults can also lose a record: see below.
        cluster    model of Kafka 4.4 (KRaft) without the fix of KAFKA-14292, 2 replicas, acks=all,
                   min.insync.replicas=1

          1  broker 1 starts a controlled shutdown
          2  broker 2 becomes the leader
          3  broker 1 is still running after it was asked to stop

        cause      known bug KAFKA-14292, fixed in 3.3.2: a controlled shutdown never completes. See
                   `sim list bugs kafka-14292`
        also       one crash, one power loss and one timeout can lose an acknowledged record (allowed:
                   min.insync.replicas=1): `sim replay out/kafka-14292-0-lost.trace.ron`
        property   VIOLATED shutdown-ends
        searched   2,383 events with seed 0
        replay     sim replay out/kafka-14292-check.trace.ron
        note       No run found it, but a search of a smaller scenario did, after 312 states.
        new bugs   not searched, because the search ended here. `--fail-on new` searches on
        exit code  0, because the scenario or --expect expects a violation of shutdown-ends
        note       the trace has a simpler cluster than your scenario
        again      sim explore kafka-14292 --runs 10 --sampler swarm --seed 0

        kraft-4.4: 1,075 events in 10 runs.
        kraft-4.4: shutdown-ends is violated, in 7 events, shrunk to 7: broker 1 is still running after it was asked to stop
        kraft-4.4: stage seeds used 2,383 events, and found: stuck (known bug KAFKA-14292); lost (allowed: min.insync.replicas=1).
        kraft-4.4: acknowledged records are gone in 1 of 10 runs, first with seed 3.
        How thorough: 9 of 9 fault kinds fired, 40 of 108 switches read, 13 of 18 witnesses, 8,000 new states per 1,000 runs at the end.
    "#]].assert_eq(&ran.stdout);
    let ran = folder.line("explore kafka-14292 --sampler swarm --runs 10 --format json");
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
