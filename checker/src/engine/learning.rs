//! Asks the world for offers, moves and verdicts that are not known yet, and adds them to the tables.

use rustc_hash::FxHashMap;

use super::moves::{Move, MoveOutcome, Moves, NODE, Span, append, set};
use super::source::{Change, Offered, Performed, Source, SourceOutcome};

/// The moves, with the world that determines them.
pub(super) struct Learning<'w> {
    pub(super) source: Box<dyn Source + 'w>,
    pub(super) moves: Moves,
    has_chains: bool,
    /// By first node of an offer.
    offers: Vec<Origin>,
    /// The first node of each offer, by its number in the world.
    nodes: FxHashMap<u32, u32>,
    /// The last move with these traits. Most moves recur with other values of the slots that they only read.
    alike: FxHashMap<Traits, u32>,
}

/// A summary of a move. Different moves seldom have the same one.
#[derive(PartialEq, Eq, Hash)]
struct Traits {
    offer: u32,
    slots: u64,
    gain: u64,
    goes_first: bool,
}

/// An offer in the world.
#[derive(Clone, Copy, Default)]
struct Origin {
    slot: u16,
    number: u32,
    may_go_first: bool,
}

impl<'w> Learning<'w> {
    pub(super) fn new(source: Box<dyn Source + 'w>, moves: Moves, has_chains: bool) -> Self {
        Learning {
            source,
            moves,
            has_chains,
            offers: Vec::new(),
            nodes: FxHashMap::default(),
            alike: FxHashMap::default(),
        }
    }

    /// Returns the offers of a slot in this state. Adds them if they are not known.
    pub(super) fn offers(&mut self, slot: u16, state: &[u32]) -> Span {
        if let Some(known) = self.moves.offers(slot, state) {
            return known;
        }
        let (value, budget) = (state[usize::from(slot)], state[usize::from(self.moves.budget)]);
        let offers = self.source.offers(slot, value, budget);
        let nodes = offers.iter().map(|offer| self.node(slot, offer)).collect();
        self.moves.add_offers(slot, state, nodes)
    }

    /// Returns the first node of an offer. It is the same for all values of the budget.
    fn node(&mut self, slot: u16, offer: &Offered) -> u32 {
        *self.nodes.entry(offer.number).or_insert_with(|| {
            let node = self.moves.nodes.len();
            let reads = append(&mut self.moves.slots, offer.reads.iter().copied());
            self.moves.nodes.push(reads);
            // Later nodes of other offers are in the same list.
            self.offers.resize(node, Origin::default());
            self.offers.push(Origin {
                slot,
                number: offer.number,
                may_go_first: offer.may_go_first,
            });
            node as u32
        })
    }

    /// Adds the move of an offer in this state, if it is not known.
    pub(super) fn perform(&mut self, offer: u32, state: &[u32]) {
        if self.moves.find(offer, state).is_some() {
            return;
        }
        let Origin { slot, number, .. } = self.offers[offer as usize];
        let performed = self.source.perform(slot, number, state);
        let added = self.number(offer, &performed, state);
        // The first node reads the slots that each execution needs. The next one reads all others of this execution.
        let mut unread = performed.reads;
        unread.retain(|read| *read != slot);
        let mut node = offer;
        loop {
            let span = self.moves.nodes[node as usize];
            let slots = &self.moves.slots[span.range()];
            unread.retain(|read| !slots.contains(read));
            if let Some(next) = self.moves.next.get(node, slots, state) {
                assert!(next & NODE != 0, "a move that is found is known");
                node = next & !NODE;
                continue;
            }
            if unread.is_empty() {
                return self.moves.next.insert(node, slots, state, added);
            }
            let next = self.moves.nodes.len() as u32;
            self.moves.next.insert(node, slots, state, NODE | next);
            let more = append(&mut self.moves.slots, unread.iter().copied());
            self.moves.nodes.push(more);
            node = next;
        }
    }

    /// Returns the number of a move. Equal moves share it, so that more of the tables stays in the cache of the processor.
    fn number(&mut self, offer: u32, performed: &Performed, state: &[u32]) -> u32 {
        let traits = Traits {
            offer,
            slots: set(performed
                .reads
                .iter()
                .copied()
                .chain([self.offers[offer as usize].slot])),
            gain: performed
                .outcomes
                .iter()
                .fold(0, |all, one| all.wrapping_add(one.gain.own)),
            goes_first: performed.goes_first,
        };
        let known = self.alike.get(&traits).copied();
        known
            .filter(|known| self.has_outcomes(*known, &performed.outcomes))
            .unwrap_or_else(|| {
                let added = self.add(&traits, performed, state);
                self.alike.insert(traits, added);
                added
            })
    }

