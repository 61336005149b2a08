//! Tests that plans, audits and the autopsy name a defect of Kafka if, and only if, the rules in force have it.

use std::collections::BTreeSet;

use std::io::Read;

use models::levels::Release;
use models::rules::defects::DEFECTS;
use serde_json::Value;
use sim_tools::tools::features::describe_levels;

use crate::folder::Folder;

const HEAD: &str = "Topic: t\tTopicId: AAAAAAAAAAAAAAAAAAAAAQ\tPartitionCount: 2\tReplicationFactor: 3\t\
                    Configs: min.insync.replicas=2\n";

/// Broker 4 is in the ELR of `t-0`, but has no replica of it.
const REMOVED_REPLICA_IN_ELR: [&str; 2] = [
    "Leader: 1\tReplicas: 1,2,3\tIsr: 1\tElr: 4\tLastKnownElr: ",
    "Leader: 4\tReplicas: 4,2,3\tIsr: 4,2,3\tElr: \tLastKnownElr: ",
];
const HEALTHY: [&str; 2] = ["Leader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\tElr: \tLastKnownElr: "; 2];
const WAITS_FOR_THE_ELR: [&str; 2] = [
    "Leader: none\tReplicas: 1,2,3\tIsr: \tElr: 2,3\tLastKnownElr: 2",
    "Leader: 4\tReplicas: 4,5,6\tIsr: 4,5,6\tElr: \tLastKnownElr: ",
];
/// All brokers run, and none may lead `t-0`.
const NONE_ELIGIBLE: [&str; 2] = [
    "Leader: none\tReplicas: 1,2,3\tIsr: \tElr: \tLastKnownElr: ",
    "Leader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\tElr: \tLastKnownElr: ",
];

fn table(rows: [&str; 2]) -> String {
    let [first, second] = rows;
    format!("{HEAD}\tTopic: t\tPartition: 0\t{first}\n\tTopic: t\tPartition: 1\t{second}\n")
}

/// Checks for each set of flags which defects the answer names by their pages.
#[track_caller]
fn check(command: &str, input: &str, cases: &[(&str, &[&str])]) {
    let folder = Folder::new();
    folder.write("table.txt", input);
    for (flags, expected) in cases {
        let ran = folder.line(&format!("{command} table.txt {flags} --format json"));
        assert!(ran.code <= 1, "{flags}: {ran:?}");
        let named = DEFECTS.iter().filter(|defect| ran.stdout.contains(defect.page));
        let named = BTreeSet::from_iter(named.map(|defect| defect.name));
        assert_eq!(
            named,
            BTreeSet::from_iter(expected.iter().copied()),
            "{command} {flags}: {ran:?}"
        );
    }
}

fn answer(folder: &Folder, line: &str) -> Value {
    let ran = folder.line(&format!("{line} --format json"));
    serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{line}: {ran:?}"))
}

#[test]
fn a_restart_warns_of_a_removed_replica_in_the_elr_under_the_rules_that_keep_it_there() {
    check(
        "plan restart",
        &table(REMOVED_REPLICA_IN_ELR),
        &[
            ("--release kraft-4.4", &["moved-elr"]),
            ("--release kraft-4.0 --set elr=on", &["moved-elr"]),
            ("--release kraft-4.0", &[]),
            ("--release kraft-4.4 --set elr_assigned=on", &[]),
            ("--release kraft-4.4 --set elr=off", &[]),
            ("--release zk-3.9", &[]),
        ],
    );
}

#[test]
fn a_restart_follows_the_feature_levels_beside_its_table() {
    // A cluster of 4.4 that has kept the levels of 3.9.
    let features = describe_levels(Release::new(4, 4), &Release::new(3, 9).default_levels(), 7);
    let input = table(REMOVED_REPLICA_IN_ELR) + &features.stdout_text();
    check("plan restart", &input, &[("", &[])]);
}

