//! Refuses what a valid scenario asks for and the model does not have.

use sim_text::input::diagnostic::{Diagnostic, Kind};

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
