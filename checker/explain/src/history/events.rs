//! The events that clients observe, and the anomalies among them.

use std::fmt;

use models::terms::ids::{Offset, RecordId};
use models::terms::{Acks, Code};
use sim_core::words::joined;

/// An event in a client's history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientEvent {
    /// Step of the trace, from 1.
    pub step: usize,
    /// Client name.
    pub client: String,
    /// Partition name.
    pub partition: String,
    /// Kind of event, with its data.
    pub what: What,
}

/// Kind of event, with its data.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum What {
    /// A producer sent a batch, for the first time or as a retry.
    Sent {
        /// Records of the batch.
        records: Vec<RecordId>,
        /// Requested `acks`.
        acks: Acks,
    },
    /// The batch is stored from this offset on.
    Ok {
        /// Records of the batch.
        records: Vec<RecordId>,
        /// Offset of the first record.
        base: Offset,
    },
    /// The batch is certainly not stored.
    Failed {
        /// First record of the batch.
        first: RecordId,
        /// Error code of the response.
        code: Code,
    },
    /// The producer gave up. The batch may be stored.
    Unknown {
        /// First record of the batch.
        first: RecordId,
    },
    /// A consumer fetched from this offset and received these records.
    Polled {
        /// Position of the consumer.
        from: Offset,
        /// Offsets and records.
        records: Vec<(Offset, RecordId)>,
    },
    /// A consumer's position was out of range and was reset.
    Reset,
    /// An operator deleted the topic. A new topic of the same name starts at offset 0.
    Deleted,
    /// An operator deleted the records below this offset.
    Purged {
        /// First offset that remains.
        below: Offset,
    },
}

/// Anomalies that clients can observe.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Kind {
    /// An acknowledged write was never read, although consumers read past its offset.
    Lost,
    /// An acknowledged write was never read, and no consumer has reached its offset.
    Unseen,
    /// One record has two offsets.
    Duplicate,
    /// Two records have the same offset.
    InconsistentOffset,
    /// A consumer skipped an offset that holds a record.
    PollSkip,
    /// A consumer went back without a reset.
    NonmonotonicPoll,
}

impl Kind {
    /// Returns the printed name.
    pub fn name(self) -> &'static str {
        match self {
            Kind::Lost => "lost",
            Kind::Unseen => "unseen",
            Kind::Duplicate => "duplicate",
            Kind::InconsistentOffset => "inconsistent-offset",
            Kind::PollSkip => "poll-skip",
            Kind::NonmonotonicPoll => "nonmonotonic-poll",
        }
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

/// An anomaly, or an allowed effect that looks like one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Anomaly {
    /// Kind of anomaly.
    pub kind: Kind,
    /// Partition name.
    pub partition: String,
    /// Step at which it became visible.
    pub step: usize,
    /// Description in one sentence.
    pub what: String,
    /// Reason why it is allowed, if it is.
    pub allowed: Option<&'static str>,
}

impl fmt::Display for ClientEvent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ClientEvent {
            client,
            partition,
            what,
            ..
        } = self;
        match what {
            What::Sent { records, acks } => {
                let acks = acks.text();
                write!(
                    f,
                    "{client} sends {} to {partition} (acks={acks})",
                    joined(records, " ")
                )
            }
            What::Ok { records, base } => write!(f, "{client} receives: {} at offset {base}", joined(records, " ")),
            What::Failed { first, code } => write!(f, "{client} receives: {first} is not stored ({code})"),
            What::Unknown { first } => write!(f, "{client} drops {first}, which may be stored"),
            What::Polled { from, records } => {
                let records: Vec<String> = records.iter().map(|(at, record)| format!("{record}@{at}")).collect();
                let got = if records.is_empty() {
                    "nothing".to_owned()
                } else {
                    records.join(" ")
                };
                write!(f, "{client} reads {partition} from {from}: {got}")
            }
            What::Deleted => write!(f, "{client} deletes the topic of {partition}"),
            What::Purged { below } => write!(f, "{client} deletes the records of {partition} below offset {below}"),
            What::Reset => write!(f, "{client} receives: its position in {partition} is out of range"),
        }
    }
}
