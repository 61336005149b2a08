//! The effects of a handler besides changes of its slots: messages, facts, choices, timers and moments.

use alloc::vec::Vec;

use crate::chooser::{Choice, Chooser, SUPPLIED};
use crate::model::{Arrival, Model};
use crate::offer::Op;
use crate::time::Span;
use crate::timers::Timers;

/// The time from which a timer runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Since<M: Model> {
    /// The time of this step.
    Now,
    /// The time of a named moment. If it was never stamped, the time of this step.
    Moment(M::Moment),
    /// The first periodic time at or after the timer's normal expiry. Periods are counted from a named moment, or from
    /// the start of the run if it was never stamped.
    Beat(M::Moment, Span),
    /// The time of this step, but the timer runs for a random time between these two instead of its usual span.
    NowFor(Span, Span),
}

/// The effects of a step besides changes of its slots, in order.
#[derive(Debug)]
pub struct Effects<M: Model> {
    /// Operations on other slots, such as sent messages and announced facts.
    pub ops: Vec<(M::Slot, Op<M>)>,
    /// Timers that were armed. Only drivers with a clock use them.
    pub armed: Vec<(M::Node, M::Timer, Since<M>)>,
    /// Moments with a new value: the time of this step, or the value of another moment.
    pub stamped: Vec<(M::Node, M::Moment, Since<M>)>,
    /// The choices and their answers.
    pub choices: Vec<Choice>,
}

impl<M: Model> Default for Effects<M> {
    fn default() -> Self {
        Self {
            ops: Vec::new(),
            armed: Vec::new(),
            stamped: Vec::new(),
            choices: Vec::new(),
        }
    }
}

impl<M: Model> Effects<M> {
    /// Removes all effects, but keeps the allocated memory.
    pub fn clear(&mut self) {
        self.ops.clear();
        self.armed.clear();
        self.stamped.clear();
        self.choices.clear();
    }
}

/// The interface of a handler for all effects besides changes of its slots. It gives no access to a clock, to
/// randomness or to other nodes.
pub struct Context<'s, M: Model> {
    me: M::Node,
    config: &'s M::Config,
    arrival: Arrival,
    chooser: &'s mut dyn Chooser,
    effects: &'s mut Effects<M>,
}

impl<'s, M: Model> Context<'s, M> {
    /// Creates the context of one step.
    pub fn new(
        me: M::Node,
        config: &'s M::Config,
        arrival: Arrival,
        chooser: &'s mut dyn Chooser,
        effects: &'s mut Effects<M>,
    ) -> Self {
        Self {
            me,
            config,
            arrival,
            chooser,
            effects,
        }
    }

    /// The node that runs this step.
    pub fn me(&self) -> M::Node {
        self.me
    }

    /// The static configuration.
    pub fn config(&self) -> &'s M::Config {
        self.config
    }

    /// Sends a message. The model determines the queue.
    pub fn send(&mut self, to: M::Node, msg: M::Msg) {
        let queue = M::queue(self.me, to, &msg);
        self.effects.ops.push((queue, Op::Push(msg)));
    }

    /// Replies to the message of this step. The reply to an overdue message is dropped, because its connection is
    /// closed.
    pub fn reply(&mut self, to: M::Node, msg: M::Msg) {
        match self.arrival {
            Arrival::InOrder => self.send(to, msg),
            Arrival::Overdue => {}
        }
    }

    /// Whether the message of this step arrived on an open connection. Replies to overdue messages are dropped.
    pub fn arrival(&self) -> Arrival {
        self.arrival
    }

    /// Announces a fact to the ledger.
    pub fn announce(&mut self, fact: M::Fact) {
        self.effects.ops.push((M::ledger(), Op::Record(self.me, fact)));
    }

    /// Applies a model-specific change to a slot outside the footprint.
    pub fn mark(&mut self, slot: M::Slot, mark: M::Mark) {
        self.effects.ops.push((slot, Op::Mark(mark)));
    }

    /// Applies an operation to a slot outside the footprint.
    pub fn order(&mut self, slot: M::Slot, op: Op<M>) {
        self.effects.ops.push((slot, op));
    }

    /// Asks for one of `of` alternatives, where 0 is the harmless one. With a single alternative it returns 0 without a
    /// choice.
    pub fn choose(&mut self, what: &'static str, of: u32) -> u32 {
        assert!(of > 0, "a choice needs an alternative: {what}");
        if of == 1 {
            return 0;
        }
        let taken = self.chooser.choose(what, of);
        assert!(taken < of, "the chooser took alternative {taken} of {of}: {what}");
        self.effects.choices.push(Choice { what, taken, of });
        taken
    }

    /// Asks the driver for a value that depends on data outside the world. A trace records it with the choices of the step.
    ///
    /// Searches and samplers supply nothing, and neither does a trace without the value.
    pub fn supplied(&mut self, what: &'static str) -> Option<u32> {
        let value = self.chooser.supply(what)?.min(SUPPLIED);
        let taken = SUPPLIED + value;
        let of = taken + 1;
        self.effects.choices.push(Choice { what, taken, of });
        Some(value)
    }

    /// Arms a timer of this node. A timer that is already armed restarts.
    pub fn arm(&mut self, timers: &mut Timers<M::Timer>, timer: M::Timer, since: Since<M>) {
        timers.insert(timer);
        self.effects.armed.push((self.me, timer, since));
    }

    /// Stamps a named moment with the time of this step. Drivers with a clock store it.
    pub fn stamp(&mut self, moment: M::Moment) {
        self.effects.stamped.push((self.me, moment, Since::Now));
    }

    /// Runs a handler of another model within this step, or a handler of this model whose effects need a conversion.
    ///
    /// The inner handler has the same chooser and the same arrival. Its choices become part of this step. All other
    /// effects are returned to the caller.
    pub fn within<N: Model>(
        &mut self,
        me: N::Node,
        config: &N::Config,
        run: impl FnOnce(&mut Context<'_, N>),
    ) -> Effects<N> {
        self.within_as(self.arrival, me, config, run)
    }

    /// Like [`Context::within`], but with another arrival. With [`Arrival::Overdue`] the inner handler's replies are
    /// dropped.
    pub fn within_as<N: Model>(
        &mut self,
        arrival: Arrival,
        me: N::Node,
        config: &N::Config,
        run: impl FnOnce(&mut Context<'_, N>),
    ) -> Effects<N> {
        let mut effects = Effects::default();
        run(&mut Context {
            me,
            config,
            arrival,
            chooser: &mut *self.chooser,
            effects: &mut effects,
        });
        self.effects.choices.append(&mut effects.choices);
        effects
    }

    /// Arms timers that an inner handler of this model has returned in its effects.
    pub fn adopt(&mut self, armed: Vec<(M::Node, M::Timer, Since<M>)>) {
        self.effects.armed.extend(armed);
    }

    /// Stamps a moment with the value of another one.
    pub fn stamp_as(&mut self, moment: M::Moment, other: M::Moment) {
        self.effects.stamped.push((self.me, moment, Since::Moment(other)));
    }
}
