//! The search of a world of slots: rounds, memory and checkpoints.

use std::io;
use std::sync::atomic::Ordering;
use std::time::Instant;

use super::bounds::BfsOptions;
use super::checkpoint::{self, Checkpointing, Reader, Schedule, SearchError, Writer};
use super::distributed::{Mesh, STRIP_BLOCKS, Strips, share};
use super::level::Level;
use super::levels::{self, Frontier, Watch};
use super::parents::{self, Parents};
use super::phases::{BLOCK, Phase, ROUND, lock};
use super::shared::Shared;
use super::source::World;
use super::tally::Stopped;
use super::tally::{Counts, Found, Tally};
use super::thread::Thread;
use crate::search::Progress;

/// Memory of a state to expand without its values, in bytes.
const BYTES_OF_MOVES: usize = 64;

/// Searches a world. Returns the result, and the numbers of the steps to its first violation. Any number of threads finds the same.
pub(crate) fn search(
    bounds: &BfsOptions,
    world: World<'_>,
    watch: &mut Watch<'_>,
) -> Result<(Found, Vec<u16>), SearchError> {
    let tally = Tally::new(Counts::new(world.kinds, world.properties), bounds.on_violation);
    let mesh = bounds.processes.as_ref().map(Mesh::connect).transpose()?;
    let blocks = if mesh.is_some() { STRIP_BLOCKS } else { ROUND };
    let shared = Shared::new(world, bounds.threads, bounds.exact, blocks);
    let helper = |number| {
        let mut thread = Thread::new(&shared, number);
        move |phase| thread.work(phase)
    };
    shared.phases.with_threads(helper, || {
        let walk = Walk::new(bounds, &shared, tally);
        let mut process = Process { walk, mesh };
        process.begin()?;
        let stopped = levels::search(&mut process, bounds.max_depth, watch)?;
        process.walk.found(stopped, process.mesh.as_mut())
    })
}

/// Only temporary files are read and written without a path.
impl From<io::Error> for SearchError {
    fn from(error: io::Error) -> SearchError {
        SearchError::Io(std::env::temp_dir(), error)
    }
}

/// A search with its connections to other processes.
struct Process<'x, 's, 'w> {
    walk: Walk<'x, 's, 'w>,
    mesh: Option<Mesh>,
}

impl Process<'_, '_, '_> {
    fn begin(&mut self) -> Result<(), SearchError> {
        match (&self.walk.bounds.checkpoint, &mut self.mesh) {
            (Some(from), Some(mesh)) if from.resume => self.walk.resume_together(from, mesh)?,
            (Some(from), None) if from.resume => self.walk.resume(from)?,
            _ => self.walk.begin(),
        }
        Ok(())
    }
}

impl Frontier for Process<'_, '_, '_> {
    type Error = SearchError;

    fn tally(&mut self) -> &mut Tally {
        &mut self.walk.tally
    }

    fn is_expanded(&self) -> bool {
        if self.walk.strips.is_shared() {
            self.walk.strips.is_expanded()
        } else {
            self.walk.now.len() == 0
        }
    }

    fn round(&mut self, watch: &mut Watch<'_>) -> Result<Option<Stopped>, SearchError> {
        let walk = &mut self.walk;
        let is_last = walk.bounds.max_depth == Some(walk.tally.begun);
        walk.shared.is_last_level.store(is_last, Ordering::Relaxed);
        match &mut self.mesh {
            Some(mesh) if walk.strips.is_shared() => walk.round_together(mesh, watch),
            Some(_) | None => walk.round_alone(watch),
        }
    }

    fn has_next(&self) -> bool {
        self.walk.next.len() + self.walk.strips.next_len() > 0
    }

    /// The states of the last level have no moves, so their successors are not known.
    fn may_lead_further(&self) -> bool {
        true
    }

    fn advance(&mut self) -> Result<(), SearchError> {
        self.walk.now = std::mem::take(&mut self.walk.next);
        self.mesh.as_mut().map_or(Ok(()), |mesh| self.walk.share_level(mesh))
    }
}

/// A search with its state.
pub(super) struct Walk<'x, 's, 'w> {
    pub(super) bounds: &'x BfsOptions,
    pub(super) shared: &'s Shared<'w>,
    pub(super) thread: Thread<'s, 'w>,
    pub(super) now: Level,
    pub(super) next: Level,
    pub(super) tally: Tally,
    /// By bit of a witness: its distance from the start.
    witnesses: Vec<Option<usize>>,
    pub(super) schedule: Schedule,
    pub(super) unsaved: Option<String>,
    /// The strips of a search with several processes.
    pub(super) strips: Strips,
}

