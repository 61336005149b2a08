//! Writes entries, records and markers into the log of a leader, as one action of the world.

use models::coordinator::TxnResult;
use models::coordinator::group::{Entry, Membership};
use models::coordinator::txn::{Marker, Producer};
use models::hosting::runtime::Record;
use models::message::{Acks, Command, Relayed, Sequence};
use models::terms::{Batch, Header, LeaderEpoch, Node, Offset, RecordId, Stamp};
use sim_core::{Action, Instant};
use sim_formats::internal_topics::{COORDINATOR, TRANSACTIONS};

use super::Place;
use super::groups::Unconfirmed;
use crate::Cluster;
use crate::driver::Guide;

/// The part of a record that belongs to a transaction. The batches of a play have no headers, because stored traces have their digests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mark {
    /// A record of a transaction, with its sequence number.
    Written(Producer, u32, Instant),
    /// The end of a transaction, with the epoch of its coordinator.
    Ended(Producer, TxnResult, i32, Instant),
}

impl Mark {
    fn header(self) -> Header {
        match self {
            Self::Written(producer, sequence, _) => Header::Data(Stamp {
                producer,
                sequence: sequence.cast_signed(),
                transactional: true,
            }),
            Self::Ended(producer, outcome, epoch, _) => {
                Header::Marker(Marker { producer, outcome }, LeaderEpoch(epoch as u16))
            }
        }
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Appends a batch of a coordinator to its own log.
    pub(super) fn append_entries(&mut self, place: Place, record: Record<String, String>) {
        let (writer, texts): (_, Vec<(String, Option<String>)>) = match &record {
            Record::Group(name, entries) => (COORDINATOR, entries.iter().map(|entry| text(name, entry)).collect()),
            Record::Transaction(id, entry) => {
                let state = entry.as_ref().map(|entry| entry.state.name().to_owned());
                (TRANSACTIONS, vec![(id.clone(), state)])
            }
        };
        let mut records = Vec::new();
        for (key, value) in texts {
            let text = format!("{key}: {}", value.as_deref().unwrap_or("deleted"));
            let id = self.clients.record(Some(key), value);
            self.guide.named(id, &text);
            records.push(id);
        }
        let base = self.log_end(place);
        if let Record::Group(name, entries) = &record {
            self.coordinators.unconfirmed.push(Unconfirmed {
                home: place.1,
                base,
                first: records[0],
                group: name.clone(),
                entries: entries.clone(),
            });
        }
        self.coordinators.stored.insert(records[0], record);
        self.append(writer, place, &records, Sequence::Next);
    }

    /// Returns a new record of a transaction with its value, or a marker without one.
    pub(crate) fn transactional_record(&mut self, value: Option<&str>, mark: Mark) -> RecordId {
        let record = self.clients.record(None, value.map(str::to_owned));
        self.clients.mark(record, mark);
        let text = match mark {
            Mark::Written(..) => value.unwrap_or_default(),
            Mark::Ended(_, outcome, ..) => outcome.marker(),
        };
        self.guide.named(record, text);
        record
    }

    /// Returns the records and the markers of transactions in a replica, with the headers that the rules for producers read.
    pub(crate) fn transactional_batches(&self, (id, partition): Place) -> Vec<Batch> {
        let log = self.log(id, partition).into_iter();
        let kept = log.flat_map(|log| log.batches().iter().filter(|batch| batch.end() > log.start()));
        let with_header = |batch: &Batch| {
            let header = Some(Box::new(self.clients.marked(*batch.records.first()?)?.header()));
            Some(Batch {
                header,
                ..batch.clone()
            })
        };
        kept.filter_map(with_header).collect()
    }

    /// Appends a record of a transaction or a marker, unless the log has it. Returns its offset.
    pub(super) fn append_once(&mut self, place: Place, record: RecordId) -> Offset {
        let known = self.log(place.0, place.1).and_then(|log| log.base_of(record));
        let end = self.log_end(place);
        self.append(TRANSACTIONS, place, &[record], Sequence::Repeated);
        known.unwrap_or(end)
    }

    pub(super) fn log_end(&self, (id, partition): Place) -> Offset {
        self.log(id, partition).expect("a leader has a log").end()
    }

    /// Appends consecutive records. `writer` gets the acknowledgement, so that the ledger has the promise of `acks=all`.
    fn append(&mut self, writer: &str, place: Place, records: &[RecordId], sequence: Sequence) {
        let Some(node @ Node::Client(relay)) = self.writer(writer) else {
            unreachable!("a cluster with an internal topic has the client `{writer}`")
        };
        // A leader refuses `acks=all` with too few replicas, but the entry of a timer waits in the log.
        let accepts = self.leadership(place).is_some_and(|own| own.accepts_writes);
        let request = Relayed::Produce {
            first: records[0],
            count: records.len() as u32,
            acks: if accepts { Acks::All } else { Acks::None },
            sequence,
        };
        self.perform(&Action::Command(node, Command::Relay(relay, place.0, place.1, request)));
    }
}

/// Returns the key and the value of an entry as text.
fn text(group: &str, entry: &Entry) -> (String, Option<String>) {
    match entry {
        Entry::Offset(partition, committed) => {
            let offset = committed
                .as_ref()
                .map(|committed| format!("offset {}", committed.offset));
            (format!("{group} {partition}"), offset)
        }
        Entry::PendingOffset(_, partition, committed) => {
            let offset = format!("offset {} in a transaction", committed.offset);
            (format!("{group} {partition}"), Some(offset))
        }
        Entry::Marker(producer, outcome) => (
            format!("{group} producer {producer}"),
            Some(outcome.marker().to_owned()),
        ),
        Entry::Group(Membership::Absent) => (group.to_owned(), None),
        Entry::Group(membership) => {
            let members = membership.members();
            let members: Vec<&str> = members.iter().map(|(_, client, _)| client.id.as_str()).collect();
            let members = if members.is_empty() {
                "none".to_owned()
            } else {
                members.join(",")
            };
            let value = format!("generation {}, members {members}", membership.generation());
            (group.to_owned(), Some(value))
        }
    }
}
