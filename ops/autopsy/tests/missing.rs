//! Tests the answers about records that are missing from the start or the middle of all logs.

use autopsy::Verdict;

use crate::outages::assert_says;
use crate::recorded::{BLACKOUTS, Files, answer, edit};

/// All replicas of aa-0 have segments of ten records from offset 0 to 39, except that broker 3 lacks the first two.
fn without_segment(base: u64) -> Files {
    let mut files = BLACKOUTS["in-sync-hole"].0.clone();
    files.retain(|path, _| !path.ends_with(&format!("aa-0/{base:020}.log")));
    files
}

#[test]
fn a_segment_that_no_replica_has_is_no_all_clear() {
    let unsaid = ["No committed record", "No partition is in trouble"];
    for (base, said) in [(0, "lost offsets 0 to 9"), (20, "lost offsets 20 to 29")] {
        let answer = answer(&without_segment(base));
        assert!(answer.verdict >= Verdict::MaybeLost);
        assert_says(&answer, &[said, "Look for the missing records of aa-0"], &unsaid);
    }
}

#[test]
fn a_missing_segment_is_certainly_lost_only_if_all_replicas_were_read() {
    let mut files = without_segment(20);
    let first = "data/aa-0/00000000000000000000.log";
    files.insert(format!("node3/{first}"), files[&format!("node1/{first}")].clone());
    assert_eq!(answer(&files).verdict, Verdict::Lost);
    files.retain(|path, _| !path.starts_with("node2/data/aa-0"));
    assert_eq!(answer(&files).verdict, Verdict::MaybeLost);
}

#[test]
fn a_batch_that_a_repair_has_removed_from_all_replicas_is_listed() {
    let mut files = BLACKOUTS["in-sync-hole"].0.clone();
    for (_, segment) in files
        .iter_mut()
        .filter(|(path, _)| path.ends_with("aa-0/00000000000000000020.log"))
    {
        let batch_bytes = segment.len() / 10;
        segment.drain(3 * batch_bytes..4 * batch_bytes);
    }
    assert_says(&answer(&files), &["may have lost offset 23"], &["No committed record"]);
}

#[test]
fn segments_that_a_person_has_left_out_are_not_missing() {
    let mut files = BLACKOUTS["in-sync-hole"].0.clone();
    files.retain(|path, _| !path.contains("aa-0/0") || path.ends_with("30.log"));
    assert_says(&answer(&files), &[], &["lost offset"]);
}

#[test]
fn records_that_a_command_has_deleted_are_copied_from_brokers_that_run() {
    let mut files = BLACKOUTS["in-sync-hole"].0.clone();
    edit(&mut files, "node2/logs/server.log", |text| {
        let time = &text.lines().rfind(|line| line.starts_with("[20")).unwrap()[..25];
        format!(
            "{text}{time} INFO [UnifiedLog partition=aa-0, dir=/data] Incremented log start offset to 20 due to client delete records request\n"
        )
    });
    let said = ["or within minutes", "cp -a LOG_DIR/aa-0 $to/  # broker 1"];
    assert_says(&answer(&files), &said, &[]);
}
