//! The error of this crate.

use std::fmt;
use std::path::Path;

/// A reason why real Kafka cannot be used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    pub message: String,
    /// The way to fix it, if there is one.
    pub help: Option<String>,
}

impl Error {
    /// Returns an error without help.
    pub fn new(message: impl Into<String>) -> Self {
        Self {
            message: message.into(),
            help: None,
        }
    }

    /// Adds the way to fix it.
    #[must_use]
    pub(crate) fn help(mut self, help: impl Into<String>) -> Self {
        self.help = Some(help.into());
        self
    }

    /// Returns a function for `map_err` that names the file of a failed operation.
    pub(crate) fn at(path: &Path) -> impl Fn(std::io::Error) -> Self {
        move |why| Self::new(format!("cannot use {}: {why}", path.display()))
    }

    /// Fails if there is a reason for a refusal.
    pub(crate) fn refuse_if(reason: Option<impl Into<String>>) -> Result<(), Self> {
        reason.map_or(Ok(()), |why| Err(Self::new(why)))
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for Error {}
