//! Writes entries, records and markers into the log of a leader, as one action of the world.

use models::coordinator::group::{Entry, Membership};
use models::hosting::runtime::Record;
use models::message::{Command, Relayed, Sequence};
use models::terms::Acks;
use models::terms::ids::{Node, Offset, RecordId};
use sim_core::Action;
use sim_formats::internal_topics::{COORDINATOR, RELAY, TRANSACTIONS};

use super::context::CoordinatorContext;
use super::shards::{Coordinators, Unconfirmed};
use crate::context::Context;
use crate::records::Mark;
use crate::state::{Place, client_named, leadership, log_end, replica_log};

impl Coordinators {
    /// Appends a batch of a coordinator to its own log.
    pub(super) fn append_entries(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        record: Record<String, String>,
    ) {
        let base = log_end(context.world(), place);
        let first = self.append_batch(context, place, record.clone());
        if let Record::Group(group, entries) = record {
            self.unconfirmed.push(Unconfirmed {
                home: place.1,
                base,
                first,
                group,
                entries,
            });
        }
    }

    /// Gives the entries of a batch their records, and appends these. Returns the first one.
    pub(super) fn append_batch(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        record: Record<String, String>,
    ) -> RecordId {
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
            let id = context.records_mut().record(Some(key), value);
            name_record(context, id, &text);
            records.push(id);
        }
        self.stored.insert(records[0], record);
        self.append(context, writer, place, &records, Sequence::Next);
        records[0]
    }

    /// Appends a record of a transaction or a marker, unless the log has it. Returns its offset.
    pub(super) fn append_once(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        record: RecordId,
    ) -> Offset {
        let end = log_end(context.world(), place);
        if self.external.is_some() {
            // Only markers get here, and each attempt has a new one. So the leader need not search its long log.
            self.append(context, TRANSACTIONS, place, &[record], Sequence::Next);
            return end;
        }
        let known = replica_log(context.world(), place.0, place.1).and_then(|log| log.base_of(record));
        self.append(context, TRANSACTIONS, place, &[record], Sequence::Repeated);
        known.unwrap_or(end)
    }

    /// Appends consecutive records. `writer` gets the acknowledgement, so that the ledger has the promise of `acks=all`.
    pub(crate) fn append(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        writer: &str,
        place: Place,
        records: &[RecordId],
        sequence: Sequence,
    ) {
        // A leader refuses `acks=all` with too few replicas, but the entry of a timer waits in the log.
        let accepts = leadership(context.world(), place).is_some_and(|leadership| leadership.accepts_writes);
        let request = Relayed::Produce {
            first: records[0],
            count: records.len() as u32,
            acks: if accepts { Acks::All } else { Acks::None },
            sequence,
        };
        let writer = if self.external.is_some() { RELAY } else { writer };
        self.relay(context, writer, place, request);
    }

    /// Lets a client of the model pass a batch to a broker.
    pub(super) fn relay(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        client: &str,
        place: Place,
        batch: Relayed,
    ) {
        let Some(node @ Node::Client(relay)) = client_named(context.world(), client) else {
            unreachable!("a cluster with such batches has the client `{client}`")
        };
        let command = Command::Relay(relay, place.0, place.1, batch);
        context.perform(self, &Action::Command(node, command));
    }
}

/// Returns a new record of a transaction with its value, or a marker without one.
pub(crate) fn transactional_record(
    context: &mut dyn Context<'_>,
    key: Option<String>,
    value: Option<&str>,
    mark: Mark,
) -> RecordId {
    let record = context.records_mut().record(key, value.map(str::to_owned));
    context.records_mut().mark(record, mark);
    let text = match mark {
        Mark::Written(..) => value.unwrap_or_default(),
        Mark::Ended(_, outcome, ..) => outcome.marker(),
    };
    name_record(context, record, text);
    record
}

/// Gives the observer the text of a record. It would keep all of them, which a cluster that runs for hours cannot afford.
fn name_record(context: &mut dyn Context<'_>, record: RecordId, text: &str) {
    if !context.settings().has_external_clients() {
        context.observer_mut().on_record(record, text);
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
