//! Handles Ctrl-C. The first Ctrl-C asks the command to stop and to print its results so far. The second one exits at once.
//! The first one also ends the program if the command does not check for it within 800 ms.

use std::ops::ControlFlow;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Condvar, LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use crate::exit::Exit;
use crate::process::output::to_stderr;

static STOP_REQUESTED: AtomicBool = AtomicBool::new(false);
static TERMINATED: LazyLock<Arc<AtomicBool>> = LazyLock::new(Arc::default);
/// Whether the command has seen the request to stop.
static SEEN: (Mutex<bool>, Condvar) = (Mutex::new(false), Condvar::new());
/// Maximum time until the command must see the request. Commands that check less often have no partial results.
const STOP_TIMEOUT: Duration = Duration::from_millis(800);

/// Shrinking may last so much longer than `--budget`, because only a shrunk trace tells its cause.
pub const TIME_TO_SHRINK: Duration = Duration::from_secs(1);

/// Installs the handler. Without support by the system, Ctrl-C ends the process as usual.
pub fn install_handler() {
    let installed = ctrlc::set_handler(|| {
        let end = || std::process::exit(i32::from(Exit::Interrupted.code()));
        if STOP_REQUESTED.swap(true, Ordering::Relaxed) {
            end();
        }
        to_stderr("stopping; Ctrl-C again stops at once\n");
        let waited = SEEN.1.wait_timeout_while(seen(), STOP_TIMEOUT, |seen| !*seen);
        if waited.is_ok_and(|(_, waited)| waited.timed_out()) {
            end();
        }
    });
    if let Err(why) = installed {
        to_stderr(format_args!("warning: Ctrl-C will not stop cleanly: {why}\n"));
    }
}

/// Lets SIGTERM stop the command as Ctrl-C does, because `kill` and `docker stop` end a server with it.
pub fn also_on_termination() {
    if let Err(why) = signal_hook::flag::register(signal_hook::consts::SIGTERM, Arc::clone(&TERMINATED)) {
        to_stderr(format_args!("warning: SIGTERM will not stop cleanly: {why}\n"));
    }
}

fn seen() -> MutexGuard<'static, bool> {
    SEEN.0.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Returns true if the command should stop.
pub fn is_requested() -> bool {
    let asked = STOP_REQUESTED.load(Ordering::Relaxed) || TERMINATED.load(Ordering::Relaxed);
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
