//! The registration of a hybrid or KRaft broker with the quorum. Kafka: `BrokerLifecycleManager`, which both kinds of brokers use.

use alloc::boxed::Box;
use alloc::vec::Vec;

use sim_core::Op;

use super::sides::{ProcessSide, as_kraft};
use crate::Context;
use crate::broker::{self, BrokerSide, LifeSide};
use crate::config::TimeModel;
use crate::message::Msg;
use crate::message::migration::MigrationMsg;
use crate::metadata::{Cluster, Record};
use crate::state::broker::Life;
use crate::terms::Timer;
use crate::terms::ids::BrokerEpoch;
use crate::terms::migration::{MigrationTimer, Mode};

/// The timers of the lifecycle, with the names that distinguish them from those of the ZooKeeper session.
const TIMERS: [(Timer, MigrationTimer); 2] = [
    (Timer::Retry, MigrationTimer::Retry),
    (Timer::Heartbeat, MigrationTimer::Heartbeat),
];

impl ProcessSide<'_> {
    /// Begins to register the current process.
    pub(super) fn start_lifecycle(&mut self, cx: &mut Context<'_>) {
        self.broker.lifecycle = Life {
            epoch: BrokerEpoch(self.life.epoch.0 - 1),
            directory: self.life.directory,
            ..Life::default()
        };
        self.with_lifecycle(cx, broker::on_start);
        // A hybrid broker has booted by now, because it registers in ZooKeeper first.
        if self.broker.mode == Mode::Hybrid && cx.config().pace == TimeModel::Clock {
            self.with_lifecycle(cx, broker::on_retry);
        }
    }

    /// Applies the metadata that accepts the registration.
    pub(super) fn catch_up(&mut self, cx: &mut Context<'_>, cluster: &Cluster) {
        // Differs from Kafka: a broker that has kept the metadata log of an earlier quorum never reads its own registration
        // (KAFKA-16463). In Kafka, the effect depends on the epochs and offsets in the two logs.
        if *self.broker.metadata_log.get_or_insert(self.status.formats) != self.status.formats {
            return;
        }
        if self.broker.mode == Mode::Kraft {
            return self.with_metadata(cx, |at, cx| broker::on_snapshot(at, cx, cluster));
        }
        let mut own = Cluster::default();
        if let Some(registration) = cluster.broker(self.me) {
            own.apply(&Record::Broker(self.me, *registration));
        }
        self.with_metadata(cx, |at, cx| broker::on_snapshot(at, cx, &own));
    }

    /// Applies a batch of the metadata log. A hybrid broker takes partitions and other brokers from the controller's requests instead.
    pub(super) fn replay(&mut self, cx: &mut Context<'_>, records: &[Record]) {
        let is_needed = |record: &&Record| {
            self.broker.mode == Mode::Kraft || matches!(record, Record::Broker(id, _) if *id == self.me)
        };
        let needed: Vec<Record> = records.iter().filter(is_needed).cloned().collect();
        self.with_metadata(cx, |at, cx| broker::on_metadata(at, cx, &needed));
    }

    /// Runs a handler of a KRaft broker on the registration with the quorum.
    pub(crate) fn with_lifecycle(
        &mut self,
        cx: &mut Context<'_>,
        handler: impl FnOnce(LifeSide<'_>, &mut Context<'_>),
    ) {
        self.with_metadata(cx, |BrokerSide { me, life, .. }, cx| handler(LifeSide { me, life }, cx));
    }

    fn with_metadata(&mut self, cx: &mut Context<'_>, handler: impl FnOnce(BrokerSide<'_>, &mut Context<'_>)) {
        let mode = self.broker.mode;
        let side = BrokerSide {
            me: self.me,
            life: &mut self.broker.lifecycle,
            image: match mode {
                Mode::ZooKeeper => return,
                Mode::Hybrid => &mut self.broker.registration,
                Mode::Kraft => self.image,
            },
        };
        let effects = as_kraft(cx, mode, |cx| handler(side, cx));
        for (slot, op) in effects.ops {
            match op {
                Op::Push(Msg::Register { epoch, directory, .. }) if mode == Mode::Hybrid => {
                    let request = MigrationMsg::Register(epoch, directory);
                    cx.order(slot, Op::Push(Msg::Migration(Box::new(request))));
                }
                op => cx.order(slot, op),
            }
        }
        // The process has all timers, so that they stand still and end with it.
        for (inner, outer) in TIMERS {
            if !self.broker.lifecycle.timers.is_armed(inner) {
                self.life.timers.cancel(Timer::Migration(outer));
            } else if let Some((.., since)) = effects.armed.iter().rfind(|(_, timer, _)| *timer == inner) {
                cx.arm(&mut self.life.timers, Timer::Migration(outer), *since);
            }
        }
        if mode == Mode::Kraft && self.broker.lifecycle.is_up() {
            self.life.stage = self.broker.lifecycle.stage;
        }
    }
}
