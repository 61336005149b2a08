//! The levels of a search: rounds, bounds, counts.

use std::io;
use std::ops::ControlFlow;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::atomic::Ordering;
use std::time::Instant;

use super::bounds::Compact;
use super::checkpoint::{self, Checkpointing, Reader, Schedule, Trouble, Writer};
use super::level::Level;
use super::parents::Parents;
use super::report::Stopped;
use super::shared::{BLOCK, Counts, Phase, ROUND, Shared, Violation, lock};
use super::source::World;
use super::thread::Thread;
use super::together::{Mesh, STRIP_BLOCKS, Strips, share};
use crate::search::{OnViolation, Progress};

/// Memory of a state to expand without its values, in bytes.
const BYTES_OF_MOVES: usize = 64;

/// The result of a search.
pub(super) struct Found {
    pub(super) stopped: Option<Stopped>,
    pub(super) violation: Option<Path>,
    pub(super) counts: Counts,
    pub(super) levels: Vec<u64>,
    /// By level: the witnesses that its steps reach.
    pub(super) reached: Vec<u32>,
    pub(super) complete_to: Option<usize>,
    pub(super) frontier: u64,
    /// The largest occupied memory in bytes.
    pub(super) memory: u64,
    /// Why the last checkpoint was not written.
    pub(super) unsaved: Option<String>,
}

/// The way to a violation.
pub(super) struct Path {
    pub(super) property: usize,
    /// The numbers of the steps.
    pub(super) steps: Vec<u16>,
}

/// Searches a world. Any number of threads finds the same.
pub(super) fn search(
    bounds: &Compact,
    world: World<'_>,
    watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
) -> Result<Found, Trouble> {
    let counts = Counts::new(world.kinds, world.properties);
    let threads = bounds.threads.max(1);
    let mut mesh = bounds.processes.as_ref().map(Mesh::connect).transpose()?;
    let blocks = if mesh.is_some() { STRIP_BLOCKS } else { ROUND };
    let shared = Shared::new(world, threads, bounds.exact, blocks);
    let found = std::thread::scope(|scope| {
        for _ in 1..threads {
            scope.spawn(|| {
                let mut thread = Thread::new(&shared);
                shared.help(|phase| thread.work(phase));
            });
        }
        let mut walk = Walk::new(bounds, &shared, counts);
        let found = catch_unwind(AssertUnwindSafe(|| {
            let stopped = walk.all(mesh.as_mut(), watch)?;
            walk.found(stopped, mesh.as_mut())
        }));
        shared.run(Phase::End, || ());
        found
    });
    found.unwrap_or_else(|panic| resume_unwind(panic))
}

/// Only temporary files are read and written without a path.
impl From<io::Error> for Trouble {
    fn from(error: io::Error) -> Trouble {
        Trouble::Io(std::env::temp_dir(), error)
    }
}

/// A search with its state.
pub(super) struct Walk<'x, 's, 'w> {
    pub(super) bounds: &'x Compact,
    pub(super) shared: &'s Shared<'w>,
    pub(super) thread: Thread<'s, 'w>,
    pub(super) now: Level,
    pub(super) next: Level,
    pub(super) parents: Parents,
    /// Number of states.
    pub(super) states: u64,
    /// Number of expanded states.
    pub(super) expanded: u64,
    /// Number of levels whose expansion has begun.
    pub(super) begun: usize,
    pub(super) counts: Counts,
    pub(super) levels: Vec<u64>,
    pub(super) reached: Vec<u32>,
    pub(super) complete_to: Option<usize>,
    pub(super) violation: Option<Violation>,
    pub(super) memory: u64,
    pub(super) schedule: Schedule,
    pub(super) unsaved: Option<String>,
    /// The strips of a search with several processes.
    pub(super) strips: Strips,
}

impl<'x, 's, 'w> Walk<'x, 's, 'w> {
    fn new(bounds: &'x Compact, shared: &'s Shared<'w>, counts: Counts) -> Self {
        Walk {
            bounds,
            shared,
            thread: Thread::new(shared),
            now: Level::default(),
            next: Level::default(),
            parents: Parents::default(),
            states: 0,
            expanded: 0,
            begun: 0,
            counts,
            levels: Vec::new(),
            reached: Vec::new(),
            complete_to: None,
            violation: None,
            memory: 0,
            schedule: Schedule::new(bounds.checkpoint.as_ref().map(|to| to.every)),
            unsaved: None,
            strips: Strips::default(),
        }
    }

