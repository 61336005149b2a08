//! Runs the phases of a round on all threads of a search.

use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::atomic::{AtomicBool, AtomicU8, AtomicUsize, Ordering};
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};

use super::fingerprints::PARTITIONS;

/// Blocks that a round expands.
pub(super) const ROUND: usize = 16;
/// Maximum states of a block.
pub(super) const BLOCK: usize = 512;

/// A thread tries a lock this many times before it sleeps: for about 50 microseconds.
const TRIES: usize = 128;
/// Looks at a closed gate before a thread sleeps: for about the time that a block takes.
const GATE_TRIES: usize = 2_048;
/// Pauses of the processor between two tries.
const SPINS: usize = 16;

/// One of the phases of a round. All threads finish a phase before the next one begins.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Phase {
    /// Calculates the fingerprints of all successors, block by block.
    Expand,
    /// Drops the known successors, partition by partition.
    Filter,
    /// Adds the fingerprints of all processes, partition by partition.
    Answer,
    /// Creates and judges the new states, block by block.
    Create,
}

const PHASES: [Phase; 4] = [Phase::Expand, Phase::Filter, Phase::Answer, Phase::Create];
/// The number after the last phase. It ends the threads.
const END: u8 = PHASES.len() as u8;

/// Locks a mutex. After a panic the search ends, and nothing reads the data of that thread.
pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Locks a mutex that other threads hold often, but only for microseconds. Sleeping and waking would take longer.
pub(super) fn lock_soon<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    for _ in 0..TRIES {
        if let Ok(guard) = mutex.try_lock() {
            return guard;
        }
        pause();
    }
    lock(mutex)
}

/// A barrier at which threads spin before they sleep. Most waits are shorter than the time to wake a thread.
struct Gate {
    threads: usize,
    /// Number of looks before a thread sleeps. 0 if the threads have to share processors.
    tries: usize,
    arrived: AtomicUsize,
    /// Number of times that the gate has opened.
    opened: AtomicUsize,
    sleepers: Mutex<()>,
    wake: Condvar,
}

impl Gate {
    fn new(threads: usize) -> Gate {
        let has_processors = threads > 1 && std::thread::available_parallelism().is_ok_and(|all| all.get() >= threads);
        Gate {
            threads,
            tries: if has_processors { GATE_TRIES } else { 0 },
            arrived: AtomicUsize::new(0),
            opened: AtomicUsize::new(0),
            sleepers: Mutex::new(()),
            wake: Condvar::new(),
        }
    }

    /// Returns after all threads have arrived.
    fn wait(&self) {
        let turn = self.opened.load(Ordering::Acquire);
        if self.arrived.fetch_add(1, Ordering::AcqRel) + 1 == self.threads {
            self.arrived.store(0, Ordering::Relaxed);
            let _sleepers = lock(&self.sleepers);
            self.opened.store(turn.wrapping_add(1), Ordering::Release);
            return self.wake.notify_all();
        }
        let is_closed = || self.opened.load(Ordering::Acquire) == turn;
        for _ in 0..self.tries {
            if !is_closed() {
                return;
            }
            pause();
        }
        drop(self.wake.wait_while(lock(&self.sleepers), |()| is_closed()));
    }
}

fn pause() {
    (0..SPINS).for_each(|_| std::hint::spin_loop());
}

/// The current phase, and the parts of it that threads have claimed.
pub(super) struct Phases {
    pub(super) threads: usize,
    /// Number of blocks in this round.
    blocks: AtomicUsize,
    phase: AtomicU8,
    /// By block or partition.
    claimed: Vec<AtomicBool>,
    gate: Gate,
    panic: Mutex<Option<Box<dyn Any + Send>>>,
}

impl Phases {
    /// Prepares rounds with at most this many blocks.
    pub(super) fn new(threads: usize, blocks: usize) -> Phases {
        let threads = threads.max(1);
        Phases {
            threads,
            blocks: AtomicUsize::new(0),
            phase: AtomicU8::new(END),
            claimed: (0..blocks.max(PARTITIONS)).map(|_| AtomicBool::new(false)).collect(),
            gate: Gate::new(threads),
            panic: Mutex::new(None),
        }
    }

    /// Runs `search` on this thread, which has number 0. Each other thread calls `helper` with its number, and then the result in each phase.
    pub(super) fn with_threads<T, W: FnMut(Phase)>(
        &self,
        helper: impl Fn(usize) -> W + Sync,
        search: impl FnOnce() -> T,
    ) -> T {
        let found = std::thread::scope(|scope| {
            for thread in 1..self.threads {
                let helper = &helper;
                scope.spawn(move || self.help(helper(thread)));
            }
            let found = catch_unwind(AssertUnwindSafe(search));
            self.phase.store(END, Ordering::Relaxed);
            self.gate.wait();
            found
        });
        found.unwrap_or_else(|panic| resume_unwind(panic))
    }

    /// Begins a round with this many blocks.
    pub(super) fn begin(&self, blocks: usize) {
        self.blocks.store(blocks, Ordering::Relaxed);
    }

    /// Number of blocks in this round.
    pub(super) fn blocks(&self) -> usize {
        self.blocks.load(Ordering::Relaxed)
    }

    /// Runs a phase on all threads, and returns after it. `work` is the share of this thread.
    pub(super) fn run(&self, phase: Phase, work: impl FnOnce()) {
        for claimed in &self.claimed {
            claimed.store(false, Ordering::Relaxed);
        }
        // One block takes less time than waking the other threads.
        if self.threads == 1 || (self.blocks() <= 1 && phase != Phase::Answer) {
            return work();
        }
        self.phase.store(phase as u8, Ordering::Relaxed);
        self.gate.wait();
        self.finish(work);
        if let Some(panic) = lock(&self.panic).take() {
            resume_unwind(panic);
        }
    }

    /// Claims blocks or partitions for a thread, one at a time. It first gets its own range, whose data is in the cache of its
    /// processor. It then helps the others, from the ends of their ranges.
    pub(super) fn claims(&self, phase: Phase, thread: usize) -> impl Iterator<Item = usize> {
        let all = match phase {
            Phase::Expand | Phase::Create => self.blocks(),
            Phase::Filter | Phase::Answer => PARTITIONS,
        };
        let [start, end] = [thread, thread + 1].map(|thread| thread * all / self.threads);
        let others = (end..all).chain(0..start).rev();
        let claim = |at: &usize| !self.claimed[*at].swap(true, Ordering::Relaxed);
        (start..end).chain(others).filter(claim)
    }

    /// Takes part in the phases that another thread starts.
    fn help(&self, mut work: impl FnMut(Phase)) {
        loop {
            self.gate.wait();
            let Some(phase) = PHASES.get(usize::from(self.phase.load(Ordering::Relaxed))) else {
                return;
            };
            self.finish(|| work(*phase));
        }
    }

    /// Does the share of this thread, and waits for the others. They must not wait in vain after a panic.
    fn finish(&self, work: impl FnOnce()) {
        if let Err(panic) = catch_unwind(AssertUnwindSafe(work)) {
            lock(&self.panic).get_or_insert(panic);
        }
        self.gate.wait();
    }
}
