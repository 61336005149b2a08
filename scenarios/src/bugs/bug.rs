//! One bug of the catalogue, with the content of its files.

use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::TraceFile;

use super::card::Card;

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
