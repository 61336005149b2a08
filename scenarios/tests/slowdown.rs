//! Gives more time to a test that races against the wall clock, so that it is quick on an idle machine and still passes on a busy one.

use std::io::Write;
use std::panic::{RefUnwindSafe, catch_unwind};

/// Runs a test that stretches its times by the given factor: first by 1, and after failures by 4 and by 16.
pub fn with_slowdown(test: impl Fn(u32) + RefUnwindSafe) {
    for slowdown in [1, 4] {
        if catch_unwind(|| test(slowdown)).is_ok() {
            return;
        }
        // A test that is repeated on an idle machine may have found a defect, so the harness must not capture this line.
        let thread = std::thread::current();
        let line = format!("\nrepeated with more time: {}\n", thread.name().unwrap_or("a test"));
        let _ = std::io::stderr().write_all(line.as_bytes());
    }
    test(16);
}
