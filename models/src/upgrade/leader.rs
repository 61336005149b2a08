//! A leader from before KAFKA-15021 under a controller that shrinks an ISR without a new leader epoch.
//!
//! Such a leader lets its high watermark wait for each follower that was caught up within `replica.lag.time.max.ms`, also
//! for one that cannot enter the ISR. Only a new leader epoch resets that time. Kafka 3.5:
//! `Partition.maybeIncrementLeaderHW`, `Replica.resetReplicaState`.

use sim_core::Since;

use crate::Context;
use crate::replication::PartitionSide;
use crate::state::replica::Role;
use crate::terms::ids::{BrokerId, Brokers};
use crate::terms::{Moment, Timer};

impl PartitionSide<'_> {
    /// Returns the followers outside the ISR that hold the high watermark back.
    fn stopped_followers(&self, cx: &Context<'_>) -> Brokers {
        let (config, image) = (cx.config(), &self.image.0);
        let Role::Leader(leading) = &self.replica.role else {
            return Brokers::new();
        };
        let is_mixed = !config.controller.shrink_epoch_by_level.is_on()
            && image.controller_rules(config).shrink_keeps_epoch().is_on()
            && !image.rules(config, self.me).shrink_keeps_epoch().is_on();
        let behind = leading
            .peers
            .iter()
            .filter(|(_, peer)| is_mixed && peer.end.is_some_and(|end| end < self.log.end()));
        behind
            .map(|(id, _)| *id)
            .filter(|id| !leading.isr.contains(id) && !image.is_active(*id))
            .collect()
    }

    /// Returns true if the high watermark has to wait for such a follower, and starts the timers that end the wait.
    #[inline]
    pub(crate) fn awaits_stopped_follower(&mut self, cx: &mut Context<'_>) -> bool {
        if cx.config().controller.shrink_epoch_by_level.is_on() {
            return false;
        }
        let followers = self.stopped_followers(cx);
        for id in &followers {
            let caught_up = Since::Moment(Moment::CaughtUp(self.partition, *id));
            cx.arm(&mut self.replica.timers, Timer::Lag(self.partition, *id), caught_up);
        }
        !followers.is_empty()
    }

    /// Ends the wait for a follower whose time has passed. Returns false if the leader did not wait for it.
    pub(crate) fn forget_stopped_follower(&mut self, cx: &Context<'_>, follower: BrokerId) -> bool {
        let is_awaited = self.stopped_followers(cx).contains(&follower);
        if is_awaited
            && let Role::Leader(leading) = &mut self.replica.role
            && let Some(peer) = leading.peer_mut(follower)
        {
            peer.end = None;
        }
        is_awaited
    }
}
