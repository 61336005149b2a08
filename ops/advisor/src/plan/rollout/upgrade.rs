//! Plans an upgrade: first the programs of all nodes, then the levels that turn their new rules on.

use models::levels::{Feature, Levels, Release, metadata_version};
use models::state::migration::MigrationState;
use models::terms::migration::Mode;
use sim_core::words::{joined, prose_list};

use super::evidence::{Evidence, Member, Role, Selection};
use super::procedure::{OperatorStep, Procedure, WayBack};
use super::{health, levels, protocol};

/// Returns the plan of an upgrade to `target`, or else to the newest release that a node runs.
pub fn upgrade(evidence: &Evidence, target: Option<Release>) -> Procedure {
    let mut plan = Procedure {
        assumed: evidence.assumed.clone(),
        ..Procedure::default()
    };
    plan.set_way_back(WayBack::Unknown, "the input does not decide it");
    let releases = evidence.releases();
    plan.state = if releases.is_empty() {
        "nodes run an unknown release".to_owned()
    } else {
        format!("nodes run {}", prose_list(&releases, "and"))
    };
    let has_mode = |mode| evidence.nodes.values().any(|node| node.mode == Some(mode));
    let is_migrating = match evidence.migration_state {
        Some(state) => state != MigrationState::PostMigration && !evidence.quorum.is_stopped,
        None => has_mode(Mode::Hybrid) || has_mode(Mode::ZooKeeper) && has_mode(Mode::Kraft),
    };
    let newest = releases.last().copied();
    match target.or(newest) {
        _ if is_migrating => {
            plan.problems
                .push("a migration to KRaft is in progress, during which no level can change".to_owned());
            plan.steps.push(OperatorStep::new(
                "migrate",
                "Finish the migration, or roll it back.",
                "`sim plan migration` has the steps.",
            ));
        }
        None => plan.ask(
            "which releases the nodes run, and which one they get",
            "`--running RELEASE` and `--to RELEASE`",
        ),
        Some(_) if newest > Some(Release::NEWEST) => plan.ask(
            format!("the levels of releases after {}", Release::NEWEST),
            "`--running ID=RELEASE` if the tag of an image is no release of Kafka",
        ),
        Some(target) if newest > Some(target) => plan.problems.push(format!(
            "a node runs a later release than {target}: without `--to`, the plan shows the way back"
        )),
        Some(target) => {
            let has_sessions = evidence.znodes.brokers.as_ref().is_some_and(|ids| !ids.is_empty());
            let is_before_kraft =
                !has_mode(Mode::Kraft) && releases.first().is_some_and(|oldest| *oldest < Release::ALL[0]);
            if has_mode(Mode::ZooKeeper) || has_sessions || is_before_kraft {
                protocol::plan(evidence, target, &mut plan);
            } else {
                with_kraft(evidence, target, &mut plan);
            }
            health::check(evidence, &mut plan);
            if !plan.steps.is_empty() {
                plan.assumed.push(format!(
                    "Java, clients and settings suit {target}: see Kafka's upgrade notes"
                ));
            }
        }
    }
    plan
}

fn with_kraft(evidence: &Evidence, target: Release, plan: &mut Procedure) {
    if target < Release::ALL[0] {
        return plan
            .problems
            .push("a cluster with KRaft can change its levels only from 3.3 on".to_owned());
    }
    for name in &evidence.foreign_features {
        plan.ask(
            format!("which releases support the feature {name}"),
            "the steps of its vendor to this plan",
        );
    }
    let is_behind = |node: &Member| evidence.release(node) != Some(target);
    let Some(levels) = evidence.levels else {
        plan.ask(
            "which feature levels are finalized",
            "the output of `kafka-features.sh describe`",
        );
        ask_releases(evidence, plan);
        plan.steps.extend(rolls(evidence, target, is_behind));
        let detail = "The current levels decide the commands, and which of them ends the way back.";
        return plan.steps.push(OperatorStep::new(
            "raise-levels",
            format!("Raise the feature levels to those of {target}."),
            detail,
        ));
    };
    plan.state += &format!(", {}; the target is {target}", levels::summary(&levels));
    if let Some(problem) = contradiction(evidence, &levels, target) {
        return plan.problems.push(problem);
    }
    // No node can run with a release that lacks a finalized level.
    if levels::oldest_release(&levels) < target || evidence.releases().first() < Some(&target) {
        ask_releases(evidence, plan);
        plan.steps.extend(rolls(evidence, target, is_behind));
    }
    let earlier = way_back(evidence, &levels, target, plan);
    plan.steps.extend(levels::raise(evidence, levels, target, earlier));
}

