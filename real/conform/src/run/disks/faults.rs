//! Changes the files of a recording about damaged disks, establishes the places of replicas, and follows the processes.

use models::terms::ids::Partition;
use sim_cluster::NotModelled;
use sim_cluster::state::replica_log;
use sim_formats::recording::{Content, DiskLine, FileChange, NodePath};
use sim_tools::command::process::ProcessChange;
use sim_tools::deployment::Process;
use sim_tools::ids::{NodeId, TopicPartition};

use super::clients::RECORD_BYTES;
use crate::cells::{Kind, Thing};
use crate::disk_rows::{ENDED_BY_ITSELF, life_row};
use crate::run::Run;
use crate::run::disk_memory::WrongIndex;
use crate::tally::Touched;

/// The reason for everything that depends on an index with wrong entries.
pub(super) const WRONG_INDEX: &str = "an index with wrong entries is not modelled";
/// The value of a process that has not ended.
const RUNS: &str = "still runs";

fn partition_of(path: &NodePath) -> Option<TopicPartition> {
    path.parts.get(1)?.parse().ok()
}

/// Returns the parts of the cluster that depend on a file.
pub(super) fn touched_by(path: &NodePath) -> Touched {
    let topic = partition_of(path).map(|name| Thing::Topic(name.topic));
    topic.map_or(Touched::Everything, |topic| Touched::Things(vec![topic]))
}

