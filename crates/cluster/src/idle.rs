//! Skips the time in which a cluster does nothing but periodic work, such as heartbeats and empty fetches.

use models::config::TimeModel;
use models::terms::actions::{Moment, Timer};
use models::terms::ids::Node;
use sim_core::{Instant, Span};
use sim_formats::build::SettleDetector;

use super::Cluster;
use super::driver::{Goal, Guide};

/// The shortest time that is worth skipping.
const SKIP_MIN: Span = Span::from_ms(10_000);

/// After so long without a change, rare periodic work is skipped, too. Steps of shorter waits keep their numbers.
const QUIET: Span = Span::from_s(14 * 24 * 3_600);

/// The interval between two checks whether the cluster is idle.
const CHECK_INTERVAL: Span = Span::from_ms(1_000);

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Moves the clock to the next time at which more than periodic work happens, at most to `limit`.
    ///
    /// The members of a KRaft quorum and of a ZooKeeper ensemble write to their logs periodically, so their time is not skipped.
    pub(super) fn skip_idle_time(&mut self, goal: &Goal, limit: Instant) {
        let now = self.timed.now();
        if !matches!(goal, Goal::Time) || now < self.idle_check || limit.saturating_since(now) < SKIP_MIN {
            return;
        }
        self.idle_check = now + CHECK_INTERVAL;
        let config = self.timed.world.config();
        let has_logs = config.quorum.is_some() || config.ensemble.is_some();
        if has_logs || config.pace != TimeModel::Clock || !self.is_reached(&Goal::Settled) {
            return;
        }
        if self.skip_quiet_time(limit) {
            return;
        }
        let fixed = self
            .timed
            .deadlines()
            .filter(|(_, timer, at)| is_fixed(*timer) && *at > now);
        let planned = self.agenda.iter().map(|(at, _)| *at);
        let next = fixed
            .map(|(_, _, at)| at)
            .chain(self.next_upkeep())
            .chain(planned)
            .chain(self.next_of_transactions());
        let next = next.chain(self.next_of_groups()).min();
        let idle = next.map_or(limit, |next| next.min(limit)).saturating_since(now);
        if idle >= SKIP_MIN {
            self.timed.skip(idle, &is_fixed, &|moment| moment == Moment::Active);
            self.skip_for_coordinators(idle);
        }
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Skips a whole number of periods in which all timers fire without an effect, as they did since the last change. Returns
    /// false if something may change before `limit`.
    fn skip_quiet_time(&mut self, limit: Instant) -> bool {
        let now = self.timed.now();
        let Some(changed) = self.stillness.as_ref().map(SettleDetector::changed) else {
            return false;
        };
        let quiet = now.saturating_since(changed);
        let has_not_fired = |(node, timer, since): (Node, Timer, Instant)| {
            let end = self.timed.deadline(node, timer);
            is_fixed(timer) && end.is_some_and(|end| end.saturating_since(since) > quiet)
        };
        if quiet < QUIET || self.timed.running().any(has_not_fired) {
            return false;
        }
        let upkeep = self.next_upkeep().filter(|_| now < self.upkeep_ends(changed));
        let planned = self.agenda.iter().map(|(at, _)| *at);
        let groups = self.next_of_groups();
        let next = planned.chain(upkeep).chain(self.next_of_transactions()).chain(groups);
        let idle = next.fold(limit, Instant::min).saturating_since(now);
        let period = self.timed.world.config().times.balance;
        let periods = idle.as_us() / period.as_us().max(1);
        if periods == 0 {
            return false;
        }
        self.timed.skip(period * periods, &|_| false, &|_| false);
        self.skip_for_coordinators(period * periods);
        true
    }
}

/// Returns true if the timer fires rarely. All other timers of an idle cluster belong to periodic work or a request in progress.
fn is_fixed(timer: Timer) -> bool {
    matches!(
        timer,
        Timer::Balance | Timer::FirstBalance | Timer::Checkpoint(_) | Timer::MetadataAge | Timer::ReadReplica
    )
}
