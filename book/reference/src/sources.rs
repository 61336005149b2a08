//! Reads the Rust sources of the repository, without their tests.

use std::collections::BTreeMap;
use std::path::Path;
use std::{fs, io};

/// Folders without code of the product. Hidden folders are also skipped.
const SKIPPED: [&str; 5] = ["target", "out", "tests", "benches", "book"];

/// The text of each file by its path, which is relative to the root of the repository.
pub type Sources = BTreeMap<String, String>;

/// Reads all sources below `root`.
///
/// # Errors
/// Fails if a folder or a file cannot be read.
pub fn read(root: &Path) -> io::Result<Sources> {
    let mut sources = Sources::new();
    read_folder(root, "", &mut sources)?;
    Ok(sources)
}

/// Returns the text from the first `start` to the next `end`, without both.
pub(crate) fn between<'t>(text: &'t str, start: &str, end: &str) -> Option<&'t str> {
    Some(text.split_once(start)?.1.split_once(end)?.0)
}

fn read_folder(folder: &Path, prefix: &str, sources: &mut Sources) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        let kind = entry.file_type()?;
        if kind.is_dir() && !name.starts_with('.') && !SKIPPED.contains(&name.as_str()) {
            read_folder(&entry.path(), &format!("{prefix}{name}/"), sources)?;
        } else if kind.is_file() && name.ends_with(".rs") && name != "tests.rs" {
            let text = fs::read_to_string(entry.path())?;
            let (code, _) = text.split_once("\n#[cfg(test)]\nmod tests {").unwrap_or((&text, ""));
            sources.insert(format!("{prefix}{name}"), code.to_owned());
        }
    }
    Ok(())
}
