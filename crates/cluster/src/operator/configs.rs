//! `kafka-configs`: changes and describes the settings of topics and brokers.

use models::config::{TopicSettings, UncleanElection};
use models::message::Command;
use models::terms::ids::{BrokerId, TopicIndex};
use sim_formats::build::{MIN_ISR, UNCLEAN, holding, is_followed, min_isr_order};
use sim_formats::names::topic;
use sim_tools::command::tools::admin::Configs;
use sim_tools::tools;
use sim_tools::tools::ToolOutput;
use sim_tools::tools::configs::{self, ConfigRefusal, Entity, Listing, is_dynamic, is_topic_setting};
use sim_tools::tools::java_hash::{InitialTable, hash_map_order, string_hash};
use sim_tools::tools::release::Release;

use crate::Cluster;
use crate::driver::Guide;
use crate::execute::NotModelled;
use crate::view::{controlled, live};

/// The topic setting for the number of records between two flushes.
pub(crate) const FLUSH: &str = "flush.messages";
/// Settings that would change a cluster in a way that is not modelled.
const NOT_FOLLOWED: [(&str, &str); 2] = [
    ("message.timestamp.type", "LogAppendTime"),
    ("remote.storage.enable", "true"),
];

/// Returns these settings after a change.
///
/// # Errors
/// If a setting is not modelled.
pub(crate) fn topic_settings(from: TopicSettings, set: &[(String, String)]) -> Result<TopicSettings, NotModelled> {
    let mut settings = from;
    for (name, value) in set {
        let not_modelled = || NotModelled(format!("the topic setting {name}={value} is not modelled"));
        match name.as_str() {
            MIN_ISR => settings.min_isr = value.parse().map_err(|_| not_modelled())?,
            FLUSH if value == "1" => {}
            UNCLEAN => {
                settings.unclean = match value.as_str() {
                    "true" => UncleanElection::Allowed,
                    "false" => UncleanElection::Refused,
                    _ => return Err(not_modelled()),
                };
            }
            name if !is_topic_setting(name) || NOT_FOLLOWED.contains(&(name, value)) => return Err(not_modelled()),
            "flush.messages" | "message.format.version" => return Err(not_modelled()),
            // They concern files, or change nothing here.
            _ => {}
        }
    }
    Ok(settings)
}

/// Checks that the model has these settings, or does not need them. Ignores settings that the cluster refuses.
pub(crate) fn check(entity: &Entity, set: &[(String, String)]) -> Result<(), NotModelled> {
    if matches!(entity, Entity::Topic(_)) {
        let is_refused = |(name, value): &&(String, String)| {
            !is_topic_setting(name) || name == MIN_ISR && value.parse::<i32>().is_err()
        };
        let accepted: Vec<(String, String)> = set.iter().filter(|pair| !is_refused(pair)).cloned().collect();
        return topic_settings(TopicSettings::STOCK, &accepted).map(|_| ());
    }
    let unknown = set.iter().find(|(name, _)| is_dynamic(name) && !is_followed(name));
    match unknown {
        Some((name, value)) => Err(NotModelled(format!(
            "the broker setting {name}={value} is not modelled"
        ))),
        None => Ok(()),
    }
}

/// The entities that a command names.
enum Entities {
    /// One topic, one broker, or the defaults of all brokers.
    One(Entity),
    /// All topics.
    Topics,
    /// All brokers, then their defaults.
    Brokers,
}

impl Entities {
    fn of(flags: &Configs) -> Result<Self, NotModelled> {
        let is_topic = flags.topic.is_some() || flags.entity_type.as_deref() == Some("topics");
        let name = flags
            .topic
            .as_ref()
            .or(flags.broker.as_ref())
            .or(flags.entity_name.as_ref());
        Ok(match (name, is_topic) {
            (Some(topic), true) => Self::One(Entity::Topic(topic.clone())),
            (Some(id), false) => {
                let id = id
                    .parse()
                    .map_err(|_| NotModelled(format!("kafka-configs: `{id}` is no broker")))?;
                Self::One(Entity::Broker(id))
            }
            (None, false) if flags.entity_default || flags.broker_defaults => Self::One(Entity::BrokerDefault),
            (None, _) if flags.alter => {
                return Err(NotModelled(
                    "kafka-configs --alter needs --entity-name or --entity-default".to_owned(),
                ));
            }
            (None, true) => Self::Topics,
            (None, false) => Self::Brokers,
        })
    }
}

/// Returns the settings that a command adds.
fn added(flags: &Configs) -> Vec<(String, String)> {
    flags
        .add_config_file
        .iter()
        .chain(&flags.add_config)
        .flatten()
        .cloned()
        .collect()
}

