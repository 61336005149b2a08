//! The end of a run: all faults end, messages arrive in their order, and timers fire until the cluster is at rest.

use models::terms::ids::Node;

use crate::Error;
use crate::action::{Action, ControllerTask};
use crate::cluster::{Ending, Stage};
use crate::run::Run;

/// A cluster that still changes after so many rounds repeats itself.
const ROUNDS_MAX: usize = 150;
/// The last rounds of such a cluster, which cover its loop.
const LOOP_ROUNDS: usize = 40;
/// A heartbeat can have an effect that no event shows, as in a controlled shutdown. So all timers fire this often without any.
const IDLE_ROUNDS: usize = 3;
/// Messages that answer each other for so many rounds without any change must not keep the timers from firing.
const BUSY_ROUNDS_MAX: usize = 4;

impl Run<'_> {
    /// Runs until the properties of liveness hold, and records a violation if they never do.
    ///
    /// Each round takes all steps of one kind that were possible at its start, so that no loop starves another step.
    pub(crate) fn settle(&mut self, show: &mut dyn FnMut(&Action, &Self)) -> Result<(), Error> {
        let had_violation = self.history().violation.is_some();
        let (mut idle_rounds, mut busy_rounds) = (0, 0);
        let mut unmet_in_loop = None;
        for rounds_left in (0..ROUNDS_MAX).rev() {
            // Behind a damaged batch, a follower can leave and join the ISR for ever (rule 4), and the last round can end in either.
            if rounds_left < LOOP_ROUNDS && self.cluster().has_had_disk_fault() {
                unmet_in_loop = unmet_in_loop.or_else(|| self.unmet());
            }
            let mut round = self.certain();
            if round.is_empty() || busy_rounds >= BUSY_ROUNDS_MAX {
                if self.is_steady() && self.unmet().is_none() {
                    return Ok(());
                }
                let timers = self.timers();
                if timers.is_empty() && idle_rounds == IDLE_ROUNDS {
                    break;
                }
                if timers.is_empty() {
                    idle_rounds += 1;
                    self.wake_timers();
                }
                round.extend(timers);
                busy_rounds = 0;
            }
            let changes = self.changes();
            for action in round {
                if self.cost(&action).is_some() {
                    self.perform(&action)?;
                    show(&action, self);
                }
                if !had_violation && self.history().violation.is_some() {
                    return Ok(());
                }
            }
            busy_rounds = if self.changes() == changes { busy_rounds + 1 } else { 0 };
        }
        if let Some(violation) = self.unmet().or(unmet_in_loop) {
            self.fail(violation);
        }
        Ok(())
    }

    /// Returns the steps that end a fault, the messages and tasks that probably change something, and the retries of producers.
    fn certain(&self) -> Vec<Action> {
        let cluster = self.cluster();
        let mut steps = self.recoveries();
        steps.retain(|action| match action {
            // Without a fault of its disks it would halt again, and the properties report it.
            Action::Start(id) => {
                let broker = cluster.broker(*id);
                broker.ending != Some(Ending::Halted) || broker.disks.has_had_fault
            }
            Action::Lag { .. } | Action::Controller(_) => false,
            _ => true,
        });
        steps.extend(self.deliveries().into_iter().filter(|action| self.is_useful(action)));
        let must_retry = |id| self.client(id).is_some_and(|client| client.must_retry());
        let mut sends = self.sends().into_iter();
        steps.extend(sends.find(|send| matches!(send, Action::Send(id, _) if must_retry(*id))));
        steps
    }

    /// Returns the timers that have not fired since the last change. A lag timeout is certain only if all else rests.
    ///
    /// The balancing of leaders is left out, because it is optional, and would hide an election that the controller has missed.
    fn timers(&self) -> Vec<Action> {
        let tasks = self.recoveries().into_iter();
        let tasks = tasks.filter(|action| *action == Action::Controller(ControllerTask::ElectUnclean));
        let mut timers: Vec<Action> = self.deliveries().into_iter().chain(tasks).collect();
        timers.retain(|action| action.is_timer() && !self.is_idle(action));
        if timers.is_empty() {
            timers.extend(self.lags().find(|lag| self.cost(lag).is_some() && !self.is_idle(lag)));
        }
        timers
    }

    /// Returns true if no broker is on its way to serve, so that the properties of liveness have been put to the test.
    fn is_steady(&self) -> bool {
        let cluster = self.cluster();
        let mut calls = cluster.calls.values();
        let is_waiting = calls.any(|call| matches!(call.link.from, Node::Client(_)));
        let mut brokers = cluster.brokers.values();
        !is_waiting
            && brokers.all(|broker| broker.stage == Stage::Serving && broker.is_active() && broker.copies.is_empty())
    }
}
