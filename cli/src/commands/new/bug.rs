//! `sim new bug`: creates the folder of a bug from a steps file or a trace that shows it.

use std::path::Path;

use scenarios::bugs::draft::{Draft, DraftInput, draft};
use scenarios::bugs::record::FOLDER;
use scenarios::bugs::story::stored_trace;
use scenarios::bugs::{BUDGETS, BUDGETS_FILE};
use scenarios::diagnosis::answer::Exit;
use serde_json::{Value, json};
use sim_core::words::counted;
use sim_formats::scenario::config_value::ConfigValue;
use sim_text::input::diagnostic::Kind;
use sim_text::input::quote::quoted;
use sim_text::whole_file;

use super::files::check_name;
use crate::args::New;
use crate::call::Call;
use crate::exit::{CallError, CommandResult};
use crate::process::output::Output;
use crate::report::Report;
use crate::{input, loaded, steps, traces, trials};

const FILES: [&str; 4] = ["bug.ron", "scenario.ron", "story.md", "regression.trace.ron"];

pub fn run(call: &mut Call<'_>, args: &New) -> CommandResult {
    call.settings.flag("max-tries", args.max_tries);
    check_name(args)?;
    let [from] = args.from.as_slice() else {
        return Err(CallError::usage("a bug has one trace: remove the other --from"));
    };
    let catalogue = args.folder.as_deref().unwrap_or(FOLDER);
    let folder = format!("{catalogue}/{}", args.name);
    if Path::new(&folder).exists() {
        return Err(CallError::io(format!("{folder} is there already")).help("choose another name"));
    }
    let given = draft_input(args)?;
    let opened = loaded::load(call, from)?;
    // A folder without its own budgets gets the built-in ones.
    let budgets = format!("{catalogue}/{BUDGETS_FILE}");
    let has_budgets = Path::new(&budgets).exists();
    let known = trials::catalogue(has_budgets.then_some(catalogue))?;
    let tries = call.settings.number("max-tries");
    let made = draft(&args.name, &opened.trace, &known.budgets, &given, tries)?;
    let mut files = FILES.to_vec();
    let mut texts = vec![
        made.card.clone(),
        made.scenario.clone(),
        made.story.clone(),
        made.regression.to_text(),
    ];
    if let Some(steps) = steps::of_file(from)? {
        let played = steps::play(&steps, &steps.scenario, &call.settings)?;
        files.extend(["story.steps", "story.trace.ron"]);
        texts.push(input::text(from, Kind::Trace, traces::BYTES_MAX)?);
        texts.push(stored_trace(&args.name, &steps, played).to_text());
    }

    let paths = files.iter().map(|file| Path::new(&folder).join(file));
    let mut written = Vec::from_iter(paths.zip(texts));
    if !has_budgets {
        written.push((budgets.as_str().into(), BUDGETS.to_owned()));
    }
    whole_file::write_all(&written, whole_file::nothing)?;
    let budgets = (!has_budgets).then_some(budgets);
    call.answer(
        &NewBug {
            folder,
            files,
            budgets,
            made,
        },
        Exit::Expected,
    )
}

/// The files of a new bug.
struct NewBug {
    folder: String,
    files: Vec<&'static str>,
    /// The file with the budgets, if the catalogue is new.
    budgets: Option<String>,
    made: Draft,
}

impl Report for NewBug {
    const SCHEMA: &'static str = "sim.new/1";

    fn text(&self, out: &mut Output) {
        let NewBug {
            folder,
            files,
            budgets,
            made,
        } = self;
        budgets.iter().for_each(|file| out.line(file));
        files.iter().for_each(|file| writeln!(out, "{folder}/{file}"));
        if !made.guesses.is_empty() {
            out.line("\nThe trace does not decide:");
        }
        made.guesses.iter().for_each(|guess| writeln!(out, "  {guess}"));
        let steps = counted(made.regression.steps.len(), "step");
        writeln!(
            out,
            "\n{steps} show it. Fill in bug.ron and story.md: docs/changing-the-protocol.md#add-a-bug."
        );
        let trace = quoted(&format!("{folder}/regression.trace.ron"));
        writeln!(out, "  replay      sim replay {trace} --diff");
    }

    /// # JSON: sim.new/1
    ///
    /// The answer of `sim new bug`.
    ///
    /// - `folder`, `files`: The new folder, and the names of its files.
    /// - `steps`: The length of the stored trace.
    /// - `guesses`: The statements of the manifest that the trace does not prove.
    fn json(&self) -> Value {
        let steps = self.made.regression.steps.len();
        json!({ "folder": self.folder, "files": self.files, "steps": steps, "guesses": self.made.guesses })
    }
}

/// Reads `--layer` and `--safeguard`.
fn draft_input(args: &New) -> Result<DraftInput, CallError> {
    let safeguard = args.safeguard.iter().map(|word| {
        let (key, value) = word.split_once('=').ok_or_else(|| {
            CallError::usage(format!("a safeguard is KEY=VALUE, got `{word}`")).help("such as isr_eligible=on")
        })?;
        Ok((key.to_owned(), ConfigValue::of_text(value)))
    });
    Ok(DraftInput {
        layer: args.layer.as_deref().map(trials::layer).transpose()?,
        safeguard: safeguard.collect::<Result<_, CallError>>()?,
    })
}
