//! Chooses the change that stands beside a bug, and says whether Kafka has made it.

use std::collections::BTreeMap;

use models::rules::{NEWEST, NEWEST_WITH_ZOOKEEPER, plane, releases};
use scenarios::builtin::traces;
use scenarios::diagnosis::known::Status;
use scenarios::lab::Words;
use serde::Serialize;
use sim_core::words::joined;
use sim_formats::scenario::changes::{is_switch, switch_in, switch_of};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::names::switch_value;
use sim_formats::scenario::schema::Scenario;

use super::entry::Entry;
use crate::words::{release, say, verbatim};

/// Switches and topic settings with their values.
pub(super) type Changes = BTreeMap<String, ConfigValue>;

/// Where a change comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Origin {
    /// Kafka has fixed the bug like this.
    Kafka,
    /// It is the rule that the entry has weakened.
    Rule,
    /// The newest release does not have it.
    Proposal,
    /// An operator can make it.
    Setting,
}

/// All changes that belong to the fix of a bug.
#[derive(Clone, Debug, Serialize)]
pub(super) struct Fix {
    pub(super) origin: Origin,
    pub(super) changes: Changes,
    /// The preset of a release that has these rules, if one has them by default. For a proposal, it is the newest one, which lacks them.
    preset: Option<&'static str>,
}

impl Fix {
    /// Returns the fixes for a scenario that shows the bug, the most fitting one first. A withdrawn one does not count.
    pub(super) fn candidates(entry: &Entry, broken: &Scenario) -> Vec<Self> {
        let record = entry.record;
        if is_withdrawn(entry) {
            return Vec::new();
        }
        let newest = match plane(&broken.preset) {
            Some("zk") => NEWEST_WITH_ZOOKEEPER,
            _ => NEWEST,
        };
        let fix = |mut changes: Changes| {
            let has_all = |preset: &&str| {
                let mut parts = changes.iter();
                parts.all(|(switch, value)| switch_in(preset, switch) == Some(switch_value(value)))
            };
            let later = releases()
                .map(|preset| preset.name)
                .skip_while(|name| *name != broken.preset)
                .filter(|name| !record.presets().contains(name));
            let (origin, preset) = match record.status {
                _ if !changes.keys().all(|key| is_switch(key)) => (Origin::Setting, None),
                Status::SafeguardRemoved | Status::Withdrawn => (Origin::Rule, Some(newest)),
                Status::Fixed | Status::NeverReleased(_) => (Origin::Kafka, later.into_iter().find(has_all)),
                Status::Reported | Status::Unreported | Status::ByDesign | Status::Limit => {
                    (Origin::Proposal, Some(newest))
                }
            };
            // A part that the scenario already has is no change.
            changes.retain(|key, value| switch_of(broken, key) != Some(switch_value(value)));
            (!changes.is_empty()).then_some(Self {
                origin,
                changes,
                preset,
            })
        };
        // If the trace also needs what Kafka has fixed later, only the second candidate stops it.
        let both = [record.fix.clone(), record.safeguard()];
        both.into_iter()
            .filter_map(|changes| fix(changes.into_iter().collect()))
            .collect()
    }

    pub(super) fn title(&self) -> Words {
        match self.origin {
            Origin::Kafka => say!("Kafka's fix", "Kafka의 수정"),
            Origin::Rule => say!("Kafka's rule", "Kafka의 규칙"),
            Origin::Proposal => say!("Proposed fix", "수정 제안"),
            Origin::Setting => say!("A safe setting", "안전한 설정"),
        }
    }

    pub(super) fn subtitle(&self) -> Words {
        let changes = listed_changes(&self.changes);
        match (self.origin, self.preset.map(release)) {
            (Origin::Proposal, Some(release)) => {
                say!("{changes}, which {release} lacks", "{changes}: {release}에는 없음")
            }
            (_, Some(release)) => say!("{changes}, as in {release}", "{changes}: {release}의 규칙"),
            (_, None) => verbatim(changes),
        }
    }
}

/// Returns `elr=on, hw_min_isr=on`.
pub(super) fn listed_changes(changes: &Changes) -> String {
    let pairs = changes.iter().map(|(key, value)| format!("{key}={value}"));
    joined(pairs, ", ")
}

/// Whether the only fix that was tried causes another violation. The trace `NAME-fix` shows that.
pub(super) fn is_withdrawn(entry: &Entry) -> bool {
    traces().any(|(name, _)| name.strip_suffix("-fix") == Some(entry.record.name))
}
