//! A process with all its children. They end when this value is dropped, and also if `sim` is killed.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};

/// The variables of the environment that get the addresses of the brokers.
const BOOTSTRAP_VARIABLES: [&str; 4] = [
    "KAFKA_BOOTSTRAP_SERVERS",
    "KAFKA_BROKERS",
    "BOOTSTRAP_SERVERS",
    "SPRING_KAFKA_BOOTSTRAP_SERVERS",
];

#[derive(Clone, Copy)]
pub(super) enum Signal {
    Terminate,
    Kill,
    Pause,
    Resume,
}

/// A group of processes.
pub(super) struct Process {
    child: Child,
    /// `None` on a system without a shell or without signals.
    watchdog: Option<Child>,
}

impl Process {
    /// Starts a client of these brokers. It appends to the files `output` and `errors`.
    pub(super) fn start(mut command: Command, bootstrap: &str, output: &Path, errors: &Path) -> io::Result<Self> {
        let appended = |path| File::options().create(true).append(true).open(path);
        command.envs(BOOTSTRAP_VARIABLES.map(|name| (name, bootstrap)));
        command
            .stdin(Stdio::null())
            .stdout(appended(output)?)
            .stderr(appended(errors)?);
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        let mut watchdog = start_watchdog();
        let child = command.spawn()?;
        if let Some(pipe) = watchdog.as_mut().and_then(|watchdog| watchdog.stdin.as_mut()) {
            let _ = pipe.write_all(format!("{}\n", child.id()).as_bytes());
        }
        Ok(Self { child, watchdog })
    }

    /// Returns the exit status of the first process, if it has ended.
    pub(super) fn exit_status(&mut self) -> Option<ExitStatus> {
        self.child.try_wait().ok()?
    }

    /// Returns true if its children have ended, too. A wrapper script may end long before the program that it has started.
    pub(super) fn is_gone(&mut self) -> bool {
        self.exit_status().is_some() && !send(&self.child, None)
    }

    /// Sends a signal to the whole group. Returns false if that is gone, or if the system has no signals.
    pub(super) fn signal(&self, signal: Signal) -> bool {
        send(&self.child, Some(signal))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.signal(Signal::Kill);
        for child in [Some(&mut self.child), self.watchdog.as_mut()].into_iter().flatten() {
            let _ = child.kill().and_then(|()| child.wait());
        }
    }
}

/// Returns a command that the system's shell runs. `{bootstrap}` in it stands for the addresses of the brokers.
pub(super) fn in_shell(line: &str, bootstrap: &str) -> Command {
    let (shell, flag) = if cfg!(windows) { ("cmd", "/C") } else { ("sh", "-c") };
    let mut command = Command::new(shell);
    command.arg(flag).arg(line.replace("{bootstrap}", bootstrap));
    command
}

/// Returns the last line of a file with errors, after a colon. Returns nothing if it has none.
pub(super) fn last_error(path: &Path) -> String {
    const BYTES_MAX: u64 = 300;
    let mut bytes = Vec::new();
    let _ = File::open(path).and_then(|mut file| {
        file.seek(SeekFrom::Start(file.metadata()?.len().saturating_sub(BYTES_MAX)))?;
        file.take(BYTES_MAX).read_to_end(&mut bytes)
    });
    let text = String::from_utf8_lossy(&bytes);
    let last = text.lines().map(str::trim).rfind(|line| !line.is_empty());
    last.map_or(String::new(), |line| {
        format!(": {}", line.replace(char::is_control, "."))
    })
}

/// Starts a shell that reads the id of a group, and kills that when its standard input closes. The system closes that however `sim` ends.
#[cfg(unix)]
fn start_watchdog() -> Option<Child> {
    let mut command = Command::new("/bin/sh");
    command.args(["-c", "read group && { read _; kill -s KILL -- -$group; }"]);
    command
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(Stdio::null());
    // The terminal sends its signals to the group of `sim`.
    std::os::unix::process::CommandExt::process_group(&mut command, 0);
    command.spawn().ok()
}

#[cfg(not(unix))]
fn start_watchdog() -> Option<Child> {
    None
}

/// Without a signal, this only checks that the group exists.
#[cfg(unix)]
fn send(child: &Child, signal: Option<Signal>) -> bool {
    use nix::sys::signal::Signal::{SIGCONT, SIGKILL, SIGSTOP, SIGTERM};
    let signal = signal.map(|signal| match signal {
        Signal::Terminate => SIGTERM,
        Signal::Kill => SIGKILL,
        Signal::Pause => SIGSTOP,
        Signal::Resume => SIGCONT,
    });
    nix::sys::signal::killpg(nix::unistd::Pid::from_raw(child.id().cast_signed()), signal).is_ok()
}

#[cfg(not(unix))]
fn send(_: &Child, _: Option<Signal>) -> bool {
    false
}
