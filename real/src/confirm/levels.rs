//! The acts that give a real cluster the feature levels of a trace.

use models::levels::{Feature, UpdateKind};
use models::message::upgrade::UpgradeCommand;
use sim_formats::scenario::levels::{parsed, release_of};
use sim_formats::scenario::schema::Scenario;
use sim_tools::command::Words;

use super::plan::{Act, METADATA_VERSION};

/// Returns the acts that lead from the levels of a new cluster to those that the scenario names.
pub(super) fn at_start(scenario: &Scenario) -> Result<Vec<Act>, String> {
    let defaults = release_of(&scenario.preset).default_levels();
    let mut acts = Vec::new();
    for (feature, level) in parsed(&scenario.features) {
        let default = defaults.get(feature);
        if level == default {
            continue;
        }
        if feature == Feature::Metadata {
            // The version decides the defaults of the other features.
            if scenario.features.len() > 1 {
                return Err("a plan with an older `metadata.version` cannot set other features".to_owned());
            }
            continue;
        }
        let kind = if level > default {
            UpdateKind::Upgrade
        } else {
            UpdateKind::Downgrade
        };
        acts.push(update(&[(feature, level)], kind));
    }
    Ok(acts)
}

/// Returns the setting that formats the disks of a plan with the `metadata.version` of a scenario.
pub(super) fn of_disks(scenario: &Scenario) -> Option<(String, String)> {
    let level = scenario.features.get(METADATA_VERSION)?;
    Some((METADATA_VERSION.to_owned(), level.to_string()))
}

/// Returns the act for a command of an upgrade.
pub(super) fn command(command: &UpgradeCommand) -> Result<Act, String> {
    match command {
        UpgradeCommand::UpdateFeatures(request) => Ok(update(&request.updates, request.kind)),
        UpgradeCommand::RestartAs(..)
        | UpgradeCommand::UnregisterBroker(_)
        | UpgradeCommand::UnregisterController(_)
        | UpgradeCommand::FormatStandalone(_) => Err(format!(
            "of the steps of an upgrade, only a change of feature levels can be forced, and not `{command}`"
        )),
    }
}

/// The tool asks the controller, because the relay holds the metadata of the brokers back.
fn update(levels: &[(Feature, u16)], kind: UpdateKind) -> Act {
    let verb = match kind {
        UpdateKind::Upgrade => "upgrade",
        UpdateKind::Downgrade | UpdateKind::UnsafeDowngrade => "downgrade",
    };
    // Below metadata.version 3.7, a controller refuses tools, so a broker has to forward the request.
    let (flag, address) = if levels.iter().any(|(feature, _)| *feature == Feature::Metadata) {
        ("--bootstrap-server", "localhost:9092")
    } else {
        ("--bootstrap-controller", "localhost:9093")
    };
    let mut words = Words::new("kafka-features", [flag, address, verb]);
    for (feature, level) in levels {
        words = words.with("--feature", format!("{feature}={level}"));
    }
    Act::Run(words.try_into().expect("these are flags of the tool"))
}
