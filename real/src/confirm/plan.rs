//! A plan: the acts that force a run on a real cluster, and the conditions between them.
//!
//! A written plan can do more than the plan for a trace. Each `Await` compares a [`Subject`] with a text.
//!
//! It can run `.store`, `.upgrade` and `kafka-features`, and wait for Kafka's own tasks. A plan that changes the mode
//! of a node begins with ZooKeeper. The topic `__remote_log_metadata` has one partition, up to three replicas and
//! `min.insync.replicas=1`. `sim confirm unfinished-rebuild --plan` prints an example.
//!
//! It can also run Java clients with the shell's commands `.transaction`, `.join`, `.poll NAME 0`, `.poll NAME all` and
//! `kill %NAME`. A topic with `*` is a pattern. `sim confirm late-commit --plan` prints an example.
//!
//! It can damage files and log directories with each [`DiskFault`]. `sim confirm lost-topic-id --plan` prints an example.

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};
use sim_formats::recording::Mode;
use sim_tools::command::Command;
use sim_tools::command::process::ProcessCommand;
use sim_tools::ids::{NodeId, TopicPartition};

use crate::cluster::relay::{Admission, Reply};
use crate::cluster::{ConnectionChange, DiskFault, Observable, check_mode, guard};
use crate::{Error, Kafka};

const BROKERS_MAX: usize = 12;
const DIRECTORIES_MAX: u8 = 8;
const QUORUM_MAX: usize = 5;
/// The settings that name the servers of a plan's control plane, without their addresses.
const VOTERS: &str = "controller.quorum.voters";
pub(super) const ENSEMBLE: &str = "zookeeper.connect";
const RACK: &str = "broker.rack";
pub(super) const METADATA_VERSION: &str = "metadata.version";

/// A run on a cluster with one KRaft controller. If it changes the mode of a node, it begins with ZooKeeper.
///
/// The setting `("controller.quorum.voters", "10,11,12")` gives it a quorum, and `("zookeeper.connect", "zk1")` or
/// `"zk1,zk2,zk3"` gives it ZooKeeper. Its first broker is then the first controller. `("broker.rack", "a,b")` has one rack for
/// each broker. With `("metadata.version", "3.6")`, the disks are formatted with that version.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Plan {
    pub name: String,
    /// The violation that the run shows, in one sentence.
    pub claim: String,
    pub brokers: Vec<NodeId>,
    /// The number of log directories of each broker.
    pub directories: u8,
    /// Settings of all nodes.
    pub settings: Vec<(String, String)>,
    pub steps: Vec<Step>,
    pub symptom: Symptom,
}

/// The acts for one step of a trace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    /// The number of the step in its trace. The preparation has the number 0.
    pub number: usize,
    pub title: String,
    pub acts: Vec<Act>,
}

/// Something that the driver does or waits for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Act {
    /// Executes a command.
    Run(Command),
    /// Waits until the subject has this state.
    Await(Subject, String),
    /// Sends an order to the controller. A tool would need a broker with current metadata.
    Order(AdminRequest),
    /// Sends one batch to a broker, and does not wait for the response.
    Produce {
        to: NodeId,
        #[serde(with = "text")]
        partition: TopicPartition,
        acks: i16,
        values: Vec<String>,
    },
    /// Kills a broker whose host loses power.
    Power(NodeId),
    /// Removes the records of a stopped broker from an offset on.
    Lose(NodeId, #[serde(with = "text")] TopicPartition, i64),
    /// Holds metadata, fetches and ISR proposals from now on, until an act passes them.
    Hold,
    /// Delivers all messages from now on.
    Release,
    /// Lets a broker fetch metadata until the next `Learn` that names it.
    Open(NodeId),
    /// Lets brokers apply all metadata that the controller has, at once.
    Learn(Vec<NodeId>),
    /// Lets a broker apply the metadata that the controller had after the step with this number. Later batches stay held.
    LearnUpTo(NodeId, usize),
    /// Limits the requests of a broker that reach the controller.
    Admit(NodeId, Admission),
    /// Passes a fetch of a follower to a leader.
    Fetch {
        from: NodeId,
        to: NodeId,
        #[serde(with = "text")]
        partition: TopicPartition,
        at: Option<FetchPosition>,
        reply: Reply,
    },
    /// Delivers the held response of a leader to a follower.
    Fetched { from: NodeId, to: NodeId },
    /// Passes an ISR proposal of a leader to the controller.
    Propose(NodeId, Reply),
    /// Delivers the held response to an ISR proposal.
    Proposed(NodeId),
    /// Changes the files of a broker: `Disk("rm n1/data/t-0/0.log")`.
    Disk(DiskFault),
    /// Executes a `.produce` or a `.transaction`, and does not wait for its responses.
    Send(Command),
    /// Waits for the responses to all that the producer of this `.produce` has sent, or for this `.transaction`. They are then
    /// the `Result`.
    Collect(Command),
    /// Changes the open connections from one host to another, each named `"1"`, `"zk1"` or `"client"`. It needs whole servers.
    Connections(ConnectionChange, String, String),
    /// Executes a command whose tool may fail, for example because a fault lets it time out.
    Try(Command),
}

