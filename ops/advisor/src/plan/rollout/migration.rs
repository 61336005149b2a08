//! Plans the rest of a migration from ZooKeeper to KRaft (KIP-866), in the order of the guide of Kafka 3.9.

use models::terms::migration::Mode;

use super::evidence::{Evidence, Member, Role};
use super::procedure::{OperatorStep, Procedure};
use super::protocol::{BRIDGE, protocol};
use super::stage::{Stage, ZOOKEEPER_SHELL};
use super::{health, migration_checks, rollback};
use crate::import::MIGRATION_SETTING;

/// Returns the plan of a migration, and of its rollback.
pub fn migration(evidence: &Evidence) -> Procedure {
    let stage = Stage::of(evidence);
    let mut plan = Procedure {
        state: stage.text().to_owned(),
        assumed: evidence.assumed.clone(),
        ..Procedure::default()
    };
    if stage == Stage::DualWrite && evidence.quorum.is_stopped {
        plan.problems
            .push("the quorum is down, so the cluster has no controller".to_owned());
    }
    ask(evidence, stage, &mut plan);
    rollback::plan(evidence, stage, &mut plan);
    if stage == Stage::Abandoned {
        let problem = "the state of an earlier attempt is left: a quorum that finds an offset in /migration copies nothing, \
                       and can delete the topics that it lacks";
        plan.problems.push(problem.to_owned());
        plan.steps = std::mem::take(&mut plan.steps_back);
        return plan;
    }
    migration_checks::check(evidence, stage, &mut plan);
    if stage < Stage::DualWrite {
        until_copy(evidence, stage, &mut plan);
    } else if evidence.quorum.is_stopped {
        plan.steps.push(OperatorStep::new(
            "start-quorum",
            "Start the controllers again.",
            "No leader is elected without them.",
        ));
    }
    after_copy(evidence, stage, &mut plan);
    health::check(evidence, &mut plan);
    plan
}

fn ask(evidence: &Evidence, stage: Stage, plan: &mut Procedure) {
    if let Some(nodes) = evidence.select(Role::Broker, |node| node.mode.is_none()) {
        plan.ask(format!("the mode of {nodes}"), "the file of each broker");
    }
    if stage > Stage::NotBegun
        && let Some(nodes) = evidence.select(Role::Controller, |node| node.mode.is_none())
    {
        plan.ask(format!("the settings of {nodes}"), "the file of each controller");
    }
    if stage == Stage::MaybeCopied {
        plan.ask(
            "whether the metadata has been copied",
            "the output of `get /migration` in zookeeper-shell",
        );
    }
    if stage == Stage::MaybeFinalized {
        plan.ask(
            "whether a controller without the migration setting has been active",
            "the line of the controllers' metric `ZkMigrationState`",
        );
    }
    // The controller does not check this before the final step, and the files may be those of some brokers only.
    let is_last_step = stage == Stage::DualWrite && evidence.not_in_mode(Role::Broker, Mode::Kraft).is_none();
    if is_last_step && evidence.znodes.brokers.is_none() {
        plan.ask(
            "whether any broker is left in ZooKeeper mode",
            "the output of `ls /brokers/ids` in zookeeper-shell",
        );
    }
}

fn until_copy(evidence: &Evidence, stage: Stage, plan: &mut Procedure) {
    if stage == Stage::NotBegun {
        if let Some(nodes) = evidence.select(Role::Broker, |node| {
            node.mode.is_some() && protocol(evidence, node).is_none()
        }) {
            plan.ask(format!("the release of {nodes}"), "`--running RELEASE`");
        }
        if let Some(nodes) = evidence.select(Role::Broker, |node| protocol(evidence, node) < Some(BRIDGE)) {
            let action = format!("Upgrade {nodes} to 3.9, with inter.broker.protocol.version=3.9.");
            let detail =
                "The version cannot change during the migration. `sim help plan upgrade` shows how to plan this.";
            plan.steps
                .push(OperatorStep::new("upgrade", action, detail).on(&nodes.ids));
        }
    }
    if stage == Stage::NotBegun || evidence.quorum.is_stopped {
        let detail = format!(
            "/migration must not exist yet: with one of an earlier attempt, the new quorum can delete all topics. \
             Each controller needs an id that no broker has, {MIGRATION_SETTING}=true, zookeeper.connect, and the brokers' \
             inter.broker.listener.name."
        );
        plan.steps.push(
            OperatorStep::new(
                "start-quorum",
                "Format the controllers with the id of this cluster, and start them.",
                detail,
            )
            .run(format!("{ZOOKEEPER_SHELL} get /migration"))
            .run(format!("{ZOOKEEPER_SHELL} get /cluster/id"))
            .run("kafka-storage.sh format -t CLUSTER_ID -c controller.properties"),
        );
    }
    if let Some(nodes) = evidence.not_in_mode(Role::Broker, Mode::Hybrid) {
        let edits = format!(
            "Add {MIGRATION_SETTING}=true, controller.quorum.voters and controller.listener.names to each file. \
             The copy begins by itself after the last restart."
        );
        plan.steps
            .push(nodes.restart("enable-migration", "with the migration setting", &edits));
    }
    let detail = "It waits for each broker that runs or has a replica. Afterwards kraft_metadata_offset is above 0:";
    plan.steps.push(
        OperatorStep::new(
            "await-copy",
            "Wait until the controller has copied the metadata.",
            detail,
        )
        .run(format!("{ZOOKEEPER_SHELL} get /migration")),
    );
}

fn after_copy(evidence: &Evidence, stage: Stage, plan: &mut Procedure) {
    let is_left = |node: &Member| stage < Stage::DualWrite || node.mode != Some(Mode::Kraft);
    if let Some(nodes) = evidence.select(Role::Broker, is_left) {
        let mut edits = "Replace broker.id by node.id, and add process.roles=broker. \
                         Remove zookeeper.*, inter.broker.protocol.version and control.plane.listener.name."
            .to_owned();
        if evidence
            .values(Role::Broker, "authorizer.class.name", "")
            .contains("kafka.security.authorizer.AclAuthorizer")
        {
            edits += " Set authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer.";
        }
        plan.steps
            .push(nodes.restart("brokers-to-kraft", "in KRaft mode", &edits));
    }
    // The metric overrules files that were edited for a restart which has not happened yet.
    let unrestarted = (stage < Stage::Finalized).then(|| evidence.named(Role::Controller, |_| true));
    if let Some(nodes) = evidence.select(Role::Controller, is_left).or(unrestarted) {
        let edits = "/brokers/ids must be empty by then, because the controller does not check it. Remove zookeeper.* from each file.";
        let mut step = nodes.restart("finalize", "without the migration setting", edits);
        step.is_final = stage < Stage::Finalized;
        plan.steps.push(step);
    }
}
