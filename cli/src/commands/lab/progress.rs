//! Stores how far a learner has come, in the state folder of the user. A folder that cannot be written is no error.

use std::collections::BTreeMap;
use std::env::var_os;
use std::fs;
use std::path::PathBuf;

use sim_text::whole_file;

/// Returns the file with the progress.
fn file() -> Option<PathBuf> {
    let state = var_os("XDG_STATE_HOME")
        .filter(|path| !path.is_empty())
        .map(PathBuf::from);
    let home = || Some(PathBuf::from(var_os("HOME").or_else(|| var_os("USERPROFILE"))?).join(".local/state"));
    Some(state.or_else(home)?.join("kafka-replication-sim/labs.txt"))
}

/// Returns the finished steps of each lab, and the number of its steps.
pub fn all() -> BTreeMap<u16, (usize, usize)> {
    let text = file()
        .and_then(|file| fs::read_to_string(file).ok())
        .unwrap_or_default();
    let line = |line: &str| {
        let mut words = line.split_whitespace();
        let (lab, done, of) = (words.next()?, words.next()?, words.next()?);
        Some((lab.parse().ok()?, (done.parse().ok()?, of.parse().ok()?)))
    };
    text.lines().filter_map(line).collect()
}

/// Returns the number of finished steps. A finished lab begins anew.
pub fn steps_done(lab: u16) -> usize {
    match all().get(&lab) {
        Some((done, of)) if done < of => *done,
        _ => 0,
    }
}

/// Stores the number of finished steps of a lab.
pub fn store(lab: u16, done: usize, of: usize) {
    let mut progress = all();
    progress.insert(lab, (done, of));
    let text: String = progress
        .iter()
        .map(|(lab, (done, of))| format!("{lab} {done} {of}\n"))
        .collect();
    if let Some(file) = file() {
        // A lab works without a stored progress, too.
        let _ = whole_file::write_all(&[(file, text)], |_| true);
    }
}
