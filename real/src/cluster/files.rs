//! Reads the files of the replicas of a cluster, for conditions and for the transcript.

use std::path::PathBuf;

use sim_tools::ids::{NodeId, TopicPartition};

use super::guard::stays_inside;
use super::{Cluster, disk};
use crate::Error;

const EPOCHS: &str = "leader-epoch-checkpoint";

impl Cluster {
    /// Returns the offset, the value and the leader epoch of each record of a replica. An absent replica has none.
    pub(crate) fn log(&self, broker: NodeId, partition: &TopicPartition) -> Vec<(i64, String, i64)> {
        let segments = self.folder(broker, partition).map(|folder| disk::segments(&folder));
        let batches = segments.iter().flatten().flat_map(|segment| disk::read(segment));
        let entries = batches.flatten().map(|record| {
            let epoch = i64::from(record.partition_leader_epoch);
            (record.offset, disk::shown(record.value.as_ref()), epoch)
        });
        entries.collect()
    }

    /// Returns the base offset of each local segment of a replica.
    pub(crate) fn local_segments(&self, broker: NodeId, partition: &TopicPartition) -> Option<Vec<i64>> {
        let segments = disk::segments(&self.folder(broker, partition)?);
        segments
            .iter()
            .map(|path| path.file_stem()?.to_str()?.parse().ok())
            .collect()
    }

    /// Returns the first and the last offset of each segment in the remote store.
    pub(crate) fn remote_segments(&self, partition: &TopicPartition) -> Option<Vec<(i64, i64)>> {
        Some(self.layout.store().ok()?.segments(partition))
    }

    /// Returns the lines of a replica's leader epoch file, each an epoch with its first offset.
    pub(crate) fn epochs(&self, broker: NodeId, partition: &TopicPartition) -> Option<Vec<String>> {
        disk::checkpoint(&self.folder(broker, partition)?.join(EPOCHS))
    }

    /// Returns the name of the log directory that has a replica, and of the one that the metadata names.
    pub(crate) fn directories(&mut self, broker: NodeId, partition: &TopicPartition) -> [Option<String>; 2] {
        let placement = self.metadata().partitions.get(partition);
        let assigned = placement.and_then(|placement| {
            let index = placement.replicas.iter().position(|id| *id == broker)?;
            Some(format!("directory.id={}", placement.directories.get(index)?))
        });
        let has_id = |data: &PathBuf| {
            let properties = std::fs::read_to_string(data.join("meta.properties")).unwrap_or_default();
            properties.lines().any(|line| Some(line) == assigned.as_deref())
        };
        let used = self
            .folder(broker, partition)
            .and_then(|folder| Some(folder.parent()?.to_owned()));
        let named = self.layout.data(broker).into_iter().find(has_id);
        [used, named].map(|data| Some(data?.file_name()?.to_string_lossy().into_owned()))
    }

    /// Removes the records of a stopped broker from an offset on.
    pub(crate) fn truncate_log(&self, broker: NodeId, partition: &TopicPartition, from: i64) -> Result<(), Error> {
        let folder = self.folder(broker, partition);
        folder.map_or(Ok(()), |folder| disk::cut(&folder, from))
    }

    /// Adds a checkpoint file of a broker to the transcript.
    pub(crate) fn show_checkpoint(&self, broker: NodeId, name: &str) {
        if stays_inside(name)
            && let Some(mut entries) = disk::checkpoint(&self.layout.data(broker)[0].join(name))
        {
            entries.sort();
            self.transcript
                .add(format!("@ node {broker} {name}: {}", entries.join("; ")));
        }
    }

    /// Adds the leader epochs of a replica to the transcript.
    pub(crate) fn show_epochs(&self, broker: NodeId, partition: &TopicPartition) {
        if let Some(entries) = self.epochs(broker, partition) {
            self.transcript
                .add(format!("@ node {broker} {partition} {EPOCHS}: {}", entries.join("; ")));
        }
    }

    /// Adds the segments of a replica to the transcript.
    pub(crate) fn show_log(&self, broker: NodeId, partition: &TopicPartition) {
        for segment in self
            .folder(broker, partition)
            .iter()
            .flat_map(|folder| disk::segments(folder))
        {
            let name = segment.file_name().unwrap_or_default().to_string_lossy();
            self.transcript.add(format!(
                "@ node {broker} {partition} {name}: {}",
                disk::content(&segment)
            ));
            if let Some(position) = disk::invalid_from(&segment) {
                self.transcript.add(format!(
                    "# {name} has no valid batch at byte {position}, and its rest is not shown"
                ));
            }
        }
    }

    /// Adds the records of the first controller's metadata log to the transcript.
    pub(crate) fn show_metadata(&mut self) {
        let lines = self.metadata().lines.clone();
        lines.into_iter().for_each(|line| self.transcript.add(line));
    }

    /// Adds the epochs and the records of all replicas, and the metadata log, to the transcript.
    pub(crate) fn show_disks(&mut self) {
        for broker in self.head().brokers.clone() {
            let found = self
                .layout
                .data(broker)
                .into_iter()
                .flat_map(|data| disk::recovery_points(&data));
            let mut partitions: Vec<TopicPartition> = found.map(|(partition, _)| partition).collect();
            partitions.sort();
            for partition in &partitions {
                self.show_epochs(broker, partition);
                self.show_log(broker, partition);
            }
        }
        self.show_metadata();
    }

    fn folder(&self, broker: NodeId, partition: &TopicPartition) -> Option<PathBuf> {
        let mut folders = self
            .layout
            .data(broker)
            .into_iter()
            .map(|data| data.join(partition.to_string()));
        folders.find(|folder| stays_inside(&partition.to_string()) && folder.is_dir())
    }
}
