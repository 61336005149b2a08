//! Tests the plans with the files and the output that an operator has.

use models::levels::{Feature, Levels, Release};

use super::{Evidence, OperatorStep, Procedure, WayBack, migration, parse_release, upgrade};
use crate::import::{Files, Form};

const ZOOKEEPER: &str = "zookeeper.connect=zk:2181 inter.broker.protocol.version=3.9";
const HYBRID: &str = "zookeeper.connect=zk:2181 inter.broker.protocol.version=3.9 zookeeper.metadata.migration.enable=true \
                      controller.quorum.bootstrap.servers=c:9093 controller.listener.names=C";
const BROKER: &str = "process.roles=broker";
const CONTROLLER: &str = "process.roles=controller";
const MIGRATING: &str = "process.roles=controller zookeeper.connect=zk:2181 zookeeper.metadata.migration.enable=true";
const COPIED: &str = r#"{"version":0,"kraft_metadata_offset":99,"kraft_controller_id":3,"kraft_metadata_epoch":7,"kraft_controller_epoch":7}"#;
const ABSENT: &str = "Node does not exist: /migration";

/// Reads the settings of the nodes 1, 2 and so on, and lines of output.
fn evidence(nodes: &[&str], output: &[&str]) -> Evidence {
    let mut evidence = Evidence::default();
    assert_eq!(
        evidence.add_output("output", &output.join("\n")),
        Ok(!output.is_empty())
    );
    let mut files = Files::default();
    for (settings, id) in nodes.iter().zip(1..) {
        let text = format!("node.id={id} {settings}").replace(' ', "\n");
        files
            .add(Form::Properties, "node", &text, &|_| None, &|_| None)
            .expect("the input is valid");
    }
    evidence.add_files(&files);
    evidence
}

fn release(text: &str) -> Release {
    parse_release(text).expect("the input is valid")
}

fn described(running: Release, levels: Levels) -> String {
    let row = |feature: Feature| {
        let range = running.range(feature)?;
        let [min, max, level] = [range.min, range.max, levels.get(feature)].map(|level| feature.level_name(level));
        Some(format!(
            "Feature: {feature}\tSupportedMinVersion: {min}\tSupportedMaxVersion: {max}\tFinalizedVersionLevel: {level}\tEpoch: 9\n"
        ))
    };
    Feature::ALL.into_iter().filter_map(row).collect()
}

/// Returns nodes that run one release with the levels of another.
fn upgraded(nodes: &[&str], running: &str, levels: &str) -> Evidence {
    let mut evidence = evidence(nodes, &[&described(release(running), release(levels).default_levels())]);
    evidence.set_usual_release(release(running));
    evidence
}

/// Returns the names of the steps. The one that ends the way back has an exclamation mark.
fn names(steps: &[OperatorStep]) -> String {
    sim_core::words::joined(
        steps
            .iter()
            .map(|step| format!("{}{}", step.name, if step.is_final { "!" } else { "" })),
        " ",
    )
}

#[track_caller]
fn check(plan: &Procedure, steps: &str, way_back: WayBack) {
    assert_eq!(
        (names(&plan.steps).as_str(), plan.way_back),
        (steps, way_back),
        "{plan}"
    );
}

#[test]
fn an_upgrade_ends_the_way_back_only_if_it_passes_a_version_that_changes_the_records() {
    let reversible = ["3.7 3.8", "3.7 3.9", "3.8 3.9", "4.0 4.1", "4.0 4.2", "4.1 4.2"];
    for from in Release::ALL {
        for to in Release::ALL.into_iter().filter(|to| *to > from) {
            let plan = upgrade(&upgraded(&[], &from.to_string(), &from.to_string()), Some(to));
            let is_final = names(&plan.steps).contains("restart-brokers raise-metadata-version!");
            assert_eq!(
                is_final,
                !reversible.contains(&format!("{from} {to}").as_str()),
                "{plan}"
            );
            assert!(plan.way_back == WayBack::Open && plan.unknown.is_empty(), "{plan}");
        }
    }
}

#[test]
fn in_the_middle_of_an_upgrade_only_the_other_nodes_restart_and_the_active_controller_last() {
    let mut cluster = upgraded(&[CONTROLLER, CONTROLLER, CONTROLLER, BROKER], "3.9", "3.9");
    cluster.add_output("quorum", "LeaderId: 1").expect("the input is valid");
    cluster.set_release(2, release("4.0"));
    let plan = upgrade(&cluster, None);
    assert_eq!(
        (&plan.steps[0].nodes, &plan.steps_back[0].nodes),
        (&vec![3, 1], &vec![2])
    );
}

