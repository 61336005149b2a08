//! Files whose sentences, releases or limits are easy to get wrong, each with its right answer.

use crate::folder::{Folder, root};

/// Returns the answer for a file of `misread/`, with its lines joined.
#[track_caller]
fn answer(command: &str, file: &str, flags: &str, code: i32) -> String {
    let path = root().join("cli/tests/misread").join(file);
    let mut words = vec![command, path.to_str().unwrap()];
    words.extend(flags.split_whitespace());
    let ran = Folder::new().sim(&words);
    assert_eq!(ran.code, code, "{file}\n{}{}", ran.stdout, ran.stderr);
    Vec::from_iter(ran.stdout.split_whitespace()).join(" ")
}

#[track_caller]
fn check(name: &str, flags: &str, code: i32, expected: &str) {
    let text = answer("run", &format!("{name}.steps"), flags, code);
    assert!(text.contains(expected), "{name} lacks `{expected}`: {text}");
}

#[test]
fn a_state_that_stays_does_not_end_in_between() {
    check("stays-leader", "", 1, "broker 1 stays the leader\" holds in no order");
}

#[test]
fn twice_and_retries_need_a_second_event() {
    check("delivered-twice", "", 1, "holds in no order");
    check("never-read-twice", "", 0, "holds in every order");
    check("never-retries", "", 0, "holds in every order");
}

#[test]
fn a_change_has_to_happen_but_need_not_last() {
    check("nothing-happens", "", 1, "line 2 is impossible");
    check("drops-out", "", 0, "holds in every order");
}

#[test]
fn the_upload_of_a_record_is_that_of_its_segment() {
    let expected = "broker 1 writes COPY_SEGMENT_FINISHED for segment 1-1";
    // The segment with m2 rolls without a line, and cannot be uploaded before that.
    check("uploads-open-segment", "", 0, expected);
    check("uploads-before-roll", "", 1, "line 4 is impossible");
}

#[test]
fn a_deleted_topic_returns_on_the_brokers_of_its_line() {
    check("created-elsewhere", "", 0, "holds in every order");
    check("created-elsewhere-zookeeper", "", 0, "AS EXPECTED");
}

#[test]
fn a_topic_that_returns_with_other_settings_is_inconclusive() {
    let expected = "The nearest sentence is \"the operator creates topic t\"";
    check("created-with-setting", "", 3, expected);
}

#[test]
fn a_member_of_a_group_fetches_behind_the_last_record() {
    check("committed-offset", "", 0, "AS EXPECTED");
}

#[test]
fn a_deleted_topic_and_an_added_replica_do_not_count() {
    check("two-topics-diverge", "", 0, "holds in every order");
    check("growing", "", 0, "holds in every order");
}

#[test]
fn a_search_ends_at_its_memory_limit() {
    check(
        "paused-idempotent",
        "--max-mem 8MiB",
        3,
        "(8 MiB of memory). Retries pile up after line 1",
    );
}

#[test]
#[ignore = "slow"]
fn retries_to_a_paused_broker_do_not_fill_the_memory() {
    let text = answer("run", "paused-idempotent.steps", "--max-mem 512MiB --format json", 3);
    assert!(text.contains("\"memory_limit\":null"), "{text}");
}

#[test]
fn a_release_has_the_bugs_that_were_fixed_later() {
    for flags in ["", "--set isr_eligible=off"] {
        check(
            "fenced-in-3.2",
            flags,
            1,
            "(known bug KIP-841, fixed in 3.3.0) cluster model of Kafka 3.2 (KRaft),",
        );
    }
    check(
        "fenced-in-3.2",
        "--set isr_eligible=on",
        0,
        "with these later fixes: KIP-841",
    );
    check("fenced-in-3.2", "--release 3.3", 0, "model of Kafka 3.3 (KRaft)");
}

#[test]
fn a_search_prints_the_release_that_was_asked_for() {
    let text = Folder::new()
        .line("explore tour --release 3.4 --faults kill=1 --sampler swarm --runs 1")
        .stdout;
    assert!(text.contains("model of Kafka 3.4 (KRaft)"), "{text}");
}

#[test]
fn a_new_unclean_setting_elects_a_leader_only_from_2_1_on() {
    check("unclean-setting-1.1", "", 0, "holds in every order");
    check(
        "unclean-setting-1.1",
        "--release 2.1",
        1,
        "m1 was acknowledged, and is gone",
    );
}

#[test]
fn one_leader_counts_a_segment_twice_only_before_4_4() {
    let loses = |release: &str| {
        let line = format!("explore double-counted-size --release {release} --faults kill=0 --expect any");
        Folder::new()
            .line(&line)
            .stdout
            .contains("list bugs double-counted-size")
    };
    assert_eq!([loses("4.3"), loses("4.4")], [true, false]);
}

#[test]
fn an_allowed_loss_of_a_committed_record_fails_a_file_that_does_not_expect_it() {
    check("allowed-loss", "", 1, "no-committed-loss is violated");
}

#[test]
fn a_consumer_detects_a_truncation() {
    check("detects-truncation", "", 0, "AS EXPECTED");
}

#[test]
fn a_header_takes_log_dirs_and_a_comment_any_space() {
    check("two-directories", "", 1, "line 3 is impossible");
    check("no-break-space", "", 0, "all lines happen");
}

#[test]
fn a_power_loss_takes_the_later_records_too() {
    check("two-records", "", 0, "AS EXPECTED: m1 is lost");
}

#[test]
fn a_write_without_acks_does_not_time_out() {
    let text = answer("run", "acks-zero.ron", "", 0);
    assert!(text.contains("a sent, no answer wanted"), "{text}");
}

#[test]
fn a_broker_whose_directories_fail_has_halted_on_the_day_of_its_log() {
    let text = answer("autopsy", "halted", "", 1);
    assert!(text.contains("Node 2 has ended with an error"), "{text}");
    assert!(text.contains("What happened (2024-05-06, UTC)"), "{text}");
}

#[test]
fn a_cluster_that_leaves_elr_off_still_has_kip_966() {
    check("without-elr", "", 0, "known bug KIP-966");
}
