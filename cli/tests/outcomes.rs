//! Tests that `explore` and `check` say what can happen to a record and why, and that a known cause hides no other one.

use checker::properties::Harm;
use proptest::prelude::*;
use scenarios::diagnosis::case::{Case, checking};
use scenarios::diagnosis::judge::Judge;
use scenarios::diagnosis::remaining::Remaining;
use scenarios::diagnosis::search::{Effort, search_from};
use scenarios::diagnosis::small::small_scenario;
use serde_json::{Value, json};
use sim_cluster::compare::{Plane, under_preset};
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::ron_options;
use sim_formats::scenario::schema::{Acks, Expectation, Scenario};
use sim_formats::trace::TraceFile;
use sim_tools::ids::NodeId;

use crate::folder::{Folder, root};
use crate::known::answer;

/// The first seeds of the default strategy.
const SHORT: &str = "--sampler explorer --runs 3";

/// Returns a folder with the files of `cli/tests/outcomes`.
pub fn folder() -> Folder {
    let folder = Folder::new();
    for entry in std::fs::read_dir(root().join("cli/tests/outcomes")).unwrap() {
        let entry = entry.unwrap();
        folder.write(
            entry.file_name().to_str().unwrap(),
            std::fs::read(entry.path()).unwrap(),
        );
    }
    folder
}

/// Returns the JSON of `check`, or the only result of `explore`.
#[track_caller]
fn result(folder: &Folder, line: &str, code: i32) -> Value {
    let whole = answer(folder, line, code);
    whole.pointer("/results/0").unwrap_or(&whole).clone()
}

/// Returns each outcome with its cause, such as `lost: acks=1`.
pub fn causes(result: &Value) -> Vec<String> {
    let with_cause = |outcome: &Value| {
        let cause = ["allowed_by", "name", "cause"]
            .iter()
            .find_map(|key| outcome[key].as_str());
        format!("{}: {}", outcome["outcome"].as_str().unwrap(), cause.unwrap())
    };
    result["outcomes"].as_array().unwrap().iter().map(with_cause).collect()
}

/// Asserts the first outcomes of a command, and that the trace of each outcome replays to its violation.
#[track_caller]
pub fn check(line: &str, code: i32, expected: &[&str]) -> Value {
    let folder = folder();
    let result = result(&folder, line, code);
    let found = causes(&result);
    assert!(
        found.iter().take(expected.len().max(1)).eq(expected),
        "{line}: {found:?}"
    );
    for outcome in result["outcomes"].as_array().unwrap() {
        let replayed = answer(&folder, &format!("replay {}", outcome["trace"].as_str().unwrap()), 0);
        assert!(
            replayed["violated"].is_object() && replayed["differs"].is_null(),
            "{line}: {outcome}"
        );
    }
    result
}

#[test]
fn acks_one_loses_a_record_with_one_crash() {
    for verb in ["explore", "check"] {
        let line = format!("{verb} orders.ron --set acks=1 --faults kill=1");
        let result = check(&line, 1, &["lost: acks=1", "duplicated: enable.idempotence=false"]);
        assert_eq!(result["answer"], "LOST");
        assert_eq!(result["helps"]["flags"], "--set acks=all");
        assert_eq!(result["helps"]["exhaustive"], true);
    }
    check(
        "explore orders.ron --set acks=1 --faults kill=1 --sampler swarm --runs 300",
        1,
        &["lost: acks=1"],
    );
}

#[test]
fn an_answer_fits_a_screen_and_its_row_again_repeats_it() {
    for line in [
        "explore orders.ron --set acks=1 --faults kill=1",
        "check orders.ron --faults reset=1",
        "explore expected.ron --sampler swarm --runs 50",
    ] {
        let folder = folder();
        let text = folder.line(line).stdout;
        assert!(
            text.lines().count() <= 20 && text.lines().all(|line| line.len() <= 100),
            "{text}"
        );
        let details = folder.line(&format!("{line} -v")).stdout;
        let again = details
            .lines()
            .find_map(|row| row.strip_prefix("again      sim "))
            .unwrap();
        assert_eq!(folder.line(again).stdout, text);
    }
}

#[test]
fn acks_zero_loses_a_record_with_a_broken_connection() {
    let result = check("explore orders.ron --set acks=0 --faults reset=1", 1, &["lost: acks=0"]);
    assert_eq!(result["outcomes"][0]["property"], "no-sent-loss");
    check(
        "check orders.ron --set acks=0 --faults kill=0 --property no-sent-loss",
        0,
        &[],
    );
}

