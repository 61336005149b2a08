//! Refuses what a valid scenario asks for and the model does not have.

use models::rules::NotASwitch;
use sim_text::input::diagnostic::{Diagnostic, Kind};

use crate::scenario::names::switch_value;
use crate::scenario::schema::Scenario;

/// Why a scenario that was read cannot be simulated: it is larger than the model, or asks for what is not modelled.
pub type Refusal = Box<Diagnostic>;

/// A refusal about a value of the scenario.
pub(super) fn refuse(path: impl Into<String>, sentence: impl Into<String>) -> Refusal {
    Box::new(Diagnostic::error(Kind::Scenario, sentence.into()).about(path.into()))
}

/// A number that the model holds in one byte.
pub(super) fn byte(path: &str, what: &str, number: u64) -> Result<u8, Refusal> {
    match u8::try_from(number) {
        Ok(byte) if byte < u8::MAX => Ok(byte),
        _ => Err(refuse(
            path,
            format!("{what} {number} is more than can be simulated: at most 254"),
        )),
    }
}

/// Passes the selected switches of a scenario and of its exact release to `set`, each with its value as a word, and refuses those that it rejects.
pub(super) fn apply_switches(
    scenario: &Scenario,
    is_selected: fn(&str) -> bool,
    mut set: impl FnMut(&str, &str) -> Result<(), NotASwitch>,
) -> Result<(), Refusal> {
    let given = scenario.switches.iter();
    let given = given.map(|(switch, value)| (switch.as_str(), switch_value(value)));
    let of_release = scenario.switches_of_exact_release().into_iter();
    let all = of_release.map(|(switch, value)| -> (&str, String) { (switch, value) });
    for (switch, value) in all.chain(given).filter(|(switch, _)| is_selected(switch)) {
        set(switch, &value).map_err(|why| match why {
            NotASwitch::UnknownName => refuse("switches", format!("there is no switch `{switch}`")),
            NotASwitch::UnknownValue => refuse("switches", format!("the switch `{switch}` cannot be `{value}`")),
        })?;
    }
    Ok(())
}