impl Run<'_, '_, '_> {
    pub(super) fn change_file(&mut self, line: usize, path: &NodePath, change: FileChange) -> Result<(), NotModelled> {
        if change == FileChange::ShiftIndex {
            return self.note_wrong_index(line, path);
        }
        let directory = path.parts.first().map_or("", String::as_str);
        let (node, index) = (path.node, self.cluster.directory_index(path.node, directory)?);
        if let FileChange::Size(bytes) = change {
            self.disks.sizes.insert((node, index), bytes);
        }
        self.cluster.change_file(path, change)?;
        let cluster = &self.cluster;
        let has_folder = |(id, partition): &(NodeId, Partition)| cluster.place(*id, *partition).is_some();
        self.disks.placed.retain(has_folder);
        Ok(())
    }

    /// Notes a wrong index of a closed segment, which matters only to those that read it. That of the active one decides where
    /// the log ends.
    fn note_wrong_index(&mut self, line: usize, path: &NodePath) -> Result<(), NotModelled> {
        let found = partition_of(path).and_then(|name| {
            let base: u32 = path.parts.get(2)?.strip_suffix(".index")?.parse().ok()?;
            let log = replica_log(self.cluster.world(), path.node, self.cluster.partition(&name).ok()?)?;
            let end = log.segment_bases().find(|next| next.0 > base)?;
            let node = path.node;
            Some(WrongIndex { node, name, end })
        });
        self.disks
            .wrong_indexes
            .push(found.ok_or_else(|| NotModelled(WRONG_INDEX.to_owned()))?);
        self.tally.refuse(line, WRONG_INDEX, Vec::new(), &Touched::Nothing);
        Ok(())
    }

    /// Gives up each topic in which a follower may fetch from a segment with a wrong index.
    pub(super) fn check_wrong_indexes(&mut self, line: usize) {
        let (cluster, brokers) = (&self.cluster, &self.recording.head.brokers);
        let is_needed = |wrong: &WrongIndex| {
            let log_of = |id: &NodeId| replica_log(cluster.world(), *id, cluster.partition(&wrong.name).ok()?);
            let others = brokers.iter().filter(|id| **id != wrong.node);
            others.filter_map(log_of).any(|log| log.end() < wrong.end)
        };
        let (needed, others): (Vec<_>, _) = std::mem::take(&mut self.disks.wrong_indexes)
            .into_iter()
            .partition(is_needed);
        self.disks.wrong_indexes = others;
        for WrongIndex { name, .. } in needed {
            let touched = Touched::Things(vec![Thing::Topic(name.topic)]);
            self.tally.refuse(line, WRONG_INDEX, Vec::new(), &touched);
        }
    }

    /// Returns true if a consumer of a partition reads through a wrong index.
    pub(super) fn reads_wrong_index(&self, name: &TopicPartition, from: Option<u32>) -> bool {
        let partition = self.cluster.partition(name).ok();
        let leader = partition.and_then(|partition| self.cluster.working_leader(partition));
        let mut wrong = self.disks.wrong_indexes.iter();
        wrong.any(|own| own.name == *name && Some(own.node) == leader && from.unwrap_or(0) < own.end.0)
    }

    /// Refuses to go on if the records alone have filled a directory, because the disks of the model have no sizes.
    pub(super) fn check_sizes(&self) -> Result<(), NotModelled> {
        for (&(node, index), &size) in &self.disks.sizes {
            let hosted = self.cluster.world().config().hosted(node);
            let inside = hosted.filter(|partition| self.cluster.place(node, *partition) == Some(index));
            let records: usize = inside.map(|one| self.cluster.intact_records(node, one).len()).sum();
            if (records * RECORD_BYTES) as u64 > size {
                return Err(NotModelled("a disk that its records fill is not modelled".to_owned()));
            }
        }
        Ok(())
    }

    /// Moves a replica to the directory that a line names. Kafka's choice depends on topics that the recording leaves out.
    pub(super) fn take_place(&mut self, node: NodeId, name: &TopicPartition, to: &str) -> Result<(), NotModelled> {
        let (partition, index) = (self.cluster.partition(name)?, self.cluster.directory_index(node, to)?);
        if !self.cluster.establish_place(node, partition, index) {
            return Err(NotModelled(format!("the model cannot move {name} to {to} now")));
        }
        self.disks.placed.insert((node, partition));
        Ok(())
    }

    /// Takes the places that later lines name before the first record of a partition, while its brokers run.
    pub(super) fn place_in_advance(&mut self, line: usize, name: &TopicPartition) -> Result<(), NotModelled> {
        if self.disks.acknowledged.contains_key(name) {
            return Ok(());
        }
        let recording = self.recording;
        for block in recording.blocks.iter().filter(|block| block.line > line) {
            match &block.content {
                Content::DiskLine(DiskLine::Place {
                    node,
                    partition,
                    directory,
                }) if partition == name => self.take_place(*node, name, directory)?,
                // A replica can have another place after these.
                Content::DiskLine(DiskLine::Change(..)) => break,
                Content::Command(command) if command.words.has("--execute") => break,
                _ => {}
            }
        }
        Ok(())
    }

    /// Follows a change of processes, before it happens. Returns those that it applies to in the model.
    pub(in crate::run) fn follow_processes(
        &mut self,
        line: usize,
        change: ProcessChange,
        processes: &[Process],
    ) -> Vec<Process> {
        self.report_unexpected_ends(line);
        let mut remaining = processes.to_vec();
        for node in self.recording.head.brokers.iter().copied() {
            match change {
                _ if !processes.contains(&Process::Node(node)) => {}
                ProcessChange::Start => {
                    self.disks.running.insert(node);
                    let names = self.cluster.directory_names();
                    for index in names.iter().flat_map(|name| self.cluster.directory_index(node, name)) {
                        self.disks
                            .markers
                            .insert((node, index), self.cluster.has_marker(node, index));
                    }
                }
                ProcessChange::Stop | ProcessChange::Kill | ProcessChange::PowerLoss => {
                    if !self.disks.running.remove(&node) {
                        remaining.retain(|process| *process != Process::Node(node));
                    }
                }
                ProcessChange::Pause | ProcessChange::Resume | ProcessChange::Wipe => {}
            }
        }
        remaining
    }

    /// Notes where the logs of brokers end that have just started, and have fetched nothing yet.
    pub(in crate::run) fn note_loaded_logs(&mut self, started: &[Process]) {
        let world = self.cluster.world();
        for node in world
            .config()
            .broker_ids()
            .filter(|id| started.contains(&Process::Node(*id)))
        {
            for partition in world.config().hosted(node) {
                let end = replica_log(world, node, partition).map(|log| ((node, partition), log.end()));
                self.disks.loaded_ends.extend(end);
            }
        }
    }

    /// Counts a difference for each broker that has ended by itself only in the model.
    pub(in crate::run) fn report_unexpected_ends(&mut self, line: usize) {
        let running = self.disks.running.clone();
        for node in running.into_iter().filter(|node| !self.cluster.runs(*node)) {
            self.tally.cell(&life_row(line, node, ""), "", RUNS, ENDED_BY_ITSELF);
            self.disks.running.remove(&node);
        }
    }

    /// `~ process 1 still runs`
    pub(in crate::run) fn compare_still_running(&mut self, line: usize, node: NodeId) {
        if self.cluster.runs(node) {
            self.tally.cell(&life_row(line, node, ""), "", RUNS, RUNS);
        }
        self.report_unexpected_ends(line);
    }

    /// `~ process 1 ended by itself`. Kills a process that runs on, so that the recording can start it again.
    pub(super) fn compare_own_end(&mut self, line: usize, node: NodeId, status: Option<i32>) {
        let runs = self.recording.head.brokers.contains(&node) && self.cluster.runs(node);
        let got = if runs || !self.disks.running.remove(&node) {
            RUNS
        } else {
            ENDED_BY_ITSELF
        };
        self.tally.cell(&life_row(line, node, ""), "", ENDED_BY_ITSELF, got);
        if runs {
            self.disks.running.remove(&node);
            self.cluster.change(node, ProcessChange::Kill);
        }
        if status.is_some() {
            self.tally
                .skip(line, Kind::Change, format!("the exit status of process {node}"));
        }
    }
}
