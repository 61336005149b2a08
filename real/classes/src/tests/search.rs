//! Tests of whole searches, against a stand-in for the JVM that has one defect.

use std::collections::{BTreeSet, VecDeque};
use std::ops::ControlFlow;

use sim_core::{Purpose, Stream};
use sim_formats::build::names;
use sim_formats::scenario::load::load;

use super::{LEADER_COMMITS, START, TWO, any, prepared, setup_with};
use crate::action::Action;
use crate::finding::{Control, Finding};
use crate::harness::{Harness, Jvm};
use crate::search::{Caller, Corpus, Outcome, Plan, clusters, search, search_for_corpus};
use crate::setup::Setup;
use crate::{Error, Failure, FailureKind};

const DEFAULT_SCENARIO: &str = "../../scenarios/worlds/kafka-classes.ron";

/// After the session of broker 2 has ended, the task of broker 1 commits a record that only broker 1 has.
#[derive(Default)]
struct Defective {
    /// The response of that task in a changed Kafka.
    changed: Option<String>,
    /// The number of runs after which its process is killed.
    runs_left: Option<u32>,
    has_fix: bool,
    has_expired: bool,
    responses: VecDeque<String>,
}

impl Defective {
    fn respond(&mut self, order: &str) -> String {
        match order {
            _ if order.starts_with("cluster") => {
                (self.has_fix, self.has_expired) = (order.contains("moved-elr"), false);
                self.runs_left = self.runs_left.map(|runs| runs.saturating_sub(1));
                START.to_owned()
            }
            "expire 2" => {
                self.has_expired = true;
                "|sessions 1,2 -".to_owned()
            }
            "take 0" if self.has_expired && self.changed.is_some() => self.changed.clone().unwrap(),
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
        let kind = match line.as_str() {
            "loop" => FailureKind::NoResponse,
            _ if self.runs_left == Some(0) => FailureKind::Ended,
            _ => return Ok(()),
        };
        Err(Error::Jvm(
            Failure {
                kind,
                reason: String::new(),
                frames: Vec::new(),
            },
            None,
        ))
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
    let outcome = search(&setup(), &mut jvms(jobs), plan, &mut |so_far: &Outcome| {
        digests.push(so_far.digest);
        ControlFlow::Continue(())
    });
    assert_eq!(outcome.failure, None);
    (outcome, digests)
}

fn names_of(outcome: &Outcome) -> Vec<&str> {
    outcome.findings.iter().map(Finding::name).collect()
}

fn changed(response: &str) -> Harness {
    Harness::new(Box::new(Defective {
        changed: Some(response.to_owned()),
        ..Defective::default()
    }))
}

struct Committer {
    release: Harness,
    saved: usize,
}

impl Caller for Committer {
    fn progress(&mut self, _: &Outcome) -> ControlFlow<()> {
        ControlFlow::Continue(())
    }

    fn found(&mut self, _: &Finding, _: &mut Harness) -> Result<(), Error> {
        self.saved += 1;
        Ok(())
    }

    fn release(&mut self) -> Option<&mut Harness> {
        Some(&mut self.release)
    }
}

fn gate(build: Harness, release: Harness) -> Outcome {
    let mut committer = Committer { release, saved: 0 };
    let outcome = search(
        &setup(),
        &mut [build],
        &Plan {
            is_gate: true,
            ..runs(96)
        },
        &mut committer,
    );
    assert_eq!(committer.saved, outcome.findings.len());
    outcome
}

fn default_scenario(change: impl Fn(String) -> String) -> Setup {
    let text = change(std::fs::read_to_string(DEFAULT_SCENARIO).unwrap());
    Setup::new(&load("default", text.as_bytes(), &names()).unwrap().scenario, &[]).unwrap()
}

#[test]
fn a_known_defect_is_shrunk_and_named_and_the_search_goes_on_with_its_fix() {
    let (outcome, _) = searched(&runs(96), 2);
    assert_eq!(names_of(&outcome), ["moved-elr"]);
    assert_eq!(outcome.findings[0].history.actions, [Action::SessionEnds(TWO), any()]);
    assert_eq!((outcome.runs, outcome.findings[0].is_shrunk), (96, true));
}

#[test]
fn the_name_of_a_finding_that_is_not_shrunk_is_marked_as_a_guess() {
    let plan = Plan {
        skips_shrinking: true,
        ..runs(96)
    };
    let (outcome, _) = searched(&plan, 1);
    assert_eq!(outcome.findings[0].name(), "moved-elr");
    assert!(!outcome.findings[0].is_shrunk);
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
    let finding = (0..20).map(first_finding).find(|finding| finding.run == 2).unwrap();
    assert_eq!(finding.history.actions, [Action::SessionEnds(TWO), Action::Settle]);
}

#[test]
fn a_corpus_has_at_most_its_number_of_ways_and_can_be_read_again() {
    let corpus = |count| search_for_corpus(&setup(), &mut jvms(2), &runs(96), count).unwrap().1;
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

#[test]
fn a_violation_or_an_exception_ends_a_gate_unless_the_release_has_it_too() {
    for response in [
        &format!("|records 1 0 0:1:0{LEADER_COMMITS}"),
        "|exception NullPointerException kafka.A.b text",
    ] {
        for (of_release, control) in [("", Control::Passes), (response, Control::HasItToo)] {
            let outcome = gate(changed(response), changed(of_release));
            let controls: Vec<_> = outcome.findings.iter().map(|finding| finding.control).collect();
            assert_eq!(controls, [Some(control)]);
            assert_eq!(outcome.findings[0].history.actions.len(), 2);
            assert_eq!(outcome.has_ended_early, control == Control::Passes);
            assert_eq!(outcome.given_up, []);
        }
    }
}

#[test]
fn the_change_is_called_the_cause_only_if_the_release_takes_each_step() {
    let outcome = gate(changed(&format!("|records 1 0 0:1:0{LEADER_COMMITS}")), changed(""));
    let conclusion = |after_expiry: &str| {
        let mut finding = outcome.findings[0].clone();
        finding.history.actions = vec![Action::SessionEnds(TWO), any()];
        finding.compare(&mut prepared(&[after_expiry, ""])).unwrap();
        assert!(finding.is_unexplained(), "the gate fails either way");
        finding.control.unwrap().conclusion("4.4.0")
    };
    assert_eq!(
        conclusion(""),
        "your change causes this: 4.4.0 takes the same steps without it"
    );
    // This release cancels the task.
    let weaker = conclusion("|done 0");
    assert!(
        weaker.starts_with("your change may cause this: 4.4.0 cannot take all of these steps"),
        "{weaker}"
    );
}

#[test]
fn the_release_names_a_known_bug_whose_fix_does_not_fit() {
    let renamed = changed(&format!(
        "|unfit moved-elr it has no method|records 1 0 0:1:0{LEADER_COMMITS}"
    ));
    let outcome = gate(renamed, jvms(1).remove(0));
    assert_eq!((names_of(&outcome), outcome.runs), (vec!["moved-elr"], 96));
    assert_eq!(outcome.unfit_fixes["moved-elr"], "it has no method");
}

#[test]
fn the_findings_survive_the_end_of_their_jvm() {
    let killed = Defective {
        runs_left: Some(90),
        ..Defective::default()
    };
    let outcome = gate(Harness::new(Box::new(killed)), changed(""));
    assert_eq!(names_of(&outcome), ["moved-elr"]);
    assert!(matches!(outcome.failure, Some(Error::Jvm(..))));
}

#[test]
fn a_step_without_a_response_is_a_finding_only_if_it_has_none_again() {
    let Some(Error::Jvm(_, Some(run))) = gate(changed("loop"), changed("")).failure else {
        panic!("no step has failed")
    };
    let repeated = |response| crate::steps::repeat(&run, 1, "4.4.0", &mut changed(response)).unwrap();
    assert_eq!(repeated("loop").finding.unwrap().name(), "step-ends");
    assert!(repeated("").finding.is_none());
    assert!(repeated("").text.contains("the session of broker 2 ends"));
}

#[test]
fn each_seed_draws_another_valid_cluster_and_each_subject_has_its_turn() {
    let like = default_scenario(|text| text);
    let walks = [clusters::Walks::Short, clusters::Walks::Long];
    let draw = |seed| {
        clusters::draw(
            like.scenario(),
            walks[usize::from(seed >= 150)],
            seed,
            &mut Stream::new(seed, Purpose::Workload),
        )
    };
    let texts: Vec<String> = (0..300)
        .map(draw)
        .map(|setup| format!("{:?}{}", setup.scenario().faults, setup.order))
        .collect();
    assert!(BTreeSet::from_iter(&texts).len() > 290);
    for subject in [
        "CreateTopic",
        "MoveToDirectory",
        "DeleteRecords",
        "hasDynamicSettings",
        "Reassign",
    ] {
        assert!(
            texts.windows(6).all(|turns| turns.concat().contains(subject)),
            "{subject}"
        );
    }
}
