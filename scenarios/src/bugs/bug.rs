//! One bug of the catalogue, with the content of its files.

use super::card::Card;
use crate::scenario::schema::Scenario;
use crate::trace::TraceFile;

/// One entry.
#[derive(Clone, Debug)]
pub struct Bug {
    /// Name of its folder and of its scenario.
    pub name: String,
    pub card: Card,
    /// The scenario with the safeguard off.
    pub scenario: Scenario,
    /// The shrunk trace, if there is one.
    pub regression: Option<TraceFile>,
}