/// Checks that a command names an entity, and that the model has its settings.
pub(super) fn check_flags(flags: &Configs) -> Result<(), NotModelled> {
    match Entities::of(flags)? {
        Entities::One(entity) => check(&entity, &added(flags)),
        Entities::Topics | Entities::Brokers => Ok(()),
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// `kafka-configs`. Its errors repeat the `arguments`.
    pub(crate) fn configs(
        &mut self,
        flags: &Configs,
        arguments: &str,
        asked: BrokerId,
    ) -> Result<ToolOutput, NotModelled> {
        let listing = if flags.all { Listing::All } else { Listing::Dynamic };
        Ok(match Entities::of(flags)? {
            Entities::One(entity) if flags.alter => {
                self.alter_configs(&entity, (&added(flags), &flags.delete_config), arguments)
            }
            entities => self.describe_configs(asked, (&entities, listing), arguments),
        })
    }

    /// `--alter`
    pub(crate) fn alter_configs(
        &mut self,
        entity: &Entity,
        (set, removed): (&[(String, String)], &[String]),
        arguments: &str,
    ) -> ToolOutput {
        let name = match entity {
            Entity::Topic(name) => Some(name.as_str()),
            Entity::Broker(_) | Entity::BrokerDefault => None,
        };
        if let Some(name) = name {
            if let Some((unknown, _)) = set.iter().find(|(name, _)| !is_topic_setting(name)) {
                let refusal = ConfigRefusal::UnknownTopicConfig {
                    name: unknown.clone(),
                    arguments: arguments.to_owned(),
                };
                return configs::alter(entity, Err(refusal));
            }
            if !self.has_topic(name) {
                return ToolOutput {
                    stdout: Vec::new(),
                    ..configs::unknown_topic(name, arguments)
                };
            }
        }
        self.update_files_of(name);
        let result = self.given.alter(entity, set, removed, arguments);
        if result.is_ok() {
            self.plan_upkeep();
            self.guide.configured(name, set);
            let config = self.timed.world.config();
            let names = set.iter().map(|(name, _)| name).chain(removed);
            if names.into_iter().any(|name| name == MIN_ISR) {
                let index = name.and_then(|name| topic(config, name));
                self.apply_setting(min_isr_order(config, &self.given, index));
            }
            self.follow_settings();
        }
        configs::alter(entity, result)
    }

    /// Sends the topics of the model their effective settings.
    pub(crate) fn follow_settings(&mut self) {
        for at in 0..self.timed.world.config().topics.len() {
            self.follow_settings_of(TopicIndex(at as u16));
        }
    }

    /// Sends one topic of the model its effective settings.
    pub(super) fn follow_settings_of(&mut self, topic: TopicIndex) {
        let name = &self.timed.world.config().topics[usize::from(topic.0)].name;
        let settings = holding(&self.given, name);
        let known = controlled(&self.timed.world).topic(topic);
        if known.is_some_and(|known| *known != settings) {
            self.apply_setting(Command::AlterTopic(topic, settings));
        }
    }

    fn live_brokers(&self) -> Vec<tools::BrokerId> {
        live(controlled(&self.timed.world)).collect()
    }

    /// `--describe`, with the response of the broker `asked`.
    fn describe_configs(
        &self,
        asked: BrokerId,
        (entities, listing): (&Entities, Listing),
        arguments: &str,
    ) -> ToolOutput {
        let listed: Vec<Entity> = match entities {
            Entities::One(Entity::Topic(name)) if !self.has_topic(name) => {
                return configs::unknown_topic(name, arguments);
            }
            Entities::One(Entity::Broker(id)) if !self.live_brokers().contains(id) => {
                return configs::unknown_broker(self.edition, *id, arguments);
            }
            Entities::One(entity) => vec![entity.clone()],
            Entities::Topics => {
                let existing = self.topic_names().collect();
                let listed = hash_map_order(existing, InitialTable::Default, |name: &String| string_hash(name));
                listed.into_iter().map(Entity::Topic).collect()
            }
            Entities::Brokers => {
                let brokers = self.live_brokers().into_iter().map(Entity::Broker);
                brokers.chain([Entity::BrokerDefault]).collect()
            }
        };
        let one = |entity: &Entity| {
            let settings = match listing {
                Listing::Dynamic => self.given.described(entity, asked),
                Listing::All => self.given.all(entity, asked),
            };
            configs::describe(entity, listing, &settings).stdout
        };
        ToolOutput::success(listed.iter().flat_map(one).collect())
    }

    /// Returns true if the tool waits for a broker that does not exist. The tool of 4.3 does not wait.
    pub(super) fn waits_for_broker(&self, flags: &Configs) -> bool {
        let is_missing =
            matches!(Entities::of(flags), Ok(Entities::One(Entity::Broker(id))) if !self.live_brokers().contains(&id));
        flags.describe && is_missing && self.edition.release() < Release::V4_3
    }
}
