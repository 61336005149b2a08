//! The discrete-event scheduler: a virtual clock, an agenda, and a random latency per message.
//! It drives the same world as all other drivers. Times are part of the scheduler, never of a state.

mod agenda;
mod skip;
mod table;

use alloc::collections::VecDeque;
use alloc::vec::Vec;

use crate::chooser::Chooser;
use crate::context::Since;
use crate::model::{Input, Model};
use crate::offer::{Action, Offer, Op};
use crate::offers::Offers;
use crate::queue::Hold;
use crate::rng::{Latencies, Latency};
use crate::shared::Shared;
use crate::time::{Instant, Span};
use crate::world::{Grow, Scratch, World};
use agenda::{Agenda, Due, Entry, Turn};
use table::Table;

/// The interval at which a suspended action is retried, such as a delivery over a cut link or a timer of a suspended
/// process.
const SUSPENDED_RETRY: Span = Span::from_ms(20);

/// The first time at or after `earliest` that is a whole number of periods after `first`.
fn next_beat(first: Instant, period: Span, earliest: Instant) -> Instant {
    let beats = earliest.saturating_since(first).as_us().div_ceil(period.as_us());
    first + period * beats
}

/// The expiry of a timer. A timer that is armed again keeps its old entry on the agenda. When that entry comes up, it
/// moves to the new time.
/// This saves entries, because most timers are postponed many times and never fire.
#[derive(Clone, Copy, Debug)]
struct Deadline {
    /// The time when the timer was started.
    since: Instant,
    turn: Turn,
    /// The turn of its entry on the agenda. It is at most `turn`.
    entry: Turn,
}

/// A world with a virtual clock.
#[derive(Clone)]
pub struct Timed<'m, M: Model> {
    pub world: World<'m, M>,
    /// The effects of the last action.
    pub scratch: Scratch<M>,
    now: Instant,
    sequence: u64,
    agenda: Agenda<M>,
    /// The arrival times of all messages, for each slot that is a queue.
    lanes: Vec<VecDeque<Instant>>,
    /// Whether the first arrival is a disconnect, for each slot that is a queue.
    broken: Vec<bool>,
    /// The extra latency of new messages, for each slot that is a queue.
    detours: Vec<Span>,
    detour_max: Span,
    deadlines: Table<(M::Node, M::Timer), Deadline>,
    moments: Table<(M::Node, M::Moment), Instant>,
    latency: fn(&M::Config, M::Slot) -> Latency,
    network: Latencies,
    /// The last offer, whose memory the next one reuses.
    offer: Option<Offer<M>>,
}

impl<'m, M: Model> Timed<'m, M> {
    /// Creates a scheduler for this world, with a clock at zero. `latency` returns the message latency of a queue.
    pub fn new(world: World<'m, M>, seed: u64, latency: fn(&M::Config, M::Slot) -> Latency) -> Self {
        let mut timed = Self {
            world,
            scratch: Scratch::default(),
            now: Instant::ZERO,
            sequence: 0,
            agenda: Agenda::new(),
            lanes: Vec::new(),
            broken: Vec::new(),
            detours: Vec::new(),
            detour_max: Span::ZERO,
            deadlines: Table::new(),
            moments: Table::new(),
            latency,
            network: Latencies::new(seed),
            offer: None,
        };
        timed.adopt();
        timed
    }

    /// Draws the latencies from now on with another seed.
    pub fn reseed(&mut self, seed: u64) {
        self.network = Latencies::new(seed);
    }

    /// Replaces the function that returns the message latency of a queue.
    pub fn set_latency(&mut self, latency: fn(&M::Config, M::Slot) -> Latency) {
        self.latency = latency;
    }

    /// Lets each of these periodic timers fire next at a random time within its period.
    pub fn scatter(&mut self, is_periodic: impl Fn(M::Timer) -> bool) {
        let periodic: Vec<_> = self.running().filter(|(_, timer, _)| is_periodic(*timer)).collect();
        for (node, timer, since) in periodic {
            let rest = self.draw_span(Span::ZERO, M::span(self.world.config(), node, timer));
            self.expect_timer(node, timer, since, self.now + rest);
        }
    }