#[test]
fn a_finished_upgrade_has_a_way_back_only_if_all_levels_can_fall() {
    let plan = upgrade(&upgraded(&[], "4.2", "4.2"), None);
    check(&plan, "", WayBack::Open);
    assert_eq!(
        names(&plan.steps_back),
        "lower-levels lower-levels restart-brokers restart-controllers"
    );
    check(&upgrade(&upgraded(&[], "4.3", "4.3"), None), "", WayBack::Closed);
    let dynamic = described(release("3.9"), release("3.9").default_levels().with(Feature::Kraft, 1));
    check(&upgrade(&evidence(&[], &[&dynamic]), None), "", WayBack::Closed);
}

#[test]
fn the_minimum_of_the_brokers_is_kept_before_elr_replaces_it() {
    let [broker, controller] = [BROKER, CONTROLLER].map(|node| format!("{node} min.insync.replicas=2"));
    let plan = upgrade(&upgraded(&[&broker, CONTROLLER], "4.1", "4.0"), None);
    check(&plan, "raise-metadata-version keep-min-isr enable-elr", WayBack::Open);
    assert!(plan.steps[1].commands[0].ends_with("min.insync.replicas=2"));
    check(
        &upgrade(&upgraded(&[&broker, &controller], "4.1", "4.0"), None),
        "raise-metadata-version enable-elr",
        WayBack::Open,
    );
}

#[test]
fn a_fenced_broker_and_a_node_that_lacks_a_level_are_problems() {
    let mut cluster = upgraded(&[BROKER], "4.0", "3.9");
    cluster
        .add_output(
            "endpoints",
            "ID HOST PORT RACK STATE ENDPOINT_TYPE\n4 old 9092 null fenced broker",
        )
        .expect("the input is valid");
    assert!(upgrade(&cluster, None).steps[0].commands[0].ends_with("--id 4"));
    cluster.set_release(1, release("3.6"));
    assert!(upgrade(&cluster, None).problems[0].starts_with("a node of 3.6 cannot join"));
}

#[test]
fn with_zookeeper_the_protocol_version_ends_the_way_back() {
    let mut cluster = evidence(&["zookeeper.connect=zk:2181 inter.broker.protocol.version=2.8"], &[]);
    assert_eq!(upgrade(&cluster, Some(release("4.1"))).way_back, WayBack::Unknown);
    cluster.set_usual_release(release("2.8"));
    check(
        &upgrade(&cluster, Some(release("4.1"))),
        "restart-brokers raise-protocol! migrate",
        WayBack::Open,
    );
    let mut cluster = evidence(&[ZOOKEEPER], &[]);
    cluster.set_usual_release(release("3.9"));
    check(&upgrade(&cluster, None), "", WayBack::Closed);
    check(&upgrade(&evidence(&[HYBRID], &[]), None), "migrate", WayBack::Unknown);
}

#[test]
fn each_stage_of_a_migration_has_its_next_step_and_its_way_back() {
    let caught_up = &["HighWatermark: 100", COPIED][..];
    #[rustfmt::skip]
    let cases = [
        (&[ZOOKEEPER][..], &[][..], "start-quorum", WayBack::Open, 0),
        (&[HYBRID, ZOOKEEPER, MIGRATING], &[ABSENT], "enable-migration", WayBack::Open, 0),
        (&[HYBRID, MIGRATING], &[], "await-copy", WayBack::Unknown, 1),
        (&[HYBRID, MIGRATING], &[COPIED], "brokers-to-kraft", WayBack::Unknown, 1),
        (&[HYBRID, MIGRATING], caught_up, "brokers-to-kraft", WayBack::Open, 0),
        (&[HYBRID, MIGRATING], &["HighWatermark: 101", COPIED], "brokers-to-kraft", WayBack::NotNow, 0),
        (&[HYBRID, MIGRATING], &["HighWatermark: -1", COPIED], "brokers-to-kraft", WayBack::Unknown, 1),
        (&[BROKER, MIGRATING], caught_up, "finalize", WayBack::Open, 1),
        (&[BROKER, MIGRATING], &["HighWatermark: 100", COPIED, "[1]"], "brokers-to-kraft", WayBack::Open, 0),
        (&[BROKER, CONTROLLER, MIGRATING], &[COPIED], "finalize", WayBack::Unknown, 1),
        (&[BROKER, CONTROLLER, MIGRATING], caught_up, "finalize", WayBack::NotNow, 1),
        (&[BROKER, CONTROLLER, MIGRATING], &["LeaderId: 2"], "finalize", WayBack::Closed, 0),
        (&[BROKER, MIGRATING], &["kafka_controller_kafkacontroller_zkmigrationstate 3.0"], "finalize", WayBack::Closed, 0),
    ];
    for (nodes, output, next, way_back, questions) in cases {
        let plan = migration(&evidence(nodes, output));
        assert_eq!(
            (
                plan.steps[0].name,
                plan.way_back,
                plan.unknown.len(),
                plan.problems.len()
            ),
            (next, way_back, questions, 0),
            "{plan}"
        );
    }
    check(&migration(&evidence(&[BROKER, CONTROLLER], &[])), "", WayBack::Closed);
}

