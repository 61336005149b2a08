//! Helpers for the tests of the `sim` command: a temporary folder for each test, in which the program runs.

use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};

use tempfile::TempDir;

use crate::needs::{SHELL, succeeds};

/// The exit code and the output of a call.
#[derive(Debug)]
pub struct Ran {
    /// The exit code.
    pub code: i32,
    /// The text on stdout.
    pub stdout: String,
    /// The text on stderr.
    pub stderr: String,
}

/// A temporary folder in which `sim` runs.
pub struct Folder {
    folder: TempDir,
}

impl Folder {
    /// Creates an empty folder.
    pub fn new() -> Folder {
        Folder {
            folder: TempDir::new().expect("the system has a folder for temporary files"),
        }
    }

    /// Creates a folder with a copy of the repository's `scenarios`.
    pub fn with_scenarios() -> Folder {
        let folder = Folder::new();
        copy(&root().join("scenarios"), &folder.path().join("scenarios"));
        copy(&root().join("cli/example-outage"), &folder.path().join("incident"));
        copy(&root().join("docs/findings"), &folder.path().join("docs/findings"));
        folder
    }

    pub fn path(&self) -> &Path {
        self.folder.path()
    }

    /// Writes a file.
    pub fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        let path = self.path().join(name);
        let folder = path.parent().expect("a file has a folder");
        std::fs::create_dir_all(folder).expect("the folder can be made");
        std::fs::write(path, content).expect("the file can be written");
    }

    /// Reads a file.
    pub fn read(&self, name: &str) -> String {
        std::fs::read_to_string(self.path().join(name)).unwrap_or_else(|why| panic!("{name}: {why}"))
    }

    /// Returns all files as paths relative to the folder, in order.
    pub fn files(&self) -> Vec<String> {
        let mut found = Vec::new();
        list(self.path(), self.path(), &mut found);
        found.sort();
        found
    }

    /// Returns a command that runs the installed program in this folder, without `SIM_*` variables and without stored progress.
    pub fn command(&self, args: &[&str]) -> Command {
        self.prepared(installed(), args)
    }

    /// Returns the same command with the path of the program.
    pub fn path_command(&self, args: &[&str]) -> Command {
        self.prepared(Command::new(env!("CARGO_BIN_EXE_sim")), args)
    }

    fn prepared(&self, mut command: Command, args: &[&str]) -> Command {
        command.env_remove("CARGO");
        command.args(args).current_dir(self.path()).stdin(Stdio::null());
        let ours = std::env::vars()
            .map(|(name, _)| name)
            .filter(|name| name.starts_with("SIM_"));
        ours.for_each(|name| {
            command.env_remove(name);
        });
        command.env_remove("NO_COLOR").env("LC_ALL", "C");
        // The progress of labs is stored there.
        command.env("XDG_STATE_HOME", self.path().join("state"));
        command
    }

    /// Runs the program with these arguments.
    pub fn sim(&self, args: &[&str]) -> Ran {
        ran(self.command(args).output().expect("the program was built"))
    }

    /// Runs the program with the words of a line.
    pub fn line(&self, line: &str) -> Ran {
        let words = words(line);
        self.sim(&words.iter().map(String::as_str).collect::<Vec<_>>())
    }

    /// Runs the program with the words of a line, as `cargo run --release` does.
    pub fn by_cargo(&self, line: &str) -> Ran {
        let words = words(line);
        let mut command = self.path_command(&words.iter().map(String::as_str).collect::<Vec<_>>());
        let mut ran = ran(command.env("CARGO", "cargo").output().expect("the program was built"));
        // Each profile suggests its own command.
        for other in ["cargo run -- ", "cargo run --profile edit -- "] {
            ran.stdout = ran.stdout.replace(other, "cargo run --release -- ");
        }
        ran
    }
}

/// Returns a command that calls the program `sim`, because its suggestions repeat the name by which it was called.
#[cfg(unix)]
fn installed() -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_sim"));
    std::os::unix::process::CommandExt::arg0(&mut command, "sim");
    command
}

#[cfg(not(unix))]
fn installed() -> Command {
    let mut command = Command::new("sim");
    command.env("PATH", Path::new(env!("CARGO_BIN_EXE_sim")).parent().unwrap());
    command
}

/// Sends a signal such as `INT`. The test must have checked `has_shell`.
pub fn signal(name: &str, child: &Child) {
    assert!(succeeds(SHELL, &["-c", &format!("kill -s {name} {}", child.id())]));
}

/// Splits a command into words as a shell does.
pub fn words(command: &str) -> Vec<String> {
    let (mut words, mut quote) = (vec![String::new()], None);
    for letter in command.chars() {
        let word = words.last_mut().expect("there is always a last word");
        match (letter, quote) {
            ('\'' | '"', None) => quote = Some(letter),
            (letter, Some(open)) if letter == open => quote = None,
            (letter, None) if letter.is_whitespace() => words.push(String::new()),
            (letter, _) => word.push(letter),
        }
    }
    words.retain(|word| !word.is_empty());
    words
}

/// Converts the output of a finished process.
pub fn ran(output: Output) -> Ran {
    Ran {
        code: output.status.code().expect("it ended by itself"),
        stdout: String::from_utf8(output.stdout).expect("answers are UTF-8"),
        stderr: String::from_utf8(output.stderr).expect("talk is UTF-8"),
    }
}

/// Returns the root of the repository.
pub fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .parent()
        .expect("a crate stands in a folder of the repository")
        .to_owned()
}

fn list(root: &Path, folder: &Path, found: &mut Vec<String>) {
    for entry in std::fs::read_dir(folder).expect("the folder exists") {
        let path = entry.expect("it stays while it is read").path();
        if path.is_dir() {
            list(root, &path, found);
        } else {
            let path = path.strip_prefix(root).expect("the walk began there");
            found.push(path.to_string_lossy().replace('\\', "/"));
        }
    }
}

/// Copies a folder with everything in it.
pub fn copy(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).expect("the folder can be made");
    for entry in std::fs::read_dir(from).expect("the folder exists") {
        let entry = entry.expect("it stays while it is read");
        let (path, kind) = (entry.path(), entry.file_type().expect("it stays while it is read"));
        let target = to.join(entry.file_name());
        // The crates in `scenarios` are no input of `sim`.
        if path.join("Cargo.toml").exists() {
            continue;
        }
        if kind.is_dir() {
            copy(&path, &target);
        } else {
            std::fs::copy(&path, &target).expect("the file can be copied");
        }
    }
}
