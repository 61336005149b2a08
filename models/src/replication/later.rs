//! Splits a step: a thread stops after one part of its work, and continues later. Any other action can happen in between.
//!
//! All such work is one action, [`Timer::Continue`], which drivers, searches and explanations handle without knowing the work.
//! To model a race, declare a switch of the type [`Race`](crate::rules::Race), and add a variant to [`NextStep`]. Call `continue_later` in
//! the first part if the race is open, and run the second part in `resume`. The variant holds the values that the thread has read.
//! The switch is closed in all presets, because each split multiplies the states, and a search opens it if its release has the bug
//! behind it. `truncation_race` (KAFKA-14704) is an example.
//!
//! The end of a process drops its continuations, and a pause suspends them. A new role drops all but those of network threads,
//! which hold no lock and ignore roles.

use sim_core::Since;

use super::PartitionSide;
use crate::Context;
use crate::state::continuation::{Continuation, NextStep};
use crate::terms::ids::{BrokerId, Node};
use crate::terms::{Thread, Timer};

/// Continues the work of a thread.
pub fn on_continue(mut at: PartitionSide<'_>, cx: &mut Context<'_>, thread: Thread, peer: BrokerId) {
    at.resume(cx, thread, peer);
}

impl PartitionSide<'_> {
    /// Leaves the rest of a thread's work to a later step.
    pub(super) fn continue_later(&mut self, cx: &mut Context<'_>, thread: Thread, peer: BrokerId, next: NextStep) {
        // The partial-order reduction handles only whole steps, so it relies on this to leave such worlds alone.
        assert!(cx.config().splits_steps(), "a step is split without an open `Race`");
        // A thread finishes one piece of work before it begins the next.
        self.resume(cx, thread, peer);
        let continuations = &mut self.replica.continuations;
        continuations.push(Continuation { thread, peer, next });
        continuations.sort();
        let timer = Timer::Continue(self.partition, thread, peer);
        cx.adopt(alloc::vec![(Node::Broker(self.me), timer, Since::Now)]);
    }

    /// Runs the next step of a thread, if it has one.
    pub(super) fn resume(&mut self, cx: &mut Context<'_>, thread: Thread, peer: BrokerId) {
        match self.replica.take_next_step(thread, peer) {
            None => {}
            Some(NextStep::Truncate(epoch, end)) => self.truncate_on_fetch_response(cx, epoch, end),
            Some(NextStep::SendRecords(response)) => self.send_from_file(cx, peer, response),
            Some(NextStep::Remote(step)) => panic!("{step:?} needs the footprint with the remote store"),
        }
    }
}
