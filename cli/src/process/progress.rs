//! Shows the progress of long commands on stderr: a spinner on a terminal, otherwise a line every ten seconds.

use std::io::IsTerminal;
use std::sync::Once;
use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use crate::process::output::{Verbosity, to_stderr};
use crate::process::program_name::is_unoptimised;

/// Maximum redraws per second on a terminal.
const UPDATES_PER_SECOND: u8 = 4;
/// Interval between two lines if stderr is no terminal.
const BETWEEN_LINES: Duration = Duration::from_secs(10);
/// After this time, a build without optimisation suggests the faster one.
const BEFORE_BUILD_HINT: Duration = Duration::from_secs(10);
const BUILD_HINT: &str =
    "this build is not optimised: with `cargo run --release`, the model searches about ten times faster\n";

/// The progress of one command. Dropping it erases the bar.
pub struct Progress {
    bar: ProgressBar,
    start: Instant,
    next_line: Option<Duration>,
    verbosity: Verbosity,
}

impl Progress {
    /// Starts the clock. `Verbosity::Quiet` hides the display.
    pub fn new(verbosity: Verbosity) -> Progress {
        let on_terminal = std::io::stderr().is_terminal();
        let target = if on_terminal && verbosity != Verbosity::Quiet {
            ProgressDrawTarget::stderr_with_hz(UPDATES_PER_SECOND)
        } else {
            ProgressDrawTarget::hidden()
        };
        let bar = ProgressBar::with_draw_target(None, target);
        let style = ProgressStyle::with_template("{spinner} {elapsed_precise}  {msg}");
        bar.set_style(style.expect("the template names known fields"));
        let next_line = (verbosity != Verbosity::Quiet && !on_terminal).then_some(BETWEEN_LINES);
        Progress {
            bar,
            start: Instant::now(),
            next_line,
            verbosity,
        }
    }

    /// Updates the display. `message` gets the elapsed seconds, at least 1.
    pub fn tick(&mut self, message: impl FnOnce(u64) -> String) {
        let passed = self.start.elapsed();
        let seconds = passed.as_secs().max(1);
        if passed >= BEFORE_BUILD_HINT && self.verbosity != Verbosity::Quiet {
            self.hint_at_faster_build();
        }
        if let Some(next) = self.next_line {
            if passed >= next {
                to_stderr(format_args!("{:>5}s  {}\n", passed.as_secs(), message(seconds)));
                self.next_line = Some(passed + BETWEEN_LINES);
            }
        } else if !self.bar.is_hidden() {
            self.bar.set_message(message(seconds));
            self.bar.tick();
        }
    }

    pub fn elapsed(&self) -> Duration {
        self.start.elapsed()
    }

    fn hint_at_faster_build(&self) {
        // One command can have several searches.
        static HINTED: Once = Once::new();
        HINTED.call_once(|| {
            if is_unoptimised() {
                self.bar.suspend(|| to_stderr(BUILD_HINT));
            }
        });
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.bar.finish_and_clear();
    }
}
