//! Broker heartbeats and the state changes that they cause. Kafka: `BrokerHeartbeatManager`.

use super::ControllerSide;
use super::controller::{Batch, Leaving};
use crate::Context;
use crate::config::TimeModel;
use crate::message::{Msg, RequestedState, Standing};
use crate::metadata::BrokerState;
use crate::rules::{ShutdownTarget, UnfenceAt};
use crate::state::controlled_shutdowns::Read;
use crate::terms::ids::{BrokerEpoch, BrokerId, Brokers, Node, Offset};

/// Handles a heartbeat: fences, unfences or shuts down the broker (KIP-631).
///
/// Kafka: `BrokerHeartbeatManager.calculateNextBrokerState`.
pub fn on_heartbeat(
    mut at: ControllerSide<'_>,
    cx: &mut Context<'_>,
    id: BrokerId,
    epoch: BrokerEpoch,
    requested_state: RequestedState,
    read: Read,
) {
    let Some(known) = at
        .controller
        .cluster
        .broker(id)
        .copied()
        .filter(|known| known.epoch == epoch)
    else {
        // Differs from Kafka: a broker that has been unregistered may shut down immediately. Kafka rejects its
        // heartbeats, so its shutdown waits for a timeout. `BrokerServer.shutdown` then ends cleanly, too, so this can
        // hide only a slow shutdown.
        let may_end = requested_state == RequestedState::ShutDown && at.controller.cluster.is_unregistered(id, epoch);
        let standing = if may_end {
            Standing::ShutDownNow
        } else {
            Standing::Stale
        };
        return cx.reply(Node::Broker(id), Msg::HeartbeatAnswer(epoch, standing));
    };
    at.heard(cx, id);
    at.controller.departures.heard(id, read);
    let standing = at.next_standing(cx, id, (known.state, requested_state), read);
    let mut batch = Batch::new();
    match (known.state, standing) {
        // Differs from Kafka: a broker that a late heartbeat unfences after its controlled shutdown is active again. In Kafka,
        // its registration keeps `inControlledShutdown`. This hides no loss, because `ClusterControlManager.isActive` then only
        // keeps it from later elections and from the ISR, as the end of its session does here.
        (BrokerState::Fenced, Standing::Unfenced) => at.unfence(cx, &mut batch, id),
        (BrokerState::Unfenced, Standing::ShuttingDown) => {
            at.set_state(&mut batch, id, BrokerState::ShuttingDown);
            at.leave_all(cx, &mut batch, id, Leaving::ShuttingDown);
            if cx.config().pace == TimeModel::Clock {
                let others = at.other_active_brokers(id);
                at.controller.departures.begin(id, &others);
            }
        }
        (BrokerState::Unfenced | BrokerState::ShuttingDown, Standing::ShutDownNow | Standing::Fenced) => {
            at.fence(cx, &mut batch, id);
        }
        // Without ELR it can be the last member of an ISR, and this change can elect a leader uncleanly.
        (BrokerState::Fenced, Standing::ShutDownNow) => at.leave_all(cx, &mut batch, id, Leaving::Fenced),
        (BrokerState::Fenced | BrokerState::Unfenced, _) => {}
        (BrokerState::ShuttingDown | BrokerState::Controlling, _) => {}
    }
    at.touch(cx, id, standing);
    if !batch.is_empty() {
        at.commit(cx, batch, None);
    }
    cx.reply(Node::Broker(id), Msg::HeartbeatAnswer(epoch, standing));
}

impl ControllerSide<'_> {
    fn next_standing(
        &mut self,
        cx: &mut Context<'_>,
        id: BrokerId,
        what: (BrokerState, RequestedState),
        read: Read,
    ) -> Standing {
        assert_ne!(what.0, BrokerState::Controlling, "a KRaft controller is no broker");
        let cluster = &self.controller.cluster;
        let is_leaving = what.0 == BrokerState::ShuttingDown || what.1 == RequestedState::ShutDown;
        let leads = is_leaving && cluster.partitions().any(|(_, state)| state.leader == Some(id));
        match what {
            (BrokerState::Fenced, RequestedState::ShutDown) => Standing::ShutDownNow,
            (BrokerState::Fenced, RequestedState::Serve) if lacks_the_end(cx, read) => Standing::Fenced,
            (BrokerState::Fenced, RequestedState::Serve) => Standing::Unfenced,
            (BrokerState::Fenced | BrokerState::Unfenced, RequestedState::StayFenced) => Standing::Fenced,
            (BrokerState::Unfenced, RequestedState::ShutDown) if leads => Standing::ShuttingDown,
            (BrokerState::Unfenced, RequestedState::ShutDown) => Standing::ShutDownNow,
            (BrokerState::Unfenced, RequestedState::Serve) => Standing::Unfenced,
            (BrokerState::ShuttingDown, _) if leads || self.awaits_others(cx, id, read.end) => Standing::ShuttingDown,
            (BrokerState::ShuttingDown | BrokerState::Controlling, _) => Standing::ShutDownNow,
        }
    }

    /// Returns true if a broker that shuts down and leads no partition must wait until others have read the records of its shutdown.
    ///
    /// Differs from Kafka: in a search, a stopping broker may exit as soon as it leads no partition. Kafka first waits
    /// until the other brokers have read the records of the shutdown. This hides no loss, because a search can delay
    /// the response for as long as `BrokerHeartbeatManager.calculateNextBrokerState` would wait. It can hide a shutdown
    /// that waits for a broker which reads no metadata.
    fn awaits_others(&mut self, cx: &mut Context<'_>, id: BrokerId, end: Offset) -> bool {
        let moves = cx.config().controller_rules().shutdown_target() == ShutdownTarget::Moving;
        let others = self.other_active_brokers(id);
        if cx.config().pace == TimeModel::Free {
            // Each heartbeat moves the target to the end of the log, where another idle record can be by then.
            return moves && !others.is_empty() && cx.choose("another broker has not named the end of the log", 2) == 1;
        }
        let waits = self.controller.departures.await_others(id);
        if waits && moves {
            self.controller.departures.put_off(id, &others, end);
        }
        waits
    }

    fn other_active_brokers(&self, than: BrokerId) -> Brokers {
        let cluster = &self.controller.cluster;
        let all = cluster.brokers().iter().map(|(id, _)| *id);
        all.filter(|id| *id != than && cluster.is_active(*id)).collect()
    }
}

/// Returns true if a fenced broker must read more metadata before it is unfenced. It has always read its own registration.
///
/// `UnfenceAt::LogEnd` also requires the end of the log, where an idle record arrives every 500 ms (KIP-835). Without a clock, a choice
/// decides whether the broker lacks the last one.
fn lacks_the_end(cx: &mut Context<'_>, read: Read) -> bool {
    match (cx.config().controller_rules().unfence_at(), cx.config().pace) {
        (UnfenceAt::Registration, _) => false,
        (UnfenceAt::LogEnd, TimeModel::Clock) => read.up_to < read.end,
        (UnfenceAt::LogEnd, TimeModel::Free) => cx.choose("an idle record stands at the end of the log", 2) == 1,
    }
}
