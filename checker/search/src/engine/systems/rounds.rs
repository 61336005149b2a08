//! The frontier of a system. A search ends at the step that violates a property or exceeds its limit, even within a round.

use std::collections::VecDeque;
use std::convert::Infallible;

use super::Searched;
use super::blocks::{Blocks, ExpandedBlock, Note, Stored, Turn};
use super::notes::{About, Notes, Place, judged};
use crate::engine::levels::{self, Frontier, Watch};
use crate::engine::parents::{self, Siblings};
use crate::engine::phases::{BLOCK, Phase, ROUND, lock};
use crate::engine::tally::Stopped;
use crate::engine::tally::Tally;
use crate::system::{Steps, System};

/// States of a block for each thread. The successors of small rounds stay in the cache of a processor, but threads wait more often. No
/// result depends on this number.
const BLOCK_BY_THREAD: usize = 128;

/// Searches a system level by level.
pub(super) fn search<S: System>(blocks: &Blocks<'_, S>, watch: &mut Watch<'_>) -> Searched<S> {
    let (tally, notes) = Notes::begin(blocks.system, blocks.search);
    let mut rounds = Rounds {
        blocks,
        tally,
        notes,
        initial: Vec::new(),
        now: VecDeque::new(),
        next: Vec::new(),
    };
    let full = rounds.begin();
    let Ok(stopped) = match full {
        None => levels::search(&mut rounds, blocks.search.max_depth, watch),
        full => Ok(full),
    };
    let path = |tally: &Tally, state| {
        let Ok((root, steps)) = parents::path::<Infallible>(state, |state| Ok(tally.parents.parent(state)));
        (rounds.initial[root as usize], steps)
    };
    Searched::new(
        (blocks.system, blocks.search),
        (rounds.tally, rounds.notes),
        stopped,
        path,
    )
}

struct Rounds<'b, 's, S: System> {
    blocks: &'b Blocks<'s, S>,
    tally: Tally,
    notes: Notes,
    /// For each state of the first level: its index in [`System::initial`].
    initial: Vec<usize>,
    now: VecDeque<Stored>,
    next: Vec<Stored>,
}

/// The step of a block at which a search ends.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Cut {
    turn: Turn,
    cause: Cause,
}

/// The checks at one step, in their order: the step itself, the room for a new state, and that state.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Cause {
    Step,
    Full,
    State,
}

impl Cut {
    /// Returns the cut if these findings end the search.
    fn at(note: &Note) -> Cut {
        let cause = match note.about {
            None | Some(About::Step) => Cause::Step,
            Some(About::State) => Cause::State,
        };
        Cut { turn: note.turn, cause }
    }
}

impl<S: System> Rounds<'_, '_, S> {
    /// Adds the initial states. Returns the reason if they are too many.
    fn begin(&mut self) -> Option<Stopped> {
        let system = self.blocks.system;
        for (index, state) in system.initial().into_iter().enumerate() {
            let state = system.representative(state);
            let (fingerprint, found) = (system.fingerprint(&state), judged(system, &state));
            let Some(stored) = self.blocks.insert(fingerprint, state) else {
                continue;
            };
            if self.room() == 0 {
                return Some(Stopped::MaxStates);
            }
            let (source, step) = (self.tally.states, None);
            self.notes
                .add(&mut self.tally, About::State, Place { source, step }, &found);
            self.initial.push(index);
            self.add(fingerprint, stored);
            self.tally.note_level(self.tally.states);
            if self.tally.is_over() {
                break;
            }
        }
        None
    }

    /// Returns the number of states that the search may still add.
    fn room(&self) -> usize {
        self.blocks.search.max_states.unwrap_or(usize::MAX) - self.tally.states as usize
    }

    fn add(&mut self, fingerprint: u64, stored: Stored) {
        self.tally.states += 1;
        self.tally.counts.digest = self.tally.counts.digest.wrapping_add(fingerprint);
        self.next.push(stored);
    }

    /// Returns the first step of a block at which the search ends.
    fn cut(&self, expanded_block: &ExpandedBlock) -> Option<Cut> {
        let ends = |note: &&Note| self.tally.stops_at_violation && !note.found.violations().is_empty();
        let full = expanded_block.new.get(self.room()).map(|new| Cut {
            turn: new.turn,
            cause: Cause::Full,
        });
        expanded_block
            .notes
            .iter()
            .find(ends)
            .map(Cut::at)
            .into_iter()
            .chain(full)
            .min()
    }

