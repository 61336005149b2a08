//! Saves the results of all commands, and decides what a result that cannot be saved does to the exit code.
//!
//! A command saves its files before it prints, so that its answer names only files that exist. A failure does not end the
//! command: [`SavedFiles`] holds the error until the answer is printed. [`whole_file`] writes each file.

use std::fs;
use std::path::{Path, PathBuf};

use scenarios::diagnosis::answer::Exit;
use sim_text::input::diagnostic::Diagnostic;
use sim_text::whole_file::{self, WriteError};

use crate::exit::CallError;

/// Maximum number of files with the same name in a folder.
const SAME_NAME_MAX: usize = 999;
const CHOOSE_OUT: &str = "choose another place with --out";

/// What a command has saved, and what it could not save.
#[derive(Default)]
pub struct SavedFiles {
    errors: Vec<Diagnostic>,
    /// The exit code of the first failure to write a file that the user has named.
    exit_of_named: Option<Exit>,
    /// The files of findings that were saved while a search went on.
    provisional: Vec<String>,
    /// Whether a final file was saved after the last provisional one.
    has_final_file: bool,
}

impl SavedFiles {
    /// Saves a result in a folder, and returns its path. If a file with other content has the name, appends a number to the name.
    pub fn keep(&mut self, folder: &str, name: &str, ending: &str, text: &str) -> Option<String> {
        let kept = write_numbered(folder, name, ending, text);
        self.has_final_file |= kept.is_ok();
        kept.map(|(path, _)| path).map_err(|error| self.fail(error)).ok()
    }

    /// Saves a finding while its search goes on, because the process may be killed before the search ends. Returns a sentence for
    /// the announcement of the finding.
    pub fn keep_until_end(&mut self, folder: &str, name: &str, ending: &str, text: &str) -> String {
        self.has_final_file = false;
        match write_numbered(folder, &format!("{name}-so-far"), ending, text) {
            Ok((path, is_new)) => {
                let sentence = format!("until the search ends, its trace is {path}");
                if is_new {
                    self.provisional.push(path);
                }
                sentence
            }
            // The user can still repair the folder, so only a failure at the end of the search is an error.
            Err(error) => format!("it is not saved yet: {}", error.0[0].message),
        }
    }

    /// Takes the result of writing a file that the user has named with a flag such as `--save`.
    pub fn named<T>(&mut self, written: Result<T, impl Into<CallError>>) -> Option<T> {
        let written = written.map_err(Into::<CallError>::into);
        if let Err(error) = &written {
            self.exit_of_named.get_or_insert(error.exit());
        }
        written.map_err(|error| self.fail(error)).ok()
    }

    /// Records why a result is not saved. An unwritable folder is reported once, however many files it has cost.
    pub fn fail(&mut self, error: CallError) {
        for problem in error.0 {
            if !self.failures().contains(&problem.message.to_string()) {
                self.errors.push(problem);
            }
        }
    }

    /// Returns the messages of the errors so far.
    pub fn failures(&self) -> Vec<String> {
        Vec::from_iter(self.errors.iter().map(|error| error.message.to_string()))
    }

    /// Returns the exit code for an answer. A missing file must not pass as a success, and must not hide a finding from a
    /// script either, unless that script has asked for the file by name.
    pub fn exit(&self, of_answer: Exit) -> Exit {
        match (of_answer, self.exit_of_named) {
            (Exit::Interrupted, _) => of_answer,
            (_, Some(exit)) => exit,
            (Exit::Expected, None) if !self.errors.is_empty() => Exit::UnusableInput,
            (_, None) => of_answer,
        }
    }

    /// Removes the provisional files if the final files of the answer have replaced them.
    pub fn remove_provisional(&self) {
        if self.has_final_file && self.errors.is_empty() {
            // A file that cannot be removed only takes space.
            self.provisional.iter().for_each(|path| drop(fs::remove_file(path)));
        }
    }

    pub fn into_errors(self) -> Vec<Diagnostic> {
        self.errors
    }
}

/// Writes to the first of `NAME`, `NAME-2` and so on that is free or has this text. Returns the path, and whether the file is new.
fn write_numbered(folder: &str, name: &str, ending: &str, text: &str) -> Result<(String, bool), CallError> {
    let unsaved = |error: CallError| {
        let problems = error.help(CHOOSE_OUT).0.into_iter();
        CallError(Vec::from_iter(problems.map(|it| it.note("the result is not saved"))))
    };
    for number in 1..=SAME_NAME_MAX {
        let path = match number {
            1 => format!("{folder}/{name}{ending}"),
            _ => format!("{folder}/{name}-{number}{ending}"),
        };
        let is_new = !Path::new(&path).exists();
        // The user has not named this path, so a folder or a pipe there is just another name in use.
        if !is_new && !Path::new(&path).is_file() {
            continue;
        }
        match whole_file::write_all(&[(PathBuf::from(&path), text)], whole_file::nothing) {
            Ok(()) => return Ok((path, is_new)),
            Err(WriteError::InUse(_)) => {}
            Err(error) => return Err(unsaved(error.into())),
        }
    }
    let message = format!("{folder} has {SAME_NAME_MAX} files called {name} already");
    Err(unsaved(CallError::io(message)))
}

/// Refuses a folder of `--out` that takes no files, and does not create it.
pub fn check_folder(folder: &str) -> Result<(), CallError> {
    whole_file::check_folder(Path::new(folder)).map_err(|error| CallError::from(error).help(CHOOSE_OUT))
}
