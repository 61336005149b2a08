//! `sim shell`: runs command lines of Kafka's tools on a simulated cluster, from a terminal or from standard input.

use std::io::IsTerminal;

use super::Call;
use crate::args::Shell;
use crate::exit::CommandResult;
use crate::shell::{self, Prompt, Session, Source, hint_skipped, pause, read};

/// Runs the lines of standard input.
pub fn run(call: &mut Call<'_>, args: &Shell) -> CommandResult {
    call.text_only("sim shell")?;
    let mut scenario = if args.from.is_empty() {
        shell::scenario(call, args.scenario.as_deref(), args.brokers.as_ref())?
    } else {
        shell::of_files(call, &args.from, "")?
    };
    scenario.script.retain(|_| !args.no_script);
    let source = if std::io::stdin().is_terminal() {
        call.out
            .hint("`.help` lists the commands of the simulator, Ctrl-D ends it");
        Source::Terminal(Box::new(Prompt::new()))
    } else {
        let (_, notes) = read("-")?;
        hint_skipped(call.out, &notes);
        Source::Notes(notes.commands.into())
    };
    let session = Session::new(scenario, args.seed, pause(args.no_wait))?;
    session.run(call.out, source, ".")
}
