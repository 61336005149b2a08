//! The frames between the processes of a search, and the thread that carries them.

use std::sync::mpsc::{Receiver, Sender};
use std::thread::JoinHandle;

use super::super::checkpoint::SearchError;

/// The thread that sends and receives frames. It closes all connections when `outgoing` is dropped.
pub(super) struct Transport {
    /// Frames, each with its receiver.
    pub(super) outgoing: Sender<(usize, Frame)>,
    /// By sender: its frames in their order.
    pub(super) incoming: Vec<Receiver<Frame>>,
    pub(super) thread: JoinHandle<()>,
}

/// A message between two processes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Frame {
    Data(Vec<u8>),
    /// This process has failed. No frame follows.
    Lost(usize, Loss),
}

/// How a process has failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Loss {
    /// Its connection has closed.
    Ended,
    /// Its heartbeats have stopped.
    Silent,
}

/// Returns an error that names a process.
pub(super) fn trouble(addresses: &[String], process: usize, why: &str) -> SearchError {
    SearchError::Process(format!("process {process} ({}): {why}", addresses[process]))
}
