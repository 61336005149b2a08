//! Confines the files that notes and Compose files name to their own folder and the current one, because they can come from a stranger.

use std::path::{Component, Path};
use std::sync::OnceLock;

use sim_text::encoding;
use sim_text::input::diagnostic::{Diagnostic, Kind};

use crate::input;

/// The folder of the notes of this call. It is global because a shell reads files through a plain function.
static NOTES_FOLDER: OnceLock<String> = OnceLock::new();
/// The first file that exists and was not read.
static REFUSED: OnceLock<String> = OnceLock::new();

/// Confines all later commands. Without this, the user has typed them, and they can read any file.
pub fn begin_notes(folder: &str) {
    NOTES_FOLDER.get_or_init(|| folder.to_owned());
}

/// Reads a file that a command of the shell names, if it may.
pub fn named_file(name: &str) -> Option<String> {
    let is_allowed = match NOTES_FOLDER.get() {
        Some(folder) => may_read(Path::new(folder), Path::new(name)),
        None => Path::new(name).is_file(),
    };
    is_allowed.then(|| input::text(name, Kind::Io, input::TABLE_BYTES_MAX).ok())?
}

/// Returns true if `path` is a file that an input in `folder` may name.
pub fn may_read(folder: &Path, path: &Path) -> bool {
    if !path.is_file() {
        return false;
    }
    let is_near = is_below(folder, path) || is_below(Path::new("."), path);
    if !is_near {
        REFUSED.get_or_init(|| path.display().to_string());
    }
    is_near
}

/// Reads an environment file that an input names. Projects keep it anywhere, and the import takes only Kafka's settings from it.
pub fn env_file(path: &Path) -> Option<String> {
    // A device or a pipe might never end.
    if !path.is_file() {
        return None;
    }
    let name = Path::new(".").join(path);
    let bytes = input::bytes(name.to_str()?, Kind::Io, input::TABLE_BYTES_MAX).ok()?;
    match encoding::decode("", Kind::Io, &bytes) {
        Ok(text) => Some(text),
        // A password in another encoding must not hide the settings beside it.
        Err(_) if !bytes.contains(&0) => Some(String::from_utf8_lossy(&bytes).into_owned()),
        Err(_) => None,
    }
}

/// Returns true if a path, which need not exist, is in a folder after all links are followed.
///
/// Hidden files do not count, because the folder can be the user's home. Compose needs `.env`.
pub fn is_below(folder: &Path, path: &Path) -> bool {
    let path = Path::new(".").join(path);
    let resolve = |start: &Path| Some(start.canonicalize().ok()?.join(path.strip_prefix(start).ok()?));
    let (Ok(folder), Some(resolved)) = (
        Path::new(".").join(folder).canonicalize(),
        path.ancestors().find_map(resolve),
    ) else {
        return false;
    };
    let is_visible = |part: Component<'_>| {
        let name = part.as_os_str().to_string_lossy();
        !name.starts_with('.') || name.split('.').nth(1) == Some("env")
    };
    resolved
        .strip_prefix(folder)
        .is_ok_and(|rest| rest.components().all(is_visible))
}

/// Explains why a file was treated as missing.
pub fn warning() -> Option<Diagnostic> {
    let file = REFUSED.get()?;
    let help = "an input can name only files in its own folder or the current one, and no hidden ones: copy it there";
    Some(Diagnostic::warning(Kind::Io, format!("{file} was not read")).help(help))
}
