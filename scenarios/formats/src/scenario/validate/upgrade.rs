//! Validates feature levels, the releases of nodes, and the commands that change them.

use std::collections::BTreeMap;

use models::levels::gates::open_gates;
use models::levels::{Feature, Release, metadata_version};
use models::terms::migration::{Mode, Step};
use sim_core::words::truncated_list;
use sim_text::input::path::Path;
use sim_text::input::spelling::Listing;
use sim_tools::ids::NodeId;

use super::{Finding, Judge, error, warning};
use crate::scenario::config_value::ConfigValue;
use crate::scenario::event::AdminCommand;
use crate::scenario::levels::{AUTO_JOIN, parsed, release_of};
use crate::scenario::nodes::has_quorum;
use crate::scenario::schema::Control;

const NEEDS_KRAFT: &str = "releases and feature levels can change only with KRaft, and this cluster has ZooKeeper";
const NEEDS_MIGRATION: &str = "a node can change its mode only in a scenario with `migration`";

pub(super) fn check(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    let scenario = judge.scenario;
    if matches!(scenario.control, Control::ZooKeeper { .. }) {
        let fields = [
            ("features", &scenario.features),
            ("controller_settings", &scenario.controller_settings),
        ];
        let given = fields.into_iter().filter(|(_, values)| !values.is_empty());
        return findings
            .extend(given.map(|(name, _)| error(Path::field(name), format!("`{name}` needs a cluster with KRaft"))));
    }
    let before = findings.len();
    names(judge, &scenario.features, &Path::field("features"), findings);
    if findings.len() == before {
        findings.extend(
            parsed(&scenario.features)
                .into_iter()
                .filter_map(|(feature, level)| finalized(judge, feature, level)),
        );
    }
    findings.extend(mixed_releases(judge));
    for (name, value) in &scenario.controller_settings {
        let path = Path::field("controller_settings").key(name);
        if name != "min.insync.replicas" {
            let finding = error(path, format!("controllers cannot have their own `{name}` here"));
            findings.push(
                finding
                    .help("only `min.insync.replicas` can differ; `settings` holds for all nodes")
                    .at_key(),
            );
        } else if value.to_string().parse::<std::num::NonZeroU8>().is_err() {
            findings.push(error(
                path,
                format!("`{name}` must be a number from 1 to 255, not `{value}`"),
            ));
        }
    }
    if scenario.has_auto_join()
        && (scenario.initial_controllers.is_empty() || release_of(&scenario.preset) < Release::new(4, 2))
    {
        let message = "auto-join has no effect until the controllers have Kafka 4.2 and `kraft.version` is 1";
        findings.push(warning(Path::field("settings").key(AUTO_JOIN), message));
    }
}

/// Checks the names of features and of their levels.
fn names(judge: &Judge<'_>, levels: &BTreeMap<String, ConfigValue>, path: &Path, findings: &mut Vec<Finding>) {
    for (name, value) in levels {
        let Some(feature) = Feature::parse(name) else {
            let unknown = judge.name(
                "feature",
                Listing::Here("features"),
                name,
                &Feature::ALL.map(Feature::name),
                path.key(name),
            );
            findings.extend(unknown.map(Finding::at_key));
            continue;
        };
        let range = Release::NEWEST.range(feature).unwrap_or_default();
        if !feature
            .parse_level(&value.to_string())
            .is_some_and(|level| range.contains(level))
        {
            let help = format!(
                "the levels are {} to {}",
                feature.level_name(range.min),
                feature.level_name(range.max)
            );
            findings.push(error(path.key(name), format!("`{name}` has no level `{value}`")).help(help));
        }
    }
}

/// Checks that a real cluster with these nodes can have a level.
fn finalized(judge: &Judge<'_>, feature: Feature, level: u16) -> Option<Finding> {
    let scenario = judge.scenario;
    let oldest = scenario.oldest_release();
    let required = feature.required_metadata_version(level);
    let problem = if !oldest.range(feature).unwrap_or_default().contains(level) {
        format!("a node of release {oldest} does not support it")
    } else if scenario.levels().get(Feature::Metadata) < required {
        format!("it needs metadata.version {}", metadata_version::name(required)?)
    } else if feature == Feature::Kraft
        && has_quorum(scenario)
        && (level == 0) != scenario.initial_controllers.is_empty()
    {
        "it is 1 with `initial_controllers`, and 0 without them".to_owned()
    } else {
        return None;
    };
    let message = format!("{feature} cannot be {}, because {problem}", feature.level_name(level));
    Some(error(Path::field("features").key(feature), message))
}

