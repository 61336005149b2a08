//! Applies the defaults and the aliases of settings to a scenario. Validation and building both read it through these functions.

use std::collections::{BTreeMap, BTreeSet};

use sim_tools::coverage::{Gap, Owner, gap};
use sim_tools::tools::configs::on_topics;

use crate::scenario::config_value::ConfigValue;
use crate::scenario::event::{AdminCommand, Event, StopKind};
use crate::scenario::schema::{Scenario, Topic, UncleanDefault};
use crate::scenario::settings::{CONTROLLED_SHUTDOWN, DELETE_TOPIC, node_setting, topic_setting};

const UNCLEAN: &str = "unclean.leader.election.enable";
pub(super) const REBALANCE: &str = "auto.leader.rebalance.enable";

/// The number of partitions of a topic over time.
#[derive(Clone, Copy)]
pub(crate) struct Size {
    /// At its creation.
    pub(crate) first: u64,
    /// The largest number that an operator command asks for, or 0.
    pub(crate) grown: u64,
    /// Whether `first` comes from `num.partitions`.
    pub(crate) is_default: bool,
}

impl Scenario {
    /// Returns everything in the scenario, or in the files behind it, that is not modelled and can change an answer.
    pub fn gaps(&self) -> BTreeSet<Gap> {
        let of = |owner, name: &str, value: &ConfigValue| gap(owner, name, &value.to_string());
        // `settings` also takes a default for topics under the name that it has on a topic.
        let of_nodes = |name: &str, value| {
            let own = node_setting(name).and_then(|setting| setting.broker_name);
            let is_of_topics = own.is_none() && topic_setting(name).is_some();
            of(
                if is_of_topics { Owner::Topic } else { Owner::Broker },
                own.unwrap_or(name),
                value,
            )
        };
        let of_events = self.events().filter_map(|event| match event {
            Event::AlterConfig { key, value, .. } => of(Owner::Topic, key, value),
            Event::AlterBrokerConfig {
                broker: Some(_), key, ..
            } if on_topics(key).is_some() => gap(Owner::File, "a default for topics on one broker", ""),
            Event::AlterBrokerConfig { key, value, .. } => of_nodes(key, value.as_ref()?),
            _ => None,
        });
        let imported = self.not_modelled.iter().map(|(name, reason)| Gap {
            name: name.clone(),
            reason: reason.clone(),
        });
        let of_topics = self.all_topics().flat_map(|topic| &topic.config);
        (self.settings.iter().filter_map(|(name, value)| of_nodes(name, value)))
            .chain(of_topics.filter_map(|(name, value)| of(Owner::Topic, name, value)))
            .chain(of_events)
            .chain(imported)
            .chain((self.faults.race > 0).then(|| Gap {
                name: "the fault race".to_owned(),
                reason: "a step of the model is atomic, so it needs --kafka".to_owned(),
            }))
            .chain((self.faults.storm > 0).then(|| Gap {
                name: "the fault storm".to_owned(),
                reason: "only real Kafka servers run this fault, so it needs --kafka and --servers".to_owned(),
            }))
            .chain(self.gaps_of_defaults())
            .chain(self.upgraded_coordinators())
            .collect()
    }

    /// Returns the value that the scenario gives a setting of nodes, under any of its names.
    pub(crate) fn setting(&self, name: &str) -> Option<&ConfigValue> {
        let setting = node_setting(name)?;
        let given = self.settings.iter().find(|(key, _)| setting.is_called(key));
        given.map(|(_, value)| value)
    }

    /// Returns the number that the scenario gives a setting of nodes.
    pub fn number<N: std::str::FromStr>(&self, name: &str) -> Option<N> {
        self.setting(name)?.to_string().parse().ok()
    }

    /// Returns a setting of nodes: the value of the scenario, or the default of its release.
    pub(crate) fn in_force(&self, name: &str) -> Option<String> {
        let given = self.setting(name).map(ToString::to_string);
        given.or_else(|| self.default_of(name).map(str::to_owned))
    }

