//! `sim run` with commands of Kafka's tools: those of a file, or those of `--then`.

use std::path::Path;

use sim_shell::notes::{Notes, NotesFormat, commands};

use super::verify;
use crate::args::Run;
use crate::call::Call;
use crate::exit::{CallError, CommandResult};
use crate::expected::of_flags;
use crate::shell::{Session, Source, folder_of, hint_skipped, is_notes, of_notes, of_scenario, pause, read};
use crate::{confinement, settings};

/// Runs the commands of a file, and prints the transcript.
pub fn play(call: &mut Call<'_>, args: &Run) -> CommandResult {
    if !args.verify {
        call.text_only("a file with commands")?;
    } else if !is_notes(&args.scenario) && (args.scenario.ends_with(".ron") || !Path::new(&args.scenario).is_file()) {
        let refusal = CallError::usage("--verify needs a file with commands, not a scenario");
        return Err(refusal.help("`--expect-file` compares the tables of a scenario"));
    }
    if let Some((flag, _)) = unused(args).iter().find(|(_, is_set)| *is_set) {
        return Err(CallError::usage(format!(
            "{flag} needs a scenario, not a file with commands"
        )));
    }
    let (text, mut notes) = read(&args.scenario)?;
    notes.commands.extend(commands(&args.then.join("\n"), false));
    hint_skipped(call.out, &notes);
    if notes.commands.is_empty() {
        let refusal = CallError::io(format!("there is no command in {}", args.scenario));
        return Err(refusal.help("a .md file needs a code block with commands, such as ```sh"));
    }
    let scenario = of_notes(call, args, &text, &notes)?;
    let (folder, pause) = (folder_of(&args.scenario), pause(args.no_wait));
    if args.verify {
        return verify::run(call, args, &notes, &scenario, folder, pause);
    }
    let expected = of_flags(&scenario, args.fail_on, args.expect);
    let session = Session::new(scenario, args.seed, pause)?
        .look_in(folder)
        .expecting(expected);
    // Notes choose the name and the text of `.save`. With their own sim.ron or a link, they could add a start-up script.
    let is_users_choice = matches!(
        call.settings.source("out"),
        settings::Source::Flag | settings::Source::Variable(_)
    );
    let is_safe = is_users_choice || confinement::is_below(Path::new("."), Path::new(call.settings.out()));
    let saves_in = if is_safe { call.settings.out() } else { "." };
    session.run(call.out, Source::Notes(notes.commands.into()), saves_in)
}

/// Runs the commands of `--then` behind the script of the scenario, and prints the transcript.
pub fn run_after_script(call: &mut Call<'_>, args: &Run) -> CommandResult {
    call.text_only("--then")?;
    if let Some((flag, _)) = unused(args).iter().find(|(_, is_set)| *is_set) {
        return Err(CallError::usage(format!("{flag} and --then cannot be used together")));
    }
    let notes = Notes::read(&args.then.join("\n"), NotesFormat::Script);
    let scenario = of_scenario(call, &args.scenario)?;
    let expected = of_flags(&scenario, args.fail_on, args.expect);
    let session = Session::new(scenario, args.seed, pause(args.no_wait))?.expecting(expected);
    hint_skipped(call.out, &notes);
    session.run(call.out, Source::Notes(notes.commands.into()), call.settings.out())
}

/// Refuses the flags that do not apply to a session of the page.
pub fn refuse_for_session(call: &Call<'_>, args: &Run) -> Result<(), CallError> {
    let further = [
        ("--then", !args.then.is_empty()),
        ("--verify", args.verify),
        ("--fail-on", args.fail_on.is_some()),
        ("--expect", args.expect.is_some()),
        ("--seed", args.seed != 0),
        ("--brokers", args.brokers.is_some()),
        ("--from", !args.from.is_empty()),
        ("--set", !call.settings.overrides.is_empty()),
    ];
    match unused(args).iter().chain(&further).find(|(_, is_set)| *is_set) {
        Some((flag, _)) => Err(CallError::usage(format!(
            "{flag} needs a scenario, not a session of the page"
        ))),
        None => Ok(()),
    }
}

/// Returns the flags that concern the tables and the properties of a scenario, and whether they are set.
fn unused(args: &Run) -> [(&'static str, bool); 7] {
    [
        ("--until", args.until.is_some()),
        ("--property", !args.property.is_empty()),
        ("--watch", args.watch),
        ("--stop-at-violation", args.stop_at_violation),
        ("--save", args.save.is_some()),
        ("--history", args.history),
        ("--show", !args.show.is_empty()),
    ]
}
