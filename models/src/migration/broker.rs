//! The process of a broker in ZooKeeper, hybrid or KRaft mode. Kafka: `KafkaServer`, `BrokerServer`, `ZkBrokerEpochManager`.

use sim_core::Since;

use super::sides::{ProcessSide, as_kraft};
use crate::Context;
use crate::broker::{self, BrokerSide, LifeSide, ZkBrokerSide};
use crate::config::{Config, TimeModel};
use crate::message::zk_control::{Sender, UpdateMetadata};
use crate::message::zookeeper::ZkResponse;
use crate::metadata::{Cluster, Record, Registration};
use crate::state::broker::{Life, Stage};
use crate::state::migration::{ControllerKind, MigratingBroker};
use crate::terms::migration::{MigrationTimer, Mode};
use crate::terms::{End, Timer};

/// Starts the process in the mode of its properties file.
pub(crate) fn on_start(mut at: ProcessSide<'_>, cx: &mut Context<'_>) {
    at.broker.mode = at.broker.configured;
    if at.status.restarting == Some((at.me, false)) {
        at.status.restarting = Some((at.me, true));
    }
    if at.broker.mode == Mode::Kraft {
        at.status.kraft_brokers.insert(at.me);
        at.life.epoch = at.life.epoch.next();
        at.life.clean_marker = None;
        at.life.gave_up = false;
        if cx.config().pace == TimeModel::Clock {
            cx.arm(&mut at.life.timers, Timer::IsrCheck, Since::Now);
        }
        // An operator who starts a KRaft broker too early does not wait for a registration that cannot come.
        if at.status.ruler != ControllerKind::Kraft || !at.status.has_quorum {
            at.finish_restart();
        }
        return at.start_lifecycle(cx);
    }
    at.status.kraft_brokers.remove(&at.me);
    if at.broker.mode == Mode::Hybrid && cx.config().rules(at.me).migration_deletes_log().is_on() {
        at.broker.metadata_log = None;
    }
    broker::on_start(at.life_side(), cx);
}

/// Begins a controlled shutdown with the kind of controller that has last sent metadata. Kafka: `KafkaServer.controlledShutdown`.
pub(crate) fn on_stop(mut at: ProcessSide<'_>, cx: &mut Context<'_>) {
    if at.broker.mode != Mode::Kraft && at.broker.controller.0 == ControllerKind::ZooKeeper {
        return broker::on_zk_stop(at.zk_side(), cx);
    }
    at.with_lifecycle(cx, broker::on_stop);
    // Kafka: `BrokerLifecycleManager.BeginControlledShutdownEvent` does not wait unless the broker has registered.
    if at.broker.lifecycle.stage != Stage::Stopping {
        return at.halt(cx);
    }
    at.life.stage = Stage::Stopping;
    match cx.config().pace {
        TimeModel::Clock => cx.arm(
            &mut at.life.timers,
            Timer::Migration(MigrationTimer::Shutdown),
            Since::Now,
        ),
        // Without a clock, the timeout expires only if no response can come.
        TimeModel::Free if !at.status.has_quorum => at.halt(cx),
        TimeModel::Free => {}
    }
}

/// Edits the properties file, and ends the process. Its start is an action of its own.
pub(crate) fn on_restart(mut at: ProcessSide<'_>, cx: &mut Context<'_>, mode: Mode) {
    at.broker.configured = mode;
    at.status.restarting = Some((at.me, false));
    let asks_a_broker = at.broker.mode != Mode::Kraft && at.broker.controller.0 == ControllerKind::ZooKeeper;
    let gets_no_response = asks_a_broker && at.status.ruler == ControllerKind::Kraft;
    match at.life.stage {
        Stage::Down | Stage::Stopping | Stage::Leaving(_) => {}
        Stage::Loaded | Stage::Serving if !at.life.timers.is_frozen() && !gets_no_response => on_stop(at, cx),
        Stage::Loaded | Stage::Serving | Stage::Registering(_) => at.halt(cx),
    }
}

/// Ends the process. Only its files remain.
pub(crate) fn on_end(at: ProcessSide<'_>, cx: &mut Context<'_>, end: End) {
    *at.broker = MigratingBroker {
        configured: at.broker.configured,
        mode: at.broker.mode,
        metadata_log: at.broker.metadata_log,
        ..MigratingBroker::default()
    };
    let ProcessSide { me, life, image, .. } = at;
    let side = BrokerSide { me, life, image };
    if at.broker.mode != Mode::Kraft {
        return broker::on_end(side, cx, end);
    }
    for (slot, op) in as_kraft(cx, Mode::Kraft, |cx| broker::on_end(side, cx, end)).ops {
        cx.order(slot, op);
    }
}

/// Empties the data folder, which has the metadata log, too.
pub(crate) fn on_wipe(mut at: ProcessSide<'_>, cx: &mut Context<'_>) {
    at.broker.metadata_log = None;
    broker::on_wipe(at.life_side(), cx);
}

/// Renews the ZooKeeper session. Without a clock this happens when a fault ends, and the quorum needs a heartbeat then, too.
pub(crate) fn on_heartbeat_due(mut at: ProcessSide<'_>, cx: &mut Context<'_>) {
    if at.broker.mode != Mode::Kraft {
        broker::on_heartbeat_due(at.life_side(), cx);
    }
    if cx.config().pace == TimeModel::Free && !at.life.timers.is_frozen() {
        at.with_lifecycle(cx, broker::on_heartbeat_due);
    }
}

