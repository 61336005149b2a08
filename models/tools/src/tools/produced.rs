//! The result of producing a record, with the text form of recordings.

use std::fmt;
use std::str::FromStr;

use crate::ids::{Offset, PartitionIndex};

/// The result of producing a record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProduceResult {
    /// Stored at this partition and offset.
    At(PartitionIndex, Offset),
    /// An error of the protocol, or of the client library (with a leading underscore).
    Error(String),
    /// No response within `timeout` and another five seconds.
    NoAnswer,
}

impl fmt::Display for ProduceResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::At(partition, offset) => write!(f, "{partition}@{offset}"),
            Self::Error(name) => f.write_str(name),
            Self::NoAnswer => f.write_str("no answer"),
        }
    }
}

/// Reads `0@1`, `_MSG_TIMED_OUT` and `no answer`.
impl FromStr for ProduceResult {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        if let Some((partition, offset)) = text.split_once('@') {
            return Ok(Self::At(
                partition.parse().map_err(drop)?,
                Offset(offset.parse().map_err(drop)?),
            ));
        }
        let is_of_name = |byte: u8| byte.is_ascii_uppercase() || byte.is_ascii_digit() || byte == b'_';
        match text {
            "no answer" => Ok(Self::NoAnswer),
            _ if !text.is_empty() && text.bytes().all(is_of_name) => Ok(Self::Error(text.to_owned())),
            _ => Err(()),
        }
    }
}
