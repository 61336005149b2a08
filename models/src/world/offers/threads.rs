//! Actions of the threads of a replica: their continuations, the tasks of tiered storage, and failures of the remote store.

use sim_core::{Action, Input};

use super::hosting;
use super::parts::{Offers, cost};
use crate::config::{Config, TimeModel};
use crate::state::replica::Replica;
use crate::terms::Timer;
use crate::terms::ids::{Node, Partition};
use crate::terms::tiered::TierTimer;

#[inline(never)]
pub(super) fn of_threads(config: &Config, me: Node, partition: Partition, replica: &Replica, out: &mut Offers<'_>) {
    if replica.timers.is_frozen() {
        return;
    }
    let mut add = |timer| {
        out.add_in_place(Action::Fire(me, timer), cost(timer), |offer| {
            offer.steps.push((me, Input::Fired(timer)));
            hosting::follow(config, offer);
        });
    };
    for continuation in &replica.continuations {
        add(Timer::Continue(partition, continuation.thread, continuation.peer));
        if config.pace == TimeModel::Free && continuation.next.is_store_request() {
            add(Timer::Tier(partition, TierTimer::Fail(continuation.thread)));
        }
    }
    if let Some(manager) = &replica.remote {
        let reading = manager.is_behind.then_some(&TierTimer::ReadMetadata);
        for timer in reading.into_iter().chain(&manager.due) {
            add(Timer::Tier(partition, *timer));
        }
    }
}
