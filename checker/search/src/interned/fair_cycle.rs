//! Looks among some states of a world for a fair cycle in which a liveness property never holds.

use rustc_hash::FxHashMap;

use super::graph::FairActions;
use super::{Interned, Shareable, Successors};
use crate::search::fairness::{Arc, Arcs};

/// Returns the property as a bit, the position of the first state of the cycle, and the numbers of its steps.
pub(super) fn among<M: Shareable>(space: &Interned<'_, M>, states: &[Vec<u32>]) -> Option<(u32, usize, Vec<u16>)> {
    if states.is_empty() {
        return None;
    }
    let (arcs, numbers) = steps_between(space, states);
    let mut violated = vec![None; states.len()];
    space.at_rest.iter().find_map(|(_, property)| {
        let is_bad = |state: usize| {
            let all = |known: &mut Option<u32>| *known.get_or_insert_with(|| space.violated_at_rest(&states[state]));
            violated.get_mut(state).map(all).is_some_and(|all| all & property != 0)
        };
        let part = arcs.fair_parts(is_bad).into_iter().min()?;
        let cycle = arcs.cycle(part[0], &part).into_iter();
        let steps = cycle.map(|edge| numbers[edge.from][edge.number]);
        Some((*property, part[0], steps.collect()))
    })
}

/// Returns the steps of these states, and by state their numbers. One further state stands for all others, because a step to them
/// still keeps its duty waiting.
fn steps_between<M: Shareable>(space: &Interned<'_, M>, states: &[Vec<u32>]) -> (Arcs, Vec<Vec<u16>>) {
    let positions: FxHashMap<&[u32], u32> = states.iter().map(Vec::as_slice).zip(0..).collect();
    let outside = states.len() as u32;
    let mut worker = space.worker();
    worker.note_offers();
    let (mut arcs, mut numbers) = (Arcs::default(), Vec::new());
    let (mut duties, mut successors, mut next) = (FairActions::default(), Successors::default(), Vec::new());
    for state in states {
        successors.clear();
        space.successors(&mut worker, state, 0, &mut successors);
        let (mut own_arcs, mut own_numbers) = (Vec::new(), Vec::new());
        for (number, offer) in worker.noted_offers().into_iter().enumerate() {
            next.clone_from(state);
            for change in successors.get(number).1 {
                next[usize::from(change.at)] = change.word;
            }
            if next != *state {
                let to = positions.get(&next[..]).copied().unwrap_or(outside);
                let duty = duties.of(&worker, offer);
                own_arcs.push(Arc { to, duty });
                own_numbers.push(number as u16);
            }
        }
        arcs.add(own_arcs);
        numbers.push(own_numbers);
    }
    arcs.add([]);
    (arcs, numbers)
}
