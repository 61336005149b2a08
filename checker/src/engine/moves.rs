//! The known moves of a world. A move is one offer on certain values of all slots that it reads.

use super::memo::Memo;
use super::source::Change;

/// Some elements of a list.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Span {
    first: u32,
    len: u32,
}

impl Span {
    const UNKNOWN: Span = Span {
        first: u32::MAX,
        len: 0,
    };

    pub(super) fn range(self) -> std::ops::Range<usize> {
        self.first as usize..(self.first + self.len) as usize
    }
}

pub(super) fn append<T>(list: &mut Vec<T>, more: impl IntoIterator<Item = T>) -> Span {
    let first = list.len();
    list.extend(more);
    let end = u32::try_from(list.len()).expect("the moves of a world fit into memory");
    Span {
        first: first as u32,
        len: end - first as u32,
    }
}

/// Returns a set of slots with one bit for each slot modulo 64. Disjoint sets have disjoint slots.
pub(super) fn set(slots: impl IntoIterator<Item = u16>) -> u64 {
    slots.into_iter().fold(0, |set, slot| set | 1 << (slot % 64))
}

#[derive(Clone, Copy)]
pub(super) struct Move {
    /// The difference of the fingerprints for the first outcome.
    pub(super) gain: u64,
    /// The set of slots that it reads or writes.
    pub(super) slots: u64,
    /// The set of slots that any of its outcomes writes.
    pub(super) writes: u64,
    /// The first of its outcomes.
    pub(super) first: u32,
    /// Number of outcomes.
    pub(super) outcomes: u16,
    /// The offering slot.
    pub(super) slot: u16,
    pub(super) offer: u32,
    /// The kind of its action.
    pub(super) kind: u8,
    /// Whether it happens without new faults or commands.
    pub(super) goes_on: bool,
    /// Whether its offer goes first in some states.
    pub(super) may_go_first: bool,
    /// Whether all other steps of the state wait for it.
    pub(super) goes_first: bool,
    /// Whether an outcome violates a step property or reaches a witness.
    pub(super) is_marked: bool,
}

impl Move {
    /// The numbers of its outcomes.
    pub(super) fn range(&self) -> std::ops::Range<u32> {
        self.first..self.first + u32::from(self.outcomes)
    }
}

#[derive(Clone, Copy)]
pub(super) struct MoveOutcome {
    /// The difference of the fingerprints.
    pub(super) gain: u64,
    /// The set of slots that it writes.
    pub(super) writes: u64,
    /// The changed slots, in ascending order.
    pub(super) changes: Span,
    /// The unchanged slots that affect the properties to check. `None` without such properties.
    pub(super) judged_with: Option<Span>,
    /// The offers of the changed slots that may go first, in `opened`.
    pub(super) opens: Span,
    /// Violated step properties.
    pub(super) violated: u32,
    /// Reached witnesses.
    pub(super) reached: u32,
    /// Whether it changes the fault budget.
    pub(super) spends: bool,
}

/// Marks the number of a node. Other numbers are those of moves.
pub(super) const NODE: u32 = 1 << 31;

/// Moves, outcomes and verdicts. The tables only grow, so that a number has the same meaning in all copies.
pub(super) struct Moves {
    pub(super) moves: Vec<Move>,
    pub(super) outcomes: Vec<MoveOutcome>,
    /// By outcome: the difference of the sums of the images. All are zero without images.
    pub(super) image_gains: Vec<u64>,
    pub(super) changes: Vec<Change>,
    pub(super) slots: Vec<u16>,
    /// Lists of offers, each with its slot.
    pub(super) opened: Vec<(u16, u32)>,
    /// Lists of offers.
    pub(super) listed: Vec<u32>,
    /// The slots to read next. The first node of an offer has its number.
    pub(super) nodes: Vec<Span>,
    width: usize,
    /// The slot of the fault budget.
    pub(super) budget: u16,
    /// By value of the budget and slot, then by value: the offers that the budget permits, in `listed`.
    offered: Vec<Vec<Span>>,
    offered_log: Vec<(u32, u32, Span)>,
    /// From a node and the values of its slots to the next node or the move.
    pub(super) next: Memo,
    /// From an outcome and the values of its `judged_with` to the violated properties.
    pub(super) verdicts: Memo,
}

