//! Starts, pauses and kills the program with all its children, and reads its confirmations.
//!
//! The program finds the brokers in `KAFKA_BOOTSTRAP_SERVERS`, `KAFKA_BROKERS`, `BOOTSTRAP_SERVERS` and
//! `SPRING_KAFKA_BOOTSTRAP_SERVERS`. After the last fault it receives SIGTERM, and 5 seconds later SIGKILL. An existing
//! file of `--confirmed` is first renamed to `FILE.1`.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};

/// The variables of the environment that get the addresses of the brokers.
pub const VARIABLES: [&str; 4] = [
    "KAFKA_BOOTSTRAP_SERVERS",
    "KAFKA_BROKERS",
    "BOOTSTRAP_SERVERS",
    "SPRING_KAFKA_BOOTSTRAP_SERVERS",
];

/// The place where the program writes each value that it has promised to store, one in each line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Confirmations {
    StandardOutput,
    File(PathBuf),
}

#[derive(Clone, Copy)]
pub(crate) enum Signal {
    Terminate,
    Kill,
    Pause,
    Resume,
}

/// The program under test. Its processes end when this value is dropped.
pub(crate) struct Program {
    command: Command,
    child: Option<Child>,
    /// The file with the confirmations, and the number of its bytes that were read.
    tail: Option<(PathBuf, u64)>,
    pub(crate) confirmed: Vec<(String, u64)>,
}

impl Program {
    /// Prepares the command. Its output goes to `output`, and its errors to `errors`.
    pub(crate) fn new(
        words: &[String],
        bootstrap: &str,
        output: &Path,
        errors: &Path,
        confirmations: Option<&Confirmations>,
    ) -> io::Result<Self> {
        let words: Vec<String> = words
            .iter()
            .map(|word| word.replace("{bootstrap}", bootstrap))
            .collect();
        let (name, arguments) = words.split_first().ok_or(io::ErrorKind::InvalidInput)?;
        let mut command = Command::new(name);
        command.args(arguments).envs(VARIABLES.map(|name| (name, bootstrap)));
        command
            .stdin(Stdio::null())
            .stdout(File::create(output)?)
            .stderr(File::create(errors)?);
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        let tail = match confirmations {
            Some(Confirmations::StandardOutput) => Some(output.to_owned()),
            // The lines of an earlier run are no promises of this one.
            Some(Confirmations::File(path)) => crate::set_aside(path).map(|_| Some(path.clone()))?,
            None => None,
        };
        Ok(Self {
            command,
            child: None,
            tail: tail.map(|path| (path, 0)),
            confirmed: Vec::new(),
        })
    }

    pub(crate) fn start(&mut self) -> io::Result<()> {
        self.kill();
        self.child = Some(self.command.spawn()?);
        Ok(())
    }

    /// Returns the exit status, if the program has ended by itself.
    pub(crate) fn exit_status(&mut self) -> Option<ExitStatus> {
        self.child.as_mut()?.try_wait().ok()?
    }

    pub(crate) fn kill(&mut self) {
        self.signal(Signal::Kill);
        if let Some(mut child) = self.child.take() {
            let _ = child.kill().and_then(|()| child.wait());
        }
    }

    /// Sends a signal to the group of processes. Returns false if the system has no signals.
    pub(crate) fn signal(&self, signal: Signal) -> bool {
        self.child.as_ref().is_some_and(|child| send(child, signal))
    }

    /// Reads the whole lines that the program has added to its confirmations.
    pub(crate) fn read_confirmations(&mut self, now_ms: u64) {
        let Some((path, offset)) = &mut self.tail else { return };
        let mut bytes = Vec::new();
        // The program may create the file later, and may empty it at each start.
        let _ = File::open(path).and_then(|mut file| {
            if file.metadata()?.len() < *offset {
                *offset = 0;
            }
            file.seek(SeekFrom::Start(*offset))?;
            file.read_to_end(&mut bytes)
        });
        let whole = bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |last| last + 1);
        *offset += whole as u64;
        let text = String::from_utf8_lossy(&bytes[..whole]);
        let lines = text.lines().map(|line| line.trim_start_matches('\u{feff}').trim());
        self.confirmed.extend(
            lines
                .filter(|line| !line.is_empty())
                .map(|line| (line.to_owned(), now_ms)),
        );
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        self.kill();
    }
}

#[cfg(unix)]
fn send(child: &Child, signal: Signal) -> bool {
    use nix::sys::signal::Signal::{SIGCONT, SIGKILL, SIGSTOP, SIGTERM};
    let signal = match signal {
        Signal::Terminate => SIGTERM,
        Signal::Kill => SIGKILL,
        Signal::Pause => SIGSTOP,
        Signal::Resume => SIGCONT,
    };
    nix::sys::signal::killpg(nix::unistd::Pid::from_raw(child.id().cast_signed()), signal).is_ok()
}

#[cfg(not(unix))]
fn send(_: &Child, _: Signal) -> bool {
    false
}
