//! `sim explore SESSION`: keeps the requests of real clients, and moves one fault in each run.

use scenarios::diagnosis::answer::{Exit, Verdict};
use sim_core::words::counted;

use crate::args::Explore;
use crate::commands::Call;
use crate::exit::{CallError, CommandResult};
use crate::process::interrupt;
use crate::traces;

/// The default number of runs. Each one repeats the whole session.
const RUNS: u64 = 30;

/// Prints each new outcome with the move that causes it. Stops at the first violation, and writes its session.
pub fn run(call: &mut Call<'_>, args: &Explore, given: &str) -> CommandResult {
    call.text_only("sim explore with a session")?;
    if args.fail_on.is_some() {
        let refusal = CallError::usage("--fail-on needs a scenario, not a session");
        return Err(refusal.help("without the flag, any violation ends the search of a session with exit code 1"));
    }
    call.settings.flag("out", args.out.clone());
    let refused = |why| traces::of_session(given, &why);
    let session = traces::session(given)?;
    let moves = session
        .with_moved_faults(args.seed)
        .take(args.runs.unwrap_or(RUNS) as usize);
    let (mut known, mut runs) = (Vec::new(), 0);
    for (what, moved) in [("as recorded".to_owned(), session.clone())].into_iter().chain(moves) {
        if interrupt::is_requested() {
            return Ok(Exit::Interrupted);
        }
        let outcome = moved.outcome().map_err(refused)?;
        runs += 1;
        if !known.contains(&outcome) {
            writeln!(call.out, "{what}: {outcome}");
        }
        if outcome.violation.is_some() {
            if let Some(path) = call.keep("moved", ".session", &moved.to_text()) {
                writeln!(call.out, "session: {path}");
            }
            return Ok(Verdict::Violated.exit());
        }
        known.push(outcome);
    }
    let runs = counted(runs, "run");
    writeln!(
        call.out,
        "no violation in {runs}; clients send the same requests in each, whatever the responses"
    );
    Ok(Verdict::NoneFound.exit())
}
