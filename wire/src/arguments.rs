//! Parses and checks the arguments of commands and plans.

use models::terms::ids::BrokerId;
use sim_core::Span;
use sim_text::input::time_span::TimeSpan;

use crate::Error;
use crate::simulation::Simulation;

/// Parses a time such as `10s`. It is at most one year.
pub(crate) fn parse_span(text: &str) -> Result<Span, Error> {
    let time: TimeSpan = text
        .parse()
        .map_err(|_| Error(format!("`{text}` is no time such as 10s or 200ms")))?;
    Ok(Span::from_us(time.micros()).min(Span::from_s(365 * 24 * 3_600)))
}

/// Parses the name of a broker, such as `kafka1` or `1`.
pub(crate) fn parse_broker(name: &str) -> Result<BrokerId, Error> {
    let id = name.trim_start_matches(|letter: char| letter.is_alphabetic() || "-_".contains(letter));
    id.parse()
        .map(BrokerId)
        .map_err(|_| Error(format!("`{name}` is no broker such as kafka1")))
}

/// Checks that the cluster has a broker.
pub(crate) fn existing_broker(simulation: &Simulation, id: BrokerId) -> Result<BrokerId, Error> {
    let mut brokers = simulation.config().broker_ids();
    brokers
        .find(|other| *other == id)
        .ok_or_else(|| Error(format!("there is no broker {id}")))
}
