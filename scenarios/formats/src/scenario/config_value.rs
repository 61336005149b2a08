//! The value of a Kafka setting in a scenario: an integer, a boolean or a text.

use std::collections::BTreeMap;
use std::fmt;

use serde::de::{self, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use sim_text::secrets;

/// Value of a Kafka setting or of a switch.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum ConfigValue {
    /// `2`
    Int(i64),
    /// `true`
    Bool(bool),
    /// `"compact"`
    Text(String),
}

/// Writes settings without their passwords. The model reads none of them, and users share their traces and sessions.
pub(super) fn without_secrets<S: Serializer>(
    settings: &BTreeMap<String, ConfigValue>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let hidden = ConfigValue::Text(secrets::HIDDEN.to_owned());
    let shown = |(name, value)| {
        (
            name,
            if secrets::is_secret(String::as_str(name)) {
                &hidden
            } else {
                value
            },
        )
    };
    serializer.collect_map(settings.iter().map(shown))
}

impl ConfigValue {
    /// Returns the value that a text means in a properties file or on a command line.
    pub fn of_text(text: &str) -> Self {
        match (text.parse(), text) {
            (Ok(number), _) => Self::Int(number),
            // Kafka ignores the case, and Python writes `True`.
            (_, text) if text.eq_ignore_ascii_case("true") => Self::Bool(true),
            (_, text) if text.eq_ignore_ascii_case("false") => Self::Bool(false),
            (_, text) => Self::Text(text.to_owned()),
        }
    }
}

impl fmt::Display for ConfigValue {
    /// Writes the value as Kafka's own tools print it.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ConfigValue::Int(value) => value.fmt(f),
            ConfigValue::Bool(value) => value.fmt(f),
            ConfigValue::Text(value) => value.fmt(f),
        }
    }
}

impl From<i64> for ConfigValue {
    fn from(value: i64) -> Self {
        ConfigValue::Int(value)
    }
}

impl From<bool> for ConfigValue {
    fn from(value: bool) -> Self {
        ConfigValue::Bool(value)
    }
}

impl From<&str> for ConfigValue {
    fn from(value: &str) -> Self {
        ConfigValue::Text(value.to_owned())
    }
}

impl<'de> Deserialize<'de> for ConfigValue {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<ConfigValue, D::Error> {
        deserializer.deserialize_any(ConfigValueVisitor)
    }
}

/// Deserializes by hand, because an untagged enum would lose the position of a wrong value.
struct ConfigValueVisitor;

impl Visitor<'_> for ConfigValueVisitor {
    type Value = ConfigValue;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an integer, true or false, or a text in quotes")
    }

    fn visit_i64<E: de::Error>(self, value: i64) -> Result<ConfigValue, E> {
        Ok(ConfigValue::Int(value))
    }

    fn visit_u64<E: de::Error>(self, value: u64) -> Result<ConfigValue, E> {
        let value = i64::try_from(value).map_err(|_| E::custom(format_args!("{value} does not fit into 64 bits")))?;
        Ok(ConfigValue::Int(value))
    }

    fn visit_bool<E: de::Error>(self, value: bool) -> Result<ConfigValue, E> {
        Ok(ConfigValue::Bool(value))
    }

    fn visit_str<E: de::Error>(self, value: &str) -> Result<ConfigValue, E> {
        Ok(ConfigValue::Text(value.to_owned()))
    }
}
