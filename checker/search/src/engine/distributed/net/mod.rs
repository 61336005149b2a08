//! Carries the frames of a search over TCP, with the communication layer of timely dataflow.
//!
//! | file | job |
//! |---|---|
//! | `greeting` | opens the connections; checks search, build and password |
//! | `link` | turns a broken or silent connection into an orderly end, because timely panics at any other |

mod greeting;
mod link;

use std::io::Write;
use std::sync::mpsc::{Receiver, Sender, TryRecvError, channel};
use std::sync::{Arc, OnceLock};
use std::thread;
use std::time::{Duration, Instant};

use timely_bytes::arc::Bytes;
use timely_communication::allocator::ProcessBuilder;
use timely_communication::allocator::zero_copy::initialize::initialize_networking_from_sockets;
use timely_communication::{Allocator, Bytesable, Hooks, Pull, Push};

use super::super::bounds::Processes;
use super::super::checkpoint::SearchError;
use super::transport::{Frame, Loss, Transport, trouble};
use link::Link;

/// Number of heartbeats within the longest permitted silence.
const HEARTBEATS: u32 = 10;

/// Connects to all other processes, and starts the thread that carries the frames.
pub(super) fn open(processes: &Processes) -> Result<Transport, SearchError> {
    let own = processes.own;
    let failed = |error: std::io::Error| trouble(&processes.addresses, own, &error.to_string());
    let losses: Vec<Arc<OnceLock<Loss>>> = processes.addresses.iter().map(|_| Arc::default()).collect();
    let mut links = Vec::new();
    for (stream, loss) in greeting::connect(processes)?.into_iter().zip(&losses) {
        let link = stream.map(|stream| Link::new(stream, processes.silence_max, Arc::clone(loss)));
        links.push(link.transpose().map_err(failed)?);
    }
    let hooks = Hooks::default();
    let local = ProcessBuilder::new_typed_vector(1, hooks.refill.clone(), None);
    let (mut builders, guard) = initialize_networking_from_sockets(local, links, own, 1, hooks).map_err(failed)?;
    let builder = builders.pop().expect("a process has one worker");
    let (outgoing, orders) = channel();
    let (senders, incoming): (Vec<_>, _) = losses.iter().map(|_| channel()).unzip();
    let peers = senders.into_iter().zip(losses).map(Some).collect();
    let heartbeat = processes.silence_max / HEARTBEATS;
    let thread = thread::spawn(move || {
        carry(Allocator::Tcp(builder.build()), &orders, peers, heartbeat);
        // Waits until timely has sent all frames.
        drop(guard);
    });
    Ok(Transport {
        outgoing,
        incoming,
        thread,
    })
}

/// The channel for the frames of another process, and the end of its connection. `None` after that end was reported.
type Peer = Option<(Sender<Frame>, Arc<OnceLock<Loss>>)>;

/// Sends and receives frames until `orders` closes. Also sends heartbeats, because the search can be busy for minutes.
fn carry(mut allocator: Allocator, orders: &Receiver<(usize, Frame)>, mut peers: Vec<Peer>, heartbeat: Duration) {
    let from = allocator.index();
    let (mut pushers, mut puller) = allocator.allocate::<Letter>(0);
    let mut last_heartbeat = Instant::now();
    loop {
        let order = orders.try_recv();
        if order == Err(TryRecvError::Disconnected) {
            return;
        }
        let is_idle = order.is_err();
        if let Ok((to, frame)) = order {
            pushers[to].send(Letter {
                from,
                frame: Some(frame),
            });
        }
        if last_heartbeat.elapsed() >= heartbeat {
            last_heartbeat = Instant::now();
            pushers.iter_mut().for_each(|to| to.send(Letter { from, frame: None }));
        }
        allocator.release();
        // A link notes its end after its last message, so these ends come after the messages below.
        let ends: Vec<Option<Loss>> = peers.iter().map(|peer| peer.as_ref()?.1.get().copied()).collect();
        allocator.receive();
        while let Some(letter) = puller.recv() {
            if let (Some(frame), Some((sender, _))) = (letter.frame, &peers[letter.from]) {
                drop(sender.send(frame));
            }
        }
        allocator.events().borrow_mut().clear();
        for (process, (peer, end)) in peers.iter_mut().zip(ends).enumerate() {
            if let Some(loss) = end
                && let Some((sender, _)) = peer.take()
            {
                drop(sender.send(Frame::Lost(process, loss)));
            }
        }
        if is_idle {
            thread::park_timeout(heartbeat);
        }
    }
}

/// A frame with its sender. A heartbeat has no frame.
struct Letter {
    from: usize,
    frame: Option<Frame>,
}

/// Bytes before the data of a letter: sender, kind, and the process that has failed.
const HEAD: usize = 3;

impl Letter {
    fn parts(&self) -> ([u8; HEAD], &[u8]) {
        let (kind, process, data): (u8, usize, &[u8]) = match &self.frame {
            None => (0, 0, &[]),
            Some(Frame::Data(data)) => (1, 0, data),
            Some(Frame::Lost(process, Loss::Ended)) => (2, *process, &[]),
            Some(Frame::Lost(process, Loss::Silent)) => (3, *process, &[]),
        };
        ([self.from as u8, kind, process as u8], data)
    }
}

impl Bytesable for Letter {
    fn from_bytes(bytes: Bytes) -> Self {
        let ([from, kind, process], data) = bytes.split_first_chunk().expect("the same build has sent it");
        let frame = match kind {
            0 => None,
            1 => Some(Frame::Data(data.to_vec())),
            2 => Some(Frame::Lost(usize::from(*process), Loss::Ended)),
            _ => Some(Frame::Lost(usize::from(*process), Loss::Silent)),
        };
        let from = usize::from(*from);
        Letter { from, frame }
    }

    fn length_in_bytes(&self) -> usize {
        HEAD + self.parts().1.len()
    }

    fn into_bytes<W: Write>(&self, writer: &mut W) {
        let (head, data) = self.parts();
        let written = writer.write_all(&head).and_then(|()| writer.write_all(data));
        written.expect("timely has reserved the memory");
    }
}
