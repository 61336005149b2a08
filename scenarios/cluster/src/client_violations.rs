//! Judges each group and each transaction by itself, so that a lost entry explains only the violations of its owner.

use std::collections::BTreeMap;

use checker::clients::{ClientProperty, Clients};
use checker::watch::Violation;
use models::hosting::runtime::Record;
use models::terms::ids::RecordId;

use crate::applications::ApplicationContext;
use crate::losses::{Loss, losses};
use crate::records::Mark;

/// The violation of one group or transaction.
#[derive(Clone, Debug)]
pub struct ClientViolation {
    pub step: usize,
    pub violation: Violation,
    /// The lost entries, markers and records of its group or its producer.
    pub losses: Vec<Loss>,
    /// Whether `kafka-transactions abort` has aborted its record.
    pub is_aborted_by_operator: bool,
}

impl ClientViolation {
    /// Whether both violate the same property after the same kinds of losses.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        let kind = |loss: &Loss| (loss.promised, loss.cause.clone());
        self.violation.property == other.violation.property
            && self.is_aborted_by_operator == other.is_aborted_by_operator
            && self.losses.iter().map(kind).eq(other.losses.iter().map(kind))
    }
}

/// Returns the violations of a property after this step.
pub(crate) fn client_violations(
    context: &dyn ApplicationContext<'_>,
    clients: &Clients,
    property: &ClientProperty,
    step: usize,
) -> Vec<ClientViolation> {
    let acknowledged = context.observer().acknowledged();
    let missing = acknowledged.map_or_else(Vec::new, |acknowledged| acknowledged.missing(context.world()));
    let mut violations = Vec::new();
    for part in parts(clients) {
        let Err(failure) = (property.check)(&part) else {
            continue;
        };
        let mut producers: Vec<i64> = part.hanging.iter().map(|(_, id)| i64::from(*id)).collect();
        if !part.records.is_empty() {
            producers.extend(context.records().transactional_writers(&failure.about));
        }
        let is_needed =
            |record: RecordId| match (context.coordinators().stored(record), context.records().marked(record)) {
                (Some(Record::Group(name, _)), _) => part.groups.iter().any(|group| group.name == *name),
                (Some(Record::Transaction(id, _)), _) => {
                    let mut states = context.coordinators().states();
                    states.any(|(other, state)| other == id && producers.contains(&state.producer.id))
                }
                (None, Some(Mark::Ended(producer, ..))) => producers.contains(&producer.id),
                (None, Some(Mark::Written(producer, ..))) => {
                    producers.contains(&producer.id) && context.record_value(record) == failure.about
                }
                (None, None) => false,
            };
        let needed = missing.iter().filter(|one| is_needed(one.record)).cloned().collect();
        let lost = losses(
            context.world().config(),
            needed,
            |record| context.record_value(record),
            |_| Vec::new(),
        );
        let property = property.name;
        let mut aborted = context.coordinators().aborted_by_operator.iter();
        violations.push(ClientViolation {
            step,
            is_aborted_by_operator: !part.records.is_empty()
                && aborted.any(|record| context.record_value(*record) == failure.about),
            violation: Violation { property, failure },
            losses: lost,
        });
    }
    violations
}

/// Splits the clients into single groups and transactions.
fn parts(clients: &Clients) -> impl Iterator<Item = Clients> {
    let mut ended: BTreeMap<u32, Clients> = BTreeMap::new();
    for record in &clients.records {
        ended
            .entry(record.transaction)
            .or_default()
            .records
            .push(record.clone());
    }
    let groups = clients.groups.iter().map(|group| Clients {
        groups: vec![group.clone()],
        ..Clients::default()
    });
    let open = clients.hanging.iter().map(|open| Clients {
        hanging: vec![open.clone()],
        ..Clients::default()
    });
    groups.chain(open).chain(ended.into_values())
}
