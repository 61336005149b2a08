//! The releases that have a bug.

use std::collections::BTreeMap;

use models::rules::{NEWEST, NEWEST_WITH_ZOOKEEPER, plane};
use serde::Deserialize;
use sim_formats::fixes::version::{first_of, has_fix, last_of, last_without_fix, line_of};
use sim_formats::preset::releases_of;
use sim_formats::scenario::config_value::ConfigValue;

/// A range of Kafka's releases.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Affected {
    /// Without one, both control planes have the bug.
    pub control: Option<Control>,
    /// The first release with the bug, or 0.8 if it is as old as replication.
    pub introduced: String,
    /// The end of a range that no fix ends.
    pub last: Option<String>,
    /// The first release of each line that has the fix.
    #[serde(default)]
    pub fixed: Vec<String>,
    /// The switches that these releases need first: a feature that is off by default, or a race that the model closes.
    #[serde(default)]
    pub with: BTreeMap<String, ConfigValue>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub enum Control {
    ZooKeeper,
    Kraft,
}

impl Affected {
    /// Whether a preset has the bug. It stands for the last release of its line, and `zk-0.11` also stands for 1.0.
    pub fn contains(&self, preset: &str) -> bool {
        let has_control = self
            .control
            .is_none_or(|control| plane(preset) == Some(control.prefix()));
        let has_version = |version: &str| {
            let has_ended = self.last.as_ref().is_some_and(|last| last_of(last) < last_of(version));
            first_of(&self.introduced) <= last_of(version) && !has_ended && !has_fix(&self.fixed, version)
        };
        let range = releases_of(preset).unwrap_or_default();
        let mut versions = line_of(preset).into_iter().chain(range.split(" to ").nth(1));
        has_control && versions.any(has_version)
    }

    /// Returns the newest release of this range.
    pub fn newest(&self) -> String {
        let open = match self.control {
            Some(Control::ZooKeeper) => NEWEST_WITH_ZOOKEEPER,
            Some(Control::Kraft) | None => NEWEST,
        };
        let end = self.last.clone().or_else(|| last_without_fix(&self.fixed));
        end.unwrap_or_else(|| line_of(open).unwrap_or(open).to_owned())
    }

    pub(super) fn text(&self) -> String {
        let control = match self.control {
            Some(Control::ZooKeeper) => " with ZooKeeper",
            Some(Control::Kraft) => " with KRaft",
            None => "",
        };
        let condition = if self.with.contains_key("elr") {
            " if ELR is on"
        } else {
            ""
        };
        format!("{}{control}{condition}", span(&self.introduced, &self.newest()))
    }
}

impl Control {
    fn prefix(self) -> &'static str {
        match self {
            Self::ZooKeeper => "zk",
            Self::Kraft => "kraft",
        }
    }
}

pub(super) fn span(first: &str, last: &str) -> String {
    if first == last {
        return first.to_owned();
    }
    format!("{first} to {last}")
}
