//! Finds the files below the given paths, and reads them in any encoding, also through gzip.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Cursor, Read};
use std::path::{Component, Path, PathBuf};

use flate2::bufread::MultiGzDecoder;
use sim_text::encoding;
use sim_text::input::diagnostic::Kind as Problem;

use crate::file_kind::FileKind;

/// Bytes at the start of a file that decide its kind.
const HEAD_BYTES: u64 = 64 << 10;
/// Maximum size of a file that is read as a whole: tables, checkpoints and text in UTF-16.
const WHOLE_BYTES_MAX: u64 = 256 << 20;
/// Maximum length of a line. The rest is skipped.
const LINE_BYTES_MAX: u64 = 8 << 20;

/// The start of the name of a temporary folder that stands for the current folder in answers.
const STAND_IN: &str = "%sim-input-";
/// The names of temporary folders that stand for parts of a path which no folder can have as its name.
const PARTS: [(&str, Component<'static>); 3] = [
    ("%root", Component::RootDir),
    ("%here", Component::CurDir),
    ("%up", Component::ParentDir),
];

/// A file of a known kind.
#[derive(Clone, Debug)]
pub(crate) struct Input {
    pub path: PathBuf,
    pub kind: FileKind,
}

/// Returns the files at or below these paths, each once, in the order of their names.
pub(crate) fn list_files(paths: &[PathBuf]) -> Result<Vec<PathBuf>, (PathBuf, io::Error)> {
    let (mut files, mut seen) = (Vec::new(), BTreeSet::new());
    for path in paths {
        std::fs::metadata(path).map_err(|why| (path.clone(), why))?;
        walk(path, &mut files, &mut seen).map_err(|why| (path.clone(), why))?;
    }
    Ok(files)
}

fn walk(path: &Path, files: &mut Vec<PathBuf>, seen: &mut BTreeSet<PathBuf>) -> io::Result<()> {
    // Links can form circles.
    if !seen.insert(path.canonicalize()?) {
        return Ok(());
    }
    if path.is_file() {
        files.push(path.to_owned());
    } else if path.is_dir() {
        let mut entries: Vec<PathBuf> = path.read_dir()?.flatten().map(|entry| entry.path()).collect();
        entries.sort();
        for entry in entries {
            // The reader of the file reports the error.
            if walk(&entry, files, seen).is_err() {
                files.push(entry);
            }
        }
    }
    Ok(())
}

/// Opens a file, and unpacks gzip.
pub(crate) fn open(path: &Path) -> io::Result<Box<dyn BufRead>> {
    let mut file = BufReader::with_capacity(HEAD_BYTES as usize, File::open(path)?);
    Ok(match file.fill_buf()? {
        [0x1f, 0x8b, ..] => Box::new(BufReader::with_capacity(HEAD_BYTES as usize, MultiGzDecoder::new(file))),
        _ => Box::new(file),
    })
}

/// Returns the first bytes of a file. A gzip file that is cut gives the bytes before the cut.
pub(super) fn head(path: &Path) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    match open(path)?.take(HEAD_BYTES).read_to_end(&mut bytes) {
        Err(why) if bytes.is_empty() => Err(why),
        Ok(_) | Err(_) => Ok(bytes),
    }
}

