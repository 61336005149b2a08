//! Faults of the network between clients and a broker. The simulated cluster sees only their results.

use models::terms::ids::BrokerId;
use sim_core::Span;

use crate::Error;
use crate::arguments::{existing_broker, parse_broker, parse_span};
use crate::server::Server;

/// A command such as `.cut client kafka1`.
#[derive(Clone, Copy)]
pub(super) struct LinkFault(BrokerId, Change);

#[derive(Clone, Copy)]
enum Change {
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
        Some(change.and_then(|change| Ok(Self(parse_broker(name)?, change))))
    }

    /// `line` is the command, for the log.
    pub(super) fn apply(self, server: &mut Server, line: &str) -> Result<(), Error> {
        let Self(broker, change) = self;
        existing_broker(server.simulation(), broker)?;
        server.log(format!("$ {line}"));
        match change {
            Change::Cut => server.link(broker).is_cut = true,
            Change::Heal => *server.link(broker) = Default::default(),
            Change::Reset => server.disconnect(broker),
            Change::Slow(by) => server.link(broker).delay = server.clock().real(by),
            Change::Late(by) => server.link(broker).late = Some(server.clock().real(by)),
        }
        Ok(())
    }
}
