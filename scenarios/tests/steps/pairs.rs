//! For each action and each observation: a sentence and its denial never both hold in every order, and what a run shows is possible.

use models::metadata::Cluster;
use models::terms::ids::{BrokerId, Partition};
use models::world::authority;
use sim_formats::trace::Replay;
use sim_steps::{Orders, Played, Verdict};

use super::play;

const ACTIONS: [&str; 16] = [
    "broker 1 shuts down",
    "broker 1 is killed",
    "the session of broker 1 ends",
    "broker 1 is killed\nthe session of broker 1 ends",
    "broker 1 starts a controlled shutdown",
    "broker 1 restarts",
    "broker 2 restarts cleanly",
    "broker 2 shuts down",
    "broker 1 loses power",
    "broker 1 is paused",
    "broker 1 is isolated",
    "the disk of broker 1 fails",
    "the controller fences broker 2",
    "broker 2 drops out of the ISR",
    "the operator reassigns the partition to 2",
    "broker 2 is cut off from broker 1",
];

/// Whether a step between these metadata shows a sentence. This does not use the code of `sim-steps`.
type Shows = fn(&Cluster, &Cluster) -> bool;

const OBSERVATIONS: [(&str, Shows); 12] = [
    ("a new leader is elected", |old, new| {
        leader(new).is_some() && leader(old) != leader(new)
    }),
    ("the controller elects broker 1", |old, new| {
        leader(old) != Some(1) && leader(new) == Some(1)
    }),
    ("the controller elects broker 2", |old, new| {
        leader(old) != Some(2) && leader(new) == Some(2)
    }),
    ("the leader epoch rises", |old, new| epoch(old) < epoch(new)),
    ("the ISR shrinks", |old, new| isr(old).len() > isr(new).len()),
    ("the ISR expands", |old, new| isr(old).len() < isr(new).len()),
    ("the controller fences broker 1", |old, new| {
        old.is_live(BrokerId(1)) && !new.is_live(BrokerId(1))
    }),
    ("the controller unfences broker 2", |old, new| {
        !old.is_live(BrokerId(2)) && new.is_live(BrokerId(2))
    }),
    ("broker 2 joins the ISR", |old, new| {
        !isr(old).contains(&2) && isr(new).contains(&2)
    }),
    ("broker 2 becomes the leader", |_, new| leader(new) == Some(2)),
    ("the ISR becomes 2", |_, new| isr(new) == [2]),
    ("the partition has no leader", |_, new| leader(new).is_none()),
];

fn leader(metadata: &Cluster) -> Option<u32> {
    Some(metadata.partition(Partition(0))?.leader?.0)
}

fn epoch(metadata: &Cluster) -> u32 {
    metadata.partition(Partition(0)).unwrap().leader_epoch.0
}

fn isr(metadata: &Cluster) -> Vec<u32> {
    metadata
        .partition(Partition(0))
        .unwrap()
        .isr
        .iter()
        .map(|id| id.0)
        .collect()
}

fn is_shown(played: &Played, shows: Shows) -> bool {
    let built = played.trace.built().unwrap();
    let mut replay = Replay::new(&played.trace, &built);
    let mut states = vec![authority(replay.world()).clone()];
    while replay.step().unwrap().is_some() {
        states.push(authority(replay.world()).clone());
    }
    states.windows(2).any(|pair| shows(&pair[0], &pair[1]))
}

fn check(release: &str, actions: &[&str]) {
    for action in actions {
        let with = |line: String| {
            let (steps, played) = play(&format!(
                "kafka {release}, 2 brokers, auto.leader.rebalance.enable=false\n{action}\n{line}"
            ));
            assert_ne!(
                played.verdict,
                Verdict::Inconclusive,
                "{action}; {line}: {}",
                steps.summary(&played)
            );
            played
        };
        let is_always = |played: &Played| played.expected.iter().all(|it| it.holds == Orders::Always);
        let answers = OBSERVATIONS.map(|(it, _)| ["expect", "never"].map(|word| with(format!("{word}: {it}"))));
        for ((sentence, shows), [expected, denied]) in OBSERVATIONS.iter().zip(&answers) {
            assert!(!(is_always(expected) && is_always(denied)), "{action}; {sentence}");
            if answers.iter().flatten().any(|played| is_shown(played, *shows)) {
                let as_line = with((*sentence).to_owned());
                assert!(
                    expected.obstacle.is_none() && as_line.obstacle.is_none(),
                    "{action}; {sentence}"
                );
                assert!(!is_always(denied), "{action}; never: {sentence}");
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn each_observation_has_one_meaning_after_each_action_with_kraft() {
    check("4.4", &ACTIONS);
}

#[test]
#[ignore = "slow"]
fn each_observation_has_one_meaning_after_each_action_with_zookeeper() {
    check("3.9 with ZooKeeper", &ACTIONS);
}
