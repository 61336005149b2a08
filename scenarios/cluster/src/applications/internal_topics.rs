//! Creates `__consumer_offsets` and `__transaction_state` when a client uses them for the first time.

use models::config::TRANSACTION_STATE;
use models::message::Command;
use sim_formats::build::MIN_ISR;
use sim_formats::internal_topics::{COORDINATOR, GROUP_OFFSETS};
use sim_formats::names::topic;

use super::context::ApplicationContext;
use crate::context::Context;
use crate::execution::NotModelled;
use crate::growth;
use crate::metadata::has_topic;

/// The settings of `__consumer_offsets`. Kafka: `GroupCoordinatorService.groupMetadataTopicConfigs`.
const OFFSETS_SETTINGS: [(&str, &str); 3] = [
    ("compression.type", "producer"),
    ("cleanup.policy", "compact"),
    ("segment.bytes", "104857600"),
];

/// The settings of `__transaction_state`. Kafka: `TransactionCoordinator.transactionStateTopicConfigs`.
const STATE_SETTINGS: [(&str, &str); 4] = [
    ("compression.type", "uncompressed"),
    ("cleanup.policy", "compact"),
    ("segment.bytes", "104857600"),
    ("unclean.leader.election.enable", "false"),
];

/// Creates `__consumer_offsets` if a client uses it for the first time.
pub(crate) fn create_offsets_topic(context: &mut dyn ApplicationContext<'_>) -> Result<(), NotModelled> {
    growth::reserve_internal_topic(context, GROUP_OFFSETS)?;
    if context.choices().setup().is_some() {
        growth::find_or_add_producer(context, COORDINATOR, false)?;
    }
    if lacks_brokers(context, GROUP_OFFSETS, "offsets.topic.replication.factor")
        || create_internal(context, GROUP_OFFSETS, &OFFSETS_SETTINGS)
    {
        Ok(())
    } else {
        Err(NotModelled("this cluster has no consumer groups".to_owned()))
    }
}

/// Creates `__transaction_state` if a client uses it for the first time. Returns false if the cluster cannot have it.
pub(crate) fn create_state_topic(context: &mut dyn ApplicationContext<'_>) -> bool {
    let config = context.world().config();
    let Some(index) = topic(config, TRANSACTION_STATE) else {
        return false;
    };
    let min_isr = config.topics[usize::from(index.0)].settings.min_isr.to_string();
    let settings = STATE_SETTINGS.into_iter().chain([(MIN_ISR, min_isr.as_str())]);
    lacks_brokers(context, TRANSACTION_STATE, "transaction.state.log.replication.factor")
        || create_internal(context, TRANSACTION_STATE, &settings.collect::<Vec<_>>())
}

/// Creates a topic of a coordinator, if a client uses it for the first time. Returns false if the cluster cannot have it.
fn create_internal(context: &mut dyn ApplicationContext<'_>, name: &str, settings: &[(&str, &str)]) -> bool {
    let Some(index) = topic(context.world().config(), name) else {
        return false;
    };
    if !has_topic(context.world(), name) {
        context.request_controller(Command::CreateTopic(index));
        let owned = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
        let settings: Vec<(String, String)> = settings.iter().map(owned).collect();
        context.observer_mut().on_settings_changed(Some(name), &settings);
        context.configs_mut().create(name, settings.into_iter().collect());
        context.log_manager().schedule_tasks();
    }
    true
}

/// Returns true, and notes it, if a topic of a coordinator needs more replicas than the cluster has brokers. Its clients then wait.
///
/// Differs from Kafka: in the script of a scenario, an internal topic that needs more replicas than there are brokers
/// gets one on each broker. Kafka cannot create such a topic, and neither can the shell.
fn lacks_brokers(context: &mut dyn Context<'_>, topic: &str, setting: &str) -> bool {
    let session = context
        .choices()
        .setup()
        .filter(|(_, scenario)| scenario.script.is_empty());
    let planned = session.map(|(_, scenario)| scenario.number(setting));
    let given = || context.settings().configs().of_file(setting)?.parse().ok();
    let wanted = planned.flatten().or_else(given).unwrap_or(3);
    let brokers = context.world().config().brokers.len();
    if has_topic(context.world(), topic) || brokers >= wanted as usize {
        return false;
    }
    let text = match planned {
        Some(_) => format!(
            "{topic} needs {wanted} brokers, so clients wait for a coordinator: start with --set {setting}={brokers}"
        ),
        None => format!(
            "{topic} gets fewer than {wanted} replicas; on a real cluster clients wait until {setting} is lower"
        ),
    };
    if planned.is_some() {
        context.notes_mut().note(&text);
    }
    context.note(text);
    planned.is_some()
}