impl Moves {
    pub(super) fn new(width: usize, budget: u16) -> Moves {
        Moves {
            moves: Vec::new(),
            outcomes: Vec::new(),
            image_gains: Vec::new(),
            changes: Vec::new(),
            slots: Vec::new(),
            opened: Vec::new(),
            listed: Vec::new(),
            nodes: Vec::new(),
            width,
            budget,
            offered: Vec::new(),
            offered_log: Vec::new(),
            next: Memo::new(),
            verdicts: Memo::new(),
        }
    }

    /// Increases with each addition.
    pub(super) fn version(&self) -> usize {
        self.offered_log.len() + self.next.len() + self.verdicts.len()
    }

    /// Copies the additions that only `newer` has.
    pub(super) fn catch_up(&mut self, newer: &Moves) {
        fn tail<T: Copy>(old: &mut Vec<T>, newer: &[T]) {
            old.extend_from_slice(&newer[old.len()..]);
        }
        tail(&mut self.moves, &newer.moves);
        tail(&mut self.outcomes, &newer.outcomes);
        tail(&mut self.image_gains, &newer.image_gains);
        tail(&mut self.changes, &newer.changes);
        tail(&mut self.slots, &newer.slots);
        tail(&mut self.opened, &newer.opened);
        tail(&mut self.listed, &newer.listed);
        tail(&mut self.nodes, &newer.nodes);
        for at in self.offered_log.len()..newer.offered_log.len() {
            self.enter_offers(newer.offered_log[at]);
        }
        self.next.catch_up(&newer.next);
        self.verdicts.catch_up(&newer.verdicts);
    }

    /// Completes [`catch_up`](Self::catch_up) without the original.
    pub(super) fn place(&mut self) {
        self.next.place();
        self.verdicts.place();
    }

    /// Adds the offers of a slot in this state.
    pub(super) fn add_offers(&mut self, slot: u16, state: &[u32], offers: Vec<u32>) -> Span {
        let span = append(&mut self.listed, offers);
        self.enter_offers((self.row(slot, state) as u32, state[usize::from(slot)], span));
        span
    }

    fn enter_offers(&mut self, entry: (u32, u32, Span)) {
        let (place, value, span) = entry;
        if self.offered.len() <= place as usize {
            self.offered.resize(place as usize + 1, Vec::new());
        }
        let known = &mut self.offered[place as usize];
        if known.len() <= value as usize {
            known.resize(value as usize + 1, Span::UNKNOWN);
        }
        known[value as usize] = span;
        self.offered_log.push(entry);
    }

    /// Returns the offers of a slot in this state, if they are known.
    #[inline]
    pub(super) fn offers(&self, slot: u16, state: &[u32]) -> Option<Span> {
        let known = self.offered.get(self.row(slot, state))?;
        let known = known.get(state[usize::from(slot)] as usize);
        known.copied().filter(|span| *span != Span::UNKNOWN)
    }

    #[inline]
    fn row(&self, slot: u16, state: &[u32]) -> usize {
        state[usize::from(self.budget)] as usize * self.width + usize::from(slot)
    }

    /// Returns the move of an offer in this state, if it is known.
    #[inline]
    pub(super) fn find(&self, offer: u32, state: &[u32]) -> Option<u32> {
        let mut node = offer;
        loop {
            let slots = &self.slots[self.nodes[node as usize].range()];
            let next = self.next.get(node, slots, state)?;
            if next & NODE == 0 {
                return Some(next);
            }
            node = next & !NODE;
        }
    }

    /// Returns the properties that a state violates after this outcome, if they are known. The state before it must not
    /// violate any.
    #[inline]
    pub(super) fn verdict(&self, number: u32, outcome: &MoveOutcome, state: &[u32]) -> Option<u32> {
        match outcome.judged_with {
            None => Some(0),
            Some(slots) => self.verdicts.get(number, &self.slots[slots.range()], state),
        }
    }
}