    /// Returns the value of a setting of nodes or topics where nothing sets it.
    pub fn default_of(&self, name: &str) -> Option<&'static str> {
        match self.unclean_default {
            UncleanDefault::Off if name == UNCLEAN => Some("false"),
            UncleanDefault::Off | UncleanDefault::OfRelease => node_setting(name)?.default_under(&self.preset),
        }
    }

    /// Returns true if unclean elections are allowed where nothing sets `unclean.leader.election.enable`.
    pub fn is_unclean_by_default(&self) -> bool {
        self.default_of(UNCLEAN) == Some("true")
    }

    /// Returns the gap of a setting whose default in this release is not modelled, unless the scenario sets it.
    fn gap_of_default(&self, name: &str) -> Option<Gap> {
        let default = self.default_of(name).filter(|_| self.setting(name).is_none())?;
        gap(Owner::Broker, name, default)
    }

    /// Returns the gaps of the defaults that the script or the fault budget depends on.
    fn gaps_of_defaults(&self) -> impl Iterator<Item = Gap> {
        let stops = self.has_clean_stop();
        let deletes = self
            .admin_commands()
            .any(|command| matches!(command, AdminCommand::DeleteTopic { .. }));
        let needed = [stops.then_some(CONTROLLED_SHUTDOWN), deletes.then_some(DELETE_TOPIC)];
        needed
            .into_iter()
            .flatten()
            .filter_map(|name| self.gap_of_default(name))
    }

    /// Returns true if an event or the fault budget can shut a node down cleanly.
    pub(crate) fn has_clean_stop(&self) -> bool {
        let is_clean_stop = |event: &Event| matches!(event, Event::Stop { how, .. } if *how == StopKind::Clean);
        self.faults.stop > 0 || self.events().any(is_clean_stop)
    }

    /// Turns off the release's default for unclean elections.
    pub fn keep_clean_elections(&mut self) {
        if self.is_unclean_by_default() {
            self.unclean_default = UncleanDefault::Off;
        }
    }

    /// Returns the number of replicas that must have a record of this topic before `acks=all` acknowledges it.
    pub fn promised_copies(&self, topic: &Topic) -> u64 {
        let minimum = self.topic_setting(topic, "min.insync.replicas");
        let minimum = minimum.and_then(|value| value.to_string().parse().ok());
        minimum.unwrap_or(1).min(self.replication_of(topic))
    }

    /// Returns the value that the scenario gives a setting of this topic, or of all topics.
    pub(crate) fn topic_setting<'s>(&'s self, topic: &'s Topic, name: &str) -> Option<&'s ConfigValue> {
        topic.config.get(name).or_else(|| self.setting(name))
    }

    /// Returns the number of partitions that a topic is created with. Default: `num.partitions`.
    pub fn partitions_of(&self, topic: &Topic) -> u64 {
        let is_given = topic.assignment.is_some() || topic.partitions.is_some();
        let default = self.number("num.partitions").filter(|_| !is_given);
        default.unwrap_or_else(|| topic.partition_count())
    }

    /// Returns the replication factor of a topic. Default: `default.replication.factor`.
    pub fn replication_of(&self, topic: &Topic) -> u64 {
        let is_given = topic.assignment.is_some() || topic.replication.is_some();
        let default = self.number("default.replication.factor").filter(|_| !is_given);
        default.unwrap_or_else(|| topic.replication_factor())
    }

    /// Returns the operator commands of the script, then those of the fault budget.
    pub(crate) fn admin_commands(&self) -> impl Iterator<Item = AdminCommand> {
        let of_script = self.events().filter_map(Event::admin_command);
        of_script.chain(self.faults.admin.iter().cloned())
    }

    /// Returns the topics that operator commands create.
    pub(crate) fn created_topics(&self) -> impl Iterator<Item = &Topic> {
        let of_script = self.events().filter_map(|event| match event {
            Event::CreateTopic { topic, .. } => Some(topic),
            _ => None,
        });
        let of_budget = self.faults.admin.iter().filter_map(|command| match command {
            AdminCommand::CreateTopic { topic } => Some(topic),
            _ => None,
        });
        of_script.chain(of_budget)
    }

    /// Returns the topics of the start, then those that are created later.
    pub(crate) fn all_topics(&self) -> impl Iterator<Item = &Topic> {
        self.topics.iter().chain(self.created_topics())
    }

    /// Returns the size of each topic by its name. A topic that is created again keeps its first size.
    pub(crate) fn sizes(&self) -> BTreeMap<&str, Size> {
        let mut sizes = BTreeMap::new();
        for topic in self.all_topics() {
            let first = self.partitions_of(topic);
            let is_default = first != topic.partition_count();
            sizes.entry(topic.name.as_str()).or_insert(Size {
                first,
                grown: 0,
                is_default,
            });
        }
        for command in self.admin_commands() {
            if let AdminCommand::AddPartitions { topic, partitions, .. } = command
                && let Some(size) = sizes.get_mut(topic.as_str())
            {
                size.grown = size.grown.max(partitions.into());
            }
        }
        sizes
    }
}
