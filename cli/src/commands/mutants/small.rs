//! Tries safeguards of Kafka on the small models of `sim spec`, if the model of a cluster does not have them.

use checker::spec::Guard;
use checker::spec::cleaner::{Cleaner, KEEPS_NEWEST, Policy, READS_NEWEST, START_COMMITTED};
use checker::spec::directories::{Directories, KEPT};
use checker::spec::groups::{COMMITS_ADVANCE, Delivery, Groups};
use checker::spec::handover::{Handover, OWNS_ONCE};
use checker::spec::idempotence::{IN_ORDER, Idempotence, ONCE};
use checker::spec::recovery::{CHECKED, DURABLE, Recovery};
use checker::spec::tiered::{READABLE, Tiered};
use checker::spec::timestamps::{KEEPS_YOUNG, Timestamps};
use checker::spec::transactions::{ATOMIC, ENDS, Transactions};
use serde::Serialize;
use sim_search::search::OnViolation;
use sim_search::{Search, System};

use super::alone::caught;
use crate::args::Mutants;
use crate::output::Output;
use crate::output::grouped;

/// A safeguard with its two search results.
#[derive(Serialize)]
pub struct Small {
    entry: u8,
    ticket: &'static str,
    model: &'static str,
    rule: &'static str,
    property: &'static str,
    /// The length of the shortest violation without the safeguard.
    shortest_steps: Option<usize>,
    distinct_states: usize,
    /// Whether the property holds with the safeguard.
    clean: bool,
}

impl Small {
    /// Returns true if the property is violated without the safeguard only.
    pub fn is_as_due(&self) -> bool {
        self.shortest_steps.is_some() && self.clean
    }
}

/// Returns the length of the shortest violation, and the number of states.
fn searched<S: System>(system: &S, property: &str) -> (Option<usize>, usize) {
    let search = Search {
        on_violation: OnViolation::CountAll,
        ..Search::breadth_first()
    };
    let report = search.run(system);
    let judged = report.properties.iter().find(|judged| judged.name == property);
    let first = judged.and_then(|judged| judged.first.as_ref());
    (first.map(|trace| trace.len()), report.states)
}

/// A safeguard to try: the number in the list of bugs, the ticket, the model, the rule and the property.
type Subject = (u8, &'static str, &'static str, &'static str, &'static str);

fn compared<S: System>(subject: Subject, without: &S, with: &S) -> Small {
    let (entry, ticket, model, rule, property) = subject;
    let (shortest_steps, distinct_states) = searched(without, property);
    Small {
        entry,
        ticket,
        model,
        rule,
        property,
        shortest_steps,
        distinct_states,
        clean: searched(with, property).0.is_none(),
    }
}

/// Tries all safeguards. Returns none if the call selects bugs by name, folder or layer.
pub fn run(args: &Mutants) -> Vec<Small> {
    if !args.names.is_empty() || args.folder.is_some() || args.layer.is_some() {
        return Vec::new();
    }
    all()
}

fn all() -> Vec<Small> {
    let mut rows = Vec::from(transactions());
    rows.extend(recoveries());
    rows.extend(producers());
    rows.extend(old_records());
    rows.extend(groups());
    rows.extend(disks());
    rows.sort_by_key(|row| row.entry);
    rows
}

/// Returns a model with a change.
fn with<M: Copy>(mut model: M, change: impl FnOnce(&mut M)) -> M {
    change(&mut model);
    model
}

fn transactions() -> [Small; 4] {
    let today = Transactions::new(2);
    let late = with(today, |model| {
        model.faults.late = 1;
        model.epoch_per_transaction = Guard::Off;
    });
    let repeated = with(today, |model| model.faults.repeat = 1);
    let expired = with(today, |model| model.faults.expiry = 1);
    let changed = with(today, |model| model.faults.change = 1);
    let unverified = with(late, |model| model.verification = Guard::Off);
    let shared = with(repeated, |model| model.epoch_per_transaction = Guard::Off);
    let unfenced = with(expired, |model| model.fence_on_timeout = Guard::Off);
    let any = with(changed, |model| model.coordinator_epoch = Guard::Off);
    let name = "transactions";
    [
        compared((20, "KAFKA-14402", name, "verification", ENDS), &unverified, &late),
        compared(
            (21, "KAFKA-17754", name, "epoch_per_transaction", ATOMIC),
            &shared,
            &repeated,
        ),
        compared(
            (55, "KAFKA-6119", name, "fence_on_timeout", ATOMIC),
            &unfenced,
            &expired,
        ),
        compared((58, "KAFKA-9144", name, "coordinator_epoch", ATOMIC), &any, &changed),
    ]
}