    /// Adds the results of a block up to its cut.
    fn collect(&mut self, expanded_block: &mut ExpandedBlock, cut: Option<Cut>) {
        let is_reached = |place: Cut| cut.is_none_or(|cut| place <= cut);
        let (first, first_new) = (self.tally.expanded, self.tally.states);
        for note in expanded_block.notes.iter().take_while(|note| is_reached(Cut::at(note))) {
            let place = Place {
                source: first + u64::from(note.turn.source),
                step: note.about.map(|_| note.turn.step),
            };
            let about = note.about.unwrap_or(About::State);
            self.notes.add(&mut self.tally, about, place, &note.found);
        }
        let (mut siblings, cause) = (Siblings::after(first), Cause::State);
        for new in expanded_block
            .new
            .iter()
            .take_while(|new| is_reached(Cut { turn: new.turn, cause }))
        {
            siblings.push(first + u64::from(new.turn.source), new.turn.step);
            self.add(new.fingerprint, new.state);
        }
        if self.tally.states > first_new {
            self.tally.parents.add(first_new, siblings);
        }
        if let Some(cut) = cut {
            self.count_again(expanded_block, cut.turn);
        }
        for (kind, steps) in expanded_block.kinds.listed().filter(|(_, steps)| *steps > 0) {
            self.notes.kinds.add(kind, steps);
            self.tally.counts.transitions += steps;
        }
        self.tally.expanded += cut.map_or(expanded_block.block.len() as u64, |cut| cut.turn.source.into());
        self.tally.note_level(self.next.len() as u64);
    }

    /// Counts only the steps of a block up to `last`.
    fn count_again(&self, expanded_block: &mut ExpandedBlock, last: Turn) {
        let (system, states, mut steps) = (self.blocks.system, self.blocks.states(), Steps::default());
        expanded_block.kinds.clear();
        for (source, stored) in (0..=last.source).zip(&expanded_block.block) {
            for (step, taken) in (0..).zip(steps.of(system, states.get(*stored))) {
                if (Turn { source, step }) <= last {
                    expanded_block.kinds.add(system.kind(&taken.action), 1);
                }
            }
        }
    }
}

impl<S: System> Frontier for Rounds<'_, '_, S> {
    type Error = Infallible;

    fn tally(&mut self) -> &mut Tally {
        &mut self.tally
    }

    fn is_expanded(&self) -> bool {
        self.now.is_empty()
    }

    fn round(&mut self, watch: &mut Watch<'_>) -> Result<Option<Stopped>, Infallible> {
        // States can own memory, so its size is not known.
        if watch(self.tally.progress(0)).is_break() {
            return Ok(Some(Stopped::Interrupted));
        }
        let blocks = self.blocks;
        let size = BLOCK.min(BLOCK_BY_THREAD * blocks.phases.threads);
        let expanded_blocks = &blocks.expanded_blocks[..self.now.len().div_ceil(size).min(ROUND)];
        for expanded_block in expanded_blocks {
            let block = &mut lock(expanded_block).block;
            block.clear();
            block.extend(self.now.drain(..size.min(self.now.len())));
        }
        blocks.phases.begin(expanded_blocks.len());
        for phase in [Phase::Expand, Phase::Filter, Phase::Create] {
            blocks.phases.run(phase, || blocks.work(phase, 0));
        }
        for expanded_block in expanded_blocks {
            let expanded_block = &mut *lock(expanded_block);
            let cut = self.cut(expanded_block);
            self.collect(expanded_block, cut);
            if let Some(cut) = cut {
                return Ok((cut.cause == Cause::Full).then_some(Stopped::MaxStates));
            }
        }
        Ok(None)
    }

    fn has_next(&self) -> bool {
        !self.next.is_empty()
    }

    fn may_lead_further(&self) -> bool {
        let (system, states, mut steps) = (self.blocks.system, self.blocks.states(), Steps::default());
        self.next.iter().any(|stored| {
            let successors = steps.of(system, states.get(*stored)).drain(..);
            let mut successors = successors.map(|step| system.representative(step.state));
            successors.any(|state| !states.contains(system.fingerprint(&state), &state))
        })
    }

    fn advance(&mut self) -> Result<(), Infallible> {
        self.now = std::mem::take(&mut self.next).into();
        Ok(())
    }
}
