//! `sim man`: prints a manual page.

use scenarios::diagnosis::answer::Exit;
use sim_text::input::diagnostic::reason;

use super::Call;
use crate::args::Man;
use crate::exit::{CallError, CommandResult};
use crate::usage;

/// Prints the page of `sim`, or of one of its commands.
pub fn run(call: &mut Call<'_>, args: &Man) -> CommandResult {
    call.text_only("sim man")?;
    let mut command = crate::args::command();
    // Sets the full names of the subcommands, such as `sim-explore`.
    command.build();
    if let Some(name) = &args.command {
        let found = command.find_subcommand(name).cloned();
        let unknown = || CallError::usage(format!("`{name}` is not a command")).help(usage::suggest_command(name));
        command = found.ok_or_else(unknown)?;
    }
    // A manual also describes the flags that `-h` leaves out.
    let command = command.mut_args(|arg| arg.hide_short_help(false));
    let mut page = Vec::new();
    let rendered = clap_mangen::Man::new(command).render(&mut page);
    rendered.map_err(|why| CallError::io(format!("cannot render the manual: {}", reason(&why))))?;
    call.out.verbatim(String::from_utf8_lossy(&page));
    Ok(Exit::Expected)
}
