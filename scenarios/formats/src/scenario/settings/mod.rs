//! The Kafka settings that the simulator recognises: name, default of each release, unit, and description.

mod setting;
mod table;

use std::collections::BTreeMap;

use crate::scenario::config_value::ConfigValue;

pub use setting::{
    CONTROLLED_SHUTDOWN, DELETE_TOPIC, Defaults, RACK_AWARE, Release, SELECTOR, Scope, Setting, Support, Unit,
};
pub use table::SETTINGS;

/// Returns the topic setting with this name.
pub fn topic_setting(name: &str) -> Option<&'static Setting> {
    SETTINGS
        .iter()
        .find(|setting| setting.scope == Scope::Topic && setting.name == name)
}

/// Returns the setting that an entry in the scenario's `settings` changes: a node setting, or the default of a topic
/// setting. Accepts both names of a topic setting.
pub fn node_setting(name: &str) -> Option<&'static Setting> {
    let of_nodes = |setting: &&Setting| matches!(setting.scope, Scope::Node | Scope::Topic);
    SETTINGS.iter().filter(of_nodes).find(|setting| setting.is_called(name))
}

/// Returns the client setting with this name.
pub fn client_setting(name: &str) -> Option<&'static Setting> {
    let of_clients = |setting: &&Setting| matches!(setting.scope, Scope::Producer | Scope::Consumer);
    SETTINGS.iter().filter(of_clients).find(|setting| setting.name == name)
}

/// Returns settings for trials that wait until the cluster has settled.
///
/// Fetches and heartbeats every few milliseconds multiply the steps of such a trial, and change no result. Their settings
/// get the defaults, together with the timeouts that have to be longer.
pub fn without_short_periods(settings: &BTreeMap<String, ConfigValue>) -> BTreeMap<String, ConfigValue> {
    const PERIOD_MS_MIN: u64 = 200;
    let periods: [&[&str]; 3] = [
        &["replica.fetch.wait.max.ms", "replica.lag.time.max.ms"],
        &["broker.heartbeat.interval.ms", "broker.session.timeout.ms"],
        &["zookeeper.session.timeout.ms"],
    ];
    let is_short = |name: &&str| {
        let value = settings.get(*name).and_then(|value| value.to_string().parse().ok());
        value.is_some_and(|ms: u64| ms < PERIOD_MS_MIN)
    };
    let mut kept = settings.clone();
    for names in periods.into_iter().filter(|names| names.iter().any(is_short)) {
        kept.retain(|name, _| !names.contains(&name.as_str()));
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_unique_within_their_scope() {
        for (position, setting) in SETTINGS.iter().enumerate() {
            let again = SETTINGS[..position].iter().any(|other| {
                other.scope == setting.scope && (other.is_called(setting.name) || other.name == setting.name)
            });
            assert!(!again, "{} appears twice", setting.name);
        }
    }

    #[test]
    fn every_default_is_a_valid_value_and_every_setting_exists_somewhere() {
        for setting in SETTINGS {
            let defaults: Vec<&str> = Release::ALL.iter().filter_map(|r| setting.default_in(*r)).collect();
            assert!(!defaults.is_empty(), "{} exists in no release", setting.name);
            for default in defaults
                .into_iter()
                .filter(|default| *default != "max" && *default != "none")
            {
                let refusal = setting.refusal(&ConfigValue::Text(default.to_owned()));
                assert_eq!(refusal, None, "{} = {default}", setting.name);
            }
        }
    }

    #[test]
    fn defaults_follow_the_release() {
        let check = |name: &str, release: Release, expected: Option<&str>| {
            let setting = node_setting(name)
                .or_else(|| client_setting(name))
                .expect("the sample names exist");
            assert_eq!(setting.default_in(release), expected, "{name} in {release}");
        };
        check("zookeeper.session.timeout.ms", Release::Zk23, Some("6000"));
        check("zookeeper.session.timeout.ms", Release::Zk25, Some("18000"));
        check("zookeeper.session.timeout.ms", Release::Kraft39, None);
        check("broker.session.timeout.ms", Release::Kraft43, Some("9000"));
        check("replica.lag.time.max.ms", Release::Zk23, Some("10000"));
        check("replica.lag.time.max.ms", Release::Zk25, Some("30000"));
        check("log.flush.interval.messages", Release::Kraft38, Some("max"));
        check("unclean.leader.election.interval.ms", Release::Kraft38, None);
        check("unclean.leader.election.interval.ms", Release::Kraft39, Some("300000"));
        check("enable.idempotence", Release::Zk25, Some("false"));
        check("linger.ms", Release::Kraft43, Some("5"));
    }

    #[test]
    fn values_are_judged_by_their_unit() {
        let check = |unit: Unit, value: ConfigValue, expected: Option<&str>| {
            assert_eq!(unit.refusal(&value).as_deref(), expected, "{value}");
        };
        let text = |text: &str| ConfigValue::Text(text.to_owned());
        check(Unit::Count(1), ConfigValue::Int(2), None);
        check(Unit::Count(1), text("2"), None);
        check(Unit::Count(1), ConfigValue::Int(0), Some("a whole number, at least 1"));
        check(
            Unit::Millis(-1),
            text("9s"),
            Some("a whole number of milliseconds, at least -1"),
        );
        check(
            Unit::Percent,
            ConfigValue::Int(101),
            Some("a whole number of percent from 0 to 100"),
        );
        check(Unit::Flag, text("yes"), Some("true or false"));
        check(Unit::Flag, text("true"), None);
        check(Unit::Ratio, text("0.5"), None);
        check(Unit::Ratio, text("1.5"), Some("a text such as \"0.5\", from 0 to 1"));
        check(Unit::Word(&["a", "b"]), text("c"), Some("one of a, b"));
    }
}
