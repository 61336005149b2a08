//! `sim branch` for a session: adds or leaves out a command, and keeps the requests of the clients.

use scenarios::diagnosis::answer::Exit;
use sim_text::input::quote::quoted;

use crate::args::Branch;
use crate::call::Call;
use crate::exit::{CallError, CommandResult};
use crate::loaded::window::{seconds, time};
use crate::traces;

/// Runs a command at a place of a session. Without one, lists the later commands.
pub fn run(call: &mut Call<'_>, args: &Branch) -> CommandResult {
    let (given, wanted) = (&args.trace, args.action.join(" "));
    let session = traces::session(given)?;
    let at = time(&session, "--at", &args.at)?;
    if wanted.is_empty() {
        writeln!(call.out, "commands of the session from {} on\n", seconds(at));
        for (time, command) in session.commands().filter(|(time, _)| *time >= at) {
            writeln!(call.out, "{:>12}  {command}", seconds(time));
        }
        let start = format!("sim branch {} --at {}", quoted(given), seconds(at));
        writeln!(call.out, "\n  add one     {start} docker kill kafka2");
        writeln!(call.out, "  drop one    {start} nothing");
        return Ok(Exit::Expected);
    }
    let changed = match args.action.as_slice() {
        [word] if word == "nothing" => session.without_command(at),
        // `kill 2` means the same as in a trace.
        [verb, id] if id.parse::<u32>().is_ok() && !verb.starts_with('.') => {
            session.with_command(at, &format!("docker {verb} kafka{id}"))
        }
        _ => session.with_command(at, &wanted),
    };
    let changed = changed.map_err(|why| CallError::usage(why.0))?;
    for (name, run) in [("as recorded", &session), ("the branch", &changed)] {
        let outcome = run.outcome().map_err(|why| traces::of_session(given, &why))?;
        writeln!(call.out, "{name:<11}  {outcome}");
    }
    let name = format!("{}-branch", traces::stem(given).trim_end_matches(".session"));
    let path = call.keep(&name, ".session", &changed.to_text());
    call.out
        .line("clients send the same requests in both, whatever the responses");
    if let Some(path) = path.as_deref().map(quoted) {
        writeln!(call.out, "\n  replay      sim replay {path} --from {}", seconds(at));
    }
    Ok(Exit::Expected)
}
