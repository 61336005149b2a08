//! Determines `unclean.leader.election.enable` where Kafka reads it: in the topic, in the cluster, and then in the active controller.

use std::collections::BTreeSet;

use models::rules::ControlPlane;
use models::terms::ids::BrokerId;

use super::{History, PartitionEntry, RetentionChange};
use crate::evidence::Trim;
use crate::time::SECOND;

/// The time by which a controller may log a new leader of the quorum before that leader writes its first record.
const SKEW: i64 = 2 * SECOND;

impl History {
    /// Returns the value with which a process runs, if its log shows it.
    pub(crate) fn unclean_of_node(&self, id: BrokerId) -> Option<bool> {
        let process = self.processes.get(&id)?;
        let (logged_at, is_on) = process.unclean.get()?;
        // A log that ends before the last change of the controller can lack a restart with another file.
        let known_until = process
            .quorum_leader
            .time()
            .map_or(logged_at, |time| time.max(logged_at));
        let is_current = self.failovers.last().is_none_or(|time| time.since(known_until) <= SKEW);
        (*is_on || is_current).then_some(*is_on)
    }

    /// Returns true if any node that can become the active controller has the setting on, and false if all have it off.
    pub(crate) fn unclean_of_controllers(&self) -> Option<bool> {
        let by_role = self.processes.iter().filter(|(_, process)| process.is_controller);
        let mut controllers: BTreeSet<BrokerId> = by_role.map(|(id, _)| *id).collect();
        controllers.extend(self.control.voters().into_iter().flatten());
        if self.control.has_zookeeper {
            let states = self.partition_entries().filter_map(|entry| entry.partition.state());
            controllers.extend(states.flat_map(|state| &state.replicas));
            controllers.extend(self.processes.keys().chain(&self.running));
        }
        let values: Vec<Option<bool>> = controllers.iter().map(|id| self.unclean_of_node(*id)).collect();
        if values.contains(&Some(true)) {
            return Some(true);
        }
        let are_all_named = self.control.voters().is_some() || self.control.has_zookeeper && self.has_all_running;
        (are_all_named && !values.contains(&None)).then_some(false)
    }

    fn has_current_settings(&self) -> bool {
        self.log.is_whole && !self.is_log_behind()
    }
}

impl PartitionEntry<'_> {
    /// Whether a file has the current settings of the topic.
    pub(crate) fn are_settings_seen(&self) -> bool {
        self.history.has_current_settings() || self.topic.has_shown_settings
    }

    /// Returns the change of the topic's retention after which its start offset has last risen.
    pub(crate) fn retention_before_trim(&self) -> Option<&RetentionChange> {
        let trimmed_at = self.partition.start.time()?;
        self.topic.retention.as_ref().filter(|change| change.time <= trimmed_at)
    }

    /// Whether a command or a changed setting has last raised its start offset.
    pub(crate) fn is_trimmed_on_request(&self) -> bool {
        matches!(self.partition.start.get(), Some((_, (_, Trim::Command)))) || self.retention_before_trim().is_some()
    }

    /// Whether the controller elects a replica that is not in sync. `None` if the files leave both open.
    pub(crate) fn elects_uncleanly(&self) -> Option<bool> {
        let (history, topic) = (self.history, self.topic);
        let rules = history.rules();
        if rules.control_plane == ControlPlane::Kraft && !rules.features.unclean_setting.is_on() {
            return Some(false);
        }
        let of_controllers = history.configured.unclean;
        if !history.has_current_settings() {
            // A table has the value of the topic or that of the responding broker, and does not say which.
            return match (topic.shown.unclean, of_controllers) {
                _ if !topic.has_shown_settings => None,
                (None, value) => value,
                (shown, value) if shown == value => value,
                (Some(_), _) => None,
            };
        }
        match (topic.settings.unclean, history.defaults.unclean) {
            (Some(value), _) => Some(value),
            // The dynamic setting of one controller overrides the default of the cluster, and only its log shows that.
            (None, Some(false)) if of_controllers == Some(true) => None,
            (None, of_cluster) => of_cluster.or(of_controllers),
        }
    }

    /// Whether a file shows the setting as on, and that is not just the value of a broker in a table.
    pub(crate) fn is_unclean_shown(&self) -> bool {
        let history = self.history;
        let mut nodes = history.processes.keys();
        let may_be_of_broker =
            self.topic.shown.unclean.is_some() && nodes.any(|id| history.unclean_of_node(*id) == Some(true));
        self.elects_uncleanly()
            .unwrap_or(self.settings().unclean == Some(true) && !may_be_of_broker)
    }

    /// Whether the files show that neither the topic nor the cluster overrides the configuration files of the controllers.
    pub(crate) fn is_unclean_left_to_controllers(&self) -> bool {
        self.history.has_current_settings() && self.topic.settings.or(self.history.defaults).unclean.is_none()
    }
}
