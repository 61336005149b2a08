//! Decides whether a migration can be rolled back now, and plans the rollback.
//!
//! Kafka's guide has neither the wait for ZooKeeper nor the check of `/controller_epoch`.

use models::terms::migration::Mode;

use super::evidence::{Evidence, Progress, Role};
use super::procedure::{OperatorStep, Procedure, WayBack};
use super::stage::{Stage, ZOOKEEPER_SHELL, has_inherited_offset, write_lag};
use crate::import::MIGRATION_SETTING;

pub(super) fn plan(evidence: &Evidence, stage: Stage, plan: &mut Procedure) {
    match stage {
        Stage::NotBegun => return plan.set_way_back(WayBack::Open, "there is nothing to undo"),
        Stage::Finalized => {
            return plan.set_way_back(
                WayBack::Closed,
                "a controller without the migration setting has been active",
            );
        }
        Stage::MaybeFinalized => {
            return plan.set_way_back(WayBack::Unknown, "it has ended if the migration was finalized");
        }
        Stage::MaybeCopied => plan.set_way_back(
            WayBack::Unknown,
            "after the copy, it is safe only while ZooKeeper has all changes",
        ),
        Stage::Waiting => {
            plan.set_way_back(WayBack::Open, "ZooKeeper has the only metadata");
            // The files look the same after a rollback that has left /migration behind.
            if evidence.znodes.progress.is_none() {
                plan.ask(
                    "whether ZooKeeper has the state of an earlier copy",
                    "the output of `get /migration` in zookeeper-shell",
                );
                plan.set_way_back(WayBack::Unknown, "it is safe unless the metadata has been copied");
            }
        }
        Stage::Abandoned if !may_rule(evidence, stage) => {
            plan.set_way_back(WayBack::Open, "the steps below complete it")
        }
        Stage::Abandoned => {
            if evidence.znodes.is_claimed.is_none() {
                plan.ask(
                    "which controller is in charge",
                    "the output of `get /controller` in zookeeper-shell",
                );
            }
            judge(evidence, plan);
        }
        Stage::DualWrite => judge(evidence, plan),
    }
    plan.steps_back = steps(evidence, stage);
}

/// Returns true if the quorum can have decisions that ZooKeeper lacks.
fn may_rule(evidence: &Evidence, stage: Stage) -> bool {
    if stage != Stage::Abandoned {
        return stage > Stage::Waiting;
    }
    let has_kraft_broker = evidence.in_mode(Role::Broker, Mode::Kraft).is_some();
    has_kraft_broker || evidence.znodes.is_claimed != Some(false) && !has_inherited_offset(evidence)
}

fn judge(evidence: &Evidence, plan: &mut Procedure) {
    let exposed = evidence.named(Role::Controller, |node| node.mode == Some(Mode::Kraft));
    match write_lag(evidence) {
        None if evidence.quorum.high_watermark.is_some()
            && matches!(evidence.znodes.progress, Some(Progress::Written(_))) =>
        {
            plan.ask(
                "whether /migration is from an earlier attempt, because it is far ahead of the quorum",
                "both outputs from the same minute, and the line of the controllers' metric `ZkMigrationState`",
            );
            plan.set_way_back(WayBack::Unknown, "the outputs do not fit together");
        }
        None => {
            plan.ask(
                "whether ZooKeeper has all committed metadata",
                "the output of `kafka-metadata-quorum.sh describe --status`, and at once that of `get /migration`",
            );
            plan.set_way_back(
                WayBack::Unknown,
                "it exists, but is safe only while ZooKeeper has all changes",
            );
        }
        Some(0) if !exposed.ids.is_empty() => plan.set_way_back(
            WayBack::NotNow,
            format!("a failover to {exposed} would finalize the migration"),
        ),
        Some(0) if has_low_epoch(evidence) == Some(true) => plan.set_way_back(
            WayBack::Open,
            "ZooKeeper has all committed metadata, but /controller_epoch must be raised on the way",
        ),
        Some(0) => plan.set_way_back(WayBack::Open, "ZooKeeper has all committed metadata"),
        Some(lag) => {
            let records = sim_core::words::counted(lag, "metadata record");
            plan.set_way_back(
                WayBack::NotNow,
                format!("ZooKeeper is {records} behind, and an old ISR can elect an incomplete replica"),
            );
        }
    }
}

