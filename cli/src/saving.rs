//! Saves the results of all commands, and decides what a result that cannot be saved does to the exit code.
//!
//! A command saves its files before it prints, so that its answer names only files that exist. A failure does not end the
//! command: [`SavedFiles`] holds the error until the answer is printed. Each file is written whole or not at all.

use std::fs;
use std::path::Path;

use scenarios::diagnosis::answer::Exit;
use sim_text::input::diagnostic::{Diagnostic, reason};
use sim_text::whole_file;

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
    pub fn named<T>(&mut self, written: Result<T, CallError>) -> Option<T> {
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
    make_folder(folder).map_err(unsaved)?;
    let mut paths = (1..=SAME_NAME_MAX).map(|number| match number {
        1 => format!("{folder}/{name}{ending}"),
        _ => format!("{folder}/{name}-{number}{ending}"),
    });
    let Some(path) = paths.find(|path| !Path::new(path).exists() || has_text(path, text)) else {
        let message = format!("{folder} has {SAME_NAME_MAX} files called {name} already");
        return Err(unsaved(CallError::io(message)));
    };
    let is_new = !Path::new(&path).exists();
    write_new(&path, text).map_err(unsaved)?;
    Ok((path, is_new))
}

fn has_text(path: &str, text: &str) -> bool {
    Path::new(path).is_file() && fs::read(path).is_ok_and(|there| there == text.as_bytes())
}

/// Writes a file, unless a file with other content has its name.
pub fn write_new(path: &str, text: &str) -> Result<(), CallError> {
    if has_text(path, text) {
        return Ok(());
    }
    if Path::new(path).is_file() {
        return Err(name_in_use(path));
    }
    replace(path, text)
}

/// Writes a file in place of an earlier one, which stays as it is if the write fails.
pub fn replace(path: &str, content: impl AsRef<[u8]>) -> Result<(), CallError> {
    has_folder(path)?;
    whole_file::write(Path::new(path), content).map_err(|why| unwritten(path, &why))
}

pub fn make_folder(folder: &str) -> Result<(), CallError> {
    fs::create_dir_all(folder).map_err(|why| no_folder(folder, &why))
}

/// Refuses a folder that takes no files, and does not create it.
pub fn check_folder(folder: &str) -> Result<(), CallError> {
    let nearest = Path::new(folder).ancestors().find(|path| path.exists());
    let nearest = nearest.unwrap_or(Path::new("."));
    if !nearest.is_dir() {
        return Err(no_folder(folder, &std::io::ErrorKind::AlreadyExists.into()).help(CHOOSE_OUT));
    }
    let tried = try_to_write(&nearest.join(format!(".sim-{}", std::process::id())));
    tried.map_err(|why| unwritten(&format!("into the folder {folder}"), &why).help(CHOOSE_OUT))
}

/// Refuses a path that cannot be written, and leaves the file as it is.
pub fn check_file(path: &str) -> Result<(), CallError> {
    has_folder(path)?;
    try_to_write(Path::new(path)).map_err(|why| unwritten(path, &why))
}

/// Opens the file, because permissions do not show a read-only disk.
fn try_to_write(path: &Path) -> std::io::Result<()> {
    let is_new = path.symlink_metadata().is_err();
    fs::File::options().create(true).append(true).open(path)?;
    if is_new { fs::remove_file(path) } else { Ok(()) }
}

/// Refuses a path whose folder does not exist.
pub fn has_folder(path: &str) -> Result<(), CallError> {
    let folder = Path::new(path).parent().filter(|folder| !folder.as_os_str().is_empty());
    if folder.is_some_and(|folder| !folder.is_dir()) {
        let refusal = CallError::io(format!("cannot write {path}: the folder does not exist"));
        return Err(refusal.help("create it, or choose another place"));
    }
    Ok(())
}

pub fn name_in_use(path: &str) -> CallError {
    CallError::io(format!("{path} already exists with different content")).help("choose another name")
}

pub fn unwritten(path: &str, why: &std::io::Error) -> CallError {
    CallError::io(format!("cannot write {path}: {}", reason(why))).help("choose another place")
}

fn no_folder(folder: &str, why: &std::io::Error) -> CallError {
    CallError::io(format!("cannot make the folder {folder}: {}", reason(why))).help("choose another place")
}
