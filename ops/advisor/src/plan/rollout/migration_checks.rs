//! Finds the skipped steps and the settings that stop a migration, or that change the behaviour of the cluster.

use std::collections::BTreeSet;

use models::levels::Release;
use models::terms::migration::Mode;
use sim_core::words::prose_list;

use super::evidence::{Evidence, Member, Role, Selection};
use super::procedure::{OperatorStep, Procedure};
use super::protocol::{BRIDGE, protocol};
use super::stage::Stage;
use crate::import::MIGRATION_SETTING;

/// The settings that a KRaft controller takes from its own file, with their defaults.
const OF_CONTROLLER: [(&str, &str); 3] = [
    ("unclean.leader.election.enable", "false"),
    ("num.partitions", "1"),
    ("default.replication.factor", "1"),
];

/// Adds each problem, and the step that solves it unless a regular step does.
pub(super) fn check(evidence: &Evidence, stage: Stage, plan: &mut Procedure) {
    check_order(evidence, stage, plan);
    if stage == Stage::Finalized {
        return;
    }
    let before = plan.problems.len();
    for (id, node) in &evidence.nodes {
        plan.problems
            .extend(refusal(evidence, node).map(|reason| format!("node {id} {reason}")));
    }
    check_agreement(evidence, stage, plan);
    if plan.problems.len() > before {
        plan.steps.push(OperatorStep::new(
            "correct-settings",
            "Correct the settings that the problems name, and restart those nodes.",
            "",
        ));
    }
    if stage > Stage::NotBegun && evidence.releases().first().is_some_and(|oldest| *oldest < BRIDGE) {
        plan.assumed
            .push("the rules of 3.9, which has fixed defects of the migration in your release".to_owned());
    }
}

fn check_order(evidence: &Evidence, stage: Stage, plan: &mut Procedure) {
    let mut report = |nodes: Option<Selection>, problem: &str| {
        plan.problems.extend(nodes.map(|nodes| format!("{nodes}: {problem}")));
    };
    let with_zookeeper = evidence.select(Role::Broker, |node| node.mode.is_some_and(|mode| mode != Mode::Kraft));
    let is_early = with_zookeeper.is_some();
    if stage == Stage::Finalized {
        return report(
            with_zookeeper,
            "still in ZooKeeper mode, to which the controller sends no more requests",
        );
    } else if stage < Stage::DualWrite {
        report(
            evidence.in_mode(Role::Broker, Mode::Kraft),
            "in KRaft mode, which the controller refuses before the copy",
        );
    } else {
        report(
            evidence.in_mode(Role::Broker, Mode::ZooKeeper),
            "without the migration setting, and so unknown to the KRaft controller",
        );
    }
    if is_early && let Some(controllers) = evidence.in_mode(Role::Controller, Mode::Kraft) {
        plan.problems.push(format!(
            "{controllers}: without the migration setting, although brokers still use ZooKeeper"
        ));
        let detail = if stage <= Stage::Waiting {
            "If the quorum has first started without it, it is a cluster of its own, and must be formatted anew."
        } else {
            "If such a controller becomes active after the copy, it ends the migration for good."
        };
        plan.steps.push(
            OperatorStep::new(
                "restore-setting",
                format!("Restart {controllers} with {MIGRATION_SETTING}=true."),
                detail,
            )
            .on(&controllers.ids),
        );
    }
    // Kafka: KRaftMigrationDriver.areZkBrokersReadyForMigration.
    if stage < Stage::DualWrite
        && let Some(running) = &evidence.znodes.brokers
    {
        let mut absent = evidence.named(Role::Broker, |node| node.has_replicas);
        absent.ids.retain(|id| !running.contains(id));
        if !absent.ids.is_empty() {
            plan.problems.push(format!(
                "{absent}: not running, and the copy waits for each broker with a replica"
            ));
            plan.steps.push(
                OperatorStep::new(
                    "start-broker",
                    format!("Start {absent}, or move the replicas to other brokers."),
                    "",
                )
                .on(&absent.ids),
            );
        }
    }
}

/// Says why a node does not start. Kafka: `KafkaConfig.validateValues`.
fn refusal(evidence: &Evidence, node: &Member) -> Option<&'static str> {
    if evidence.release(node) > Some(BRIDGE) {
        return Some("has a release without ZooKeeper: a migration needs 3.9");
    }
    if node.mode != Some(Mode::Hybrid) || !node.has_file {
        return None;
    }
    let lacks = |name| node.get(name).is_none();
    let is_before = |minor| protocol(evidence, node).is_some_and(|version| version < Release::new(3, minor));
    if node.is_controller && lacks("process.roles") {
        Some("is a broker with the id of a controller")
    } else if node.is_controller {
        lacks("zookeeper.connect").then_some("does not start without zookeeper.connect")
    } else if lacks("controller.quorum.voters") && lacks("controller.quorum.bootstrap.servers") {
        Some("does not start without controller.quorum.voters or controller.quorum.bootstrap.servers")
    } else if lacks("controller.listener.names") {
        Some("does not start without controller.listener.names")
    } else if is_before(4) {
        Some("does not start with an inter.broker.protocol.version below 3.4")
    } else if is_before(7) && node.get("log.dirs").is_some_and(|folders| folders.contains(',')) {
        Some("does not start with several log directories and an inter.broker.protocol.version below 3.7")
    } else {
        None
    }
}

fn check_agreement(evidence: &Evidence, stage: Stage, plan: &mut Procedure) {
    // Kafka: KafkaServer.startup registers the protocol version as the only metadata.version that the broker supports.
    let brokers = evidence
        .members(Role::Broker)
        .filter(|(_, node)| node.mode != Some(Mode::Kraft));
    let mut versions: BTreeSet<Release> = brokers.filter_map(|(_, node)| protocol(evidence, node)).collect();
    versions.extend(evidence.levels.as_ref().map(super::levels::oldest_release));
    if stage > Stage::NotBegun && versions.len() > 1 {
        let versions = prose_list(&versions, "and");
        plan.problems.push(format!(
            "each inter.broker.protocol.version must equal the quorum's metadata.version, but there are {versions}"
        ));
    }
    for (name, default) in OF_CONTROLLER {
        let [brokers, controllers] = [Role::Broker, Role::Controller].map(|role| evidence.values(role, name, default));
        if !brokers.is_empty() && !controllers.is_subset(&brokers) {
            let [brokers, controllers] = [brokers, controllers].map(|values| prose_list(values, "or"));
            plan.problems.push(format!(
                "{name} is {brokers} on the brokers, but the KRaft controller applies its own value, {controllers}"
            ));
        }
    }
}
