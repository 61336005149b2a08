//! `kafka-topics`: creates, changes, deletes, lists and describes topics.

use models::config::{PartitionConfig, Placement as Placed};
use models::message::{Code, Command};
use models::terms::ids::{BrokerId, TopicIndex};
use sim_formats::names::topic;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Topic;
use sim_tools::command::tools::admin::Topics;
use sim_tools::tools::ToolOutput;
use sim_tools::tools::describe::describe;
use sim_tools::tools::topics::{Failure, TopicRefusal, change, create, describe_unknown, list};

use crate::Cluster;
use crate::driver::Guide;
use crate::execute::NotModelled;
use crate::execute::{Executed, NoOutput};
use crate::view::{View, controlled, live, moving};

/// Why an order had no effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Undone {
    /// The cluster refuses it, and the tool has a message for that.
    Refused(TopicRefusal),
    /// The cluster responds with another error.
    Failed(Code),
    /// No response arrived in time.
    Unanswered,
}

/// Returns the result that the tool prints. It has no message for other errors.
fn printable(result: Result<(), Undone>) -> Result<Result<(), Failure>, NoOutput> {
    match result {
        Ok(()) => Ok(Ok(())),
        Err(Undone::Refused(refusal)) => Ok(Err(Failure::Refused(refusal))),
        Err(Undone::Failed(code)) => Err(NoOutput::Failed(code)),
        Err(Undone::Unanswered) => Err(NoOutput::Unanswered),
    }
}

