//! Writes entries, records and markers into the log of a leader, as one action of the world.

use models::coordinator::group::{Entry, Membership};
use models::hosting::runtime::Record;
use models::message::{Acks, Command, Relayed, Sequence};
use models::terms::ids::{Node, Offset, RecordId};
use sim_core::Action;

use super::{COORDINATOR, Place, TRANSACTIONS};
use crate::cluster::Cluster;
use crate::cluster::driver::Guide;
use crate::cluster::transactions::Mark;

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
            self.groups
                .expect_replication(place.1, (base, records[0]), name, entries);
        }
        self.coordinators.stored.insert(records[0], record);
        self.append(writer, place, &records, Sequence::Next);
    }

    /// Returns a new record of a transaction with its value, or a marker without one.
    pub(in crate::cluster) fn transactional_record(&mut self, value: Option<&str>, mark: Mark) -> RecordId {
        let record = self.clients.record(None, value.map(str::to_owned));
        self.clients.mark(record, mark);
        let text = match mark {
            Mark::Written(..) => value.unwrap_or_default(),
            Mark::Ended(_, outcome, ..) => outcome.marker(),
        };
        self.guide.named(record, text);
        record
    }

    /// Appends a record of a transaction or a marker, unless the log has it. Returns its offset.
    pub(super) fn append_once(&mut self, place: Place, record: RecordId) -> Offset {
        let known = self.log(place.0, place.1).and_then(|log| log.base_of(record));
        let end = self.log_end(place);
        self.append(TRANSACTIONS, place, &[record], Sequence::Repeated);
        known.unwrap_or(end)
    }

    fn log_end(&self, (id, partition): Place) -> Offset {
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
