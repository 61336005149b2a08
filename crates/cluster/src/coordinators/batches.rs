//! Writes entries, records and markers into the log of a leader, as one action of the world.

use models::coordinator::group::{Entry, Membership};
use models::hosting::runtime::Record;
use models::message::{Acks, Command, Relayed, Sequence};
use models::terms::{Node, Offset, RecordId};
use sim_core::Action;
use sim_formats::internal_topics::{COORDINATOR, TRANSACTIONS};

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
            context.observer_mut().on_record(id, &text);
            records.push(id);
        }
        let base = log_end(context.world(), place);
        if let Record::Group(name, entries) = &record {
            self.unconfirmed.push(Unconfirmed {
                home: place.1,
                base,
                first: records[0],
                group: name.clone(),
                entries: entries.clone(),
            });
        }
        self.stored.insert(records[0], record);
        self.append(context, writer, place, &records, Sequence::Next);
    }

    /// Appends a record of a transaction or a marker, unless the log has it. Returns its offset.
    pub(super) fn append_once(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        record: RecordId,
    ) -> Offset {
        let known = replica_log(context.world(), place.0, place.1).and_then(|log| log.base_of(record));
        let end = log_end(context.world(), place);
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
        let Some(node @ Node::Client(relay)) = client_named(context.world(), writer) else {
            unreachable!("a cluster with an internal topic has the client `{writer}`")
        };
        // A leader refuses `acks=all` with too few replicas, but the entry of a timer waits in the log.
        let accepts = leadership(context.world(), place).is_some_and(|leadership| leadership.accepts_writes);
        let request = Relayed::Produce {
            first: records[0],
            count: records.len() as u32,
            acks: if accepts { Acks::All } else { Acks::None },
            sequence,
        };
        context.perform(
            self,
            &Action::Command(node, Command::Relay(relay, place.0, place.1, request)),
        );
    }
}

/// Returns a new record of a transaction with its value, or a marker without one.
pub(crate) fn transactional_record(context: &mut dyn Context<'_>, value: Option<&str>, mark: Mark) -> RecordId {
    let record = context.records_mut().record(None, value.map(str::to_owned));
    context.records_mut().mark(record, mark);
    let text = match mark {
        Mark::Written(..) => value.unwrap_or_default(),
        Mark::Ended(_, outcome, ..) => outcome.marker(),
    };
    context.observer_mut().on_record(record, text);
    record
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
