//! The quorum models are safe within bounds under all rules, and unsafe if any rule is missing.

use std::ops::ControlFlow;

use models::consensus::net::{Faults, Kind, Layer};
use models::consensus::raft::rules::Rules;
use models::consensus::raft::{Config, Flushing};
use models::consensus::zab;
use sim_search::engine::{BfsOptions, SearchVerdict};
use sim_specs::quorum::rule_tests::{self, RuleTest};
use sim_specs::quorum::{Draw, Granularity, QuorumModel, Reduced, Sampled, Searched, Voters};

/// Maximum number of states in the searches of this file.
const MAX_STATES: u64 = 1_000_000;
/// Maximum number of states in searches for runs without a leader, which store whole states.
const MAX_STATES_FOR_EVER: u64 = 20_000;
/// Merges round trips, and states that differ by a swap of two voters.
const ALIKE: Reduced = Reduced {
    grain: Granularity::RoundTrips,
    voters: Voters::Alike,
};

fn search(model: &QuorumModel, reduced: impl Into<Reduced>) -> Searched {
    let bounds = BfsOptions {
        threads: 2,
        max_states: Some(MAX_STATES),
        ..BfsOptions::default()
    };
    let searched = model.search(None, reduced, &bounds, &mut |_| ControlFlow::Continue(()));
    searched.expect("nothing is written to disk")
}

/// Checks that all properties hold within the bounds, with this many distinct states.
#[track_caller]
fn holds(model: &QuorumModel, reduced: impl Into<Reduced>, states: u64) {
    let searched = search(model, reduced);
    assert_eq!(searched.report.verdict, SearchVerdict::Holds, "{:?}", searched.reason);
    assert_eq!((searched.report.states, searched.report.frontier), (states, 0));
}

fn raft(faults: Faults) -> QuorumModel {
    QuorumModel::Raft(Config::new(3, Rules::WITHOUT_PRE_VOTE, faults))
}

/// Returns the entry of the table for this value of a switch.
fn rule(switch: &str, off: &str) -> &'static RuleTest {
    let rule = rule_tests::ALL
        .iter()
        .find(|rule| (rule.switch, rule.off) == (switch, off));
    rule.expect("the table has it")
}

fn most(rule: &RuleTest) -> u64 {
    match rule.property {
        "leader-returns" => MAX_STATES_FOR_EVER,
        _ => MAX_STATES,
    }
}

/// Checks that the property fails without the rule, after this many steps.
#[track_caller]
fn needed(switch: &str, off: &str, steps: usize) {
    let rule = rule(switch, off);
    let answer = rule.without(2, most(rule)).expect("nothing is written to disk");
    assert_eq!(
        (answer.found, answer.shortest_steps),
        (Some(rule.property), Some(steps))
    );
}

/// Checks that the same world with all rules is searched completely, without a failure.
#[track_caller]
fn controlled(switch: &str, off: &str, states: u64) {
    let rule = rule(switch, off);
    let answer = rule.with(2, most(rule)).expect("nothing is written to disk");
    assert_eq!((answer.found, answer.is_complete), (None, true));
    assert_eq!(answer.distinct_states, states);
}

#[test]
fn the_metadata_quorum_is_safe_with_a_lost_tail_and_another_leader() {
    let faults = Faults::entries(1).with(Kind::Election, 1).with(Kind::Power, 1);
    holds(&raft(faults), Granularity::Fine, 87_635);
}

#[test]
fn the_metadata_quorum_is_safe_with_two_elections_in_round_trips() {
    let faults = Faults::entries(1).with(Kind::Election, 2);
    holds(&raft(faults), Granularity::RoundTrips, 266_730);
}

#[test]
fn who_led_before_a_restart_must_not_lead_that_epoch_again() {
    needed("resign_on_restart", "off", 4);
    controlled("resign_on_restart", "off", 1_322);
}

#[test]
fn only_what_is_flushed_may_be_acknowledged() {
    needed("flush_before_ack", "off", 8);
}

#[test]
fn a_vote_must_be_durable() {
    needed("vote_durable", "off", 8);
}

#[test]
fn a_vote_goes_to_a_complete_log_only() {
    needed("vote_up_to_date", "off", 7);
    controlled("vote_up_to_date", "off", 10_113);
}

#[test]
fn a_leader_must_compare_epochs_of_a_fetch() {
    needed("fetch_divergence", "off", 10);
    controlled("fetch_divergence", "off", 27_237);
}

#[test]
fn entries_of_older_epochs_are_committed_with_one_of_the_leaders_own_only() {
    needed("commit_own_epoch", "off", 20);
}

