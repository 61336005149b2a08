//! Opens one connection between each two processes. The process with the higher number calls.
//!
//! Both sides send a greeting with a random number. Then the caller proves that it has the password, and after it the listener. A
//! proof is the HMAC of both greetings, so the password does not cross the network.

use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::io::{self, ErrorKind, Read, Write};
use std::net::{TcpListener, TcpStream, ToSocketAddrs};
use std::sync::mpsc::channel;
use std::thread;
use std::time::{Duration, Instant};

use hmac_sha256::HMAC;
use sim_core::Digest;

use super::super::super::bounds::Processes;
use super::super::super::checkpoint::{SearchError, build};
use super::super::transport::trouble;

/// The first bytes of the greetings of all builds.
const FAMILY: &[u8] = b"sim.processes/";
/// The first bytes of a greeting.
const MAGIC: &[u8; 16] = b"sim.processes/2\n";
/// Maximum time for the greetings and proofs of a connection.
const GREETING_TIME: Duration = Duration::from_secs(5);
/// Maximum number of callers that are greeted at the same time.
const CALLERS_MAX: usize = 64;
/// Pause before another try to connect.
const PAUSE: Duration = Duration::from_millis(50);

/// The reason why a connection is not used.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Refused {
    Password,
    Search,
    Number,
    Foreign,
    Silent,
    Closed,
    Absent,
}

impl Refused {
    fn why(self) -> &'static str {
        match self {
            Self::Password => "it has another password",
            Self::Search => "it has another search, or another build of sim",
            Self::Number => "it has another number, or another list of addresses",
            Self::Foreign => "it is another program than sim",
            Self::Silent => "it has sent no greeting",
            Self::Closed => "it has closed the connection during the greeting",
            Self::Absent => "it has not connected",
        }
    }
}

impl From<io::Error> for Refused {
    fn from(error: io::Error) -> Refused {
        match error.kind() {
            ErrorKind::WouldBlock | ErrorKind::TimedOut => Refused::Silent,
            _ => Refused::Closed,
        }
    }
}

/// The identity of this process.
#[derive(Clone)]
struct Identity {
    own: u64,
    count: u64,
    /// The digest of the build and the search.
    search: u64,
    password: String,
}

/// The search, the number of processes, the sender, and two random numbers.
type Greeting = [u64; 5];

/// Returns the connection to each other process. Waits until they have started.
pub(super) fn connect(processes: &Processes) -> Result<Vec<Option<TcpStream>>, SearchError> {
    let Processes { addresses, own, .. } = processes;
    let me = Identity {
        own: *own as u64,
        count: addresses.len() as u64,
        search: Digest::of_bytes(format!("{:?} {}", build(), processes.search).as_bytes()).0,
        password: processes.password.clone(),
    };
    let until = Instant::now() + processes.patience;
    let listener = (own + 1 < addresses.len()).then(|| listen(&addresses[*own]));
    let listener = listener.transpose();
    let listener = listener.map_err(|error| trouble(addresses, *own, &error.to_string()))?;
    let mut streams = Vec::new();
    for (other, address) in addresses.iter().enumerate().take(*own) {
        let stream = me.call(other, address, until);
        streams.push(Some(
            stream.map_err(|refused| trouble(addresses, other, refused.why()))?,
        ));
    }
    streams.resize_with(addresses.len(), || None);
    if let Some(listener) = listener {
        let accepted = me.accept(&listener, &mut streams, until);
        accepted.map_err(|(missing, why)| trouble(addresses, missing, &why))?;
    }
    Ok(streams)
}

fn listen(address: &str) -> io::Result<TcpListener> {
    let listener = TcpListener::bind(address)?;
    listener.set_nonblocking(true)?;
    Ok(listener)
}

impl Identity {
    /// Connects to a process with a lower number. It may still be starting, or calling others.
    fn call(&self, other: usize, address: &str, until: Instant) -> Result<TcpStream, Refused> {
        loop {
            let mut sockets = address.to_socket_addrs().into_iter().flatten();
            let stream = sockets.find_map(|socket| TcpStream::connect_timeout(&socket, GREETING_TIME).ok());
            let greeted = stream.ok_or(Refused::Absent);
            match greeted.and_then(|stream| self.greet_listener(&stream, other).map(|()| stream)) {
                Err(Refused::Absent | Refused::Closed | Refused::Silent) if Instant::now() < until => {
                    thread::park_timeout(PAUSE);
                }
                result => return result,
            }
        }
    }

