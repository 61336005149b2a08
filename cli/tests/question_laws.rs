//! Tests three laws on generated questions.
//!
//! 1. Allowing one more fault never turns LOST into an all-clear.
//! 2. If one command says LOST, no other gives an all-clear for the same faults. `audit_laws` has this law for `sim audit`.
//! 3. The first word of the verdict, the JSON and the exit code agree.
//!
//! `LAWS_SEED` and `LAWS_CLUSTERS` choose the questions of the slow test.

use std::collections::BTreeMap;

use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};
use serde_json::Value;

use crate::counted_faults::check_faults;
use crate::default_answers::agreed;
use crate::folder::Folder;

const RELEASES: [&str; 9] = [
    "zk-0.10", "zk-1.1", "zk-2.5", "zk-3.9", "3.3", "3.6", "3.9", "4.1", "4.4",
];
const FAULTS: [&str; 17] = [
    "crash",
    "crash",
    "power",
    "power",
    "wipe",
    "stop",
    "pause",
    "cut",
    "cut-one-way",
    "timeout",
    "reset",
    "late",
    "slow-disk",
    "dir-fail",
    "full-disk",
    "shorten",
    "restore",
];

/// Draws the questions of one seed.
struct Questions(ChaCha8Rng);

impl Questions {
    fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.0.next_u32() as usize % all.len()]
    }

    fn cluster(&mut self, replicas: &[u8]) -> String {
        let replicas = self.pick(replicas);
        let min_isr = self.pick(&[1, 2, 2]).min(replicas);
        let acks = self.pick(&["all", "all", "all", "all", "1"]);
        let unclean = self.pick(&[false, false, false, true]);
        format!(
            "--set replication.factor={replicas} --set min.insync.replicas={min_isr} --set acks={acks} \
             --set unclean.leader.election.enable={unclean}"
        )
    }
}

fn is_lost(result: &Value) -> bool {
    result["answer"] == "LOST" && result["outcomes"][0]["further_crashes"] == 0
}

/// Asks the same question in another way. A proof is tried only if `explore` has decided, because it may otherwise never end.
fn check_other_command(question: &str, release: &str, explored: &Value, draw: &mut Questions) {
    let is_proved = explored["answer"] == "HOLDS";
    if !is_proved && !is_lost(explored) {
        return;
    }
    let check = format!("check {question}");
    let runs = format!("explore {question} --runs 20");
    let compare =
        format!("compare tour {question} --releases {release},{release}").replace(&format!("--release {release} "), "");
    let line = draw.pick(&[&check, &check, &runs, &compare]);

    let ran = Folder::new().line(&format!("{line} --format json"));
    let whole: Value = serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{line}: {ran:?}"));
    let other = whole
        .pointer("/results/0")
        .or(whole.pointer("/verdicts/0"))
        .unwrap_or(&whole);
    let is_all_clear = other["answer"] == "HOLDS" || other["answer"] == "none found";
    let contradicts = if is_proved { is_lost(other) } else { is_all_clear };
    assert!(
        !contradicts,
        "`{line}` says {}, but explore {}",
        other["answer"], explored["answer"]
    );
}

/// Allows one fault after the other in each cluster, and checks each answer.
fn check_laws(seed: u64, clusters: u64, replicas: &[u8], faults_max: usize) {
    let mut draw = Questions(ChaCha8Rng::seed_from_u64(seed));
    let mut pairs = 0;
    for _ in 0..clusters {
        let release = draw.pick(&RELEASES);
        let cluster = draw.cluster(replicas);
        let mut budget: BTreeMap<&str, u8> = BTreeMap::new();
        let mut lost_with = None;
        for _ in 0..faults_max {
            *budget.entry(draw.pick(&FAULTS)).or_default() += 1;
            let faults: Vec<String> = budget.iter().map(|(kind, number)| format!("{kind}={number}")).collect();
            let question = format!("--release {release} {cluster} --faults {}", faults.join(","));

            let folder = Folder::new();
            let (_, whole) = agreed(&folder, &format!("explore {question}"));
            let explored = &whole["results"][0];
            println!("{}: {question}", whole["answer"]);
            if let Some(smaller) = &lost_with {
                assert_ne!(
                    whole["exit"], 0,
                    "`{smaller}` loses a record, but `{question}` does not"
                );
                pairs += 1;
            }
            check_other_command(&question, release, explored, &mut draw);
            if is_lost(explored) {
                check_faults(&folder, &explored["outcomes"][0], &question);
                lost_with = Some(question);
            }
        }
    }
    assert!(pairs > 0, "no question of the seed {seed} loses a record");
}

#[test]
fn the_laws_hold_in_small_clusters() {
    check_laws(0, 4, &[1, 2], 2);
}

#[test]
#[ignore = "slow"]
fn the_laws_hold_with_up_to_three_faults() {
    let number = |name, default| std::env::var(name).map_or(default, |text| text.parse().expect("a number"));
    check_laws(number("LAWS_SEED", 1), number("LAWS_CLUSTERS", 12), &[2, 3, 3], 3);
}
