//! The texts that a cluster has given, the parts that it has not, and the scenario that they describe.

use std::collections::BTreeSet;
use std::fmt;

use models::terms::ids::BrokerId;
use sim_advisor::import::{Files, Form, ImportResult};
use sim_formats::scenario::schema::Scenario;
use sim_tools::tools::endpoints::{self, Endpoint};
use sim_tools::tools::pasted::{self, PastedTopic};
use sim_tools::tools::view::TopicView;

use crate::error::Error;
use crate::quorum::QuorumTables;

/// A part of the state of a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    /// The metadata quorum, or the controller of a cluster with ZooKeeper.
    Quorum,
    Topics,
    TopicSettings,
    Reassignments,
    BrokerSettings,
}

impl Part {
    /// Returns the name of the part in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::Quorum => "quorum",
            Self::Topics => "topics",
            Self::TopicSettings => "topic-settings",
            Self::Reassignments => "reassignments",
            Self::BrokerSettings => "broker-settings",
        }
    }

    /// Returns the command of Kafka that asks for the part.
    pub fn command(self) -> &'static str {
        match self {
            Self::Quorum => "kafka-metadata-quorum.sh --bootstrap-server HOST:PORT describe --status",
            Self::Topics | Self::TopicSettings => "kafka-topics.sh --bootstrap-server HOST:PORT --describe",
            Self::Reassignments => "kafka-reassign-partitions.sh --bootstrap-server HOST:PORT --list",
            Self::BrokerSettings => {
                "kafka-configs.sh --bootstrap-server HOST:PORT --describe --entity-type brokers --all"
            }
        }
    }
}

/// Something that the cluster has refused, or has not sent in time. It names neither hosts nor topics.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gap {
    pub part: Part,
    /// Such as `the settings of broker 2`.
    pub subject: String,
    /// Such as `refused with CLUSTER_AUTHORIZATION_FAILED`.
    pub reason: String,
}

impl fmt::Display for Gap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Not known: {} ({}).", self.subject, self.reason)
    }
}

/// The state of a cluster at one time.
#[derive(Clone, Debug, Default)]
pub struct Snapshot {
    /// The missing parts, the most important first.
    pub gaps: Vec<Gap>,
    /// The preset of the brokers' release, if they show it.
    pub preset: Option<&'static str>,
    /// Whether the feature of eligible leader replicas is on, if the brokers have it.
    pub has_elr: Option<bool>,
    pub has_zookeeper: bool,
    /// The id of the active controller.
    pub controller: Option<u32>,
    pub(crate) brokers: Vec<Endpoint>,
    pub(crate) quorum: Option<QuorumTables>,
    /// Whether the request that the broker forwards to the active controller has timed out.
    pub(crate) is_quorum_silent: bool,
    /// Whether a request for which the broker reads ZooKeeper has timed out.
    pub(crate) is_zookeeper_silent: bool,
    pub(crate) topics: String,
    /// The rows of topics whose settings are missing. An empty `Configs:` would claim that they have the defaults.
    pub(crate) topics_without_settings: String,
    pub(crate) broker_settings: String,
}

impl Snapshot {
    /// Returns the outputs of Kafka's tools, each with the name of a file. A missing part has no text.
    pub fn texts(&self) -> Vec<(&'static str, String)> {
        let quorum = self.quorum.as_ref();
        let timeout = self
            .is_quorum_silent
            .then(|| "TimeoutException: Call(callName=describeMetadataQuorum) timed out\n".to_owned());
        let status = quorum.map(|tables| tables.status.clone()).or(timeout);
        let replication = quorum.map(|tables| tables.replication.clone());
        let all = [
            ("topics.txt", self.topics.clone()),
            ("topics-without-settings.txt", self.topics_without_settings.clone()),
            ("quorum-status.txt", status.unwrap_or_default()),
            ("quorum-replication.txt", replication.unwrap_or_default()),
            ("endpoints.txt", endpoints::table(&self.brokers)),
            ("configs.txt", self.broker_settings.clone()),
        ];
        all.into_iter().filter(|(_, text)| !text.is_empty()).collect()
    }

