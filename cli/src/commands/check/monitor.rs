//! Shows the progress of a search, and ends it on Ctrl-C, at the time limit, or at the memory limit of the process.

use std::ops::ControlFlow;
use std::time::{Duration, Instant};

use checker::exact::ExactProgress;
use sim_search::engine::{SearchVerdict, Stopped};
use sim_search::search::Progress as SearchProgress;

use crate::answers::search_report::progress_line;
use crate::process::interrupt;
use crate::process::memory::MemoryLimit;
use crate::process::output::{counted, grouped};
use crate::process::progress::Progress;
use crate::settings::Settings;

/// Watches one search.
pub struct Monitor {
    progress: Progress,
    pub memory: MemoryLimit,
    deadline: Option<Instant>,
}

impl Monitor {
    pub fn new(settings: &Settings) -> Self {
        Self {
            progress: Progress::new(settings.verbosity),
            memory: MemoryLimit::new(settings.memory()),
            deadline: settings.deadline,
        }
    }

    pub fn explicit(&mut self, reached: SearchProgress) -> ControlFlow<()> {
        self.tick(|seconds| progress_line(reached, seconds))
    }

    pub fn exact(&mut self, reached: ExactProgress) -> ControlFlow<()> {
        match reached {
            ExactProgress::BreadthFirst(reached) => self.explicit(reached),
            ExactProgress::Symbolic(reached) => self.tick(|_| {
                let budgets = counted(reached.budgets, "fault budget");
                format!("{budgets} decided, {} nodes", grouped(reached.nodes))
            }),
        }
    }

    /// Shows a text, which gets the elapsed seconds, and the memory of the process. Breaks if the search must end.
    pub fn tick(&mut self, text: impl FnOnce(u64) -> String) -> ControlFlow<()> {
        let memory = &mut self.memory;
        self.progress
            .tick(|seconds| format!("{}, {} MiB", text(seconds), grouped(memory.resident() >> 20)));
        interrupt::flow()?;
        if self.deadline.is_some_and(|deadline| Instant::now() >= deadline) {
            return ControlFlow::Break(());
        }
        self.memory.check()
    }

    /// Names the memory limit in a verdict, if that has interrupted the search.
    pub fn explain<A>(&self, verdict: &mut SearchVerdict<A>) {
        if self.memory.is_reached() && matches!(verdict, SearchVerdict::Inconclusive(Stopped::Interrupted)) {
            *verdict = SearchVerdict::Inconclusive(Stopped::MaxMemory);
        }
    }

    pub fn elapsed(&self) -> Duration {
        self.progress.elapsed()
    }
}
