//! Tests the symbolic search against the breadth-first search without reductions, and the default search that combines both.

pub mod worlds;

use std::ops::ControlFlow;

use checker::exact::{self, ExactOptions, ExactReport};
use checker::properties::{PROPERTIES, find};
use models::terms::faults::Fault;
use sim_search::engine::{SearchVerdict, Stopped};

use worlds::{Case, Checks, replays, symbolic};

fn checks(names: &[&str]) -> Checks {
    Checks::of(PROPERTIES.iter().filter(|entry| names.contains(&entry.about.name)))
}

fn search(case: &Case, checks: &Checks, options: &ExactOptions) -> ExactReport {
    let report = exact::search(&checks.question(&case.config), options, &mut |_| {
        ControlFlow::Continue(())
    });
    report.expect("nothing is written to disk")
}

#[test]
#[ignore = "slow"]
fn random_worlds_have_the_states_and_the_verdict_of_a_search_without_reductions() {
    let (mut holding, mut violated, mut states) = (0, 0, 0);
    for seed in 0..150 {
        let case = Case::random(seed, 2);
        match case.compare(seed, 40_000) {
            Err(difference) => panic!("seed {seed}, {:?}: {difference}", case.words),
            Ok(None) => {}
            Ok(Some(compared)) => {
                *(if compared.is_violated {
                    &mut violated
                } else {
                    &mut holding
                }) += 1;
                states += compared.states;
            }
        }
    }
    assert!(
        holding >= 36 && violated >= 1 && states > 200_000,
        "{holding}, {violated}, {states}"
    );
}

#[test]
fn worlds_with_faults_of_files_have_the_states_of_a_search_without_reductions() {
    for fault in Fault::OF_FILES {
        let case = Case::new("kraft-4.4", 2, 1, &[fault]);
        let compared = case.compare(0, 200_000);
        let compared = compared.unwrap_or_else(|difference| panic!("{fault}: {difference}"));
        assert!(compared.is_some(), "{fault} has too many states");
    }
}

#[test]
fn three_brokers_with_two_records_have_the_states_that_the_explicit_engine_counts() {
    let case = Case::new("kraft-4.4", 3, 2, &[Fault::Kill]);
    let checks = checks(&["no-committed-loss", "isr-complete", "leader-returns"]);
    let report = symbolic(&checks.question(&case.config), Vec::new());
    assert_eq!((report.verdict, report.states), (SearchVerdict::Holds, 3_664_432));
}

#[test]
fn a_diagram_with_more_levels_than_a_set_of_levels_has_bits_has_the_same_states() {
    let case = Case::new("kraft-4.4", 3, 1, &[Fault::Reset]);
    let checks = Checks::default();
    let question = checks.question(&case.config);
    let world = question.world();
    assert!(world.values_per_slot().len() > 32);
    let deep = world.search_symbolically(|slot| slot, &Default::default(), &mut |_| ControlFlow::Continue(()));
    assert_eq!(deep.states, symbolic(&question, Vec::new()).states);
}

#[test]
fn a_violation_of_a_state_of_a_step_and_of_a_quiescent_state_each_has_a_trace_that_replays() {
    for (property, faults, (switch, value)) in [
        ("no-acked-loss", &[Fault::Power, Fault::Power][..], ("elr", "off")),
        ("quorum-superset", &[Fault::Expiry], ("maximal_isr", "off")),
        ("complete-replica-leads", &[Fault::Kill, Fault::Power], ("elr", "off")),
    ] {
        let mut case = Case::new("kraft-3.9", 2, 1, faults);
        case.set(switch, value);
        let checks = checks(&[property]);
        let question = checks.question(&case.config);
        let SearchVerdict::Violated { property: found, trace } = symbolic(&question, Vec::new()).verdict else {
            panic!("{property} is not violated")
        };
        assert_eq!((found, replays(&question, property, &trace)), (property, Ok(())));
    }
}

#[test]
fn a_tolerated_property_gets_a_trace_and_does_not_end_the_search() {
    let case = Case::new("kraft-4.4", 2, 1, &[Fault::Kill, Fault::Power]);
    let checks = checks(&["no-committed-loss"]);
    let question = checks.question(&case.config);
    let loss = find("no-acked-loss").and_then(|entry| entry.states).unwrap();
    let report = symbolic(&question, vec![loss]);
    assert_eq!(report.verdict, SearchVerdict::Holds);
    assert_eq!(report.states, symbolic(&question, Vec::new()).states);
    let [(name, trace)] = &report.tolerated[..] else {
        panic!("{:?}", report.tolerated)
    };
    assert_eq!(replays(&question, name, trace), Ok(()));
}

#[test]
fn a_search_that_reaches_a_limit_names_the_faults_that_it_has_decided() {
    let case = Case::new("kraft-4.4", 3, 1, &[Fault::Kill, Fault::Kill, Fault::Reset]);
    let options = ExactOptions {
        max_memory: Some(24 << 20),
        ..ExactOptions::default()
    };
    let report = search(&case, &checks(&["no-committed-loss"]), &options);
    assert_eq!(
        report.summary().verdict,
        SearchVerdict::Inconclusive(Stopped::MaxMemory)
    );
    let mut decided = report.decided_faults(&case.config);
    decided.sort();
    assert_eq!(decided, [[(Fault::Kill, 1)], [(Fault::Reset, 1)]]);
}

#[test]
fn garbage_collection_and_threads_change_no_result() {
    let case = Case::new("kraft-4.4", 3, 2, &[Fault::Kill]);
    let checks = checks(&["no-committed-loss"]);
    let roomy = search(&case, &checks, &ExactOptions::default()).symbolic.unwrap();
    let options = ExactOptions {
        threads: 3,
        max_memory: Some(roomy.memory / 4 * 3),
        ..ExactOptions::default()
    };
    let tight = search(&case, &checks, &options).symbolic.unwrap();
    assert!(tight.work > roomy.work, "results were dropped, and computed again");
    assert_eq!(
        (tight.verdict, tight.states, tight.nodes, tight.reached),
        (roomy.verdict, roomy.states, roomy.nodes, roomy.reached)
    );
}

#[test]
fn an_interrupted_search_is_inconclusive() {
    let case = Case::new("kraft-4.4", 3, 1, &[Fault::Kill]);
    let checks = checks(&["no-committed-loss"]);
    let stop = &mut |progress: sim_search::symbolic::limits::SymbolicProgress| match progress.budgets {
        0 => ControlFlow::Continue(()),
        _ => ControlFlow::Break(()),
    };
    let (report, _) = exact::symbolic(&checks.question(&case.config), &ExactOptions::default(), stop);
    assert_eq!(report.verdict, SearchVerdict::Inconclusive(Stopped::Interrupted));
    assert_eq!(report.decided.len(), 1);
}
