//! Finds the followers whose lag timeout still runs in a settled cluster, and notes them as stalls.

use models::World;
use sim_core::Enabled;

use super::consequences::Consequence;
use super::stage::Stage;
use super::stalls::{Stall, replicas};
use super::stuck::settled;

impl<'c> Stage<'c> {
    /// Notes the followers that are behind in this state, and still after the cluster has settled.
    pub(super) fn note_stalls(&self, world: &World<'c>) {
        if !self.waiting_lags(world).is_empty() {
            self.note_later_stalls(world);
        }
    }

    /// Notes the followers that are behind after the cluster has settled.
    pub(super) fn note_later_stalls(&self, world: &World<'c>) {
        for stall in settled(self, world).iter().flat_map(|world| self.waiting_lags(world)) {
            self.stalls.note(stall);
        }
    }

    /// Returns the lag timeouts that run, but that no search may insert.
    fn waiting_lags(&self, world: &World<'_>) -> Vec<Stall> {
        let enabled = Enabled::new(world);
        let lags = enabled
            .candidates()
            .filter_map(|next| match Consequence::of(self, &next.action)? {
                lag @ Consequence::Lag {
                    leader,
                    follower,
                    partition,
                } if !lag.is_due(self, world) => Stall::of(world, replicas(partition, leader, follower)),
                _ => None,
            });
        lags.collect()
    }
}
