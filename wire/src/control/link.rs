//! Faults of the network between clients and a broker. The simulated cluster sees only their results.

use std::time::Duration;

use models::terms::ids::BrokerId;
use sim_core::Span;

use crate::Error;
use crate::arguments::{existing_broker, parse_broker, parse_span};
use crate::server::Server;

/// A command such as `.cut client kafka1`.
#[derive(Clone)]
pub(super) enum LinkFault {
    Broker(BrokerId, Change),
    /// A client id, and whether it is cut off.
    Client(String, bool),
}

#[derive(Clone, Copy)]
pub(super) enum Change {
    Cut,
    Heal,
    /// Closes all connections.
    Reset,
    Slow(Span),
    Late(Span),
}

impl LinkFault {
    /// Returns `None` for a command about other links.
    pub(super) fn parse(words: &[&str]) -> Option<Result<Self, Error>> {
        let (verb, name, rest) = match words {
            [verb @ (".cut" | ".heal"), client] => {
                let id = client.strip_prefix("client.id=")?;
                return Some(Ok(Self::Client(id.to_owned(), *verb == ".cut")));
            }
            [verb, "client" | "clients", name, rest @ ..] | [verb, name, "client" | "clients", rest @ ..] => {
                (*verb, name, rest)
            }
            _ => return None,
        };
        let change = match (verb, rest) {
            (".cut", []) => Ok(Change::Cut),
            (".heal", []) => Ok(Change::Heal),
            (".reset", []) => Ok(Change::Reset),
            (".slow", [time]) => parse_span(time).map(Change::Slow),
            (".late", [time]) => parse_span(time).map(Change::Late),
            _ => Err(Error(format!("there is no command `{}`: see .help", words.join(" ")))),
        };
        Some(change.and_then(|change| Ok(Self::Broker(parse_broker(name)?, change))))
    }

    /// `line` is the command, for the log.
    pub(super) fn apply(self, server: &mut Server, line: &str) -> Result<(), Error> {
        if let Self::Broker(broker, _) = self {
            existing_broker(server.simulation(), broker)?;
        }
        server.log(format!("$ {line}"));
        let network = &mut server.network;
        let real = |span: Span| Duration::from_micros(span.as_us());
        match self {
            Self::Client(id, true) => drop(network.cut_clients.insert(id)),
            Self::Client(id, false) => drop(network.cut_clients.remove(&id)),
            Self::Broker(broker, Change::Cut) => network.links.entry(broker).or_default().is_cut = true,
            Self::Broker(broker, Change::Heal) => drop(network.links.remove(&broker)),
            Self::Broker(broker, Change::Reset) => server.disconnect(broker),
            Self::Broker(broker, Change::Slow(by)) => network.links.entry(broker).or_default().delay = real(by),
            Self::Broker(broker, Change::Late(by)) => network.links.entry(broker).or_default().late = Some(real(by)),
        }
        Ok(())
    }
}
