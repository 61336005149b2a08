//! The remote store of tiered storage: a folder that the brokers share through the plugin `agent/FolderStore.java`.

use std::fs;
use std::path::{Path, PathBuf};

use models::terms::tiered::StoreHealth;
use sim_formats::recording::Head;
use sim_tools::ids::TopicPartition;

use crate::Error;

/// The first release with tiered storage.
pub(super) const SINCE: (u32, u32) = (3, 6);
const ENABLED: &str = "remote.log.storage.system.enable";

pub(super) struct Store(PathBuf);

impl Store {
    /// Returns the store in the folder of a cluster.
    ///
    /// # Errors
    /// If its brokers have no tiered storage.
    pub(crate) fn of(head: &Head, root: &Path) -> Result<Self, Error> {
        match head.setting(ENABLED) {
            Some(value) if value.eq_ignore_ascii_case("true") => Ok(Self(root.join("store"))),
            _ => Err(Error::new(format!(
                "the cluster has a remote store only with {ENABLED}=true"
            ))),
        }
    }

    /// Returns the settings of a broker. The metadata is in Kafka's own topic, with so many replicas.
    pub(crate) fn settings(&self, replicas: usize) -> [(&'static str, String); 6] {
        [
            ("remote.log.storage.manager.class.name", "FolderStore".to_owned()),
            ("rsm.config.folder", self.0.display().to_string().replace('\\', "/")),
            ("remote.log.metadata.manager.listener.name", "PLAINTEXT".to_owned()),
            ("rlmm.config.remote.log.metadata.topic.num.partitions", "1".to_owned()),
            (
                "rlmm.config.remote.log.metadata.topic.replication.factor",
                replicas.to_string(),
            ),
            ("rlmm.config.remote.log.metadata.topic.min.isr", "1".to_owned()),
        ]
    }

    /// Lets all requests fail or succeed from now on.
    pub(crate) fn set_health(&self, health: StoreHealth) -> Result<(), Error> {
        let flag = self.0.join("down");
        let changed = match health {
            StoreHealth::Down => fs::create_dir_all(&self.0).and_then(|()| fs::write(&flag, "")),
            StoreHealth::Up if flag.exists() => fs::remove_file(&flag),
            StoreHealth::Up => Ok(()),
        };
        changed.map_err(Error::at(&flag))
    }

    /// Returns the first and the last offset of each segment of a partition, in ascending order.
    pub(crate) fn segments(&self, partition: &TopicPartition) -> Vec<(i64, i64)> {
        let offsets = |entry: fs::DirEntry| {
            let name = entry.file_name();
            let (first, last) = name.to_str()?.split_once('.')?.0.split_once('-')?;
            Some((first.parse().ok()?, last.parse().ok()?))
        };
        // A partition without any upload has no folder.
        let entries = fs::read_dir(self.0.join(partition.to_string())).into_iter().flatten();
        let mut segments: Vec<_> = entries.flatten().filter_map(offsets).collect();
        segments.sort_unstable();
        segments
    }
}
