//! `sim shell`: runs command lines of Kafka's tools on a simulated cluster, from a terminal or from a file.
//!
//! | module | job |
//! |---|---|
//! | `cluster` | the scenario of the cluster |
//! | `completion` | completes words with the tab key |
//! | `files` | the scenario of the files that notes come with |
//! | `history` | runs lines on one cluster, and undoes them |
//! | `lines` | reads lines from a terminal or a file |
//! | `session` | reads lines, and prints their output |
//! | `verify` | compares the output with that in the notes |

mod cluster;
mod completion;
mod files;
mod history;
mod lines;
mod session;
mod verify;

use std::io::IsTerminal;
use std::path::Path;

use sim_shell::commands;
use sim_shell::notes::{Notes, NotesFormat};
use sim_shell::terminal::Pause;
use sim_text::input::diagnostic::Kind;
use sim_tools::tools::pasted::parse_with_coverage;

use crate::args::{Run, Shell};

pub use self::cluster::{for_table, scenario};
use self::lines::{Prompt, Source};
pub use self::session::file as named_file;
use self::session::{Session, hint_skipped};
use super::Call;
use crate::exit::{CallError, CommandResult};
use crate::file_kind::{File, begins_with_a_tool};
use crate::{confinement, input, overrides, settings};

/// Maximum size of a file with commands in bytes.
const NOTES_BYTES_MAX: u64 = 1 << 20;

/// Runs the lines of standard input.
pub fn run(call: &mut Call<'_>, args: &Shell) -> CommandResult {
    call.text_only("sim shell")?;
    let mut scenario = match args.from.is_empty() {
        true => cluster::scenario(call, args.scenario.as_deref(), args.brokers.as_ref())?,
        false => files::given(call, &args.from, "")?,
    };
    scenario.script.retain(|_| !args.no_script);
    let source = if std::io::stdin().is_terminal() {
        call.out
            .hint("`.help` lists the commands of the simulator, Ctrl-D ends it");
        Source::Terminal(Box::new(Prompt::new()))
    } else {
        let (_, notes) = read("-")?;
        hint_skipped(call.out, &notes);
        Source::notes(notes.commands)
    };
    let session = Session::new(scenario, args.seed, pause(args.no_wait))?;
    session
        .of_file(args.from.first().or(args.scenario.as_ref()))
        .run(call.out, source, ".")
}

/// Returns the text of a file with commands, and the notes in it.
fn read(file: &str) -> Result<(String, Notes), CallError> {
    let text = input::text(file, Kind::Io, NOTES_BYTES_MAX)?;
    let notes = Notes::read(&text, NotesFormat::of(file, &text));
    confinement::begin_notes(folder_of(file));
    Ok((text, notes))
}

pub fn folder_of(file: &str) -> &str {
    Path::new(file).parent().and_then(Path::to_str).unwrap_or_default()
}

fn pause(no_wait: bool) -> Pause {
    if no_wait { Pause::No } else { Pause::UntilSettled }
}

/// Returns true if `sim run` gets a file with commands.
pub fn is_notes(file: &str) -> bool {
    // The output of `kcat -L` among commands does not make a table of them.
    let has_only_kcat = |text: &str| !text.contains("Topic:") && parse_with_coverage(text).1.running.is_some();
    let is_pasted = |text: String| begins_with_a_tool(&text) && (File::of(&text).is_none() || has_only_kcat(&text));
    // Prose with code blocks is notes, even if a block has a table or settings.
    let is_prose = |text: &str| {
        let format = NotesFormat::of(file, text);
        let may_be_notes = match File::of(text).or_else(|| File::of_output(text)) {
            None => !text.trim_start().starts_with(['(', '/']),
            Some(kind) => {
                (kind.is_of_cluster() || kind.is_output() || kind == File::Group) && format == NotesFormat::Markdown
            }
        };
        let has_commands = || {
            Notes::read(text, format)
                .commands
                .iter()
                .any(|command| !command.is_remark())
        };
        file.to_lowercase().ends_with(".txt") && may_be_notes && has_commands()
    };
    let is_text = || {
        let is_file = !file.ends_with(".ron") && Path::new(file).is_file();
        is_file && input::text(file, Kind::Io, NOTES_BYTES_MAX).is_ok_and(|text| is_prose(&text) || is_pasted(text))
    };
    let has_ending = |end: &&str| file.to_lowercase().ends_with(end);
    [".sh", ".bat", ".cmd", ".md", ".markdown", ".mdx"]
        .iter()
        .any(has_ending)
        || is_text()
}

/// Runs the commands of `--then` behind the script of the scenario, and prints the transcript.
pub fn run_after_script(call: &mut Call<'_>, args: &Run) -> CommandResult {
    call.text_only("--then")?;
    if let Some((flag, _)) = unused(args).iter().find(|(_, is_set)| *is_set) {
        return Err(CallError::usage(format!("{flag} and --then cannot be used together")));
    }
    let notes = Notes::read(&args.then.join("\n"), NotesFormat::Script);
    let scenario = input::scenario(
        &args.scenario,
        &call.settings,
        |scenario| overrides::topic_defaults(scenario, &call.settings),
        call.out,
    )?;
    let session = Session::new(scenario, args.seed, pause(args.no_wait))?.of_file(Some(&args.scenario));
    hint_skipped(call.out, &notes);
    session.run(call.out, Source::notes(notes.commands), call.settings.out())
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

/// Refuses the flags that do not apply to a session of the page.
pub fn refuse_for_session(call: &Call<'_>, args: &Run) -> Result<(), CallError> {
    let own = [
        ("--then", !args.then.is_empty()),
        ("--verify", args.verify),
        ("--seed", args.seed != 0),
        ("--brokers", args.brokers.is_some()),
        ("--from", !args.from.is_empty()),
        ("--set", !call.settings.overrides.is_empty()),
    ];
    match unused(args).iter().chain(&own).find(|(_, is_set)| *is_set) {
        Some((flag, _)) => Err(CallError::usage(format!(
            "{flag} needs a scenario, not a session of the page"
        ))),
        None => Ok(()),
    }
}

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
    let scenario = cluster::of_notes(call, args, &text, &notes)?;
    let (folder, pause) = (folder_of(&args.scenario), pause(args.no_wait));
    if args.verify {
        return verify::run(call, args, &notes, &scenario, folder, pause);
    }
    let session = Session::new(scenario, args.seed, pause)?
        .look_in(folder)
        .of_file(args.from.first());
    // Notes choose the name and the text of `.save`. With their own sim.ron or a link, they could add a start-up script.
    let is_users_choice = matches!(
        call.settings.source("out"),
        settings::Source::Flag | settings::Source::Variable(_)
    );
    let is_safe = is_users_choice || confinement::is_below(Path::new("."), Path::new(call.settings.out()));
    let saves_in = if is_safe { call.settings.out() } else { "." };
    session.run(call.out, Source::notes(notes.commands), saves_in)
}