#[test]
#[ignore = "slow"]
fn the_less_safe_setting_does_not_get_the_better_verdict() {
    let safe = check("explore orders.ron --faults cut=3", 1, &["lost: forgotten-proposal"]);
    assert_eq!(safe["property"], "isr-complete");
    let ran = folder().line(&format!("explore orders.ron --faults cut=3 --set acks=1 {SHORT}"));
    assert!(ran.stdout.starts_with("verdict    LOST: "), "{}", ran.stdout);
}

#[test]
#[ignore = "slow"]
fn flushing_changes_the_verdict_for_power_losses() {
    let line = "explore two-kills --faults power-all=1";
    let unflushed = check(line, 1, &["lost: all promised copies destroyed"]);
    assert_eq!(unflushed["helps"]["flags"], "--set flush.messages=1");
    let flushed = result(
        &folder(),
        &format!("{line} --set flush.messages=1 {SHORT} --fail-on any"),
        0,
    );
    assert!(
        causes(&flushed).iter().all(|outcome| !outcome.starts_with("lost")),
        "{flushed}"
    );
}

#[test]
fn retries_without_idempotence_duplicate_and_reorder() {
    let both = [
        "duplicated: enable.idempotence=false",
        "reordered: enable.idempotence=false",
    ];
    check(&format!("explore no-idempotence.ron --faults kill=1 {SHORT}"), 0, &both);
    check(
        "check orders.ron --faults reset=1 --property no-duplicate",
        1,
        &both[..1],
    );
    check(
        "check orders.ron --faults reset=1 --set enable.idempotence=true --fail-on any",
        0,
        &[],
    );
}

#[test]
fn an_unclean_election_removes_a_record_that_was_read() {
    let line = format!("explore vanishing-read.ron --property reads-stable {SHORT}");
    let result = check(
        &line,
        1,
        &["read-then-gone: unclean election", "lost: unclean election"],
    );
    assert_eq!(result["outcomes"][0]["property"], "no-read-loss");
}

#[test]
fn a_broken_invariant_is_told_by_its_harm() {
    let line = "check tour --faults expiry=1 --property isr-complete --expect violates";
    let result = check(line, 0, &["lost: forgotten-proposal"]);
    assert_eq!(result["outcomes"][0]["further_crashes"], 1);
}

#[test]
fn an_unclean_election_in_one_topic_hides_no_loss_in_another() {
    check("explore two-topics.ron --fail-on new", 1, &["lost: new"]);
}

#[test]
fn a_known_bug_without_a_fix_does_not_take_away_the_only_fault() {
    let checked = result(&folder(), "check dropped-fault.ron --fail-on new", 1);
    assert_eq!(
        (&checked["property"], &checked["outcomes"][0]["cause"]),
        (&json!("quorum-superset"), &json!("new"))
    );
}

#[test]
fn a_loss_after_the_return_of_an_unregistered_broker_has_a_name() {
    let replayed = folder().line("replay unregistered-replica").stdout;
    assert!(replayed.contains("(allowed: unregistered-replica)"), "{replayed}");
}

#[test]
fn the_first_lines_name_what_a_question_asks_for_in_vain() {
    for (flags, words) in [
        (
            "--release kraft-3.5 --set unclean.leader.election.enable=true --faults kill=1",
            "IGNORES",
        ),
        ("--release 4.4 --faults slow-disk=1", "Timeouts"),
        (
            "--release 4.4 --set acks=1 --faults kill=1 --property no-read-loss",
            "no record vanishes after it was read",
        ),
    ] {
        let text = Folder::new()
            .line(&format!("explore tour --sampler swarm --runs 20 {flags}"))
            .stdout;
        assert!(text.lines().take(2).any(|line| line.contains(words)), "{text}");
    }
}

#[test]
fn each_threshold_fails_for_its_causes() {
    let folder = folder();
    for (question, codes) in [
        (
            "explore orders.ron --set acks=1 --faults kill=1 --sampler swarm --runs 50",
            [0, 0, 1],
        ),
        // A duplicate that the settings allow fails only if the user asks about it.
        ("check orders.ron --faults reset=1", [0, 0, 0]),
        ("check orders.ron --faults reset=1 --property no-duplicate", [0, 0, 1]),
        ("explore expected.ron --sampler swarm --runs 100", [0, 1, 1]),
        (
            "explore expected.ron --release 4.4 --set truncation=high-watermark --sampler explorer",
            [1, 1, 1],
        ),
    ] {
        let found = ["new", "bug", "any"].map(|cause| folder.line(&format!("{question} --fail-on {cause}")).code);
        assert_eq!(found, codes, "{question}");
    }
}

