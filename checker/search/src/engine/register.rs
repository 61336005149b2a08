//! Numbers new offers and moves, and adds them to the original tables. Two threads can bring the same one; the first one counts.

use std::hash::BuildHasher;

use rustc_hash::{FxBuildHasher, FxHashMap};

use super::moves::{Move, MoveOutcome, Moves, NODE, NODES_IN_RUN, Origin, Span, append, set};
use super::source::{Change, Offered, Performed, SourceOutcome};

/// The original of the tables that each thread has a copy of.
pub(super) struct Register {
    pub(super) moves: Moves,
    /// The number of each offer, by slot, value and place. It is the same for all values of the budget.
    offers: FxHashMap<(u16, u32, u32), u32>,
    /// By the slots that nodes read: the last of these nodes.
    nodes: FxHashMap<Vec<u16>, u32>,
}

/// A summary of a move. Different moves seldom have the same one.
pub(super) struct Traits {
    offer: u32,
    slots: u64,
    hash: u64,
}

/// The consequences of an outcome, as in [`MoveOutcome`].
pub(super) struct Described {
    pub(super) judged_with: Option<Vec<u16>>,
    pub(super) opens: Vec<(u16, u32)>,
}

impl Traits {
    pub(super) fn of(offer: u32, performed: &Performed) -> Traits {
        let slots = set(performed.reads.iter().copied());
        let hash = |hash: u64, one: &SourceOutcome| {
            FxBuildHasher.hash_one((hash, one.gain.own, one.marks.violated, one.marks.reached))
        };
        let start = FxBuildHasher.hash_one((slots, performed.goes_first));
        let hash = performed.outcomes.iter().fold(start, hash);
        Traits { offer, slots, hash }
    }

    /// Returns an equal move. Most moves recur with other values of the slots that they only read. Equal moves share their
    /// number, so that more of the tables stays in the cache of the processor.
    pub(super) fn known_move(&self, moves: &Moves, performed: &Performed) -> Option<u32> {
        let number = moves.alike.get_packed(self.offer, self.hash)?;
        let known = moves.moves.get(number as usize)?;
        let is_same = |(at, other): (u32, &SourceOutcome)| {
            let own = &moves.outcomes[at as usize];
            (own.gain, moves.image_gains[at as usize]) == (other.gain.own, other.gain.image)
                && (own.violated, own.reached) == (other.marks.violated, other.marks.reached)
                && moves.changes[own.changes.range()] == other.changes[..]
        };
        let own = (known.slots, known.goes_first, known.range().len());
        let is_alike = own == (self.slots, performed.goes_first, performed.outcomes.len());
        (is_alike && known.range().zip(&performed.outcomes).all(is_same)).then_some(number)
    }
}

impl Register {
    pub(super) fn new(moves: Moves) -> Self {
        Register {
            moves,
            offers: FxHashMap::default(),
            nodes: FxHashMap::default(),
        }
    }

    /// Adds the offers of a value of a slot under a value of the budget. Returns their numbers.
    pub(super) fn add_offers(&mut self, (slot, value, budget): (u16, u32, u32), offers: &[Offered]) -> Span {
        if let Some(known) = self.moves.offered(slot, value, budget) {
            return known;
        }
        let moves = &mut self.moves;
        let number = |offer: &Offered| {
            *self.offers.entry((slot, value, offer.place)).or_insert_with(|| {
                moves.offers.push(Origin {
                    reads: append(&mut moves.slots, offer.reads.iter().copied()),
                    place: offer.place,
                    slot,
                    may_go_first: offer.may_go_first,
                });
                moves.offers.len() as u32 - 1
            })
        };
        let numbers = offers.iter().map(number).collect();
        moves.add_offers((slot, value, budget), numbers)
    }

    /// Adds a move. Returns its number.
    pub(super) fn add_move(&mut self, traits: &Traits, performed: &Performed, described: Vec<Described>) -> u32 {
        let (moves, outcomes) = (&mut self.moves, &performed.outcomes);
        if let Some(known) = traits.known_move(moves, performed) {
            return known;
        }
        let changed = |changes: &[Change]| set(changes.iter().map(|change| change.at));
        let (origin, first) = (moves.offers[traits.offer as usize], moves.outcomes.len() as u32);
        for (outcome, Described { judged_with, opens }) in outcomes.iter().zip(described) {
            moves.image_gains.push(outcome.gain.image);
            moves.outcomes.push(MoveOutcome {
                gain: outcome.gain.own,
                writes: changed(&outcome.changes),
                changes: append(&mut moves.changes, outcome.changes.iter().copied()),
                judged_with: judged_with.map(|slots| append(&mut moves.slots, slots)),
                opens: append(&mut moves.opened, opens),
                violated: outcome.marks.violated,
                reached: outcome.marks.reached,
                spends: outcome.changes.iter().any(|change| change.at == moves.budget),
            });
        }
        let number = moves.moves.len() as u32;
        assert!(number < NODE, "a world has at most 2 billion moves");
        moves.moves.push(Move {
            gain: outcomes.first().map_or(0, |outcome| outcome.gain.own),
            slots: traits.slots,
            writes: outcomes.iter().fold(0, |all, one| all | changed(&one.changes)),
            first,
            outcomes: u16::try_from(outcomes.len()).expect("a state has at most 65,535 successors"),
            slot: origin.slot,
            offer: traits.offer,
            kind: performed.kind,
            goes_on: performed.goes_on,
            may_go_first: origin.may_go_first,
            goes_first: performed.goes_first,
            is_marked: outcomes.iter().any(|one| one.marks.violated | one.marks.reached != 0),
        });
        moves.alike.insert_packed(traits.offer, traits.hash, number);
        number
    }

    /// Lets [`Moves::find`] return a move for an offer in all states that have the values of this one in the slots `unread`.
    ///
    /// The offer reads the slots that each execution needs. A node behind it reads all others of this execution.
    pub(super) fn link(&mut self, offer: u32, mut unread: Vec<u16>, state: &[u32], number: u32) {
        let origin = self.moves.offers[offer as usize];
        let (mut table, mut key, mut reads) = (0, offer, origin.reads);
        loop {
            let slots = &self.moves.slots[reads.range()];
            unread.retain(|read| *read != origin.slot && !slots.contains(read));
            let next = self.moves.next[table].get(key, slots, state).unwrap_or_else(|| {
                let next = if unread.is_empty() {
                    number
                } else {
                    NODE | self.node(&unread)
                };
                self.moves.next[table].insert(key, &self.moves.slots[reads.range()], state, next);
                next
            });
            if next & NODE == 0 {
                return;
            }
            (table, key) = (1, next & !NODE);
            reads = self.moves.runs[(key / NODES_IN_RUN) as usize];
        }
    }

    /// Returns a new node that reads these slots.
    fn node(&mut self, slots: &[u16]) -> u32 {
        if let Some(last) = self.nodes.get_mut(slots)
            && !(*last + 1).is_multiple_of(NODES_IN_RUN)
        {
            *last += 1;
            return *last;
        }
        let first = self.moves.runs.len() as u32 * NODES_IN_RUN;
        let reads = append(&mut self.moves.slots, slots.iter().copied());
        self.moves.runs.push(reads);
        self.nodes.insert(slots.to_vec(), first);
        first
    }
}