impl<'x, 's, 'w> Walk<'x, 's, 'w> {
    fn new(bounds: &'x BfsOptions, shared: &'s Shared<'w>, tally: Tally) -> Self {
        Walk {
            bounds,
            shared,
            thread: Thread::new(shared, 0),
            now: Level::default(),
            next: Level::default(),
            tally,
            witnesses: vec![None; u32::BITS as usize],
            schedule: Schedule::new(bounds.checkpoint.as_ref().map(|to| to.every)),
            unsaved: None,
            strips: Strips::default(),
        }
    }

    /// Expands the next blocks without other processes. Returns the reason if a bound ends the search.
    fn round_alone(&mut self, watch: &mut Watch<'_>) -> Result<Option<Stopped>, SearchError> {
        self.round()?;
        let stopped = match self.over_a_bound()? {
            _ if self.tally.is_over() => None,
            None if watch(self.progress()).is_break() => Some(Stopped::Interrupted),
            stopped => stopped,
        };
        // Several processes save only what they share.
        if self.bounds.processes.is_none() && (stopped.is_some() || self.schedule.is_due()) {
            self.save();
        }
        Ok(stopped)
    }

    /// Writes a checkpoint, if there is a file for it. The search continues if the disk is full, and later tries again.
    pub(super) fn save(&mut self) {
        let Some(to) = &self.bounds.checkpoint else { return };
        let begun = Instant::now();
        if self.bounds.processes.is_some() {
            to.keep_the_last();
        }
        let written = checkpoint::write(&to.path, |out| self.write(to, out));
        self.unsaved = written.err().map(|error| format!("{}: {error}", to.path.display()));
        self.schedule.wrote(begun, to.every);
    }

    /// Returns the name of this search: its world and the bounds that cannot change between two parts of it.
    pub(super) fn name(&self, checkpointing: &Checkpointing) -> String {
        let BfsOptions {
            max_depth,
            on_violation,
            exact,
            ..
        } = self.bounds;
        format!("{max_depth:?} {on_violation:?} {exact} {}", checkpointing.world)
    }

    fn write(&self, to: &Checkpointing, out: &mut Writer) -> io::Result<()> {
        out.record(&self.name(to))?;
        out.record(&self.tally)?;
        out.record(&self.strips)?;
        out.bytes(&self.thread.source.save())?;
        out.record(&self.witnesses)?;
        self.now.save(out)?;
        self.next.save(out)?;
        self.tally.parents.save(out)?;
        self.shared.seen.iter().try_for_each(|seen| lock(seen).save(out))
    }

    /// Continues from a checkpoint.
    pub(super) fn resume(&mut self, from: &Checkpointing) -> Result<(), SearchError> {
        let is_same = checkpoint::read(&from.path, |input| {
            let is_same = input.record::<String>()? == self.name(from);
            if is_same {
                self.read(input)?;
            }
            Ok(is_same)
        });
        if is_same? {
            Ok(())
        } else {
            Err(SearchError::OtherSubject(from.path.clone()))
        }
    }

    /// Reads what [`write`](Self::write) wrote after the name.
    fn read(&mut self, input: &mut Reader) -> io::Result<()> {
        self.tally = input.record()?;
        self.strips = input.record()?;
        let restored = self.thread.source.restore(&input.bytes()?);
        let ids = restored.map_err(io::Error::other)?;
        self.witnesses = input.record()?;
        self.now = Level::restore(input, |block| self.thread.renew(block, &ids))?;
        self.next = Level::restore(input, |block| self.thread.renew(block, &ids))?;
        self.tally.parents = Parents::restore(input)?;
        for seen in &self.shared.seen {
            lock(seen).restore(input, &ids)?;
        }
        input.end()
    }

    pub(super) fn begin(&mut self) {
        let (state, sums) = self.thread.source.initial();
        let (fingerprint, block, violated) = self.thread.initial(&state, sums);
        if violated != 0 {
            self.tally.violation = Some(Counts::tally(&mut self.tally.counts.states, violated, 0, None));
        }
        self.tally.counts.digest = fingerprint;
        self.next.push(block);
        self.tally.states = 1;
        self.tally.levels.push(1);
    }

