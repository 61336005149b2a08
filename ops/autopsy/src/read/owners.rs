//! Attributes a file without an id, such as a checkpoint, to a broker by the files around it and by its path.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use models::terms::ids::BrokerId;

use super::files;

/// The rest of the sentence about a file whose broker is not known.
pub(super) const NO_OWNER: &str = "does not show its broker: put it into a folder such as broker-1";
/// The words before the id in the name of a folder or file.
const WORDS: [&str; 6] = ["broker", "node", "kafka", "server", "controller", "host"];

/// The processes that have written the files at or below each path.
#[derive(Default)]
pub(super) struct FileOwners(BTreeMap<PathBuf, BTreeSet<BrokerId>>);

impl FileOwners {
    /// Takes note of a file that has the id of its process.
    pub(crate) fn observe(&mut self, path: &Path, id: BrokerId) {
        let path = &files::shown(path);
        if !self.0.get(path).is_some_and(|ids| ids.contains(&id)) {
            for ancestor in path.ancestors() {
                self.0.entry(ancestor.to_owned()).or_default().insert(id);
            }
        }
    }

    /// Returns the process of the nearest folder that has files of only one, or that is named after one.
    pub fn of(&self, path: &Path) -> Option<BrokerId> {
        let path = &files::shown(path);
        for (ancestor, depth) in path.ancestors().zip(0..) {
            let is_of_partition = depth == 1 && files::name(path).contains("epoch");
            let named = id_in(files::name(ancestor)).filter(|_| !is_of_partition);
            match (self.0.get(ancestor), named) {
                (Some(ids), _) if ids.len() == 1 => return ids.first().copied(),
                (_, Some(id)) => return Some(id),
                (Some(_), None) => return None,
                (None, None) => {}
            }
        }
        None
    }
}

/// Returns the id in a name such as `broker-1`, `kafka2.example.com`, `b3` or `4`.
fn id_in(name: &str) -> Option<BrokerId> {
    let name = name.to_ascii_lowercase();
    let short = name.strip_prefix(['b', 'n']).unwrap_or(&name).parse().ok();
    let after_word = || {
        let rests = WORDS.iter().filter_map(|word| Some(name.rsplit_once(word)?.1));
        let mut digits = rests.filter_map(|rest| {
            rest.trim_start_matches(['-', '_'])
                .split(|c: char| !c.is_ascii_digit())
                .next()
        });
        digits.find_map(|digits| digits.parse().ok())
    };
    short.or_else(after_word).map(BrokerId)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_id_in_a_log_beats_the_name_of_its_folder() {
        let mut owners = FileOwners::default();
        owners.observe(Path::new("x/kafka-0/logs/server.log"), BrokerId(7));
        owners.observe(Path::new("x/alpha/server.log"), BrokerId(8));
        for (path, id) in [
            ("x/kafka-0/data/replication-offset-checkpoint", Some(7)),
            ("x/alpha/node-1/leader-epoch-checkpoint", Some(8)),
            ("x/Broker_2/data-1/replication-offset-checkpoint", Some(2)),
            ("x/kafka3.example.com-replication-offset-checkpoint", Some(3)),
            ("x/data-1/replication-offset-checkpoint", None),
        ] {
            assert_eq!(owners.of(Path::new(path)), id.map(BrokerId), "{path}");
        }
    }
}
