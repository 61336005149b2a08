//! The cluster of a recording before its first step, and the facts about it that only later lines show.

use std::collections::BTreeSet;

use models::config::Config;
use models::terms::ids::{Partition, TopicIndex};
use sim_cluster::NotModelled;
use sim_core::Span;
use sim_formats::build::{ClusterSetup, MIN_ISR};
use sim_formats::names;
use sim_formats::recording::{ClientRun, Content, Disk, Head, Recording};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::{CostDefaults, Scenario};
use sim_text::input::time_span::TimeSpan;
use sim_tools::command::client::ClientCommand;
use sim_tools::command::tools::Tool;
use sim_tools::ids::TopicPartition;

use super::configuration::{built, scenario};
use crate::disk_rows::has_disk_lines;
use crate::{Hints, request};

const QUICKEST_START: TimeSpan = TimeSpan::from_micros(1_500_000);

/// The cluster of a recording. It has no topics and no clients, and grows like the cluster of a shell.
#[derive(Clone)]
pub struct Blueprint {
    pub(super) scenario: Scenario,
    pub(super) built: ClusterSetup,
    pub(super) head: Head,
    /// `min.insync.replicas` of the controller. Only the recorder of damaged disks gives it the settings of the brokers.
    pub(super) controller_min_isr: Option<u8>,
    /// The random choices of the recording.
    pub(super) hints: Hints,
    /// The fields that dumps of logs have in this recording.
    pub(super) logs: ShownLogs,
    /// Partitions with so many records that replication takes noticeable time.
    long: BTreeSet<TopicPartition>,
}

impl Blueprint {
    /// Returns the cluster of a recording. Before the first step all processes are down.
    ///
    /// # Errors
    /// If the cluster is not modelled.
    pub fn of(recording: &Recording) -> Result<Self, NotModelled> {
        let mut scenario = scenario(recording)?;
        let (mut long, mut folders) = (BTreeSet::new(), Vec::new());
        for block in &recording.blocks {
            match &block.content {
                Content::Client(run) => long.extend(long_partition(run)),
                Content::Command(command) if command.words.has("--execute") => {
                    if let Ok(Tool::ReassignPartitions(flags)) =
                        request::call(command, &recording.head).map(|call| call.tool)
                    {
                        folders.extend(flags.reassignment_json_file.unwrap_or_default().folders);
                    }
                }
                _ => {}
            }
        }
        // The head of some recordings does not list `log.dirs`, so only their plans name the further directories.
        let further = folders.iter().filter_map(|(.., path)| path.rsplit('/').next());
        let further: BTreeSet<&str> = further.filter(|name| *name != "data").collect();
        if !further.is_empty() {
            let names: Vec<&str> = std::iter::once("data").chain(further).collect();
            let setting = scenario.settings.entry("log.dirs".to_owned());
            setting.or_insert_with(|| ConfigValue::of_text(&names.join(",")));
        }
        // The hints delay work as far as the recording shows, so the model takes the shortest times of all recordings.
        scenario.costs.defaults = CostDefaults::Zero;
        scenario.costs.start.fixed = Some(QUICKEST_START);
        let mut built = built(&scenario, &recording.head)?;
        // A recording does not have the phases of ZooKeeper's pings and ticks, so a session ends close to its mean time.
        if built.config.has_zookeeper() {
            let times = &mut built.config.times;
            times.heartbeat = Span::from_us(times.session.as_us() / 6);
            times.zookeeper_tick = Span::from_us(1);
        }
        // Recorded fetches are limited by bytes. Only a batch of a long log has the size of `replica.fetch.max.bytes`.
        built.config.fetch_batches = if long.is_empty() { u8::MAX } else { 1 };
        let min_isr = recording.head.setting(MIN_ISR).filter(|_| has_disk_lines(recording));
        Ok(Self {
            scenario,
            built,
            head: recording.head.clone(),
            controller_min_isr: min_isr.and_then(|value| value.parse().ok()),
            hints: Hints::of(recording),
            logs: ShownLogs::of(recording),
            long,
        })
    }

    pub(super) fn config(&self) -> &Config {
        &self.built.config
    }

    /// Returns the partition with this name, if a step has created its topic.
    pub(super) fn partition(&self, name: &TopicPartition) -> Option<Partition> {
        names::partition(self.config(), name)
    }

    /// Returns true if replicating this partition takes noticeable time.
    pub(super) fn is_long(&self, partition: Partition) -> bool {
        !self.long.is_empty() && self.long.contains(&self.name(partition))
    }

    pub(super) fn name(&self, partition: Partition) -> TopicPartition {
        names::name(self.config(), partition)
    }

    pub(super) fn topic_name(&self, topic: TopicIndex) -> &str {
        &self.config().topics[usize::from(topic.0)].name
    }
}

/// Returns the partition to which a client writes many records.
fn long_partition(run: &ClientRun) -> Option<TopicPartition> {
    match run.action()? {
        ClientCommand::Produce(produce) => produce.batches_of.and(produce.named_partition()),
        _ => None,
    }
}

/// The fields that dumps of logs have in a recording.
#[derive(Clone, Copy, Debug)]
pub(super) struct ShownLogs {
    /// Values of records. Some recordings of 2.5 lack them.
    pub(super) values: bool,
    /// Leader epochs. Records before 0.11 lack them.
    pub(super) epochs: bool,
}

impl ShownLogs {
    fn of(recording: &Recording) -> Self {
        let batches = recording.blocks.iter().filter_map(|block| match &block.content {
            Content::Disk(Disk::Log { batches, .. }) => Some(batches),
            _ => None,
        });
        let batches: Vec<_> = batches.flatten().collect();
        Self {
            values: batches.is_empty() || batches.iter().any(|batch| !batch.records.is_empty()),
            epochs: batches.iter().all(|batch| batch.epoch.0 >= 0),
        }
    }
}
