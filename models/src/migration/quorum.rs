//! The KRaft controller of a migrating cluster: its activation, and the requests that it accepts in each state.
//!
//! Differs from Kafka: in a migration, one controller stands for the quorum. It commits each batch at once and cannot be paused,
//! a failover restarts it in the next epoch, and `kafka-metadata-quorum` does not work.
//!
//! Differs from Kafka: the KRaft controller of a migration has the brokers' defaults. In Kafka, its own file decides
//! `unclean.leader.election.enable`, `num.partitions` and `default.replication.factor` from the copy on. A search of a
//! migration with `controller_settings` is inconclusive.

use sim_core::{Op, Since, Timers};

use super::sides::{QuorumSide, as_kraft};
use crate::Context;
use crate::config::TimeModel;
use crate::control::kraft::{self, ControllerSide};
use crate::fact::Fact;
use crate::message::{Command, Msg};
use crate::metadata::{Cluster, Record};
use crate::state::controlled_shutdowns::ControlledShutdowns;
use crate::state::migration::{ControllerKind, DriverMemory, MigrationRecords, MigrationState};
use crate::state::slots::Slot;
use crate::terms::Timer;
use crate::terms::ids::{BrokerEpoch, BrokerId, Directory, Node};
use crate::terms::migration::{MigrationCommand, Mode, Step};

/// Counts a command of the migration, and executes it if it concerns the quorum.
pub(crate) fn on_step(mut at: QuorumSide<'_>, cx: &mut Context<'_>, command: MigrationCommand) {
    match command {
        MigrationCommand::Typed(_) => {}
        MigrationCommand::Planned(_) => at.status.steps_done += 1,
        MigrationCommand::FailOver => at.status.failovers += 1,
    }
    match command.step() {
        Step::StartQuorum => at.activate(cx),
        Step::StopQuorum => at.stop(),
        Step::FormatQuorum => {
            at.stop();
            at.controller.cluster = Cluster::empty(cx.config());
            at.driver.log = MigrationRecords::default();
            at.status.formats += 1;
        }
        Step::Finalize => {
            at.driver.configured = Mode::Kraft;
            at.activate(cx);
        }
        Step::RestartAs { node, mode } if cx.config().is_migration_controller(node) => {
            at.driver.configured = mode;
            at.activate(cx);
        }
        Step::Configure { node, mode } if cx.config().is_migration_controller(node) => at.driver.configured = mode,
        Step::Configure { .. } | Step::RestartAs { .. } | Step::AwaitDualWrite | Step::AwaitIsr => {}
        Step::DeleteController | Step::DeleteMigration | Step::SetControllerEpoch(_) => {}
    }
    at.publish_status(cx);
}

/// Registers a broker if the state of the migration admits its mode. Kafka: `ClusterControlManager.registerBroker`.
///
/// Differs from Kafka: a broker whose mode the migration does not admit yet keeps running, and registers when that changes. In
/// Kafka it exits.
pub(crate) fn on_register(
    mut at: QuorumSide<'_>,
    cx: &mut Context<'_>,
    id: BrokerId,
    mode: Mode,
    epoch: BrokerEpoch,
    directory: Directory,
) {
    if mode == Mode::Hybrid && at.driver.mode != Some(Mode::Hybrid) {
        return;
    }
    if mode == Mode::Kraft && at.driver.log.state == MigrationState::PreMigration {
        if let Err(place) = at.driver.refused.binary_search(&id) {
            at.driver.refused.insert(place, id);
        }
        return;
    }
    if at.decide(cx, |at, cx| kraft::on_register(at, cx, id, epoch, None, directory)) {
        let hybrid = &mut at.driver.log.hybrid;
        hybrid.retain(|other| *other != id);
        hybrid.extend((mode == Mode::Hybrid).then_some(id));
        hybrid.sort_unstable();
        at.on_commit(cx);
    }
}

/// Executes a command for the controller, unless the ZooKeeper controller is in charge.
pub(crate) fn on_command(at: QuorumSide<'_>, cx: &mut Context<'_>, command: &Command) {
    if at.status.ruler == ControllerKind::Kraft && at.driver.log.state != MigrationState::PreMigration {
        on_event(at, cx, |at, cx| kraft::on_command(at, cx, command));
    }
}

/// Runs a handler of the KRaft controller, and passes its batch to the driver.
pub(crate) fn on_event(
    mut at: QuorumSide<'_>,
    cx: &mut Context<'_>,
    handler: impl FnOnce(ControllerSide<'_>, &mut Context<'_>),
) {
    if at.decide(cx, handler) {
        at.on_commit(cx);
    }
}

impl QuorumSide<'_> {
    fn stop(&mut self) {
        self.driver.mode = None;
        self.driver.memory = DriverMemory::default();
        self.driver.refused.clear();
        self.controller.timers = Timers::default();
        self.controller.departures = ControlledShutdowns::default();
    }

    /// Becomes the active controller in the next epoch. Kafka: `ActivationRecordsGenerator`, `ClusterControlManager.activate`.
    fn activate(&mut self, cx: &mut Context<'_>) {
        self.stop();
        self.driver.mode = Some(self.driver.configured);
        self.driver.log.end.epoch.0 += 1;
        for (id, _) in self
            .controller
            .cluster
            .brokers()
            .iter()
            .filter(|(_, known)| !known.is_fenced())
        {
            cx.arm(&mut self.controller.timers, Timer::Session(*id), Since::Now);
        }
        ControllerSide {
            controller: self.controller,
        }
        .watch_balance(cx);
        if self.driver.configured == Mode::Hybrid {
            self.recover(cx);
        } else if self.driver.log.state == MigrationState::Migration {
            // Kafka does not check whether hybrid brokers are left.
            self.driver.log.state = MigrationState::PostMigration;
        }
    }

    /// Runs a handler of the KRaft controller. Returns true if it has changed the metadata.
    fn decide(&mut self, cx: &mut Context<'_>, handler: impl FnOnce(ControllerSide<'_>, &mut Context<'_>)) -> bool {
        let Some(mode) = self.driver.mode else { return false };
        let before = self.controller.cluster.clone();
        let controller = &mut *self.controller;
        let effects = as_kraft(cx, mode, |cx| handler(ControllerSide { controller }, cx));
        cx.adopt(effects.armed);
        for (slot, op) in effects.ops {
            let has_effect = match (slot, &op) {
                // The ledger follows the controller in charge.
                (_, Op::Record(_, Fact::Decided { .. } | Fact::Registered(..))) => {
                    self.status.ruler == ControllerKind::Kraft
                }
                // A search saves the deliveries that a hybrid broker ignores. With a clock, they confirm the shutdowns of others.
                (Slot::Queue(_, Node::Broker(to), _), Op::Push(Msg::Metadata(records))) => {
                    let is_own = |record: &Record| matches!(record, Record::Broker(id, _) if *id == to);
                    cx.config().pace == TimeModel::Clock
                        || !self.driver.log.hybrid.contains(&to)
                        || records.iter().any(is_own)
                }
                _ => true,
            };
            if has_effect {
                cx.order(slot, op);
            }
        }
        before != self.controller.cluster
    }
}