/// Handles a timer of the registration with the quorum.
pub(crate) fn on_timer(mut at: ProcessSide<'_>, cx: &mut Context<'_>, timer: MigrationTimer) {
    at.life.timers.cancel(Timer::Migration(timer));
    match timer {
        MigrationTimer::Retry => at.with_lifecycle(cx, broker::on_retry),
        MigrationTimer::Heartbeat => at.with_lifecycle(cx, broker::on_heartbeat_due),
        MigrationTimer::Shutdown => at.halt(cx),
    }
}

/// Handles the metadata that accepts a registration with the quorum.
pub(crate) fn on_snapshot(mut at: ProcessSide<'_>, cx: &mut Context<'_>, cluster: &Cluster) {
    if at.broker.lifecycle.is_up() {
        at.catch_up(cx, cluster);
        at.finish_restart();
    }
}

/// Handles a batch of the metadata log.
pub(crate) fn on_metadata(mut at: ProcessSide<'_>, cx: &mut Context<'_>, records: &[Record]) {
    if at.broker.lifecycle.is_up() {
        at.replay(cx, records);
    }
}

/// Handles a response of ZooKeeper about the session. In KRaft mode it can only be meant for an earlier process.
pub(crate) fn on_zk_response(mut at: ProcessSide<'_>, cx: &mut Context<'_>, response: &ZkResponse) {
    if at.broker.mode == Mode::Kraft {
        return;
    }
    let was_registering = matches!(at.life.stage, Stage::Registering(_));
    broker::on_zk_response(at.zk_side(), cx, response);
    at.select_broker_epoch();
    if was_registering && at.life.stage == Stage::Serving {
        at.finish_restart();
        if at.broker.mode == Mode::Hybrid {
            at.start_lifecycle(cx);
        }
    }
}

/// Handles a disconnect from ZooKeeper.
pub(crate) fn on_zk_lost(mut at: ProcessSide<'_>, cx: &mut Context<'_>) {
    if at.broker.mode != Mode::Kraft {
        broker::on_zk_lost(at.life_side(), cx);
    }
}

/// Applies an `UpdateMetadata` request, which also decides where `AlterPartition` requests go.
pub(crate) fn on_update_metadata(mut at: ProcessSide<'_>, cx: &mut Context<'_>, request: &UpdateMetadata) {
    let Some(sender) = admitted(cx.config(), at.broker, request.sender) else {
        return;
    };
    if !at.allegiance.accepts(cx.config().rules(at.me), &sender) {
        return;
    }
    broker::on_update_metadata(
        at.zk_side(),
        cx,
        &UpdateMetadata {
            sender,
            ..request.clone()
        },
    );
    let is_kraft = cx.config().is_migration_controller(sender.controller);
    if is_kraft {
        at.broker.controller = (ControllerKind::Kraft, sender.epoch);
        at.broker.kraft_epoch = at.broker.kraft_epoch.max(Some(sender.epoch));
    } else {
        at.broker.controller = (ControllerKind::ZooKeeper, sender.epoch);
    }
    at.select_broker_epoch();
    // A shutdown that began with one kind of controller does not continue with the other. It ends when its attempts have timed out.
    let has_asked_the_other = match at.life.stage {
        Stage::Leaving(_) => is_kraft,
        Stage::Stopping => !is_kraft,
        Stage::Down | Stage::Registering(_) | Stage::Loaded | Stage::Serving => false,
    };
    if has_asked_the_other && cx.config().pace == TimeModel::Free {
        at.halt(cx);
    }
}

/// Returns the sender of a request as a broker with ZooKeeper checks it. `None` if the mode or the KRaft broker epoch rules it out.
/// Kafka: `ZkBrokerEpochManager.isBrokerEpochStale`.
pub(super) fn admitted(config: &Config, broker: &MigratingBroker, sender: Sender) -> Option<Sender> {
    if !config.is_migration_controller(sender.controller) {
        return (broker.mode != Mode::Kraft).then_some(sender);
    }
    // Until the process has registered, its epoch is -1, so that it accepts the requests for its predecessor.
    let is_registered = !matches!(broker.lifecycle.stage, Stage::Down | Stage::Registering(_));
    let is_stale = is_registered && sender.broker_epoch < Some(broker.lifecycle.epoch);
    (broker.mode == Mode::Hybrid && !is_stale).then_some(Sender {
        broker_epoch: None,
        ..sender
    })
}

impl ProcessSide<'_> {
    fn life_side(&mut self) -> LifeSide<'_> {
        LifeSide {
            me: self.me,
            life: self.life,
        }
    }

    fn zk_side(&mut self) -> ZkBrokerSide<'_> {
        ZkBrokerSide {
            me: self.me,
            life: self.life,
            image: self.image,
            allegiance: self.allegiance,
        }
    }

    /// Ends the process cleanly, without the permission of a controller.
    fn halt(&mut self, cx: &mut Context<'_>) {
        self.broker.lifecycle = Life {
            epoch: self.broker.lifecycle.epoch,
            ..Life::default()
        };
        self.life.stage = Stage::Leaving(0);
        cx.arm(&mut self.life.timers, Timer::Halt, Since::Now);
    }

    fn finish_restart(&mut self) {
        self.status.restarting.take_if(|restart| *restart == (self.me, true));
    }

    /// Gives the replicas the KRaft broker epoch while the KRaft controller is theirs. Kafka: `ZkBrokerEpochManager.get`.
    fn select_broker_epoch(&mut self) {
        if let (ControllerKind::Kraft, Some(own)) = (self.broker.controller.0, self.image.0.broker(self.me).copied()) {
            let epoch = self.broker.lifecycle.epoch;
            self.image
                .0
                .apply(&Record::Broker(self.me, Registration { epoch, ..own }));
        }
    }
}
