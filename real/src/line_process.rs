//! A Java process that responds to each line of its input with one line.

use std::io::{BufRead, BufReader, Read, Seek, Write};
use std::process::{Child, ChildStdout, Command, Stdio};

use crate::Error;

/// The beginnings of the lines that libraries and the JVM print even if all is well.
const NOISE: [&str; 4] = ["SLF4J", "log4j", "WARNING", "Picked up"];
const LAST_LINES_MAX: usize = 8;

/// The process ends with this value.
pub(crate) struct LineProcess {
    child: Child,
    responses: BufReader<ChildStdout>,
    errors: std::fs::File,
}

impl LineProcess {
    pub(crate) fn start(mut command: Command) -> Result<Self, Error> {
        let mut spawn = || {
            let errors = tempfile::tempfile()?;
            command.stdin(Stdio::piped()).stdout(Stdio::piped());
            Ok((command.stderr(errors.try_clone()?).spawn()?, errors))
        };
        let (mut child, errors) =
            spawn().map_err(|why: std::io::Error| Error::new(format!("cannot start `java`: {why}")))?;
        let responses = BufReader::new(child.stdout.take().expect("its output is a pipe"));
        Ok(Self {
            child,
            responses,
            errors,
        })
    }

    /// Writes whole lines. The error has the first lines that the process has printed before its end.
    pub(crate) fn send(&mut self, lines: &str) -> Result<(), Vec<String>> {
        let input = self.child.stdin.as_mut().expect("its input is a pipe");
        input.write_all(lines.as_bytes()).map_err(|_| self.last_words())
    }

    /// Replaces `line` by the next response, with its line break. The error is that of [`LineProcess::send`].
    pub(crate) fn receive(&mut self, line: &mut String) -> Result<(), Vec<String>> {
        line.clear();
        match self.responses.read_line(line) {
            Ok(_) if line.ends_with('\n') => Ok(()),
            Ok(_) | Err(_) => Err(self.last_words()),
        }
    }

    fn last_words(&mut self) -> Vec<String> {
        let mut printed = String::new();
        let _ = self
            .errors
            .rewind()
            .and_then(|()| self.errors.read_to_string(&mut printed));
        let lines = printed
            .lines()
            .filter(|line| !NOISE.iter().any(|start| line.starts_with(start)));
        lines.take(LAST_LINES_MAX).map(|line| line.trim().to_owned()).collect()
    }
}

impl Drop for LineProcess {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[cfg(unix)]
#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_process_responds_line_by_line_and_its_last_words_explain_its_end() {
        let mut shell = Command::new("/bin/sh");
        shell.args([
            "-c",
            "read -r line; echo \"got $line\"; read -r line; echo 'no such method' >&2",
        ]);
        let (mut process, mut line) = (LineProcess::start(shell).unwrap(), String::new());
        process.send("{}\n{}\n").unwrap();
        assert_eq!(process.receive(&mut line), Ok(()));
        assert_eq!(line, "got {}\n");
        assert_eq!(process.receive(&mut line), Err(vec!["no such method".to_owned()]));
    }
}