/// A request of an operator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename = "Order", expecting = "enum Order")]
pub enum AdminRequest {
    /// Creates a topic with the replicas of each partition, and with `min.insync.replicas`.
    Create(String, Vec<Vec<NodeId>>, u8),
    Delete(String),
    Reassign(#[serde(with = "text")] TopicPartition, Vec<NodeId>),
    /// Elects the preferred leader.
    Elect(#[serde(with = "text")] TopicPartition),
}

/// The place from which a follower fetches.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename = "Place", expecting = "struct Place")]
pub struct FetchPosition {
    /// The number of earlier topics with the same name.
    pub generation: usize,
    pub offset: i64,
    pub epoch: i32,
}

/// A part of a cluster whose state is a text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Subject {
    /// At the controller: `leader 1, epoch 0, replicas 1,2, ISR 1,2` or `absent`.
    Partition(#[serde(with = "text")] TopicPartition),
    /// At the controller: `unfenced, start 1` or `fenced, start 2`.
    Broker(NodeId),
    /// `running` or `ended`
    Process(NodeId),
    /// The records from an offset on, each with offset and leader epoch: `0:m1 e0, 1:m2 e1` or `empty`.
    Log(NodeId, #[serde(with = "text")] TopicPartition, i64),
    /// At a leader whose log reaches this offset: `reached`, or the lower high watermark.
    HighWatermark(NodeId, #[serde(with = "text")] TopicPartition, i64),
    /// To the batch that begins with this value: `offset 0`, `an error` or `none`.
    Response(String),
    /// The log directory of a replica, and the one that the metadata names: `in data, assigned to data2`.
    Directory(NodeId, #[serde(with = "text")] TopicPartition),
    /// Of the last command of a client: `ok`, an error, or records such as `0:a 2:b`. A consumer without records has `nothing`.
    Result,
    Of(Observable),
    /// In a broker's metadata, whichever controller rules: `leader 1, ISR 1,2`. Without a leader, it has `leader -1`.
    View(NodeId, #[serde(with = "text")] TopicPartition),
    /// The log start offset of a running replica.
    LogStart(NodeId, #[serde(with = "text")] TopicPartition),
    /// The base offsets of a replica's local segments: `0, 2`.
    Segments(NodeId, #[serde(with = "text")] TopicPartition),
    /// A replica's leader epochs with their first offsets: `e0 from 0, e1 from 4` or `empty`.
    Epochs(NodeId, #[serde(with = "text")] TopicPartition),
    /// The first and the last offset of each segment in the remote store: `0-1, 2-3` or `empty`.
    Store(#[serde(with = "text")] TopicPartition),
    /// The data of the node with this path in ZooKeeper, or `absent`.
    Znode(String),
    /// The effect of the second registration of a running broker: `fenced`, `new broker epoch`, `no change`, or `absent`.
    Amendment(NodeId),
}

/// The observation after the last step that confirms the claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Symptom {
    /// The conditions of the last step are the violation.
    State,
    /// A consumer does not get a record that was acknowledged.
    Lost,
    /// A partition stays without a leader, or with one that is fenced.
    NoLeader,
    /// A reassignment stays in progress.
    Reassigning,
    /// Under a leader, a replica that is up stays outside of the ISR, or one that is down stays in it.
    WrongIsr,
    /// A write stays without a response.
    Unanswered,
}

impl Plan {
    /// The start of the text of a plan, after its comments.
    const START: &str = "Plan(";

    /// Returns true if a text begins like a plan.
    pub fn is_one(text: &str) -> bool {
        let mut lines = text.lines().map(str::trim);
        let first = lines.find(|line| !line.is_empty() && !line.starts_with("//"));
        first.is_some_and(|line| line.starts_with(Self::START))
    }

    /// Parses the text that `Display` writes.
    ///
    /// # Errors
    /// If the text is no plan, or the plan names a broker that it does not have, or it could load code.
    pub fn parse(text: &str) -> Result<Self, Error> {
        let plan: Self = ron::from_str(text).map_err(|why| Error::new(why.to_string()))?;
        plan.check().map(|()| plan)
    }

    /// Checks that a release has the control plane of this plan.
    ///
    /// # Errors
    /// If it does not.
    pub fn check_release(&self, kafka: &Kafka) -> Result<(), Error> {
        check_mode(self.mode(), kafka.release())
    }

    pub(super) fn mode(&self) -> Mode {
        if self.has_migration() || self.zookeepers().is_some() {
            Mode::Zk
        } else {
            Mode::Kraft
        }
    }

    pub(super) fn zookeepers(&self) -> Option<u32> {
        let names = self.servers(ENSEMBLE)?;
        (1..)
            .zip(&names)
            .all(|(number, name)| *name == format!("zk{number}"))
            .then_some(names.len() as u32)
    }

    pub(super) fn voters(&self) -> Option<Vec<NodeId>> {
        let mut voters = Vec::new();
        for name in self.servers(VOTERS)? {
            voters.push(
                name.parse()
                    .ok()
                    .filter(|id| !self.brokers.contains(id) && !voters.contains(id))?,
            );
        }
        Some(voters)
    }

    /// Returns the rack of each broker, if the setting lists them.
    pub(super) fn racks(&self) -> Option<BTreeMap<NodeId, String>> {
        let (_, value) = self.settings.iter().find(|(key, _)| key == RACK)?;
        let racks = Vec::from_iter(value.split(',').map(|rack| rack.trim().to_owned()));
        (racks.len() == self.brokers.len()).then(|| self.brokers.iter().copied().zip(racks).collect())
    }

    /// Returns the arguments of `kafka-storage format` for the feature levels.
    pub(super) fn features(&self) -> Vec<String> {
        let versions = self.settings.iter().filter(|(key, _)| key == METADATA_VERSION);
        versions
            .map(|(_, level)| format!("--release-version={level}"))
            .collect()
    }

    /// Returns the settings without those that name its servers, racks or features. The cluster refuses any other list of servers.
    pub(super) fn settings_of_nodes(&self) -> Vec<(String, String)> {
        let names_servers =
            |key: &str| key == VOTERS && self.voters().is_some() || key == ENSEMBLE && self.zookeepers().is_some();
        self.settings
            .iter()
            .filter(|(key, _)| !names_servers(key) && (key != RACK || self.racks().is_none()))
            .filter(|(key, _)| key != METADATA_VERSION)
            .cloned()
            .collect()
    }

    fn servers(&self, setting: &str) -> Option<Vec<&str>> {
        let (_, value) = self.settings.iter().find(|(key, _)| key == setting)?;
        Some(value.split(',').map(str::trim).collect::<Vec<_>>()).filter(|names| names.len() <= QUORUM_MAX)
    }

    pub(super) fn has_migration(&self) -> bool {
        let mut acts = self.steps.iter().flat_map(|step| &step.acts);
        acts.any(|act| match act {
            Act::Run(Command::Process(ProcessCommand::RestartAs(_, program))) => program.mode.is_some(),
            _ => false,
        })
    }

    /// Checks the limits of a plan, its settings, and the commands and brokers of its acts.
    pub(super) fn check(&self) -> Result<(), Error> {
        let is_repeated = |(at, id): (usize, &NodeId)| self.brokers[..at].contains(id);
        if !(1..=BROKERS_MAX).contains(&self.brokers.len()) || self.brokers.iter().enumerate().any(is_repeated) {
            return Err(Error::new(format!("a plan needs 1 to {BROKERS_MAX} different brokers")));
        }
        if !(1..=DIRECTORIES_MAX).contains(&self.directories) {
            return Err(Error::new(format!(
                "a broker needs 1 to {DIRECTORIES_MAX} log directories"
            )));
        }
        let racks = self.racks().unwrap_or_default();
        Error::refuse_if(guard::of_settings(&self.settings_of_nodes()).or_else(|| guard::of_racks(&racks)))?;
        if self.zookeepers().is_some()
            && !self.has_migration()
            && matches!(
                self.symptom,
                Symptom::NoLeader | Symptom::Reassigning | Symptom::WrongIsr
            )
        {
            return Err(Error::new(
                "with ZooKeeper, the symptom of a plan is `State`, `Lost` or `Unanswered`",
            ));
        }
        for step in &self.steps {
            for act in &step.acts {
                if let Act::Run(command) | Act::Try(command) | Act::Send(command) = act
                    && let Some(why) = guard::of_command(command)
                {
                    return Err(Error::new(format!("step {}: {why}", step.number)));
                }
            }
        }
        Error::refuse_if(self.steps.iter().find_map(|Step { number, acts, .. }| {
            let mut named = acts.iter().flat_map(Act::brokers);
            let id = named.find(|id| !self.brokers.contains(id))?;
            Some(format!("step {number} names broker {id}, which the plan does not have"))
        }))
    }
}

/// Writes the plan in RON, with one act in each line.
impl fmt::Display for Plan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}", Self::START)?;
        writeln!(f, "    name: {},\n    claim: {},", line(&self.name), line(&self.claim))?;
        writeln!(
            f,
            "    brokers: {},\n    directories: {},",
            line(&self.brokers),
            self.directories
        )?;
        writeln!(f, "    settings: {},\n    steps: [", line(&self.settings))?;
        for step in &self.steps {
            writeln!(
                f,
                "        (number: {}, title: {}, acts: [",
                step.number,
                line(&step.title)
            )?;
            step.acts
                .iter()
                .try_for_each(|act| writeln!(f, "            {},", line(act)))?;
            writeln!(f, "        ]),")?;
        }
        writeln!(f, "    ],\n    symptom: {},\n)", line(&self.symptom))
    }
}

fn line(value: &impl Serialize) -> String {
    let config = ron::ser::PrettyConfig::new().depth_limit(0);
    ron::ser::to_string_pretty(value, config).expect("a plan has only numbers, texts and lists")
}

impl Act {
    /// Returns the brokers that the driver contacts or watches for this act.
    fn brokers(&self) -> Vec<NodeId> {
        match self {
            Self::Produce { to: id, .. }
            | Self::Power(id)
            | Self::Lose(id, ..)
            | Self::Open(id)
            | Self::LearnUpTo(id, _)
            | Self::Admit(id, _)
            | Self::Propose(id, _)
            | Self::Proposed(id)
            | Self::Await(
                Subject::Broker(id)
                | Subject::Process(id)
                | Subject::Amendment(id)
                | Subject::Log(id, ..)
                | Subject::HighWatermark(id, ..)
                | Subject::Directory(id, _)
                | Subject::View(id, _)
                | Subject::LogStart(id, _)
                | Subject::Segments(id, _)
                | Subject::Epochs(id, _),
                _,
            ) => vec![*id],
            Self::Fetch { from, to, .. } | Self::Fetched { from, to } => vec![*from, *to],
            Self::Disk(fault) => vec![fault.broker()],
            Self::Learn(ids) => ids.clone(),
            Self::Run(_)
            | Self::Try(_)
            | Self::Send(_)
            | Self::Collect(_)
            | Self::Connections(..)
            | Self::Await(..)
            | Self::Order(_)
            | Self::Hold
            | Self::Release => Vec::new(),
        }
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Partition(partition) => partition.fmt(f),
            Self::Broker(id) => write!(f, "broker {id}"),
            Self::Process(id) => write!(f, "the process of broker {id}"),
            Self::Log(id, partition, _) => write!(f, "the log of {partition} on broker {id}"),
            Self::HighWatermark(id, partition, offset) => {
                write!(f, "high watermark {offset} of {partition} on broker {id}")
            }
            Self::Response(value) => write!(f, "the response to {value}"),
            Self::Directory(id, partition) => write!(f, "the directory of {partition} on broker {id}"),
            Self::Result => f.write_str("the result"),
            Self::Of(observable) => observable.fmt(f),
            Self::View(id, partition) => write!(f, "{partition} as broker {id} sees it"),
            Self::LogStart(id, partition) => write!(f, "the log start of {partition} on broker {id}"),
            Self::Segments(id, partition) => write!(f, "the local segments of {partition} on broker {id}"),
            Self::Epochs(id, partition) => write!(f, "the leader epochs of {partition} on broker {id}"),
            Self::Store(partition) => write!(f, "the remote segments of {partition}"),
            Self::Amendment(id) => write!(f, "the second registration of broker {id}"),
            Self::Znode(path) => write!(f, "{path} in ZooKeeper"),
        }
    }
}

/// The texts of states. The plan and the observer of a cluster share them.
pub(crate) mod state {
    pub const ABSENT: &str = "absent";
    pub const ENDED: &str = "ended";
    pub const UNFENCED: &str = "unfenced";
    pub const REACHED: &str = "reached";

    pub fn broker(is_fenced: bool, starts: usize) -> String {
        format!("{}, start {starts}", if is_fenced { "fenced" } else { UNFENCED })
    }

    pub fn amendment(is_newly_fenced: bool, has_new_epoch: bool) -> String {
        let effect = match (is_newly_fenced, has_new_epoch) {
            (true, _) => "fenced",
            (false, true) => "new broker epoch",
            (false, false) => "no change",
        };
        effect.to_owned()
    }

    pub fn directory(used: &str, named: &str) -> String {
        format!("in {used}, assigned to {named}")
    }

    pub fn view(leader: i32, isr: &[i32]) -> String {
        format!("leader {leader}, ISR {}", crate::cluster::list(isr))
    }

    /// Returns the parts of a partition's state or of a log without the leader epochs and the ELR, which differ between releases.
    pub fn without_epochs(text: &str) -> Vec<&str> {
        let parts = text.split(", ");
        let kept = parts.filter(|part| !part.starts_with("epoch ") && !part.starts_with("ELR "));
        kept.map(|part| part.split_once(" e").map_or(part, |(record, _)| record))
            .collect()
    }

    pub fn log(records: impl Iterator<Item = (i64, String, i64)>) -> String {
        list(records.map(|(offset, value, epoch)| format!("{offset}:{value} e{epoch}")))
    }

    pub fn list(items: impl Iterator<Item = String>) -> String {
        let texts: Vec<String> = items.collect();
        if texts.is_empty() {
            "empty".to_owned()
        } else {
            texts.join(", ")
        }
    }

    pub fn response(offset: Option<i64>) -> String {
        offset.map_or_else(|| "an error".to_owned(), |offset| format!("offset {offset}"))
    }
}

/// Stores a partition as its name.
mod text {
    use serde::{Deserialize, Deserializer, Serializer, de};
    use sim_tools::ids::TopicPartition;

    pub fn serialize<S: Serializer>(partition: &TopicPartition, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(partition)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<TopicPartition, D::Error> {
        let name = String::deserialize(deserializer)?;
        let parsed = name.parse().ok().filter(|_| !name.contains(['/', '\\']));
        parsed.ok_or_else(|| de::Error::custom(format!("`{name}` is not a partition such as t-0")))
    }
}
