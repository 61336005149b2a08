//! Takes the moves of single states, for the cycles at the end of a run and for the way back to its start.

use indexmap::IndexMap;
use models::Kafka;
use rustc_hash::FxBuildHasher;
use sim_core::trace::Decision;
use sim_core::{ChoiceEnumerator, Scratch};
use sim_search::search::fairness::{Arc, Arcs};
use sim_search::symbolic::source::{Offered, Place, SlotChange, Source};

use super::{Lines, Move, WORK_OF_HANDLER};

impl Lines<'_, '_> {
    /// Returns the decisions of a trace. The whole world takes each step, and so finds the answers to its choices.
    pub(crate) fn decisions(&self, steps: &[u16]) -> Option<Vec<Decision<Kafka>>> {
        let (mut world, mut scratch) = (self.goal.stage.start.clone(), Scratch::default());
        let mut decisions = Vec::new();
        for (number, state) in steps.iter().map(|step| &self.traced[usize::from(*step)]) {
            let (_, Move::Step { step, .. }) = &self.moves[*number as usize] else {
                continue;
            };
            let (offer, mut answers) = (world.find(&step.offer.action)?, ChoiceEnumerator::default());
            world = loop {
                let mut after = world.clone();
                after.apply(&offer, &mut answers, &mut scratch);
                if (0..)
                    .zip(state)
                    .map(|(place, value)| self.world.value(place, *value))
                    .eq(after.values())
                {
                    break after;
                }
                answers.advance().then_some(())?;
            };
            decisions.push(Decision::performed(&offer.action, &scratch));
        }
        Some(decisions)
    }

    /// Looks among these states for one in which a run has the wanted end, and rests or begins a fair cycle.
    pub(super) fn wanted_end(&mut self, states: &[Vec<u32>]) -> Option<(u32, usize, Vec<u16>)> {
        let mut ends = IndexMap::<&[u32], usize, FxBuildHasher>::default();
        let effort = self.effort;
        for (position, state) in states.iter().enumerate().take_while(|_| !effort.is_over(0)) {
            effort.add(WORK_OF_HANDLER);
            self.world.load(&(0..).zip(state.iter().copied()).collect::<Vec<_>>());
            let is_end = self.goal.is_end(self.progress(self.current), &self.world.view());
            ends.extend(is_end.then_some((&state[..], position)));
        }
        let mut arcs = Arcs::default();
        for state in ends.keys() {
            let successors = (!effort.is_over(0)).then(|| self.successors(state))?;
            arcs.add(successors.iter().map(|(number, next)| Arc {
                to: ends.get_index_of(&next[..]).unwrap_or(ends.len()) as u32,
                duty: self.duty_if_permitted(*number).map(|duty| duty as u16),
            }));
        }
        // One further state stands for all others.
        arcs.add([]);
        let part = arcs.fair_parts(|state| state < ends.len()).into_iter().min()?;
        let steps = arcs.cycle(part[0], &part).into_iter().map(|edge| {
            let successor = self.successors(ends.keys()[edge.from]).swap_remove(edge.number);
            self.trace(successor)
        });
        Some((0, ends[part[0]], steps.collect()))
    }

    /// Returns each move of a whole state with the state after it.
    pub(super) fn successors(&mut self, state: &[u32]) -> Vec<(u32, Vec<u32>)> {
        let phase = state[usize::from(self.budget())];
        let (mut successors, mut outcomes) = (Vec::new(), Vec::new());
        let moves: Vec<Offered> = (0..)
            .zip(state)
            .flat_map(|(place, value)| self.offers_in(phase, place, *value))
            .collect();
        for Offered { offer, reads, .. } in moves {
            let read: Vec<(Place, u32)> = reads.iter().map(|place| (*place, state[usize::from(*place)])).collect();
            self.perform(offer, &read, &mut outcomes);
            for outcome in outcomes.drain(..) {
                let mut next = state.to_vec();
                for (place, change) in outcome.changes {
                    next[usize::from(place)] = match change {
                        SlotChange::Replace(_, after) => after,
                        SlotChange::Operate(operations) => self.world.operate(operations, state[usize::from(place)]),
                    };
                }
                successors.extend((next != state).then_some((offer, next)));
            }
        }
        successors
    }

    pub(super) fn trace(&mut self, successor: (u32, Vec<u32>)) -> u16 {
        self.traced.push(successor);
        if self.traced.len() > usize::from(u16::MAX) {
            self.effort.add(2 * self.effort.limit);
        }
        (self.traced.len() - 1) as u16
    }
}
