//! Files with a part of the work of a command: `--save` writes them, `sim merge` reads them.
//!
//! The first line is JSON: the command line, the part, and what all parts have in common. The last line is `end`.

use std::collections::BTreeSet;
use std::path::Path;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use sim_text::input::diagnostic::Kind;
use sim_text::secrets;
use sim_text::whole_file::{self, WriteError};

use crate::args::{Cli, Verb};
use crate::call::Call;
use crate::exit::CallError;
use crate::input;
use crate::settings::{Settings, Source};

/// Maximum size of a file in bytes.
const BYTES_MAX: u64 = 1 << 32;
/// The name of the format of these files.
const SCHEMA: &str = "sim.part/";
/// The number of the format. It changes when parts of an earlier release cannot be merged, and not with each release.
const FORMAT: &str = "1";
/// The last line of a whole file.
const END: &str = "end\n";

#[derive(Serialize, Deserialize)]
struct Head {
    schema: String,
    version: String,
    words: Vec<String>,
    shard: (u64, u64),
    /// Whether it was interrupted.
    interrupted: bool,
    common: Value,
}

/// The parts of one command.
pub struct Parts {
    /// The command line that all parts have in common.
    words: Vec<String>,
    /// Other data that all parts have in common.
    pub common: Value,
    /// The files with their lines.
    pub files: Vec<(String, String)>,
    present: BTreeSet<u64>,
    of: u64,
}

