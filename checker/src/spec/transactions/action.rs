//! The steps of a transactional producer and its coordinator.

use std::fmt::{self, Display, Formatter};

/// A message on its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A record, by its transaction and its place there.
    Write { epoch: u8, transaction: u8, record: u8 },
    /// The end of a transaction (`EndTxn`).
    End { epoch: u8, transaction: u8, commits: bool },
    /// A marker for the partition (`WriteTxnMarkers`).
    Marker { epoch: u8, generation: u8, commits: bool },
}

/// A step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// The producer sends its next record.
    Write,
    /// The producer stops waiting for a response.
    GiveUp,
    /// The producer ends its transaction.
    End {
        commits: bool,
    },
    /// The producer sends the end again on another connection.
    Repeat,
    /// The producer gets a new epoch.
    Restart,
    Arrive(Message),
    /// The transaction reaches its timeout.
    Expire,
    /// Another broker becomes the coordinator.
    Change,
}

const fn ends(commits: bool) -> &'static str {
    if commits { "commit" } else { "abort" }
}

impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Write {
                epoch,
                transaction,
                record,
            } => {
                let (transaction, record) = (transaction + 1, record + 1);
                write!(f, "record {record} of transaction {transaction} (epoch {epoch})")
            }
            Self::End {
                epoch,
                transaction,
                commits,
            } => {
                let transaction = transaction + 1;
                write!(f, "the {} of transaction {transaction} (epoch {epoch})", ends(*commits))
            }
            Self::Marker {
                epoch,
                generation,
                commits,
            } => {
                let coordinator = generation + 1;
                write!(
                    f,
                    "the {} marker of coordinator {coordinator} (epoch {epoch})",
                    ends(*commits)
                )
            }
        }
    }
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Write => f.write_str("the producer sends its next record"),
            Self::GiveUp => f.write_str("the producer gives up a write, whose request is still on its way"),
            Self::End { commits } => write!(f, "the producer requests the {}", ends(*commits)),
            Self::Repeat => f.write_str("the producer repeats the request on another connection"),
            Self::Restart => f.write_str("the producer gets a new epoch"),
            Self::Arrive(message) => write!(f, "{message} arrives"),
            Self::Expire => f.write_str("the transaction reaches its timeout"),
            Self::Change => f.write_str("another broker becomes the coordinator"),
        }
    }
}