#[test]
fn skipped_steps_and_wrong_settings_of_a_migration_are_problems() {
    let unclean = format!("{HYBRID} unclean.leader.election.enable=true");
    for (nodes, output, problem, next) in [
        (&[ZOOKEEPER][..], COPIED, "an earlier attempt", "await-zookeeper"),
        (
            &[HYBRID, MIGRATING],
            &COPIED.replace("7}", "1}"),
            "an earlier attempt",
            "stop-quorum",
        ),
        (
            &[BROKER, MIGRATING],
            &format!("{COPIED}\nNode does not exist: /controller"),
            "an earlier attempt",
            "brokers-to-hybrid",
        ),
        (&[HYBRID, CONTROLLER], COPIED, "no more requests", "brokers-to-kraft"),
        (
            &[HYBRID, CONTROLLER],
            ABSENT,
            "controller 2: without",
            "restore-setting",
        ),
        (
            &[HYBRID, BROKER, MIGRATING],
            ABSENT,
            "refuses before the copy",
            "enable-migration",
        ),
        (
            &[HYBRID, &HYBRID.replace("3.9", "3.6"), MIGRATING],
            ABSENT,
            "3.6 and 3.9",
            "correct-settings",
        ),
        (
            &[&HYBRID.replace("names=C", "names="), MIGRATING],
            ABSENT,
            "does not start",
            "correct-settings",
        ),
        (
            &[&unclean, MIGRATING],
            COPIED,
            "its own value, false",
            "correct-settings",
        ),
    ] {
        let plan = migration(&evidence(nodes, &[output]));
        assert!(
            plan.problems.concat().contains(problem) && plan.steps[0].name == next,
            "{problem}\n{plan}"
        );
    }
}

#[test]
fn a_number_counts_as_the_controller_epoch_only_without_another_path() {
    for (command, epoch) in [
        ("get /kafka/controller_epoch", "2"),
        ("get /controller_epoch", "6"),
        ("get /other", "1"),
    ] {
        let plan = migration(&evidence(
            &[HYBRID, MIGRATING],
            &["HighWatermark: 100", COPIED, command, epoch],
        ));
        assert_eq!(plan.way_back_reason.contains("must be raised"), epoch == "2", "{plan}");
    }
}

#[test]
fn an_offset_far_ahead_of_the_quorum_is_no_evidence_for_a_rollback() {
    let plan = migration(&evidence(
        &[HYBRID, MIGRATING],
        &["HighWatermark: 100", &COPIED.replace("99", "90000")],
    ));
    assert_eq!((plan.way_back, plan.unknown.len()), (WayBack::Unknown, 1));
}

#[test]
fn damaged_output_is_refused() {
    let features = described(release("4.1"), release("4.1").default_levels());
    for (text, message) in [
        (
            features.split_once('\n').expect("the input is valid").1,
            "the row of eligible.leader.replicas.version is missing",
        ),
        (&features[..80], "this row has no"),
        (&features.replace("4.1-IV1", "9.0-IV0"), "the level `9.0-IV0`"),
        (&COPIED[..38], "not the whole JSON"),
        (
            "ID HOST PORT RACK STATE ENDPOINT_TYPE\n1 a 9092 null fen",
            "ends with `broker`",
        ),
        ("node.id=1\nLeaderId: 1", "need a file"),
    ] {
        let error = Evidence::default().add_output("output", text).unwrap_err();
        assert!(error.message.to_string().contains(message), "{error}");
    }
}
