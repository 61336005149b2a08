//! `kafka-features`, and the verbs of `kafka-cluster` that remove a registration.

use models::levels::{Feature, Reason, Refusal, Release, check_update};
use models::message::Command;
use models::message::upgrade::{UpdateFeatures, UpgradeCommand};
use models::terms::Code;
use models::terms::ids::{BrokerId, ControllerId, TopicIndex};
use sim_formats::build::MIN_ISR;
use sim_tools::command::tools::features::{FeatureVerb, Features};
use sim_tools::tools::configs::Entity;
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::{KafkaRelease, features};

use super::quorum::metadata_offset;
use super::session::OperatorContext;
use crate::execution::{Executed, NoOutput, NotModelled};
use crate::state::{controlled, quorum_leader};

/// `kafka-features`
pub(crate) fn run_features(context: &mut dyn OperatorContext<'_>, flags: &Features, asked: BrokerId) -> Executed {
    if flags.verb == FeatureVerb::Describe {
        return Ok(describe(context, asked));
    }
    if context.world().config().has_zookeeper() {
        return Err(NotModelled("feature levels can change only with KRaft".to_owned()).into());
    }
    let updates = match flags.updates() {
        Ok(updates) => updates,
        Err(message) => return Ok(ToolOutput::failure(Vec::new(), vec![message])),
    };
    let refusal = update(context, flags, &updates)?;
    let is_atomic = controlled(context.world()).active_release(context.world().config()) >= Release::new(4, 0);
    let prefix = if is_atomic {
        "The update failed for all features since the following feature had an error: "
    } else {
        ""
    };
    let error = refusal.map(|refusal| format!("{prefix}{refusal}"));
    let lines = updates
        .iter()
        .map(|(feature, level)| flags.line(*feature, *level, error.as_deref()))
        .collect();
    Ok(match error {
        None => ToolOutput::success(lines),
        Some(_) => ToolOutput::failure(
            lines,
            vec![format!("{0} out of {0} operation(s) failed.", updates.len())],
        ),
    })
}

/// Whether the brokers run a later release than the last one whose tools were recorded. The recorded feature levels are then outdated.
pub(super) fn is_newer_than_tools(context: &dyn OperatorContext<'_>) -> bool {
    context.settings().version() > KafkaRelease::NEWEST.release().version()
}

/// Prints the ranges of the broker that responds, and the levels of the cluster.
fn describe(context: &dyn OperatorContext<'_>, asked: BrokerId) -> ToolOutput {
    let (config, cluster) = (context.world().config(), controlled(context.world()));
    let (release, levels) = (cluster.release_of(config, asked), cluster.levels(config));
    let epoch = metadata_offset(context.world());
    // A new cluster has the release of its tools, which need not be that of a preset.
    let is_new = release == config.releases.release && levels.with(Feature::Kraft, 0) == release.default_levels();
    if is_new && !is_newer_than_tools(context) {
        return features::describe(context.settings().release(), epoch, levels.get(Feature::Kraft));
    }
    features::describe_levels(release, &levels, epoch)
}

/// Sends the request, unless it is a dry run. The response of the model has only a code, so the refusal is derived before.
fn update(
    context: &mut dyn OperatorContext<'_>,
    flags: &Features,
    updates: &[(Feature, u16)],
) -> Result<Option<Refusal>, NoOutput> {
    let (config, cluster) = (context.world().shared_config(), controlled(context.world()));
    let active = quorum_leader(context.world()).map_or(config.releases.single_controller, |id| ControllerId(id.0));
    let before = cluster.levels(&config);
    let checked = check_update(&before, &cluster.members(&config, active), updates, flags.kind());
    let (Ok(after), false) = (checked, flags.dry_run) else {
        return Ok(checked.err());
    };
    let changes = |feature| before.get(feature) != after.get(feature);
    let request = UpdateFeatures {
        updates: updates.to_vec(),
        kind: flags.kind(),
        inherited_min_isr: inherited_min_isr(context),
    };
    let enables_elr = request.enables(Feature::Elr);
    match send(context, UpgradeCommand::UpdateFeatures(request))? {
        Ok(()) => {}
        Err(_) if changes(Feature::Kraft) => {
            return Ok(Some(Refusal {
                feature: Feature::Kraft,
                level: after.get(Feature::Kraft),
                reason: Reason::VoterUnknown,
            }));
        }
        Err(code) => return Err(NoOutput::Failed(code)),
    }
    if enables_elr {
        context.configs_mut().enable_elr(config.releases.controller_min_isr);
    } else if changes(Feature::Elr) {
        context.configs_mut().disable_elr();
    }
    if changes(Feature::Group) || changes(Feature::Transaction) {
        context
            .notes_mut()
            .note_once("groups and transactions keep the protocols of the release, whatever their levels are");
    }
    Ok(None)
}

/// Returns the topics without a dynamic `min.insync.replicas`, each with the value in the files of the brokers.
fn inherited_min_isr(context: &dyn OperatorContext<'_>) -> Vec<(TopicIndex, u8)> {
    let configs = context.settings().configs();
    let is_set = |entity| configs.of(&entity).is_some_and(|set| set.contains_key(MIN_ISR));
    let of_files = configs
        .of_file(MIN_ISR)
        .and_then(|value| value.parse().ok())
        .unwrap_or(1);
    let topics = (0..).map(TopicIndex).zip(&context.world().config().topics);
    let inheriting =
        topics.filter(|(_, topic)| !is_set(Entity::BrokerDefault) && !is_set(Entity::Topic(topic.name.clone())));
    inheriting.map(|(index, _)| (index, of_files)).collect()
}

/// `kafka-cluster unregister` and `unregister-controller`. Kafka: `ClusterTool`.
pub(super) fn unregister(context: &mut dyn OperatorContext<'_>, id: BrokerId, command: UpgradeCommand) -> Executed {
    let role = if matches!(command, UpgradeCommand::UnregisterBroker(_)) {
        "Broker"
    } else {
        "Controller"
    };
    let line = match send(context, command)? {
        Ok(()) => format!("{role} {id} is no longer registered."),
        Err(Code::UnsupportedVersion) => format!(
            "The target cluster does not support the {} unregistration API.",
            role.to_lowercase()
        ),
        Err(_) => {
            let class = format!("org.apache.kafka.common.errors.{role}IdNotRegisteredException");
            let error = format!("{class}: {role} ID {id} is not currently registered");
            return Ok(ToolOutput::failure(Vec::new(), vec![error]));
        }
    };
    Ok(ToolOutput::success(vec![line]))
}

fn send(context: &mut dyn OperatorContext<'_>, command: UpgradeCommand) -> Result<Result<(), Code>, NoOutput> {
    context
        .request_controller(Command::Upgrade(command))
        .ok_or(NoOutput::Unanswered)
}
