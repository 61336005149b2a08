//! The connection to a JVM with Kafka's classes, which responds to each order with one line of events.

use std::collections::VecDeque;

use crate::Error;

/// A JVM, or a stand-in for one.
pub trait Jvm: Send {
    /// Sends orders without waiting for their responses. Each ends with a line break.
    ///
    /// # Errors
    /// If the JVM has ended.
    fn send(&mut self, orders: &str) -> Result<(), Error>;

    /// Replaces `line` by the response to the oldest order that has none yet.
    ///
    /// # Errors
    /// If the JVM has ended.
    fn receive(&mut self, line: &mut String) -> Result<(), Error>;
}

/// A JVM with the orders that it has got in advance. It has one cluster at a time.
pub struct Harness {
    jvm: Box<dyn Jvm>,
    ahead: VecDeque<String>,
    line: String,
    is_stopped: fn() -> bool,
}

impl Harness {
    pub fn new(jvm: Box<dyn Jvm>) -> Self {
        Self {
            jvm,
            ahead: VecDeque::new(),
            line: String::new(),
            is_stopped: || false,
        }
    }

    /// Lets each order fail once this function returns true.
    #[must_use]
    pub fn until(self, is_stopped: fn() -> bool) -> Self {
        Self { is_stopped, ..self }
    }

    /// Returns its JVM, for a caller that records the conversation.
    pub fn into_jvm(self) -> Box<dyn Jvm> {
        self.jvm
    }

    /// Sends the orders that [`Harness::ask`] is going to get, so that neither side waits for the other.
    pub(crate) fn send_ahead<'o>(&mut self, orders: impl Iterator<Item = &'o str>) -> Result<(), Error> {
        // A pipe holds at least this much, so the JVM's responses cannot block it while we still write.
        const BYTES_MAX: usize = 4096;
        let mut text = String::new();
        for order in orders {
            if text.len() + order.len() >= BYTES_MAX {
                break;
            }
            text.extend([order, "\n"]);
            self.ahead.push_back(order.to_owned());
        }
        self.jvm.send(&text)
    }

    /// Drops the responses to orders that were sent ahead for a run which has ended early.
    pub(crate) fn discard_ahead(&mut self) -> Result<(), Error> {
        while self.ahead.pop_front().is_some() {
            self.jvm.receive(&mut self.line)?;
        }
        Ok(())
    }

    /// Executes an order, and returns its events.
    pub(crate) fn ask(&mut self, order: &str) -> Result<&str, Error> {
        match self.ahead.pop_front() {
            _ if (self.is_stopped)() => return Err(Error::Stopped),
            Some(sent) if sent == order => {}
            Some(_) => return Err(Error::NotDeterministic),
            None => self.jvm.send(&format!("{order}\n"))?,
        }
        self.jvm.receive(&mut self.line)?;
        Ok(self.line.trim_end())
    }
}
