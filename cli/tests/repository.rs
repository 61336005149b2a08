//! Reads the files of the repository, for the tests that check them.

use std::fs;
use std::path::Path;
use std::sync::LazyLock;

use crate::folder::root;

/// Folders without handwritten files. Hidden folders are also skipped.
pub const NOT_OURS: [&str; 2] = ["target", "out"];

/// The path and the text of each Rust file.
pub static SOURCES: LazyLock<Vec<(String, String)>> =
    LazyLock::new(|| files("rs").iter().map(|path| (path.clone(), read(path))).collect());

/// Returns the text of a file of the repository.
pub fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// Returns the files of the repository with this extension, in order. The paths are relative to the root.
pub fn files(extension: &str) -> Vec<String> {
    fn walk(folder: &Path, extension: &str, found: &mut Vec<String>) {
        let entries = fs::read_dir(folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
        for entry in entries.map(|entry| entry.expect("the folder stays while it is read")) {
            let (path, name) = (entry.path(), entry.file_name());
            let name = name.to_string_lossy();
            let kind = entry.file_type().expect("the file stays while its folder is read");
            if kind.is_dir() && !name.starts_with('.') && !NOT_OURS.contains(&name.as_ref()) {
                walk(&path, extension, found);
            } else if kind.is_file() && path.extension().is_some_and(|found| found == extension) {
                let path = path.strip_prefix(root()).expect("the walk began there");
                found.push(path.to_string_lossy().replace('\\', "/"));
            }
        }
    }
    let mut found = Vec::new();
    walk(&root(), extension, &mut found);
    found.sort();
    assert!(!found.is_empty(), "no .{extension} file found: the walk is broken");
    found
}

/// Returns each position at which `part` starts. Tests are not optimised, and there this loop is much faster than the searches of `str`.
pub fn positions(text: &str, part: &str) -> Vec<usize> {
    let (text, part) = (text.as_bytes(), part.as_bytes());
    let (end, last) = (text.len(), part.len() - 1);
    let mut found = Vec::new();
    let mut at = 0;
    while at + last < end {
        if text[at] == part[0] && text[at + last] == part[last] && text[at..].starts_with(part) {
            found.push(at);
        }
        at += 1;
    }
    found
}

/// Returns true if the text has the word, and not only as a part of a longer name.
pub fn contains_word(text: &str, word: &str) -> bool {
    let is_name = |c: char| c.is_alphanumeric() || c == '_';
    positions(text, word).into_iter().any(|at| {
        let (before, after) = (&text[..at], &text[at + word.len()..]);
        let joins_before = word.starts_with(is_name) && before.ends_with(is_name);
        let joins_after = word.ends_with(is_name) && after.starts_with(is_name);
        !joins_before && !joins_after
    })
}
