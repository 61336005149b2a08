//! Parses the changes of files and directories in a recording: `== rm n1/data/t-0/10.log`.

use std::fmt;

use models::terms::disks::{Cut, Damage};
use sim_tools::ids::NodeId;

/// A file or a directory of a node, such as `n1/data/t-0/10.log`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodePath {
    pub node: NodeId,
    /// The parts behind the folder of the node. The first is a log directory.
    pub parts: Vec<String>,
}

/// What happens to a file or a directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileChange {
    /// Damages the batch with this offset.
    Damage(u32, Damage),
    /// Each entry of an index points to a wrong position.
    ShiftIndex,
    /// Ends the file before or inside the batch with this offset.
    Truncate(u32, Cut),
    Remove,
    /// Overwrites the file with zeros.
    Zero,
    /// Takes a copy of the directory.
    Snapshot,
    /// Replaces the directory by its copy.
    Restore,
    /// No file of the directory can be opened any more.
    Fail,
    /// The directory is back as it was.
    Repair,
    /// The directory is back, empty and not formatted.
    Replace,
    /// The directory is a file system of so many bytes.
    Size(u64),
    /// Another program takes all free space, in the file `filler`.
    Fill,
}

impl fmt::Display for NodePath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "n{}", self.node)?;
        self.parts.iter().try_for_each(|part| write!(f, "/{part}"))
    }
}

/// Reads `n1`.
pub(super) fn node(text: &str) -> Option<NodeId> {
    text.strip_prefix('n')?.parse().ok()
}

/// Reads `damage n1/data/t-0/20.log batch 22 body`, split into words.
pub(super) fn change(words: &[&str]) -> Option<(NodePath, FileChange)> {
    let [verb, path, arguments @ ..] = words else {
        return None;
    };
    let change = match (*verb, arguments) {
        ("damage", ["batch", offset, kind]) => FileChange::Damage(offset.parse().ok()?, damage(kind)?),
        ("damage", [shift]) if shift.starts_with("positions") => FileChange::ShiftIndex,
        ("truncate", ["before", "batch", offset]) => FileChange::Truncate(offset.parse().ok()?, Cut::Before),
        ("truncate", ["inside", "batch", offset]) => FileChange::Truncate(offset.parse().ok()?, Cut::Inside),
        ("rm", []) => FileChange::Remove,
        ("zero", []) => FileChange::Zero,
        ("snapshot", []) => FileChange::Snapshot,
        ("restore", []) => FileChange::Restore,
        ("fail", []) => FileChange::Fail,
        ("repair", []) => FileChange::Repair,
        ("replace", []) => FileChange::Replace,
        ("fill", []) => FileChange::Fill,
        ("size", [count, unit]) => {
            let power = ["bytes", "KiB", "MiB", "GiB"].iter().position(|known| known == unit)?;
            FileChange::Size(count.parse::<u64>().ok()?.checked_mul(1 << (10 * power))?)
        }
        _ => return None,
    };
    let mut parts = path.split('/').filter(|part| !part.is_empty());
    let node = node(parts.next()?)?;
    let parts = parts.map(str::to_owned).collect();
    Some((NodePath { node, parts }, change))
}

/// Reads `body`, `header`, `offset+1024` and `epoch+64`. The model has no other amounts.
fn damage(text: &str) -> Option<Damage> {
    match text.split_once('+') {
        None => [Damage::Body, Damage::Header]
            .into_iter()
            .find(|kind| kind.name() == text),
        Some(("offset", amount)) if amount.parse() == Ok(Damage::OFFSET_RAISE) => Some(Damage::Offset),
        Some(("epoch", amount)) if amount.parse() == Ok(Damage::EPOCH_RAISE) => Some(Damage::Epoch),
        Some(_) => None,
    }
}
