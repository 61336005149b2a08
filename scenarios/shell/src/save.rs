//! `.save`, the only command that writes a file of the host.
//!
//! It writes to the current folder for `sim shell` and to `out` for `sim run`, and never overwrites a file. The name
//! may have no folder and no leading dot. The web UI and `sim ctl` have no `.save`.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use sim_text::input::diagnostic::reason;

use super::notes::EnteredCommand;

/// Writes commands to a new file directly in a folder, and returns its path.
///
/// # Errors
/// If the name has a folder or is hidden, if the file exists, or if it cannot be written.
pub fn save(commands: &[EnteredCommand], folder: &Path, name: &str) -> Result<PathBuf, String> {
    // Notes may come from another person. Other programs run new files such as `.profile` or `.git/hooks/pre-commit`.
    let name = name.strip_prefix("./").unwrap_or(name);
    if name.starts_with(['.', '~']) || name.contains(['/', '\\', ':']) {
        return Err(format!(
            "cannot write {name}: `.save` takes a name without a folder or a leading dot, such as notes.sh"
        ));
    }
    let path = if folder == Path::new(".") {
        name.into()
    } else {
        folder.join(name)
    };
    let refusal = |why: io::Error| format!("cannot write {}: {}", path.display(), reason(&why));
    fs::create_dir_all(folder).map_err(refusal)?;
    // `create_new` also refuses a link, even one without a target.
    let mut file = File::create_new(&path).map_err(refusal)?;
    let lines = commands.iter().flat_map(|command| &command.lines);
    let text: String = lines.flat_map(|line| [line.as_str(), "\n"]).collect();
    if let Err(why) = file.write_all(text.as_bytes()) {
        // An incomplete file would refuse the next attempt.
        let _ = fs::remove_file(&path);
        return Err(refusal(why));
    }
    Ok(path)
}
