//! Reads the state and the history of the simulated cluster in the form of a recording.

use models::metadata::PartitionState;
use models::state::log::Log;
use models::terms::ids::Partition;
use sim_cluster::NotModelled;
use sim_cluster::state::replica_log;
use sim_core::Span;
use sim_formats::recording::{Batch, EpochEntry, Fields, MetadataRecord};
use sim_tools::deployment::Process;
use sim_tools::ids::{LeaderEpoch, NodeId, Offset, TopicPartition};

use super::{RecordedCluster, StateChange, quorum, zookeeper};

impl RecordedCluster<'_, '_> {
    /// Returns all states of partitions that brokers have reported, in order, including the first one of each partition.
    pub(crate) fn changes(&self) -> &[StateChange] {
        &self.guide().observations.changes
    }

    /// Returns all states of a partition with their times, the current one last.
    pub(crate) fn history(&self, partition: Partition) -> &[(Span, PartitionState)] {
        self.guide()
            .observations
            .states
            .get(&partition)
            .map_or(&[], Vec::as_slice)
    }

    /// Returns how often this process has ended.
    pub(crate) fn ended(&self, process: Process) -> usize {
        let observations = &self.guide().observations;
        let ends = match process {
            Process::Node(id) if self.is_broker(id) => observations.ends.get(&id),
            // It ends at once.
            Process::Node(id) => observations.controller_ends.get(&id),
            Process::ZooKeeper(number) => self.guide().servers_ended.get(&number),
        };
        ends.copied().unwrap_or(0)
    }

    fn log_of(&self, node: NodeId, partition: &TopicPartition) -> Option<&Log> {
        replica_log(self.world(), node, self.guide().blueprint.partition(partition)?)
    }

    /// Returns the batches of each segment of a replica's log. `None` if the replica does not exist.
    pub(crate) fn batches(&mut self, node: NodeId, partition: &TopicPartition) -> Option<Vec<(Offset, Vec<Batch>)>> {
        let shown = self.guide().blueprint.logs;
        let place = self.guide().blueprint.partition(partition)?;
        let mut segments = self.log_manager().recorded_segments(node, place)?;
        for batch in segments.iter_mut().flat_map(|(_, batches)| batches) {
            batch.records.retain(|_| shown.values);
            if !shown.epochs {
                batch.epoch = LeaderEpoch(-1);
            }
        }
        Some(segments)
    }

    /// Returns names and sizes of the files of a replica. Recordings lack the current snapshots of producers.
    pub(crate) fn files(&mut self, node: NodeId, partition: &TopicPartition) -> Option<Vec<(String, u64)>> {
        let place = self.guide().blueprint.partition(partition)?;
        let mut files = self.log_manager().segment_files(node, place)?;
        files.retain(|(name, _)| !name.ends_with(".snapshot"));
        Some(files)
    }

    /// Returns the leader-epoch-checkpoint of a replica.
    pub(crate) fn leader_epochs(&self, node: NodeId, partition: &TopicPartition) -> Vec<EpochEntry> {
        let entry = |(epoch, start): &(models::terms::ids::LeaderEpoch, models::terms::ids::Offset)| EpochEntry {
            epoch: LeaderEpoch(epoch.signed()),
            start_offset: Offset(i64::from(start.0)),
        };
        let epochs = self.log_of(node, partition).map(|log| log.epochs().iter().map(entry));
        epochs.into_iter().flatten().collect()
    }

    /// Returns all truncations of a node's logs, in order.
    pub(crate) fn truncations(&self, node: NodeId) -> Vec<(TopicPartition, Offset)> {
        let all = self.guide().observations.truncations.iter();
        let of_node = all.filter(|(id, ..)| node == *id);
        of_node.map(|(_, partition, to)| (partition.clone(), *to)).collect()
    }

    /// Returns the records of the metadata log that a recording shows, in order.
    pub(crate) fn metadata(&self) -> &[MetadataRecord] {
        &self.guide().observations.metadata
    }

    /// Returns version and content of a znode, or `None` if it does not exist.
    pub(crate) fn znode(&self, path: &str) -> Result<Option<(u32, serde_json::Value)>, NotModelled> {
        zookeeper::znode(self.world(), &self.guide().blueprint, path)
    }

    /// Returns the fields of a controller's quorum-state.
    pub(crate) fn quorum_state(&self, node: NodeId) -> Result<Fields, NotModelled> {
        let guide = self.guide();
        let state = quorum::state(&guide.blueprint, self.world(), &guide.votes, node);
        state.ok_or_else(|| NotModelled(format!("the quorum-state of node {node} is not modelled")))
    }

    /// Returns how many choices the recording has made so far.
    pub(crate) fn choices(&self) -> usize {
        self.guide().delays.hints.used()
    }
}