#[test]
fn both_plans_warn_against_setting_min_isr_under_the_rules_that_clear_the_elr() {
    for command in ["plan restart", "plan recover"] {
        check(
            command,
            &table(WAITS_FOR_THE_ELR),
            &[
                ("--release kraft-4.4", &["min-isr"]),
                ("--release kraft-4.0 --set elr=on", &["min-isr"]),
                ("--release kraft-4.4 --set elr_leaderless=on", &[]),
            ],
        );
    }
}

#[test]
fn the_autopsy_of_a_table_suspects_only_a_defect_that_the_rules_have() {
    check(
        "plan recover",
        &table(NONE_ELIGIBLE),
        &[
            ("--release kraft-4.4", &["min-isr"]),
            ("--release kraft-4.0 --set elr=on", &["min-isr"]),
            ("--release kraft-4.4 --set elr_leaderless=on", &[]),
        ],
    );
}

#[test]
fn a_recovery_elects_by_the_switches_of_the_command() {
    let folder = Folder::new();
    folder.write("table.txt", table(WAITS_FOR_THE_ELR));
    let after_crash = |flags: &str| {
        let plan = answer(&folder, &format!("plan recover table.txt {flags}"));
        assert_eq!(plan["cases"][0]["confirmed"], true, "{plan}");
        plan["cases"][0]["starts"][1]["after_crash"].clone()
    };
    assert_eq!(after_crash(""), Value::Null);
    assert_eq!(after_crash("--set unclean_shutdown=ignored"), "clean");
    assert_eq!(
        folder.line("plan recover table.txt --set elr=perhaps").code,
        folder.line("plan restart table.txt --set elr=perhaps").code
    );
}

#[test]
fn an_audit_warns_of_the_defects_that_the_rules_have() {
    check(
        "audit --fixes --max-faults 1",
        &table(HEALTHY),
        &[
            ("--release kraft-4.0 --set elr=on", &["moved-elr", "min-isr"]),
            (
                "--release kraft-4.4 --set elr_assigned=on --set elr_leaderless=on",
                &["replaced-target"],
            ),
        ],
    );
}

#[test]
fn an_adviser_takes_from_the_metadata_log_whether_elr_is_on() {
    let bytes = &include_bytes!("../../../ops/autopsy/tests/incidents.tar.gz")[..];
    let mut archive = tar::Archive::new(flate2::read::GzDecoder::new(bytes));
    let mut entries = archive.entries().unwrap().map(Result::unwrap);
    let is_dump =
        |path: &std::path::Path| path.ends_with("03-combined-node-killed/metadata-dump/00000000000000000000.log.txt");
    let mut entry = entries.find(|entry| is_dump(&entry.path().unwrap())).unwrap();
    let mut dump = String::new();
    entry.read_to_string(&mut dump).unwrap();

    let folder = Folder::new();
    let level = |level| format!(r#""eligible.leader.replicas.version","featureLevel":{level}"#);
    folder.write("new/dump.txt", &dump);
    folder.write("upgraded/dump.txt", dump.replace(&level(1), &level(0)));
    for (arguments, has_elr) in [("new", true), ("upgraded", false), ("upgraded --set elr=on", true)] {
        let audit = answer(&folder, &format!("audit {arguments} --max-faults 1"));
        assert_eq!(audit["preset"], "kraft-4.4");
        assert_eq!(audit["has_elr"], has_elr, "{arguments}");
    }
}

#[test]
fn a_switch_decides_which_brokers_a_table_shows_to_be_down() {
    let folder = Folder::new();
    let rows = [
        "Leader: none\tReplicas: 1,2,3\tIsr: 1",
        "Leader: 4\tReplicas: 4,5,6\tIsr: 4,5,6",
    ];
    let unclean = table(rows).replace("Configs: ", "Configs: unclean.leader.election.enable=true,");
    folder.write("table.txt", unclean);
    let cases = |flags: &str| answer(&folder, &format!("plan recover table.txt {flags}"))["cases"].clone();
    let since_3_9 = cases("--release kraft-3.9");
    assert_ne!(cases("--release kraft-3.8"), since_3_9);
    assert_eq!(cases("--release kraft-3.8 --set unclean_setting=on"), since_3_9);
}