    /// Moves the world to a larger configuration (`World::grow`). The clock, the agenda and all messages in flight stay.
    pub fn grow(&mut self, larger: Shared<'m, M::Config>)
    where
        M: Grow,
    {
        self.world.grow(larger);
        self.adopt();
    }

    /// Stamps a moment of a node with the current time, as a step of that node would.
    pub fn stamp(&mut self, node: M::Node, moment: M::Moment) {
        self.moments.insert((node, moment), self.now);
    }

    /// Schedules all timers and messages that new slots already contain.
    fn adopt(&mut self) {
        let (known, all) = (self.lanes.len(), self.world.slots().len());
        self.lanes.resize(all, VecDeque::new());
        self.broken.resize(all, false);
        self.detours.resize(all, Span::ZERO);
        let mut offers = Vec::new();
        for place in known..all {
            let slot = self.world.slots()[place];
            offers.clear();
            let value = &self.world.values()[place];
            M::offers(self.world.config(), slot, value, &mut Offers::names(&mut offers));
            for offer in &offers {
                match offer.action {
                    Action::Fire(node, timer) => self.set_deadline(node, timer, self.now),
                    Action::Deliver(queue) => self.arrives(self.world.index(queue)),
                    Action::DeliverOverdue(_) | Action::Command(..) | Action::Environment(_) => {}
                }
            }
        }
    }

    fn set_deadline(&mut self, node: M::Node, timer: M::Timer, since: Instant) {
        let at = (since + M::span(self.world.config(), node, timer)).max(self.now);
        self.expect_timer(node, timer, since, at);
    }

    fn expect_timer(&mut self, node: M::Node, timer: M::Timer, since: Instant, at: Instant) {
        let turn = self.turn(at);
        match self.deadlines.get_mut(&(node, timer)) {
            Some(deadline) if deadline.entry <= turn => (deadline.since, deadline.turn) = (since, turn),
            _ => {
                let entry = turn;
                self.deadlines.insert((node, timer), Deadline { since, turn, entry });
                self.agenda.push(turn, Due::Timer(node, timer));
            }
        }
    }

    /// The current virtual time.
    pub fn now(&self) -> Instant {
        self.now
    }

    /// The message of the last action, if [`Timed::advance`] has just delivered one.
    pub fn last_message(&self) -> Option<&M::Msg> {
        match self.offer.as_ref()?.steps.first()? {
            (_, Input::Received { msg, .. }) => Some(msg),
            _ => None,
        }
    }

    /// The time of the next entry on the agenda.
    pub fn next_due(&self) -> Option<Instant> {
        self.agenda.next_time()
    }

    /// The expiry times of all timers that were armed, in the order of their first start. Some of the timers may be cancelled.
    pub fn deadlines(&self) -> impl Iterator<Item = (M::Node, M::Timer, Instant)> + '_ {
        let all = self.deadlines.iter();
        all.map(|((node, timer), deadline)| (*node, *timer, deadline.turn.0))
    }

    /// The time when this timer fires, if it is still armed then.
    pub fn deadline(&self, node: M::Node, timer: M::Timer) -> Option<Instant> {
        self.deadlines.get(&(node, timer)).map(|deadline| deadline.turn.0)
    }

