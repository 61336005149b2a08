//! Waits for conditions of a real cluster, within a limit and until the user interrupts.

use std::time::{Duration, Instant};

use crate::Error;

/// The time between two looks at a condition.
const POLL: Duration = Duration::from_millis(25);

/// The limit of a wait, and the way to notice Ctrl-C.
#[derive(Clone, Copy, Debug)]
pub struct WaitLimit {
    pub limit: Duration,
    pub is_interrupted: fn() -> bool,
}

impl WaitLimit {
    /// Returns the same with another limit.
    #[must_use]
    pub(crate) fn of(self, limit: Duration) -> Self {
        Self { limit, ..self }
    }

    /// Calls `look` until it returns a value. Returns `None` at the limit.
    ///
    /// # Errors
    /// If `look` fails, or the user interrupts.
    pub(crate) fn until<T>(self, mut look: impl FnMut() -> Result<Option<T>, Error>) -> Result<Option<T>, Error> {
        let began = Instant::now();
        loop {
            if (self.is_interrupted)() {
                return Err(Error::new("interrupted"));
            }
            // A process that was not scheduled for long still looks once more.
            let is_last = began.elapsed() >= self.limit;
            match look()? {
                None if !is_last => std::thread::park_timeout(POLL),
                found => return Ok(found),
            }
        }
    }

    /// Returns whether a condition holds within the limit.
    ///
    /// # Errors
    /// If the user interrupts.
    pub fn holds(self, mut condition: impl FnMut() -> bool) -> Result<bool, Error> {
        Ok(self.until(|| Ok(condition().then_some(())))?.is_some())
    }

    /// Lets a time pass.
    ///
    /// # Errors
    /// If the user interrupts.
    pub(crate) fn pass(self, time: Duration) -> Result<(), Error> {
        self.of(time).holds(|| false).map(drop)
    }
}
