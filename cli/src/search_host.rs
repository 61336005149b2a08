//! Gives a search its time limit and its memory limit, shows its progress on stderr, and saves the findings that it announces.

use std::ops::ControlFlow;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use checker::exact::ExactProgress;
use scenarios::ask::{Host, Progress, Stop};
use scenarios::diagnosis::answer::Outcome;
use sim_core::words::{counted, grouped};

use crate::answers::search_report::progress_line;
use crate::call::Call;
use crate::process::interrupt;
use crate::process::memory::MemoryLimit;
use crate::process::output::Output;
use crate::process::progress::Progress as ProgressBar;
use crate::settings::Settings;
use crate::traces;

/// Shrinking may last so much longer than `--budget`, because only a shrunk trace tells its cause.
const TIME_TO_SHRINK: Duration = Duration::from_millis(600);
/// From this size on, the search for fair cycles can take long enough to announce the verdict on safety before it.
const STATES_WORTH_A_WAIT: u128 = 1_000_000;

pub struct SearchHost<'h> {
    settings: &'h Settings,
    deadline: Option<Instant>,
    /// What the lines of progress call the search.
    label: &'h str,
    /// The base name of the traces of announced findings.
    name: &'h str,
    /// Whether the search answers within seconds, so that only `-v` names those traces.
    pub is_quick: bool,
    screen: Mutex<Screen<'h>>,
}

struct Screen<'h> {
    out: &'h mut Output,
    bar: ProgressBar,
    memory: MemoryLimit,
}

impl<'h> SearchHost<'h> {
    pub fn new(call: &'h mut Call<'_>, time: Option<Duration>, label: &'h str, name: &'h str) -> Self {
        let settings = &call.settings;
        Self {
            settings,
            deadline: time.and_then(|time| Instant::now().checked_add(time)),
            label,
            name,
            is_quick: false,
            screen: Mutex::new(Screen {
                out: call.out,
                bar: ProgressBar::new(settings.verbosity),
                memory: MemoryLimit::new(settings.memory()),
            }),
        }
    }

    fn screen(&self) -> MutexGuard<'_, Screen<'h>> {
        self.screen.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Host for SearchHost<'_> {
    fn stop(&self) -> Option<Stop> {
        if interrupt::is_requested() {
            return Some(Stop::Interrupt);
        }
        let late = Instant::now().checked_duration_since(self.deadline?)?;
        Some(if late > TIME_TO_SHRINK {
            Stop::Overdue
        } else {
            Stop::Deadline
        })
    }

    fn time_left(&self) -> Option<Duration> {
        Some(self.deadline?.saturating_duration_since(Instant::now()))
    }

    fn progress(&self, progress: Progress<'_>) -> ControlFlow<Stop> {
        let (label, screen) = (self.label, &mut *self.screen());
        match progress {
            Progress::Seeds { seeds, events } => screen.bar.tick(|seconds| {
                let speed = grouped(events / seconds);
                format!(
                    "{label}: {} seeds, {} events, {speed} events/s",
                    grouped(seeds),
                    grouped(events)
                )
            }),
            Progress::LongRuns { runs, time } => screen.bar.tick(|seconds| {
                let (hours, speed) = (time.as_secs_f64() / 3_600.0, grouped(time.as_secs() / seconds));
                format!(
                    "{label}: {} done, {hours:.1} hours simulated, {speed} times real time",
                    counted(runs, "run")
                )
            }),
            Progress::SmallWorld(states) => {
                screen
                    .bar
                    .tick(|_| format!("{label}: searching a smaller scenario, {} states", grouped(states)));
            }
            Progress::Begun => screen.bar = ProgressBar::new(self.settings.verbosity),
            Progress::States(ExactProgress::BreadthFirst(reached)) => {
                screen.tick(|seconds| progress_line(reached, seconds))?
            }
            Progress::States(ExactProgress::Symbolic(reached)) => screen.tick(|_| {
                format!(
                    "{} decided, {} nodes",
                    counted(reached.budgets, "fault budget"),
                    grouped(reached.nodes)
                )
            })?,
            Progress::Graph(states) => screen.tick(|_| format!("{} states kept with their steps", grouped(states)))?,
            Progress::SafetyHolds(..STATES_WORTH_A_WAIT) => {}
            Progress::SafetyHolds(states) => {
                screen.out.hint(format_args!(
                    "safety holds in all {} states; now searching the fair cycles",
                    grouped(states)
                ));
            }
            Progress::SymbolicEnded(report) => screen.out.note(format_args!(
                "a diagram of {} edges, after following {}, in {:.3} s and {} MiB",
                grouped(report.edges),
                grouped(report.work),
                screen.bar.elapsed().as_secs_f64(),
                grouped(report.memory >> 20)
            )),
            Progress::BreadthFirstEnded(report) => {
                let millis = (screen.bar.elapsed().as_millis() as u64).max(1);
                screen.out.note(format_args!(
                    "{} distinct states and {} transitions a second, {} bytes a state, in {}.{:03} s",
                    grouped(report.states * 1000 / millis),
                    grouped(report.transitions * 1000 / millis),
                    report.memory / report.states.max(1),
                    millis / 1000,
                    millis % 1000
                ));
            }
        }
        self.stop().map_or(ControlFlow::Continue(()), ControlFlow::Break)
    }

    /// Saves a finding before it is announced.
    fn found(&self, outcome: &Outcome) {
        let mut screen = self.screen();
        let out = &mut *screen.out;
        let case = outcome.case.as_ref();
        let trace = case.and_then(|case| traces::record(&case.scenario, 0, &case.found).ok());
        let folder = self.settings.out();
        let saved = trace.map(|trace| {
            out.files
                .keep_until_end(folder, self.name, traces::ENDING, &trace.to_text())
        });
        out.hint(format_args!(
            "found so far: {}, in {}",
            outcome.possibility(),
            self.label
        ));
        match saved {
            Some(sentence) if self.is_quick => out.note(sentence),
            Some(sentence) => out.hint(sentence),
            None => {}
        }
    }
}

impl Screen<'_> {
    /// Shows a text, which gets the elapsed seconds, and the memory of the process. Breaks if that is near its limit.
    fn tick(&mut self, text: impl FnOnce(u64) -> String) -> ControlFlow<Stop> {
        let memory = &mut self.memory;
        self.bar
            .tick(|seconds| format!("{}, {} MiB", text(seconds), grouped(memory.resident() >> 20)));
        let has_warned = memory.is_reached;
        let flow = memory.check();
        if flow.is_break() && !has_warned {
            self.out
                .hint("the measured memory of the process has ended the search, so its counts can differ between runs");
        }
        flow.map_break(|()| Stop::Memory)
    }
}
