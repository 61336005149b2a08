//! Entry point of `sim`.

use std::process::ExitCode;
use std::{panic, thread};

/// The stack of the main thread on Linux and macOS. On Windows it has only 1 MiB, and parsers of nested inputs are recursive.
const STACK_BYTES: usize = 8 << 20;

fn main() -> ExitCode {
    if cfg!(windows)
        && let Ok(thread) = thread::Builder::new().stack_size(STACK_BYTES).spawn(sim_cli::run)
    {
        return thread.join().unwrap_or_else(|cause| panic::resume_unwind(cause));
    }
    sim_cli::run()
}