    /// The start times of all timers that were armed, in the order of their first start. Some of the timers may be cancelled.
    pub fn running(&self) -> impl Iterator<Item = (M::Node, M::Timer, Instant)> + '_ {
        let all = self.deadlines.iter();
        all.map(|((node, timer), deadline)| (*node, *timer, deadline.since))
    }

    /// The times of all moments that were stamped, in the order of their first stamp.
    pub fn moments(&self) -> impl Iterator<Item = (M::Node, M::Moment, Instant)> + '_ {
        self.moments.iter().map(|((node, moment), at)| (*node, *moment, *at))
    }

    /// Advances the clock without performing an action. Does nothing if `at` is in the past.
    pub fn wait_until(&mut self, at: Instant) {
        self.now = self.now.max(at);
    }

    /// Adds an extra latency to all messages that are sent on this queue from now on.
    pub fn slow_down(&mut self, lane: M::Slot, by: Span) {
        let place = self.world.index(lane);
        self.detours[place] = by;
        self.detour_max = self.detours.iter().copied().max().unwrap_or(Span::ZERO);
    }

    /// The extra latency of messages on this queue.
    pub fn detour(&self, lane: M::Slot) -> Span {
        self.detours[self.world.index(lane)]
    }

    /// The largest extra latency of any queue.
    pub fn detour_max(&self) -> Span {
        self.detour_max
    }

    /// The arrival time of the last message in flight on this queue.
    pub fn last_arrival(&self, lane: M::Slot) -> Option<Instant> {
        self.lanes[self.world.index(lane)].back().copied()
    }

    /// Performs the next action that is due up to `limit`, and returns it. Returns `None` if no action is due until
    /// then.
    pub fn advance(&mut self, limit: Instant, chooser: &mut dyn Chooser) -> Option<Action<M>> {
        self.advance_unless(limit, chooser, &mut |_, _| None)
    }

    /// Like [`Timed::advance`], but calls `put_off` before each action. If it returns a span, the action is postponed
    /// by it.
    ///
    /// A driver can thus impose an order on actions that may happen in any order.
    pub fn advance_unless(
        &mut self,
        limit: Instant,
        chooser: &mut dyn Chooser,
        put_off: &mut dyn FnMut(&Self, &Action<M>) -> Option<Span>,
    ) -> Option<Action<M>> {
        loop {
            let Entry { turn, due } = self.agenda.pop_until(limit)?;
            let Some(action) = self.timely(turn, &due) else {
                continue;
            };
            let at = turn.0;
            self.now = self.now.max(at);
            let found = match due {
                Due::Lane(place) => self.world.find_at(Some(place), &action, &mut self.offer),
                Due::Overdue(_) | Due::Timer(..) => self.world.find_in(&action, &mut self.offer),
            };
            if found.is_none() {
                self.postpone(due);
                continue;
            }
            if let Some(span) = put_off(self, &action) {
                self.expect_later(due, self.now + span);
                continue;
            }
            self.settle_account(&due);
            let offer = self.offer.as_ref().expect("the action was found");
            self.world.apply(offer, chooser, &mut self.scratch);
            self.account();
            return Some(action);
        }
    }

    /// Performs this action now.
    pub fn perform(&mut self, offer: &Offer<M>, chooser: &mut dyn Chooser) {
        if let Action::Fire(node, timer) = offer.action {
            self.deadlines.remove(&(node, timer));
        }
        self.world.apply(offer, chooser, &mut self.scratch);
        self.account();
    }

    /// The action of an agenda entry. `None` if the entry is outdated.
    fn timely(&mut self, turn: Turn, due: &Due<M>) -> Option<Action<M>> {
        match due {
            Due::Lane(place) => {
                let arrival = self.lanes[*place].front()?;
                (*arrival == turn.0).then(|| Action::Deliver(self.world.slots()[*place]))
            }
            Due::Overdue(place) => Some(Action::DeliverOverdue(self.world.slots()[*place])),
            Due::Timer(node, timer) => {
                let deadline = self.deadlines.get_mut(&(*node, *timer))?;
                if deadline.entry != turn {
                    return None;
                }
                if deadline.turn == turn {
                    return Some(Action::Fire(*node, *timer));
                }
                // The timer was armed again in the meantime. Its entry moves to the new time.
                deadline.entry = deadline.turn;
                self.agenda.push(deadline.turn, due.clone());
                None
            }
        }
    }

    fn settle_account(&mut self, due: &Due<M>) {
        match due {
            Due::Timer(node, timer) => {
                self.deadlines.remove(&(*node, *timer));
            }
            Due::Lane(_) | Due::Overdue(_) => {}
        }
    }

    /// Retries an action later if its slot is suspended. Otherwise drops it, because it is no longer possible.
    fn postpone(&mut self, due: Due<M>) {
        let slot = self.deciding_slot(&due);
        if matches!(due, Due::Lane(place) if M::busy(&self.world.values()[place])) {
            return;
        }
        if slot.is_some_and(|slot| M::suspended(self.world.get(slot))) {
            return self.expect_later(due, self.now + SUSPENDED_RETRY);
        }
        match due {
            Due::Lane(place) => {
                self.lanes[place].pop_front();
                self.broken[place] = false;
                self.expect_next(place);
            }
            Due::Overdue(_) => {}
            Due::Timer(node, timer) => {
                if self.is_armed(node, timer) {
                    // The fault budget does not allow the timer now. A later change may make it free.
                    // Some timers take a microsecond, and the clock would hardly advance if they were tried so often.
                    let span = M::span(self.world.config(), node, timer).max(SUSPENDED_RETRY);
                    self.deadlines.remove(&(node, timer));
                    self.expect_timer(node, timer, self.now, self.now + span);
                } else {
                    self.deadlines.remove(&(node, timer));
                }
            }
        }
    }

    fn is_armed(&self, node: M::Node, timer: M::Timer) -> bool {
        let action = Action::Fire(node, timer);
        let slot = M::offered_by(self.world.config(), &action);
        Offers::<M>::find(self.world.config(), slot, self.world.get(slot), &action).is_some()
    }

    /// Reschedules an entry. Messages behind it on the same queue do not arrive earlier.
    fn expect_later(&mut self, due: Due<M>, again: Instant) {
        match &due {
            Due::Lane(place) => {
                let mut earliest = again;
                for (position, arrival) in self.lanes[*place].iter_mut().enumerate() {
                    *arrival = if position == 0 { again } else { (*arrival).max(earliest) };
                    earliest = *arrival;
                }
            }
            Due::Overdue(_) => {}
            Due::Timer(node, timer) => {
                // The caller has already removed its entry from the agenda.
                let taken = self.deadlines.remove(&(*node, *timer));
                let since = taken.map_or(self.now, |deadline| deadline.since);
                return self.expect_timer(*node, *timer, since, again);
            }
        }
        self.schedule(again, due);
    }

    fn deciding_slot(&self, due: &Due<M>) -> Option<M::Slot> {
        match due {
            Due::Lane(place) | Due::Overdue(place) => Some(self.world.slots()[*place]),
            Due::Timer(node, timer) => Some(M::offered_by(self.world.config(), &Action::Fire(*node, *timer))),
        }
    }

    fn turn(&mut self, at: Instant) -> Turn {
        self.sequence += 1;
        (at, self.sequence)
    }

    fn schedule(&mut self, at: Instant, due: Due<M>) {
        let turn = self.turn(at);
        self.agenda.push(turn, due);
    }

    /// Schedules the messages and timers of the last action, and stores its moments.
    fn account(&mut self) {
        let ops = core::mem::take(&mut self.scratch.ops);
        for (position, (_, op)) in ops.iter().enumerate() {
            self.follow(self.scratch.operated[position], op);
        }
        self.scratch.ops = ops;
        if self.scratch.stamped.is_empty() && self.scratch.armed.is_empty() {
            return;
        }

        let (stamped, armed) = (
            core::mem::take(&mut self.scratch.stamped),
            core::mem::take(&mut self.scratch.armed),
        );
        for (node, moment, since) in &stamped {
            let at = self.resolve(*node, *since);
            self.moments.insert((*node, *moment), at);
        }
        for (node, timer, since) in &armed {
            match since {
                Since::Now | Since::Moment(_) => {
                    let start = self.resolve(*node, *since);
                    self.set_deadline(*node, *timer, start);
                }
                Since::Beat(moment, period) => {
                    let first = self.moments.get(&(*node, *moment)).copied().unwrap_or(Instant::ZERO);
                    let earliest = self.now + M::span(self.world.config(), *node, *timer);
                    self.expect_timer(*node, *timer, self.now, next_beat(first, *period, earliest));
                }
                Since::NowFor(shortest, longest) => {
                    let span = self.draw_span(*shortest, *longest);
                    self.expect_timer(*node, *timer, self.now, self.now + span);
                }
            }
        }
        (self.scratch.stamped, self.scratch.armed) = (stamped, armed);
    }

    fn resolve(&self, node: M::Node, since: Since<M>) -> Instant {
        match since {
            Since::Now | Since::Beat(..) | Since::NowFor(..) => self.now,
            Since::Moment(moment) => self.moments.get(&(node, moment)).copied().unwrap_or(self.now),
        }
    }

    /// Updates the arrival times after an operation on a queue.
    fn follow(&mut self, place: usize, op: &Op<M>) {
        match op {
            Op::Push(_) => self.arrives(place),
            Op::Pop | Op::Acknowledge | Op::Learn => {
                self.lanes[place].pop_front();
                self.broken[place] = false;
                self.expect_next(place);
            }
            Op::Break | Op::Reset => {
                self.lanes[place].clear();
                self.broken[place] = true;
                self.arrives(place);
            }
            Op::Refuse => {
                self.lanes[place].clear();
                self.broken[place] = false;
            }
            // The receiver still gets the disconnect of an earlier connection.
            Op::Drop => {
                let kept = usize::from(self.broken[place]);
                self.lanes[place].truncate(kept);
            }
            Op::Outlive => {
                self.lanes[place].pop_front();
                let delay = self.draw(place) + self.draw(place);
                self.schedule(self.now + delay, Due::Overdue(place));
            }
            Op::Repeat => {
                let delay = self.draw(place) + self.draw(place);
                self.schedule(self.now + delay, Due::Overdue(place));
            }
            // Kept messages are delivered when the receiver is up.
            Op::Keep => {}
            Op::Release(Hold::Busy) => self.expect_next(place),
            Op::PopOverdue | Op::Open | Op::Listen | Op::Hold(_) | Op::Release(_) => {}
            Op::Spend(_) | Op::Record(..) | Op::Mark(_) => {}
        }
    }

    fn arrives(&mut self, place: usize) {
        let drawn = self.now + self.draw(place) + self.detours[place];
        let lane = &mut self.lanes[place];
        let first = lane.is_empty();
        let at = lane.back().map_or(drawn, |last| drawn.max(*last));
        lane.push_back(at);
        if first {
            self.schedule(at, Due::Lane(place));
        }
    }

    fn expect_next(&mut self, place: usize) {
        if let Some(front) = self.lanes[place].front_mut() {
            *front = (*front).max(self.now);
            let at = *front;
            self.schedule(at, Due::Lane(place));
        }
    }

    /// Draws a span from the stream of the latencies. Equal bounds need no draw.
    fn draw_span(&mut self, shortest: Span, longest: Span) -> Span {
        let jitter_us = u32::try_from(longest.saturating_sub(shortest).as_us()).unwrap_or(u32::MAX - 1);
        if jitter_us == 0 {
            return shortest;
        }
        let jitter = Latency {
            jitter_us,
            ..Latency::fixed(0)
        };
        shortest + self.network.sample(jitter)
    }

    fn draw(&mut self, place: usize) -> Span {
        let latency = (self.latency)(self.world.config(), self.world.slots()[place]);
        self.network.sample(latency)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_beat_is_a_whole_number_of_periods_after_the_first_moment() {
        let at = |ms| Instant::ZERO + Span::from_ms(ms);
        let next = |earliest| next_beat(at(500), Span::from_ms(1_000), at(earliest));
        assert_eq!([next(0), next(500), next(501)], [at(500), at(500), at(1_500)]);
        assert_eq!([next(1_500), next(9_400)], [at(1_500), at(9_500)]);
    }
}
