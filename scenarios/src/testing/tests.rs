//! Tests the output, the saved files and the failures of seed tests and of trace folders.

use std::fs;
use std::path::{Path, PathBuf};

use sim_formats::scenario::schema::{Expectation, FailOn, Scenario};
use sim_formats::trace::TraceFile;
use sim_text::input::quote::quoted;

use super::seeds::FailureReason;
use super::{Subject, check_seeds, replay_folder, try_seeds};
use crate::builtin::{self, tour};

/// Returns an empty folder for this test only.
fn folder(name: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("out").join(name);
    if path.exists() {
        fs::remove_dir_all(&path).expect("a folder of an earlier run can be removed");
    }
    path
}

/// Returns `tour` under the oldest rules, which lose a record, with the expectation that they do not.
fn lossy() -> Scenario {
    Scenario {
        expect: Expectation::Holds,
        properties: vec!["no-committed-loss".to_owned()],
        ..tour()[0].scenario.clone()
    }
}

/// Number of seeds that suffice for the oldest rules to lose a record.
const ENOUGH: u64 = 4_000;

#[test]
fn a_failing_seed_is_told_kept_and_repeated() {
    let out = folder("told");
    let failed = try_seeds(&Subject::from(&lossy()), 0..ENOUGH, &out).expect_err("the oldest rules lose a record");
    let FailureReason::Violated(finding) = &failed.why else {
        panic!("{failed}")
    };
    let saved = std::fs::read_dir(&out)
        .expect("the folder is made")
        .next()
        .expect("the trace is saved");
    let path = saved.expect("it can be listed").path().display().to_string();
    let told = failed.to_string();
    assert!(
        told.starts_with("verdict    LOST: ") && told.contains("KIP-101"),
        "{told}"
    );
    assert!(
        told.contains(&format!("\nseed       {} of tour ", finding.seed)),
        "{told}"
    );
    assert!(
        told.contains(", none of which can be left out\n") && told.contains("\n\n  1  "),
        "{told}"
    );
    assert!(told.contains(": VIOLATED no-committed-loss\n"), "{told}");
    assert!(
        told.contains(&format!("\nreplay     sim replay {}\n", quoted(&path))),
        "{told}"
    );
    let replayed = replay_folder(&out);
    assert!(replayed.is_sound(), "{replayed}");
    assert_eq!(
        fs::read_dir(&out).expect("it was made").count(),
        1,
        "nothing half written is left"
    );
}

#[test]
fn an_expected_violation_passes_and_one_that_does_not_come_fails() {
    let out = folder("expected");
    let expected = Scenario {
        expect: Expectation::Violates("no-committed-loss".to_owned()),
        ..lossy()
    };
    let passed = try_seeds(&Subject::from(&expected), 0..ENOUGH, &out).expect("it is expected");
    assert!(passed.seed.is_some());
    let failed = try_seeds(&Subject::from(&expected), 0..0, &out).expect_err("no seed, no loss");
    assert!(
        matches!(&failed.why, FailureReason::NotFound(property) if property == "no-committed-loss"),
        "{failed}"
    );
    assert!(!out.exists(), "nothing is kept of what was expected");
}

crate::sim_test!(the_macro_takes_a_threshold: "acks-one", seeds = 0..16, fail_on = bug);

#[test]
fn a_threshold_decides_by_the_cause() {
    let out = folder("threshold");
    let failure = |scenario: &Scenario, seeds, threshold| {
        try_seeds(&Subject::from(scenario).fail_on(threshold), seeds, &out)
            .err()
            .map(|failed| failed.to_string())
    };
    let FailureReason::Violated(finding) = try_seeds(&Subject::from(&lossy()), 0..ENOUGH, &out).unwrap_err().why else {
        panic!("no seed loses a record")
    };
    let seeds = || finding.seed..finding.seed + 1;
    assert_eq!(failure(&lossy(), seeds(), FailOn::New), None);
    assert!(
        failure(&lossy(), seeds(), FailOn::Bug)
            .expect("the seeds fail")
            .contains("KIP-101")
    );
    let expecting = |name: &str| Scenario {
        expect: Expectation::Violates(name.to_owned()),
        ..lossy()
    };
    assert_eq!(failure(&expecting("kip-101"), seeds(), FailOn::Bug), None);
    assert!(
        failure(&expecting("kip-966"), seeds(), FailOn::Bug)
            .expect("the seeds fail")
            .contains("expected   kip-966")
    );
    assert!(
        failure(&expecting("kip-1O1"), seeds(), FailOn::Bug)
            .expect("the seeds fail")
            .contains("no property and no bug")
    );
    let acks_one = Scenario {
        properties: Vec::new(),
        witnesses: Vec::new(),
        expect: Expectation::Holds,
        ..builtin::find("acks-one").expect("it ships").scenario()
    };
    assert!(
        failure(&acks_one, 0..8, FailOn::Any)
            .expect("the seeds fail")
            .starts_with("verdict    LOST: ")
    );
}