    /// Expands the next blocks.
    fn round(&mut self) -> io::Result<()> {
        let mut blocks = 0;
        while blocks < ROUND
            && let Some(block) = self.now.pop()?
        {
            let mut expanded_block = lock(&self.shared.expanded_blocks[blocks]);
            expanded_block.first = self.tally.expanded;
            self.tally.expanded += block.len() as u64;
            expanded_block.block = block;
            blocks += 1;
        }
        self.shared.phases.begin(blocks);
        for phase in [Phase::Expand, Phase::Filter, Phase::Create] {
            self.phase(phase);
        }
        self.collect(blocks);
        Ok(())
    }

    /// Runs a phase on all threads.
    pub(super) fn phase(&mut self, phase: Phase) {
        self.shared.phases.run(phase, || self.thread.work(phase));
    }

    /// Adds the results of a round, in the order of its blocks.
    fn collect(&mut self, blocks: usize) {
        for expanded_block in &self.shared.expanded_blocks[..blocks] {
            let mut expanded_block = lock(expanded_block);
            self.tally.counts.take(&mut expanded_block.counts);
            let first = self.tally.states;
            for block in expanded_block.found.drain(..) {
                self.tally.states += block.len() as u64;
                self.next.push(block);
            }
            if self.tally.states > first {
                self.tally
                    .parents
                    .add(first, std::mem::take(&mut expanded_block.siblings));
            }
        }
        self.add_up(self.next.len(), self.occupied());
    }

    /// Updates the results after a round. The next level has this many states so far.
    pub(super) fn add_up(&mut self, next: u64, occupied: u64) {
        let first = [self.tally.counts.first_state, self.tally.counts.first_step];
        self.tally.violation = self.tally.violation.or(first.into_iter().flatten().min());
        self.tally.note_level(next);
        let reached = std::mem::take(&mut self.tally.counts.reached);
        for (bit, depth) in self.witnesses.iter_mut().enumerate() {
            *depth = depth.or((reached >> bit & 1 != 0).then_some(self.tally.begun));
        }
        self.tally.memory = self.tally.memory.max(occupied);
    }

    /// The occupied memory in bytes.
    pub(super) fn occupied(&self) -> u64 {
        let seen: u64 = self.shared.seen.iter().map(|seen| lock(seen).bytes()).sum();
        seen + self.tally.parents.bytes() + self.now.memory() + self.next.memory()
    }

    /// The memory that the next round needs in addition, in bytes.
    fn growth(&self) -> u64 {
        // In the first levels, a state can have four new successors.
        let more = 4 * ROUND * BLOCK;
        let seen = self.shared.seen.iter();
        let seen: u64 = seen.map(|seen| lock(seen).growth(more / self.shared.seen.len())).sum();
        seen + (more * (self.shared.width + BYTES_OF_MOVES)) as u64
    }

    fn over_a_bound(&mut self) -> io::Result<Option<Stopped>> {
        if self.bounds.max_states.is_some_and(|max| self.tally.states >= max) {
            return Ok(Some(Stopped::MaxStates));
        }
        self.over_memory()
    }

    pub(super) fn over_memory(&mut self) -> io::Result<Option<Stopped>> {
        let Some(max) = self.bounds.max_memory else {
            return Ok(None);
        };
        if self.occupied() + self.growth() > max {
            self.now.spill()?;
            self.next.spill()?;
        }
        Ok((self.occupied() + self.growth() > max).then_some(Stopped::MaxMemory))
    }

    pub(super) fn progress(&self) -> Progress {
        self.tally.progress(self.occupied())
    }

    fn found(
        mut self,
        stopped: Option<Stopped>,
        mut mesh: Option<&mut Mesh>,
    ) -> Result<(Found, Vec<u16>), SearchError> {
        let mut steps = Vec::new();
        if let Some(violation) = self.tally.violation {
            let (_, path) = parents::path(violation.source, |state| self.parent(state, mesh.as_deref_mut()))?;
            steps.extend(path.into_iter().chain(violation.step).map(|step| step as u16));
            if self.shared.has_chains {
                let (initial, _) = self.thread.source.initial();
                steps = self.thread.with_chains(&initial, &steps);
            }
        }
        if let Some(mesh) = mesh {
            self.learn_all_values(mesh)?;
        }
        let found = Found {
            tally: self.tally,
            stopped,
            witnesses: self.witnesses,
            unsaved: self.unsaved,
        };
        Ok((found, steps))
    }

    /// Returns the parent of a state and the step. Each process has the parents of its own states.
    fn parent(&self, state: u64, mesh: Option<&mut Mesh>) -> Result<Option<(u64, u32)>, SearchError> {
        let own = self.tally.parents.parent(state);
        match mesh {
            Some(mesh) => Ok(share(mesh, &own)?.into_iter().flatten().next()),
            None => Ok(own),
        }
    }
}
