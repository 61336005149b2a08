//! The names that a scenario may use and that other crates define.

use crate::scenario::config_value::ConfigValue;

/// The valid names of each kind.
#[derive(Clone, Copy, Debug)]
pub struct Names<'a> {
    pub presets: &'a [&'a str],
    /// The release for a file that names none. `None` stands for the newest one.
    pub default_release: Option<&'a str>,
    pub properties: &'a [&'a str],
    pub witnesses: &'a [&'a str],
    /// Switches with their values.
    pub switches: &'a [SwitchName<'a>],
    /// Samplers. Only the command line uses them, not scenarios.
    pub samplers: &'a [&'a str],
}

/// A switch with its values.
#[derive(Clone, Copy, Debug)]
pub struct SwitchName<'a> {
    /// Name of the switch.
    pub name: &'a str,
    /// The values of the switch. `off` is the behaviour before the fix.
    pub values: &'a [&'a str],
}

/// Returns the value of a switch as a word: `on` for `true`, `off` for `false`.
pub fn switch_value(value: &ConfigValue) -> String {
    match value {
        ConfigValue::Bool(true) => "on".to_owned(),
        ConfigValue::Bool(false) => "off".to_owned(),
        ConfigValue::Int(_) | ConfigValue::Text(_) => value.to_string(),
    }
}
