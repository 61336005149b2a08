//! Skips a test, or a part of one, that needs more than Rust. With `REQUIRE_TOOLS=1`, as in `.ci/run`, such a test fails instead.

use std::io::Write;
use std::process::Command;

/// The shell of Unix. With this path, its built-in commands such as `kill` and `ulimit` work whatever `PATH` is.
pub const SHELL: &str = "/bin/sh";

/// Returns `is_present`. If that is false, prints `skipped: TEST needs WHAT`.
#[must_use]
#[track_caller]
pub fn has(what: &str, is_present: bool) -> bool {
    if !is_present {
        let thread = std::thread::current();
        let need = format!("{} needs {what}", thread.name().unwrap_or("a test"));
        let is_required = std::env::var_os("REQUIRE_TOOLS").is_some_and(|value| value == "1");
        assert!(!is_required, "{need}, and REQUIRE_TOOLS=1 allows no skipped test");
        // The test harness would capture `eprintln!`, and it may have left its own line unfinished.
        let _ = std::io::stderr().write_all(format!("\nskipped: {need}\n").as_bytes());
    }
    is_present
}

/// Like [`has`], for [`SHELL`] and these programs on `PATH`.
#[must_use]
#[track_caller]
pub fn has_shell(programs: &[&str]) -> bool {
    let finds = |program: &str| succeeds(SHELL, &["-c", &format!("command -v {program}")]);
    has(SHELL, cfg!(unix) && finds(SHELL)) && programs.iter().all(|program| has(program, finds(program)))
}

/// Returns true if a program is installed, and ends with exit code 0.
pub fn succeeds(program: &str, args: &[&str]) -> bool {
    Command::new(program)
        .args(args)
        .output()
        .is_ok_and(|ended| ended.status.success())
}