/// Returns true if a text begins like the file of a part.
pub fn is_one(start: &str) -> bool {
    start.starts_with(&format!(r#"{{"schema":"{SCHEMA}"#))
}

/// Returns true if a text is the part that this command line saves.
fn is_same_part(text: &str, shard: Option<(u64, u64)>) -> bool {
    let head = serde_json::from_str::<Head>(text.lines().next().unwrap_or_default());
    head.is_ok_and(|mut head| {
        migrate(&mut head.words);
        is_one(text) && head.shard == shard.unwrap_or((0, 1)) && head.words == shared_arguments()
    })
}

/// Refuses a file that is not the earlier result of the same question and the same shard. Commands call this before their work.
pub fn can_save(file: &str, shard: Option<(u64, u64)>) -> Result<(), CallError> {
    whole_file::check(Path::new(file), |text| is_same_part(text, shard)).map_err(|error| match error {
        WriteError::InUse(_) if is_one(&input::start(file)) => {
            CallError::io(format!("{file} has another shard, or a part of another command"))
                .help("give each part a file of its own")
        }
        _ => error.into(),
    })
}

/// Returns the words of the command line without those that only concern one part.
fn shared_arguments() -> Vec<String> {
    const OWN: [&str; 4] = ["--shard", "--save", "--jobs", "--out"];
    let mut common = Vec::new();
    let mut is_value = false;
    for word in secrets::masked_arguments(std::env::args().skip(1)) {
        let flag = word.split('=').next().unwrap_or_default();
        if std::mem::take(&mut is_value) {
            continue;
        }
        if OWN.contains(&flag) {
            is_value = !word.contains('=');
        } else {
            common.push(word);
        }
    }
    common
}

/// Replaces `--preset` and `--format text`, which the command line of a part from before 0.7.0 may contain.
fn migrate(words: &mut [String]) {
    let mut follows_format = false;
    for word in words {
        if word == "--preset" || word.starts_with("--preset=") {
            *word = word.replacen("--preset", "--release", 1);
        } else if word == "--format=text" || follows_format && word == "text" {
            *word = word.replacen("text", "human", 1);
        }
        follows_format = word == "--format";
    }
}

/// Returns the elements of one part.
pub fn share<T>(all: Vec<T>, shard: Option<(u64, u64)>) -> Vec<T> {
    let (part, of) = shard.unwrap_or((0, 1));
    let own = (0..of).cycle().zip(all).filter(|(at, _)| *at == part);
    own.map(|(_, one)| one).collect()
}

/// Writes a part to a file, which may replace only the same part. If that fails, the error follows the answer.
///
/// - `shard`: the part and the number of parts. `None` is the only part.
/// - `interrupted`: whether it was interrupted.
/// - `common`: data that all parts have in common.
/// - `lines`: each with its line end.
pub fn save_part(
    call: &mut Call<'_>,
    file: &str,
    shard: Option<(u64, u64)>,
    interrupted: bool,
    common: Value,
    lines: &str,
) {
    let head = Head {
        schema: format!("{SCHEMA}{FORMAT}"),
        version: env!("CARGO_PKG_VERSION").to_owned(),
        words: shared_arguments(),
        shard: shard.unwrap_or((0, 1)),
        interrupted,
        common,
    };
    let head = serde_json::to_string(&head).expect("the head can be written as JSON");
    let text = format!("{head}\n{lines}{END}");
    let written = whole_file::write(Path::new(file), text, |earlier| is_same_part(earlier, shard));
    call.out.files.named(written);
}

/// Returns the error for a file of parts.
fn refused(file: &str, why: &str) -> CallError {
    CallError::io(format!("{file}: {why}"))
}

/// Returns the error for a line. The first line behind the head has number 0.
pub fn damaged(file: &str, line: usize) -> CallError {
    refused(file, &format!("line {} is damaged", line + 2))
}

impl Parts {
    /// Reads the parts of one command.
    pub fn read(files: &[String]) -> Result<Parts, CallError> {
        let mut parts: Option<Parts> = None;
        for file in files {
            let mut text = input::text(file, Kind::Io, BYTES_MAX)?;
            let is_whole = text.ends_with(END);
            let head = text.lines().next().unwrap_or_default();
            let length = head.len();
            let head = serde_json::from_str::<Head>(head).ok();
            let Some(mut head) = head.filter(|head| head.schema.starts_with(SCHEMA)) else {
                return Err(refused(file, "this file is not from `--save`"));
            };
            if head.schema[SCHEMA.len()..] != *FORMAT {
                let why = format!(
                    "sim {} has written it in a newer format; merge it with that release",
                    head.version
                );
                return Err(refused(file, &why));
            }
            if !is_whole {
                return Err(refused(file, "the end of this file is missing"));
            }
            if head.interrupted {
                return Err(refused(file, "this part was interrupted; run it again"));
            }
            text.truncate(text.len() - END.len());
            text.drain(..=length);
            migrate(&mut head.words);
            let (part, of) = head.shard;
            let parts = parts.get_or_insert_with(|| Parts {
                words: head.words.clone(),
                common: head.common.clone(),
                files: Vec::new(),
                present: BTreeSet::new(),
                of,
            });
            if parts.of != of || parts.words != head.words || parts.common != head.common {
                let why = format!("it is a part of another run than {}", files[0]);
                return Err(refused(file, &why));
            }
            if !parts.present.insert(part) {
                return Err(refused(file, &format!("part {part} of {of} was given already")));
            }
            parts.files.push((file.clone(), text));
        }
        parts.ok_or_else(|| CallError::usage("sim merge needs files"))
    }

    /// Parses each line of all parts.
    pub fn rows<T>(&self, parse: impl Fn(&str) -> Option<T>) -> Result<Vec<T>, CallError> {
        let mut rows = Vec::new();
        for (file, text) in &self.files {
            for (number, line) in text.lines().enumerate() {
                rows.push(parse(line).ok_or_else(|| damaged(file, number))?);
            }
        }
        Ok(rows)
    }

    /// Parses the command line of the parts, and applies its global flags to this call.
    pub fn typed(&self, call: &mut Call<'_>) -> Result<Verb, CallError> {
        let line = std::iter::once("sim").chain(self.words.iter().map(String::as_str));
        let matches = crate::args::command().try_get_matches_from(line);
        match matches.and_then(|matches| crate::args::call_of(&matches)) {
            Ok(Cli {
                global,
                verb: Some(verb),
            }) => {
                let is_own = *call.settings.source("format") == Source::Flag;
                call.settings = Settings::of(&global)?;
                if !is_own {
                    call.out.format = call.settings.format();
                }
                Ok(verb)
            }
            _ => Err(CallError::usage(format!("`sim {}` has no parts", self.words.join(" ")))),
        }
    }

    /// Returns the missing parts, such as `2/4`.
    pub fn missing(&self) -> Vec<String> {
        let missing = (0..self.of).filter(|part| !self.present.contains(part));
        missing.map(|part| format!("{part}/{}", self.of)).collect()
    }
}
