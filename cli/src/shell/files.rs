//! The cluster of the files that notes come with: those of `--from`, or a compose file in the notes.

use std::cmp::Reverse;
use std::path::Path;

use sim_advisor::import::{Fit, Form, ImportResult, beside_notes};
use sim_formats::scenario::schema::Scenario;
use sim_shell::notes::Notes;

use crate::call::Call;
use crate::cluster_files::{add, add_with_neighbours, check, text, text_near};
use crate::exit::CallError;
use crate::{input, overrides};

/// Returns the scenario of a scenario file, or of the files and folders of a real cluster.
pub fn given(call: &mut Call<'_>, from: &[String], notes: &str) -> Result<Scenario, CallError> {
    if let Some(file) = from.iter().find(|file| input::is_scenario(file)) {
        return match from.len() {
            1 => of_scenario(call, file),
            _ => Err(CallError::usage(format!(
                "{file} is a whole scenario, and takes no other --from"
            ))),
        };
    }
    let mut files = input::empty_files(&call.settings);
    files.scale_as_in(notes);
    for given in from {
        let names = if Path::new(given).is_dir() {
            let read = |name: &str| text_near(Path::new(given), Path::new(name));
            beside_notes::cluster_files(Path::new(given), notes, &read).map_err(CallError::io)?
        } else {
            vec![given.clone()]
        };
        names.iter().try_for_each(|name| add(&mut files, name))?;
    }
    prepared(call, files.scenario("shell").map_err(CallError::io)?, &from.join(", "))
}

/// Reads a scenario in whose cluster commands create topics.
pub fn of_scenario(call: &mut Call<'_>, given: &str) -> Result<Scenario, CallError> {
    let change = |scenario: &mut Scenario| overrides::topic_defaults(scenario, &call.settings);
    input::scenario(given, &call.settings, change, call.out)
}

/// Returns the scenario of the compose file in the notes that fits their commands best. Without one, says why.
pub fn shown(call: &mut Call<'_>, file: &str, content: &str, notes: &Notes) -> Result<Option<Scenario>, CallError> {
    let folder = Path::new(file).parent().unwrap_or(Path::new(""));
    let import = |block: &String| {
        let mut files = input::empty_files(&call.settings);
        files.scale_as_in(content);
        add_with_neighbours(&mut files, Form::Yaml, file, block).ok()?;
        let imported = files.scenario("shell").ok()?;
        let fit = Fit::of(
            notes.commands.iter().map(|command| command.script()),
            &imported.scenario,
        );
        (!imported.scenario.deployment.is_empty()).then_some((imported, fit))
    };
    let blocks = beside_notes::compose_blocks(content);
    let best = blocks.iter().rev().filter_map(import).max_by_key(|(imported, fit)| {
        (
            fit.other_name().is_none(),
            Reverse(fit.misfits()),
            imported.scenario.brokers.len(),
        )
    });
    let Some((imported, fit)) = best else {
        let beside = beside_notes::compose_files(&Path::new(".").join(folder), content, &|name| text(name).ok());
        if let Some(file) = beside.first() {
            let file = file.trim_start_matches("./");
            call.out.hint(format_args!(
                "this is the default cluster: `--from {file}` takes the one beside the notes"
            ));
        }
        return Ok(None);
    };
    if let Some(name) = fit.other_name() {
        call.out.hint(format_args!(
            "this is the default cluster, because the commands use `{name}`, which the compose file in {file} does not have"
        ));
        return Ok(None);
    }
    call.out.hint(format_args!(
        "the cluster is that of the compose file in {file}; --from or --brokers gives another one"
    ));
    prepared(call, imported, file).map(Some)
}

fn prepared(call: &mut Call<'_>, mut imported: ImportResult, source: &str) -> Result<Scenario, CallError> {
    imported
        .assumed
        .iter()
        .for_each(|sentence| call.out.hint(format_args!("assumed: {sentence}")));
    beside_notes::prepare_for_commands(&mut imported.scenario);
    check(&imported.scenario, source, "no command has run")?;
    input::with_topic_defaults(call, imported.scenario, source)
}
