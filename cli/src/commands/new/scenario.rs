//! `sim new scenario`: writes a scenario that is made from the files of a real cluster.

use std::path::Path;

use serde_json::{Value, json};
use sim_advisor::import::{Files, Form, ImportResult};
use sim_formats::build::names;
use sim_formats::scenario::load::{self, to_ron};
use sim_formats::scenario::schema::Scenario;
use sim_text::encoding;
use sim_text::input::diagnostic::{Diagnostic, Kind, Severity};
use sim_text::input::quote::quoted;

use super::files::{check_name, write_file};
use crate::args::New;
use crate::commands::Call;
use crate::exit::{CallError, CommandResult, Exit};
use crate::file_kind::File;
use crate::process::output::Output;
use crate::process::output::counted;
use crate::report::{Report, sparse};
use crate::traces::has_folder;
use crate::{input, overrides, pasted};

pub fn run(call: &mut Call<'_>, args: &New) -> CommandResult {
    check_name(args)?;
    let given = [
        ("--layer", args.layer.is_some()),
        ("--safeguard", !args.safeguard.is_empty()),
    ];
    if let Some((flag, _)) = given.iter().find(|(_, is_given)| *is_given) {
        return Err(CallError::usage(format!("{flag} belongs to a bug, not to a scenario")));
    }
    let path = match &args.folder {
        Some(folder) => format!("{folder}/{}.ron", args.name),
        None => format!("{}.ron", args.name),
    };
    has_folder(&path)?;
    if std::path::Path::new(&path).exists() {
        return Err(CallError::io(format!("{path} is there already")).help("choose another name"));
    }
    let mut files = input::empty_files(&call.settings);
    for file in &args.from {
        add(&mut files, file)?;
    }
    let imported = files
        .scenario(&args.name)
        .map_err(|why| CallError::io(why).help("add server.properties or a table of topics"))?;
    let for_later_topics = |scenario: &mut Scenario| match scenario.topics.is_empty() {
        true => overrides::topic_defaults(scenario, &call.settings),
        false => Ok(()),
    };
    let scenario = input::apply_overrides(
        imported.scenario.clone(),
        &path,
        &call.settings,
        for_later_topics,
        call.out,
    )?;
    check(&scenario, &args.from.join(", "), "no scenario was written")?;
    write_file(&path, &to_ron(&scenario))?;
    call.answer(&NewScenario { path, imported }, Exit::Expected)
}

/// Adds a file of a cluster.
pub fn add(files: &mut Files, file: &str) -> Result<(), CallError> {
    let text = text(file)?;
    let has_features = files.add_features(file, &text)?;
    match File::of(&text) {
        Some(File::Table) => {
            pasted::topics(file, &text)?;
            files.add_topics(&text);
        }
        Some(File::Quorum) => files.add_quorum(&text),
        None if has_features => {}
        Some(other) if !other.is_of_cluster() => {
            return Err(other.refusal(file, Kind::Layout, "a file of a Kafka cluster"));
        }
        Some(_) | None => {
            let Some(form) = Form::of(file, &text) else {
                let refusal = CallError::io(format!("{file} is no file of a Kafka cluster"));
                return Err(refusal.help("`sim help new` lists the files"));
            };
            let folder = Path::new(file).parent().unwrap_or(Path::new(""));
            let neighbour = |name: &str| text_near(folder, &folder.join(name));
            let env_file = |name: &str| crate::confinement::env_file(&folder.join(name));
            files.add_with_env_files(form, file, &text, &neighbour, &env_file)?;
        }
    }
    Ok(())
}

/// Reads a file that an input in `folder` has named, and not the user.
pub fn text_near(folder: &Path, path: &Path) -> Option<String> {
    text(path.to_str().filter(|_| crate::confinement::may_read(folder, path))?).ok()
}

/// Reads a text. Files in Java's format can be in Latin-1.
pub fn text(file: &str) -> Result<String, CallError> {
    let bytes = input::bytes(file, Kind::Layout, input::TABLE_BYTES_MAX)?;
    match encoding::decode(file, Kind::Layout, &bytes) {
        Err(_) if file.ends_with(".properties") && !bytes.contains(&0) => {
            let text: String = bytes.iter().map(|byte| char::from(*byte)).collect();
            Ok(encoding::decode(file, Kind::Layout, text.as_bytes())?)
        }
        decoded => Ok(decoded?),
    }
}

/// Refuses a scenario that `sim run` would refuse. `note` names the consequence.
pub fn check(scenario: &Scenario, from: &str, note: &str) -> Result<(), CallError> {
    let problems = load::check(scenario, &names()).into_iter();
    let errors: Vec<Diagnostic> = problems
        .filter(|problem| problem.severity == Severity::Error)
        .map(|problem| problem.in_file(from).note(note))
        .collect();
    match errors.is_empty() {
        true => Ok(()),
        false => Err(CallError(errors)),
    }
}

/// The file of a new scenario, and what it leaves open.
struct NewScenario {
    path: String,
    imported: ImportResult,
}

impl Report for NewScenario {
    const SCHEMA: &'static str = "sim.new.scenario/1";

    fn text(&self, out: &mut Output) {
        let NewScenario { path, imported } = self;
        let brokers = counted(imported.scenario.brokers.len(), "broker");
        writeln!(
            out,
            "{path}   {brokers}, {}",
            counted(imported.scenario.topics.len(), "topic")
        );
        if let Some(release) = &imported.release {
            writeln!(out, "  release    {release}");
        }
        for sentence in &imported.assumed {
            writeln!(out, "  assumed    {sentence}");
        }
        if !imported.without_effect.is_empty() {
            writeln!(out, "  no effect  {}", imported.without_effect.join(", "));
        }
        writeln!(out, "\n  see it      sim run {}", quoted(path));
    }

    /// # JSON: sim.new.scenario/1
    ///
    /// The answer of `sim new scenario`.
    ///
    /// - `file`, `release`: The new file, and the release of Kafka if the input shows it.
    /// - `assumed`: The assumptions for the questions that the files leave open.
    /// - `without_effect`: The settings that change nothing in the model.
    fn json(&self) -> Value {
        let json = json!({
            "file": self.path,
            "release": self.imported.release,
            "assumed": self.imported.assumed,
            "without_effect": self.imported.without_effect,
        });
        sparse(&["release"], json)
    }
}
