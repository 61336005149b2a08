//! Handles Ctrl-C and SIGTERM. The first signal asks the command to stop and to print its results so far, and ends the program if the
//! command does not check for it within 800 ms. A second Ctrl-C exits at once.

use std::ops::ControlFlow;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use scenarios::diagnosis::answer::Exit;

use crate::process::output::to_stderr;

static STOP_REQUESTED: AtomicBool = AtomicBool::new(false);
/// Whether the command has seen the request to stop.
static SEEN: (Mutex<bool>, Condvar) = (Mutex::new(false), Condvar::new());
/// Maximum time until the command must see the request. Commands that check less often have no partial results.
const STOP_TIMEOUT: Duration = Duration::from_millis(800);

/// Installs the handlers. Without support by the system, a signal ends the process as usual.
pub fn install_handler() {
    let installed = ctrlc::set_handler(|| {
        if STOP_REQUESTED.load(Ordering::Relaxed) {
            end();
        }
        to_stderr("stopping; Ctrl-C again stops at once\n");
        request_stop();
    });
    if let Err(why) = installed {
        to_stderr(format_args!("warning: Ctrl-C will not stop cleanly: {why}\n"));
    }
    // `timeout` sends SIGTERM twice, so a second one must not cut the answer off.
    #[cfg(unix)]
    match signal_hook::iterator::Signals::new([signal_hook::consts::SIGTERM]) {
        Ok(mut signals) => drop(std::thread::spawn(move || {
            signals.forever().for_each(|_| request_stop())
        })),
        Err(why) => to_stderr(format_args!("warning: SIGTERM will not stop cleanly: {why}\n")),
    }
}

fn request_stop() {
    STOP_REQUESTED.store(true, Ordering::Relaxed);
    let waited = SEEN.1.wait_timeout_while(seen(), STOP_TIMEOUT, |seen| !*seen);
    if waited.is_ok_and(|(_, waited)| waited.timed_out()) {
        end();
    }
}

fn end() -> ! {
    std::process::exit(i32::from(Exit::Interrupted.code()))
}

fn seen() -> MutexGuard<'static, bool> {
    SEEN.0.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Returns true if the command should stop.
pub fn is_requested() -> bool {
    let asked = STOP_REQUESTED.load(Ordering::Relaxed);
    if asked {
        *seen() = true;
        SEEN.1.notify_all();
    }
    asked
}

/// Like [`is_requested`], for callbacks that return a `ControlFlow`.
pub fn flow() -> ControlFlow<()> {
    if is_requested() {
        ControlFlow::Break(())
    } else {
        ControlFlow::Continue(())
    }
}
