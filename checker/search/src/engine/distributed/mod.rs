//! A search of several processes. Each has a part of the states to expand, and some partitions of the known fingerprints.
//!
//! | file | job |
//! |---|---|
//! | `mesh` | exchanges of frames; failures of other processes |
//! | `transport` | the frames, and the channels to the thread that carries them |
//! | `net` | connections, with the feature `processes` |
//! | `strips` | the parts of a level, in the order of one process |
//! | `deal` | new strips of equal size |
//!
//! All processes search the first levels alone, with the same result. Then each keeps its strips. In a round, a process sends the
//! fingerprints of its successors to the owners of their partitions, which answer whether they are new. States stay where they were
//! found, until the strips are uneven.

mod deal;
#[cfg_attr(
    not(all(feature = "processes", not(target_family = "wasm"))),
    allow(dead_code, reason = "only `net` creates a transport")
)]
mod mesh;
#[cfg(all(feature = "processes", not(target_family = "wasm")))]
mod net;
mod strips;
#[cfg_attr(
    not(all(feature = "processes", not(target_family = "wasm"))),
    allow(dead_code, reason = "only `net` creates a transport")
)]
mod transport;

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use super::checkpoint::{self, Checkpointing, Reader, SearchError};
use super::fingerprints::PARTITIONS;
use super::levels::Watch;
use super::parents::Siblings;
use super::phases::{Phase, lock};
use super::tally::{Counts, Stopped, Tally};
use super::walk::Walk;
#[cfg(all(feature = "processes", not(target_family = "wasm")))]
use net::open;

pub(super) use mesh::{Mesh, share};
pub(super) use strips::{STRIP_BLOCKS, Strips};

/// The results of a round of one process.
#[derive(Serialize, Deserialize)]
struct Round {
    /// Number of new states.
    states: u64,
    counts: Counts,
    memory: u64,
    /// Whether it is time for a checkpoint.
    saves: bool,
    stops: Option<Stopped>,
}