/// Returns the topic that `--create` asks for.
pub(crate) fn wanted_topic(flags: &Topics) -> Topic {
    let setting = |(key, value): &(String, String)| (key.clone(), ConfigValue::of_text(value));
    let is_placed = flags.replica_assignment.is_some();
    Topic {
        name: flags.name().to_owned(),
        assignment: flags.replica_assignment.clone(),
        partitions: flags.partitions.filter(|_| !is_placed),
        replication: flags.replication_factor.filter(|_| !is_placed),
        config: flags.config.iter().map(setting).collect(),
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Makes room for the topic or the partitions that a command creates.
    pub(super) fn room_for_topics(&mut self, flags: &Topics) -> Result<(), NotModelled> {
        if flags.create && self.refused_numbers(flags).is_none() {
            return self.room_for_topic(&wanted_topic(flags));
        }
        if flags.alter && flags.replica_assignment.is_some() {
            let instead = "add the partitions without it, and move them with kafka-reassign-partitions";
            return Err(NotModelled(format!(
                "kafka-topics --alter --replica-assignment is not modelled: {instead}"
            )));
        }
        match flags.partitions.filter(|_| flags.alter) {
            Some(count) => self
                .matching(flags)
                .iter()
                .try_for_each(|name| self.room_for_partitions(name, count)),
            None => Ok(()),
        }
    }

    /// `kafka-topics`
    pub(crate) fn topics(&mut self, flags: &Topics, line: usize, asked: BrokerId) -> Executed {
        if flags.list {
            let topics = self.table(asked, asked).topics(self.edition.dialect()).into_iter();
            let names: Vec<String> = topics
                .map(|topic| topic.name)
                .filter(|name| is_meant(flags, name))
                .collect();
            return Ok(list(&names));
        }
        if flags.describe {
            return Ok(self.describe_topics(flags, line, asked));
        }
        if flags.create {
            let result = match self.refused_numbers(flags) {
                Some(refusal) => Err(Undone::Refused(refusal)),
                None => self.create_topic(flags.name(), &flags.config),
            };
            let exists = matches!(result, Err(Undone::Refused(TopicRefusal::AlreadyExists { .. })));
            let mut output = create(self.edition, flags.name(), printable(result)?);
            if exists && flags.if_not_exists {
                output.stdout.pop();
                output = ToolOutput::success(output.stdout);
            }
            return Ok(output);
        }
        let mut names = self.matching(flags);
        if names.is_empty() && !flags.if_exists {
            names.push(flags.name().to_owned());
        }
        let result = names
            .iter()
            .try_for_each(|name| match flags.partitions.filter(|_| flags.alter) {
                Some(count) => self.add_partitions(name, count),
                None => self.delete_topic(name),
            });
        Ok(change(self.edition, printable(result)?))
    }

    /// Returns the existing topics that `--topic` means.
    fn matching(&self, flags: &Topics) -> Vec<String> {
        self.topic_names().filter(|name| is_meant(flags, name)).collect()
    }

    /// Creates a topic of the configuration with these settings.
    pub(crate) fn create_topic(&mut self, name: &str, configs: &[(String, String)]) -> Result<(), Undone> {
        let config = self.timed.world.config();
        let index = topic(config, name).ok_or(Undone::Failed(Code::UnknownTopicOrPartition))?;
        let exists = self.has_topic(name);
        if let Some(message) = self.given.wrong_value(configs).filter(|_| !exists) {
            return Err(Undone::Refused(TopicRefusal::WrongSetting { message }));
        }
        match self.order(Command::CreateTopic(index)) {
            Some(Ok(())) => {
                self.guide.configured(Some(name), configs);
                self.given.create(name, configs.iter().cloned().collect());
                self.plan_upkeep_of(name);
                self.follow_settings_of(index);
                self.guide.created();
                Ok(())
            }
            Some(Err(_)) if exists => Err(Undone::Refused(TopicRefusal::AlreadyExists { topic: name.to_owned() })),
            Some(Err(code)) => Err(Undone::Refused(self.not_created(index, code))),
            None => Err(Undone::Unanswered),
        }
    }

    /// Increases the number of partitions of a topic.
    pub(crate) fn add_partitions(&mut self, name: &str, requested: u32) -> Result<(), Undone> {
        let config = self.timed.world.config();
        let topic_name = || name.to_owned();
        let unknown = || Undone::Refused(TopicRefusal::DoesNotExist { topic: topic_name() });
        let index = topic(config, name).ok_or_else(unknown)?;
        let cluster = controlled(&self.timed.world);
        let of_topic = config.partitions_of(index);
        let states: Vec<_> = of_topic.filter_map(|id| cluster.partition(id)).collect();
        let current = states.len() as u32;
        let moves = config.has_zookeeper() && states.iter().any(|state| moving(state).is_some());
        let code = match self.order(Command::AddPartitions(index, requested)) {
            Some(Ok(())) => return Ok(()),
            Some(Err(code)) => code,
            None => return Err(Undone::Unanswered),
        };
        Err(match code {
            Code::UnknownTopicOrPartition => unknown(),
            Code::InvalidPartitions if moves => {
                Undone::Refused(TopicRefusal::ReassignmentInProgress { topic: topic_name() })
            }
            Code::InvalidPartitions => Undone::Refused(TopicRefusal::NotAnIncrease {
                topic: topic_name(),
                current,
                requested,
            }),
            code => Undone::Refused(self.not_created(index, code)),
        })
    }

    pub(crate) fn delete_topic(&mut self, name: &str) -> Result<(), Undone> {
        let unknown = || Undone::Refused(TopicRefusal::DoesNotExist { topic: name.to_owned() });
        let index = topic(self.timed.world.config(), name).ok_or_else(unknown)?;
        match self.order(Command::DeleteTopic(index)) {
            Some(Ok(())) => {
                self.given.delete(name);
                self.forget_topic(name);
                Ok(())
            }
            Some(Err(Code::UnknownTopicOrPartition)) => Err(unknown()),
            Some(Err(code)) => Err(Undone::Failed(code)),
            None => Err(Undone::Unanswered),
        }
    }

    /// Returns the reason why the partitions of a topic cannot be created.
    fn not_created(&self, topic: TopicIndex, code: Code) -> TopicRefusal {
        let config = self.timed.world.config();
        let cluster = controlled(&self.timed.world);
        let new: Vec<&PartitionConfig> = config
            .partitions_of(topic)
            .filter(|partition| cluster.partition(*partition).is_none())
            .map(|partition| config.placed(partition))
            .collect();
        let is_down = |placed: &&&PartitionConfig| {
            let mut replicas = placed.assignment.iter();
            placed.placement == Placed::Given && !replicas.any(|id| cluster.is_active(*id))
        };
        if let (Code::InvalidReplicaAssignment, Some(placed)) = (code, new.iter().find(is_down)) {
            return TopicRefusal::AllReplicasDown {
                partition: placed.number,
            };
        }
        let replication_factor = new.first().map_or(1, |placed| placed.assignment.len() as u32);
        match live(cluster).count() {
            0 => TopicRefusal::AllBrokersFenced { replication_factor },
            _ => TopicRefusal::TooFewBrokers {
                replication_factor,
                brokers: cluster.brokers().len() as u32,
            },
        }
    }

    /// Refuses numbers of partitions and replicas that no topic can have. Such a topic is not part of the configuration.
    fn refused_numbers(&self, flags: &Topics) -> Option<TopicRefusal> {
        let brokers = controlled(&self.timed.world).brokers().len() as u32;
        let wanted = wanted_topic(flags);
        match (wanted.partitions, wanted.replication) {
            (_, Some(0 | 32_768..)) => Some(TopicRefusal::ReplicationFactorOutOfRange),
            (Some(0), _) => Some(TopicRefusal::NoPartitions),
            (_, Some(replication_factor)) if replication_factor > brokers => Some(TopicRefusal::TooFewBrokers {
                replication_factor,
                brokers,
            }),
            _ => None,
        }
    }

    /// Returns the metadata of a broker as tables show it. `settings_source` is the broker that responds with the settings.
    fn table(&self, metadata_source: BrokerId, settings_source: BrokerId) -> View<'_, 'c> {
        View::of_broker(&self.timed.world, metadata_source).with_settings_of(&self.given, settings_source)
    }

    /// `--describe`: one broker responds with the partitions, and one with the settings of the topics.
    fn describe_topics(&mut self, flags: &Topics, line: usize, asked: BrokerId) -> ToolOutput {
        let metadata_source = self.guide.metadata_source(&self.timed, line, asked);
        let settings_source = self.guide.settings_source(&self.timed, &self.given, line, asked);
        // The table of a single topic is quicker to compute.
        let is_plain = |name: &&str| {
            name.chars()
                .all(|letter| letter.is_alphanumeric() || "_-".contains(letter))
        };
        let single = flags.topic.as_ref().map(|_| flags.name()).filter(is_plain);
        let view = self.table(metadata_source, settings_source).only(single);
        let dialect = self.edition.dialect();
        let mut topics = view.topics(dialect);
        topics.retain(|topic| is_meant(flags, &topic.name));
        if topics.is_empty() && flags.topic.is_some() && !flags.if_exists {
            return describe_unknown(self.edition, flags.name());
        }
        if flags.topics_with_overrides {
            topics.retain(|topic| !topic.configs.is_empty());
        }
        let mut output = describe(&topics, flags.filter(), &view.live_brokers(), dialect);
        output
            .stdout
            .retain(|line| !flags.topics_with_overrides || !line.starts_with('\t'));
        output
    }
}

/// Returns true if a command concerns the topic with this name.
fn is_meant(flags: &Topics, name: &str) -> bool {
    let is_excluded = flags.exclude_internal && super::is_internal(name);
    !is_excluded && flags.topic.as_ref().is_none_or(|pattern| pattern.matches(name))
}