fn recoveries() -> [Small; 3] {
    let today = Recovery::new(3);
    let late_marker = with(today, |model| model.clean_marker = Guard::Off);
    let unflushed = with(today, |model| model.recovery_point = Guard::Off);
    let unlisted = with(today, |model| model.directory_flush = Guard::Off);
    let name = "recovery";
    [
        compared((45, "KAFKA-10471", name, "clean_marker", CHECKED), &late_marker, &today),
        compared((45, "KAFKA-10101", name, "recovery_point", CHECKED), &unflushed, &today),
        compared((45, "KAFKA-3968", name, "directory_flush", DURABLE), &unlisted, &today),
    ]
}

fn producers() -> [Small; 2] {
    let today = Idempotence::new(3);
    let forgetful = with(today, |model| model.producer_state = Guard::Off);
    let trusting = with(today, |model| model.first_sequence = Guard::Off);
    let name = "idempotence";
    [
        compared((53, "KAFKA-7190", name, "producer_state", ONCE), &forgetful, &today),
        compared((54, "KAFKA-15591", name, "first_sequence", IN_ORDER), &trusting, &today),
    ]
}

fn old_records() -> [Small; 3] {
    let (deleted, compacted) = (Cleaner::new(Policy::Delete, 3), Cleaner::new(Policy::Compact, 3));
    let unbounded = |cleaner| with(cleaner, |model: &mut Cleaner| model.high_watermark = Guard::Off);
    let immediate = with(compacted, |model| model.horizon = Guard::Off);
    let (kept, newest) = (START_COMMITTED, KEEPS_NEWEST);
    let name = "compaction";
    [
        compared(
            (48, "KAFKA-5634", "retention", "high_watermark", kept),
            &unbounded(deleted),
            &deleted,
        ),
        compared(
            (61, "KAFKA-13194", name, "high_watermark", newest),
            &unbounded(compacted),
            &compacted,
        ),
        compared(
            (62, "KAFKA-4529", name, "tombstone_delay", READS_NEWEST),
            &immediate,
            &compacted,
        ),
    ]
}

fn groups() -> [Small; 2] {
    let group = Groups {
        members: 2,
        partitions: 1,
        records: 2,
        expiries: 1,
        fencing: Guard::On,
        delivery: Delivery::AtLeastOnce,
    };
    let unfenced = with(group, |model| model.fencing = Guard::Off);
    let moved = Handover::new(3, 3);
    let at_once = with(moved, |model| model.revocation = Guard::Off);
    [
        compared((65, "KIP-62", "groups", "fencing", COMMITS_ADVANCE), &unfenced, &group),
        compared((65, "KIP-848", "handover", "revocation", OWNS_ONCE), &at_once, &moved),
    ]
}

fn disks() -> [Small; 5] {
    let moved = with(Directories::new(2), |model| model.whole_copy = Guard::On);
    let replaced = with(moved, |model| model.failed_log = Guard::Off);
    let dropped = with(moved, |model| model.adopted_copy = Guard::Off);
    let behind = with(moved, |model| model.whole_copy = Guard::Off);
    let (limited, tiered) = (Timestamps::new(3), Tiered::new(3));
    let unlimited = with(limited, |model| model.old_limit = Guard::Off);
    let foreign = with(tiered, |model| model.copied_offset = Guard::Off);
    let name = "directories";
    [
        compared((47, "KAFKA-16234", name, "failed_log", KEPT), &replaced, &moved),
        compared((47, "KAFKA-16082", name, "adopted_copy", KEPT), &dropped, &moved),
        compared((47, "moved-directory", name, "whole_copy", KEPT), &behind, &moved),
        compared(
            (50, "KIP-937", "timestamps", "old_limit", KEEPS_YOUNG),
            &unlimited,
            &limited,
        ),
        compared(
            (69, "KAFKA-15241", "tiered", "copied_offset", READABLE),
            &foreign,
            &tiered,
        ),
    ]
}

/// Prints the table of these safeguards.
pub fn print(out: &mut Output, rows: &[Small]) {
    if rows.is_empty() {
        return;
    }
    out.line("\nOn small models (`sim spec`), for bugs of producers, groups, and the files of logs:");
    let head = [
        "entry",
        "bug",
        "rule off",
        "property",
        "check: steps",
        "states",
        "with the rule",
    ];
    let cells = rows.iter().map(|row| {
        vec![
            row.entry.to_string(),
            row.ticket.to_owned(),
            format!("{} {}", row.model, row.rule),
            row.property.to_owned(),
            row.shortest_steps.map_or("none".to_owned(), |steps| steps.to_string()),
            grouped(row.distinct_states),
            if row.clean { "clean" } else { "NOT CLEAN" }.to_owned(),
        ]
    });
    out.table(&head, cells);
    caught(out, rows.iter().filter(|row| row.is_as_due()).count(), rows.len());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_safeguard_is_needed() {
        for row in all() {
            assert!(row.is_as_due(), "{} {} {:?}", row.ticket, row.rule, row.shortest_steps);
        }
    }
}
