//! The periodic scan for partitions that allow an unclean election, in runs with a clock. Kafka:
//! `ReplicationControlManager.maybeElectUncleanLeaders`.

use sim_core::Since;

use super::ControllerSide;
use super::controller::Batch;
use crate::Context;
use crate::config::TimeModel;
use crate::terms::{Moment, Timer, UncleanElection};

pub fn on_unclean_scan(mut at: ControllerSide<'_>, cx: &mut Context<'_>) {
    at.controller.timers.cancel(Timer::UncleanScan);
    let mut batch = Batch::new();
    at.elect_for_leaderless(cx, &mut batch);
    at.commit(cx, batch, None);
}

impl ControllerSide<'_> {
    /// Notes the time if a partition is about to become the only one without a leader.
    pub(super) fn note_leaderless(&self, cx: &mut Context<'_>) {
        let mut partitions = self.controller.cluster.partitions();
        if cx.config().pace == TimeModel::Clock && partitions.all(|(_, state)| state.leader.is_some()) {
            cx.stamp(Moment::Leaderless);
        }
    }

    /// Arms the next scan if it can elect a leader. Only a changed setting leads to that, because the controller tries an
    /// election whenever a replica returns.
    ///
    /// From 4.0 on, the periods count from the controller's activation. In 3.9, they count from the loss of a leader. Kafka:
    /// `QuorumController.registerElectUnclean`, `maybeScheduleNextElectUncleanLeaders`.
    pub(crate) fn schedule_unclean_scan(&mut self, cx: &mut Context<'_>) {
        let (config, cluster) = (cx.config(), &self.controller.cluster);
        if config.pace == TimeModel::Free || !self.rules(cx).unclean_setting().is_on() {
            return;
        }
        let can_elect = cluster.partitions().any(|(partition, state)| {
            state.leader.is_none()
                && cluster.unclean(config, partition) != UncleanElection::Refused
                && state.replicas.iter().any(|id| cluster.is_active(*id))
        });
        if !can_elect {
            return self.controller.timers.cancel(Timer::UncleanScan);
        }
        let first = if self.rules(cx).periodic_tasks().is_on() {
            Moment::Active
        } else {
            Moment::Leaderless
        };
        let since = Since::Beat(first, config.times.unclean_scan);
        cx.arm(&mut self.controller.timers, Timer::UncleanScan, since);
    }
}
