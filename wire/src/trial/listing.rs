//! Reads the values that a program lists for `--confirmed` or `--processed`.
//!
//! The lines that a file has or a command prints before the test do not count, because they are from an earlier run.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant, SystemTime};

use sim_core::words::grouped;
use sim_text::whole_file::Created;

use crate::Error;
use crate::trial::process::{Process, in_shell, last_error};
use crate::trial::program::Slot;
use crate::trial::settings::ListSource;

const LINES_MAX: usize = 1_000_000;
const BYTES_MAX: u64 = 64 << 20;
const COMMAND_TIME_MAX: Duration = Duration::from_secs(30);

/// The lines of one flag.
#[derive(Default)]
pub(super) struct Listing {
    flag: &'static str,
    /// The files that grow, each with the number of its bytes that were read.
    tails: Vec<(PathBuf, u64)>,
    command: Option<Query>,
    /// The content and the time of a file before the test, until the program changes that file.
    untouched: Option<(Vec<u8>, Option<SystemTime>)>,
    /// How often the list had each line before the test.
    earlier: BTreeMap<String, usize>,
    /// The lines so far, each with the time at which it was read.
    pub(super) lines: Vec<(String, u64)>,
    bytes: u64,
    /// A file that has become shorter since the caller has last taken this.
    pub(super) emptied: Option<PathBuf>,
    /// True if the lines are not whole, because of a limit or a failed command.
    pub(super) is_broken: bool,
}

/// A command that prints the whole list.
struct Query {
    line: String,
    bootstrap: String,
    output: PathBuf,
    errors: PathBuf,
    /// Removes the output in the end, because it has the values of records.
    _created: Created,
}

impl Listing {
    /// Notes the lines of an earlier run. A command gets `bootstrap`.
    pub(super) fn open(flag: &'static str, source: &ListSource, folder: &Path, bootstrap: &str) -> Self {
        let mut listing = Self {
            flag,
            ..Self::default()
        };
        match source {
            ListSource::StandardOutput => listing.tails.extend(Slot::ALL.map(|slot| (slot.output(folder), 0))),
            ListSource::File(path) => {
                let bytes = start_of(path, BYTES_MAX);
                let text = String::from_utf8_lossy(&bytes);
                listing
                    .earlier
                    .extend(text.lines().map(|line| (line.trim().to_owned(), 1)));
                listing
                    .tails
                    .push((path.clone(), path.metadata().map_or(0, |file| file.len())));
                listing.untouched = Some((bytes, modified(path)));
            }
            ListSource::Command(line) => {
                let (output, mut created) = (folder.join("processed.txt"), Created::default());
                created.file(output.clone());
                listing.command = Some(Query {
                    line: line.clone(),
                    bootstrap: bootstrap.to_owned(),
                    output,
                    errors: folder.join("processed-stderr.txt"),
                    _created: created,
                });
                // A query may fail now, because the program has yet to create its table.
                let _ = listing.query();
                for (line, _) in listing.lines.drain(..) {
                    *listing.earlier.entry(line).or_default() += 1;
                }
            }
        }
        listing
    }

    /// Returns the lines that the list had before the test.
    pub(super) fn earlier_lines(&self) -> impl Iterator<Item = &String> {
        self.earlier.keys()
    }

    /// Reads the whole lines that the program has added to the files.
    pub(super) fn follow(&mut self, now_ms: u64) -> Result<(), Error> {
        for at in 0..self.tails.len() {
            let (path, mut offset) = self.tails[at].clone();
            // The program may create the file later, and may empty it at each start.
            if path.metadata().is_ok_and(|file| file.len() < offset) {
                (offset, self.emptied) = (0, Some(path.clone()));
            }
            // A program that replaces the file of an earlier run may have passed its length since the last look.
            if let Some((before, _)) = self.untouched.take_if(|(_, time)| *time != modified(&path))
                && start_of(&path, before.len() as u64) != before
            {
                offset = 0;
            }
            let bytes = self.read(&path, offset)?;
            let whole = bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |last| last + 1);
            self.tails[at].1 = offset + whole as u64;
            self.add(&bytes[..whole], now_ms)?;
        }
        Ok(())
    }

    /// Skips the half line that a killed process may have left. Call it only while no process writes.
    pub(super) fn skip_partial_lines(&mut self) {
        for (path, offset) in &mut self.tails {
            *offset = path.metadata().map_or(*offset, |file| file.len());
        }
    }

    /// Replaces the lines by those that its command prints now, if it has one.
    pub(super) fn query(&mut self) -> Result<(), Error> {
        let Some(query) = &self.command else {
            return Ok(());
        };
        (self.lines, self.bytes, self.is_broken) = (Vec::new(), 0, true);
        query
            .run()
            .map_err(|why| Error(format!("the command of {} {why}", self.flag)))?;
        let (output, mut earlier) = (query.output.clone(), self.earlier.clone());
        let bytes = self.read(&output, 0)?;
        self.add(&bytes, 0)?;
        self.lines.retain(|(line, _)| {
            let left = earlier.get_mut(line).filter(|left| **left > 0);
            left.map(|left| *left -= 1).is_none()
        });
        self.is_broken = false;
        Ok(())
    }

    fn read(&mut self, path: &Path, offset: u64) -> Result<Vec<u8>, Error> {
        let (mut bytes, room) = (Vec::new(), BYTES_MAX - self.bytes);
        let _ = File::open(path).and_then(|mut file| {
            file.seek(SeekFrom::Start(offset))?;
            file.take(room + 1).read_to_end(&mut bytes)
        });
        if bytes.len() as u64 > room {
            Err(self.over_limit())
        } else {
            Ok(bytes)
        }
    }

    fn add(&mut self, bytes: &[u8], now_ms: u64) -> Result<(), Error> {
        self.bytes += bytes.len() as u64;
        let text = String::from_utf8_lossy(bytes);
        // A file that was emptied under a writer begins with zeros.
        let lines = text
            .lines()
            .map(|line| line.trim_start_matches(['\u{feff}', '\0']).trim());
        for line in lines.filter(|line| !line.is_empty()) {
            if self.lines.len() == LINES_MAX {
                return Err(self.over_limit());
            }
            self.lines.push((line.to_owned(), now_ms));
        }
        Ok(())
    }

    fn over_limit(&mut self) -> Error {
        (self.lines, self.tails, self.is_broken) = (Vec::new(), Vec::new(), true);
        let (lines, mebibytes) = (grouped(LINES_MAX), BYTES_MAX >> 20);
        Error(format!(
            "{} has reached its limit of {lines} lines or {mebibytes} MiB",
            self.flag
        ))
    }
}