#[test]
fn a_green_result_that_reached_nothing_is_hollow() {
    let calm = Scenario {
        witnesses: vec!["record-acked".to_owned(), "records-lost-by-disk".to_owned()],
        ..builtin::find("tour").expect("it ships").scenario()
    };
    let failed = try_seeds(&Subject::from(&calm), 0..4, &folder("hollow")).expect_err("no election is unclean here");
    assert_eq!(
        failed.to_string(),
        "tour holds hollowly: none of the seeds 0..4 reaches records-lost-by-disk\n  try more of them, or more faults\n"
    );
}

#[test]
fn a_scenario_with_a_script_is_played() {
    check_seeds("07-one-broker-down-and-back", 0..2);
}

#[test]
fn a_scenario_that_cannot_be_used_says_why() {
    let nowhere =
        try_seeds(&Subject::from("nowhere.ron"), 0..1, &folder("unusable")).expect_err("there is no such file");
    assert!(nowhere.to_string().starts_with("error[io]: "), "{nowhere}");
    let wrong = Scenario {
        preset: "kraft-9.9".to_owned(),
        ..lossy()
    };
    let wrong = try_seeds(&Subject::from(&wrong), 0..1, &folder("unusable")).expect_err("there is no such preset");
    assert!(wrong.to_string().contains("kraft-9.9"), "{wrong}");
}

/// Edits each regression trace in a separate folder, and replays that folder.
fn replay_edited(name: &str, edit: impl Fn(&mut TraceFile)) -> super::Folder {
    let (from, to) = (Path::new(env!("CARGO_MANIFEST_DIR")).join("regressions"), folder(name));
    fs::create_dir_all(&to).expect("the folder can be made");
    for entry in fs::read_dir(from).expect("there are regressions") {
        let path = entry.expect("the folder can be read").path();
        let text = fs::read_to_string(&path).expect("a trace is text");
        let mut trace = TraceFile::parse("regression", &text)
            .map_err(|why| why.to_string())
            .expect("it is a trace");
        edit(&mut trace);
        let place = to.join(path.file_name().expect("a file has a name"));
        trace
            .save(&place)
            .map_err(|why| why.to_string())
            .expect("the folder can be written");
    }
    replay_folder(&to)
}

/// Returns the message for edited traces that no longer reproduce.
fn edited(name: &str, edit: impl Fn(&mut TraceFile)) -> String {
    let replayed = replay_edited(name, edit);
    assert!(!replayed.is_sound(), "{replayed}");
    replayed.to_string()
}

#[test]
fn a_trace_with_another_digest_passes() {
    let replayed = replay_edited("digest", |trace| trace.steps[1].digest = Some(sim_core::Digest(1)));
    assert!(replayed.is_sound(), "{replayed}");
}

#[test]
fn a_trace_that_no_longer_fits_fails_with_the_step_and_the_difference() {
    let said = edited("unfit", |trace| {
        trace.steps[1].decision.as_mut().expect("the model has it").choices = vec![0; 9]
    });
    assert!(
        said.contains("error[replay]: step 2 no longer fits this build\n  recorded  "),
        "{said}"
    );
    assert!(said.contains("\n  now       asks "), "{said}");
}

#[test]
fn a_violation_that_does_not_come_about_again_fails() {
    let said = edited("healed", |trace| {
        trace.steps.pop();
    });
    assert!(
        said.contains("no longer violates no-committed-loss on this build"),
        "{said}"
    );
    assert!(said.contains("now       nothing is violated"), "{said}");
}

#[test]
fn a_violation_that_the_header_does_not_name_fails() {
    let said = edited("unnamed", |trace| trace.header.violated = None);
    assert!(
        said.contains("but the trace claims no violation\n  recorded  no violation\n"),
        "{said}"
    );
}

#[test]
fn a_folder_without_traces_tests_nothing_and_fails() {
    let replayed = replay_folder(Path::new("nowhere"));
    assert!(!replayed.is_sound());
    assert_eq!(
        replayed.to_string(),
        "nowhere holds no *.trace.ron: nothing is tested\n"
    );
}
