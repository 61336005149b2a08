//! A connection that never fails for timely. It passes on whole messages only, and ends with timely's own mark of an orderly end.

use std::io::{self, ErrorKind, Read, Write};
use std::net::{Shutdown, TcpStream};
use std::ops::Range;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use timely_communication::allocator::zero_copy::stream::Stream;
use timely_communication::networking::MessageHeader;

use super::super::transport::Loss;

/// Maximum bytes of one read from the socket.
const CHUNK: usize = 1 << 16;

/// The message with which timely ends a connection.
const END: MessageHeader = MessageHeader {
    channel: 0,
    source: 0,
    target_lower: 0,
    target_upper: 0,
    length: 0,
    seqno: 0,
};

/// The connection to another process.
pub(super) struct Link {
    stream: TcpStream,
    /// Why it has ended. It is set after timely has passed on the last message.
    loss: Arc<OnceLock<Loss>>,
    received: Vec<u8>,
    /// The part of the first message in `received` that timely has not read yet.
    unread: Range<usize>,
}

impl Link {
    /// Wraps a connection. It ends if nothing arrives for `silence_max`.
    pub(super) fn new(stream: TcpStream, silence_max: Duration, loss: Arc<OnceLock<Loss>>) -> io::Result<Link> {
        stream.set_read_timeout(Some(silence_max))?;
        stream.set_nodelay(true)?;
        Ok(Link::of(stream, loss))
    }

    fn of(stream: TcpStream, loss: Arc<OnceLock<Loss>>) -> Link {
        Link {
            stream,
            loss,
            received: Vec::new(),
            unread: 0..0,
        }
    }

    /// Waits until `received` begins with a whole message. Returns its length.
    fn next_message(&mut self) -> Result<usize, Loss> {
        loop {
            match MessageHeader::try_read(&self.received) {
                Some(header) if header.length == 0 => return Err(Loss::Ended),
                Some(header) => return Ok(header.required_bytes()),
                None => {}
            }
            let known = self.received.len();
            self.received.resize(known + CHUNK, 0);
            let read = self.stream.read(&mut self.received[known..]);
            self.received.truncate(known + read.as_ref().map_or(0, |read| *read));
            match read.map_err(|error| error.kind()) {
                Ok(1..) | Err(ErrorKind::Interrupted) => {}
                Err(ErrorKind::WouldBlock | ErrorKind::TimedOut) => return Err(Loss::Silent),
                Ok(0) | Err(_) => return Err(Loss::Ended),
            }
        }
    }

    /// Replaces the rest of the connection by the mark of its end. Returns the length of that mark.
    fn end(&mut self, loss: Loss) -> usize {
        self.loss.get_or_init(|| loss);
        // This also ends a write that waits for a paused process.
        drop(self.stream.shutdown(Shutdown::Both));
        self.received.clear();
        END.write_to(&mut self.received).expect("memory can be written");
        self.received.len()
    }
}

impl Read for Link {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.unread.is_empty() && self.loss.get().is_none() {
            self.received.drain(..self.unread.end);
            self.unread = 0..self.next_message().unwrap_or_else(|loss| self.end(loss));
        }
        let read = (&self.received[self.unread.clone()]).read(buffer)?;
        self.unread.start += read;
        Ok(read)
    }
}

impl Write for Link {
    /// Drops the bytes if the connection is broken. Its reader reports that.
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        drop(self.stream.write_all(bytes));
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Stream for Link {
    fn try_clone(&self) -> io::Result<Link> {
        Ok(Link::of(self.stream.try_clone()?, Arc::clone(&self.loss)))
    }

    fn set_nonblocking(&self, nonblocking: bool) -> io::Result<()> {
        self.stream.set_nonblocking(nonblocking)
    }

    fn shutdown(&self, how: Shutdown) -> io::Result<()> {
        drop(self.stream.shutdown(how));
        Ok(())
    }
}
