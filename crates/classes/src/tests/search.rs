//! Tests of whole searches, against a stand-in for the JVM that has one defect.

use std::collections::VecDeque;
use std::ops::ControlFlow;

use sim_formats::build::names;
use sim_formats::scenario::load::load;

use super::{LEADER_COMMITS, START, TWO, any, setup_with};
use crate::Error;
use crate::action::Action;
use crate::harness::{Harness, Jvm};
use crate::search::{Corpus, Outcome, Plan, search, search_for_corpus};
use crate::setup::Setup;

const DEFAULT_SCENARIO: &str = "../../scenarios/worlds/kafka-classes.ron";

/// After the session of broker 2 has ended, the task of broker 1 commits a record that only broker 1 has.
#[derive(Default)]
struct Defective {
    has_fix: bool,
    has_expired: bool,
    responses: VecDeque<String>,
}

impl Defective {
    fn respond(&mut self, order: &str) -> String {
        match order {
            _ if order.starts_with("cluster") => {
                (self.has_fix, self.has_expired) = (order.contains("moved-elr"), false);
                START.to_owned()
            }
            "expire 2" => {
                self.has_expired = true;
                "|sessions 1,2 -".to_owned()
            }
            "take 0" if self.has_expired && self.has_fix => "|defect moved-elr".to_owned(),
            "take 0" if self.has_expired => format!("|defect moved-elr|records 1 0 0:1:0{LEADER_COMMITS}"),
            _ if order.starts_with("client") => "|call 7 RESPONSE c0 1 Produce error=INVALID_RECORD".to_owned(),
            "take 7" => "|done 7".to_owned(),
            _ => String::new(),
        }
    }
}

impl Jvm for Defective {
    fn send(&mut self, orders: &str) -> Result<(), Error> {
        for order in orders.lines() {
            let response = self.respond(order);
            self.responses.push_back(response);
        }
        Ok(())
    }

    fn receive(&mut self, line: &mut String) -> Result<(), Error> {
        *line = self.responses.pop_front().unwrap();
        Ok(())
    }
}

fn setup() -> Setup {
    setup_with("control: Kraft(controllers: [101]), faults: (expiry: 2)").unwrap()
}

fn jvms(count: usize) -> Vec<Harness> {
    (0..count).map(|_| Harness::new(Box::<Defective>::default())).collect()
}

fn runs(runs: u64) -> Plan {
    Plan {
        runs,
        ..Plan::default()
    }
}

/// Returns the outcome of a search, and its digest after each round.
fn searched(plan: &Plan, jobs: usize) -> (Outcome, Vec<u64>) {
    let mut digests = Vec::new();
    let outcome = search(&setup(), &mut jvms(jobs), plan, &mut |so_far| {
        digests.push(so_far.digest);
        ControlFlow::Continue(())
    });
    (outcome.unwrap(), digests)
}

fn default_scenario(change: impl Fn(String) -> String) -> Setup {
    let text = change(std::fs::read_to_string(DEFAULT_SCENARIO).unwrap());
    Setup::new(&load("default", text.as_bytes(), &names()).unwrap().scenario, &[]).unwrap()
}

#[test]
fn a_known_defect_is_shrunk_and_named_and_the_search_goes_on_with_its_fix() {
    let (outcome, _) = searched(&runs(96), 2);
    let [(_, finding)] = &outcome.findings[..] else {
        panic!("{:?}", outcome.findings)
    };
    assert_eq!(finding.name(), "moved-elr");
    assert_eq!(finding.actions, [Action::SessionEnds(TWO), any()]);
    assert_eq!((outcome.runs, &outcome.guesses[..]), (96, &[][..]));
}

#[test]
fn the_name_of_a_finding_that_is_not_shrunk_is_marked_as_a_guess() {
    let plan = Plan {
        skips_shrinking: true,
        ..runs(96)
    };
    let (outcome, _) = searched(&plan, 1);
    assert_eq!(outcome.findings[0].1.name(), "moved-elr");
    assert_eq!(outcome.guesses, [0]);
}

#[test]
fn a_shorter_search_is_the_beginning_of_a_longer_one_with_any_number_of_jobs() {
    let ((_, short), (_, long)) = (searched(&runs(48), 1), searched(&runs(96), 3));
    assert_eq!((short.len(), long.len()), (2, 4));
    assert_eq!(short, long[..2]);
    assert_ne!(short, searched(&Plan { seed: 1, ..runs(48) }, 1).1);
}

#[test]
fn the_cluster_settles_after_a_stored_way() {
    // The task that violates the property is not in the way. The first run is random, and can find the violation itself.
    let first_finding = |seed| {
        let plan = Plan {
            seed,
            stored: vec![vec![Action::SessionEnds(TWO)]],
            skips_shrinking: true,
            ..runs(2)
        };
        searched(&plan, 1).0.findings.swap_remove(0)
    };
    let (_, finding) = (0..20).map(first_finding).find(|(run, _)| *run == 2).unwrap();
    assert_eq!(finding.actions, [Action::SessionEnds(TWO), Action::Settle]);
}

#[test]
fn a_corpus_has_at_most_its_number_of_ways_and_can_be_read_again() {
    let corpus = |count| {
        let found = search_for_corpus((&setup(), &mut jvms(2)), (&runs(96), count), &mut |_| {
            ControlFlow::Continue(())
        });
        found.unwrap().1
    };
    assert_eq!((corpus(0).count(), corpus(1).count()), (0, 1));
    assert_eq!(ron::from_str::<Corpus>(&corpus(9).to_string()), Ok(corpus(9)));
}

#[test]
fn a_scenario_gets_the_stored_ways_for_which_it_has_the_replicas_and_the_faults() {
    let corpus = Corpus::stored();
    let ways = |from: &str, to: &str| corpus.ways_for(&default_scenario(|text| text.replace(from, to)));
    assert_eq!(ways("", "").len(), corpus.count());
    assert_eq!(ways("[[1, 2, 3]]", "[[3, 2, 1]]").len(), 0);

    let without_wipes = ways("wipe: 1,", "");
    assert!((1..corpus.count()).contains(&without_wipes.len()));
    assert!(
        !without_wipes
            .concat()
            .iter()
            .any(|step| matches!(step, Action::Wipe(_)))
    );
}
