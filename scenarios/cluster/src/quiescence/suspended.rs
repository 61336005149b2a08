//! Suspends the periodic work of idle partitions, so that a command costs the same in a cluster of any size.
//!
//! An empty fetch and an ISR check without a lagging follower change nothing. In a large cluster their timers are withheld until
//! the partition changes or a fault happens. The followers then count as caught up at that moment, as they would have been.

use std::collections::{BTreeMap, BTreeSet};

use models::Kafka;
use models::message::Command;
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, Node, Partition};
use models::terms::{Event, Moment, Timer};
use sim_core::{Action, Instant, Op, Timed};

use crate::state::leading;

/// The number of partitions up to which all periodic work is simulated.
const SMALL: usize = 64;

/// The timers that are withheld from the clock.
#[derive(Clone, Debug, Default)]
pub(super) struct SuspendedTimers {
    /// The fetches that have returned empty since the last change of their partition, by follower.
    fetches: BTreeMap<Partition, BTreeMap<BrokerId, Fetch>>,
    /// The brokers whose ISR check is withheld.
    checks: BTreeSet<Node>,
    /// The time of the last event after which an ISR may have to shrink.
    disturbed: Instant,
}

#[derive(Clone, Copy, Debug)]
enum Fetch {
    /// The next one may be suspended.
    Empty,
    /// It waits at this leader, and its timer is withheld.
    Suspended(Node),
}

impl SuspendedTimers {
    /// Withholds or restarts timers after an action. `changed` has the slots that it has changed by more than periodic work.
    pub(super) fn on_step(&mut self, timed: &mut Timed<'_, Kafka>, action: &Action<Kafka>, changed: &[Slot]) {
        if timed.world.config().partitions.len() <= SMALL {
            return;
        }
        for slot in changed {
            if let Slot::Replica(_, partition) | Slot::Log(_, partition) = slot {
                let fetches = self.fetches.remove(partition).unwrap_or_default();
                resume_fetches(timed, *partition, &fetches);
            }
        }
        match action {
            Action::Environment(Event::AddReplica(..) | Event::AddClient(_)) => {}
            Action::Environment(_) | Action::Command(_, Command::Reassign(..)) => self.resume_all(timed),
            Action::Fire(_, Timer::Lag(..)) => self.resume_checks(timed),
            Action::Fire(node, Timer::IsrCheck) => self.on_isr_check(timed, *node),
            Action::Fire(_, Timer::FetchWait(partition, follower)) => {
                let fetches = self.fetches.entry(*partition).or_default();
                fetches.insert(*follower, Fetch::Empty);
            }
            Action::Deliver(_) => self.on_fetch(timed),
            Action::Command(..) | Action::DeliverOverdue(_) | Action::Fire(..) => {}
        }
    }

    /// Lets all periodic work continue.
    pub(super) fn resume_all(&mut self, timed: &mut Timed<'_, Kafka>) {
        for (partition, fetches) in std::mem::take(&mut self.fetches) {
            resume_fetches(timed, partition, &fetches);
        }
        self.resume_checks(timed);
    }

    fn resume_checks(&mut self, timed: &mut Timed<'_, Kafka>) {
        self.disturbed = timed.now();
        for node in std::mem::take(&mut self.checks) {
            timed.restart(node, Timer::IsrCheck);
        }
    }

    /// Withholds the next ISR check, if this one has proposed nothing, and any follower has had the time to lag.
    fn on_isr_check(&mut self, timed: &mut Timed<'_, Kafka>, node: Node) {
        let has_proposed = timed.scratch.ops.iter().any(|(_, op)| matches!(op, Op::Push(_)));
        if has_proposed {
            self.disturbed = timed.now();
        } else if timed.now() > self.disturbed + timed.world.config().times.lag * 2 {
            timed.withhold(node, Timer::IsrCheck);
            self.checks.insert(node);
        }
    }

    /// Withholds the end of a fetch that waits now, if its follower is in sync and has had an empty response before.
    fn on_fetch(&mut self, timed: &mut Timed<'_, Kafka>) {
        let [(node @ Node::Broker(leader), timer @ Timer::FetchWait(partition, follower), _)] = timed.scratch.armed[..]
        else {
            return;
        };
        let leading = leading(&timed.world, (leader, partition));
        let is_in_sync = leading.is_some_and(|leading| leading.pending.is_none() && leading.isr.contains(&follower));
        let fetch = self.fetches.get_mut(&partition).and_then(|all| all.get_mut(&follower));
        if let Some(fetch) = fetch.filter(|_| is_in_sync) {
            *fetch = Fetch::Suspended(node);
            timed.withhold(node, timer);
        }
    }
}

/// Restarts the suspended fetches of a partition. A lag timer that the last action has armed runs from now on.
fn resume_fetches(timed: &mut Timed<'_, Kafka>, partition: Partition, fetches: &BTreeMap<BrokerId, Fetch>) {
    for (follower, fetch) in fetches {
        if let Fetch::Suspended(leader) = *fetch {
            timed.stamp(leader, Moment::CaughtUp(partition, *follower));
            timed.stamp(leader, Moment::LastFetch(partition, *follower));
            timed.restart(leader, Timer::Lag(partition, *follower));
            timed.restart(leader, Timer::FetchWait(partition, *follower));
        }
    }
}