impl Walk<'_, '_, '_> {
    /// Gives each process its part of a new level, if the level is large enough.
    pub(super) fn share_level(&mut self, mesh: &mut Mesh) -> Result<(), SearchError> {
        self.strips.advance();
        if !self.strips.is_shared() && self.now.len() >= mesh.shared_min {
            self.share_out(mesh)?;
        } else if self.strips.are_uneven(mesh.count()) {
            self.deal(mesh)?;
        }
        Ok(())
    }

    /// Expands the next strip of each process. Returns the reason if a bound ends the search.
    pub(super) fn round_together(
        &mut self,
        mesh: &mut Mesh,
        watch: &mut Watch<'_>,
    ) -> Result<Option<Stopped>, SearchError> {
        let (sizes, blocks) = self.strips.round(mesh.count());
        let mut first = self.tally.expanded + sizes.iter().take(mesh.own).sum::<u64>();
        for expanded_block in &self.shared.expanded_blocks[..blocks] {
            let mut expanded_block = lock(expanded_block);
            expanded_block.block = self.now.pop()?.expect("a strip has all its blocks");
            expanded_block.first = first;
            first += expanded_block.block.len() as u64;
        }
        self.tally.expanded += sizes.iter().sum::<u64>();
        self.shared.phases.begin(blocks);
        self.phase(Phase::Expand);
        self.ask(mesh, blocks)?;
        self.phase(Phase::Create);
        self.gather(mesh, blocks, watch)
    }

    /// Drops the known successors of this process. Asks the owners of the partitions for them.
    fn ask(&mut self, mesh: &mut Mesh, blocks: usize) -> Result<(), SearchError> {
        let count = mesh.count();
        let lists = |partition: usize| (0..blocks).map(move |at| at * PARTITIONS + partition);
        let mut questions = vec![Vec::new(); count];
        for partition in 0..PARTITIONS {
            let question = &mut questions[partition % count];
            let start = question.len();
            question.extend([0; 8]);
            for at in lists(partition) {
                let mut list = lock(&self.shared.sorted[at]);
                list.retain(|(fingerprint, _)| mesh.recent.add(*fingerprint));
                question.reserve(list.len() * 8);
                for (fingerprint, _) in list.iter() {
                    question.extend_from_slice(&fingerprint.to_le_bytes());
                }
            }
            let bytes = (question.len() - start - 8) as u64;
            question[start..start + 8].copy_from_slice(&bytes.to_le_bytes());
        }
        let questions = mesh.exchange(questions)?;
        let mut rest: Vec<&[u8]> = questions.iter().map(Vec::as_slice).collect();
        let own = || (mesh.own..PARTITIONS).step_by(count);
        for partition in own() {
            lock(&self.shared.asked[partition]).lists = rest.iter_mut().map(next_list).collect();
        }
        self.phase(Phase::Answer);
        let mut answers = vec![Vec::new(); count];
        for partition in own() {
            for (answer, is_new) in answers.iter_mut().zip(&lock(&self.shared.asked[partition]).is_new) {
                answer.extend(is_new.chunks(8).map(bits));
            }
        }
        let answers = mesh.exchange(answers)?;
        let mut rest: Vec<&[u8]> = answers.iter().map(Vec::as_slice).collect();
        for partition in 0..PARTITIONS {
            let (answer, mut at) = (&mut rest[partition % count], 0);
            for list in lists(partition) {
                lock(&self.shared.sorted[list]).retain(|_| {
                    at += 1;
                    answer[(at - 1) / 8] >> ((at - 1) % 8) & 1 != 0
                });
            }
            *answer = &answer[at.div_ceil(8)..];
        }
        Ok(())
    }

    /// Adds the results of a round, in the order of the processes. Returns the reason if one of them has to stop.
    fn gather(
        &mut self,
        mesh: &mut Mesh,
        blocks: usize,
        watch: &mut Watch<'_>,
    ) -> Result<Option<Stopped>, SearchError> {
        let mut counts = Counts::new(self.tally.counts.kinds.len(), self.tally.counts.states.len());
        let (mut states, mut siblings) = (0, Vec::new());
        self.next.close();
        let known = self.next.blocks();
        for expanded_block in &self.shared.expanded_blocks[..blocks] {
            let mut expanded_block = lock(expanded_block);
            counts.take(&mut expanded_block.counts);
            let first = states;
            for block in expanded_block.found.drain(..) {
                states += block.len() as u64;
                self.next.push(block);
            }
            if states > first {
                siblings.push((first, std::mem::take::<Siblings>(&mut expanded_block.siblings)));
            }
        }
        let stops = match self.over_memory()? {
            Some(stopped) => Some(stopped),
            None if watch(self.progress()).is_break() => Some(Stopped::Interrupted),
            None => None,
        };
        let round = Round {
            states,
            counts,
            memory: self.occupied(),
            saves: self.schedule.is_due(),
            stops,
        };
        let mut rounds: Vec<Round> = share(mesh, &round)?;
        let states_of = |rounds: &[Round]| rounds.iter().map(|round| round.states).sum::<u64>();
        let first = self.tally.states + states_of(&rounds[..mesh.own]);
        for (offset, siblings) in siblings {
            self.tally.parents.add(first + offset, siblings);
        }
        self.tally.states += states_of(&rounds);
        for round in &mut rounds {
            self.tally.counts.take(&mut round.counts);
        }
        self.strips
            .add(rounds.iter().map(|round| round.states), self.next.blocks() - known);
        self.add_up(self.strips.next_len(), rounds.iter().map(|round| round.memory).sum());
        let stopped = match rounds.iter().find_map(|round| round.stops) {
            _ if self.tally.is_over() => None,
            None if self.bounds.max_states.is_some_and(|max| self.tally.states >= max) => Some(Stopped::MaxStates),
            stopped => stopped,
        };
        if stopped.is_some() || rounds.iter().any(|round| round.saves) {
            self.save();
        }
        Ok(stopped)
    }

    /// Continues from the newest checkpoint that all processes have. Without one, the search begins anew.
    pub(super) fn resume_together(&mut self, from: &Checkpointing, mesh: &mut Mesh) -> Result<(), SearchError> {
        let paths = [from.path.clone(), from.before()];
        let head = |input: &mut Reader| Ok((input.record::<String>()?, input.record::<Tally>()?));
        let expanded = |path: &PathBuf| checkpoint::read(path, head).ok().map(|(_, tally)| tally.expanded);
        let own: Vec<Option<u64>> = paths.iter().map(expanded).collect();
        let known: Vec<Vec<Option<u64>>> = share(mesh, &own)?;
        let everywhere = |expanded: &&u64| known.iter().all(|one| one.contains(&Some(**expanded)));
        let Some(newest) = own.iter().flatten().filter(everywhere).max() else {
            self.begin();
            return Ok(());
        };
        let at = own.iter().position(|expanded| expanded.as_ref() == Some(newest));
        self.resume(&Checkpointing {
            path: paths[at.expect("this process has it, too")].clone(),
            ..from.clone()
        })
    }

    /// Learns the values that the other processes have seen.
    pub(super) fn learn_all_values(&mut self, mesh: &mut Mesh) -> Result<(), SearchError> {
        let own = self.thread.source.save();
        for (process, values) in mesh.share(&own)?.iter().enumerate() {
            if process != mesh.own {
                let restored = self.thread.source.restore(values);
                restored.map_err(SearchError::Process)?;
            }
        }
        Ok(())
    }
}

/// Fails, because this build has no network.
#[cfg(not(all(feature = "processes", not(target_family = "wasm"))))]
fn open(_: &super::Processes) -> Result<transport::Transport, SearchError> {
    let why = "this build of `checker` lacks the feature `processes`";
    Err(SearchError::Process(why.to_owned()))
}

/// Removes a list of numbers from the start of a frame.
fn next_list(frame: &mut &[u8]) -> Vec<u64> {
    let (numbers, _) = frame.as_chunks::<8>();
    let length = u64::from_le_bytes(numbers[0]) as usize / 8;
    *frame = &frame[8 * (length + 1)..];
    let list = numbers[1..=length].iter();
    list.map(|bytes| u64::from_le_bytes(*bytes)).collect()
}

/// Returns eight answers in a byte.
fn bits(answers: &[bool]) -> u8 {
    answers
        .iter()
        .rev()
        .fold(0, |bits, answer| bits << 1 | u8::from(*answer))
}