    /// Whether a request for which the broker reads ZooKeeper has timed out.
    pub fn is_zookeeper_silent(&self) -> bool {
        self.is_zookeeper_silent
    }

    /// Whether the cluster has shown that it has no topic.
    pub fn has_no_topic(&self) -> bool {
        self.topics.is_empty()
            && self.topics_without_settings.is_empty()
            && self.gaps.iter().all(|gap| gap.part != Part::Topics)
    }

    /// Returns the brokers that run, according to the metadata of the broker that has responded.
    pub fn running(&self) -> BTreeSet<BrokerId> {
        let running = self.brokers.iter().filter(|broker| !broker.is_fenced);
        running.map(|broker| broker.id).collect()
    }

    /// Returns the topics as a pasted table gives them. A topic whose settings are missing has no head.
    ///
    /// # Errors
    /// If there is no topic, or if a row contradicts itself.
    pub fn topics(&self) -> Result<Vec<PastedTopic>, Error> {
        let mut topics = Vec::new();
        for table in [&self.topics, &self.topics_without_settings].map(|text| pasted::parse(text)) {
            if let Some(line) = table.unread.first() {
                let message = format!("the cluster has sent a row that cannot be read: {}", line.message);
                return Err(Error::new(message, format!("check this row: {}", line.text.trim())));
            }
            topics.extend(table.topics);
        }
        match self.gaps.iter().find(|gap| gap.part == Part::Topics) {
            _ if !topics.is_empty() => Ok(topics),
            Some(gap) => Err(Error::new(
                format!("the cluster has described no topic: {}", gap.reason),
                format!("`{}` must list topics for this user", gap.part.command()),
            )),
            None => Err(Error::new("the cluster has no topic", "create the topics first")),
        }
    }

    /// Returns the cluster as a scenario with these topics. `preset` replaces the release of the brokers.
    ///
    /// # Errors
    /// If the importer refuses the value of a setting.
    pub fn import(&self, topics: &[TopicView], preset: Option<&str>) -> Result<ImportResult, Error> {
        let refuse = |why: String| Error::new(why, "give the output of `kafka-topics --describe` instead");
        let mut files = Files::default();
        preset
            .or(self.preset)
            .into_iter()
            .for_each(|name| files.set_preset(name));
        files.add_views(topics);
        self.quorum.iter().for_each(|tables| files.add_quorum(&tables.status));
        for text in [&self.registrations(), &self.broker_settings] {
            let added = files.add(Form::Configs, "the settings of the brokers", text, &|_| None, &|_| None);
            added.map_err(|problem| refuse(problem.message.to_string()))?;
        }
        let mut imported = files.scenario("live").map_err(refuse)?;
        self.switch_elr(&mut imported.scenario);
        Ok(imported)
    }

    /// Returns the ids and racks of all brokers as settings, because a broker that is down sends no settings.
    fn registrations(&self) -> String {
        let section = |broker: &Endpoint| {
            let (id, rack) = (broker.id, broker.rack.as_deref().unwrap_or_default());
            let servers = if self.has_zookeeper { "zookeeper" } else { "" };
            format!("All configs for broker {id} are:\n  broker.rack={rack}\n  zookeeper.connect={servers}\n")
        };
        self.brokers.iter().map(section).collect()
    }

    /// An upgraded cluster has the feature off, although new clusters of its release have it on.
    fn switch_elr(&self, scenario: &mut Scenario) {
        let by_default = models::rules::preset(&scenario.preset).map(|preset| preset.features.elr.is_on());
        if let Some(has_elr) = self.has_elr.filter(|has_elr| by_default != Some(*has_elr)) {
            let value = if has_elr { "on" } else { "off" };
            scenario.switches.insert("elr".to_owned(), value.into());
        }
    }
}
