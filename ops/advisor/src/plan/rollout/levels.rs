//! The steps that raise and lower feature levels. The decision of the simulated controller checks each of them.

use models::levels::{Feature, Levels, Members, Reason, Refusal, Release, UpdateKind, check_update, metadata_version};
use models::terms::ids::ControllerId;
use sim_core::words::{joined, prose_list};
use sim_tools::tools::view::MIN_INSYNC_REPLICAS;

use super::evidence::{Evidence, Role};
use super::procedure::OperatorStep;

/// Returns the levels that decide about replication, in words.
pub fn summary(levels: &Levels) -> String {
    let version = Feature::Metadata.level_name(levels.get(Feature::Metadata));
    let elr = if levels.get(Feature::Elr) > 0 { "on" } else { "off" };
    format!("metadata.version is {version}, ELR is {elr}")
}

/// Returns the oldest release that supports these levels.
pub(super) fn oldest_release(levels: &Levels) -> Release {
    Release::ALL
        .into_iter()
        .find(|release| release.supports(levels))
        .unwrap_or(Release::NEWEST)
}

/// Returns the steps to the levels of a new cluster of `target`, and marks the one that ends the way back to `earlier`.
///
/// They avoid `--release-version`, because it also turns ELR on and raises `kraft.version`, which never falls again.
pub(super) fn raise(
    evidence: &Evidence,
    mut levels: Levels,
    target: Release,
    mut earlier: Option<Release>,
) -> Vec<OperatorStep> {
    let wanted = target.default_levels();
    let of_coordinators = [Feature::Group, Feature::Share, Feature::Streams, Feature::Transaction];
    let stages: [(_, &[Feature], _); 3] = [
        (
            "raise-metadata-version",
            &[Feature::Metadata],
            "The dry run names a node whose registration still has an old release, such as a broker that was removed.",
        ),
        (
            "raise-features",
            &of_coordinators,
            "This is optional: it lets clients use the newer protocols.",
        ),
        (
            "enable-elr",
            &[Feature::Elr],
            "This is optional: it turns eligible leader replicas on, which have known bugs (`sim list bugs`).",
        ),
    ];
    let mut steps = Vec::new();
    for (name, features, detail) in stages {
        let missing = features
            .iter()
            .filter(|feature| levels.get(**feature) < wanted.get(**feature));
        let updates: Vec<(Feature, u16)> = missing.map(|feature| (*feature, wanted.get(*feature))).collect();
        if updates.is_empty() {
            continue;
        }
        if features == [Feature::Elr] {
            steps.extend(keep_min_isr(evidence));
        }
        levels = decide(&levels, target, &updates, UpdateKind::Upgrade).expect("a release supports its own levels");
        let command = command("upgrade", &updates);
        let mut step = OperatorStep::new(name, format!("Raise {}.", changes(&updates)), detail);
        if features == [Feature::Metadata] {
            step = step.run(format!("{command} --dry-run"));
        }
        step.is_final = earlier
            .take_if(|earlier| lower(levels, target, *earlier).is_err())
            .is_some();
        steps.push(step.run(command));
    }
    steps
}

/// Returns the steps after which `earlier` supports the levels, or else the reason why a controller of `running` refuses one.
pub(super) fn lower(mut levels: Levels, running: Release, earlier: Release) -> Result<Vec<OperatorStep>, String> {
    let updates = earlier
        .unsupported(&levels)
        .map(|feature| (feature, earlier.range(feature).unwrap_or_default().max));
    // Other features depend on the metadata version, so it falls last.
    let (version, others): (Vec<_>, Vec<_>) = updates.partition(|(feature, _)| *feature == Feature::Metadata);
    let mut steps = Vec::new();
    for updates in [others, version].iter().filter(|updates| !updates.is_empty()) {
        levels = decide(&levels, running, updates, UpdateKind::Downgrade).map_err(|refusal| {
            if let Reason::RecordsChanged(current, _) = refusal.reason {
                let version = Feature::Metadata.level_name(metadata_version::lowest_reachable(current));
                format!("metadata.version {version} has changed the records of the metadata log")
            } else {
                format!("{} cannot be lowered", refusal.feature)
            }
        })?;
        steps.push(
            OperatorStep::new("lower-levels", format!("Lower {}.", changes(updates)), "")
                .run(command("downgrade", updates)),
        );
    }
    Ok(steps)
}

/// Returns the decision of the controller when all nodes run one release.
fn decide(levels: &Levels, running: Release, updates: &[(Feature, u16)], kind: UpdateKind) -> Result<Levels, Refusal> {
    let members = Members {
        active: (ControllerId(0), running),
        brokers: Vec::new(),
        controllers: Vec::new(),
        listed_voters: Vec::new(),
    };
    check_update(levels, &members, updates, kind)
}

fn changes(updates: &[(Feature, u16)]) -> String {
    prose_list(
        updates
            .iter()
            .map(|(feature, level)| format!("{feature} to {}", feature.level_name(*level))),
        "and",
    )
}

fn command(verb: &str, updates: &[(Feature, u16)]) -> String {
    let flag = |(feature, level): &(Feature, u16)| {
        if *feature == Feature::Metadata {
            format!("--metadata {}", feature.level_name(*level))
        } else {
            format!("--feature {feature}={level}")
        }
    };
    format!(
        "kafka-features.sh --bootstrap-server HOST:PORT {verb} {}",
        joined(updates.iter().map(flag), " ")
    )
}

/// Returns the step that keeps the brokers' `min.insync.replicas` when ELR is turned on, unless all nodes have the same.
///
/// Kafka: `ConfigurationControlManager.maybeGenerateElrSafetyRecords`.
fn keep_min_isr(evidence: &Evidence) -> Option<OperatorStep> {
    let roles = [Role::Broker, Role::Controller];
    let [brokers, controllers] = roles.map(|role| evidence.values(role, MIN_INSYNC_REPLICAS, "1"));
    let has_all_files = roles
        .iter()
        .all(|role| evidence.select(*role, |node| node.mode.is_none()).is_none());
    if has_all_files && brokers.len() == 1 && brokers == controllers {
        return None;
    }
    let value = brokers
        .iter()
        .max_by_key(|value| value.parse::<u32>().ok())
        .unwrap_or(&"N");
    let own = if has_all_files {
        format!("which is {}", prose_list(&controllers, "or"))
    } else {
        "or by 1".to_owned()
    };
    let action =
        format!("Make the brokers' min.insync.replicas={value} the default of the cluster, unless it has one.");
    let detail = format!("Otherwise ELR replaces it by the value of the active controller, {own}.");
    Some(OperatorStep::new("keep-min-isr", action, detail).run(format!(
        "kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type brokers --entity-default \
         --add-config min.insync.replicas={value}"
    )))
}