/// Returns true if the next ZooKeeper controller would get a lower epoch than the quorum writes into the states of partitions.
fn has_low_epoch(evidence: &Evidence) -> Option<bool> {
    Some(evidence.znodes.controller_epoch? + 1 < evidence.quorum.epoch?)
}

fn steps(evidence: &Evidence, stage: Stage) -> Vec<OperatorStep> {
    let mut steps = Vec::new();
    let is_ruling = may_rule(evidence, stage);
    if is_ruling && let Some(nodes) = evidence.in_mode(Role::Controller, Mode::Kraft) {
        steps.push(nodes.restart("restore-setting", "with the migration setting", ""));
    }
    if is_ruling
        && let Some(nodes) = evidence.select(Role::Broker, |node| node.mode.is_none_or(|mode| mode == Mode::Kraft))
    {
        let edits = format!(
            "Remove process.roles, replace node.id by broker.id, and restore zookeeper.connect and {MIGRATION_SETTING}=true."
        );
        steps.push(nodes.restart(
            "brokers-to-hybrid",
            "in ZooKeeper mode with the migration setting",
            &edits,
        ));
    }
    if is_ruling && !evidence.quorum.is_stopped {
        steps.push(await_zookeeper());
    }
    let controllers = evidence.named(Role::Controller, |_| true);
    let detail = "A second attempt needs a quorum that is formatted anew.";
    if !evidence.quorum.is_stopped {
        steps.push(
            OperatorStep::new("stop-quorum", format!("Stop {controllers} for good."), detail).on(&controllers.ids),
        );
    }
    if stage != Stage::Waiting {
        steps.push(raise_epoch(evidence));
    }
    let detail = "No broker can become the controller while the quorum's /controller exists, so do not wait. \
                  A second attempt that finds /migration can delete all topics.";
    steps.push(
        OperatorStep::new(
            "delete-znodes",
            "Delete /controller and /migration in ZooKeeper.",
            detail,
        )
        .run(format!("{ZOOKEEPER_SHELL} delete /controller"))
        .run(format!("{ZOOKEEPER_SHELL} delete /migration")),
    );
    if let Some(nodes) = evidence.not_in_mode(Role::Broker, Mode::ZooKeeper) {
        steps.push(nodes.restart(
            "disable-migration",
            "with the settings from before the migration",
            "If the quorum has failed over, a broker can ignore its election as a leader until its own restart, so partitions may be \
             offline meanwhile (docs/findings/migration.md#older-version).",
        ));
    }
    steps
}

/// The step is there even if the epoch suffices now, because each failover before the stop raises that of the quorum.
///
/// Kafka: `ZkPartitionStateMachine.doElectLeaderForPartitions`, `ZkTopicMigrationClient.updateTopicPartitions`.
fn raise_epoch(evidence: &Evidence) -> OperatorStep {
    let mut detail =
        "A ZooKeeper controller elects no leader for a partition that was written in a higher epoch than its own."
            .to_owned();
    if let (Some(own), Some(quorum)) = (evidence.znodes.controller_epoch, evidence.quorum.epoch) {
        detail += &format!(" In the input they are {own} and {quorum}.");
    }
    OperatorStep::new(
        "raise-controller-epoch",
        "If /controller_epoch is below kraft_controller_epoch in /migration, set it to that value.",
        detail,
    )
    .run(format!("{ZOOKEEPER_SHELL} get /controller_epoch"))
    .run(format!("{ZOOKEEPER_SHELL} get /migration"))
    .run(format!("{ZOOKEEPER_SHELL} set /controller_epoch EPOCH"))
}

fn await_zookeeper() -> OperatorStep {
    let detail = "A later change of an ISR can be lost, so let no broker stop until a broker is the controller. \
                      kraft_metadata_offset must be at least the HighWatermark of the first command, less 1:";
    OperatorStep::new(
        "await-zookeeper",
        "Confirm that ZooKeeper has all committed metadata.",
        detail,
    )
    .run("kafka-metadata-quorum.sh --bootstrap-controller CONTROLLER:PORT describe --status")
    .run(format!("{ZOOKEEPER_SHELL} get /migration"))
}
