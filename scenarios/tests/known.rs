//! Checks the list of known defects: each signature fits the trace of its defect, and no trace of another bug.

use std::path::{Path, PathBuf};

use scenarios::bugs::Catalogue;
use scenarios::diagnosis::answer::Outcome;
use scenarios::diagnosis::attribution::identify;
use scenarios::diagnosis::case::Case;
use scenarios::diagnosis::judge::Judge;
use scenarios::diagnosis::known;
use scenarios::diagnosis::search::{Effort, search};
use scenarios::diagnosis::small::small_scenario;
use scenarios::diagnosis::sweep::clusters;
use sim_cluster::compare::under_preset;
use sim_formats::build::names;
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::load;
use sim_formats::scenario::schema::Control;
use sim_formats::trace::TraceFile;
use sim_text::input::diagnostic::Severity;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn case_of(trace: &TraceFile) -> Case {
    Case {
        found: trace.built().unwrap().violation_of(&trace.decisions()).unwrap(),
        scenario: trace.scenario.clone(),
    }
}

/// Returns the trace of a defect: from the catalogue, or else from the findings.
fn stored(name: &str) -> Case {
    let mut paths = vec![format!("scenarios/bugs/{name}/regression.trace.ron")];
    paths.extend([format!("real/findings/{name}.trace.ron")]);
    let path = paths.into_iter().find(|path| root().join(path).exists());
    let path = path.unwrap_or_else(|| panic!("{name} has no trace"));
    let text = std::fs::read_to_string(root().join(&path)).unwrap_or_else(|why| panic!("{path}: {why}"));
    case_of(&TraceFile::parse(&path, &text).unwrap())
}

#[test]
#[ignore = "slow"]
fn each_signature_fits_the_trace_of_its_defect_and_its_fix_leaves_nothing_to_find() {
    let open = known::all().filter(|known| !known.is_historic());
    for known in open.filter(|known| known.signature.is_some()) {
        let case = stored(&known.name);
        assert_eq!(identify(&case).map(|found| &found.name), Some(&known.name));
        if !known.fix().is_empty() {
            let effort = Effort {
                events: 20_000,
                work: 0,
                seed: 0,
            };
            let searched = search(&changed(&small_scenario(&case), &known.fix()), effort).unwrap();
            assert_eq!(searched.unknown().map(|judged| judged.name()), None, "{}", known.name);
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_famous_loss_is_named_under_the_plain_name_of_its_release() {
    let catalogue = Catalogue::embedded().unwrap();
    for (name, release) in [("kip-101", "zk-0.10"), ("kafka-7128", "zk-1.1")] {
        let mut scenario = under_preset(&catalogue.find(name).unwrap().scenario, release);
        scenario.control = Control::ZooKeeper {
            ensemble: 1,
            protocol: None,
            session: None,
        };
        let effort = Effort {
            events: 300_000,
            work: 0,
            seed: 0,
        };
        let found = search(&scenario, effort).unwrap().violations;
        let names: Vec<&str> = found.iter().map(|judged| judged.name()).collect();
        assert!(names.contains(&name), "{release}: {names:?}");
    }
}

#[test]
fn a_record_below_a_kept_log_start_is_a_named_loss() {
    let case = stored("kept-log-start");
    assert_eq!(case.property(), "no-committed-loss");
    assert_eq!(identify(&case).unwrap().name, "kept-log-start");
}

#[test]
fn an_election_from_the_elr_is_recognised_if_the_same_step_empties_the_isr() {
    let text = include_str!("known/emptied-and-elected.trace.ron");
    let case = case_of(&TraceFile::parse("emptied-and-elected", text).unwrap());
    assert_eq!(identify(&case).unwrap().name, "unfinished-removal");
}

#[test]
fn a_restarted_coordinator_commits_half_a_transaction_unless_it_waits() {
    let text = include_str!("known/restarted-coordinator.trace.ron");
    let case = case_of(&TraceFile::parse("restarted-coordinator", text).unwrap());
    // The producer has no response, so only the markers of both partitions together show it.
    let reason = "m1 in t-0 is aborted, but m2 of the same transaction is committed in t-1";
    assert_eq!(case.found.violation.failure.reason, reason);
    assert_eq!(identify(&case).unwrap().name, "half-commit");
    for (switch, value) in [("coordinator_load", "replicated"), ("early_coordinator", "off")] {
        let change = [(switch.to_owned(), ConfigValue::Text(value.to_owned()))];
        assert!(case.is_cured_by(&change.into()), "{switch}");
    }
}

#[test]
fn no_open_bug_is_blamed_for_the_regression_trace_of_another_bug() {
    let mut misnamed = Vec::new();
    for bug in Catalogue::embedded().unwrap().bugs {
        let mut case = case_of(bug.regression.as_ref().unwrap());
        "anonymous".clone_into(&mut case.scenario.name);
        let other = identify(&case).filter(|known| Some(*known) != known::named(&bug.name) && !known.is_historic());
        misnamed.extend(other.map(|known| (bug.name.clone(), &known.name)));
    }
    // KIP-853 has fixed this only for a dynamic quorum, so its trace also shows the risk that a static one still has.
    assert_eq!(misnamed, [("kip-853-identity".to_owned(), &"wiped-voter".to_owned())]);
}

#[test]
fn each_entry_names_a_page_and_properties_that_exist() {
    for known in known::catalogue() {
        assert!(root().join(&known.page).exists(), "{}", known.page);
        for property in known.signature.iter().flat_map(|signature| &signature.properties) {
            assert!(names().properties.contains(&property.as_str()), "{property}");
        }
    }
}

#[test]
fn the_clusters_of_a_sweep_are_valid_with_each_control_plane() {
    for cluster in ["kraft-4.4", "zk-3.9"].into_iter().flat_map(clusters) {
        let mut problems = load::check(&cluster, &names());
        problems.retain(|problem| problem.severity == Severity::Error);
        assert!(problems.is_empty(), "{}: {}", cluster.name, problems[0]);
    }
}

#[test]
fn a_story_does_not_depend_on_the_words_of_a_property() {
    let story = |case: &Case| {
        let outcome = Outcome::of(&Judge::of(&case.scenario).judge_whole(case));
        let lines = outcome.story_lines(usize::MAX);
        Vec::from_iter(lines.iter().map(ToString::to_string)).join("\n")
    };
    let mut case = stored("lossy-restart");
    let before = story(&case);
    assert!(before.ends_with(" without m1\n"), "{before}");
    case.found.violation.failure.reason = "the record is missing".to_owned();
    assert_eq!(story(&case), before);
}
