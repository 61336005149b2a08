//! The end of a run: all faults end, messages arrive in their order, and timers fire until the cluster is at rest.

use models::terms::Node;

use crate::Error;
use crate::action::{Action, Api, Timer};
use crate::cluster::{Ending, Race, Stage};
use crate::run::Run;

/// A cluster that is still busy after so many steps for each broker repeats itself.
const STEPS_PER_BROKER_MAX: usize = 200;
/// A heartbeat can have an effect that no event shows, as in a controlled shutdown. So all timers fire this often without any.
const IDLE_ROUNDS: usize = 3;

impl Run<'_> {
    /// Runs until the properties of liveness hold, and records a violation if they never do.
    pub(crate) fn settle(&mut self, show: &mut dyn FnMut(&Action, &Self)) -> Result<(), Error> {
        let had_violation = self.history().violation.is_some();
        let mut idle_rounds = 0;
        for _ in 0..STEPS_PER_BROKER_MAX * self.cluster().brokers.len() {
            let action = match self.next_certain() {
                Some(action) => action,
                None if self.unmet().is_none() && self.is_steady() => return Ok(()),
                None => match self.next_timer() {
                    Some(action) => action,
                    None if idle_rounds == IDLE_ROUNDS => break,
                    None => {
                        idle_rounds += 1;
                        self.wake_timers();
                        continue;
                    }
                },
            };
            self.perform(&action)?;
            show(&action, self);
            if !had_violation && self.history().violation.is_some() {
                return Ok(());
            }
        }
        self.unmet().into_iter().for_each(|violation| self.fail(violation));
        Ok(())
    }

    /// Returns true for a timer that fires again and again in a healthy cluster.
    pub(crate) fn is_periodic(action: &Action) -> bool {
        match action {
            Action::Fire(_, timer) => matches!(timer, Timer::Heartbeat | Timer::Backoff(_)),
            Action::Timeout(link) => link.api == Api::Fetch,
            _ => false,
        }
    }

    /// Returns a step that ends a fault, or a message or a task that does not repeat.
    fn next_certain(&self) -> Option<Action> {
        let cluster = self.cluster();
        let is_certain = |action: &Action| match action {
            // It would halt again, and the properties report it.
            Action::Start(id) => cluster.broker(*id).ending != Some(Ending::Halted),
            Action::Lag { .. } | Action::Controller(_) => false,
            _ => true,
        };
        let retry = || {
            let mut sends = self.sends().into_iter();
            sends.find(
                |send| matches!(send, Action::Send(id, _) if self.client(*id).is_some_and(|own| own.must_retry())),
            )
        };
        let delivery = || self.deliveries().into_iter().find(|action| !Self::is_periodic(action));
        self.recoveries()
            .into_iter()
            .find(is_certain)
            .or_else(delivery)
            .or_else(retry)
    }

    /// Returns a timer that has not fired since the last change. A lag timeout comes last, because it is certain only if all else rests.
    fn next_timer(&self) -> Option<Action> {
        let tasks = self.recoveries().into_iter();
        let tasks = tasks.filter(|action| matches!(action, Action::Controller(_)));
        let lags = self.lags().filter(|lag| self.cost(lag).is_some());
        let mut timers = self.deliveries().into_iter().chain(tasks).chain(lags);
        timers.find(|action| !self.is_idle(action))
    }

    /// Returns true if no broker is on its way to serve, so that the properties of liveness have been put to the test.
    fn is_steady(&self) -> bool {
        let cluster = self.cluster();
        let is_racing = matches!(cluster.race, Some(Race::Stalled { .. }));
        let is_waiting = cluster
            .calls
            .values()
            .any(|call| matches!(call.link.from, Node::Client(_)));
        let mut brokers = cluster.brokers.values();
        !is_racing && !is_waiting && brokers.all(|own| own.stage == Stage::Serving && own.is_active())
    }
}