#[test]
fn a_scenario_expects_a_bug_by_name_and_fails_on_another_one() {
    let folder = folder();
    let scenario = folder.read("expected.ron");
    for (claim, flags, code) in [
        (r#"Violates("kip-966")"#, "", 0),
        (r#"Violates("kip-966")"#, "--release 4.4", 3),
        (
            r#"Violates("kip-966")"#,
            "--release 4.4 --set truncation=high-watermark",
            1,
        ),
        (r#"Violates("full-disk")"#, "", 1),
        (r#"Violates("kip-9666")"#, "", 4),
        ("Holds, fail_on: New", "", 0),
    ] {
        folder.write("claim.ron", scenario.replace(r#"Violates("no-committed-loss")"#, claim));
        let ran = folder.line(&format!("explore claim.ron {SHORT} {flags}"));
        assert_eq!(ran.code, code, "{claim} {flags}\n{}{}", ran.stdout, ran.stderr);
    }
}

#[test]
fn no_name_of_a_bug_is_taken_for_a_misspelt_property() {
    for bug in scenarios::diagnosis::known::catalogue() {
        let text = include_str!("outcomes/expected.ron")
            .replace(r#"Violates("no-committed-loss")"#, &format!("Violates({:?})", bug.name));
        let loaded = sim_formats::scenario::load::load("claim.ron", text.as_bytes(), &sim_formats::build::names());
        assert!(loaded.is_ok(), "{}", bug.name);
    }
}

#[test]
#[ignore = "slow"]
fn a_race_is_found_with_other_ids_partitions_and_controllers() {
    let scenario = r#"(name: "shop", control: Kraft(controllers: [1, 2, 3]), brokers: [11, 12, 13, 14],
        topics: [(name: "idle", assignment: [[11]]), (name: "t", assignment: [[14, 11, 13]], config: {"min.insync.replicas": 2})],
        clients: [KafkaProducer(id: "p", topic: "t", records: 1)], properties: ["no-committed-loss"], faults: FAULTS)"#;
    for (faults, is_lost) in [
        ("(kill: 3)", true),
        ("(power: 1, expiry: 2)", true),
        ("(cut: 3)", true),
        ("(pause: 3)", true),
        ("(stop: 3)", true),
        ("(kill: 2)", false),
    ] {
        let scenario = ron_options().from_str(&scenario.replace("FAULTS", faults)).unwrap();
        let mut survey = scenarios::diagnosis::survey::Survey::new(Judge::of(&scenario), 0);
        survey.search_for_narrow_loss(scenarios::diagnosis::survey::RaceLength::THOROUGH);
        assert_eq!(
            survey.loss().and_then(|loss| loss.cause.name()),
            is_lost.then_some("forgotten-proposal"),
            "{faults}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn a_known_bug_that_the_seeds_miss_is_found_and_announced() {
    for verb in ["explore", "check"] {
        let ran = folder().line(&format!("{verb} orders.ron --property no-committed-loss --format json"));
        assert!(
            ran.code == 1 && ran.stdout.contains("forgotten-proposal"),
            "{}",
            ran.stdout
        );
        assert!(
            ran.stderr
                .contains("found so far: one power loss and two timeouts can lose"),
            "{}",
            ran.stderr
        );
    }
}

#[test]
fn a_search_is_inconclusive_with_the_conditions_of_a_bug_that_the_model_lacks() {
    for (file, bug) in [
        ("skipped-marker.ron", "skipped-marker"),
        ("cleared-then-deleted.ron", "stale-elr-index"),
    ] {
        let explore = |flags: &str| folder().line(&format!("explore {file} --sampler swarm --runs 5 {flags}"));
        let (within_reach, beyond) = (explore(""), explore("--faults reset=1"));
        assert!(
            within_reach.code == 3 && within_reach.stdout.contains(bug),
            "{}",
            within_reach.stdout
        );
        assert!(beyond.code == 0 && !beyond.stdout.contains(bug), "{}", beyond.stdout);
    }
}

#[test]
fn a_large_cluster_loses_a_record_as_a_small_one_does() {
    check(
        "explore thirty-brokers.ron --set truncation=high-watermark --sampler explorer --seed 4",
        1,
        &["lost: new"],
    );
}

#[test]
#[ignore = "slow"]
fn the_wiped_voter_of_a_static_quorum_has_its_name() {
    let explored = result(&folder(), "explore replaced-voter.ron --expect violates", 0);
    assert_eq!(explored["known"]["name"], "wiped-voter");
}

#[test]
fn a_time_limit_ends_a_check_and_covers_shrinking() {
    let ran = folder().line("check tour --faults reset=2,pause=2 --budget 1ms --expect violates");
    assert!(
        ran.code == 3 && ran.stdout.lines().next().unwrap().ends_with("(--budget)"),
        "{}",
        ran.stdout
    );
    answer(
        &folder(),
        "explore slow-shrink.ron --seed 5 --sampler explorer --runs 1 --expect violates",
        0,
    );
}

#[test]
#[ignore = "slow"]
fn a_planted_bug_is_new_beside_each_kind_of_known_loss() {
    let folder = folder();
    for known in [
        "--set acks=1 --faults kill=2",
        "--set unclean.leader.election.enable=true --faults kill=2,expiry=1",
        "--set min.insync.replicas=1 --faults power=1,expiry=2",
        "--faults power-all=1,kill=2",
        "--faults kill=2,full-disk=1",
        "--faults kill=3",
        "--release kraft-3.9 --faults power=1,expiry=2",
        "--release zk-3.9 --faults power=2",
    ] {
        let line =
            format!("explore tour --release 4.4 {known} --fail-on new").replace("--release 4.4 --release", "--release");
        let control = result(&folder, &line, 0);
        assert_eq!(control["outcomes"][0]["outcome"], "lost", "{line}");
        let planted = result(&folder, &format!("{line} --set truncation=high-watermark"), 1);
        assert_eq!(causes(&planted)[0], "lost: new", "{line}");
    }
}

/// The invariants whose violation puts an acknowledged record at risk.
const BEFORE_A_LOSS: [&str; 9] = [
    "isr-complete",
    "leader-complete",
    "quorum-superset",
    "no-cut-below-hw",
    "unclean-bounded",
    "rollback-safe",
    "metadata-complete",
    "damage-stays-local",
    "log-start-stays-local",
];

/// Returns the scenario of a stored loss under a release that has it, with room for a follower to lag and then to lead.
/// Returns `None` if no release has it.
fn around(name: &str, case: &Case) -> Option<Scenario> {
    let mut scenario = checking(&case.scenario, &["no-committed-loss"]);
    if let Some(bug) = scenarios::diagnosis::known::named(name)
        && !bug.is_in_release(&scenario)
    {
        let has_same_plane = |preset: &&String| preset.starts_with("zk") == scenario.preset.starts_with("zk");
        let release = bug
            .affects
            .iter()
            .filter(|preset| bug.is_shown_in(preset))
            .max_by_key(has_same_plane)?;
        if !has_same_plane(&release) {
            Plane::ZooKeeper.apply(&mut scenario);
        }
        scenario = under_preset(&scenario, release);
    }
    scenario.name = "around".to_owned();
    scenario.expect = Expectation::Holds;
    scenario.witnesses.clear();
    scenario.faults = small_scenario(case).faults;
    scenario.faults.kill = scenario.faults.kill.max(1);
    scenario.faults.expiry = scenario.faults.expiry.max(2);
    let config = case.built().config;
    let has_spare_replica = config.partitions.iter().any(|partition| {
        partition.assignment.len() > usize::from(config.topics[usize::from(partition.topic.0)].settings.min_isr)
    });
    let waits_for_all = scenario
        .clients
        .iter()
        .any(|client| scenario.acks_of(client) == Some(Acks::All));
    if !has_spare_replica || !waits_for_all {
        let topic = r#"(name: "other", assignment: [[1, 2]], config: {"min.insync.replicas": 1})"#;
        let producer = r#"Producer(id: "other", topic: "other", acks: All, records: 1, retries: 0)"#;
        scenario.topics.push(ron_options().from_str(topic).unwrap());
        scenario.clients.push(ron_options().from_str(producer).unwrap());
        if scenario.brokers.len() == 1 {
            scenario.brokers.push(NodeId(2));
        }
    }
    Some(scenario)
}

#[test]
#[ignore = "slow"]
fn a_planted_bug_is_new_beside_each_known_bug_and_accepted_risk_that_loses_a_record() {
    // No release commits with an ISR that the controller has not accepted yet.
    let plant = [("maximal_isr".to_owned(), ConfigValue::Text("off".to_owned()))].into();
    let folder = Folder::new();
    let exit_code = |scenario: &Scenario, runs: u32| {
        folder.write("a.ron", ron_options().to_string(scenario).unwrap());
        folder
            .line(&format!(
                "explore a.ron --fail-on new --sampler explorer --runs {runs} --jobs 1"
            ))
            .code
    };
    let mut results = Vec::new();
    for (name, text) in scenarios::builtin::traces() {
        let trace = TraceFile::parse(name, text).unwrap();
        let property = trace.header.violated.as_ref().unwrap().property.as_str();
        if Harm::of(property) != Harm::Lost && !BEFORE_A_LOSS.contains(&property) {
            continue;
        }
        let case = Case {
            found: trace.built().unwrap().violation_of(&trace.decisions()).unwrap(),
            scenario: trace.scenario,
        };
        let Some(control) = around(name, &case) else { continue };
        let planted = changed(&control, &plant);
        // The seeds may meet the planted bug first, so this search begins behind the known one. Only that of a bug without a fix
        // exempts records or ends runs.
        let judge = Judge {
            knows_fixed_bugs: true,
            ..Judge::of(&planted)
        };
        let mut remaining = Remaining::of(&planted);
        assert!(remaining.pass(&judge.judge_whole(&case)), "{name}");
        let is_new_behind = remaining.scenario.switches != planted.switches
            || (0..60).any(|seed| {
                let effort = Effort {
                    events: 30_000,
                    work: 0,
                    seed,
                };
                search_from(&mut remaining, judge, effort).unwrap().unknown().is_some()
            });
        results.push((name, (exit_code(&control, 1), exit_code(&planted, 60), is_new_behind)));
    }
    assert!(results.len() >= 50, "{results:?}");
    // A control is inconclusive if it touches something that the model lacks.
    results.retain(|(_, result)| !matches!(result, (0 | 3, 1, true)));
    assert_eq!(results, []);
}

#[test]
fn an_accepted_risk_is_allowed_outside_its_own_trace() {
    let folder = Folder::new();
    for name in [
        "kafka-19850",
        "stale-registration",
        "slow-leader",
        "ineligible-replica",
        "deleted-epochs",
        "old-message-format",
    ] {
        let (_, text) = scenarios::builtin::traces().find(|(other, _)| *other == name).unwrap();
        folder.write("a.trace.ron", text.replace(&format!("name: {name:?}"), r#"name: "a""#));
        let found = causes(&answer(&folder, "replay a.trace.ron", 0));
        assert!(found.iter().any(|cause| cause.ends_with(name)), "{found:?}");
    }
}

#[test]
fn a_loss_without_elr_is_not_new_if_elr_would_excuse_it() {
    let replayed = answer(&folder(), "replay excused-with-elr.trace.ron", 0);
    assert_eq!(causes(&replayed), ["lost: kip-966"]);
}

#[test]
fn a_leader_that_offers_deleted_offsets_has_lost_no_record() {
    for (name, harm) in [
        ("remote-gap", "stuck"),
        ("stale-log-start", "stuck"),
        ("shadowed-segment", "lost"),
    ] {
        let replayed = answer(&Folder::new(), &format!("replay {name}"), 0);
        assert_eq!(causes(&replayed), [format!("{harm}: {name}")]);
    }
}

/// The flags of a question, each with its safer value first. Two replicas keep each search short.
const CHOICES: [[&str; 2]; 7] = [
    ["--set acks=all", "--set acks=1"],
    ["--set min.insync.replicas=2", "--set min.insync.replicas=1"],
    ["", "--set unclean.leader.election.enable=true"],
    ["--set flush.messages=1", ""],
    ["--set faults.kill=0", "--set faults.kill=1"],
    ["", "--set faults.power=1"],
    ["", "--set faults.cut=1"],
];

/// Whether an exhaustive search loses a record with the weaker values of these choices.
fn loses(release: &str, is_weak: &[bool]) -> bool {
    let flags: Vec<&str> = CHOICES
        .iter()
        .zip(is_weak)
        .map(|(values, is_weak)| values[usize::from(*is_weak)])
        .collect();
    let line = format!(
        "check two-kills --release {release} --set replication.factor=2 {} --property no-acked-loss",
        flags.join(" ")
    );
    let ran = Folder::new().line(&format!("{line} --expect violates --format json"));
    let checked: Value = serde_json::from_str(&ran.stdout).unwrap();
    assert!(checked["answer"] != "INCONCLUSIVE", "{line}");
    checked["property"].is_string()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 24, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    #[ignore = "slow"]
    fn a_weaker_setting_or_a_further_fault_never_turns_a_loss_into_a_proof(
        release in prop::sample::select(&["kraft-3.9", "kraft-4.4"][..]),
        mut is_weak in prop::array::uniform7(any::<bool>()),
        weakened in 0..CHOICES.len(),
    ) {
        is_weak[weakened] = false;
        prop_assume!(is_weak[4..].contains(&false));
        if loses(release, &is_weak) {
            is_weak[weakened] = true;
            prop_assert!(loses(release, &is_weak));
        }
    }
}
