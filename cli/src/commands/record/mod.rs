//! `sim record`: runs notes on a real cluster and writes a recording, repeats recordings, or compares two releases.

mod recordings;

use std::path::Path;

use real::record::Recorder;
use scenarios::diagnosis::answer::Exit;
use sim_formats::scenario::schema::Control;
use sim_shell::Shell;
use sim_shell::notes::commands;
use sim_text::input::diagnostic::Kind;

use super::Call;
use crate::args::Record;
use crate::confinement::named_file;
use crate::exit::{CallError, CommandResult};
use crate::process::interrupt;
use crate::real_cluster::{runtime, save_transcript, wait_limit};
use crate::{input, shell};

/// Does what the flags ask for.
pub fn run(call: &mut Call<'_>, args: &Record) -> CommandResult {
    call.settings.flag("out", args.out.clone());
    let kafka = args.kafka.as_deref().unwrap_or_default();
    let ended = match (args.changes, &args.files[..]) {
        (Some(releases), files) => recordings::changes(call, releases, files),
        (None, files) if args.again => recordings::record_again(call, kafka, files, wait_limit(args.wait)),
        (None, [file]) => notes(call, args, kafka, file),
        (None, _) => Err(CallError::usage("one recording takes one file with commands")),
    };
    if interrupt::is_requested() {
        Ok(Exit::Interrupted)
    } else {
        ended
    }
}

/// Runs the commands of a file, and prints them with their output.
fn notes(call: &mut Call<'_>, args: &Record, kafka: &str, file: &str) -> CommandResult {
    call.text_only("a file with commands")?;
    let text = input::text(file, Kind::Io, shell::NOTES_BYTES_MAX)?;
    if sim_formats::recording::Recording::parse(&text).is_ok() {
        return Err(CallError::usage(format!("{file} is a recording")).help("--again repeats its commands"));
    }
    let entered = commands(&text, file.to_lowercase().ends_with(".md"));
    if entered.iter().all(|command| command.is_remark()) {
        return Err(CallError::io(format!("there is no command in {file}")));
    }
    let mut scenario = shell::scenario(call, None, args.brokers.as_ref())?;
    // With ZooKeeper, `.upgrade` changes the mode of a node, so the cluster needs a controller to migrate to.
    let mut lines = entered.iter().flat_map(|command| &command.lines);
    if matches!(scenario.control, Control::ZooKeeper { .. }) && lines.any(|line| line.contains(".upgrade ")) {
        scenario.migration.get_or_insert_default();
    }
    let stem = Path::new(file).file_stem().filter(|_| file != "-");
    scenario.name = stem.map_or("notes".into(), |stem| stem.to_string_lossy().into_owned());
    let runtime = runtime(call, kafka, wait_limit(args.wait))?;
    call.out
        .hint(format_args!("starting {} brokers", scenario.brokers.len()));
    let mut recorder = Recorder::start(&runtime, &scenario, shell::pause(args.no_wait), wait_limit(args.wait))?;
    crate::confinement::begin_notes(shell::folder_of(file));
    let mut shell = Shell::new(&scenario, named_file);
    let mut exit = Exit::Expected;
    for command in entered.iter().filter(|command| !command.is_remark()) {
        writeln!(call.out, "$ {}", command.lines.join("\n"));
        call.out.flush();
        let shown = shell.run(command, &mut recorder);
        if interrupt::is_requested() {
            break;
        }
        shown.lines.iter().for_each(|line| call.out.line(line));
        if !shown.is_understood {
            recorder.remark(&format!("not run: {}", command.lines.join(" ")));
            exit = Exit::UnusableInput;
        }
        if shown.is_end {
            break;
        }
    }
    if let Some(path) = save_transcript(call, &recorder.finish()) {
        writeln!(call.out, "\nrecording  {path}");
        call.out
            .hint(format_args!("`sim conform {path}` compares it with the model"));
    }
    Ok(exit)
}
