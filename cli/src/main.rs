//! Entry point of `sim`.

use std::process::ExitCode;

fn main() -> ExitCode {
    sim_cli::run()
}
