//! Tests the judge with records that no controller has written, and the watch with a log that grows.

use std::io::Write;

use autopsy::watch::Watch;
use autopsy::{Options, Verdict};

use crate::recorded::{Files, answer, edit, files, read, write};

#[test]
fn a_decision_that_no_rule_allows_is_named_with_its_record() {
    for (number, real, forged, record, defect) in [
        // A fenced broker is elected.
        ("17", r#""isr":[3],"leader":3,"#, r#""isr":[1],"leader":1,"#, 77, None),
        // The second replica is elected although the first one is in sync.
        ("08", r#""isr":[1,2],"leader":1"#, r#""isr":[1,2],"leader":2"#, 70, None),
        // The last member of the ISR does not enter the ELR.
        (
            "05",
            r#""leader":-1,"eligibleLeaderReplicas":[1],"#,
            r#""leader":-1,"#,
            50,
            None,
        ),
        // A fenced broker enters the ISR.
        (
            "17",
            r#""isr":[2,3],"eligibleLeaderReplicas":[]"#,
            r#""isr":[1,3],"eligibleLeaderReplicas":[]"#,
            80,
            Some("kip-841"),
        ),
        // The ELR stays although the ISR is large enough.
        (
            "17",
            r#""isr":[2,3],"eligibleLeaderReplicas":[]"#,
            r#""isr":[2,3]"#,
            80,
            Some("kip-966-clear"),
        ),
    ] {
        let mut all = files(number, &["metadata-dump"]);
        edit(&mut all, "", |text| text.replacen(real, forged, 1));
        let answer = answer(&all);
        let first = answer
            .decisions
            .first()
            .map(|decision| (decision.record, decision.defect));
        assert_eq!(first, Some((Some(record), defect)), "{forged}\n{}", answer.text(20));
    }
}

#[test]
fn a_watch_reports_each_defect_once_and_in_the_poll_after_its_record() {
    for (number, defect, record, verdict) in [
        ("11", "moved-elr", 70, Verdict::AtRisk),
        ("08", "min-isr", 96, Verdict::Stuck),
        ("14", "replaced-target", 72, Verdict::Stuck),
    ] {
        let name = "__cluster_metadata-0/00000000000000000000.log";
        let whole = files(number, &[name]).remove(name).unwrap();
        let (folder, paths) = write(&Files::from([(name.to_owned(), whole[..500].to_vec())]));
        let (mut watch, mut dangers) = Watch::start(&paths, &Options::default()).unwrap();
        let mut file = std::fs::File::options()
            .append(true)
            .open(folder.path().join(name))
            .unwrap();
        // Most pieces end inside a batch.
        for piece in whole[500..].chunks(50) {
            file.write_all(piece).unwrap();
            let new = watch.poll();
            if new.iter().any(|danger| danger.defect.is_some()) {
                let metrics = autopsy::metrics::text(watch.history());
                assert!(
                    metrics.contains(&format!("\nsim_metadata_offset {}\n", record + 1)),
                    "{metrics}"
                );
            }
            dangers.extend(new);
        }
        let found = dangers
            .iter()
            .filter_map(|danger| Some((danger.defect?, danger.record?, danger.verdict)));
        assert_eq!(found.collect::<Vec<_>>(), [(defect, record, verdict)]);
        assert!(watch.poll().is_empty());
    }
}

#[test]
fn a_watch_may_begin_before_the_first_record() {
    let name = "__cluster_metadata-0/00000000000000000000.log";
    let checkpoint = ("replication-offset-checkpoint".to_owned(), b"0\n1\nt 0 5\n".to_vec());
    let (folder, paths) = write(&Files::from([(name.to_owned(), Vec::new()), checkpoint]));
    let (mut watch, _) = Watch::start(&paths, &Options::default()).unwrap();
    std::fs::write(folder.path().join(name), &files("08", &[name])[name]).unwrap();
    assert!(watch.poll().iter().any(|danger| danger.defect == Some("min-isr")));
}

#[test]
fn the_metrics_have_the_distance_of_each_partition_to_a_loss() {
    let history = read(&files("11", &["__cluster_metadata-0"])).unwrap();
    let metrics = autopsy::metrics::text(&history);
    for line in [
        "sim_partition_faults_to_loss{topic=\"payments\",partition=\"0\"} 1",
        "sim_partition_at_risk{topic=\"payments\",partition=\"0\"} 1",
        "sim_wrong_decisions_total 1",
    ] {
        assert!(metrics.lines().any(|other| other == line), "{line}\n{metrics}");
    }
}

#[test]
fn a_watch_says_once_that_its_log_has_disappeared() {
    let (folder, paths) = write(&files("15", &["__cluster_metadata-0"]));
    let (mut watch, _) = Watch::start(&paths, &Options::default()).unwrap();
    assert!(watch.poll().is_empty());
    std::fs::remove_dir_all(folder.path().join("__cluster_metadata-0")).unwrap();
    let lines: Vec<String> = watch
        .poll()
        .into_iter()
        .chain(watch.poll())
        .map(|danger| danger.sentence)
        .collect();
    assert_eq!(lines, ["The metadata log cannot be read, so no later danger is seen."]);
    assert!(autopsy::metrics::text(watch.history()).contains("\nsim_metadata_is_whole 0"));
}
