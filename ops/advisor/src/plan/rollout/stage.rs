//! Decides how far a migration has come.

use models::state::migration::MigrationState;
use models::terms::migration::Mode;

use super::evidence::{Evidence, Progress, Role};

pub(super) const ZOOKEEPER_SHELL: &str = "zookeeper-shell.sh ZOOKEEPER:PORT";

/// The records that an idle quorum writes in ten minutes. Outputs that are further apart do not show the same state.
const RECORDS_APART_MAX: i64 = 1_200;

/// The stages of a migration in their order, with those between which the input cannot decide.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Stage {
    /// ZooKeeper still has nodes of an attempt that was rolled back.
    Abandoned,
    NotBegun,
    Waiting,
    MaybeCopied,
    DualWrite,
    MaybeFinalized,
    Finalized,
}

impl Stage {
    pub(super) fn of(evidence: &Evidence) -> Self {
        let has = |role, mode| evidence.in_mode(role, mode).is_some();
        let all = |role, mode| evidence.not_in_mode(role, mode).is_none();
        let state = evidence.migration_state;
        let znodes = &evidence.znodes;
        let has_offset = matches!(znodes.progress, Some(Progress::Written(_)));
        let is_copied = has_offset || state >= Some(MigrationState::Migration);
        let is_past_zookeeper = evidence.releases().first().is_some_and(|oldest| oldest.major >= 4)
            && !has(Role::Broker, Mode::ZooKeeper)
            && !has(Role::Broker, Mode::Hybrid);
        if state == Some(MigrationState::PostMigration) || is_past_zookeeper {
            return Self::Finalized;
        }
        if all(Role::Broker, Mode::Kraft) && all(Role::Controller, Mode::Kraft) {
            return Self::after_copy(evidence);
        }
        let is_back = all(Role::Broker, Mode::ZooKeeper);
        let has_lost_claim = is_copied && znodes.is_claimed == Some(false);
        if has_inherited_offset(evidence) || has_lost_claim || is_back && (is_copied || znodes.is_claimed == Some(true))
        {
            return Self::Abandoned;
        }
        // A controller refuses the registration of a KRaft broker until it has copied the metadata.
        let is_before_copy = znodes.progress == Some(Progress::NotCopied)
            || state == Some(MigrationState::PreMigration)
            || znodes.is_claimed == Some(false);
        if is_copied || has(Role::Broker, Mode::Kraft) && !is_before_copy {
            return Self::after_copy(evidence);
        }
        let has_quorum = !evidence.quorum.is_stopped
            && (evidence.members(Role::Controller).next().is_some()
                || evidence.quorum.epoch.is_some()
                || state.is_some());
        if !has_quorum && !has(Role::Broker, Mode::Hybrid) && (is_before_copy || has(Role::Broker, Mode::ZooKeeper)) {
            Self::NotBegun
        } else if is_before_copy || has(Role::Broker, Mode::ZooKeeper) && znodes.is_claimed.is_none() {
            Self::Waiting
        } else {
            Self::MaybeCopied
        }
    }

    /// Kafka: `ActivationRecordsGenerator`. The first controller that becomes active without the setting ends the migration.
    fn after_copy(evidence: &Evidence) -> Self {
        let leader = evidence.quorum.leader.and_then(|id| evidence.nodes.get(&id));
        let all = |mode| evidence.not_in_mode(Role::Controller, mode).is_none();
        if evidence.migration_state == Some(MigrationState::Migration) || all(Mode::Hybrid) {
            Self::DualWrite
        } else if all(Mode::Kraft) || leader.is_some_and(|node| node.is_controller && node.mode == Some(Mode::Kraft)) {
            Self::Finalized
        } else if write_lag(evidence) == Some(0) {
            Self::DualWrite
        } else {
            Self::MaybeFinalized
        }
    }

    pub(super) fn text(self) -> &'static str {
        match self {
            Self::Abandoned => "a rollback to ZooKeeper is not complete",
            Self::NotBegun => "the cluster has ZooKeeper, and no quorum",
            Self::Waiting => "the quorum has not copied the metadata yet",
            Self::MaybeCopied => "the quorum may have copied the metadata",
            Self::DualWrite => "the KRaft controller is in charge, and writes its changes to ZooKeeper",
            Self::MaybeFinalized => "the KRaft controller is in charge, and may have left ZooKeeper",
            Self::Finalized => "the KRaft controller is in charge, without ZooKeeper",
        }
    }
}

/// Returns true if the offset in `/migration` is that of an earlier quorum.
pub(super) fn has_inherited_offset(evidence: &Evidence) -> bool {
    let is_new_quorum = evidence.znodes.is_inherited || evidence.migration_state == Some(MigrationState::PreMigration);
    is_new_quorum && matches!(evidence.znodes.progress, Some(Progress::Written(_)))
}

/// Returns the number of committed metadata records that ZooKeeper lacks.
pub(super) fn write_lag(evidence: &Evidence) -> Option<i64> {
    let Progress::Written(offset) = evidence.znodes.progress? else {
        return None;
    };
    let lag = (evidence.quorum.high_watermark? - 1).saturating_sub(offset);
    (lag >= -RECORDS_APART_MAX).then_some(lag.max(0))
}