/// Says why the nodes cannot run with the finalized levels, or why the inputs cannot all be true.
fn contradiction(evidence: &Evidence, levels: &Levels, target: Release) -> Option<String> {
    if target.major >= 4 && levels.get(Feature::Metadata) < metadata_version::MINIMUM {
        return Some(format!(
            "{target} needs metadata.version 3.3-IV3 or later: upgrade with `--to 3.9` first"
        ));
    }
    for release in evidence.releases().range(Release::ALL[0]..) {
        if let Some(feature) = release.unsupported(levels).next() {
            let level = feature.level_name(levels.get(feature));
            let oldest = levels::oldest_release(levels);
            return Some(format!(
                "a node of {release} cannot join, because {feature} is {level}: start it with {oldest} or later"
            ));
        }
    }
    let may_run = |release: Release| {
        [Role::Broker, Role::Controller].into_iter().any(|role| {
            evidence
                .select(role, |node| evidence.release(node).is_none_or(|own| own == release))
                .is_some()
        })
    };
    let stranger = evidence.responding.iter().find(|release| !may_run(**release))?;
    Some(format!(
        "a node of {stranger} has described the features, but no node has that release in the other inputs"
    ))
}

fn ask_releases(evidence: &Evidence, plan: &mut Procedure) {
    let is_open = |node: &Member| evidence.release(node).is_none();
    let controllers = evidence.select(Role::Controller, |node| is_open(node) && !node.is_broker);
    let brokers = evidence.select(Role::Broker, is_open);
    let open: Vec<Selection> = controllers.into_iter().chain(brokers).collect();
    if !open.is_empty() {
        plan.ask(
            format!("the release of {}", joined(open, ", and of ")),
            "`--running RELEASE` or `--running ID=RELEASE`",
        );
    }
}

/// Returns the restarts that give a release to the nodes that fit. A combined node restarts once, as a broker.
fn rolls(evidence: &Evidence, release: Release, fits: impl Fn(&Member) -> bool) -> Vec<OperatorStep> {
    let how = format!("with {release}");
    let mut steps = Vec::new();
    if let Some(nodes) = evidence.select(Role::Controller, |node| !node.is_broker && fits(node)) {
        steps.push(nodes.restart("restart-controllers", &how, ""));
    }
    if let Some(nodes) = evidence.select(Role::Broker, fits) {
        let has_voter = nodes.ids.iter().any(|id| evidence.nodes[id].is_controller);
        let detail = if has_voter {
            "A node that is also a controller must have caught up with the quorum before the next one stops."
        } else {
            ""
        };
        steps.push(nodes.restart("restart-brokers", &how, detail));
    }
    steps
}

/// Decides the way back, and returns the release that it leads to.
fn way_back(evidence: &Evidence, levels: &Levels, target: Release, plan: &mut Procedure) -> Option<Release> {
    let oldest_running = evidence.releases().first().copied().filter(|release| *release < target);
    let supporting = Some(levels::oldest_release(levels)).filter(|release| *release < target);
    let predecessor = Release::ALL.into_iter().rfind(|release| *release < target);
    let Some(earlier) = oldest_running
        .or(supporting)
        .or(predecessor)
        .filter(|release| *release >= Release::ALL[0])
    else {
        plan.set_way_back(
            WayBack::Closed,
            "releases before 3.3 do not support a downgrade with KRaft",
        );
        return None;
    };
    match levels::lower(*levels, target, earlier) {
        Err(reason) => {
            plan.set_way_back(
                WayBack::Closed,
                format!("{earlier} cannot run any more, because {reason}"),
            );
            return None;
        }
        Ok(steps) if steps.is_empty() => {
            plan.set_way_back(WayBack::Open, format!("{earlier} supports all finalized levels"))
        }
        Ok(steps) => {
            plan.set_way_back(
                WayBack::Open,
                format!("the controller permits lowering the levels to those of {earlier}"),
            );
            plan.assumed.push(format!(
                "{earlier} can read what the newer features have written to internal topics"
            ));
            plan.steps_back = steps;
        }
    }
    let may_be_later = |node: &Member| evidence.release(node).is_none_or(|release| release > earlier);
    plan.steps_back
        .extend(rolls(evidence, earlier, may_be_later).into_iter().rev());
    Some(earlier)
}
