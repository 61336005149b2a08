//! The clock and the network of a cluster: those of this machine, or simulated ones.

use std::io::{self, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::simulation::{Simulation, bytes_of, nanos, text_of};
use crate::{Error, WaitLimit};

/// What the peers of a simulated server notice when it loses power.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PowerLossNotice {
    /// Their connections break at once.
    Reset,
    /// They get no packet until the machine is back, as on a real network.
    Silence,
}

/// `socket.request.max.bytes`
const FRAME_BYTES_MAX: usize = 100 << 20;
/// The simulated time between two looks at a condition. It grows with the wait, because each look costs real time.
const POLL_MIN: Duration = Duration::from_millis(25);
const POLL_MAX: Duration = Duration::from_millis(500);

/// Where the servers of a cluster run.
#[derive(Clone)]
pub(crate) enum Host {
    /// On this machine, since this moment.
    Real(Instant),
    Simulated(Simulation),
}

impl std::fmt::Debug for Host {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.simulation().map_or("Real", |_| "Simulated"))
    }
}

impl Host {
    pub(crate) fn real() -> Self {
        Self::Real(Instant::now())
    }

    pub(crate) fn simulation(&self) -> Option<&Simulation> {
        match self {
            Self::Real(_) => None,
            Self::Simulated(simulation) => Some(simulation),
        }
    }

    /// Returns the time since the start of the cluster.
    pub(crate) fn now(&self) -> Duration {
        match self {
            Self::Real(began) => began.elapsed(),
            Self::Simulated(simulation) => simulation.now(),
        }
    }

    /// Returns whether a condition holds within a limit.
    pub(crate) fn holds(&self, patience: WaitLimit, condition: &mut dyn FnMut() -> bool) -> Result<bool, Error> {
        let Self::Simulated(simulation) = self else {
            return patience.holds(condition);
        };
        let began = simulation.now();
        let end = began.saturating_add(patience.limit);
        while !condition() {
            let now = simulation.now();
            if (patience.is_interrupted)() {
                return Err(Error::new("interrupted"));
            } else if now >= end {
                return Ok(false);
            }
            let pause = ((now - began) / 32).clamp(POLL_MIN, POLL_MAX);
            simulation.advance(end.min(now + pause), &|| false)?;
        }
        Ok(true)
    }
}

/// The port of a server, without the relay.
#[derive(Clone)]
pub(crate) struct Endpoint {
    pub host: Host,
    pub address: SocketAddr,
}

impl Endpoint {
    pub(crate) fn is_open(&self) -> bool {
        match &self.host {
            Host::Real(_) => TcpStream::connect(self.address).is_ok(),
            Host::Simulated(_) => self.exchange(&[], Duration::ZERO).is_some(),
        }
    }

    /// Returns the response to a request, unless the connection breaks or the limit passes.
    pub(crate) fn exchange(&self, frame: &[u8], limit: Duration) -> Option<Vec<u8>> {
        if let Host::Simulated(simulation) = &self.host {
            return simulation.call(self.order(frame, limit)).ok()?.as_str().map(bytes_of);
        }
        let mut socket = TcpStream::connect_timeout(&self.address, limit).ok()?;
        socket.set_read_timeout(Some(limit)).ok()?;
        socket.write_all(frame).ok()?;
        read_frame(&socket).ok()
    }

    /// Like [`Self::exchange`], but returns at once.
    pub(crate) fn send(self, frame: Vec<u8>, limit: Duration, then: Box<dyn FnOnce(Option<Vec<u8>>) + Send>) {
        match &self.host {
            Host::Real(_) => drop(std::thread::spawn(move || then(self.exchange(&frame, limit)))),
            Host::Simulated(simulation) => {
                let callback = move |response: Value| then(response.as_str().map(bytes_of));
                simulation.submit(self.order(&frame, limit), Box::new(callback));
            }
        }
    }

    fn order(&self, frame: &[u8], limit: Duration) -> Value {
        json!({"op": "request", "port": self.address.port(), "bytes": text_of(frame), "ns": nanos(limit)})
    }
}

/// Reads a message with the four bytes of its length.
pub(super) fn read_frame(mut socket: &TcpStream) -> io::Result<Vec<u8>> {
    let mut length = [0; 4];
    socket.read_exact(&mut length)?;
    let bytes = u32::from_be_bytes(length) as usize;
    if bytes > FRAME_BYTES_MAX {
        return Err(io::ErrorKind::InvalidData.into());
    }
    let mut frame = vec![0; 4 + bytes];
    frame[..4].copy_from_slice(&length);
    socket.read_exact(&mut frame[4..])?;
    Ok(frame)
}
