//! Validates the Kafka settings of nodes and topics.

use std::collections::BTreeMap;

use sim_text::input::messages as say;
use sim_text::input::path::Path;
use sim_text::input::text::Text;
use sim_tools::coverage::{self, Class, Owner};

use super::{Finding, Judge, error, meant, warning};
use crate::scenario::config_value::ConfigValue;
use crate::scenario::schema::Topic;
use crate::scenario::settings::{Release, SETTINGS, Scope, Setting, Unit, client_setting, node_setting, topic_setting};

pub(super) fn check(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    let settings = &judge.scenario.settings;
    for (word, value) in settings {
        let path = Path::field("settings").key(word);
        let Some(setting) = node_setting(word) else {
            findings.extend(other_node_setting(word, Some(value), path));
            continue;
        };
        let other = settings
            .keys()
            .take_while(|other| *other != word)
            .find(|other| setting.is_called(other));
        if let Some(other) = other {
            let message = say::SETTING_TWICE.with(&[("word", word), ("other", other)]);
            findings.push(error(path.clone(), message).at_key());
        }
        findings.extend(judge_value(judge, setting, word, value, path));
    }
    findings.extend(fetch_wait_beyond_lag(judge));
}

/// Performs a check of Kafka's `KafkaConfig.validateValues`.
fn fetch_wait_beyond_lag(judge: &Judge<'_>) -> Option<Finding> {
    let (wait, lag) = ("replica.fetch.wait.max.ms", "replica.lag.time.max.ms");
    let settings = &judge.scenario.settings;
    let value = |name: &str| judge.scenario.in_force(name)?.parse::<i64>().ok();
    let (waits, lags) = (value(wait)?, value(lag)?);
    let given = [wait, lag].into_iter().find(|name| settings.contains_key(*name))?;
    let args: [(&str, &dyn std::fmt::Display); 4] =
        [("wait", &wait), ("waits", &waits), ("lag", &lag), ("lags", &lags)];
    let path = Path::field("settings").key(given);
    (waits > lags).then(|| warning(path, say::SETTINGS_NO_START.with(&args)))
}

/// Checks a setting of nodes that has no unit and no default here.
fn other_node_setting(word: &str, value: Option<&ConfigValue>, path: Path) -> Option<Finding> {
    if !coverage::is_listed(Owner::Broker, word) || coverage::has_class(Owner::Broker, word, Class::Structure) {
        return Some(not_a_node_setting(word, path));
    }
    not_modelled(Owner::Broker, word, value?, path)
}

/// Refuses a setting that is not modelled, or warns about it, as the table of `coverage` says.
fn not_modelled(owner: Owner, word: &str, value: &ConfigValue, path: Path) -> Option<Finding> {
    let value = value.to_string();
    let message = say::SETTING_NOT_MODELLED.with(&[("word", &word)]);
    if coverage::is_refused(owner, word, &value) || coverage::has_class(owner, word, Class::Structure) {
        return Some(error(path, message).at_key());
    }
    coverage::gap(owner, word, &value).map(|_| warning(path, message).at_key())
}

fn not_a_node_setting(word: &str, path: Path) -> Finding {
    let finding = error(path, say::SETTING_NOT_NODE.with(&[("word", &word)])).at_key();
    if client_setting(word).is_some() {
        return finding.help(&say::HELP_CLIENT_SETTING);
    }
    let names = SETTINGS
        .iter()
        .filter(|setting| matches!(setting.scope, Scope::Node | Scope::Topic));
    let names = names.flat_map(|setting| [Some(setting.name), setting.broker_name]);
    unlisted(finding, word, names.flatten())
}

/// Checks the settings of a topic. `path` is the path of its `config`.
pub(super) fn topic_config(
    judge: &Judge<'_>,
    config: &BTreeMap<String, ConfigValue>,
    path: &Path,
    findings: &mut Vec<Finding>,
) {
    for (word, value) in config {
        let path = path.key(word);
        findings.extend(topic_entry(judge, word, value, path.clone(), path));
    }
}