    /// Accepts the processes with higher numbers. Each caller has a thread, so that a silent one delays no other. Fails with a process
    /// that is missing.
    fn accept(
        &self,
        listener: &TcpListener,
        streams: &mut [Option<TcpStream>],
        until: Instant,
    ) -> Result<(), (usize, String)> {
        let (sender, results) = channel();
        // The first caller that was refused for each reason.
        let (mut refusals, mut callers) = (BTreeMap::new(), 0);
        while let Some(missing) = (self.own as usize + 1..streams.len()).find(|other| streams[*other].is_none()) {
            if Instant::now() > until {
                let refusals = refusals.iter();
                let refusals =
                    refusals.map(|(why, from)| format!("; a caller from {from} was refused: {}", Refused::why(*why)));
                return Err((
                    missing,
                    Refused::Absent.why().to_owned() + &refusals.collect::<String>(),
                ));
            }
            while callers < CALLERS_MAX
                && let Ok((stream, from)) = listener.accept()
            {
                let (me, sender) = (self.clone(), sender.clone());
                thread::spawn(move || drop(sender.send((me.greet_caller(&stream), stream, from))));
                callers += 1;
            }
            if let Ok((greeted, stream, from)) = results.recv_timeout(PAUSE) {
                callers -= 1;
                match greeted {
                    Ok(other) => _ = streams[other].get_or_insert(stream),
                    Err(refused) => _ = refusals.entry(refused).or_insert(from),
                }
            }
        }
        Ok(())
    }

    fn greet_listener(&self, mut stream: &TcpStream, other: usize) -> Result<(), Refused> {
        let until = Instant::now() + GREETING_TIME;
        let own = self.send_greeting(stream)?;
        let theirs = self.read_greeting(stream, until)?;
        if theirs[2] != other as u64 {
            return Err(Refused::Number);
        }
        stream.write_all(&self.proof(own, theirs))?;
        let is_proved = is_equal(read(stream, until)?, self.proof(theirs, own));
        is_proved.then_some(()).ok_or(Refused::Password)
    }

    /// Returns the number of the caller.
    fn greet_caller(&self, mut stream: &TcpStream) -> Result<usize, Refused> {
        let until = Instant::now() + GREETING_TIME;
        stream.set_nonblocking(false)?;
        let own = self.send_greeting(stream)?;
        let theirs = self.read_greeting(stream, until)?;
        if !(self.own + 1..self.count).contains(&theirs[2]) {
            return Err(Refused::Number);
        }
        let is_proved = is_equal(read(stream, until)?, self.proof(theirs, own));
        // A caller without the password gets no proof with which it could test guesses.
        stream.write_all(&if is_proved { self.proof(own, theirs) } else { [0; 32] })?;
        is_proved.then_some(theirs[2] as usize).ok_or(Refused::Password)
    }

    fn send_greeting(&self, mut stream: &TcpStream) -> io::Result<Greeting> {
        // The operating system seeds the keys of this hash function.
        let random = || RandomState::new().hash_one(self.own);
        let greeting = [self.search, self.count, self.own, random(), random()];
        stream.write_all(&[MAGIC.as_slice(), &bytes(&greeting)].concat())?;
        Ok(greeting)
    }

    fn read_greeting(&self, stream: &TcpStream, until: Instant) -> Result<Greeting, Refused> {
        let magic: [u8; 16] = read(stream, until)?;
        if magic != *MAGIC {
            return Err(if magic.starts_with(FAMILY) {
                Refused::Search
            } else {
                Refused::Foreign
            });
        }
        let mut greeting = Greeting::default();
        for number in &mut greeting {
            *number = u64::from_le_bytes(read(stream, until)?);
        }
        match greeting {
            [search, ..] if search != self.search => Err(Refused::Search),
            [_, count, ..] if count != self.count => Err(Refused::Number),
            _ => Ok(greeting),
        }
    }

    fn proof(&self, of_sender: Greeting, of_receiver: Greeting) -> [u8; 32] {
        HMAC::mac(bytes(&[of_sender, of_receiver].concat()), &self.password)
    }
}

fn bytes(numbers: &[u64]) -> Vec<u8> {
    numbers.iter().flat_map(|number| number.to_le_bytes()).collect()
}

/// Compares two proofs in constant time.
fn is_equal(one: [u8; 32], other: [u8; 32]) -> bool {
    one.iter().zip(other).fold(0, |bits, (a, b)| bits | (a ^ b)) == 0
}

/// Reads some bytes. The time limit holds for all of them together.
fn read<const N: usize>(mut stream: &TcpStream, until: Instant) -> Result<[u8; N], Refused> {
    let (mut bytes, mut filled) = ([0; N], 0);
    while filled < N {
        let left = until
            .checked_duration_since(Instant::now())
            .filter(|left| !left.is_zero());
        stream.set_read_timeout(Some(left.ok_or(Refused::Silent)?))?;
        match stream.read(&mut bytes[filled..]) {
            Ok(0) => return Err(Refused::Closed),
            Ok(read) => filled += read,
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            Err(error) => return Err(error.into()),
        }
    }
    Ok(bytes)
}