/// Reads a whole text in any encoding that `sim` accepts.
pub(crate) fn text(path: &Path) -> io::Result<String> {
    let mut bytes = Vec::new();
    open(path)?.take(WHOLE_BYTES_MAX + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > WHOLE_BYTES_MAX {
        return Err(io::Error::other(format!(
            "it is larger than {} MiB",
            WHOLE_BYTES_MAX >> 20
        )));
    }
    Ok(decoded(&bytes))
}

pub(super) fn decoded(bytes: &[u8]) -> String {
    encoding::decode("", Problem::Io, bytes).unwrap_or_else(|_| String::from_utf8_lossy(bytes).into_owned())
}

/// The lines of a text file of any size.
pub(crate) struct Lines {
    reader: Box<dyn BufRead>,
    line: Vec<u8>,
}

impl Lines {
    pub(crate) fn open(path: &Path) -> io::Result<Self> {
        let mut reader = open(path)?;
        if is_utf16(reader.fill_buf()?) {
            reader = Box::new(Cursor::new(text(path)?));
        }
        let line = Vec::new();
        Ok(Self { reader, line })
    }

    /// Returns the next line with its line end. A last line without one may be cut.
    pub(crate) fn next(&mut self) -> io::Result<Option<&[u8]>> {
        self.line.clear();
        let read = (&mut self.reader)
            .take(LINE_BYTES_MAX)
            .read_until(b'\n', &mut self.line)?;
        if read as u64 == LINE_BYTES_MAX && !self.line.ends_with(b"\n") {
            self.reader.skip_until(b'\n')?;
        }
        Ok((read > 0).then_some(&self.line[..]))
    }
}

pub(super) fn is_utf16(bytes: &[u8]) -> bool {
    matches!(bytes, [0xff, 0xfe, ..] | [0xfe, 0xff, ..])
}

/// Returns the start of a text file.
pub(crate) fn text_head(path: &Path) -> io::Result<String> {
    Ok(decoded(&head(path)?))
}

/// Returns the path in a temporary folder that [`shown`] converts back. Each `number` gives another one.
pub(super) fn stand_in(folder: &Path, number: usize, shown: &Path) -> PathBuf {
    let mut path = folder.join(format!("{STAND_IN}{number:06}"));
    for part in shown.components() {
        match part {
            Component::Normal(name) => path.push(name),
            _ => path.extend(PARTS.iter().find(|(_, other)| *other == part).map(|(name, _)| name)),
        }
    }
    path
}

/// Returns a path as the user would write it, such as `incident.zip/server.log` for an unpacked file. Answers and errors
/// must use it, because the temporary folder has a random name.
pub(crate) fn shown(path: &Path) -> PathBuf {
    let path = without_stand_in(path);
    // An answer is the same on each system, and Windows accepts both separators.
    if cfg!(windows) {
        path.to_string_lossy().replace('\\', "/").into()
    } else {
        path
    }
}

fn without_stand_in(path: &Path) -> PathBuf {
    let mut parts = path.iter();
    if !parts.any(|part| part.as_encoded_bytes().starts_with(STAND_IN.as_bytes())) {
        return path.to_owned();
    }
    let original = |part| {
        PARTS
            .iter()
            .find(|(name, _)| part == *name)
            .map_or(part, |(_, other)| other.as_os_str())
    };
    parts.map(original).collect()
}

/// Returns the last part of a path.
pub(crate) fn name(path: &Path) -> &str {
    path.file_name().and_then(|name| name.to_str()).unwrap_or_default()
}

/// Splits the name of a folder such as `orders-0.ID-stray` behind its partition.
pub(super) fn split_suffix(folder: &str) -> (&str, &str) {
    let is_renamed = ["-stray", "-delete", "-future"].iter().any(|end| folder.ends_with(end));
    match folder.rfind('.') {
        Some(dot) if is_renamed => folder.split_at(dot),
        Some(_) | None => (folder, ""),
    }
}

/// Splits `orders-0` into topic and partition.
pub(crate) fn partition(name: &str) -> Option<(&str, u32)> {
    let (topic, index) = name.rsplit_once('-')?;
    let legal = |letter: char| letter.is_ascii_alphanumeric() || "._-".contains(letter);
    let is_topic = !topic.is_empty() && topic.chars().all(legal) && topic != "__cluster_metadata";
    Some((topic, index.parse().ok().filter(|_| is_topic)?))
}

pub(super) fn of_kind(inputs: &[Input], kind: FileKind) -> impl Iterator<Item = &Path> {
    let inputs = inputs.iter().filter(move |input| input.kind == kind);
    inputs.map(|input| input.path.as_path())
}
