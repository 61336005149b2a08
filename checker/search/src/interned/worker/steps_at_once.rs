//! Takes steps at once: after each action, before the state is stored.

use sim_core::Offer;
use sim_core::trace::Decision;

use super::super::memory::{Run, pooled};
use super::super::reduction::READS_MAX;
use super::super::{Interned, Shareable, Successors};
use super::{Follow, Taken, Worker};

impl<M: Shareable> Worker<M> {
    /// Stores the state after every step from now on.
    pub(in super::super) fn take_nothing_at_once(&mut self) {
        self.takes_at_once = false;
    }

    /// Takes the steps of the initial state that are taken at once. Returns their decisions.
    pub(in super::super) fn settle(&mut self, space: &Interned<'_, M>, state: &mut [u32]) -> Vec<Decision<M>> {
        self.making.words.clear();
        self.making.words.extend_from_slice(state);
        let start = self.making.mark();
        let Some((at, number)) = self.next_at_once(space) else {
            return Vec::new();
        };
        let mut out = Successors::default();
        self.wanted = Some((0, Vec::new()));
        self.take_at_once(space, at, number, &mut out);
        self.making.back_to(start);
        for change in out.get(0).1 {
            state[usize::from(change.at)] = change.word;
        }
        self.wanted.take().map_or(Vec::new(), |(_, decisions)| decisions)
    }

    /// Returns the first offer of the current state that is taken at once, and its slot.
    pub(super) fn next_at_once(&mut self, space: &Interned<'_, M>) -> Option<(u16, u32)> {
        let (steps, sources) = space.at_once.as_ref().filter(|_| self.takes_at_once)?;
        for at in sources {
            let place = usize::from(*at);
            let id = self.making.words[place];
            let offers = self.offers_of(space, place, id);
            if !self.has_steps_at_once[place][id as usize] {
                continue;
            }
            for number in offers.first..offers.first + offers.len {
                let reads = self.offers[number as usize].at_once;
                if reads.len == 0 {
                    continue;
                }
                let mut key = [0; READS_MAX];
                for (word, place) in key.iter_mut().zip(&self.ids[reads.range()]) {
                    *word = self.making.words[*place as usize];
                }
                let (contents, ids) = (&self.contents, &self.ids);
                let holds = *self.at_once.entry((number, key)).or_insert_with(|| {
                    let arena = &space.arena;
                    let values = ids[reads.range()].iter().zip(key);
                    let values: Vec<&M::Value> = values.map(|(place, id)| arena.get(*place as usize, id)).collect();
                    steps.holds(&contents[number as usize], &values)
                });
                if holds {
                    return Some((*at, number));
                }
            }
        }
        None
    }

    /// Performs a step at once, and adds the state that it leads to.
    pub(super) fn take_at_once(&mut self, space: &Interned<'_, M>, at: u16, number: u32, out: &mut Successors) {
        let (states, changed, taken) = (out.len(), self.making.changed.len(), self.making.taken.len());
        self.take(space, at, number, Follow::Nothing, out);
        assert_eq!(out.len(), states + 1, "`{}` has one outcome", self.action(number));
        let mut changed = self.making.changed[changed..].iter();
        assert!(
            changed.all(|(place, _)| space.readers[usize::from(*place)].is_empty()),
            "`{}` changes no slot that a property reads",
            self.action(number)
        );
        assert!(
            !self.records_facts(space, taken),
            "`{}` records no fact that a property judges",
            self.action(number)
        );
    }

    /// Whether one of the steps since this place in the list has an operation on the ledger.
    fn records_facts(&self, space: &Interned<'_, M>, since: usize) -> bool {
        let ledger = space.initial.index(M::ledger());
        let mut ops = self.making.taken[since..].iter().flat_map(|taken| match taken {
            Taken::Offer(number) => self.offers[*number as usize].ops.range(),
            Taken::Outcome(number) => self.outcomes[*number as usize].ops.range(),
        });
        ops.any(|op| usize::from(self.operations[self.ids[op] as usize].at) == ledger)
    }

    /// Returns the places whose values decide whether this offer is taken at once.
    pub(super) fn read_at_once(&mut self, space: &Interned<'_, M>, at: usize, offer: &Offer<M>) -> Run {
        let mut reads = Vec::new();
        if let Some((steps, sources)) = &space.at_once
            && offer.spends.is_none()
            && sources.contains(&(at as u16))
        {
            reads = steps.reads(offer).unwrap_or_default();
        }
        assert!(reads.len() <= READS_MAX, "{READS_MAX} slots decide at most");
        let places = reads.into_iter().map(|slot| space.initial.index(slot) as u32);
        pooled(&mut self.ids, places)
    }
}