    /// Searches all levels. Returns the reason if a bound ends the search.
    fn all(
        &mut self,
        mut mesh: Option<&mut Mesh>,
        watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
    ) -> Result<Option<Stopped>, Trouble> {
        match (&self.bounds.checkpoint, &mut mesh) {
            (Some(from), Some(mesh)) if from.resume => self.resume_together(from, mesh)?,
            (Some(from), None) if from.resume => self.resume(from)?,
            _ => self.begin(),
        }
        loop {
            let is_last = self.bounds.max_depth == Some(self.begun);
            self.shared.is_last_level.store(is_last, Ordering::Relaxed);
            let stopped = match &mut mesh {
                Some(mesh) if self.strips.is_shared() => self.level_together(mesh, watch)?,
                Some(_) | None => self.level(watch)?,
            };
            if stopped.is_some() || self.is_over() {
                return Ok(stopped);
            }
            self.complete_to = self.levels.len().checked_sub(1);
            if self.next.len() + self.strips.next_len() == 0 {
                return Ok(None);
            }
            if is_last {
                return Ok(Some(Stopped::MaxDepth));
            }
            self.now = std::mem::take(&mut self.next);
            self.begun += 1;
            if let Some(mesh) = &mut mesh {
                self.share_level(mesh)?;
            }
        }
    }

    /// Expands this level. Returns the reason if a bound ends the search.
    fn level(&mut self, watch: &mut dyn FnMut(Progress) -> ControlFlow<()>) -> Result<Option<Stopped>, Trouble> {
        while self.now.len() > 0 && !self.is_over() {
            self.round()?;
            let stopped = match self.over_a_bound()? {
                _ if self.is_over() => None,
                None if watch(self.progress()).is_break() => Some(Stopped::Interrupted),
                stopped => stopped,
            };
            // Several processes save only what they share.
            if self.bounds.processes.is_none() && (stopped.is_some() || self.schedule.is_due()) {
                self.save();
            }
            if stopped.is_some() {
                return Ok(stopped);
            }
        }
        Ok(None)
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
        let Compact {
            max_depth,
            on_violation,
            exact,
            ..
        } = self.bounds;
        format!("{max_depth:?} {on_violation:?} {exact} {}", checkpointing.world)
    }

    fn write(&self, to: &Checkpointing, out: &mut Writer) -> io::Result<()> {
        out.record(&self.name(to))?;
        out.record(&self.expanded)?;
        out.record(&self.strips)?;
        out.bytes(&lock(&self.shared.learning).source.save())?;
        out.record(&(self.states, self.begun, self.complete_to, self.memory))?;
        out.record(&(&self.counts, &self.levels, &self.reached, self.violation))?;
        self.now.save(out)?;
        self.next.save(out)?;
        self.parents.save(out)?;
        self.shared.seen.iter().try_for_each(|seen| lock(seen).save(out))
    }

    /// Continues from a checkpoint.
    pub(super) fn resume(&mut self, from: &Checkpointing) -> Result<(), Trouble> {
        let is_same = checkpoint::read(&from.path, |input| {
            let is_same = input.record::<String>()? == self.name(from);
            if is_same {
                self.read(input)?;
            }
            Ok(is_same)
        });
        match is_same? {
            true => Ok(()),
            false => Err(Trouble::OtherSubject(from.path.clone())),
        }
    }

    /// Reads what [`write`](Self::write) wrote after the name.
    fn read(&mut self, input: &mut Reader) -> io::Result<()> {
        self.expanded = input.record()?;
        self.strips = input.record()?;
        let restored = lock(&self.shared.learning).source.restore(&input.bytes()?);
        let ids = restored.map_err(io::Error::other)?;
        (self.states, self.begun, self.complete_to, self.memory) = input.record()?;
        (self.counts, self.levels, self.reached, self.violation) = input.record()?;
        self.now = Level::restore(input, |block| self.thread.renew(block, &ids))?;
        self.next = Level::restore(input, |block| self.thread.renew(block, &ids))?;
        self.parents = Parents::restore(input)?;
        for seen in &self.shared.seen {
            lock(seen).restore(input, &ids)?;
        }
        input.end()
    }

    pub(super) fn begin(&mut self) {
        let (state, sums) = lock(&self.shared.learning).source.initial();
        let (fingerprint, block, violated) = self.thread.initial(&state, sums);
        if violated != 0 {
            self.violation = Some(Counts::tally(&mut self.counts.states, violated, 0, None));
        }
        self.counts.digest = fingerprint;
        self.next.push(block);
        self.states = 1;
        self.levels.push(1);
        self.reached.push(0);
    }

