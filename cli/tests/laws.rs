//! Tests with random questions that the commands agree with each other, and that no run refutes a green or a piece of advice.

use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use serde_json::Value;

use crate::folder::Folder;
use crate::outcomes::{causes, folder};

const KRAFT: [&str; 7] = ["3.3", "3.5", "3.6", "3.7", "3.9", "4.1", "4.4"];
const SETTINGS: [&str; 4] = [
    "acks=1",
    "min.insync.replicas=1",
    "unclean.leader.election.enable=true",
    "flush.messages=1",
];
const FAULTS: [&str; 9] = [
    "kill",
    "power",
    "stop",
    "pause",
    "cut",
    "slow-disk",
    "reset",
    "expiry",
    "dir-fail",
];
/// Files of steps that lose a record in some release, each with its cluster and its faults.
const LOSSES: [(&str, &str); 4] = [
    ("three-crashes.steps", "--faults kill=3"),
    ("four-replicas.steps", "--faults kill=3 --set replication.factor=4"),
    ("stall-and-crash.steps", "--faults slow-disk=1,kill=1"),
    (
        "flushed-blackout.steps",
        "--faults slow-disk=1,power-all=1 --set flush.messages=1",
    ),
];

fn ask(folder: &Folder, line: &str) -> Value {
    let ran = folder.line(&format!("{line} --format json"));
    let whole: Value = serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{line}: {}", ran.stderr));
    whole.pointer("/results/0").unwrap_or(&whole).clone()
}

/// Returns the losses within the fault budget, each with its cause.
fn losses(answer: &Value) -> Vec<String> {
    let outcomes = answer["outcomes"].as_array().unwrap().iter().zip(causes(answer));
    outcomes
        .filter(|(outcome, _)| outcome["outcome"] == "lost" && outcome["further_crashes"] == 0)
        .map(|(_, cause)| cause)
        .collect()
}

fn questions(faults: usize) -> impl Strategy<Value = String> {
    let releases = select([&KRAFT[..], &["zk-2.5", "zk-3.9"]].concat());
    (releases, subsequence(&SETTINGS, 0..=2), subsequence(&FAULTS, faults)).prop_map(|(release, settings, faults)| {
        let settings: Vec<String> = settings.iter().map(|setting| format!(" --set {setting}")).collect();
        format!(
            "two-kills --set replication.factor=2 --release {release}{} --faults {}=1",
            settings.concat(),
            faults.join("=1,")
        )
    })
}

fn assert_agreement(question: &str) {
    let folder = Folder::new();
    let [explored, checked] = ["explore", "check"].map(|verb| ask(&folder, &format!("{verb} {question}")));
    assert_eq!(losses(&explored).first(), losses(&checked).first(), "{question}");
    for (outcome, cause) in explored["outcomes"].as_array().unwrap().iter().zip(causes(&explored)) {
        assert_ne!(outcome["cause"], "new", "{question}");
        let replayed = ask(&folder, &format!("replay {}", outcome["trace"].as_str().unwrap()));
        assert!(
            causes(&replayed).contains(&cause),
            "{question}: {cause} is not in {:?}",
            causes(&replayed)
        );
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 4, max_shrink_iters: 0, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn both_searches_and_the_replay_agree_on_one_fault(question in questions(1)) {
        assert_agreement(&question);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 12, max_shrink_iters: 0, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    #[ignore = "slow"]
    fn both_searches_and_the_replay_agree_on_two_faults(question in questions(2)) {
        assert_agreement(&question);
    }

    #[test]
    #[ignore = "slow"]
    fn no_file_of_steps_refutes_a_green_or_a_piece_of_advice((file, flags) in select(&LOSSES[..]), release in select(&KRAFT[..])) {
        let folder = folder();
        let is_lost = |changes: &str| {
            let ran = folder.line(&format!("run {file} --release {release} {changes}"));
            assert!([0, 1, 3].contains(&ran.code), "{}", ran.stderr);
            ran.code == 0
        };
        prop_assume!(is_lost(""));
        let answer = ask(&folder, &format!("explore tour --release {release} {flags}"));
        prop_assert!(!losses(&answer).is_empty() || answer["gaps"].to_string().contains("forgotten-proposal"));
        let helps = &answer["helps"];
        if let Some(changes) = helps["flags"].as_str().filter(|changes| changes.starts_with("--set")) {
            prop_assert!(helps.to_string().contains("forgotten-proposal") || !is_lost(changes));
        }
    }
}
