//! Builds the releases and the levels of a scenario, and the commands that change them.

use std::collections::BTreeMap;

use models::config::{Config, Releases};
use models::levels::{Feature, Release, UpdateKind};
use models::message::Command;
use models::message::upgrade::{UpdateFeatures, UpgradeCommand};
use models::rules::Switch;
use models::terms::ids::{BrokerId, ControllerId, Node, TopicIndex};
use models::terms::migration::{MigrationCommand, Step};
use sim_tools::ids::NodeId;

use super::switches::switched;
use super::{MIN_ISR, Refusal};
use crate::names::topic as topic_index;
use crate::scenario::config_value::ConfigValue;
use crate::scenario::event::{AdminCommand, Event};
use crate::scenario::levels::{parsed, release_of};
use crate::scenario::schema::{Control, Scenario};

/// The switches of the scenario hold in each release.
pub(super) fn releases(scenario: &Scenario) -> Result<Releases, Refusal> {
    let first = release_of(&scenario.preset);
    let own = switched(scenario, &scenario.preset, "preset")?;
    let mut releases = Releases::new(first, |release| {
        if release == first {
            own
        } else {
            switched(scenario, &release.preset(), "preset").expect("each preset has the same switches")
        }
    });
    let brokers = scenario.broker_presets.iter();
    releases.brokers = brokers
        .filter_map(|(id, preset)| Some((*id, Release::parse(preset)?)))
        .collect();
    releases.levels = scenario.levels();
    if let Control::Kraft { controllers } = &scenario.control
        && let [only] = controllers[..]
    {
        releases.single_controller = ControllerId(only.0);
    }
    if scenario.has_auto_join() {
        releases.auto_join = Switch::On;
    }
    if scenario.fetches_last_tiered_offset() {
        releases.last_tiered_offset = Switch::On;
    }
    let of_controllers = scenario
        .controller_settings
        .get(MIN_ISR)
        .and_then(|value| value.to_string().parse().ok());
    releases.controller_min_isr = of_controllers.or_else(|| scenario.number(MIN_ISR)).unwrap_or(1);
    Ok(releases)
}

/// Returns the node of the model that stands for the process with this id.
pub fn process_node(config: &Config, node: NodeId) -> Node {
    if config.broker_ids().any(|id| id == BrokerId(node.0)) {
        Node::Broker(node)
    } else if config.has_quorum() {
        Node::Voter(ControllerId(node.0))
    } else {
        Node::Controller
    }
}

/// Returns the command of the model for a command of the budget that belongs to an upgrade.
pub(super) fn command(config: &Config, command: &AdminCommand) -> Option<Command> {
    let update = |to: &BTreeMap<String, ConfigValue>, kind| {
        let inherited_min_isr = config.releases.inherited_min_isr.clone();
        UpgradeCommand::UpdateFeatures(UpdateFeatures {
            updates: parsed(to),
            kind,
            inherited_min_isr,
        })
    };
    Some(Command::Upgrade(match command {
        &AdminCommand::RestartAs {
            node, mode: Some(mode), ..
        } => {
            return Some(Command::Migration(MigrationCommand::Typed(Step::RestartAs {
                node,
                mode,
            })));
        }
        AdminCommand::RestartAs { node, release, .. } => {
            UpgradeCommand::RestartAs(process_node(config, *node), Release::parse(release.as_ref()?)?)
        }
        AdminCommand::UpgradeFeatures { to } => update(to, UpdateKind::Upgrade),
        AdminCommand::DowngradeFeatures { to } => update(to, UpdateKind::Downgrade),
        AdminCommand::Unregister { node } => match process_node(config, *node) {
            Node::Broker(id) => UpgradeCommand::UnregisterBroker(id),
            _ => UpgradeCommand::UnregisterController(ControllerId(node.0)),
        },
        AdminCommand::FormatStandalone { controller } => UpgradeCommand::FormatStandalone(ControllerId(controller.0)),
        _ => return None,
    }))
}

/// Returns the topics whose `min.insync.replicas` changes when ELR is first turned on, each with its value until then.
pub(super) fn inherited_min_isr(scenario: &Scenario, config: &Config) -> Vec<(TopicIndex, u8)> {
    let of_brokers = scenario.number(MIN_ISR).unwrap_or(1);
    if config.releases.levels.get(Feature::Elr) > 0 || of_brokers == config.releases.controller_min_isr {
        return Vec::new();
    }
    let inheriting = scenario
        .all_topics()
        .filter(|topic| !topic.config.contains_key(MIN_ISR));
    inheriting
        .filter_map(|topic| Some((topic_index(config, &topic.name)?, of_brokers)))
        .collect()
}

/// Returns true if the script or the budget changes a release or a level.
pub(super) fn is_used(scenario: &Scenario) -> bool {
    let in_budget = |command: &AdminCommand| {
        matches!(
            command,
            AdminCommand::RestartAs { .. }
                | AdminCommand::UpgradeFeatures { .. }
                | AdminCommand::DowngradeFeatures { .. }
        )
    };
    let is_change =
        |line: &str| line.starts_with(".upgrade") || (line.contains("kafka-features") && !line.contains("describe"));
    let in_script = |event: &Event| matches!(event, Event::Run { command, .. } if is_change(command));
    !matches!(scenario.control, Control::ZooKeeper { .. })
        && (scenario.faults.admin.iter().any(in_budget) || scenario.events().any(in_script))
}
