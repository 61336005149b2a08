//! Cases about the quorum of controllers.

use models::state::slots::Value;
use sim_cluster::play::Until;
use sim_core::Span;

use super::played_until;

/// Returns the leaders of the quorum at this time. 1 is the first controller of the scenario.
fn leaders(name: &str, preset: Option<&str>, seed: u64, at: Span) -> Vec<usize> {
    let played = played_until(name, preset, seed, Until::Time(at));
    let members = played.values.iter().filter_map(|value| match value {
        Value::RaftManager(manager) => Some(manager.member.leads()),
        _ => None,
    });
    let leading = (1..).zip(members).filter(|(_, leads)| *leads);
    leading.map(|(place, _)| place).collect()
}

/// Kafka: `KafkaRaftClient.initialize`.
#[test]
fn the_only_voter_leads_as_soon_as_it_runs() {
    for seed in 0..4 {
        let at = Span::from_ms(20_010);
        assert_eq!(leaders("only-voter-restarts", None, seed, at), [1], "seed {seed}");
    }
}

/// The leader 101 was cut off and has resigned. When the link works again, it grants 102 the pre-vote and the vote at
/// once.
#[test]
fn a_leader_that_resigned_gives_its_pre_vote() {
    for seed in 0..6 {
        let at = Span::from_ms(24_200);
        assert_eq!(
            leaders("pre-vote-granted-by-candidate", None, seed, at),
            [2],
            "seed {seed}"
        );
    }
}

/// One of three controllers is dead, so the other follower needs the vote of the leader that stops.
#[test]
fn a_leader_that_is_stopped_votes_until_another_one_leads() {
    let last = |at| leaders("leader-stops-with-one-dead", None, 0, Span::from_ms(at));
    assert_eq!(last(21_900), [1]);
    assert_eq!(last(22_500), [2]);
}
