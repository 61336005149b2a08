//! The deliveries and the timers that are due, in the order of their turns.

use alloc::collections::BinaryHeap;
use core::cmp::Ordering;

use crate::model::Model;
use crate::time::Instant;

/// The time when an entry is due, and a sequence number. The sequence number breaks ties and makes turns unique.
pub(super) type Turn = (Instant, u64);

/// A delivery or a timer that is due.
#[derive(Clone, Debug)]
pub(super) enum Due<M: Model> {
    Lane(usize),
    Overdue(usize),
    Timer(M::Node, M::Timer),
}

/// Entries are in reverse order of their turns, because `BinaryHeap` pops the greatest one.
#[derive(Clone, Debug)]
pub(super) struct Entry<M: Model> {
    pub(super) turn: Turn,
    pub(super) due: Due<M>,
}

impl<M: Model> PartialEq for Entry<M> {
    fn eq(&self, other: &Self) -> bool {
        self.turn == other.turn
    }
}

impl<M: Model> Eq for Entry<M> {}

impl<M: Model> PartialOrd for Entry<M> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<M: Model> Ord for Entry<M> {
    fn cmp(&self, other: &Self) -> Ordering {
        other.turn.cmp(&self.turn)
    }
}

/// Most steps deliver one of a few messages in flight, while many timers wait. In a heap of their own, the messages need not pass them.
#[derive(Clone)]
pub(super) struct Agenda<M: Model> {
    messages: BinaryHeap<Entry<M>>,
    timers: BinaryHeap<Entry<M>>,
}

impl<M: Model> Agenda<M> {
    pub(super) fn new() -> Self {
        Self {
            messages: BinaryHeap::new(),
            timers: BinaryHeap::new(),
        }
    }

    #[inline]
    pub(super) fn push(&mut self, turn: Turn, due: Due<M>) {
        let heap = match due {
            Due::Lane(_) | Due::Overdue(_) => &mut self.messages,
            Due::Timer(..) => &mut self.timers,
        };
        heap.push(Entry { turn, due });
    }

    pub(super) fn next_time(&self) -> Option<Instant> {
        let first = self.messages.peek().max(self.timers.peek())?;
        Some(first.turn.0)
    }

    /// Removes and returns the first entry, if it is due up to `limit`.
    #[inline]
    pub(super) fn pop_until(&mut self, limit: Instant) -> Option<Entry<M>> {
        let heap = if self.messages.peek() > self.timers.peek() {
            &mut self.messages
        } else {
            &mut self.timers
        };
        if heap.peek()?.turn.0 > limit {
            return None;
        }
        heap.pop()
    }

    /// Changes each entry, and restores their order.
    pub(super) fn change_all(&mut self, change: impl Fn(&mut Entry<M>)) {
        for heap in [&mut self.messages, &mut self.timers] {
            let mut entries = core::mem::take(heap).into_vec();
            entries.iter_mut().for_each(&change);
            *heap = entries.into();
        }
    }
}
