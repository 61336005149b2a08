//! Turns a panic inside a command into the failure of that command.
//!
//! The web UI without a server cannot catch a panic.

use std::cell::Cell;
use std::panic::{AssertUnwindSafe, catch_unwind};

thread_local! {
    static IS_CAUGHT: Cell<bool> = const { Cell::new(false) };
}

/// Returns true if a panic of this thread ends only a command. A panic hook must then leave the process running.
pub fn is_caught() -> bool {
    IS_CAUGHT.get()
}

/// Runs a command. Its changes before a panic stay, as those of a program that crashes.
///
/// # Errors
/// If it panics, with the message.
pub fn catch<T>(command: impl FnOnce() -> T) -> Result<T, String> {
    let outer = IS_CAUGHT.replace(true);
    let result = catch_unwind(AssertUnwindSafe(command));
    IS_CAUGHT.set(outer);
    result.map_err(|payload| {
        let message = payload.downcast_ref::<&str>().copied();
        let message = message.or_else(|| payload.downcast_ref::<String>().map(String::as_str));
        let message = message.unwrap_or("no message");
        format!("a defect of the simulator has ended the command: {message}")
    })
}
