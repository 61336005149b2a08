//! Holds the answer for each recorded incident to the truth that was proved on its cluster.

use std::fmt::Write;

use autopsy::world::{Incident, Moment, table};
use autopsy::{Answer, Certainty, History, Options, Verdict};
use expect_test::expect_file;
use serde_json::{Value, json};

use crate::recorded::{INCIDENTS, answer, files, read, text, write};

/// Returns the first and the last offset of a text such as `20-29` or `10`.
pub fn range(text: &Value) -> Option<(u64, u64)> {
    let text = text.as_str()?;
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    Some((first.parse().ok()?, last.parse().ok()?))
}

#[test]
fn each_answer_has_the_verdict_the_broker_the_defect_and_the_offsets_of_the_truth() {
    assert_eq!(INCIDENTS.len(), 20);
    for (name, (files, truth)) in INCIDENTS.iter() {
        let answer = answer(files);
        assert_eq!(
            json!(answer.verdict),
            truth["verdict"].as_str().unwrap().replace(' ', "-"),
            "{name}"
        );
        assert_eq!(json!(answer.start_first), truth["start_first"], "{name}");
        assert_eq!(
            json!(answer.decisions.first().map(|decision| decision.record)),
            truth["wrong_record"],
            "{name}"
        );
        let defects = answer.decisions.iter().map(|decision| decision.defect);
        assert_eq!(
            json!(
                defects
                    .chain(answer.lost.iter().map(|lost| lost.defect))
                    .flatten()
                    .next()
            ),
            truth["defect"],
            "{name}"
        );
        assert!(answer.story.len() <= 10 && answer.judged > 0, "{name}");
        for (partition, truth) in truth["partitions"].as_object().unwrap() {
            let lost = answer.lost.iter().find(|lost| lost.partition == *partition);
            let expected = range(&truth["lost_offsets"]);
            if partition == "quiet-0" {
                // Its leader was killed before an unclean election. The files would be the same after a power loss with lost records.
                assert_eq!((lost.unwrap().certainty, expected), (Certainty::Possible, None));
                continue;
            }
            assert_eq!(
                lost.map(|lost| lost.first),
                expected.map(|(first, _)| Some(first)),
                "{name} {partition}"
            );
            if let Some((lost, (_, last))) = lost.zip(expected) {
                assert!(
                    lost.last == Some(last) || !lost.exact && lost.last < Some(last),
                    "{name} {lost:?}"
                );
            }
            let trouble = answer
                .partitions
                .iter()
                .filter(|trouble| trouble.partition == *partition);
            // A replica that is copying has no known end.
            let elections = trouble.flat_map(|trouble| &trouble.elections);
            for election in elections.filter(|election| !election.loses.contains("not copied")) {
                let missing = range(&truth["logs"][election.broker.to_string()]["missing"]);
                let is_open = !election.exact && election.last.is_none();
                assert!(
                    missing.map_or(election.first.is_none() || is_open, |(first, _)| election.first
                        == Some(first)),
                    "{name} {election:?}"
                );
                let last = missing.map(|(_, last)| last);
                assert!(
                    election.last == last || !election.exact && election.last < last,
                    "{name} {election:?}"
                );
            }
        }
    }
}

#[test]
fn the_answers_read_as_stored() {
    let mut all = String::new();
    for (name, (files, truth)) in INCIDENTS.iter() {
        writeln!(
            all,
            "=== {name}: {}\n{}",
            truth["question"].as_str().unwrap(),
            text(files)
        )
        .unwrap();
    }
    expect_file!["answers.txt"].assert_eq(&all);
}

#[test]
fn the_saved_scripts_reach_the_real_states() {
    let mut all = String::new();
    for (name, (files, _)) in INCIDENTS.iter() {
        let history = read(files).unwrap();
        let incident = Incident::of(&history, &Answer::of(&history), None).unwrap();
        let (played, difference) = incident.play().unwrap_or_else(|problem| panic!("{name}: {problem:?}"));
        let lost: Vec<u32> = played
            .losses
            .iter()
            .filter(|loss| loss.state == sim_cluster::losses::State::Gone)
            .flat_map(|loss| &loss.records)
            .map(|record| record.offset)
            .collect();
        let lost = lost
            .first()
            .zip(lost.last())
            .map_or(String::new(), |(first, last)| format!(", loses {first} to {last}"));
        let violated = played
            .violation
            .map_or(String::new(), |violation| format!(", violates {}", violation.property));
        writeln!(
            all,
            "{name} {}: {}{lost}{violated}",
            incident.partition,
            difference.as_deref().unwrap_or("same end")
        )
        .unwrap();
    }
    expect_file!["saved.txt"].assert_eq(&all);
}

#[test]
fn the_table_at_the_end_has_the_rows_of_kafkas_own_tool() {
    for number in ["01", "08", "11", "14"] {
        let all = files(number, &[""]);
        let rows = |text: &str| {
            text.lines()
                .filter(|line| line.contains("Partition:"))
                .map(str::to_owned)
                .collect::<std::collections::BTreeSet<_>>()
        };
        let real = String::from_utf8(all["kafka-topics-describe.txt"].clone()).unwrap();
        let history = read(&files(number, &["__cluster_metadata-0"])).unwrap();
        assert_eq!(rows(&table(&history, Moment::End).unwrap()), rows(&real), "{number}");
    }
    let before = table(&read(&files("01", &[""])).unwrap(), Moment::Before).unwrap();
    assert!(before.contains("Leader: 1\tReplicas: 1,2,3\tIsr: 1,2,3"), "{before}");
}

#[test]
fn an_anonymous_answer_and_its_scenario_have_no_name_of_a_topic_a_host_or_a_file() {
    let mut all = files("17", &[""]);
    all.insert(
        "secret/replication-offset-checkpoint".to_owned(),
        b"0\n1\nclicks 0 5\n".to_vec(),
    );
    let options = Options {
        is_anonymous: true,
        ..Options::default()
    };
    let history = History::read(&write(&all).1, &options).unwrap();
    let answer = Answer::of(&history);
    let scenario = Incident::of(&history, &answer, None).unwrap().scenario;
    let shared = format!(
        "{}{}{scenario:?}{}",
        answer.text(20),
        json!(answer),
        autopsy::metrics::text(&history)
    );
    assert!(
        shared.contains("topic1-0 has lost offsets 15 to 39") && shared.contains("A file does not show"),
        "{shared}"
    );
    for name in ["clicks", "orders", "127.0", "secret"] {
        assert!(!shared.contains(name), "{name}");
    }
    assert_eq!(
        (answer.verdict, answer.lost[0].certainty),
        (Verdict::Lost, Certainty::Lost)
    );
}