#[test]
fn without_a_question_before_it_an_election_disturbs_a_healthy_leader() {
    needed("pre_vote", "off", 2);
    controlled("pre_vote", "off", 3_640);
}

#[test]
fn followers_that_refuse_each_other_for_ever_never_have_a_leader() {
    needed("pre_vote", "naive", 5);
    controlled("pre_vote", "naive", 146);
}

#[test]
fn a_leader_without_a_majority_must_resign() {
    needed("check_quorum", "off", 5);
    controlled("check_quorum", "off", 669);
}

#[test]
fn a_voter_with_another_disk_must_be_another_voter() {
    needed("voter_identity", "id", 9);
    controlled("voter_identity", "id", 25_615);
}

#[test]
fn one_change_of_the_voters_at_a_time() {
    needed("max_pending_reconfig", "many", 6);
    controlled("max_pending_reconfig", "many", 211_772);
}

#[test]
fn a_controller_that_resigns_must_take_its_leadership_along() {
    needed("controller_resign_coupled", "off", 1);
    controlled("controller_resign_coupled", "off", 4_303);
}

#[test]
fn a_controller_must_know_what_was_committed_when_it_became_active() {
    needed("snapshot_on_promotion", "off", 4);
    controlled("snapshot_on_promotion", "off", 295_895);
}

#[test]
fn a_snapshot_must_not_have_what_is_not_committed() {
    needed("snapshot_committed", "off", 5);
    controlled("snapshot_committed", "off", 8_548);
}

#[test]
fn an_ensemble_is_safe_with_a_lost_tail_and_another_leader() {
    let faults = Faults::entries(2).with(Kind::Election, 1).with(Kind::Power, 1);
    let config = zab::Config {
        servers: 3,
        rules: zab::Rules::ALL_ON,
        faults,
        client: Layer::Absent,
    };
    holds(&QuorumModel::Zab(config), Granularity::Fine, 185_639);
}

#[test]
fn an_ensemble_is_safe_with_two_elections() {
    let config = zab::Config {
        servers: 3,
        rules: zab::Rules::ALL_ON,
        faults: Faults::entries(1).with(Kind::Election, 2),
        client: Layer::Absent,
    };
    holds(&QuorumModel::Zab(config), Granularity::Fine, 811_577);
}

#[test]
fn a_server_that_has_less_must_not_lead_those_that_have_more() {
    needed("election_by_zxid", "off", 10);
    controlled("election_by_zxid", "off", 18_166);
    needed("history_checked", "off", 10);
    controlled("history_checked", "off", 17_278);
}

#[test]
#[ignore = "slow"]
fn an_accepted_epoch_must_be_durable() {
    needed("accepted_epoch_durable", "off", 13);
    controlled("accepted_epoch_durable", "off", 277_049);
}

#[test]
fn a_server_must_have_the_history_before_it_gets_proposals() {
    needed("sync_before_broadcast", "off", 14);
    controlled("sync_before_broadcast", "off", 179_996);
}

#[test]
fn a_transaction_must_be_on_disk_before_it_is_acknowledged() {
    needed("log_before_ack", "off", 10);
    controlled("log_before_ack", "off", 64_332);
}

#[test]
fn a_transaction_is_committed_by_a_quorum() {
    needed("quorum_of_acks", "off", 8);
    controlled("quorum_of_acks", "off", 18_202);
}

fn serving(rules: zab::Rules, faults: Faults) -> QuorumModel {
    QuorumModel::Zab(zab::Config {
        servers: 3,
        rules,
        faults,
        client: Layer::Attached,
    })
}

#[test]
fn all_servers_of_an_ensemble_serve_a_client_one_tree() {
    let faults = Faults::entries(1).with(Kind::Election, 1).with(Kind::Kill, 1);
    holds(&serving(zab::Rules::ALL_ON, faults), Granularity::Fine, 631_439);
}

#[test]
fn a_client_sees_another_tree_where_a_leader_commits_alone() {
    let mut rules = zab::Rules::ALL_ON;
    rules.set("quorum_of_acks", "off").expect("it is a switch");
    let faults = Faults::entries(2).with(Kind::Election, 1).with(Kind::Kill, 1);
    let bounds = BfsOptions {
        threads: 2,
        max_states: Some(MAX_STATES),
        ..BfsOptions::default()
    };
    let searched = serving(rules, faults).search(Some("one-tree"), Granularity::RoundTrips, &bounds, &mut |_| {
        ControlFlow::Continue(())
    });
    let searched = searched.expect("nothing is written to disk");
    let reason = searched.reason.as_deref();
    assert_eq!(reason, Some("the client sees [2.1:t2], committed is [1.1:t1]"));
}