/// Warns if a preset has rules that the levels of an older node turn off.
fn mixed_releases(judge: &Judge<'_>) -> Option<Finding> {
    let scenario = judge.scenario;
    let oldest = scenario.oldest_release();
    let of_brokers = scenario
        .broker_presets
        .values()
        .filter_map(|preset| Release::parse(preset));
    let newest = of_brokers.max()?.max(release_of(&scenario.preset));
    let path = Path::field("broker_presets");
    if !scenario.initial_controllers.is_empty() && oldest.range(Feature::Kraft).is_none() {
        return Some(warning(
            path,
            format!("Kafka would refuse a node of {oldest}, because `initial_controllers` needs 3.9"),
        ));
    }
    let differs = open_gates(&oldest.default_levels()) != open_gates(&newest.default_levels());
    (differs && scenario.features.is_empty()).then(|| {
        let message = format!(
            "Kafka would refuse a node of {oldest} in a new cluster of {newest}, so this one has the levels of {oldest}"
        );
        warning(path, message).help(format!(
            "say so with `features: {{\"metadata.version\": \"{oldest}\"}}`"
        ))
    })
}

/// Checks a command of the fault budget that belongs to an upgrade.
pub(super) fn command(judge: &Judge<'_>, command: &AdminCommand, path: &Path, findings: &mut Vec<Finding>) {
    if let AdminCommand::RestartAs {
        node,
        release: None,
        mode,
    } = command
    {
        return findings.extend(change_of_mode(judge, *node, *mode, path));
    }
    if matches!(judge.scenario.control, Control::ZooKeeper { .. }) {
        return findings.push(error(path.clone(), NEEDS_KRAFT));
    }
    let what = format!("{path} names");
    match command {
        AdminCommand::RestartAs { mode: Some(_), .. } => findings.push(error(path.child("mode"), NEEDS_MIGRATION)),
        AdminCommand::RestartAs {
            node,
            release: Some(release),
            ..
        } => {
            findings.extend(judge.node(&what, *node, path.child("node")));
            if Release::parse(release).is_none() {
                let finding = error(
                    path.child("release"),
                    format!("there is no release `{release}` with KRaft"),
                );
                findings.push(finding.help(format!("the releases are {}", truncated_list(Release::ALL, usize::MAX))));
            }
        }
        AdminCommand::UpgradeFeatures { to } | AdminCommand::DowngradeFeatures { to } => {
            findings.extend(
                to.is_empty()
                    .then(|| error(path.child("to"), format!("{what} no feature"))),
            );
            names(judge, to, &path.child("to"), findings);
        }
        AdminCommand::Unregister { node } => findings.extend(judge.node(&what, *node, path.child("node"))),
        AdminCommand::FormatStandalone { .. } if judge.controllers().len() < 2 => {
            findings.push(error(
                path.clone(),
                "a second quorum needs a cluster with several controllers",
            ));
        }
        AdminCommand::FormatStandalone { controller } => {
            findings.extend(judge.controller(&what, *controller, path.child("controller")))
        }
        _ => {}
    }
}

/// Checks a `RestartAs` without a release.
fn change_of_mode(judge: &Judge<'_>, node: NodeId, mode: Option<Mode>, path: &Path) -> Option<Finding> {
    let Some(mode) = mode else {
        return Some(error(path.clone(), "`RestartAs` needs a `release` or a `mode`"));
    };
    let Some(migration) = &judge.scenario.migration else {
        return Some(error(path.child("mode"), NEEDS_MIGRATION));
    };
    let problem = migration.problem_of(&judge.scenario.brokers, Step::RestartAs { node, mode })?;
    Some(error(path.clone(), problem))
}
