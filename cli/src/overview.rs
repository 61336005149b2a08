//! Completes the help of `sim` with the exit codes, and fits it to the terminal.

use scenarios::diagnosis::answer::Exit;

use crate::args::help::{self, Extent};
use crate::process::output;

/// Width of help texts in pipes and files.
const WIDTH: usize = 80;
/// Maximum width of help texts on terminals.
const WIDTH_MAX: usize = 100;

/// Returns the parser of the command line with all help texts. Rendering them takes time, so other calls parse without them.
pub fn with_help(extent: Extent) -> clap::Command {
    help::attach(crate::args::command(), "", extent, width()).override_help(text(extent))
}

/// Renders the help of `sim` itself.
pub fn text(extent: Extent) -> String {
    let mut text = help::overview(&crate::args::command(), extent, width());
    if extent == Extent::All {
        text.push_str("\nExit codes:\n");
        for (exit, meaning) in Exit::TABLE {
            text.push_str(&format!("  {:>3}  {meaning}\n", exit.code()));
        }
    }
    text
}

fn width() -> usize {
    output::width(&std::io::stdout()).map_or(WIDTH, |width| width.min(WIDTH_MAX))
}