#[test]
fn a_server_must_not_take_a_client_that_has_seen_more() {
    needed("seen_zxid_checked", "off", 20);
    controlled("seen_zxid_checked", "off", 690_552);
}

#[test]
fn what_a_client_wrote_before_it_went_elsewhere_must_not_come_late() {
    needed("session_owner_checked", "off", 18);
    controlled("session_owner_checked", "off", 90_462);
}

#[test]
fn random_runs_find_the_failures_without_a_rule() {
    let found = |switch, draw| {
        let sampled = rule(switch, "off").sample(draw, 0..1_000);
        let Sampled {
            found, steps_median, ..
        } = sampled.expect("the property is not one of endless runs");
        (found, steps_median)
    };
    // The numbers of docs/results.md. They change only if a rule, a strategy or the random numbers change.
    assert_eq!(found("pre_vote", Draw::Uniform), (466, Some(4)));
    assert_eq!(found("pre_vote", Draw::Swarm), (454, Some(5)));
    assert_eq!(found("snapshot_on_promotion", Draw::Uniform), (442, Some(8)));
    assert_eq!(found("snapshot_on_promotion", Draw::Swarm), (360, Some(8)));
    assert_eq!(found("sync_before_broadcast", Draw::Uniform), (56, Some(20)));
    assert_eq!(found("sync_before_broadcast", Draw::Swarm), (63, Some(21)));
}

#[test]
fn every_switch_of_both_models_stands_in_the_table() {
    let named = |model: &str, switch: &str| {
        rule_tests::ALL
            .iter()
            .any(|rule| (rule.model, rule.switch) == (model, switch))
    };
    let raft = Rules::TABLE.iter().map(|(name, ..)| ("raft", *name));
    let zab = zab::Rules::TABLE.iter().map(|(name, ..)| ("zab", *name));
    let missing: Vec<_> = raft.chain(zab).filter(|(model, name)| !named(model, name)).collect();
    assert_eq!(missing, []);
}

#[test]
fn the_metadata_quorum_is_safe_with_two_elections_a_lost_tail_and_two_voters_alike() {
    let faults = Faults::entries(1).with(Kind::Election, 2).with(Kind::Power, 1);
    let config = Config {
        flushing: Flushing::AtOnce,
        ..Config::new(3, Rules::WITHOUT_PRE_VOTE, faults)
    };
    holds(&QuorumModel::Raft(config), ALIKE, 375_973);
}

/// Searches the world of this rule without it, with reductions. Returns the violated property and the number of steps.
fn found(rule: &RuleTest, reduced: Reduced, flushing: Flushing) -> Option<(&'static str, usize)> {
    let (model, _) = rule.subject(rule.off)?;
    let QuorumModel::Raft(config) = model else { return None };
    let model = QuorumModel::Raft(Config { flushing, ..config });
    let bounds = BfsOptions {
        threads: 2,
        max_states: Some(MAX_STATES),
        ..BfsOptions::default()
    };
    let searched = model.search(
        Some(rule.property),
        reduced,
        &bounds,
        &mut |_| ControlFlow::Continue(()),
    );
    match searched.expect("nothing is written to disk").report.verdict {
        SearchVerdict::Violated { property, trace } => Some((property, trace.len())),
        SearchVerdict::Holds | SearchVerdict::Inconclusive(_) => None,
    }
}

#[test]
#[ignore = "slow"]
fn what_breaks_without_a_rule_breaks_as_soon_where_two_voters_are_alike() {
    let mut compared = 0;
    for rule in rule_tests::ALL {
        let Some((model, grain)) = rule.subject(rule.off) else {
            continue;
        };
        if !model.has_alike() {
            continue;
        }
        let apart = found(rule, grain.into(), Flushing::Later);
        let voters = Voters::Alike;
        let alike = found(rule, Reduced { grain, voters }, Flushing::Later);
        assert!(apart.is_some(), "{}", rule.switch);
        assert_eq!(alike, apart, "{}", rule.switch);
        // A flush is no separate step there, so the trace can be shorter.
        let flushed = found(rule, Reduced { grain, voters }, Flushing::AtOnce);
        assert_eq!(
            flushed.map(|(name, _)| name),
            apart.map(|(name, _)| name),
            "{}",
            rule.switch
        );
        compared += 1;
    }
    assert!(compared >= 6, "only {compared} rules have a world with voters alike");
}
