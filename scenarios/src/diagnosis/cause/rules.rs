//! Lists the rules of a scenario, each with its current value and with alternative values to try.

use std::collections::BTreeMap;

use models::config::Config;
use models::consensus::raft::rules::Rules;
use models::consensus::zab;
use models::rules::{Features, PRESETS, coordination, is_readable, preset};
use sim_formats::build::UNCLEAN;
use sim_formats::scenario::changes::{RECOVERY_SWITCH, switch_of};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Scenario;

use crate::diagnosis::known::newest_preset;

/// Switches and topic settings, each with another value.
pub(super) type Changes = BTreeMap<String, ConfigValue>;

/// A rule with its alternative values.
#[derive(Clone, Debug)]
pub(super) struct Rule {
    /// Name of the switch or the topic setting.
    pub name: &'static str,
    /// Source, such as a KIP or ticket.
    pub source: &'static str,
    /// Meaning of the rule.
    pub about: &'static str,
    /// Its value in the scenario.
    pub value: String,
    /// The value in the newest release, if the scenario has an older one.
    pub newest: Option<&'static str>,
    /// Values of the releases in between, oldest first.
    pub between: Vec<&'static str>,
    /// Values that go beyond the newest release.
    pub beyond: Vec<&'static str>,
    /// Values of earlier releases, newest first. A new rule can be a cause too.
    pub before: Vec<&'static str>,
}

/// Returns all rules that can affect the cluster of this scenario.
pub(super) fn of(scenario: &Scenario, config: &Config) -> Vec<Rule> {
    let newest = newest_preset(config.control);
    let features = preset(newest).expect("the newest preset is one of them").features;
    let mut rules = Vec::new();
    for ((row, (_, values)), (_, safe)) in Features::TABLE.iter().zip(Features::values()).zip(features.words()) {
        // A strategy of unclean recovery is another protocol, so its absence causes nothing.
        if is_readable(config.control, row.0) && row.0 != RECOVERY_SWITCH {
            let had = |value: &str| {
                PRESETS
                    .iter()
                    .any(|preset| preset.features.words().contains(&(row.0, value)))
            };
            rules.push(rule(row, &values, safe, &of_nodes(scenario, config, row.0, safe), had));
        }
    }
    let mut of_others = |rows: &'static [Row], values: Vec<Values>, newest: Vec<Word>| {
        for ((row, (_, values)), (_, safe)) in rows.iter().zip(values).zip(newest) {
            let value = switch_of(scenario, row.0).unwrap_or_else(|| safe.to_owned());
            rules.push(rule(row, &values, safe, &value, |_| false));
        }
    };
    if config.quorum.is_some() {
        let safe = Rules::of_preset(newest).words();
        of_others(Rules::TABLE, Rules::values(), safe);
    }
    if config.ensemble.is_some() {
        let safe = zab::Rules::ALL_ON.words();
        of_others(zab::Rules::TABLE, zab::Rules::values(), safe);
    }
    if config.coordination.is_some() || scenario.clients.iter().any(|client| client.properties().is_some()) {
        let safe = coordination::Rules::of_preset(newest).words();
        of_others(coordination::Rules::TABLE, coordination::Rules::values(), safe);
    }
    rules.extend(unclean(scenario));
    rules
}

/// Name, source and meaning of a switch.
type Row = (&'static str, &'static str, &'static str);
/// A switch with the names of its values.
type Values = (&'static str, Vec<&'static str>);
/// A switch with the name of its current value.
type Word = (&'static str, &'static str);

fn rule(
    (name, source, about): &Row,
    values: &[&'static str],
    newest: &'static str,
    value: &str,
    had: impl Fn(&str) -> bool,
) -> Rule {
    // The first value is the one before the fix.
    let place = |value: &str| values.iter().position(|known| *known == value).unwrap_or(0);
    let (own, safe) = (place(value), place(newest));
    let between = values.iter().take(safe).skip(own + 1);
    let before = values.iter().take(own).rev();
    Rule {
        name,
        source,
        about: about.trim(),
        value: value.to_owned(),
        newest: (own < safe).then_some(newest),
        between: between.copied().filter(|value| had(value)).collect(),
        beyond: values.iter().skip(own.max(safe) + 1).copied().collect(),
        before: before.copied().filter(|value| had(value)).collect(),
    }
}

/// Returns the value of a broker switch. If brokers differ, returns a value that is not the newest.
fn of_nodes(scenario: &Scenario, config: &Config, switch: &str, newest: &str) -> String {
    let brokers = config.brokers.iter().map(|broker| broker.features);
    let words = brokers.flat_map(|features| features.words());
    let other = words
        .filter(|(name, _)| *name == switch)
        .find(|(_, value)| *value != newest);
    match other {
        Some((_, value)) => value.to_owned(),
        None => switch_of(scenario, switch).unwrap_or_else(|| newest.to_owned()),
    }
}

/// Returns the rule for unclean leader election, if a topic allows it.
fn unclean(scenario: &Scenario) -> Option<Rule> {
    let allowed = |value: &ConfigValue| value.to_string() == "true";
    let mut topics = scenario.topics.iter();
    topics
        .any(|topic| topic.config.get(UNCLEAN).is_some_and(allowed))
        .then(|| Rule {
            name: UNCLEAN,
            source: "a setting of topics",
            about: "Whether a replica outside the ISR is elected if no other one is available.",
            value: "true".to_owned(),
            newest: Some("false"),
            between: Vec::new(),
            beyond: Vec::new(),
            before: Vec::new(),
        })
}

/// Returns a rule with another value, in the form used on cards and in scenarios.
pub(super) fn change(name: &str, value: &str) -> BTreeMap<String, ConfigValue> {
    let value = match value {
        "true" => ConfigValue::Bool(true),
        "false" => ConfigValue::Bool(false),
        word => ConfigValue::Text(word.to_owned()),
    };
    BTreeMap::from([(name.to_owned(), value)])
}