/// Returns the first bytes of a plain file, and nothing if there is no such file.
fn start_of(path: &Path, bytes_max: u64) -> Vec<u8> {
    let mut bytes = Vec::new();
    if path.is_file() {
        let _ = File::open(path).and_then(|file| file.take(bytes_max).read_to_end(&mut bytes));
    }
    bytes
}

fn modified(path: &Path) -> Option<SystemTime> {
    path.metadata().ok()?.modified().ok()
}

impl Query {
    /// The error continues a sentence about the command.
    fn run(&self) -> Result<(), String> {
        let emptied = File::create(&self.output).and_then(|_| File::create(&self.errors));
        let command = in_shell(&self.line, &self.bootstrap);
        let started = emptied.and_then(|_| Process::start(command, &self.bootstrap, &self.output, &self.errors));
        let mut process = started.map_err(|why| format!("cannot start: {why}"))?;
        let deadline = Instant::now() + COMMAND_TIME_MAX;
        // The caller refuses an output that is too long.
        while self.output.metadata().is_ok_and(|file| file.len() <= BYTES_MAX) {
            match process.exit_status() {
                Some(status) if status.success() => break,
                Some(status) => return Err(format!("has ended with {status}{}", last_error(&self.errors))),
                None if Instant::now() >= deadline => return Err(format!("has not ended within {COMMAND_TIME_MAX:?}")),
                None => std::thread::park_timeout(Duration::from_millis(10)),
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use super::*;

    fn texts(listing: &Listing) -> Vec<&str> {
        listing.lines.iter().map(|(line, _)| line.as_str()).collect()
    }

    #[test]
    fn a_file_gives_its_whole_lines_of_this_run() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("rows.txt");
        std::fs::write(&path, "old\n").unwrap();
        let mut listing = Listing::open("--processed", &ListSource::File(path.clone()), folder.path(), "");
        let mut file = File::options().append(true).open(&path).unwrap();
        file.write_all("\u{feff}a\r\n\nb\nhal".as_bytes()).unwrap();
        listing.follow(0).unwrap();
        listing.skip_partial_lines();
        file.write_all(b"c\n").unwrap();
        listing.follow(0).unwrap();
        assert_eq!((texts(&listing), &listing.emptied), (vec!["a", "b", "c"], &None));

        assert!(std::fs::read_to_string(&path).unwrap().starts_with("old\n"));

        std::fs::write(&path, "d\n").unwrap();
        listing.follow(0).unwrap();
        assert_eq!(
            (texts(&listing), &listing.emptied),
            (vec!["a", "b", "c", "d"], &Some(path))
        );
    }

    #[test]
    fn a_file_that_the_program_replaces_counts_from_its_start() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("rows.txt");
        let mut old = File::create(&path).unwrap();
        old.write_all(b"old\n").unwrap();
        old.set_modified(SystemTime::UNIX_EPOCH).unwrap();
        let mut listing = Listing::open("--processed", &ListSource::File(path.clone()), folder.path(), "");
        std::fs::write(&path, "a\nb\nc\n").unwrap();
        listing.follow(0).unwrap();
        assert_eq!(texts(&listing), ["a", "b", "c"]);
    }

    #[test]
    fn a_command_gives_the_lines_that_are_new_or_its_error() {
        if !crate::needs::has_shell(&["sh", "cat"]) {
            return;
        }
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("table");
        std::fs::write(&path, "a\n").unwrap();
        let source = ListSource::Command(format!("cat '{}'", path.display()));
        let mut listing = Listing::open("--processed", &source, folder.path(), "");
        std::fs::write(&path, "a\nb\na").unwrap();
        listing.query().unwrap();
        assert_eq!(texts(&listing), ["b", "a"]);

        std::fs::remove_file(&path).unwrap();
        let error = listing.query().unwrap_err().0;
        assert!(
            listing.is_broken && error.starts_with("the command of --processed has ended with exit status: 1: cat")
        );
    }
}