/// Checks one setting of a topic. The paths are those of its name and of its value.
pub(super) fn topic_entry(
    judge: &Judge<'_>,
    word: &str,
    value: &ConfigValue,
    name_path: Path,
    value_path: Path,
) -> Option<Finding> {
    match topic_setting(word) {
        Some(setting) => judge_value(judge, setting, word, value, value_path),
        None if coverage::is_listed(Owner::Topic, word) => not_modelled(Owner::Topic, word, value, name_path),
        None => Some(not_a_topic_setting(word, name_path)),
    }
}

/// Checks a broker setting that an event changes or deletes.
pub(super) fn broker_entry(
    judge: &Judge<'_>,
    word: &str,
    value: Option<&ConfigValue>,
    event: &Path,
) -> Option<Finding> {
    let Some(setting) = node_setting(word) else {
        return other_node_setting(word, value, event.child("key"));
    };
    judge_value(judge, setting, word, value?, event.child("value"))
}

fn not_a_topic_setting(word: &str, path: Path) -> Finding {
    let finding = error(path, say::SETTING_NOT_TOPIC.with(&[("word", &word)])).at_key();
    match node_setting(word) {
        Some(setting) if setting.scope == Scope::Topic => {
            finding.help(say::HELP_TOPIC_NAMED.with(&[("name", &setting.name)]))
        }
        Some(_) => finding.help(&say::HELP_BROKER_SETTING),
        None if client_setting(word).is_some() => finding.help(&say::HELP_CLIENT_SETTING),
        None => {
            let names = SETTINGS.iter().filter(|setting| setting.scope == Scope::Topic);
            unlisted(finding, word, names.map(|setting| setting.name))
        }
    }
}

/// Suggests the nearest name. Without one, the name may be a setting of another release or of a vendor.
fn unlisted<'n>(finding: Finding, word: &str, valid: impl Iterator<Item = &'n str>) -> Finding {
    match meant(word, valid) {
        Some(help) => finding.help(help),
        None => finding
            .note(Text::from("if your Kafka has this setting, it is not modelled"))
            .help(say::HELP_LIST.with(&[("list", &"settings"), ("what", &"settings")])),
    }
}

fn judge_value(judge: &Judge<'_>, setting: &Setting, word: &str, value: &ConfigValue, path: Path) -> Option<Finding> {
    let owner = if setting.scope == Scope::Topic {
        Owner::Topic
    } else {
        Owner::Broker
    };
    let text = value.to_string();
    if coverage::is_refused(owner, setting.name, &text) || coverage::has_class(owner, setting.name, Class::Structure) {
        return not_modelled(owner, setting.name, value, path);
    }
    if let Some(expected) = setting.refusal(value) {
        let args: [(&str, &dyn std::fmt::Display); 3] = [("word", &word), ("expected", &expected), ("value", value)];
        let note = say::NOTE_SETTING.with(&[("name", &word), ("meaning", &setting.meaning)]);
        return Some(error(path, say::SETTING_VALUE.with(&args)).note(note));
    }
    let release = Release::of_preset(&judge.scenario.preset);
    if setting.default_in(release).is_none() && judge.gaps.is_complete("preset") {
        let message = say::SETTING_NOT_IN_RELEASE.with(&[("word", &word), ("release", &release)]);
        return Some(warning(path, message).at_key());
    }
    let default = setting.default_in(release)?;
    coverage::gap(owner, setting.name, &text).map(|_| {
        let message = say::SETTING_IGNORED.with(&[("word", &word), ("default", &default)]);
        warning(path, message).at_key()
    })
}

/// Returns the `min.insync.replicas` of a topic: its own, the cluster's, or Kafka's default.
pub(super) fn min_insync_replicas(judge: &Judge<'_>, topic: &Topic) -> u64 {
    let value = judge.scenario.topic_setting(topic, "min.insync.replicas");
    let valid = value.filter(|value| Unit::Count(1).refusal(value).is_none());
    valid.and_then(|value| value.to_string().parse().ok()).unwrap_or(1)
}
