//! `sim new`: creates the folder of a bug from a trace that shows it, or a scenario from the files of a cluster.

mod scenario;

use std::path::Path;

use scenarios::bugs::draft::{Draft, Given, draft_with};
use scenarios::bugs::{BUDGETS, BUDGETS_FILE};
use scenarios::input::quote::quoted;
use scenarios::scenario::config_value::ConfigValue;
use scenarios::whole_file;
use serde::Serialize;

use super::{Call, mutants, replay};
use crate::args::{New, Thing};
use crate::exit::{CallError, Ended, Exit};
use crate::output::{Format, counted};
use crate::{input, traces};

/// The folder of the catalogue in a copy of this project.
const CATALOGUE: &str = "scenarios/bugs";

pub fn run(call: &mut Call<'_>, args: &New) -> Ended {
    match args.what {
        Thing::Bug => bug(call, args),
        Thing::Scenario => scenario::run(call, args),
    }
}

/// Refuses a name that has other letters than the files of this project.
fn check_name(args: &New) -> Result<(), CallError> {
    let plain = |letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == '-';
    if args.name.is_empty() || !args.name.chars().all(plain) {
        let refusal = CallError::usage(format!("`{}` is no name for a folder", args.name));
        return Err(refusal.help("use small letters, digits and `-`, such as kafka-7128"));
    }
    Ok(())
}

fn bug(call: &mut Call<'_>, args: &New) -> Ended {
    call.settings
        .flag("max-tries", args.max_tries.map(|tries| tries.to_string()));
    check_name(args)?;
    let [from] = args.from.as_slice() else {
        return Err(CallError::usage("a bug has one trace: remove the other --from"));
    };
    let catalogue = args.folder.as_deref().unwrap_or(CATALOGUE);
    let folder = format!("{catalogue}/{}", args.name);
    if Path::new(&folder).exists() {
        return Err(CallError::io(format!("{folder} is there already")).help("choose another name"));
    }
    let given = given(args)?;
    let opened = replay::load(call, from)?;
    // A folder without its own budgets gets the built-in ones.
    let budgets = format!("{catalogue}/{BUDGETS_FILE}");
    let has_budgets = Path::new(&budgets).exists();
    let known = mutants::catalogue(has_budgets.then_some(catalogue))?;
    let tries = call.settings.number("max-tries");
    let made = draft_with(&args.name, &opened.trace, &known.budgets, &given, tries);
    let made = made.map_err(|problem| CallError::from(*problem))?;
    write(&folder, &made)?;
    if !has_budgets {
        write_file(&budgets, BUDGETS)?;
    }
    let files = ["bug.ron", "scenario.ron", "story.md", "regression.trace.ron"];
    match call.out.format {
        Format::Human => {
            if !has_budgets {
                call.out.line(&budgets);
            }
            for file in files {
                call.out.line(format_args!("{folder}/{file}"));
            }
            let steps = counted(made.regression.steps.len() as u64, "step");
            if !made.guesses.is_empty() {
                call.out.line("\nThe trace does not decide:");
            }
            for guess in &made.guesses {
                call.out.line(format_args!("  {guess}"));
            }
            call.out.line(format_args!(
                "\n{steps} show it. Fill in the card and the story: docs/adding-a-bug.md."
            ));
            let trace = quoted(&format!("{folder}/regression.trace.ron"));
            call.out.line(format_args!("  see it      sim replay {trace} --diff"));
        }
        Format::Json | Format::Jsonl => call.out.json(&Json {
            schema: "sim.new/1",
            folder: &folder,
            files: &files,
            steps: made.regression.steps.len(),
            guesses: &made.guesses,
            exit: 0,
        }),
    }
    Ok(Exit::Expected)
}

/// Reads `--layer` and `--safeguard`.
fn given(args: &New) -> Result<Given, CallError> {
    let safeguard = args.safeguard.iter().map(|word| {
        let (key, value) = word.split_once('=').ok_or_else(|| {
            CallError::usage(format!("a safeguard is KEY=VALUE, got `{word}`")).help("such as isr_eligible=on")
        })?;
        Ok((key.to_owned(), ConfigValue::of_text(value)))
    });
    Ok(Given {
        layer: args.layer.as_deref().map(mutants::layer).transpose()?,
        safeguard: safeguard.collect::<Result<_, CallError>>()?,
    })
}

#[derive(Serialize)]
struct Json<'n> {
    schema: &'static str,
    folder: &'n str,
    files: &'n [&'n str],
    steps: usize,
    guesses: &'n [String],
    exit: u8,
}

fn write(folder: &str, made: &Draft) -> Result<(), CallError> {
    std::fs::create_dir_all(folder).map_err(|why| refused(folder, &why))?;
    for (file, text) in [
        ("bug.ron", &made.card),
        ("scenario.ron", &made.scenario),
        ("story.md", &made.story),
    ] {
        write_file(&format!("{folder}/{file}"), text)?;
    }
    traces::save_as(&made.regression, &format!("{folder}/regression.trace.ron"))
}

fn write_file(path: &str, text: &str) -> Result<(), CallError> {
    whole_file::write(Path::new(path), text).map_err(|why| refused(path, &why))
}

fn refused(what: &str, why: &std::io::Error) -> CallError {
    let refusal = CallError::io(format!("cannot write {what}: {}", input::reason(why)));
    refusal.help("choose another place with --folder")
}
