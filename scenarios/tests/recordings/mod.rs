//! All recordings: parsed, counted, and repeated on the simulated cluster.

mod comparing;
mod conforming;
mod disks;
mod reading;

use std::path::{Path, PathBuf};

/// Returns the folder of the recordings.
fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("recordings")
}

/// Returns the text of a recording by its name.
fn text(name: &str) -> String {
    let path = folder().join(format!("{name}.txt"));
    std::fs::read_to_string(&path).unwrap_or_else(|e| panic!("{}: {e}", path.display()))
}

/// Returns the names of all recordings, sorted.
fn names() -> Vec<String> {
    names_in(&folder())
}

/// Returns the names of the recordings in a folder, sorted.
fn names_in(folder: &Path) -> Vec<String> {
    let entries = std::fs::read_dir(folder).expect("the folder of recordings is part of the repository");
    let name = |path: PathBuf| path.file_name()?.to_str()?.strip_suffix(".txt").map(str::to_owned);
    let mut names: Vec<String> = entries.filter_map(|e| name(e.ok()?.path())).collect();
    names.sort();
    names
}