    /// Whether a violation ends the search.
    pub(super) fn is_over(&self) -> bool {
        self.violation.is_some() && self.bounds.on_violation == OnViolation::Stop
    }

    /// Expands the next blocks.
    fn round(&mut self) -> io::Result<()> {
        let mut blocks = 0;
        while blocks < ROUND
            && let Some(block) = self.now.pop()?
        {
            let mut desk = lock(&self.shared.desks[blocks]);
            desk.first = self.expanded;
            self.expanded += block.len() as u64;
            desk.block = block;
            blocks += 1;
        }
        self.shared.blocks.store(blocks, Ordering::Relaxed);
        for phase in [Phase::Expand, Phase::Filter, Phase::Create] {
            self.phase(phase);
        }
        self.collect(blocks);
        Ok(())
    }

    /// Runs a phase on all threads.
    pub(super) fn phase(&mut self, phase: Phase) {
        self.shared.run(phase, || self.thread.work(phase));
        if let Some(panic) = lock(&self.shared.panic).take() {
            resume_unwind(panic);
        }
    }

    /// Adds the results of a round, in the order of its blocks.
    fn collect(&mut self, blocks: usize) {
        for desk in &self.shared.desks[..blocks] {
            let mut desk = lock(desk);
            self.counts.take(&mut desk.counts);
            let first = self.states;
            for block in desk.found.drain(..) {
                self.states += block.len() as u64;
                self.next.push(block);
            }
            if self.states > first {
                self.parents.add(first, std::mem::take(&mut desk.siblings));
            }
        }
        self.add_up(self.next.len(), self.occupied());
    }

    /// Updates the results after a round. The next level has this many states so far.
    pub(super) fn add_up(&mut self, next: u64, occupied: u64) {
        let first = [self.counts.first_state, self.counts.first_step];
        self.violation = self.violation.or(first.into_iter().flatten().min());
        let depth = self.begun;
        if next > 0 {
            self.levels.resize(depth + 1, 0);
            self.levels[depth] = next;
        }
        self.reached.resize(depth + 1, 0);
        self.reached[depth] |= std::mem::take(&mut self.counts.reached);
        self.memory = self.memory.max(occupied);
    }

    /// The occupied memory in bytes.
    pub(super) fn occupied(&self) -> u64 {
        let seen: u64 = self.shared.seen.iter().map(|seen| lock(seen).bytes()).sum();
        seen + self.parents.bytes() + self.now.memory() + self.next.memory()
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
        if self.bounds.max_states.is_some_and(|max| self.states >= max) {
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
        Progress {
            states: self.states as usize,
            transitions: self.counts.transitions,
            frontier: (self.states - self.expanded) as usize,
            depth: self.begun.saturating_sub(1),
            memory: self.occupied(),
        }
    }

    fn found(&mut self, stopped: Option<Stopped>, mut mesh: Option<&mut Mesh>) -> Result<Found, Trouble> {
        let violation = match self.violation {
            None => None,
            Some(violation) => {
                let mut steps = self.path(violation.source, mesh.as_deref_mut())?;
                steps.extend(violation.step);
                if self.shared.has_chains {
                    let (initial, _) = lock(&self.shared.learning).source.initial();
                    steps = self.thread.with_chains(&initial, &steps);
                }
                let property = usize::from(violation.property);
                Some(Path { property, steps })
            }
        };
        if let Some(mesh) = mesh {
            self.learn_all_values(mesh)?;
        }
        Ok(Found {
            stopped,
            violation,
            counts: std::mem::take(&mut self.counts),
            levels: std::mem::take(&mut self.levels),
            reached: std::mem::take(&mut self.reached),
            complete_to: self.complete_to,
            frontier: self.states - self.expanded,
            memory: self.memory,
            unsaved: self.unsaved.take(),
        })
    }

    /// Returns the steps from the initial state to this one. Each process has the parents of its own states.
    fn path(&self, state: u64, mut mesh: Option<&mut Mesh>) -> Result<Vec<u16>, Trouble> {
        let (mut at, mut path) = (state, Vec::new());
        loop {
            let mut known = self.parents.parent(at);
            if let Some(mesh) = &mut mesh {
                known = share(mesh, &known)?.into_iter().flatten().next();
            }
            let Some((parent, step)) = known else { break };
            path.push(step);
            at = parent;
        }
        path.reverse();
        Ok(path)
    }
}
