//! Skips a time in which only periodic work happens.

use super::{Due, Timed};
use crate::model::Model;
use crate::time::Span;

impl<M: Model> Timed<'_, M> {
    /// Moves the clock forward by `span` without performing an action. Messages in flight, timers and moments move along.
    ///
    /// The timers in `fixed_timers` and the moments in `fixed_moments` keep their absolute time. Those timers must not fire
    /// within `span`.
    pub fn skip(
        &mut self,
        span: Span,
        fixed_timers: &dyn Fn(M::Timer) -> bool,
        fixed_moments: &dyn Fn(M::Moment) -> bool,
    ) {
        self.now += span;
        for arrival in self.lanes.iter_mut().flatten() {
            *arrival += span;
        }
        for ((_, timer), deadline) in self.deadlines.iter_mut() {
            if !fixed_timers(*timer) {
                deadline.since += span;
                deadline.turn.0 += span;
                deadline.entry.0 += span;
            }
        }
        for ((_, moment), at) in self.moments.iter_mut() {
            if !fixed_moments(*moment) {
                *at += span;
            }
        }
        self.agenda.change_all(|entry| {
            if !matches!(entry.due, Due::Timer(_, timer) if fixed_timers(timer)) {
                entry.turn.0 += span;
            }
        });
    }

    /// Keeps an armed timer from firing until a handler arms it again, or until [`Timed::restart`].
    pub fn withhold(&mut self, node: M::Node, timer: M::Timer) {
        self.deadlines.remove(&(node, timer));
    }

    /// Lets a timer run from now on. It does not fire unless it is armed.
    pub fn restart(&mut self, node: M::Node, timer: M::Timer) {
        self.set_deadline(node, timer, self.now);
    }
}
