//! Reads the files of a real cluster: its settings, its containers, and the tables of Kafka's tools.

use std::path::Path;

use sim_advisor::import::{Files, Form};
use sim_formats::build::names;
use sim_formats::scenario::load;
use sim_formats::scenario::schema::Scenario;
use sim_text::encoding;
use sim_text::input::diagnostic::{Kind, Severity};

use crate::exit::{CallError, refuse_any};
use crate::file_kind::File;
use crate::{input, pasted};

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
                return Err(refusal.help("`sim help new --all` lists the files"));
            };
            add_with_neighbours(files, form, file, &text)?;
        }
    }
    Ok(())
}

/// Adds a text of `file`, which may name other files in its folder.
pub fn add_with_neighbours(files: &mut Files, form: Form, file: &str, text: &str) -> Result<(), CallError> {
    let folder = Path::new(file).parent().unwrap_or(Path::new(""));
    let neighbour = |name: &str| text_near(folder, &folder.join(name));
    let env_file = |name: &str| crate::confinement::env_file(&folder.join(name));
    Ok(files.add(form, file, text, &neighbour, &env_file)?)
}

/// Reads a file that an input in `folder` has named, and not the user.
pub fn text_near(folder: &Path, path: &Path) -> Option<String> {
    let name = path.to_str()?;
    if !crate::confinement::may_read(folder, path) {
        return None;
    }
    text(name).ok()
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
    let errors = problems.filter(|problem| problem.severity == Severity::Error);
    refuse_any(errors.map(|problem| problem.in_file(from).note(note)).collect())
}
