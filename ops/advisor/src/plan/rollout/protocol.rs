//! Plans the upgrade of a cluster with ZooKeeper, in which `inter.broker.protocol.version` takes the place of the levels.

use models::levels::Release;
use sim_formats::preset::INTER_BROKER_PROTOCOL;

use super::configured::of_version;
use super::evidence::{Evidence, Member, Role};
use super::procedure::{OperatorStep, Procedure, WayBack};

/// The last release with ZooKeeper, and so with the migration.
pub(super) const BRIDGE: Release = Release::new(3, 9);

/// Returns the release whose protocol a broker uses. Without the setting, that is its own.
pub(super) fn protocol(evidence: &Evidence, node: &Member) -> Option<Release> {
    match node.get(INTER_BROKER_PROTOCOL) {
        Some(version) => of_version(version),
        None => node.mode.and(evidence.release(node)),
    }
}

/// Adds the two rolling restarts of Kafka's upgrade guide.
pub(super) fn plan(evidence: &Evidence, wanted: Release, plan: &mut Procedure) {
    let target = wanted.min(BRIDGE);
    plan.state += &format!(" with ZooKeeper; the target is {wanted}");
    if evidence.releases().last() > Some(&BRIDGE) {
        return plan
            .problems
            .push("releases from 4.0 on do not start with ZooKeeper: start those brokers with 3.9".to_owned());
    }
    let brokers = |fits: &dyn Fn(&Member) -> bool| evidence.select(Role::Broker, fits);
    if let Some(nodes) = brokers(&|node| evidence.release(node).is_none()) {
        plan.ask(
            format!("the release of {nodes}"),
            "`--running RELEASE` or `--running ID=RELEASE`",
        );
    }
    if let Some(nodes) = brokers(&|node| node.mode.is_none()) {
        plan.ask(format!("the protocol version of {nodes}"), "the file of each broker");
    }
    let protocols = || {
        evidence
            .members(Role::Broker)
            .filter_map(|(_, node)| protocol(evidence, node))
    };
    if let Some(nodes) = brokers(&|node| evidence.release(node) != Some(target)) {
        // Before 1.0, a protocol version has three numbers.
        let current = protocols().min().filter(|release| release.major > 0);
        let current = current.map_or_else(|| "CURRENT_VERSION".to_owned(), |release| release.to_string());
        let edits = format!("Each file must have {INTER_BROKER_PROTOCOL}={current} before the new program starts.");
        plan.steps
            .push(nodes.restart("restart-brokers", &format!("with {target}"), &edits));
    }
    if let (Some(oldest), Some(newest)) = (evidence.releases().first(), protocols().max())
        && newest > *oldest
    {
        plan.problems.push(format!(
            "a broker uses the protocol of {newest}, which the brokers of {oldest} lack"
        ));
    }
    way_back(evidence, protocols().max(), target, plan);
    if let Some(nodes) = brokers(&|node| protocol(evidence, node) < Some(target)) {
        let mut step = nodes.restart("raise-protocol", &format!("with {INTER_BROKER_PROTOCOL}={target}"), "");
        step.is_final = plan.way_back != WayBack::Closed;
        plan.steps.push(step);
    }
    if wanted > BRIDGE {
        let detail = "`sim plan migration` has the steps. Then plan the rest of the upgrade.";
        plan.steps.push(OperatorStep::new(
            "migrate",
            format!("Migrate to KRaft, because {wanted} has no ZooKeeper."),
            detail,
        ));
    }
}

fn way_back(evidence: &Evidence, newest_protocol: Option<Release>, target: Release, plan: &mut Procedure) {
    match newest_protocol {
        Some(newest) if newest >= target => {
            plan.set_way_back(WayBack::Closed, format!("a broker uses the protocol of {newest}"))
        }
        Some(newest) if plan.unknown.is_empty() => {
            let running = evidence.releases().range(newest..target).next().copied();
            let earlier = running.unwrap_or(newest);
            plan.set_way_back(
                WayBack::Open,
                format!("no broker uses a later protocol than that of {earlier}"),
            );
            let later = evidence.select(Role::Broker, |node| evidence.release(node) > Some(earlier));
            plan.steps_back
                .extend(later.map(|nodes| nodes.restart("restart-brokers", &format!("with {earlier}"), "")));
        }
        Some(_) | None => {}
    }
}
