//! The topics that a cluster does not have yet, and that its settings imply: Kafka's own, and one with the defaults.

use models::config::TRANSACTION_STATE;
use models::rules::release_named;
use sim_formats::build::{Refusal, layout};
use sim_formats::internal_topics::GROUP_OFFSETS;
use sim_formats::scenario::schema::{Scenario, Topic};
use sim_tools::tools::view::{MIN_INSYNC_REPLICAS, TopicView};

/// The name of the topic that stands for all which get the defaults of the brokers.
pub const NEW_TOPIC: &str = "new-topic";

/// A topic that Kafka creates for its first client, and the settings that shape it.
struct Internal {
    name: &'static str,
    clients: &'static str,
    partitions: &'static str,
    replicas: &'static str,
    min_isr: &'static str,
}

const INTERNAL: [Internal; 2] = [
    Internal {
        name: GROUP_OFFSETS,
        clients: "consumer groups",
        partitions: "offsets.topic.num.partitions",
        replicas: "offsets.topic.replication.factor",
        min_isr: MIN_INSYNC_REPLICAS,
    },
    Internal {
        name: TRANSACTION_STATE,
        clients: "transactions",
        partitions: "transaction.state.log.num.partitions",
        replicas: "transaction.state.log.replication.factor",
        min_isr: "transaction.state.log.min.isr",
    },
];

/// The implied topics, placed on the running brokers.
#[derive(Clone, Debug, Default)]
pub struct Implied {
    pub topics: Vec<TopicView>,
    /// A sentence for each topic that Kafka could not create.
    pub problems: Vec<String>,
}

/// Returns the topics that `base` implies beside the `existing` ones.
///
/// A scenario that has topics, and neither a deployment nor a setting of an internal topic, describes only these topics.
///
/// # Errors
/// If the replicas cannot be placed.
pub fn implied(base: &Scenario, existing: &[TopicView]) -> Result<Implied, Refusal> {
    let is_set = |topic: &Internal| {
        [topic.partitions, topic.replicas]
            .iter()
            .any(|name| base.settings.contains_key(*name))
    };
    let is_whole_cluster = existing.is_empty() || !base.deployment.is_empty() || INTERNAL.iter().any(is_set);
    let mut placed = base.clone();
    placed
        .brokers
        .retain(|id| base.state.offline().all(|other| other != *id));
    (placed.topics, placed.state, placed.script) = Default::default();
    let (brokers, mut problems) = (placed.brokers.len() as u32, Vec::new());
    let number = |name: &str| {
        base.number::<u32>(name)
            .or_else(|| base.default_of(name)?.parse().ok())
            .unwrap_or(1)
    };
    let mut add = |name: &str, (setting, clients): (&str, &str), partitions: u32, min_isr: &str| {
        let replicas = number(setting);
        if replicas > brokers {
            return problems.push(format!(
                "{name} cannot be created, so {clients} do not work: {setting} is {replicas}, and fewer brokers run."
            ));
        }
        let mut topic = Topic::new(name, [[0; 0]; 0]).with(MIN_INSYNC_REPLICAS, i64::from(number(min_isr)));
        (topic.assignment, topic.partitions, topic.replication) = (None, Some(partitions), Some(replicas));
        placed.topics.push(topic);
    };
    if existing.iter().all(|topic| topic.name.starts_with("__")) {
        // Later topics can have their partitions on any broker.
        add(
            NEW_TOPIC,
            ("default.replication.factor", "topics with the defaults"),
            brokers,
            MIN_INSYNC_REPLICAS,
        );
    }
    let is_missing = |topic: &&Internal| is_whole_cluster && existing.iter().all(|other| other.name != topic.name);
    let has_transactions = release_named(&base.preset).is_none_or(|(_, version)| version >= (0, 11));
    let is_known = |topic: &&Internal| has_transactions || topic.name != TRANSACTION_STATE;
    for topic in INTERNAL.iter().filter(is_missing).filter(is_known) {
        add(
            topic.name,
            (topic.replicas, topic.clients),
            number(topic.partitions),
            topic.min_isr,
        );
    }
    let topics = if placed.topics.is_empty() {
        Vec::new()
    } else {
        layout(&placed)?
    };
    Ok(Implied { topics, problems })
}
