//! Builds the migration of a scenario, and refuses what it cannot be combined with.

use models::config::migration::MigrationConfig;
use models::config::{TimeModel, Times};
use models::rules::NEWEST_WITH_ZOOKEEPER;
use models::terms::migration::{Phase, QuorumEpoch, Step};
use sim_core::Span;

use super::coordination::is_hosted;
use super::ensemble::has_servers;
use super::{Refusal, refuse};
use crate::scenario::migration::{EPOCH_MAX, Migration};
use crate::scenario::schema::{Control, Scenario, Start};

/// The largest number of steps in a list.
const STEPS_MAX: usize = 1_000;

/// The longest session with the quorum, in milliseconds. Each restart before step 1 may have to wait for one to end.
const SESSION_MS_MAX: u64 = 1_800_000;

pub(super) fn of(scenario: &Scenario, pace: TimeModel) -> Result<Option<MigrationConfig>, Refusal> {
    let Some(migration) = &scenario.migration else {
        return Ok(None);
    };
    check_cluster(scenario, migration, pace)?;
    let restarts: Vec<Step> = migration
        .modes
        .iter()
        .map(|(&node, &mode)| Step::RestartAs { node, mode })
        .collect();
    for (key, steps) in [
        ("modes", &restarts),
        ("done", &migration.done),
        ("steps", &migration.steps),
    ] {
        let too_many = (steps.len() > STEPS_MAX).then(|| format!("a migration has at most {STEPS_MAX} steps"));
        if let Some(problem) = too_many.or_else(|| {
            steps
                .iter()
                .find_map(|step| migration.problem_of(&scenario.brokers, *step))
        }) {
            return Err(refuse(format!("migration.{key}"), problem));
        }
    }
    let millis = |name: &str, default: Span| {
        let given = scenario
            .settings
            .get(name)
            .and_then(|value| value.to_string().parse().ok());
        given.unwrap_or(default.as_us() / 1_000)
    };
    let session_ms = millis("broker.session.timeout.ms", Times::default().session);
    let heartbeat_ms = millis("broker.heartbeat.interval.ms", Times::default().heartbeat);
    if heartbeat_ms == 0 || session_ms <= heartbeat_ms.saturating_add(1) || session_ms > SESSION_MS_MAX {
        let sentence = "`broker.session.timeout.ms` must lie between `broker.heartbeat.interval.ms` and 30 minutes";
        return Err(refuse("settings", sentence));
    }
    Ok(Some(MigrationConfig {
        controller: migration.controller,
        first_epoch: QuorumEpoch(migration.quorum_epoch),
        done: [
            &migration.phase.steps(&scenario.brokers)[..],
            &restarts,
            &migration.done,
        ]
        .concat(),
        steps: migration.steps.clone(),
        failovers: migration.failovers,
        session: Span::from_ms(session_ms),
        heartbeat: Span::from_ms(heartbeat_ms),
    }))
}

fn check_cluster(scenario: &Scenario, migration: &Migration, pace: TimeModel) -> Result<(), Refusal> {
    let mut presets = scenario.broker_presets.values().chain([&scenario.preset]);
    let has_begun = migration.phase != Phase::ZooKeeper || !migration.modes.is_empty() || !migration.done.is_empty();
    let is_searched = !migration.steps.is_empty() || migration.failovers > 0;
    let (path, sentence) = if !matches!(scenario.control, Control::ZooKeeper { .. }) {
        ("migration", "a migration needs `control: ZooKeeper(..)`")
    } else if presets.any(|preset| preset != NEWEST_WITH_ZOOKEEPER) {
        ("migration", "a migration is modelled only for the release `zk-3.9`")
    } else if has_servers(scenario) {
        (
            "migration",
            "a migration with `protocol: Zab` or `zookeeper_racks` is not modelled",
        )
    } else if pace == TimeModel::Free && is_hosted(scenario) {
        (
            "migration",
            "a search of a migration with groups or transactions is not modelled",
        )
    } else if scenario.brokers.contains(&migration.controller) {
        ("migration.controller", "the controller needs an id that no broker has")
    } else if !(1..=EPOCH_MAX).contains(&migration.quorum_epoch) {
        return Err(refuse(
            "migration.quorum_epoch",
            format!("the epoch must be from 1 to {EPOCH_MAX}"),
        ));
    } else if has_begun && scenario.start == Start::Cold {
        ("start", "a cold cluster cannot begin in a later phase of a migration")
    } else if is_searched && scenario.has_time() {
        (
            "migration",
            "`steps` and `failovers` are for searches: a script has the commands of the shell instead",
        )
    } else {
        return Ok(());
    };
    Err(refuse(path, sentence))
}