    /// Whether a known move has exactly these outcomes.
    fn has_outcomes(&self, number: u32, outcomes: &[SourceOutcome]) -> bool {
        let moves = &self.moves;
        let is_same = |(at, other): (u32, &SourceOutcome)| {
            let own = &moves.outcomes[at as usize];
            (own.gain, moves.image_gains[at as usize]) == (other.gain.own, other.gain.image)
                && (own.violated, own.reached) == (other.marks.violated, other.marks.reached)
                && moves.changes[own.changes.range()] == other.changes[..]
        };
        let known = moves.moves[number as usize].range();
        known.len() == outcomes.len() && known.zip(outcomes).all(is_same)
    }

    fn add(&mut self, &Traits { offer, slots, .. }: &Traits, performed: &Performed, state: &[u32]) -> u32 {
        let Origin { slot, may_go_first, .. } = self.offers[offer as usize];
        let changed = |changes: &[Change]| set(changes.iter().map(|change| change.at));
        let outcomes = &performed.outcomes;
        let writes = outcomes.iter().fold(0, |all, one| all | changed(&one.changes));
        let first = self.moves.outcomes.len() as u32;
        for outcome in outcomes {
            let opens = self.opened(&outcome.changes, state);
            let mut judged_with = self.source.judged_with(&outcome.changes);
            let is_judged = !judged_with.is_empty();
            judged_with.retain(|slot| outcome.changes.iter().all(|change| change.at != *slot));
            let moves = &mut self.moves;
            let judged_with = append(&mut moves.slots, judged_with);
            moves.image_gains.push(outcome.gain.image);
            moves.outcomes.push(MoveOutcome {
                gain: outcome.gain.own,
                writes: changed(&outcome.changes),
                changes: append(&mut moves.changes, outcome.changes.iter().copied()),
                judged_with: is_judged.then_some(judged_with),
                opens: append(&mut moves.opened, opens),
                violated: outcome.marks.violated,
                reached: outcome.marks.reached,
                spends: outcome.changes.iter().any(|change| change.at == moves.budget),
            });
        }
        self.moves.moves.push(Move {
            gain: outcomes.first().map_or(0, |outcome| outcome.gain.own),
            slots,
            writes,
            first,
            outcomes: u16::try_from(outcomes.len()).expect("a state has at most 65,535 successors"),
            slot,
            offer,
            kind: performed.kind,
            goes_on: performed.goes_on,
            may_go_first,
            goes_first: performed.goes_first,
            is_marked: outcomes.iter().any(|one| one.marks.violated | one.marks.reached != 0),
        });
        let number = self.moves.moves.len() as u32 - 1;
        assert!(number < NODE, "a world has at most 2 billion moves");
        number
    }

    /// Returns the offers of the changed slots that may go first. They spend no fault, so the budget does not affect the list.
    fn opened(&mut self, changes: &[Change], state: &[u32]) -> Vec<(u16, u32)> {
        let mut opened = Vec::new();
        if !self.has_chains {
            return opened;
        }
        let mut after = state.to_vec();
        for change in changes {
            after[usize::from(change.at)] = change.word;
        }
        for change in changes {
            let offers = self.offers(change.at, &after);
            let offers = self.moves.listed[offers.range()].iter();
            let offers = offers.filter(|offer| self.offers[**offer as usize].may_go_first);
            opened.extend(offers.map(|offer| (change.at, *offer)));
        }
        opened
    }

    /// Adds the verdict on a state after this outcome, if it is not known.
    pub(super) fn judge(&mut self, number: u32, state: &[u32]) {
        let outcome = self.moves.outcomes[number as usize];
        let Some(slots) = outcome.judged_with else { return };
        if self.moves.verdict(number, &outcome, state).is_some() {
            return;
        }
        let changes = &self.moves.changes[outcome.changes.range()];
        let violated = self.source.violated(state, Some(changes));
        let slots = &self.moves.slots[slots.range()];
        self.moves.verdicts.insert(number, slots, state, violated);
    }
}
