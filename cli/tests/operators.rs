//! Tests the inputs of operators in `operators/`: Strimzi and Compose files, notes, and properties.

use crate::folder::{Folder, Ran, root};

/// Runs a command line beside these files.
fn run(files: &[&str], line: &str) -> Ran {
    let folder = Folder::new();
    for name in files {
        folder.write(
            name,
            std::fs::read(root().join("cli/tests/operators").join(name)).unwrap(),
        );
    }
    folder.line(line)
}

/// Returns the verdict of an audit in one line.
fn verdict(ran: &Ran) -> String {
    let (verdict, _) = ran.stdout.split_once("\ncluster ").unwrap();
    Vec::from_iter(verdict.split_whitespace()).join(" ")
}

#[test]
fn storage_that_does_not_survive_a_pod_stands_in_the_verdict() {
    let ran = run(&["ephemeral.yaml"], "audit ephemeral.yaml --max-faults 1");
    let first = verdict(&ran);
    assert!(
        ran.code == 3 && first.contains("ephemeral storage of shop-broker-0") && first.contains("shop-controller-5"),
        "{ran:?}"
    );
}

#[test]
fn the_audit_counts_the_internal_topics_that_the_settings_imply() {
    let ran = run(
        &["one-copy-of-offsets.yaml"],
        "audit one-copy-of-offsets.yaml --max-faults 1",
    );
    let first = verdict(&ran);
    assert!(
        ran.code == 1
            && first.contains("LOST: the loss of one broker can lose")
            && first.contains("__consumer_offsets-"),
        "{ran:?}"
    );
}

#[test]
fn a_compose_file_without_topics_gets_a_verdict_about_its_defaults() {
    let ran = run(&["dead-listener.yml"], "audit dead-listener.yml --max-faults 1");
    for words in [
        "__consumer_offsets cannot be created",
        "new-topic-0",
        "the only ZooKeeper, disk kept",
    ] {
        assert!(
            Vec::from_iter(ran.stdout.split_whitespace()).join(" ").contains(words),
            "{words}\n{ran:?}"
        );
    }
}

#[test]
fn notes_run_with_the_ending_txt() {
    let ran = run(&["notes.txt"], "run notes.txt");
    assert!(ran.code == 0 && ran.stdout.contains("Created topic orders."), "{ran:?}");
}

#[test]
fn captions_carets_and_wrapped_lines_are_no_differences() {
    let ran = run(&["captions.md"], "run captions.md --verify");
    assert!(
        ran.code == 0 && ran.stdout.ends_with("3 of 3 outputs agree\n"),
        "{ran:?}"
    );
    assert!(ran.stdout.contains("$ date +%H:%M:%S\n12:"), "{ran:?}");
}

#[test]
fn a_write_through_a_listener_with_a_dead_host_fails() {
    let ran = run(
        &["dead-listener.sh", "dead-listener.yml"],
        "run dead-listener.sh --from dead-listener.yml",
    );
    assert!(
        ran.stdout.contains("UnknownHostException: nowhere.invalid") && ran.stdout.contains("orders:0:0"),
        "{ran:?}"
    );
}

#[test]
fn a_default_throttle_counts_from_3_9_on() {
    for (preset, isr) in [("kraft-3.8", "Isr: 1,2"), ("kraft-3.9", "Isr: 1\t")] {
        let ran = run(
            &["default-throttle.sh"],
            &format!("run default-throttle.sh --release {preset}"),
        );
        assert!(ran.stdout.contains(isr), "{ran:?}");
    }
}

#[test]
fn an_error_in_a_line_with_a_password_has_only_its_place() {
    let ran = run(&["password.properties"], "new scenario x --from password.properties");
    assert!(
        ran.stderr.contains("password.properties:3:1") && !ran.stderr.contains("not-for-logs"),
        "{ran:?}"
    );
}
